// A vote's results: the Yes/No bar, thresholds, ties, and a ranked or approval vote's options.

import { hasPart, isRanked, rankedResult, rankedTie, winnerOf } from '../client/index.js';
import { choiceNoun, choicesOf, hasLost, isLive, roundOf } from '../model/governance/governance.js';
import {
  SIDES,
  firstPreferences,
  headCount,
  nonAbstaining,
  verdict,
} from '../model/governance/tally.js';
import { isProven, verdictOf } from '../model/light/seal.js';
import { chain } from '../model/session.js';
import { capital, grouped, part, percent, ratioPercent } from '../model/text/format.js';
import { html } from './dom.js';
import {
  bar,
  bold,
  caution,
  folded,
  icon,
  link,
  listed,
  paragraph,
  paragraphs,
  prose,
  section,
  small,
  userText,
} from './parts.js';
import { bidText, candidateNames, choiceName, statementOf } from './options.js';
import { approvalSummary, voteBar, votersText } from './proposals.js';
import { series } from './say.js';
import { archived, markedOnce, sure } from './verification.js';

/** @typedef {Record<string, bigint>} Votes */
/** @typedef {Record<string, any>} Threshold one of the `lines` of `verdict` */

/** @typedef {ReturnType<typeof headsOf>} Heads */

/** @type {(proposal: Record<string, any>, threshold: Threshold) => unknown} */
const thresholdRow = (proposal, { id, name, share, of, threshold, isMet, state }) =>
  html`<p class="threshold"><span><b>${name}:</b>
      ${id === 'mandate' ? archived(proposal, share) : share} of ${of},
      ${archived(proposal, threshold)}</span>
    <span>${icon(isMet ? 'check' : 'ring')}
      ${archived(proposal, isMet ? 'Met' : state)}</span></p>`;

/**
 * Head counts from the ballots that have loaded. `text` writes one: as a minimum while ballots are
 * missing, and marked unless all of them are verified.
 * @param {{proposal: Record<string, any>, votes?: Record<string, any>[]}} data
 */
export function headsOf({ proposal, votes = [] }) {
  const count = headCount(proposal, votes);
  const isPartial = count.total < proposal.tally.ballots;
  const source = votes.find((each) => verdictOf(each) !== 'passed') ?? proposal;
  /** @param {number} [number] */
  const text = (number = 0) =>
    count.total > 0 &&
    (number > 0 || !isPartial) &&
    sure(source, isPartial ? `${grouped(number)}+ voters` : votersText(number));
  return { ...count, isPartial, text };
}

/**
 * What a count leaves unverified. A proven proposal's result is verified, so the mark must not
 * seem to cover it.
 * @type {(proposal: Record<string, any>, archivedPart: string) => string}
 */
export function unverifiedPart(proposal, archivedPart) {
  if (!isProven(proposal)) return 'this count';
  return proposal.isReceipt ? archivedPart : 'voter counts';
}

/** @type {(amount: unknown, voters: unknown) => unknown} */
export const stakeAndHeads = (amount, voters) => [amount, voters && [' · ', voters]];

/** @param {Votes} votes */
const isTied = ({ yes, no, veto }) => yes > 0n && yes === no + veto;

/**
 * @param {Record<string, any>} proposal
 * @param {{votes: Votes, lines: Threshold[]}} verdict
 * @param {unknown} explanation how the thresholds decide the vote
 * @param {Heads} [heads]
 */
export function results(proposal, { votes, lines }, explanation, heads = headsOf({ proposal })) {
  // A receipt keeps the tally, but not the thresholds or the second call that decided the vote.
  const thresholds = hasPart(proposal, 'timeline') ? lines : [];
  const [quorum, ...others] = thresholds.map((each) => thresholdRow(proposal, each));
  // Too few options at the line is the usual reason why an approval vote fails.
  const shortfall = thresholds[1]?.id === 'options' && !thresholds[1].isMet && others.shift();
  // Each ranked option has its own bar, with the stake that accepts and rejects it.
  const { ranked, approval } = proposal.tally;
  const hasOwnBars = ranked && isRanked(proposal);
  /** @param {string} option */
  const isShown = (option) =>
    hasOwnBars || approval
      ? votes[option] && option !== 'yes' && (approval || option !== 'no')
      : votes[option] || option === 'yes' || (option === 'no' && !proposal.election);
  /** @param {string} option */
  const name = (option) => {
    if (option === 'yes' && proposal.election) return 'For candidates';
    if (option === 'yes' && proposal.winners) return 'For any option';
    return option === 'no' && approval ? 'No to all' : capital(option);
  };
  const shares = [...SIDES, 'abstain'].filter(isShown).map(
    (option) => html`<div class="${option}"><dt translate="no">${name(option)}
        ${SIDES.includes(option) && percent(votes[option], nonAbstaining(votes))}</dt>
        <dd>${stakeAndHeads(
          sure(proposal, chain.staked(votes[option])),
          heads.text(heads.answers[option]),
        )}</dd></div>`,
  );
  const no = hasOwnBars ? 'rejecting every option' : 'No';
  const veto = proposal.vetoCountsAsNo
    ? `A Veto is recorded as ${no}.`
    : `Veto also counts as ${no}.`;
  const help = approval ? veto : `The mark on the bar is the approval threshold. ${veto}`;
  return [
    !ranked &&
      !approval &&
      isTied(votes) &&
      caution('care', 'Tie: equal stake is for and against.', 'A tied proposal does not pass.'),
    approval ? approvalOutcome(proposal) : !hasOwnBars && voteBar(votes, thresholds),
    shares.length > 0 && html`<dl class="shares">${shares}</dl>`,
    quorum,
    shortfall,
    quorum && folded('All thresholds', others, paragraphs([explanation, help])),
  ];
}

/**
 * How far an unfinished suspension is from holding its committee's waiting motions.
 * @param {Record<string, any>} proposal
 */
export function holdProgress(proposal) {
  if (!proposal.suspension || !isLive(proposal)) return null;
  const { committee, needed, holding } = proposal.suspension;
  const { yes } = proposal.tally;
  const missing = BigInt(needed) - BigInt(yes);
  const status = holding
    ? 'The committee’s waiting motions are held until this proposal ends.'
    : missing > 0n
      ? `${chain.lacks(missing)} more in Yes votes will hold the committee’s waiting motions.`
      : 'Nothing is held, because the committee was seated after this vote opened.';
  return section('hold', 'Hold', [
    paragraph(bold(sure(proposal, status))),
    !holding && missing > 0n && bar([['yes', part(yes, needed)]]),
    small([
      `A hold needs Yes votes of ${chain.lacks(needed)}, which is 3% of the voting power. It covers
      the motions whose wait had not ended when this vote opened. `,
      link(`committees/${committee}`, 'See the committee'),
    ]),
  ]);
}

// MARK: Ranked votes

/** @typedef {Record<string, any>} Fields */

/** @typedef {ReturnType<typeof rankedResult>} Result */

/**
 * A receipt proves the winners, but not the votes of each option.
 * @param {Fields} proposal
 */
const source = (proposal) => (proposal.isReceipt ? null : proposal);

/** @typedef {{label: string, help: string, stakes: bigint[]}} Split */

/**
 * What the options' bars compare. Without all ballots, the pairwise tally can split only two
 * options, and it counts the order of a ballot that rejects both.
 * @type {(result: Result, ballots: Fields[]) => Split | null}
 */
function splitOf({ matrix }, ballots) {
  const stakes = firstPreferences(matrix, ballots);
  if (stakes) return { label: 'First choice of', help: 'Bars show first choices.', stakes };
  if (matrix.length > 3) return null;
  const help = 'Bars show which of the two options voters rank higher.';
  return { label: 'Preferred by', help, stakes: [matrix[0][1], matrix[1][0]] };
}

/** @type {Record<string, string>} by the first threshold that an option misses */
const SHORTFALLS = {
  quorum: 'Turnout too low',
  approve: 'Too many reject it',
  support: 'Too many reject it',
  minYes: 'Too few accept it',
  veto: 'Too many vetoes',
};

/**
 * @type {(proposal: Fields, result: Result, heads: Heads, split: Split | null, index: number) =>
 *   unknown}
 */
function supportRow(proposal, { matrix, qualified, leader }, heads, split, index) {
  const none = matrix.length - 1;
  const [yes, no] = [matrix[index][none], matrix[none][index]];
  const { votes, lines, failing } = verdict({ ...proposal, tally: { ...proposal.tally, yes, no } });
  const first = winnerOf(proposal) === index ? 'Winner' : 'Leader';
  const shortfall = hasLost(proposal, index) ? 'Lost' : SHORTFALLS[failing?.id];
  const status = qualified.includes(index)
    ? [icon('check'), ' ', index === leader ? bold(first) : 'Qualified']
    : [icon('ring'), ' ', shortfall ?? 'Not qualified'];
  /** @type {(verb: string, stake: bigint, voters: number) => unknown} */
  const support = (verb, stake, voters) =>
    small(
      stakeAndHeads(
        sure(source(proposal), `${verb} by ${chain.staked(stake)}`),
        heads.text(voters),
      ),
    );
  /** @param {Split} split */
  const share = ({ label, stakes: { [index]: stake } }) => [
    bar([[index === leader ? 'yes' : 'abstain', part(stake, yes + no)]]),
    paragraph(
      sure(source(proposal), [
        `${label} `,
        bold(percent(stake, yes + no)),
        ` · ${chain.staked(stake)}`,
      ]),
      'small',
    ),
  ];
  return html`<p class="threshold"><b>${index + 1}. ${userText(proposal.options[index].label)}</b>
    <span>${sure(source(proposal), status)}</span></p>
    ${split ? share(split) : voteBar(votes, lines)}
    ${support('Accepted', yes, heads.options[index].yes)}
    ${no > 0n && support('Rejected', no, heads.options[index].no)}`;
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
    const name = row < none ? [`${row + 1}. `, prose(proposal.options[row].label)] : 'None';
    return html`<tr><th scope="row">${name}</th>${all.map((column) => cell(row, column))}</tr>`;
  });
  return html`<p class="small soft">The share of ranking stake that prefers the row to the column.
      Wins are bold. The Schulze method picks the winner among the qualified options.</p>
    <div class="scroll pairs" tabindex="0" role="region" aria-label="Head to head"><table>
      <thead><tr><th scope="col">Option</th>${heads}</tr></thead><tbody>${rows}</tbody>
    </table></div>`;
}

/** @type {(proposal: Fields, result: Result) => unknown} */
function tieNotice(proposal, result) {
  const tie = rankedTie(result);
  if (!tie) return null;
  /** @param {number} index */
  const label = (index) => userText(proposal.options[index].label);
  const verb = winnerOf(proposal) === result.best ? 'won' : 'leads';
  const reason =
    tie.decidedBy === 'support'
      ? 'more stake accepts it'
      : 'it is listed first among those with the most support';
  return caution(
    'care',
    sure(source(proposal), ['Tie between ', series(tie.options.map(label)), '.']),
    [label(result.best), ` ${verb} because ${reason}.`],
  );
}

/** @type {(data: Fields, explanation: unknown, heads: Heads) => unknown} */
export function rankedResults({ proposal, votes = [] }, explanation, heads) {
  const result = rankedResult(proposal);
  const split = splitOf(result, votes);
  const row = supportRow.bind(null, proposal, result, heads, split);
  return html`${tieNotice(proposal, result)}
    ${listed('stack support', [...proposal.options.keys()], row)}
    ${small([
      split?.help ?? 'Bars show acceptance, because first choices need all ballots.',
      result.qualified.length > 1 && ' Among qualified options, the full rankings decide.',
    ])}
    ${folded('Head to head', headToHead(proposal, result))}
    <h3>Thresholds for ${userText(proposal.options[result.best].label)}</h3>
    ${results(proposal, verdict(proposal), explanation, heads)}`;
}

// MARK: Approval votes

/** What is said of each kind of option. @type {Record<string, Record<string, string>>} */
const STANDINGS = {
  candidate: { queued: 'Elected', executed: 'Seated', full: 'No seat left', lost: 'Not seated' },
  bid: { queued: 'Won', executed: 'Funded', full: 'Does not fit the budget', lost: 'Not funded' },
  option: { queued: 'Won', executed: 'Won', full: 'No place left', lost: 'Not chosen' },
};

/** @param {Fields} proposal whether its winners count, or may still come to */
const isStanding = (proposal) => isLive(proposal) || proposal.status === 'executed';

/** @type {(proposal: Fields, index: number) => unknown} */
function standing(proposal, index) {
  const { status, tally, election } = proposal;
  const texts = STANDINGS[choiceNoun(proposal)];
  const { winners = proposal.winners, votes, needed } = tally.approval ?? {};
  const candidate = election?.candidates[index];
  if (candidate?.seated || (isStanding(proposal) && winners?.includes(index)))
    return [icon('check', 'good'), ' ', bold(texts[status] ?? 'Projected winner')];
  if (!votes) return isLive(proposal) ? `Deposit: ${chain.exact(candidate.deposit)}` : texts.lost;
  if (hasLost(proposal, index)) return 'Lost';
  if (BigInt(votes[index]) < BigInt(needed)) return 'Below the line';
  return isStanding(proposal) && winners.length > 0 ? texts.full : 'Reaches the line';
}

/**
 * An option's bar with the line that it must reach, its votes and its standing.
 * @type {(proposal: Fields, heads: Heads, index: number) => {chart: unknown, text: unknown}}
 */
export function choiceSupport(proposal, heads, index) {
  const { approval, yes, no, veto } = proposal.tally;
  if (!approval) return { chart: null, text: sure(proposal, standing(proposal, index)) };
  const [votes, needed] = [BigInt(approval.votes[index]), BigInt(approval.needed)];
  const cast = BigInt(yes) + BigInt(no) + BigInt(veto);
  const whole = cast > needed ? cast : needed;
  const tone = isStanding(proposal) && approval.winners.includes(index) ? 'yes' : 'abstain';
  const share = votes > 0n && ` · ${percent(votes, cast)} · ${chain.staked(votes)}`;
  const text = sure(source(proposal), [standing(proposal, index), share]);
  return {
    chart: cast > 0n && bar([[tone, part(votes, whole)]], part(needed, whole)),
    text: stakeAndHeads(text, votes > 0n && heads.text(heads.ticks[index])),
  };
}

/** @param {Fields} proposal */
function lineText(proposal) {
  const { approve, minYes } = proposal.rules;
  const least = minYes.numerator > 0 ? `, and ${ratioPercent(minYes)} of eligible stake` : '';
  return [
    `Each ${choiceNoun(proposal)} must reach the line at `,
    sure(source(proposal), chain.lacks(proposal.tally.approval.needed)),
    `: more than ${ratioPercent(approve)} of the non-abstaining votes${least}.`,
  ];
}

/** @type {(proposal: Fields, tied: string[]) => unknown} */
export const seatTieNotice = (proposal, tied) =>
  tied.length > 0 &&
  caution('care', sure(source(proposal), 'Tie for the last seat.'), [
    'The earlier nomination wins, in this order: ',
    candidateNames(proposal, tied),
    '.',
  ]);

/** @type {(proposal: Fields, filled: number) => unknown} */
export const unanimityNotice = ({ election: { seats, threshold } }, filled) =>
  filled === threshold &&
  threshold < seats &&
  caution(
    'care',
    `With ${threshold} of ${seats} seats filled, every member must approve.`,
    'Any one of them can block motions, or freeze the committee by resigning.',
  );

/**
 * The winners and losers with equal votes, where the order of the list decided between them.
 * @type {(approval: Fields) => number[]}
 */
function decisiveTie({ votes, winners, qualified }) {
  /** @param {number} index */
  const equals = (index) => [...qualified].filter((other) => votes[other] === votes[index]);
  const loser = [...qualified].find(
    (index) =>
      !winners.includes(index) &&
      equals(index).some((other) => other < index && winners.includes(other)),
  );
  return loser === undefined ? [] : equals(loser);
}

/** @param {Fields} proposal */
function approvalOutcome(proposal) {
  const { status, election, tally } = proposal;
  if (!isStanding(proposal)) return small(lineText(proposal));
  const tied = decisiveTie(tally.approval);
  const summary = [status === 'voting' && 'If voting ended now: ', approvalSummary(proposal), '.'];
  const tie = election
    ? seatTieNotice(
        proposal,
        tied.map((index) => election.candidates[index].account),
      )
    : tied.length > 0 &&
      small([
        `${capital(choiceNoun(proposal))}s `,
        series(tied.map((index) => index + 1)),
        ' are tied, so the order of the list decides.',
      ]);
  return [
    paragraph(bold(sure(source(proposal), summary))),
    small(lineText(proposal)),
    tie,
    election && unanimityNotice(proposal, tally.approval.winners.length),
  ];
}

/**
 * The candidates, bids or options, most approved first. Before the vote, it lists only candidates,
 * because the proposal's effects list the others.
 * @type {(proposal: Fields, ballots?: Fields[]) => unknown}
 */
export function approvalResults(proposal, ballots) {
  const { approval } = proposal.tally;
  const choices = choicesOf(proposal);
  if (!approval && !proposal.election && !proposal.winners) return null;
  const heads = headsOf({ proposal, votes: ballots });
  /** @param {number} index */
  const votesOf = (index) => BigInt(approval?.votes[index] ?? 0);
  /** @type {number[]} */
  const order = [...(choices?.keys() ?? proposal.winners)];
  order.sort((one, other) => Number(votesOf(other) - votesOf(one)));
  /** @param {number} index */
  const row = (index) => {
    const { chart, text } = choiceSupport(proposal, heads, index);
    return html`<p><b>${choiceName(proposal, index)}</b></p>
      ${roundOf(proposal) && small(bidText(proposal, index))}${chart}${small(text)}
      ${statementOf(choices?.[index] ?? {})}`;
  };
  const noun = choiceNoun(proposal);
  return section(
    'candidates',
    choices ? `${capital(noun)}s: ${choices.length}` : 'Winners',
    markedOnce(unverifiedPart(proposal, `votes per ${noun}`), () =>
      listed('choices candidates', order, row),
    ),
  );
}
