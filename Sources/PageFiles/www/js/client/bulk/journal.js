// This browser's record of lists that are sent in batches. A run is identified by its contents, so
// choosing the same file again resumes it.

import { sha256, toHex, utf8 } from '../bytes.js';
import { withLaneLock } from '../lanes.js';
import { pageProblem } from '../node.js';
import { chain } from '../session.js';

/** @typedef {Record<string, any>} Fields */

/** @typedef {{label: string, action: Fields}} BulkRow */
/**
 * @typedef {object} Batch
 * @property {BulkRow[]} rows
 * @property {string} [file] the latest attempt, recorded before it leaves this browser
 * @property {boolean} [isShared] whether that attempt needs other people's signatures
 * @property {string} [paidBy] the hash of the transaction that succeeded
 */
/** @typedef {{id: string, sender: string, memo: string, notes: string[], batches: Batch[]}} Run */

/** Matches `Limits.transactionActionsMax`. */
const BATCH_ROWS = 64;
/** Keeps the dry runs of all batches within the node's rate limit. */
export const BULK_ROWS_MAX = 1_024;

const storageKey = () => `runs.${chain.genesisHash}`;

/** @returns {Run[]} */
export const savedRuns = () => JSON.parse(localStorage.getItem(storageKey()) ?? '[]');

/** @param {Batch} batch */
export const isStarted = ({ file, paidBy }) => Boolean(file ?? paidBy);

/** @param {Batch[]} batches */
export const actionsOf = (batches) =>
  batches.flatMap(({ rows }) => rows.map(({ action }) => action));

/** @param {string} id */
export function savedRun(id) {
  const run = savedRuns().find((each) => each.id === id);
  if (!run)
    throw pageProblem('no_list', 'This browser has no such list.', 'Choose the file again.');
  return run;
}

/**
 * Also drops other lists that were never signed, so that an outdated version cannot be paid from
 * another tab. The caller holds the lane lock.
 * @param {Run} run
 */
export function saveRun(run) {
  const others = savedRuns().filter(({ id, batches }) => id !== run.id && batches.some(isStarted));
  try {
    localStorage.setItem(storageKey(), JSON.stringify([...others, run]));
  } catch {
    throw pageProblem(
      'storage',
      'Cannot record this list: browser storage is full or disabled.',
      'Allow site data, or use the CLI.',
    );
  }
}

/** @type {<T>(items: T[], size: number) => T[][]} */
export const chunked = (items, size) =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, at) =>
    items.slice(at * size, (at + 1) * size),
  );

/**
 * Records a list, unless it is already recorded.
 * @param {{sender: string, memo: string, notes: string[], rows: BulkRow[]}} list
 * @returns {Promise<string>} the run's ID
 */
export async function openRun({ sender, memo, notes, rows }) {
  if (rows.length > BULK_ROWS_MAX)
    throw pageProblem(
      'long_list',
      `The list has more than ${BULK_ROWS_MAX} rows.`,
      'Split it, or use the CLI.',
    );
  const wanted = new Set(rows.map(({ action }) => JSON.stringify(action)));
  const id = toHex(await sha256(utf8(JSON.stringify([sender, memo, [...wanted].sort()]))));
  await withLaneLock(async () => {
    const related = savedRuns().filter((run) => run.sender === sender && run.memo === memo);
    if (related.some((run) => run.id === id)) return;
    // The unsigned rows of a started run count too, because it can still be resumed.
    const started = related.filter(({ batches }) => batches.some(isStarted));
    if (
      actionsOf(started.flatMap(({ batches }) => batches)).some((action) =>
        wanted.has(JSON.stringify(action)),
      )
    ) {
      throw pageProblem(
        'already_paid',
        'Some rows belong to a different list that you have already paid or signed.',
        `Use the original list, or one with only the new rows. To pay every row again, enter a
        different public note, such as the month.`,
      );
    }
    saveRun({
      id,
      sender,
      memo,
      notes,
      batches: chunked(rows, BATCH_ROWS).map((part) => ({ rows: part })),
    });
  });
  return id;
}
