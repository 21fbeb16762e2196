// The status of a transaction. It is reported as not executed only if the node's data rules
// execution out, because a user who reads that will pay again.

import { concat } from './bytes.js';
import { encoded } from './codec.js';
import { isExpired, lanesOf } from './lanes.js';
import { get, post } from './node.js';
import { bold, link, note, paragraphs } from '../components/parts.js';
import * as wire from './wire.js';

/** @typedef {keyof typeof states} State */
/** @typedef {{state: State, hash?: string | null, detail?: string}} Outcome */
/** @typedef {import('./lanes.js').Slot & {sender: string}} Transaction */

/** @type {Outcome} */
const UNKNOWN = { state: 'unknown' };

/** The tone, icon, label and advice of each state. */
export const states = {
  pending: [
    'care',
    'clock',
    'Pending',
    'This transaction, or another with its sequence number, is waiting for a block. Do not create a new one.',
  ],
  succeeded: [
    '',
    'check',
    'Succeeded',
    'This transaction has already been executed. Do not repeat it.',
  ],
  failed: [
    'bad',
    'cross',
    'Failed',
    'This transaction was included in a block and paid its fee, but its actions failed.',
  ],
  expired: [
    'care',
    'clock',
    'Expired',
    'This transaction was not executed and is no longer valid.',
  ],
  replaced: [
    'care',
    'alert',
    'Replaced',
    'Another transaction used this sequence number. It may have made the same payment, so check it first.',
  ],
  unknown: [
    'care',
    'alert',
    'Unknown to this node',
    'This transaction may have been executed. Do not repeat it until you have checked the account’s history, on an archive node if necessary.',
  ],
};

/** @param {Outcome} outcome */
export function outcomeNotice({ state, hash, detail }) {
  const [tone, icon, label, advice] = states[state];
  // The node may add that the transaction was dropped, or can become valid again.
  const text = (['pending', 'replaced'].includes(state) && detail) || advice;
  const linkText = state === 'replaced' ? 'See the other transaction' : 'Details';
  return note(tone, icon, paragraphs([bold(label), text, hash && link(`txs/${hash}`, linkText)]));
}

/**
 * @param {{status: State, hash: string | null, detail: string}} response
 * @returns {Outcome}
 */
const fromResponse = ({ status, hash, detail }) =>
  Object.hasOwn(states, status) ? { state: status, hash, detail } : UNKNOWN;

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
 * @returns {Promise<Outcome | null>} null while the transaction can still be submitted
 */
export const outcomeOfFile = (transaction, head) =>
  post('txs/status', concat(encoded(wire.transaction, transaction), [0])).then(
    (response) => (response.unused ? null : fromResponse(response)),
    (problem) => {
      if (problem.status !== 404 && problem.status !== 405) throw problem;
      return outcomeBySequence(transaction, head);
    },
  );
