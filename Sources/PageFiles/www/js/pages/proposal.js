// One proposal: what will happen if it passes, whether it will, what the reader can do, and when.

import { answered, bdi, caution, chain, changes, check, effects, gather, get, heading, html, icon,
  instant, left, list, listed, me, numbered, paragraph, phases, proven, section, soft, sure, times,
  titleOf, who, written } from '../kit.js';
import { outcome, stand } from '../outcome.js';

export function load({ id, recall }) {
  const path = `gov/proposals/${id}`;
  return recall('proposal', async () => {
    const data = await gather({
      proposal: proven(path, {}, check.proposal), weight: me && get(`${path}/votes/${me.address}`),
      votes: list(`${path}/votes`, {}, 200, (question, query) =>
        proven(question, query, check.votes(id))),
    });
    data.votes.sort((one, other) => Number(BigInt(other.power) - BigInt(one.power)));
    const deposits = me && data.proposal.status !== 'voting'
      && await get(`${path}/deposits`, { limit: 100 });
    data.ownDeposit = deposits?.items?.find(({ account }) => account === me.address)?.amount;
    return data;
  }, 'gov');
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
  return section('effect', head, [changes(dryRun), paragraph(html`<span>${tried(proposal)}</span>`,
    'meta'), dryRun?.unknownRecipients.length > 0 && caution('care', html`Nobody has used the
    account ${dryRun.unknownRecipients.map(who)} yet.`, 'Is the address right?')],
  effects(proposal).map((line) => paragraph(line, 'fact')), 'asks');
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
  return html`<span>${who(voter)} ${answered(weights)}</span>
    ${reason ? html`<p dir="auto">${reason}</p>` : soft('No reason given')}
    <span>${sure(vote, chain.has(power))}</span>`;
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
    <div class="main">${when(data)}${why(data)}${votes.length > 0
      && section('voices', 'Who has voted', listed('voices', votes, voice))}</div></div>`;
}
