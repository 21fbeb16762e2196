// The treasury's cash flow, commitments and limits.

import assert from 'node:assert/strict';
import test from 'node:test';
import { fullText, mainText, markup, module, responses } from '../support/app.mjs';

const { cashFlow, outflowsOf, remainingLimit } = await module('model/treasury/treasury');
const { cashFlowCharts } = await module('components/cash-flow');
const { load, view } = await module('screens/treasury');

const days = [
  ['2027-03-02', '1', '30', '78'],
  ['2027-01-31', '2', '0', '107'],
  ['2027-01-01', '5', '0', '105'],
].map(([day, income, spending, balance]) => ({
  dayMs: Date.parse(day),
  income,
  spending,
  balance,
}));

function rows(dayCount, today) {
  const { opening, buckets } = cashFlow(days, dayCount, Date.parse(`${today}T15:00Z`));
  return [opening, ...buckets.map((each) => Object.values(each).join(' '))];
}

test('cash flow carries the balance through quiet intervals', () => {
  assert.deepEqual(rows(365, '2027-03-31'), [
    100n,
    '2027-01 7 0 107',
    '2027-02 0 0 107',
    '2027-03 1 30 78',
  ]);
  assert.deepEqual(rows(2, '2027-03-03'), [107n, '2027-03-02 1 30 78', '2027-03-03 0 0 78']);
  assert.deepEqual(rows(1, '2027-05-01'), [78n, '2027-05-01 0 0 78']);
  assert.equal(rows(3_653, '2033-01-01')[1], '2027 8 30 78');
  assert.equal(cashFlow([], 30, 0), null);
});

test('an empty treasury still has valid charts with text alternatives', () => {
  const flow = cashFlow([{ dayMs: 0, income: '0', spending: '0', balance: '0' }], 30, 0);
  const charts = markup(cashFlowCharts(flow, { symbol: 'alt', decimals: 0 }));
  assert.doesNotMatch(charts.replace(/<[^>]*>/g, ''), /spending/i, 'only the report knows it');
  assert.doesNotMatch(charts, /NaN|Infinity/);
  assert.match(charts, /aria-label="Balance from 0 ALT to 0 ALT".*<table/s);
});

test('commitments count every kind of outflow, but only the winning option', () => {
  const native = (amount) => ({ asset: 0, amount });
  const actions = [
    { type: 'spend', payments: [native(1), { asset: 3, amount: 7 }] },
    { type: 'budget', ...native(2) },
    { type: 'grant', milestones: [native(4)] },
    { type: 'vesting', amount: 8 },
    { type: 'stream', asset: 0, schedule: { kind: 'relativeLinear', amount: 16 } },
    { type: 'stream', asset: 0, schedule: { kind: 'tranches', tranches: [{ amount: 32 }] } },
    { type: 'callContract', payments: [native(64)], depositMax: 128 },
    { type: 'mint', ...native(256) },
  ];
  assert.deepEqual(outflowsOf({ actions }), [native(255n), { asset: 3, amount: 7n }]);
  const options = [1, 1, 6].map((actionCount) => ({ actionCount }));
  assert.deepEqual(outflowsOf({ actions, options, winner: 1 }), [native(2n)]);
});

test('large spends reduce what remains for small ones, and nothing is negative', () => {
  const limits = [
    { track: 'spend-M', limit: '30', used: '5' },
    { track: 'spend-L', limit: '100', used: '90' },
    { track: 'constitution', limit: '300', used: '333' },
  ];
  assert.deepEqual(
    limits.map(({ track }) => remainingLimit(limits, track)),
    [10n, 10n, 0n],
  );
});

test('the treasury shows although its history and limits fail to load', async () => {
  responses.treasury.balances = [{ asset: 0, amount: '5', symbol: 'alt', decimals: 0 }];
  Object.assign(responses, { streams: { items: [] }, 'gov/proposals': { items: [] } });
  const data = await load({ query: new URLSearchParams(), recall: (_, request) => request() });
  assert.match(mainText(view({ data })), /5 ALT.*not_found/);
  assert.match(fullText(view({ data })), /5 ALT.*not_found.*Commitments.*not_found/);
});

test('genesis vesting is not counted as the treasury’s', async () => {
  const stream = (id, proposal) => ({
    id,
    proposal,
    asset: 0,
    total: `${id}000000`,
    claimed: '0',
    recipient: 'a',
    vesting: {},
  });
  responses.streams.items = [stream(1, 0), stream(2, 7)];
  const data = await load({ query: new URLSearchParams(), recall: (_, request) => request() });
  assert.match(
    mainText(view({ data })),
    /Vesting 2 ALT.*already deducted.*Genesis vesting 1 ALT.*not from the treasury/,
  );
});
