// Submits signed transactions, and decides what became of them.
//
// A program that hears "never executes" pays again, and a node can execute a transaction while it
// reports a rejection or a replacement. So an error omits `hash`, or has the code `wallet.expired`
// or `wallet.replaced`, only with a proof.

import {
  AlthingError,
  checkOptions,
  ensure,
  fromNode,
  isTransient,
  parsed,
  rethrow,
} from './errors.js';
import { readAccount } from './reads.js';

/** @import * as SDK from './types.js' */
/** @import {Context} from './index.js' */
/** @import {Verifier} from './verifier.js' */
/**
 * `ancestor` is the genesis hash that it was signed for, if that predates a restart.
 * @typedef {{bytes: Uint8Array, hash: string, hex: string, transaction: any,
 *   ancestor?: string}} Signed
 */

const TIMEOUT_MS = 120_000;
const WAIT_MS = 10_000;
const RETRY_MIN_MS = 100;
const RETRY_MAX_MS = 1_500;
const RETRY_AFTER_MAX_MS = 30_000;
/** A signature list of this length or more names the kind of each key. */
const KINDED_SIGNATURES = 64;
const CREATES_ADDRESS = /^create(Account|Committee|Contract)$/;
const STATUSES = ['pending', 'succeeded', 'failed', 'expired', 'replaced', 'unknown'];

/** @type {(verifier: Verifier, signed: string | Uint8Array) => Promise<Signed>} */
async function readSigned({ layer, chain, ancestry }, signed) {
  const { bytes, transaction, signature } = parsed('signed transaction', () => {
    const bytes = signed instanceof Uint8Array ? signed.slice() : layer.fromHex(signed.trim());
    const reader = new layer.Reader(bytes, chain.prefix);
    const transaction = layer.wire.transaction.read(reader);
    const kind = reader.u8() < KINDED_SIGNATURES ? [0] : [];
    const rest = Uint8Array.from([...kind, ...reader.raw(reader.rest)]);
    return { bytes, transaction, signature: layer.wire.signature.read(new layer.Reader(rest)) };
  });
  const hash = layer.toHex(await layer.digest('alt.txid.v1', bytes));
  const hex = layer.toHex(bytes);
  for (const ancestor of [undefined, ...ancestry.lineage.map((each) => each.genesisHash)]) {
    if (await layer.isGenuine(signature, await layer.messageOf(transaction, ancestor)))
      return { bytes, hex, hash, transaction, ancestor };
  }
  // This chain would call a transaction expired that another chain has executed.
  const message = 'The transaction was signed for another chain, or its bytes are damaged.';
  throw new AlthingError('chain.mismatch', message, { hash, signed: hex });
}

/** @type {(verifier: Verifier, signed: Signed) => Promise<SDK.TransactionStatus>} */
async function statusAfterRestart({ layer }, { ancestor, transaction }) {
  if ((await layer.sequenceAtRestart(ancestor, transaction).catch(rethrow)) === 'unused') {
    const detail =
      'The transaction predates a chain restart, and a proof shows that it has no effect.';
    return { status: 'expired', hash: null, detail, verified: true };
  }
  const detail = 'The transaction predates a chain restart, and may have been executed.';
  return { status: 'unknown', hash: null, detail, verified: false };
}

/**
 * @type {(verifier: Verifier, signed: Signed) =>
 *   Promise<SDK.TransactionStatus & {unused: boolean}>}
 */
async function statusOf(verifier, { bytes, transaction }) {
  const { sender, lane, sequence, validUntil, expiresAtMs } = transaction;
  // First, so that the history below reaches at least this block.
  const { verifiedAt, sequence: next } = await readAccount(verifier, sender);
  const response = await verifier.fromThisChain(verifier.layer.post('txs/status', bytes));
  ensure(STATUSES.includes(response?.status), 'The status is malformed.', 'node.bad_response');
  const { status, hash, detail, unused } = response;
  const isExpired =
    verifiedAt.height >= validUntil || (expiresAtMs != null && verifiedAt.timeMs >= expiresAtMs);
  // Other lanes restart at sequence 0, which can make a replaced transaction valid again.
  const isSpent = lane === 0 && BigInt(next) > BigInt(sequence);
  const hasEnded = ['expired', 'replaced'].includes(status);
  if (!unused && (!hasEnded || isExpired || isSpent)) {
    const proven =
      hasEnded && (await verifier.layer.provenOutcome(transaction, hash).catch(rethrow));
    if (!proven) return { status, hash, detail, unused, verified: false };
    // The proof may show another outcome than the node has reported.
    const text = proven.state === status ? detail : `A proof shows the status “${proven.state}”.`;
    return { status: proven.state, hash: proven.hash, detail: text, unused, verified: true };
  }
  const advice = 'It may still be executed. Broadcast it again; do not create a new one.';
  return { status: 'pending', hash: null, detail: advice, unused, verified: false };
}

/** @type {(verifier: Verifier, signed: string | Uint8Array) => Promise<SDK.TransactionStatus>} */
export async function transactionStatus(verifier, given) {
  const signed = await readSigned(verifier, given);
  if (signed.ancestor) return statusAfterRestart(verifier, signed);
  const { status, hash, detail, verified } = await statusOf(verifier, signed);
  return { status, hash, detail, verified };
}

/** @type {(receipt: any, hash: unknown) => any} */
function matching(receipt, hash) {
  ensure(receipt?.hash === hash && receipt.code, 'No matching receipt.', 'node.bad_response');
  return receipt;
}

/**
 * One submission. Returns a receipt, or an error after which the transaction never executes.
 * @type {(verifier: Verifier, signed: Signed, isFirst: boolean) => Promise<any>}
 */
async function attempt(verifier, signed, isFirst) {
  if (signed.ancestor) {
    const { detail, verified } = await statusAfterRestart(verifier, signed);
    if (verified) return new AlthingError('wallet.expired', detail);
    const hint = 'Check the account’s statement before you create a new transaction.';
    throw new AlthingError('wallet.outcome_unknown', detail, { hint });
  }
  const { layer } = verifier;
  let rejection;
  try {
    const query = { wait: 'final', timeout: WAIT_MS };
    return matching(await layer.post('txs', signed.bytes, query), signed.hash);
  } catch (error) {
    rejection = fromNode(error);
    if (!(error instanceof layer.Problem) || isTransient(rejection)) throw error;
  }
  if (isFirst && rejection.code !== 'tx.known') throw rejection;

  const { status, hash, detail, unused, verified } = await statusOf(verifier, signed);
  if (status === 'succeeded' || status === 'failed') {
    // A copy with other signatures has another hash.
    return matching(await layer.get(`txs/${encodeURIComponent(`${hash}`)}`), hash);
  }
  if (verified) {
    const fields = { cause: rejection, ...(hash && { replacedBy: hash }) };
    return new AlthingError(`wallet.${status}`, detail, fields);
  }
  if (status !== 'pending') {
    const message =
      status === 'unknown'
        ? 'This node’s history cannot tell whether the transaction was executed.'
        : `The node reports the transaction as ${status}, but gives no proof.`;
    const hint = 'Broadcast the same bytes to an archive node. Do not create a new transaction.';
    throw new AlthingError('wallet.outcome_unknown', message, { hint, cause: rejection });
  }
  // Nothing with this sequence is in the mempool, so waiting would not settle it.
  if (unused) throw rejection;
  throw new AlthingError('wallet.unconfirmed', detail, { cause: rejection });
}

/**
 * A node could name any address in the receipt's events.
 * @type {(verifier: Verifier, signed: Signed) => Promise<string[]>}
 */
async function createdBy({ layer, chain }, { transaction: { sender, lane, sequence, actions } }) {
  const slot = [layer.addressBytes(sender), layer.integer(lane, 2), layer.integer(sequence, 8)];
  const hashes = [...actions].flatMap(({ type }, index) =>
    CREATES_ADDRESS.test(type)
      ? layer.digest('alt.address.v1', ...slot, layer.integer(index, 2))
      : [],
  );
  return (await Promise.all(hashes)).map((hash) => layer.addressText(hash, chain.prefix));
}

/** @param {number | undefined} timeoutMs */
export function checkedTimeout(timeoutMs = TIMEOUT_MS) {
  ensure(typeof timeoutMs === 'number' && timeoutMs > 0, 'timeoutMs must be positive.');
  return timeoutMs;
}

/**
 * @type {(verifier: Verifier, signed: Signed, timeoutMs: number, isFirst: boolean) => Promise<any>}
 */
async function settle(verifier, signed, timeoutMs, isFirst) {
  const deadline = Date.now() + timeoutMs;
  for (let count = 0; ; count += 1) {
    try {
      return await attempt(verifier, signed, isFirst && count === 0);
    } catch (thrown) {
      const cause = fromNode(thrown);
      const isOpen = ['wallet.unconfirmed', 'node.bad_response'].includes(cause.code);
      if (!isOpen && !isTransient(cause)) throw cause;
      if (Date.now() >= deadline) {
        const message = `The outcome of ${signed.hash} is unknown. Broadcast \`signed\` again.`;
        throw new AlthingError('wallet.unconfirmed', message, { cause });
      }
      const backoffMs = Math.min(RETRY_MIN_MS * 2 ** count, RETRY_MAX_MS);
      const delayMs = Math.min(Object(thrown).retryInMs ?? backoffMs, RETRY_AFTER_MAX_MS);
      await verifier.layer.sleep(Math.min(delayMs, deadline - Date.now()));
    }
  }
}

/**
 * @param {Context} context
 * @param {string | Uint8Array} given
 * @param {SDK.BroadcastOptions} [options]
 * @param {boolean} [isFirst] whether the bytes have never left the SDK
 */
export async function broadcast({ verifier, subscriptions }, given, options = {}, isFirst = false) {
  checkOptions(options, ['timeoutMs']);
  const timeoutMs = checkedTimeout(options.timeoutMs);
  const signed = await readSigned(verifier, given);
  const sent = { hash: signed.hash, signed: signed.hex };
  // A stream that was opened earlier must not start after this transaction's block.
  await Promise.all(subscriptions);
  const result = await settle(verifier, signed, timeoutMs, isFirst).catch((error) => {
    throw Object.assign(error, sent);
  });
  if (result instanceof AlthingError) throw result;
  if (result.code === 'ok') return { ...result, created: await createdBy(verifier, signed) };
  throw new AlthingError(result.code, result.error, {
    hint: result.hint,
    receipt: result,
    ...sent,
  });
}
