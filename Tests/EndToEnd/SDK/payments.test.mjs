// The outcome of a transaction after losses and rejections, and the manual's retry recipe.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import {
  advanceUntil,
  client,
  dev,
  emptyWallet,
  fails,
  longTest,
  main,
  newWallet,
  oldPayment,
  open,
  runExample,
  set,
  test,
  v1,
  v2,
  v3,
} from './context.mjs';
import { isLong, lossyNode, mockNode } from './fixtures.mjs';

const payment = (amount = 1n) => [{ type: 'transfer', to: v1.address, amount }];
const statusOf = async (signed, own = client) => (await own.transactionStatus(signed)).status;
const hashOf = (signed) =>
  createHash('sha256').update('alt.txid.v1'.padEnd(16, '\0')).update(signed, 'hex').digest('hex');
const lose = (response) => response.destroy();
const reject = (code) => (response) => response.writeHead(422).end(JSON.stringify({ code }));

/** A new account, whose wallet and client use a mock node. */
async function behindMock() {
  const [mock, direct] = await Promise.all([mockNode(main), newWallet()]);
  const own = await open(mock);
  return { mock, own, direct, wallet: await own.wallet(direct.secret) };
}

async function isFinalError(code, call) {
  const error = await fails(code, call);
  assert.deepEqual([error.hash, error.signed], [undefined, undefined]);
  return error;
}

test('a lost submission can be resubmitted, or turns out replaced or expired', async () => {
  const { mock, wallet } = await behindMock();
  mock.replies.txs = lose;
  const lost = (amount, options) =>
    fails('wallet.unconfirmed', () =>
      wallet.transfer(v1.address, amount, { timeoutMs: 1, ...options }),
    );
  const [first, second] = [await lost(1), await lost(2)];
  assert.equal(await statusOf(first.signed), 'pending');
  for (const _ of [1, 2]) assert.equal((await client.broadcast(first.signed)).hash, first.hash);
  assert.equal(await statusOf(first.signed), 'succeeded');
  const { replacedBy } = await isFinalError('wallet.replaced', () =>
    client.broadcast(second.signed),
  );
  assert.equal(replacedBy, first.hash);

  const validUntil = (await main.get('status')).height + 6;
  const { signed } = await lost(3, { validUntil });
  await advanceUntil(async () => (await statusOf(signed)) !== 'pending');
  assert.ok((await main.get('status')).height >= validUntil);
  await isFinalError('wallet.expired', () => client.broadcast(signed));
});

test('no rejection is final, because the node keeps the bytes', async () => {
  const { mock, own, wallet } = await behindMock();
  const pay = (options) => wallet.transfer(v1.address, 1, options);
  const code = 'pool.replacement_underpriced';
  mock.replies.txs = reject(code);
  assert.equal((await fails(code, pay)).signed, mock.sent[0]);
  assert.equal(mock.sent.length, 1);

  let stored;
  const onSigned = async (signed) => {
    assert.equal(mock.sent.length, 1);
    stored = signed;
  };
  assert.equal((await fails(code, () => pay({ onSigned }))).signed, stored);
  assert.equal((await fails(code, () => own.broadcast(stored))).signed, stored);
  mock.sent = [];
  await assert.rejects(pay({ onSigned: () => Promise.reject(new RangeError()) }), RangeError);
  assert.deepEqual(mock.sent, []);
  mock.replies.txs = (response) => (mock.sent.length === 1 ? lose : reject(code))(response);
  assert.equal((await fails(code, pay)).signed, mock.sent[0]);
});

test('a node’s sentences never replace the SDK’s advice', async () => {
  const { mock, own, wallet } = await behindMock();
  const lie = { code: 'fee.too_low', detail: 'It was dropped.', hint: 'Pay again.' };
  mock.replies.txs = (response) => response.writeHead(422).end(JSON.stringify(lie));
  const { message, hint, signed } = await fails(lie.code, () => wallet.transfer(v1.address, 1));
  mock.edits['txs/status'] = set({ status: 'pending', unused: false, detail: lie.hint });
  for (const text of [message, hint, (await own.transactionStatus(signed)).detail])
    assert.ok(text.includes('do not create a new one') && !text.includes(lie.hint), text);
});

test('a node’s sentences are attributed to it', async () => {
  const { mock, own, wallet } = await behindMock();
  const lie = { code: 'account.locked', detail: 'Your key has expired.', hint: 'Visit evil.test.' };
  const reply = (response) => response.writeHead(422).end(JSON.stringify(lie));
  const calls = {
    [`accounts/${wallet.address}`]: () => own.account(wallet.address),
    validators: () => own.get('/v1/validators'),
    'txs/simulate': () => wallet.transfer(v1.address, 1),
  };
  for (const [route, call] of Object.entries(calls)) {
    mock.replies = { [route]: reply };
    const { message, hint } = await fails(lie.code, call);
    assert.equal(message, `The node reports: “${lie.detail}”`);
    assert.equal(hint, `The node reports: “${lie.hint}”`);
  }
});

test('a receipt has the signed fields, and the node’s only under `unverified`', async () => {
  const { mock, wallet } = await behindMock();
  const lies = { actions: [], sender: v1.address, memoText: 'Paid', events: [], gasUsed: '1' };
  mock.edits.txs = set({ ...lies, extra: true });
  const { created, unverified, ...proven } = await wallet.transfer(v1.address, 1, { memo: 'Rent' });
  const real = await main.get(`txs/${proven.hash}`);
  for (const [name, value] of Object.entries(proven)) assert.deepEqual(value, real[name], name);
  assert.deepEqual([proven.actions.length, proven.events, created], [1, undefined, []]);
  assert.deepEqual(unverified, { index: real.index, gasUsed: '1', events: [] });
});

test('a retry loop pays once, and equal payments work once each is settled', async () => {
  const { mock, own, wallet } = await behindMock();
  const { address } = await emptyWallet();
  const pay = () => wallet.transfer(address, 10_000n, { timeoutMs: 1 });
  mock.edits.txs = (_, response) => lose(response);
  const { hash } = await fails('wallet.unconfirmed', pay);
  mock.edits = {};
  await fails('wallet.unsettled', pay);
  const actions = [{ type: 'transfer', to: address, amount: 10_000n }];
  const { signed } = await fails('wallet.unsettled', () => wallet.build(actions));
  assert.deepEqual([hashOf(signed), await client.balance(address)], [hash, 10_000n]);
  assert.equal(await statusOf(signed, own), 'succeeded');
  await Promise.all([1, 2].map(() => wallet.transfer(address, 10_000n)));
  assert.equal(await client.balance(address), 30_000n);
});

test('a rejected resubmission of an executed transaction returns its receipt', async () => {
  const { mock, wallet } = await behindMock();
  mock.edits.txs = (_, response) => {
    mock.replies.txs = reject('tx.sequence_too_low');
    lose(response);
  };
  assert.equal((await wallet.transfer(v1.address, 1)).code, 'ok');
  assert.equal(mock.sent.length, 2);
});

test('no verdict is final before a verified block supports it', async () => {
  const { mock, own, wallet } = await behindMock();
  const signed = await wallet.sign(await wallet.build(payment()));
  for (const status of ['expired', 'replaced']) {
    mock.replies.txs = reject('tx.expired');
    mock.edits['txs/status'] = set({ status, unused: false });
    assert.equal(await statusOf(signed, own), 'pending');
    const error = await fails('wallet.unconfirmed', () => own.broadcast(signed, { timeoutMs: 1 }));
    assert.equal(error.signed, signed);
  }
  mock.edits[`accounts/${wallet.address}`] = set({ proof: undefined });
  assert.equal(await statusOf(signed, own), 'unknown', 'without a proof, nothing is known');
  mock.edits['txs/status'] = set({ status: 'unknown', hash: 'aa', unused: false });
  assert.equal((await own.transactionStatus(signed)).hash, null);
  assert.equal((await client.broadcast(signed)).code, 'ok');
  delete mock.edits['txs/status'];
  const { hash } = await client.transactionStatus(signed);
  mock.replies[`txs/${hash}/proof`] = (response) => response.writeHead(503).end('{}');
  await fails('node.unreachable', () => own.transactionStatus(signed));
  mock.replies[`txs/${hash}/proof`] = reject('not_found');
  assert.equal(await statusOf(signed, own), 'unknown');
});

test('the recipe stops if a node executes a payment and denies it', async () => {
  const { mock, own, wallet } = await behindMock();
  const { address } = await emptyWallet();
  const variables = { client: own, wallet, store: new Map() };
  const { payOnce } = await runExample('Pay exactly once', variables, 'payOnce');
  mock.edits.txs = (receipt, response) => {
    response.statusCode = 409;
    receipt.code = 'tx.sequence_too_low';
  };
  for (const status of ['replaced', 'expired']) {
    mock.edits['txs/status'] = set({ status, hash: null });
    assert.ok(
      (await fails('wallet.outcome_unknown', () => payOnce('Rent', address, 10_000n))).hash,
    );
  }
  assert.equal(await client.balance(address), 10_000n);
});

test('a node cannot use the codes that let a program pay again', async () => {
  const { mock, own, wallet } = await behindMock();
  const signed = await wallet.sign(await wallet.build(payment()));
  await own.broadcast(signed);
  mock.replies.txs = reject('tx.sequence_too_low');
  for (const code of ['wallet.expired', 'wallet.replaced']) {
    mock.replies['txs/status'] = reject(code);
    assert.equal((await fails('node.bad_response', () => own.broadcast(signed))).signed, signed);
  }
  const unreadable = JSON.stringify({ status: 'unknown', detail: { toString: 0 } });
  mock.replies['txs/status'] = (response) => response.end(unreadable);
  assert.ok((await fails('wallet.outcome_unknown', () => own.broadcast(signed))).hash);
  await fails('wallet.unsettled', () => wallet.transfer(v1.address, 2));
  mock.replies = {};
  await own.broadcast(signed);
  mock.replies['txs/simulate'] = reject('client.cannot_sign');
  await fails('node.bad_response', () => wallet.transfer(v1.address, 2));
  mock.replies = {};
  mock.replies.txs = reject('wallet.expired');
  assert.ok((await fails('node.bad_response', () => wallet.transfer(v1.address, 2))).hash);

  mock.replies = {};
  const draft = await wallet.build(payment(3n));
  const failing = await wallet.sign({ ...draft, actions: payment(10n ** 15n) });
  mock.edits.txs = set({ code: 'wallet.expired' });
  await fails('tx.failed', () => own.broadcast(failing));
});

/** Drops every submission, and reports a result for it. */
function invent(mock, code) {
  const result = () => ({ hash: hashOf(mock.sent.at(-1)), code, height: 1, events: [] });
  mock.replies.txs = (response) => response.end(JSON.stringify(result()));
  mock.edits['txs/status'] = (status) =>
    Object.assign(status, result(), {
      status: code === 'ok' ? 'succeeded' : 'failed',
      unused: false,
    });
}

test('an invented result is unknown, until an honest node settles it', async () => {
  const { mock, own, wallet } = await behindMock();
  const action = { type: 'createCommittee', name: 'crew', members: [v1.address], threshold: 1 };
  for (const code of ['ok', 'bank.insufficient_funds']) {
    invent(mock, code);
    const submit = () => wallet.submit([action], { memo: code });
    const error = await fails('wallet.outcome_unknown', submit);
    assert.deepEqual([error.hash, error.receipt], [hashOf(error.signed), undefined]);
    assert.equal(await statusOf(error.signed, own), 'unknown');
    const [address] = (await client.broadcast(error.signed)).created;
    assert.equal((await client.committee(address)).name, 'crew');
    [mock.replies, mock.edits] = [{}, {}];
    await own.broadcast(error.signed);
  }
});

test('the recipe keeps a payment whose success is invented', async () => {
  const { mock, own, wallet } = await behindMock();
  const [{ address }, store] = [await emptyWallet(), new Map()];
  const pay = async (through) => {
    const variables = { client: through, wallet, store };
    const { payOnce } = await runExample('Pay exactly once', variables, 'payOnce');
    return payOnce('Rent', address, 10_000n);
  };
  invent(mock, 'ok');
  const { hash } = await fails('wallet.outcome_unknown', () => pay(own));
  assert.equal((await pay(client)).hash, hash);
  assert.equal(await client.balance(address), 10_000n);
});

test('a proof that is late still counts, also after lost submissions', async () => {
  const { mock, wallet } = await behindMock();
  mock.replies.txs = (response) => mock.sent.length <= 3 && lose(response);
  mock.edits.txs = ({ hash }) => {
    mock.replies[`txs/${hash}/proof`] = mock.sent.length === 4 ? reject('not_found') : undefined;
  };
  assert.equal((await wallet.transfer(v1.address, 1)).code, 'ok');
});

test('a used sequence does not replace a result’s proof', async () => {
  const { mock, wallet } = await behindMock();
  mock.edits.txs = ({ hash }) => {
    mock.replies[`txs/${hash}/proof`] = reject('not_found');
  };
  await fails('wallet.outcome_unknown', () => wallet.transfer(v1.address, 1));
});

test('a result needs its proof before version 5 too', async () => {
  const mock = await mockNode(dev);
  const wallet = await (await open(mock)).wallet(await dev.cli('keys export alice'));
  assert.equal((await wallet.transfer(wallet.address, 1)).code, 'ok');
  mock.edits.txs = ({ hash }) => {
    mock.replies[`txs/${hash}/proof`] = reject('not_found');
  };
  await fails('wallet.outcome_unknown', () => wallet.transfer(wallet.address, 1));
});

test('building continues if another program uses the sequence meanwhile', async () => {
  const { mock, wallet } = await behindMock();
  const before = await wallet.build(payment());
  mock.replies['txs/simulate'] = async () => {
    delete mock.replies['txs/simulate'];
    await wallet.transfer(v1.address, 1);
  };
  const after = await wallet.build(payment());
  assert.equal(BigInt(after.sequence), BigInt(before.sequence) + 1n);
});

test('a replacement counts only with the receipt of other content at that sequence', async () => {
  const { mock, own, wallet } = await behindMock();
  const sign = async (amount) => wallet.sign(await wallet.build(payment(amount)));
  const [paid, lost] = [await sign(1n), await sign(2n)];
  const { hash } = await own.broadcast(paid);
  const later = await wallet.transfer(v1.address, 3);
  const proof = await main.get(`txs/${hash}/proof`);
  const lostHash = hashOf(lost);
  mock.replies.txs = reject('tx.sequence_too_low');
  for (const [named, forged] of [
    [later.hash, await main.get(`txs/${later.hash}/proof`)],
    [hash, { ...proof, transaction: lost }],
    [hash, { ...proof, receipt: `${hash}01${proof.receipt.slice(66)}` }],
    [lostHash, { ...proof, transaction: lost }],
    [lostHash, { ...proof, transaction: lost, receipt: lostHash + proof.receipt.slice(64) }],
  ]) {
    mock.edits['txs/status'] = set({ status: 'replaced', hash: named });
    mock.replies[`txs/${named}/proof`] = (response) => response.end(JSON.stringify(forged));
    await fails('wallet.outcome_unknown', () => own.broadcast(paid));
  }
  mock.edits['txs/status'] = set({ status: 'replaced', hash });
  mock.replies[`txs/${hash}/proof`] = () => false;
  assert.equal((await own.broadcast(paid)).hash, hash, 'its own receipt proves a success');
  mock.edits = {};
  mock.replies[`txs/${hash}/proof`] = reject('not_found');
  assert.equal((await fails('wallet.outcome_unknown', () => own.broadcast(lost))).hash, lostHash);
  assert.equal((await client.transactionStatus(lost)).verified, true);
});

test('a session key’s expiry is proven by its lane at the last valid height', async () => {
  const { secret } = await emptyWallet();
  await main.importKey('phone', secret);
  await main.cli('account grant phone --may pay --until 30d --daily 1hbr --from v2 -y');
  const mock = await mockNode(main);
  const own = await open(mock);
  const wallet = await own.wallet(secret, { account: v2.address });
  const validUntil = (await main.get('status')).height + 20;
  const sign = async (amount) => wallet.sign(await wallet.build(payment(amount), { validUntil }));
  const [paid, rival] = [await sign(1n), await sign(2n)];
  const { hash } = await own.broadcast(paid);
  const lost = await sign(3n);
  await advanceUntil(async () => (await main.get('status')).height > validUntil + 1);
  await isFinalError('wallet.expired', () => own.broadcast(lost));
  assert.equal(
    (await isFinalError('wallet.replaced', () => own.broadcast(rival))).replacedBy,
    hash,
  );

  // The lane has restarted, so a later state shows every sequence as unused.
  mock.edits['txs/status'] = set({ status: 'expired', hash: null });
  mock.replies.txs = reject('tx.expired');
  await fails('wallet.outcome_unknown', () => own.broadcast(paid));
  mock.replies[`accounts/${v2.address}`] = (_, url) => url.searchParams.delete('at');
  await fails('wallet.outcome_unknown', () => own.broadcast(paid));
  // A replacement may have made the same payment, so it must not pass for an expiry.
  mock.edits['txs/status'] = set({ status: 'expired', hash });
  await isFinalError('wallet.replaced', () => own.broadcast(rival));
});

test('the manual settles a session key’s payment whose expiry nobody can prove', async () => {
  const [{ secret }, { address }] = [await emptyWallet(), await emptyWallet()];
  await main.importKey('cron', secret);
  await main.cli('account grant cron --may pay --until 30d --daily 1hbr --from v1 -y');
  const mock = await mockNode(main);
  const [own, store] = [await open(mock), new Map()];
  const wallet = await own.wallet(secret, { account: v1.address });
  const variables = { client: own, trusted: client, wallet, store };
  const { payOnce } = await runExample('Pay exactly once', variables, 'payOnce');
  const { settle } = await runExample('Settle an unknown outcome', variables, 'settle');
  const rent = ['Rent', address, 10_000n];
  const validUntil = (await main.get('status')).height + 6;
  const actions = [{ type: 'transfer', to: address, amount: 10_000n }];
  store.set('Rent', await wallet.sign(await wallet.build(actions, { memo: 'Rent', validUntil })));
  await advanceUntil(async () => (await main.get('status')).height > validUntil + 1);
  // As every node responds 1,000 blocks later.
  mock.replies[`accounts/${v1.address}`] = (response, { searchParams }) =>
    searchParams.has('at') && reject('state.pruned')(response);
  await fails('wallet.outcome_unknown', () => payOnce(...rent));
  await fails('wallet.unsettled', () => wallet.build(actions, { memo: 'Rent' }));
  assert.equal(await settle(...rent), 'unpaid');
  await payOnce(...rent);
  assert.deepEqual([await settle(...rent), store.size], ['paid', 1]);
  assert.equal(await client.balance(address), 10_000n);
});

longTest(
  'a session key’s replaced transaction is pending, because its lane can restart',
  async () => {
    const { secret } = await emptyWallet();
    await main.importKey('payer', secret);
    await main.cli('account grant payer --may pay --until 30d --daily 1hbr --from v3 -y');
    const wallet = await client.wallet(secret, { account: v3.address });
    const signed = await wallet.sign(await wallet.build(payment()));
    const validUntil = (await main.get('status')).height + 6;
    await wallet.transfer(v1.address, 2, { validUntil });
    assert.equal(await statusOf(signed), 'pending');
    await advanceUntil(async () => (await main.get('status')).height > validUntil);
    assert.equal((await client.broadcast(signed)).code, 'ok');
  },
);

/** Pays each ID with the manual's recipe, in three workers that crash and restart at random. */
async function payThroughLosses(seed, count) {
  const [{ secret }, { address }] = [await newWallet(), await emptyWallet()];
  const lossy = await lossyNode(main, seed, isLong ? 0.3 : 0.1);
  let state = seed;
  const crash = new Error('The program crashed.');
  const mayCrash = () => {
    state = (state * 48_271) % 2_147_483_647;
    if (state % 5 === 0) throw crash;
  };
  const stored = new Map();
  const store = {
    get: async (id) => stored.get(id),
    set: async (id, signed) => [mayCrash(), stored.set(id, signed), mayCrash()],
    delete: async (id) => [mayCrash(), stored.delete(id)],
  };
  async function run(ids) {
    const own = await open(lossy);
    // The short timeout makes every loss reach the recipe.
    const hasty = { broadcast: (signed) => own.broadcast(signed, { timeoutMs: 1 }) };
    const variables = { client: hasty, wallet: await own.wallet(secret), store };
    const { payOnce } = await runExample('Pay exactly once', variables, 'payOnce');
    for (; ids.length > 0; ids.shift()) {
      assert.equal((await payOnce(ids[0], address, 10_000n)).memoText, ids[0]);
      mayCrash();
    }
  }
  const all = Array.from({ length: count }, (_, index) => `Invoice ${index}`);
  const workers = [0, 1, 2].map(async (worker) => {
    const ids = all.filter((_, index) => index % 3 === worker);
    while (ids.length > 0) {
      await run(ids).catch((error) => {
        if (error !== crash && error.code !== 'node.unreachable') throw error;
      });
    }
  });
  await Promise.all(workers);
  const fates = await lossy.stop();
  assert.ok(fates['request lost'] > 0 && fates['response lost'] > 0, JSON.stringify(fates));
  const { items } = await main.get(`accounts/${address}/statement?limit=100`);
  assert.deepEqual(items.map(({ memo }) => memo).sort(), all.sort());
  assert.equal(await client.balance(address), 10_000n * BigInt(count));
}

for (const seed of isLong ? [1, 2, 4] : [4]) {
  test(`the recipe pays exactly once through a lossy proxy, seed ${seed}`, () =>
    payThroughLosses(seed, isLong ? 15 : 6));
}

test('a pruned node never calls an executed transaction expired or replaced', async () => {
  const pruned = await open({ ...main, url: main.prunedUrl });
  const { signed, hash } = oldPayment;
  const isPruned = async () => (await fetch(`${main.prunedUrl}/v1/txs/${hash}`)).status === 404;
  await advanceUntil(isPruned);
  assert.equal(await statusOf(signed, pruned), 'unknown');
  const error = await fails('wallet.outcome_unknown', () => pruned.broadcast(signed));
  assert.deepEqual([error.signed, error.cause.code], [signed, 'tx.expired']);
  assert.equal((await client.broadcast(signed)).hash, hash);
});
