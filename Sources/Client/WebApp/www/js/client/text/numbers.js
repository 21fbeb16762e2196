// Parses every number that a user types or a link supplies. Both `.` and `,` are decimal
// separators somewhere, so input with two plausible meanings is rejected, never guessed.

/** @typedef {{symbol: string, decimals: number}} Unit */

/** Invalid numeric input. The message is written for the user. */
export class NumberError extends Error {}

const U32_MAX = 2n ** 32n - 1n;
const U64_MAX = 2n ** 64n - 1n;

/** A single separator that could start either a fraction or a group of thousands. */
const AMBIGUOUS = /^([1-9]\d{0,2})([.,])(\d{3})$/;

/** @param {string} number ungrouped; `1.125` becomes `1.1250`, which nobody reads as thousands */
export const padded = (number) => (AMBIGUOUS.test(number) ? `${number}0` : number);

/** Whether any of the browser's languages writes a decimal comma. */
export const usesDecimalComma = () =>
  browserLocales().some((locale) => (0.5).toLocaleString(locale).includes(','));

/** The browser's languages, without invalid tags such as `en-US@posix`. */
export const browserLocales = () =>
  (globalThis.navigator?.languages ?? []).flatMap((language) => {
    try {
      return Intl.getCanonicalLocales(language);
    } catch {
      return [];
    }
  });

/**
 * The machine format, without grouping.
 * @type {(amount: bigint | number | string, decimals: number) => string}
 */
export function decimal(amount, decimals) {
  const digits = String(amount).padStart(Number(decimals) + 1, '0');
  const cut = digits.length - Number(decimals);
  const rest = digits.slice(cut).replace(/0+$/, '');
  return digits.slice(0, cut) + (rest && `.${rest}`);
}

const UNGROUPED = /^(?=.*\d)(?<whole>\d*)(?:[.,](?<fraction>\d*))?$/;
/** One group separator throughout, which differs from the decimal separator. */
const GROUPED = /^(?<whole>[1-9]\d{0,2}([., '’])\d{3}(?:\2\d{3})*)(?:(?!\2)[.,](?<fraction>\d+))?$/;

const DURATION_UNITS = { d: 86_400_000n, h: 3_600_000n, m: 60_000n, s: 1_000n, ms: 1n };
const YEAR = 365n * DURATION_UNITS.d;
/** As in the CLI, a month is a twelfth of 365 days. */
const PERIOD_UNITS = {
  'y|years?': YEAR,
  'mo|months?': YEAR / 12n,
  'w|weeks?': 7n * DURATION_UNITS.d,
  'd|days?': DURATION_UNITS.d,
  'h|hours?': DURATION_UNITS.h,
  'm|min|minutes?': DURATION_UNITS.m,
  's|seconds?': DURATION_UNITS.s,
  ms: 1n,
};

/**
 * Rejects `1,000` always. `1.000` is the app's own notation for one, so it is rejected only if the
 * user's languages or the field's precision suggest a thousand.
 *
 * @param {string} text
 * @param {number} decimals
 */
function rejectAmbiguous(text, decimals) {
  const [, whole, separator, rest] = AMBIGUOUS.exec(text) ?? [];
  if (!rest || (separator === '.' && decimals >= 3 && !usesDecimalComma())) return;
  const fractional =
    rest.replace(/0+$/, '').length > decimals
      ? `. ${precisionHint(decimals)}`
      : `, or ${inputText(whole + rest, 3)} if it is a decimal separator.`;
  throw new NumberError(
    `“${text}” is ambiguous. Write ${whole}${rest} if “${separator}” separates thousands${fractional}`,
  );
}

/** @param {number} decimals */
function precisionHint(decimals) {
  if (decimals === 0) return 'Use a whole number.';
  return `Use at most ${decimals} decimal place${decimals === 1 ? '' : 's'}.`;
}

/**
 * Formats a value for an input field, so that it parses to the same value in every locale.
 *
 * @param {bigint | number | string} value scaled by 10^decimals
 * @param {number} decimals
 */
export function inputText(value, decimals) {
  return padded(decimal(value, decimals));
}

/**
 * Parses a non-negative number without rounding.
 *
 * @param {string} input
 * @param {number} decimals
 * @returns {bigint} the value scaled by 10^decimals
 */
function parseDecimal(input, decimals) {
  // Spreadsheets group digits with no-break and thin spaces.
  const text = input.trim().replace(/[\u00a0\u2009\u202f]/g, ' ');
  rejectAmbiguous(text, decimals);
  const parts = (UNGROUPED.exec(text) ?? GROUPED.exec(text))?.groups;
  if (!parts) {
    const problem = text ? `“${text}” is not a valid number` : 'A number is required';
    throw new NumberError(`${problem}. Write it like ${decimals ? '1250 or 12.5' : '1250'}.`);
  }
  const fraction = (parts.fraction ?? '').replace(/0+$/, '');
  if (fraction.length > decimals) {
    throw new NumberError(`“${text}” has too many decimal places. ${precisionHint(decimals)}`);
  }
  return BigInt(parts.whole.replace(/\D/g, '') + fraction.padEnd(decimals, '0'));
}

/**
 * @param {string} text
 * @param {number} decimals
 * @param {bigint} max scaled by 10^decimals, like the result
 */
function parseBounded(text, decimals, max) {
  const value = parseDecimal(text, decimals);
  if (value <= max) return value;
  throw new NumberError(`“${text}” is too large. The maximum is ${inputText(max, decimals)}.`);
}

/**
 * @param {string} text
 * @returns {string} decimal digits, as the API represents a u64
 */
export function parseInteger(text) {
  return String(parseBounded(text, 0, U64_MAX));
}

/**
 * Splits `12,5 gold-17` into its number and its asset symbol, which may be empty.
 *
 * @param {string} input
 * @returns {[string, string]}
 */
export function splitAmount(input) {
  const text = input.trim();
  // Exponents and hexadecimal are malformed numbers, not amounts of the assets `e3` and `x10`.
  if (/^([\d.,]+e-?\d+|0x[\da-f]+)$/i.test(text)) return [text, ''];
  const [, number = text, symbol = ''] = /^([\d.,'’\s]+)([a-z][\w-]*)$/i.exec(text) ?? [];
  return [number.trim(), symbol];
}

/**
 * Parses an amount in whole tokens, optionally followed by the asset's symbol.
 *
 * @param {string} text
 * @param {Unit} unit
 * @returns {string} base units
 */
export function parseAmount(text, { symbol, decimals }) {
  const [number, suffix] = splitAmount(text);
  if (suffix && suffix.toLowerCase() !== symbol.toLowerCase()) {
    throw new NumberError(
      `This amount is in ${symbol.toUpperCase()}, not “${suffix}”. Write the full number in digits.`,
    );
  }
  return String(parseBounded(number, decimals, U64_MAX));
}

/**
 * @param {string} text
 * @param {Unit} unit
 * @returns {string} base units
 */
export function parsePositiveAmount(text, unit) {
  const amount = parseAmount(text, unit);
  if (amount === '0') throw new NumberError('Enter an amount greater than 0.');
  return amount;
}

/**
 * Parses a percentage from 0 to 100. The percent sign is optional.
 *
 * @param {string} text
 */
export function parseBasisPoints(text) {
  return Number(parseBounded(text.trim().replace(/%$/, ''), 2, 10_000n));
}

/**
 * Parses `12,5%` or `1/3`.
 *
 * @param {string} text
 * @returns {{numerator: number, denominator: number} | null} null if the text has neither form
 */
export function parseRatio(text) {
  if (text.endsWith('%')) {
    let numerator = Number(parseBounded(text.slice(0, -1), 4, U32_MAX));
    let denominator = 1_000_000;
    // The node displays a ratio as a percentage only if its denominator is 100.
    while (denominator > 100 && numerator % 10 === 0) {
      numerator /= 10;
      denominator /= 10;
    }
    return { numerator, denominator };
  }
  const parts = text.split('/');
  if (parts.length !== 2) return null;
  const [numerator, denominator] = parts.map((part) => Number(parseBounded(part, 0, U32_MAX)));
  return denominator ? { numerator, denominator } : null;
}

/**
 * Parses `1h30m` or `1,5h`. Each unit appears once, largest first, because `1h2h` is a typo.
 *
 * @param {string} text
 * @param {Record<string, bigint>} units lengths by pattern
 * @returns {number | null} milliseconds; null if the text does not have the form of a duration
 */
export function parseDuration(text, units = DURATION_UNITS) {
  const parts = Object.keys(units).map((unit) => `(?:([\\d.,][\\d.,'’\\s]*)(?:${unit})\\s*)?`);
  const counts = new RegExp(`^(?=.)${parts.join('')}$`).exec(text)?.slice(1);
  if (!counts) return null;
  let total = 0n;
  for (const [index, length] of Object.values(units).entries()) {
    // Three decimal places of any larger unit are a whole number of milliseconds.
    const decimals = length === 1n ? 0 : 3;
    total += (parseDecimal(counts[index] ?? '0', decimals) * length) / 10n ** BigInt(decimals);
  }
  if (total <= Number.MAX_SAFE_INTEGER) return Number(total);
  throw new NumberError(`“${text}” is too long. Enter a shorter duration.`);
}

/**
 * Parses a duration field, which also takes `1mo` and `12 months`. In a contract argument, those
 * units could be asset symbols.
 *
 * @param {string} text
 * @param {{isLongTerm?: boolean}} [field] in a long-term field, `12m` probably means months
 */
export function parsePeriod(text, { isLongTerm } = {}) {
  const [, count] = /^([\d.,]+)\s*m$/.exec(text) ?? [];
  if (!isLongTerm || !count) return parseDuration(text, PERIOD_UNITS);
  throw new NumberError(`“${text}” is ambiguous. Write ${count} months or ${count} minutes.`);
}
