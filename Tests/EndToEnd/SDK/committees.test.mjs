// Committees, motions and elections.

import assert from 'node:assert/strict';
import { client, fails, main, newWallet, open, runExample, set, test, v3 } from './context.mjs';
import { mockNode } from './fixtures.mjs';

let wallet, colleague, recipient, committee;
const payment = (amount) => ({ type: 'transfer', to: recipient, asset: 0, amount });

test('the last approval executes a motion', async () => {
  [wallet, colleague, { address: recipient }] = [
    await newWallet(),
    await newWallet(),
    await newWallet(),
  ];
  const members = [wallet.address, colleague.address, recipient];
  const { unverified, created } = await wallet.submit([
    { type: 'createCommittee', name: 'crew', members, threshold: 2 },
  ]);
  ({ committee } = unverified.events.find(({ type }) => type === 'membersChanged'));
  assert.deepEqual(created, [committee]);
  await colleague.transfer(committee, 3e6);
  const variables = { client, wallet, colleague, recipient, committee };
  const { id, actions, approvals } = await runExample(
    'Act in a committee',
    variables,
    'id, actions, approvals',
  );
  assert.deepEqual([actions, approvals], [[payment('2000000')], [wallet.address]]);
  const ended = await client.motion(id);
  assert.deepEqual([ended.status, ended.actions], ['executed', actions]);
  assert.equal(await client.balance(recipient), 12_000_000n);
  await fails('motion.not_open', () => wallet.executeMotion(id));
});

test('a motion that would fail is only approved, and a node cannot misreport it', async () => {
  const actions = [payment('2000000')];
  const id = await wallet.openMotion({ committee, title: 'April rent', actions });
  await colleague.approveMotion(id);
  const { executable, unverified } = await client.motion(id);
  assert.deepEqual([executable, unverified.duplicates], [true, [id - 1]]);
  assert.deepEqual((await client.committee(committee)).queue, [id]);

  const mock = await mockNode(main);
  const reader = await open(mock);
  for (const fields of [
    { title: 'May' },
    { status: 'voided' },
    { approvals: [] },
    { id: id - 1 },
  ]) {
    mock.edits[`motions/${id}`] = set(fields);
    await fails('proof.invalid', () => reader.motion(id));
  }
  mock.edits[`motions/${id}`] = set({ actions: [payment('1')] });
  assert.deepEqual((await reader.motion(id)).actions, actions);
  for (const fields of [{ threshold: 1 }, { elected: true }, { queue: [] }, { members: [] }]) {
    mock.edits[`committees/${committee}`] = set(fields);
    await fails('proof.invalid', () => reader.committee(committee));
  }

  await colleague.rejectMotion(id);
  assert.deepEqual((await client.motion(id)).rejections, [colleague.address]);
  const nested = { type: 'openMotion', committee, title: 'Inner', actions, expires: 1 };
  await fails('input.invalid', () =>
    wallet.openMotion({ committee, title: 'Outer', actions: [nested] }),
  );
});

test('an election lists its verified candidates, and a ballot must name them', async () => {
  const { id, candidates, count } = await runExample(
    'Hold an election',
    { client, wallet: v3 },
    'id, candidates, count',
  );
  assert.deepEqual([candidates.map(({ account }) => account), count.winners], [[v3.address], []]);
  for (const choice of [[], [recipient], [v3.address, v3.address], { [v3.address]: 60 }, null])
    await fails('input.invalid', () => v3.elect(id, choice));
  await fails('gov.not_voting', () => v3.elect(id, [v3.address]));
  await fails('gov.not_voting', () => v3.approve(id, [v3.address]));
  assert.equal((await client.election(id)).restructures, false);
  await fails('input.invalid', () => client.election(1));
});

test('a node cannot name an older identical motion, even by withholding the proof', async () => {
  const mock = await mockNode(main);
  const author = await (await open(mock)).wallet(wallet.secret);
  const draft = { committee, title: 'May rent', actions: [payment('1')] };
  const motion = await author.openMotion(draft);
  for (const withholds of [false, true]) {
    mock.edits.txs = ({ events, hash }) => {
      for (const each of events) each.motion = motion;
      mock.replies[`txs/${hash}/proof`] = (response) => withholds && response.end('{}');
    };
    await fails(withholds ? 'wallet.outcome_unknown' : 'proof.invalid', () =>
      author.openMotion(draft),
    );
  }
});
