// The transactions that a client has sent, and whose proven outcome its caller has not received.
// They are the only ones that a new sequence may follow, and they must not be repeated by accident.

import { Reader, digest, fromHex, isEqual, toHex } from '../bytes.js';
import { encoded } from '../codec.js';
import { clientProblem } from '../connection.js';
import { checkedOutcome } from '../light/receipts.js';
import { isExpired } from '../protocol.js';
import * as wire from '../wire.js';
import { claimedOutcome } from './outcome.js';

/** @import {Client} from '../client.js' */
/** @import {Action, Head, Outcome, Transaction} from '../types.js' */
/** @typedef {Omit<Transaction, 'gasLimit' | 'maxFee'>} Draft */
/** @typedef {Pick<Transaction, 'sender' | 'lane' | 'sequence'>} Slot */
/** @typedef {{transaction: Transaction, bytes: Uint8Array}} Entry */
/** @typedef {{hash: string, signed: string}} Refusal as stored, in hexadecimal */

/**
 * Securing an account must not wait for a checkpoint, or for what a thief has left pending.
 * @param {Action} action
 */
export const securesAccount = (action) =>
  wire.hasTrait('isUrgent')(action) || wire.hasTrait('managesKeys')(action);

/**
 * A motion's execution can be repeated, but it pays, and another motion may correct it.
 * @param {Transaction['actions']} actions
 */
const areHarmless = (actions) =>
  actions.every((each) => wire.hasTrait('isRepeatable')(each) && each.type !== 'executeMotion');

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

/** @type {(one: Slot, other: Slot) => boolean} */
const sharesSlot = (one, other) =>
  one.sender === other.sender &&
  one.lane === other.lane &&
  BigInt(one.sequence) === BigInt(other.sequence);

/**
 * Whether at most one of two transactions can execute. A lane other than 0 can restart once the
 * first has expired, so the second must not outlast it.
 * @type {(one: Draft, other: Draft) => boolean}
 */
const excludes = (one, other) =>
  sharesSlot(one, other) && (!one.lane || BigInt(one.validUntil) === BigInt(other.validUntil));

/** @param {Transaction} transaction copies with other signatures share a record */
const keyOf = (transaction) => toHex(wire.bytesOf(transaction));

/** @param {Client} client */
const refusalsKey = ({ chain }) => `refused.${chain.genesisHash}`;

/**
 * The unsettled transactions that a node has refused. They are in the client's storage, because a
 * user often reloads the page before a correction.
 * @type {(client: Client) => (Entry & {hash: string})[]}
 */
export function refusals(client) {
  const stored = /** @type {Refusal[]} */ (client.storage.readRecord(refusalsKey(client)) ?? []);
  return stored.map(({ hash, signed }) => {
    const bytes = fromHex(signed);
    const transaction = wire.transaction.read(new Reader(bytes, client.chain.prefix));
    return { hash, bytes, transaction };
  });
}

/** @type {(client: Client, transaction: Transaction, bytes: Uint8Array) => void} */
export function record({ unsettled }, transaction, bytes) {
  unsettled.set(keyOf(transaction), { transaction, bytes });
}

/** @type {(client: Client, transaction: Transaction) => Promise<void>} */
export async function markRefused(client, transaction) {
  const bytes = client.unsettled.get(keyOf(transaction))?.bytes;
  if (!bytes || areHarmless(transaction.actions)) return;
  const hash = toHex(await digest('alt.txid.v1', bytes));
  await client.storage.updateRecord(refusalsKey(client), (/** @type {Refusal[]} */ all = []) => [
    ...all.filter((each) => each.hash !== hash),
    { hash, signed: toHex(bytes) },
  ]);
}

/**
 * Forgets a transaction. Its execution also settles the refused transactions that it excludes, and
 * its success the other attempts at its sequence.
 * @type {(client: Client, transaction: Transaction, state?: Outcome['state']) => Promise<void>}
 */
export async function settle(client, transaction, state) {
  const { unsettled } = client;
  const isExecuted = state === 'succeeded' || state === 'failed';
  const ended = refusals(client).filter(
    ({ transaction: other }) =>
      keyOf(other) === keyOf(transaction) || (isExecuted && excludes(other, transaction)),
  );
  for (const each of [{ transaction }, ...ended]) unsettled.delete(keyOf(each.transaction));
  for (const [key, { transaction: other }] of state === 'succeeded' ? unsettled : [])
    if (excludes(other, transaction) && hasSameIntent(other, transaction)) unsettled.delete(key);
  if (!ended.length) return;
  /** @param {Refusal[]} all */
  const remaining = (all = []) => all.filter(({ hash }) => !ended.some((it) => it.hash === hash));
  // A failed write must not hide a result. The refusal is then checked again.
  await client.storage.updateRecord(refusalsKey(client), remaining).catch(() => {});
}

/**
 * The sequence after the recorded transactions that continue a lane from its proven sequence.
 * @type {(client: Client, slot: {sender: string, lane: number}, proven: bigint, head: Head) =>
 *   bigint}
 */
export function sequenceAfterOwn(client, { sender, lane }, proven, head) {
  const taken = new Set(
    [...client.unsettled.values(), ...refusals(client)]
      .map(({ transaction }) => transaction)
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
    if (!hasSameIntent(entry.transaction, draft) || excludes(entry.transaction, draft)) continue;
    const effect = await possibleEffect(client, entry);
    if (!effect) continue;
    const problem = clientProblem('unsettled', 'An identical transaction is not settled.');
    throw Object.assign(problem, { bytes: effect.bytes });
  }
}

/**
 * The expiry that makes a transaction exclude a refused one, whose sequence it takes.
 * @type {(client: Client, slot: Slot, head: Head) => number | undefined}
 */
export const expiryOfRefused = (client, slot, head) =>
  refusals(client).find(
    ({ transaction: each }) => each.lane && sharesSlot(each, slot) && !isExpired(each, head),
  )?.transaction.validUntil;

/**
 * Refuses a draft that could execute in addition to a refused transaction of its sender, in any
 * lane. It may be a correction, and the node could execute both.
 * @type {(client: Client, draft: Draft, head?: Head) => Promise<void>} `head` must be proven
 * @throws like `refuseRepeat`, and with the refused transaction's `hash`
 */
export async function refuseSuccessor(client, draft, head) {
  if (areHarmless(draft.actions) || draft.actions.every(securesAccount)) return;
  for (const entry of refusals(client)) {
    const { transaction, hash } = entry;
    if (transaction.sender !== draft.sender || excludes(draft, transaction)) continue;
    // An expired lane forgets its transactions, so even an honest node soon has no proof.
    if (transaction.lane && head && isExpired(transaction, head)) continue;
    const effect = await possibleEffect(client, entry);
    if (!effect) continue;
    const detail = effect.isProven
      ? 'An earlier transaction was executed, although the node refused it.'
      : 'The node refused an earlier transaction, but may have kept or executed it.';
    throw Object.assign(clientProblem('unsettled', detail), { bytes: effect.bytes, hash });
  }
}

/**
 * Settles a transaction that is proven to have had no effect.
 * @type {(client: Client, entry: Entry) => Promise<{bytes: Uint8Array, isProven: boolean} | null>}
 *   the attempt that has executed or may have
 */
async function possibleEffect(client, { transaction, bytes }) {
  const claim = await claimedOutcome(client, transaction, bytes).catch(() => null);
  const outcome = await checkedOutcome(client, transaction, claim ?? { state: 'unknown' });
  const { isVerified = false, receipt } = outcome;
  // A success stays unsettled until the caller learns of it, or a retry loop would pay again.
  if (!isVerified || (receipt?.isOK && hasSameIntent(receipt.transaction, transaction))) {
    const executed = receipt && client.unsettled.get(keyOf(receipt.transaction));
    return { bytes: executed?.bytes ?? bytes, isProven: isVerified };
  }
  await settle(client, transaction);
  return null;
}
