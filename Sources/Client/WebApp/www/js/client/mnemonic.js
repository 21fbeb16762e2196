// A key as 24 words (BIP-39), and the tree of keys that grows from them (SLIP-10). The same words
// give the same account in `althing keys import`.

import { regroup } from './address.js';
import { concat, integer, keyFor, random, sha256, utf8 } from './bytes.js';
import { wordList } from './wordlist.js';

/** `m/44'/coin'/account'/0'/0'`, where the coin is "ALTH" in ASCII. */
const path = (account) => [44, 0x414c5448, account, 0, 0];

export const newWords = () => wordsFor(random(32));

/** One word for 11 bits of the secret and, behind it, the first bits of its hash. */
async function wordsFor(secret) {
  const bytes = [...secret, (await sha256(secret))[0]];
  return regroup(bytes, 8, 11).slice(0, (secret.length * 3) / 4).map((index) => wordList[index]);
}

/** `althing keys new` shows a number before each word. */
export const wordsIn = (text) => text.match(/\p{L}+/gu) ?? [];

/** @returns what is wrong with words that somebody typed; nothing if they belong together. */
export async function complaint(words) {
  if (words.length % 3 || words.length < 12 || words.length > 24) {
    return `Enter all 24 words of your recovery phrase. You entered ${words.length}.`;
  }
  const indices = words.map((word) => wordList.indexOf(word));
  const unknown = indices.indexOf(-1);
  if (unknown >= 0) {
    return `Word ${unknown + 1}, “${words[unknown]}”, is not in the word list. Check its spelling.`;
  }
  const secret = regroup(indices, 11, 8).slice(0, (words.length * 4) / 3);
  const isRight = (await wordsFor(Uint8Array.from(secret))).join() === words.join();
  return isRight ? null
    : 'This recovery phrase is invalid. Check each word and their order.';
}

/** @returns the 32 bytes from which Ed25519 makes the key of an account. */
export async function seedOf(words, account = 0) {
  const phrase = await keyFor('deriveBits', 'PBKDF2', utf8(words.join(' ')));
  const seed = await crypto.subtle.deriveBits(
    { name: 'PBKDF2', hash: 'SHA-512', salt: utf8('mnemonic'), iterations: 2048 }, phrase, 512);
  let node = await hmac(utf8('ed25519 seed'), new Uint8Array(seed));
  for (const index of path(account)) {
    const child = integer(index + 2 ** 31, 4).reverse();
    node = await hmac(node.slice(32), concat([0], node.slice(0, 32), child));
  }
  return node.slice(0, 32);
}

async function hmac(key, message) {
  const secret = await keyFor('sign', { name: 'HMAC', hash: 'SHA-512' }, key);
  return new Uint8Array(await crypto.subtle.sign('HMAC', secret, message));
}
