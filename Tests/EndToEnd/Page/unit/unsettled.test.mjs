// A sequence comes from a proof or from the client's own transactions, and an unsettled payment is
// not repeated.

import assert from 'node:assert/strict';
import test, { beforeEach } from 'node:test';
import { clearSiteData, module, responses } from '../support/app.mjs';
import { account, address, sender, useSequence } from '../support/payer.mjs';
import { execute, finalize } from '../support/prover.mjs';

const { bytesOf } = await module('client/wire');
const { client } = await module('model/node');
const { keyring } = await module('model/session');
const { signerOf } = await module('model/transactions/transaction');
const { broadcast, plan, sign } = client.transactions;

const keys = keyring.map(signerOf);
const rent = { sender, actions: [{ type: 'transfer', to: address(1), asset: 0, amount: 5n }] };
const sequenceOf = async (intent) => (await plan(intent, { keys })).transaction.sequence;
const signed = async (intent) => sign((await plan(intent, { keys })).transaction, keys);

/** Sends a transaction, and gets an error instead of its outcome. */
async function interrupted(intent, { isKept = true } = {}) {
  const sent = await signed(intent);
  responses.txs = null;
  await assert.rejects(broadcast(sent.bytes, { isFirst: true }));
  if (isKept) account.pendingSequence += 1;
  return sent;
}

/** Finalizes a transaction without the client's knowledge. */
async function include(bytes, result) {
  responses['txs/status'] = { status: 'succeeded', hash: await finalize(bytes, result) };
  await useSequence(6);
}

beforeEach(async (context) => {
  const real = setTimeout;
  context.mock.method(globalThis, 'setTimeout', (run) => real(run));
  client.unsettled.clear();
  await clearSiteData();
  responses['txs/status'] = { status: 'pending' };
  await useSequence(5);
});

test('a node can choose neither a used sequence nor a later one', async () => {
  account.pendingSequence = 4;
  assert.equal(await sequenceOf(rent), 5);
  account.pendingSequence = 6;
  await assert.rejects(sequenceOf(rent), { code: 'client.busy' });
});

test('planning waits for another client’s pending transaction', async () => {
  account.pendingSequence = 6;
  const planned = sequenceOf(rent);
  await new Promise((done) => setTimeout(done));
  await useSequence(6);
  assert.equal(await planned, 6);
});

test('nothing that is pending delays stopping a thief', async () => {
  await interrupted(rent);
  account.pendingSequence = 9;
  assert.equal(await sequenceOf({ sender, actions: [{ type: 'stopChange' }] }), 5);
});

test('a client continues after its own pending transactions, and no further', async () => {
  responses.txs = () => Promise.reject(new TypeError('The connection was lost.'));
  for (const memo of ['March', 'April']) {
    const { bytes } = await signed({ ...rent, memo });
    await assert.rejects(broadcast(bytes, { timeoutMs: 0 }), { code: 'client.unconfirmed' });
    account.pendingSequence += 1;
  }
  assert.equal(await sequenceOf(rent), 7);
  account.pendingSequence = 8;
  await assert.rejects(sequenceOf(rent), { code: 'client.busy' });
});

test('a corrected payment takes the sequence of a refused one, or is not signed', async () => {
  const corrected = { sender, actions: [{ ...rent.actions[0], amount: 6n }] };
  const { bytes } = await interrupted(rent, { isKept: false });
  assert.equal(await sequenceOf(corrected), 5);
  const refusal = { code: 'client.unsettled', bytes };
  account.pendingSequence = 6;
  await assert.rejects(sequenceOf(corrected), refusal);
  account.pendingSequence = 5;
  const correction = await interrupted(corrected, { isKept: false });
  await include(bytes);
  await assert.rejects(broadcast(correction.bytes));
  for (const _ of [1, 2]) await assert.rejects(sequenceOf(corrected), refusal);
  responses.txs = execute;
  await broadcast(bytes);
  assert.equal(await sequenceOf(corrected), 6);
});

test('a repeat is refused until the caller has the proven result', async () => {
  const { bytes } = await interrupted(rent);
  const refusal = { code: 'client.unsettled', bytes };
  await assert.rejects(sequenceOf(rent), refusal);
  await include(bytes);
  for (const _ of [1, 2]) await assert.rejects(sequenceOf(rent), refusal);
  for (const status of ['failed', 'expired', 'replaced']) {
    responses['txs/status'] = { status };
    await assert.rejects(sequenceOf(rent), refusal);
  }
  responses.txs = execute;
  await broadcast(bytes);
  assert.equal(await sequenceOf(rent), 6);
});

test('a repeat takes the sequence of a lost attempt, and either result settles both', async () => {
  await interrupted(rent, { isKept: false });
  const { transaction, bytes } = await interrupted(rent, { isKept: false });
  assert.equal(transaction.sequence, 5);
  await include(bytes);
  await assert.rejects(sequenceOf(rent), { code: 'client.unsettled', bytes });
  responses.txs = execute;
  await broadcast(bytes);
  assert.equal(await sequenceOf(rent), 6);
});

test('a payment that is proven to have failed or been replaced can be repeated', async () => {
  await include((await interrupted(rent)).bytes, { isOK: false });
  assert.equal(await sequenceOf(rent), 6);
  await useSequence(5);
  await include(bytesOf({ ...(await interrupted(rent)).transaction, memo: 'aa' }));
  assert.equal(await sequenceOf(rent), 6);
});

test('a harmless repeat, or one with a chosen sequence, is not refused', async () => {
  const claim = { sender, actions: [{ type: 'claimStake' }] };
  for (const intent of [rent, claim, claim]) await interrupted(intent);
  assert.equal(await sequenceOf({ ...rent, sequence: 8 }), 8);
});
