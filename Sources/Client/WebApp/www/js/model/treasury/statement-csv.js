// Writes statements as CSV, byte for byte as `althing account history --csv` does.

import { amountCell, csvFile, plainCell, textCell } from '../text/export.js';
import { CONSOLIDATED, gapText } from './statements.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../../client/index.js').Unit} Unit */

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
 * @param {Map<string, string>} names the public names of the entries' accounts
 */
export function statementCSV(parts, account, mark = '.', names = new Map()) {
  const isConsolidated = parts[0].statement.address === CONSOLIDATED;
  const memo = `Account ${account}${isConsolidated ? ', consolidated' : ''}`;
  /** @param {Fields} entry */
  const details = (entry) => ({
    ...(isConsolidated && {
      account: plainCell(entry.account),
      purpose: textCell(names.get(entry.account)),
    }),
    counterparty_name: textCell(names.get(entry.counterparty)),
    proposal_title: textCell(entry.proposalTitle),
    ...(isConsolidated && { category: textCell(entry.category) }),
  });
  const rows = parts.flatMap(({ statement: { missing, opening, items, closing }, unit }) =>
    [
      missing.map((gap) => ({ kind: 'missing', memo: gapText(gap) })),
      opening ? { ...opening, kind: 'opening', memo } : [],
      items,
      closing ? { ...closing, kind: 'closing' } : [],
    ]
      .flat()
      .map((entry) => [...row(entry, unit, mark), ...Object.values(details(entry))]),
  );
  return csvFile([[...HEADER.split(','), ...Object.keys(details({}))], ...rows], mark);
}
