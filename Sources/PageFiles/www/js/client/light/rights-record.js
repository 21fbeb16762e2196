// The state record of an account's signers, guardians and scheduled key changes.

import { addressOfKey } from '../address.js';
import { digest, fromHex, toHex } from '../bytes.js';
import {
  address,
  both,
  bytes,
  decoded,
  encoded,
  list,
  optional,
  struct,
  u64,
  u8,
} from '../codec.js';
import { chain } from '../session.js';
import { authority, signers } from '../wire.js';

export const change = optional(struct({ ...authority, at: u64 }));
export const votes = list(struct({ guardian: address, signersHash: bytes, until: u64 }));
export const agreed = optional(struct({ signers, at: u64, stopped: u8 }));
const versioned = struct({ version: u64, isGuarded: u8 });
/** Absent until the account's first change under protocol version 3. */
const suffix = both(
  (/** @type {import('../bytes.js').Writer} */ writer, /** @type {object | null} */ value) =>
    value && versioned(writer, value),
  (/** @type {import('../bytes.js').Reader} */ reader) =>
    reader.rest ? versioned.read(reader) : null,
);
export const rights = struct({ ...authority, change, votes, agreed, suffix });

/**
 * The hash of a slate's current and scheduled signers; zero if it has only its first key.
 * @param {string} owner the address in hexadecimal
 * @param {Uint8Array | null} stored its rights record
 */
export async function slateHash(owner, stored) {
  const record = stored && decoded(rights, toHex(stored), chain.prefix);
  const sets = [record, record?.change, !record?.agreed?.stopped && record?.agreed]
    .filter(Boolean)
    .map((each) => each.signers);
  for (const { kind, publicKey } of sets.flatMap((set) => set.keys)) {
    if (kind === 'ed25519' && toHex(await addressOfKey(fromHex(publicKey))) === owner) continue;
    return digest(
      'alt.signers.v1',
      Uint8Array.from(sets.flatMap((set) => [...encoded(signers, set)])),
    );
  }
  return new Uint8Array(32);
}
