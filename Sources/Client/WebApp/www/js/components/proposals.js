// Proposals: what they do and would change, where they stand, and what is one's own part in them.

import { hasOversight, hasPart, hasRule, isRanked, rankedResult, winnerOf }
  from '../client/index.js';
import { chainNow } from '../model/clock.js';
import { capital, date, duration, exact, grouped, left, part, ratioPercent }
  from '../model/text/format.js';
import { approvalPollOf, canCastBallot, choiceCount, expectsSecondCall,
  hasVacancyFilledBy, isCharterPoll, isLive, isRatification, isSeating,
  isSuspension, needsRatification, outflowWaitEnd, petitionNeeded, roundOf, seatsOf }
  from '../model/governance/governance.js';
import { shownUnit } from '../model/light/seal.js';
import { get, list } from '../model/node.js';
import { accounts, chain, me } from '../model/session.js';
import { streamFundings } from '../model/treasury/streams.js';
import { SIDES, answerText, nonAbstaining } from '../model/governance/tally.js';
import { html, live } from './dom.js';
import { asked, badge, bar, bdi, bold, caution, folded, futureAccount, icon, link, nodeWarnings,
  numbered, paragraph, paragraphs, prose, rankingText, small, time, untranslated, userText, who }
  from './parts.js';
import { amountOf, needsDryRun, payeeNames, series } from './say.js';
import { markedOnce, sure, surePower } from './verification.js';

/** What each phase is called, how it looks, and how its beginning stands in a time line. */
export const phases = {
  voting: { name: 'Voting', icon: 'clock', past: 'Voting opened',
    remark: 'Only stake that had completed any warm-up by then counts.' },
  draft: { name: 'Draft', filter: 'Draft or nominating', icon: 'ring',
    past: 'Submitted as a draft' },
  deposit: { name: 'Deposit period', filter: 'Awaiting deposit or vote', icon: 'ring',
    past: 'Submitted', remark: 'Voting requires a full deposit.' },
  queued: { name: 'Queued', icon: 'clock', past: 'Passed' },
  executed: { name: 'Executed', filter: 'Executed or passed', icon: 'check', tone: 'good' },
  rejected: { name: 'Rejected', icon: 'cross' },
  vetoed: { name: 'Vetoed', icon: 'cross' },
  failed: { name: 'Execution failed', icon: 'alert', tone: 'bad' },
  cancelled: { name: 'Cancelled', icon: 'cross' },
  expired: { name: 'Expired', icon: 'clock' },
};

/**
 * Whether passing executes nothing: a poll, or a ranked vote whose winner has no actions.
 * @param {Record<string, any>} proposal
 */
export const isPoll = (proposal) => (hasPart(proposal, 'text')
  ? isCharterPoll(proposal) || Boolean(approvalPollOf(proposal))
    || !(proposal.options?.[winnerOf(proposal)]?.actionCount ?? proposal.actions.length)
  : proposal.track === 'text');

/**
 * The entry of `phases` for a proposal, with a name that fits it.
 * @type {(proposal: Record<string, any>, status?: string) => Record<string, string>}
 */
export function phaseOf(proposal, status = proposal.status) {
  const phase = phases[status];
  if (status === 'executed' && isPoll(proposal)) {
    return { ...phase, name: 'Passed', past: 'The result became final' };
  }
  if (status === 'draft' && proposal.election) {
    return { ...phase, name: 'Nominations open', past: 'Nominations opened' };
  }
  const skipsWarmUp = () => (isSuspension(proposal) ? !hasRule(chain, 'delaysEarlyMotions')
    : isPoll(proposal) && !isCharterPoll(proposal));
  if (status === 'voting' && hasOversight(chain) && skipsWarmUp()) {
    return { ...phase, remark: `${phase.remark} A new chain’s opening delay waives the warm-up.` };
  }
  const isFunded = status === 'deposit' && proposal.deposit.missing === '0';
  return isFunded ? { ...phase, name: 'Awaiting vote', remark: '' } : phase;
}

/** @param {{title?: string, id?: number}} proposal */
export const titleOf = ({ title, id }) => title?.trim() || `Proposal ${id}`;

/** @param {Record<string, any>} proposal */
export const proposerText = (proposal) =>
  (isRatification(proposal) ? 'Opened automatically' : ['By ', who(proposal.proposer)]);

export const titled = (proposal, tone = 'quiet') =>
  link(`proposals/${proposal.id}`, prose(titleOf(proposal)), tone);

const TREASURY_ACTIONS =
  ['spend', 'stream', 'mint', 'budget', 'grant', 'vesting', 'fundingRound', 'createContract',
    'callContract', 'migrateContract', 'setKeeper'];

/** @param {{type: string, name?: string}} action */
const concernsTreasury = ({ type, name }) =>
  (type === 'setParameter' ? name.startsWith('treasury.') : TREASURY_ACTIONS.includes(type));

/**
 * What a new chain's opening delay means for a proposal: its vote either waits, or is early and
 * leaves members out. Says neither if the node cannot tell.
 * @param {{id?: number, track: string, actions: {type: string}[]}} proposal `id` once submitted
 * @returns {Promise<{delay?: string, early?: string}>}
 */
export async function openingNotices({ id, track, actions }) {
  if (!Number(chain.parameter('staking.warmUp'))) return {};
  const request = get('gov/opening-delay', id ? { proposal: id } : {});
  const { end, tracks, pausedFor, earlyVote } = await request.catch(() => null) ?? {};
  // Only open invitations say that more members are coming.
  if (earlyVote) return { early: earlyVote.message.replace(' No invitations are still open.', '') };
  const waits = end?.atMs > chainNow() && !isSuspension({ actions })
    && (tracks.includes(track) || actions.some(concernsTreasury));
  const pauses = pausedFor > 0 ? ` Pauses have added ${duration(pausedFor)}.` : '';
  return waits ? { delay: `This vote cannot open before about ${date(end.atMs)}, because a new chain
    waits for its members’ stake to warm up.${pauses}` } : {};
}

/** @typedef {Record<string, any>} Fields */

/**
 * Who joins and leaves a committee, and its old and new threshold.
 * @type {(sitting: Fields, roster: {members: string[], threshold: number}) => unknown}
 */
export function rosterChange(sitting, { members, threshold }) {
  const before = sitting.members.map(({ account }) => account);
  const line = (label, some, others) => {
    const names = some.filter((each) => !others.includes(each)).map(who);
    return [bold(label), sure(sitting, names.length ? series(names) : 'nobody')];
  };
  const [old, next] =
    [`${sitting.threshold} of ${before.length}`, `${threshold} of ${members.length}`];
  return markedOnce('the sitting members', () => paragraphs([
    line('Joins: ', members, before), line('Leaves: ', before, members),
    [bold('Threshold: '), sure(sitting, old === next ? `stays ${old}` : `from ${old} to ${next}`)],
  ]));
}

/**
 * Under the rules of protocol version 4, only the sitting committee reveals a change.
 * @type {(proposal: Fields, sitting?: Fields) => unknown}
 */
function restructuringNotice(proposal, sitting) {
  const { seats, threshold, restructures } = proposal.election;
  // A vote follows the rules under which it opens, and version 6 has no restructurings.
  if (hasOversight(chain) && !proposal.totalPower) return null;
  const isResized = sitting && (sitting.threshold !== threshold || seatsOf(sitting) !== seats);
  if (!(restructures ?? isResized)) return null;
  const change = isResized
    ? `The threshold goes from ${sitting.threshold} of ${seatsOf(sitting)} seats to ${threshold} of
      ${seats}. `
    : sitting && 'It ends the members’ term early. ';
  const head = sure(restructures ? proposal : null, 'This election restructures the committee.');
  return caution('care', head, [change && sure(null, change),
    'Vote No to keep the present structure: a vote for any candidate counts as Yes.']);
}

/**
 * What a live proposal changes in the committees that it seats. `sitting` is unverified.
 * @type {(proposal: Fields) =>
 *   Promise<{sitting?: Fields, restructuring?: unknown, rosters?: unknown}>}
 */
export async function seatingNotices(proposal) {
  const seatings = isLive(proposal) ? proposal.actions.filter(isSeating) : [];
  if (!seatings.length) return {};
  const committees = await list('committees', { elected: 1 });
  const sittingFor = ({ name }) => committees.find((each) => each.name === name);
  if (proposal.election) {
    const sitting = sittingFor(seatings[0]);
    return { sitting, restructuring: restructuringNotice(proposal, sitting) };
  }
  const heading = (action) => seatings.length > 1 && small(['With ',
    series(action.members.map(who)), ` on ${action.name}:`]);
  const vacancy = (action) => hasRule(chain, 'protectsCommitteeSeats') && !hasOversight(chain)
    && hasVacancyFilledBy(sittingFor(action), action)
    && paragraph([sure(null, 'This appointment fills a vacancy.'),
      ' The committee stays elected, and any election under way continues.']);
  return { rosters: seatings.filter(sittingFor).map((action) =>
    [heading(action), vacancy(action), rosterChange(sittingFor(action), action)]) };
}

/**
 * Never throws, because the proposal is readable without them.
 * @param {Fields} proposal
 */
export const proposalWarnings = async (proposal) => isLive(proposal) && proposal.actions.length > 0
  && get(`gov/proposals/${proposal.id}/warnings`, {}, { isOptional: true })
    .then(nodeWarnings, () => null);

/**
 * Why a ballot counts for less than the account had at the snapshot; empty if it does not.
 * @param {{ownExcluded?: string, receivedExcluded?: string, cappedPower?: string}} weight
 */
export const exclusionText = ({ ownExcluded, receivedExcluded, cappedPower }) => [
  ownExcluded && `${chain.exact(ownExcluded)} of your stake does not count, because it is not
    locked until this vote ends.`,
  receivedExcluded && `${chain.exact(receivedExcluded)} does not count, because it was no longer
    delegated to you when this vote opened.`,
  cappedPower && `If you change your vote, it counts only ${chain.exact(cappedPower)}, because less
    of your stake is now locked until the end.`,
].filter(Boolean).join(' ');

/**
 * What the depositors lost in the vote, if anything.
 * @param {{deposit: {refund: string}, status: string, totalPower?: string}} proposal
 * @returns {string | undefined}
 */
export const depositLoss = ({ deposit: { refund, required }, status, totalPower }) => ({
  fourFifths: (!totalPower && {
    cancelled: 'The draft was withdrawn, so a fifth of its deposit went to the treasury.',
    expired: 'A fifth of the proposal’s deposit went to the treasury.',
  }[status]) || 'The quorum was not met, so a fifth of each deposit went to the treasury.',
  none: 'The deposits were burned because of heavy opposition.',
})[required === '0' ? 'all' : refund];

/** A warning if the treasury's outflow limit delays the proposal's payment. */
export function outflowWarning(proposal) {
  const until = outflowWaitEnd(proposal);
  return until && caution('care', `Payment is expected to be delayed until ${date(until)}.`,
    `Together with recent spends, ${isRanked(proposal) ? 'an option' : 'this proposal'} exceeds the
    treasury’s 30-day outflow limit.
    An approved spend executes automatically once it fits the limit.`);
}

/**
 * @param {Fields} proposal
 * @param {boolean} canReopen
 */
export function petitionSizes(proposal, canReopen) {
  const size = (kind) => chain.lacks(petitionNeeded(proposal, kind));
  const goal = proposal.election?.ratification ? 'demand a ratification' : 'reopen the vote';
  return `A petition needs ${size('cancel')} to cancel the proposal${
    canReopen ? `, or ${size('reopen')} to ${goal}` : ''}.`;
}

/** @type {(proposal: Fields, kind: string) => string} */
export const petitionTitle = ({ election }, kind) => (kind === 'cancel' ? 'Petition to cancel'
  : election?.ratification ? 'Demand a ratification' : 'Petition to reopen the vote');

/** @param {Fields} proposal */
export const ratificationNotice = (proposal) => proposal.ratifies != null && paragraph([
  'This vote ratifies the winners of ',
  link(`proposals/${proposal.ratifies}`, `election ${proposal.ratifies}`),
  '. They are seated only if it passes.',
  !proposal.rules.quorum.numerator && ' It needs no quorum, because the election had one.']);

/** What a second call needs from an eligible vote. */
export function reducedTestText({ tally, rules: { approve } }) {
  const approval = 5 * approve.numerator >= 4 * approve.denominator
    ? `more than ${ratioPercent(approve)}` : 'at least 80%';
  return `${tally.ranked ? 'The winner' : 'Yes'} needs ${chain.lacks(tally.secondCall.yesNeeded)}
    and ${approval} of the non-abstaining votes.`;
}

/** Avoids “object”: an objection is a Yes vote on a suspension. */
function oppositionText(proposal) {
  const choice = proposal.tally.ranked ? 'choose “Reject all”' : 'vote No';
  return isSuspension(proposal)
    ? `To keep the committee and release its payments, ${choice}. Not voting will not stop the
      suspension.`
    : `To oppose it, ${choice}. Not voting will not stop it.`;
}

/** A notice of a second call that is expected, is under way, or has passed the proposal. */
export function secondCallNotice(proposal) {
  const { status, tally, rules, failure } = proposal;
  const isExpected = expectsSecondCall(tally);
  if (!isExpected && !tally.secondCall?.started) return '';
  const isDoubled = rules.delay > 0 && (isExpected || tally.secondCall.decisive);
  const doubled = duration(2 * rules.delay);
  if (status === 'queued' && !failure) {
    return caution('care', 'This proposal passed at a second call.',
      isDoubled && `Turnout was low, so the timelock is doubled to ${doubled}.`);
  }
  if (status !== 'voting') return '';
  const willPass = isExpected || tally.passing;
  const period = isExpected
    ? `If turnout stays too low, the vote continues for another ${duration(rules.period)}`
    : 'Turnout was too low in the first period, so the vote continues';
  return caution('care', `Second call${isExpected ? ' expected' : ''}: this proposal ${
    willPass ? 'will pass unless it is opposed' : 'is not passing'}.`,
  `${period} with a reduced test. ${reducedTestText(proposal)}`,
  willPass && paragraph([oppositionText(proposal),
    isDoubled && ` Passing by the reduced test alone doubles the timelock to ${doubled}.`]));
}

/**
 * The review of a ballot, for the committee that the proposal's link names, if any.
 * @type {(page: Fields, deed: string, choice: Fields) => string}
 */
export const ballotPath = ({ id, query }, deed, choice) =>
  asked(`do/${deed}`, { id, ...choice, ...(query.get('as') && { as: query.get('as') }) });

/** @type {(page: Fields, answers: string[], first?: unknown) => unknown} */
export const voteLinks = (page, answers, first) => paragraph([first, answers
  .filter((answer) => answer !== 'veto' || !page.data?.proposal.vetoCountsAsNo).map((answer) =>
  link(ballotPath(page, 'vote', { answer }), untranslated(capital(answer)),
    `button plain ${answer}`))], 'votes');

/** What the reader's own stake does in a vote. */
export function mine(proposal) {
  const { mine: weight, options, election } = proposal;
  if (!weight || !me) return '';
  const text = (weights, { ranks, approved }) =>
    (ranks ? surePower(proposal, rankingText(ranks, options), weight)
      : approved ? `for ${choiceCount(proposal, approved.length)}`
      : election && weights.yes ? 'for candidates' : untranslated(answerText(weights)));
  const [voter, has] = accounts.length > 1 || me.member
    ? [[me.member && 'Committee ', bdi(me.name)], 'has'] : ['You', 'have'];
  if (weight.ballot) return [voter, ' voted ', text(weight.ballot.weights, weight.ballot)];
  if (!canCastBallot(weight)) {
    return [voter, exclusionText(weight) ? ` ${has} no eligible stake`
      : ' had no voting power when it opened'];
  }
  const cast = weight.lent.filter(({ votes }) => votes);
  return cast.length ? [series(cast.map((each) =>
    [who(each.representative), ' voted ', text(each.votes, each)])),
  election || proposal.tally?.approval ? ' on your behalf' : ' for you']
    : [voter, ` ${has} not voted`];
}

/**
 * Replaces the execution time of an election that awaits a ratification or an appointment.
 * @param {Record<string, any>} proposal
 */
export function seatingWait(proposal) {
  const { history, election, etaMs } = proposal;
  if (needsRatification(proposal)) {
    const id = election.ratification.proposal;
    return id == null
      ? ['A ratification opens in ', sure(null, duration(Math.max(0, etaMs - chainNow())))]
      : ['Awaits its ratification, ', numbered('proposal', id)];
  }
  const step = history?.at(-1);
  return step?.code === 'election.awaits_appointment' && sure(null,
    `Waits for proposal ${Number(step.facts?.proposal?.value)}, and may expire if that passes`);
}

export function remark(proposal) {
  const { status, etaMs, failure, deposit, tally, discussion, result, election } = proposal;
  if (status === 'draft' && election) {
    return `${election.candidates.length} standing, ${left(discussion.untilMs)}`;
  }
  if (status === 'draft') return `Discussion: ${left(discussion.untilMs)}`;
  if (status === 'queued') return failure ? 'Retrying execution'
    : seatingWait(proposal) || ['Executes in ',
      sure(null, duration(Math.max(0, etaMs - chainNow()))),
      tally.secondCall?.started && ', after a second call',
      election?.ratification && ', unless holders demand a ratification'];
  if (status !== 'deposit') return result && ['Ended ', time(result.timeMs)];
  return deposit.missing === '0' ? 'The deposit is complete'
    : `${chain.lacks(deposit.missing)} more deposit needed`;
}

/** @param {Record<string, any>} proposal a ranked one whose vote is open */
export function leaderText(proposal) {
  const { options, tally } = proposal;
  // No option qualifies before the second call that would pass it.
  const leader = options[expectsSecondCall(tally) ? rankedResult(proposal).best
    : tally.ranked.leader];
  return leader ? [userText(leader.label), ` is leading${tally.tie ? ' by the tie-break' : ''}.`]
    : 'No option qualifies yet.';
}

/**
 * The seats that an approval vote fills, or what it leaves of its budget.
 * @param {Fields} proposal
 */
export function approvalSummary(proposal) {
  const { votes, winners, capacity, used } = proposal.tally.approval;
  if (proposal.election) return `${winners.length} of ${capacity} seats filled`;
  const count = `${winners.length} of ${choiceCount(proposal, votes.length)}`;
  const round = roundOf(proposal);
  if (!round) return `${count} chosen`;
  return [`${count} funded, `, amountOf(BigInt(capacity) - BigInt(used), round.asset), ' left'];
}

/**
 * Leaves out abstentions, so that the mark is where Yes must reach.
 * @type {(votes: Record<string, bigint>, thresholds: Fields[]) => unknown}
 */
export const voteBar = (votes, [, approval]) =>
  bar(SIDES.map((side) => [side, part(votes[side], nonAbstaining(votes))]), approval?.needed);

/** @param {number} count */
export const votersText = (count) => `${grouped(count)} voter${count === 1 ? '' : 's'}`;

/**
 * A receipt keeps no count, so a node without its archive reports 0.
 * @param {Fields} proposal
 */
export const voterCount = ({ tally: { ballots } }) => ballots > 0 && votersText(ballots);

/** @param {Fields} proposal */
export function phaseBadge(proposal) {
  const { name, icon: symbol, tone } = phaseOf(proposal);
  return badge([symbol && [icon(symbol), ' '], name], tone);
}

function amounts(from, to, asset, all) {
  // Another asset may take the number of one that is yet to be made.
  if (all.some((each) => !each.account && each.asset === asset && each.oldAmount === '0')) {
    return [0, `${grouped(to)} new units`];
  }
  const bare = (amount) => exact(amount, shownUnit(asset)?.decimals ?? 0);
  const by = BigInt(to) - BigInt(from);
  return [bare(from), amountOf(to, asset), by < 0n ? `−${bare(-by)}` : `+${bare(by)}`];
}

function row({ type, account, asset, old, new: now, key, oldAmount, newAmount }, funded, all) {
  const name = funded ? futureAccount(`This proposal’s ${funded}`)
    : type === 'balance' ? who(account) : key;
  const [before, after, by] = oldAmount ? amounts(oldAmount, newAmount, asset, all)
    : [old || 'none', now].map((text) => sure(null, text));
  return html`<div><dt>${name}</dt><dd>
    <span class="old"><span class="hear">from </span>${before
      || 'none'}</span><span class="arrow" aria-hidden="true">→</span>
    <span class="new"><span class="hear">to </span>${after}</span>
    <span class="by">${by}</span></dd></div>`;
}

/** Records that the chain keeps for itself are of no use to a reader. */
export function changes(dryRun, actions = []) {
  const shown = (dryRun?.changes ?? []).filter(({ type }) => type !== 'other');
  const fundings = dryRun && streamFundings(dryRun, actions);
  const rows = shown.map((change) => live(() => row(change, fundings.get(change), shown)));
  return [shown.length > 0 && html`<dl class="changes">${rows}</dl>`,
    dryRun?.changesOmitted > 0 && small(`The dry run omits ${dryRun.changesOmitted} more changes.
      The actions above are complete.`)];
}

/** @type {(dryRun: Fields | undefined, actions: Fields[]) => unknown} */
export function foldedChanges(dryRun, actions) {
  const shown = changes(dryRun, actions);
  return needsDryRun(actions) ? shown : shown.some(Boolean) && folded('Simulated changes', shown);
}

// MARK: Waiting motions, which a suspension's voters judge

/** @import {Waiting} from '../model/governance/proposals.js' */

export const hiddenMotionsNotice = () =>
  caution(
    'bad',
    'Cannot verify the committees’ waiting motions.',
    'The node did not prove them, and may be hiding one. Reload, or use another node.',
  );

export const reportedMotionsNotice = () =>
  small(sure(null, 'This list may be incomplete: the app cannot verify that the node omits none.'));

/** @param {Fields[]} motions */
export function outflowText(motions) {
  const totals = motions.flatMap((each) => each.totals);
  const payees = motions.flatMap((each) => each.payees);
  const amounts = [...new Set(totals.map(({ asset }) => asset))].map((asset) => {
    const own = totals.filter((each) => each.asset === asset);
    const sum = own.reduce((all, { amount }) => all + BigInt(amount), 0n);
    return amountOf(sum, asset);
  });
  const target = payees.length > 0 && [' to ', payeeNames(payees)];
  return amounts.length > 0 && ['Pays ', bold(series(amounts)), target];
}

/** @param {Fields} motion */
export function motionOutline(motion) {
  const { id, title, unusual } = motion;
  return [
    paragraph(bold(link(`motions/${id}`, [`Motion ${id}: `, userText(title)]))),
    paragraph(outflowText([motion]), 'small'),
    unusual.length > 0 && paragraph([icon('alert'), ' ', unusual.join(' ')], 'small care'),
  ];
}

/** More motions than this are folded, under their total. */
const MOTIONS_SHOWN = 3;
/** Matches a ballot's reason. */
export const REASON_CHARACTERS_MAX = 280;

/**
 * A suspension's description without the sentence that `suspensionDraft` puts first. The label
 * names that sentence's motion, because a suspension can hold several.
 * @param {Fields} proposal
 */
export function objectorReason({ body = '' }) {
  const [opening = '', motion] = body.match(/^An objection to motion (\d{1,20})\.\s*/) ?? [];
  const characters = [...body.slice(opening.length)];
  const isWhole = characters.length <= REASON_CHARACTERS_MAX;
  const text = characters.slice(0, REASON_CHARACTERS_MAX).join('') + (isWhole ? '' : '…');
  const label = motion ? `Objection to motion ${motion}` : 'Reason for the suspension';
  return { isWhole, label, text: text ? userText(text) : 'No reason given' };
}

/** @type {(proposal: Fields, waiting: Waiting | null) => unknown} */
export function suspendedMotions({ opensAtMs }, waiting) {
  if (!waiting) return hiddenMotionsNotice();
  const { motions, isComplete } = waiting;
  // The opening time is unverified, so it labels a motion but never hides one.
  /** @param {Fields} motion */
  const standing = ({ wait: { heldBy, endMs } }) => {
    if (heldBy != null) return ['Held by ', numbered('proposal', heldBy)];
    return endMs > opensAtMs
      ? `Unless it is held, it can execute from ${date(endMs)}.`
      : 'Its wait ended before this vote opened, so this vote cannot hold it.';
  };
  /** @param {Fields[]} some */
  const rows = (some) =>
    some.map((each) => html`<div>${motionOutline(each)}${small(standing(each))}</div>`);
  const rest = motions.slice(MOTIONS_SHOWN);
  return html`<div class="stack">${[
    !motions.length && paragraph('No motion of this committee is waiting.'),
    rest.length > 0 && paragraph([`${motions.length} motions. `, outflowText(motions)]),
    rows(motions.slice(0, MOTIONS_SHOWN)),
    rest.length > 0 && folded(`Show ${rest.length} more`, rows(rest)),
    !isComplete && reportedMotionsNotice(),
  ]}</div>`;
}
