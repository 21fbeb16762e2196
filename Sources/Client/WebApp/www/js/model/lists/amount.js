// An amount as a spreadsheet writes it: `1250.5`, `1.250,50`, `2.5e-01` or `40 ALT`.

import { ListError } from './csv.js';

const SUPPLY_MAX = 2n ** 63n - 1n;
const AMOUNT = /^([\d., '’\u00a0\u202f]*\d)\s*(?:e([+-]?\d{1,2}))?\s*((?!e[+-]?\d)\p{L}.*)?$/isu;

/**
 * @param {string} text
 * @returns null unless the text is an amount. `mark` is the decimal separator that it proves.
 */
export function scanAmount(text) {
  const [, number, power, unit = ''] = (text.length <= 80 && AMOUNT.exec(text)) || [];
  if (!number) return null;
  const isAmbiguous = !power && /^(?!0)[^.,]{1,3}[.,][^.,]{3}$/.test(number);
  let mark = isAmbiguous ? undefined : number.match(/[.,]/g)?.at(-1);
  if (mark && number.split(mark).length > 2) mark = mark === '.' ? ',' : '.';
  return { number, exponent: Number(power ?? 0), isAmbiguous, mark, unit: unit.toLowerCase() };
}

/** @typedef {{fileMark?: string, round?: boolean}} Rules `fileMark` is the list's decimal mark */

/** @type {(text: string, decimals: number, rules: Rules) => bigint} */
function scaled(text, decimals, { fileMark, round }) {
  /** @param {string} problem */
  const invalid = (problem) => new ListError(`“${text}” ${problem}`);
  const amount = scanAmount(text);
  if (!amount) throw invalid('is not an amount');
  const { number, exponent, isAmbiguous, mark } = amount;
  if (isAmbiguous && !fileMark)
    throw invalid(
      'is ambiguous: it may have decimals or thousands. Choose the decimal mark under List options',
    );
  const [whole, fraction = '', ...extra] = number.split(mark ?? fileMark ?? '.');
  if (extra.length || /\D/.test(fraction) || !/^(\d*|\d{1,3}(\D\d{3})+)$/.test(whole)) {
    throw invalid('is not an amount');
  }
  // Spreadsheets round scientific notation to two decimals, and every number from 10^11.
  if (exponent > fraction.length && (fraction.length > 1 || exponent > 10))
    throw invalid('may have lost digits: export it as a plain number');
  const shift = decimals + exponent - fraction.length;
  const digits = BigInt(whole.replace(/\D/g, '') + fraction) * 10n ** BigInt(Math.max(shift, 0));
  const divisor = 10n ** BigInt(Math.max(-shift, 0));
  if (!round && digits % divisor)
    throw invalid(`has more than ${decimals} decimals; you can round down under List options`);
  return digits / divisor;
}

/** @type {(text: string, decimals: number, rules: Rules) => bigint} */
export function baseUnits(text, decimals, rules) {
  const units = scaled(text, decimals, rules);
  if (units > SUPPLY_MAX) throw new ListError(`“${text}” is too large`);
  return units;
}

/**
 * In units of 10^-12, for comparing sums before the asset is known; null unless it is an amount.
 * @type {(text: string, fileMark?: string) => bigint | null}
 */
export function approximate(text, fileMark) {
  try {
    return scanAmount(text) && scaled(text, 12, { fileMark, round: true });
  } catch {
    return null;
  }
}
