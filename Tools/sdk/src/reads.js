// Verified reads. The light client derives each result from the proven records.

import {
  apiForm,
  check,
  checkAccount,
  checkProposal,
  committees,
  countElection,
  recordsOversight,
  votingPower,
} from './client/index.js';
import { checkOptions, ensure, unsigned } from './errors.js';
import { PROVEN, withUnverified } from './proven.js';

/** @import * as SDK from './types.js' */
/** @import {Verifier} from './verifier.js' */

/** Far more than elected committees can queue, so that decoys cannot hide a motion. */
const WAITING_MOTIONS_MAX = 100_000;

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

/** @type {(verifier: Verifier, id: number, voter: string) => Promise<{power: string}>} */
export const readWeight = (verifier, id, voter) =>
  verifier.read(`gov/proposals/${id}/votes/${voter}`, { voter }, (response, state) =>
    votingPower.weight(id, voter, response, state),
  );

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
  // Before the vote, the rules are unverified and cannot affect the count.
  const rules = proposal.totalPower ? proposal.rules : { minYes: { numerator: 0, denominator: 1 } };
  const count = isReceipt ? null : countElection({ ...proposal, rules });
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
 * The list has no proof, so it only names the motions to read.
 * @type {(verifier: Verifier) => Promise<SDK.WaitingMotion[]>}
 */
export async function readWaitingMotions(verifier) {
  const { node } = verifier.client;
  const request = node.list('motions', {}, WAITING_MOTIONS_MAX).catch(async (problem) => {
    // Nodes before protocol version 6 lack the route.
    if (problem.status !== 404 || (await hasOversight(verifier))) throw problem;
    return [];
  });
  const motions = new Map();
  for (const { id, totals, payees, unusual } of await verifier.fromThisChain(request)) {
    const motion = await readMotion(verifier, id);
    const unverified = { ...motion.unverified, totals, payees, unusual };
    if (motion.wait) motions.set(motion.id, { ...motion, unverified });
  }
  return [...motions.values()];
}
