// Gives programs the client's steps. An unsigned transaction is plain JSON, and is encoded from its
// fields at every step, so a program signs exactly what it has inspected.

import { checkedActions } from './actions.js';
import { identified } from './broadcast.js';
import {
  among,
  apiForm,
  fromHex,
  isGenuine,
  keyOf,
  keysOf,
  messageOf,
  toHex,
  utf8,
} from './client/index.js';
import {
  AlthingError,
  LAPSED,
  checkOptions,
  ensure,
  isNodeCode,
  reportedError,
  rethrow,
  unsigned,
} from './errors.js';
import { readAccount } from './reads.js';

/** @import * as SDK from './types.js' */
/** @import {Intent, Plan, Transaction} from './client/index.js' */
/** @import {Key} from './signers.js' */
/** @import {Verifier} from './verifier.js' */
/** @typedef {{verifier: Verifier, key: Key, address: string}} Account */

const FEE_MAX = 100_000n;
const MEMO_BYTES_MAX = 256;
const FIELDS =
  'genesisHash sender feePayer lane sequence validUntil gasLimit maxFee memo actions'.split(' ');

/** @param {unknown} memo */
function checkedMemo(memo) {
  ensure(typeof memo === 'string', 'memo must be a string.');
  ensure(utf8(memo).length <= MEMO_BYTES_MAX, 'memo must be at most 256 bytes.');
  return memo;
}

/** @type {(verifier: Verifier, transaction: SDK.UnsignedTransaction) => any} */
function encoderForm(verifier, transaction) {
  checkOptions(transaction, FIELDS);
  const { genesisHash, sender, feePayer, lane, memo, actions } = transaction;
  for (const name of FIELDS) {
    ensure(name === 'feePayer' || Object(transaction)[name] != null, `${name} is missing.`);
  }
  const { chain } = verifier;
  ensure(
    genesisHash === chain.genesisHash,
    'The transaction is for another chain.',
    'chain.mismatch',
  );
  return {
    chainID: chain.chainID,
    sender: verifier.address(sender),
    feePayer: feePayer == null ? null : verifier.address(feePayer),
    lane: unsigned('lane', lane, 16),
    sequence: unsigned('sequence', transaction.sequence),
    validUntil: unsigned('validUntil', transaction.validUntil),
    gasLimit: unsigned('gasLimit', transaction.gasLimit),
    maxFee: unsigned('maxFee', transaction.maxFee),
    memo: toHex(utf8(checkedMemo(memo))),
    actions: checkedActions(verifier, actions),
  };
}

/** @type {(transaction: {maxFee: SDK.Integer}, limit: SDK.Integer | undefined) => void} */
export function ensureFee({ maxFee }, limit = FEE_MAX) {
  ensure(
    BigInt(maxFee) <= unsigned('maxFee', limit),
    `The fee of up to ${maxFee} base units exceeds maxFee (${limit}). ` +
      'Raise it, or use another node.',
    'wallet.fee_limit',
  );
}

/** @type {(verifier: Verifier, transaction: Transaction) => SDK.UnsignedTransaction} */
const unsignedForm = ({ chain }, transaction) => ({
  genesisHash: chain.genesisHash,
  sender: transaction.sender,
  feePayer: transaction.feePayer ?? null,
  lane: Number(transaction.lane),
  sequence: `${BigInt(transaction.sequence)}`,
  validUntil: Number(transaction.validUntil),
  gasLimit: `${transaction.gasLimit}`,
  maxFee: `${transaction.maxFee}`,
  memo: new TextDecoder('utf-8', { ignoreBOM: true }).decode(fromHex(transaction.memo)),
  actions: apiForm(transaction.actions, chain),
});

/** @type {(account: Account, actions: unknown, options: SDK.BuildOptions) => Intent} */
export function intentOf({ verifier, address }, actions, options) {
  const { memo = '', sequence, validUntil } = options;
  const feePayer = options.feePayer == null ? null : verifier.address(options.feePayer.address);
  ensure(feePayer !== address, 'feePayer must be another account than the sender.');
  return {
    sender: address,
    feePayer,
    actions: checkedActions(verifier, actions),
    memo: checkedMemo(memo),
    ...(sequence !== undefined && { sequence: unsigned('sequence', sequence) }),
    ...(validUntil !== undefined && { validUntil: Number(unsigned('validUntil', validUntil, 53)) }),
  };
}

/**
 * The node supplies only the gas and fee estimates.
 * @param {Account} account
 */
export async function planOptions({ verifier, key }) {
  await verifier.refresh();
  return { keys: [key], isSponsored: true, heightMin: verifier.height };
}

const BUILD_ATTEMPTS_MAX = 5;

/** @type {(error: unknown) => Promise<never>} */
export async function rethrowFromPlan(error) {
  const { code, message, hint, bytes } = Object(error);
  if (code === 'client.unsettled') {
    const advice = 'Broadcast `signed` to settle it. Give equal payments different memos.';
    const fields = { hint: advice, ...(await identified(bytes)) };
    throw new AlthingError('wallet.unsettled', `${message} ${advice}`, fields);
  }
  ensure(code !== 'client.cannot_sign', message, 'wallet.cannot_sign');
  ensure(code !== 'client.unverified', message, 'proof.invalid');
  ensure(code !== 'client.trust_expired', LAPSED, 'trust.expired');
  ensure(code !== 'client.stale', message, 'proof.stale');
  ensure(code !== 'client.busy', `${message} ${hint}`, 'proof.stale');
  rethrow(error);
}

/**
 * @type {(account: Account, actions: unknown, options: SDK.BuildOptions) =>
 *   Promise<{transaction: SDK.UnsignedTransaction, simulation: Plan['simulation']}>}
 */
export async function build(account, actions, options) {
  const { verifier } = account;
  const intent = intentOf(account, actions, options);
  for (let attempt = 1; ; attempt += 1) {
    const planning = await planOptions(account);
    try {
      const { transaction, simulation } = await verifier.client.transactions.plan(intent, planning);
      return { simulation, transaction: unsignedForm(verifier, transaction) };
    } catch (error) {
      // Another program used the sequence between the account's proof and the dry run.
      const isOvertaken = Object(error).code === 'tx.sequence_too_low' && intent.sequence == null;
      if (!isOvertaken || attempt === BUILD_ATTEMPTS_MAX) await rethrowFromPlan(error);
    }
  }
}

/** @type {(verifier: Verifier, transaction: SDK.UnsignedTransaction) => Promise<any>} */
export async function simulate(verifier, transaction) {
  const request = verifier.client.transactions.simulate(encoderForm(verifier, transaction));
  const simulation = await verifier.fromThisChain(request);
  const { code, error, hint, facts } = Object(simulation);
  ensure(isNodeCode(code), 'The response is malformed.', 'node.bad_response');
  if (code !== 'ok') throw reportedError(code, error, { hint, facts });
  return simulation;
}

/**
 * @type {(verifier: Verifier, feePayer?: SDK.FeePayer) =>
 *   import('./client/index.js').SubmitOptions['sponsor']}
 */
export function sponsorOf(verifier, feePayer) {
  if (!feePayer) return undefined;
  ensure(typeof feePayer.sponsor === 'function', 'feePayer.sponsor is missing.');
  return async (message, transaction) => {
    const request = async () => feePayer.sponsor(unsignedForm(verifier, transaction));
    const signature = await request().catch((cause) => {
      if (cause instanceof AlthingError) throw cause;
      throw new AlthingError('signer.failed', 'The fee payer failed or declined.', { cause });
    });
    const isValid = signature && (await isGenuine(signature, message));
    ensure(isValid, 'The fee payer’s signature is not for this transaction.', 'signer.failed');
    return signature;
  };
}

/**
 * Makes no request to the node.
 * @type {(account: Account, transaction: SDK.UnsignedTransaction, options: SDK.SignOptions) =>
 *   Promise<string>}
 */
export async function sign({ verifier, key, address }, given, { maxFee, feePayer }) {
  const transaction = encoderForm(verifier, given);
  ensure(transaction.sender === address, `The sender is not this wallet’s account, ${address}.`);
  ensure(
    transaction.feePayer === (feePayer == null ? null : verifier.address(feePayer.address)),
    'Pass the same feePayer to build and to sign.',
  );
  const payer = sponsorOf(verifier, feePayer);
  ensureFee(transaction, maxFee);
  return toHex((await verifier.client.transactions.sign(transaction, [key], payer)).bytes);
}

/**
 * @type {(account: Account, transaction: SDK.UnsignedTransaction, maxFee?: SDK.Integer) =>
 *   Promise<SDK.Signature>}
 */
export async function sponsor({ verifier, key, address }, given, maxFee) {
  const transaction = encoderForm(verifier, given);
  ensure(
    transaction.feePayer === address,
    `The fee payer is not this wallet’s account, ${address}.`,
  );
  ensureFee(transaction, maxFee);
  // Senders and fee payers sign the same message, so this signature could also spend.
  const sender = await readAccount(verifier, transaction.sender);
  const { keys } = await keysOf(sender, [key]).catch(rethrow);
  ensure(
    !among([...keys, ...sender.sessions.map(keyOf)], key),
    'This key can also sign for the sender, so its signature would authorize the actions.',
    'wallet.cannot_sign',
  );
  return key.sign(await messageOf(transaction, verifier.chain.genesisHash));
}
