// An amount as a spreadsheet writes it: `1250.5`, `1.250,50`, `2.5e-01` or `40 ALT`.

import { ListError } from './csv.js';

const SUPPLY_MAX = 2n ** 63n - 1n;
const AMOUNT = /^([\d., '’\u00a0\u202f]*\d)\s*(?:e([+-]?\d{1,2}))?\s*(\p{L}.*)?$/isu;

/**
 * @param {string} text
 * @returns null unless the text is an amount. `mark` is the decimal separator that it proves.
 */
export function scanAmount(text) {
  const [, number, power = '0', unit = ''] = (text.length <= 80 && AMOUNT.exec(text)) || [];
  if (!number) return null;
  const exponent = Number(power);
  const isAmbiguous = !exponent && /^(?!0)[^.,]{1,3}[.,][^.,]{3}$/.test(number);
  let mark = isAmbiguous ? undefined : number.match(/[.,]/g)?.at(-1);
  if (mark && number.split(mark).length > 2) mark = mark === '.' ? ',' : '.';
  return { number, exponent, isAmbiguous, mark, unit: unit.toLowerCase() };
}

/**
 * @param {string} text
 * @param {number} decimals
 * @param {{fileMark?: string, assumesPoint?: boolean, round?: boolean}} rules `fileMark` is the
 *   decimal separator that other rows prove. Without one, `assumesPoint` makes `1.250` a fraction.
 */
export function baseUnits(text, decimals, { fileMark, assumesPoint, round }) {
  /** @param {string} problem */
  const invalid = (problem) => new ListError(`“${text}” ${problem}`);
  const amount = scanAmount(text);
  if (!amount) throw invalid('is not an amount');
  const { number, exponent, isAmbiguous, mark } = amount;
  if (isAmbiguous && !fileMark && !(assumesPoint && number.includes('.'))) {
    throw invalid('is ambiguous: remove thousands separators, or add a fourth decimal');
  }
  if (exponent > 0 && mark) throw invalid('may have lost digits: export it as a plain number');
  const [whole, fraction = '', ...extra] = number.split(mark ?? fileMark ?? '.');
  if (extra.length || /\D/.test(fraction) || !/^(\d*|\d{1,3}(\D\d{3})+)$/.test(whole)) {
    throw invalid('is not an amount');
  }
  const shift = decimals + exponent - fraction.length;
  const scaled = BigInt(whole.replace(/\D/g, '') + fraction) * 10n ** BigInt(Math.max(shift, 0));
  const divisor = 10n ** BigInt(Math.max(-shift, 0));
  if (!round && scaled % divisor)
    throw invalid(`has more than ${decimals} decimals; you can round down under List options`);
  if (scaled / divisor > SUPPLY_MAX) throw invalid('is too large');
  return scaled / divisor;
}
