// Proves that a transaction had no effect and never will, as "Receipts" in Proofs.md specifies.
// Only then may its actions be signed again under another sequence.

import { Reader, digest, fromHex, integer, isEqual, toHex } from '../bytes.js';
import { encoded } from '../codec.js';
import { Problem, get } from '../node.js';
import { chain } from '../session.js';
import * as wire from '../wire.js';
import { ProvenState, hashOf, refuseUnless } from './blocks.js';
import { digits } from './result.js';
import { blockOf, finalBlock } from './seal.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {{transaction: Fields, isOK: boolean, height: number}} Receipt */

const NODE = 'alt.rcroot.v1';

/** @param {Fields} response */
export async function receiptsRoot({ receipt, index, leafCount, siblings }) {
  let [at, width] = [BigInt(index), BigInt(leafCount)];
  refuseUnless(at >= 0n && at < width, 'The block has no such receipt.');
  const [count, rest] = [integer(width, 8), [...siblings]];
  let hash = await digest('alt.rcleaf.v1', fromHex(receipt));
  for (; width > 1n; [at, width] = [at / 2n, width - width / 2n]) {
    if ((at ^ 1n) >= width) continue;
    const other = fromHex(rest.shift() ?? '');
    refuseUnless(other.length === 32, 'The proof is incomplete.');
    hash = await (at % 2n ? digest(NODE, other, hash) : digest(NODE, hash, other));
  }
  refuseUnless(!rest.length, 'The proof is too long.');
  return hashOf(NODE, count, hash);
}

/** @param {Fields} block */
function trustedHeader({ header, known }) {
  refuseUnless(known.kind === 'dev' || !known.isForgeable, 'The trusting period has expired.');
  return header;
}

/** @type {(hash: string) => Promise<Receipt>} */
async function provenReceipt(hash) {
  const response = await get(`txs/${encodeURIComponent(hash)}/proof`);
  const header = trustedHeader(await finalBlock(response.proof));
  const [signed, receipt] = [fromHex(response.transaction), new Reader(fromHex(response.receipt))];
  refuseUnless(
    (await hashOf('alt.txid.v1', signed)) === hash &&
      toHex(receipt.raw(32)) === hash &&
      (await receiptsRoot(response)) === header.receiptsRoot,
    'The receipt does not match its block.',
  );
  const transaction = wire.transaction.read(new Reader(signed, chain.prefix));
  return { transaction, isOK: receipt.u8() === 0, height: header.height };
}

/** @type {(receipt: Receipt, own: Fields) => boolean} */
export function rulesOut({ transaction: other, isOK, height }, own) {
  if (isEqual(encoded(wire.transaction, other), encoded(wire.transaction, own))) return !isOK;
  if (['sender', 'lane', 'sequence'].some((name) => `${other[name]}` !== `${own[name]}`))
    return false;
  // Other lanes restart at 0, so `own` could execute before or after a restart.
  const lastHeight = BigInt(own.validUntil);
  return own.lane === 0 || (height <= lastHeight && lastHeight <= BigInt(other.validUntil));
}

/** @param {Fields} transaction */
async function hasExpiredUnused({ sender, lane, sequence, validUntil, expiresAtMs }) {
  const { proof } = await get(`accounts/${sender}`, { proof: 1 });
  const { stateRoot, height, time } = trustedHeader(await blockOf(proof));
  const account = await new ProvenState(stateRoot, proof.records).bytes(`010000${digits(sender)}`);
  const isUnused = lane === 0 && (account ? new Reader(account).u64() : 0n) <= BigInt(sequence);
  return isUnused && (height >= validUntil || time >= (expiresAtMs ?? Infinity));
}

/**
 * @param {Fields} transaction
 * @param {string | null} [hash] of the transaction that used its sequence, according to the node
 * @throws only if the node is unreachable or busy
 */
export async function isRuledOut(transaction, hash) {
  try {
    // This also opens the trusted state, from which an older block is verified.
    if (await hasExpiredUnused(transaction)) return true;
    return hash ? rulesOut(await provenReceipt(hash), transaction) : false;
  } catch (error) {
    const { status } = Object(error);
    if (error instanceof Problem && (!status || status === 429 || status >= 500)) throw error;
    return false;
  }
}
