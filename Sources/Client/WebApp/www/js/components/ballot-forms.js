// The ballots of votes with options. A ranking uses native menus rather than dragging, because
// menus allow ties and work with a keyboard, a screen reader and touch.

import { rankedResult, rejectingRest } from '../client/index.js';
import {
  approvalProblem,
  choiceNoun,
  choicesOf,
  fewTicksWarning,
} from '../model/governance/governance.js';
import { chain } from '../model/session.js';
import { html } from './dom.js';
import { Mistake, reading } from './forms.js';
import { bidText, choiceName, rankingRows, statementOf } from './options.js';
import {
  bold,
  button,
  link,
  note,
  paragraph,
  select,
  small,
  soft,
  userText,
  whoAt,
} from './parts.js';
import { ballotPath, voteLinks } from './proposals.js';
import { choiceSupport, headsOf } from './results.js';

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

/** @param {Fields} proposal */
function finalistsNotice(proposal) {
  const { finalists, ranked } = proposal.tally;
  if (!finalists) return null;
  const text = [
    `Only the finalists can still win: every other ${choiceNoun(proposal)} is marked “Lost”.`,
    ranked && ' To defeat a finalist, choose Reject, which ranks None above it.',
  ];
  return note('care', 'alert', text);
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
  const rejectAll = link(reviewPath(blank), 'Reject all', 'button plain no');
  // Without `novalidate`, an error that another menu has fixed would still block the form.
  return html`<form class="stack" novalidate @submit="${submit}">
    ${finalistsNotice(data.proposal)}${rankMenus(page, places)}
    <div class="preview" aria-live="polite">${!isBlank && preview(data, ranksOf(places))}</div>
    <button class="button">Review vote</button></form>
    ${voteLinks(page, ['abstain', 'veto'], rejectAll)}`;
}

// MARK: Lists to tick

/**
 * @typedef {object} Checklist
 * @property {string} legend
 * @property {unknown} help
 * @property {(index: number) => {chart?: unknown, text: unknown}} support
 * @property {(ticked: number[]) => string | undefined} problem
 * @property {(ticked: number[]) => unknown} warning
 * @property {(ticked: number[]) => string} path of the review
 */

/** @param {Fields} page */
const storageKey = ({ data }) => `ticks.${data.proposal.contentHash}.${data.voter}`;

/**
 * The ticks survive a visit to the review or to an account. They start from the voter's ballot.
 * @type {(page: Fields) => number[]}
 */
function ticksOf(page) {
  const saved = page.state.ticked ?? JSON.parse(sessionStorage.getItem(storageKey(page)) ?? 'null');
  return [...(saved ?? page.data.weight.ballot?.approved ?? [])];
}

/** @type {(page: Fields, list: Checklist, index: number) => unknown} */
function checkbox(page, { support }, index) {
  const { proposal } = page.data;
  const toggle = () => {
    const before = ticksOf(page);
    const ticked = before.includes(index)
      ? before.filter((each) => each !== index)
      : [...before, index].sort((one, other) => one - other);
    page.set({ ticked });
    sessionStorage.setItem(storageKey(page), JSON.stringify(ticked));
  };
  const { chart, text } = support(index);
  // A link inside the label would take a tap that was meant for the box.
  const bid = bidText(proposal, index, (address) => whoAt(address, null));
  return html`<div class="answers"><label><input type="checkbox" name="tick${index}"
      .checked="${ticksOf(page).includes(index)}" @change="${toggle}">${choiceName(proposal, index)}
      ${bid && html`<small class="bid">${bid}</small>`}${chart}<small>${text}</small></label>
    ${statementOf(choicesOf(proposal)?.[index] ?? {})}</div>`;
}

/**
 * Keeps the proposal's order, so that incoming votes never move a checkbox. For a voter, this is
 * the only list of the options.
 * @type {(page: Fields, list: Checklist) => unknown}
 */
export function checklist(page, list) {
  const { proposal } = page.data;
  const ticked = ticksOf(page);
  const submit = reading(() => {
    const problem = list.problem(ticked);
    if (problem) throw new Mistake(`tick${ticked.at(-1) ?? 0}`, problem);
    location.hash = `#/${list.path(ticked)}`;
  });
  const boxes = choicesOf(proposal)?.map((_, index) => checkbox(page, list, index)) ?? [];
  const warning = ticked.length > 0 && (list.problem(ticked) ?? list.warning(ticked));
  const no = proposal.election
    ? 'to seat nobody. Any sitting members then stay'
    : `to reject every ${choiceNoun(proposal)}`;
  return html`<form class="stack" novalidate @submit="${submit}">${finalistsNotice(proposal)}
      <fieldset class="candidates"><legend>${list.legend}</legend>${small(list.help)}${boxes}
      </fieldset>
      <div class="preview stack" aria-live="polite">
        ${ticked.length > 0 && paragraph(`You have ticked ${ticked.length} of ${boxes.length}.`)}
        ${warning && note('care', 'alert', warning)}</div>
      <button class="button">Review vote</button></form>
    ${small(`Or vote No ${no}.`)}${voteLinks(page, ['no', 'abstain', 'veto'])}`;
}

/**
 * The ballot of an election, a funding round or an approval poll.
 * @param {Fields} page
 */
export function approvalForm(page) {
  const { proposal } = page.data;
  const [noun, heads] = [choiceNoun(proposal), headsOf(page.data)];
  const { capacity, votes } = proposal.tally.approval;
  const beyond = {
    candidate: `the ${capacity} seat${Number(capacity) === 1 ? '' : 's'}`,
    bid: 'the budget can pay',
    option: 'can win',
  }[noun];
  const isLimited = noun === 'bid' || Number(capacity) < votes.length;
  return checklist(page, {
    legend: `Tick ${proposal.election ? 'everyone' : `every ${noun}`} you accept`,
    help: `${isLimited ? `You can tick more than ${beyond}. ` : ''}Each tick gets your whole voting
      power, and an empty box counts as No. A winner’s bar must reach the line.`,
    support: (index) => choiceSupport(proposal, heads, index),
    problem: (ticked) => approvalProblem(proposal, ticked),
    warning: (ticked) => fewTicksWarning(proposal, ticked.length),
    path: (ticked) => ballotPath(page, 'tick', { for: ticked.map((index) => index + 1) }),
  });
}
