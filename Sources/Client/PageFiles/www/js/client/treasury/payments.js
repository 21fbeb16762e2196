// This browser's record of single payments, so that a reload, a crash or a second tab does not
// repeat one unnoticed.

import { fileText, readFile } from '../accounts/signers.js';
import { concat, fromHex, sha256, toHex, utf8 } from '../bytes.js';
import { encoded } from '../codec.js';
import { get, pageProblem } from '../node.js';
import { chain } from '../session.js';
import { loadRecords, readRecord, updateRecord, withStorageLock } from '../storage.js';
import { outcomeOfFile } from '../transactions/outcome.js';
import { bytesOf, send } from '../transactions/transaction.js';
import * as wire from '../wire.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {{sender: string, actions: Fields[], memo?: string}} Payment */
/**
 * @typedef {object} Attempt
 * @property {string} id the same for all attempts at one payment
 * @property {string} file the transaction, for status requests
 * @property {string} signed its signed bytes in hexadecimal
 * @property {number} atMs when it was signed, by this computer's clock
 * @property {string} [paidBy] its hash, once it has succeeded
 * @property {Attempt} [previous] the attempt to remember instead, if this one pays nothing
 */

/** After this long, the same payment is more likely a recurring one than a mistake. */
const PAID_MEMORY_MS = 86_400_000;
const ATTEMPTS_MAX = 200;

const storageKey = () => `payments.${chain.genesisHash}`;

/** @param {Payment} payment */
const idOf = async ({ sender, actions, memo = '' }) =>
  toHex(await sha256(concat(utf8(sender), encoded(wire.actions, actions), utf8(memo))));

/** @param {Attempt} attempt */
const isRelevant = ({ paidBy, atMs }) => !paidBy || Date.now() - atMs < PAID_MEMORY_MS;

/** @type {(id: string) => Attempt | undefined} */
const savedAttempt = (id) =>
  readRecord(storageKey())?.find(
    (/** @type {Attempt} */ each) => each.id === id && isRelevant(each),
  );

/** @param {(attempts: Attempt[]) => Attempt[]} change */
const updateAttempts = (change) =>
  updateRecord(storageKey(), (attempts = []) =>
    change(attempts.filter(isRelevant)).slice(-ATTEMPTS_MAX),
  );

/**
 * The latest attempt at the same payment.
 * @param {Payment} payment
 * @returns {Promise<{attempt: Attempt, state: string, hash?: string | null} | undefined>} `state`
 *   is that of an outcome, or `unsent` if the node has not seen the transaction
 */
export async function earlierAttempt(payment) {
  await loadRecords();
  const attempt = savedAttempt(await idOf(payment));
  if (!attempt) return undefined;
  if (attempt.paidBy) return { attempt, state: 'succeeded', hash: attempt.paidBy };
  const { transaction } = readFile(attempt.file, chain);
  const outcome = await outcomeOfFile(transaction, await get('status'));
  return { attempt, state: 'unsent', ...outcome };
}

/**
 * Commits a signed payment, which may then be sent.
 * @param {Payment} payment
 * @param {{transaction: Fields, bytes: Uint8Array}} signed
 * @param {Attempt} [reviewed] the earlier attempt that the user's review accounted for
 */
export const recordAttempt = (payment, { transaction, bytes }, reviewed) =>
  withStorageLock(async () => {
    const id = await idOf(payment);
    const latest = savedAttempt(id);
    if (latest && latest.signed !== reviewed?.signed) {
      throw pageProblem('repeated', 'This browser has already signed the same payment.');
    }
    const file = fileText(chain.genesisHash, bytesOf(transaction), []);
    const previous = latest && { ...latest, previous: undefined };
    const attempt = { id, file, signed: toHex(bytes), atMs: Date.now(), previous };
    await updateAttempts((all) => [...all.filter((old) => old.id !== id), attempt]);
    return attempt;
  });

/**
 * Sends a recorded attempt, and records what became of it.
 * @param {Attempt} attempt
 * @param {{isRetry: boolean, onSilence: () => void}} options
 */
export async function sendAttempt(attempt, { isRetry, onSilence }) {
  // If this write fails, the next review asks the node instead.
  const settle = (/** @type {Attempt[]} */ ...result) =>
    updateAttempts((all) =>
      all.flatMap((old) => (old.signed === attempt.signed ? result : old)),
    ).catch(() => {});
  const previous = attempt.previous ? [attempt.previous] : [];
  try {
    const result = await send(fromHex(attempt.signed), onSilence);
    await (result.status === 'ok'
      ? settle({ ...attempt, paidBy: result.hash })
      : settle(...previous));
    return result;
  } catch (error) {
    const problem = /** @type {Fields} */ (error);
    // A rejection says nothing about an earlier submission of the same bytes.
    if (isRetry) problem.outcome ??= { state: 'unknown' };
    if (!problem.outcome) await settle(...previous);
    throw error;
  }
}
