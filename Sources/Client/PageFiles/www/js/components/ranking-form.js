// The ballot of a ranked proposal. It uses native menus rather than dragging, because menus allow
// ties and work with a keyboard, a screen reader and touch.

import {
  rankArgument,
  rankedResult,
  rankingProblem,
  rejectingRest,
} from '../client/governance/ranking.js';
import { costNotice } from './costs.js';
import { html } from './dom.js';
import { Mistake, reading } from './forms.js';
import { rankingRows } from './options.js';
import {
  bold,
  button,
  goTo,
  paragraph,
  quoted,
  select,
  senderFlags,
  soft,
  terminal,
  userText,
} from './parts.js';

/** @typedef {Record<string, any>} Fields */

const CHOICES = { rank: 'Rank the options', abstain: 'Abstain', veto: 'Veto' };

/** @type {(data: Fields, answer: string, ranks: number[]) => unknown} */
function preview({ proposal, weight }, answer, ranks) {
  const { options } = proposal;
  const isRanking = answer === 'rank';
  const problem = isRanking && rankingProblem(ranks, options.length);
  if (problem) return paragraph(problem);
  const { leader } = rankedResult(proposal, isRanking ? { weight, ranks } : { weight, answer });
  const outcome =
    leader == null ? 'no option would qualify' : [userText(options[leader].label), ' would lead'];
  return [
    isRanking &&
      rankingRows(ranks, options).map(([name, value]) => paragraph([bold(`${name}: `), value])),
    soft(['With this vote, ', outcome, '.']),
  ];
}

/** @type {(page: Fields, ranks: number[]) => unknown} */
function rankMenus({ data: { proposal }, set }, ranks) {
  const places = [['', '–'], ...ranks.map((_, index) => [index + 1, index + 1])];
  const menus = ranks.map((rank, index) => {
    const option = proposal.options[index];
    /** @param {{target: HTMLSelectElement}} event */
    const choose = ({ target }) => set({ ranks: ranks.with(index, Number(target.value)) });
    return select(
      `rank${index}`,
      option ? userText(option.label) : 'None',
      places,
      String(rank || ''),
      choose,
    );
  });
  return html`<fieldset class="ranks stack"><legend class="small soft">Rank 1 is your first choice.
    Options can tie. You accept those that you rank above None, and reject the others.</legend>
    ${menus}${button('Reject unranked options', () => set({ ranks: rejectingRest(ranks) }))}
    </fieldset>`;
}

/**
 * @param {Fields} page
 * @param {Record<string, string>} remarks help for Abstain and Veto
 */
export function rankingForm(page, remarks) {
  const { data, state, id } = page;
  const { options } = data.proposal;
  const { answer = 'rank', ranks = Array(options.length + 1).fill(0) } = state;
  const problem = rankingProblem(ranks, options.length);
  const submit = reading(() => {
    if (answer !== 'rank') return goTo('do/vote', { id, answer });
    if (problem)
      throw new Mistake(`rank${ranks.includes(0) ? ranks.indexOf(0) : options.length}`, problem);
    return goTo('do/rank', { id, ranks });
  });
  const choices = Object.entries(CHOICES).map(
    ([value, name]) =>
      html`<label class="${value}"><input type="radio" name="answer" value="${value}"
      .checked="${answer === value}" @change="${() => page.set({ answer: value })}">
      <span>${name}</span>${remarks[value] && html`<small>${remarks[value]}</small>`}</label>`,
  );
  const ranking = quoted(`--rank=${problem ? 'RANKING' : rankArgument(ranks, options)}`);
  const argument = answer === 'rank' ? ranking : answer;
  // Without `novalidate`, an error that the reject button has fixed would still block the form.
  return html`<form class="stack" novalidate @submit="${submit}">${costNotice(page)}
      <fieldset class="answers"><legend class="hear">Your vote</legend>${choices}</fieldset>
      ${answer === 'rank' && rankMenus(page, ranks)}
      <div class="preview" aria-live="polite">${preview(data, answer, ranks)}</div>
      <button class="button">Review vote</button></form>
    ${terminal(`gov vote ${id} ${argument} ${senderFlags()}`)}`;
}
