import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, module, responses } from '../support/app.mjs';
import { address, sender } from '../support/payer.mjs';

const { callIt, learnValidators } = await module('model/session');
const { inFull } = await module('components/parts');

async function warnings(...names) {
  const items = names.map((moniker, index) => ({ moniker, operator: `operator${index}` }));
  responses.validators = { items };
  await learnValidators();
  return items.map(({ operator }) => mainText(inFull(operator)).includes('similar name'));
}

test('reviews flag both validators of a lookalike pair', async () => {
  for (const pair of [
    ['v1', 'v1\u200b'],
    ['v1', 'v\u200d1 '],
    ['v1', 'ｖl'],
    ['Polo', '\u0420\u03bfI0'],
    ['café', 'cafe\u0301'],
    ['a-m', 'a\u2010rn'],
  ]) {
    assert.deepEqual(await warnings(...pair, 'other'), [true, true, false], `${pair}`);
  }
});

test('distinct names are not flagged', async () => {
  assert.ok(
    !(await warnings('v1', 'v2', 'v11', 'Москва', '東京', '京都', 'कि', 'का')).includes(true),
  );
});

test('a lookalike recipient is refused until it is in the address book', async () => {
  globalThis.sessionStorage = { getItem: () => null };
  const { prepareReview } = await module('screens/review');
  const { likenesses } = await module('components/intents');
  const to = address(9);
  await callIt(`${to.slice(0, -1)}x`, 'rent');
  // A node cannot clear the address by reporting an earlier payment to it.
  const events = [{ type: 'transferred', from: sender, to }];
  responses[`accounts/${sender}/history`] = { items: [{ sender, events }] };
  const transfer = { type: 'transfer', to, asset: 0, amount: 1 };
  const spend = { type: 'spend', payments: [{ recipient: to, asset: 0, amount: 1 }] };
  for (const action of [transfer, { type: 'submitProposal', actions: [spend] }]) {
    const { problem } = await prepareReview({ sender, action }, new URLSearchParams());
    assert.equal(problem.code, 'page.lookalike');
  }
  await callIt(to, 'twin');
  assert.deepEqual(await likenesses(sender, [transfer]), []);
});
