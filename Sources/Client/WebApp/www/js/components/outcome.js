// Shows a transaction's status or receipt, with advice on what to do next.

import { readJournalFile, toBase64, utf8 } from '../client/index.js';
import { lie, nodeText } from '../model/light/seal.js';
import { chain } from '../model/session.js';
import { date } from '../model/text/format.js';
import { html } from './dom.js';
import {
  bold,
  caution,
  instant,
  link,
  newMemberHint,
  note,
  numbered,
  paragraph,
  paragraphs,
  small,
  trouble,
  withoutCommands,
} from './parts.js';
import { sure } from './verification.js';

/** @typedef {Record<string, any>} Fields */

/** The tone, icon, label and advice of each state. @type {Record<string, string[]>} */
export const states = {
  queued: [
    'care',
    'clock',
    'Queued',
    `An earlier transaction in this lane must be submitted first. You can sign this one now and
    submit it afterwards.`,
  ],
  pending: [
    'care',
    'clock',
    'Pending',
    `This transaction, or another with its sequence number, is waiting for a block. Do not create
    a new one.`,
  ],
  succeeded: [
    '',
    'check',
    'Succeeded',
    'This transaction has already been executed. Do not repeat it.',
  ],
  failed: [
    'bad',
    'cross',
    'Failed',
    'This transaction was included in a block and paid its fee, but its actions failed.',
  ],
  expired: [
    'care',
    'clock',
    'Expired',
    'This transaction was not executed and is no longer valid.',
  ],
  replaced: [
    'care',
    'alert',
    'Replaced',
    `Another transaction used this sequence number. It may have made the same payment, so check
    it first.`,
  ],
  unknown: [
    'care',
    'alert',
    'Unknown to this node',
    `This node proves no outcome, so this transaction may have been executed. Do not repeat it
    until you have checked on another node, or on an archive node if it is old.`,
  ],
};

/** @param {Fields} outcome */
export function outcomeNotice({ state, hash, hasLapsed }) {
  const [tone, icon, label, advice] = states[state];
  const linkText = state === 'replaced' ? 'See the other transaction' : 'Details';
  const checkpoint = hasLapsed && [
    'The trusting period has expired. ',
    link('network', 'Confirm a recent checkpoint'),
    ' to verify the outcome.',
  ];
  const details = hash && link(`txs/${hash}`, linkText);
  return note(tone, icon, paragraphs([bold(label), advice, checkpoint, details]));
}

/**
 * An error after a transaction was signed. The node may have kept it, so its hint is left out.
 * @param {Fields} problem
 */
export const submissionTrouble = (problem) =>
  problem.status && !problem.code.startsWith('client.')
    ? caution(
        'bad',
        'The submission is not confirmed, but the transaction may still execute.',
        // This code need not count as a refusal, so its text must not invite a correction.
        problem.code === 'tx.known'
          ? 'The node reports that it already has this transaction.'
          : [sure(null, 'The node’s reason'), `: “${nodeText(problem.message, problem.facts)}”`],
        small(problem.code),
      )
    : trouble(problem);

/**
 * A receipt proves that a transaction failed, but not the node's explanation.
 * @param {Fields} result
 */
export const failureReason = ({ error, hint, code, facts }) =>
  error && [
    paragraph([
      sure(null, 'The node’s reason'),
      `: “${nodeText(`${error} ${withoutCommands(hint)}`.trim(), facts)}”`,
    ]),
    small(code),
  ];

/**
 * Nodes keep statements across a restart, but not transactions.
 * @param {string} account
 */
export const statementLink = (account) => link(`statements/${account}`, 'See the statement');

/** @type {Record<string, string[]>} */
const RESTART_STATES = {
  kept: ['was made before the chain restart', 'It still stands. Do not repeat it.'],
  undone: ['was undone by the chain restart', 'A proof shows that it has no effect.'],
  unsettled: ['may have been made before the chain restart', 'Check before you repeat it.'],
};

/** @param {Fields} earlier an attempt with its status */
const isOpen = ({ state }) => ['unsent', 'queued', 'pending'].includes(state);

/** @type {(earlier: any, noun?: string) => unknown} */
export const attemptNotice = (earlier, noun = 'transaction') =>
  [earlier, ...(earlier.previous ?? [])].map((each) => statusNotice(each, noun));

/** @type {(earlier: any, noun: string) => unknown} */
function statusNotice(earlier, noun) {
  const { attempt, state, hash } = earlier;
  const when = ['You signed it in this browser on ', instant(attempt.atMs), '. '];
  if (state in RESTART_STATES) {
    const [verdict, advice] = RESTART_STATES[state];
    const statement = statementLink(readJournalFile(attempt.file, chain).transaction.sender);
    return caution('care', `This ${noun} ${verdict}.`, [when, advice, ' ', statement]);
  }
  if (state === 'succeeded')
    return caution('care', `You have already made this ${noun}.`, [
      when,
      hash && link(`txs/${hash}`, 'Details'),
    ]);
  if (!isOpen(earlier)) return [outcomeNotice(earlier), small(when)];
  return caution('care', `This ${noun} is signed, but not confirmed.`, [
    when,
    attempt.isShared ? 'It needs more signatures.' : 'Resending it cannot execute it twice.',
  ]);
}

/**
 * Without `resend`, links to the screen that shows what was signed.
 * @type {(earlier: Fields, step: string | null, resend: (() => void) | null) => unknown}
 */
export function resumeButton(earlier, step, resend) {
  const { id, isShared, file } = earlier.attempt;
  if (!isOpen(earlier)) return null;
  if (isShared) return link(`sign?file=${toBase64(utf8(file))}`, 'Open the file', 'button');
  if (!resend) return link(`sent/${id}`, 'See the signed transaction', 'button');
  return html`<button class="button" ?disabled="${step || lie}" @click="${resend}">
    ${step ? 'Waiting for finality…' : 'Resend'}</button>`;
}

/** @type {(result: Fields, next: [string, string]) => unknown} */
function nextLink({ events = [], created, receipt: { motion, proposal } = {} }, next) {
  // The user will share, vote on or fund these, so none may come from the node's events.
  if (motion) return link(`motions/${motion}`, 'See the motion');
  if (proposal) return link(`proposals/${proposal}`, 'See the proposal');
  if (created) {
    return created.type === 'createCommittee'
      ? link(`committees/${created.address}`, 'See the committee')
      : link(`keys/use?account=${created.address}`, 'Add the multisig to your wallet');
  }
  const isDissolved = [...events].some(({ type }) => type === 'committeeDissolved');
  return isDissolved ? link('committees', 'See all committees') : link(...next);
}

/** @type {(result: Fields, deed: Fields & {next: [string, string]}) => unknown} */
export function receipt(result, deed) {
  const delay = result.seconds && `, after ${result.seconds}`;
  const fee = chain.exact(result.fee);
  const place = html`<p>Finalized in ${numbered('block', result.height)}${delay}.
    The transaction fee was ${result.status === 'ok' ? fee : sure(null, fee)}.
    ${link(`txs/${result.hash}`, 'Details')}</p>`;
  /** @type {Fields[]} */
  const events = result.events ?? [];
  const waiting = events.find(({ type }) => type === 'motionWaiting');
  const hint = waiting
    ? paragraph([
        'The motion has no effect yet. A member can execute it from ',
        sure(null, date(waiting.untilMs)),
        ', unless holders object.',
      ])
    : newMemberHint(events.find(({ type }) => type === 'motionOpened')?.committee);
  const unexecuted =
    result.awaitsExecution &&
    paragraph('Its execution is not confirmed. Review and execute it on the motion’s page.');
  const next = nextLink(result, deed.next);
  return html`<div id="result" tabindex="-1">${
    result.status === 'ok'
      ? note('', 'check', html`<h2>${deed.done}</h2>${place}${hint}${unexecuted}<p>${next}</p>`)
      : note('bad', 'cross', html`<h2>Failed</h2>${failureReason(result)}${place}`)
  }</div>`;
}
