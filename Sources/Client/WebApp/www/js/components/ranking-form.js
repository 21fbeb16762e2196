// The ballot of a ranked proposal. It uses native menus rather than dragging, because menus allow
// ties and work with a keyboard, a screen reader and touch.

import { rankedResult, rejectingRest } from '../client/index.js';
import { chain } from '../model/session.js';
import { html } from './dom.js';
import { Mistake, reading } from './forms.js';
import { rankingRows } from './options.js';
import { bold, button, link, paragraph, select, small, soft, userText } from './parts.js';
import { ballotPath, voteLinks } from './proposals.js';

/** @typedef {Record<string, any>} Fields */

const PROBLEM = 'Rank at least one option, or choose Reject all.';

/**
 * The ranks of the options and of None. Of n options, places 1 to n accept one, higher places order
 * the rejected ones, and 0 rejects one as the worst.
 * @param {number[]} places
 */
export const ranksOf = (places) => rejectingRest([...places, places.length + 0.5]);

/** @type {(place: number, places: number[]) => boolean} */
const accepts = (place, { length }) => place > 0 && place <= length;

/** @param {number} number up to 20 */
const ordinal = (number) => number + (['st', 'nd', 'rd'][number - 1] ?? 'th');

/** @type {(data: Fields, ranks: number[]) => unknown} */
function preview({ proposal, weight }, ranks) {
  const { options } = proposal;
  const { leader } = rankedResult(proposal, { weight, ranks });
  const outcome =
    leader == null ? 'no option would qualify' : [userText(options[leader].label), ' would lead'];
  return [
    rankingRows(ranks, proposal).map(([name, value]) => paragraph([bold(`${name}: `), value])),
    soft(['With this vote, ', outcome, '.']),
  ];
}

/** @type {(page: Fields, places: number[]) => unknown} */
function rankMenus({ data: { proposal, weight }, state: { ordersRejected }, set }, places) {
  const { length } = places;
  const choices = [
    ...places.map((_, index) => [index + 1, `${ordinal(index + 1)} choice`]),
    [0, 'Reject'],
    ...places
      .slice(ordersRejected ? 1 : length)
      .map((_, index) => [length + index + 1, `Reject, ${ordinal(index + 1)}`]),
  ];
  const power = chain.staked(weight.cappedPower ?? weight.power);
  const menus = places.map((place, index) => {
    /** @param {{target: HTMLSelectElement}} event */
    const choose = ({ target }) => set({ places: places.with(index, Number(target.value)) });
    const label = [
      userText(proposal.options[index].label),
      accepts(place, places) && html` <small class="yes">${power} in favour</small>`,
    ];
    return select(`rank${index}`, label, choices, String(place), choose);
  });
  const acceptedCount = places.filter((place) => accepts(place, places)).length;
  const order = () => {
    set({ ordersRejected: true });
    // The button is gone, and with it the focus.
    document.getElementById(`rank${places.indexOf(0)}`)?.focus();
  };
  const orderButton = button('Order the rejected options', order, 'plain slim');
  return html`<fieldset class="ranks stack"><legend>Rank the options that you accept</legend>
    ${small(`Each gets your full voting power, and the qualified option that wins head to head
      is chosen.`)}${menus}
    ${
      ordersRejected
        ? small('If a rejected option must win, you prefer “Reject, 1st”, and “Reject” least.')
        : length - acceptedCount > 1 && orderButton
    }</fieldset>`;
}

/** @param {Fields} page */
export function rankingForm(page) {
  const { data, state } = page;
  const blank = Array(data.proposal.options.length).fill(0);
  /** @type {number[]} */
  const places = state.places ?? blank;
  const isBlank = !places.some(Boolean);
  /** @param {number[]} chosen */
  const reviewPath = (chosen) => ballotPath(page, 'rank', { ranks: ranksOf(chosen) });
  const submit = reading(() => {
    if (isBlank) throw new Mistake('rank0', PROBLEM);
    location.hash = `#/${reviewPath(places)}`;
  });
  // Without `novalidate`, an error that another menu has fixed would still block the form.
  return html`<form class="stack" novalidate @submit="${submit}">${rankMenus(page, places)}
    <div class="preview" aria-live="polite">${!isBlank && preview(data, ranksOf(places))}</div>
    <button class="button">Review vote</button></form>
    ${voteLinks(page, ['abstain', 'veto'], link(reviewPath(blank), 'Reject all', 'button plain no'))}`;
}
