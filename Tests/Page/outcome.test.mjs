import assert from 'node:assert/strict';
import test from 'node:test';
import { module, responses } from './app.mjs';

const { addressText } = await module('address');
const { outcomeOfError, outcomeOfFile } = await module('outcome');

const sender = addressText(new Uint8Array(32), 'alth');
const transfer = { type: 'transfer', to: sender, asset: 0, amount: 5 };
const file = {
  sender,
  lane: 7,
  sequence: 0,
  validUntil: 100,
  maxFee: 1,
  gasLimit: 1,
  actions: [transfer],
};
const used = { sequence: '1', pendingSequence: '1' };

for (const [name, expected, { lane, found, height = 50, completeFrom = 1 }] of [
  ['unsent', undefined, {}],
  ['in the mempool', 'pending', { lane: { sequence: '0', pendingSequence: '1' } }],
  ['executed', 'succeeded', { lane: used, found: {} }],
  ['executed and past its expiry', 'succeeded', { height: 200, found: {} }],
  ['included with an error', 'failed', { lane: used, found: { status: 'failed' } }],
  ['outbid', 'replaced', { lane: used, found: { maxFee: 2 } }],
  ['matched except for its actions', 'unknown', { lane: used, found: { actions: [] } }],
  ['never sent and past its expiry', 'expired', { height: 200 }],
  ['past its expiry on a pruned node', 'unknown', { height: 200, completeFrom: 150 }],
  ['used on a pruned node', 'unknown', { lane: used, completeFrom: 40 }],
  ['in a lane that may have restarted', 'unknown', { height: 200, found: { maxFee: 2 } }],
]) {
  test(`a file that is ${name}: ${expected ?? 'open'}`, async () => {
    responses[`accounts/${sender}/lanes`] = { items: lane ? [{ lane: 7, ...lane }] : [] };
    responses[`accounts/${sender}/history`] = {
      completeFrom,
      items: found ? [{ sender, tx: 'aa' }] : [],
    };
    responses['txs/aa'] = { ...file, status: 'ok', ...found };
    assert.equal((await outcomeOfFile(file, { height, timeMs: 0 }))?.state, expected);
  });
}

test('a rejected retry does not prove that the first attempt was not executed', () => {
  assert.equal(outcomeOfError('tx.sequence_too_low', false), null);
  assert.equal(outcomeOfError('tx.sequence_too_low', true).state, 'unknown');
  assert.equal(outcomeOfError('tx.expired', true).state, 'unknown');
  assert.equal(outcomeOfError('tx.dropped', false).state, 'pending');
});
