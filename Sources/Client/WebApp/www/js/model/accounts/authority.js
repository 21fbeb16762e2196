// Looks up the keys that can sign for an account.

import {
  about,
  addressOfKey,
  addressText,
  alone,
  among,
  checkAccount,
  digest,
  encoded,
  fromHex,
  hasCrypto,
  isSameSet,
  keyOf,
  keysOf,
  resultOf,
  signers,
  signersOf,
  toHex,
  utf8,
  weightOf,
} from '../../client/index.js';
import { isProven, proven } from '../light/seal.js';
import { client, get, list } from '../node.js';
import { accounts, chain, keyring } from '../session.js';
import { readRecord, updateRecord } from '../storage.js';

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

/**
 * Awaits the verdict, because callers copy keys out of the result.
 * @param {string} address
 */
export const rightsOf = (address) =>
  proven(`accounts/${address}`, {}, about(address, checkAccount), { awaitsVerdict: true }).then(
    learnKeys,
  );

/**
 * An account's signers. The names of this browser's keys are known afterwards.
 * @param {Fields} account
 */
export const ownersOf = async (account) => keysOf(account, await learnKeys(keyring));

/**
 * The account whose address derives from an Ed25519 key. No other account may name the key,
 * because anybody can list a key as a signer without its holder's consent.
 * @param {Key} key
 * @throws unless the node proves the account's signers
 */
export async function originalAccount(key) {
  const address = addressText(await addressOfKey(fromHex(key.publicKey)), chain.prefix);
  // `proven` would mark the whole screen as verified.
  const response = await get(`accounts/${address}`, { proof: 1 }, { isOptional: true });
  const { header } = await client.light.blockOf(response.proof);
  const state = client.light.stateOf(header.stateRoot, response.proof.records);
  const account = await resultOf(about(address, checkAccount), response, state, header);
  const signers = signersOf(account.authority);
  const weight = account.authority.type === 'unknown' ? 1 : weightOf(signers, [key]);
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

/**
 * Whether a wallet of this browser has lost its account to other keys, as after a recovery.
 * @param {Fields} account
 */
export const lacksOwnKey = ({ address, authority, sessions = [] }) =>
  accounts.some((own) => own.address === address && own.publicKey) &&
  authority.type !== 'unknown' &&
  ![...signersOf(authority).keys, ...sessions.map(keyOf)].some((key) => among(keyring, key));

/**
 * Needs a proof, because the user is told to distrust the wallet, and Home drops its tasks.
 * @param {Fields} account from `rightsOf`
 */
export const isKeyReplaced = (account) => isProven(account) && lacksOwnKey(account);

/**
 * What a guardian's vote names.
 * @param {Fields} set
 */
export const hashOf = async (set) => toHex(await digest('alt.signers.v1', encoded(signers, set)));

/**
 * 24 digits to compare by phone: finding other keys with the same code takes about 2^80 attempts.
 * Words could be mistaken for a recovery phrase, which nobody should read out.
 * It covers the account, or a link about a thief's own account would show the owner the same code.
 * @type {(account: string, set: Fields) => Promise<string>}
 */
export async function checkCode(account, set) {
  const hash = await digest('alt.checkcode.v1', utf8(account), encoded(signers, set));
  const digits = String(BigInt(`0x${toHex(hash)}`)).slice(-24);
  return digits.replace(/\d{4}\B/g, '$& ');
}

/**
 * The lost account for which a wallet has created a recovery link.
 * @type {(wallet: string) => string | undefined}
 */
export const requestedRecovery = (wallet) => readRecord('recoveries')?.[wallet];

/** @type {(wallet: string, account?: string) => Promise<void>} no account removes the request */
export const requestRecovery = (wallet, account) =>
  updateRecord('recoveries', (all) => ({ ...all, [wallet]: account }));

const KEY_HISTORY_MAX = 100;
const KEY_CHANGES = /^(accountCreated|authority(Planned|Changed)|recoveryAgreed)$/;

/**
 * Whether an account has or had this key as a signer or session key. A thief may have such a key,
 * so nobody must vouch for it. The past comes from the node's history, which is unverified.
 * @type {(account: Fields, publicKey: string) => Promise<boolean | null>} null if that history
 *   is cut short, which a thief can cause with many key changes
 */
export async function isUsedKey({ address, authority, sessions, recovery }, publicKey) {
  /** @param {unknown} value */
  const namesKey = (value) => JSON.stringify(value ?? null).includes(publicKey);
  await learnKeys({ publicKey });
  if (homes.get(publicKey) === address || namesKey([authority, sessions])) return true;
  // The history also names the key of the recovery that is under way.
  if (namesKey(recovery?.authority)) return false;
  /** @type {{tx?: string, events: Fields[]}[]} */
  const history = await list(`accounts/${address}/history`, { kind: 'keys' }, KEY_HISTORY_MAX);
  if (namesKey(history.map(({ events }) => events))) return true;
  // Only the transaction of a key change names its keys. A pruning node may have dropped it.
  const changes = history
    .filter(
      ({ tx, events }) =>
        tx && events.some(({ type, account }) => account === address && KEY_CHANGES.test(type)),
    )
    .map(({ tx }) =>
      get(`txs/${tx}`).catch((problem) => {
        if (problem.status !== 404) throw problem;
      }),
    );
  const transactions = await Promise.all(changes);
  if (namesKey(transactions.map((each) => each?.actions))) return true;
  return history.length < KEY_HISTORY_MAX && transactions.every(Boolean) ? false : null;
}

/**
 * @typedef {object} RecoveryProgress
 * @property {'asking' | 'agreed' | 'stopped' | 'done'} stage
 * @property {string[]} approvals the guardians whose votes for this key are waiting for others
 * @property {number} [needed] absent if the account has no guardians
 * @property {boolean} [hasRival] whether the guardians have agreed on other keys
 * @property {number} [atMs] when an agreed recovery takes effect
 */

/** @type {(account: Fields, publicKey: string) => Promise<RecoveryProgress>} */
export async function recoveryProgress({ authority, guardians, recovery }, publicKey) {
  const wanted = alone({ kind: 'ed25519', publicKey });
  const hash = await hashOf(wanted);
  const approvals = [...(recovery?.votes ?? [])]
    .filter(({ signersHash }) => signersHash === hash)
    .map(({ guardian }) => guardian);
  if (isSameSet(signersOf(authority), wanted)) return { stage: 'done', approvals: [] };
  const isAgreed = recovery?.authority && isSameSet(signersOf(recovery.authority), wanted);
  const stage = isAgreed ? (recovery.stopped ? 'stopped' : 'agreed') : 'asking';
  const hasRival = Boolean(recovery?.authority) && !isAgreed && !recovery.stopped;
  return { stage, approvals, hasRival, needed: guardians?.needed, atMs: recovery?.atMs };
}
