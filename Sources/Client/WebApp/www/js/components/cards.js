// Decisions in lists: proposals with their state, deadline and tally, and waiting motions.

import { countElection, hasPart, rankedResult } from '../client/index.js';
import { canCastBallot, expectsSecondCall, roundOf } from '../model/governance/governance.js';
import { verdict } from '../model/governance/tally.js';
import { chain, electedNames } from '../model/session.js';
import { date, left, part } from '../model/text/format.js';
import { html } from './dom.js';
import {
  badge,
  bar,
  bold,
  folded,
  listed,
  metaLine,
  numbered,
  paragraph,
  section,
  small,
  soft,
  time,
  who,
  whoAt,
} from './parts.js';
import {
  approvalSummary,
  hiddenMotionsNotice,
  leaderText,
  mine,
  motionOutline,
  outflowText,
  phaseBadge,
  phaseOf,
  proposerText,
  remark,
  reportedMotionsNotice,
  titled,
  voteBar,
  voterCount,
} from './proposals.js';
import { effects } from './say.js';
import { sure } from './verification.js';
import { objectionLink } from './waiting.js';

/** @typedef {Record<string, any>} Fields */

/**
 * How much of the seats, the budget or the poll's places each projected winner takes.
 * @param {Fields} proposal
 */
function capacityBar(proposal) {
  const { winners, capacity } = proposal.tally.approval;
  const bids = roundOf(proposal)?.bids;
  return bar([...winners].map((index) => ['seat yes', part(bids?.[index].amount ?? 1, capacity)]));
}

/**
 * Every candidate's share in a cumulative election, with the projected winners first.
 * @param {Fields} proposal
 */
function candidateBar(proposal) {
  const { winners } = countElection(proposal);
  return bar(
    [...proposal.election.candidates]
      .sort((one, other) => other.votes - one.votes)
      .map(({ account, votes }) => [
        `seat ${winners.includes(account) ? 'yes' : 'abstain'}`,
        part(votes, proposal.tally.yes),
      ]),
  );
}

/**
 * How two options split the stake, with the leader first. Both may be fully accepted.
 * @param {Fields} proposal
 */
function pairBar(proposal) {
  const { matrix, best, leader } = rankedResult(proposal);
  const whole = matrix[0][2] + matrix[2][0];
  return bar([
    [`seat ${leader === undefined ? 'abstain' : 'yes'}`, part(matrix[best][1 - best], whole)],
    ['seat abstain', part(matrix[1 - best][best], whole)],
  ]);
}

/**
 * An open vote's badge, its bar, and what the bar shows.
 * @param {Fields} proposal
 */
function standing(proposal) {
  const { tally, election } = proposal;
  const { votes, lines, brief, failing } = verdict(proposal);
  const isUnopposed = expectsSecondCall(tally) || tally.secondCall?.decisive;
  const state = isUnopposed
    ? badge(sure(proposal, 'Passes unless opposed'), 'care')
    : badge(sure(proposal, brief), failing ? '' : 'yes');
  if (tally.approval) {
    const summary = ['Projected: ', approvalSummary(proposal)];
    return { state, failing, chart: capacityBar(proposal), summary };
  }
  if (election) {
    const summary = `${election.seats} of ${election.candidates.length} win`;
    return { state, failing, chart: candidateBar(proposal), summary };
  }
  const summary = tally.ranked ? leaderText(proposal) : `${lines[1].share} Yes`;
  const isPair = tally.ranked && proposal.options?.length === 2;
  const chart = isPair ? pairBar(proposal) : voteBar(votes, lines);
  return { state, failing, chart, summary: tally.ballots > 0 && summary };
}

/**
 * The bar cannot show a missing quorum, so every card states it.
 * @type {(proposal: Fields, failing: Fields, isDetailed: boolean) => unknown}
 */
function shortfallText(proposal, { id, name, state, share, threshold }, isDetailed) {
  if (id !== 'quorum') return isDetailed && `${name}: ${state}`;
  return proposal.tally.ballots > 0 && sure(proposal, `Turnout ${share}, ${threshold}`);
}

/**
 * Home's to-do list already asks for the votes that are still to be cast.
 * @param {Fields} proposal
 */
function ownPart(proposal) {
  const weight = proposal.mine;
  if (!weight) return null;
  if (weight.ballot || !canCastBallot(weight)) return mine(proposal);
  return [...weight.lent].some(({ votes }) => votes) && 'Your representative voted';
}

/** @param {Fields} proposal */
function description(proposal) {
  const { submittedAtMs, comments, actions, status } = proposal;
  const [first, ...others] = effects(proposal, who);
  return [
    soft(first),
    small(others.length > 0 && `This is the first of ${actions.length} actions.`),
    metaLine([
      proposerText(proposal),
      // A receipt keeps only its last step.
      hasPart(proposal, 'timeline') && submittedAtMs && time(submittedAtMs),
      status !== 'voting' && voterCount(proposal),
      comments?.count > 0 && `${comments.count} comment${comments.count === 1 ? '' : 's'}`,
    ]),
  ];
}

/** @type {(proposal: Fields, isDetailed: boolean) => unknown} */
function card(proposal, isDetailed) {
  const vote = proposal.status === 'voting' && standing(proposal);
  const tally =
    vote &&
    html`<div class="tally">${vote.chart}${metaLine([
      vote.summary && sure(proposal, vote.summary),
      voterCount(proposal),
      vote.failing && shortfallText(proposal, vote.failing, isDetailed),
      isDetailed ? mine(proposal) : ownPart(proposal),
    ])}</div>`;
  return html`<h3>${titled(proposal, '')}</h3>
    <p class="state">${vote ? vote.state : phaseBadge(proposal)}
      <span>${vote ? left(proposal.endsAtMs) : remark(proposal)}</span></p>
    ${isDetailed && description(proposal)}${tally}`;
}

/** @param {Fields[]} proposals open votes */
export const voteCards = (proposals) =>
  listed('list deck', proposals, (/** @type {Fields} */ each) => card(each, false));

/** @param {Fields[]} proposals shown with what they do and who proposed them */
export const proposalList = (proposals) =>
  listed('list deck rows', proposals, (/** @type {Fields} */ each) => card(each, true));

/** @param {Fields[]} proposals that are not being voted on, with only their title and phase */
export const briefList = (proposals) =>
  listed(
    'list brief',
    proposals,
    (/** @type {Fields} */ each) =>
      html`<h3>${titled(each, '')}</h3>${metaLine([phaseOf(each).name, remark(each)])}`,
  );

// MARK: Waiting motions

/** @import {Waiting} from '../model/governance/proposals.js' */

/** @param {Fields} motion */
const deadlineText = ({ wait: { ended, heldBy, endMs } }) => [
  !ended && `Object by ${date(endMs)} (${left(endMs)})`,
  heldBy != null && [!ended && ' · ', 'Held by ', numbered('proposal', heldBy)],
];

/** @param {Fields} motion */
const committeeName = ({ committee }) => whoAt(committee, `committees/${committee}`);

/** @type {(motion: Fields, isGrouped?: boolean) => unknown} */
function motionRow(motion, isGrouped) {
  return html`<div>${motionOutline(motion)}
    ${!isGrouped && small(committeeName(motion))}${small(deadlineText(motion))}</div>
    ${objectionLink(motion, motion.objection)}`;
}

/**
 * A hold covers all of a committee's waiting motions, so one objection serves the group.
 * @param {Fields[]} motions the routine ones of one committee
 */
function groupRow(motions) {
  if (motions.length === 1) return motionRow(motions[0]);
  const byUrgency = motions.toSorted(
    ({ wait: one }, { wait: other }) =>
      Number(one.ended) - Number(other.ended) || one.endMs - other.endMs,
  );
  const [first] = byUrgency;
  const target = byUrgency.find(({ objection }) => !objection) ?? first;
  const rows = listed('tasks', motions, (/** @type {Fields} */ each) => motionRow(each, true));
  return html`<div>${paragraph(bold(`${motions.length} routine motions`))}
    ${paragraph(outflowText(motions), 'small')}
    ${small(committeeName(first))}${small(deadlineText(first))}
    ${folded('Show each motion', rows)}</div> ${objectionLink(target, target.objection)}`;
}

/** @param {Waiting | 'pending' | null} waiting from `withObjections`; null if that failed */
export function waitingSection(waiting) {
  if (!waiting) return hiddenMotionsNotice();
  if (waiting === 'pending') return soft('Checking for committee decisions…');
  const { motions, isComplete } = waiting;
  if (!motions.length) {
    if (!Number(chain.parameter('gov.committeeDelay')) || !electedNames.size) return false;
    // Without a proof, a node could hide them all, so silence must not look like one.
    return small(
      isComplete
        ? 'No committee decisions are pending.'
        : sure(null, 'This node reports no pending committee decisions.'),
    );
  }
  const routine = motions.filter(({ unusual }) => !unusual.length);
  const groups = [
    ...motions.filter(({ unusual }) => unusual.length).map((each) => [each]),
    ...[...new Set(routine.map(({ committee }) => committee))].map((address) =>
      routine.filter(({ committee }) => committee === address),
    ),
  ];
  return section(
    'waiting',
    'Committee decisions',
    [listed('tasks waiting', groups, groupRow), !isComplete && reportedMotionsNotice()],
    soft('These go ahead unless enough members object.'),
  );
}
