// The outcome of a journaled transaction. It replaces the review in the browser's history, so that
// Reload and Back never offer to sign again. With a hash as its ID, it shows a refused transaction
// that keeps its account from signing another.

import { Problem, fromHex, readJournalFile, wire } from '../client/index.js';
import { client, pageProblem } from '../model/node.js';
import { chain } from '../model/session.js';
import { loadRecords } from '../model/storage.js';
import { attemptStatus, resendAttempt } from '../model/transactions/attempts.js';
import { allFields } from '../components/details.js';
import { intents } from '../components/intents.js';
import {
  attemptNotice,
  outcomeNotice,
  receipt,
  resumeButton,
  submissionTrouble,
} from '../components/outcome.js';
import {
  button,
  caution,
  column,
  goTo,
  heading,
  link,
  paragraph,
  small,
  terms,
  userText,
  who,
} from '../components/parts.js';
import { shown } from '../model/transactions/transaction.js';

/** @typedef {Record<string, any>} Fields */

/** @param {Fields} status */
const isExecuted = ({ state }) => state === 'succeeded' || state === 'failed';

/** @param {string} hash */
async function loadRefusal(hash) {
  await loadRecords();
  const refused = (await client.transactions.refusals()).find((each) => each.hash === hash);
  if (!refused) return undefined;
  const { transaction } = refused;
  return { transaction, outcome: await client.transactions.outcomeOf({ transaction }) };
}

/** @param {Fields} page */
export async function load({ id, data }) {
  if (data?.result) return data;
  const refusal = await loadRefusal(id);
  if (refusal) return { refusal };
  const earlier = await attemptStatus(id);
  if (!earlier) {
    throw pageProblem(
      'no_record',
      'This browser has no record of this transaction.',
      'It may have executed. Check the account’s history before you repeat it.',
    );
  }
  const { transaction } = readJournalFile(earlier.attempt.file, chain);
  // The journal keeps no receipts. Without one, the notice still shows the outcome.
  const found =
    isExecuted(earlier) &&
    (await client.transactions.resultOfHash(transaction, earlier.hash).catch(() => null));
  const result = found && (await shown(transaction, found));
  return { earlier, transaction, result };
}

/**
 * A user who has seen a transaction's proven result cannot mistake it for a refused one, so it no
 * longer blocks the account. Loading is not enough: the user may have left by then.
 * @param {Fields} page
 */
export async function onShown({ data: { earlier, transaction, result } }) {
  if (result)
    await client.transactions.settle(transaction, result.receipt.isOK ? 'succeeded' : 'failed');
  else if (earlier?.isVerified && isExecuted(earlier))
    await client.transactions.settle(transaction, earlier.state);
}

/** @param {Fields} page */
async function resend({ data, set, reload }) {
  set({ step: 'sending', problem: null });
  await resendAttempt(data.earlier.attempt).catch((problem) => {
    if (!(problem instanceof Problem)) throw problem;
    set({ problem });
  });
  await reload();
  set({ step: null });
}

/** @param {Fields} refusal */
function refusalView({ transaction, outcome }) {
  const { sender, actions, memo } = transaction;
  async function proceed() {
    await client.transactions.settle(transaction, outcome.state);
    if (history.length > 1) history.back();
    else goTo('wallet');
  }
  const isKnown = outcome.isVerified || outcome.hasLapsed;
  return column(
    heading('Earlier transaction', ['Signed by ', who(sender), ', and refused by the node.']),
    isKnown
      ? outcomeNotice(outcome)
      : caution(
          'care',
          'No proof shows its outcome.',
          `It may have been executed, or may still be. Wait here, or check the account’s history on
          another node.`,
        ),
    terms([
      ...intents(actions),
      memo && ['Public note', userText(new TextDecoder().decode(fromHex(memo)))],
    ]),
    (!outcome.isVerified || outcome.receipt?.isOK) &&
      paragraph('Continue only if you want the new transaction in addition to this one.'),
    paragraph(
      [
        button(outcome.isVerified ? 'Continue' : 'Continue anyway', proceed),
        link(`accounts/${sender}`, 'See the account’s history'),
      ],
      'row',
    ),
    allFields(wire.transaction, transaction),
  );
}

/** @param {Fields} page */
export function view(page) {
  if (page.data.refusal) return refusalView(page.data.refusal);
  const { earlier, transaction, result } = page.data;
  const { problem, step } = page.state;
  /** @type {[string, string]} */
  const next = [`accounts/${transaction.sender}`, 'See the account’s history'];
  const labels = { title: 'Payment', done: 'Transfer complete', next, ...earlier.attempt.labels };
  return column(
    heading(labels.title, ['Signed by ', who(transaction.sender)]),
    result
      ? receipt(result, labels)
      : [
          attemptNotice(earlier),
          transaction.feePayer && paragraph(['Fee payer: ', who(transaction.feePayer)]),
          allFields(wire.actions, transaction.actions),
          problem && submissionTrouble(problem),
          paragraph([resumeButton(earlier, step, () => resend(page)), link(...next)], 'row'),
        ],
    transaction.actions[0].documents?.length > 0 &&
      small('If attachments are missing on the proposal’s page, upload them there.'),
  );
}
