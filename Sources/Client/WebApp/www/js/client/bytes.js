// Bytes, their hashes, and their canonical encoding (BCS), as transactions and proofs have them.

export const utf8 = (text) => new TextEncoder().encode(text);

/**
 * The text of a file, without its byte order mark. NUL is valid UTF-8, but no text contains it.
 * @param {ArrayBuffer | Uint8Array} bytes
 * @returns {string | null} null unless the bytes are UTF-8 text
 */
export function fromUTF8(bytes) {
  try {
    const text = new TextDecoder('utf-8', { fatal: true }).decode(bytes);
    return text.includes('\0') ? null : text;
  } catch {
    return null;
  }
}

export const toHex = (bytes) => Array.from(bytes, (byte) =>
  byte.toString(16).padStart(2, '0')).join('');

export function fromHex(text) {
  if (text.length % 2
    || /[^0-9a-f]/i.test(text)) throw new RangeError('The value is not valid hexadecimal.');
  return Uint8Array.from(text.match(/../g) ?? [], (pair) => parseInt(pair, 16));
}

/** In the letters that an address of a page can have. */
export const toBase64 = (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte))
  .join('')).replace(/[+/=]/g, (sign) => ({ '+': '-', '/': '_' })[sign] ?? '');
export const fromBase64 = (text) => Uint8Array.from(
  atob(text.replace(/-/g, '+').replace(/_/g, '/')), (letter) => letter.charCodeAt(0));

/** @param {ArrayLike<number>[]} parts too many to pass as arguments, or too large to spread */
export function joined(parts) {
  const bytes = new Uint8Array(parts.reduce((total, { length }) => total + length, 0));
  let at = 0;
  for (const part of parts) {
    bytes.set(part, at);
    at += part.length;
  }
  return bytes;
}

export const concat = (...parts) => joined(parts);

export const isEqual = (one, other) => toHex(one) === toHex(other);

export function integer(value, count) {
  const rest = BigInt(value);
  if (rest < 0n
    || rest >> BigInt(8 * count)) throw new RangeError(`${value} does not fit in ${count} bytes.`);
  return Uint8Array.from({ length: count }, (_, index) =>
    Number((rest >> BigInt(8 * index)) & 255n));
}

/** Browsers give WebCrypto only to pages from https or from this very machine. */
export const hasCrypto = Boolean(globalThis.crypto?.subtle);

export const random = (count) => crypto.getRandomValues(new Uint8Array(count));
export const keyFor = (use, algorithm, bytes) =>
  crypto.subtle.importKey('raw', bytes, algorithm, false, [use]);

export const sha256 = async (...parts) =>
  new Uint8Array(await crypto.subtle.digest('SHA-256', concat(...parts)));

/** Each purpose has a tag of its own, so that bytes of one never pass for bytes of another. */
export const digest = (tag, ...parts) =>
  sha256(utf8(tag), new Uint8Array(16 - tag.length), ...parts);

export class Writer {
  #parts = [];

  get bytes() { return concat(...this.#parts); }

  raw(...parts) {
    this.#parts.push(...parts);
    return this;
  }

  u8(value) { return this.raw(integer(value, 1)); }
  u16(value) { return this.raw(integer(value, 2)); }
  u32(value) { return this.raw(integer(value, 4)); }
  u64(value) { return this.raw(integer(value, 8)); }

  count(value) {
    return value > 127 ? this.u8((value & 127) | 128).count(value >>> 7) : this.u8(value);
  }

  blob(bytes) { return this.count(bytes.length).raw(bytes); }
  text(text) { return this.blob(utf8(text)); }
}

/** Reads what strangers send: it fails where there is less, or more, than there should be. */
export class Reader {
  #at = 0;

  constructor(source, prefix) { Object.assign(this, { source, prefix }); }

  raw(count) {
    if (this.#at + count > this.source.length) throw new RangeError('The data is truncated.');
    this.#at += count;
    return this.source.subarray(this.#at - count, this.#at);
  }

  #integer(count) { return this.raw(count).reduceRight((value, byte) =>
    (value << 8n) | BigInt(byte), 0n); }
  u8() { return this.raw(1)[0]; }
  u16() { return Number(this.#integer(2)); }
  u32() { return Number(this.#integer(4)); }
  u64() { return this.#integer(8); }
  u128() { return this.#integer(16); }

  get rest() { return this.source.length - this.#at; }

  count() {
    let value = 0;
    for (let shift = 0; shift < 28; shift += 7) {
      const byte = this.u8();
      value |= (byte & 127) << shift;
      if (byte < 128) {
        if (shift > 0 && byte === 0) throw new RangeError('A length is not canonically encoded.');
        return value;
      }
    }
    throw new RangeError('A length is too large.');
  }

  blob() { return this.raw(this.count()); }
  text() { return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(this.blob()); }
  list(read) { return Array.from({ length: this.count() }, () => read(this)); }

  optional(read) {
    const tag = this.u8();
    if (tag > 1) throw new RangeError('An optional value has an invalid tag.');
    return tag ? read(this) : null;
  }

  end() {
    if (this.rest) throw new RangeError('The data has trailing bytes.');
  }
}
