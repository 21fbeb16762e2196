// One proposal: what will happen if it passes, whether it will, what the reader can do, and when.

import { hasCrypto } from '../client/bytes.js';
import { chainNow } from '../client/clock.js';
import { capital, date, duration, left, ratioPercent } from '../client/format.js';
import { eligibleVotes, expectsSecondCall, isReopenable, outflowWaitEnd }
  from '../client/governance.js';
import * as check from '../client/light/answers.js';
import { proven } from '../client/light/seal.js';
import { gather, get, list } from '../client/node.js';
import { chain, me, whoText } from '../client/session.js';
import { answers, verdict } from '../client/tally.js';
import { proposalDetails } from '../components/details.js';
import { documentList, held } from '../components/documents.js';
import { html } from '../components/dom.js';
import { proposalText } from '../components/markdown.js';
import { answered, asked, bdi, caution, goTo, heading, icon, instant, link, listed, numbered,
  paragraph, section, small, soft, terminal, times, userText, who } from '../components/parts.js';
import { changes, depositLoss, earlyVoteText, outflowWarning, petitionSizes, phases,
  reducedTestText, secondCallNotice, titleOf } from '../components/proposals.js';
import { contractWarning } from '../components/recipients.js';
import { results } from '../components/results.js';
import { effects, particulars, refund } from '../components/say.js';
import { sure } from '../components/verification.js';

export function load({ id, recall }) {
  const path = `gov/proposals/${id}`;
  return recall('proposal', async () => {
    const data = await gather({
      proposal: proven(path, {}, check.proposal), weight: me && get(`${path}/votes/${me.address}`),
      staking: me && get('staking'),
      votes: list(`${path}/votes`, {}, 200, (question, query) =>
        proven(question, query, check.votes(id))),
    });
    data.canReopen = isReopenable(data.proposal);
    data.warning = await contractWarning(data.proposal.actions);
    data.earlyVote = data.proposal.status === 'deposit' && await earlyVoteText(data.proposal);
    data.documents = await held(data.proposal);
    data.votes.sort((one, other) => Number(BigInt(other.power) - BigInt(one.power)));
    const deposits = me && data.proposal.status !== 'voting'
      && await get(`${path}/deposits`, { limit: 100 });
    data.ownDeposit = deposits?.items?.find(({ account }) => account === me.address)?.amount;
    return data;
  }, 'gov');
}

const top = ({ proposal }) => heading(bdi(titleOf(proposal)), '',
  html`<span>Proposal ${proposal.id} by ${who(proposal.proposer)}</span>
      <span>${phases[proposal.status].name}</span>
      ${proposal.status === 'voting' && html`<span>${left(proposal.endsAtMs)}</span>`}`);

function tried({ dryRun, status }) {
  if (!dryRun) return '';
  const place = numbered('block', dryRun.height);
  if (status === 'executed') return html`${icon('check', 'good')} It did this in ${place}.`;
  const reason = dryRun.error ?? dryRun.falseGuard;
  return reason ? html`${icon('alert', 'care')} The chain tried it in ${place}. It would fail now:
    ${reason.message}`
    : html`${icon('seal', 'good')} The chain tried it in ${place}, ${instant(dryRun.timeMs)}. It
      works.`;
}

export function effect({ proposal, warning }) {
  const { status, dryRun } = proposal;
  const head = status === 'executed' ? 'It passed'
    : ['deposit', 'voting', 'queued'].includes(status) ? 'If this passes' : 'If it had passed';
  return section('effect', head, [warning, particulars(proposal), changes(dryRun),
    small(tried(proposal)),
    dryRun?.unknownRecipients.length > 0 && caution('care', 'Check these unused addresses.',
      dryRun.unknownRecipients.map((address) => [who(address), ' '])),
    proposalDetails(proposal)],
  effects(proposal).map((line) => paragraph(line, 'fact')), 'asks');
}

function objectionText(proposal, canReopen) {
  const { status, tally } = proposal;
  if (expectsSecondCall(tally)) return 'Until then, holders can petition against it.';
  if (tally.secondCall?.started) {
    return [petitionSizes(proposal, canReopen),
      status === 'voting' && ' More Yes votes can raise these thresholds.'];
  }
  return canReopen ? 'Meanwhile a tenth of eligible stake can reopen the vote, a third can stop it.'
    : 'Meanwhile a third of eligible stake can cancel the proposal.';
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
  switch (status) {
    case 'deposit': return proposal.deposit.missing === '0'
      ? [now('Waits for its vote', 'The deposit is complete.'),
        later(depositUntilMs, 'Ends without a vote', 'If the vote has not opened by then.')]
      : [now('Waits for its vote', 'Anybody can add to the deposit.'),
        later(depositUntilMs, 'Ends without a vote', 'If the deposit is not there by then.')];
    case 'voting': return [now('Holders vote', 'You can change your answer until the end.'),
      ...(isExtended ? [later(endsAtMs, 'Second call begins',
        'If turnout is still too low. Otherwise the vote ends here.')] : []),
      later(closesAtMs, 'Vote ends', rules.endsEarly ? 'Or as soon as it passes.'
        : rules.confirm > 0 && `A change of outcome within ${duration(rules.confirm)} of the end
          extends the vote.`),
      later(executesAtMs, actions.length ? 'It happens, if it passed'
        : 'The opinion stands, if it passed', rules.delay ? objection : '')];
    case 'queued': return failure
      ? [now('It is tried again', 'Anybody can try it, too.'),
        later(failure.untilMs, 'Given up', 'If no try works until then.')]
      : [now('Holders can object', objection), later(etaMs, 'It happens', '')];
    default: return [];
  }
}

function when({ proposal, canReopen }) {
  const past = proposal.history.map(({ status, timeMs, reason, code }) => {
    const { name, past: text = name, remark } = phases[status];
    if (status === 'queued' && code === 'gov.outflow_wait') {
      return ['past', instant(timeMs), 'Passed, payment delayed',
        'The payment must wait for the treasury’s outflow limit.'];
    }
    if (code === 'gov.second_call') {
      return ['past', instant(timeMs), 'Second call began',
        'Turnout was too low. Earlier ballots still count.'];
    }
    return ['past', instant(timeMs), text, code ? reason.replace(`${code}: `, '') : remark];
  });
  return section('when', 'When', times([...past, ...next(proposal, canReopen)]));
}

function voice(vote) {
  const { voter, weights, reason, power } = vote;
  return html`<span>${who(voter)} ${answered(weights)}</span>
    ${reason ? paragraph(userText(reason)) : soft('No reason given')}
    <span>${sure(vote, chain.staked(power))}</span>`;
}

function waits({ deposit, depositUntilMs }, earlyVote) {
  if (deposit.missing === '0') return ['Its vote has not opened yet', earlyVote ??
    `Each track has a limited number of open votes, and the largest deposit goes first. On a new
    chain, votes on spending and basic rules also wait until members’ stake has warmed up.`];
  return [`${chain.lacks(deposit.missing)} more complete the deposit`, `${chain.has(deposit.sum)} of
    ${chain.exact(deposit.required)} are there. ${refund}
    Without it the proposal ends on ${date(depositUntilMs)}. ${earlyVote ?? ''}`];
}

function story(proposal, canReopen, earlyVote) {
  const { status, etaMs, failure, result, deposit } = proposal;
  switch (status) {
    case 'deposit': return waits(proposal, earlyVote);
    case 'queued': return failure ? [failure.error.message, `Nothing happened, not even a part. It
      is tried again until ${date(failure.untilMs)}; then it is given up.`]
      : [`It happens in ${duration(Math.max(0, etaMs - chainNow()))}.`, `Until then, holders can
        object. ${petitionSizes(proposal, canReopen)}`];
    case 'executed': return ['It happened, exactly as it was voted on.'];
    case 'rejected': return ['The proposal did not pass.', depositLoss(deposit)];
    default: return [result?.reason.replace(`${result.code}: `, '') || 'It was not executed.',
      depositLoss(deposit)];
  }
}

function requirement(proposal, { failing, isReduced }) {
  const { endsAtMs, tally, rules } = proposal;
  if (isReduced) {
    return `It passes if both bars cross the line on ${date(endsAtMs)}, or if it meets the ordinary
      thresholds, with a quorum of ${ratioPercent(rules.quorum)}.`;
  }
  if (!tally.secondCall) return `Every bar must cross the line by ${date(endsAtMs)}.`;
  return [`It passes if every bar crosses the line by ${date(endsAtMs)}.`,
    failing && ` Otherwise it can get a second call, for which ${reducedTestText(proposal)}`];
}

function outcome({ data: { proposal, weight, canReopen, earlyVote }, state }) {
  const { status, totalPower } = proposal;
  const isVoting = status === 'voting';
  const result = verdict(proposal, weight, isVoting && state.answer);
  const [head, text] = isVoting ? [result.fact, state.answer && 'Preview: this vote is not cast yet.']
    : story(proposal, canReopen, earlyVote);
  return section('passing', isVoting ? 'Current results' : phases[status].name,
    status !== 'deposit' && totalPower
      && results(proposal, result, isVoting && requirement(proposal, result)),
    [paragraph(head, 'lead'), soft(text)]);
}

const remarks = {
  abstain: 'Counts as taking part, for neither side',
  veto: `For something harmful. If more than a third say so, it fails and its deposit may be
    destroyed`,
};

const weighs = (name, weight, remark, action) => html`<div><h2 class="small soft">${name}</h2>
  <p class="weight">${weight}</p></div>${small(remark)}${action}`;

/** Why somebody without a key, or without stake, cannot vote. */
function bystander({ proposal, weight, staking }) {
  if (!me) {
    return weighs('Your vote', 'You need a wallet', hasCrypto
      ? 'It takes three minutes, paper and a pen.' : 'This page cannot hold one; it says why.',
    link('wallet', 'Open the wallet', 'button'));
  }
  if (weight.power !== '0') return null;
  return weighs('Your vote weighs', 'Nothing', html`${whoText(me.address)} had no stake before block
    ${proposal.snapshot + 1}, and only that counts here. What you stake now counts in
    ${eligibleVotes(chain, staking)}.`,
  link('validators', 'Stake for future votes', 'button plain'));
}

const lent = ({ lent: parts }) => parts.length > 0 && [listed('lent', parts,
  ({ representative, power, votes }) => html`<span><b>${who(representative)}</b>
    ${votes ? html`voted ${answered(votes)}` : 'has not voted'} with</span>
    <span>${chain.staked(power)} of it</span>`),
small('Vote yourself, and all of it follows your answer.')];

function ballotForm(page) {
  const { data: { proposal, weight }, state, id } = page;
  const choose = ({ target }) => page.set({ answer: target.value });
  const go = (typed) => goTo('do/vote', [['id', id], ...typed]);
  return html`${weighs('Your vote weighs', sure(null, chain.staked(weight.power)))}
    ${weight.ballot ? html`<p class="small">You voted ${answered(weight.ballot.weights)}. You can
      change it until the end.</p>` : lent(weight)}
    <form class="stack" @submit="${go}"><fieldset class="answers"><legend class="hear">Your
      answer</legend>${answers.map((answer) => html`<label class="${answer}"><input type="radio"
        name="answer" value="${answer}" required .checked="${state.answer === answer}"
        @change="${choose}"><span>${capital(answer)}</span>
        ${remarks[answer] && html`<small>${remarks[answer]}</small>`}</label>`)}</fieldset>
      <p class="preview" aria-live="polite">${state.answer
    ? `${verdict(proposal, weight, state.answer).fact} The bars show how, if the vote ended now.
        Nothing is sent yet.`
    : 'Choose an answer to see what it would change.'}</p>
      <button class="button">Review my vote</button></form>
    ${terminal(`gov vote ${id} ${state.answer ?? 'yes'} --from ${me.name}`)}`;
}

/** What is possible in the other phases, each with a button that says what comes next. */
function deeds({ proposal, ownDeposit, canReopen }) {
  const { id, status, failure, petitions, proposer, deposit } = proposal;
  const petition = (kind, text) => petitions[kind].open && [text, 'petition',
    `${chain.lacks(petitions[kind].needed)} together do it; ${chain.has(petitions[kind].power)} have
    asked.`, { kind }];
  return [
    status === 'deposit' && deposit.missing !== '0' && ['Add to the deposit', 'deposit', refund],
    status === 'queued' && failure && ['Try it again', 'execute', 'You pay the fee for the work.'],
    canReopen && petition('reopen', 'Ask to reopen the vote'),
    petition('cancel', 'Ask to stop it'),
    ownDeposit && !['held', 'none'].includes(deposit.refund) && ['Take my deposit back',
      'claim-deposit', `You deposited ${chain.has(ownDeposit)}. ${depositLoss(deposit) ?? ''}`],
    status === 'deposit' && proposer === me?.address && ['Withdraw my proposal', 'cancel',
      deposit.missing === '0' ? 'You can claim your deposit if you withdraw before the vote opens.'
        : 'Your own deposit goes to the treasury.'],
  ].filter(Boolean).map(([text, path, remark, query]) => html`<div>
    ${link(asked(`do/${path}`, { ...query, id }), text, 'button plain')}
    ${small(remark)}</div>`);
}

function stand(page) {
  const { data, id } = page;
  if (data.proposal.status === 'voting') {
    return [bystander(data) ?? ballotForm(page), data.proposal.proposer === me?.address
      && !data.proposal.tally.secondCall?.started
      && paragraph(link(`do/cancel?id=${id}`, 'Withdraw my proposal'))];
  }
  const all = deeds(data);
  const idle = data.proposal.status === 'deposit' ? 'Come back when the vote opens.'
    : 'Nothing more: this is decided.';
  return html`<h2 class="small soft">What you can do</h2>${all.length ? all
    : html`<p>${idle}</p>${link('proposals', 'See what is open',
      'button plain')}`}${terminal(`gov show ${id}`)}`;
}

export function view(page) {
  const { data } = page;
  const { weight, votes, proposal } = data;
  const canVote = proposal.status === 'voting' && weight && weight.power !== '0';
  return html`<div class="two">
    <div class="main">${top(data)}${secondCallNotice(proposal)}${outflowWarning(proposal)}
      ${effect(data)}${proposal.body && proposalText(proposal.body)}${documentList(page)}
      ${outcome(page)}
      ${canVote && html`<p class="jump"><a class="button" href="#ballot">Vote with
        ${chain.staked(weight.power)}</a></p>`}</div>
    <aside class="panel stick" id="ballot" aria-label="What you can do">${stand(page)}</aside>
    <div class="main">${when(data)}${votes.length > 0
      && section('voices', 'Who has voted', listed('voices', votes, voice))}</div></div>`;
}
