// Election ballots: their shares, their effect on the count, and what a candidacy costs.

import { splitByWeight } from '../../client/index.js';
import { chainNow } from '../clock.js';
import { chain, declaredIdentity, identityOf, resembles } from '../session.js';
import { nameKey } from '../text/lookalikes.js';
import { candidacyOf } from './governance.js';

/** @typedef {Record<string, any>} Fields */
/** @import {Share} from '../../client/index.js' */

export const CANDIDATES_MAX = 32;

/** @type {(election: Fields, shares: Share[]) => string | false} */
export const spreadWarning = ({ threshold }, shares) =>
  shares.length < threshold &&
  `You back fewer than ${threshold} candidates, but any ${threshold} members control the committee.
  If most voters do the same, a minority can win control, or nobody is seated.`;

/**
 * The proposal with the candidates' votes after this ballot, which replaces the voter's earlier one
 * or overrides their representatives.
 * @type {(proposal: Fields, weight: Fields, shares: Share[]) => Fields}
 */
export function withBallot(proposal, { ballot, lent, power, cappedPower }, shares) {
  /** @type {(cast: {power: string, allocation?: Share[]}, account: string) => bigint} */
  const votesFor = ({ power: amount, allocation = [] }, account) => {
    const parts = splitByWeight(
      BigInt(amount),
      allocation.map(({ weight }) => weight),
    );
    return parts[allocation.findIndex(({ candidate }) => candidate === account)] ?? 0n;
  };
  const candidates = [...proposal.election.candidates].map((each) => {
    let votes = BigInt(each.votes);
    for (const cast of ballot ? [ballot] : lent) votes -= votesFor(cast, each.account);
    const added = votesFor({ power: cappedPower ?? power, allocation: shares }, each.account);
    // A representative's ballot may be capped below the delegated part.
    return { ...each, votes: (votes > 0n ? votes : 0n) + added };
  });
  return { ...proposal, election: { ...proposal.election, candidates } };
}

/**
 * Uses the profile's name, which is verified, rather than the account's label.
 * @type {(proposal: Fields, address: string) => import('../session.js').Identity}
 */
export function candidateIdentity(proposal, address) {
  /** @param {Fields} candidate */
  const identify = ({ account, profile }) =>
    profile?.name ? declaredIdentity(account, profile.name) : identityOf(account);
  const own = identify(candidacyOf(proposal, address) ?? { account: address });
  const name = nameKey(own.name ?? '');
  const others = [...proposal.election.candidates].filter(({ account }) => account !== address);
  if (others.some(({ account }) => resembles(account, address)))
    return { ...own, warning: 'Another candidate has a similar address' };
  const names = others.map(({ account, profile }) => profile?.name || identityOf(account).name);
  const isCopied = name && names.some((each) => nameKey(each ?? '') === name);
  return isCopied ? { ...own, warning: 'Another candidate has a similar name' } : own;
}

/**
 * In the last fifth of the nominations, nobody is displaced and nobody can withdraw.
 * @param {Fields} proposal
 */
export const areCandidatesLocked = ({ discussion }) => chainNow() >= discussion.revisableUntilMs;

/**
 * What a new candidate must deposit.
 * @param {{candidates: {deposit: string}[]}} election
 */
export function minimumDeposit({ candidates }) {
  const base = BigInt(chain.parameter('gov.depositBase'));
  if (candidates.length < CANDIDATES_MAX) return base;
  const displacing = candidates
    .map(({ deposit }) => 2n * BigInt(deposit))
    .reduce((least, each) => (each < least ? each : least));
  return displacing > base ? displacing : base;
}

/**
 * As in `althing gov vote --for`.
 * @param {Share[]} shares
 */
export const sharesText = (shares) =>
  shares.map(({ candidate, weight }) => `${candidate}=${weight / 100}%`).join();

/**
 * The votes of the weakest winner, if they are under half of an even share and under 5% of all
 * power. Matches `smallSeatWarning` in `ProposalMoment.swift`.
 * @type {(proposal: Fields, winners: string[]) => bigint | null}
 */
export function smallSeatVotes({ election, totalPower, tally }, winners) {
  const [least] = [...election.candidates]
    .filter(({ account }) => winners.includes(account))
    .map(({ votes }) => BigInt(votes))
    .sort((one, other) => Number(one - other));
  const isSmall =
    least !== undefined &&
    20n * least < BigInt(totalPower) &&
    2n * BigInt(election.seats) * least < BigInt(tally.yes);
  return isSmall ? least : null;
}
