// A single payment is recorded before it is sent, and never repeated unnoticed.

import assert from 'node:assert/strict';
import test, { beforeEach } from 'node:test';
import { clearSiteData, module, responses } from '../support/app.mjs';
import { disk } from '../support/indexeddb.mjs';
import { account, address, sender } from '../support/payer.mjs';

const { earlierAttempt, recordAttempt, sendAttempt } = await module('client/treasury/payments');
const { plan, signed } = await module('client/transactions/transaction');

const payment = { sender, actions: [{ type: 'transfer', to: address(1), asset: 0, amount: 5n }] };

async function record(reviewed) {
  account.pendingSequence += 1;
  const planned = await plan(sender, payment.actions);
  return recordAttempt(payment, { ...planned, bytes: await signed(planned) }, reviewed);
}

beforeEach(clearSiteData);

test('a payment that cannot be recorded fails', async () => {
  disk.writesLeft = 0;
  await assert.rejects(record(), { code: 'page.storage' });
});

test('the same payment is signed again only after a review that showed the first', async () => {
  const results = await Promise.allSettled([record(), record()]);
  assert.deepEqual(
    results.flatMap(({ reason }) => reason?.code ?? []),
    ['page.repeated'],
  );
  responses['txs/status'] = { status: 'unknown', unused: true };
  const { attempt, state } = await earlierAttempt(payment);
  assert.equal(state, 'unsent');
  assert.equal(await earlierAttempt({ ...payment, memo: 'rent' }), undefined);
  await record(attempt);
});

test('a confirmed payment is remembered for a day', async (context) => {
  responses.txs = { status: 'ok', hash: 'aa' };
  await sendAttempt(await record(), {});
  assert.equal((await earlierAttempt(payment)).hash, 'aa');
  const tomorrow = Date.now() + 86_400_000;
  context.mock.method(Date, 'now', () => tomorrow);
  assert.equal(await earlierAttempt(payment), undefined);
});

test('a rejection clears a first submission, but not a repeated one', async () => {
  responses.txs = null;
  responses['txs/status'] = { status: 'unknown' };
  await assert.rejects(sendAttempt(await record(), {}), { outcome: null });
  assert.equal(await earlierAttempt(payment), undefined);
  await assert.rejects(sendAttempt(await record(), { isRetry: true }), {
    outcome: { state: 'unknown' },
  });
  assert.equal((await earlierAttempt(payment)).state, 'unknown');
});
