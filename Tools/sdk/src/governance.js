// Writes the actions that vote on and submit proposals.

import {
  allocationProblem,
  approvalLabels,
  compacted,
  isRanked,
  rankingProblem,
  sharesFrom,
} from './client/index.js';
import { checkOptions, ensure, unsigned } from './errors.js';
import { derivedProposal } from './reads.js';
import { build } from './transactions.js';

/** @import * as SDK from './types.js' */
/** @import {Account} from './transactions.js' */
/** @import {Verifier} from './verifier.js' */

const BASIS_POINTS = 10_000;
const DEPOSIT_BASE_ID = 48;
/** Each track has 16 parameter IDs from here on, and its deposit factor is the first. */
const FIRST_TRACK_ID = 256;

/** @param {SDK.Choice} choice */
export function weightedBallot(choice) {
  const none = { yes: 0, no: 0, abstain: 0, veto: 0 };
  const given = typeof choice === 'string' ? { [choice]: BASIS_POINTS } : choice;
  ensure(
    Object.keys(given ?? {}).every((name) => Object.hasOwn(none, name)) &&
      Object.values(given ?? {}).reduce((sum, weight) => sum + weight, 0) === BASIS_POINTS,
    'Vote yes, no, abstain or veto, or give these weights that add up to 10,000.',
  );
  return { type: 'castBallot', weights: { ...none, ...given } };
}

/** @type {(proposal: any, ranks: number[]) => object} */
export function rankedBallot(proposal, ranks) {
  ensure(isRanked(proposal), `Proposal ${proposal.id} has no options. Use vote.`);
  ensure(Array.isArray(ranks), 'ranks must be an array.');
  const problem = rankingProblem(ranks, proposal.options.length);
  ensure(!problem, `${problem}`);
  return { type: 'castRanking', ranks: compacted(ranks) };
}

/** @type {(verifier: Verifier, proposal: any, ticks: readonly SDK.Tick[]) => object} */
export function approvalBallot(verifier, proposal, ticks) {
  const { id, election, tally, status } = proposal;
  ensure(
    !election || status !== 'voting' || tally.approval,
    `Election ${id} opened before protocol version 7, so it takes cumulative ballots. Use elect.`,
  );
  // A profile name never selects a candidate, because any rival can copy it.
  const names = election
    ? [...election.candidates].map(({ account }) => account)
    : approvalLabels(proposal);
  ensure(names, `Proposal ${id} is not an election, a funding round or an approval poll.`);
  ensure(
    Array.isArray(ticks) && ticks.length > 0,
    'Pass an array with at least one option. To reject them all, use vote.',
  );
  const approved = Array.from(ticks, (tick, position) => {
    const isIndex = typeof tick === 'number';
    const index = isIndex ? tick : names.indexOf(election ? verifier.address(tick) : tick);
    ensure(
      Object.hasOwn(names, index),
      `ticks[${position}] is none of the ${names.length} options of proposal ${id}. ` +
        `Pass an index from 0, or ${election ? 'a candidate’s address' : 'an exact label'}.`,
    );
    return index;
  });
  ensure(new Set(approved).size === approved.length, 'Choose each option only once.');
  approved.sort((one, other) => one - other);
  return { type: 'castApproval', candidatesHash: election?.candidatesHash ?? null, approved };
}

/** @type {(verifier: Verifier, proposal: any, choice: SDK.Allocation) => object} */
export function electionBallot(verifier, proposal, choice) {
  if (proposal.election && proposal.tally.approval) {
    if (Array.isArray(choice)) return approvalBallot(verifier, proposal, choice);
    // A tick carries the whole power, which a weight of 0 cannot have meant.
    const weights = Object.values(choice ?? {});
    ensure(
      weights.every((weight) => weight > 0),
      'Weights must be positive. Omit the candidates that you do not accept.',
    );
    return approvalBallot(verifier, proposal, Object.keys(choice ?? {}));
  }
  const shares = Array.isArray(choice)
    ? sharesFrom(choice.map((each) => [verifier.address(each), 1]))
    : Object.entries(choice ?? {}).map(([each, weight]) => ({
        candidate: verifier.address(each),
        weight,
      }));
  const problem = allocationProblem(proposal, shares);
  ensure(!problem, `${problem}`);
  return { type: 'castAllocation', candidatesHash: proposal.election.candidatesHash, shares };
}

/** @type {(verifier: Verifier, id: SDK.Integer, contentHash?: string) => Promise<any>} */
export async function reviewedProposal(verifier, id, contentHash) {
  const proposal = await derivedProposal(verifier, id);
  ensure(
    contentHash === undefined || contentHash === proposal.contentHash,
    `Proposal ${id} has another content hash. Review it again.`,
    'proposal.changed',
  );
  return proposal;
}

/**
 * The deposit that a dry run requires. The node can only choose among the tracks' proven deposits.
 * @type {(account: Account, action: object, options: SDK.BuildOptions) => Promise<bigint>}
 */
async function requiredDeposit(account, action, options) {
  /** @param {string} deposit */
  const trial = (deposit) => build(account, [{ ...action, deposit }], options);
  const { simulation } = await trial('1').catch((error) => {
    if (error.code !== 'gov.deposit_too_low') throw error;
    return trial(error.facts.minimum.value);
  });
  const required = BigInt(Object(simulation).proposals[0].deposit.required);
  const parameters = await account.verifier.refresh();
  const base = BigInt(parameters.get(DEPOSIT_BASE_ID));
  ensure(
    [...parameters].some(
      ([id, factor]) => id >= FIRST_TRACK_ID && id % 16 === 0 && base * BigInt(factor) === required,
    ),
    `No track requires the deposit of ${required} base units that the node reports. Pass deposit.`,
    'node.bad_response',
  );
  return required;
}

/**
 * @type {(account: Account, draft: SDK.ProposalDraft, options: SDK.BuildOptions) => Promise<any>}
 */
export async function proposalAction(account, draft, buildOptions) {
  checkOptions(draft, ['title', 'body', 'actions', 'conditions', 'options', 'discuss', 'deposit']);
  const { title, body = '', actions = [], conditions = [], options = [], deposit } = draft;
  ensure(typeof title === 'string', 'title is missing.');
  ensure(Array.isArray(options), 'options must be an array.');
  const discuss = unsigned('discuss', draft.discuss ?? 0);
  const content = { title, body, actions, conditions };
  // Only the plain form exists before protocol version 3.
  const action =
    options.length > 0 || discuss > 0n
      ? { type: 'propose', ...content, documents: [], options, discuss }
      : { type: 'submitProposal', ...content };
  return { ...action, deposit: deposit ?? (await requiredDeposit(account, action, buildOptions)) };
}
