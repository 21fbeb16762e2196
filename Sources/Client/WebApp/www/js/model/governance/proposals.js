// Lists and searches proposals. The node filters by status, and the client by text.

import {
  checkProposal,
  checkProposals,
  checkVotes,
  numbered,
  votingPower,
} from '../../client/index.js';
import { proven, verified } from '../light/seal.js';
import { get, list } from '../node.js';
import { me, nameOf } from '../session.js';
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
  return proven('gov/proposals', { limit: PAGE_SIZE, voter, ...query }, read);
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

// MARK: Objections to waiting motions

/**
 * Whether the account has voted Yes on a motion's own suspension. A ballot on an older one does not
 * count, because a motion that was approved again needs a new objection.
 * @param {number | null} suspension of the motion's wait
 */
export async function hasObjected(suspension) {
  if (!me || suspension == null) return false;
  const weight = await provenWeight(suspension, me.address).catch(() => null);
  return weight?.ballot?.weights.yes === ballot('yes').yes;
}

/**
 * Adds `isObjected` to waiting motions, with one request for each suspension.
 * @param {Record<string, any>[]} motions
 */
export async function withObjections(motions) {
  const suspensions = [...new Set(motions.map(({ wait }) => wait.suspension))];
  const objections = await Promise.all(suspensions.map(hasObjected));
  return motions.map((each) => ({
    ...each,
    isObjected: objections[suspensions.indexOf(each.wait.suspension)],
  }));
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
