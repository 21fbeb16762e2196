// The open motions and proposals that concern a member's committees. Unverified.

import { get, list } from '../node.js';
import { milestonesOf } from '../treasury/streams.js';

/** @typedef {Record<string, any>} Fields */

/** @param {string} committee */
const openMotions = (committee) => list(`committees/${committee}/motions`, { status: 'open' }, 100);

/** @returns {Promise<Fields[]>} the proposals that may still execute and have their deposit */
export async function undecidedProposals() {
  const statuses = ['draft', 'deposit', 'voting', 'queued'];
  const lists = await Promise.all(statuses.map((status) => list('gov/proposals', { status }, 100)));
  return lists
    .flat()
    .filter(({ status, deposit }) => status !== 'deposit' || deposit.missing === '0');
}

/** @type {(member: string, trusted: Fields[]) => Promise<Fields[]>} */
export async function motionsFor(member, trusted) {
  // The account's route covers only active memberships.
  const others = trusted.filter((each) => each.member === member && !each.isActive);
  const lists = await Promise.all([
    list(`accounts/${member}/motions`, {}, 100),
    ...others.map(({ address }) => openMotions(address)),
  ]);
  return [...new Map(lists.flat().map((each) => [each.id, each])).values()];
}

/**
 * The oldest other motion of a committee whose wait is over, so that members can execute one after
 * another.
 * @param {Fields} motion
 * @returns {Promise<Fields | undefined>}
 */
export const nextDueMotion = async ({ id, committee }) =>
  (await openMotions(committee)).findLast((each) => each.due && each.id !== id);

/**
 * The query for a motion's dry run, which would otherwise fail during a wait or a hold.
 * @param {{due?: boolean}} motion
 */
export const afterWait = ({ due }) => (due == null ? {} : { afterWait: 1 });

/**
 * Whether a motion has enough approvals, but needs one again to start its wait.
 * @param {Fields} motion
 */
export const needsWait = ({ approvals, threshold, delay, wait }) =>
  Boolean(delay) && !wait && approvals.length >= threshold;

/**
 * What a committee is already deciding, so that its members do not open a second motion for it.
 * @param {string} committee
 * @returns {Promise<Fields[]>} the actions of its open motions, each with `motion` and `committee`
 */
export async function pendingActions(committee) {
  const motions = await Promise.all(
    (await openMotions(committee)).map(({ id }) => get(`motions/${id}`)),
  );
  // Members may have to reject a motion for whatever else it does. One task claims many refunds.
  /** @param {Fields[]} actions */
  const isOneTask = (actions) =>
    actions.length === 1 || actions.every(({ type }) => type === 'claimDeposit');
  return motions
    .filter(({ actions }) => actions && isOneTask(actions))
    .flatMap(({ id, actions }) =>
      [...actions].map((action) => ({ ...action, motion: id, committee })),
    );
}

/** @type {(pending: Fields[], wanted: Fields) => Fields | undefined} */
export const findPending = (pending, wanted) =>
  pending.find((action) => Object.keys(wanted).every((key) => action[key] === wanted[key]));

/**
 * The reviewer's pending approval of a grant's next milestone, in full.
 * @type {(pending: Fields[], grant: import('../treasury/streams.js').Stream) => Fields | undefined}
 */
export function pendingMilestone(pending, grant) {
  const next = milestonesOf(grant).find(({ unpaid }) => unpaid > 0n);
  return findPending(pending, {
    committee: grant.managed?.manager,
    type: 'payFromStream',
    stream: grant.id,
    to: grant.recipient,
    asset: grant.asset,
    amount: String(next?.unpaid),
    paidBefore: grant.claimed,
  });
}
