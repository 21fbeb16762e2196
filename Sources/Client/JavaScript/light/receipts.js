// Proves what became of a transaction, as "Receipts" in Proofs.md specifies. Its actions may be
// signed again under another sequence only if a proof shows that it had no effect and never will.

import { Reader, digest, fromHex, integer, isEqual, toHex } from '../bytes.js';
import { encoded, list, struct, u16, u64 } from '../codec.js';
import { Problem, get } from '../node.js';
import { ancestorWith, chain } from '../session.js';
import * as wire from '../wire.js';
import { ProvenState, hashOf, refuseUnless } from './blocks.js';
import { digits, record } from './result.js';
import { blockOf, finalBlock } from './seal.js';

/** @typedef {Record<string, any>} Fields */
/**
 * @typedef {object} Receipt
 * @property {Fields} transaction
 * @property {boolean} isOK
 * @property {number} height
 * @property {string} [fee] of a successful transaction
 * @property {string} hex its canonical encoding, which includes its events
 */
/**
 * `hash` and `receipt` are those of the transaction, of a copy, or of its replacement.
 * @typedef {object} ProvenOutcome
 * @property {'succeeded' | 'failed' | 'replaced' | 'expired'} state
 * @property {string | null} hash
 * @property {Receipt} [receipt]
 */

const NODE = 'alt.rcroot.v1';
/** The tags of events, in hexadecimal. Each continues with an ID. */
const [MOTION_OPENED, INVITATION_RETURNED, PROPOSAL_SUBMITTED] = ['3402', '3304', '2000'];

const receiptCosts = struct({ gasUsed: u64, fee: u64 });
const laneTable = struct({
  dueAfter: u64,
  lanes: list(struct({ lane: u16, next: u64, validUntil: u64 })),
});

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

/** @param {Fields} known the light client's state */
export const isTrusted = ({ kind, isForgeable }) => kind === 'dev' || !isForgeable;

/** @param {Fields} block */
function trustedHeader({ header, known }) {
  refuseUnless(isTrusted(known), 'The trusting period has expired.');
  return header;
}

/**
 * Turns a missing or invalid proof into no result. A node that is unreachable or busy may still
 * have a proof, so those errors pass.
 * @type {(error: unknown) => undefined}
 */
function unproven(error) {
  const { status } = Object(error);
  if (error instanceof Problem && (!status || status === 429 || status >= 500)) throw error;
}

/** @type {(hash: string) => Promise<Receipt>} */
async function provenReceipt(hash) {
  const response = await get(`txs/${encodeURIComponent(hash)}/proof`);
  const header = trustedHeader(await finalBlock(response.proof));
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
  return { transaction, isOK, height: header.height, fee, hex };
}

/** @type {(one: Fields, other: Fields) => boolean} */
const isCopy = (one, other) =>
  isEqual(encoded(wire.transaction, one), encoded(wire.transaction, other));

/** @type {(one: Fields, other: Fields) => boolean} */
const sharesSlot = (one, other) =>
  ['sender', 'lane', 'sequence'].every((name) => `${one[name]}` === `${other[name]}`);

/** @type {(receipt: Receipt, own: Fields) => boolean} */
export function rulesOut({ transaction: other, isOK, height }, own) {
  if (isCopy(other, own)) return !isOK;
  if (!sharesSlot(other, own)) return false;
  // Other lanes restart at 0, so `own` could execute before or after a restart.
  const lastHeight = BigInt(own.validUntil);
  return own.lane === 0 || (height <= lastHeight && lastHeight <= BigInt(other.validUntil));
}

/** @type {(sender: string, at?: number | string) => Promise<Fields>} */
async function provenAccount(sender, at) {
  const { proof } = await get(`accounts/${sender}`, { proof: 1, at });
  const header = trustedHeader(await (at === undefined ? blockOf : finalBlock)(proof));
  return { ...header, state: new ProvenState(header.stateRoot, proof.records) };
}

/**
 * A lane other than 0 lasts at least as long as its transactions are valid. One that ends before
 * `height`, the transaction's `validUntil`, is an earlier use of the same lane number.
 * @type {(state: ProvenState, slot: Fields, height: number) => Promise<bigint>}
 */
async function nextSequence(state, { sender, lane }, height) {
  if (!lane) {
    const account = await state.bytes(`010000${digits(sender)}`);
    return account ? new Reader(account).u64() : 0n;
  }
  /** @type {{lanes: Fields[]}} */
  const { lanes } = (await record(state, `010001${digits(sender)}`, laneTable)) ?? { lanes: [] };
  return BigInt(lanes.find((each) => each.lane === lane && each.validUntil >= height)?.next ?? 0);
}

/** @param {Fields} transaction */
async function hasExpiredUnused({ sender, lane, sequence, validUntil, expiresAtMs }) {
  const head = await provenAccount(sender);
  // A lane other than 0 remembers a transaction only until its `validUntil`.
  const { state, height, time } =
    lane && head.height > validUntil ? await provenAccount(sender, validUntil) : head;
  if (height < validUntil && time < (expiresAtMs ?? Infinity)) return false;
  const next = await nextSequence(state, { sender, lane }, validUntil);
  return (!lane || height <= validUntil) && next <= BigInt(sequence);
}

/**
 * Proves whether the blocks that a restart kept have used a transaction's sequence. If they have
 * not, the transaction had no effect, and its signatures are no longer valid.
 * @param {string | undefined} genesisHash of the ancestor that it was signed for
 * @param {Fields} slot its sender, lane, sequence and `validUntil`
 * @returns {Promise<'used' | 'unused' | undefined>} undefined without a proof
 * @throws only if the node is unreachable or busy
 */
export async function sequenceAtRestart(genesisHash, slot) {
  const { sender, lane, sequence, validUntil } = slot;
  const ancestor = genesisHash && sender && ancestorWith(genesisHash);
  // An expired lane forgets its transactions.
  if (!ancestor || (lane && validUntil < ancestor.height)) return undefined;
  const next = await get(`restarts/${genesisHash}/accounts/${sender}`)
    .then(({ records }) =>
      nextSequence(new ProvenState(ancestor.stateRoot, records), slot, validUntil),
    )
    .catch(unproven);
  if (next !== undefined) return next > BigInt(sequence) ? 'used' : 'unused';
  if (lane) return undefined;
  // The sequence of lane 0 never decreases, so the current one is an upper bound.
  const bound = await provenAccount(sender)
    .then(({ state, height }) => nextSequence(state, slot, height))
    .catch(unproven);
  return bound !== undefined && bound <= BigInt(sequence) ? 'unused' : undefined;
}

/**
 * @param {Fields} transaction
 * @param {string | null} [hash] of the transaction that used its sequence, according to the node
 * @returns {Promise<ProvenOutcome | null>} null without a proof
 * @throws only if the node is unreachable or busy
 */
export async function provenOutcome(transaction, hash = null) {
  const receipt = hash ? await provenReceipt(hash).catch(unproven) : undefined;
  if (receipt && isCopy(receipt.transaction, transaction))
    return { state: receipt.isOK ? 'succeeded' : 'failed', hash, receipt };
  const isRuledOut =
    (receipt && rulesOut(receipt, transaction)) ||
    (await hasExpiredUnused(transaction).catch(unproven));
  if (!isRuledOut) return null;
  return receipt && sharesSlot(receipt.transaction, transaction)
    ? { state: 'replaced', hash, receipt }
    : { state: 'expired', hash: null };
}

/**
 * The ID in a receipt's event that continues with `fields`. A contract could emit the same bytes,
 * so callers first check that the transaction's actions cannot call one.
 * @type {(receipt: Receipt, tag: string, fields: string) => number | undefined}
 */
function eventID({ hex }, tag, fields) {
  const id = hex.match(`^(?:..)*?${tag}(.{16})${fields}`)?.[1];
  return id === undefined ? undefined : Number(new Reader(fromHex(id)).u64());
}

/**
 * The motion that a successful transaction opened with its only action.
 * @param {Receipt} receipt
 */
export async function motionOpenedBy(receipt) {
  const { sender, actions } = receipt.transaction;
  const [action] = actions;
  if (actions.length !== 1 || action.type !== 'openMotion') return undefined;
  const fields = digits(action.committee) + digits(sender) + (await wire.motionHash(action));
  return eventID(receipt, MOTION_OPENED, fields);
}

/**
 * Whether a transaction whose only action is a proposal or a motion created the one with `id`.
 * @type {(receipt: Receipt, id: number) => Promise<boolean>}
 */
export async function hasCreated(receipt, id) {
  const { sender, actions } = receipt.transaction;
  if (actions[0].type === 'openMotion') return id === (await motionOpenedBy(receipt));
  return receipt.hex.includes(PROPOSAL_SUBMITTED + toHex(integer(id, 8)) + digits(sender));
}

/**
 * Replaces a node's result with what its receipt proves. The events stay unverified, as do the
 * reason and fee of a failure. Never throws: an error would invite a second payment.
 * @type {(transaction: Fields, result: Fields) => Promise<any>}
 */
export async function provenResult(transaction, result) {
  const receipt = await provenReceipt(result.hash).catch(() => undefined);
  if (!receipt || !isCopy(receipt.transaction, transaction))
    return { ...result, isVerified: false, provenMotion: undefined };
  const { isOK, height, fee = result.fee } = receipt;
  const provenMotion = await motionOpenedBy(receipt);
  return { ...result, status: isOK ? 'ok' : 'failed', height, fee, isVerified: true, provenMotion };
}

/**
 * Whether a receipt proves that the transaction `hash` cancelled an invitation. An expiry belongs
 * to no transaction, so nodes serve no proof of it.
 * @type {(hash: string, funder: string, key: string) => Promise<boolean>}
 */
export async function isCancelledBy(hash, funder, key) {
  const receipt = await provenReceipt(hash).catch(unproven);
  /** @type {Fields[]} */
  const actions = receipt?.transaction.actions ?? [];
  if (!receipt?.isOK || actions.some(({ type }) => type !== 'cancelInvitation')) return false;
  return eventID(receipt, INVITATION_RETURNED, digits(funder) + key) !== undefined;
}
