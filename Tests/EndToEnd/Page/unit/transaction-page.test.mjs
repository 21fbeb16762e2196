// The transaction page shows a result, and the content beside it, only from a receipt's proof.

import assert from 'node:assert/strict';
import test from 'node:test';
import { fullText, module, responses } from '../support/app.mjs';
import { address, sender } from '../support/payer.mjs';
import { finalize, trustChain } from '../support/prover.mjs';

const { bytesOf } = await module('client/wire');
const { plan } = await module('model/transactions/transaction');
const { load, view } = await module('screens/transaction');

const actions = [{ type: 'transfer', to: address(1), asset: 0, amount: 5 }];
const { transaction } = await plan(sender, actions, { memo: 'Rent' });
const LIES = { sender: address(2), memoText: 'Gift', actions: [], height: 77, fee: '9', maxFee: 9 };
const FAILURE = { status: 'failed', code: 'bank.insufficient_funds', error: 'Pay again.' };

/** The page's text if the chain has this result, and the node reports another. */
async function page(report, { isOK = true, hasProof = true } = {}) {
  const id = await finalize(bytesOf(transaction), { isOK, height: 12 });
  if (!hasProof) delete responses[`txs/${id}/proof`];
  responses[`txs/${id}`] = report && { hash: id, events: [], ...LIES, ...report };
  return fullText(view({ id, data: await load({ id }) })).trim();
}

for (const report of [{ status: 'ok' }, FAILURE, { status: 'pending' }, null]) {
  test(`a proven success overrides the report ${JSON.stringify(report)}`, async () => {
    const text = await page(report);
    assert.match(text, /^Succeeded.*Block ?12.*Rent.*"amount":"5"/);
    assert.doesNotMatch(text, /Gift|Pay again|Failed/);
  });
}

test('a proven failure overrides a reported success, and its reason is marked', async () => {
  assert.match(await page({ status: 'ok' }, { isOK: false }), /^Failed/);
  assert.match(await page(FAILURE, { isOK: false }), /^Failed.*reason \(unverified\): “Pay again/);
});

for (const report of [{ status: 'ok' }, FAILURE, { status: 'expired' }]) {
  test(`“${report.status}” without a proof is unknown`, async () => {
    const text = await page(report, { hasProof: false });
    assert.match(text, /Unknown to this node.*Unverified: everything below.*Gift/);
    assert.doesNotMatch(text, /Succeeded|Failed|Expired|Pay again/);
  });
}

test('a pending transaction gets the app’s own advice', async () => {
  const text = await page({ status: 'pending', error: 'Pay again.' }, { hasProof: false });
  assert.match(text, /Pending.*Do not create a new one/);
  assert.doesNotMatch(text, /Pay again/);
});

test('a proof counts only within the trusting period', async (context) => {
  trustChain('main');
  context.after(() => trustChain());
  assert.match(await page({ status: 'ok' }), /Unknown to this node/);
});
