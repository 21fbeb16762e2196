// The status of a batch. It counts as unsigned again only with a proof, or by the user's choice.

import { readFile } from '../accounts/signers.js';
import { isProven } from '../light/seal.js';
import { get } from '../node.js';
import { chain } from '../session.js';
import { isExpired } from '../transactions/lanes.js';
import { openedMotion, outcomeOfFile } from '../transactions/outcome.js';
import { markPaid } from './journal.js';

/** @import { Batch, Run } from './journal.js' */

/**
 * `unsigned` needs a new transaction, `signed` may still execute, and `blocked` may have executed.
 * A committee's batch counts as `paid` unless its motion is proven to have been discarded.
 * @typedef {'unsigned' | 'signed' | 'paid' | 'blocked'} Stage
 * @typedef {{stage: Stage, outcome?: import('../transactions/outcome.js').Outcome | null,
 *   motionStatus?: string, canAbandon?: boolean}} BatchStatus
 */

/** @type {(id: number) => Promise<BatchStatus>} */
async function statusOfMotion(id) {
  const { motionOf } = await import('../light/committees.js');
  const motion = await motionOf(id).catch((problem) => {
    if (problem.status !== 404) throw problem;
    return { status: 'unknown' };
  });
  const { status } = motion;
  const isDiscarded = ['rejected', 'withdrawn', 'expired', 'voided'].includes(status);
  if (isDiscarded && !isProven(motion)) return { stage: 'paid', motionStatus: 'unverified' };
  return { stage: isDiscarded ? 'unsigned' : 'paid', motionStatus: status };
}

/** @type {(run: Run, batch: Batch) => Promise<BatchStatus>} */
export async function statusOf(run, batch) {
  if (batch.motion) return statusOfMotion(batch.motion);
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
      if (transaction.actions[0].type === 'openMotion') {
        const motion = openedMotion(await get(`txs/${outcome.hash}`));
        await markPaid(run, batch, String(outcome.hash), motion);
        return statusOfMotion(motion);
      }
      if (outcome.hash) await markPaid(run, batch, outcome.hash);
      return { stage: 'paid' };
    case 'failed':
    case 'expired':
    case 'replaced': {
      const { isRuledOut } = await import('../light/receipts.js');
      if (await isRuledOut(transaction, outcome.hash))
        return { stage: 'unsigned', outcome: { ...outcome, isVerified: true } };
      // A replaced file is valid again if its lane resets.
      const canAbandon =
        outcome.state !== 'replaced' || !transaction.lane || isExpired(transaction, head);
      if (canAbandon && batch.isAbandoned) return { stage: 'unsigned', outcome };
      return { stage: 'blocked', outcome, canAbandon };
    }
    case 'unknown':
      return { stage: 'blocked', outcome };
  }
}
