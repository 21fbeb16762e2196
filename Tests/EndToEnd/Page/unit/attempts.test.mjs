// A transaction is journaled before it is sent, and never repeated unnoticed.

import assert from 'node:assert/strict';
import test, { beforeEach } from 'node:test';
import { clearSiteData, module, responses } from '../support/app.mjs';
import { disk } from '../support/indexeddb.mjs';
import { account, address, sender } from '../support/payer.mjs';

const { earlierAttempt, recordAttempt, sendAttempt } = await module('client/transactions/attempts');
const { plan, signWith } = await module('client/transactions/transaction');
const { keyring } = await module('client/session');

const payment = { sender, actions: [{ type: 'transfer', to: address(1), asset: 0, amount: 5n }] };

async function record(reviewed, intent = payment) {
  account.pendingSequence += 1;
  const planned = await plan(sender, intent.actions);
  const signatures = await signWith(keyring, planned.transaction);
  return recordAttempt(intent, { ...planned, signatures }, reviewed);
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
  await sendAttempt(await record());
  assert.equal((await earlierAttempt(payment)).hash, 'aa');
  const tomorrow = Date.now() + 86_400_000;
  context.mock.method(Date, 'now', () => tomorrow);
  assert.equal(await earlierAttempt(payment), undefined);
});

for (const [name, response] of [
  ['rejection', null],
  ['failure', { status: 'failed', hash: 'aa' }],
]) {
  test(`a ${name} that the node reports does not clear the way for another signature`, async () => {
    responses.txs = response;
    await sendAttempt(await record()).catch(() => {});
    await assert.rejects(record(), { code: 'page.repeated' });
  });
}

test('a proposal is a duplicate even if its deposit has changed', async () => {
  const content = { type: 'submitProposal', title: 'Roof', body: '', actions: [], conditions: [] };
  const propose = (deposit) => record(undefined, { sender, actions: [{ ...content, deposit }] });
  await propose(1n);
  await assert.rejects(propose(2n), { code: 'page.repeated' });
});

test('neither an earlier attempt nor a full disk keeps a user from stopping a thief', async () => {
  const stop = () => record(undefined, { sender, actions: [{ type: 'stopChange' }] });
  account.sequence = 0;
  await stop();
  assert.ok((await stop()).signed);
  disk.writesLeft = 0;
  assert.ok((await stop()).signed);
});
