// The cells that are not read, but that could change what a list means.

import { approximate, scanAmount } from './amount.js';
import { addressesIn, hasCommentMark, isEmail, namesCurrency, resemblesAddress } from './cells.js';
import { firstCell, isPadding, ListError, trimInvisible } from './csv.js';

/** @typedef {import('./csv.js').Row} Row */
/** @typedef {import('./account-list.js').AccountList} AccountList */
/** @typedef {import('./account-list.js').Finding} Finding */

/** What follows the number in a note such as `2 days`. */
const PROSE = /^(hour|day|week|month|year)s?$| /;
const IGNORE = 'ignore the column under List options';

/** @type {(table: import('./layout.js').Table, cell: string) => boolean} */
function swallowsRows({ separator: [separator], columns }, cell) {
  const parts = cell.split(separator === ' ' ? /[ \t]/ : separator);
  const pieces = parts.flatMap((part) => part.split('\n')).map(trimInvisible);
  if (pieces.some((piece) => isEmail(piece) || addressesIn(piece).length)) return true;
  return parts.length >= columns.length && (!columns.includes('amount') || pieces.some(scanAmount));
}

/**
 * What an ignored column seems to hold, if that is the list's amounts or assets.
 * @type {(list: AccountList, at: number, lacksAssets: boolean) => string | null}
 */
function hiddenMeaning({ table: { columns, headings, hasHeader }, rows }, at, lacksAssets) {
  const cells = rows.map((row) => row.cells[at]).filter(Boolean);
  if (columns[at] !== 'other' || !cells.length) return null;
  const { isFamiliar } = headings[at];
  if (!columns.includes('amount') && !isFamiliar && cells.some((cell) => /^\W*\d/.test(cell)))
    return 'amount';
  /** @param {string} cell */
  const isSymbol = (cell) =>
    (cell.length <= 4 && namesCurrency(cell)) ||
    (!isFamiliar && /^([A-Z]{3,12}|[a-z]{3,5}|[A-Za-z]+-\d+)$/.test(cell));
  return lacksAssets && cells[hasHeader ? 'every' : 'some'](isSymbol) ? 'asset' : null;
}

/**
 * Other places where a sheet has its amounts or assets: a title, or a column with an unknown name.
 * @type {(list: AccountList) => Finding[]}
 */
function meaningProblems(list) {
  const { columns, names } = list.table;
  const lacksAssets = list.rows.some((row) => list.symbols(row).length !== 1);
  const titles = list.remarks.flatMap((row) => {
    const [{ line }, text] = [row, row.cells.join(' ')];
    if (!hasCommentMark(firstCell(row)) && addressesIn(text).length)
      return { line, text: 'this line has an address but is above the rows; move or remove it' };
    if (!lacksAssets || !columns.includes('amount') || !namesCurrency(text)) return [];
    return {
      line,
      text: 'the line mentions a currency; remove it, or name the asset in a column “asset”',
    };
  });
  const unknown = names.flatMap((name, at) => {
    const meaning = hiddenMeaning(list, at, lacksAssets);
    const text = `“${name}” seems to hold ${meaning}s; rename it “${meaning}”, or ${IGNORE}`;
    return meaning ? { line: 0, text } : [];
  });
  return [...titles, ...unknown];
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
  return [...swallowing, ...shifted.filter(({ text }) => text), ...meaningProblems(list)];
}

/** @type {(list: AccountList, row: Row) => void} */
export function checkUnreadCells(list, row) {
  const { names, headings, columns, separator } = list.table;
  const address = list.cell('address', row).toLowerCase();
  for (const [at, column] of columns.entries()) {
    const cell = row.cells[at];
    if (!cell || !['other', 'stake', 'suspect'].includes(column)) continue;
    if (column === 'suspect')
      throw new ListError(`“${names[at]}” looks like vesting or another asset; you can ${IGNORE}`);
    const { isFamiliar, isNumeric } = headings[at];
    const isStray =
      resemblesAddress(cell) && !(address && isFamiliar) && cell.toLowerCase() !== address;
    if (isStray || addressesIn(cell).some((each) => each !== address))
      throw new ListError(
        `“${names[at]}” contains an address that would not be paid; move it to a column named ` +
          `“address”, or ${IGNORE}`,
      );
    const joined = `${row.cells[at - 1]},${cell}`;
    const followsAmount = separator === ',' && column === 'other' && columns[at - 1] === 'amount';
    if (!followsAmount || !/^\d/.test(cell) || scanAmount(row.cells[at - 1])?.unit !== '') continue;
    if (PROSE.test(scanAmount(cell)?.unit ?? '')) continue;
    if (approximate(joined, '.') != null && (!isNumeric || scanAmount(joined)?.isAmbiguous))
      throw new ListError(
        `“${joined}” may be one amount; quote it, or ignore “${names[at]}” under List options`,
      );
  }
}
