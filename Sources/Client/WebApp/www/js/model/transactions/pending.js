// Finds what awaits an account: claims, milestones, and key changes of the accounts that it guards.

import { rightsOf } from '../accounts/authority.js';
import {
  REFUNDS_MAX,
  candidateRefund,
  depositRefund,
  depositedIn,
} from '../governance/governance.js';
import { get, list } from '../node.js';
import { accounts, isMine } from '../session.js';
import { labelOf, loadLabels } from '../text/labels.js';
import { milestonesOf } from '../treasury/streams.js';

/** @typedef {Promise<{events: Record<string, any>[]}[]>} History */

/** @typedef {import('../treasury/streams.js').Stream} Stream */

/** Anyone can name a guardian, so third parties control the length of this list. */
const WARDS_MAX = 12;

/**
 * Other people's guarded accounts with a recent key change or recovery.
 * @param {History} recent the guardian's
 */
export async function wardsOf(recent) {
  const wards = (await recent)
    .flatMap(({ events }) => events)
    .filter(({ type, account }) => /^(recovery|authorityP)/.test(type) && !isMine(account))
    .map(({ account }) => account);
  return Promise.all(
    [...new Set(wards)]
      .slice(0, WARDS_MAX)
      .map(async (each) => Object.assign(await rightsOf(each), { isWard: true })),
  );
}

/**
 * This browser's other accounts, and this account's wards.
 * @param {string} id
 * @param {History} recent
 */
export async function watched(id, recent) {
  const others = accounts.filter(({ address }) => address !== id);
  return (
    await Promise.all([...others.map(({ address }) => rightsOf(address)), wardsOf(recent)])
  ).flat();
}

/**
 * The next milestone of each grant, if this reviewer can approve it now.
 * @param {string} reviewer
 * @param {Stream[]} streams
 */
export const dueMilestones = (reviewer, streams) =>
  streams.flatMap((stream) => {
    if (stream.managed?.manager !== reviewer) return [];
    const next = milestonesOf(stream).find(({ unpaid }) => unpaid > 0n);
    return next && next.unpaid <= BigInt(stream.managed.available) ? [{ ...next, stream }] : [];
  });

/**
 * @typedef {{text: string, path: string, amount: string, asset?: number, stream?: number,
 *   proposals?: number[]}} Claim
 */

/**
 * A single claim for the refunds of all these proposals, if they have any.
 * @type {(address: string, ids: number[]) => Promise<Claim[]>}
 */
async function refundClaims(address, ids) {
  const due = [];
  let total = 0n;
  for (const id of new Set(ids)) {
    const amount = await depositRefund(await get(`gov/proposals/${id}`), address, list);
    if (amount > 0n) due.push(id);
    total += amount;
    if (due.length === REFUNDS_MAX) break;
  }
  const text = due.length > 1 ? `${due.length} deposit refunds` : 'Deposit refund';
  return due.length
    ? [{ text, path: `do/refunds?ids=${due}`, amount: `${total}`, proposals: due }]
    : [];
}

/**
 * Vested stream payments, and refundable deposits for the proposals in the recent history.
 * @param {string} address
 * @param {History} recent
 * @param {Promise<Stream[]>} streams the account's
 * @param {Record<string, any>[]} [newest] proposals; a pruning node has dropped a nomination from
 *   the history by the time its election ends
 * @returns {Promise<Claim[]>}
 */
export async function claimsOf(address, recent, streams, newest = []) {
  const deposited = depositedIn(address, await recent);
  const payable = (await streams).filter(({ claimable }) => claimable !== '0');
  await loadLabels(payable.map(({ id }) => id));
  /** @type {Claim[]} */
  const claims = payable.map((each) => ({
    text: labelOf(each.id)?.name ?? `Stream ${each.id}`,
    path: `do/claim-stream?id=${each.id}`,
    amount: each.claimable,
    asset: each.asset,
    stream: each.id,
  }));
  const refunds = await refundClaims(address, [
    ...deposited,
    ...newest.filter((each) => candidateRefund(each, address)).map(({ id }) => id),
  ]);
  return [...claims, ...refunds];
}
