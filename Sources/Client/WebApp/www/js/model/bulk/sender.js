// Sends a run's batches so that each executes at most once.

import {
  Problem,
  encoded,
  feeCeiling,
  fileText,
  readFile,
  toHex,
  wire,
  withSignatures,
} from '../../client/index.js';
import { unitOf } from '../light/seal.js';
import { client, get, pageProblem } from '../node.js';
import { chain, membershipIn } from '../session.js';
import { withStorageLock } from '../storage.js';
import { inUnits } from '../text/format.js';
import {
  executeAtOnce,
  hasMotionChanged,
  plan,
  resend,
  submit,
} from '../transactions/transaction.js';
import { totalAmount } from '../treasury/streams.js';
import {
  actionsOf,
  attemptOf,
  isInviting,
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
    await settlePaid(run);
    return { run, statuses };
  });

/**
 * Invitations are funded from the sender's balance, so a budget pays the sender first.
 * @type {(run: Run, batch: Batch) => Fields[]}
 */
export function batchActions({ sender, budget }, batch) {
  const actions = actionsOf([batch]);
  if (!budget) return actions;
  const amount = `${totalAmount(actions)}`;
  return [{ type: 'payFromStream', stream: budget, to: sender, asset: 0, amount }, ...actions];
}

/**
 * A committee's note is its motion's title. The default is dated, because a node takes a repeated
 * title as a sign of a repeated payment. It never changes, so that all attempts match.
 * @type {(run: Run, batch: Batch) => string}
 */
function memoOf(run, { rows }) {
  const { sender, memo, day } = run;
  if (memo || !day || !membershipIn(sender)) return memo;
  const [verb, noun] = isInviting(run) ? ['Invite', 'member'] : ['Pay', 'recipient'];
  return `${verb} ${rows.length} ${noun}${rows.length === 1 ? '' : 's'} (${day})`;
}

/** @type {(run: Run, batch: Batch) => Promise<Fields>} */
export const planBatch = (run, batch) =>
  plan(run.sender, batchActions(run, batch), { memo: memoOf(run, batch) });

/** @type {(payer: string, actions: Fields[], costs: bigint) => Promise<void>} */
async function checkBalances(payer, actions, costs) {
  for (const { asset, amount } of (await get(`accounts/${payer}`)).balances) {
    const needed =
      totalAmount(actions.filter((each) => (each.asset ?? 0) === asset)) + (asset ? 0n : costs);
    if (needed <= BigInt(amount)) continue;
    const unit = await unitOf(asset);
    const total = `${inUnits(needed, unit)}${actions.length ? '' : ' for fees and deposits'}`;
    const problem = pageProblem(
      'funds',
      `This list needs ${total}, but only ${inUnits(amount, unit)} is available.`,
    );
    throw Object.assign(problem, { payer, missing: !asset && needed - BigInt(amount) });
  }
}

/**
 * Each dry run covers one batch, so only the total shows whether the list would stop halfway.
 * @param {string} sender
 * @param {Fields[]} actions those that the sender's own balance pays
 * @param {bigint} costs fees and storage deposits
 * @param {Fields[]} motions their author pays the costs, and a deposit for each
 */
export async function checkFunds(sender, actions, costs, motions) {
  if (!motions.length) return checkBalances(sender, actions, costs);
  await checkBalances(sender, actions, 0n);
  const deposits = motions.reduce((sum, { deposit }) => sum + BigInt(deposit ?? 0), 0n);
  return checkBalances(motions[0].member, [], costs + deposits);
}

const changedProblem = () =>
  pageProblem(
    'changed',
    'The rows, fee, signers or status of a transaction have changed.',
    'Check the review again, then continue.',
  );

/** @param {Fields} transaction */
const actionsHex = ({ actions }) => toHex(encoded(wire.actions, actions));

/** @type {(fresh: Fields, reviewed?: Fields) => void} */
function confirmBatch(fresh, reviewed) {
  if (
    !reviewed ||
    hasMotionChanged(fresh, reviewed) ||
    reviewed.isWhole !== fresh.isWhole ||
    fresh.transaction.maxFee > feeCeiling(reviewed.transaction) ||
    actionsHex(fresh.transaction) !== actionsHex(reviewed.transaction)
  ) {
    throw changedProblem();
  }
}

/** @type {(run: Run, batch: Batch, reviewed?: Fields) => Promise<Fields | undefined>} */
async function submitBatch(run, batch, reviewed) {
  await refuseRepeats(run, rowsOf([batch]));
  const trimmed = await takeOver(run);
  /** @param {Fields} signed */
  function journal({ transaction, signatures, isWhole }) {
    const file = fileText(chain.genesisHash, wire.bytesOf(transaction), signatures);
    Object.assign(batch, {
      file,
      slots: [...slotsOf(run, batch), slotOf(file)],
      restart: undefined,
    });
    Object.assign(batch, { isShared: !isWhole, paidBy: undefined, motion: undefined });
    Object.assign(batch, { isAbandoned: undefined, isProven: undefined });
    return saveRuns(...trimmed, run);
  }
  /** @param {Fields} fresh */
  const confirm = (fresh) => confirmBatch(fresh, reviewed);
  const options = { memo: memoOf(run, batch), confirm, journal };
  return (await submit(run.sender, batchActions(run, batch), options)).result;
}

/** @param {Batch} batch */
function resendBatch({ file, isShared }) {
  if (isShared) return undefined;
  const { transaction, signatures } = readFile(file, chain);
  return resend(transaction, withSignatures(wire.bytesOf(transaction), signatures));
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
    if (batch.file) await client.transactions.settle(readFile(batch.file, chain).transaction);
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
    const result = await (stage === 'unsigned'
      ? submitBatch(run, batch, reviewed)
      : resendBatch(batch));
    if (!result) return;
    if (result.status !== 'ok') throw new Problem({ ...result, detail: result.error });
    await recordOutcome(run, batch, { paidBy: result.hash, motion: result.receipt?.motion });
    await proveBatch(run, batch, result.hash);
    await executeAtOnce(reviewed, result);
  });

/**
 * A batch whose result first came without a proof counts as refused, which keeps its account from
 * signing. Its own list now shows the proven payment, so that ends.
 * @param {Run} run
 */
async function settlePaid({ batches }) {
  for (const { hash, transaction } of await client.transactions.refusals()) {
    if (batches.some(({ isProven, paidBy }) => isProven && paidBy === hash))
      await client.transactions.settle(transaction, 'succeeded');
  }
}
