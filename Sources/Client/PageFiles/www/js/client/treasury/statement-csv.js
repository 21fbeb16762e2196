// Writes statements as CSV, byte for byte as `althing account history --csv` does.

import { amountCell, csvFile, plainCell, textCell } from '../text/export.js';
import { gapText } from './statements.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../text/numbers.js').Unit} Unit */

/** @typedef {import('./statements.js').Statement} Statement */

const HEADER =
  'time,height,kind,asset,amount,stake_change,balance,stake,counterparty,proposal,memo,transaction';

/** @type {(entry: Fields, unit: Unit, mark: string) => string[]} */
function row(entry, { symbol, decimals }, mark) {
  const { time, height, kind, amount, stakeChange, balance, stake } = entry;
  return [
    ...[time, height, kind, symbol.toLowerCase()].map(plainCell),
    ...[amount, stakeChange, balance, stake].map((each) => amountCell(each, decimals, mark)),
    ...[entry.counterparty, entry.proposal].map(plainCell),
    textCell(entry.memo),
    plainCell(entry.tx),
  ];
}

/**
 * @param {{statement: Statement, unit: Unit}[]} parts complete statements, by ascending asset
 * @param {string} account its address
 * @param {string} mark the decimal mark
 * @param {Map<string, string>} [purposes] of the group's accounts, for a consolidated statement
 */
export function statementCSV(parts, account, mark = '.', purposes = undefined) {
  const memo = `Account ${account}${purposes ? ', consolidated' : ''}`;
  /** @param {Fields} entry */
  const source = (entry) =>
    purposes ? [plainCell(entry.account), textCell(purposes.get(entry.account))] : [];
  const rows = parts.flatMap(({ statement: { missing, opening, items, closing }, unit }) =>
    [
      missing.map((gap) => ({ kind: 'missing', memo: gapText(gap) })),
      opening ? { ...opening, kind: 'opening', memo } : [],
      items,
      closing ? { ...closing, kind: 'closing' } : [],
    ]
      .flat()
      .map((entry) => [...row(entry, unit, mark), ...source(entry)]),
  );
  const header = purposes ? `${HEADER},account,purpose` : HEADER;
  return csvFile([header.split(','), ...rows], mark);
}
