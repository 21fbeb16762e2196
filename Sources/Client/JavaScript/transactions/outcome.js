// The status of a transaction, according to the node. It is reported as not executed only if
// the node's data rules execution out, because a user who reads that will pay again.

import { concat } from '../bytes.js';
import { textOf } from '../connection.js';
import { isExpired } from '../protocol.js';
import { bytesOf } from '../wire.js';
import { lanesOf } from './lanes.js';

/** @import {Client} from '../client.js' */
/** @import {Account, Head, Outcome, Transaction} from '../types.js' */

const STATES = ['pending', 'succeeded', 'failed', 'expired', 'replaced'];

/** @type {Outcome} */
const UNKNOWN = { state: 'unknown' };

/** @type {(response: unknown) => Outcome} */
function fromResponse(response) {
  const { status, hash, detail, unused, queued } = Object(response);
  if (unused) return { state: queued ? 'queued' : 'unsent' };
  const state = STATES.includes(status) ? status : 'unknown';
  return { state, hash: textOf(hash), detail: textOf(detail) };
}

/** @type {(client: Client, hash: string) => Promise<Outcome>} */
export const outcomeOfHash = ({ node }, hash) =>
  node.get(`txs/${hash}/status`).then(fromResponse, () => UNKNOWN);

/**
 * For nodes without the status route.
 * @type {(client: Client, transaction: Transaction) => Promise<Outcome>}
 */
async function outcomeBySequence(client, transaction) {
  const { sender, lane, sequence, validUntil } = transaction;
  /** @type {Head} */
  const head = await client.node.get('status');
  // The lane may have been used and then reset.
  if (lane && validUntil <= head.height) return UNKNOWN;
  const next = lane
    ? (await lanesOf(client, { address: sender })).find((each) => each.lane === lane)
    : /** @type {Account} */ (await client.node.get(`accounts/${sender}`));
  if (BigInt(next?.sequence ?? 0) > BigInt(sequence)) return UNKNOWN;
  if (isExpired(transaction, head)) return { state: 'expired' };
  return { state: BigInt(next?.pendingSequence ?? 0) > BigInt(sequence) ? 'pending' : 'unsent' };
}

/**
 * Covers copies with other signatures, too.
 * @type {(client: Client, transaction: Transaction, signed?: Uint8Array) => Promise<Outcome>}
 */
export const claimedOutcome = (client, transaction, signed = concat(bytesOf(transaction), [0])) =>
  client.node.post('txs/status', signed).then(fromResponse, (problem) => {
    if (problem.status !== 404 && problem.status !== 405) throw problem;
    return outcomeBySequence(client, transaction);
  });
