// Builds a transaction from an intent: its signers, lane, sequence, expiry, gas and fee.

import { alone, among, choose, keyOf, keysOf, useful } from '../accounts/signers.js';
import { toHex, utf8 } from '../bytes.js';
import { Problem, clientProblem, sleep } from '../connection.js';
import { Refusal } from '../light/blocks.js';
import { nextSequence, provenState } from '../light/receipts.js';
import { FILE_BLOCKS_MAX, FILE_LIFETIME_MS, fileExpiry, hasRule, pace } from '../protocol.js';
import { hasTrait, traitsOf } from '../wire.js';
import { estimate } from './gas.js';
import { lanesOf, slotForFile } from './lanes.js';
import {
  expiryOfRefused,
  refuseRepeat,
  refuseSuccessor,
  securesAccount,
  sequenceAfterOwn,
} from './unsettled.js';

/** @import {Client} from '../client.js' */
/** @import * as T from '../types.js' */

/** How long to wait for another client's pending transactions: a few blocks. */
const PENDING_POLL = { intervalMs: 250, countMax: 16 };

/**
 * All who must sign, in the order in which a transaction lists them.
 * @param {Client} _
 * @param {Pick<T.Transaction, 'lane' | 'actions'>} transaction
 * @param {T.Account} sender
 * @param {Pick<T.Account, 'address' | 'authority'> | null | undefined} payer
 * @param {T.Key[]} known searched for the key of an account that has never signed
 * @returns {Promise<T.SignerSet[]>}
 */
export async function setsOf(_, { lane, actions }, sender, payer, known) {
  const own = await keysOf(sender, known);
  const session = !choose(known, [own]) && sender.sessions?.find((each) => each.lane === lane);
  return [
    { ...(session ? alone(keyOf(session)) : own), role: 'Account signers' },
    ...(payer ? [{ ...(await keysOf(payer, known)), role: 'Fee payer’s signers' }] : []),
    ...actions
      .filter(hasTrait('namesSigners'))
      .map(({ signers }) => ({ .../** @type {T.SignerSet} */ (signers), role: 'New signers' })),
  ];
}

/**
 * Prefers the account's own signers to a session key, as `Parties.swift` does.
 * @type {(client: Client, actions: T.Action[], sender: T.Account,
 *   payer: Parameters<typeof setsOf>[3], keys: T.Signer[]) =>
 *   Promise<Pick<T.Plan, 'session' | 'sets' | 'signers' | 'isWhole'>>}
 */
async function chooseSigners(client, actions, sender, payer, keys) {
  /** @param {T.Session} session */
  const permits = (session) =>
    among(keys, keyOf(session)) &&
    actions.every((action) => session.may.includes(traitsOf(action).permission ?? ''));
  const isOwner = choose(keys, [await keysOf(sender, keys)]);
  const session = isOwner ? undefined : sender.sessions?.find(permits);
  const sets = await setsOf(client, { lane: session?.lane ?? 0, actions }, sender, payer, keys);
  const available = useful(keys, sets);
  const chosen = choose(available, sets);
  return { session, sets, signers: chosen ?? available, isWhole: Boolean(chosen) };
}

/**
 * The time that signed dates count from: this computer's, unless the genesis that signatures commit
 * to is a devnet's, whose clock can be warped.
 * @param {Client} client
 */
export async function signingTime({ genesis, node }) {
  const isDevnet = await genesis.isDevnet();
  return isDevnet ? /** @type {T.Head} */ (await node.get('status')).timeMs : Date.now();
}

/**
 * The expected time between blocks. A burst of faster blocks does not last.
 * @param {Client} client
 */
export const blockTime = async ({ chain, node }) =>
  Math.max(
    pace(await node.list('blocks', {}, 100)) || 0,
    Number(chain.parameter('consensus.blockInterval')),
  );

/**
 * Other signers need time, and no other transaction of the account may use the sequence meanwhile.
 * @type {(client: Client, height: number) => Promise<{validUntil: number, expiresAtMs?: number}>}
 */
async function expiryOfFile(client, height) {
  if (hasRule(client.chain, 'checksPreconditions'))
    return fileExpiry(client.chain, height, await signingTime(client));
  const blocks = Math.round(FILE_LIFETIME_MS / (await blockTime(client)));
  return { validUntil: height + Math.min(FILE_BLOCKS_MAX, blocks) };
}

/**
 * The sequence is only the node's claim.
 * @type {(client: Client, account: T.Account, head: T.Head,
 *   choice: {session?: T.Session, isWhole: boolean, isUrgent: boolean}) =>
 *   Promise<Pick<T.Transaction, 'lane' | 'sequence' | 'validUntil'> & {isShortened?: boolean}>}
 */
async function chooseSlot(client, account, head, { session, isWhole, isUrgent }) {
  if (!isWhole) {
    const expiry = await expiryOfFile(client, head.height);
    const wanted = { ...expiry, sessionLane: session?.lane, isUrgent };
    const slot = await slotForFile(client, account, head, wanted);
    return { ...expiry, ...slot, isShortened: slot.validUntil < expiry.validUntil };
  }
  // A lost transaction expires soon. The height is random, so that two clients that make the same
  // payment do not produce the same bytes.
  const validUntil = head.height + 1_000 + Math.floor(Math.random() * 9_000);
  // An urgent transaction takes the place of whatever a thief has left pending.
  if (!session) return { lane: 0, sequence: isUrgent ? 0 : account.pendingSequence, validUntil };
  const live = (await lanesOf(client, account)).find(({ lane }) => lane === session.lane);
  return { lane: session.lane, sequence: live?.pendingSequence ?? 0, validUntil };
}

const lapsedProblem = () =>
  clientProblem(
    'trust_expired',
    'Cannot verify the chain: the trusting period has expired.',
    'Get a recent checkpoint from a source that you trust, and enter it under Network.',
  );

/** @type {(error: unknown) => never} */
function rethrowUnverified(error) {
  if (error instanceof Problem) throw error;
  const reason = error instanceof Refusal ? error.message : 'The proof is missing or malformed.';
  throw clientProblem('unverified', `Cannot verify the account. ${reason}`, 'Use another node.');
}

/**
 * The proven sequence, or one that follows this client's own transactions. The node only says how
 * many of those it still has, so that a lost one does not block the lane. It could keep a signature
 * for any later sequence until other transactions unlock it.
 * @type {(slot: {sequence: T.Integer}, proven: bigint, afterOwn: bigint, actions: T.Action[]) =>
 *   number}
 */
function chooseSequence(slot, proven, afterOwn, actions) {
  const claimed = BigInt(slot.sequence);
  // Journals store it as JSON. It counts transactions, so it is far below 2^53.
  if (claimed <= afterOwn) return Number(claimed > proven ? claimed : proven);
  if (actions.every(securesAccount)) return Number(proven);
  // Signing the proven sequence would replace that transaction.
  throw clientProblem(
    'busy',
    'The node reports a pending transaction of this account from another device or session.',
    'Try again once it is final, or use another node.',
  );
}

/**
 * Signs, stores and sends nothing. The sequence and the expiry count from a verified block.
 * @type {(client: Client, intent: T.Intent, options: T.PlanOptions) => Promise<T.Plan>}
 * @throws the problem that sending the transaction would meet
 */
export async function plan(client, intent, options) {
  for (let count = 0; ; count += 1) {
    try {
      return await planOnce(client, intent, options);
    } catch (error) {
      if (Object(error).code !== 'client.busy' || count === PENDING_POLL.countMax) throw error;
      await sleep(PENDING_POLL.intervalMs);
    }
  }
}

/** @type {typeof plan} */
async function planOnce(client, intent, options) {
  const { keys, payerKey, isSponsored, mayShare, heightMin } = options;
  const { chain, node } = client;
  const { sender, actions, feePayer, memo = '' } = intent;
  const invitation = payerKey && { address: feePayer, authority: { publicKey: payerKey } };
  const [{ response: account, height, timeMs, state, isTrusted }, payer] = await Promise.all([
    provenState(client, `accounts/${sender}`).catch(rethrowUnverified),
    /** @type {Parameters<typeof setsOf>[3]} */ (invitation) ||
      (feePayer && !isSponsored ? node.get(`accounts/${feePayer}`) : null),
  ]);
  if (height < (heightMin ?? 0))
    throw clientProblem('stale', `The node returned stale data from block ${height}.`);
  if (!isTrusted && !actions.every(securesAccount)) throw lapsedProblem();
  const choice = await chooseSigners(client, actions, account, payer, keys);
  if (!choice.isWhole && !mayShare)
    throw clientProblem('cannot_sign', `The available keys cannot sign this for ${sender}.`);
  const head = { height, timeMs };
  const isUrgent = hasTrait('isUrgent')(actions[0]);
  const { isShortened = false, ...slot } = await chooseSlot(client, account, head, {
    ...choice,
    isUrgent,
  });
  const changesRights =
    hasRule(chain, 'checksPreconditions') && actions.some(hasTrait('changesRights'));
  const lane = { sender, lane: slot.lane };
  const next = await nextSequence(state, lane, height + 1).catch(rethrowUnverified);
  const afterOwn = sequenceAfterOwn(client, lane, next, head);
  const sequence = intent.sequence ?? chooseSequence(slot, next, afterOwn, actions);
  const inherited = choice.isWhole ? expiryOfRefused(client, { ...lane, sequence }, head) : null;
  const draft = {
    chainID: chain.chainID,
    sender,
    ...slot,
    sequence,
    validUntil: intent.validUntil ?? inherited ?? slot.validUntil,
    feePayer,
    ...(changesRights && { rightsVersion: intent.rightsVersion ?? 0 }),
    actions,
    memo: toHex(utf8(memo)),
  };
  // Before the dry run, which would blame the balance that the earlier attempt has spent.
  if (intent.sequence === undefined) {
    const mayRepeat = options.mayRepeat || actions.every(hasTrait('isRepeatable'));
    if (!mayRepeat) await refuseRepeat(client, draft);
    if (!options.mayFollowRefusal) await refuseSuccessor(client, draft, head);
  }
  const estimated = await estimate(client, draft);
  // After the dry run, in which an honest node explains a used sequence that the caller chose.
  if (BigInt(draft.sequence) < next) {
    const detail = `The node accepts sequence ${draft.sequence}, but the next is ${next}.`;
    throw clientProblem('unverified', detail, 'Use another node.');
  }
  return { ...estimated, ...choice, account, head, isShortened };
}
