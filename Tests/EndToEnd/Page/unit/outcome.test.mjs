import assert from 'node:assert/strict';
import test from 'node:test';
import { module, responses } from '../support/app.mjs';

const { addressText } = await module('client/address');
const { client } = await module('model/node');
const { bytesOf } = await module('client/wire');
const { broadcast, claimedOutcome } = client.transactions;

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

/** The outcome that a rejection carries, or the result that replaces it. */
async function afterRejection(context, code, isFirst) {
  const { fetch } = globalThis;
  const rejecting = context.mock.method(globalThis, 'fetch', (url, options) =>
    url.pathname === '/v1/txs' ? Response.json({ code }, { status: 409 }) : fetch(url, options),
  );
  const outcome = await broadcast(bytesOf(file), { isFirst }).catch((problem) => problem.outcome);
  rejecting.mock.restore();
  return outcome;
}

for (const state of ['pending', 'succeeded', 'failed', 'expired', 'replaced', 'unknown']) {
  test(`the node reports ${state} without a proof`, async (context) => {
    responses['txs/status'] = { status: state, hash: 'aa', unused: false, detail: 'Why.' };
    const expected = { state, hash: 'aa' };
    assert.deepEqual(await claimedOutcome(file), expected);
    responses['txs/aa'] = { hash: 'aa', code: state };
    const shown = { state: state === 'pending' ? state : 'unknown' };
    assert.deepEqual(await afterRejection(context, 'tx.sequence_too_low', false), shown);
    assert.deepEqual(await afterRejection(context, 'tx.superseded', true), shown);
  });
}

test('only an unused file is open for signing', async (context) => {
  responses['txs/status'] = { status: 'unknown', unused: true };
  assert.equal((await claimedOutcome(file)).state, 'unsent');
  // Another node may still hold the first attempt.
  assert.equal((await afterRejection(context, 'fee.cannot_pay', false)).state, 'unsent');
  responses['txs/status'] = { status: 'from a newer node' };
  assert.equal((await claimedOutcome(file)).state, 'unknown');
});

test('a rejected retry does not prove that the first attempt was not executed', async (context) => {
  delete responses['txs/status'];
  assert.equal(await afterRejection(context, 'tx.sequence_too_low', true), undefined);
  for (const code of ['tx.sequence_too_low', 'tx.expired'])
    assert.equal((await afterRejection(context, code, false)).state, 'unknown');
  responses['txs/status'] = { status: 'unknown', unused: true };
  assert.equal((await afterRejection(context, 'tx.dropped', true)).state, 'pending');
});

test('the result of another transaction confirms nothing', async () => {
  responses.txs = { status: 'ok', hash: 'aa' };
  await assert.rejects(broadcast(bytesOf(file), { timeoutMs: 1 }), { code: 'client.unconfirmed' });
});

test('an unused file that follows an unsubmitted one is queued', async () => {
  responses['txs/status'] = { status: 'unknown', unused: true, queued: true };
  assert.deepEqual(await claimedOutcome(file), { state: 'queued' });
});
