// The committees whose work belongs on a member's to-do list. Unverified.

import { get, list, pageProblem } from '../node.js';
import { milestonesOf } from '../treasury/streams.js';
import { isMine, learnCommittees, me, memberships, personalAddress } from '../session.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {(name: string, ask: () => Promise<any>) => Promise<any>} Recall */

const streamParties = async () =>
  (await list('streams')).flatMap(({ recipient, managed }) => [recipient, managed?.manager]);

/** The actions of a ranked vote include those of the options that lost. */
const spendRecipients = async () =>
  (await list('gov/proposals', { status: 'executed' }, 100))
    .flatMap(({ options, actions }) => (options?.length ? [] : actions))
    .flatMap(({ type, payments }) => (type === 'spend' ? payments : []))
    .map(({ recipient }) => recipient);

/**
 * Anyone can list an account as a member. A membership therefore counts only once the member has
 * acted in it, or a vote has seated or funded the committee.
 * @param {Recall} recall
 */
export async function trustedMemberships(recall) {
  await learnCommittees();
  const own = memberships.filter(({ member, termEnded }) => isMine(member) && !termEnded);
  /** @type {string[]} */
  const funded = [];
  /** @param {Fields} membership */
  const isTrusted = ({ id, isActive, elected, address }) =>
    isActive || elected || id === me?.id || funded.includes(address);
  if (!own.every(isTrusted)) funded.push(...(await recall('streamParties', streamParties)));
  if (own.some((each) => !isTrusted(each) && each.queue.length))
    funded.push(...(await recall('spendRecipients', spendRecipients)));
  return own.filter(isTrusted);
}

/**
 * The account that a link acts for. Anybody can write a link, so it can name only a committee that
 * Home trusts, and whose member is the active account.
 * @param {string | null} [as] the link's parameter
 * @param {Recall} [recall]
 * @returns {Promise<string | undefined>}
 */
export async function actorFor(as, recall = (_, ask) => ask()) {
  if (!as || !me) return me?.address;
  const trusted = await trustedMemberships(recall);
  if (trusted.some(({ address, member }) => address === as && member === personalAddress()))
    return as;
  throw pageProblem(
    'committee',
    'This link is for a committee that your active account has not joined.',
    'Switch to a member’s account, or select the committee under Committees first.',
  );
}

/** @param {string} committee */
const openMotions = (committee) => list(`committees/${committee}/motions`, { status: 'open' }, 100);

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
