// Sends a run's batches so that each executes at most once. A batch is signed again only when the
// node rules out its earlier attempt.

import { isExpired, reserveLane, withLaneLock } from '../lanes.js';
import { Problem, get, pageProblem } from '../node.js';
import { outcomeOfFile } from '../outcome.js';
import { chain, keyring } from '../session.js';
import { choose, fileText, readFile, withSignatures } from '../signers.js';
import { bytesOf, plan, send, signWith, useful } from '../transaction.js';
import { actionsOf, saveRun, savedRun } from './journal.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('./journal.js').Run} Run */
/** @typedef {import('./journal.js').Batch} Batch */

/**
 * `unsigned` needs a new transaction, `signed` may still execute, and `blocked` may have executed.
 * @typedef {'unsigned' | 'signed' | 'paid' | 'blocked'} Stage
 * @typedef {{stage: Stage, outcome?: import('../outcome.js').Outcome | null}} BatchStatus
 */

/** @type {(run: Run, batch: Batch) => Promise<BatchStatus>} */
async function statusOf(run, batch) {
  if (batch.paidBy) return { stage: 'paid' };
  if (!batch.file) return { stage: 'unsigned' };
  const { transaction } = readFile(batch.file, chain);
  const head = await get('status');
  const outcome = await outcomeOfFile(transaction, head);
  switch (outcome?.state) {
    case undefined:
    case 'queued':
    case 'pending':
      return { stage: 'signed' };
    case 'succeeded':
      if (outcome.hash) markPaid(run, batch, outcome.hash);
      return { stage: 'paid' };
    case 'failed':
    case 'expired':
      return { stage: 'unsigned', outcome };
    case 'replaced':
      // A replaced file is valid again if its lane resets.
      return {
        stage: transaction.lane && !isExpired(transaction, head) ? 'blocked' : 'unsigned',
        outcome,
      };
    case 'unknown':
      return { stage: 'blocked', outcome };
  }
}

/** @type {(run: Run, batch: Batch, hash: string) => void} */
function markPaid(run, batch, hash) {
  Object.assign(batch, { paidBy: hash, file: undefined });
  saveRun(run);
}

/** @type {(id: string) => Promise<{run: Run, statuses: BatchStatus[]}>} */
export const runStatus = (id) =>
  withLaneLock(async () => {
    const run = savedRun(id);
    const statuses = [];
    for (const batch of run.batches) statuses.push(await statusOf(run, batch));
    return { run, statuses };
  });

/** @type {(run: Run, batch: Batch) => Promise<Fields>} */
export const planBatch = ({ sender, memo }, batch) => plan(sender, actionsOf([batch]), { memo });

/** @type {(run: Run, batch: Batch, reviewed?: Fields) => Promise<void>} */
async function signBatch(run, batch, reviewed) {
  const { transaction, sets, head, isWhole } = await planBatch(run, batch);
  if (
    !reviewed ||
    reviewed.isWhole !== isWhole ||
    transaction.maxFee > reviewed.transaction.maxFee
  ) {
    throw pageProblem(
      'changed',
      'The fee, signers or status of a transaction has changed.',
      'Check the review again, then continue.',
    );
  }
  const keys = useful(keyring, sets);
  const signatures = await signWith(choose(keys, sets) ?? keys, transaction);
  if (!isWhole) reserveLane(transaction, head);
  batch.file = fileText(chain.genesisHash, bytesOf(transaction), signatures);
  batch.isShared = !isWhole;
  saveRun(run);
}

/**
 * Pays one batch, or prepares its file if others must sign too.
 * @param {string} id
 * @param {number} index
 * @param {Fields} [reviewed] the plan that the user saw, if the batch was unsigned
 */
export const sendBatch = (id, index, reviewed) =>
  withLaneLock(async () => {
    const run = savedRun(id);
    const batch = run.batches[index];
    const { stage } = await statusOf(run, batch);
    if (stage === 'paid' || stage === 'blocked') return;
    if (stage === 'unsigned') await signBatch(run, batch, reviewed);
    if (batch.isShared) return;
    const { transaction, signatures } = readFile(batch.file, chain);
    const result = await send(withSignatures(bytesOf(transaction), signatures));
    if (result.status !== 'ok') throw new Problem({ ...result, detail: result.error });
    markPaid(run, batch, result.hash);
  });
