// No sequence of interruptions and retries pays a row twice.

import assert from 'node:assert/strict';
import test from 'node:test';
import { module, responses, storage } from './app.mjs';

const { addressText } = await module('client/address');
const { openRun, savedRun } = await module('client/bulk/journal');
const { planBatch, runStatus, sendBatch } = await module('client/bulk/sender');
const { invitationKey } = await module('client/invitations');
const { chain, keyring } = await module('client/session');

Object.defineProperty(globalThis, 'navigator', {
  value: { locks: { request: (_, task) => task() } },
});
const address = (byte) => addressText(new Uint8Array(32).fill(byte), 'alth');
const sender = address(200);
keyring.push(await invitationKey('01'.repeat(32)));
chain.parameters = [{ name: 'fees.priceFloor', value: { numerator: 1, denominator: 1000 } }];
const account = {
  address: sender,
  pendingSequence: 0,
  authority: { publicKey: keyring[0].publicKey },
};
Object.assign(responses, {
  status: { height: 1, timeMs: 0 },
  [`accounts/${sender}`]: account,
  'txs/simulate': { code: 'ok', gasUsed: 1 },
});
const rows = Array.from({ length: 70 }, (_, at) => ({
  label: '',
  action: { type: 'transfer', to: address(at), asset: 0, amount: '5' },
}));
const open = (list = rows, memo = '') => openRun({ sender, memo, notes: [], rows: list });

/** Signs the first batch and loses the response. `sent` is the journal entry at each submission. */
async function interrupted() {
  storage.clear();
  const id = await open();
  const reviewed = await planBatch(savedRun(id), savedRun(id).batches[0]);
  const sent = [];
  responses.txs = () =>
    sent.push(savedRun(id).batches[0].file) > 1 ? { status: 'ok', hash: 'aa' } : null;
  await assert.rejects(sendBatch(id, 0, reviewed));
  assert.ok(sent[0], 'recorded before it is sent');
  account.pendingSequence += 1;
  return { id, reviewed, sent };
}

for (const [status, submissions, transactions, stage] of [
  [{ status: 'succeeded', hash: 'aa' }, 1, 1, 'paid'],
  [{ status: 'unknown' }, 1, 1, 'blocked'],
  [{ status: 'unknown', unused: true }, 2, 1, 'paid'],
  [{ status: 'pending' }, 2, 1, 'paid'],
  [{ status: 'failed' }, 2, 2, 'paid'],
  [{ status: 'expired' }, 2, 2, 'paid'],
  [{ status: 'replaced' }, 2, 2, 'paid'],
]) {
  test(`retrying a batch that is ${JSON.stringify(status)}`, async () => {
    const { id, reviewed, sent } = await interrupted();
    responses['txs/status'] = status;
    await sendBatch(id, 0, reviewed);
    await sendBatch(id, 0, reviewed);
    assert.deepEqual([sent.length, new Set(sent).size], [submissions, transactions]);
    assert.deepEqual(
      (await runStatus(id)).statuses.map((each) => each.stage),
      [stage, 'unsigned'],
    );
  });
}

test('a reordered list resumes, and an edited one needs another note', async () => {
  const { id } = await interrupted();
  assert.equal(await open(rows.toReversed()), id);
  await assert.rejects(open(rows.slice(1)), { code: 'page.already_paid' });
  assert.notEqual(await open(rows, 'April'), id);
});

test('a corrected list replaces its unsigned version', async () => {
  storage.clear();
  const id = await open();
  await open(rows.slice(1));
  await assert.rejects(sendBatch(id, 0), { code: 'page.no_list' });
});

test('nothing is sent unless it can be recorded', async (context) => {
  const { id, reviewed, sent } = await interrupted();
  context.mock.method(localStorage, 'setItem', () => assert.fail('full'));
  await assert.rejects(sendBatch(id, 1, reviewed), { code: 'page.storage' });
  assert.equal(sent.length, 1);
});
