// What a verified result contains, reads at a height, and a URL that changes chains.

import assert from 'node:assert/strict';
import {
  advanceUntil,
  client,
  dev,
  emptyWallet,
  fails,
  main,
  newWallet,
  open,
  runExample,
  set,
  test,
  v1,
  v2,
  v3,
  v4,
} from './context.mjs';
import { mockNode, until } from './fixtures.mjs';

const YEAR_MS = 365 * 86_400_000;
let id, streamsId;

/** Two lists, because a proposal has one topic. */
function decisions() {
  const [startMs, recipient] = [Date.now() + YEAR_MS, v1.address];
  const stream = (schedule) => ({ type: 'stream', recipient, schedule });
  const parameter = (name, value, expected) => ({ type: 'setParameter', name, value, expected });
  const parameters = [
    parameter('gov.petitionPeriod', 90_061_001, 604_800_000),
    parameter('staking.minSelfBond', 1_234_500_000n),
    parameter('staking.inflationMin', { numerator: 8, denominator: 100 }),
    parameter('block.gasLimit', 70_000_000),
    parameter('staking.exitPeriod', '30'),
  ];
  const streams = [
    stream({
      kind: 'linear',
      amount: 9e6,
      startMs,
      cliffMs: startMs + 1,
      endMs: startMs + YEAR_MS,
    }),
    stream({
      kind: 'tranches',
      tranches: [1, 2].map((n) => ({ timeMs: startMs + n, amount: 1e6 })),
    }),
    stream({ kind: 'relativeTranches', tranches: [{ afterMs: YEAR_MS, amount: 1e6 }] }),
    { type: 'vesting', recipient, amount: 5e6, cliff: 1, over: YEAR_MS },
  ];
  return [parameters, streams];
}

test('a verified result equals an honest response, and its actions can be submitted', async () => {
  const conditions = [{ type: 'treasuryAtLeast', amount: 1 }];
  const draft = { title: 'All', conditions, discuss: 86_400_000 };
  [id, streamsId] = await Promise.all(
    decisions().map((actions, index) => [v2, v3][index].propose({ ...draft, actions })),
  );
  for (const [read, path, ...subjects] of [
    [client.proposal, 'gov/proposals', id, streamsId, 2],
    [client.account, 'accounts', v4.address, (await main.get('treasury')).address],
  ]) {
    for (const subject of subjects) {
      const { verifiedAt, unverified, ...fields } = await read(subject);
      const whole = { ...unverified, ...fields };
      for (const name of ['tally', 'deposit'].filter((each) => each in fields))
        whole[name] = { ...unverified[name], ...fields[name] };
      assert.deepEqual(whole, await main.get(`${path}/${subject}?at=${verifiedAt.height}`));
    }
  }
  const content = { type: 'submitProposal', title: 'Again', body: '', conditions, deposit: 1e9 };
  for (const { actions } of [await client.proposal(id), await client.proposal(streamsId)]) {
    assert.deepEqual((await v2.build([{ ...content, actions }])).actions[0].actions, actions);
  }
  const { actions } = await client.proposal(id);
  actions[0].text = '14d';
  const { message } = await fails('input.invalid', () => v2.build([{ ...content, actions }]));
  assert.match(message, /^actions\[0\]\.actions\[0\]\.text contradicts .* 1d1h1m1s1ms/);
});

test('the text of every parameter is computed as the node does', async () => {
  const { parameters } = await main.get('chain');
  const transaction = await v2.build([{ type: 'transfer', to: v1.address, amount: 1 }]);
  const proposal = { type: 'submitProposal', title: '', body: '', conditions: [], deposit: 0 };
  assert.ok(parameters.length > 100);
  const actions = parameters.map(({ name, value, text }) => ({
    type: 'setParameter',
    name,
    value,
    text,
  }));
  await v2.sign({ ...transaction, actions: [{ ...proposal, actions }] });
});

test('forged texts and dates never reach the program; other fields are unverified', async () => {
  const mock = await mockNode(main);
  const victim = await open(mock);
  const [path, honest] = [`gov/proposals/${id}`, await client.proposal(id)];
  mock.edits.chain = ({ parameters }) => parameters.map(set({ unit: 'count' }));
  mock.edits[path] = (proposal) => {
    const { actions, tally } = proposal;
    Object.assign(actions[0], { text: '14d', expectedText: '1s', note: 'harmless' });
    Object.assign(proposal, { track: 'text', unverified: {}, verifiedAt: {} });
    tally.quorum.met = true;
  };
  mock.edits[`gov/proposals/${streamsId}`] = ({ actions }) => {
    Object.assign(actions[0].schedule, { start: 'now', cliff: 'now', end: 'now' });
    Object.assign(actions[1].schedule, { amount: '1' }).tranches[0].time = 'now';
  };
  const streams = await Promise.all([victim, client].map((each) => each.proposal(streamsId)));
  assert.deepEqual(streams[0].actions, streams[1].actions);
  const { actions, unverified, verifiedAt, track, tally } = await victim.proposal(id);
  assert.deepEqual([track, tally.quorum], [undefined, undefined]);
  assert.deepEqual(actions, honest.actions);
  assert.deepEqual([unverified.track, unverified.tally.quorum.met], ['text', true]);
  assert.ok(verifiedAt.height > 0 && !('title' in unverified) && !('yes' in unverified.tally));
  for (const forge of [set({ body: undefined }), ({ tally }) => set({ yes: '9' })(tally)]) {
    mock.edits[path] = forge;
    await fails('proof.invalid', () => victim.proposal(id), forge);
  }

  const { sequence, authority, sessions } = await client.account(v4.address);
  mock.edits[`accounts/${v4.address}`] = (account) => {
    const keys = [{ kind: 'ed25519', publicKey: v1.publicKey, weight: 1 }];
    account.authority = { type: 'key', publicKey: v4.publicKey, keys, threshold: 1 };
    account.sessions[0].until = 'now';
  };
  const account = await victim.account(v4.address);
  assert.deepEqual(account, { ...account, sequence, authority, sessions, change: null });
  for (const fields of [{ sequence: '0' }, { change: { at: 'now' } }]) {
    mock.edits[`accounts/${v4.address}`] = set(fields);
    await fails('proof.invalid', () => victim.account(v4.address));
  }
});

test('a node cannot repeat a proven balance or session key', async () => {
  const mock = await mockNode(main);
  const victim = await open(mock);
  for (const forge of [
    ({ balances }) => balances.push(balances[0]),
    ({ balances }) => balances.push({ ...balances[0], asset: '00' }),
    ({ sessions }) => sessions.push(sessions[0]),
  ]) {
    mock.edits[`accounts/${v4.address}`] = forge;
    await fails('proof.invalid', () => victim.account(v4.address), forge);
  }
});

test('a past state is verified, also from before the checkpoint', async () => {
  const { address } = await emptyWallet();
  const { height } = await v1.transfer(address, 1e6);
  await v1.transfer(address, 2e6);
  const { epoch } = await main.get(`blocks/${height}`);
  await advanceUntil(async () => (await main.get('status')).epoch > epoch);
  await client.balance(address);
  const mock = await mockNode(main);
  const late = await open(mock, { checkpoint: client.checkpoint });
  for (const each of [client, late]) {
    const balances = [height - 1, height, undefined].map((at) => each.balance(address, { at }));
    assert.deepEqual(await Promise.all(balances), [0n, 1_000_000n, 3_000_000n]);
    assert.equal((await each.stake(v3.address, { at: 1 })).bonded, 10_000_000_000n);
  }
  assert.deepEqual(await Promise.all([address].map(late.balance)), [3_000_000n]);
  await fails('input.invalid', () => late.balance(address, height));
  await fails('gov.proposal_not_found', () => late.proposal(id, { at: 1 }));

  const path = `accounts/${address}`;
  for (const forge of [
    set(await main.get(`${path}?proof=1&at=${height - 1}`)),
    ({ balances }) => Object.assign(balances[0], { amount: '1' }),
  ]) {
    mock.edits[path] = forge;
    await fails('proof.invalid', () => late.balance(address, { at: height }));
  }
  const variables = { client, wallet: v1, console: { log() {} } };
  assert.ok((await runExample('Read state', variables, 'earlier')).earlier > 0n);
});

test('a checkpoint verifies its own block', async () => {
  const { checkpoint, epoch } = await main.get('status');
  let at = (await main.get('status')).height;
  while ((await main.get(`blocks/${at}`)).epoch >= epoch) at -= 1;
  const mock = await mockNode(main);
  const path = `accounts/${v1.address}`;
  for (const each of ['chain', path]) {
    mock.edits[each] = set(await main.get(`${each}?proof=1&at=${at}`));
  }
  const own = await open(mock, { checkpoint });
  assert.equal((await own.account(v1.address)).verifiedAt.height, at);
  assert.equal(own.checkpoint, checkpoint);
});

test('a stream starts when it is called, even if the node is slow or unreachable', async () => {
  const { address } = await newWallet();
  const early = client.events({ account: address, type: 'transferred' });
  await v1.transfer(address, 2);
  assert.equal((await early.next()).value.amount, '2');
  await early.return();

  const mock = await mockNode(main);
  const own = await open(mock);
  const signed = await v1.sign(await v1.build([{ type: 'transfer', to: address, amount: 3 }]));
  const { verifiedAt } = await own.account(address);
  let held;
  mock.replies.status = (response) => {
    held = response;
    return true;
  };
  const events = own.events();
  const paid = own.broadcast(signed);
  await until(() => held);
  await own.balance(address);
  assert.deepEqual(mock.sent, []);
  mock.replies = {};
  held.destroy();
  await paid;
  mock.streams = ['event: gap\ndata: {"isKept":false}\n\n'];
  await fails('events.pruned', () => events.next());
  assert.deepEqual(mock.cursors, [`${verifiedAt.height + 1}`]);
});

test('reads, streams and transactions detect that the URL serves another chain', async () => {
  const mock = await mockNode(main);
  const own = await open(mock);
  const wallet = await own.wallet((await emptyWallet()).secret);
  const transaction = await v1.build([{ type: 'transfer', to: v2.address, amount: 1 }]);
  const signed = await v1.sign(transaction);
  const event = (cursor) => `id: ${cursor}\nevent: event\ndata: {"cursor":"${cursor}"}\n\n`;
  mock.streams = [event('5.1'), event('6.1')];
  const events = own.events({ since: 1 });
  assert.equal((await events.next()).value.cursor, '5.1');
  mock.upstream = dev.url;
  const other = await open(dev);
  for (const call of [
    () => events.next(),
    () => own.balance(v1.address),
    () => own.proposal(1),
    () => own.get('/v1/supply'),
    () => own.list('/v1/validators').next(),
    () => own.simulate(transaction),
    () => own.transactionStatus(signed),
    () => wallet.transfer(v1.address, 1),
    () => other.simulate(transaction),
    () => other.transactionStatus(signed),
  ]) {
    await fails('chain.mismatch', call);
  }
  assert.equal((await fails('chain.mismatch', () => own.broadcast(signed))).signed, signed);
});
