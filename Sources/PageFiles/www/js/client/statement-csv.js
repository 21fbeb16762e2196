// Writes statements as CSV, byte for byte as `althing account history --csv` does.

import { exact } from './format.js';
import { pageProblem } from './node.js';
import { gapText } from './statements.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('./numbers.js').Unit} Unit */

/** @typedef {import('./statements.js').Statement} Statement */

const HEADER =
  'time,height,kind,asset,amount,stake_change,balance,stake,counterparty,proposal,memo,transaction';

/**
 * Keeps a spreadsheet from running a memo as a formula, even if it splits cells at semicolons.
 * @param {string} memo
 */
export function memoCell(memo) {
  const text = memo
    .replace(/[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu, ' ')
    .replace(/((?:^|[;,])[ "]*)([=+@-])/g, "$1'$2");
  return text && `"${text.replaceAll('"', '""')}"`;
}

/**
 * Other cells are not quoted, so an untrusted node must not put a formula or separator in them.
 * @param {unknown} value
 */
function plainCell(value) {
  const text = String(value ?? '');
  if (/^(\w[\w:.-]*)?$/.test(text)) return text;
  throw pageProblem('statement', 'The statement has an invalid field.', 'Use another node.');
}

/** @type {(amount: string | undefined, decimals: number) => string} */
function amountCell(amount, decimals) {
  if (amount == null) return '';
  const value = BigInt(amount);
  return (value < 0n ? `-${exact(-value, decimals)}` : exact(value, decimals)).replaceAll(',', '');
}

/** @type {(entry: Fields, unit: Unit) => string} */
function row(entry, { symbol, decimals }) {
  const { time, height, kind, amount, stakeChange, balance, stake } = entry;
  return [
    ...[time, height, kind, symbol.toLowerCase()].map(plainCell),
    ...[amount, stakeChange, balance, stake].map((each) => amountCell(each, decimals)),
    ...[entry.counterparty, entry.proposal].map(plainCell),
    memoCell(entry.memo ?? ''),
    plainCell(entry.tx),
  ].join();
}

/** @param {{statement: Statement, unit: Unit}[]} parts complete statements, by ascending asset */
export function statementCSV(parts) {
  const rows = parts.flatMap(({ statement: { missing, opening, items, closing }, unit }) =>
    [
      missing.map((gap) => ({ kind: 'missing', memo: gapText(gap) })),
      opening ? { ...opening, kind: 'opening' } : [],
      items,
      closing ? { ...closing, kind: 'closing' } : [],
    ]
      .flat()
      .map((entry) => row(entry, unit)),
  );
  return `\ufeff${[HEADER, ...rows].join('\r\n')}\r\n`;
}
