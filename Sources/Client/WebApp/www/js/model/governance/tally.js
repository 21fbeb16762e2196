// How a vote stands against the four lines that it has to pass, also with an answer that nobody has
// given yet. The ledger counts in the same way (“Thresholds” in the page “Governance”).

import { answers, byAnswer, countElection, countVote } from '../../client/index.js';
import { capital, percent, ratioPercent } from '../text/format.js';
import { choiceCount, choiceNoun, expectsSecondCall, hasLost } from './governance.js';
import { chain } from '../session.js';

/** The answers that approval is measured against. */
export const SIDES = ['yes', 'no', 'veto'];

/** @param {Record<string, bigint>} votes */
export const nonAbstaining = ({ yes, no, veto }) => yes + no + veto;

const amounts = (source) => byAnswer((answer) => BigInt(source[answer]));

/** What of a weight falls to each answer; shares are in basis points. */
const split = (power, weights) =>
  byAnswer((answer) => (BigInt(power) * BigInt(weights[answer])) / 10_000n);

/** The tally if an account gave this answer now: its part leaves those who voted with it. */
function tallyWith({ tally, vetoCountsAsNo }, weight, answer) {
  const votes = amounts(tally);
  if (!answer) return votes;
  const before = weight.ballot
    ? [amounts(weight.ballot.amounts)]
    : weight.lent.filter(({ votes: cast }) => cast).map((part) => split(part.power, part.votes));
  for (const cast of before) for (const each of answers) {
    // A representative's ballot may be capped below the delegated part.
    votes[each] -= cast[each] < votes[each] ? cast[each] : votes[each];
  }
  const counted = vetoCountsAsNo && answer === 'veto' ? 'no' : answer;
  votes[counted] += BigInt(weight.cappedPower ?? weight.power);
  return votes;
}

/**
 * An approval vote's Yes is every ballot with a tick, so it says nothing about any one option.
 * @param {Record<string, any>} proposal
 */
function optionsLine(proposal) {
  const { votes, needed } = proposal.tally.approval;
  const running = [...votes].filter((_, index) => !hasLost(proposal, index));
  const count = running.filter((each) => BigInt(each) >= BigInt(needed)).length;
  const least = proposal.election?.threshold ?? 1;
  return {
    id: 'options', name: 'At the line', isMet: count >= least, share: `${count}`,
    of: choiceCount(proposal, running.length) + (proposal.tally.finalists ? ' that can win' : ''),
    threshold: `${least} required`, state: `${least - count} short`,
  };
}

/**
 * The four lines: what each is about, where it stands as a part of 1, what it needs, whether that
 * is reached, and what is missing. With `isReduced`, the two lines of a second call instead.
 * An approval vote has one line for its options, and a cumulative election adds its mandate.
 */
function linesOf(proposal, votes, isReduced) {
  const { totalPower, rules, election, tally: { approval } } = proposal;
  const total = BigInt(totalPower ?? 0);
  const voiced = nonAbstaining(votes);
  const line = (id, name, value, whole, ratio = rules[id]) => {
    const { numerator, denominator } = ratio;
    const [n, d] = [BigInt(numerator), BigInt(denominator)];
    const isApproval = id === 'approve' || id === 'support';
    const isMet = id === 'approve' ? value * d > whole * n : whole > 0n && value * d >= whole * n;
    const lacks = () => `${chain.lacks((whole * n + d - 1n) / d - value)} short`;
    return {
      id, name, isMet, needed: numerator / denominator,
      share: value > 0n && 1000n * value < whole ? 'under 0.1%' : percent(value, whole),
      of: isApproval ? 'non-abstaining votes' : 'eligible stake',
      threshold: `${id === 'approve' ? 'more than ' : ''}${ratioPercent(ratio)} required`,
      state: isMet ? '' : !isApproval ? lacks() : 'Too little support',
    };
  };
  if (isReduced) {
    const { quorum, approve } = rules;
    return [
      line('minYes', 'Reduced quorum', votes.yes, total,
        { ...quorum, denominator: 3 * quorum.denominator }),
      5 * approve.numerator >= 4 * approve.denominator
        ? line('approve', 'Approval', votes.yes, voiced)
        : line('support', 'Approval', votes.yes, voiced, { numerator: 4, denominator: 5 }),
    ];
  }
  const mandateLine = ({ mandate }) => ({
    ...line('mandate', 'Winners’ support', mandate ?? 0n, total, rules.minYes),
    ...mandate === null && { isMet: false, state: 'Too few candidates have enough votes' },
  });
  return [
    { ...line('quorum', 'Quorum', voiced + votes.abstain, total),
      ...!rules.quorum.numerator && { name: 'Turnout', threshold: 'no quorum required' } },
    ...approval ? [optionsLine(proposal)] : [line('approve', 'Approval', votes.yes, voiced),
      line('minYes', 'Minimum support', votes.yes, total)],
    ...proposal.vetoCountsAsNo ? [] : [{
      id: 'veto', name: 'Veto limit', isMet: 3n * votes.veto <= voiced,
      share: percent(votes.veto, voiced), of: 'non-abstaining votes',
      threshold: 'at most a third allowed', state: 'Exceeded',
    }],
    ...election?.seats && !approval ? [mandateLine(countElection(proposal))] : [],
  ];
}

/** Whether it would pass, and the first reason why not. */
export function verdict(proposal, weight, given) {
  const votes = tallyWith(proposal, weight, given);
  const { rules, totalPower, tally: { secondCall } } = proposal;
  const count = countVote({ tally: votes, rules, totalPower: BigInt(totalPower ?? 0),
    allowsSecondCall: Boolean(secondCall), isSecondCall: secondCall?.started });
  const isReduced = Boolean(secondCall?.started) && (count.secondCall.decisive || !count.passing);
  const lines = linesOf(proposal, votes, isReduced);
  const failing = lines.find(({ isMet }) => !isMet);
  if (expectsSecondCall(count)) {
    return { votes, lines, failing, brief: 'Second call expected', fact: given
      ? `With your ${capital(given)} vote, it would pass at a second call unless opposed.`
      : 'Will pass at a second call unless opposed.' };
  }
  const hasVotes = answers.some((answer) => votes[answer]);
  const facts = {
    quorum: hasVotes ? 'Quorum not reached yet.' : 'No votes yet.',
    approve: hasVotes ? 'Not passing: approval is too low.' : 'No votes yet.',
    support: 'Not passing: approval is too low.',
    minYes: 'Not passing yet: too little stake has voted Yes.',
    veto: 'Not passing: more than a third voted Veto.',
    options: `Not passing yet: too few ${choiceNoun(proposal)}s reach the line.`,
    mandate: 'Not passing yet: the leading candidates have too little support.',
  };
  const fact = given ? `With your ${capital(given)} vote, it would ${failing ? 'not ' : ''}pass.`
    : facts[failing?.id] ?? 'Currently passing.';
  const shortfall = failing?.id === 'quorum' ? 'Quorum not reached' : 'Not passing yet';
  const brief = !failing ? 'Passing' : hasVotes ? shortfall : 'No votes yet';
  return { votes, lines, fact, failing, isReduced,
    brief: secondCall?.started ? `Second call: ${failing ? 'not ' : ''}passing` : brief };
}

/**
 * The stake that ranks each option first, and last the stake that ranks None first. A ballot with
 * several first choices is split evenly. The chain stores only the pairwise tally, so this counts
 * the ballots, and is null unless they add up to that tally.
 * @type {(matrix: bigint[][], ballots: Record<string, any>[]) => bigint[] | null}
 */
export function firstPreferences(matrix, ballots) {
  const rankings = [...new Map(ballots.map((each) => [each.voter, each])).values()]
    .filter(({ ranks }) => ranks);
  const stakeOf = (share) =>
    rankings.reduce((sum, { ranks, power }) => sum + share(ranks, BigInt(power)), 0n);
  const isComplete = matrix.every((cells, row) => cells.every((cell, column) =>
    cell === stakeOf((ranks, power) => (ranks[row] < ranks[column] ? power : 0n))));
  return isComplete ? matrix.map((_, index) => stakeOf((ranks, power) => (ranks[index] === 1
    ? power / BigInt(ranks.filter((rank) => rank === 1).length) : 0n))) : null;
}

export const ballot = (answer) => byAnswer((each) => (each === answer ? 10_000 : 0));

/** `yes`, or `60% yes, 40% no` of a ballot that is split. */
export const answerText = (weights) => {
  const given = answers.filter((answer) => weights[answer]);
  return given.length === 1 ? capital(given[0])
    : given.map((answer) => `${weights[answer] / 100}% ${capital(answer)}`).join(', ');
};

/** The answer with the greatest part, which gives a ballot its colour. */
export const mainAnswer = (weights) =>
  answers.reduce((best, answer) => (weights[answer] > weights[best] ? answer : best));

/**
 * @typedef {object} HeadCount
 * @property {number} total
 * @property {Record<string, number>} answers a split ballot counts for each of its answers
 * @property {Map<string, number>} candidates by address, in a cumulative election
 * @property {number[]} ticks by option, in an approval vote
 * @property {{yes: number, no: number}[]} options who ranks each above and below None
 */

/**
 * How many accounts made each choice. A representative counts once, whatever it received.
 * @type {(proposal: Record<string, any>, ballots: Record<string, any>[]) => HeadCount}
 */
export function headCount({ options, tally, vetoCountsAsNo }, ballots) {
  const distinct = [...new Map(ballots.map((each) => [each.voter, each])).values()];
  const count = (test) => distinct.filter(test).length;
  const candidates = new Map();
  for (const { candidate } of distinct.flatMap(({ allocation }) => allocation ?? [])) {
    candidates.set(candidate, (candidates.get(candidate) ?? 0) + 1);
  }
  return {
    total: distinct.length, candidates,
    ticks: (tally?.approval?.votes ?? []).map((_, index) =>
      count(({ approved }) => approved?.includes(index))),
    answers: byAnswer((answer) => count(({ weights }) =>
      weights[answer] || (vetoCountsAsNo && answer === 'no' && weights.veto))),
    options: (options ?? []).map((_, index) => ({
      yes: count(({ ranks }) => ranks && ranks[index] < ranks.at(-1)),
      no: count(({ ranks }) => ranks && ranks[index] > ranks.at(-1)),
    })),
  };
}
