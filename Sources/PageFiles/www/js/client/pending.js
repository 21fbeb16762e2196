// Finds what awaits an account: claims, and key changes of the accounts that it guards.

import { rightsOf } from './authority.js';
import { get, list } from './node.js';
import { accounts, isMine } from './session.js';

/** @typedef {Promise<{events: Record<string, any>[]}[]>} History */

/**
 * This browser's other accounts, and guarded accounts with a recent key change or recovery.
 * @param {string} id
 * @param {History} recent
 */
export async function watched(id, recent) {
  const wards = (await recent)
    .flatMap(({ events }) => events)
    .filter(({ type }) => /^(recovery|authorityP)/.test(type))
    .map(({ account }) => account);
  const all = new Set([...accounts.map(({ address }) => address), ...wards]);
  return Promise.all(
    [...all]
      .filter((each) => each !== id)
      .slice(0, 12)
      .map(async (each) => Object.assign(await rightsOf(each), { isWard: !isMine(each) })),
  );
}

/** @typedef {{text: string, path: string, amount?: string, asset?: number}} Claim */

/**
 * Vested stream payments, and refundable deposits for the proposals in the recent history.
 * @param {string} address
 * @param {History} recent
 * @returns {Promise<Claim[]>}
 */
export async function claimsOf(address, recent) {
  const events = (await recent)
    .flatMap((item) => item.events)
    .filter(({ account, proposer }) => (account ?? proposer) === address);
  /** @param {string[]} types */
  const proposals = (...types) =>
    new Set(events.filter(({ type }) => types.includes(type)).map(({ proposal }) => proposal));
  const claimed = proposals('depositClaimed');
  const streams = await list('streams', { recipient: address });
  /** @type {Claim[]} */
  const claims = streams
    .filter(({ claimable }) => claimable !== '0')
    .map((each) => ({
      text: `Stream ${each.id}`,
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
  return claims;
}
