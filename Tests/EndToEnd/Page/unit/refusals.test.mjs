// A node that refuses a payment and keeps it cannot also get its correction executed.

import assert from 'node:assert/strict';
import test, { beforeEach } from 'node:test';
import { clearSiteData, control, mainText, markup, module, responses } from '../support/app.mjs';
import { disk } from '../support/indexeddb.mjs';
import { account, address, dismissRefusals, sender, useSequence } from '../support/payer.mjs';
import { accountProof, execute, finalize } from '../support/prover.mjs';

const { client } = await module('model/node');
const { keyring } = await module('model/session');
const { loadRecords } = await module('model/storage');
const { recordAttempt } = await module('model/transactions/attempts');
const { plan, resend, submit } = await module('model/transactions/transaction');
const { prepareReview, signingControls } = await module('screens/review');
const sent = await module('screens/sent');

const UNSETTLED = { code: 'client.unsettled' };
const payment = (amount) => [{ type: 'transfer', to: address(1), asset: 0, amount }];
const planned = async (actions) => (await plan(sender, actions)).transaction;
const owner = account.authority;

/** Signs a transaction that the node answers with an error. */
async function refused(actions = payment(50n)) {
  let signed;
  responses.txs = null;
  await assert.rejects(submit(sender, actions, { journal: (own) => (signed = own) }));
  return signed;
}

/** The node executes what it has kept. */
async function release({ bytes }, result) {
  responses['txs/status'] = { status: 'succeeded', hash: await finalize(bytes, result) };
  await useSequence(6);
}

/** Becomes a tab that loaded before the refusal, and shares only the disk. */
async function switchTab() {
  const { stores } = disk;
  client.unsettled.clear();
  disk.stores = new Map();
  await loadRecords();
  disk.stores = stores;
}

/** The browser's key is only a session key from now on. */
function useSessionKey() {
  account.authority = { publicKey: '03'.repeat(32) };
  account.sessions = [{ kind: 'ed25519', key: keyring[0].publicKey, lane: 7, may: ['pay'] }];
  responses[`accounts/${sender}/lanes`] = { items: [] };
}

globalThis.sessionStorage = { getItem: () => null };
beforeEach(async (context) => {
  const real = setTimeout;
  context.mock.method(globalThis, 'setTimeout', (run) => real(run));
  client.unsettled.clear();
  await clearSiteData();
  Object.assign(account, { authority: owner, sessions: [] });
  responses['txs/status'] = { status: 'unknown', unused: true };
  await useSequence(5);
});

const LIES = {
  executes: release,
  'executes and denies': () => useSequence(6),
  'claims to hold': () => {
    responses['txs/status'] = { status: 'pending' };
    account.pendingSequence = 6;
  },
};
for (const [lie, tell] of Object.entries(LIES)) {
  test(`no tab signs a correction if the node ${lie} the refused payment`, async () => {
    await tell(await refused());
    responses.txs = execute;
    await assert.rejects(submit(sender, payment(5n)), UNSETTLED);
    await switchTab();
    await assert.rejects(submit(sender, payment(5n)), UNSETTLED);
  });
}

test('a node cannot outwait the refusal', async () => {
  const signed = await refused();
  await release(signed);
  const height = signed.transaction.validUntil + 1;
  account.proof = await accountProof(sender, { sequence: 6, height });
  await assert.rejects(planned(payment(5n)), UNSETTLED);
});

test('a refusal counts on a later attempt too, and a resend does not lift it', async () => {
  const { transaction, bytes } = await refused();
  await dismissRefusals();
  responses['txs/status'] = { status: 'pending' };
  await assert.rejects(resend(transaction, bytes));
  responses.txs = () => Promise.reject(new TypeError('The connection was lost.'));
  await assert.rejects(client.transactions.broadcast(bytes, { timeoutMs: 0 }));
  account.pendingSequence = 6;
  await assert.rejects(planned(payment(5n)), UNSETTLED);
});

test('an earlier payment that timed out at the same sequence does not lift it', async () => {
  responses.txs = () => Promise.reject(new TypeError('The connection was lost.'));
  await assert.rejects(submit(sender, payment(1n), { timeoutMs: 0 }));
  await release(await refused());
  await assert.rejects(planned(payment(5n)), UNSETTLED);
});

test('a correction cannot take the sequence before the refused one', async () => {
  await useSequence(6);
  await refused();
  await useSequence(5);
  await assert.rejects(planned(payment(5n)), UNSETTLED);
});

test('the review links to the refused payment’s outcome, from where it can continue', async () => {
  await release(await refused());
  const review = async () => {
    const data = await prepareReview({ sender, actions: payment(5n) }, new URLSearchParams());
    return signingControls({ data, state: {} });
  };
  assert.doesNotMatch(mainText(await review()), /Sign and send|nothing was paid/);
  const [, id] = markup(await review()).match(/#\/sent\/(\w+)/);
  const screen = async () => mainText(sent.view({ data: await sent.load({ id }) }));
  assert.match(await screen(), /Succeeded.*Sends ?0\.00005 ALT.*Continue(?! anyway)/);
  responses['txs/status'] = { status: 'failed' };
  assert.match(await screen(), /No proof shows its outcome.*Continue anyway/);
  await assert.rejects(planned(payment(5n)), UNSETTLED, 'looking settles nothing');
  globalThis.history = { length: 2, back() {} };
  await control(sent.view({ data: await sent.load({ id }) }), 'Continue anyway')();
  assert.match(mainText(await review()), /Sign and send/);
});

test('only showing the refused payment’s proven result settles it', async () => {
  const intent = { sender, actions: payment(50n) };
  const signed = await refused();
  const { id } = await recordAttempt(intent, signed);
  await useSequence(6);
  responses['txs/status'] = { status: 'succeeded', hash: 'aa' };
  await sent.onShown({ data: await sent.load({ id }) });
  await assert.rejects(planned(payment(5n)), UNSETTLED, 'a claim is no proof');

  await release(signed);
  const data = await sent.load({ id });
  await assert.rejects(planned(payment(5n)), UNSETTLED, 'the user has not seen it');
  assert.match(mainText(sent.view({ data, state: {} })), /already made|Transfer complete/);
  await sent.onShown({ data });
  await switchTab();
  assert.equal((await planned(payment(5n))).sequence, 6);
});

test('a correction replaces an honestly refused payment, and settles it', async () => {
  await refused();
  await switchTab();
  responses.txs = execute;
  assert.equal((await submit(sender, payment(5n))).transaction.sequence, 5);
  await useSequence(6);
  assert.equal((await planned(payment(7n))).sequence, 6);
});

test('a proof that the refused payment failed settles it', async () => {
  await release(await refused(), { isOK: false });
  assert.equal((await planned(payment(5n))).sequence, 6);
  assert.deepEqual(await client.transactions.refusals(), []);
});

test('a refusal delays neither a harmless action nor stopping a thief', async () => {
  await release(await refused());
  disk.writesLeft = 0;
  for (const type of ['claimStake', 'stopChange']) assert.ok(await planned([{ type }]));
});

test('a refused harmless action delays nothing', async () => {
  await release(await refused([{ type: 'claimStake' }]));
  assert.equal((await planned(payment(5n))).sequence, 6);
});

test('a motion’s refused execution stops that of its correction', async () => {
  const execution = (motion) => [{ type: 'executeMotion', motion, contentHash: '00'.repeat(32) }];
  await release(await refused(execution(1)));
  await assert.rejects(planned(execution(2)), UNSETTLED);
});

test('a refusal that cannot be stored shows no reason to correct the payment', async () => {
  responses.txs = null;
  disk.writesLeft = 0;
  await assert.rejects(submit(sender, payment(50n)), { code: 'page.storage' });
});

test('a refused payment stops one in another lane', async () => {
  await refused();
  useSessionKey();
  await assert.rejects(planned(payment(5n)), UNSETTLED);
});

test('a refused payment stops a signature on a shared file', async () => {
  const { transaction } = await refused();
  const file = { ...transaction, lane: 9, sequence: 0, actions: payment(5n) };
  const screen = await module('screens/sign');
  const sets = [{ threshold: 1, keys: [{ ...keyring[0], weight: 1 }] }];
  const data = {
    sets,
    alike: [],
    simulation: { code: 'ok', events: [], proposals: [] },
    status: { height: 1, timeMs: 0 },
    pace: 1,
  };
  const state = { transaction: file, signatures: [], dropped: [], attempts: 0 };
  const page = { data, state, set() {}, reload() {} };
  globalThis.document = { getElementById: () => null };
  await control(screen.view(page), 'Sign')();
  assert.deepEqual([state.problem.code, state.signatures], [UNSETTLED.code, []]);
});

test('a session key’s correction expires with the refused payment', async () => {
  useSessionKey();
  const { transaction } = await refused();
  const { lane, sequence, validUntil } = await planned(payment(5n));
  assert.deepEqual([lane, sequence, validUntil], [7, 0, transaction.validUntil]);
});
