// How a vote stands against the four lines that it has to pass, also with an answer that nobody has
// given yet. The ledger counts in the same way (“Thresholds” in the page “Governance”).

import { part, percent, ratioPercent } from './format.js';
import { countVote, expectsSecondCall } from './governance.js';
import { chain } from './session.js';

export const answers = ['yes', 'no', 'abstain', 'veto'];

export const byAnswer = (value) => Object.fromEntries(answers.map((each) => [each, value(each)]));
const amounts = (source) => byAnswer((answer) => BigInt(source[answer]));

/** What of a weight falls to each answer; shares are in basis points. */
const split = (power, weights) =>
  byAnswer((answer) => (BigInt(power) * BigInt(weights[answer])) / 10_000n);

/** The tally if an account gave this answer now: its part leaves those who voted with it. */
function tallyWith({ tally }, weight, answer) {
  const votes = amounts(tally);
  if (!answer) return votes;
  const before = weight.ballot
    ? [amounts(weight.ballot.amounts)]
    : weight.lent.filter(({ votes: cast }) => cast).map((part) => split(part.power, part.votes));
  for (const cast of before) for (const each of answers) votes[each] -= cast[each];
  votes[answer] += BigInt(weight.power);
  return votes;
}

/**
 * The four lines: what each is about, where it stands as a part of 1, what it needs, whether that
 * is reached, and what is missing. With `isReduced`, the two lines of a second call instead.
 */
function linesOf({ totalPower, rules }, votes, isReduced) {
  const total = BigInt(totalPower ?? 0);
  const voiced = votes.yes + votes.no + votes.veto;
  const line = (id, name, value, whole, parts, ratio = rules[id]) => {
    const { numerator, denominator } = ratio;
    const [n, d] = [BigInt(numerator), BigInt(denominator)];
    const isApproval = id === 'approve' || id === 'support';
    const isMet = id === 'approve' ? value * d > whole * n : whole > 0n && value * d >= whole * n;
    const lacks = () => `${chain.lacks((whole * n + d - 1n) / d - value)} missing`;
    return {
      id, name, isMet, needed: numerator / denominator,
      parts: parts.map((answer) => [answer, part(votes[answer], whole)]),
      text: `${percent(value, whole)} of ${isApproval ? 'answers' : 'eligible stake'}, ${
        id === 'approve' ? 'over ' : ''}${ratioPercent(ratio)} needed`,
      state: isMet ? '' : !isApproval ? lacks()
        : voiced ? 'Too few say yes' : 'Nobody has answered',
    };
  };
  if (isReduced) {
    const { quorum, approve } = rules;
    return [
      line('minYes', 'Reduced quorum', votes.yes, total, ['yes'],
        { ...quorum, denominator: 3 * quorum.denominator }),
      5 * approve.numerator >= 4 * approve.denominator
        ? line('approve', 'Approval', votes.yes, voiced, ['yes'])
        : line('support', 'Approval', votes.yes, voiced, ['yes'], { numerator: 4, denominator: 5 }),
    ];
  }
  return [
    line('quorum', 'Enough take part', voiced + votes.abstain, total, answers),
    line('approve', 'Most say yes', votes.yes, voiced, ['yes']),
    line('minYes', 'Yes has real weight', votes.yes, total, ['yes']),
    {
      id: 'veto', name: 'Few say veto', isMet: 3n * votes.veto <= voiced, needed: 2 / 3,
      parts: [['soft', 1 - part(votes.veto, voiced)]], metState: 'Not stopped',
      text: `${percent(votes.veto, voiced)} veto; above 33.3% it fails`, state: 'Stopped',
    },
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
      ? `With your ${given} it would get a second call, and pass then unless opposed.`
      : 'Yes, after a second call, unless it is opposed.' };
  }
  const hasVotes = answers.some((answer) => votes[answer]);
  const facts = {
    quorum: hasVotes ? 'Not yet: too few have voted.' : 'Not yet: nobody has voted.',
    approve: 'No: too few say yes.',
    support: 'No: too few say yes.',
    minYes: 'Not yet: too little stake says yes.',
    veto: 'No: too many say veto.',
  };
  const fact = given ? `With your ${given} it would ${failing ? 'not ' : ''}pass.`
    : facts[failing?.id] ?? 'Yes, as it stands.';
  const brief = !failing ? 'Passing' : hasVotes ? 'Not passing yet' : 'Nobody has voted';
  return { votes, lines, fact, failing, isReduced,
    brief: secondCall?.started ? `Second call: ${failing ? 'not ' : ''}passing` : brief };
}

export const ballot = (answer) => byAnswer((each) => (each === answer ? 10_000 : 0));

/** `yes`, or `60% yes, 40% no` of a ballot that is split. */
export const answerText = (weights) => {
  const given = answers.filter((answer) => weights[answer]);
  return given.length === 1 ? given[0]
    : given.map((answer) => `${weights[answer] / 100}% ${answer}`).join(', ');
};

/** The answer with the greatest part, which gives a ballot its colour. */
export const mainAnswer = (weights) =>
  answers.reduce((best, answer) => (weights[answer] > weights[best] ? answer : best));
