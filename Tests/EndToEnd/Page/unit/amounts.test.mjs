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
