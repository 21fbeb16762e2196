// Reads account statements, and checks that they add up. No proof covers them.

import { limitPages } from '../../client/index.js';
import { get, pageProblem } from '../node.js';

/** @typedef {Record<string, any>} Fields */

/** @typedef {{height: number, balance: string, stake: string}} Position */
/** @typedef {{sinceMs?: number, untilMs?: number}} Period `untilMs` is exclusive */
/** @typedef {{fromHeight: number, toHeight: number, untilMs: number}} Gap */
/**
 * @typedef {Position & {time: string, timeMs: number, tx: string | null, kind: string,
 *   counterparty: string | null, amount: string, stakeChange: string, memo: string,
 *   proposal: number | null, account?: string, category?: string}} Entry
 */

export const DAY_MS = 86_400_000;
/** In place of an address: the treasury with all budgets, grants and streams that it funded. */
export const CONSOLIDATED = 'consolidated';
const PAGE_SIZE = 100;

/** @param {number} timeMs */
export const utcDay = (timeMs) => new Date(timeMs).toISOString().slice(0, 10);

/** @param {string} day */
function startOf(day) {
  const timeMs = Date.parse(day);
  if (timeMs >= 0 && utcDay(timeMs) === day) return timeMs;
  throw pageProblem('date', 'The date is invalid.', 'Use a date from 1970 on, like 2027-01-31.');
}

/**
 * Both days are inclusive and in UTC, as in the CLI.
 * @type {(since?: string | null, until?: string | null) => Period}
 */
export function periodOf(since, until) {
  const sinceMs = since ? startOf(since) : undefined;
  const untilMs = until ? startOf(until) + DAY_MS : undefined;
  if (since && until && since > until) {
    throw pageProblem('date', 'The period ends before it starts.', 'Choose a later end date.');
  }
  return { sinceMs, untilMs };
}

/** @type {(address: string, query: object) => Promise<Fields>} */
function getPage(address, query) {
  const owner = address === CONSOLIDATED ? 'treasury' : `accounts/${address}`;
  return get(`${owner}/statement`, query);
}

/** @type {(before: Position | null, after: Fields | null) => void} */
function reconcile(before, after) {
  const isBalanced =
    before &&
    after &&
    BigInt(before.balance) + BigInt(after.amount ?? 0) === BigInt(after.balance) &&
    BigInt(before.stake) + BigInt(after.stakeChange ?? 0) === BigInt(after.stake);
  if (isBalanced) return;
  throw pageProblem(
    'unbalanced',
    `This node’s statement does not add up at block ${(after ?? before)?.height}.`,
    'Use another node, and tell this node’s operator.',
  );
}

/** One asset's statement, read page by page, oldest entry first. */
export class Statement {
  /** @type {number[]} the native token, then the other assets that the account has held */
  assets = [];
  /** @type {Position | null} null if the node has nothing of the period */
  opening = null;
  /** @type {Position | null} */
  closing = null;
  /** @type {Gap[]} */
  missing = [];
  /** @type {Entry[]} */
  items = [];
  /** Whether all entries are read, and lead from the opening to the closing position. */
  isComplete = false;
  /** @type {string | undefined} */
  #cursor;
  #pageCount = 0;

  /**
   * @param {string} address
   * @param {number} asset
   * @param {Period} period
   */
  constructor(address, asset, period) {
    this.address = address;
    this.asset = asset;
    this.period = period;
  }

  /**
   * Continues where the last call stopped or failed. Calls must not overlap.
   * @param {number} pagesMax
   * @param {() => boolean} [isWanted] false stops the reading
   */
  async read(pagesMax, isWanted = () => true) {
    for (let count = 0; count < pagesMax && !this.isComplete && isWanted(); count += 1) {
      limitPages(this.#pageCount);
      const query = { ...this.period, asset: this.asset, limit: PAGE_SIZE, cursor: this.#cursor };
      this.#append(await getPage(this.address, query));
    }
    return this;
  }

  /** @param {Fields} page */
  #append({ assets, opening, closing, missing, items, next }) {
    if (!this.#cursor) {
      Object.assign(this, { assets: [...new Set([0, ...assets])], opening, closing });
    }
    let position = this.items.at(-1) ?? this.opening;
    for (const entry of items) {
      reconcile(position, entry);
      position = entry;
    }
    if (!next && (position || this.closing)) reconcile(position, this.closing);
    for (const gap of missing) {
      if (this.missing.every((each) => each.fromHeight !== gap.fromHeight)) this.missing.push(gap);
    }
    this.items.push(...items);
    this.#cursor = next;
    this.#pageCount += 1;
    this.isComplete = !next;
  }
}

/**
 * `spending` includes `spending.stream.1`, and an empty name includes everything.
 * @type {(name: string | null) => (entry: {category?: string}) => boolean}
 */
export const isInCategory = (name) => (entry) =>
  !name || `${entry.category}.`.startsWith(`${name}.`);

/** @param {Gap} gap */
export const gapText = ({ fromHeight, toHeight }) =>
  `This node lacks blocks ${fromHeight} to ${toHeight}.`;

/**
 * The rewards that accrued to stake on each UTC day, newest first. A claim only moves them.
 * @param {Entry[]} entries
 * @returns {[day: string, amount: bigint][]}
 */
export function dailyRewards(entries) {
  const days = new Map();
  for (const { kind, amount, stakeChange, timeMs } of entries) {
    if (kind !== 'reward' || BigInt(amount)) continue;
    const day = utcDay(timeMs);
    days.set(day, (days.get(day) ?? 0n) + BigInt(stakeChange));
  }
  return [...days].reverse();
}

/**
 * What each kind of entry added to and took from the balance and stake together, per UTC year.
 * Staking, unbonding and claiming only move tokens between the two, so they have no line.
 * @param {Entry[]} entries
 * @returns {[year: string, kinds: Map<string, {gained: bigint, lost: bigint}>][]} newest first
 */
export function yearlyTotals(entries) {
  const years = new Map();
  for (const { kind, amount, stakeChange, timeMs } of entries) {
    const change = BigInt(amount) + BigInt(stakeChange);
    if (!change) continue;
    const year = utcDay(timeMs).slice(0, 4);
    const kinds = years.get(year) ?? new Map();
    const sums = kinds.get(kind) ?? { gained: 0n, lost: 0n };
    sums[change > 0n ? 'gained' : 'lost'] += change;
    years.set(year, kinds.set(kind, sums));
  }
  return [...years].reverse();
}
