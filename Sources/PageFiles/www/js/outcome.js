// Will it pass? The four lines of an open vote, or what became of one.

import { answers, bar, capital, chain, date, duration, html, icon, paragraph, phases, refund,
  section, sure, verdict } from './kit.js';

const gauges = (proposal, lines, votes) => html`<ol class="gauges">
    <li class="needed" aria-hidden="true"><span>needed</span></li>
    ${lines.map(({ name, text, parts, needed, isMet, metState = 'Reached', state }) =>
    html`<li data-met="${isMet ? 'yes' : 'no'}"><div><h3>${name}</h3><p>${text}</p></div>
      ${bar(parts, needed)}<p class="state">${icon(isMet ? 'check' : 'ring')}
      <span>${isMet ? metState : state}</span></p></li>`)}</ol>
  <dl class="shares">${answers.map((answer) => html`<div class="${answer}">
    <dt>${capital(answer)}</dt>
    <dd>${sure(proposal, chain.has(votes[answer]))}</dd></div>`)}</dl>`;

function waits({ deposit, depositUntilMs }) {
  if (deposit.missing === '0') return ['It waits for a free place',
    'Only so many votes of its kind are open at once. The greatest deposit goes first.'];
  return [`${chain.lacks(deposit.missing)} more open the vote`, `${chain.has(deposit.sum)} of
    ${chain.exact(deposit.required)} are there. ${refund}
    Without it the proposal ends on ${date(depositUntilMs)}.`];
}

function story(proposal) {
  const { status, etaMs, failure, petitions, result, deposit } = proposal;
  switch (status) {
    case 'deposit': return waits(proposal);
    case 'queued': return failure ? [failure.error.message, `Nothing happened, not even a part. It
      is tried again until ${date(failure.untilMs)}; then it is given up.`]
      : [`It happens in ${duration(Math.max(0, etaMs - Date.now()))}.`, `The wait is there so that
        holders can object. ${chain.lacks(petitions.reopen.needed)} together reopen the vote,
        ${chain.lacks(petitions.cancel.needed)} stop it.`];
    case 'executed': return ['It happened, exactly as it was voted on.'];
    case 'rejected': return ['Nothing changed.', deposit.refund === 'none'
      ? 'Refused by so many, its deposit was destroyed.' : ''];
    default: return [result?.reason.replace(`${result.code}: `, '') || 'Nothing changed.'];
  }
}

export function outcome({ data: { proposal, weight }, state }) {
  const { status, endsAtMs, totalPower } = proposal;
  const { votes, lines, fact } = verdict(proposal, weight, state.answer);
  const isOpen = status === 'voting';
  const [head, text] = !isOpen ? story(proposal) : [fact,
    `Every bar must cross the line by ${date(endsAtMs)}.`];
  return section('passing', isOpen ? 'Will it pass?' : phases[status].name,
    status !== 'deposit' && totalPower && gauges(proposal, lines, votes),
    [paragraph(head, 'fact'), paragraph(text)], 'asks');
}
