// What the CSV exports share with each other and with the CLI: cells, framing and names.

import { decimal } from '../../client/index.js';
import { quoted } from '../lists/csv.js';
import { pageProblem } from '../node.js';
import { labelOf, loadLabels } from './labels.js';

/** @param {string} [text] */
export const textCell = (text) => (text ? quoted(text) : '');

/**
 * Other cells are not quoted, so an untrusted node must not put a formula or separator in them.
 * @param {unknown} value
 */
export function plainCell(value) {
  const text = String(value ?? '');
  if (/^(\w[\w:.-]*)?$/.test(text)) return text;
  throw pageProblem('export', 'The node sent an invalid field.', 'Use another node.');
}

/**
 * Never has three decimals, which a spreadsheet with the other decimal mark reads as thousands.
 * @type {(amount: string | undefined, decimals: number, mark: string) => string}
 */
export function amountCell(amount, decimals, mark) {
  if (amount == null) return '';
  const value = BigInt(amount);
  return (value < 0n ? `-${decimal(-value, decimals)}` : decimal(value, decimals))
    .replace(/\.\d{3}$/, '$&0')
    .replace('.', mark);
}

/**
 * @param {string[][]} rows
 * @param {string} mark the decimal mark; a comma also separates the cells with semicolons
 */
export const csvFile = (rows, mark) =>
  `\ufeff${rows.map((cells) => `${cells.join(mark === '.' ? ',' : ';')}\r\n`).join('')}`;

/**
 * Profile names and purposes by address, without the user's private contacts. Unlike a screen, a
 * file cannot fill them in later, so a failed request throws.
 * @type {(addresses: string[]) => Promise<Map<string, string>>}
 */
export async function publicNames(addresses) {
  if (!(await loadLabels(addresses)))
    throw pageProblem('export', 'Cannot export: the names did not load.', 'Try again.');
  return new Map(addresses.map((address) => [address, labelOf(address)?.name ?? '']));
}
