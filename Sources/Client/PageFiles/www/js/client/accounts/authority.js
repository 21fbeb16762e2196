// Looks up the keys that can sign for an account, and verifies them against its state records.

import { addressBytes, addressOfKey, addressText } from '../address.js';
import { digest, fromHex, hasCrypto, toHex } from '../bytes.js';
import { bytes, decoded, encoded, oneOf, optional, struct, u16, u64 } from '../codec.js';
import { Lie, about, account as balances } from '../light/answers.js';
import { ProvenState } from '../light/blocks.js';
import { agreed, change, rights, votes } from '../light/rights-record.js';
import { blockOf, proven } from '../light/seal.js';
import { get } from '../node.js';
import { chain, whoText } from '../session.js';
import { authority, session, signers } from '../wire.js';
import { idOf, signersOf, weightOf } from './signers.js';

/** @typedef {{kind: string, publicKey: string}} Key */
/** @typedef {Record<string, any>} Fields */

/** The address derived from each Ed25519 key. */
export const homes = new Map();

/**
 * Adds every Ed25519 key in `value` to `homes`.
 * @template T
 * @param {T} value
 */
export async function learnKeys(value) {
  for (const [, hex] of hasCrypto ? JSON.stringify(value).matchAll(/key":"(\w{64})"/gi) : []) {
    homes.set(hex, addressText(await addressOfKey(fromHex(hex)), chain.prefix));
  }
  return value;
}

/** @param {string} address */
export const rightsOf = (address) =>
  proven(`accounts/${address}`, {}, about(address, checkAccount)).then(learnKeys);

/**
 * @param {Record<string, any>} account
 * @param {Key[]} known searched if the account has never signed, so the chain lacks its key
 */
export async function keysOf({ address, authority }, known) {
  await learnKeys(known);
  return signersOf(
    authority.type !== 'unknown'
      ? authority
      : (known.find(({ publicKey }) => homes.get(publicKey) === address) ?? {}),
  );
}

/**
 * The account whose address derives from an Ed25519 key. No other account may name the key,
 * because anybody can list a key as a signer without its holder's consent.
 * @param {Key} key
 * @throws unless the node proves the account's signers
 */
export async function originalAccount(key) {
  const address = addressText(await addressOfKey(fromHex(key.publicKey)), chain.prefix);
  // `proven` would mark the whole screen as verified.
  const account = await get(`accounts/${address}`, { proof: 1 }, { isOptional: true });
  const { header } = await blockOf(account.proof);
  const state = new ProvenState(header.stateRoot, account.proof.records);
  await checkAccount({ ...account, address }, state, header);
  const signers = signersOf(account.authority);
  // The proof covers the signers, but not `authority.type`.
  const hasNeverSigned = signers.keys.length === 1 && !signers.keys[0].publicKey;
  const weight = hasNeverSigned ? 1 : weightOf(signers, [key]);
  return {
    address,
    exists: account.exists,
    isSigner: weight > 0,
    isControlled: weight >= signers.threshold,
  };
}

/**
 * The multisigs that still accept a key which this account has replaced.
 * @param {Record<string, any>} account
 * @returns {Promise<{address: string, keys: string[]}[] | null>} null if the node cannot tell
 */
export async function formerKeyUses({ address, authority }) {
  const isOriginal = authority.type === 'unknown' || homes.get(authority.publicKey) === address;
  if (authority.module || isOriginal) return [];
  const page = get(`accounts/${address}/former-keys`, {}, { isOptional: true });
  return page.then(
    ({ items }) => items,
    () => null,
  );
}

/** @param {{kind: string, key: string}} session */
export const keyOf = ({ kind, key }) => ({ kind, publicKey: key });

const accountRecord = struct({
  sequence: u64,
  authority: oneOf({
    key: [[0], { publicKey: bytes }],
    module: [[2], { id: u16 }],
    rights: [[3], {}],
  }),
});
const granted = struct(session);
const used = struct({ ...session, day: u64, spent: session.daily });

/**
 * What a guardian's vote names.
 * @param {Fields} set
 */
export const hashOf = async (set) => toHex(await digest('alt.signers.v1', encoded(signers, set)));

/** @type {(answer: any, state: ProvenState, header: {time: number}) => Promise<void>} */
export async function checkAccount(answer, state, { time }) {
  await balances(answer, state);
  const owner = toHex(addressBytes(answer.address));
  /** @type {(key: string, type: object) => Promise<any>} */
  const read = async (key, type) => {
    const record = await state.bytes(key);
    return record && decoded(type, toHex(record), chain.prefix);
  };
  /** @type {(what: string, type: object, said: unknown, signed: unknown) => void} */
  const same = (what, type, said, signed) => {
    if (`${encoded(type, said)}` === `${encoded(type, signed)}`) return;
    throw new Lie(`${whoText(answer.address)} has`, `the ${what} shown here`, 'a different value');
  };
  const own = (await read(`010000${owner}`, accountRecord))?.authority;
  /** @type {Fields & {votes?: Fields[]}} */
  const record = own?.type === 'rights' ? await read(`010003${owner}`, rights) : {};
  const { publicKey = '' } = answer.authority;
  // Without a record the account belongs to the key that it is the hash of.
  const first = toHex(await addressOfKey(fromHex(publicKey))) === owner ? { publicKey } : {};
  same('keys', signers, signersOf(answer.authority), record.signers ?? signersOf(own ?? first));
  same('guardians', authority.guardians, answer.guardians, record.guardians);
  same('rights version', u64, answer.rightsVersion ?? 0, record.suffix?.version ?? 0);

  /** @type {{recovery?: {votes: Fields[]}, sessions?: Fields[]}} */
  const { recovery, sessions = [] } = answer;
  // The chain's clock stands still while the chain does.
  const stood = Number(await state.amount('000003'));
  /** @param {Fields | undefined} each */
  const due = (each) =>
    each?.authority && { ...each, signers: signersOf(each.authority), at: each.atMs - stood };
  same('change', change, due(answer.change), record.change);
  same('recovery', agreed, due(recovery), record.agreed);
  same(
    'votes',
    votes,
    recovery?.votes.map((each) => ({ ...each, until: each.untilMs - stood })) ?? [],
    record.votes?.filter(({ until }) => until > time - stood) ?? [],
  );
  for (const each of sessions) {
    const key = { kind: each.kind, publicKey: each.key };
    const signed = await read(`010004${owner}${idOf(key)}`, used);
    same('session key', optional(granted), { ...each, key }, signed);
    /** @type {Fields[]} */
    const spent = signed.day === Math.floor(time / 86_400_000) ? signed.spent : [];
    for (const { asset, amount, left } of each.daily) {
      const rest = BigInt(amount) - BigInt(spent.find((sum) => sum.asset === asset)?.amount ?? 0);
      same('remaining daily limit', u64, left, rest > 0n ? rest : 0);
    }
  }
}
