// Writes statements as CSV, byte for byte as `althing account history --csv` does.

import { exact } from './format.js';
import { quoted } from './lists/csv.js';
import { pageProblem } from './node.js';
import { gapText } from './statements.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('./numbers.js').Unit} Unit */

/** @typedef {import('./statements.js').Statement} Statement */

const HEADER =
  'time,height,kind,asset,amount,stake_change,balance,stake,counterparty,proposal,memo,transaction';

/**
 * Other cells are not quoted, so an untrusted node must not put a formula or separator in them.
 * @param {unknown} value
 */
function plainCell(value) {
  const text = String(value ?? '');
  if (/^(\w[\w:.-]*)?$/.test(text)) return text;
  throw pageProblem('statement', 'The statement has an invalid field.', 'Use another node.');
}

/**
 * Never has three decimals, which a spreadsheet with the other decimal mark reads as thousands.
 * @type {(amount: string | undefined, decimals: number, mark: string) => string}
 */
function amountCell(amount, decimals, mark) {
  if (amount == null) return '';
  const value = BigInt(amount);
  return (value < 0n ? `-${exact(-value, decimals)}` : exact(value, decimals))
    .replaceAll(',', '')
    .replace(/\.\d{3}$/, '$&0')
    .replace('.', mark);
}

/** @type {(entry: Fields, unit: Unit, mark: string) => string[]} */
function row(entry, { symbol, decimals }, mark) {
  const { time, height, kind, amount, stakeChange, balance, stake } = entry;
  return [
    ...[time, height, kind, symbol.toLowerCase()].map(plainCell),
    ...[amount, stakeChange, balance, stake].map((each) => amountCell(each, decimals, mark)),
    ...[entry.counterparty, entry.proposal].map(plainCell),
    entry.memo ? quoted(entry.memo) : '',
    plainCell(entry.tx),
  ];
}

/**
 * @param {{statement: Statement, unit: Unit}[]} parts complete statements, by ascending asset
 * @param {string} account its address
 * @param {string} mark the decimal mark; a comma also separates the cells with semicolons
 */
export function statementCSV(parts, account, mark = '.') {
  const rows = parts.flatMap(({ statement: { missing, opening, items, closing }, unit }) =>
    [
      missing.map((gap) => ({ kind: 'missing', memo: gapText(gap) })),
      opening ? { ...opening, kind: 'opening', memo: `Account ${account}` } : [],
      items,
      closing ? { ...closing, kind: 'closing' } : [],
    ]
      .flat()
      .map((entry) => row(entry, unit, mark)),
  );
  const lines = [HEADER.split(','), ...rows].map((cells) => cells.join(mark === '.' ? ',' : ';'));
  return `\ufeff${lines.join('\r\n')}\r\n`;
}
