// Blocks, their certificates and their state proofs, as the manual's page "Proofs" specifies them.

import { addressText } from '../address.js';
import { Reader, concat, digest, fromHex, integer, isEqual, keyFor, toHex, utf8 }
  from '../bytes.js';

/** Why the page does not take something for true that a node shows. */
export class Refusal extends Error {}

export function refuseUnless(condition, reason) {
  if (!condition) throw new Refusal(reason);
}

/** Reads one value that is all of the bytes. */
export function decode(bytes, read, prefix = '') {
  const reader = new Reader(bytes, prefix);
  const value = read(reader);
  reader.end();
  return value;
}

export const hashOf = (tag, ...parts) => digest(tag, ...parts).then(toHex);

export function readHeader(reader) {
  const fixed = reader.raw(348);
  const rest = reader.blob();
  refuseUnless(rest.length <= 64, 'A header is too long.');
  const number = (at) => Number(new Reader(fixed.subarray(at)).u64());
  const hash = (at) => toHex(fixed.subarray(at, at + 32));
  return {
    bytes: concat(fixed, [rest.length], rest), genesisHash: hash(2), epoch: number(34),
    height: number(42), parentHash: hash(66), time: number(98), stateRoot: hash(140),
    receiptsRoot: hash(172), setHash: hash(204), nextSetHash: hash(236),
  };
}

export const hashOfHeader = ({ bytes }) => hashOf('alt.block.v1', bytes);

/** The validators of an epoch, by their seats. */
export const readSet = (reader) => reader.list(() =>
  ({ key: reader.raw(32), power: reader.u64() }));

export const hashOfSet = (validators) => hashOf('alt.set.v1', integer(validators.length, 2),
  ...validators.flatMap(({ key, power }) => [key, integer(power, 8)]));

/** What every signature of an epoch covers, so that none counts on another chain. */
export function instanceOf(chainID, { epoch, base, setHash }) {
  const name = utf8(chainID);
  return hashOf('alt.instance.v1', [name.length], name, integer(epoch, 8), fromHex(base),
    fromHex(setHash));
}

export function readFinalization(reader) {
  refuseUnless(reader.u8() === 0x13, 'The certificate is not a finalization.');
  const epoch = Number(reader.u64());
  const views = reader.raw(16);
  const blockHash = reader.raw(32);
  const bitmap = reader.blob();
  const signers = Array.from({ length: 8 * bitmap.length }, (_, seat) => seat)
    .filter((seat) => (bitmap[seat >> 3] >> (seat & 7)) & 1);
  return { epoch, views, blockHash, size: bitmap.length,
    votes: signers.map((seat) => ({ seat, signature: reader.raw(64) })) };
}

const isSigned = async (key, signature, bytes) =>
  crypto.subtle.verify('Ed25519', await keyFor('verify', 'Ed25519', key), signature, bytes);

const sum = (validators) => validators.reduce((total, { power }) => total + power, 0n);

/**
 * Checks that more than two thirds of the power of an epoch have signed a header.
 *
 * @returns how many did, and their power, of all.
 */
export async function signersOf(header, finalization, { epoch, instance, validators }) {
  const { votes, views, blockHash, size } = finalization;
  refuseUnless(finalization.epoch === header.epoch && epoch === header.epoch
    && toHex(blockHash) === await hashOfHeader(header), 'The signatures are for another block.');
  refuseUnless(size === Math.ceil(validators.length / 8)
    && votes.every(({ seat }) => seat < validators.length), 'A signer is not a validator.');
  const [power, totalPower] = [sum(votes.map(({ seat }) => validators[seat])), sum(validators)];
  refuseUnless(3n * power > 2n * totalPower, 'Too few validators signed the block.');
  const bytes = concat(utf8('alt.finalize.v1'), [0], fromHex(instance), views, blockHash);
  const valid = await Promise.all(votes.map(({ seat, signature }) =>
    isSigned(validators[seat].key, signature, bytes)));
  refuseUnless(valid.every(Boolean), 'A block signature is invalid.');
  return { signers: votes.length, seats: validators.length, power, totalPower };
}

const bit = (hash, at) => (hash[at >> 3] >> (7 - (at & 7))) & 1;

function commonBits(one, other) {
  let count = 0;
  while (count < 256 && bit(one, count) === bit(other, count)) count += 1;
  return count;
}

const readProof = (reader) => ({
  siblings: reader.list(() => reader.raw(32)),
  leaf: reader.optional(() => ({ key: reader.raw(32), value: reader.raw(32) })),
});

/**
 * Whether a state has a value at a key, or nothing there if the value is null. The direction at
 * each step comes from the key alone: a node that chose sides could prove anything.
 */
export async function holds(root, { key, value, proof }) {
  const { siblings, leaf } = decode(fromHex(proof), readProof);
  const place = await digest('alt.key.v1', fromHex(key));
  if (siblings.length > 256) return false;
  if (value != null) {
    const content = await digest('alt.value.v1', fromHex(value));
    if (!leaf || !isEqual(leaf.key, place) || !isEqual(leaf.value, content)) return false;
  } else if (leaf && (isEqual(leaf.key, place) || commonBits(leaf.key, place) < siblings.length)) {
    return false;
  }
  let hash = leaf ? await digest('alt.leaf.v1', leaf.key, leaf.value) : new Uint8Array(32);
  for (let depth = siblings.length - 1; depth >= 0; depth -= 1) {
    const pair = bit(place, depth) ? [siblings[depth], hash] : [hash, siblings[depth]];
    hash = await digest('alt.node.v1', ...pair);
  }
  return toHex(hash) === root;
}

/** The part of a state that a node proves. Each record is checked when somebody reads it. */
export class ProvenState {
  constructor(root, records, chain) {
    this.chain = chain;
    this.root = root;
    // Copies only the proof's fields, so that a node cannot preset `isRight`.
    this.records = new Map(records.map(({ key, value, proof }) => [key, { key, value, proof }]));
  }

  /** Keys that begin with some digits. Upper case would let a node list one record twice. */
  keys(prefix) {
    return [...this.records.keys()].filter((key) => key.startsWith(prefix) && !/[A-F]/.test(key));
  }

  /**
   * @returns the bytes at a key; null where there is nothing.
   * @throws if the node does not prove it.
   */
  async bytes(key) {
    const record = this.records.get(key);
    refuseUnless(record, 'The proof is incomplete.');
    record.isRight ??= await holds(this.root, record);
    refuseUnless(record.isRight, 'A proof does not match the block’s state root.');
    return record.value == null ? null : fromHex(record.value);
  }

  /**
   * @param {import('../codec.js').StateKey} key
   * @returns {Promise<any>} the decoded record; null if the state proves it absent
   */
  async get({ hex, type }) {
    const bytes = await this.bytes(hex);
    return bytes && decode(bytes, type.read, this.chain.prefix);
  }

  /** @param {string} hex */
  address(hex) { return addressText(fromHex(hex), this.chain.prefix); }

  /** An amount, which the state leaves out where it is 0. */
  async amount(key) { return BigInt(await this.get(key) ?? 0); }
}
