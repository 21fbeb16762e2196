// A transaction is journaled before it is sent, and never repeated unnoticed.

import assert from 'node:assert/strict';
import test, { beforeEach } from 'node:test';
import { clearSiteData, mainText, module, responses } from '../support/app.mjs';
import { disk } from '../support/indexeddb.mjs';
import { account, address, sender } from '../support/payer.mjs';
import { signed } from '../support/signing.mjs';
import { finalize } from '../support/prover.mjs';

const { earlierAttempt, recordAttempt, rethrowAsRepetition, resendAttempt } = await module(
  'model/transactions/attempts',
);
const { plan } = await module('model/transactions/transaction');
const { hashOf } = await module('client/light/blocks');
const { readRecord, updateRecord } = await module('model/storage');
const { prepareReview, signingControls } = await module('screens/review');
const { attemptNotice, receipt } = await module('components/outcome');
const sent = await module('screens/sent');

const payment = { sender, actions: [{ type: 'transfer', to: address(1), asset: 0, amount: 5n }] };

async function record(reviewed, intent = payment) {
  account.pendingSequence += 1;
  return recordAttempt(intent, await signed(await plan(sender, intent.actions)), reviewed);
}

globalThis.sessionStorage = { getItem: () => null };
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

test('a dry run that fails after another tab has signed reports the repetition', async () => {
  const problem = { code: 'tx.sequence_too_low' };
  responses['txs/status'] = { status: 'succeeded', hash: 'aa' };
  await assert.rejects(rethrowAsRepetition(problem, payment), problem);
  const attempt = await record();
  await assert.rejects(rethrowAsRepetition(problem, payment), { code: 'page.repeated' });
  await assert.rejects(rethrowAsRepetition(problem, payment, attempt), problem);
});

for (const [status, proof, expected] of [
  ['ok', 'success', /^Transfer complete.*block 1\b.*fee was 0 ALT(?!.*unverified)/],
  ['failed', 'success', /^Transfer complete(?!.*unverified)/],
  ['ok', 'failure', /^Failed(?!.*unverified)/],
  ['ok', 'another payment', /unverified/],
  ['ok', 'nothing', /unverified/],
  ['failed', 'nothing', /unverified/],
]) {
  test(`the result “${status}” with a proof of ${proof}, also after a reload`, async () => {
    const attempt = await record();
    const other = await record(undefined, { ...payment, memo: 'rent' });
    const bytes = Buffer.from((proof === 'another payment' ? other : attempt).signed, 'hex');
    const hash = proof === 'nothing' ? 'aa' : await finalize(bytes, { isOK: proof !== 'failure' });
    const claim = { status, hash, height: 9, fee: '9', isVerified: true };
    const own = await hashOf('alt.txid.v1', Buffer.from(attempt.signed, 'hex'));
    Object.assign(responses, { txs: { ...claim, hash: own }, [`txs/${hash}`]: claim });
    responses[`txs/${own}`] ??= { ...claim, hash: own };
    responses[`txs/${own}/proof`] = responses[`txs/${hash}/proof`];
    responses['txs/status'] = { status: status === 'ok' ? 'succeeded' : status, hash };
    const shown = (result) =>
      mainText(receipt(result, { done: 'Transfer complete', next: ['', ''] })).trim();
    assert.match(shown(await resendAttempt(attempt)), expected);
    const { result, earlier } = await sent.load(attempt);
    assert.match(shown(result), expected);
    assert.equal(/unverified/.test(mainText(attemptNotice(earlier))), !result.isVerified);
  });
}

test('a confirmed payment is remembered for a day', async (context) => {
  responses.txs = { status: 'ok' };
  const { hash } = await resendAttempt(await record());
  assert.deepEqual([(await earlierAttempt(payment)).hash, hash.length], [hash, 64]);
  const tomorrow = Date.now() + 86_400_000;
  context.mock.method(Date, 'now', () => tomorrow);
  assert.equal(await earlierAttempt(payment), undefined);
});

for (const [name, response] of [
  ['rejection', null],
  ['failure', { status: 'failed' }],
]) {
  test(`a ${name} that the node reports does not clear the way for another signature`, async () => {
    responses.txs = response;
    responses['txs/status'] = { status: 'unknown', unused: true };
    await resendAttempt(await record()).catch(() => {});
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

const review = (deed) => prepareReview({ sender, ...deed }, new URLSearchParams());
const controls = async (deed) => mainText(signingControls({ data: await review(deed), state: {} }));

/** Signs a review, with changes that are no part of its attempt's ID. */
async function signReview(deed, change) {
  responses['txs/status'] = { status: 'unknown', unused: true };
  const { intent, earlier, ...planned } = await review(deed);
  const transaction = { ...planned.transaction, ...change };
  await recordAttempt(intent, await signed({ ...planned, transaction }), earlier?.attempt);
}

test('a review resends only the actions and the fee payer that it shows', async () => {
  const content = { type: 'submitProposal', title: 'Roof', body: '', actions: [], conditions: [] };
  const deed = { action: { ...content, deposit: 1n } };
  for (const change of [{ actions: [{ ...content, deposit: 9n }] }, { feePayer: address(2) }]) {
    await signReview(deed, change);
    assert.match(await controls(deed), /See the signed transaction Make another/);
  }
  await signReview(deed);
  assert.match(await controls(deed), /Resend Make another/);
});

test('a call with a relative time is a duplicate when that time has moved on', async () => {
  const { call } = await module('screens/deeds');
  const grant = (text, value) => {
    const given = [{ type: 'u64', text, value, isTime: true }];
    const draft = { contract: address(3), method: 'grant', payments: [], depositMax: '0', given };
    globalThis.sessionStorage = { getItem: () => JSON.stringify(draft) };
    return call();
  };
  await signReview(await grant('now', '1000'));
  assert.match(await controls(await grant('now', '2000')), /See the signed transaction/);
  assert.equal((await review(await grant('+1d', '86402000'))).earlier, undefined);
});

test('a session grant is a duplicate although its lane and expiry differ', async (context) => {
  const { forms } = await module('screens/keys');
  responses[`accounts/${sender}/lanes`] = { items: [] };
  const grant = (lasts) =>
    forms.grant.deed(
      { key: 'ee'.repeat(32), lasts, daily: [] },
      { account: { address: sender, sessions: [] } },
      new URLSearchParams('may=vote'),
    );
  await signReview(await grant(60_000));
  const later = Date.now() + 5_000;
  context.mock.method(Date, 'now', () => later);
  assert.match(await controls(await grant(60_000)), /See the signed transaction Make another/);
  assert.equal((await review(await grant(120_000))).earlier, undefined);
});

test('a repetition that fails does not hide the payment before it', async () => {
  responses.txs = { status: 'ok' };
  const first = await record();
  await resendAttempt(first);
  await record(first);
  responses['txs/status'] = { status: 'failed' };
  assert.match(await controls(payment), /Failed.*already made this payment/);
});

test('a full journal forgets a success before an unconfirmed transaction', async () => {
  const open = await record();
  const paid = Array.from({ length: 199 }, (_, id) => ({ ...open, id, paidBy: 'aa' }));
  await updateRecord('payments.00', () => [open, ...paid]);
  await record(undefined, { ...payment, memo: 'rent' });
  const [first, second] = readRecord('payments.00');
  assert.deepEqual([first.id, second.id], [open.id, 1]);
});
