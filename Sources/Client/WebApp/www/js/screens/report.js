// The treasurer's report for a period, for the screen and for print.

import { chainNow } from '../model/clock.js';
import { unitOf } from '../model/light/seal.js';
import { inUnits, percent } from '../model/text/format.js';
import {
  addCarriedReceipts,
  budgetSources,
  hasAllowance,
  linesOf,
  loadReport,
  monthEnd,
  monthlyFlow,
  total,
} from '../model/treasury/report.js';
import { CONSOLIDATED, periodOf, utcDay } from '../model/treasury/statements.js';
import { cashFlowPlots } from '../components/cash-flow.js';
import { html } from '../components/dom.js';
import {
  asked,
  button,
  folded,
  heading,
  link,
  paragraph,
  prose,
  section,
  small,
  soft,
  table,
  terminal,
  trouble,
  untranslated,
} from '../components/parts.js';
import {
  daysOf,
  learnSymbols,
  periodFlags,
  periodForm,
  selectionOf,
  thisYear,
  yearLinks,
} from '../components/period.js';
import { gapNotice, ledger, ledgerAmount, ledgerRow } from '../components/statements.js';

/** @typedef {Record<string, any>} Fields */

/** @param {Fields} page */
export async function load(page) {
  // Loads once, because a report is pinned to its closing block.
  if (page.data) return page.data;
  const hasPeriod = page.query.has('since') || page.query.has('until');
  const selection = { ...selectionOf(page), ...(!hasPeriod && daysOf(thisYear())) };
  const { since, until, asset } = selection;
  try {
    const unit = await unitOf(asset);
    const period = periodOf(since, until);
    const report = await loadReport(asset, period, page.isOpen);
    await Promise.all([
      learnSymbols(report.assets),
      addCarriedReceipts(report, asset, period.sinceMs),
    ]);
    return { selection, unit, report };
  } catch (problem) {
    return { selection, problem };
  }
}

/** @type {(data: Fields, text: unknown, filter?: Fields, account?: string) => unknown} */
const entriesLink = ({ selection }, text, filter, account = CONSOLIDATED) =>
  link(asked(`statements/${encodeURIComponent(account)}`, { ...selection, ...filter }), text);

/** @param {Fields} data */
function summary(data) {
  const { report, unit } = data;
  /** @type {(name: unknown, value: bigint) => unknown} */
  const totalRow = (name, value) => ledgerRow(name, [ledgerAmount(data, value)], 'total');
  /** @type {(name: unknown, value: bigint) => unknown} */
  const partRow = (name, value) => ledgerRow(name, [ledgerAmount(data, value)], 'detail');
  /** @param {Fields} line */
  const lineRow = (line) => {
    const days = { since: utcDay(line.firstMs), until: utcDay(line.lastMs) };
    const name = entriesLink(data, prose(line.name), { ...days, category: line.category });
    return partRow(name, line.amount);
  };
  /** @param {string} name */
  const side = (name) => {
    const category = name.toLowerCase();
    const size = (/** @type {Fields} */ line) => Math.abs(Number(line.amount));
    const lines = linesOf(report, category).sort((a, b) => size(b) - size(a));
    return [totalRow(entriesLink(data, name, { category }), total(lines)), lines.map(lineRow)];
  };
  const receipts = total(linesOf(report, 'income.receipt'));
  const setAside = total(report.budgets, 'closing');
  return section('summary', 'Income and spending', [
    ledger(
      ['Treasury and budgets', untranslated(unit.symbol.toUpperCase())],
      [
        totalRow('Opening balance', report.opening.balance),
        side('Income'),
        side('Spending'),
        linesOf(report, 'unrecorded').length > 0 && side('Unrecorded'),
        totalRow('Closing balance', report.closing.balance),
        setAside > 0n && [
          partRow('In the treasury', BigInt(report.closing.balance) - setAside),
          partRow('In budgets, grants and streams', setAside),
        ],
      ],
    ),
    receipts > 0n &&
      small(`Income includes ${inUnits(receipts, unit)} of refunds and other receipts of budgets.
        Spending is shown before refunds.`),
  ]);
}

/** @param {Fields} data */
function budgets(data) {
  /** @type {Fields[]} */
  const lines = data.report.budgets;
  const hasReceipts = lines.some((line) => budgetSources(line).receipts);
  /** @param {Fields} line */
  const used = (line) => {
    const { allowed, receipts } = budgetSources(line);
    const isKnown =
      !line.unrecorded && line.carriedReceipts !== null && (hasAllowance(line) || !receipts);
    return isKnown ? percent(-line.spending, allowed) : '–';
  };
  /** @type {Parameters<typeof table>[0]} */
  const columns = [
    ['Purpose', (line) => entriesLink(data, prose(line.name), {}, line.account)],
    ['Budget', (line) => ledgerAmount(data, budgetSources(line).allowed), 'n'],
    ['Spent', (line) => ledgerAmount(data, -BigInt(line.spending)), 'n'],
    ['Used', used, 'n'],
  ];
  if (hasReceipts)
    columns.push([
      'Other receipts',
      (line) => ledgerAmount(data, budgetSources(line).receipts),
      'n',
    ]);
  if (lines.some((line) => line.returned))
    columns.push(['Returned', (line) => ledgerAmount(data, -BigInt(line.returned)), 'n']);
  if (lines.some((line) => line.unrecorded))
    columns.push(['Unrecorded', (line) => ledgerAmount(data, line.unrecorded), 'n']);
  columns.push(['Balance', (line) => ledgerAmount(data, line.closing), 'n']);
  const lead = small([
    'A budget is the treasury’s funding that is new or carried into this period.',
    hasReceipts && ' Other receipts, such as refunds, do not restore its allowance.',
  ]);
  return section('budgets', 'Budget against actual', table(columns, lines), lead);
}

/** @param {Fields} data */
function months(data) {
  const { report, unit, selection } = data;
  const { sinceMs = 0, untilMs = Infinity } = periodOf(selection.since, selection.until);
  const rows = report.months.map((/** @type {Fields} */ { month, income, spending }) => {
    const since = utcDay(Math.max(sinceMs, Date.parse(month)));
    const until = utcDay(Math.min(untilMs, monthEnd(month)) - 1);
    const cells = [ledgerAmount(data, income), ledgerAmount(data, spending)];
    return ledgerRow(entriesLink(data, month, { since, until }), cells, 'month');
  });
  return section('months', 'By month', [
    cashFlowPlots(monthlyFlow(report), unit),
    ledger(['Month', 'Income', 'Spending'], rows),
  ]);
}

/** @param {Fields} data */
function controls(data) {
  const { selection, report } = data;
  const print = button('Print', () => globalThis.print(), 'plain slim');
  return html`<div class="unprinted">
    ${paragraph([yearLinks('report', selection), report?.opening && [entriesLink(data, 'Entries and CSV'), print]], 'row')}
    ${folded('Other period or asset', periodForm('report', 'Show report', selection, report?.assets))}
  </div>`;
}

/** @param {Fields} data */
function body(data) {
  const { report, unit, selection } = data;
  if (!report.opening) return soft('This node has no records of this period.');
  return [
    summary(data),
    report.budgets.length > 0 && budgets(data),
    report.months.length > 0 && months(data),
    terminal(`query report${periodFlags(selection)} --asset ${unit.symbol}`),
  ];
}

/** @param {Fields} page */
export function view({ data }) {
  const { selection, report, problem } = data;
  const { since, until } = selection;
  const today = utcDay(chainNow());
  const isRunning = since <= today && (!until || until >= today);
  const period = `${since || 'Genesis'} to ${isRunning ? today : until || since} (UTC)`;
  return html`<div class="report">${[
    heading('Treasurer’s report', !problem && period, '', [
      report?.closing &&
        small([
          `Unverified: this node’s records up to block ${report.closing.height}.`,
          report.assets.some((/** @type {number} */ id) => id !== selection.asset) &&
            ' Other assets have their own reports.',
        ]),
      controls(data),
      report && gapNotice(report),
    ]),
    problem ? trouble(problem) : body(data),
  ]}</div>`;
}
