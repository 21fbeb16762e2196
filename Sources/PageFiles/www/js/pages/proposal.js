// One proposal: what will happen if it passes, whether it will, what the reader can do, and when.

import { changes } from '../difference.js';
import { answered, bdi, caution, chain, check, effects, get, heading, html, icon, instant, left,
  list, me, numbered, proven, section, soft, sure, times, who, written } from '../kit.js';
import { outcome } from '../outcome.js';
import { phases, titleOf } from '../proposals.js';
import { stand } from '../standpoint.js';

export async function load({ id, recall }) {
  const path = `gov/proposals/${id}`;
  const [proposal, weight, votes] = await Promise.all([
    recall('proposal', () => proven(path, {}, check.proposal), 'gov'),
    me && recall('weight', () => get(`${path}/votes/${me.address}`), 'gov'),
    recall('votes', () => list(`${path}/votes`, {}, 200, (question, query) =>
      proven(question, query, check.votes(id))), 'gov'),
  ]);
  votes.sort((one, other) => Number(BigInt(other.power) - BigInt(one.power)));
  const deposits = me && proposal.status !== 'voting'
    && await recall('deposits', () => get(`${path}/deposits`, { limit: 100 }), 'gov');
  return { proposal, weight, votes, ownDeposit: deposits?.items?.find(({ account }) =>
    account === me.address)?.amount };
}

// MARK: What it does

const isOpen = ({ status }) => ['deposit', 'voting', 'queued'].includes(status);

const top = ({ proposal }) => heading(bdi(titleOf(proposal)), '',
  html`<span>Proposal ${proposal.id} by ${who(proposal.proposer)}</span>
      <span>${phases[proposal.status].name}</span>
      ${proposal.status === 'voting' ? html`<span>${left(proposal.endsAtMs)}</span>` : ''}`);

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

function effect({ proposal }) {
  const { status, dryRun } = proposal;
  const head = status === 'executed' ? 'It passed' : isOpen(proposal) ? 'If this passes'
    : 'If it had passed';
  return html`<section aria-labelledby="effect">
    <div class="head"><h2 id="effect" class="asks">${head}</h2>
      ${effects(proposal).map((line) => html`<p class="fact">${line}</p>`)}</div>
    ${changes(dryRun)}<p class="meta"><span>${tried(proposal)}</span></p>
    ${dryRun?.unknownRecipients.length ? caution('care', html`Nobody has used the account
      ${dryRun.unknownRecipients.map(who)} yet.`, 'Is the address right?') : ''}</section>`;
}

// MARK: When

const objection = 'Meanwhile a tenth of all stake can reopen the vote, a third can stop it.';

function next({ status, endsAtMs, etaMs, depositUntilMs, rules, failure, actions }) {
  const now = (text, remark) => ['now', 'Now', text, remark];
  const later = (at, text, remark) => ['', instant(at), text, remark];
  switch (status) {
    case 'deposit': return [now('Waits for its vote', 'Anybody can add to the deposit.'),
      later(depositUntilMs, 'Ends without a vote', 'If the deposit is not there by then.')];
    case 'voting': return [now('Holders vote', 'You can change your answer until the end.'),
      later(endsAtMs, 'Vote ends', rules.endsEarly ? 'Or as soon as it passes.'
        : 'If the outcome flips at the last moment, it goes on a little.'),
      later(endsAtMs + rules.delay, actions.length ? 'It happens, if it passed'
        : 'The opinion stands, if it passed', rules.delay ? objection : '')];
    case 'queued': return failure
      ? [now('It is tried again', 'Anybody can try it, too.'),
        later(failure.untilMs, 'Given up', 'If no try works until then.')]
      : [now('Holders can object', objection), later(etaMs, 'It happens', '')];
    default: return [];
  }
}

function when({ proposal }) {
  const past = proposal.history.map(({ status, timeMs, reason, code }) => {
    const { name, past: text = name, remark } = phases[status];
    return ['past', instant(timeMs), text, code ? reason.replace(`${code}: `, '') : remark];
  });
  return section('when', 'When', times([...past, ...next(proposal)]));
}

// MARK: What people say

const why = ({ proposal: { proposer, body } }) => (body ? section('why', 'Why', html`
  <figure class="said"><figcaption>${who(proposer)} writes. Nobody has checked it.</figcaption>
    <blockquote>${written(body)}</blockquote></figure>`) : '');

function voice(vote) {
  const { voter, weights, reason, power } = vote;
  return html`<li><span>${who(voter)}
      ${answered(weights)}</span>
    ${reason ? html`<p dir="auto">${reason}</p>` : soft('No reason given')}
    <span>${sure(vote, chain.has(power))}</span></li>`;
}

export function view(page) {
  const { data } = page;
  const { weight, votes, proposal } = data;
  const canVote = proposal.status === 'voting' && weight && weight.power !== '0';
  return html`<div class="two">
    <div class="main">${top(data)}${effect(data)}${outcome(page)}
      ${canVote && html`<p class="jump"><a class="button" href="#ballot">Vote with
        ${chain.has(weight.power)}</a></p>`}</div>
    <aside class="panel stick" id="ballot" aria-label="What you can do">${stand(page)}</aside>
    <div class="main">${when(data)}${why(data)}${votes.length ? section('voices', 'Who has voted',
    html`<ul class="voices">${votes.map(voice)}</ul>`) : ''}</div></div>`;
}
