// Waiting motions, objections and suspensions, on a chain with a delay.

import assert from 'node:assert/strict';
import { community, dev, fails, open, runExample, set, test } from './context.mjs';
import { devnet, mockNode, until } from './fixtures.mjs';

const HOUR = 3_600_000;
/** Over a day, so that two suspensions that objectors join can be open at once. */
const VOTE_MINUTES = 30 * 60;
let chain, client, mock, reader, committee, recipient, alice, bob, carol, validator;
let skipTo, refuses;

const payment = (amount) => ({ type: 'transfer', to: recipient, amount });
const statusOf = async (id) => (await client.proposal(id)).status;

/** Alice opens a motion, and Bob's approval starts its wait. */
async function approvedMotion(title, amount) {
  const id = await alice.openMotion({ committee, title, actions: [payment(amount)] });
  return { id, ...(await bob.approveMotion(id)) };
}

const [BY_STATUS, ELECTED, ...VERSION_RECORDS] = ['05000a', '050081', '000004', '050047'];

/** Empties a list, and withholds the records whose keys have one of these prefixes. */
const emptied =
  (...prefixes) =>
  (response) => {
    const { proof } = Object.assign(response, { items: [] });
    proof.records = proof.records.filter(({ key }) => !prefixes.some((p) => key.startsWith(p)));
  };

async function listsOnly(status, id) {
  const read = () => reader.proposals(status);
  assert.deepEqual(
    (await read()).map((each) => [each.id, each.status]),
    [[id, status]],
  );
  const edits = [emptied(), emptied(BY_STATUS), emptied(BY_STATUS, ...VERSION_RECORDS)];
  await refuses('gov/proposals', read, ...edits);
}

test('the lists of open votes and queued proposals are complete', async () => {
  chain = await devnet(
    1,
    `gov.committeeDelay=1h gov.peoplePeriod=30m gov.spendSmallPeriod=30h staking.unbonding=7d
    gov.peopleDelay=1m gov.spendSmallDelay=1m gov.executionWindow=2h consensus.blockInterval=20ms`,
  );
  const people = await community(chain);
  ({ client, mock, reader, alice, bob, carol, validator, skipTo, refuses } = people);
  recipient = (await client.wallet('b'.repeat(64))).address;
  await people.stake(carol, 25n);
  const id = await people.nominate(2, 2, [alice, bob]);
  await skipTo(30, id, 'voting');
  await listsOnly('voting', id);
  assert.equal((await client.proposal(id)).vetoCountsAsNo, true);
  await validator.elect(id, [alice.address, bob.address]);
  await skipTo(30, id, 'queued');

  await listsOnly('queued', id);
  await fails('input.invalid', () => client.proposals('draft'));

  ({ committee } = await client.election(id));
  await skipTo(1, id, 'executed');
  await alice.transfer(committee, client.parse('10'));
});

test('an objection holds an approved motion, which later executes once', async () => {
  const { id, wait } = await approvedMotion('Rent', 2e6);
  assert.deepEqual([wait.endMs - wait.startMs, wait.ended], [HOUR, false]);
  await fails('motion.waiting', () => alice.executeMotion(id));
  const [waiting] = await client.waitingMotions();
  const totals = [{ asset: 0, amount: '2000000' }];
  assert.deepEqual([waiting.id, waiting.totals, waiting.payees], [id, totals, [recipient]]);
  await refuses(
    'committees',
    () => reader.waitingMotions(),
    set({ items: [] }),
    ({ items }) => items[0].waiting.pop(),
    emptied(ELECTED),
    emptied(ELECTED, ...VERSION_RECORDS),
  );
  // The node's own list is only advice.
  for (const edit of [
    set({ items: [] }),
    ({ items }) => set({ totals: [], payees: [] })(items[0]),
  ]) {
    mock.edits.motions = edit;
    const [shown] = await reader.waitingMotions();
    assert.deepEqual([shown.totals, shown.payees], [totals, [recipient]]);
  }
  delete mock.edits.motions;
  await refuses(
    `motions/${id}`,
    () => reader.motion(id),
    set({ due: true }),
    set({ delay: undefined }),
    set({ wait: undefined }),
    ({ wait }) => set({ endMs: wait.endMs + 1 })(wait),
    ({ wait }) => set({ heldBy: 1 })(wait),
    ({ wait }) => set({ suspensions: [1] })(wait),
  );

  await fails('gov.no_power', () => alice.objectToMotion(id));
  const quiet = { log: () => {} };
  const watcher = { client, wallet: carol, approved: () => false, console: quiet };
  await runExample('Object to a motion', watcher);
  const { heldBy } = (await client.motion(id)).wait;
  assert.equal((await client.proposal(heldBy)).suspension.holding, true);
  assert.equal((await validator.objectToMotion(id)).proposal, heldBy);
  await validator.vote(heldBy, 'no');
  await refuses(
    `gov/proposals/${heldBy}`,
    () => reader.proposal(heldBy),
    ({ suspension }) => set({ holding: false })(suspension),
    set({ vetoCountsAsNo: undefined }),
  );

  const executeDue = () => runExample('Execute due motions', { client, wallet: bob, committee });
  await chain.skip(90);
  await executeDue();
  await fails('motion.held', () => alice.executeMotion(id));
  // A hold outlasts the execution window.
  await chain.skip(120);
  assert.equal((await client.motion(id)).status, 'open');
  assert.equal(await client.balance(recipient), 0n);
  await skipTo(VOTE_MINUTES - 210, heldBy, 'rejected');
  await fails('motion.not_waiting', () => carol.objectToMotion(id));
  await executeDue();
  await executeDue();
  assert.equal(await client.balance(recipient), 2_000_000n);
});

test('objectors to a replaced motion also support the earlier suspension', async () => {
  const first = await approvedMotion('Raid', 7e6);
  const { proposal: older } = await carol.objectToMotion(first.id);
  await bob.submit([
    { type: 'delegate', validator: validator.address, amount: client.parse('50') },
  ]);
  await chain.skip(25 * 60);
  await alice.submit([{ type: 'withdrawMotion', motion: first.id }]);
  const { id } = await approvedMotion('The same raid', 7e6);

  const { proposal: newer, proposals, unverified } = await validator.objectToMotion(id);
  assert.deepEqual(proposals, [older + 1, older]);
  const ballots = unverified.events.filter(({ type }) => type === 'ballotCast');
  // The ballot on the older suspension had a transaction of its own.
  assert.deepEqual(
    ballots.map(({ proposal }) => proposal),
    [newer],
  );
  assert.equal((await chain.get(`gov/proposals/${older}/votes`)).items.length, 2);
  const { wait } = await client.motion(id);
  assert.deepEqual(
    [wait.heldBy, wait.suspension, wait.suspensions],
    [older, newer, [older, newer]],
  );
  await refuses(
    `motions/${id}`,
    () => reader.motion(id),
    ({ wait }) => wait.suspensions.shift(),
    ({ wait }) => delete wait.suspensions,
  );
  // Bob staked after the older snapshot.
  assert.deepEqual((await bob.objectToMotion(id)).proposals, [newer]);

  await alice.submit([{ type: 'withdrawMotion', motion: id }]);
  for (const each of proposals) await validator.vote(each, 'no');
  await skipTo(VOTE_MINUTES, newer, 'rejected');
});

test('an objector who is second to propose joins the first', async () => {
  const { id } = await approvedMotion('Race', 1e6);
  let first;
  mock.replies['txs/simulate'] = async () => {
    first ??= await validator.objectToMotion(id);
  };
  const second = await reader.wallet(await chain.cli('keys export carol'));
  assert.deepEqual((await second.objectToMotion(id)).proposals, [first.proposal]);
  delete mock.replies['txs/simulate'];

  // Dave stakes after the snapshot, and may not open another suspension on the same day.
  const dave = await client.wallet(await chain.cli('keys export dave'));
  await dave.submit([{ type: 'delegate', validator: validator.address, amount: 5e7 }]);
  await fails('suspension.too_soon', () => dave.objectToMotion(id));
  await alice.submit([{ type: 'withdrawMotion', motion: id }]);
  await validator.vote(first.proposal, 'no');
  await skipTo(VOTE_MINUTES, first.proposal, 'rejected');
});

test('a suspension that opens after the wait is not reported as an objection', async () => {
  const { id } = await approvedMotion('Late', 1e6);
  const late = () => carol.objectToMotion(id, { onSigned: () => chain.skip(61) });
  const { proposal } = await fails('motion.not_waiting', late);
  assert.equal(await statusOf(proposal), 'voting');
  assert.deepEqual((await chain.get(`gov/proposals/${proposal}/votes`)).items, []);
  await alice.submit([{ type: 'withdrawMotion', motion: id }]);
  await skipTo(VOTE_MINUTES, proposal, 'rejected');
});

test('a suspension that passes voids the waiting motion', async () => {
  const { id } = await approvedMotion('Raid', 7e6);
  const { proposal } = await validator.objectToMotion(id, { reason: 'Not in the budget.' });
  await skipTo(VOTE_MINUTES + 10, proposal, 'queued');
  await skipTo(1, proposal, 'executed');
  assert.equal((await client.motion(id)).status, 'voided');
  assert.deepEqual(await client.waitingMotions(), []);
  const { delay, suspendedUntilMs } = await client.committee(committee);
  assert.ok(delay === HOUR && suspendedUntilMs > Date.now());
  await refuses(
    `committees/${committee}`,
    () => reader.committee(committee),
    set({ suspendedUntilMs: undefined }),
    set({ delay: 0 }),
    set({ waiting: [id] }),
  );
});

test('a veto counts as no in a recall, unless it is ranked', async () => {
  const tranches = [{ timeMs: Date.now() + 9000 * HOUR, amount: 1e6 }];
  const stream = { type: 'stream', recipient: committee, schedule: { kind: 'tranches', tranches } };
  const budget = await alice.propose({ title: 'Budget', actions: [stream] });
  await until(async () => (await statusOf(budget)) === 'voting');
  await validator.vote(budget, 'yes');
  await skipTo(VOTE_MINUTES + 10, budget, 'queued');
  await skipTo(1, budget, 'executed');

  async function vetoCountsAsNo(draft) {
    const actions = [{ type: 'recallStream', stream: 1 }];
    const id = await alice.propose({ title: 'Recall', actions, ...draft });
    await until(async () => (await statusOf(id)) === 'voting');
    return (await client.proposal(id)).vetoCountsAsNo;
  }
  const options = ['Keep', 'Recall'].map((label, actionCount) => ({ label, actionCount }));
  assert.equal(await vetoCountsAsNo({}), true);
  assert.equal(await vetoCountsAsNo({ options }), undefined);
});

test('only a chain without oversight may lack the list of committees', async () => {
  assert.deepEqual(await (await open(dev)).waitingMotions(), []);
  const older = await mockNode(dev);
  for (const { replies } of [older, mock]) {
    replies.committees = (response) => response.writeHead(404).end('{"code": "api.not_found"}');
  }
  assert.deepEqual(await (await open(older)).waitingMotions(), []);
  mock.edits.chain = set({ protocolVersion: 5 });
  await fails('api.not_found', () => reader.waitingMotions());
});
