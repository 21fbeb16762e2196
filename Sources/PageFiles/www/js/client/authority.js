// Looks up the keys that can sign for an account.

import { addressOfKey, addressText } from './address.js';
import { fromHex, hasCrypto } from './bytes.js';
import { checkAccount } from './light/rights.js';
import { proven } from './light/seal.js';
import { chain } from './session.js';
import { signersOf } from './signers.js';

/** @typedef {{kind: string, publicKey: string}} Key */

/** The address derived from each Ed25519 key, because users know a key by that account's name. */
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
  proven(`accounts/${address}`, {}, checkAccount).then(learnKeys);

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

/** @param {{kind: string, key: string}} session */
export const keyOf = ({ kind, key }) => ({ kind, publicKey: key });
