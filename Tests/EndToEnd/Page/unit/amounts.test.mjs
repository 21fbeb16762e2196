// Amounts of other assets, in reviews, errors and payment tables.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, module } from '../support/app.mjs';

const { units } = await module('model/light/seal');
const { trouble } = await module('components/parts');
const { amountOf, effects, particulars } = await module('components/say');

const USDC = { asset: 1, symbol: 'usdc-1', decimals: 6 };

test('an amount that was written before its asset loaded gets the symbol', () => {
  const amount = amountOf('5000000000', 1);
  assert.equal(mainText(amount), '5,000,000,000 units of asset 1');
  units.set(1, USDC);
  assert.equal(mainText(amount), '5,000 USDC-1');
});

test('a node’s error has symbols, decimals and digit groups', () => {
  units.set(1, USDC);
  const message = 'Spends would come to 6351250000000 of asset 1, 12000 ALT and 7 of asset 2.';
  assert.match(mainText(trouble({ message })), /6,351,250 USDC-1, 12,000 ALT and 7 of asset 2/);
});

test('every amount of a rejection has its asset’s symbol and decimals', async () => {
  units.set(1, USDC);
  const { listTrouble } = await module('components/earlier-lists');
  const { failureReason } = await module('components/outcome');
  for (const [limit, text] of [
    ['5331666666667', '5,331,666.666667'],
    ['30', '0.00003'],
    ['1', '0.000001'],
    ['6000000', '6'],
  ]) {
    const message = `Spends would come to 6000000 of asset 1 in 30 days; the limit is ${limit}.`;
    const facts = { outflow: { value: '6000000', asset: 1 }, limit: { value: limit, asset: 1 } };
    const expected = new RegExp(`to 6 USDC-1 in 30 days; the limit is ${text} USDC-1\\.`);
    for (const show of [trouble, listTrouble, failureReason])
      assert.match(mainText(show({ message, error: message, facts })), expected);
  }
  const facts = { stream: { value: '4' }, available: { value: '4', asset: 1 } };
  const message = 'Stream 4 has only 4 of asset 1 available.';
  assert.match(mainText(trouble({ message, facts })), /Stream 4 has only 0.000004 USDC-1/);
});

test('payments and streams share a table, with a total for each asset', () => {
  units.set(1, USDC);
  const stream = (recipient, amount) => ({
    type: 'stream',
    recipient,
    asset: 1,
    schedule: {
      kind: 'relativeLinear',
      amount,
      startAfterMs: 0,
      cliffAfterMs: 0,
      endAfterMs: 864e5,
    },
  });
  const streams = [stream('ann', '1000000'), stream('ben', '2000000')];
  assert.equal(mainText(effects({ actions: streams })), 'The treasury pays 3 USDC-1 in 2 streams.');
  assert.match(
    mainText(particulars({ actions: streams })),
    /Total of 2 streams: 3 USDC-1.*Each stream vests from execution until 1 day.*ben.*ann/,
  );
  const spend = { type: 'spend', payments: [{ recipient: 'cy', asset: 0, amount: '5000000' }] };
  assert.match(
    mainText(particulars({ actions: [...streams, spend] })),
    /1 payment: 5 ALT.*2 streams: 3 USDC-1.*cy ?5 ALT ?At once.*ben ?2 USDC-1 ?Vests from/,
  );
});

test('a token’s symbol is set apart, so that it stays on one line', async () => {
  const { splitAtSymbols } = await module('components/dom');
  assert.deepEqual(splitAtSymbols('0 USDC-1 left'), ['0 ', 'USDC-1', ' left']);
  assert.deepEqual(splitAtSymbols('5 ALT on 2027-01-10'), ['5 ALT on 2027-01-10']);
});

test('a form names no deposit while the track depends on the content', async () => {
  const { depositCost } = await module('screens/propose');
  const { chain } = await module('model/session');
  chain.parameters = [{ name: 'any', track: 'text' }];
  const tracks = [{ track: 'text', deposit: '100000000' }];
  const page = { data: { kinds: { tracks } }, state: { typed: {}, documents: [] } };
  const round = depositCost(page, { kind: 'round', track: null });
  assert.doesNotMatch(round.text + round.remedy, /\d/);
  assert.ok(round.isLowerBound);
  assert.match(depositCost(page, { kind: 'text' }).text, /of 100 ALT/);
});

test('a shortfall is that of the chosen deposit, not of the dry run’s minimum', async () => {
  const { forChosenDeposit } = await module('screens/submission');
  const adjusted = (draft) => {
    const problem = { code: 'bank.insufficient_funds', facts: { needed: { value: '400000000' } } };
    return forChosenDeposit(problem, { actions: [], ...draft }, '400000000');
  };
  assert.equal(adjusted({}).facts.needed.value, '2000000000');
  assert.match(adjusted({}).remedy, /minimum deposit of 400 ALT/);
  assert.equal(adjusted({ isMinimumDeposit: true }).facts.needed.value, '400000000');
  assert.match(adjusted({ proposal: 3 }).remedy, /the full amount needs more/);
});

test('an amount field takes its token’s bare symbol while that is unique', async () => {
  const { readScalar } = await module('components/forms');
  const read = (text, unit, ...others) =>
    readScalar({ type: 'amount', unit, assets: [unit, ...others] }, new Map([['a', text]]), 'a');
  const token = (symbol) => ({ asset: 2, symbol, decimals: 6 });
  for (const text of ['5', '5usdc', '5 USDC', '5 usdc-1'])
    assert.equal(read(text, USDC), '5000000');
  assert.throws(() => read('5 usdc', USDC, token('usdc-2')), /is in USDC-1/);
  assert.throws(() => read('5 gold', USDC, token('gold-2')), /is in USDC-1/);
  assert.throws(() => read('5 alt', token('alt-2')), /is in ALT-2/);
});
