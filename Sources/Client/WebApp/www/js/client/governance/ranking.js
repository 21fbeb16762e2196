// Ranked proposals: their options, rankings and count. A ranking lists the rank of each option,
// then that of None, and rank 1 is the best.

import { utf8 } from '../bytes.js';
import { countVote } from './counting.js';

/** @typedef {Record<string, any>} Fields */

/** @typedef {{label: string, index: number, actionCount: number, actions: Fields[]}} Option */

export const OPTIONS_MIN = 2;
export const OPTIONS_MAX = 8;
const LABEL_BYTES_MAX = 64;

/** @param {Fields} proposal */
export const isRanked = ({ options }) => options?.length > 0;

/** @type {(proposal: Fields) => Option[]} */
export function optionsOf({ options = [], actions }) {
  const rest = [...actions];
  return options.map(
    (/** @type {Option} */ { label, actionCount }, /** @type {number} */ index) => ({
      label,
      index,
      actionCount,
      actions: rest.splice(0, actionCount),
    }),
  );
}

/**
 * A reopened vote still stores its earlier winner.
 * @type {(proposal: Fields) => number | undefined}
 */
export const winnerOf = ({ status, winner }) => (status === 'voting' ? undefined : winner);

/** @type {(label: string, earlier: string[]) => string | null} */
export function labelProblem(label, earlier) {
  /** @param {string} text */
  const folded = (text) => text.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
  if (!label || utf8(label).length > LABEL_BYTES_MAX)
    return `Enter a label of 1 to ${LABEL_BYTES_MAX} bytes.`;
  if (/[,=\p{Cc}]/u.test(label)) return 'Remove commas, equals signs and control characters.';
  if (/^(none|rest|#[1-8])$/.test(folded(label))) return 'This label is reserved. Choose another.';
  return earlier.map(folded).includes(folded(label)) ? 'Another option has this label.' : null;
}

/**
 * The candidates' indexes, grouped by rank, best first.
 * @param {number[]} ranks
 */
export const rankGroups = (ranks) =>
  [...new Set(ranks)]
    .sort((one, other) => one - other)
    .map((rank) => [...ranks.keys()].filter((index) => ranks[index] === rank));

/**
 * Closes gaps, which the ledger rejects, without changing the order.
 * @param {number[]} ranks
 */
export const compacted = (ranks) =>
  ranks.map((rank) => new Set(ranks.filter((other) => other <= rank)).size);

/** @type {(ranks: number[], optionCount: number) => string | null} */
export function rankingProblem(ranks, optionCount) {
  if (
    ranks.length !== optionCount + 1 ||
    !ranks.every((rank) => Number.isInteger(rank) && rank > 0)
  )
    return 'Rank every option and None.';
  return ranks.indexOf(ranks[optionCount]) < optionCount ? 'No option can tie with None.' : null;
}

/**
 * The CLI's `none,rest`.
 * @param {number[]} ranks 0 for an unranked candidate
 */
export function rejectingRest(ranks) {
  const last = Math.max(...ranks);
  return compacted(ranks.map((rank, index) => rank || last + (index === ranks.length - 1 ? 1 : 2)));
}

/**
 * The value of the CLI's `--rank`.
 * @type {(ranks: number[], options: {label: string}[]) => string}
 */
export const rankArgument = (ranks, options) =>
  rankGroups(ranks)
    .map((group) => group.map((index) => options[index]?.label ?? 'none').join('='))
    .join(',');

/** @type {(matrix: bigint[][], candidates: number[]) => number[]} */
function schulzeWinners(matrix, candidates) {
  const paths = matrix.map((row, from) =>
    row.map((power, to) => (power > matrix[to][from] ? power - matrix[to][from] : 0n)),
  );
  for (const via of candidates) {
    for (const from of candidates) {
      for (const to of candidates) {
        const weakest = paths[from][via] < paths[via][to] ? paths[from][via] : paths[via][to];
        if (weakest > paths[from][to]) paths[from][to] = weakest;
      }
    }
  }
  return candidates.filter((one) =>
    candidates.every((other) => paths[one][other] >= paths[other][one]),
  );
}

/**
 * Counts as the ledger does. `best` is the leader, or else the option with most support that can
 * still win.
 * @param {import('../types.js').Vote} vote
 * @param {bigint[][]} matrix the power that prefers the row to the column
 */
export function countRanked(vote, matrix) {
  const none = matrix.length - 1;
  const all = vote.finalists ?? [...Array(none).keys()];
  const qualified = all.filter((index) => {
    const tally = { ...vote.tally, yes: matrix[index][none], no: matrix[none][index] };
    return countVote({ ...vote, tally }).passing;
  });
  const best = (qualified.length ? schulzeWinners(matrix, qualified) : all).reduce((one, other) =>
    matrix[other][none] > matrix[one][none] ? other : one,
  );
  return { qualified, best, leader: qualified.length ? best : undefined };
}

/**
 * The count of a proposal, optionally with a ballot that the user has not cast yet.
 * @param {Fields} proposal
 * @param {{weight: Fields, ranks?: number[], answer?: string}} [preview]
 */
export function rankedResult({ tally, rules, totalPower }, preview) {
  /** @type {bigint[][]} */
  const matrix = tally.ranked.matrix.map((/** @type {string[]} */ row) => row.map(BigInt));
  const votes = { yes: 0n, no: 0n, abstain: BigInt(tally.abstain), veto: BigInt(tally.veto) };
  /** @type {(power: bigint, ranks: number[] | undefined, isVeto: boolean) => void} */
  const add = (power, ranks, isVeto) => {
    if (!ranks) votes[isVeto ? 'veto' : 'abstain'] += power;
    else
      for (const [row, cells] of matrix.entries()) {
        for (const column of cells.keys()) if (ranks[row] < ranks[column]) cells[column] += power;
      }
  };
  if (preview) {
    const { ballot, lent, power } = preview.weight;
    for (const cast of ballot ? [{ ...ballot, votes: ballot.weights }] : lent) {
      if (cast.votes) add(-BigInt(cast.power), cast.ranks, cast.votes.veto > 0);
    }
    add(BigInt(power), preview.ranks, preview.answer === 'veto');
  }
  const vote = {
    tally: votes,
    rules,
    totalPower: BigInt(totalPower ?? 0),
    allowsSecondCall: Boolean(tally.secondCall),
    isSecondCall: tally.secondCall?.started,
    finalists: tally.finalists,
  };
  return { matrix, ...countRanked(vote, matrix) };
}

/**
 * The accounts that would manage a budget or review a grant.
 * @type {(actions: Fields[]) => string[]}
 */
export const slatesIn = (actions) => [
  ...new Set(
    actions.flatMap(({ type, manager, reviewer }) =>
      type === 'budget' ? manager : type === 'grant' ? reviewer : [],
    ),
  ),
];

/**
 * The options that the Schulze method leaves tied for the lead, and the rule that separates them.
 * @param {{matrix: bigint[][], qualified: number[], best: number}} result
 */
export function rankedTie({ matrix, qualified, best }) {
  const options = schulzeWinners(matrix, qualified);
  if (options.length < 2) return null;
  const equals = options.filter((index) => matrix[index].at(-1) === matrix[best].at(-1));
  return { options, decidedBy: equals.length > 1 ? 'order' : 'support' };
}
