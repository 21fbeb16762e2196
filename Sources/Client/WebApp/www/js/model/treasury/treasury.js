// The treasury's cash flow, commitments and remaining outflow limits.

import { isRanked, optionsOf } from '../../client/index.js';
import { roundOf, winningBids } from '../governance/governance.js';
import { DAY_MS, utcDay } from './statements.js';
import { fundingOf, totalAmount } from './streams.js';

/** @typedef {Record<string, any>} Fields */

/** @typedef {{dayMs: number, income: string, spending: string, balance: string}} Day */
/** @typedef {{label: string, income: bigint, spending: bigint, balance: bigint}} Bucket */
/** @typedef {{startMs: number, opening: bigint, buckets: Bucket[], interval: string}} CashFlow */

/**
 * Sums movements by day, month or year, so that the bars fit a phone. The result starts no earlier
 * than the node's records, and includes intervals without movements.
 * @param {Day[]} days newest first
 * @param {number} dayCount the length of the period, which ends today
 * @param {number} nowMs
 * @returns {CashFlow | null}
 */
export function cashFlow(days, dayCount, nowMs) {
  const oldest = days.at(-1);
  if (!oldest) return null;
  const endMs = Math.max(days[0].dayMs, nowMs - (nowMs % DAY_MS));
  const startMs = Math.max(oldest.dayMs, endMs - (dayCount - 1) * DAY_MS);
  const span = (endMs - startMs) / DAY_MS;
  const [interval, digits] = span < 62 ? ['day', 10] : span < 1_461 ? ['month', 7] : ['year', 4];
  const opening = BigInt(
    days.find(({ dayMs }) => dayMs < startMs)?.balance ??
      BigInt(oldest.balance) - BigInt(oldest.income) + BigInt(oldest.spending),
  );
  const byTime = new Map(days.map((day) => [day.dayMs, day]));
  const buckets = [];
  let bucket = { label: '', income: 0n, spending: 0n, balance: opening };
  for (let timeMs = startMs; timeMs <= endMs; timeMs += DAY_MS) {
    const label = utcDay(timeMs).slice(0, digits);
    if (label !== bucket.label) {
      bucket = { label, income: 0n, spending: 0n, balance: bucket.balance };
      buckets.push(bucket);
    }
    const day = byTime.get(timeMs);
    if (!day) continue;
    bucket.income += BigInt(day.income);
    bucket.spending += BigInt(day.spending);
    bucket.balance = BigInt(day.balance);
  }
  return { startMs, opening, buckets, interval };
}

/** @type {(action: Fields) => Fields[]} */
function actionOutflows(action) {
  const { type, payments = [], depositMax = 0 } = action;
  const funding = fundingOf(action);
  if (funding) return [funding];
  return [
    ...(['spend', 'createContract', 'callContract'].includes(type) ? payments : []),
    { asset: 0, amount: depositMax },
  ];
}

/**
 * The most that a passed proposal takes from the treasury. Only winning options count.
 * @type {(proposal: Fields) => Fields[]}
 */
export function outflowsOf(proposal) {
  if (roundOf(proposal)) return sumByAsset(winningBids(proposal));
  const chosen = isRanked(proposal) ? optionsOf(proposal)[proposal.winner] : proposal;
  return sumByAsset(chosen?.actions.flatMap(actionOutflows) ?? []);
}

/** @param {Fields[]} amounts */
export const sumByAsset = (amounts) =>
  [...new Set(amounts.map(({ asset }) => asset))]
    .map((asset) => ({
      asset,
      amount: totalAmount(amounts.filter((each) => each.asset === asset)),
    }))
    .filter(({ amount }) => amount > 0n);

/**
 * Small and medium spends must also fit the limit that they share with large spends.
 * @param {{track: string, limit: string, used: string}[]} limits
 * @param {string} track
 */
export function remainingLimit(limits, track) {
  const rest = limits
    .filter((each) => each.track === track || (track === 'spend-M' && each.track === 'spend-L'))
    .map(({ limit, used }) => BigInt(limit) - BigInt(used))
    .reduce((least, each) => (each < least ? each : least));
  return rest > 0n ? rest : 0n;
}
