// Hashes by WebCrypto, which browsers give only to pages from https or from this very machine.

import { concat, utf8 } from './bytes.js';

export const hasCrypto = Boolean(globalThis.crypto?.subtle);

export const sha256 = async (...parts) =>
  new Uint8Array(await crypto.subtle.digest('SHA-256', concat(...parts)));

/** Each purpose has a tag of its own, so that bytes of one never pass for bytes of another. */
export const digest = (tag, ...parts) =>
  sha256(utf8(tag), new Uint8Array(16 - tag.length), ...parts);
