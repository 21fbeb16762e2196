// CSV (RFC 4180) with any separator and line ending. The modules in this directory follow the same
// rules as the CLI's Sources/CLI/ListReader.

import { fromUTF8 } from '../../client/index.js';

/** @typedef {{line: number, cells: string[], multiline: string[]}} Row */

/** Why a list is rejected. The message has one line per problem. */
export class ListError extends Error {}

/** Tabs, or at least two spaces. */
const ALIGNMENT = '  ';
/** In order of preference, where several fit a file equally well. */
export const SEPARATORS = ['\t', ';', ',', '=', ALIGNMENT, ' '];
const [COLUMNS_MAX, CELL_LENGTH_MAX, LINES_MAX] = [16_384, 65_536, 250_000];

/**
 * Whether repeated separators count as one, so that an empty cell leaves no trace.
 * @param {string} separator
 */
export const isPadding = (separator) => separator[0] === ' ';

/** @param {string} text */
export const trimInvisible = (text) => /[^\s\p{Cf}](.*[^\s\p{Cf}])?/su.exec(text)?.[0] ?? '';

/** @param {Row} row */
export const firstCell = ({ cells }) => cells.find(Boolean) ?? '';

/** @type {(separator: string, character: string, next: string) => boolean} */
function separates(separator, character, next) {
  if (!isPadding(separator)) return character === separator;
  return character === '\t' || (character === ' ' && (separator === ' ' || /[ \t]/.test(next)));
}

/**
 * The records that are not blank, with trimmed cells.
 * @type {(text: string, separator: string, limit?: number) => Row[]}
 */
export function parseCSV(given, separator, limit = Infinity) {
  const text = `${given.replace(/\r\n?/g, '\n')}\n`;
  const rows = [];
  /** @type {Row} */
  let row = { line: 1, cells: [], multiline: [] };
  let [cell, line, isBlank, isQuoted, wasQuoted] = ['', 1, true, false, false];
  for (let at = 0; at < text.length && rows.length < limit; at++) {
    const character = text[at];
    const isNewline = character === '\n';
    if (isNewline) line += 1;
    if (character === '"' && isQuoted && text[at + 1] === '"') {
      cell += text[++at];
    } else if (character === '"' && (isQuoted || (isBlank && !wasQuoted))) {
      [isQuoted, wasQuoted] = [!isQuoted, true];
    } else if (isQuoted || !(isNewline || separates(separator, character, text[at + 1]))) {
      // The quote that seemed to close this cell may have opened another.
      if (
        wasQuoted &&
        !isQuoted &&
        character !== ' ' &&
        !isPadding(separator) &&
        cell.includes(separator)
      )
        throw new ListError(`line ${row.line}: a stray quote hides other cells or rows`);
      cell += character;
      isBlank &&= character === ' ';
      if (cell.length > CELL_LENGTH_MAX) break;
    } else {
      const trimmed = trimInvisible(cell);
      if (trimmed || wasQuoted || !isPadding(separator)) row.cells.push(trimmed);
      if (cell.includes('\n')) row.multiline.push(cell);
      [cell, isBlank, wasQuoted] = ['', true, false];
      if (row.cells.length > COLUMNS_MAX)
        throw new ListError(`line ${row.line}: the row has more than ${COLUMNS_MAX} cells`);
      if (line > LINES_MAX) throw new ListError(`a list has at most ${LINES_MAX} lines`);
      if (!isNewline) continue;
      if (row.cells.some(Boolean)) rows.push(row);
      row = { line, cells: [], multiline: [] };
    }
  }
  if (isQuoted) throw new ListError(`line ${row.line}: the closing quote is missing`);
  if (cell) throw new ListError(`line ${row.line}: a cell is too long`);
  return rows;
}

/**
 * A spreadsheet that splits lines at another separator ignores the quotes, so a formula can also
 * start after a comma, semicolon, tab or line break. Control characters become spaces.
 * @param {string} text
 */
const defused = (text) =>
  text
    .replace(/[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu, ' ')
    .replace(/((?:^|[;,])[ "]*)([=+@-])/g, "$1'$2");

/** @param {string} text */
export const quoted = (text) => `"${defused(text).replaceAll('"', '""')}"`;

/** @param {string} cell */
const escapeCell = (cell) => (/[",;\p{Cc}]/u.test(cell) ? quoted(cell) : defused(cell));

/**
 * A file in which no cell can become a formula. The byte order mark makes Excel read it as UTF-8.
 * @param {string[][]} rows
 */
export const writeCSV = (rows) =>
  `\ufeff${rows.map((cells) => `${cells.map(escapeCell).join()}\n`).join('')}`;

const FILE_BYTES_MAX = 4 << 20;

/** @param {File} file */
export async function listFileText(file) {
  if (/\.(xlsx?|ods|numbers)$/i.test(file.name))
    throw new ListError('export the spreadsheet as CSV UTF-8');
  if (file.size > FILE_BYTES_MAX) throw new ListError('the file is larger than 4 MiB; split it');
  const content = await file.arrayBuffer().catch(() => {
    throw new ListError('the file has changed or moved; choose it again');
  });
  const text = fromUTF8(content);
  if (text === null)
    throw new ListError('the file is not UTF-8 text; export the spreadsheet as CSV UTF-8');
  return text;
}
