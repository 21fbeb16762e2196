// Proves what became of a transaction, as "Receipts" in Proofs.md specifies. Its actions may be
// signed again under another sequence only if a proof shows that it had no effect and never will.

import { Reader, digest, fromHex, integer, isEqual, toHex } from '../bytes.js';
import { struct, u64 } from '../codec.js';
import { Problem } from '../connection.js';
import { eventTags, keys } from '../Generated/state.js';
import { isExpired } from '../protocol.js';
import * as wire from '../wire.js';
import { hashOf, refuseUnless } from './blocks.js';
import { isTrusted } from './chain.js';
import { digits } from './result.js';

/** @typedef {Record<string, any>} Fields */
/** @import {Client} from '../client.js' */
/** @import {ProvenState} from './blocks.js' */
/** @import {FinalState, Head, Outcome, Proof, Receipt, Transaction} from '../types.js' */
/** @typedef {Head & {isTrusted: boolean, state: ProvenState}} Proven */

const NODE = 'alt.rcroot.v1';

const receiptCosts = struct({ gasUsed: u64, fee: u64 });

/** @param {Fields} response */
export async function receiptsRoot({ receipt, index, leafCount, siblings }) {
  let [at, width] = [BigInt(index), BigInt(leafCount)];
  refuseUnless(at >= 0n && at < width, 'The block has no such receipt.');
  const [count, rest] = [integer(width, 8), [...siblings]];
  let hash = await digest('alt.rcleaf.v1', fromHex(receipt));
  for (; width > 1n; [at, width] = [at / 2n, width - width / 2n]) {
    if ((at ^ 1n) >= width) continue;
    const other = fromHex(rest.shift() ?? '');
    refuseUnless(other.length === 32, 'The proof is incomplete.');
    hash = await (at % 2n ? digest(NODE, other, hash) : digest(NODE, hash, other));
  }
  refuseUnless(!rest.length, 'The proof is too long.');
  return hashOf(NODE, count, hash);
}

/**
 * Turns a missing or invalid proof into no result. A node that is unreachable or busy may still
 * have a proof, so those errors pass.
 * @type {(error: unknown) => undefined}
 */
function unproven(error) {
  if (error instanceof Problem && error.isTransient) throw error;
}

/** @type {(client: Client, hash: string) => Promise<Receipt & {isTrusted: boolean}>} */
async function provenReceipt({ chain, light, node }, hash) {
  /** @type {Fields} */
  const response = await node.get(`txs/${encodeURIComponent(hash)}/proof`);
  const { header, known } = await light.finalBlock(response.proof);
  const [signed, receipt] = [fromHex(response.transaction), new Reader(fromHex(response.receipt))];
  refuseUnless(
    (await hashOf('alt.txid.v1', signed)) === hash &&
      toHex(receipt.raw(32)) === hash &&
      (await receiptsRoot(response)) === header.receiptsRoot,
    'The receipt does not match its block.',
  );
  const transaction = wire.transaction.read(new Reader(signed, chain.prefix));
  const hex = toHex(fromHex(response.receipt));
  const isOK = receipt.u8() === 0;
  const fee = isOK ? String(receiptCosts.read(receipt).fee) : undefined;
  const { height } = header;
  const ids = await createdIDs(transaction, hex);
  return { transaction, isOK, height, fee, ...ids, hex, isTrusted: isTrusted(known) };
}

/**
 * @type {(client: Client, hash: string) => Promise<Receipt | undefined>} undefined without a proof
 * @throws only if the node is unreachable or busy
 */
export async function receiptOf(client, hash) {
  const receipt = await provenReceipt(client, hash).catch(unproven);
  return receipt?.isTrusted ? receipt : undefined;
}

/** @type {(one: Fields, other: Fields) => boolean} */
const isCopy = (one, other) => isEqual(wire.bytesOf(one), wire.bytesOf(other));

/** @type {(one: Fields, other: Fields) => boolean} */
const sharesSlot = (one, other) =>
  ['sender', 'lane', 'sequence'].every((name) => `${one[name]}` === `${other[name]}`);

/** @type {(receipt: Receipt, own: Fields) => boolean} */
function rulesOut({ transaction: other, height }, own) {
  if (!sharesSlot(other, own)) return false;
  // Other lanes restart at 0, so `own` could execute before or after a restart.
  const lastHeight = BigInt(own.validUntil);
  return own.lane === 0 || (height <= lastHeight && lastHeight <= BigInt(other.validUntil));
}

/**
 * The state that a route proves, and its unverified `response`.
 * @type {(client: Client, path: string, at?: number) => Promise<Proven & {response: any}>}
 */
export async function provenState({ light, node }, path, at) {
  /** @type {{proof: Proof}} */
  const { proof, ...response } = await node.get(path, { proof: 1, at });
  const block = at === undefined ? light.blockOf(proof) : light.finalBlock(proof);
  const { header, known } = await block;
  const state = light.stateOf(header.stateRoot, proof.records);
  const { height, time: timeMs } = header;
  return { height, timeMs, isTrusted: isTrusted(known), state, response };
}

/**
 * A lane other than 0 lasts at least as long as its transactions are valid. One that ends before
 * `height`, the transaction's `validUntil`, is an earlier use of the same lane number.
 * @type {(state: ProvenState, slot: Fields, height: number) => Promise<bigint>}
 */
export async function nextSequence(state, { sender, lane }, height) {
  if (!lane) return BigInt((await state.get(keys.account(sender)))?.sequence ?? 0);
  /** @type {Fields[]} */
  const lanes = (await state.get(keys.lanes(sender)))?.lanes ?? [];
  const current = lanes.find(({ number, validUntil }) => number === lane && validUntil >= height);
  return BigInt(current?.nextSequence ?? 0);
}

/**
 * The next sequence of a transaction's lane. A lane other than 0 remembers a transaction only until
 * its `validUntil`, so a later state says nothing.
 * @type {(client: Client, transaction: Transaction) => Promise<Proven & {next: bigint}>}
 */
async function provenSlot(client, transaction) {
  const { sender, lane, validUntil } = transaction;
  const path = `accounts/${sender}`;
  let head = await provenState(client, path);
  if (lane && head.height > validUntil) head = await provenState(client, path, validUntil);
  return { ...head, next: await nextSequence(head.state, transaction, validUntil) };
}

/**
 * Proves whether the blocks that a restart kept have used a transaction's sequence. If they have
 * not, the transaction had no effect, and its signatures are no longer valid.
 * @param {Client} client
 * @param {string | undefined} genesisHash of the ancestor that it was signed for
 * @param {Fields} slot its sender, lane, sequence and `validUntil`
 * @returns {Promise<'used' | 'unused' | undefined>} undefined without a proof
 * @throws only if the node is unreachable or busy
 */
export async function sequenceAtRestart(client, genesisHash, slot) {
  const { sender, lane, sequence, validUntil } = slot;
  const ancestor = genesisHash && sender && client.ancestorWith(genesisHash);
  // An expired lane forgets its transactions.
  if (!ancestor || (lane && validUntil < ancestor.height)) return undefined;
  const next = await client.node
    .get(`restarts/${genesisHash}/accounts/${sender}`)
    .then((response) =>
      nextSequence(
        client.light.stateOf(ancestor.stateRoot, Object(response).records),
        slot,
        validUntil,
      ),
    )
    .catch(unproven);
  if (next !== undefined) return next > BigInt(sequence) ? 'used' : 'unused';
  if (lane) return undefined;
  // The sequence of lane 0 never decreases, so the current one is an upper bound.
  const bound = await provenState(client, `accounts/${sender}`)
    .then((head) => (head.isTrusted ? nextSequence(head.state, slot, head.height) : undefined))
    .catch(unproven);
  return bound !== undefined && bound <= BigInt(sequence) ? 'unused' : undefined;
}

/**
 * Decides as `ProvenOutcome.swift` does.
 * @type {(own: Transaction, receipt?: Receipt, slot?: Head & {next: bigint}) => FinalState | null}
 */
export function decideOutcome(own, receipt, slot) {
  if (receipt && isCopy(receipt.transaction, own)) return receipt.isOK ? 'succeeded' : 'failed';
  const isUnused =
    slot && slot.next <= BigInt(own.sequence) && (!own.lane || slot.height <= own.validUntil);
  if (!(receipt && rulesOut(receipt, own)) && !(isUnused && isExpired(own, slot))) return null;
  return receipt && sharesSlot(receipt.transaction, own) ? 'replaced' : 'expired';
}

/**
 * Replaces the node's claim that a transaction has ended with what proofs show.
 * @type {(client: Client, own: Transaction, claim: Outcome) => Promise<Outcome>}
 * @throws only if the node is unreachable or busy
 */
export async function checkedOutcome(client, own, claim) {
  const { hash = null } = claim;
  const receipt = hash ? await provenReceipt(client, hash).catch(unproven) : undefined;
  const isDecided = decideOutcome(own, receipt);
  const slot = isDecided ? undefined : await provenSlot(client, own).catch(unproven);
  if ([receipt, slot].some((each) => each && !each.isTrusted))
    return { state: 'unknown', hasLapsed: true };
  const state = decideOutcome(own, receipt, slot);
  if (state) {
    return {
      state,
      ...(state === 'expired' ? { hash: null } : { hash, receipt }),
      isVerified: true,
    };
  }
  if (claim.state === 'pending') return { state: 'pending' };
  const isUnused = slot && slot.next <= BigInt(own.sequence);
  const isRuledOut = claim.state === 'expired' || claim.state === 'replaced';
  if (isRuledOut && slot && !isExpired(own, slot) && (own.lane || isUnused)) {
    // A lane other than 0 can restart, which makes a replaced transaction valid again.
    return { state: 'pending' };
  }
  return { state: 'unknown' };
}

/**
 * The ID in a receipt's event that continues with `fields`. A contract could emit the same bytes,
 * so callers first check that the transaction's actions cannot call one. IDs are small, and the
 * zeros keep the end of another event from matching.
 * @type {(hex: string, tag: string, fields: string) => number | undefined}
 */
function eventID(hex, tag, fields) {
  const id = hex.match(`^(?:..)*?${tag}(.{8})0{8}${fields}`)?.[1];
  return id === undefined ? undefined : new Reader(fromHex(id)).u32();
}

/**
 * The motion or proposal that a successful transaction created with its only action.
 * @type {(transaction: Transaction, receipt: string) =>
 *   Promise<Pick<Receipt, 'motion' | 'proposal'>>}
 */
async function createdIDs({ sender, actions }, receipt) {
  const action = Object(actions.length === 1 && actions[0]);
  if (action.conditions)
    return { proposal: eventID(receipt, eventTags.proposalSubmitted, digits(sender)) };
  if (action.type !== 'openMotion') return {};
  const fields = digits(action.committee) + digits(sender) + (await wire.motionHash(action));
  return { motion: eventID(receipt, eventTags.motionOpened, fields) };
}

/**
 * Whether a receipt proves that the transaction `hash` cancelled an invitation. An expiry belongs
 * to no transaction, so nodes serve no proof of it.
 * @type {(client: Client, hash: string, funder: string, key: string) => Promise<boolean>}
 */
export async function isCancelledBy(client, hash, funder, key) {
  const receipt = await receiptOf(client, hash);
  if (!receipt?.isOK) return false;
  if (receipt.transaction.actions.some(({ type }) => type !== 'cancelInvitation')) return false;
  return eventID(receipt.hex, eventTags.invitationReturned, digits(funder) + key) !== undefined;
}
