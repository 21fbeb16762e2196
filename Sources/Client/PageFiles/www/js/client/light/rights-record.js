// The state records of who acts for an account: its keys and guardians, or a committee's members.

import { roster } from '../transactions/actions.js';
import { addressOfKey } from '../address.js';
import { digest, fromHex, isEqual, toHex } from '../bytes.js';
import {
  address,
  both,
  bytes,
  choice,
  decoded,
  encoded,
  list,
  oneOf,
  optional,
  struct,
  text,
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

export const flag = choice(false, true);
const track = choice(
  'text',
  'fast',
  'spend-S',
  'spend-M',
  'spend-L',
  'param',
  'people',
  'protocol',
  'constitution',
);
export const committeeRecord = struct({
  name: text,
  control: oneOf({
    selfGoverned: [[0], { creator: address, deposit: u64 }],
    elected: [[1], { tracks: list(track) }],
  }),
  members: list(struct({ account: address, active: flag })),
  threshold: u8,
  termEnd: optional(u64),
  queue: list(struct({ motion: u64, author: u8 })),
  executed: list(u64),
  discarded: list(u64),
});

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

/**
 * @param {string} owner the address in hexadecimal
 * @param {Uint8Array} recorded the slate's hash at submission
 * @param {import('./blocks.js').ProvenState} state
 */
export async function hasSlateChanged(owner, recorded, state) {
  const stored = await state.bytes(`010003${owner}`);
  // Only a committee has a hash without rights.
  const record = !stored && recorded.some(Boolean) && (await state.bytes(`050080${owner}`));
  if (!record) return !isEqual(recorded, await slateHash(owner, stored));
  const { members, threshold } = decoded(committeeRecord, toHex(record), chain.prefix);
  const current = { members: [...members].map(({ account }) => account), threshold };
  return !isEqual(recorded, await digest('alt.signers.v1', encoded(struct(roster), current)));
}
