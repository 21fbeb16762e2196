// A vote's results: the Yes/No bar, the quorum and the other thresholds.

import { capital, part, percent } from '../client/format.js';
import { hasPart } from '../client/governance.js';
import { chain } from '../client/session.js';
import { html } from './dom.js';
import { bar, folded, icon, paragraphs } from './parts.js';
import { archived, sure } from './verification.js';

/** @typedef {Record<string, bigint>} Votes */
/** @typedef {Record<string, any>} Threshold one of the `lines` of `verdict` */

const SIDES = ['yes', 'no', 'veto'];

/** @param {Votes} votes */
const nonAbstaining = ({ yes, no, veto }) => yes + no + veto;

/**
 * Leaves out abstentions, so that the mark is where Yes must reach.
 * @param {Votes} votes
 * @param {Threshold[]} thresholds
 */
export const voteBar = (votes, [, approval]) =>
  bar(
    SIDES.map((side) => [side, part(votes[side], nonAbstaining(votes))]),
    approval?.needed,
  );

/** @type {(proposal: Record<string, any>, threshold: Threshold) => unknown} */
const thresholdRow = (proposal, { name, share, of, threshold, isMet, state }) =>
  html`<p class="threshold"><span><b>${name}:</b> ${share} of ${of},
      ${archived(proposal, threshold)}</span>
    <span>${icon(isMet ? 'check' : 'ring')}
      ${archived(proposal, isMet ? 'Met' : state)}</span></p>`;

/**
 * @param {Record<string, any>} proposal
 * @param {{votes: Votes, lines: Threshold[]}} verdict
 * @param {unknown} explanation how the thresholds decide the vote
 */
export function results(proposal, { votes, lines }, explanation) {
  // A receipt keeps the tally, but not the thresholds or the second call that decided the vote.
  const thresholds = hasPart(proposal, 'timeline') ? lines : [];
  const [quorum, ...others] = thresholds.map((each) => thresholdRow(proposal, each));
  const shares = [...SIDES, 'abstain'].map(
    (option) => html`<div class="${option}"><dt>${capital(option)}
      ${SIDES.includes(option) && percent(votes[option], nonAbstaining(votes))}</dt>
      <dd>${sure(proposal, chain.staked(votes[option]))}</dd></div>`,
  );
  const help = 'The mark on the bar is the approval threshold. Veto also counts as No.';
  return [
    voteBar(votes, thresholds),
    html`<dl class="shares">${shares}</dl>`,
    quorum,
    quorum && folded('All thresholds', others, paragraphs([explanation, help])),
  ];
}
