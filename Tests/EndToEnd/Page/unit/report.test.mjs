// The treasurer's report.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, markup, module, responses } from '../support/app.mjs';

const { addCarriedReceipts, loadReport, monthlyFlow } = await module('model/treasury/report');
const { isInCategory } = await module('model/treasury/statements');
const { view } = await module('screens/report');

const line = (category, name, amount, day) => ({
  category,
  name,
  amount,
  firstMs: Date.parse(day),
  lastMs: Date.parse(day),
});
const month = (name, income, spending, unrecorded) => ({
  month: name,
  income,
  spending,
  unrecorded,
});
const budget = {
  stream: 1,
  account: 'b',
  name: 'Wages',
  opening: '10',
  closing: '8',
  returned: '-1',
  unrecorded: '0',
};

/** The balance is above 2^53, and lines continue on the second page. */
function read(alter = () => {}) {
  const pages = [
    {
      assets: [0],
      missing: [{ fromHeight: 3, toHeight: 7, untilMs: 0 }],
      opening: { height: 1, balance: '9007199254740993' },
      closing: { height: 9, balance: '9007199254740991' },
      categories: [
        line('income.fees', 'Fees', '9', '2026-12-20'),
        line('spending.stream.1', 'Wages', '-4', '2026-12-21'),
      ],
      months: [month('2026-12', '9', '-4', '0')],
      budgets: [{ ...budget, funding: '10', spending: '-4' }],
      next: '1',
    },
    {
      categories: [
        line('spending.stream.1', 'Wages', '-6', '2027-02-03'),
        line('unrecorded', 'Gap', '-1', '2027-02-04'),
      ],
      months: [month('2027-02', '0', '-6', '-1')],
      budgets: [{ ...budget, funding: '0', spending: '-6' }],
    },
  ];
  alter(...pages);
  responses['treasury/report'] = ({ cursor = 0 }) => pages[cursor];
  return loadReport(0, {}, () => true);
}

const selection = { since: '2026-12-15', until: '2027-02-10', asset: 0 };
const screen = (report) =>
  view({ data: { report, selection, unit: { symbol: 'alt', decimals: 0 } } });

test('pages add up, and missing blocks are neither income nor spending', async () => {
  const text = markup(screen(await read())).replace(/(<[^>]*>|\s)+/g, ' ');
  assert.match(text, /Unverified.*lacks blocks 3 to 7/);
  assert.match(text, /740,993 Income 9 Fees 9 Spending −10 Wages −10 Unrecorded −1 .*740,991/);
  assert.match(text, /740,991 In the treasury \S+740,983 In budgets, grants and streams 8/);
  assert.match(text, /Wages 20 10 50% 2 8/);
});

/** A budget of 100 paid 80, got them back and then paid its last 20. */
function refunded(changes) {
  const amounts = { opening: '0', closing: '80', returned: '0', otherReceipts: '80' };
  const own = { ...budget, ...amounts, name: 'Budget 1: Wages', funding: '100', spending: '-100' };
  return read((first, second) => {
    first.categories[0] = line('income.receipt.1', 'Refunds', '9', '2026-12-20');
    [first.budgets, second.budgets] = [[{ ...own, ...changes }], []];
  });
}
const figures = (report) => markup(screen(report)).replace(/(<[^>]*>|\s)+/g, ' ');

test('a refund does not raise a budget', async () => {
  const text = figures(await refunded());
  assert.match(text, /Income includes 9 ALT of refunds/);
  assert.match(
    text,
    /do not restore its allowance.*Other receipts Balance .*Wages 100 100 100% 80 80/,
  );
  assert.doesNotMatch(figures(await read()), /receipts/);
});

test('a report that counts a refund as funding too is refused', () =>
  assert.rejects(refunded({ funding: '180' }), /does not add up/));

test('a refund does not raise a budget in the next period either', async () => {
  const carried = { opening: '100', funding: '0', otherReceipts: undefined, spending: '-20' };
  const position = (balance) => ({ height: 1, balance, stake: '0' });
  const items = [
    ['100', '100', 'alth1treasury'],
    ['-80', '20', 'payee'],
    ['80', '100', 'payee'],
  ].map(([amount, balance, counterparty]) => ({ ...position(balance), amount, counterparty }));
  const text = async (missing) => {
    responses['accounts/b/statement'] = ({ untilMs }) =>
      untilMs === '7' && {
        assets: [],
        missing,
        opening: position('0'),
        closing: position('100'),
        items,
      };
    const report = await refunded(carried);
    await addCarriedReceipts(report, 0, 7);
    return figures(report);
  };
  assert.match(await text([]), /Wages 20 20 100% 80 80/);
  assert.match(await text([{ fromHeight: 1, toHeight: 2 }]), /Wages 100 20 – 80/);
});

test('a link selects only its own entries', async () => {
  const links = markup(screen(await read())).replaceAll('&amp;', '&');
  assert.match(links, /since=2026-12-21&until=2027-02-03&asset=0&category=spending.stream.1"/);
  assert.match(links, /since=2026-12-15&until=2026-12-31.*since=2027-02-01&until=2027-02-10/s);
  assert.equal(isInCategory('spending.stream.1')({ category: 'spending.stream.10' }), false);
});

test('the chart includes quiet months', async () => {
  const { buckets } = monthlyFlow(await read());
  assert.deepEqual(
    buckets.map(({ label, balance }) => `${label} ${balance % 10n}`),
    ['2026-12 8', '2027-01 8', '2027-02 1'],
  );
});

test('a report that is off by one unit, or never ends, fails', async () => {
  for (const alter of [
    ({ opening }) => Object.assign(opening, { balance: '9007199254740992' }),
    ({ categories }) => Object.assign(categories[0], { amount: '8' }),
    ({ budgets }) => Object.assign(budgets[0], { returned: '0' }),
    (_, last) => Object.assign(last, { next: '1' }),
  ])
    await assert.rejects(read(alter), /does not add up/, String(alter));
});

test('a period without records shows no balances', async () => {
  const empty = {
    opening: null,
    closing: null,
    categories: [],
    months: [],
    budgets: [],
    next: null,
  };
  const report = await read((first) => Object.assign(first, empty));
  assert.match(mainText(screen(report)), /lacks blocks 3 to 7.*no records of this period/);
});

test('a node cannot keep a report, a statement or a list paging forever', async () => {
  const { list } = await module('model/node');
  const { CONSOLIDATED, Statement } = await module('model/treasury/statements');
  const endless = ({ cursor = 0 }) => ({
    assets: [],
    missing: [],
    items: [],
    next: `${Number(cursor) + 1}`,
  });
  responses['treasury/report'] = responses['treasury/statement'] = responses.streams = endless;
  for (const start of [
    () => loadReport(0, {}, () => true),
    () => new Statement(CONSOLIDATED, 0, {}).read(Infinity),
    () => list('streams'),
  ])
    await assert.rejects(start, { code: 'client.too_long' });
});
