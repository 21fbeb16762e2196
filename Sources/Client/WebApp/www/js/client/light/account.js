// Derives an account from its proven records: balances, keys, guardians and session keys.

import { idOf } from '../accounts/signers.js';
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
  u16,
  u64,
  u8,
} from '../codec.js';
import { signers } from '../definitions.js';
import { fieldsOf } from '../wire.js';
import { holdings } from './answers.js';
import { dated, digits, distinct, readAll, record, stalledMs, unverified } from './result.js';

/** @import {Fields, Read} from './result.js' */

// MARK: Records

const [authority, session, roster] = ['setAuthority', 'grantSession', 'setMembers'].map(fieldsOf);
const change = optional(struct({ ...authority, at: u64 }));
const votes = list(struct({ guardian: address, signersHash: bytes, until: u64 }));
const agreed = optional(struct({ signers, at: u64, stopped: u8 }));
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
 * @param {string} prefix
 */
export async function slateHash(owner, stored, prefix) {
  const record = stored && decoded(rights, toHex(stored), prefix);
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
  if (!record) return !isEqual(recorded, await slateHash(owner, stored, state.chain.prefix));
  const { members, threshold } = decoded(committeeRecord, toHex(record), state.chain.prefix);
  const current = { members: [...members].map(({ account }) => account), threshold };
  return !isEqual(recorded, await digest('alt.signers.v1', encoded(struct(roster), current)));
}

// MARK: Accounts

/** By number. The API has no name for the deposit account. */
const MODULES = `0 treasury bondedPool depositEscrow slashEscrow feeCollector stream contract 8
  invitation committee`.split(/\s+/);

const accountRecord = struct({
  sequence: u64,
  authority: oneOf({
    key: [[0], { publicKey: bytes }],
    module: [[2], { id: u16 }],
    rights: [[3], {}],
  }),
});
const sessionRecord = struct({ ...session, day: u64, spent: session.daily });

/** @param {Fields} signers */
function authorityOf({ keys, threshold }) {
  const [{ kind, publicKey, weight }] = keys;
  const isPlain = keys.length === 1 && kind === 'ed25519' && weight === 1 && threshold === 1;
  return isPlain ? { type: 'key', publicKey } : { type: 'threshold', keys, threshold };
}

/** @type {(owner: string, stored: Fields | undefined, said: Fields) => Promise<Fields>} */
async function plainAuthority(owner, stored, said) {
  if (stored?.type === 'module')
    return { type: 'module', module: MODULES[stored.id] ?? `${stored.id}` };
  if (stored) return stored;
  // Without a record, the account belongs to the key that it is the hash of.
  const first = fromHex(said.publicKey ?? '');
  const isOwn = toHex(await addressOfKey(first)) === owner;
  return isOwn ? { type: 'key', publicKey: toHex(first) } : { type: 'unknown' };
}

/** @type {(stored: Fields, stalled: number, time: number) => Fields} */
function custody(
  { guardians = null, change = null, agreed = null, votes = [], suffix },
  stalled,
  time,
) {
  /** @param {Fields | null} plan */
  const scheduled = (plan) => ({
    authority: plan && authorityOf(plan.signers),
    ...dated('at', plan && plan.at + stalled),
  });
  const valid = [...votes]
    .filter(({ until }) => until + stalled > time)
    .map((vote) => ({ ...vote, ...dated('until', vote.until + stalled) }));
  const recovery = { ...scheduled(agreed), stopped: Boolean(agreed?.stopped), votes: valid };
  return {
    guardians,
    change: change && { ...scheduled(change), guardians: change.guardians },
    recovery: agreed || valid.length > 0 ? recovery : null,
    rightsVersion: suffix?.version || undefined,
  };
}

/** @type {(stored: Fields, time: number) => Fields} */
function sessionOf({ key, may, untilMs, lane, daily, day, spent }, time) {
  /** @type {Fields[]} */
  const today = day === Math.floor(time / 86_400_000) ? spent : [];
  const limits = [...daily].map(({ asset, amount }) => {
    const left = BigInt(amount) - BigInt(today.find((sum) => sum.asset === asset)?.amount ?? 0);
    return { asset, amount: BigInt(amount), left: left > 0n ? left : 0n };
  });
  return {
    key: key.publicKey,
    kind: key.kind,
    may,
    lane,
    daily: limits,
    ...dated('until', untilMs),
  };
}

/** @type {Read} */
export async function checkAccount(response, state, { time }) {
  const owner = digits(response.address);
  const { sequence = 0, authority } = (await record(state, `010000${owner}`, accountRecord)) ?? {};
  const stored = authority?.type === 'rights' ? await record(state, `010003${owner}`, rights) : {};
  const sessions = await readAll(response.sessions ?? [], ({ kind, key }) =>
    record(state, `010004${owner}${idOf({ kind, publicKey: key })}`, sessionRecord),
  );
  return {
    ...(await holdings(response, state)),
    sequence: BigInt(sequence),
    authority: stored.signers
      ? authorityOf(stored.signers)
      : await plainAuthority(owner, authority, response.authority),
    ...custody(stored, await stalledMs(state), time),
    sessions: distinct(
      sessions.filter(Boolean).map((each) => sessionOf(each, time)),
      'kind',
      'key',
    ),
    ...unverified('exists bonded pendingSequence lanes'),
  };
}
