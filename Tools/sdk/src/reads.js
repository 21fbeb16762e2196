// Verified reads. The light client derives each result from the proven records.

import {
  UNLISTED_MOTION,
  apiForm,
  check,
  checkAccount,
  checkProposal,
  checkProposals,
  committees,
  countElection,
  ofStatus,
  outlineOf,
  recordsOversight,
  votingPower,
} from './client/index.js';
import { checkOptions, ensure, unsigned } from './errors.js';
import { PROVEN, withUnverified } from './proven.js';

/** @import * as SDK from './types.js' */
/** @import {Verifier} from './verifier.js' */

/** Far more than a chain can have, so that decoys cannot hide a proposal or a motion. */
const ITEMS_MAX = 100_000;
/** Stays within a node's rate limit. */
const CONCURRENT_READS = 8;

/** @param {SDK.ReadOptions} [options] */
function heightQuery(options = {}) {
  checkOptions(options, ['at']);
  return options.at === undefined ? {} : { at: unsigned('at', options.at) };
}

/** @type {(verifier: Verifier, address: string, options?: SDK.ReadOptions) => Promise<any>} */
export async function readAccount(verifier, text, options) {
  const address = verifier.address(text);
  const [path, finish] = [`accounts/${address}`, withUnverified(PROVEN.Account)];
  return verifier.read(path, { address }, checkAccount, heightQuery(options), finish);
}

/**
 * @type {(verifier: Verifier, address: string, options?: SDK.ReadOptions) => Promise<SDK.Stake>}
 */
export async function readStake(verifier, text, options) {
  const address = verifier.address(text);
  const [path, query] = [`accounts/${address}/stake`, { ...heightQuery(options), limit: 100 }];
  const stake = await verifier.read(path, { address }, check.stake, query);
  return {
    bonded: BigInt(stake.bonded),
    unbonding: BigInt(stake.unbonding),
    claimable: BigInt(stake.claimable),
  };
}

/**
 * @type {(verifier: Verifier, id: SDK.Integer, options?: SDK.ReadOptions,
 *   finish?: ReturnType<typeof withUnverified>) => Promise<any>}
 */
export async function derivedProposal(verifier, number, options, finish) {
  const id = String(unsigned('The proposal ID', number));
  return verifier.read(`gov/proposals/${id}`, { id }, checkProposal, heightQuery(options), finish);
}

/** @type {(verifier: Verifier, id: SDK.Integer, options?: SDK.ReadOptions) => Promise<any>} */
export const readProposal = (verifier, id, options) =>
  derivedProposal(verifier, id, options, withUnverified(PROVEN.Proposal));

/** @type {(verifier: Verifier, status: unknown) => Promise<any[]>} */
export async function readProposals(verifier, status) {
  ensure(
    status === 'voting' || status === 'queued',
    'status must be voting or queued. Use list for other proposals.',
  );
  const split = withUnverified(PROVEN.Proposal);
  /** @type {(page: any, response: any) => object} */
  const finish = ({ items, next }, response) => ({
    items: [...items].map((each, index) => split(each, response.items[index])),
    next,
  });
  return verifier.client.node.list('gov/proposals', { status }, ITEMS_MAX, async (path, query) => {
    const read = ofStatus(Object(query), checkProposals);
    const { items, next, verifiedAt } = await verifier.read(path, {}, read, query, finish);
    return { items: [...items].map((each) => ({ ...each, verifiedAt })), next };
  });
}

/** @type {(verifier: Verifier, id: number, voter: string) => Promise<{power: string}>} */
export const readWeight = (verifier, id, voter) =>
  verifier.read(`gov/proposals/${id}/votes/${voter}`, { voter }, (response, state) =>
    votingPower.weight(id, voter, response, state),
  );

/** @type {(proposal: any) => SDK.Election['count']} */
function electionCount(proposal) {
  const { minimumVotes, leaders, winners, tied } = proposal.election;
  if (proposal.tally.approval)
    return { minimum: BigInt(minimumVotes), leaders, winners, tied, mandate: null };
  // Before the vote, the rules are unverified and cannot affect the count.
  const rules = proposal.totalPower ? proposal.rules : { minYes: { numerator: 0, denominator: 1 } };
  return countElection({ ...proposal, rules });
}

/** @type {(verifier: Verifier, id: SDK.Integer, options?: SDK.ReadOptions) => Promise<any>} */
export async function readElection(verifier, id, options) {
  const proposal = await derivedProposal(verifier, id, options);
  const { election, isReceipt, verifiedAt } = proposal;
  ensure(election, `Proposal ${id} is not an election.`);
  const { committee = null, candidatesHash, restructures = null, ratification = null } = election;
  // A receipt proves who was seated, but not their votes.
  const candidates = [...election.candidates].map((each) => ({
    ...each,
    votes: isReceipt ? null : each.votes,
  }));
  const count = isReceipt ? null : electionCount(proposal);
  return { committee, candidates, candidatesHash, restructures, ratification, count, verifiedAt };
}

/** @type {(verifier: Verifier, address: string, options?: SDK.ReadOptions) => Promise<any>} */
export async function readCommittee(verifier, text, options) {
  const address = verifier.address(text);
  return verifier.read(
    `committees/${address}`,
    { address },
    committees.checkCommittee,
    heightQuery(options),
  );
}

/** @type {(verifier: Verifier, id: SDK.Integer, options?: SDK.ReadOptions) => Promise<any>} */
export async function readMotion(verifier, number, options) {
  const id = String(unsigned('The motion ID', number));
  const { duplicates = [], ...motion } = await verifier.read(
    `motions/${id}`,
    { id },
    committees.motionWithActions,
    heightQuery(options),
  );
  return {
    ...motion,
    actions: apiForm(motion.actions, verifier.chain),
    unverified: { duplicates },
  };
}

/**
 * Reads the protocol version from a proof, because a node could claim an older one.
 * @type {(verifier: Verifier) => Promise<boolean>}
 */
async function hasOversight(verifier) {
  const { applies } = await verifier.read('chain', {}, async (_, state) => {
    const applies = await recordsOversight(state);
    return { applies: () => applies };
  });
  return applies;
}

/**
 * Each elected committee's record names all of its waiting motions.
 * @type {(verifier: Verifier) => Promise<number[]>}
 */
async function waitingIDs(verifier) {
  /** @type {(path: string, query: any) => Promise<any>} */
  const readPage = (path, query) =>
    verifier.read(path, {}, (...input) => committees.checkElected(query, ...input), query);
  const elected = await verifier.client.node
    .list('committees', { elected: 1 }, ITEMS_MAX, readPage)
    .catch(async (error) => {
      // Nodes before protocol version 4 lack the route.
      if (error.status !== 404 || (await hasOversight(verifier))) throw error;
      return [];
    });
  return [...new Set(elected.flatMap(({ waiting = [] }) => waiting))];
}

/** @type {(verifier: Verifier) => Promise<SDK.WaitingMotion[]>} */
export async function readWaitingMotions(verifier) {
  const ids = (await waitingIDs(verifier)).sort((one, other) => other - one);
  if (!ids.length) return [];
  // A node must not be able to hide motions by failing its advice.
  const advice = verifier.client.node.list('motions', {}, ITEMS_MAX).catch(() => []);
  const motions = [];
  for (let first = 0; first < ids.length; first += CONCURRENT_READS) {
    const batch = ids.slice(first, first + CONCURRENT_READS);
    motions.push(...(await Promise.all(batch.map((id) => readMotion(verifier, id)))));
  }
  const reported = new Map((await advice).map((each) => [each?.id, each]));
  // A motion may have ended since its committee was read.
  return motions
    .filter(({ wait }) => wait)
    .map((motion) => {
      const {
        totals = [],
        payees = [],
        unusual = [UNLISTED_MOTION],
      } = reported.get(motion.id) ?? {};
      const unverified = { ...motion.unverified, totals, payees, unusual };
      return { ...motion, ...outlineOf(motion.actions), unverified };
    });
}
