// A ranked vote's results: each option's support, and the head-to-head table.

import { percent } from '../client/format.js';
import { rankedResult, winnerOf } from '../client/ranking.js';
import { chain } from '../client/session.js';
import { verdict } from '../client/tally.js';
import { html } from './dom.js';
import { bdi, bold, icon, listed, small, userText } from './parts.js';
import { results, voteBar } from './results.js';
import { sure } from './verification.js';

/** @typedef {Record<string, any>} Fields */

/** @typedef {ReturnType<typeof rankedResult>} Result */

/**
 * A receipt proves the winner, but not the pairwise tally.
 * @param {Fields} proposal
 */
const source = (proposal) => (proposal.isReceipt ? null : proposal);

/** @type {(proposal: Fields, result: Result, index: number) => unknown} */
function supportRow(proposal, { matrix, qualified, leader }, index) {
  const none = matrix.length - 1;
  const [yes, no] = [matrix[index][none], matrix[none][index]];
  const { votes, lines, failing } = verdict({ ...proposal, tally: { ...proposal.tally, yes, no } });
  const first = winnerOf(proposal) === index ? 'Winner' : 'Leader';
  const status = qualified.includes(index)
    ? [icon('check'), ' ', index === leader ? bold(first) : 'Qualified']
    : [icon('ring'), ` Not qualified (${failing?.name.toLowerCase()})`];
  const support = `Accepted by ${chain.staked(yes)}, rejected by ${chain.staked(no)}`;
  return html`<p class="threshold"><b>${index + 1}. ${userText(proposal.options[index].label)}</b>
    <span>${sure(source(proposal), status)}</span></p>${voteBar(votes, lines)}
    ${small(sure(source(proposal), support))}`;
}

/** @type {(proposal: Fields, result: Result) => unknown} */
function headToHead(proposal, { matrix }) {
  const none = matrix.length - 1;
  /** @type {(row: number, column: number) => unknown} */
  const cell = (row, column) => {
    if (row === column) return html`<td>–</td>`;
    const power = matrix[row][column];
    const share = percent(power, matrix[0][none] + matrix[none][0]);
    const text =
      power > matrix[column][row] ? html`<b>${share}<span class="hear">, wins</span></b>` : share;
    return html`<td title="${chain.exact(power)}">${sure(source(proposal), text)}</td>`;
  };
  const all = [...matrix.keys()];
  const heads = all.map((index) => html`<th scope="col">${index < none ? index + 1 : 'None'}</th>`);
  const rows = all.map((row) => {
    const name = row < none ? [`${row + 1}. `, bdi(proposal.options[row].label)] : 'None';
    return html`<tr><th scope="row">${name}</th>${all.map((column) => cell(row, column))}</tr>`;
  });
  return html`<h3 id="pairs">Head to head</h3>
    <p class="small soft">The share of ranking stake that prefers the row to the column. Wins are
      bold. The Schulze method picks the winner among the qualified options.</p>
    <div class="scroll pairs" tabindex="0" role="region" aria-labelledby="pairs"><table>
      <thead><tr><th scope="col">Option</th>${heads}</tr></thead><tbody>${rows}</tbody>
    </table></div>`;
}

/** @type {(proposal: Fields, explanation: unknown) => unknown} */
export function rankedResults(proposal, explanation) {
  const result = rankedResult(proposal);
  const row = supportRow.bind(null, proposal, result);
  return html`${listed('stack support', [...proposal.options.keys()], row)}
    ${headToHead(proposal, result)}
    <h3>Thresholds for ${userText(proposal.options[result.best].label)}</h3>
    ${small('Ranking an option above None counts as Yes, and below None as No.')}
    ${results(proposal, verdict(proposal), explanation)}`;
}
