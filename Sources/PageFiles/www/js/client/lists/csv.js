// CSV (RFC 4180) with any separator and line ending. The modules in this directory follow the same
// rules as the CLI's Sources/Terminal/Lists.

import { toHex } from '../bytes.js';

/** @typedef {{line: number, cells: string[]}} Row */

/** Why a list is rejected. The message has one line per problem. */
export class ListError extends Error {}

/** @param {string} text */
export const trimInvisible = (text) => /[^\s\p{Cf}](.*[^\s\p{Cf}])?/su.exec(text)?.[0] ?? '';

/**
 * The records that are not blank, with trimmed cells.
 * @type {(text: string, separator: string) => Row[]}
 */
export function parseCSV(text, separator) {
  const rows = [];
  /** @type {string[]} */
  let cells = [];
  let [cell, previous, line, start] = ['', '', 1, 1];
  let [isQuoted, wasQuoted] = [false, false];
  for (const character of `${text}\n`.replace(/\r\n?/g, '\n')) {
    const isNewline = character === '\n';
    if (isNewline) line += 1;
    if (character === '"' && (wasQuoted || /^[ \ufeff]*$/.test(cell))) {
      if (!isQuoted && wasQuoted && previous === '"') cell += '"';
      [isQuoted, wasQuoted] = [!isQuoted, true];
    } else if (isQuoted || (!isNewline && character !== separator)) {
      cell += character;
    } else {
      cells.push(trimInvisible(cell));
      [cell, wasQuoted] = ['', false];
      if (isNewline) {
        if (cells.some(Boolean)) rows.push({ line: start, cells });
        [cells, start] = [[], line];
      }
    }
    previous = character;
  }
  if (isQuoted) throw new ListError(`line ${start}: the closing quote is missing`);
  return rows;
}

/** @param {string} cell */
function escapeCell(cell) {
  const text = /^[=+\-@\t\r]/.test(cell) ? `'${cell}` : cell;
  return /[",;\t\r\n]/.test(text) ? `"${text.replaceAll('"', '""')}"` : text;
}

/**
 * A file in which no cell can become a formula. The byte order mark makes Excel read it as UTF-8.
 * @param {string[][]} rows
 */
export const writeCSV = (rows) =>
  `\ufeff${rows.map((cells) => `${cells.map(escapeCell).join()}\n`).join('')}`;

const FILE_BYTES_MAX = 4 << 20;

/** @param {File} file in UTF-8, or in UTF-16 with a byte order mark */
export async function listFileText(file) {
  const unreadable = new ListError('export the spreadsheet as CSV (UTF-8)');
  if (/\.(xlsx?|ods|numbers)$/i.test(file.name)) throw unreadable;
  if (file.size > FILE_BYTES_MAX) throw new ListError('the file is larger than 4 MiB; use the CLI');
  const content = await file.arrayBuffer().catch(() => {
    throw new ListError('the file has changed or moved; choose it again');
  });
  const encoding = { fffe: 'utf-16le', feff: 'utf-16be' }[
    toHex(new Uint8Array(content.slice(0, 2)))
  ];
  try {
    return new TextDecoder(encoding, { fatal: true }).decode(content);
  } catch {
    throw unreadable;
  }
}
