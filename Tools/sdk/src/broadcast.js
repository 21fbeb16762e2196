// Turns the client's outcomes into the SDK's receipts, statuses and errors.
//
// A program that hears "never executes" pays again, and a node can execute a transaction while it
// reports a rejection or a replacement. So an error omits `hash`, or has the code `wallet.expired`
// or `wallet.replaced`, only with a proof.

import {
  Reader,
  apiForm,
  createdAccounts,
  digest,
  fromHex,
  isGenuine,
  messageOf,
  toHex,
  utf8,
  wire,
} from './client/index.js';
import {
  AlthingError,
  LAPSED,
  checkOptions,
  ensure,
  fromNode,
  isNodeCode,
  isTransient,
  parsed,
  reportedError,
} from './errors.js';

/** @import * as SDK from './types.js' */
/** @import {Context} from './index.js' */
/** @import {Verifier} from './verifier.js' */
/** @import {Outcome, Rejection, Result, Transaction} from './client/index.js' */
/** @typedef {{hash: string, signed: string}} Sent */

const TIMEOUT_MS = 120_000;
/** A signature list of this length or more names the kind of each key. */
const KINDED_SIGNATURES = 64;
const UNPROVEN = 'The node gives no proof of the outcome, so it may have been executed.';
const OPEN = 'It may still be executed. Broadcast it again; do not create a new one.';

/** @type {(bytes: Uint8Array) => Promise<Sent>} */
export const identified = async (bytes) => ({
  hash: toHex(await digest('alt.txid.v1', bytes)),
  signed: toHex(bytes),
});

/**
 * `genesisHash` is the chain that it was signed for: this one, or one that a restart continues.
 * @type {(verifier: Verifier, signed: string | Uint8Array) =>
 *   Promise<{bytes: Uint8Array, transaction: Transaction, genesisHash: string}>}
 */
async function readSigned({ chain, ancestry }, signed) {
  const { bytes, transaction, signature } = parsed('signed transaction', () => {
    const bytes = signed instanceof Uint8Array ? signed.slice() : fromHex(signed.trim());
    const reader = new Reader(bytes, chain.prefix);
    const transaction = wire.transaction.read(reader);
    const kind = reader.u8() < KINDED_SIGNATURES ? [0] : [];
    const rest = Uint8Array.from([...kind, ...reader.raw(reader.rest)]);
    return { bytes, transaction, signature: wire.signature.read(new Reader(rest)) };
  });
  for (const { genesisHash } of [chain, ...ancestry.lineage]) {
    if (await isGenuine(signature, await messageOf(transaction, genesisHash)))
      return { bytes, transaction, genesisHash };
  }
  // This chain would call a transaction expired that another chain has executed.
  const message = 'The transaction was signed for another chain, or its bytes are damaged.';
  throw new AlthingError('chain.mismatch', message, await identified(bytes));
}

/** @type {(outcome: Outcome | undefined, predatesRestart: boolean) => SDK.TransactionStatus} */
function statusOf(outcome, predatesRestart) {
  const { state = 'unsent', hash = null, isVerified: verified = false } = outcome ?? {};
  if (state === 'unsent' || state === 'queued' || state === 'pending')
    return { status: 'pending', hash: null, detail: OPEN, verified };
  if (outcome?.hasLapsed) return { status: 'unknown', hash: null, detail: LAPSED, verified };
  const effect = verified ? 'a proof shows that it has no effect' : 'may have been executed';
  const current = verified ? `A proof shows the status “${state}”.` : UNPROVEN;
  const text = predatesRestart
    ? `The transaction predates a chain restart, and ${effect}.`
    : current;
  return { status: state, hash, detail: text, verified };
}

/** @type {(verifier: Verifier, signed: string | Uint8Array) => Promise<SDK.TransactionStatus>} */
export async function transactionStatus(verifier, given) {
  const signed = await readSigned(verifier, given);
  const outcome = await verifier.fromThisChain(verifier.client.transactions.outcomeOf(signed));
  if (outcome.isVerified)
    await verifier.client.transactions.settle(signed.transaction, outcome.state);
  return statusOf(outcome, signed.genesisHash !== verifier.chain.genesisHash);
}

/** @type {(verifier: Verifier, signed: string | Uint8Array) => Promise<void>} */
export async function abandon(verifier, given) {
  await verifier.client.transactions.settle((await readSigned(verifier, given)).transaction);
}

/** @type {(verifier: Verifier, error: unknown, sent: Sent) => Promise<never>} */
export async function rethrowFromBroadcast(verifier, error, sent) {
  const { code, outcome, isFirst, cause: last } = /** @type {Rejection} */ (Object(error));
  const cause = fromNode(last ?? error);
  if (outcome || last) {
    // Any status may be true of another chain only.
    await verifier.identify().catch((other) => {
      if (!isTransient(other)) throw Object.assign(other, sent);
    });
  }
  if (code === 'client.unconfirmed') {
    const message = `The outcome of ${sent.hash} is unknown. Broadcast \`signed\` again.`;
    throw new AlthingError('wallet.unconfirmed', message, { cause, ...sent });
  }
  if (outcome?.hasLapsed) throw new AlthingError('trust.expired', LAPSED, sent);
  const predatesRestart = code === 'client.restarted';
  const { status, hash, detail, verified } = statusOf(outcome, predatesRestart);
  // The node's code stands, but not its advice: it may have kept the transaction.
  if (isFirst || status === 'pending') {
    const message = `The transaction is not confirmed. ${OPEN} ${cause.message}`;
    throw Object.assign(cause, sent, { message, hint: OPEN });
  }
  const fields = predatesRestart ? {} : { cause };
  if (verified && status === 'expired') throw new AlthingError('wallet.expired', detail, fields);
  if (verified) throw new AlthingError('wallet.replaced', detail, { ...fields, replacedBy: hash });
  const hint = predatesRestart
    ? 'Check the account’s statement before you create a new transaction.'
    : 'Broadcast the same bytes to another node, and do not create a new transaction. ' +
      'If no node has a proof, see “Settle an unknown outcome” in the SDK manual.';
  throw new AlthingError('wallet.outcome_unknown', detail, { hint, ...fields, ...sent });
}

/**
 * A transaction's fields, as the API writes them.
 * @type {(chain: Verifier['chain'], transaction: Transaction) => object}
 */
function signedFields(chain, transaction) {
  const { sender, feePayer = null, lane, validUntil, expiresAtMs, rightsVersion } = transaction;
  const { sequence, gasLimit, maxFee, memo, actions } = transaction;
  const text = new TextDecoder('utf-8', { ignoreBOM: true }).decode(fromHex(memo));
  return {
    sender,
    feePayer,
    lane,
    sequence: `${sequence}`,
    validUntil,
    ...(expiresAtMs != null && { expiresAtMs }),
    ...(rightsVersion != null && { rightsVersion }),
    gasLimit: `${gasLimit}`,
    maxFee: `${maxFee}`,
    memo,
    memoText: toHex(utf8(text)) === memo ? text : null,
    actions: apiForm(actions, chain),
  };
}

/**
 * Takes what it can from the proven transaction, because a node could report any action or address.
 * @type {(verifier: Verifier, result: Result, sent: Sent) => Promise<SDK.Receipt>}
 */
export async function receiptOf({ chain }, result, sent) {
  const { transaction, isOK } = result.receipt;
  const { hash, status, height, fee, index, gasUsed, events, ...reason } = Object(result);
  const final = { hash, status, height, ...signedFields(chain, transaction) };
  const unverified = { index, gasUsed, events };
  if (!isOK) {
    const { error, hint, facts } = reason;
    const code = isNodeCode(reason.code) ? reason.code : 'tx.failed';
    const receipt = { ...final, code, unverified: { ...unverified, fee, error, hint, facts } };
    throw reportedError(code, error, { hint, receipt, ...sent });
  }
  const created = (await createdAccounts(transaction, chain.prefix)).map(({ address }) => address);
  return Object({ ...final, code: 'ok', fee, created, unverified });
}

/** @param {number | undefined} timeoutMs */
export function checkedTimeout(timeoutMs = TIMEOUT_MS) {
  ensure(typeof timeoutMs === 'number' && timeoutMs > 0, 'timeoutMs must be positive.');
  return timeoutMs;
}

/**
 * @param {Context} context
 * @param {string | Uint8Array} given
 * @param {SDK.BroadcastOptions} [options]
 */
export async function broadcast({ verifier, subscriptions }, given, options = {}) {
  checkOptions(options, ['timeoutMs']);
  const timeoutMs = checkedTimeout(options.timeoutMs);
  const { bytes, genesisHash } = await readSigned(verifier, given);
  const sent = await identified(bytes);
  // A stream that was opened earlier must not start after this transaction's block.
  await Promise.all(subscriptions);
  const result = await verifier.client.transactions
    .broadcast(bytes, { genesisHash, timeoutMs })
    .catch((error) => rethrowFromBroadcast(verifier, error, sent));
  return receiptOf(verifier, result, sent);
}
