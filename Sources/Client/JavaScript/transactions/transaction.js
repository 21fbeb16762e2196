// How a transaction is built, tried, signed and followed until it is final.

import { keyOf, keysOf, lacksOwnKey } from '../accounts/authority.js';
import { Reader, concat, digest, fromHex, toHex, utf8 } from '../bytes.js';
import { encoded } from '../codec.js';
import { readIdentity } from '../light/genesis.js';
import { provenResult } from '../light/receipts.js';
import { atPrice, automaticFee } from './fees.js';
import { capital, duration, pace } from '../text/format.js';
import { sign } from '../keys.js';
import { lanesOf, slotForFile } from './lanes.js';
import { Problem, get, getBytes, list, post, sleep } from '../node.js';
import { outcomeOfError } from './outcome.js';
import { signWithPasskey } from '../accounts/passkeys.js';
import { FILE_BLOCKS_MAX, FILE_LIFETIME_MS, fileExpiry, needsRightsVersion, protocolVersion }
  from '../protocol.js';
import { chain, keyring, membershipIn } from '../session.js';
import { alone, among, choose, weightOf, withSignatures } from '../accounts/signers.js';
import * as wire from '../wire.js';

/** What a signature adds to the gas of a dry run without one, with its bytes. */
const signatureGas = { ed25519: 10_960, p256: 21_000, passkey: 24_000 };
/** In this order: the highest fee is set aside first, so that who has little needs less gas. */
const trialGas = [10_000_000, 1_000_000, 200_000, 60_000];
/** Bounds `Retry-After`, so that a caller can still enforce its own timeout. */
const RESEND_DELAY_MAX_MS = 30_000;
/** Matches `Motion.defaultLifetime`. */
const MOTION_LIFETIME_MS = 14 * 86_400_000;
const shortOfFunds = ['bank.insufficient_funds', 'bank.balance_too_small', 'fee.cannot_pay',
  'account.daily_limit'];
/** What a session key must be allowed for each action. */
const needs = { castBallot: 'vote', signPetition: 'vote', claimStream: 'claim',
  claimDeposit: 'claim', claimStake: 'claim', transfer: 'pay', delegate: 'stake',
  castRanking: 'vote', castAllocation: 'vote', comment: 'vote' };

export const bytesOf = (transaction) => encoded(wire.transaction, transaction);
export const messageOf = (transaction, genesisHash = chain.genesisHash) =>
  digest('alt.tx.v1', fromHex(genesisHash), bytesOf(transaction));
export const simulate = (transaction) => post('txs/simulate', concat(bytesOf(transaction), [0]));

/** All who have to sign, in the order in which a transaction has them. */
export async function setsOf({ lane, actions }, sender, payer, known) {
  const own = await keysOf(sender, known);
  const session = !choose(known, [own]) && sender.sessions?.find((each) => each.lane === lane);
  return [{ ...session ? alone(keyOf(session)) : own, role: 'Account signers' },
    payer && { ...await keysOf(payer, known), role: 'Fee payer’s signers' },
    ...actions.map(({ type, signers }) => /^(set|create)A/.test(type)
      && { ...signers, role: 'New signers' })].filter(Boolean);
}

/** Those of some keys that are still missed. Passkeys come last, since each asks the person. */
export const useful = (keys, sets, signed = []) => keys.reduce((added, key) =>
  (!among(signed, key) && sets.some((set) => among(set.keys, key)
    && weightOf(set, [...signed, ...added]) < set.threshold) ? [...added, key] : added), []);

/**
 * The account's session that lets one of the keys sign the actions.
 * @type {(account: object, keys: object[], actions: {type: string}[]) => any}
 */
export const sessionFor = ({ sessions }, keys, actions) => sessions?.find((each) =>
  among(keys, keyOf(each)) && actions.every(({ type }) => each.may.includes(needs[type])));

/**
 * A lost transaction expires soon. The height is random, so that two clients that make the same
 * payment do not produce the same bytes.
 * @param {number} height
 */
export const defaultExpiry = (height) => height + 1_000 + Math.floor(Math.random() * 9_000);

/**
 * The time that signed dates count from: this computer's, unless the genesis that signatures commit
 * to is a devnet's, whose clock can be warped.
 * @returns {Promise<number>}
 */
export async function signingTime() {
  const genesis = chain.kind === 'dev' && await readIdentity(await getBytes('genesis'));
  const isDevnet = genesis.kind === 'dev' && genesis.genesisHash === chain.genesisHash;
  return isDevnet ? (await get('status')).timeMs : Date.now();
}

/** The expected time between blocks. A burst of faster blocks does not last. */
export const blockTime = async () => Math.max(pace(await list('blocks', {}, 100)) || 0,
  Number(chain.parameter('consensus.blockInterval')));

/**
 * Tries what an account asks for, and settles its gas and its highest fee. For a committee,
 * plans a member's transaction that opens a motion.
 *
 * @param options `rightsVersion` comes from the account data that the user reviewed. Reading it
 *   here instead would let a stale form undo a newer key change.
 *   `payerKey` is the one-time key of an invitation that pays the fee.
 * @returns also `isWhole`: whether the keys suffice, `isKeyMissing`: whether the wallet's key was
 *   replaced, and `isShortened`: whether a reused lane limits the file's validity.
 * @throws the problem that sending it would meet.
 */
export async function plan(sender, actions, options = {}) {
  if (membershipIn(sender)) return planMotion(membershipIn(sender), actions, options);
  const { memo = '', feePayer, payerKey, keys = keyring, rightsVersion } = options;
  const [account, payer, { height, timeMs }] = await Promise.all([get(`accounts/${sender}`),
    payerKey ? { authority: { publicKey: payerKey } } : feePayer && get(`accounts/${feePayer}`),
    get('status')]);
  // What saves an account takes the place of whatever a thief lets wait.
  const isUrgent = /^(stop|revoke)/.test(actions[0].type);
  const transaction = {
    chainID: chain.chainID, sender, lane: 0, feePayer, actions, memo: toHex(utf8(memo)),
    sequence: isUrgent ? account.sequence : account.pendingSequence,
    validUntil: defaultExpiry(height),
  };
  if (needsRightsVersion(chain, actions)) transaction.rightsVersion = rightsVersion ?? 0;
  const session = !choose(keys, [await keysOf(account, keys)])
    && sessionFor(account, keys, actions);
  if (session) {
    const live = (await lanesOf(account)).find(({ lane }) => lane === session.lane);
    Object.assign(transaction, { lane: session.lane, sequence: live?.pendingSequence ?? 0 });
  }
  const sets = await setsOf(transaction, account, payer, keys);
  const chosen = choose(useful(keys, sets), sets);
  const head = { height, timeMs };
  let isShortened = false;
  if (!chosen) {
    // Others need time, and no other payment of the account may end it meanwhile.
    if (protocolVersion(chain) >= 3) {
      Object.assign(transaction, fileExpiry(chain, height, await signingTime()));
    } else {
      const blocks = Math.round(FILE_LIFETIME_MS / await blockTime());
      transaction.validUntil = height + Math.min(FILE_BLOCKS_MAX, blocks);
    }
    const { validUntil } = transaction;
    Object.assign(transaction,
      await slotForFile(account, head, { validUntil, sessionLane: session?.lane, isUrgent }));
    isShortened = transaction.validUntil < validUntil;
  }
  return { ...await estimate(transaction, chosen ?? sets.flatMap((set) => set.keys)), sets, session,
    isKeyMissing: !chosen && lacksOwnKey(account),
    head, isWhole: Boolean(chosen), isShortened, pace: isShortened && await blockTime() };
}

/** @type {(content: object, executor: string) => Promise<Record<string, any>>} */
export const simulateMotion = (content, executor) =>
  post('motions/dry-run', encoded(wire.motionContent, content), { executor });

/**
 * Matches `MotionContent.defaultTitle` for a list. A node takes any other repeated title as a sign
 * of a repeated payment.
 * @param {{type: string}[]} actions
 */
function listTitle(actions) {
  const words = actions[0].type.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
  return capital(words) + (actions.length > 1 ? ` (${actions.length} actions)` : '');
}

/**
 * The plan's simulation has the effects of the motion's actions, because those need the review.
 * @type {(membership: any, actions: object[], options: any) => Promise<any>}
 */
async function planMotion({ address: committee, member }, actions, { memo, feePayer }) {
  // Only a list without a note is signed with the default title.
  const title = memo || listTitle(actions);
  const opening = { type: 'openMotion', committee, title, actions, expires: MOTION_LIFETIME_MS };
  const [run, { threshold }] =
    await Promise.all([simulateMotion(opening, member), get(`committees/${committee}`)]);
  if (run.code !== 'ok') throw new Problem({ ...run, detail: run.error }, 422);
  const planned = await plan(member, [opening], { feePayer });
  const { events, proposals, deposit, warnings = [] } = run;
  return {
    ...planned,
    simulation: { ...planned.simulation, events, proposals, warnings: [] },
    motion: { ...opening, member, feePayer, threshold, deposit, warnings,
      executesAtOnce: threshold === 1 && planned.isWhole },
  };
}

/**
 * Counts the warnings, because their text can contain a time that changes with every block.
 * @type {(fresh: Record<string, any>, reviewed: Record<string, any>) => boolean}
 */
export const hasMotionChanged = ({ motion: now }, { motion: before }) =>
  now?.member !== before?.member || now?.threshold !== before?.threshold
  || now?.warnings.length > before?.warnings.length;

/**
 * Executes a motion that needs only its author's approval. Never throws: the motion exists, so a
 * failure must not lead back to opening it. Its page shows why it is still open.
 * @param {Record<string, any> | undefined} motion of the plan
 * @param {number} [id] of the motion that the plan opened, only from a proof
 * @returns {Promise<Record<string, any> | undefined>} the result of a successful execution
 */
export async function executeAtOnce(motion, id) {
  if (!motion?.executesAtOnce || !id) return undefined;
  const { member, title: memo, feePayer } = motion;
  const action = { type: 'executeMotion', motion: id, contentHash: await wire.motionHash(motion) };
  const result = await plan(member, [action], { memo, feePayer }).then(signed).then(send)
    .catch(() => null);
  return result?.status === 'ok' ? result : undefined;
}

/**
 * Completes a transaction with a gas limit and a maximum fee from a dry run.
 * @param {any} draft
 * @param {{kind: string}[]} signers
 * @throws the problem that sending it would meet.
 */
export async function estimate(draft, signers) {
  const transaction = { ...draft };
  const floor = chain.parameter('fees.priceFloor');
  let simulation;
  for (const gas of trialGas) {
    Object.assign(transaction, { gasLimit: gas, maxFee: atPrice(gas, floor) });
    const answer = await simulate(transaction);
    // With less gas it may be the gas that does not suffice; the money is what the person lacks.
    if (simulation && answer.code !== 'ok' && !shortOfFunds.includes(answer.code)) break;
    simulation = answer;
    if (!shortOfFunds.includes(answer.code)) break;
  }
  if (simulation.code !== 'ok') throw new Problem({ ...simulation, detail: simulation.error }, 422);
  // What others do meanwhile can lead a contract to write more than in its trial.
  // Concurrent votes on a motion, and concurrent nominations, also add gas.
  const mayGrow = draft.actions.some(({ type }) => /^(callContract|stand|\w+Motion)$/.test(type));
  const spare = mayGrow ? 128_000 : 0;
  const gasLimit = spare + Math.ceil(1.25 * signers.reduce(
    (gas, { kind }) => gas + signatureGas[kind], Number(simulation.gasUsed)));
  const { pool, congestion } = simulation;
  if (pool && !pool.leastFee) throw new Problem({ ...pool, detail: pool.error }, 503);
  const admission = pool && { numerator: pool.leastFee, denominator: transaction.gasLimit };
  const { maxFee, isFeeCapped } = automaticFee(gasLimit, floor, { admission, congestion });
  return { transaction: { ...transaction, gasLimit, maxFee }, simulation, isFeeCapped };
}

export async function signWith(keys, transaction) {
  const message = await messageOf(transaction);
  const signatures = [];
  for (const key of keys) {
    signatures.push(key.credential ? await signWithPasskey([key], message, key.credential)
      : { kind: key.kind, publicKey: key.publicKey, signature: toHex(await sign(key, message)) });
  }
  return signatures;
}

/** @returns the bytes to send, of a plan that is whole. */
export const signed = async ({ transaction, sets }, keys = keyring) => withSignatures(
  bytesOf(transaction), await signWith(choose(useful(keys, sets), sets), transaction));

/**
 * Sends a transaction and waits until it is final.
 *
 * Where the node stops answering the same bytes go out again and again: they happen once, however
 * often they arrive.
 *
 * @param {() => void} [onSilence] is told that it is not known yet whether the transaction arrived.
 * @returns the result of `provenResult`, and how many `seconds` it took.
 * @throws the node's problem, with an `outcome` unless the node never accepted the transaction.
 */
export async function send(bytes, onSilence) {
  const start = Date.now();
  const transaction = wire.transaction.read(new Reader(bytes, chain.prefix));
  for (let isRetry = false; ; isRetry = true) {
    try {
      const result = await post('txs', bytes, { wait: 'final', timeout: 10_000 });
      return provenResult(transaction, { ...result, seconds: duration(Date.now() - start) });
    } catch (problem) {
      const isOpen = !problem.status || problem.status === 429 || problem.status >= 500;
      if (!isOpen) {
        problem.outcome = await outcomeOfError(problem.code, isRetry, bytes);
        throw problem;
      }
      onSilence?.();
      await sleep(Math.min(problem.retryInMs ?? 1_500, RESEND_DELAY_MAX_MS));
    }
  }
}
