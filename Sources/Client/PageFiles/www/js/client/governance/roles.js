// The committees whose work belongs on a member's to-do list. Unverified.

import { get, list } from '../node.js';
import { isMine, learnCommittees, me, memberships } from '../session.js';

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
 * Drops the milestones that an open motion already pays, so that members do not open another.
 * @type {(committee: string, milestones: Fields[]) => Promise<Fields[]>}
 */
export async function awaitingMotion(committee, milestones) {
  if (!milestones.length) return [];
  const open = await openMotions(committee);
  const payments = (await Promise.all(open.map(({ id }) => get(`motions/${id}`))))
    .flatMap(({ actions }) => actions ?? [])
    .filter(({ type }) => type === 'payFromStream');
  return milestones.filter(
    ({ stream: { id, claimed } }) =>
      !payments.some(({ stream, paidBefore }) => stream === id && paidBefore === claimed),
  );
}
