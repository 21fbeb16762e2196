// Reads the treasury report, and checks that it adds up. No proof covers it.

import { limitPages } from '../../client/index.js';
import { get, pageProblem } from '../node.js';
import { chain } from '../session.js';
import { Statement, isInCategory, utcDay } from './statements.js';

/** @typedef {Record<string, any>} Fields */

const SIDES = ['income', 'spending', 'unrecorded'];
const BUDGET_CHANGES = ['funding', 'otherReceipts', 'spending', 'returned', 'unrecorded'];
const CHART_MONTHS_MAX = 600;
/** Of one budget's earlier entries, to stay within the node's rate limit. */
const PAGES_MAX = 20;

/** @type {(lines: Fields[], field?: string) => bigint} */
export const total = (lines, field = 'amount') =>
  lines.reduce((sum, line) => sum + BigInt(line[field]), 0n);

/** @type {(line: Fields, fields: string[]) => bigint} */
const change = (line, fields) => fields.reduce((sum, field) => sum + line[field], 0n);

/** @type {(report: Fields, side: string) => Fields[]} */
export const linesOf = ({ categories }, side) => categories.filter(isInCategory(side));

/**
 * Adds up the lines that have the same key on several pages.
 * @type {(pages: Fields[], list: string, key: string, amounts: string[]) => Fields[]}
 */
function merge(pages, list, key, amounts) {
  const merged = new Map();
  for (const line of pages.flatMap((page) => page[list])) {
    const sum = { ...line, ...merged.get(line[key]), lastMs: line.lastMs };
    for (const name of amounts)
      sum[name] = (merged.get(line[key])?.[name] ?? 0n) + BigInt(line[name] ?? 0);
    merged.set(line[key], sum);
  }
  return [...merged.values()];
}

/** @param {Fields} report */
function isBalanced(report) {
  /** @type {Record<string, Fields[]>} */
  const { months, budgets } = report;
  const net = months.reduce((sum, month) => sum + change(month, SIDES), 0n);
  return (
    BigInt(report.opening?.balance ?? 0) + net === BigInt(report.closing?.balance ?? 0) &&
    SIDES.every((side) => total(linesOf(report, side)) === total(months, side)) &&
    budgets.every(
      (line) => BigInt(line.opening) + change(line, BUDGET_CHANGES) === BigInt(line.closing),
    )
  );
}

/**
 * @param {number} asset
 * @param {import('./statements.js').Period} period
 * @param {() => boolean} isWanted false stops the reading
 * @returns {Promise<Fields>} all pages as one
 */
export async function loadReport(asset, period, isWanted) {
  const [pages, cursors] = [/** @type {Fields[]} */ ([]), new Set()];
  let cursor;
  do {
    limitPages(pages.length);
    cursors.add(cursor);
    /** @type {Fields} */
    const page = await get('treasury/report', { ...period, asset, cursor });
    pages.push(page);
    cursor = page.next;
  } while (cursor && !cursors.has(cursor) && isWanted());
  const report = {
    ...pages[0],
    categories: merge(pages, 'categories', 'category', ['amount']),
    months: merge(pages, 'months', 'month', SIDES),
    budgets: merge(pages, 'budgets', 'stream', BUDGET_CHANGES),
  };
  if (!cursor && isBalanced(report)) return report;
  throw pageProblem(
    'unbalanced',
    'This node’s report does not add up.',
    'Use another node, and tell this node’s operator.',
  );
}

/**
 * Receipts stay in a budget or grant until it ends. Any other stream pays them to its recipient.
 * @param {Fields} line
 */
export const hasAllowance = ({ name }) => /^(Budget|Grant) /.test(name);

/** @param {Fields} entry of a stream's statement */
const isReceipt = ({ amount, counterparty }) =>
  BigInt(amount) > 0n && counterparty !== chain.treasury;

/**
 * Adds `carriedReceipts` to each budget: the part of its opening balance that did not come from
 * the treasury. It is null if the node's records do not show it.
 * @type {(report: Fields, asset: number, sinceMs?: number) => Promise<void>}
 */
export async function addCarriedReceipts({ budgets }, asset, sinceMs) {
  /** @param {string} account */
  const receiptsOf = async (account) => {
    const earlier = await new Statement(account, asset, { untilMs: sinceMs }).read(PAGES_MAX);
    if (!earlier.isComplete || earlier.missing.length) return null;
    return total(earlier.items.filter(isReceipt));
  };
  for (const line of budgets.filter(hasAllowance))
    line.carriedReceipts = BigInt(line.opening)
      ? await receiptsOf(line.account).catch(() => null)
      : 0n;
}

/**
 * Separates what a vote allowed a budget to spend from tokens that it merely holds.
 * @param {Fields} line
 * @returns {{allowed: bigint, receipts: bigint}}
 */
export function budgetSources({ opening, funding, otherReceipts, carriedReceipts }) {
  const carried = BigInt(carriedReceipts ?? 0);
  return { allowed: BigInt(opening) + funding - carried, receipts: otherReceipts + carried };
}

/**
 * The first millisecond of the following month.
 * @param {string} month like `2027-01`
 */
export const monthEnd = (month) => Date.UTC(Number(month.slice(0, 4)), Number(month.slice(5)));

/**
 * Includes the quiet months between the report's, so that the time axis is even.
 * @param {Fields} report with at least one month
 * @returns {import('./treasury.js').CashFlow}
 */
export function monthlyFlow(report) {
  const opening = BigInt(report.opening.balance);
  const buckets = [];
  let [balance, startMs] = [opening, Date.parse(report.months[0].month)];
  for (const line of report.months) {
    while (startMs < Date.parse(line.month) && buckets.length < CHART_MONTHS_MAX) {
      const label = utcDay(startMs).slice(0, 7);
      buckets.push({ label, income: 0n, spending: 0n, balance });
      startMs = monthEnd(label);
    }
    balance += change(line, SIDES);
    const spending = -BigInt(line.spending);
    buckets.push({ label: line.month, income: line.income, spending, balance });
    startMs = monthEnd(line.month);
  }
  return { startMs: Date.parse(buckets[0].label), opening, buckets, interval: 'month' };
}
