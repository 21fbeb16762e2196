// This browser's record of lists that are sent in batches. A run is identified by its contents, so
// choosing the same file again resumes it. Callers that change a run hold the storage lock.

import { readJournalFile, sha256, toHex, utf8 } from '../../client/index.js';
import { chainNow } from '../clock.js';
import { pageProblem } from '../node.js';
import { chain, journalKeys } from '../session.js';
import { readRecord, updateRecord } from '../storage.js';

/** @typedef {Record<string, any>} Fields */

/**
 * @typedef {object} BulkRow
 * @property {string} label
 * @property {string} [name] the payee's name in the file, which never leaves this browser
 * @property {Fields} action
 * @property {string} [person] who is invited, or empty; release 0.3 stored only the label
 * @property {string[]} [cells] an invitation's row in the links file, ending with the link
 */
/**
 * @typedef {object} Batch
 * @property {BulkRow[]} rows
 * @property {string} [file] the latest attempt, committed before it leaves this browser, and kept
 *   until its success is proven
 * @property {boolean} [isShared] whether that attempt needs other people's signatures
 * @property {boolean} [isAbandoned] whether the user accepts, unproven, that it paid nothing
 * @property {string} [paidBy] the hash of the transaction that succeeded, final with `isProven`
 * @property {number} [motion] what that transaction opened, if the sender is a committee
 * @property {boolean} [isProven] whether a receipt proves both; absent in releases 0.3 and 0.4
 * @property {Slot[]} [slots] one for each attempt, oldest first; absent in releases 0.3 and 0.4
 * @property {'kept' | 'undone'} [restart] what a chain restart is proven to have done to them
 */
/**
 * The chain and sequence of an attempt. They outlast its file, because a restart can undo even a
 * proven payment.
 * @typedef {{genesisHash?: string, sender?: string, lane?: number, sequence?: number | string,
 *   validUntil?: number}} Slot
 */
/**
 * @typedef {object} List
 * @property {string} sender
 * @property {string} memo
 * @property {string[]} notes
 * @property {string[]} [titles] the header of the links file
 * @property {{label: string, run: string}[]} [skipped] people whom an earlier run invited
 * @property {number} [budget] the budget that funds these invitations, instead of the balance
 * @property {number} [movedRows] how many rows later runs have taken over
 */
/**
 * A run of release 0.3 has no `createdAtMs`, and one of release 0.5 or earlier no `day`.
 * @typedef {List & {id: string, batches: Batch[], createdAtMs?: number, day?: string,
 *   isInherited?: boolean}} Run
 */

/** Matches `Limits.transactionActionsMax`. */
const BATCH_ROWS = 64;
/** Keeps the dry runs of all batches within the node's rate limit. */
export const BULK_ROWS_MAX = 1_024;

/**
 * Under separate IDs, each run refuses the rows that the other has paid.
 * @type {(older: Run, own: Run) => Run[]}
 */
const merge = (older, own) => [older, { ...own, id: `${own.id}${own.createdAtMs ?? 0}` }];

const storageKey = () => ({ ...journalKeys('runs'), merge });

/** @returns {Run[]} */
export const savedRuns = () => readRecord(storageKey()) ?? [];

/** @param {Batch} batch */
export const attemptOf = ({ file, paidBy }) => file ?? paidBy;

/** @param {Batch} batch */
export const isStarted = (batch) => Boolean(attemptOf(batch) ?? batch.restart);

/** @type {(file: string) => Slot} */
export function slotOf(file) {
  const { genesisHash, transaction } = readJournalFile(file, chain);
  const { sender, lane, sequence, validUntil } = transaction;
  return { genesisHash, sender, lane, sequence, validUntil };
}

/** @type {(run: Run, batch: Batch) => Slot[]} */
export function slotsOf({ isInherited }, { slots, file, paidBy }) {
  if (slots?.length) return slots;
  if (file) return [slotOf(file)];
  // Releases 0.3 and 0.4 kept no sequence of a paid batch.
  return paidBy ? [isInherited ? {} : { genesisHash: chain.genesisHash }] : [];
}

/** @param {Run} run */
export const isUnfinished = ({ batches }) =>
  batches.some(isStarted) && !batches.every(({ paidBy }) => paidBy);

/** @param {Run} run */
export const isInviting = ({ batches }) => batches[0].rows[0].action.type === 'createInvitation';

/** @param {Batch[]} batches */
export const rowsOf = (batches) => batches.flatMap(({ rows }) => rows);

/** @param {Batch[]} batches */
export const actionsOf = (batches) => rowsOf(batches).map(({ action }) => action);

/** @param {string} id */
export function savedRun(id) {
  const run = savedRuns().find((each) => each.id === id);
  if (run) return run;
  throw pageProblem(
    'no_list',
    'This browser has no such list.',
    `A newer list may have replaced it. If you started it in another browser, or have cleared site
    data since, check the account’s history and remove the paid rows before you choose the file
    again.`,
  );
}

/**
 * Commits runs together. Also drops other lists that were never signed, so that an outdated
 * version cannot be paid from another tab.
 * @param {Run[]} runs
 */
export const saveRuns = (...runs) =>
  updateRecord(storageKey(), (/** @type {Run[]} */ saved = []) => [
    ...saved.filter(
      ({ id, batches }) => batches.some(isStarted) && !runs.some((run) => run.id === id),
    ),
    ...runs.filter(({ batches }) => batches.length),
  ]);

/**
 * Never fails: without this record, the batch's stored attempts still tell what to look up.
 * @type {(run: Run, batch: Batch, result: Partial<Batch>) => Promise<void>}
 */
export function recordOutcome(run, batch, result) {
  const slots = slotsOf(run, batch);
  Object.assign(batch, { slots }, result, result.isProven && { file: undefined });
  return updateRecord(storageKey(), (/** @type {Run[]} */ saved) =>
    saved.map((each) => (each.id === run.id ? run : each)),
  ).catch(() => {});
}

/** @type {<T>(items: T[], size: number) => T[][]} */
export const chunked = (items, size) =>
  Array.from({ length: Math.ceil(items.length / size) }, (_, at) =>
    items.slice(at * size, (at + 1) * size),
  );

/** @type {(list: List & {rows: BulkRow[]}) => Promise<Run>} */
export async function newRun({ rows, ...list }) {
  if (rows.length > BULK_ROWS_MAX)
    throw pageProblem('long_list', `The list has more than ${BULK_ROWS_MAX} rows.`, 'Split it.');
  const actions = [...new Set(rows.map(({ action }) => JSON.stringify(action)))].sort();
  return {
    ...list,
    createdAtMs: Date.now(),
    day: new Date(chainNow()).toJSON().slice(0, 10),
    id: toHex(await sha256(utf8(JSON.stringify([list.sender, list.memo, actions])))),
    // The payment from a budget takes one action of each batch.
    batches: chunked(rows, BATCH_ROWS - (list.budget ? 1 : 0)).map((part) => ({ rows: part })),
  };
}
