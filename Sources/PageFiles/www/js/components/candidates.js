// An election's candidates, with their statements, votes and seats.

import { candidateIdentity } from '../client/election.js';
import { part, percent } from '../client/format.js';
import { countElection, hasPart, isLive } from '../client/governance.js';
import { get } from '../client/node.js';
import { chain } from '../client/session.js';
import { html } from './dom.js';
import {
  accountTag,
  bar,
  bold,
  caution,
  icon,
  link,
  listed,
  paragraph,
  section,
  small,
} from './parts.js';
import { profileStatement } from './profile.js';
import { series } from './say.js';
import { sure } from './verification.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {ReturnType<typeof countElection>} Count */

/** @type {(proposal: Fields, addresses: string[]) => unknown} */
export const candidateNames = (proposal, addresses) =>
  series(addresses.map((each) => accountTag(candidateIdentity(proposal, each), null)));

/**
 * A receipt proves who stood and who was seated, but not each candidate's votes.
 * @type {(proposal: Fields, value: unknown) => unknown}
 */
const counted = (proposal, value) => sure(proposal.isReceipt ? null : proposal, value);

/** @type {(proposal: Fields, count: Count | null, candidate: Fields) => unknown} */
function standing(proposal, count, { account, seated, votes, deposit }) {
  if (seated) return [icon('check', 'good'), ' ', bold('Seated')];
  if (!isLive(proposal)) return 'Not seated';
  if (!count) return `Deposit: ${chain.exact(deposit)}`;
  if (count.winners.includes(account)) {
    return [
      icon('check'),
      ' ',
      bold(proposal.status === 'voting' ? 'Projected winner' : 'Elected'),
    ];
  }
  if (count.leaders.includes(account)) return 'Leading, without a mandate';
  if (!BigInt(votes)) return 'No votes';
  return BigInt(votes) < count.minimum ? 'Below the minimum share' : 'No seat';
}

/** @type {(proposal: Fields, count: Count | null, candidate: Fields) => unknown} */
function row(proposal, count, candidate) {
  const { account, votes, profile = {} } = candidate;
  const statement = profileStatement(profile);
  const { yes } = proposal.tally;
  const support = count &&
    yes !== '0' && [
      bar([['yes', part(votes, yes)]], part(count.minimum, yes)),
      small(counted(proposal, `${chain.staked(votes)}, ${percent(votes, yes)} of the Yes votes`)),
    ];
  return html`<p class="threshold"><b>${accountTag(candidateIdentity(proposal, account))}</b>
    <span>${sure(proposal, standing(proposal, count, candidate))}</span></p>${support}
    ${statement && html`<blockquote class="said">${statement}</blockquote>`}`;
}

/** @type {(proposal: Fields, count: Count) => unknown} */
export const tieNotice = (proposal, { tied }) =>
  tied.length > 0 &&
  caution('care', counted(proposal, 'Tie for the last seat.'), [
    'The earlier nomination wins, in this order: ',
    candidateNames(proposal, tied),
    '.',
  ]);

/** @type {(proposal: Fields, count: Count) => unknown} */
export const unanimityNotice = ({ election: { seats, threshold } }, { winners }) =>
  winners.length === threshold &&
  threshold < seats &&
  caution(
    'care',
    `With ${threshold} of ${seats} seats filled, every member must approve.`,
    'Any one of them can block motions, or freeze the committee by resigning.',
  );

/** @type {(proposal: Fields) => Promise<unknown>} */
export async function loadThresholdNotice(proposal) {
  if (!isLive(proposal)) return null;
  const { committee, threshold } = proposal.election;
  const { items } = await get('committees', { elected: 1, limit: 100 });
  const sitting = [...items].find(({ address }) => address === committee);
  if (!sitting || sitting.threshold === threshold) return null;
  return caution(
    'care',
    sure(null, `This election changes the threshold from ${sitting.threshold} to ${threshold}.`),
    'Vote No unless you can back that many candidates whom you trust.',
  );
}

/** @type {(proposal: Fields, count: Count) => unknown} */
function countingRules(proposal, { winners }) {
  const { seats, threshold } = proposal.election;
  const mark = proposal.tally.yes === '0' ? '' : ', marked on each bar';
  return [
    proposal.status === 'voting' &&
      paragraph(`Projected: ${winners.length} of ${seats} seats filled, if the election passes.`),
    small(`A winner needs the minimum share${mark}: ${percent(1, 4 * seats)} of the Yes votes.
      Any ${threshold} of the winners can approve a motion, so their combined votes must reach
      the minimum support. This is the mandate. Without it, the weakest seats stay empty.`),
  ];
}

/** @param {Fields} proposal */
export function candidateList(proposal) {
  const { status, totalPower, election } = proposal;
  const count =
    totalPower && election.seats && hasPart(proposal, 'timeline') ? countElection(proposal) : null;
  const ranked = [...election.candidates].sort((one, other) =>
    Number(BigInt(other.votes) - BigInt(one.votes)),
  );
  return section(
    'candidates',
    `Candidates: ${ranked.length}`,
    [
      count && tieNotice(proposal, count),
      count && (isLive(proposal) || status === 'executed') && unanimityNotice(proposal, count),
      listed('stack support candidates', ranked, row.bind(null, proposal, count)),
    ],
    [
      status === 'executed' &&
        election.committee &&
        paragraph(link(`committees/${election.committee}`, 'See the committee')),
      count && countingRules(proposal, count),
      ranked.length > 0 &&
        small('Names and statements come from current profiles, which candidates can change.'),
    ],
  );
}
