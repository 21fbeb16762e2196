// The keys of this browser. WebCrypto holds them so that no script can read them, not even this
// page's own: it can only ask for signatures.

import { addressOfKey, fromHex, keyFor, keyFrom, random, toHex, utf8 } from '../client/index.js';
import { storedKeys, transact } from './storage.js';

const rounds = 1_000_000;

/** Whether this browser knows Ed25519 and keeps keys; some do neither in private windows. */
export async function canKeepKeys() {
  try {
    // WebKit rejects an all-zero seed (WebKit bug 307095).
    await keyFrom(new Uint8Array(32).fill(1));
    await storedKeys();
    return true;
  } catch {
    return false;
  }
}

/** @returns {Promise<boolean>} whether the browser may delete the stored keys without asking */
export const mayEvictKeys = async () => !await navigator.storage?.persisted?.().catch(() => false);

export async function keepKey(name, seed) {
  const key = await keyFrom(seed);
  const id = toHex(await addressOfKey(key.publicKey));
  await renameKey({ id, ...key }, name);
  return id;
}

export const renameKey = (key, name) =>
  transact('keys', 'readwrite', (keys) => keys.put({ ...key, name }));
export const forgetKey = (id) => transact('keys', 'readwrite', (keys) => keys.delete(id));

async function lock(password, salt) {
  const secret = await keyFor('deriveKey', 'PBKDF2', utf8(password));
  return crypto.subtle.deriveKey(
    { name: 'PBKDF2', hash: 'SHA-512', salt, iterations: rounds }, secret,
    { name: 'AES-GCM', length: 256 }, false, ['encrypt', 'decrypt']);
}

/** @returns the text of a file that opens with the password alone. */
export async function sealed(name, seed, password) {
  const salt = random(16);
  const nonce = random(12);
  const box = await crypto.subtle.encrypt({ name: 'AES-GCM', iv: nonce },
    await lock(password, salt), seed);
  return JSON.stringify({
    althing: 'wallet', version: 1, name, salt: toHex(salt), nonce: toHex(nonce),
      box: toHex(new Uint8Array(box)),
  }, null, 1);
}

/**
 * @returns `{ name, seed }` from such a file.
 * @throws if it is another file, or the password is wrong.
 */
export async function unsealed(text, password) {
  const { althing, version, name, salt, nonce, box } = JSON.parse(text);
  if (althing !== 'wallet' || version !== 1) throw new TypeError('This is not a wallet backup.');
  const seed = await crypto.subtle.decrypt(
    { name: 'AES-GCM', iv: fromHex(nonce) }, await lock(password, fromHex(salt)), fromHex(box));
  return { name: String(name), seed: new Uint8Array(seed) };
}
