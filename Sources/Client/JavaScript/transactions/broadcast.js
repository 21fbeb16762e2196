// Sends signed transactions, and finds out what became of them.
//
// A node can execute a transaction while it reports a rejection, and whoever hears "not executed"
// pays again. So only an outcome with `isVerified` rules a transaction out.

import { Reader, digest, toHex } from '../bytes.js';
import { Problem, clientProblem, sleep } from '../connection.js';
import { canExecute, provenOutcome, provenResult, sequenceAtRestart } from '../light/receipts.js';
import * as wire from '../wire.js';
import { claimedOutcome } from './outcome.js';

/** @import {Client} from '../client.js' */
/** @import {BroadcastOptions, Outcome, Rejection, Result, Transaction} from '../types.js' */
/** @typedef {{transaction: Transaction, bytes?: Uint8Array, genesisHash?: string}} Subject */

const WAIT_MS = 10_000;
const RETRY_MIN_MS = 100;
const RETRY_MAX_MS = 1_500;
/** Bounds `Retry-After`, so that a caller can still enforce its own timeout. */
const RETRY_AFTER_MAX_MS = 30_000;
/** The node has had the transaction or a copy, so other nodes may have it too. */
const WAS_ACCEPTED = ['tx.known', 'tx.superseded', 'tx.replaced', 'tx.dropped'];

/** @type {(client: Client, subject: Subject) => boolean} */
const predatesRestart = ({ chain }, { genesisHash = chain.genesisHash }) =>
  genesisHash !== chain.genesisHash;

/**
 * Prefers a proof to the node's claim. Submits nothing.
 * @param {Client} client
 * @param {Subject} subject
 * @param {Outcome} [reported] an earlier claim, which saves asking the node
 * @returns {Promise<Outcome>}
 */
export async function outcomeOf(client, subject, reported) {
  const { transaction, bytes, genesisHash } = subject;
  if (predatesRestart(client, subject)) {
    const sequence = await sequenceAtRestart(client, genesisHash, transaction);
    if (sequence === 'unused') return { state: 'expired', isVerified: true };
    return { state: 'unknown', isKept: sequence === 'used' };
  }
  const claim = reported ?? (await claimedOutcome(client, transaction, bytes));
  if (claim.state === 'unsent' || claim.state === 'queued') return claim;
  const hasEnded = claim.state === 'expired' || claim.state === 'replaced';
  const proof = provenOutcome(client, transaction, claim.hash);
  const proven = await (hasEnded ? proof : proof.catch(() => null));
  const detail = proven?.state === claim.state ? claim.detail : undefined;
  if (proven) return { ...proven, detail, isVerified: true };
  return hasEnded && (await canExecute(client, transaction)) ? { state: 'pending' } : claim;
}

/** @type {(result: Result | null, hash: unknown) => Result} */
function matching(result, hash) {
  if (result?.code && result.hash === hash) return result;
  throw clientProblem('bad_response', 'The node returned the result of another transaction.');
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
      return matching(await client.node.post('txs', subject.bytes, query), hash);
    } catch (error) {
      if (!(error instanceof Problem) || error.isTransient) throw error;
      if (isFirst && !WAS_ACCEPTED.includes(error.code)) throw error;
      rejection = error;
    }
  }
  const outcome = await outcomeOf(client, subject);
  // A copy with other signatures has another hash.
  if (outcome.state === 'succeeded' || outcome.state === 'failed')
    return matching(
      await client.node.get(`txs/${encodeURIComponent(`${outcome.hash}`)}`),
      outcome.hash,
    );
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
  for (let count = 0; ; count += 1) {
    const subject = { transaction, bytes, genesisHash };
    try {
      const result = await attempt(client, subject, isFirst && count === 0);
      return await provenResult(client, transaction, result);
    } catch (error) {
      /** @type {Rejection} */
      const cause = Object(error);
      const isPending =
        cause.outcome?.state === 'pending' && !cause.isFirst && timeoutMs < Infinity;
      if (cause instanceof Problem && !cause.isTransient && !isPending) throw cause;
      if (Date.now() >= deadline)
        throw Object.assign(clientProblem('unconfirmed', 'The outcome is unknown.'), { cause });
      onRetry?.();
      const delayMs = cause.retryInMs ?? Math.min(RETRY_MIN_MS * 2 ** count, RETRY_MAX_MS);
      await sleep(Math.min(delayMs, RETRY_AFTER_MAX_MS, deadline - Date.now()));
    }
  }
}
