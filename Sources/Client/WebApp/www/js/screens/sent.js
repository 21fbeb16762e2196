// The outcome of a journaled transaction. It replaces the review in the browser's history, so that
// Reload and Back never offer to sign again.

import { Problem, readJournalFile, wire } from '../client/index.js';
import { client, pageProblem } from '../model/node.js';
import { chain } from '../model/session.js';
import { attemptStatus, resendAttempt } from '../model/transactions/attempts.js';
import { allFields } from '../components/details.js';
import { attemptNotice, receipt, resumeButton, submissionTrouble } from '../components/outcome.js';
import { column, heading, link, paragraph, small, who } from '../components/parts.js';
import { shown } from '../model/transactions/transaction.js';

/** @typedef {Record<string, any>} Fields */

/** @param {Fields} page */
export async function load({ id, data }) {
  if (data?.result) return data;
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
    ['succeeded', 'failed'].includes(earlier.state) &&
    (await client.transactions.resultOfHash(transaction, earlier.hash).catch(() => null));
  const result = found && (await shown(transaction, found));
  return { earlier, transaction, result };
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

/** @param {Fields} page */
export function view(page) {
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
