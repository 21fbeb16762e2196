// Sends a run's batches so that each executes at most once.

import { choose, fileText, readFile, withSignatures } from '../accounts/signers.js';
import { toHex } from '../bytes.js';
import { encoded } from '../codec.js';
import { Problem, pageProblem } from '../node.js';
import { chain, keyring } from '../session.js';
import { withStorageLock } from '../storage.js';
import { feeCeiling } from '../transactions/fees.js';
import { reserveLane } from '../transactions/lanes.js';
import { openedMotion } from '../transactions/outcome.js';
import {
  bytesOf,
  executeAtOnce,
  hasMotionChanged,
  plan,
  send,
  signWith,
  useful,
} from '../transactions/transaction.js';
import * as wire from '../wire.js';
import {
  actionsOf,
  attemptOf,
  isStarted,
  recordOutcome,
  newRun,
  rowsOf,
  saveRuns,
  savedRun,
  savedRuns,
  slotOf,
  slotsOf,
} from './journal.js';
import { refuseRepeats, takeOver } from './overlap.js';
import { proveBatch, statusOf } from './status.js';

/** @typedef {Record<string, any>} Fields */
/** @import { Batch, BulkRow, List, Run } from './journal.js' */
/** @import { BatchStatus } from './status.js' */

/**
 * Records a list of payments, unless it is already under way.
 * @param {List & {rows: BulkRow[]}} list
 * @returns {Promise<string>} the run's ID
 */
export const openRun = (list) =>
  withStorageLock(async () => {
    const run = await newRun(list);
    if (!savedRuns().some(({ id, batches }) => id === run.id && batches.some(isStarted))) {
      await refuseRepeats(run, list.rows);
      await saveRuns(run);
    }
    return run.id;
  });

/** @type {(id: string) => Promise<{run: Run, statuses: BatchStatus[]}>} */
export const runStatus = (id) =>
  withStorageLock(async () => {
    const run = savedRun(id);
    const statuses = [];
    for (const batch of run.batches) statuses.push(await statusOf(run, batch));
    return { run, statuses };
  });

/** @type {(run: Run, batch: Batch) => Promise<Fields>} */
export const planBatch = ({ sender, memo }, batch) => plan(sender, actionsOf([batch]), { memo });

const changedProblem = () =>
  pageProblem(
    'changed',
    'The rows, fee, signers or status of a transaction have changed.',
    'Check the review again, then continue.',
  );

/** @param {Fields} transaction */
const actionsHex = ({ actions }) => toHex(encoded(wire.actions, actions));

/** @type {(run: Run, batch: Batch, reviewed?: Fields) => Promise<void>} */
async function signBatch(run, batch, reviewed) {
  await refuseRepeats(run, rowsOf([batch]));
  const trimmed = await takeOver(run);
  const fresh = await planBatch(run, batch);
  const { transaction, sets, head, isWhole } = fresh;
  if (
    !reviewed ||
    hasMotionChanged(fresh, reviewed) ||
    reviewed.isWhole !== isWhole ||
    transaction.maxFee > feeCeiling(reviewed.transaction) ||
    actionsHex(transaction) !== actionsHex(reviewed.transaction)
  ) {
    throw changedProblem();
  }
  const keys = useful(keyring, sets);
  const signatures = await signWith(choose(keys, sets) ?? keys, transaction);
  if (!isWhole) await reserveLane(transaction, head);
  const file = fileText(chain.genesisHash, bytesOf(transaction), signatures);
  Object.assign(batch, { file, slots: [...slotsOf(run, batch), slotOf(file)], restart: undefined });
  Object.assign(batch, { isShared: !isWhole, paidBy: undefined, motion: undefined });
  Object.assign(batch, { isAbandoned: undefined, isProven: undefined });
  await saveRuns(...trimmed, run);
}

/**
 * Records the user's choice to trust the node that one attempt, from `attemptOf`, paid nothing.
 * @type {(id: string, attempt: string | undefined) => Promise<void>}
 */
export const abandonAttempt = (id, attempt) =>
  withStorageLock(async () => {
    const run = savedRun(id);
    const batch = run.batches.find((each) => attemptOf(each) === attempt);
    if (!batch) throw changedProblem();
    batch.isAbandoned = true;
    await saveRuns(run);
  });

/**
 * Pays one batch, or prepares its file if others must sign too.
 * @param {string} id
 * @param {number} index
 * @param {Fields} [reviewed] the plan that the user saw, if the batch was unsigned
 */
export const sendBatch = (id, index, reviewed) =>
  withStorageLock(async () => {
    const run = savedRun(id);
    const batch = run.batches[index];
    if (!batch) throw changedProblem();
    const { stage } = await statusOf(run, batch);
    if (stage === 'paid' || stage === 'blocked') return;
    if (stage === 'unsigned') await signBatch(run, batch, reviewed);
    if (batch.isShared) return;
    const { transaction, signatures } = readFile(batch.file, chain);
    const result = await send(withSignatures(bytesOf(transaction), signatures));
    if (result.status !== 'ok') throw new Problem({ ...result, detail: result.error });
    await recordOutcome(run, batch, { paidBy: result.hash, motion: openedMotion(result) });
    await proveBatch(run, batch, result.hash);
    await executeAtOnce(reviewed?.motion, result.provenMotion);
  });
