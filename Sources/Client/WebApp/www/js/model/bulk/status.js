// The status of a batch. It counts as paid only with a proof, and as unsigned again only with a
// proof or by the user's choice. Releases 0.3 and 0.4 kept no paid file, so their records stand.

import { encoded, isEqual, isExpired, isTrusted, readFile, wire } from '../../client/index.js';
import { isProven, motionOf } from '../light/seal.js';
import { client, get } from '../node.js';
import { chain } from '../session.js';
import { withStorageLock } from '../storage.js';
import { recordOutcome, savedRuns, slotsOf } from './journal.js';

/** @import { Batch, Run } from './journal.js' */
/** @typedef {Record<string, any>} Fields */

/**
 * `unsigned` needs a new transaction, `signed` may still execute, and `blocked` may have executed.
 * A committee's batch counts as `paid` while its motion is open, waiting or held, too.
 * @typedef {'unsigned' | 'signed' | 'paid' | 'blocked'} Stage
 * @typedef {{stage: Stage, outcome?: import('../../client/index.js').Outcome,
 *   motionStatus?: string, openMotion?: Fields, canAbandon?: boolean,
 *   predatesRestart?: boolean}} BatchStatus
 */

/** @param {Fields} problem */
function ignoreMissing(problem) {
  if (problem.status !== 404) throw problem;
  return /** @type {Fields} */ ({});
}

/** @type {(batch: Batch, canAbandon: boolean) => BatchStatus} */
const unprovenStatus = ({ isAbandoned }, canAbandon) =>
  canAbandon && isAbandoned ? { stage: 'unsigned' } : { stage: 'blocked', canAbandon };

/** @type {(batch: Batch, id: number) => Promise<BatchStatus>} */
async function statusOfMotion(batch, id) {
  const motion = await motionOf(id).catch(ignoreMissing);
  const isDiscarded = ['rejected', 'withdrawn', 'expired', 'voided'].includes(motion.status);
  // Another motion has a valid proof too, so the ID needs its own.
  const isOwn = batch.isProven || (!batch.file && !isDiscarded);
  if (!isOwn || !isProven(motion) || !isTrusted(client.light.known))
    return unprovenStatus(batch, isDiscarded);
  if (motion.status === 'open') return { stage: 'paid', motionStatus: 'open', openMotion: motion };
  return { stage: isDiscarded ? 'unsigned' : 'paid', motionStatus: motion.status };
}

/** @type {(one: Fields, other: Fields) => boolean} */
const paysTheSame = (one, other) =>
  one.memo === other.memo &&
  isEqual(encoded(wire.actions, one.actions), encoded(wire.actions, other.actions));

/**
 * Proves the outcome of a batch's file, and records a success.
 * @param {Run} run
 * @param {Batch} batch
 * @param {string | null} [hash] of the transaction that used its sequence, according to the node
 */
export async function proveBatch(run, batch, hash) {
  const { transaction } = readFile(batch.file, chain);
  const outcome = await client.transactions.checkedOutcome(transaction, { state: 'unknown', hash });
  if (!outcome.isVerified) return null;
  // An abandoned attempt can take the sequence of the next one, and pay the same rows.
  if (outcome.receipt?.isOK && paysTheSame(outcome.receipt.transaction, transaction)) {
    const { motion } = outcome.receipt;
    const slots = slotsOf(run, batch);
    // A restart is judged by the transaction that paid, which may expire at another height.
    const { validUntil } = outcome.receipt.transaction;
    slots.push({ ...slots.pop(), validUntil });
    await recordOutcome(run, batch, { paidBy: String(hash), motion, isProven: true, slots });
  }
  return outcome;
}

/**
 * Proves and records whether a restart kept or undid a batch that was signed before it.
 * @type {(run: Run, batch: Batch) => Promise<boolean>} false if that remains unknown
 */
async function settleRestart(run, batch) {
  const slots = slotsOf(run, batch);
  const isCurrent = !slots.length || slots.at(-1)?.genesisHash === chain.genesisHash;
  if (isCurrent || batch.restart === 'kept') return true;
  const sequences = [];
  for (const slot of slots)
    sequences.push(await client.transactions.sequenceAtRestart(slot.genesisHash, slot));
  if (sequences.every((each) => each === 'unused')) {
    const unpaid = { file: undefined, paidBy: undefined, motion: undefined, isProven: undefined };
    await recordOutcome(run, batch, { ...unpaid, slots: [], restart: 'undone' });
    return true;
  }
  if (!batch.isProven || sequences.at(-1) !== 'used') return false;
  await recordOutcome(run, batch, { restart: 'kept' });
  return true;
}

/** Checks every list, so that one that a restart has undone shows as unfinished. */
export const settleAllRuns = () =>
  withStorageLock(async () => {
    for (const run of savedRuns()) {
      for (const batch of run.batches) await settleRestart(run, batch);
    }
  });

/** @type {(run: Run, batch: Batch) => Promise<BatchStatus>} */
export async function statusOf(run, batch) {
  if (!(await settleRestart(run, batch))) return { stage: 'blocked', predatesRestart: true };
  if (!batch.file) {
    if (batch.motion) return statusOfMotion(batch, batch.motion);
    return { stage: batch.paidBy ? 'paid' : 'unsigned' };
  }
  const { transaction } = readFile(batch.file, chain);
  const head = await get('status');
  const { state, hash } = await client.transactions.claimedOutcome(transaction);
  if (['unsent', 'queued', 'pending'].includes(state)) return { stage: 'signed' };
  const proven = await proveBatch(run, batch, hash ?? batch.paidBy);
  if (batch.isProven) return statusOf(run, batch);
  if (proven) return { stage: 'unsigned', outcome: proven };
  // A motion can outlast the proof of its receipt, so the user may have to trust the node's report.
  const opens = state === 'succeeded' && hash && transaction.actions[0].type === 'openMotion';
  const { events = [] } = opens ? await get(`txs/${hash}`).catch(ignoreMissing) : {};
  const motion = batch.motion ?? [...events].find(({ type }) => type === 'motionOpened')?.motion;
  if (motion) return statusOfMotion(batch, motion);
  // A replaced file is valid again if its lane resets.
  const isReplaced = state === 'replaced' && (!transaction.lane || isExpired(transaction, head));
  return unprovenStatus(batch, state === 'failed' || state === 'expired' || isReplaced);
}
