// Is the chain alive, and what can be decided now?

import { duration, pace, percent } from '../client/format.js';
import * as check from '../client/light/answers.js';
import { proven } from '../client/light/seal.js';
import { gather, get, list } from '../client/node.js';
import { chain, learnValidators, nativeOf } from '../client/session.js';
import { draw, html } from '../components/dom.js';
import { bar, figures, link, quiet, section } from '../components/parts.js';
import { proposalList } from '../components/proposals.js';
import { sure } from '../components/verification.js';
import { load as newest } from './proposals.js';

export function load({ recall, query, state }) {
  state.beat ??= document.createElement('div');
  return gather({
    status: get('status'), latest: get('blocks/latest').catch(() => null),
    blocks: recall('blocks', () => list('blocks', {}, 20)),
    validators: recall('validators', learnValidators), proposals: newest({ recall, query }),
    staking: recall('staking', () => proven('staking', {}, check.staking)),
    treasury: recall('treasury', () => proven('treasury', {}, check.treasury)),
  });
}

/** At this need a bar is true to scale; the style sheet moves its line to two thirds. */
const toScale = 0.6;

/** The validators by power, those first who signed the newest block. */
function signed({ latest, validators }) {
  const seats = validators.map(({ seat }) => seat).filter((seat) => seat?.epoch === latest?.epoch);
  if (!latest?.finalization || !seats.length) return null;
  const signers = new Set(latest.finalization.signers);
  const rank = ({ index, power }) => (signers.has(index) ? 2 ** 64 : 0) + Number(power);
  seats.sort((one, other) => rank(other) - rank(one));
  return {
    text: `Block ${latest.height}: enough validators signed`,
    parts: seats.map(({ index, power, totalPower }) =>
      [signers.has(index) ? 'seat' : 'seat off', Number(power) / Number(totalPower)]),
  };
}

/** The votes of a view as they arrive; a node that is no validator hears none. */
function arriving({ latest }, view) {
  const [agreed, final] = [view.votes.notarize, view.votes.finalize].map((power) =>
    Number(power) / Number(view.totalPower));
  if (!agreed || !latest) return null;
  return {
    text: `Block ${latest.height + 1}: ${Math.round(100 * agreed)}% of the power agrees`,
    parts: [['seat', Math.min(agreed, final)], ['seat off', Math.max(0, agreed - final)]],
  };
}

function drawBeat({ state, data }, view) {
  const beat = (view && arriving(data, view)) ?? signed(data);
  if (!beat) return;
  const { finalityMs } = data.status;
  draw(state.beat, html`<figure class="beat"><p class="legend"><span>${beat.text}</span>
    ${finalityMs != null && html`<span>Final after ${duration(finalityMs)}</span>`}</p>
    ${bar(beat.parts, toScale)}
    <figcaption class="legend"><span>Past the line, two thirds of the power, a block can never be
      undone. It waits for no more signatures.</span></figcaption></figure>`);
}

const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches;

export function hear(page, view) {
  if (page.data && !isCalm) drawBeat(page, view);
}

function alive(page) {
  const { status, blocks } = page.data;
  drawBeat(page);
  return html`<section class="alive" aria-labelledby="alive"><div class="head">
      <h1 id="alive">${status.standstill ? 'The chain stands still' : 'The chain is alive'}</h1>
      <p class="lead">Block <b>${status.height}</b> is final.
        ${blocks.length > 1 ? `A new one comes every ${duration(pace(blocks)).replace(/^1 /, '')}.`
          : ''}</p>
    </div>${page.state.beat}</section>`;
}

function common({ staking, treasury, validators }) {
  const { bonded, supply, inflationRate } = staking;
  return section('common', 'What holders own together', figures([
    ['Treasury', quiet('treasury', sure(treasury, chain.has(nativeOf(treasury)))),
      'Only a vote can spend it'],
    ['Staked', sure(staking, chain.has(bonded)),
      `${percent(bonded, supply)} of all ${chain.symbol}`],
    [`New ${chain.symbol} a year`, sure(staking, percent(inflationRate, 10n ** 12n)),
      'For those who stake, a part for the treasury'],
    ['Validators', validators.filter(({ seat }) => seat).length,
      link('validators', 'Compare them')],
  ]));
}

export function view(page) {
  const proposals = page.data.proposals.items;
  const open = proposals.filter(({ status }) => ['voting', 'deposit'].includes(status));
  const decided = proposals.filter((proposal) => !open.includes(proposal)).slice(0, 5);
  return html`${alive(page)}
    ${section('open', open.length ? 'Open proposals' : 'Nothing to decide now', html`
      ${open.length ? proposalList(open) : html`<p>Anybody can propose something. The deposit comes
        back if enough people vote and do not refuse it by far.</p>`}
      <p>${link('propose', 'Propose something', 'button plain slim')}</p>`)}
    ${common(page.data)}
    ${decided.length ? section('decided', 'Decided', proposalList(decided)) : ''}`;
}
