// Counts votes, elections, petitions and objections as the ledger does.

/** @import {Election, Integer, Rules, Share, Vote} from '../types.js' */
/**
 * @typedef {{ended: boolean, heldBy: number | null, suspension: number | null,
 *   suspensions: number[]}} Wait
 */
/** @typedef {{started: boolean, yesNeeded: bigint, met: boolean, decisive: boolean}} SecondCall */
/** @typedef {{election: Election, rules: Rules, totalPower: Integer | null, isReceipt: boolean,
 *   tally: {passing: boolean}}} Counted */
/** @typedef {Record<string, any>} Fields */
/**
 * @typedef {object} Contest
 * @property {bigint[]} costs what each option takes of the capacity: a bid's amount, otherwise 1
 * @property {bigint} capacity the seats, the most winners or the budget
 * @property {number} winnersMin with fewer winners, nobody wins
 */

const BASIS_POINTS = 10_000;

export const answers = ['yes', 'no', 'abstain', 'veto'];

/** @type {<T>(value: (answer: string) => T) => Record<string, T>} */
export const byAnswer = (value) => Object.fromEntries(answers.map((each) => [each, value(each)]));

/** @type {(dividend: bigint, divisor: bigint) => bigint} */
const divideUp = (dividend, divisor) => (dividend + divisor - 1n) / divisor;

/** @type {(power: bigint, ratio: Rules['quorum']) => bigint} */
export const shareOf = (power, { numerator, denominator }) =>
  divideUp(power * BigInt(numerator), BigInt(denominator));

/**
 * Counts a vote as the ledger does (“Thresholds” and “Second call” in the governance manual).
 * @param {Vote} vote
 * @returns {{passing: boolean, secondCall?: SecondCall}}
 */
export function countVote({ tally, totalPower, rules, allowsSecondCall, isSecondCall = false }) {
  const { yes, no, abstain, veto } = tally;
  const nonAbstaining = yes + no + veto;
  const isApproved =
    yes * BigInt(rules.approve.denominator) > nonAbstaining * BigInt(rules.approve.numerator);
  const passesOrdinary =
    isApproved &&
    nonAbstaining + abstain >= shareOf(totalPower, rules.quorum) &&
    yes >= shareOf(totalPower, rules.minYes) &&
    3n * veto <= nonAbstaining;
  if (!allowsSecondCall) return { passing: passesOrdinary };

  const yesNeeded = divideUp(shareOf(totalPower, rules.quorum), 3n);
  const met = isApproved && yes >= yesNeeded && 5n * yes >= 4n * nonAbstaining;
  const decisive = isSecondCall && met && !passesOrdinary;
  return {
    passing: passesOrdinary || decisive,
    secondCall: { started: isSecondCall, yesNeeded, met, decisive },
  };
}

/**
 * The labels of a poll's options or a funding round's bids; undefined for other proposals.
 * @type {(proposal: Fields) => string[] | undefined}
 */
export function approvalLabels({ actions: [action] }) {
  if (action?.type !== 'approvalPoll' && action?.type !== 'fundingRound') return undefined;
  return [...(action.options ?? action.bids)].map(({ label }) => label);
}

/**
 * What the options of an approval poll, a funding round or an election compete for.
 * @type {(action: Fields, candidateCount: number) => Contest}
 */
export function contestOf(action, candidateCount) {
  const { options, winners, bids, budget, seats, threshold = 1 } = action;
  return {
    costs: bids
      ? [...bids].map(({ amount }) => BigInt(amount))
      : Array(options?.length ?? candidateCount).fill(1n),
    capacity: BigInt(budget ?? winners ?? seats),
    winnersMin: threshold,
  };
}

/**
 * Counts an approval vote as the ledger does: each option must pass as if it were its own Yes/No
 * vote. `qualified` and `winners` are ascending indexes, and `leaders` are in order of approval.
 * @param {Vote} vote in whose tally a ballot with any tick is a Yes
 * @param {Contest} contest
 * @param {bigint[]} votes the power that approves each option
 */
export function countApproval({ tally, totalPower, rules, finalists }, contest, votes) {
  const { costs, capacity, winnersMin } = contest;
  const all = [...votes.keys()];
  const qualified = all.filter((index) => {
    if (finalists && !finalists.includes(index)) return false;
    // A ballot that approves only other options is a No on this one.
    const alone = { ...tally, yes: votes[index], no: tally.no + tally.yes - votes[index] };
    return countVote({ tally: alone, totalPower, rules }).passing;
  });
  let used = 0n;
  // The sort is stable, so a tie goes to the option that is listed first.
  const leaders = qualified
    .toSorted((one, other) => Number(votes[other] - votes[one]))
    .filter((index) => {
      const fits = used + costs[index] <= capacity;
      if (fits) used += costs[index];
      return fits;
    });
  const isPassing = leaders.length >= winnersMin;
  const last = leaders.at(-1) ?? -1;
  const equal = all.filter((index) => votes[index] === votes[last]);
  const { numerator, denominator } = rules.approve;
  const majority =
    ((tally.yes + tally.no + tally.veto) * BigInt(numerator)) / BigInt(denominator) + 1n;
  const minYes = shareOf(totalPower, rules.minYes);
  return {
    votes,
    needed: majority > minYes ? majority : minYes,
    qualified,
    leaders,
    winners: isPassing ? all.filter((index) => leaders.includes(index)) : [],
    tied: equal.at(-1) === last ? [] : equal,
    capacity,
    used: isPassing ? used : 0n,
  };
}

/**
 * Counts a cumulative election, which opened before protocol version 7, as the ledger does.
 * @param {object} proposal
 * @returns {Record<'leaders' | 'winners' | 'tied', string[]> &
 *   {minimum: bigint, mandate: bigint | null}} without winners, `mandate` is the best achievable
 */
export function countElection(proposal) {
  const { election, rules, totalPower, isReceipt, tally } = /** @type {Counted} */ (proposal);
  const { seats, threshold, candidates, restructures, ratification } = election;
  const { minYes, quorum } = rules;
  // The sort is stable, so a tie goes to the earlier nomination.
  const ranked = [...candidates]
    .map(({ account, votes }) => ({ account, votes: BigInt(votes) }))
    .sort((one, other) => Number(other.votes - one.votes));
  /** @param {typeof ranked} some */
  const total = (some) => some.reduce((sum, { votes }) => sum + votes, 0n);
  /** @param {typeof ranked} some */
  const accounts = (some) => some.map(({ account }) => account);
  const yes = total(ranked);
  // From version 6, the minimum is a share of the quorum, so that no ballot can raise it.
  const [base, divisor] = ratification
    ? [BigInt(totalPower ?? 0) * BigInt(quorum.numerator), BigInt(quorum.denominator)]
    : [yes, 1n];
  const minimum = divideUp(base, divisor * 4n * BigInt(seats)) || 1n;
  const leaders = ranked.filter(({ votes }) => votes >= minimum).slice(0, seats);
  // Version 4 never drops a leader with a full quota. A receipt does not record its version, but
  // both select the same winners if the vote has passed.
  const keepsAssured = restructures == null && !(isReceipt && tally.passing);
  const assured = leaders.filter(
    ({ votes }) => keepsAssured && votes * BigInt(seats + 1) > yes,
  ).length;
  const lineups = leaders
    .map((_, index) => leaders.slice(0, index + 1))
    .slice(Math.max(threshold, assured) - 1);
  const needed = shareOf(BigInt(totalPower ?? 0), minYes);
  const winners = lineups.findLast((lineup) => total(lineup.slice(-threshold)) >= needed);
  const last = (winners ?? leaders).at(-1);
  const equal = ranked.filter(({ votes }) => votes === last?.votes);
  return {
    minimum,
    leaders: accounts(leaders),
    winners: accounts(winners ?? []),
    tied: equal.at(-1) === last ? [] : accounts(equal),
    mandate: lineups.length ? total((winners ?? lineups[0]).slice(-threshold)) : null,
  };
}

/**
 * The power that a petition needs.
 * @param {Vote} vote
 * @param {'reopen' | 'cancel'} kind
 */
export function petitionThreshold({ tally, totalPower, isSecondCall }, kind) {
  const usual = divideUp(totalPower, kind === 'cancel' ? 3n : 10n);
  const reduced = kind === 'cancel' ? tally.yes : divideUp(tally.yes, 4n);
  return isSecondCall && reduced < usual ? reduced : usual;
}

/**
 * The power that holds a committee's motions, or demands the ratification of an election.
 * @param {bigint} totalPower
 */
export const objectionPower = (totalPower) => divideUp(3n * totalPower, 100n) || 1n;

/**
 * Whether nothing but approvals can keep a motion from executing.
 * @param {{delay?: number, wait?: {ended?: boolean, heldBy?: number | null}}} motion
 */
export const hasWaited = ({ delay, wait }) =>
  wait ? Boolean(wait.ended) && wait.heldBy == null : !delay;

/**
 * Whether a member may execute a motion now. `executable` ignores the wait and any hold.
 * @param {{executable?: boolean, due?: boolean}} motion
 */
export const isReady = ({ executable, due }) => Boolean(due ?? executable);

/**
 * Whether holders can still object to a motion, or support the suspension that holds it.
 * @param {{wait?: {ended: boolean, heldBy: number | null}}} motion
 */
export const isObjectionable = ({ wait }) => Boolean(wait && (!wait.ended || wait.heldBy != null));

/**
 * Whether a suspension leaves a motion's objectors a full vote: the motion's own, or a later one.
 * @type {(wait: Pick<Wait, 'suspension'>, id: number) => boolean}
 */
export const answersWait = ({ suspension }, id) => suspension != null && id >= suspension;

/**
 * Whether an objector must also open a suspension, because they could not join the motion's.
 * @type {(wait: Wait, supported: number[]) => boolean}
 */
export const needsSuspension = (wait, supported) =>
  !wait.ended && !supported.some((id) => answersWait(wait, id));

/**
 * The suspension that decides this motion.
 * @param {Wait} wait
 */
export const mainSuspension = ({ suspension, heldBy }) => suspension ?? heldBy;

/**
 * The proposals on which an objection votes Yes, the motion's own first. They include those of the
 * committee's other motions, so that replacing a motion does not divide its objectors.
 * @template {{id: number, status: string, suspension?: {committee: string}}} Proposal
 * @param {{committee: string, wait: Wait}} motion
 * @param {(id: number) => Promise<Proposal>} readProposal must verify the proposal
 * @param {(id: number) => Promise<{power: Integer}>} readWeight of the voter
 * @param {number[]} [ids] by default, the wait's suspensions
 */
export async function suspensionsToSupport(motion, readProposal, readWeight, ids) {
  const { committee, wait } = motion;
  /** @param {number} id */
  async function supported(id) {
    const proposal = await readProposal(id);
    if (proposal.status !== 'voting' || proposal.suspension?.committee !== committee) return [];
    // An older snapshot may lack the voter's stake, and that ballot would fail the transaction.
    return BigInt((await readWeight(id)).power) > 0n ? [proposal] : [];
  }
  const open = (await Promise.all([...new Set(ids ?? wait.suspensions)].map(supported))).flat();
  const main = open.find(({ id }) => id >= (mainSuspension(wait) ?? Infinity));
  return main ? [main, ...open.filter((each) => each !== main)] : open;
}

/**
 * The proposal that an objection submits, as `althing committee object` words it.
 * @param {{id: number, committeeName: string}} motion
 */
export const suspensionDraft = ({ id, committeeName: name }, reason = '') => ({
  title: `Suspend the committee ${name} (motion ${id})`,
  body: `An objection to motion ${id}.${reason && `\n\n${reason}`}`,
  actions: [{ type: /** @type {const} */ ('suspendCommittee'), name }],
  conditions: [],
});

/**
 * Whether the node has a part of a proposal.
 * @param {{isReceipt?: boolean, archive?: {missing: string[]}}} proposal
 * @param {'text' | 'timeline' | 'effects' | 'ballots'} part
 */
export const hasPart = ({ isReceipt, archive }, part) =>
  !isReceipt || Boolean(archive && !archive.missing.includes(part));

/**
 * Rounds down, and gives the remainder to the first of the largest weights, as the ledger does.
 * @type {(amount: bigint, weights: number[]) => bigint[]}
 */
export function splitByWeight(amount, weights) {
  const whole = BigInt(weights.reduce((sum, weight) => sum + weight, 0));
  const parts = weights.map((weight) => (amount * BigInt(weight)) / whole);
  const remainder = parts.reduce((rest, part) => rest - part, amount);
  const largest = weights.indexOf(Math.max(...weights));
  return parts.map((part, index) => (index === largest ? part + remainder : part));
}

/** @type {(points: [candidate: string, points: number][]) => Share[]} */
export function sharesFrom(points) {
  const weights = splitByWeight(
    BigInt(BASIS_POINTS),
    points.map(([, each]) => each),
  );
  return points.map(([candidate], index) => ({ candidate, weight: Number(weights[index]) }));
}

/** @type {(proposal: {id?: number, election?: Election}, shares: Share[]) => string | undefined} */
export function allocationProblem(proposal, shares) {
  if (!proposal.election) return `Proposal ${proposal.id} is not an election.`;
  const { seats, candidates } = proposal.election;
  const chosen = new Set(shares.map(({ candidate }) => candidate));
  if (!shares.length) return 'Choose at least one candidate.';
  if (shares.length > seats) return `Choose at most ${seats} of the candidates, one for each seat.`;
  if (chosen.size < shares.length) return 'Choose each candidate only once.';
  if ([...chosen].some((each) => !candidates.some(({ account }) => account === each)))
    return 'Choose only candidates who stand in this election.';
  const isWhole =
    shares.every(({ weight }) => Number.isInteger(weight) && weight > 0) &&
    shares.reduce((sum, { weight }) => sum + weight, 0) === BASIS_POINTS;
  return isWhole ? undefined : 'Shares must be positive and add up to 100% (10,000 basis points).';
}
