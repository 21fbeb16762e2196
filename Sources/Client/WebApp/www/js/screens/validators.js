// Who makes the blocks: all compared with each other, with a form to stake; and one, with who runs
// it, what it did, and whether stake is safe there.

import { check, parsePositiveAmount, rankArgument } from '../client/index.js';
import { chainNow } from '../model/clock.js';
import { duration, part, percent } from '../model/text/format.js';
import { eligibleVotes, stakeVotes } from '../model/governance/governance.js';
import { proven } from '../model/light/seal.js';
import { gather, get } from '../model/node.js';
import { chain, declaredIdentity, learnValidators, me } from '../model/session.js';
import { answerText, mainAnswer } from '../model/governance/tally.js';
import { costNotice } from '../components/costs.js';
import { html, printable } from '../components/dom.js';
import { parseField, reading } from '../components/forms.js';
import { accountTag, bdi, button, caution, field, form, goTo, heading, inFull, instant, link,
  lookalikeWarning, mono, note, numbered, paragraphs, section, select, small, soft, table, terminal,
  terms, time, times, validatorOption } from '../components/parts.js';
import { markedOnce, sure } from '../components/verification.js';
import { ballots } from './account.js';

const epochsShown = 30;
/** Of more than these the page shows this epoch and the last one: each takes two questions. */
const knownMax = 40;

const power = ({ seat }) => (seat ? part(seat.power, seat.totalPower) : 0);

/** @param {{commission: number}} terms in basis points */
const rate = ({ commission }) => sure(null, `${commission / 100}%`);

const pastOf = (operator) => gather({
  past: get(`validators/${operator}/uptime`, { limit: epochsShown }),
  votes: get(`accounts/${operator}/votes`, { limit: 20 }),
});

/** What validators did in the past changes little, so a visit asks once. */
async function learnPast(validators, decided) {
  const known = [...validators].sort((one, other) => power(other) - power(one)).slice(0, knownMax);
  return new Map(await Promise.all(known.map(async ({ operator }) => {
    const { past, votes } = await pastOf(operator);
    return [operator, { past, answers: decided.map(({ id }) =>
      votes.items.find(({ proposal }) => proposal === id)) }];
  })));
}

export async function load({ state, recall }) {
  const [validators, staking, proposals] = await Promise.all([
    recall('validators', () => learnValidators((path, query) =>
      proven(path, query, check.validators))),
    get('staking'), recall('proposals', () => get('gov/proposals', { limit: 20 }), 'gov'),
  ]);
  const decided = proposals.items.filter(({ tally }) => tally.ballots).slice(0, 5);
  state.past ??= await learnPast(validators, decided);
  const rows = validators.map((validator) =>
    Object.assign(validator, { answers: [] }, state.past.get(validator.operator)));
  return { rows, staking };
}

/** What it did of what was its turn, over all epochs that are known. */
function presence({ past, uptime, lastUptime }) {
  const series = past?.items ?? [lastUptime, uptime].filter(Boolean);
  const sum = (name) => series.reduce((total, epoch) => total + epoch[name], 0);
  return { series, done: sum('done'), expected: sum('expected'),
    value: part(sum('done'), sum('expected')) };
}

function strip(validator) {
  const { series, done, expected, value } = presence(validator);
  if (!expected) return html`<span class="soft">No data</span>`;
  const from = epochsShown - series.length;
  return html`<span class="strip"><svg viewBox="0 0 149 20" preserveAspectRatio="none"
    aria-hidden="true">${series.map((epoch, index) => {
    const share = part(epoch.done, epoch.expected);
    const height = epoch.expected ? Math.max(3, 20 * share) : 0;
    return html`<rect x="${5 * (from + index)}" width="4" y="${20 - height}" height="${height}"
      class="${share < 0.5 ? 'down' : share < 0.95 ? 'part' : ''}"/>`;
  })}</svg><span class="${value < 0.95 ? 'care' : ''}">${percent(done, expected)}</span></span>`;
}

function badge({ weights, ranks, approved, options = [] } = {}) {
  if (approved) return ['', 'T', `Ticked ${approved.length} of the options`];
  if (ranks) return ['', 'R', printable(`Ranked ${rankArgument(ranks, options)}`)];
  return weights ? [mainAnswer(weights), mainAnswer(weights)[0].toUpperCase(), answerText(weights)]
    : ['none', '–', 'did not vote'];
}

const record = (answers) => html`<ul class="record">${answers.map((vote) => {
  const [tone, letter, text] = badge(vote);
  return html`<li class="${tone}" title="${text}"><span aria-hidden="true">${letter}</span><span
    class="hear">${text}</span></li>`;
})}</ul>`;

const standings = { candidate: 'not elected', jailed: 'jailed', leaving: 'leaving' };

/** What the table can be sorted by. */
const measures = {
  'Voting power': power, 'Total stake': ({ bonded }) => Number(bonded),
  Commission: ({ commission }) => commission, Uptime: (row) => presence(row).value,
};

function columns({ state, set }, most) {
  const sort = (column) => set({ column, isDown: state.column !== column || !state.isDown });
  const choose = (operator) => {
    set({ chosen: operator });
    document.getElementById('amount').focus();
  };
  return [
    ['Name', ({ operator, moniker, status }) => html`<span>${accountTag(
      declaredIdentity(operator, moniker, 'validator'), `validators/${operator}`)}
      <span class="small care">${standings[status]}</span></span>`],
    ['Voting power', (row) =>
      html`<span class="share"><svg aria-hidden="true"><rect class="bed"/><rect
      width="${100 * part(power(row), most)}%"/></svg><span>${row.seat
      ? sure(null, percent(row.seat.power, row.seat.totalPower)) : '–'}</span></span>`],
    ['Total stake', (row) => sure(row, chain.staked(row.bonded)), 'n'],
    ['Commission', rate, 'n'],
    ['Uptime', strip], ['Recent votes', ({ answers }) => record(answers)],
    ['', ({ operator, moniker }) => button(html`Stake<span class="hear"> with ${moniker}</span>`,
      () => choose(operator), 'plain slim')],
  ].map(([name, cell, tone]) => [name, cell, tone,
    measures[name] && html`<button type="button" @click="${() => sort(name)}">${name}</button>`,
    state.column === name && (state.isDown ? 'descending' : 'ascending')]);
}

function consequences({ exit, nextElection }, { moniker, commission }) {
  const until = ({ atMs }) => Math.max(0, atMs - chainNow());
  return html`<aside class="panel"><h2 class="small soft">Staking timeline</h2>${times([
    ['now', 'Now', 'Bonded', `Your stake counts in ${eligibleVotes(chain, { nextElection })}`],
    ['', duration(until(nextElection.expected)), 'Rewards start',
      html`At the next validator election.
      ${bdi(moniker)} takes a commission of ${rate({ commission })}`],
    ['', duration(until(exit.free)), 'Unbonding period',
      'Starts when you unbond, which you can do at any time'],
  ])}${note('care small', 'alert', html`If ${bdi(moniker)} double-signs, or an earlier
    offence is proven, part or all of your stake is slashed.`)}</aside>`;
}

function stakeForm(page, rows) {
  const { data: { staking }, state, set } = page;
  const chosen = rows.find(({ operator }) => operator === state.chosen)
    ?? rows.find(({ status }) => status === 'active') ?? rows[0];
  if (!chosen) return '';
  const choose = ({ target }) => set({ chosen: target.value });
  const review = reading((typed) => {
    parseField(typed, 'amount', parsePositiveAmount, chain);
    goTo('do/delegate', typed);
  });
  return html`<div class="two">${section('stake', html`Stake with
    ${bdi(chosen.moniker)}`, form(review, 'Review stake',
      html`${costNotice(page, { text: 'the amount that you stake' })}
      <div class="thirds halves">${select('validator', 'Validator',
        rows.map(validatorOption), chosen.operator, choose)}
        ${field({ name: 'amount', label: 'Amount', unit: chain.symbol, mode: 'decimal',
    required: true,
    hint: me ? 'Leave a little for fees.' : 'You need a wallet first' })}</div>`),
  soft(`You keep custody of your ${chain.symbol}. Stake earns rewards and ${stakeVotes(chain)}.`))}
    ${consequences(staking, chosen)}</div>`;
}

export function view(page) {
  const { state, data: { rows } } = page;
  state.column ??= 'Voting power';
  state.isDown ??= true;
  const value = measures[state.column];
  const sorted = [...rows].sort((one, other) =>
    (state.isDown ? 1 : -1) * (value(other) - value(one)));
  const most = Math.max(...rows.map(power));
  return html`${heading('Validators',
    'Validators produce blocks. Delegate stake to elect them and earn rewards.')}
    <section aria-label="Compare">${markedOnce('this table', () => table(columns(page, most),
    sorted, html`<caption>Validators and their recent performance</caption>`))}
      ${small(`Voting power is a validator’s weight in consensus. Commission is its share of your
        rewards.`)}</section>
    ${stakeForm(page, sorted)}${terminal('validator list', 'stake delegate NAME AMOUNT')}`;
}

export async function loadOne({ id }) {
  const validator = await proven(`validators/${id}`, {}, check.validatorNamed(id));
  return Object.assign(validator, await pastOf(validator.operator));
}

/** Its own site, where that is one that a browser may open. */
function site(text) {
  if (!URL.canParse(text) || new URL(text).protocol !== 'https:') return bdi(text);
  return html`<a href="${text}" rel="noopener noreferrer nofollow">${bdi(text)}</a>`;
}

const warnings = ({ absence, jail, offences }) => [
  absence && caution('care', absence.message, absence.advice),
  jail && caution('care', html`This validator is jailed until ${time(jail.untilMs)} at least.`),
  offences.length > 0 && caution('bad', 'This validator has double-signed.', '', offences.map(
    ({ height, timeMs }) => small(html`Proven in ${numbered('block', height)},
      ${instant(timeMs)}`))),
];

export function viewOne({ data: validator }) {
  const { moniker, operator, seat, nextSeat, bonded, selfBond, rise, website, contact,
    publicKey, votes } = validator;
  return html`${heading(bdi(moniker), lookalikeWarning(operator),
    link('validators', 'All validators'), html`
      <p class="row">${link('validators', 'Stake', 'button')}
        ${link(`accounts/${operator}`, 'Operator account', 'button plain')}</p>`)}
    ${warnings(validator)}
    ${terms([
    ['Voting power', seat
      ? html`${sure(null, percent(seat.power, seat.totalPower))} of the total`
      : nextSeat ? 'From the next epoch' : 'None'],
    ['Total stake', sure(validator, chain.staked(bonded)),
      ['Self-bond: ', sure(null, chain.staked(selfBond))]],
    ['Commission', rate(validator),
      rise && html`${rate(rise)} from ${sure(null, time(rise.notBeforeMs))}`],
    ['Uptime', strip(validator)],
    ['Operator', [inFull(operator),
      paragraphs([website && site(website), contact && bdi(contact)])]],
    ['Consensus key', mono(publicKey)],
  ])}${small('The app can verify only the total stake.')}
    ${ballots('Governance votes', votes)}
    ${terminal(`validator status ${operator}`)}`;
}
