// Builds, simulates and signs transactions. An unsigned transaction is plain JSON, and is encoded
// from its fields at every step, so a program signs exactly what it has inspected.

import { checkedActions } from './actions.js';
import { AlthingError, checkOptions, ensure, rethrow, unsigned } from './errors.js';
import { readAccount } from './reads.js';

/** @import * as SDK from './types.js' */
/** @import {Key} from './signers.js' */
/** @import {Verifier} from './verifier.js' */
/** @typedef {{verifier: Verifier, key: Key, address: string}} Account */

const FEE_MAX = 100_000n;
const MEMO_BYTES_MAX = 256;
/** How far the node's status may be ahead of the block that it has just proven. */
const HEIGHT_LEAD_MAX = 10_000;
const FIELDS =
  'genesisHash sender feePayer lane sequence validUntil gasLimit maxFee memo actions'.split(' ');

/** @type {(verifier: Verifier, memo: unknown) => string} */
function memoBytes({ layer }, memo) {
  ensure(typeof memo === 'string', 'memo must be a string.');
  ensure(layer.utf8(memo).length <= MEMO_BYTES_MAX, 'memo must be at most 256 bytes.');
  return layer.toHex(layer.utf8(memo));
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
    memo: memoBytes(verifier, memo),
    actions: checkedActions(verifier, actions),
  };
}

/** @type {(transaction: {maxFee: bigint}, limit: SDK.Integer | undefined) => void} */
function ensureFee({ maxFee }, limit = FEE_MAX) {
  ensure(
    maxFee <= unsigned('maxFee', limit),
    `The fee of up to ${maxFee} base units exceeds maxFee (${limit}). ` +
      'Raise it, or use another node.',
    'wallet.fee_limit',
  );
}

/**
 * The lane in which the key may sign the actions, and its next free sequence.
 * @type {(account: Account, actions: any[]) => Promise<{lane: number, sequence: string}>}
 */
async function nextSlot({ verifier, key, address }, actions) {
  const { layer } = verifier;
  // Unlike a proven account, this one counts the transactions in the mempool.
  const account = await layer.get(`accounts/${address}`);
  if (layer.choose([key], [await layer.keysOf(account, [key])])) {
    return { lane: 0, sequence: account.pendingSequence };
  }
  const lane = layer.sessionFor(account, [key], actions)?.lane;
  ensure(lane, `This key alone cannot sign this for ${address}.`, 'wallet.cannot_sign');
  const lanes = await layer.list(`accounts/${address}/lanes`);
  return { lane, sequence: lanes.find((each) => each.lane === lane)?.pendingSequence ?? '0' };
}

/**
 * The kind of key whose signature the fee payer may need the most gas for.
 * @type {(verifier: Verifier, address: string) => Promise<{kind: string}>}
 */
async function payerKey({ layer }, address) {
  const { keys } = layer.signersOf((await layer.get(`accounts/${address}`)).authority);
  return [...keys].find(({ kind }) => kind === 'p256') ?? { kind: 'ed25519' };
}

/**
 * The node supplies only the sequence, the height, and the gas and fee estimates.
 * @type {(account: Account, actions: unknown, options: SDK.BuildOptions) =>
 *   Promise<{transaction: SDK.UnsignedTransaction, simulation: any}>}
 */
export async function build(account, given, options) {
  const { verifier, key, address: sender } = account;
  const { layer, chain } = verifier;
  const { memo = '', sequence, validUntil } = options;
  const feePayer = options.feePayer == null ? null : verifier.address(options.feePayer.address);
  ensure(feePayer !== sender, 'feePayer must be another account than the sender.');
  const actions = checkedActions(verifier, given);
  const draft = {
    chainID: chain.chainID,
    sender,
    feePayer,
    actions,
    memo: memoBytes(verifier, memo),
  };
  const chosen = {
    ...(sequence !== undefined && { sequence: unsigned('sequence', sequence) }),
    ...(validUntil !== undefined && { validUntil: unsigned('validUntil', validUntil, 53) }),
  };

  await verifier.refresh();
  const [slot, { height }, payer] = await Promise.all([
    nextSlot(account, actions),
    verifier.identify(),
    feePayer && payerKey(verifier, feePayer),
  ]);
  ensure(
    Number.isSafeInteger(height) && height <= verifier.height + HEIGHT_LEAD_MAX,
    'The node reports a height far above its verified block. Use another node.',
    'node.bad_response',
  );
  const { transaction, simulation } = await layer.estimate(
    { ...draft, ...slot, validUntil: layer.defaultExpiry(height), ...chosen },
    payer ? [key, payer] : [key],
  );
  return {
    simulation,
    transaction: {
      genesisHash: chain.genesisHash,
      sender,
      feePayer,
      lane: Number(transaction.lane),
      sequence: `${BigInt(transaction.sequence)}`,
      validUntil: Number(transaction.validUntil),
      gasLimit: `${transaction.gasLimit}`,
      maxFee: `${transaction.maxFee}`,
      memo,
      actions: layer.apiForm(actions),
    },
  };
}

/** @type {(verifier: Verifier, transaction: SDK.UnsignedTransaction) => Promise<any>} */
export async function simulate(verifier, transaction) {
  const request = verifier.layer.simulate(encoderForm(verifier, transaction));
  const simulation = await verifier.fromThisChain(request);
  const { code, error, hint, facts } = simulation ?? {};
  ensure(typeof code === 'string', 'The response is malformed.', 'node.bad_response');
  if (code !== 'ok') throw new AlthingError(code, error, { hint, facts });
  return simulation;
}

/**
 * Makes no request to the node.
 * @type {(account: Account, transaction: SDK.UnsignedTransaction, options: SDK.SignOptions) =>
 *   Promise<string>}
 */
export async function sign({ verifier, key, address }, given, { maxFee, feePayer }) {
  const { layer } = verifier;
  const transaction = encoderForm(verifier, given);
  ensure(transaction.sender === address, `The sender is not this wallet’s account, ${address}.`);
  ensure(
    transaction.feePayer === (feePayer == null ? null : verifier.address(feePayer.address)),
    'Pass the same feePayer to build and to sign.',
  );
  ensure(!feePayer || typeof feePayer.sponsor === 'function', 'feePayer.sponsor is missing.');
  ensureFee(transaction, maxFee);
  const message = await layer.messageOf(transaction);
  const signatures = [await key.sign(message)];
  if (feePayer) {
    const signature = await (async () => feePayer.sponsor(structuredClone(given)))().catch(
      (cause) => {
        if (cause instanceof AlthingError) throw cause;
        throw new AlthingError('signer.failed', 'The fee payer failed or declined.', { cause });
      },
    );
    const isValid = signature && (await layer.isGenuine(signature, message));
    ensure(isValid, 'The fee payer’s signature is not for this transaction.', 'signer.failed');
    if (!layer.among(signatures, signature)) signatures.push(signature);
  }
  return layer.toHex(layer.withSignatures(layer.bytesOf(transaction), signatures));
}

/**
 * @type {(account: Account, transaction: SDK.UnsignedTransaction, maxFee?: SDK.Integer) =>
 *   Promise<SDK.Signature>}
 */
export async function sponsor({ verifier, key, address }, given, maxFee) {
  const { layer } = verifier;
  const transaction = encoderForm(verifier, given);
  ensure(
    transaction.feePayer === address,
    `The fee payer is not this wallet’s account, ${address}.`,
  );
  ensureFee(transaction, maxFee);
  // Senders and fee payers sign the same message, so this signature could also spend.
  const sender = await readAccount(verifier, transaction.sender);
  const { keys } = await layer.keysOf(sender, [key]).catch(rethrow);
  ensure(
    !layer.among([...keys, ...sender.sessions.map(layer.keyOf)], key),
    'This key can also sign for the sender, so its signature would authorize the actions.',
    'wallet.cannot_sign',
  );
  return key.sign(await layer.messageOf(transaction));
}
