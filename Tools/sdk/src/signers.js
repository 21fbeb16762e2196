// Gives secrets and external signers one interface.

import {
  fromHex,
  isGenuine,
  keyFrom,
  phrases,
  signWithKey,
  toHex,
  withLowS,
} from './client/index.js';
import { AlthingError, ensure } from './errors.js';

/** @import * as SDK from './types.js' */

/**
 * @typedef {object} Key
 * @property {'ed25519' | 'p256'} kind
 * @property {string} publicKey
 * @property {(message: Uint8Array) => Promise<SDK.Signature>} sign
 */

const PUBLIC_KEYS = { ed25519: /^[\da-f]{64}$/, p256: /^0[23][\da-f]{64}$/ };

/** @type {(secret: string, index: number) => Promise<Uint8Array>} */
async function seedOf(secret, index) {
  if (/^[\da-f]{64}$/i.test(secret.trim())) {
    ensure(index === 0, 'index applies only to a recovery phrase.');
    return fromHex(secret.trim());
  }
  const words = await phrases.wordsIn(secret.toLowerCase());
  // The complaint quotes a word, which must not reach a log.
  ensure(
    !(await phrases.complaint(words)),
    'The secret must be a valid recovery phrase or a 64-digit hexadecimal seed.',
  );
  return phrases.seedOf(words, index);
}

/** @type {(signer: SDK.Signer) => Key} */
function keyOf(signer) {
  const { kind = 'ed25519', publicKey: given } = signer;
  ensure(Object.hasOwn(PUBLIC_KEYS, kind), 'The signer’s kind must be ed25519 or p256.');
  const publicKey = given instanceof Uint8Array ? toHex(given) : `${given}`.toLowerCase();
  ensure(
    PUBLIC_KEYS[kind].test(publicKey),
    'The signer’s publicKey must be 32 bytes for Ed25519, or a compressed point for P-256.',
  );
  /** @param {Uint8Array} message */
  async function signatureOf(message) {
    const result = await signer.sign(message.slice());
    const bytes = typeof result === 'string' ? fromHex(result) : new Uint8Array(result);
    if (kind === 'ed25519' || bytes.length !== 64) return toHex(bytes);
    return withLowS(bytes.slice(0, 32), bytes.slice(32));
  }
  return {
    kind,
    publicKey,
    async sign(message) {
      const signature = await signatureOf(message).catch((cause) => {
        throw new AlthingError('signer.failed', 'The signer failed or declined.', { cause });
      });
      ensure(
        await isGenuine({ kind, publicKey, signature }, message),
        'The signer’s signature does not match its public key. It must return 64 raw bytes.',
        'signer.failed',
      );
      return { kind, publicKey, signature };
    },
  };
}

/** @type {(source: string | SDK.Signer, index: number) => Promise<Key>} */
export async function openKey(source, index) {
  if (typeof source === 'string') {
    const key = await keyFrom(await seedOf(source, index));
    return keyOf({ publicKey: key.publicKey, sign: (message) => signWithKey(key, message) });
  }
  ensure(
    typeof source?.sign === 'function',
    'Pass a recovery phrase, a hexadecimal seed, or a signer with publicKey and sign.',
  );
  ensure(index === 0, 'index applies only to a recovery phrase.');
  return keyOf(source);
}
