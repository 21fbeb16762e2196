// Elections that opened before protocol version 7, in which a ballot divides its power among
// candidates and the winners may need a ratification. No other proposal loads this module.

import { allocationProblem, countElection, hasOversight, sharesFrom } from '../client/index.js';
import { isLive, needsRatification, spreadWarning } from '../model/governance/governance.js';
import { chain } from '../model/session.js';
import { part, percent } from '../model/text/format.js';
import { checklist } from './ballot-forms.js';
import { html } from './dom.js';
import { candidateNames, statementOf } from './options.js';
import { bar, bold, caution, icon, listed, numbered, paragraph, section, small } from './parts.js';
import { ballotPath } from './proposals.js';
import {
  headsOf,
  seatTieNotice,
  stakeAndHeads,
  unanimityNotice,
  unverifiedPart,
} from './results.js';
import { markedOnce, sure } from './verification.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {ReturnType<typeof countElection>} Count */

/** @type {(proposal: Fields, value: unknown) => unknown} a receipt proves no candidate's votes */
const counted = (proposal, value) => sure(proposal.isReceipt ? null : proposal, value);

/** @type {(proposal: Fields, count: Count, candidate: Fields) => unknown} */
function standing(proposal, count, { account, seated, votes }) {
  if (seated) return [icon('check', 'good'), ' ', bold('Seated')];
  if (!isLive(proposal)) return 'Not seated';
  if (count.winners.includes(account))
    return bold(proposal.status === 'voting' ? 'Projected winner' : 'Elected');
  if (count.leaders.includes(account)) return 'Leading, but too little support';
  if (!BigInt(votes)) return 'No votes';
  return BigInt(votes) < count.minimum ? 'Too few votes' : 'No seat';
}

/**
 * @param {Fields} proposal
 * @param {ReturnType<typeof headsOf>} heads
 * @param {Fields} candidate
 */
function support(proposal, heads, candidate) {
  const [{ account, votes }, { yes }] = [candidate, proposal.tally];
  const count = countElection(proposal);
  const share = votes !== '0' && ` · ${percent(votes, yes)} · ${chain.staked(votes)}`;
  const text = counted(proposal, [standing(proposal, count, candidate), share]);
  return {
    chart: yes !== '0' && bar([['yes', part(votes, yes)]], Math.min(1, part(count.minimum, yes))),
    text: stakeAndHeads(text, share && heads.text(heads.candidates.get(account))),
  };
}

/** @param {Fields} proposal */
function notices(proposal) {
  const { tied, winners } = countElection(proposal);
  const mayBeSeated = isLive(proposal) || proposal.status === 'executed';
  return [seatTieNotice(proposal, tied), mayBeSeated && unanimityNotice(proposal, winners.length)];
}

/** @type {(proposal: Fields, votes?: Fields[]) => unknown} */
export function candidateList(proposal, votes) {
  const heads = headsOf({ proposal, votes });
  const ranked = [...proposal.election.candidates].sort((one, other) =>
    Number(BigInt(other.votes) - BigInt(one.votes)),
  );
  /** @param {Fields} candidate */
  const row = (candidate) => {
    const { chart, text } = support(proposal, heads, candidate);
    return html`<p><b>${candidateNames(proposal, [candidate.account])}</b></p>${chart}${small(text)}
      ${statementOf(candidate)}`;
  };
  return section(
    'candidates',
    `Candidates: ${ranked.length}`,
    markedOnce(unverifiedPart(proposal, 'votes per candidate'), () => [
      notices(proposal),
      listed('choices candidates', ranked, row),
    ]),
    small('Each voter divides their stake among candidates, and the most stake wins.'),
  );
}

/**
 * The winners, and how little power may stand behind them. The warning matches `smallSeatWarning`
 * in `ProposalMoment.swift`.
 * @param {Fields} proposal
 */
export function mandateOf(proposal) {
  const { election, totalPower, tally, isReceipt } = proposal;
  const { winners, mandate } = countElection(proposal);
  const last = [...election.candidates].find(({ account }) => account === winners.at(-1));
  const least = last && !isReceipt ? BigInt(last.votes) : null;
  const isSmall =
    least !== null &&
    20n * least < BigInt(totalPower) &&
    2n * BigInt(election.seats) * least < BigInt(tally.yes);
  const remarks = [
    mandate !== null &&
      paragraph([
        `Any ${election.threshold} of them can act; the weakest such group has `,
        counted(proposal, percent(mandate, totalPower)),
        ' of the voting power.',
      ]),
    isSmall &&
      caution(
        'care',
        sure(
          proposal,
          `A seat was won with only ${percent(least, totalPower)} of the voting power.`,
        ),
        'Check that you trust every winner.',
      ),
  ];
  return { winners, remarks };
}

/**
 * Whether the winners of a vote that opened under protocol version 6 need a Yes/No vote.
 * @param {Fields} proposal
 */
export function ratificationStatus(proposal) {
  const { ratification } = proposal.election;
  if (!ratification) return null;
  if (ratification.proposal != null) {
    const vote = numbered('proposal', ratification.proposal);
    return isLive(proposal)
      ? paragraph([bold('The winners are seated only if their ratification passes: '), vote, '.'])
      : paragraph(['The winners were put to a ratification in ', vote, '.']);
  }
  if (!isLive(proposal)) return null;
  if (needsRatification(proposal)) {
    const cause = ratification.required
      ? 'This election is not regular, or leaves seats empty.'
      : 'Holders have demanded a ratification.';
    return paragraph([bold(cause), ' A Yes/No vote on the winners opens when the timelock ends.']);
  }
  return (
    proposal.status === 'queued' &&
    paragraph(`Until the timelock ends, holders with ${chain.lacks(ratification.needed)}, which is
      3% of the voting power, can demand a Yes/No vote on these winners.`)
  );
}

/** @param {Fields} proposal */
export function countingRules({ totalPower, election: { seats, threshold, ratification } }) {
  const isFixed = totalPower ? ratification : hasOversight(chain);
  const share = `${percent(1, 4 * seats)} of the ${isFixed ? 'quorum' : 'Yes votes'}`;
  return small(`A winner needs the minimum share: ${share}. Any ${threshold} winners can approve a
    motion, so together they need the minimum support, or the weakest seats stay empty. Candidates
    can change their names and statements.`);
}

export const REFUND = `Claim your deposit after the election. You lose a fifth if others are seated
  and you miss the minimum share, or if an election with a full list is rejected or vetoed.`;

/** @param {Fields} page */
export function ballot(page) {
  const { proposal } = page.data;
  const { seats, candidates } = proposal.election;
  const heads = headsOf(page.data);
  /** @param {number[]} ticked */
  const sharesOf = (ticked) => sharesFrom(ticked.map((index) => [candidates[index].account, 1]));
  const form = checklist(page, {
    legend: `Choose up to ${seats} of ${candidates.length} candidates`,
    help: 'Your voting power is divided equally among those you choose, and the most stake wins.',
    support: (index) => support(proposal, heads, candidates[index]),
    problem: (ticked) => allocationProblem(proposal, sharesOf(ticked)),
    warning: (ticked) => spreadWarning(proposal, ticked.length),
    path: (ticked) =>
      ballotPath(page, 'elect', {
        shares: sharesOf(ticked).map(({ candidate, weight }) => `${candidate}-${weight}`),
      }),
  });
  return [form, notices(proposal)];
}
