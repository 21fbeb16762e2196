// The review of a motion's actions, wherever a member approves or executes them.

import { Problem, motionContent, motionHash, outflowsIn } from '../client/index.js';
import { afterWait } from '../model/governance/roles.js';
import { committeeOf, isProven, learnCode, learnUnit, motionOf } from '../model/light/seal.js';
import { get, pageProblem } from '../model/node.js';
import { date } from '../model/text/format.js';
import { loadLabels } from '../model/text/labels.js';
import { simulateMotion } from '../model/transactions/transaction.js';
import { chain } from '../model/session.js';
import { splitStorageCosts, withStreamKind } from './costs.js';
import { withoutStreamTransfers } from '../model/treasury/streams.js';
import { allFields } from './details.js';
import { intents, labelledBallot, likenesses, lookalikeProblem, paymentsIn } from './intents.js';
import { largestPayments, rowView } from './list-review.js';
import {
  bold,
  caution,
  folded,
  icon,
  inFull,
  listed,
  nodeWarnings,
  paragraph,
  paragraphs,
  section,
  small,
  terms,
  trouble,
  userText,
} from './parts.js';
import { changes, rosterChange } from './proposals.js';
import { contractWarning } from './recipients.js';
import { eventText, fill, needsDryRun, totals } from './say.js';
import { sure } from './verification.js';

/** @typedef {Record<string, any>} Fields */
/**
 * @typedef {{id?: number, committee: string, title: string, actions: Fields[],
 *   due?: boolean}} Content
 */

/** More payments than this are shown as a list, and more events are collapsed. */
const INLINE_MAX = 4;

export const unverifiedProblem = () =>
  pageProblem(
    'unverified_motion',
    'Cannot verify this motion, so its actions are hidden and you cannot sign it.',
    'Use another node over HTTPS.',
  );

/** @param {Fields} action */
const isPlainPayment = (action) => paymentsIn([action]).length > 0 && action.paidBefore == null;

/** @param {number} [stream] */
const sourceText = (stream) =>
  stream === undefined ? 'the committee’s balance' : fill('{stream}', { stream });

/**
 * Splitting a payment over several rows would keep it out of the largest payments.
 * @param {import('./say.js').Payment[]} payments
 */
function repeatedRecipients(payments) {
  const lines = [...new Set(payments.map(({ recipient }) => recipient))].flatMap((address) => {
    const own = payments.filter(({ recipient }) => recipient === address);
    return own.length > 1
      ? paragraph([totals(own), ` in ${own.length} payments to `, inFull(address)])
      : [];
  });
  return lines.length > 0 && ['Paid more than once', lines];
}

/** @param {Fields[]} actions */
export function totalRow(actions) {
  const outflows = outflowsIn(actions);
  const noun = outflows.length > paymentsIn(actions).length ? 'outflows' : 'payments';
  return (
    outflows.length > 1 && ['Total', bold([totals(outflows), ` in ${outflows.length} ${noun}`])]
  );
}

/**
 * A payroll becomes a list. Every other action keeps its sentence, so that none hides among rows.
 * @param {Fields[]} actions
 */
function describe(actions) {
  const total = totalRow(actions);
  const rows = actions
    .map((action, index) => ({ label: `${index + 1}.`, action }))
    .filter(({ action }) => isPlainPayment(action));
  if (rows.length <= INLINE_MAX) return { total, sentences: intents(actions) };
  const sources = [...new Set(rows.map(({ action }) => action.stream))];
  /** @param {{label: string, action: Fields}} row */
  const view = (row) =>
    rowView(row, sources.length > 1 && small(['From ', sourceText(row.action.stream)]));
  return {
    total,
    sentences: [
      ['Paid from', paragraphs(sources.map(sourceText))],
      repeatedRecipients(paymentsIn(actions)),
      ...intents(actions.filter((action) => !isPlainPayment(action))),
    ],
    largest: largestPayments(rows),
    list: section('payments', 'All payments', listed('payees', rows, view)),
  };
}

/** @type {(run: Fields, actions: Fields[]) => unknown} */
function dryRunView(run, actions) {
  if (run.code !== 'ok')
    return trouble(withStreamKind({ ...run, message: run.error }), 'It cannot execute now.');
  // The ledger refunds the deposit and ends the motion before it runs the actions.
  const start = [...run.events].findIndex(({ type }) => type === 'motionEnded') + 1;
  const events = paragraphs(withoutStreamTransfers(run.events.slice(start)).map(eventText));
  const proposed = actions.filter(({ conditions }) => conditions);
  return [
    paragraph([icon('seal', 'good'), ' The dry run succeeded. It is only a simulation.']),
    events.length > INLINE_MAX
      ? folded('Simulated result', events)
      : events.length > 0 && [small('Simulated result:'), events],
    [...run.proposals].map(({ dryRun }, index) => changes(dryRun, proposed[index]?.actions)),
  ];
}

/**
 * The motion's own expiry is part of its status.
 * @param {Fields} run
 */
const deadlineRow = ({ deadline }) =>
  deadline &&
  deadline.cause !== 'motion' && [
    'Deadline',
    sure(
      null,
      deadline.passed
        ? bold(`Cannot succeed: the ${deadline.cause} has ended.`)
        : `${date(deadline.timeMs)}, when the ${deadline.cause} ends`,
    ),
  ];

/** @type {(run: Fields, content: Content) => unknown} */
function depositRow({ events = [] }, { committee }) {
  const { deposit } = splitStorageCosts(events, { sender: committee, actions: [] }, chain);
  return (
    deposit > 0n && ['Storage deposit', sure(null, chain.exact(deposit)), 'Paid by the committee.']
  );
}

/** @param {Content} content */
async function rosterRows({ committee, actions }) {
  /** @type {any[]} */
  const rosters = actions.filter(({ type }) => type === 'setMembers');
  if (!rosters.length) return [];
  const sitting = await committeeOf(committee);
  return rosters.map((roster) => ['Changes', rosterChange(sitting, roster)]);
}

/**
 * Loads the assets, streams and contract code that the actions name.
 * @param {Fields[]} actions
 */
const learnNames = (actions) =>
  Promise.all([
    loadLabels(actions.flatMap(({ stream }) => (stream ? Number(stream) : []))),
    ...[...actions, ...actions.flatMap((each) => each.actions ?? [])].flatMap((each) => [
      learnCode(each),
      ...[each, ...(each.payments ?? [])].map(({ asset }) => asset && learnUnit(asset)),
    ]),
  ]);

/**
 * What an ended motion did, or would have done.
 * @type {(content: Content) => Promise<Fields>}
 */
export async function describeEnded(content) {
  await learnNames(content.actions);
  const { total, sentences, list } = describe(content.actions);
  return {
    rows: [total, ...sentences],
    list,
    details: allFields(motionContent, content, 'Raw motion content'),
  };
}

/**
 * @param {Content} content proven, or without an `id` and from a transaction that opens it
 * @param {string} [executor]
 * @returns {Promise<Fields>} with the `contentHash` of exactly what it shows
 */
export async function reviewMotion(content, executor) {
  const { id, committee, actions } = content;
  const decisions = actions.flatMap((each) => each.actions ?? []);
  const [run, contracts, alike, ballots, rosters] = await Promise.all([
    id
      ? get(`motions/${id}/dry-run`, { executor, ...afterWait(content) })
      : simulateMotion(content, String(executor)),
    contractWarning([...paymentsIn(actions), ...decisions]),
    likenesses(committee, actions),
    Promise.all(actions.map(labelledBallot)),
    // Anyone can send a file that opens a motion, even in a committee that does not exist.
    rosterRows(content).catch(() => []),
    learnNames(actions),
  ]);
  const { total, sentences, largest, list } = describe(actions);
  const dryRun = ['If executed now', dryRunView(run, actions)];
  const isDryRunShown = run.code !== 'ok' || needsDryRun(actions);
  return {
    contentHash: await motionHash(content),
    succeeds: run.code === 'ok',
    problem: lookalikeProblem(alike),
    warning: [
      nodeWarnings(run),
      contracts,
      actions.some(({ documents }) => documents?.length) &&
        caution(
          'care',
          'This motion proposes attachments.',
          'After it executes, upload them on the proposal’s page.',
        ),
    ],
    // The sentence that opens a motion already lists its actions.
    rows: [
      total,
      ...(id ? sentences : []),
      ...rosters,
      ...ballots.flat(),
      ...alike,
      depositRow(run, content),
      deadlineRow(run),
      isDryRunShown && dryRun,
    ],
    largest,
    list: id && list,
    details: [
      !isDryRunShown && terms([dryRun]),
      id && allFields(motionContent, content, 'Raw motion content'),
    ],
  };
}

/** @type {(action: Fields, sender: string) => Promise<Fields>} */
async function reviewAuthorized({ motion: id, contentHash }, sender) {
  /** @type {any} */
  const motion = await motionOf(id);
  if (!isProven(motion)) throw unverifiedProblem();
  if (motion.status !== 'open')
    throw pageProblem('motion_ended', `Motion ${id} has ended as ${motion.status}.`);
  const review = await reviewMotion(motion, sender);
  if (review.contentHash !== contentHash) {
    throw pageProblem(
      'other_content',
      `Cannot sign: this transaction does not match the content of motion ${id}.`,
      'Ask its sender for a new one.',
    );
  }
  const subject = [`Motion ${id}`, [userText(motion.title), ' in ', inFull(motion.committee)]];
  return { ...review, rows: [subject, ...review.rows] };
}

/**
 * Reviews each motion that a transaction opens, approves or executes. A `problem` forbids signing.
 * @param {{sender: string, actions: any[]}} transaction
 * @returns {Promise<Fields[]>}
 */
export function motionsIn({ sender, actions }) {
  const authorized = new Map(
    actions
      .filter(({ type }) => type === 'approveMotion' || type === 'executeMotion')
      .map((each) => [`${each.motion} ${each.contentHash}`, each]),
  );
  const reviews = [
    ...actions
      .filter(({ type }) => type === 'openMotion')
      .map((each) => reviewMotion(each, sender)),
    ...[...authorized.values()].map((each) => reviewAuthorized(each, sender)),
  ];
  /** @param {unknown} problem */
  const report = (problem) => {
    if (!(problem instanceof Problem)) throw problem;
    return { problem };
  };
  return Promise.all(reviews.map((review) => review.catch(report)));
}
