// Finds a list's separator and columns: by name if it has a header, otherwise by its first row.
// An `other` column has no effect on the chain. A `suspect` column looks like a schedule or another
// asset, so ignoring it could pay the wrong thing.

import { scanAmount } from './amount.js';
import { ListError, parseCSV } from './csv.js';

/** @typedef {import('./csv.js').Row} Row */

/** @typedef {{header: number, titles: string[], columns: string[]}} Layout `header` may be -1 */

const TITLES = {
  address: /^((account|recipient|receiver|wallet)( address)?|address|addr|to)$/,
  amount: /^(amount|value|balance|tokens|allocation|token amount)$/,
  asset: /^(asset|token|symbol|denom|currency|unit)$/,
  tokenType: /^token type$/,
  staking: /^(staked?|stake amount|validator)$/,
};
const SCHEDULE = /^over$|\b(vest(ed|ing)?|cliff|lock(ed|up)?|unlock|start|end|duration|schedule)\b/;
const ASSET = /\b(token|asset|amount|currency|denom)\b/;
const PREAMBLE_MAX = 20;

/** @param {string} title may end with a unit, as in `Amount (ALT)` */
function meaningOf(title) {
  const name =
    title
      .split('(')[0]
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu)
      ?.join(' ') ?? '';
  const known = Object.entries(TITLES).find(([, pattern]) => pattern.test(name));
  return known?.[0] ?? (SCHEDULE.test(name) || ASSET.test(name) ? 'suspect' : 'other');
}

/** @param {string} cell */
export const resemblesAddress = (cell) => /^[\p{L}\d]{40,}$/u.test(cell);

/** @param {string} cell */
const isTitle = (cell) =>
  ['address', 'amount'].includes(meaningOf(cell)) ||
  /^(name|email|emailaddress)$/i.test(cell.replace(/\P{L}/gu, ''));

/** @type {(rows: Row[]) => Layout | null} */
function byHeader(rows) {
  const scores = [];
  for (const { cells } of rows.slice(0, PREAMBLE_MAX)) {
    if (cells.some(resemblesAddress)) break;
    scores.push(cells.filter(isTitle).length);
  }
  const best = scores.findIndex((score) => score > 1);
  const header = best < 0 ? scores.indexOf(1) : best;
  const titles = rows[header]?.cells;
  return titles ? { header, titles, columns: titles.map(meaningOf) } : null;
}

/** @type {(cells: string[]) => Layout | null} */
function byContent(cells) {
  const address = Math.max(0, cells.findIndex(resemblesAddress));
  const numbers = [...cells.keys()].filter((at) => at !== address && scanAmount(cells[at]));
  // A number before the address may be a row number.
  const amount = numbers.find((at) => at > address) ?? numbers.at(-1);
  if (amount == null) return null;
  const columns = cells.map((cell, at) => {
    if (at === address) return 'address';
    if (at === amount) return 'amount';
    if (cell.includes('@')) return 'other';
    if (/^\p{L}[^ +]*$/u.test(cell) && (at === amount + 1 || cell === cell.toUpperCase()))
      return 'asset';
    return /^$|\d/.test(cell) ? 'suspect' : 'other';
  });
  return { header: -1, titles: cells.map((_, at) => `column ${at + 1}`), columns };
}

/** @param {string} text */
export function findTable(text) {
  let problem = new ListError(
    'expected CSV with a header such as “address,amount” or “name,email”',
  );
  for (const separator of '\t;, ') {
    if (separator !== ',' && !text.includes(separator)) continue;
    try {
      const records = parseCSV(text, separator);
      const layout = byHeader(records) ?? byContent(records[0]?.cells ?? []);
      if (layout && (layout.columns.length > 1 || separator === ','))
        return { ...layout, records, separator };
    } catch (error) {
      if (!(error instanceof ListError)) throw error;
      problem = error;
    }
  }
  throw problem;
}

/**
 * Ignores the named columns, then checks that no meaning appears twice.
 * @type {(layout: Layout, names: string[]) => void}
 */
export function ignoreColumns({ titles, columns }, names) {
  for (const name of names) {
    const at = titles.findIndex((title) => title.toLowerCase() === name.toLowerCase());
    if (at < 0) throw new ListError(`there is no column “${name}” to ignore`);
    columns[at] = 'other';
  }
  for (const [at, meaning] of columns.entries()) {
    const first = columns.indexOf(meaning);
    if (first === at || ['other', 'suspect', 'staking'].includes(meaning)) continue;
    throw new ListError(
      `“${titles[first]}” and “${titles[at]}” mean the same; ignore one under List options`,
    );
  }
}
