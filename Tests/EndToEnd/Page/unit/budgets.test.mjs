// A budget's title and payments, and the review of a payroll.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, module, responses } from '../support/app.mjs';

const { addressText, numberedAccount } = await module('client/address');
const { newRun } = await module('model/bulk/journal');
const { AccountList } = await module('model/lists/account-list');
const { listNames, listSummary } = await module('model/lists/entries');
const { chain } = await module('model/session');
const { short } = await module('client/address');
const { largestPayments } = await module('components/list-review');
const { loadOne, viewOne } = await module('screens/streams');

const account = addressText(await numberedAccount(6, 4), 'alth');
const payee = addressText(new Uint8Array(32).fill(1), 'alth');
responses.labels = {
  items: [{ address: account, kind: 'budget', name: 'Budget: Payroll', stream: 4, proposal: 2 }],
};

/** A budget of 9 units that has paid 2 and returned the rest. Without `claimed`, it has ended. */
async function screen({
  milestones = [],
  claimed,
  asset = 0,
  hasStatements = true,
  extra = [],
} = {}) {
  const empty = { height: 1, balance: '0', stake: '0' };
  const items = [
    ['9', '9', chain.treasury],
    ...extra,
    ['-2', '7', payee],
    ['-7', '0', chain.treasury],
  ].map(([amount, balance, counterparty]) => ({
    ...empty,
    kind: 'stream',
    timeMs: 0,
    amount,
    balance,
    counterparty,
  }));
  responses[`accounts/${account}/statement`] = (query) =>
    hasStatements
      ? {
          assets: [asset],
          missing: [],
          opening: empty,
          closing: empty,
          items: Number(query.asset) === asset ? items : [],
        }
      : null;
  responses['streams/4'] = claimed && {
    id: 4,
    account,
    asset,
    claimed,
    total: '20',
    createdMs: 0,
    recipient: payee,
    schedule: { tranches: [] },
    managed: { manager: payee, milestones, available: '0', expiresMs: 0 },
  };
  return mainText(viewOne({ id: '4', state: {}, data: await loadOne({ id: '4' }) }));
}

test('an ended budget keeps its title and payments, in any asset', async () => {
  const text = await screen();
  assert.match(text, /Budget 4: Payroll.*has ended.*1 payment, totalling 0.000002 ALT.*Returned/);
  assert.ok(text.includes(short(payee)));
  assert.match(await screen({ asset: 3 }), /totalling 2 units of asset 3/);
  await assert.rejects(loadOne({ id: '5' }), { status: 404 });
});

test('stake that returns to a vesting stream is not counted as paid', async () => {
  const extra = [
    ['-9', '0', payee],
    ['9', '9', payee],
  ];
  assert.match(await screen({ extra }), /totalling 0.000002 ALT after returned stake.*−0.000009/);
});

test('a statement that omits payments is reported, and a failed one hides nothing else', async () => {
  assert.doesNotMatch(await screen({ claimed: '9' }), /does not list/);
  assert.match(await screen({ claimed: '10' }), /does not list payments of 0.000001 ALT/);
  assert.match(await screen({ claimed: '9', hasStatements: false }), /Available now.*not_found/);
});

const rows = (amounts, asset = 0) =>
  amounts.map((amount, at) => ({
    label: `Line ${at + 2}`,
    action: { to: payee, asset, amount: String(amount * 1e6) },
  }));

test('a payroll keeps its names, which do not make it another list', async () => {
  const list = new AccountList(`First name;Last name;Address;Amount\nJörg;Berg;${payee};5\n`);
  assert.deepEqual([...listNames(list)], [[2, 'Jörg Berg']]);
  assert.doesNotMatch(listSummary(list, [], [], list.table.nameColumns).join(), /Ignored/);
  const id = async (name) => (await newRun({ rows: [{ ...rows([5])[0], name }] })).id;
  assert.equal(await id('Jörg Berg'), await id());
});

test('a review points out the largest payments of each asset, and every outlier', () => {
  const text = (list) => mainText(largestPayments(list));
  const wages = Array(39).fill(310.5);
  assert.match(text(rows([...wages, 4_000])), /4,000 ALT Line 41.*12 times the median.*310.5 ALT$/);
  assert.equal(
    text(rows([...wages, 400, 402, 401, 399]))
      .match(/Line \d+|times/g)
      .join(),
    'Line 42,Line 43,Line 41',
  );
  assert.equal(text(rows([...wages, ...Array(5).fill(3_105)])).match(/10 times/g).length, 5);
  assert.equal(text([...rows(wages), ...rows([4_000], 3)]), '');
});

test('a sentence calls a stream by its kind, if that is known', async () => {
  const { fill } = await module('components/say');
  const { loadLabels } = await module('model/text/labels');
  await loadLabels([4]);
  assert.match(mainText(fill('{stream}', { stream: 4 })), /^budget 4 \(\W*Payroll/);
  assert.equal(mainText(fill('{stream}', { stream: 5 })), 'stream 5');
});

test('a milestone payment says what the grant has paid before', async () => {
  const { intents } = await module('components/intents');
  const text = (paidBefore) =>
    mainText(intents([{ type: 'payFromStream', stream: 5, to: payee, amount: '1', paidBefore }]));
  assert.match(text('0'), /from stream 5, as its first payment$/);
  assert.match(text('2000000'), /from stream 5, after earlier payments of 2 ALT$/);
});

test('a payment that comes too early names the budget and the date', async () => {
  const { date } = await module('model/text/format');
  const { loadLabels } = await module('model/text/labels');
  const { explainShortfall } = await module('components/costs');
  const { budgetShortfall } = await module('model/treasury/streams');
  const day = 86_400_000;
  const zero = Math.floor(Date.now() / 60_000) * 60_000 - 15 * day;
  const [startMs, endMs] = [zero + 1, zero + 100 * day + 1];
  const schedule = { amount: '100000000', startMs, cliffMs: startMs, endMs };
  const text = (tokens, lifetime = 200 * day, delay = 0) => {
    const managed = { available: '5000000', expiresMs: zero + lifetime };
    const budget = { managed, schedule, claimed: '10000000', total: schedule.amount };
    return budgetShortfall(budget, BigInt(tokens * 1e6), chain, delay);
  };
  assert.equal(text(5), null);
  const from = date(zero + 30 * day + 60_000);
  assert.equal(text(20), `This budget has only 5 ALT available. You can pay 20 ALT from ${from}.`);
  const opening = `open a motion for 20 ALT from ${date(zero + 29 * day + 60_000)}.`;
  assert.ok(text(20, 200 * day, day).endsWith(opening));
  assert.equal(text(7, 200 * day, 3 * day), null, 'the allowance grows during the wait');
  assert.match(text(7, 17.5 * day, 3 * day), /expires before a motion’s wait would end/);
  assert.match(text(91), /Pay a smaller amount/);
  assert.match(text(20, 30 * day), /Pay a smaller amount/);

  await loadLabels([4]);
  const facts = { stream: { value: '4' } };
  const problem = { code: 'stream.above_allowance', message: 'Stream 4 has only 5 ALT.', facts };
  assert.equal(explainShortfall(problem, []).message, 'Budget 4 has only 5 ALT.');
  const other = { code: 'stream.not_manager', message: 'You do not manage stream 4.', facts };
  assert.equal(explainShortfall(other, []).message, 'You do not manage budget 4.');
});

test('a motion’s failed dry run names the budget', async () => {
  const { reviewMotion } = await module('components/motions');
  const facts = { stream: { value: '4' } };
  responses['motions/7/dry-run'] = {
    code: 'stream.expired',
    error: 'Stream 4 has expired.',
    facts,
  };
  const actions = [{ type: 'payFromStream', stream: 4, to: payee, asset: 0, amount: '1' }];
  const { rows } = await reviewMotion({ id: 7, committee: payee, title: 'May', actions });
  assert.match(mainText(rows), /Budget 4 has expired/);
});

test('a payment to a budget’s account has one warning', async () => {
  const { streamWarnings } = await module('components/recipients');
  await (await module('model/text/labels')).loadLabels([account, payee]);
  const text = (...all) => mainText(streamWarnings(all.map((recipient) => ({ recipient }))));
  assert.equal(text(account, account).match(/not restore the allowance of budget 4/g).length, 1);
  assert.equal(text(payee), '');
});

test('a vesting stream leads with its cliff until that has passed', async () => {
  await screen();
  const { payments } = await loadOne({ id: '4' });
  const text = (startMs) => {
    const schedule = { amount: '8000000', startMs, cliffMs: startMs + 1e9, endMs: startMs + 4e9 };
    const amounts = { asset: 0, total: '8000000', claimed: '0', claimable: '0' };
    const stream = { id: 6, recipient: payee, schedule, vesting: { staked: '0' }, ...amounts };
    return mainText(viewOne({ id: '6', state: {}, data: { stream, payments } }));
  };
  assert.match(text(Date.now()), /Cliff 2 ALT.* on .*Claimable/);
  assert.doesNotMatch(text(Date.now() - 2e9), /Cliff/);
});

test('a grant’s unpaid amount awaits approval', async () => {
  const milestones = [{ label: 'Design', amount: '20', after: 0 }];
  assert.match(await screen({ claimed: '9', milestones }), /Awaiting approval/);
});
