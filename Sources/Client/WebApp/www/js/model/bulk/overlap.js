// Compares a list with the sender's other lists. Rows are matched by whom they pay, never by their
// amounts or order, because a corrected file may differ in both.

import { short } from '../../client/index.js';
import { pageProblem } from '../node.js';
import { isInviting, isStarted, isUnfinished, rowsOf, savedRuns, slotsOf } from './journal.js';
import { statusOf } from './status.js';

/** @import { Batch, BulkRow, Run } from './journal.js' */
/** @typedef {{run: Run, batch: Batch, row: BulkRow, isSigned: boolean}} Match */

/**
 * Folds a name as `listGuests` does for `person`.
 * @param {string} text
 */
const folded = (text) => text.normalize().toLowerCase().replace(/['\s]/g, '');

/**
 * Whom a row pays, or empty. Release 0.3 stored only an invitation's first cell, or else a number.
 * @param {BulkRow} row
 */
const identityOf = ({ action, person, label }) =>
  action.to ? `${action.to} ${action.asset}` : folded(person ?? label.replace(/^Link \d+$/, ''));

const ENCODINGS = ['utf-8', 'macintosh', 'shift_jis', 'gbk', 'euc-kr', 'big5', 'windows-874'];
for (let page = 1250; page <= 1258; page++) ENCODINGS.push(`windows-${page}`);

/**
 * Releases up to 0.6 read every list that was not Unicode as Windows-1252, and stored the garbled
 * names. Once the list is saved as UTF-8, its people must still be recognised.
 * @param {string} stored
 * @returns {string[]} the names that may have been meant
 */
function meantNames(stored) {
  if (/^\p{ASCII}*$/u.test(stored)) return [];
  const all = Uint8Array.from({ length: 256 }, (_, byte) => byte);
  // Unless it streams, Node.js 22 mistakes this code page for Latin-1.
  const letters = new TextDecoder('windows-1252').decode(all, { stream: true });
  const bytes = Array.from(stored, (letter) => letters.indexOf(letter));
  if (bytes.includes(-1)) return [];
  return ENCODINGS.map((encoding) => new TextDecoder(encoding).decode(Uint8Array.from(bytes)));
}

/** @type {(rows: BulkRow[], namesOf: (row: BulkRow) => string[]) => (name: string) => BulkRow[]} */
function indexBy(rows, namesOf) {
  const index = new Map();
  for (const row of rows) {
    for (const name of namesOf(row)) index.set(name, [...(index.get(name) ?? []), row]);
  }
  return (name) => (name && index.get(name)) || [];
}

/**
 * @param {BulkRow[]} rows
 * @returns {(other: BulkRow) => BulkRow[]} finds the rows for the same recipient
 */
function finderOf(rows) {
  const byIdentity = indexBy(rows, (row) => [identityOf(row)]);
  const byLabel = indexBy(rows, ({ label }) => [folded(label)]);
  const byCell = indexBy(rows, ({ cells = [] }) => cells.map(folded));
  return (other) => {
    const identity = identityOf(other);
    if (other.action.to || !identity) return byIdentity(identity);
    // A list may gain or lose its e-mail column, or correct an address. A namesake is another
    // person only if the list has both.
    const isListed = byIdentity(identity).length > 0;
    const corrected = isListed ? [] : byLabel(folded(other.label));
    const meant = isListed ? [] : [other.label, other.person ?? ''].flatMap(meantNames).map(folded);
    const misread = meant.flatMap((name) => [...byIdentity(name), ...byLabel(name)]);
    const aliases =
      other.person === undefined
        ? byCell(identity)
        : [...byLabel(identity), ...byIdentity(folded(other.label)), ...corrected];
    return [...new Set([...byIdentity(identity), ...aliases, ...misread])];
  };
}

/**
 * Finds each row's recipient in some runs.
 * @param {BulkRow[]} rows
 * @param {Run[]} runs
 * @returns {Promise<Map<BulkRow, Match[]>>} `isSigned` unless the match is known to be unpaid
 */
export async function matchRows(rows, runs) {
  const find = finderOf(rows);
  const matches = new Map(rows.map((row) => [row, /** @type {Match[]} */ ([])]));
  for (const run of runs) {
    for (const batch of run.batches) {
      if (!batch.rows.some((row) => find(row).length)) continue;
      const isSigned = (await statusOf(run, batch)).stage !== 'unsigned';
      for (const row of batch.rows) {
        for (const own of find(row)) matches.get(own)?.push({ run, batch, row, isSigned });
      }
    }
  }
  return matches;
}

/**
 * The other started runs with the same sender and note.
 * @param {Run} run
 */
const relatedRuns = ({ id, sender, memo }) =>
  savedRuns().filter(
    (run) =>
      run.id !== id && run.sender === sender && run.memo === memo && run.batches.some(isStarted),
  );

/**
 * Refuses to pay a recipient twice under one note, whatever the amounts.
 * @param {Run} run
 * @param {BulkRow[]} rows its unsigned rows
 */
export async function refuseRepeats(run, rows) {
  // Release 0.3 let a run repeat a finished one with other amounts, and that run must still resume.
  const isResumed = !run.createdAtMs && run.batches.some(isStarted);
  const earlier = relatedRuns(run).filter(
    (each) => !isResumed || each.createdAtMs || isUnfinished(each),
  );
  const repeats = [...(await matchRows(rows, earlier))].flatMap(([row, matches]) => {
    const { to, key } = row.action;
    // A new invitation link may follow a refund, unless a restart may have undone that refund.
    const match = matches.find(
      (each) => each.isSigned && (to || run.isInherited || each.row.action.key === key),
    );
    return match ? { ...match, name: to ? `${row.label} (${short(to)})` : row.label } : [];
  });
  if (!repeats.length) return;
  const problem = isInviting(run)
    ? pageProblem(
        'already_invited',
        `Another list has already invited ${repeats.length} of these people.`,
        'Choose your file again to invite only the others.',
      )
    : pageProblem(
        'already_paid',
        `An earlier list with the same note has already paid or signed for ${repeats.length} of
        these recipients.`,
        repeats.some((each) => isUnfinished(each.run))
          ? 'That list is unfinished. Open it to finish it, or remove these rows from your file.'
          : `Remove these rows from your file. Only if this is a new payment to the same people,
            such as next month’s, give it its own note.`,
      );
  throw Object.assign(problem, {
    rows: repeats.map(({ name }) => name),
    runs: [...new Set(repeats.map((each) => each.run.id))],
  });
}

/**
 * Removes a run's recipients from the unsigned batches of related runs, so that resuming one of
 * those cannot pay them again.
 * @param {Run} run
 * @returns {Promise<Run[]>} the changed runs, to be committed with the run's next signature
 */
export async function takeOver(run) {
  const matches = await matchRows(rowsOf(run.batches), relatedRuns(run).filter(isUnfinished));
  const unsigned = [...matches.values()].flat().filter(({ isSigned }) => !isSigned);
  for (const { run: other, batch, row } of unsigned) {
    // A restart can reopen a discarded motion, so `refuseRepeats` must still find its rows.
    const isMotion = slotsOf(other, batch).some(({ sender }) => sender !== other.sender);
    if (isMotion || !batch.rows.includes(row)) continue;
    batch.rows = batch.rows.filter((each) => each !== row);
    other.batches = other.batches.filter(({ rows }) => rows.length);
    other.movedRows = (other.movedRows ?? 0) + 1;
  }
  return [...new Set(unsigned.map((each) => each.run))];
}

/**
 * The sender's other unfinished runs of the same kind. The user may be repeating one under another
 * note, or with rows that name nobody.
 * @param {Run} run
 */
export const unfinishedBeside = (run) =>
  savedRuns().filter(
    (other) =>
      other.id !== run.id &&
      other.sender === run.sender &&
      isUnfinished(other) &&
      isInviting(other) === isInviting(run),
  );
