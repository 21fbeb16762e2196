// Sends signed transactions, and finds out what became of them.
//
// A node can report anything: whoever hears "executed" relies on it, and whoever hears "not
// executed" pays again. So an outcome is proven or unknown.

import { Reader, digest, toHex } from '../bytes.js';
import { Problem, clientProblem, sleep } from '../connection.js';
import { checkedOutcome, sequenceAtRestart } from '../light/receipts.js';
import * as wire from '../wire.js';
import { claimedOutcome } from './outcome.js';
import { markRefused, record, settle } from './unsettled.js';

/** @import {Client} from '../client.js' */
/** @import {BroadcastOptions, Outcome, Rejection, Result, Transaction} from '../types.js' */
/** @typedef {{transaction: Transaction, bytes?: Uint8Array, genesisHash?: string}} Subject */

const WAIT_MS = 10_000;
const RETRY_MIN_MS = 100;
const RETRY_MAX_MS = 1_500;
/** Bounds `Retry-After`, so that a caller can still enforce its own timeout. */
const RETRY_AFTER_MAX_MS = 30_000;
/** Behind a load balancer, the next node may not have the block yet. */
const PROOF_RETRIES = 3;
/** The node has had the transaction or a copy, so other nodes may have it too. */
const WAS_ACCEPTED = ['tx.known', 'tx.superseded', 'tx.replaced', 'tx.dropped'];
const SUCCESS = { status: 'ok', code: 'ok', error: null, hint: null };
/** For a failure that the node reports as a success, with events that never happened. */
const FAILURE = {
  status: 'failed',
  code: 'tx.failed',
  error: 'The transaction failed.',
  hint: null,
  events: [],
};

/** @type {(client: Client, subject: Subject) => boolean} */
const predatesRestart = ({ chain }, { genesisHash = chain.genesisHash }) =>
  genesisHash !== chain.genesisHash;

/**
 * Submits nothing.
 * @type {(client: Client, subject: Subject) => Promise<Outcome>}
 */
export async function outcomeOf(client, subject) {
  const { transaction, bytes, genesisHash } = subject;
  if (predatesRestart(client, subject)) {
    const sequence = await sequenceAtRestart(client, genesisHash, transaction);
    if (sequence === 'unused') return { state: 'expired', isVerified: true };
    return { state: 'unknown', isKept: sequence === 'used' };
  }
  const claim = await claimedOutcome(client, transaction, bytes);
  const isUnused = claim.state === 'unsent' || claim.state === 'queued';
  return isUnused ? claim : checkedOutcome(client, transaction, claim);
}

/** @type {(result: Result | null, hash: unknown) => Result} */
function matching(result, hash) {
  if (result?.code && result.hash === hash) return result;
  throw clientProblem('bad_response', 'The node returned the result of another transaction.');
}

/** @param {Outcome} outcome */
const isExecuted = ({ state }) => state === 'succeeded' || state === 'failed';

/**
 * Replaces a node's result with what its receipt proves. The events stay unverified, as do the
 * reason and fee of a failure.
 * @type {(client: Client, transaction: Transaction, result: Result) => Promise<Result>}
 */
async function checkedResult(client, transaction, result) {
  const state = result.code === 'ok' ? 'succeeded' : 'failed';
  const outcome = await checkedOutcome(client, transaction, { state, hash: result.hash });
  if (!isExecuted(outcome)) {
    const detail = 'The node does not prove its result.';
    throw Object.assign(new Problem({ code: 'client.unproven', detail }, 409), { outcome });
  }
  const receipt = /** @type {Result['receipt']} */ (outcome.receipt);
  const { height, fee = result.fee } = receipt;
  const verdict = receipt.isOK ? SUCCESS : state === 'failed' ? { status: 'failed' } : FAILURE;
  return { ...result, ...verdict, height, fee, receipt };
}

/**
 * The result of a transaction, or of a copy with other signatures and so another hash.
 * @type {(client: Client, transaction: Transaction, hash: Outcome['hash']) => Promise<Result>}
 */
export async function resultOfHash(client, transaction, hash) {
  const result = matching(await client.node.get(`txs/${encodeURIComponent(`${hash}`)}`), hash);
  return checkedResult(client, transaction, result);
}

/**
 * Submits once.
 * @type {(client: Client, subject: Subject & {bytes: Uint8Array}, isFirst: boolean) =>
 *   Promise<Result>}
 */
async function attempt(client, subject, isFirst) {
  let rejection = new Problem(
    { code: 'client.restarted', detail: 'The chain has restarted.' },
    409,
  );
  if (!predatesRestart(client, subject)) {
    try {
      const query = { wait: 'final', timeout: WAIT_MS };
      const hash = toHex(await digest('alt.txid.v1', subject.bytes));
      const result = matching(await client.node.post('txs', subject.bytes, query), hash);
      // Not awaited, because its errors are no rejections.
      return checkedResult(client, subject.transaction, result);
    } catch (error) {
      if (!(error instanceof Problem) || error.isTransient) throw error;
      if (isFirst && !WAS_ACCEPTED.includes(error.code)) throw error;
      rejection = error;
    }
  }
  const outcome = await outcomeOf(client, subject);
  if (isExecuted(outcome)) return resultOfHash(client, subject.transaction, outcome.hash);
  const hasLeftMempool = outcome.state === 'unsent' && WAS_ACCEPTED.includes(rejection.code);
  throw Object.assign(rejection, {
    outcome: hasLeftMempool ? { state: 'pending' } : outcome,
    isFirst: isFirst && rejection.code !== 'tx.known',
  });
}

/**
 * Sends the same bytes until the transaction is final: it executes once, however often it arrives.
 * @param {Client} client
 * @param {Uint8Array} bytes
 * @param {BroadcastOptions} [options]
 * @returns {Promise<Result>} also for a transaction that failed in its block
 * @throws {Rejection} or `client.unconfirmed` after the timeout
 */
export async function broadcast(client, bytes, options = {}) {
  const { isFirst = false, genesisHash, timeoutMs = Infinity, onRetry } = options;
  const transaction = wire.transaction.read(new Reader(bytes, client.chain.prefix));
  const deadline = Date.now() + timeoutMs;
  if (!predatesRestart(client, { transaction, genesisHash })) record(client, transaction, bytes);
  for (let count = 0, unproven = 0; ; count += 1) {
    try {
      const result = await attempt(client, { transaction, bytes, genesisHash }, isFirst && !count);
      await settle(client, transaction, result.receipt.isOK ? 'succeeded' : 'failed');
      return result;
    } catch (error) {
      /** @type {Rejection} */
      const cause = Object(error);
      if (cause.outcome?.isVerified) await settle(client, transaction);
      const isPending =
        cause.outcome?.state === 'pending' && !cause.isFirst && timeoutMs < Infinity;
      const mayBeProven =
        cause.code === 'client.unproven' && ++unproven <= PROOF_RETRIES && Date.now() < deadline;
      if (cause instanceof Problem && !cause.isTransient && !isPending && !mayBeProven) {
        // Also on a later attempt: a node can let the first one time out.
        const isHeld = cause.code === 'tx.known' && cause.outcome?.state === 'pending';
        if (!isHeld) await markRefused(client, transaction);
        throw cause;
      }
      if (Date.now() >= deadline)
        throw Object.assign(clientProblem('unconfirmed', 'The outcome is unknown.'), { cause });
      onRetry?.();
      const delayMs = cause.retryInMs ?? Math.min(RETRY_MIN_MS * 2 ** count, RETRY_MAX_MS);
      await sleep(Math.min(delayMs, RETRY_AFTER_MAX_MS, deadline - Date.now()));
    }
  }
}
