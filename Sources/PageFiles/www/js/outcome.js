// The status of a transaction. It is reported as not executed only if the node's data rules
// execution out, because a user who reads that will pay again.

import { toHex } from './bytes.js';
import { encoded } from './codec.js';
import { get, list } from './node.js';
import { bold, link, note, paragraphs } from './parts.js';
import * as wire from './wire.js';

/** @typedef {keyof typeof states} State */
/** @typedef {{state: State, hash?: string}} Outcome */
/** @typedef {Record<string, any>} Transaction */

/** Each transaction from the sender's history costs one request. */
const LOOKUPS_MAX = 25;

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
export function outcomeNotice({ state, hash }) {
  const [tone, icon, label, advice] = states[state];
  return note(
    tone,
    icon,
    paragraphs([bold(label), advice, hash && link(`txs/${hash}`, 'Details')]),
  );
}

/**
 * @param {string} code the error that a submission returned
 * @param {boolean} isRetry whether an earlier attempt may have reached the node
 * @returns {Outcome | null} null if the node never accepted the transaction
 */
export function outcomeOfError(code, isRetry) {
  if (code === 'tx.superseded') return { state: 'replaced' };
  // These only left this node's mempool. Other nodes may still have them.
  if (code === 'tx.replaced' || code === 'tx.dropped') return { state: 'pending' };
  if (isRetry) return UNKNOWN;
  return code === 'tx.expired' ? { state: 'expired' } : null;
}

/**
 * The API flattens the signers and keys of account actions.
 * @param {Record<string, any>} action
 */
function fromAPI(action) {
  const { keys, threshold, key, kind } = action;
  return {
    ...action,
    signers: { keys, threshold },
    key: { kind: kind ?? 'ed25519', publicKey: key },
  };
}

/**
 * @param {Transaction} transaction
 * @param {Transaction} found in the API's format
 * @returns {boolean | null} null if only the actions differ, which may be due to that format
 */
function isSame(transaction, found) {
  /** @type {(each: Transaction, actions: unknown[]) => string} */
  const hex = (each, actions) =>
    toHex(encoded(wire.transaction, { ...each, chainID: '', actions }));
  if (hex(transaction, []) !== hex(found, [])) return false;
  try {
    return hex(transaction, transaction.actions) === hex(found, found.actions.map(fromAPI)) || null;
  } catch {
    return null;
  }
}

/**
 * Searches by lane and sequence: the hash depends on signatures that this copy may lack.
 * @param {Transaction} transaction
 * @param {boolean} isLaneCurrent false if the lane may have expired and restarted at sequence 0
 * @returns {Promise<Outcome>}
 */
async function searchHistory(transaction, isLaneCurrent) {
  const { sender, lane, sequence } = transaction;
  /** @type {{items: Transaction[], next?: string, completeFrom: number}} */
  const history = await get(`accounts/${sender}/history`, { limit: 100 });
  const sent = history.items.filter((item) => item.tx && item.sender === sender);
  for (const { tx: hash } of sent.slice(0, LOOKUPS_MAX)) {
    const found = await get(`txs/${hash}`);
    if (found.lane !== lane || BigInt(found.sequence) !== BigInt(sequence)) continue;
    const same = isSame(transaction, found);
    if (same) return { state: found.status === 'ok' ? 'succeeded' : 'failed', hash };
    return { state: same === false && isLaneCurrent ? 'replaced' : 'unknown', hash };
  }
  const isComplete = history.completeFrom <= 1 && !history.next && sent.length <= LOOKUPS_MAX;
  return { state: isComplete && !isLaneCurrent ? 'expired' : 'unknown' };
}

/**
 * @param {Transaction} transaction from a shared file
 * @param {{height: number, timeMs: number}} head the node's status
 * @returns {Promise<Outcome | null>} null while the transaction can still be submitted
 */
export async function outcomeOfFile(transaction, { height, timeMs }) {
  const { sender, lane, sequence, validUntil, expiresAtMs } = transaction;
  const next = lane
    ? (await list(`accounts/${sender}/lanes`)).find((each) => each.lane === lane)
    : await get(`accounts/${sender}`);
  const isExpired = validUntil <= height || (expiresAtMs != null && expiresAtMs < timeMs);
  const isLaneCurrent = !lane || !isExpired;
  if (!isLaneCurrent || BigInt(next?.sequence ?? 0) > BigInt(sequence)) {
    return searchHistory(transaction, isLaneCurrent).catch(() => UNKNOWN);
  }
  if (isExpired) return { state: 'expired' };
  return BigInt(next?.pendingSequence ?? 0) > BigInt(sequence) ? { state: 'pending' } : null;
}
