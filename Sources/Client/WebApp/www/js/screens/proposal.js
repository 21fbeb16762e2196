// One proposal: what it asks and what the reader can do, then its results and discussion.

import { answers, hasCrypto, hasPart, isRanked, signersOf, slatesIn } from '../client/index.js';
import { held } from '../model/governance/attachments.js';
import { rightsOf } from '../model/accounts/authority.js';
import { chainNow } from '../model/clock.js';
import { date, duration, grouped, left, percent, ratioPercent } from '../model/text/format.js';
import { REVISIONS_MAX, approvalPollOf, canCastBallot, candidateRefund, choicesOf,
  expectsSecondCall, isCharterPoll, isCumulative, isLive, isRatification, isReopenable, isRevisable,
  isSuspension, needsRatification, outflowWaitEnd, petitionNeeded, votingStart, votingStartText,
  warmUpEnd, warmUpText, withdrawalCost } from '../model/governance/governance.js';
import { nodeText } from '../model/light/seal.js';
import { gather, get } from '../model/node.js';
import { listBallots, loadSuspended, provenProposal, provenWeight }
  from '../model/governance/proposals.js';
import { pendingActions } from '../model/governance/roles.js';
import { ballotCacheMs } from '../model/refresh.js';
import { actorFor, chain, me, membershipIn } from '../model/session.js';
import { verdict } from '../model/governance/tally.js';
import { Thread, mutedAuthors } from '../model/governance/thread.js';
import { approvalForm, rankingForm } from '../components/ballot-forms.js';
import { discussion } from '../components/comments.js';
import { costNotice } from '../components/costs.js';
import { proposalDetails } from '../components/details.js';
import { documentList } from '../components/documents.js';
import { html } from '../components/dom.js';
import { proposalText } from '../components/markdown.js';
import { bidWarnings, optionCards, slateWarning } from '../components/options.js';
import { answered, asked, bold, button, caution, folded, foldedSection, heading, icon, instant,
  link, listed, note, numbered, paragraph, prose, section, small, soft, terminal, times,
  userText, who } from '../components/parts.js';
import { changes, depositLoss, exclusionText, isPoll, leaderText, objectorReason, openingNotices,
  outflowWarning, petitionSizes, petitionTitle, phaseBadge, phaseOf, proposalWarnings,
  ratificationNotice, reducedTestText, seatingNotices, seatingWait, secondCallNotice,
  suspendedMotions, titleOf, voteLinks, voterCount } from '../components/proposals.js';
import { contractWarning } from '../components/recipients.js';
import { approvalResults, headsOf, holdProgress, rankedResults, results, unverifiedPart }
  from '../components/results.js';
import { revisionHistory } from '../components/revisions.js';
import { signersShown } from '../components/rights.js';
import { effects, needsDryRun, particulars, refund, series } from '../components/say.js';
import { loadUpgradePreviews, upgradePreview } from '../components/upgrades.js';
import { archiveNotice, archived, markedOnce, sure, surePower } from '../components/verification.js';

const BALLOTS_PER_PAGE = 200;

/** Other proposals never load these modules. */
async function loadElection(proposal) {
  const electionViews = await import('../components/election.js');
  const cumulative = isCumulative(proposal) ? await import('../components/cumulative.js') : null;
  return { electionViews, cumulative, ownProfile: await electionViews.loadOwnProfile(proposal) };
}

/**
 * Reuses a long ballot list for a while, unless the vote ends or the user's own ballot changes.
 * @type {(state: object, limit: number, proposal: object, weight: object?) => Promise<object[]>}
 */
async function cachedBallots(state, limit, proposal, weight) {
  const own = weight && [weight.power, weight.ballot, weight.lent];
  const key = JSON.stringify([limit, proposal.status, proposal.isReceipt, own]);
  if (state.ballots?.key !== key || Date.now() >= state.ballots.expiresAt) {
    const items = await listBallots(proposal, limit);
    state.ballots = { key, items, expiresAt: Date.now() + ballotCacheMs(items.length) };
  }
  return state.ballots.items;
}

/**
 * When an account without power in this vote can take part in others.
 * @param {string} voter
 */
async function outlookOf(voter) {
  const stake = await get(`accounts/${voter}/stake`);
  const hasStake = stake.bonded !== '0';
  return { hasStake, start: await (hasStake ? stake.votingPower === '0' && votingStart(stake)
    : warmUpEnd()) };
}

/**
 * The open motions in which a committee is deciding its ballot. Unverified, so they are only links.
 * @type {(proposal: Record<string, any>, voter?: string) => Promise<number[]>}
 */
async function ballotMotions({ id, status }, voter) {
  if (status !== 'voting' || !voter || !membershipIn(voter)) return [];
  const pending = await pendingActions(voter).catch(() => []);
  return pending.filter(({ type, proposal }) => type.startsWith('cast') && Number(proposal) === id)
    .map(({ motion }) => motion);
}

export function load({ id, query, recall, state }) {
  state.thread ??= new Thread();
  state.ballotsMax ??= BALLOTS_PER_PAGE;
  const path = `gov/proposals/${id}`;
  return recall(`proposal${state.ballotsMax}`, async () => {
    const voter = await actorFor(query.get('as'), recall);
    const [proposal, { ballotsMax }] = [provenProposal(id), state];
    const weight = me && provenWeight(id, voter);
    const data = await gather({
      proposal, ballotsMax, voter, weight,
      outlook: weight?.then(({ power }) => power === '0' && recall('outlook', () => outlookOf(voter))),
      votes: Promise.all([proposal, weight])
        .then((loaded) => cachedBallots(state, ballotsMax, ...loaded)),
      motions: proposal.then((each) => ballotMotions(each, voter)),
      opening: proposal.then(openingNotices), suspended: proposal.then(loadSuspended),
      seating: proposal.then(seatingNotices), related: proposal.then(proposalWarnings),
      upgrades: proposal.then((each) => loadUpgradePreviews(isLive(each) ? each.actions : [])),
    });
    Object.assign(data, await state.thread.load(data.proposal));
    if (data.proposal.election) Object.assign(data, await loadElection(data.proposal));
    data.slates = data.proposal.isReceipt ? [] : await Promise.all(
      data.proposal.slates?.map(({ account }) => rightsOf(account)) ?? []);
    data.canReopen = isReopenable(data.proposal);
    data.warning = await contractWarning(data.proposal.actions);
    data.documents = await held(data.proposal);
    data.votes.sort((one, other) => Number(BigInt(other.power) - BigInt(one.power)));
    const deposits = me && data.proposal.status !== 'voting'
      && await get(`${path}/deposits`, { limit: 100 });
    data.ownDeposit = deposits?.items?.find(({ account }) => account === me.address)?.amount;
    return data;
  }, 'gov');
}

const top = ({ proposal }) => heading(prose(titleOf(proposal)), '',
  [phaseBadge(proposal), proposal.status === 'voting' && html` <span>${left(proposal.endsAtMs)}<span
    class="roomy">, until ${date(proposal.endsAtMs)}</span></span>`,
  proposal.revisions?.count > 1
    && html` <a href="#revisions">Revision ${proposal.revisions.count}</a>`,
  proposal.comments?.count > 0
    && html` <a href="#discussion">Comments: ${proposal.comments.count}</a>`],
  small([`Proposal ${proposal.id}`,
    isRatification(proposal) ? ', opened automatically' : [' by ', who(proposal.proposer)]]));

function tried({ dryRun, status, actions, conditions, isReceipt }) {
  if (!dryRun || (!actions.length && !conditions.length)) return '';
  const place = numbered('block', dryRun.height);
  if (status === 'executed') return html`${icon('check', 'good')} Executed in ${place}.`;
  const reason = dryRun.error ?? dryRun.falseGuard;
  return reason ? html`${icon('alert', 'care')} The dry run failed in ${place}:
    ${nodeText(reason.message, reason.facts)}`
    : html`${!isReceipt && icon('seal', 'good')} The dry run succeeded in ${place},
      ${instant(dryRun.timeMs)}.`;
}

const unproven = ({ isReceipt }, what) =>
  isReceipt && small(sure(null, `${what} from this node’s archive`));

const dryRunReport = (proposal) => [
  proposal.dryRun?.changes.length > 0 && unproven(proposal, 'Changes'),
  // An executed proposal's streams exist, so their accounts have labels of their own.
  changes(proposal.dryRun, proposal.status === 'executed' ? [] : proposal.actions),
  small(tried(proposal))];

/** An executed proposal's changes link to its streams, but would push a list of winners down. */
const showsDryRun = ({ dryRun, actions, status, election }) =>
  (status === 'executed' && !choicesOf({ election, actions }))
  || Boolean(dryRun?.error ?? dryRun?.falseGuard) || needsDryRun(actions);

const unusedAddresses = (dryRun) => dryRun?.unknownRecipients.length > 0 && caution('care',
  'Check these unused addresses.', dryRun.unknownRecipients.map((address) => [who(address), ' ']));

function slate(account) {
  const { address, authority, change, recovery } = account;
  if (authority.module === 'committee') {
    return paragraph([who(address), ' is a committee. Its page lists the current members.']);
  }
  return [paragraph(sure(account, ['Current signers of ', who(address), ':'])),
    signersShown(signersOf(authority)), (change || (recovery?.authority && !recovery.stopped))
      && caution('care', 'This account has a pending key change or recovery.')];
}

const optionDetails = ({ proposal, slates = [] }) => ({ index, actions }) => {
  const hasRun = proposal.status === 'executed';
  // A loser's simulated balances would look like payments that were made.
  if (hasRun && index !== proposal.winner) return null;
  const dryRun = hasRun ? proposal.dryRun : proposal.optionDryRuns?.[index];
  const own = slatesIn(actions);
  const reported = proposal.slates?.filter(({ account }) => own.includes(account));
  const option = { ...proposal, actions, dryRun };
  return [showsDryRun(option) ? dryRunReport(option)
    : tried(option) && folded('Dry run', dryRunReport(option)), unusedAddresses(dryRun),
    !proposal.isReceipt && slateWarning({ slates: reported }),
    slates.filter(({ address }) => own.includes(address)).map(slate)];
};

export function effect(data) {
  const { proposal, warning } = data;
  const { status, winner } = proposal;
  const cards = optionCards(proposal, optionDetails(data));
  const head = status === 'executed' ? 'Effects'
    : isLive(proposal) ? 'If this passes' : 'If it had passed';
  return section('effect', cards ? 'Options' : head,
    // A ranked poll's sentence already says all that its options do.
    [warning, proposal.actions.length > 0 && cards, particulars(proposal), data.seating?.rosters,
      bidWarnings(proposal),
      !cards && [showsDryRun(proposal) && dryRunReport(proposal), unusedAddresses(proposal.dryRun)],
      !cards && winner != null && paragraph(`Option ${winner + 1} won the ranked vote.`)],
    effects(proposal).map((line) => paragraph(line, cards ? 'lead' : 'fact')), 'asks');
}

/** What a suspension's voters judge. */
function disputed({ proposal, suspended }) {
  if (suspended === undefined) return false;
  const { label, text } = objectorReason(proposal);
  return section('disputed', 'Waiting motions',
    [paragraph([bold(`${label}: `), text]), suspendedMotions(proposal, suspended)]);
}

const description = ({ proposal, suspended }) => proposal.body
  && (suspended === undefined || !objectorReason(proposal).isWhole) && proposalText(proposal.body);

function objectionText(proposal, canReopen) {
  const { status, tally } = proposal;
  if (expectsSecondCall(tally)) return 'Until then, holders can petition against it.';
  if (tally.secondCall?.started) {
    return [petitionSizes(proposal, canReopen),
      status === 'voting' && ' More support can raise these thresholds.'];
  }
  if (canReopen && proposal.election?.ratification) {
    return `3% of eligible stake can demand a ratification of the winners, and a third can cancel
      the proposal.`;
  }
  return canReopen ? `A tenth of eligible stake can petition to reopen the vote, and a third to
    cancel the proposal.`
    : 'A third of eligible stake can petition to cancel the proposal.';
}

function next(proposal, canReopen) {
  const { status, endsAtMs, etaMs, depositUntilMs, rules, failure, actions, tally } = proposal;
  const objection = objectionText(proposal, canReopen);
  const isExtended = expectsSecondCall(tally);
  const closesAtMs = endsAtMs + (isExtended ? rules.period : 0);
  const timelockMs = rules.delay * (isExtended || tally.secondCall?.decisive ? 2 : 1);
  const executesAtMs = Math.max(closesAtMs + timelockMs, outflowWaitEnd(proposal) ?? 0);
  const now = (text, remark) => ['now', 'Now', text, remark];
  const later = (at, text, remark) => ['', instant(at), text, remark];
  const reported = (at, text, remark) => ['', sure(null, instant(at)), text, remark];
  if (status === 'draft' && proposal.election) {
    const { revisableUntilMs: lockedAtMs, untilMs } = proposal.discussion;
    return [now('Nominations', 'Anyone can stand or comment.'),
      ...(chainNow() < lockedAtMs
        ? [later(lockedAtMs, 'Candidates can no longer withdraw or be displaced')] : []),
      later(untilMs, 'Nominations end', 'Voting requires enough candidates and a full deposit.')];
  }
  switch (status) {
    case 'draft': return [now('Discussion', 'Anyone can comment.'),
      ...(isRevisable(proposal)
        ? [later(proposal.discussion.revisableUntilMs, 'The text becomes final')] : []),
      later(proposal.discussion.untilMs, 'Discussion ends', 'Voting requires a full deposit.')];
    case 'deposit': return proposal.deposit.missing === '0'
      ? [now('Waiting for voting to open', 'The deposit is complete.'),
        reported(depositUntilMs, 'Expires', 'If the vote has not opened by then.')]
      : [now('Waiting for voting to open', 'Anybody can add to the deposit.'),
        reported(depositUntilMs, 'Expires', 'If the deposit is incomplete by then.')];
    case 'voting': return [now('Voting', 'You can change your vote until voting ends.'),
      ...(isExtended ? [later(endsAtMs, 'Second call begins',
        'If turnout is still too low. Otherwise the vote ends here.')] : []),
      later(closesAtMs, 'Voting ends', rules.endsEarly ? 'Or as soon as it passes.'
        : rules.confirm > 0 && `A change of outcome${choicesOf(proposal) ? ' or winners' : ''}
          within ${duration(rules.confirm)} of the end extends the vote.`),
      (outflowWaitEnd(proposal) ? reported : later)(executesAtMs, needsRatification(proposal)
        ? 'Timelock ends; a ratification opens if passed'
        : actions.length && !isCharterPoll(proposal) && !approvalPollOf(proposal)
        ? `Timelock ends; ${tally.ranked ? 'any winner executes' : 'executes if passed'}`
        : 'The result is final', rules.delay ? objection : '')];
    case 'queued': return failure
      ? [now('Retrying execution', 'Anyone can also retry it manually.'),
        reported(failure.untilMs, 'Fails permanently', 'If no retry has succeeded by then.')]
      : [now('Timelock', objection), seatingWait(proposal)
        ? ['', 'Later', seatingWait(proposal)] : reported(etaMs, 'Execution', '')];
    default: return [];
  }
}

function details({ proposal, canReopen, cumulative }) {
  const past = proposal.history.map(({ status, timeMs, reason, code, facts }, index, all) => {
    const { name, past: text = name, remark } = phaseOf(proposal, status);
    if (status === 'queued' && code === 'gov.outflow_wait') {
      return ['past', instant(timeMs), 'Passed, payment delayed',
        'The payment must wait for the treasury’s outflow limit.'];
    }
    if (status === 'deposit' && all[index - 1]?.status === 'draft') {
      return ['past', instant(timeMs),
        proposal.election ? 'Nominations ended' : 'Discussion ended', remark];
    }
    if (code === 'gov.by_restart') return ['past', instant(timeMs), 'Cancelled by a chain restart'];
    if (code === 'election.ratification_demanded') {
      return ['past', instant(timeMs), 'Holders demanded a ratification'];
    }
    if (code === 'election.awaits_ratification') {
      return ['past', instant(timeMs), 'Its ratification opened'];
    }
    if (code === 'gov.second_call') {
      return ['past', instant(timeMs), 'Second call began',
        'Turnout was too low. Earlier ballots still count.'];
    }
    return ['past', instant(timeMs), text,
      code ? nodeText(reason.replace(`${code}: `, ''), facts) : remark];
  });
  return foldedSection('when', 'Timeline and details', [
    times([...past, ...next(proposal, canReopen)]), cumulative?.countingRules(proposal),
    !isRanked(proposal) && !showsDryRun(proposal) && dryRunReport(proposal),
    proposalDetails(proposal), terminal(`gov show ${proposal.id}`),
  ], past.length > 1 && unproven(proposal, 'Steps'));
}

function voice(vote, proposal, muted) {
  const { voter, reason, power } = vote;
  const choice = sure(vote, answered(vote, proposal));
  const isLong = Boolean(vote.ranks || vote.allocation || vote.approved);
  return html`<span>${who(voter)} <br>${!isLong && choice}</span>
    <div>${isLong && paragraph(choice)}
      ${!reason ? soft('No reason given')
    : muted.has(voter) ? soft('Muted') : paragraph(userText(reason))}</div>
    <span>${sure(vote, chain.staked(power))}</span>`;
}

function ballots({ data: { proposal, votes, ballotsMax }, state, reload }) {
  const isIncomplete = proposal.totalPower && !hasPart(proposal, 'ballots');
  const muted = mutedAuthors();
  const extend = () => {
    state.ballotsMax = ballotsMax + BALLOTS_PER_PAGE;
    reload();
  };
  return (votes.length > 0 || isIncomplete) && foldedSection('voices', 'Votes',
    [markedOnce('ballots', () => listed('voices', votes, (vote) => voice(vote, proposal, muted))),
      votes.length >= ballotsMax && button('More votes', extend)],
    [isIncomplete && small(`This node lacks ${votes.length ? 'some of ' : ''}the ballots.`),
      votes.length > 0 && small(link(`ballots/${proposal.id}`, 'All ballots and CSV export'))]);
}

/** @param {{sum: string, required: string, missing: string}} deposit */
const depositText = ({ sum, required, missing }) => (missing === '0' ? 'The deposit is complete.'
  : `${chain.exact(sum)} of ${chain.exact(required)} is deposited.`);

function waits({ deposit, depositUntilMs, actions }, delay) {
  if (deposit.missing === '0' && isSuspension({ actions })) {
    return ['Voting has not opened yet.', 'A suspension needs no voting slot, and opens shortly.'];
  }
  if (deposit.missing === '0') return ['Voting has not opened yet.', delay ??
    `Only a few votes of each kind run at once, and the largest deposit goes first. On a new
    chain, most votes also wait until members’ stake has warmed up.`];
  return [`${chain.lacks(deposit.missing)} more deposit is needed.`,
    html`${depositText(deposit)} ${refund} Without a full deposit, the proposal expires on
    ${sure(null, date(depositUntilMs))}. ${delay ?? ''}`];
}

function story(proposal, canReopen, delay) {
  const { status, etaMs, failure, result, election } = proposal;
  if (status === 'draft' && election) {
    const absent = election.threshold - election.candidates.length;
    return [`Candidates can stand until ${date(proposal.discussion.untilMs)}.`,
      `${absent > 0 ? `${absent} more must stand, or the election expires.` : ''}
      ${depositText(proposal.deposit)}`];
  }
  if (result?.code === 'gov.by_restart') {
    return ['Cancelled by a chain restart.', depositLoss(proposal)];
  }
  if (status === 'executed' && election) return ['The winners were seated.'];
  switch (status) {
    case 'draft': return [`Open for discussion until ${date(proposal.discussion.untilMs)}.`,
      `${isRevisable(proposal) ? 'The proposer can still revise it' : 'Its text is final'}.
      ${depositText(proposal.deposit)}`];
    case 'deposit': return waits(proposal, delay);
    case 'queued': return failure ? [nodeText(failure.error.message, failure.error.facts),
      html`No action took effect.
      Execution is retried until ${sure(null, date(failure.untilMs))}, and then fails permanently.`]
      : [[seatingWait(proposal)
        || ['Executes in ', sure(null, duration(Math.max(0, etaMs - chainNow())))], '.'],
        `Until then, holders can object. ${petitionSizes(proposal, canReopen)}`];
    case 'executed':
      if (isPoll(proposal)) return ['The proposal passed.', 'It has nothing to execute.'];
      if (proposal.winners) return ['The winning bids were funded.'];
      return [proposal.winner == null ? 'The proposal passed and was executed.'
        : 'The winning option was executed.'];
    case 'rejected': return ['The proposal did not pass.', depositLoss(proposal)];
    default: return [
      nodeText(result?.reason.replace(`${result.code}: `, ''), result?.facts)
        || 'It was not executed.',
      depositLoss(proposal)];
  }
}

function requirement(proposal, { failing, isReduced }) {
  const { endsAtMs, tally, rules } = proposal;
  if (isReduced) {
    return `It passes if it meets both reduced thresholds on ${date(endsAtMs)},
      or if it meets the ordinary
      thresholds, with a quorum of ${ratioPercent(rules.quorum)}.`;
  }
  if (!tally.secondCall) return `All thresholds must be met on ${date(endsAtMs)}.`;
  return [`It passes if it meets all thresholds on ${date(endsAtMs)}.`,
    failing && ` Otherwise it can get a second call with a reduced test.
      ${reducedTestText(proposal)}`];
}

/** Head counts come from the ballots, and a large vote loads only the first of them. */
function headCountNotice({ data: { proposal, votes, ballotsMax }, state, reload }, heads) {
  const countAll = () => {
    state.ballotsMax = proposal.tally.ballots + BALLOTS_PER_PAGE;
    reload();
  };
  return heads.isPartial && votes.length >= ballotsMax && paragraph([
    `Head counts cover ${grouped(heads.total)} ballots.`,
    button('Count all', countAll, 'plain slim')], 'row small soft');
}

function outcome(page) {
  const { proposal, canReopen, opening } = page.data;
  const heads = headsOf(page.data);
  const { status, totalPower, tally: { ranked } } = proposal;
  const isVoting = status === 'voting';
  const result = verdict(proposal);
  const voters = voterCount(proposal);
  const explanation = isVoting && requirement(proposal, result);
  const [head, text] = isVoting
    ? [ranked ? leaderText(proposal) : result.fact]
    : story(proposal, canReopen, opening?.delay);
  const archivedPart = `${ranked ? 'votes per option, ' : ''}voter counts and thresholds`;
  return section('passing', isVoting ? 'Results' : phaseOf(proposal).name,
    status !== 'deposit' && totalPower
      && markedOnce(unverifiedPart(proposal, archivedPart), () => [ranked && isRanked(proposal)
        ? rankedResults(page.data, explanation, heads)
        : results(proposal, result, explanation, heads), headCountNotice(page, heads)]),
    [paragraph([bold(head), voters && [' ', archived(proposal, voters), '.']]), soft(text)]);
}

const weighs = (name, weight, remark, action) => html`<div class="power">
  <h2 class="small soft">${name}</h2><p class="weight">${weight}</p></div>
  ${small(remark)}${action}`;

/** @param {string} voter */
const powerTitle = (voter) =>
  (voter === me.address && !me.member ? 'Your voting power' : ['Voting power of ', who(voter)]);

/** Why somebody without a key, or without stake, cannot vote. */
function bystander({ voter, weight, outlook }) {
  if (!me && hasCrypto && chain.kind === 'dev') {
    return weighs('Your vote', 'You need a wallet', 'This is a devnet, so a test wallet will do.',
      link('try', 'Get a test wallet', 'button'));
  }
  if (!me) {
    return weighs('Your vote', 'You need a wallet', hasCrypto
      ? 'Setup takes about three minutes.' : 'Voting needs HTTPS.',
    link('wallet', 'Open the wallet', 'button'));
  }
  if (canCastBallot(weight)) return null;
  if (exclusionText(weight)) return weighs(powerTitle(voter), 'None', exclusionText(weight));
  const { hasStake, start } = outlook;
  if (!hasStake) {
    return weighs(powerTitle(voter), 'None', `Only tokens that were staked before this vote opened
      count. ${start && !start.countsInPolls ? warmUpText() : ''}`,
    link('validators', 'Stake for future votes', 'button plain'));
  }
  return weighs(powerTitle(voter), 'None', start
    ? ['Your stake is too new for this vote. ', votingStartText(start)]
    : 'Your stake is too new for this vote. It counts in votes that open from now on.',
  me.testChain && link('try', 'Try a sample vote', 'button plain'));
}

/** Prefers the proven ballot list to the account's summary, which older chains cannot prove. */
function castBy(account, reported, { votes, weight, proposal }) {
  const listedVote = votes.find(({ voter }) => voter === account);
  const answer = answered(listedVote ?? reported, proposal);
  return listedVote ? sure(listedVote, answer) : surePower(weight, answer);
}

const lent = (data) => data.weight.lent.length > 0 && [listed('lent', data.weight.lent,
  ({ representative, power, votes, ...choice }) => html`<span><b>${who(representative)}</b>
    ${votes ? html`voted ${castBy(representative, { weights: votes, ...choice }, data)}`
    : 'has not voted'} with your ${chain.staked(power)}</span>`),
small('Your own vote overrides theirs.')];

const ownVote = (data) => [weighs(powerTitle(data.voter),
  surePower(data.weight, chain.staked(data.weight.power)), exclusionText(data.weight)),
  data.weight.ballot ? paragraph(['You voted ', castBy(data.voter, data.weight.ballot, data),
    '. You can change it until voting ends.'], 'small') : lent(data)];

function ballotLinks(page) {
  const { proposal, weight } = page.data;
  const share = percent(weight.cappedPower ?? weight.power, proposal.totalPower);
  const majority = verdict(proposal).lines[1].threshold.replace(' required', '');
  return [voteLinks(page, answers), small(['Votes count by stake: you hold ',
    surePower(weight, share === '0%' ? 'under 0.1%' : share), `, and Yes needs ${majority}.`])];
}

const motionNotice = ({ motions = [] }) => motions.length > 0 && note('small', 'clock',
  ['The committee is deciding its vote in ', series(motions.map((id) => numbered('motion', id))),
    '. Approve or reject that before you open another.']);

/** What is possible in the other phases, each with a button that says what comes next. */
function deeds({ proposal, ownDeposit, canReopen }) {
  const { id, status, failure, petitions, proposer, deposit } = proposal;
  const petition = (kind) => petitions[kind].open && [petitionTitle(proposal, kind), 'do/petition',
    `Signed by ${chain.has(petitions[kind].power)} of the required
    ${chain.lacks(petitionNeeded(proposal, kind))}.`, { kind }];
  const isOwnDraft = status === 'draft' && proposer === me?.address;
  const ownRefund = candidateRefund(proposal, me?.address);
  return [
    ownRefund > 0n && ['Claim candidate deposit', 'do/claim-deposit',
      `You get ${chain.exact(ownRefund)} back.`],
    isOwnDraft && isRevisable(proposal) && ['Revise draft', 'propose/revise',
      `Until ${date(proposal.discussion.revisableUntilMs)}. Revisions left:
      ${REVISIONS_MAX - proposal.revisions.count}.`],
    (status === 'deposit' || isOwnDraft) && deposit.missing !== '0'
      && ['Add to the deposit', `deposit/${id}`, refund],
    status === 'queued' && failure && ['Retry execution', 'do/execute', 'You pay the gas fee.'],
    canReopen && petition('reopen'),
    petition('cancel'),
    ownDeposit && !['held', 'none'].includes(deposit.refund) && ['Claim deposit refund',
      'do/claim-deposit', `You deposited ${chain.has(ownDeposit)}. ${depositLoss(proposal) ?? ''}`],
    status === 'deposit' && proposer === me?.address && !isSuspension(proposal)
      && ['Withdraw proposal', 'do/cancel', withdrawalCost(chain, proposal)],
    isOwnDraft && [proposal.election ? 'Cancel the election' : 'Withdraw draft', 'do/cancel',
      withdrawalCost(chain, proposal)],
  ].filter(Boolean).map(([text, path, remark, query]) => html`<div>
    ${link(path.startsWith('deposit') ? path : asked(path, { ...query, id }), text, 'button plain')}
    ${small(remark)}</div>`);
}

function actionPanel(page) {
  const { data, id } = page;
  if (data.proposal.status === 'voting') {
    const form = data.proposal.tally.approval ? approvalForm
      : data.cumulative?.ballot ?? (isRanked(data.proposal) ? rankingForm : ballotLinks);
    return [bystander(data) ?? [ownVote(data), motionNotice(data),
      costNotice(page, { payer: data.voter }), form(page)],
      data.proposal.proposer === me?.address && !data.proposal.election
      && !data.proposal.tally.secondCall?.started && !isSuspension(data.proposal)
      && paragraph(link(`do/cancel?id=${id}`, 'Withdraw proposal'))];
  }
  const all = deeds(data);
  if (data.proposal.status === 'draft') {
    all.unshift(data.electionViews?.nominationPanel(page)
      ?? html`<a class="button" href="#discussion">Join the discussion</a>`);
  }
  return all.length > 0 && html`<h2 class="small soft">Actions</h2>${all}`;
}

export function view(page) {
  const { data, data: { proposal, electionViews, cumulative } } = page;
  const isVoting = proposal.status === 'voting';
  const hasChecklist = isVoting && choicesOf(proposal) && !bystander(data);
  const optionList = cumulative && proposal.totalPower ? cumulative.candidateList : approvalResults;
  const actions = actionPanel(page);
  // A list to tick is so long that it needs the side column for itself.
  const result = html`<div class="panel result ${hasChecklist ? '' : 'side'}">
    ${outcome(page)}</div>`;
  return html`<div class="two decision ${hasChecklist ? 'even' : ''}">
    <div class="main">${top(data)}${electionViews?.electionResult(data)}
      ${ratificationNotice(proposal)}${isVoting && cumulative?.ratificationStatus(proposal)}
      ${data.related}${archiveNotice(proposal)}
      ${secondCallNotice(proposal)}${outflowWarning(proposal)}
      ${data.opening?.early && caution('care', sure(null, 'Early vote'), data.opening.early)}
      ${!hasChecklist && data.seating?.restructuring}
      ${effect(data)}${disputed(data)}${holdProgress(proposal)}
      ${data.upgrades?.map(upgradePreview)}</div>${!isVoting && result}
    ${actions && html`<aside id="ballot" aria-label="Actions" class="panel side">
      ${hasChecklist && data.seating?.restructuring}${actions}</aside>`}
    <div class="main">${description(data)}${documentList(page)}
      ${!hasChecklist && optionList(proposal, data.votes)}</div>${isVoting && result}
    <div class="main">${!proposal.election && revisionHistory(page)}
      ${discussion(page)}${ballots(page)}${details(data)}</div></div>`;
}
