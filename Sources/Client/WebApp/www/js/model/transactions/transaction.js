// Sends the web app's transactions: with this browser's keys, and for a committee as a motion.

import { Problem, encoded, followUpCeiling, signWithKey, toHex, wire }
  from '../../client/index.js';
import { learnKeys } from '../accounts/authority.js';
import { signWithPasskey } from '../accounts/passkeys.js';
import { client, get, pageProblem, post } from '../node.js';
import { chain, keyring, membershipIn } from '../session.js';
import { loadRecords } from '../storage.js';
import { capital, duration } from '../text/format.js';
import { isFundedAfterWait, totalAmount } from '../treasury/streams.js';

/** Matches `Motion.defaultLifetime`. */
const MOTION_LIFETIME_MS = 14 * 86_400_000;

/** @param {any} key of the keyring */
export function signerOf(key) {
  const { kind, publicKey, credential } = key;
  const sign = async (message) => (credential ? signWithPasskey([key], message, credential)
    : { kind, publicKey, signature: toHex(await signWithKey(key, message)) });
  return { kind, publicKey, sign };
}

/**
 * What an account asks for, as the client takes it. A committee's member opens a motion instead.
 * @returns also `review`, which adds to the client's plan what a review shows.
 */
async function request(sender, actions, given) {
  const { memo, feePayer, rightsVersion, keys = keyring, ...rest } = given;
  // Another tab may have met a refusal. Unreadable storage must not stop a vote, and the journals
  // refuse everything else then.
  await loadRecords().catch(() => {});
  // The journals refuse a repeat, unless the user has seen the earlier attempt.
  const options = { mayShare: true, mayRepeat: true, ...rest,
    keys: (await learnKeys(keys)).map(signerOf) };
  const membership = membershipIn(sender);
  const { intent, withMotion = (planned) => planned } = membership
    ? await requestMotion(membership, actions, memo, feePayer)
    : { intent: { sender, actions, memo, feePayer, rightsVersion } };
  const review = async (planned) => withMotion({ ...planned,
    pace: planned.isShortened && await client.transactions.blockTime() });
  return { intent, options, review };
}

/**
 * @type {(sender: string, actions: any[], options?: Record<string, any>) => Promise<any>}
 * @throws the problem that sending it would meet.
 */
export async function plan(sender, actions, given = {}) {
  const { intent, options, review } = await request(sender, actions, given);
  return review(await client.transactions.plan(intent, options));
}

/**
 * Plans again, and sends what `confirm` approves. Without enough keys, there is no `result`.
 * @type {(sender: string, actions: any[], options?: Record<string, any>) => Promise<any>}
 */
export async function submit(sender, actions, { confirm, journal, ...given } = {}) {
  const { intent, options, review } = await request(sender, actions, given);
  let [reviewed, startMs] = [];
  const { result, ...signed } = await client.transactions.submit(intent, { ...options,
    async confirm(planned) {
      reviewed = await review(planned);
      await confirm?.(reviewed);
    },
    async journal(own) {
      await journal?.({ ...own, ...reviewed });
      startMs = Date.now();
    } });
  return { ...signed, ...reviewed,
    result: result && await shown(signed.transaction, result, startMs) };
}

/**
 * Sends the second transaction of a reviewed plan. The user does not see its fee, so the reviewed
 * one bounds it.
 * @type {(reviewed: any, sender: string, actions: any[], options: object) => Promise<any>}
 */
export async function submitFollowUp(reviewed, sender, actions, options) {
  function confirm({ transaction }) {
    if (transaction.maxFee <= followUpCeiling(reviewed.transaction)) return;
    throw pageProblem('fee_rose', 'The fee is higher than you approved, so nothing was signed.');
  }
  return (await submit(sender, actions, { ...options, confirm, mayShare: false })).result;
}

/**
 * Sends a transaction that was signed earlier.
 * @type {(transaction: any, bytes: Uint8Array, onRetry?: () => void) => Promise<any>}
 */
export async function resend(transaction, bytes, onRetry) {
  const startMs = Date.now();
  return shown(transaction, await client.transactions.broadcast(bytes, { onRetry }), startMs);
}

/**
 * A result as its screen shows it.
 * @type {(transaction: any, result: any, startMs?: number) => Promise<any>}
 */
export const shown = async (transaction, result, startMs) => ({ ...result,
  opensMotion: transaction.actions[0].type === 'openMotion',
  seconds: startMs && duration(Date.now() - startMs),
  created: (await wire.createdAccounts(transaction, chain.prefix))
    .find(({ type }) => type !== 'createContract') });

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
 * A node simulates a motion at today's allowance, which grows during the motion's wait. Only plain
 * payments from one budget qualify, because the dry run has stopped before any later action.
 * @type {(run: Record<string, any>, actions: any[], delay?: number) => Promise<boolean>}
 */
async function awaitsAllowance({ code }, actions, delay) {
  if (code !== 'stream.above_allowance' || !delay) return false;
  const [{ stream }] = actions;
  return actions.every((each) => each.type === 'payFromStream' && each.stream === stream)
    && isFundedAfterWait(await get(`streams/${stream}`), totalAmount(actions), delay);
}

const ALLOWANCE_WARNING = 'The budget will have enough only during the motion’s wait, so the dry '
  + 'run could not check every payment.';

/** The plan's simulation gets the effects of the motion's actions, which need the review. */
async function requestMotion({ address: committee, member }, actions, memo, feePayer) {
  // Only an earlier release's list without a note is signed with the default title.
  const title = memo || listTitle(actions);
  const opening = { type: 'openMotion', committee, title, actions, expires: MOTION_LIFETIME_MS };
  const [run, { threshold, delay }] =
    await Promise.all([simulateMotion(opening, member), get(`committees/${committee}`)]);
  const isEarly = await awaitsAllowance(run, actions, delay);
  if (run.code !== 'ok' && !isEarly) throw new Problem({ ...run, detail: run.error }, 422);
  const { events, proposals, deposit } = run;
  const warnings = [...run.warnings ?? [], ...isEarly ? [ALLOWANCE_WARNING] : []];
  const withMotion = (planned) => ({
    ...planned,
    simulation: { ...planned.simulation, events, proposals, warnings: [] },
    motion: { ...opening, member, feePayer, threshold, delay, deposit, warnings,
      executesAtOnce: threshold === 1 && !delay && planned.isWhole },
  });
  return { intent: { sender: member, actions: [opening], feePayer }, withMotion };
}

/**
 * Counts the warnings, because their text can contain a time that changes with every block.
 * @type {(fresh: Record<string, any>, reviewed: Record<string, any>) => boolean}
 */
export const hasMotionChanged = ({ motion: now }, { motion: before }) =>
  now?.member !== before?.member || now?.threshold !== before?.threshold
  || now?.delay !== before?.delay || now?.warnings.length > before?.warnings.length;

/**
 * Executes a motion that needs only its author's approval. Never throws: the motion exists, so a
 * failure must not lead back to opening it. Its page shows why it is still open.
 * @param {Record<string, any> | undefined} reviewed the plan that opened the motion
 * @param {import('../../client/index.js').Result} opening
 * @returns {Promise<Record<string, any> | undefined>} the result of a successful execution
 */
export async function executeAtOnce(reviewed, { receipt }) {
  const motion = reviewed?.motion;
  const id = receipt.motion;
  if (!motion?.executesAtOnce || !id) return undefined;
  const { member, title: memo, feePayer } = motion;
  const action = { type: 'executeMotion', motion: id, contentHash: await wire.motionHash(motion) };
  const result = await submitFollowUp(reviewed, member, [action], { memo, feePayer })
    .catch(() => null);
  return result?.status === 'ok' ? result : undefined;
}
