// The ballot of a ranked proposal. It uses native menus rather than dragging, because menus allow
// ties and work with a keyboard, a screen reader and touch.

import { rankedResult, rankingProblem, rejectingRest } from '../client/index.js';
import { html } from './dom.js';
import { Mistake, reading } from './forms.js';
import { rankingRows } from './options.js';
import { bold, button, paragraph, select, soft, userText } from './parts.js';
import { ballotPath, voteLinks } from './proposals.js';

/** @typedef {Record<string, any>} Fields */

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
  return html`<fieldset class="ranks stack"><legend class="small soft">Rank the options, with 1
    for your first choice. Ties are allowed. You accept only those above None.</legend>
    ${menus}${button('Reject unranked options', () => set({ ranks: rejectingRest(ranks) }))}
    </fieldset>`;
}

/** @param {Fields} page */
export function rankingForm(page) {
  const { data, state } = page;
  const { options } = data.proposal;
  const { ranks = Array(options.length + 1).fill(0) } = state;
  const problem = rankingProblem(ranks, options.length);
  const submit = reading(() => {
    if (problem)
      throw new Mistake(`rank${ranks.includes(0) ? ranks.indexOf(0) : options.length}`, problem);
    location.hash = `#/${ballotPath(page, 'rank', { ranks })}`;
  });
  // Without `novalidate`, an error that the reject button has fixed would still block the form.
  return html`<form class="stack" novalidate @submit="${submit}">${rankMenus(page, ranks)}
    <div class="preview" aria-live="polite">${paragraph(problem) || preview(data, ranks)}</div>
    <button class="button">Review vote</button></form>${voteLinks(page, ['abstain', 'veto'])}`;
}
