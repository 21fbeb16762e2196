// The status of a transaction. It is reported as not executed only if the node's data rules
// execution out, because a user who reads that will pay again.

import { concat } from '../bytes.js';
import { encoded } from '../codec.js';
import { get, post } from '../node.js';
import * as wire from '../wire.js';
import { isExpired, lanesOf } from './lanes.js';

/** @typedef {(typeof STATES)[number]} State */
/** @typedef {{state: State, hash?: string | null, detail?: string, isVerified?: boolean}} Outcome */
/** @typedef {import('./lanes.js').Slot & {sender: string}} Transaction */

const STATES = /** @type {const} */ ([
  'queued',
  'pending',
  'succeeded',
  'failed',
  'expired',
  'replaced',
  'unknown',
]);

/** @type {Outcome} */
const UNKNOWN = { state: 'unknown' };

/**
 * @param {{status: State, hash: string | null, detail: string}} response
 * @returns {Outcome}
 */
const fromResponse = ({ status, hash, detail }) =>
  STATES.includes(status) ? { state: status, hash, detail } : UNKNOWN;

/**
 * @param {string} hash
 * @returns {Promise<Outcome>}
 */
export const outcomeOfHash = (hash) => get(`txs/${hash}/status`).then(fromResponse, () => UNKNOWN);

/**
 * @param {string} code the error that a submission returned
 * @param {boolean} isRetry whether an earlier attempt may have reached the node
 * @param {Uint8Array} bytes the signed transaction
 * @returns {Promise<Outcome | null>} null if the node never accepted the transaction
 */
export async function outcomeOfError(code, isRetry, bytes) {
  // These only left this node's mempool. Other nodes may still have them.
  if (code === 'tx.replaced' || code === 'tx.dropped') return { state: 'pending' };
  // A copy with other signatures also supersedes a transaction, so only the node can tell.
  if (isRetry || code === 'tx.superseded') {
    const response = await post('txs/status', bytes).catch(() => null);
    return response && !response.unused ? fromResponse(response) : UNKNOWN;
  }
  return code === 'tx.expired' ? { state: 'expired' } : null;
}

/**
 * For nodes without the status route.
 * @param {Transaction} transaction
 * @param {import('./lanes.js').Head} head
 * @returns {Promise<Outcome | null>}
 */
async function outcomeBySequence(transaction, head) {
  const { sender, lane, sequence, validUntil } = transaction;
  // The lane may have been used and then reset.
  if (lane && validUntil <= head.height) return UNKNOWN;
  const next = lane
    ? (await lanesOf({ address: sender })).find((each) => each.lane === lane)
    : await get(`accounts/${sender}`);
  if (BigInt(next?.sequence ?? 0) > BigInt(sequence)) return UNKNOWN;
  if (isExpired(transaction, head)) return { state: 'expired' };
  return BigInt(next?.pendingSequence ?? 0) > BigInt(sequence) ? { state: 'pending' } : null;
}

/**
 * @param {Transaction} transaction from a shared file
 * @param {import('./lanes.js').Head} head the node's status
 * @returns {Promise<Outcome | null>} null while the transaction can be submitted now
 */
export const outcomeOfFile = (transaction, head) =>
  post('txs/status', concat(encoded(wire.transaction, transaction), [0])).then(
    (response) => {
      if (!response.unused) return fromResponse(response);
      return response.queued ? { state: 'queued' } : null;
    },
    (problem) => {
      if (problem.status !== 404 && problem.status !== 405) throw problem;
      return outcomeBySequence(transaction, head);
    },
  );

/** @param {{events?: Record<string, any>[], provenMotion?: number}} result */
export const openedMotion = ({ events, provenMotion }) =>
  provenMotion ?? events?.find(({ type }) => type === 'motionOpened')?.motion;
