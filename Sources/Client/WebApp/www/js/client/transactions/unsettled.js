// The transactions that a client has sent, and whose proven outcome its caller has not received.
// They are the only ones that a new sequence may follow, and they must not be repeated by accident.

import { isEqual, toHex } from '../bytes.js';
import { encoded } from '../codec.js';
import { clientProblem } from '../connection.js';
import { checkedOutcome } from '../light/receipts.js';
import { isExpired } from '../protocol.js';
import * as wire from '../wire.js';
import { claimedOutcome } from './outcome.js';

/** @import {Client} from '../client.js' */
/** @import {Head, Outcome, Transaction} from '../types.js' */
/** @typedef {Omit<Transaction, 'gasLimit' | 'maxFee'>} Draft */

/** @param {Draft} draft a proposal's deposit comes from a dry run, so attempts may differ in it */
const askedActions = ({ actions }) =>
  encoded(
    wire.actions,
    actions.map((each) => (each.conditions ? { ...each, deposit: 0 } : each)),
  );

/** @type {(one: Draft, other: Draft) => boolean} */
const hasSameIntent = (one, other) =>
  one.sender === other.sender &&
  one.memo === other.memo &&
  isEqual(askedActions(one), askedActions(other));

/**
 * Whether at most one of two transactions of a sender can execute. Other lanes can restart.
 * @type {(one: Draft, other: Draft) => boolean}
 */
const excludes = (one, other) =>
  !one.lane && !other.lane && BigInt(one.sequence) === BigInt(other.sequence);

/** @type {(one: Draft, other: Draft) => boolean} */
const sharesLane = (one, other) => one.sender === other.sender && one.lane === other.lane;

/** @param {Transaction} transaction copies with other signatures share a record */
const keyOf = (transaction) => toHex(wire.bytesOf(transaction));

/** @type {(client: Client, transaction: Transaction, bytes: Uint8Array) => void} */
export function record({ unsettled }, transaction, bytes) {
  unsettled.set(keyOf(transaction), { transaction, bytes, isRefused: false });
}

/** @type {(client: Client, transaction: Transaction) => void} */
export function markRefused({ unsettled }, transaction) {
  const entry = unsettled.get(keyOf(transaction));
  if (entry) entry.isRefused = true;
}

/**
 * Forgets a transaction. Its success also settles the other attempts at its sequence.
 * @type {(client: Client, transaction: Transaction, state?: Outcome['state']) => void}
 */
export function settle({ unsettled }, transaction, state) {
  unsettled.delete(keyOf(transaction));
  if (state !== 'succeeded') return;
  for (const [key, { transaction: other }] of unsettled)
    if (excludes(other, transaction) && hasSameIntent(other, transaction)) unsettled.delete(key);
}

/**
 * The sequence after the recorded transactions that continue a lane from its proven sequence.
 * @type {(client: Client, slot: {sender: string, lane: number}, proven: bigint, head: Head) =>
 *   bigint}
 */
export function sequenceAfterOwn({ unsettled }, { sender, lane }, proven, head) {
  const taken = new Set(
    Array.from(unsettled.values(), ({ transaction }) => transaction)
      .filter((each) => each.sender === sender && each.lane === lane && !isExpired(each, head))
      .map(({ sequence }) => BigInt(sequence)),
  );
  let next = proven;
  while (taken.has(next)) next += 1n;
  return next;
}

/**
 * Refuses a draft that could execute in addition to an unsettled attempt at the same request.
 * @type {(client: Client, draft: Draft) => Promise<void>}
 * @throws `client.unsettled`, with the earlier attempt's `bytes`
 */
export async function refuseRepeat(client, draft) {
  for (const entry of [...client.unsettled.values()]) {
    if (hasSameIntent(entry.transaction, draft) && !excludes(entry.transaction, draft))
      await requireNoEffect(client, entry, 'An identical transaction is not settled.');
  }
}

/**
 * Refuses a draft that follows a refused transaction. It may be a correction, and the node could
 * execute both.
 * @type {(client: Client, draft: Draft, head: Head) => Promise<void>}
 * @throws like `refuseRepeat`
 */
export async function refuseSuccessor(client, draft, head) {
  const lane = [...client.unsettled.values()].filter(
    ({ transaction }) => sharesLane(transaction, draft) && !isExpired(transaction, head),
  );
  const held = new Set(
    lane.filter(({ isRefused }) => !isRefused).map(({ transaction: t }) => BigInt(t.sequence)),
  );
  for (const entry of lane) {
    const sequence = BigInt(entry.transaction.sequence);
    if (held.has(sequence) || sequence >= BigInt(draft.sequence)) continue;
    const detail = 'The node may have executed a transaction that it refused.';
    await requireNoEffect(client, entry, detail);
  }
}

/**
 * @type {(client: Client, entry: {transaction: Transaction, bytes: Uint8Array}, detail: string) =>
 *   Promise<void>}
 */
async function requireNoEffect(client, { transaction, bytes }, detail) {
  const claim = await claimedOutcome(client, transaction, bytes).catch(() => null);
  const outcome = await checkedOutcome(client, transaction, claim ?? { state: 'unknown' });
  const { isVerified, receipt } = outcome;
  // A success stays unsettled until the caller learns of it, or a retry loop would pay again.
  if (!isVerified || (receipt?.isOK && hasSameIntent(receipt.transaction, transaction))) {
    const executed = receipt && client.unsettled.get(keyOf(receipt.transaction));
    throw Object.assign(clientProblem('unsettled', detail), {
      bytes: executed?.bytes ?? bytes,
    });
  }
  settle(client, transaction);
}
