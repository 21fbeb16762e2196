// The treasury's balances, cash flow, commitments and outflow limits.

import { check, checkStream, hasCommittees, hasCommunity, hasPart } from '../client/index.js';
import { chainNow } from '../model/clock.js';
import { date, rounded } from '../model/text/format.js';
import { outflowWaitEnd } from '../model/governance/governance.js';
import { proven, provenList, unitOf } from '../model/light/seal.js';
import { gather, get, list } from '../model/node.js';
import { listProposals } from '../model/governance/proposals.js';
import { chain } from '../model/session.js';
import { utcDay } from '../model/treasury/statements.js';
import { streamKind } from '../model/treasury/streams.js';
import { cashFlow, outflowsOf, remainingLimit, sumByAsset } from '../model/treasury/treasury.js';
import { cashFlowCharts } from '../components/cash-flow.js';
import { html } from '../components/dom.js';
import {
  asked,
  bold,
  foldedSection,
  heading,
  instant,
  link,
  paragraph,
  section,
  small,
  soft,
  table,
  terminal,
  terms,
  trouble,
} from '../components/parts.js';
import { titled } from '../components/proposals.js';
import { roundedAmount, series } from '../components/say.js';
import { streamTable, unpaid } from '../components/stream-table.js';
import { markedOnce, sure } from '../components/verification.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../model/treasury/streams.js').Stream} Stream */
/** @typedef {import('../client/index.js').Unit} Unit */

/** By their length in days. */
const PERIODS = new Map([
  [30, '30 days'],
  [365, '1 year'],
  [3_653, '10 years'],
]);
const STREAMS_MAX = 500;
const STREAMS_SHOWN = 20;

/** @type {Record<string, string>} */
const LIMIT_NAMES = {
  'spend-M': 'Small and medium payments',
  'spend-L': 'Small, medium and large payments',
  constitution: 'Constitution votes',
};

/**
 * A failed request must not hide the rest of the screen.
 * @type {(request: Promise<unknown>) => Promise<Fields>}
 */
const settled = (request) =>
  request.then(
    (items) => ({ items }),
    (problem) => ({ problem }),
  );

/** @param {Fields} page */
export function load({ query, recall }) {
  const asset = Number(query.get('asset')) || 0;
  const days = [...PERIODS.keys()].find((each) => `${each}` === query.get('days')) ?? 365;
  return gather({
    filter: { asset, days },
    unit: unitOf(asset),
    treasury: proven('treasury', {}, check.daoTreasury),
    history: recall('history', () => settled(list('treasury/days', { asset }, days + 1))),
    limits: recall(
      'limits',
      () => settled(get('treasury/limits', { asset }).then(({ items }) => items)),
      'gov',
    ),
    streams: recall('streams', () => provenList('streams', {}, STREAMS_MAX, checkStream)),
    queued: recall('queued', () => listProposals({ status: 'queued', limit: 100 }), 'gov'),
    executed: recall('executed', () => listProposals({ status: 'executed', limit: 100 }), 'gov'),
  });
}

/** @type {(filter: Fields, name: string, label: string, choices: unknown[][]) => unknown} */
function filterLinks(filter, name, label, choices) {
  const links = choices.map(
    ([value, text]) => html`<a aria-current="${value === filter[name] && 'true'}"
      href="#/${asked('treasury', { ...filter, [name]: value })}">${text}</a>`,
  );
  return html`<div class="filters" role="group" aria-label="${label}">${links}</div>`;
}

/** @param {Fields} data */
function charts({ history: { items, problem }, filter, unit, treasury }) {
  if (problem) return trouble(problem);
  const flow = cashFlow(items, filter.days, chainNow());
  const assets = treasury.balances.map((/** @type {Fields} */ each) => [
    each.asset,
    each.symbol.toUpperCase(),
  ]);
  const reason = flow?.startMs === items.at(-1)?.dayMs ? ', when this node’s records start' : '';
  return [
    filterLinks(filter, 'days', 'Period', [...PERIODS]),
    assets.length > 1 && filterLinks(filter, 'asset', 'Asset', assets),
    flow ? cashFlowCharts(flow, unit) : soft('This node has recorded no movements.'),
    small([
      flow && `Since ${utcDay(flow.startMs)} (UTC)${reason}. `,
      link(`statements/treasury?asset=${filter.asset}`, 'Statement and CSV export'),
    ]),
  ];
}

/** @param {Fields[]} sums */
const amounts = (sums) =>
  sums.length
    ? html`<span>${series(sums.map(({ amount, asset }) => roundedAmount(amount, asset)))}</span>`
    : 'None';

/** @param {Fields} proposal */
function dueText({ failure, etaMs, history }) {
  const waitEnd = outflowWaitEnd({ history });
  if (waitEnd) return `About ${date(waitEnd)} (outflow limit)`;
  return failure ? 'Retrying execution' : instant(etaMs);
}

/**
 * The totals are unverified, because a node can omit or repeat a proven item.
 * @param {{streams: Stream[], queued: {items: Fields[], next?: string}}} data
 */
function commitments({ streams, queued }) {
  const passed = queued.items.filter((each) => outflowsOf(each).length);
  const funded = Object.entries({
    Budget: 'Budgets',
    Grant: 'Grants',
    Stream: 'Streams',
    Vesting: 'Vesting',
    Genesis: 'Genesis vesting',
  }).map(([kind, name]) => {
    const own = streams.filter((each) => (each.proposal ? streamKind(each) : 'Genesis') === kind);
    const sums = sumByAsset(own.map((each) => ({ asset: each.asset, amount: unpaid(each) })));
    return (
      own.length > 0 && [
        name,
        sure(null, amounts(sums)),
        kind === 'Genesis'
          ? 'Unpaid. Allocated at genesis, not from the treasury'
          : 'Unpaid, and already deducted from the balance',
      ]
    );
  });
  return [
    terms([
      [
        'Passed, not yet paid',
        sure(null, amounts(sumByAsset(passed.flatMap(outflowsOf)))),
        passed.length > 0 && 'Still part of the balance',
      ],
      ...funded,
    ]),
    (queued.next || streams.length >= STREAMS_MAX) &&
      small(`Totals cover only the first 100 queued proposals and ${STREAMS_MAX} streams.`),
    passed.length > 0 &&
      table(
        [
          ['Passed proposal', titled],
          ['Amount', (each) => sure(each, amounts(outflowsOf(each))), 'n'],
          ['Due', (each) => sure(null, dueText(each))],
        ],
        passed,
      ),
    streams.length > 0 && [
      streamTable(streams.slice(0, STREAMS_SHOWN)),
      paragraph(link('streams', 'All streams')),
    ],
  ];
}

/** @param {Fields} data */
function outflowLimits({ limits: { items, problem }, unit }) {
  if (problem) return trouble(problem);
  if (!items.length) return soft('This asset has no outflow limit.');
  /** @param {string | bigint} value */
  const amount = (value) =>
    sure(null, `${rounded(value, unit.decimals)} ${unit.symbol.toUpperCase()}`);
  return [
    table(
      [
        ['Applies to', ({ track }) => LIMIT_NAMES[track] ?? track],
        ['Limit', ({ limit }) => amount(limit), 'n'],
        ['Used', ({ used }) => amount(used), 'n'],
        ['Remaining', ({ track }) => bold(amount(remainingLimit(items, track))), 'n'],
      ],
      items,
    ),
    small('A payment counts for 30 days from its execution.'),
  ];
}

/** @param {Fields[]} proposals */
function decisions(proposals) {
  const own = proposals.filter((each) => each.group === 'treasury' || outflowsOf(each).length);
  /** @param {Fields} each */
  const amount = (each) =>
    hasPart(each, 'text') ? sure(null, amounts(outflowsOf(each))) : 'Missing on this node';
  return (
    own.length > 0 &&
    foldedSection('paid', 'Executed proposals', markedOnce('this list', () => [
      table(
        [
          ['Proposal', titled],
          ['Amount', amount, 'n'],
          ['Date', ({ result }) => result && instant(result.timeMs)],
        ],
        own,
      ),
      paragraph(link('proposals?status=executed', 'All executed proposals')),
    ]))
  );
}

/** @param {Fields} page */
export function view({ data }) {
  const { treasury } = data;
  const balances = treasury.balances.map((/** @type {Unit & {amount: string}} */ each) => [
    each.symbol.toUpperCase(),
    bold(sure(treasury, `${rounded(each.amount, each.decimals)} ${each.symbol.toUpperCase()}`)),
  ]);
  const actions = [
    link('propose/spend', 'Propose a payment', 'button plain slim'),
    hasCommunity(chain) &&
      ['budget', 'grant'].map((kind) =>
        link(`propose/${kind}`, `Propose a ${kind}`, 'button plain slim'),
      ),
    link('report', 'Treasurer’s report'),
    hasCommittees(chain) && link('committees', 'Committees'),
  ];
  return [
    heading('Treasury', 'The DAO’s funds. Spending requires an approved proposal.'),
    html`<section>${terms(balances)}${paragraph(actions, 'row')}</section>`,
    section('flow', 'Cash flow', markedOnce('this history', () => charts(data)),
      small(['Outflow includes funding for budgets and grants. For what was spent, see the ',
        link('report', 'report'), '.'])),
    section('commitments', 'Commitments',
      markedOnce('these amounts and dates', () => commitments(data))),
    foldedSection('limits', 'Outflow limits',
      markedOnce('these limits', () => outflowLimits(data))),
    decisions(data.executed.items),
    terminal('query treasury', 'account history treasury'),
  ];
}
