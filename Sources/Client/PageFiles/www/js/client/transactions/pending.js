// Finds what awaits an account: claims, milestones, and key changes of the accounts that it guards.

import { rightsOf } from '../accounts/authority.js';
import { candidateRefund } from '../governance/governance.js';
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

/** @typedef {{text: string, path: string, amount?: string, asset?: number}} Claim */

/** @type {(proposals: Record<string, any>[], address: string) => Claim[]} */
export const candidateClaims = (proposals, address) =>
  proposals
    .map((each) => ({
      text: `Candidate deposit in election ${each.id}`,
      path: `do/claim-deposit?id=${each.id}`,
      amount: `${candidateRefund(each, address)}`,
    }))
    .filter(({ amount }) => amount !== '0');

/**
 * Vested stream payments, and refundable deposits for the proposals in the recent history.
 * @param {string} address
 * @param {History} recent
 * @param {Promise<Stream[]>} streams the account's
 * @returns {Promise<Claim[]>}
 */
export async function claimsOf(address, recent, streams) {
  const events = (await recent)
    .flatMap((item) => item.events)
    .filter(({ account, proposer, candidate }) => (account ?? proposer ?? candidate) === address);
  /** @param {string[]} types */
  const proposals = (...types) =>
    new Set(events.filter(({ type }) => types.includes(type)).map(({ proposal }) => proposal));
  const claimed = proposals('depositClaimed');
  const payable = (await streams).filter(({ claimable }) => claimable !== '0');
  await loadLabels(payable.map(({ id }) => id));
  /** @type {Claim[]} */
  const claims = payable.map((each) => ({
    text: labelOf(each.id)?.name ?? `Stream ${each.id}`,
    path: `do/claim-stream?id=${each.id}`,
    amount: each.claimable,
    asset: each.asset,
  }));
  for (const id of proposals('deposited', 'proposalSubmitted')) {
    if (claimed.has(id)) continue;
    const { deposit } = await get(`gov/proposals/${id}`);
    if (['held', 'none'].includes(deposit.refund)) continue;
    if ((await list(`gov/proposals/${id}/deposits`)).some(({ account }) => account === address)) {
      claims.push({ text: `Proposal ${id}`, path: `do/claim-deposit?id=${id}` });
    }
  }
  for (const id of proposals('nominated'))
    claims.push(...candidateClaims([await get(`gov/proposals/${id}`)], address));
  return claims;
}
