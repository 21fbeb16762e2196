// Keys of three kinds: their signatures, which of them a transaction carries, and the file in which
// people collect them.

import { addressBytes, addressOfKey } from '../address.js';
import { concat, fromBase64, fromHex, isEqual, keyFor, sha256, toBase64, toHex, utf8 }
  from '../bytes.js';
import { decoded, encoded } from '../codec.js';
import { AccountKey } from '../Generated/actions.js';
import * as wire from '../wire.js';

/** Lists of keys ascend by this. */
export const idOf = (key) => toHex(encoded(AccountKey, key));
export const among = (keys, key) => keys.find((each) => idOf(each) === idOf(key));
export const keyText = ({ kind, publicKey }) => (kind === 'ed25519' ? '' : `${kind}:`) + publicKey;

export const alone = (key) => ({ keys: [{ ...key, weight: 1 }], threshold: 1 });
export const signersOf = ({ keys, threshold, publicKey = '' }) =>
  (keys ? { keys, threshold } : alone({ kind: 'ed25519', publicKey }));

/** @param {{kind: string, key: string}} session */
export const keyOf = ({ kind, key }) => ({ kind, publicKey: key });

/**
 * Searches `known` if the account has never signed, so that the chain lacks its key.
 * @type {(account: any, known: any[]) => Promise<import('../types.js').SignerSet>}
 */
export async function keysOf({ address, authority }, known) {
  if (authority.type !== 'unknown') return signersOf(authority);
  for (const { kind, publicKey } of known) {
    const own = kind === 'ed25519' && await addressOfKey(fromHex(publicKey));
    if (own && isEqual(own, addressBytes(address))) return signersOf({ publicKey });
  }
  return signersOf({});
}

/** @type {(one: Record<string, any>, other: Record<string, any>) => boolean} */
export const isSameSet = (one, other) => one.threshold === other.threshold
  && one.keys.length === other.keys.length && one.keys.every((key, index) =>
  keyText(key) === keyText(other.keys[index]) && key.weight === other.keys[index].weight);

export const weightOf = ({ keys }, signed) =>
  keys.reduce((sum, key) => sum + (among(signed, key) ? key.weight : 0), 0);

/**
 * Of those that signed: each once, in the order of the sets, and none that could be left out.
 *
 * @returns null if they miss a threshold.
 */
export function choose(signed, sets) {
  const suffice = (keys) => sets.every((set) => weightOf(set, keys) >= set.threshold);
  const all = [...new Set(sets.flatMap(({ keys }) => keys.map((key) => among(signed, key))))]
    .filter(Boolean);
  return suffice(all) ? all.reduceRight((kept, key) => {
    const rest = kept.filter((each) => each !== key);
    return suffice(rest) ? rest : kept;
  }, all) : null;
}

/** Those of some keys that are still missed. Passkeys come last, since each asks the person. */
export const useful = (keys, sets, signed = []) => keys.reduce((added, key) =>
  (!among(signed, key) && sets.some((set) => among(set.keys, key)
    && weightOf(set, [...signed, ...added]) < set.threshold) ? [...added, key] : added), []);

/** Ed25519 alone has the older form, without kinds. */
export function withSignatures(bytes, signatures) {
  const isPlain = signatures.every(({ kind }) => kind === 'ed25519');
  return concat(bytes, [signatures.length + (isPlain ? 0 : 64)],
    ...signatures.map((each) => encoded(wire.signature, each).slice(isPlain ? 1 : 0)));
}

/** What stands before the 32 bytes of a seed in PKCS #8 (RFC 8410). */
const envelope = fromHex('302e020100300506032b657004220420');

export async function keyFrom(seed) {
  const key = (isOpen) =>
    crypto.subtle.importKey('pkcs8', concat(envelope, seed), 'Ed25519', isOpen, ['sign']);
  const { x } = await crypto.subtle.exportKey('jwk', await key(true));
  return { publicKey: fromBase64(x), privateKey: await key(false) };
}

export const signWithKey = async ({ privateKey }, bytes) =>
  new Uint8Array(await crypto.subtle.sign('Ed25519', privateKey, bytes));

/** The curve P-256. Source: FIPS 186-4, D.1.2.3. */
const p = 2n ** 256n - 2n ** 224n + 2n ** 192n + 2n ** 96n - 1n;
const b = 0x5ac635d8aa3a93e7b3ebbd55769886bc651d06b0cc53b0f63bce3c3e27d2604bn;
const n = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;
const digits = (number) => number.toString(16).padStart(64, '0');

/** Not all browsers take a compressed point. Each refuses one that is not on the curve. */
function pointOf(publicKey) {
  const x = BigInt(`0x${publicKey.slice(2)}`);
  const y = [...((p + 1n) / 4n).toString(2)].reduce((power, bit) =>
    (power ** 2n * (x ** 3n - 3n * x + b) ** BigInt(bit)) % p, 1n);
  const isOdd = { '02': 0n, '03': 1n }[publicKey.slice(0, 2)];
  return fromHex(`04${digits(x)}${digits((y ^ isOdd) & 1n ? p - y : y)}`);
}

/**
 * r ‖ s with the lower s, which is the only form that the chain accepts.
 * @param {...Uint8Array} parts r and s
 */
export function withLowS(...parts) {
  const [r, s] = parts.map((part) => BigInt(`0x${toHex(part)}`));
  return digits(r) + digits(s > n / 2n ? n - s : s);
}

/** The same, out of the DER that authenticators give. */
export const fromDER = (der) => withLowS(der.slice(4, 4 + der[3]), der.slice(6 + der[3]));

/** What a browser puts before the rest of a passkey's client data. */
export const opening = (message) =>
  utf8(`{"type":"webauthn.get","challenge":"${toBase64(message)}"`);

/**
 * @param {Record<string, any>} signed a key with its signature
 * @param {Uint8Array} message
 */
export async function isGenuine({ kind, publicKey, signature, data, rest }, message) {
  const verify = async (algorithm, point, bytes) => crypto.subtle.verify(algorithm,
    await keyFor('verify', algorithm, point), fromHex(signature), bytes);
  try {
    if (kind === 'ed25519') return await verify('Ed25519', fromHex(publicKey), message);
    // The person was there and was verified: bits 0 and 2.
    const isFit = kind === 'p256' || (data.length >= 74 && data.length <= 512
      && rest.length <= 1024 && (fromHex(data)[32] & 5) === 5);
    return isFit && signature.slice(64) <= digits(n / 2n) && await verify(
      { name: 'ECDSA', namedCurve: 'P-256', hash: 'SHA-256' }, pointOf(publicKey), kind === 'p256'
        ? message : concat(fromHex(data), await sha256(opening(message), fromHex(rest))));
  } catch {
    return false;
  }
}

const format = 'althing-transaction-1';

export const fileText = (genesisHash, bytes, signatures) => JSON.stringify({
  format, genesisHash, transaction: toHex(bytes),
  signatures: signatures.map((each) => toHex(encoded(wire.signature, each))),
});

/**
 * @param {any} text
 * @param {any} chain
 * @throws unless it is for this chain, and the page understands every byte of the transaction.
 */
export function readFile(text, { genesisHash, chainID, prefix, lineage }) {
  const file = text.length <= 1 << 18 && JSON.parse(text);
  if (file.format !== format) throw new RangeError('It is not an Althing transaction file.');
  const transaction = decoded(wire.transaction, file.transaction.toLowerCase(), prefix);
  if (lineage?.some((ancestor) => ancestor.genesisHash === file.genesisHash)) {
    throw new RangeError(`It predates a chain restart, and is no longer valid. Check the account’s
      statement before you create a new one.`);
  }
  if (file.genesisHash !== genesisHash || transaction.chainID !== chainID) {
    throw new RangeError('It is for another chain.');
  }
  return { transaction, signatures: file.signatures.map((hex) => {
    try {
      return decoded(wire.signature, hex.toLowerCase());
    } catch {
      return null;
    }
  }) };
}

/**
 * Reads a file from this browser's journals, which may predate a restart. Never submit the result.
 * @type {(text: string, chain: any) => {genesisHash: string, transaction: any}}
 */
export function readJournalFile(text, { chainID, prefix }) {
  const { genesisHash } = JSON.parse(text);
  return { genesisHash, transaction: readFile(text, { genesisHash, chainID, prefix }).transaction };
}
