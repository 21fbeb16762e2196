// Will it pass? The four lines of an open vote, or what became of one; and beside it, what the
// reader can do about it.

import { answered, answers, asked, bar, capital, chain, date, duration, goTo, hasCrypto, html, icon,
  link, listed, me, paragraph, phases, refund, section, small, sure, terminal, verdict, who,
  whoText } from './kit.js';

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

// MARK: What the reader can do

const remarks = {
  abstain: 'Counts as taking part, for neither side',
  veto: `For something harmful. If more than a third say so, it fails and its deposit may be
    destroyed`,
};

const weighs = (name, weight, remark, action) => html`<div><h2 class="small soft">${name}</h2>
  <p class="weight">${weight}</p></div>${small(remark)}${action}`;

/** Why somebody without a key, or without stake, cannot vote. */
function bystander({ proposal, weight }) {
  if (!me) {
    return weighs('Your vote', 'You need a wallet', hasCrypto
      ? 'It takes three minutes, paper and a pen.' : 'This page cannot hold one; it says why.',
    link('wallet', 'Open the wallet', 'button'));
  }
  if (weight.power !== '0') return null;
  return weighs('Your vote weighs', 'Nothing', html`${whoText(me.address)} had no stake before block
    ${proposal.snapshot + 1}, and only that counts here. What you stake now counts in the votes that
    open next.`, link('validators', 'Stake for the next votes', 'button plain'));
}

const lent = ({ lent: parts }) => parts.length > 0 && [listed('lent', parts,
  ({ representative, power, votes }) => html`<span><b>${who(representative)}</b>
    ${votes ? html`voted ${answered(votes)}` : 'has not voted'} with</span>
    <span>${chain.has(power)} of it</span>`),
small('Vote yourself, and all of it follows your answer.')];

function ballot(page) {
  const { data: { proposal, weight }, state, id } = page;
  const choose = ({ target }) => page.set({ answer: target.value });
  const go = (typed) => goTo('do/vote', [['id', id], ...typed]);
  return html`${weighs('Your vote weighs', sure(null, chain.has(weight.power)))}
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
function deeds({ proposal, ownDeposit }) {
  const { id, status, failure, petitions, proposer, deposit } = proposal;
  const petition = (kind, text) => petitions[kind].open && [text, 'petition',
    `${chain.lacks(petitions[kind].needed)} together do it; ${chain.has(petitions[kind].power)} have
    asked.`, { kind }];
  return [
    status === 'deposit' && deposit.missing !== '0' && ['Add to the deposit', 'deposit', refund],
    status === 'queued' && failure && ['Try it again', 'execute', 'You pay the fee for the work.'],
    petition('reopen', 'Ask to reopen the vote'), petition('cancel', 'Ask to stop it'),
    ownDeposit && !['held', 'none'].includes(deposit.refund) && ['Take my deposit back',
      'claim-deposit', `You deposited ${chain.has(ownDeposit)}.`],
    status === 'deposit' && proposer === me?.address && ['Withdraw my proposal', 'cancel',
      'Your own deposit goes to the treasury, unless the proposal only waits for a place.'],
  ].filter(Boolean).map(([text, path, remark, query]) => html`<div>
    ${link(asked(`do/${path}`, { ...query, id }), text, 'button plain')}
    ${small(remark)}</div>`);
}

export function stand(page) {
  const { data, id } = page;
  if (data.proposal.status === 'voting') return bystander(data) ?? ballot(page);
  const all = deeds(data);
  return html`<h2 class="small soft">What you can do</h2>${all.length ? all
    : html`<p>Nothing more: this is decided.</p>${link('proposals', 'See what is open',
      'button plain')}`}${terminal(`gov show ${id}`)}`;
}
