// A motion. For a member, the screen is also the review of the next step, so one tap signs it.

import {
  decoded,
  encoded,
  hasOversight,
  hasWaited,
  isObjectionable,
  isReady,
  motionContent,
  toHex,
  traitsOf,
} from '../client/index.js';
import { loadUnusual, objectionTo } from '../model/governance/proposals.js';
import { needsWait, nextDueMotion } from '../model/governance/roles.js';
import { allowsUnprovenMotions, isProven, motionOf, refusalFor } from '../model/light/seal.js';
import { get } from '../model/node.js';
import { accounts, actAs, chain, personalAddress, refreshParameters } from '../model/session.js';
import { capital, date } from '../model/text/format.js';
import { describeEnded, reviewMotion, unverifiedProblem } from '../components/motions.js';
import {
  bdi,
  bold,
  button,
  caution,
  column,
  copy,
  folded,
  heading,
  inFull,
  link,
  nodeWarnings,
  numbered,
  paragraph,
  paragraphs,
  small,
  soft,
  terms,
  trouble,
  userText,
  who,
} from '../components/parts.js';
import { objectionLink, waitText } from '../components/waiting.js';
import { prepareReview, signingControls, signingDetails, signingRows } from './review.js';

/** @typedef {Record<string, any>} Fields */

/** @type {Record<string, {verbs: string[], label: string, done: string}>} */
const STEPS = {
  approve: { verbs: ['approve'], label: 'Approve', done: 'Motion approved' },
  renew: { verbs: ['approve'], label: 'Approve again', done: 'Wait started' },
  complete: {
    verbs: ['approve', 'execute'],
    label: 'Approve and execute',
    done: 'Motion executed',
  },
  execute: { verbs: ['execute'], label: 'Execute', done: 'Motion executed' },
  reject: { verbs: ['reject'], label: 'Confirm rejection', done: 'Rejection recorded' },
  withdraw: { verbs: ['withdraw'], label: 'Confirm withdrawal', done: 'Motion withdrawn' },
};

/** @type {(motion: Fields, account: string) => boolean} */
const canVote = ({ status, approvals, rejections, awaiting }, account) =>
  status === 'open' && [...approvals, ...rejections, ...awaiting].includes(account);

/**
 * What an account can do, with the default first.
 * @type {(motion: Fields, account: string, succeeds: boolean) => (string | false)[]}
 */
export function stepsFor(motion, account, succeeds) {
  const { approvals, rejections, threshold, author, endedHeight } = motion;
  const withdrawal = author === account && endedHeight == null && 'withdraw';
  if (!canVote(motion, account)) return [false, withdrawal];
  const isLast = approvals.length + 1 >= threshold;
  const first = isLast && succeeds && hasWaited(motion) ? 'complete' : 'approve';
  const approval = approvals.includes(account) ? needsWait(motion) && 'renew' : first;
  return [
    isReady(motion) && succeeds ? 'execute' : approval,
    !rejections.includes(account) && 'reject',
    withdrawal,
  ];
}

/** @type {(step: string, motion: Fields, review: Fields) => Fields} */
function deedOf(step, { id, title, committee }, { contentHash, problem }) {
  const { verbs, ...texts } = STEPS[step];
  const executes = verbs.includes('execute');
  return {
    ...texts,
    problem: verbs.includes('approve') ? problem : undefined,
    sender: personalAddress(),
    actions: verbs.map((verb) => ({ type: `${verb}Motion`, motion: id, contentHash })),
    memo: executes ? title : '',
    after: [executes && ['Irreversible', 'This executes the motion.']],
    hasOwnDryRun: true,
    command: `committee ${verbs[0]} ${id}`,
    back: ['', 'Back to Home'],
    next: [`committees/${committee}`, 'See the committee'],
  };
}

/** @type {(motion: any, query: URLSearchParams) => Promise<Fields>} */
async function inspect(motion, query) {
  const account = personalAddress();
  const [review, unusual] = await Promise.all([
    motion.endedHeight === null
      ? reviewMotion(motion, canVote(motion, account) ? account : undefined)
      : motion.actions && describeEnded(motion),
    isObjectionable(motion) ? loadUnusual(motion) : [],
    refreshParameters(),
  ]);
  const steps = stepsFor(motion, account, review?.succeeds);
  // A stale link to reject must not turn into an approval.
  const step = query.has('do') ? steps.find((each) => each === query.get('do')) : steps[0];
  /** @param {string} name */
  const prepare = (name) => prepareReview(deedOf(name, motion, review), query);
  const planned = step ? await prepare(step) : {};
  // A member who cannot pay for the execution can still approve.
  const isTooCostly = step === 'complete' && planned.problem;
  const chosen = isTooCostly ? await prepare('approve') : planned;
  return { ...chosen, record: motion, review, unusual, steps };
}

/**
 * A response's actions in the encoder's form; undefined if they do not encode.
 * @param {Fields} response
 */
function reportedActions({ committee, title, actions }) {
  /** @param {Fields} action */
  const renamed = (action) =>
    Object.fromEntries(
      Object.entries(action).map(([name, value]) => [
        traitsOf(action).renamed?.[name] ?? name,
        value,
      ]),
    );
  try {
    const bytes = encoded(motionContent, { committee, title, actions: actions.map(renamed) });
    return decoded(motionContent, toHex(bytes), chain.prefix).actions;
  } catch {
    return undefined;
  }
}

/**
 * A motion that left the state before protocol version 5 has no proof. It offers nothing to sign.
 * @type {(id: string, problem: Fields) => Promise<Fields>}
 */
async function loadUnproven(id, problem) {
  if (problem.status !== 404) throw problem;
  const response = await get(`motions/${id}`);
  if (`${response.id}` !== id || response.endedHeight == null || response.status === 'open')
    throw problem;
  if (!(await allowsUnprovenMotions())) throw refusalFor();
  const record = { ...response, actions: reportedActions(response) };
  const review = record.actions && (await describeEnded(record));
  return { record, review, steps: [], isUnproven: true };
}

/**
 * A motion's content never changes, so its votes and dry run can refresh during the review.
 * @param {Fields} page
 */
export async function load(page) {
  const { id, query, recall, state } = page;
  const request = recall(`motion ${state.step}`, () => motionOf(id), 'gov');
  const [{ value: record, reason }] = /** @type {Fields[]} */ (await Promise.allSettled([request]));
  if (reason) return loadUnproven(id, reason);
  if (!isProven(record)) return page.data ?? {};
  const { status, approvals, rejections, endedHeight, delay, wait } = record;
  const version = JSON.stringify([
    personalAddress(),
    status,
    approvals,
    rejections,
    endedHeight,
    delay,
    wait,
  ]);
  const [fresh, objection] = await Promise.all([
    !state.step && recall(version, () => inspect(record, query)),
    isObjectionable(record) && recall(`objection ${version}`, () => objectionTo(wait), 'gov'),
  ]);
  // The user may have signed while this was loading.
  if (!state.step) return Object.assign(fresh, { objection });
  const hasRun = status === 'executed' && record.elected && hasOversight(chain);
  const next =
    hasRun && (await recall('next', () => nextDueMotion(record), 'gov').catch(() => null));
  return Object.assign(page.data, { record, next });
}

/** @param {Fields} motion */
function statusText(motion) {
  const { status, approvals, threshold, elected, wait, expiresMs, endedHeight, endedAtMs } = motion;
  if (status === 'open') {
    const count = bold(`${approvals.length} of ${threshold} approvals.`);
    return [count, !wait && ` Expires ${date(expiresMs)}.`, ' ', waitText(motion)];
  }
  const suspension = elected && hasOversight(chain) ? ' holders suspended it,' : '';
  const place = endedHeight != null && [
    ` on ${date(endedAtMs)}, in `,
    numbered('block', endedHeight),
  ];
  return [
    [bold(capital(status)), place, '. '],
    status === 'voided' &&
      `The committee’s members or threshold changed,${suspension} or the chain restarted. `,
    status !== 'executed' && 'None of its actions took effect.',
  ];
}

/** @param {Fields} motion */
const voteRows = ({ approvals, rejections, awaiting }) =>
  Object.entries({
    'Approved by': approvals,
    'Rejected by': rejections,
    'Not voted': awaiting,
  }).map(([name, members]) => members.length > 0 && [name, paragraphs(members.map(who))]);

/** @param {Fields} page */
function otherSteps({ data: { record, steps, deed, next }, state, query }) {
  const path = `motions/${record.id}`;
  if (state.step) {
    if (next) return paragraph(link(`motions/${next.id}`, 'Review the next due motion', 'button'));
    // Two members may approve at the same moment, and neither as the last.
    return (
      state.step === 'done' &&
      isReady(record) &&
      deed.done === STEPS.approve.done &&
      paragraph(link(`${path}?do=execute`, 'Review the execution', 'button'))
    );
  }
  if (query.has('do')) return paragraph(link(path, 'Back to the motion'));
  const account = personalAddress();
  const others = accounts.filter(({ address }) => address !== account && canVote(record, address));
  return [
    record.status === 'open' && record.approvals.includes(account) && soft('You have approved.'),
    record.status === 'open' && record.rejections.includes(account) && soft('You have rejected.'),
    paragraph(
      [
        steps.includes('reject') && link(`${path}?do=reject`, 'Reject', 'button plain slim'),
        steps.includes('withdraw') &&
          link(`${path}?do=withdraw`, 'Withdraw motion', 'button plain slim'),
        others.map(({ id, name }) =>
          button(
            ['Review as ', bdi(name)],
            () => actAs(id).then(() => location.reload()),
            'plain slim',
          ),
        ),
        record.status === 'open' &&
          !deed &&
          copy(`${location.href.split('#')[0]}#/${path}`, 'Copy link'),
      ],
      'row',
    ),
    steps.includes('withdraw') &&
      small(`Withdrawing the motion refunds your deposit of ${chain.exact(record.deposit)}.`),
  ];
}

/** @param {Fields} data */
const objectionOffer = ({ record, objection }) =>
  isObjectionable(record) && [
    paragraph(objectionLink(record, objection)),
    small(`Objecting is a Yes vote on suspending the committee. 3% of the voting power holds its
      waiting motions until that vote has ended.`),
  ];

/** @param {Fields} page */
export function view(page) {
  const { record, review, unusual, deed, isUnproven } = page.data;
  if (!record) return column(heading('Motion'), trouble(unverifiedProblem()));
  const { id, title, committee, author } = record;
  return column(
    heading(`Motion ${id}`, userText(title), ['Opened by ', who(author)]),
    isUnproven &&
      caution('care', 'Unverified.', 'This record comes from the node’s archive, without a proof.'),
    paragraph(statusText(record)),
    nodeWarnings({ warnings: unusual }),
    review?.warning,
    review && terms(review.rows),
    !review && soft('This node’s archive lacks the actions of this motion.'),
    review?.largest,
    !page.state.step && !page.query.has('do') && objectionOffer(page.data),
    paragraph([inFull(committee), ' ', link(`committees/${committee}`, 'All motions')], 'small'),
    deed && [review?.list, terms(signingRows(page)), signingControls(page)],
    otherSteps(page),
    terms(voteRows(record)),
    deed ? signingDetails(page, review?.details) : review && folded('Details', review.details),
    !deed && review?.list,
  );
}
