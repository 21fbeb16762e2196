// Converts decoded actions to the API's JSON form, with display fields as a node computes them.

/** @import {Verifier} from './verifier.js' */
/** @typedef {Record<string, any>} Fields */

/**
 * The encoder's names for some of the API's fields.
 * @type {Record<string, Record<string, string>>}
 */
export const RENAMED = {
  createToken: { amount: 'supply' },
  mintToken: { recipient: 'to' },
  createValidator: { selfBond: 'amount' },
};
/** The API shows these as decimal strings. */
const AMOUNTS = ['amount', 'deposit', 'depositMax', 'paidBefore', 'selfBond'];
const DURATION_UNITS = { d: 86_400_000n, h: 3_600_000n, m: 60_000n, s: 1_000n, ms: 1n };
/** The end of year 9999. */
const TIME_MAX_MS = 253_402_300_799_999;

/** @param {number | string} milliseconds */
export const timeText = (milliseconds) =>
  new Date(Math.min(Number(milliseconds), TIME_MAX_MS)).toISOString();

/** @param {number | string} milliseconds */
function durationText(milliseconds) {
  let [rest, text] = [BigInt(milliseconds), ''];
  for (const [suffix, length] of Object.entries(DURATION_UNITS)) {
    if (rest >= length) text += `${rest / length}${suffix}`;
    rest %= length;
  }
  return text || '0s';
}

/** @type {(verifier: Verifier, name: string, value: any) => [unknown, string | null]} */
function parameterWithText({ layer, chain }, name, value) {
  if (value === null) return [null, null];
  if (typeof value === 'object') {
    const { numerator, denominator } = value;
    return [value, denominator === 100 ? `${numerator}%` : `${numerator}/${denominator}`];
  }
  const unit = layer.parameterUnit(name);
  if (unit === 'ms') return [value, durationText(value)];
  if (unit !== 'baseUnits') return [unit === 'gas' ? `${value}` : value, `${value}`];
  const [number] = layer.inUnits(value, chain.asset).replaceAll(',', '').split(' ');
  return [`${value}`, `${number} ${chain.asset.symbol}`];
}

/** @type {(verifier: Verifier, fields: Fields) => Fields} */
function displayFields(verifier, fields) {
  if (fields.type === 'setParameter') {
    const [value, text] = parameterWithText(verifier, fields.name, fields.value);
    const [expected, expectedText] = parameterWithText(verifier, fields.name, fields.expected);
    return { value, text, expected, expectedText };
  }
  if (fields.kind === 'linear') {
    const [start, cliff, end] = [fields.startMs, fields.cliffMs, fields.endMs].map(timeText);
    return { start, cliff, end };
  }
  if (fields.kind === 'tranches') {
    const total = [...fields.tranches].reduce((sum, { amount }) => sum + BigInt(amount), 0n);
    return { amount: total < 2n ** 64n ? `${total}` : null };
  }
  return 'timeMs' in fields ? { time: timeText(fields.timeMs) } : {};
}

/** @type {(verifier: Verifier, decoded: any) => any} */
export function apiForm(verifier, decoded) {
  if (Array.isArray(decoded)) return decoded.map((item) => apiForm(verifier, item));
  if (decoded === null || typeof decoded !== 'object') return decoded;
  const renamed = Object.entries(RENAMED[decoded.type] ?? {});
  const fields = Object.entries(decoded).map(([own, value]) => {
    const name = renamed.find(([, encoder]) => encoder === own)?.[0] ?? own;
    return [name, AMOUNTS.includes(name) && value !== null ? `${value}` : apiForm(verifier, value)];
  });
  return { ...Object.fromEntries(fields), ...displayFields(verifier, decoded) };
}
