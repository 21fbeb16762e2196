// The cells that are not read, but that could change what a list means.

import { approximate, scanAmount } from './amount.js';
import { addressesIn, hasCommentMark, isEmail, namesCurrency, resemblesAddress } from './cells.js';
import { firstCell, isPadding, trimInvisible } from './csv.js';

/** @typedef {import('./csv.js').Row} Row */
/** @typedef {import('./account-list.js').AccountList} AccountList */
/** @typedef {import('./account-list.js').Finding} Finding */

/** What follows the number in a note such as `2 days`. */
const PROSE = /^(hour|day|week|month|year)s?$| /;
const SETTLED =
  /^(already )?(paid|sent|done|complete|executed|success|cancel|reject|void|refund|bezahlt|payé)|^(yes|y|x|true|ja|oui|✓|✔|✅)$|^\d+[-./]\d+[-./]/;
const TICKER = /^([A-Z]{3,12}|[a-z]{3,5}|[A-Za-z]+-\d+)$/;
const IGNORE = 'ignore the column under List options';

/** @type {(table: import('./layout.js').Table, cell: string) => boolean} */
function swallowsRows({ separator: [separator], columns }, cell) {
  const parts = cell.split(separator === ' ' ? /[ \t]/ : separator);
  const pieces = parts.flatMap((part) => part.split('\n')).map(trimInvisible);
  if (pieces.some((piece) => isEmail(piece) || addressesIn(piece).length)) return true;
  return parts.length >= columns.length && (!columns.includes('amount') || pieces.some(scanAmount));
}

/**
 * Titles and comments that hold a row or the list's unit.
 * @type {(list: AccountList) => Finding[]}
 */
function remarkProblems(list) {
  const { columns, undecided } = list.table;
  const hasAmounts = [...columns, ...undecided].includes('amount');
  const lacksAssets = list.rows.some((row) => list.symbols(row).length !== 1);
  return list.remarks.flatMap((row) => {
    const [{ line }, text] = [row, row.cells.join(' ')];
    if (!hasCommentMark(firstCell(row)) && addressesIn(text).length)
      return { line, text: 'this line has an address but is above the rows; move or remove it' };
    if (!lacksAssets || !hasAmounts || !namesCurrency(text)) return [];
    return {
      line,
      text: 'the line mentions a currency; remove it, or name the asset in a column “asset”',
    };
  });
}

/**
 * Signs that cells have slipped into another column or row.
 * @type {(list: AccountList) => Finding[]}
 */
export function shapeProblems(list) {
  const { rows, table } = list;
  const areNumbered = rows
    .map(firstCell)
    .every((cell) => cell[0] === '#' && scanAmount(cell.slice(1)));
  /** @param {Row} row */
  const hasTwoNumbers = ({ cells }) =>
    cells.filter((cell) => scanAmount(cell) && !resemblesAddress(cell)).length > 1;
  // In aligned text, a number moves left into an empty cell. A space also splits `Amount x1000`.
  const canShift = table.separator === ' ' || rows.some(hasTwoNumbers);
  /** @param {Row} row */
  const problemOf = (row) => {
    const [{ cells }, first] = [row, firstCell(row)];
    if (cells.length > table.columns.length)
      return 'the row has too many cells; quote values that contain the separator';
    const isShort = isPadding(table.separator) && cells.length < table.columns.length;
    if (isShort && (canShift || !scanAmount(list.cell('amount', row))))
      return 'the row has too few cells; export the list as CSV';
    if (hasCommentMark(first) && !areNumbered)
      return `“${first}” may be a comment or a spreadsheet error; remove the row or the mark`;
    return '';
  };
  const swallowing = table.records
    .filter(({ multiline }) => multiline.some((cell) => swallowsRows(table, cell)))
    .map(({ line }) => ({
      line,
      text: 'a quoted cell seems to contain other rows; remove the quote or the line break',
    }));
  const shifted = rows.map((row) => ({ line: row.line, text: problemOf(row) }));
  return [...swallowing, ...shifted.filter(({ text }) => text), ...remarkProblems(list)];
}

/** @type {(list: AccountList, at: number) => boolean} */
function holdsAssets({ table: { headings, hasHeader }, rows }, at) {
  const cells = rows.map((row) => row.cells[at]).filter(Boolean);
  return cells[hasHeader ? 'every' : 'some'](
    (cell) =>
      (cell.length <= 4 && namesCurrency(cell)) ||
      (!headings[at].isFamiliar && TICKER.test(cell) && !/^(true|false|yes)$/i.test(cell)),
  );
}

/** @type {(list: AccountList, row: Row, at: number) => boolean} */
function hasStrayAddress(list, row, at) {
  const [address, cell] = [list.cell('address', row).toLowerCase(), row.cells[at].toLowerCase()];
  const mayBeHash = address && list.table.headings[at].isFamiliar;
  return (
    (resemblesAddress(cell) && !mayBeHash && cell !== address) ||
    addressesIn(cell).some((each) => each !== address)
  );
}

/** @type {(list: AccountList, row: Row, at: number) => boolean} */
function continuesAmount({ table: { separator, columns, headings } }, { cells }, at) {
  if (separator !== ',' || columns[at] !== 'other' || columns[at - 1] !== 'amount') return false;
  if (!/^\d/.test(cells[at]) || scanAmount(cells[at - 1])?.unit !== '') return false;
  const joined = `${cells[at - 1]},${cells[at]}`;
  if (PROSE.test(scanAmount(cells[at])?.unit ?? '') || approximate(joined, '.') == null)
    return false;
  return !headings[at].isNumeric || Boolean(scanAmount(joined)?.isAmbiguous);
}

/**
 * The first reason not to ignore each unread column. Once the user names columns, the titles of
 * the others count, but not what their cells resemble.
 * @type {(list: AccountList, rows: Row[], isNamed: boolean) => Finding[]}
 */
export function columnProblems(list, rows, isNamed) {
  const { names, headings, columns, hasHeader } = list.table;
  const lacksAssets = list.rows.some((row) => list.symbols(row).length !== 1);
  /**
   * Whether every row is full and has a number here, under a title that does not suggest text.
   * @param {number} at
   */
  const holdsNumbers = (at) =>
    (headings[at].isNumeric || !headings[at].isFamiliar) &&
    rows.every(({ cells }) => cells.length >= columns.length && scanAmount(cells[at]));
  return columns.flatMap((meaning, at) => {
    /** @type {(text: string, test?: (row: Row) => boolean) => Finding | undefined} */
    const first = (text, test = () => true) => {
      const row = rows.find((each) => each.cells[at] && test(each));
      return row && { line: row.line, column: at, text: `“${names[at]}” ${text} ${IGNORE}` };
    };
    if (['ignored', 'unclear'].includes(meaning)) return [];
    if (meaning === 'suspect') return first('looks like vesting or another asset; you can') ?? [];
    const twin = columns.indexOf(meaning);
    if (meaning !== 'other' && twin < at)
      return first(`and “${names[twin]}” mean the same; you can`) ?? [];
    if (!['other', 'stake'].includes(meaning)) return [];
    const mayBeAssets = meaning === 'other' && lacksAssets && !(isNamed && hasHeader);
    return (
      (headings[at].isStatus &&
        first(
          'is a payment status; remove any paid or cancelled rows, then',
          ({ cells }) => isNamed || SETTLED.test(cells[at].toLowerCase()),
        )) ||
      (mayBeAssets &&
        holdsAssets(list, at) &&
        first('seems to hold assets; rename it “asset”, or')) ||
      (!isNamed &&
        first('has an address that would not be paid; choose the address column, or', (row) =>
          hasStrayAddress(list, row, at),
        )) ||
      (!(isNamed && holdsNumbers(at)) &&
        first('and the cell before it may be one amount; quote the amount, or', (row) =>
          continuesAmount(list, row, at),
        )) ||
      []
    );
  });
}
