// Addresses as people write them: Bech32m (BIP-350) over 32 bytes, behind the chain's prefix.

import { digest, integer, utf8 } from './bytes.js';

const letters = 'qpzry9x8gf2tvdw0s3jn54khce6mua7l';
const generator = [0x3b6a57b2, 0x26508e6d, 0x1ea119fa, 0x3d4233dd, 0x2a1462b3];
const constant = 0x2bc830a3;

function checksum(prefix, digits) {
  const codes = [...prefix].map((letter) => letter.charCodeAt(0));
  let sum = 1;
  for (const value of [...codes.map((code) => code >> 5), 0, ...codes.map((code) => code & 31),
    ...digits]) {
    const top = sum >>> 25;
    sum = ((sum & 0x1ffffff) << 5) ^ value;
    generator.forEach((part, bit) => { if ((top >> bit) & 1) sum ^= part; });
  }
  return sum;
}

export function regroup(values, from, to) {
  const all = values.reduce((bits, value) => bits + value.toString(2).padStart(from, '0'), '');
  return (all.match(new RegExp(`.{1,${to}}`, 'g')) ?? []).map((bits) =>
    parseInt(bits.padEnd(to, '0'), 2));
}

export function addressText(bytes, prefix) {
  const digits = regroup(Array.from(bytes), 8, 5);
  const sum = checksum(prefix, [...digits, 0, 0, 0, 0, 0, 0]) ^ constant;
  const ending = [25, 20, 15, 10, 5, 0].map((shift) => (sum >>> shift) & 31);
  return `${prefix}1${[...digits, ...ending].map((digit) => letters[digit]).join('')}`;
}

/** @returns the 32 bytes of an address; null if the text is none, or one of another chain. */
export function addressBytes(text, prefix = text.slice(0, text.lastIndexOf('1'))) {
  if (text !== text.toLowerCase() && text !== text.toUpperCase()) return null;
  const lower = text.toLowerCase();
  const digits = [...lower.slice(prefix.length + 1)].map((letter) => letters.indexOf(letter));
  if (!lower.startsWith(`${prefix}1`) || digits.length !== 58 || digits.includes(-1)) return null;
  if (checksum(prefix, digits) !== constant) return null;
  const bytes = regroup(digits.slice(0, 52), 5, 8);
  return bytes[32] === 0 ? Uint8Array.from(bytes.slice(0, 32)) : null;
}

export const short = (address) => `${address.slice(0, 13)}…${address.slice(-6)}`;

export const addressOfKey = (publicKey) => digest('alt.address.v1', publicKey);

/**
 * One of a module's numbered accounts, such as a stream's.
 * @type {(module: number, id: number) => Promise<Uint8Array>}
 */
export const numberedAccount = (module, id) =>
  digest('alt.module.v1', integer(module, 2), integer(id, 8));

/**
 * The address of the elected committee with this name, whether or not it exists.
 * @type {(name: string, prefix: string) => Promise<string>}
 */
export const electedAddress = async (name, prefix) =>
  addressText(await digest('alt.committee.v1', utf8(name)), prefix);
