// A transaction is journaled before it is sent, and never repeated unnoticed.

import assert from 'node:assert/strict';
import test, { beforeEach } from 'node:test';
import { clearSiteData, mainText, markup, module, responses } from '../support/app.mjs';
import { disk } from '../support/indexeddb.mjs';
import { account, address, dismissRefusals, sender, useSequence } from '../support/payer.mjs';
import { signed } from '../support/signing.mjs';
import { accountProof, execute, finalize, trustChain } from '../support/prover.mjs';

const { earlierAttempt, recordAttempt, rethrowAsRepetition, resendAttempt } = await module(
  'model/transactions/attempts',
);
const { plan } = await module('model/transactions/transaction');
const { hashOf } = await module('client/light/blocks');
const { readRecord, updateRecord } = await module('model/storage');
const { prepareReview, signingControls } = await module('screens/review');
const { attemptNotice, outcomeNotice, receipt } = await module('components/outcome');
const sent = await module('screens/sent');

const payment = { sender, actions: [{ type: 'transfer', to: address(1), asset: 0, amount: 5n }] };

async function record(reviewed, intent = payment) {
  await useSequence();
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

const shown = (result) =>
  mainText(receipt(result, { done: 'Transfer complete', next: ['', ''] })).trim();

/** Signs a payment. The node reports `status` for it, and serves a proof of something. */
async function reported(status, proof) {
  const attempt = await record();
  const other = await record(undefined, { ...payment, memo: 'rent' });
  const bytes = Buffer.from((proof === 'another payment' ? other : attempt).signed, 'hex');
  const proven = proof !== 'nothing' && (await finalize(bytes, { isOK: proof !== 'failure' }));
  const hash = await hashOf('alt.txid.v1', Buffer.from(attempt.signed, 'hex'));
  const code = status === 'ok' ? 'ok' : 'test.failed';
  responses.txs = { status, code, hash, height: 9, fee: '9', receipt: { isOK: true } };
  responses[`txs/${hash}`] = responses.txs;
  responses[`txs/${hash}/proof`] = responses[`txs/${proven}/proof`];
  responses['txs/status'] = { status: status === 'ok' ? 'succeeded' : status, hash };
  return attempt;
}

for (const [status, proof, expected] of [
  ['ok', 'success', /^Transfer complete.*block 1\b.*fee was 0 ALT(?!.*unverified)/],
  ['failed', 'success', /^Transfer complete(?!.*unverified)/],
  ['ok', 'failure', /^Failed.*block 1\b/],
]) {
  test(`the result “${status}” with a proof of ${proof}, also after a reload`, async () => {
    const attempt = await reported(status, proof);
    assert.match(shown(await resendAttempt(attempt)), expected);
    const { result, earlier } = await sent.load(attempt);
    assert.match(shown(result), expected);
    assert.doesNotMatch(mainText(attemptNotice(earlier)), /unverified/);
  });
}

/** Makes the node prove a sequence until the test ends. */
async function proveState(context, { sequence }) {
  const { proof } = account;
  account.proof = await accountProof(sender, { sequence });
  context.after(() => Object.assign(account, { proof }));
}

for (const [status, proof, state] of [
  ['ok', 'another payment', { sequence: 0 }],
  ['ok', 'nothing', { sequence: 999 }],
  ['failed', 'nothing', { sequence: 999 }],
  ['ok', 'nothing', { sequence: 0 }],
]) {
  const name = `“${status}” with a proof of ${proof} in the state ${JSON.stringify(state)}`;
  test(`the result ${name} is unknown, until an honest node settles it`, async (context) => {
    const attempt = await reported(status, proof);
    await proveState(context, state);
    await assert.rejects(resendAttempt(attempt), ({ outcome }) => outcome.state === 'unknown');
    const { result, earlier } = await sent.load(attempt);
    assert.ok(!result && !earlier.attempt.paidBy);
    assert.match(mainText(attemptNotice(earlier)), /Unknown to this node/);
    responses['txs/status'] = { status: 'unknown', unused: true };
    assert.equal((await earlierAttempt(payment)).state, 'unsent');
    responses.txs = execute;
    assert.match(shown({ fee: 0, ...(await resendAttempt(attempt)) }), /^Transfer complete/);
  });
}

test('after the trusting period, an outcome is unknown until a checkpoint', async (context) => {
  const attempt = await reported('ok', 'success');
  trustChain('main');
  context.after(() => trustChain());
  await assert.rejects(resendAttempt(attempt), { outcome: { state: 'unknown', hasLapsed: true } });
  const notice = mainText(attemptNotice(await earlierAttempt(payment)));
  assert.match(notice, /Unknown to this node.*Confirm a recent checkpoint/);
  trustChain();
  assert.equal((await earlierAttempt(payment)).state, 'succeeded');
});

test('after the trusting period, only securing the account can be signed', async (context) => {
  trustChain('main');
  context.after(() => trustChain());
  const stop = { type: 'stopChange' };
  for (const actions of [payment.actions, [stop, ...payment.actions]])
    await assert.rejects(plan(sender, actions), { code: 'client.trust_expired' });
  assert.ok((await plan(sender, [stop])).isWhole);
});

test('a balance from an old or forgeable block is marked as unverified', async (context) => {
  const { found, proven, verdictOf } = await module('model/light/seal');
  const read = async () =>
    verdictOf(await proven(`accounts/${sender}`, {}, async () => ({}), { awaitsVerdict: true }));
  context.after(() => trustChain());
  for (const [now, verdict, reason] of [
    [600_000, 'passed', /^undefined$/],
    [600_001, 'failed', /over 10 minutes old/],
    [15 * 86_400_000, 'failed', /could have forged/],
  ]) {
    context.mock.method(Date, 'now', () => now);
    trustChain('main', 21 * 86_400_000);
    assert.equal(await read(), verdict);
    assert.match(`${found.reason}`, reason);
    context.mock.restoreAll();
  }
});

test('a node’s sentences never replace the app’s advice', async () => {
  await record();
  const [detail, hint] = ['It was dropped.', 'Pay again.'];
  responses['txs/status'] = { status: 'pending', detail };
  const earlier = await earlierAttempt(payment);
  assert.doesNotMatch(mainText(outcomeNotice({ ...earlier, detail })), /dropped/);
  const problem = { status: 422, code: 'fee.too_low', message: detail, hint };
  const text = mainText(signingControls({ data: await review(payment), state: { problem } }));
  assert.match(text, /not confirmed.*may still execute.*\(unverified\): “It was dropped/);
  assert.doesNotMatch(text, /Pay again/);
});

test('the link to a new proposal comes from its receipt', async () => {
  const content = { type: 'submitProposal', title: 'Roof', body: '', actions: [], conditions: [] };
  const attempt = await record(undefined, { sender, actions: [{ ...content, deposit: 1n }] });
  // The end of the first event, an amount of 32, looks like the start of a proposal's.
  const events = [`2000${'00'.repeat(6)}0102`, '20000800000000000000'].map(
    (each) => each + 'c8'.repeat(32),
  );
  responses.txs = async (_, bytes) => ({
    status: 'ok',
    hash: await finalize(bytes, { events }),
    events: [{ type: 'proposalSubmitted', proposal: 7 }],
  });
  assert.match(markup(receipt(await resendAttempt(attempt), {})), /proposals\/8"/);
});

test('a confirmed payment is remembered for a day', async (context) => {
  responses.txs = execute;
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
    await assert.rejects(record(), { code: 'client.unsettled' });
    await dismissRefusals();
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
  responses.txs = execute;
  const first = await record();
  await resendAttempt(first);
  const hash = await finalize(Buffer.from((await record(first)).signed, 'hex'), { isOK: false });
  responses['txs/status'] = { status: 'failed', hash };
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

test('an invitation’s link is kept until its acceptance is proven', async (context) => {
  const { invitationKey } = await module('model/accounts/invitations');
  const { bytesOf } = await module('client/wire');
  const { chain } = await module('model/session');
  const { load } = await module('screens/invite');
  const [secret, from, { genesisHash }] = ['03'.repeat(32), address(4), chain];
  const { transaction } = await plan(sender, [{ type: 'acceptInvitation', invitation: 1 }]);
  chain.genesisHash = '00'.repeat(32);
  context.after(() => Object.assign(chain, { genesisHash }));
  const query = `${new URLSearchParams({ chain: chain.genesisHash, from, secret })}`;
  const unsigned = Buffer.from(bytesOf(transaction)).toString('hex');
  let saved = JSON.stringify({ step: 'review', query, account: sender, outcome: '', unsigned });
  globalThis.sessionStorage = { getItem: () => saved, setItem: (_, text) => (saved = text) };
  const { publicKey: key } = await invitationKey(secret);
  const { fetch } = globalThis;
  context.mock.method(globalThis, 'fetch', (url, options) =>
    url.pathname.endsWith(key)
      ? Response.json({ code: 'invitation.not_found' }, { status: 404 })
      : fetch(url, options),
  );
  const events = [{ type: 'invitationAccepted', key, member: sender }];
  responses[`accounts/${from}/history`] = { items: [{ events }] };
  responses['txs/status'] = { status: 'succeeded', hash: 'aa' };
  const page = { isOpen: () => false };
  assert.equal((await load(page)).problem.code, 'page.unverified');
  assert.ok(saved.includes(secret));
  responses['txs/status'].hash = await finalize(bytesOf(transaction));
  assert.equal((await load(page)).step, 'done');
});
