// Charts of the treasury's balance, income and spending. Labels are HTML, so that they keep their
// size on a phone, and a table repeats every value.

import { capital, inUnits, part, rounded } from '../model/text/format.js';
import { html } from './dom.js';
import { bold, figures, folded, table } from './parts.js';
import { sure } from './verification.js';

/** @typedef {import('../client/index.js').Unit} Unit */

/** @typedef {import('../model/treasury/treasury.js').CashFlow} CashFlow */

/** @typedef {Record<'income' | 'spending', string>} Names */

/** The treasury's own account also pays into budgets, which the report does not count as spent. */
const ACCOUNT_NAMES = { income: 'Inflow', spending: 'Outflow' };
const REPORT_NAMES = { income: 'Income', spending: 'Spending' };

const compact = new Intl.NumberFormat('en', { notation: 'compact', maximumSignificantDigits: 3 });

/**
 * A round upper end for an axis.
 * @param {bigint[]} values
 */
function axisMax(values) {
  const most = Math.max(2, ...values.map(Number));
  const step = 2 * 10 ** Math.floor(Math.log10(most / 2));
  return Math.ceil(most / step) * step;
}

/** @type {(flow: CashFlow, unit: Unit, name: unknown, ticks: number[], svg: unknown) => unknown} */
function plot({ buckets }, { decimals }, name, ticks, svg) {
  const labels = ticks.map((tick) => html`<span>${compact.format(tick / 10 ** decimals)}</span>`);
  return html`<figure class="plot"><figcaption>${name}</figcaption>
    <div class="scale small soft" aria-hidden="true">${labels}</div>${svg}
    <p class="legend" aria-hidden="true"><span>${buckets[0].label}</span>
      <span>${buckets.length > 1 && buckets.at(-1)?.label}</span></p></figure>`;
}

/** @type {(flow: CashFlow, unit: Unit) => unknown} */
function balanceChart(flow, unit) {
  const values = [flow.opening, ...flow.buckets.map(({ balance }) => balance)];
  const top = axisMax(values);
  const line = values
    .map((value, index) => [part(index, flow.buckets.length), 1 - part(value, top)])
    .join('L');
  const summary = `Balance from ${inUnits(values[0], unit)} to ${inUnits(values.at(-1), unit)}`;
  const svg = html`<svg class="chart" viewBox="0 0 1 1" preserveAspectRatio="none" role="img"
    aria-label="${summary}"><path class="area" d="M${line}V1H0z"/><path d="M${line}"/></svg>`;
  return plot(
    flow,
    unit,
    [bold('Balance'), ` in ${unit.symbol.toUpperCase()}`],
    [top, top / 2, 0],
    svg,
  );
}

/** @type {(flow: CashFlow, unit: Unit, names: Names) => unknown} */
function movementChart(flow, unit, names) {
  const { buckets, interval } = flow;
  const top = axisMax(buckets.flatMap(({ income, spending }) => [income, spending]));
  const width = Math.min(0.7, buckets.length / 10);
  const bars = buckets.map((bucket, index) =>
    /** @type {const} */ (['income', 'spending']).map((side) => {
      // A small amount stays visible beside a large one.
      const height = bucket[side] ? Math.max(0.02, part(bucket[side], top)) : 0;
      return html`<rect class="${side}" x="${index + (1 - width) / 2}" width="${width}"
        y="${side === 'income' ? -height : 0}" height="${height}"><title>${bucket.label}:
        ${names[side]} of ${inUnits(bucket[side], unit)}</title></rect>`;
    }),
  );
  // The template parser would lowercase an interpolated `viewBox`.
  const svg = html`<svg class="chart" viewBox="0 -1 1 2" preserveAspectRatio="none" role="img"
    aria-label="${names.income} and ${names.spending.toLowerCase()} per ${interval}. A table of the values follows.">
    <path class="axis" d="M0 0H1"/><g transform="scale(${1 / buckets.length} 1)">${bars}</g></svg>`;
  const title = [
    bold(names.income),
    ' (up) and ',
    bold(names.spending.toLowerCase()),
    ` (down) per ${interval}`,
  ];
  return plot(flow, unit, title, [top, 0, -top], svg);
}

/** @type {(flow: CashFlow, unit: Unit, names?: Names) => unknown} */
export const cashFlowPlots = (flow, unit, names = REPORT_NAMES) =>
  html`<div class="plots">${balanceChart(flow, unit)}${movementChart(flow, unit, names)}</div>`;

/** @type {(flow: CashFlow, unit: Unit) => unknown} */
export function cashFlowCharts(flow, unit) {
  const { opening, buckets, interval } = flow;
  /** @param {'income' | 'spending'} side */
  const total = (side) => buckets.reduce((sum, bucket) => sum + bucket[side], 0n);
  const totals = Object.entries({
    'Opening balance': opening,
    [ACCOUNT_NAMES.income]: total('income'),
    [ACCOUNT_NAMES.spending]: total('spending'),
    'Current balance': buckets.at(-1)?.balance,
  }).map(([name, value]) => [
    name,
    sure(null, `${rounded(value, unit.decimals)} ${unit.symbol.toUpperCase()}`),
  ]);
  return [
    figures(totals),
    cashFlowPlots(flow, unit, ACCOUNT_NAMES),
    folded(
      'Chart data',
      table(
        [
          [capital(interval), ({ label }) => label],
          [ACCOUNT_NAMES.income, ({ income }) => inUnits(income, unit), 'n'],
          [ACCOUNT_NAMES.spending, ({ spending }) => inUnits(spending, unit), 'n'],
          ['Balance', ({ balance }) => inUnits(balance, unit), 'n'],
        ],
        buckets.toReversed(),
      ),
    ),
  ];
}
