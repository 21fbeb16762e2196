// Gives secrets and external signers one interface.

import { AlthingError, ensure } from './errors.js';

/** @import * as SDK from './types.js' */
/** @import {Layer} from './layer.js' */

/**
 * @typedef {object} Key
 * @property {'ed25519' | 'p256'} kind
 * @property {string} publicKey
 * @property {(message: Uint8Array) => Promise<SDK.Signature>} sign
 */

const PUBLIC_KEYS = { ed25519: /^[\da-f]{64}$/, p256: /^0[23][\da-f]{64}$/ };

/** @type {(layer: Layer, secret: string, index: number) => Promise<Uint8Array>} */
async function seedOf(layer, secret, index) {
  if (/^[\da-f]{64}$/i.test(secret.trim())) {
    ensure(index === 0, 'index applies only to a recovery phrase.');
    return layer.fromHex(secret.trim());
  }
  const words = layer.wordsIn(secret.toLowerCase());
  // The complaint quotes a word, which must not reach a log.
  ensure(
    !(await layer.complaint(words)),
    'The secret must be a valid recovery phrase or a 64-digit hexadecimal seed.',
  );
  return layer.seedOf(words, index);
}

/** @type {(layer: Layer, signer: SDK.Signer) => Key} */
function keyOf(layer, signer) {
  const { kind = 'ed25519', publicKey: given } = signer;
  ensure(Object.hasOwn(PUBLIC_KEYS, kind), 'The signer’s kind must be ed25519 or p256.');
  const publicKey = given instanceof Uint8Array ? layer.toHex(given) : `${given}`.toLowerCase();
  ensure(
    PUBLIC_KEYS[kind].test(publicKey),
    'The signer’s publicKey must be 32 bytes for Ed25519, or a compressed point for P-256.',
  );
  /** @param {Uint8Array} message */
  async function signatureOf(message) {
    const result = await signer.sign(message.slice());
    const bytes = typeof result === 'string' ? layer.fromHex(result) : new Uint8Array(result);
    if (kind === 'ed25519' || bytes.length !== 64) return layer.toHex(bytes);
    return layer.withLowS(bytes.slice(0, 32), bytes.slice(32));
  }
  return {
    kind,
    publicKey,
    async sign(message) {
      const signature = await signatureOf(message).catch((cause) => {
        throw new AlthingError('signer.failed', 'The signer failed or declined.', { cause });
      });
      ensure(
        await layer.isGenuine({ kind, publicKey, signature }, message),
        'The signer’s signature does not match its public key. It must return 64 raw bytes.',
        'signer.failed',
      );
      return { kind, publicKey, signature };
    },
  };
}

/** @type {(layer: Layer, source: string | SDK.Signer, index: number) => Promise<Key>} */
export async function openKey(layer, source, index) {
  if (typeof source === 'string') {
    const key = await layer.keyFrom(await seedOf(layer, source, index));
    return keyOf(layer, { publicKey: key.publicKey, sign: (message) => layer.sign(key, message) });
  }
  ensure(
    typeof source?.sign === 'function',
    'Pass a recovery phrase, a hexadecimal seed, or a signer with publicKey and sign.',
  );
  ensure(index === 0, 'index applies only to a recovery phrase.');
  return keyOf(layer, source);
}
