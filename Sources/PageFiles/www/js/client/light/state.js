// What records of the state say after a final block, each by its proof in the state's tree.

import { digest, fromHex, isEqual, toHex } from '../bytes.js';
import { decode, refuseUnless } from './blocks.js';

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
  constructor(root, records) {
    this.root = root;
    // Copies only the proof's fields, so that a node cannot preset `isRight`.
    this.records = new Map(records.map(({ key, value, proof }) => [key, { key, value, proof }]));
  }

  /** Keys that begin with some digits. */
  keys(prefix) { return [...this.records.keys()].filter((key) => key.startsWith(prefix)); }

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

  async read(key, read) {
    const bytes = await this.bytes(key);
    return bytes && decode(bytes, read);
  }

  /** An amount, which the state leaves out where it is 0. */
  async amount(key) { return (await this.read(key, (reader) => reader.u64())) ?? 0n; }
}
