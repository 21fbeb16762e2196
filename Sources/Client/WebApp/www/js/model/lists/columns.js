// Decides which columns hold the address, the amount and the name. Where several could, the user
// must choose.

import { approximate } from './amount.js';
import { isAddress, isEmail, wordsOf } from './cells.js';
import { ListError } from './csv.js';
import { isComment } from './layout.js';

/** @typedef {import('./layout.js').Table} Table */
/** @typedef {Record<string, number>} Choices an index by role, or -1 for no column */

/** A word in a title that names someone other than the recipient, as `Referred by` does. */
const THIRD_PARTY =
  /^(by|from|von|par)$|^(sender|payer|funder|sponsor|referr|inviter|approver|delegate|representative)/;

/** @param {string} cell */
const isNumber = (cell) => approximate(cell.replace(/[\p{Sc}%()-]/gu, ' ').trim(), '.') != null;

/**
 * The columns that say who a row's person is; `emailColumn` is -1 if there is none.
 * @type {(table: Table, others: number[]) => {emailColumn: number, nameColumns: number[]}}
 */
function findPeople({ titles, body }, others) {
  /** @type {(at: number, pattern: RegExp) => boolean} */
  const isTitled = (at, pattern) => wordsOf(titles[at]).some((word) => pattern.test(word));
  /** @type {(at: number, test: (cell: string) => boolean) => boolean} */
  const holds = (at, test) => body.some(({ cells }) => test(cells[at] ?? ''));
  const emails = others.filter((at) =>
    holds(at, isTitled(at, /mail$|^courriel$/) ? (cell) => cell.includes('@') : isEmail),
  );
  const names = others.filter((at) => isTitled(at, /(name|nom|^member)$/));
  // A form's export starts with a timestamp, and other sheets with a row number.
  const texts = others.filter(
    (at) => !emails.includes(at) && holds(at, (cell) => /^\p{L}/u.test(cell)),
  );
  return {
    emailColumn: emails.find((at) => isTitled(at, /mail$/)) ?? emails[0] ?? -1,
    nameColumns: names.length ? names : texts.slice(0, 1),
  };
}

/** @type {(table: Table, chosen: Choices, ignored: string[]) => string[]} */
function applyChoices({ names, columns: detected }, chosen, ignored) {
  const columns = detected.map((meaning) =>
    (meaning === 'unclear' ? 'amount' : meaning) in chosen ? 'ignored' : meaning,
  );
  for (const name of ignored) {
    const titled = names.findIndex((title) => title.toLowerCase() === name.toLowerCase());
    const at = titled < 0 ? Number(name) - 1 : titled;
    if (!columns[at]) throw new ListError(`there is no column “${name}” to ignore`);
    columns[at] = 'ignored';
  }
  const choices = Object.entries(chosen).filter(([, at]) => at >= 0);
  for (const [role, at] of choices) {
    if (choices.some(([other, index]) => other !== role && index === at))
      throw new ListError(`“${names[at]}” is chosen twice`);
    columns[at] = role === 'name' ? 'ignored' : role;
  }
  return columns;
}

/**
 * @param {Table} table
 * @param {{chosen?: Choices, ignored?: string[]}} options
 */
export function assignColumns(table, { chosen = {}, ignored = [] }) {
  const columns = applyChoices(table, chosen, ignored);
  const isNamed = Object.keys(chosen).length > 0;
  const rows = table.body.filter(
    (row) => !isComment(row, table.separator) && row.cells.join() !== table.titles.join(),
  );
  /** @type {(meanings: string[], test?: (cell: string) => boolean) => number[]} */
  const find = (meanings, test) =>
    [...columns.keys()].filter(
      (at) =>
        meanings.includes(columns[at]) &&
        (!test || rows.some(({ cells }) => test(cells[at] ?? ''))),
    );
  /** @param {number} at the sole column of addresses, whose title is unknown */
  const holdsRecipients = (at) =>
    !wordsOf(table.titles[at]).some((word) => THIRD_PARTY.test(word)) &&
    columns[at] === 'other' &&
    rows.every(({ cells }) => cells[at]);
  /** @type {string[]} the roles for which the user must choose */
  const undecided = [];
  if (!('address' in chosen)) {
    const titled = find(['address']);
    const rivals = find(['address'], isAddress).length ? [] : find(['other', 'suspect'], isAddress);
    if (!titled.length && rivals.length === 1 && holdsRecipients(rivals[0]))
      columns[rivals[0]] = 'address';
    else if (titled.length > 1 || rivals.length) undecided.push('address');
  }
  const amounts = find(['amount']).length;
  const mayBeUntitled =
    !amounts && !isNamed && find(['other'], isNumber).some((at) => !table.headings[at].isFamiliar);
  if (amounts > 1 || mayBeUntitled || find(['unclear'], Boolean).length) undecided.push('amount');
  for (const at of find(undecided)) columns[at] = 'ignored';
  const others = find(['other', 'ignored']).filter((at) => table.columns[at] === 'other');
  const { emailColumn, nameColumns: detectedNames } = findPeople(table, others);
  const nameColumns = chosen.name >= 0 ? [chosen.name] : detectedNames;
  return { ...table, columns, isNamed, undecided, emailColumn, nameColumns, detectedNames };
}
