// This browser's journal of signed transactions, so that a reload, a crash or a second tab does not
// repeat one unnoticed. An error never removes an entry: the node may have relayed it anyway.

import {
  FILE_LIFETIME_MS,
  concat,
  encoded,
  fileText,
  fromHex,
  isEqual,
  readJournalFile,
  sha256,
  toHex,
  utf8,
  wire,
} from '../../client/index.js';
import { client, pageProblem } from '../node.js';
import { chain, journalKeys } from '../session.js';
import { loadRecords, readRecord, updateRecord } from '../storage.js';
import { resend } from './transaction.js';

/** @typedef {Record<string, any>} Fields */
/**
 * What the user asked for. Its actions have relative times as they were typed.
 * @typedef {{sender: string, actions: Fields[], memo?: string}} Intent
 */
/**
 * @typedef {object} Attempt
 * @property {string} id the same for all attempts at one intent
 * @property {string} file the transaction file
 * @property {string} signed its signed bytes in hexadecimal
 * @property {number} atMs when it was signed, by this computer's clock
 * @property {string} [paidBy] its hash, once it has succeeded
 * @property {boolean} [isProven] if false, an earlier release had no proof, so it is checked again
 * @property {boolean} [isShared] whether it needs other people's signatures
 * @property {Fields} [labels] the texts and links of its result screen; release 0.4 stored none
 * @property {Attempt | Attempt[]} [previous] what it repeats, newest first; release 0.4 kept one
 */
/**
 * `state` is that of an outcome. A transaction that was signed before a chain restart is
 * `kept`, `undone` or `unsettled`.
 * @typedef {{attempt: Attempt, state: string, hash?: string | null, previous?: Status[]}} Status
 */

/** After this long, the same payment is more likely a recurring one than a mistake. */
const PAID_MEMORY_MS = 86_400_000;
const ATTEMPTS_MAX = 200;
const PREVIOUS_MAX = 4;

/** @type {(older: Attempt, own: Attempt) => Attempt[]} */
function merge(older, own) {
  const all = [...previousOf(own), older, ...previousOf(older)];
  return [{ ...own, previous: [...new Map(all.map((each) => [each.signed, each])).values()] }];
}

/** Release 0.4 journaled only payments, under this key. */
const storageKey = () => ({ ...journalKeys('payments'), merge });

/**
 * Whether a duplicate costs no more than its fee. The journal never refuses these, so that a full
 * disk or a stuck transaction cannot keep a user from voting or from stopping a thief.
 * @param {Intent} intent
 */
export const isRepeatable = ({ actions }) => actions.every(wire.hasTrait('isRepeatable'));

/** @param {Intent} intent */
async function idOf({ sender, actions, memo = '' }) {
  // A proposal's deposit comes from a dry run, and may differ between two reviews.
  const asked = actions.map((each) => (each.conditions ? { ...each, deposit: 0 } : each));
  return toHex(await sha256(concat(utf8(sender), encoded(wire.actions, asked), utf8(memo))));
}

/** @param {Attempt} attempt */
const isRelevant = ({ paidBy, isShared, atMs }) =>
  Date.now() - atMs < PAID_MEMORY_MS + (isShared ? FILE_LIFETIME_MS : paidBy ? 0 : Infinity);

/** @param {(attempts: Attempt[]) => Attempt[]} change */
const updateAttempts = (change) =>
  updateRecord(storageKey(), (attempts = []) => {
    const all = change(attempts.filter(isRelevant));
    // An unconfirmed transaction is the likeliest to be repeated, so successes go first.
    const evicted = [...all]
      .sort((one, other) => Number(!one.paidBy) - Number(!other.paidBy))
      .slice(0, -ATTEMPTS_MAX);
    return all.filter((each) => !evicted.includes(each));
  });

/** @param {Attempt} attempt */
const previousOf = ({ previous }) => [previous ?? []].flat().filter(isRelevant);

/**
 * An attempt's ID omits the deposit, fee payer, reason, motion title and resolved times.
 * @type {(attempt: Attempt, actions: Fields[], feePayer?: string) => boolean}
 */
export function signsExactly({ file }, actions, feePayer) {
  const { transaction } = readJournalFile(file, chain);
  return (
    (transaction.feePayer ?? null) === (feePayer ?? null) &&
    isEqual(encoded(wire.actions, transaction.actions), encoded(wire.actions, actions))
  );
}

/** @type {(id: string) => Promise<Status | undefined>} */
export async function attemptStatus(id) {
  await loadRecords();
  /** @type {Attempt[]} */
  const attempts = readRecord(storageKey()) ?? [];
  const attempt = attempts.find((each) => each.id === id && isRelevant(each));
  if (!attempt) return undefined;
  const [latest, ...previous] = await Promise.all([attempt, ...previousOf(attempt)].map(statusOf));
  return { ...latest, previous };
}

/** @type {(attempt: Attempt) => Promise<Status>} */
async function statusOf(attempt) {
  const { genesisHash, transaction } = readJournalFile(attempt.file, chain);
  const isCurrent = genesisHash === chain.genesisHash;
  if (isCurrent && attempt.isProven) return { attempt, state: 'succeeded', hash: attempt.paidBy };
  const outcome = await client.transactions.outcomeOf({ transaction, genesisHash });
  if (isCurrent) return { attempt, ...outcome };
  if (outcome.isVerified) return { attempt, state: 'undone' };
  return { attempt, state: outcome.isKept && attempt.isProven ? 'kept' : 'unsettled' };
}

/** @type {(intent: Intent) => (error: unknown) => undefined} */
const ignoreIfRepeatable = (intent) => (error) => {
  if (!isRepeatable(intent)) throw error;
};

/** @param {Intent} intent */
export const earlierAttempt = async (intent) =>
  attemptStatus(await idOf(intent)).catch(ignoreIfRepeatable(intent));

/** @type {(intent: Intent, latest?: Attempt, reviewed?: Attempt) => boolean} */
const isUnreviewed = (intent, latest, reviewed) =>
  Boolean(latest && latest.signed !== reviewed?.signed && !isRepeatable(intent));

const repeatedProblem = () =>
  pageProblem('repeated', 'This browser has already signed the same transaction.');

/**
 * A dry run fails if another tab has just sent the same transaction. That is then what to report.
 * @type {(problem: unknown, intent: Intent, reviewed?: Attempt) => Promise<never>}
 */
export async function rethrowAsRepetition(problem, intent, reviewed) {
  const latest = await earlierAttempt(intent).catch(() => undefined);
  throw isUnreviewed(intent, latest?.attempt, reviewed) ? repeatedProblem() : problem;
}

/**
 * Commits a signed transaction, which may then be sent or shared.
 * @param {Intent} intent
 * @param {{transaction: Fields, signatures: Fields[], bytes: Uint8Array, isWhole: boolean,
 *   labels?: Fields}} signed
 * @param {Attempt} [reviewed] the earlier attempt that the user's review accounted for
 * @returns {Promise<Attempt>}
 */
export async function recordAttempt(intent, signed, reviewed) {
  const { transaction, signatures, bytes, isWhole, labels } = signed;
  const attempt = {
    id: await idOf(intent),
    file: fileText(chain.genesisHash, wire.bytesOf(transaction), signatures),
    signed: toHex(bytes),
    atMs: Date.now(),
    isShared: !isWhole,
    labels,
  };
  let isDuplicate = false;
  await updateAttempts((all) => {
    const latest = all.find(({ id }) => id === attempt.id);
    isDuplicate = isUnreviewed(intent, latest, reviewed);
    if (isDuplicate) return all;
    const previous = (latest && !isRepeatable(intent) ? [latest, ...previousOf(latest)] : [])
      .slice(0, PREVIOUS_MAX)
      .map(({ previous: _, ...each }) => each);
    return [...all.filter((each) => each !== latest), { ...attempt, previous }];
  }).catch(ignoreIfRepeatable(intent));
  if (!isDuplicate) return attempt;
  throw repeatedProblem();
}

/** @type {(attempt: Attempt, onRetry?: () => void) => Promise<Fields>} */
export async function resendAttempt(attempt, onRetry) {
  const { transaction } = readJournalFile(attempt.file, chain);
  return recordResult(attempt, await resend(transaction, fromHex(attempt.signed), onRetry));
}

/** @type {(attempt: Attempt, result: Fields) => Promise<Fields>} */
export async function recordResult({ signed }, result) {
  if (result.status !== 'ok') return result;
  const paid = { paidBy: result.hash, isProven: true };
  // If this write fails, the next review asks the node instead.
  await updateAttempts((all) =>
    all.map((each) => (each.signed === signed ? { ...each, ...paid } : each)),
  ).catch(() => {});
  return result;
}
