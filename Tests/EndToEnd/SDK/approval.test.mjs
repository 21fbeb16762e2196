// Approval votes: an election, a poll and a funding round, from their opening to their receipts.

import assert from 'node:assert/strict';
import { community, fails, runExample, set, test } from './context.mjs';
import { devnet, until } from './fixtures.mjs';

let chain, client, mock, reader, alice, bob, carol, validator, skipTo, refuses;
let recipient, election, poll, round;

const addresses = (...wallets) => wallets.map(({ address }) => address);
const reported = (id) => chain.get(`gov/proposals/${id}`);
const countOf = async (id) => (await client.proposal(id)).tally.approval;
const ticksOf = async (id, { address }) =>
  (await chain.get(`gov/proposals/${id}/votes/${address}`)).ballot.approved;

const rejects = (id, ...edits) =>
  refuses(`gov/proposals/${id}`, () => reader.proposal(id), ...edits);

/** An edit that sets the field at a dotted path. */
function forged(path, value) {
  const names = path.split('.');
  const last = names.pop();
  const edit = (response) => set({ [last]: value })(names.reduce((at, name) => at[name], response));
  return Object.assign(edit, { toString: () => `${path} = ${JSON.stringify(value)}` });
}

/** False for each of the three votes, as soon as it has winners. */
const FORGED_COUNTS = [
  forged('tally.approval', undefined),
  forged('tally.approval.votes.0', '1'),
  forged('tally.approval.needed', '1'),
  forged('tally.approval.qualified', [1]),
  forged('tally.approval.winners', [1]),
  forged('tally.approval.capacity', '7'),
  forged('tally.approval.used', '7'),
  forged('tally.tie', { options: [0, 1], decidedBy: 'order' }),
  forged('tally.ranked', { leader: 1 }),
  forged('tally.finalists', []),
  forged('tally.finalists', [0]),
  forged('winners', [1]),
  ({ tally }) => tally.approval.votes.pop(),
];
const FORGED_BIDS = [
  ({ actions }) => actions[0].bids.pop(),
  forged('actions.0.bids.1.amount', '1'),
  forged('actions.0.budget', '1'),
];
const FORGED_STANDINGS = [
  forged('election.candidates.2.votes', '1'),
  forged('election.minimumVotes', '1'),
  forged('election.mandate', { votes: '1', needed: '1', met: true }),
  forged('election.ratification', { required: false, needed: '1', proposal: null }),
  ({ election }) => election.leaders.reverse(),
  ({ election }) => election.winners.reverse(),
  ({ election }) => election.tied.push(election.winners[0]),
];

test('a poll and a funding round are proposed like any other action', async () => {
  chain = await devnet(
    1,
    `gov.peoplePeriod=1h gov.textPeriod=1h gov.spendSmallPeriod=1h gov.peopleDelay=10m
    gov.textDelay=10m gov.spendSmallDelay=10m gov.executionWindow=2h staking.unbonding=7d
    gov.petitionPeriod=30m consensus.blockInterval=20ms`,
  );
  const people = await community(chain);
  ({ client, mock, reader, alice, bob, carol, validator, skipTo, refuses } = people);
  recipient = (await client.wallet('c'.repeat(64))).address;
  await people.stake(carol, 4n);
  election = await people.nominate(2, 2, [alice, bob, carol]);
  await rejects(
    election,
    forged('election.winners', addresses(alice, bob)),
    forged('tally.approval', { winners: [0, 1] }),
  );
  await skipTo(30, election, 'voting');

  const variables = { client, wallet: alice, recipient };
  ({ poll, round } = await runExample('Hold a poll or a funding round', variables, 'poll, round'));
  for (const id of [poll, round]) {
    await skipTo(0, id, 'voting');
    const [{ actions, tally }, said] = [await client.proposal(id), await reported(id)];
    assert.deepEqual([actions, tally.approval], [said.actions, said.tally.approval]);
  }
});

test('a ballot ticks options by index, label or address, and nothing else', async () => {
  const plain = await alice.propose({ title: 'Plain' });
  for (const [id, ...choices] of [
    [poll, [], null, 'Oak', ['oak'], ['1'], [3], [-1], [0.5], [null], [1, 'Oak'], [alice.address]],
    [election, [3], [recipient], ['alice'], [0, alice.address], { [alice.address]: 10_000 }],
    [plain, [0]],
  ]) {
    for (const choice of choices)
      await fails('input.invalid', () => validator.approve(id, choice), JSON.stringify(choice));
  }
  await fails('input.invalid', () => validator.elect(poll, [0]));
  await fails('approval.required', () => validator.vote(poll, 'yes'));

  await validator.approve(poll, ['Ship', 0]);
  await carol.approve(poll, ['Oak', 'Ship']);
  assert.deepEqual(await ticksOf(poll, validator), [0, 2]);
  const { qualified, winners, used } = await countOf(poll);
  assert.deepEqual([qualified, winners, used], [[0, 2], [0, 2], '2']);
});

test('a funding round skips a bid that no longer fits', async () => {
  const variables = { client, wallet: validator, round };
  const { winners, used } = await runExample('Vote by approval', variables, 'winners, used');
  assert.deepEqual([winners, used], [[0, 2], `${client.parse('90')}`]);
  await carol.approve(round, ['Course']);
  assert.deepEqual((await countOf(round)).winners, [1, 2]);
  await carol.vote(round, 'no');
  assert.deepEqual((await countOf(round)).winners, [0, 2]);
});

test('the ballots of release 0.6 tick each named candidate', async () => {
  const zero = { [alice.address]: 10_000, [bob.address]: 0 };
  for (const choice of [[], [recipient], addresses(bob, bob), zero, null])
    await fails('input.invalid', () => validator.elect(election, choice));

  // One leader is fewer than the threshold.
  await validator.elect(election, [bob.address]);
  let { count } = await client.election(election);
  assert.deepEqual([count.leaders, count.winners], [[bob.address], []]);

  await validator.elect(election, addresses(carol, bob, alice));
  ({ count } = await client.election(election));
  assert.deepEqual(
    [count.winners, count.tied],
    [addresses(alice, bob), addresses(alice, bob, carol)],
  );

  await validator.elect(election, { [carol.address]: 1, [alice.address]: 9999 });
  assert.deepEqual(await ticksOf(election, validator), [0, 2]);
  await carol.approve(election, [carol.address]);
  const result = await client.election(election);
  const winners = addresses(carol, alice);
  const minimum = BigInt((await countOf(election)).needed);
  assert.deepEqual(result.count, { minimum, leaders: winners, winners, tied: [], mandate: null });
  assert.equal(result.ratification, null);
});

test('a node cannot misreport a running count, a bid or its dry run', async () => {
  await rejects(poll, ...FORGED_COUNTS, forged('actions.0.options.0.label', 'Oak'));
  await rejects(election, ...FORGED_COUNTS, ...FORGED_STANDINGS);
  await rejects(
    round,
    ...FORGED_COUNTS,
    ...FORGED_BIDS,
    forged('optionDryRuns', undefined),
    forged('optionDryRuns.1.ok', false),
    ({ optionDryRuns }) => optionDryRuns.pop(),
    ({ optionDryRuns }) => optionDryRuns.reverse(),
  );
  await refuses(
    'gov/proposals',
    () => reader.proposals('voting'),
    ({ items }) => forged('tally.approval.winners', [1])(items.find(({ id }) => id === round)),
  );
});

test('the winners are seated and paid, and a node cannot name others', async () => {
  await skipTo(61, round, 'queued');
  for (const id of [election, poll, round]) await rejects(id, forged('winners', undefined));
  await chain.skip(10);
  for (const id of [election, poll, round]) {
    await skipTo(0, id, 'executed');
    assert.deepEqual((await client.proposal(id)).winners, [0, 2]);
    await rejects(id, ...FORGED_COUNTS);
  }
  const events = client.events({ type: 'optionsWon', since: 1 });
  assert.deepEqual((await events.next()).value.options, [0, 2]);
  await events.return();
  assert.equal(await client.balance(recipient), client.parse('90'));
  const { members } = await client.committee((await client.election(election)).committee);
  assert.deepEqual(members.map(({ account }) => account).sort(), addresses(alice, carol).sort());
});

test('an archived count is unverified, but must lead to the proven winners', async () => {
  const counts = await Promise.all([election, poll, round].map(countOf));
  await chain.skip(61);
  for (const [index, id] of [election, poll, round].entries()) {
    await until(async () => (await client.proposal(id)).isReceipt);
    const { winners, tally, unverified } = await client.proposal(id);
    assert.deepEqual([winners, tally.approval], [[0, 2], undefined]);
    assert.deepEqual(unverified.tally.approval, counts[index]);
    await rejects(
      id,
      ...FORGED_COUNTS,
      forged('winners', undefined),
      forged('tally.approval.votes.2', `${BigInt(tally.yes) + 1n}`),
      forged('tally.approval.votes.1', '-1'),
      // Consistent in itself.
      ({ tally: { approval }, election }) => {
        set({ votes: ['0', '0', '0'], qualified: [], winners: [], used: '0' })(approval);
        for (const each of election?.candidates ?? []) each.votes = '0';
        set({ leaders: [], winners: [] })(election ?? {});
      },
    );
  }
  await rejects(round, ...FORGED_BIDS);
  await rejects(election, ...FORGED_STANDINGS);
});

test('a receipt without an archive proves the winners, and has no count', async () => {
  const { tally, election: standings } = await reported(election);
  const bare = (response) => {
    const { candidates, candidatesHash } = response.election;
    for (const each of candidates) each.votes = '0';
    set({ title: '', body: '', actions: [], archive: { missing: ['text'] } })(response);
    response.election = { candidates, candidatesHash, leaders: [], winners: [], tied: [] };
    delete response.tally.approval;
  };
  mock.edits[`gov/proposals/${election}`] = bare;
  assert.deepEqual((await reader.proposal(election)).winners, [0, 2]);
  const edits = [
    forged('tally.approval', tally.approval),
    forged('election.winners', standings.winners),
  ];
  await rejects(election, ...edits.map((edit) => (response) => bare(response) ?? edit(response)));
});

test('a reopened, a cancelled and a failed vote verify too', async () => {
  const { title, actions } = await client.proposal(poll);
  const ids = [];
  // In the first vote, Ship qualifies but loses the tie, so it is not a finalist.
  for (const choices of [['Raven', 'Oak', 'Ship'], ['Ship'], ['Raven']]) {
    const id = await alice.propose({ title, actions });
    await skipTo(0, id, 'voting');
    await (ids.length < 2 ? validator : carol).approve(id, choices);
    ids.push(id);
  }
  const [reopened, cancelled, failed] = ids;
  await validator.vote(failed, 'no');
  await alice.submit([{ type: 'cancelProposal', proposal: cancelled }]);
  await skipTo(61, reopened, 'queued');
  await carol.submit([{ type: 'signPetition', proposal: reopened, kind: 'reopen' }]);
  await skipTo(0, reopened, 'voting');
  await validator.approve(reopened, ['Oak', 'Ship']);
  const { winners, tally } = await client.proposal(reopened);
  assert.deepEqual([winners, tally.finalists, tally.approval.winners], [[0, 1], [0, 1], [1]]);
  const others = [undefined, [], [1, 2]].map((each) => forged('tally.finalists', each));
  await rejects(reopened, ...others, forged('tally.finalists', [1]));

  await skipTo(61, reopened, 'queued');
  await skipTo(11, reopened, 'executed');
  await chain.skip(61);
  await until(async () => (await client.proposal(reopened)).isReceipt);
  const results = (await Promise.all(ids.map(client.proposal))).map(
    ({ status, winners, unverified }) => [status, winners, unverified.tally.approval.winners],
  );
  assert.deepEqual(results, [
    ['executed', [1], [1]],
    ['cancelled', undefined, [2]],
    ['rejected', undefined, []],
  ]);
  const archived = await client.proposal(reopened);
  assert.deepEqual(
    [archived.tally.finalists, archived.unverified.tally.finalists],
    [undefined, [0, 1]],
  );
  await rejects(reopened, ...others, forged('tally.finalists', 1));
});

test('a reopened ranked vote only confirms or drops its winner', async () => {
  const options = ['Oak', 'Ash'].map((label) => ({ label, actionCount: 0 }));
  const id = await alice.propose({ title: 'Tree', options });
  await skipTo(0, id, 'voting');
  await validator.rank(id, [1, 2, 3]);
  await skipTo(61, id, 'queued');
  await carol.submit([{ type: 'signPetition', proposal: id, kind: 'reopen' }]);
  await skipTo(0, id, 'voting');
  for (const [ranks, qualified] of [
    [[3, 1, 2], []],
    [[2, 1, 3], [0]],
  ]) {
    await validator.rank(id, ranks);
    const { tally, unverified } = await client.proposal(id);
    assert.deepEqual([tally.finalists, unverified.tally.ranked.qualified], [[0], qualified]);
    await rejects(
      id,
      ...[undefined, [], [1]].map((each) => forged('tally.finalists', each)),
      forged('tally.ranked.qualified', [...qualified, 1]),
    );
  }
  await skipTo(61, id, 'queued');
  await skipTo(11, id, 'executed');
  await chain.skip(61);
  await until(async () => (await client.proposal(id)).isReceipt);
  const { winner, tally, unverified } = await client.proposal(id);
  assert.deepEqual([winner, tally.finalists, unverified.tally.finalists], [0, undefined, [0]]);
  await chain.cli('devnet down');
});
