import assert from 'node:assert/strict';
import test from 'node:test';
import { module, responses } from '../support/app.mjs';

const { addressText } = await module('client/address');
const { outcomeOfError, outcomeOfFile, outcomeOfHash } = await module(
  'client/transactions/outcome',
);

const sender = addressText(new Uint8Array(32), 'alth');
const transfer = { type: 'transfer', to: sender, asset: 0, amount: 5 };
const file = {
  chainID: 'test',
  sender,
  lane: 7,
  sequence: 0,
  validUntil: 100,
  maxFee: 1,
  gasLimit: 1,
  actions: [transfer],
};
const head = { height: 50, timeMs: 10 };

for (const state of ['pending', 'succeeded', 'failed', 'expired', 'replaced', 'unknown']) {
  test(`the node reports ${state}`, async () => {
    responses['txs/status'] = { status: state, hash: 'aa', unused: false, detail: 'Why.' };
    responses['txs/bb/status'] = responses['txs/status'];
    const expected = { state, hash: 'aa', detail: 'Why.' };
    assert.deepEqual(await outcomeOfFile(file, head), expected);
    assert.deepEqual(await outcomeOfHash('bb'), expected);
    assert.deepEqual(await outcomeOfError('tx.sequence_too_low', true), expected);
    assert.deepEqual(await outcomeOfError('tx.superseded', false), expected);
  });
}

test('only an unused file is open for signing', async () => {
  responses['txs/status'] = { status: 'unknown', unused: true };
  assert.equal(await outcomeOfFile(file, head), null);
  // Another node may still hold the first attempt.
  assert.equal((await outcomeOfError('fee.cannot_pay', true)).state, 'unknown');
  responses['txs/status'] = { status: 'from a newer node' };
  assert.equal((await outcomeOfFile(file, head)).state, 'unknown');
});

for (const [name, expected, change, lane] of [
  ['unsent', undefined, {}],
  ['in the mempool', 'pending', {}, { sequence: '0', pendingSequence: '1' }],
  ['used', 'unknown', {}, { sequence: '1', pendingSequence: '1' }],
  ['past its expiry time', 'expired', { expiresAtMs: 5 }],
  ['past its last block in lane 0', 'expired', { lane: 0, validUntil: 50 }],
  ['in a lane that may have reset', 'unknown', { validUntil: 50 }],
]) {
  test(`on an older node, a file that is ${name}: ${expected ?? 'open'}`, async () => {
    delete responses['txs/status'];
    responses[`accounts/${sender}`] = { sequence: '0', pendingSequence: '0' };
    responses[`accounts/${sender}/lanes`] = { items: lane ? [{ lane: 7, ...lane }] : [] };
    assert.equal((await outcomeOfFile({ ...file, ...change }, head))?.state, expected);
  });
}

test('a rejected retry does not prove that the first attempt was not executed', async () => {
  delete responses['txs/status'];
  assert.equal(await outcomeOfError('tx.sequence_too_low', false), null);
  assert.equal((await outcomeOfError('tx.sequence_too_low', true)).state, 'unknown');
  assert.equal((await outcomeOfError('tx.expired', true)).state, 'unknown');
  assert.equal((await outcomeOfError('tx.dropped', false)).state, 'pending');
});

test('an unused file that follows an unsubmitted one is queued', async () => {
  responses['txs/status'] = { status: 'unknown', unused: true, queued: true };
  assert.deepEqual(await outcomeOfFile(file, head), { state: 'queued' });
});
