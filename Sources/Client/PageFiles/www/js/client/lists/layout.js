// Finds a list's separator and columns: by name if it has a header, otherwise by their content.

import { scanAmount } from './amount.js';
import {
  addressesIn,
  hasCommentMark,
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

const EVIDENCE = { shape: 0, words: 1, oneTitle: 2, addresses: 3, titles: 4 };
const [PREAMBLE_MAX, SAMPLE_MAX, COLUMNS_MAX] = [20, 60, 1_024];
const CELLS_MAX = 4_000_000;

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

/** @type {(records: Row[], separator: string) => Layout | null} */
function byContent(records, separator) {
  /** @param {string} cell */
  const isData = (cell) =>
    isEmail(cell) || addressesIn(cell).length || scanAmount(cell)?.unit.includes(' ') === false;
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
  if (amount == null || !first[address]) return null;
  const columns = first.map((_, at) => {
    if (at === address) return 'address';
    if (at === amount) return 'amount';
    const cell = records.slice(start).find(({ cells }) => cells[at])?.cells[at] ?? '';
    if (isEmail(cell)) return 'other';
    if (/^[a-z][^ +]*$/i.test(cell) && (at === amount + 1 || cell === cell.toUpperCase()))
      return 'asset';
    return (at < address ? /^$|^\d/ : /^$|\d/).test(cell) ? 'suspect' : 'other';
  });
  const titles = first.map((_, at) => `column ${at + 1}`);
  const evidence = found < 0 ? EVIDENCE.shape : EVIDENCE.addresses;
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
  if (header < 0 || isPadding(separator)) return headerless;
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

/**
 * The columns that say who a row's person is; `emailColumn` is -1 if there is none.
 * @type {(layout: Layout, rows: Row[]) => {emailColumn: number, nameColumns: number[]}}
 */
function findPeople({ titles, columns }, rows) {
  /** @type {(at: number, pattern: RegExp) => boolean} */
  const isTitled = (at, pattern) => wordsOf(titles[at]).some((word) => pattern.test(word));
  /** @type {(at: number, test: (cell: string) => boolean) => boolean} */
  const holds = (at, test) => rows.some(({ cells }) => test(cells[at] ?? ''));
  const others = [...columns.keys()].filter((at) => columns[at] === 'other');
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
  return { ...dialect, names, headings, records, preamble, body, ...findPeople(dialect, body) };
}

/**
 * Ignores the named columns, then checks that no meaning appears twice.
 * @type {(table: Table, ignored: string[]) => void}
 */
export function ignoreColumns({ names, columns }, ignored) {
  for (const name of ignored) {
    const at = names.findIndex((title) => title.toLowerCase() === name.toLowerCase());
    if (at < 0) throw new ListError(`there is no column “${name}” to ignore`);
    columns[at] = 'ignored';
  }
  for (const [at, meaning] of columns.entries()) {
    const first = columns.indexOf(meaning);
    if (first === at || ['other', 'suspect', 'ignored'].includes(meaning)) continue;
    throw new ListError(
      `“${names[first]}” and “${names[at]}” mean the same; ignore one under List options`,
    );
  }
}
