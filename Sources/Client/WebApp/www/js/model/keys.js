// The keys of this browser. WebCrypto holds them so that no script can read them, not even this
// page's own: it can only ask for signatures.

import { addressOfKey, fromHex, keyFor, keyFrom, phrases, random, toHex, utf8 }
  from '../client/index.js';
import { pageProblem } from './node.js';
import { storedKeys, transact } from './storage.js';

const rounds = 1_000_000;

/** Whether this browser knows Ed25519 and keeps keys; some do neither in private windows. */
export async function canKeepKeys() {
  try {
    await keyFrom(new Uint8Array(32).fill(1));
    await storedKeys();
    return true;
  } catch {
    return false;
  }
}

/**
 * Only WebKit, which every iOS browser uses, deletes the storage of a site that is not visited.
 * @returns {Promise<boolean>}
 */
export const mayEvictKeys = async () => navigator.vendor === 'Apple Computer, Inc.'
  && !await navigator.storage?.persisted?.().catch(() => false);

/**
 * WebKitGTK rejects a seed whose first byte is zero (WebKit pull request 72772).
 * @param {Uint8Array} seed
 */
const worksEverywhere = (seed) => seed[0] !== 0;

/** @returns {Uint8Array} */
export function newSeed() {
  const seed = random(32);
  return worksEverywhere(seed) ? seed : newSeed();
}

/** @returns {Promise<string[]>} */
export async function newPhrase() {
  const words = await phrases.newWords();
  return worksEverywhere(await phrases.seedOf(words)) ? words : newPhrase();
}

/** @param {Uint8Array} seed */
export const loadKey = (seed) => keyFrom(seed).catch((cause) => {
  throw Object.assign(pageProblem('browser', 'This browser cannot load this key.',
    'Use a current version of Chrome, Firefox or Safari.'), { cause });
});

/**
 * @param {string} name
 * @param {Uint8Array} seed
 * @param {{testChain?: string}} [marks] the genesis hash of the only chain that may use the key
 */
export async function keepKey(name, seed, marks) {
  const key = await loadKey(seed);
  const id = toHex(await addressOfKey(key.publicKey));
  await renameKey({ id, ...key, ...marks }, name);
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
