// Lists and searches proposals. The node filters by status, and the client by text.

import {
  UNLISTED_MOTION,
  answersWait,
  checkProposal,
  checkProposals,
  checkVotes,
  committees,
  hasOversight,
  numbered,
  ofStatus,
  outlineOf,
  votingPower,
} from '../../client/index.js';
import { isProven, motionOf, proven, verdictOf, verified } from '../light/seal.js';
import { get, list, pageProblem } from '../node.js';
import { canVerify, chain, me, nameOf } from '../session.js';
import { labelOf, loadLabels } from '../text/labels.js';
import { ballot } from './tally.js';

/** @import {Read} from '../../client/index.js' */
/** @typedef {Record<string, any>} Proposal */
/** @typedef {{items: Proposal[], next?: string | null}} Page */
/** @typedef {{status?: string | null, cursor?: string | null, limit?: number}} Query */

const PAGE_SIZE = 20;
/** Keeps one search within the node's rate limit. Its cursor continues from there. */
const SCANS_MAX = 20;
const SCAN_SIZE = 100;

/** @type {(query: Query) => Promise<Page>} */
export function listProposals(query) {
  const voter = me?.address;
  /** @type {Read} */
  const read = voter ? (...input) => votingPower.proposals(voter, ...input) : checkProposals;
  const page = { limit: PAGE_SIZE, ...query };
  return proven('gov/proposals', { ...page, voter }, ofStatus(page, read));
}

/**
 * An account's power on a proposal, and how it was used.
 * @type {(id: string | number, voter: string, options?: {awaitsVerdict?: boolean}) => Promise<any>}
 */
export function provenWeight(id, voter, options) {
  /** @type {Read} */
  const read = (response, state) => votingPower.weight(id, voter, response, state);
  return proven(`gov/proposals/${id}/votes/${voter}`, {}, read, options);
}

/** @type {(id: string | number) => Promise<Proposal>} */
export async function provenProposal(id) {
  const read = numbered('proposal', id, checkProposal);
  const proposal = await proven(`gov/proposals/${id}`, {}, read);
  // Callers load ballots and comments by this ID before the verdict is in.
  return proposal.id === Number(id) ? proposal : verified(proposal);
}

/**
 * A pruned proposal's ballots come from the node's archive, which has no proofs.
 * @type {(proposal: Proposal, limit: number) => Promise<Record<string, any>[]>}
 */
export const listBallots = ({ id, isReceipt }, limit) =>
  list(`gov/proposals/${id}/votes`, {}, limit, (path, query) =>
    isReceipt ? get(path, query) : proven(path, query, checkVotes(id)),
  );

/** @param {string} text */
const withoutAccents = (text) => text.normalize('NFKD').replace(/[\u0300-\u036f]/g, '');

/** @type {(proposal: Proposal, words: string[]) => boolean} */
function matches({ id, title, proposer }, words) {
  const text = withoutAccents(
    [title, nameOf(proposer), labelOf(proposer)?.name].join(' '),
  ).toLowerCase();
  return words.every((word) => text.includes(word) || [`${id}`, `#${id}`, proposer].includes(word));
}

/**
 * Scans without proofs, which contain every description, and then verifies only the matches.
 * @param {string} text words that must all occur in the title, number or proposer
 * @param {Query} query
 * @returns {Promise<Page>}
 */
export async function searchProposals(text, { status, cursor }) {
  const words = withoutAccents(text).toLowerCase().match(/\S+/g);
  if (!words) return listProposals({ status, cursor });
  const ids = [];
  let next = cursor;
  for (let scans = 0; scans < SCANS_MAX && ids.length <= PAGE_SIZE; scans += 1) {
    /** @type {Page} */
    const page = await get('gov/proposals', { status, cursor: next, limit: SCAN_SIZE });
    await loadLabels(page.items.map(({ proposer }) => proposer));
    ids.push(...page.items.filter((each) => matches(each, words)).map(({ id }) => id));
    next = page.next;
    if (!next) break;
  }
  // The cursor is an exclusive proposal number. Only the list route includes the user's vote.
  const pages = await Promise.all(
    ids.slice(0, PAGE_SIZE).map((id) => listProposals({ cursor: `${id + 1}`, limit: 1 })),
  );
  return {
    items: pages.flatMap(({ items }) => items),
    next: ids.length > PAGE_SIZE ? `${ids[PAGE_SIZE - 1]}` : next,
  };
}

// MARK: Waiting motions

/** @typedef {Record<string, any>} Fields */
/** @typedef {{motions: Fields[], isComplete: boolean}} Waiting oldest first */

/** Far more than elected committees can queue, so that decoys cannot hide a motion. */
const MOTIONS_MAX = 100_000;

/** @type {Map<number, Fields>} verified. A motion's content never changes, so it loads once. */
const outlines = new Map();

const unverifiedMotions = () =>
  pageProblem('unverified', 'Cannot verify the waiting motions.', 'Reload, or use another node.');

/** @param {number} id */
async function provenOutline(id) {
  if (!outlines.has(id)) {
    const motion = await motionOf(id);
    if (!isProven(motion) || !motion.actions) throw unverifiedMotions();
    outlines.set(id, { title: motion.title, ...outlineOf(motion.actions) });
  }
  return outlines.get(id);
}

/** Each elected committee's record names all of its waiting motions. */
async function provenWaits() {
  /** @type {Fields[]} */
  const pages = [];
  await list('committees', { elected: 1 }, MOTIONS_MAX, async (path, query) => {
    /** @type {Read} */
    const read = (...input) => committees.checkElected(query, ...input);
    const page = await proven(path, query, read, { awaitsVerdict: true });
    if (!isProven(page)) throw unverifiedMotions();
    pages.push(page);
    return page;
  });
  return {
    waits: pages.flatMap(({ waits }) => waits).sort((one, other) => one.id - other.id),
    isComplete: pages.every((page) => page.isComplete && verdictOf(page) === 'passed'),
  };
}

/**
 * Waiting motions, with their totals and payees. Only `unusual` is the node's advice.
 * @type {(isWanted: (motion: any) => boolean) => Promise<Waiting>} it sees `committee` and `wait`
 * @throws if the node withholds one
 */
export async function loadWaiting(isWanted) {
  if (!hasOversight(chain)) return { motions: [], isComplete: false };
  const listReported = () => list('motions', {}, MOTIONS_MAX);
  if (!canVerify())
    return { motions: (await listReported()).filter(isWanted).reverse(), isComplete: false };
  const { waits, isComplete } = await provenWaits();
  const wanted = waits.filter(isWanted);
  if (!wanted.length) return { motions: [], isComplete };
  const [reported, ...contents] = await Promise.all([
    // A node must not be able to hide motions by failing its advice.
    listReported().catch(() => []),
    ...wanted.map(({ id }) => provenOutline(id)),
  ]);
  const advice = new Map(reported.map(({ id, unusual }) => [id, unusual]));
  const motions = wanted.map((each, index) => ({
    ...each,
    ...contents[index],
    unusual: advice.get(each.id) ?? [UNLISTED_MOTION],
  }));
  return { motions, isComplete };
}

/**
 * The motions that an unfinished suspension holds, or would void.
 * @type {(proposal: Fields) => Promise<Waiting | null | undefined>} null if they cannot be verified
 */
export async function loadSuspended({ status, suspension }) {
  if (!suspension || !['voting', 'queued'].includes(status)) return undefined;
  return loadWaiting(({ committee }) => committee === suspension.committee).catch(() => null);
}

/** @param {number} id a proposal */
export async function hasVotedYes(id) {
  const weight = me && (await provenWeight(id, me.address).catch(() => null));
  return weight?.ballot?.weights.yes === ballot('yes').yes;
}

/**
 * The suspension in which the account has objected to a motion. A ballot on an older one does not
 * count, because a motion that was approved again needs a new objection.
 * @type {(wait: any, isBacked?: typeof hasVotedYes) => Promise<number | undefined>}
 */
export async function objectionTo(wait, isBacked = hasVotedYes) {
  const ids = [...wait.suspensions].filter((id) => answersWait(wait, id));
  const backed = await Promise.all(ids.map(isBacked));
  return ids.find((_, index) => backed[index]);
}

/**
 * Adds `objection` to waiting motions, with one request for each suspension.
 * @type {(waiting: Waiting) => Promise<Waiting>}
 */
export async function withObjections({ motions, isComplete }) {
  const ballots = new Map();
  /** @param {number} id */
  const isBacked = (id) => ballots.get(id) ?? ballots.set(id, hasVotedYes(id)).get(id);
  /** @param {Fields} each */
  const marked = async (each) => ({ ...each, objection: await objectionTo(each.wait, isBacked) });
  return { motions: await Promise.all(motions.map(marked)), isComplete };
}

/**
 * The node's warnings about a waiting motion, which only the list reports. No proof covers them.
 * @type {(motion: Record<string, any>) => Promise<string[]>}
 */
export async function loadUnusual({ id }) {
  // The cursor is an exclusive motion number.
  const page = await get('motions', { cursor: `${id + 1}`, limit: 1 }).catch(() => null);
  return page?.items[0]?.id === id ? page.items[0].unusual : [];
}
