// Finds a list's separator and columns: by name if it has a header, otherwise by their content.

import { scanAmount } from './amount.js';
import {
  addressesIn,
  hasCommentMark,
  isAddress,
  isEmail,
  readTitle,
  resemblesAddress,
  wordsOf,
} from './cells.js';
import { isPadding, ListError, parseCSV, SEPARATORS } from './csv.js';

/** @typedef {import('./csv.js').Row} Row */

/**
 * @typedef {object} Layout
 * @property {string[]} titles
 * @property {string[]} columns their meanings
 * @property {boolean} hasHeader
 * @property {number} start the number of records before the rows, including the header
 * @property {number} evidence that the separator is the right one
 */

/** @typedef {ReturnType<typeof findTable>} Table */

const EVIDENCE = { weak: 0, shape: 1, words: 2, oneTitle: 3, addresses: 4, titles: 5 };
const [PREAMBLE_MAX, SAMPLE_MAX, COLUMNS_MAX] = [20, 60, 1_024];
const CELLS_MAX = 4_000_000;
const BOOLEANS = ['true', 'false', 'True', 'False', 'TRUE', 'FALSE', 'Yes', 'No'];

/**
 * Whether a row has a comment mark, and can be neither a member's row nor `#N/A` or `#12`.
 * @type {(row: Row, separator: string) => boolean}
 */
export function isComment({ cells }, separator) {
  const [first, ...rest] = cells.filter(Boolean);
  if (!hasCommentMark(first)) return false;
  if (isPadding(separator) && first === '#') return true;
  return (
    !/^#[\p{Lu}\d/!?]+$/u.test(first) &&
    !rest.some((cell) => resemblesAddress(cell) || isEmail(cell) || addressesIn(cell).length)
  );
}

/** @type {(records: Row[], header: number, evidence: number) => Layout} */
function byHeader(records, header, evidence) {
  const titles = records[header].cells;
  const columns = titles.map((title) => readTitle(title).meaning);
  return { titles, columns, hasHeader: true, start: header + 1, evidence };
}

/** @param {string} cell */
const isData = (cell) =>
  isEmail(cell) || addressesIn(cell).length || scanAmount(cell)?.unit.includes(' ') === false;

/**
 * A header without a known title is the widest row above the data.
 * @type {(records: Row[], separator: string) => Layout | null}
 */
function byPosition(records, separator) {
  const end = records.findIndex((row) => !isComment(row, separator) && row.cells.some(isData));
  const widths = records
    .slice(0, end < 0 ? 1 : end)
    .map((row) => row.cells.filter((cell) => cell && !hasCommentMark(cell)).length);
  const header = widths.indexOf(Math.max(1, ...widths));
  const [titles, cells] = [records[header]?.cells, records[end]?.cells ?? []];
  if (!titles || isPadding(separator) || (titles.length < 2 && separator !== ',')) return null;
  if (cells.some(resemblesAddress)) return byHeader(records, header, EVIDENCE.addresses);
  if (titles[cells.findIndex(isEmail)]) return byHeader(records, header, EVIDENCE.oneTitle);
  // Otherwise the row could be the first member.
  const hasName = titles.some((title) => wordsOf(title).includes('name'));
  return hasName ? byHeader(records, header, EVIDENCE.weak) : null;
}

/** @type {(records: Row[], separator: string) => Layout | null} */
function byContent(records, separator) {
  const start = records.findIndex(
    (row) =>
      !isComment(row, separator) &&
      (row.cells.filter(Boolean).length > 1 || row.cells.some(isData)),
  );
  const first = records[start]?.cells ?? [];
  const found = first.findIndex(resemblesAddress);
  const address = Math.max(0, found);
  const numbers = [...first.keys()].filter((at) => at !== address && scanAmount(first[at]));
  // A number before the address may be a row number.
  const amount = numbers.find((at) => at > address) ?? (first[address + 1] ? null : numbers.at(-1));
  if ((amount == null && found < 0) || !first[address]) return null;
  const columns = first.map((_, at) => {
    if (at === address || isAddress(first[at])) return 'address';
    if (at === amount) return 'amount';
    const cell = records.slice(start).find(({ cells }) => cells[at])?.cells[at] ?? '';
    if (isEmail(cell) || BOOLEANS.includes(cell)) return 'other';
    if (/^[a-z][^ +]*$/i.test(cell) && (at - 1 === amount || cell === cell.toUpperCase()))
      return 'asset';
    return (at < address ? /^$|^\d/ : /^$|\d/).test(cell) ? 'unclear' : 'other';
  });
  const titles = first.map((_, at) => `column ${at + 1}`);
  const evidence = EVIDENCE[amount == null ? 'weak' : found < 0 ? 'shape' : 'addresses'];
  return { titles, columns, hasHeader: false, start, evidence };
}

/** @type {(records: Row[], separator: string) => Layout | null} */
function findLayout(records, separator) {
  if (records.some(({ cells }) => cells.length > COLUMNS_MAX)) return null;
  const scores = [];
  for (const [at, row] of records.slice(0, PREAMBLE_MAX).entries()) {
    if (row.cells.some(resemblesAddress)) break;
    // `#` is a title if it has a column of its own.
    const isRemark =
      isComment(row, separator) && row.cells.length !== records[at + 1]?.cells.length;
    const cells = isPadding(separator) && isRemark ? [] : row.cells;
    scores.push(cells.filter((cell) => readTitle(cell).marksHeader).length);
  }
  const sure = scores.findIndex((score) => score > 1);
  // Spaces also make two titles of a sentence, or of `Email address`.
  if (sure >= 0) return byHeader(records, sure, EVIDENCE[separator === ' ' ? 'words' : 'titles']);
  const headerless = byContent(records, separator);
  const header = scores.indexOf(1);
  if (header < 0 || isPadding(separator)) return headerless ?? byPosition(records, separator);
  const isWide = records[header].cells.filter(Boolean).length > 1;
  const isSplit = separator === ',' || records[header].cells.length > 1;
  if (!isWide && (!isSplit || headerless?.evidence === EVIDENCE.addresses)) return headerless;
  return byHeader(records, header, EVIDENCE.oneTitle);
}

/** @type {(row: Row, layout: Layout, separator: string) => boolean} */
function fits({ cells }, { columns }, separator) {
  const [address = '', amount = ''] = ['address', 'amount'].map(
    (name) => cells[columns.indexOf(name)],
  );
  if (cells.length > columns.length) return false;
  if (!isPadding(separator)) return true;
  return !address.includes(' ') && (cells.length === columns.length || !!scanAmount(amount));
}

/** @param {string} text */
function findDialect(text) {
  /** @type {(Layout & {separator: string, score: number}) | undefined} */
  let best;
  let problem;
  for (const separator of SEPARATORS) {
    try {
      const sample = parseCSV(text, separator, SAMPLE_MAX);
      const layout = findLayout(sample, separator);
      if (!layout) continue;
      // The same header is the same evidence, however it was split.
      if (layout.hasHeader && best?.titles.join() === layout.titles.join())
        layout.evidence = best.evidence;
      const misfits = sample.slice(layout.start).filter((row) => !fits(row, layout, separator));
      const score = layout.evidence * (SAMPLE_MAX + 1) - misfits.length;
      if (!best || score > best.score) best = { ...layout, separator, score };
    } catch (error) {
      if (!(error instanceof ListError)) throw error;
      problem ??= error;
    }
  }
  if (best && (!problem || best.evidence > EVIDENCE.words)) return best;
  throw (
    problem ?? new ListError('expected CSV with a header such as “address,amount” or “name,email”')
  );
}

/** @param {string} text */
export function findTable(text) {
  const dialect = findDialect(text);
  const records = parseCSV(text, dialect.separator);
  // Short rows cost as much to check as full ones.
  if (records.length * dialect.columns.length > CELLS_MAX)
    throw new ListError(`a list has at most ${CELLS_MAX} cells`);
  const names = dialect.titles.map((title, at) => title || `column ${at + 1}`);
  const preamble = records.slice(0, dialect.start - Number(dialect.hasHeader));
  const body = records.slice(dialect.start);
  const headings = dialect.titles.map(readTitle);
  return { ...dialect, names, headings, records, preamble, body };
}
