// Elections: the count, ballots, the light client's checks and the screens.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, module, responses } from '../support/app.mjs';
import { recorded, verify } from '../support/recorded.mjs';

const { addressText } = await module('client/address');
const { allocationProblem, minimumDeposit, sharesFrom, withBallot } = await module(
  'client/governance/election',
);
const { splitStorageCosts } = await module('client/transactions/fees');
const { candidateRefund, countElection } = await module('client/governance/governance');
const check = await module('client/light/proposals');
const { Lie } = await module('client/light/result');
const { chain } = await module('client/session');
const { verdict } = await module('client/governance/tally');
const { candidateList, loadThresholdNotice } = await module('components/election');
const { taskList } = await module('components/tasks');

const people = Array.from({ length: 32 }, (_, index) =>
  addressText(new Uint8Array(32).fill(index), 'alth'),
);
const percent = (numerator) => ({ numerator, denominator: 100 });
const shares = (weights) =>
  Object.entries(weights).map(([index, weight]) => ({ candidate: people[index], weight }));

/** Three seats and a threshold of two. The mandate needs 80 votes. */
const election = (votes, names = []) => ({
  status: 'voting',
  totalPower: '1000',
  rules: { quorum: percent(5), approve: percent(60), minYes: percent(8) },
  tally: { yes: `${votes.reduce((sum, each) => sum + each)}`, no: '0', abstain: '0', veto: '0' },
  election: {
    seats: 3,
    threshold: 2,
    candidates: votes.map((each, index) => ({
      account: people[index],
      votes: `${each}`,
      deposit: '100',
      profile: { name: names[index] ?? '' },
    })),
  },
});

for (const [rule, votes, winners, tied, mandate] of [
  ['nobody wins without votes', [0, 0, 0], [], [], null],
  ['the most votes win', [50, 90, 60, 70], [1, 3, 2], [], 130n],
  [
    'a tie for the last seat goes to the earlier nomination',
    [50, 90, 50, 70],
    [1, 3, 0],
    [0, 2],
    120n,
  ],
  ['a tie among winners decides nothing', [40, 40, 40], [0, 1, 2], [], 80n],
  ['the minimum share suffices', [110, 110, 20], [0, 1, 2], [], 130n],
  ['less than the minimum share wins no seat', [111, 110, 20], [0, 1], [], 221n],
  ['a seat that would break the mandate stays empty', [60, 50, 20], [0, 1], [], 110n],
  ['a leader with a full quota is never dropped', [45, 40, 35], [], [], 75n],
  ['one favourite is not enough', [500, 10, 10], [], [], null],
]) {
  test(rule, () => {
    const count = countElection(election(votes));
    const indexes = (accounts) => accounts.map((each) => people.indexOf(each));
    assert.deepEqual(
      [indexes(count.winners), indexes(count.tied), count.mandate],
      [winners, tied, mandate],
    );
    assert.equal(!verdict(election(votes)).failing, winners.length > 0);
  });
}

test('empty seats that force unanimity get a warning', () => {
  const warns = (...votes) => /every member must/.test(mainText(candidateList(election(votes))));
  assert.deepEqual([warns(50, 50, 0), warns(50, 50, 50), warns(500, 1, 1)], [true, false, false]);
});

test('an election discloses a change of the threshold', async () => {
  const proposal = election([0]);
  proposal.election.committee = people[9];
  const notice = async (address, threshold) => {
    responses.committees = { items: [{ address, threshold }] };
    return mainText(await loadThresholdNotice(proposal));
  };
  assert.match(await notice(people[9], 3), /threshold from 3 to 2/);
  assert.equal(await notice(people[9], 2), '');
  assert.equal(await notice(people[8], 3), '');
});

test('points become shares that the ledger accepts', () => {
  const from = (...points) => sharesFrom(points.map((each, index) => [people[index], each]));
  assert.deepEqual(from(1, 1, 1), shares([3_334, 3_333, 3_333]));
  assert.deepEqual(from(1, 100, 100), shares([49, 4_976, 4_975]));
  const problem = (given) => allocationProblem(election([0, 0, 0, 0]), given);
  assert.equal(problem(from(60, 40)), undefined);
  assert.match(problem(from()), /at least one/);
  assert.match(problem(from(1, 1, 1, 1)), /at most 3/);
  assert.match(problem(shares({ 9: 10_000 })), /who stand/);
  assert.match(problem([...shares([5_000]), ...shares([5_000])]), /only once/);
  for (const weights of [[9_999], [10_000, 0], [9_999.5, 0.5]])
    assert.match(problem(shares(weights)), /add up/);
});

test('a projection replaces the voter’s ballot, or their part of a representative’s', () => {
  const earlier = { power: '31', allocation: shares([5_000, 5_000]) };
  const votes = (weight) =>
    withBallot(
      election([50, 50, 0]),
      { power: '31', lent: [], ...weight },
      shares({ 2: 10_000 }),
    ).election.candidates.map((each) => Number(each.votes));
  assert.deepEqual(votes({}), [50, 50, 31]);
  assert.deepEqual(votes({ ballot: { power: '31' }, lent: [earlier] }), [50, 50, 31]);
  assert.deepEqual(votes({ ballot: earlier, cappedPower: '9' }), [34, 35, 9]);
  assert.deepEqual(votes({ lent: [earlier] }), [34, 35, 31]);
});

test('a full list doubles the deposit, which is claimable only after the end', () => {
  chain.parameters = [{ name: 'gov.depositBase', value: '100' }];
  assert.deepEqual(
    [31, 32].map((count) => minimumDeposit(election(Array(count).fill(0)).election)),
    [100n, 200n],
  );
  const refund = (status) => candidateRefund({ ...election([0]), status }, people[0]);
  assert.deepEqual(['draft', 'queued', 'rejected', 'executed'].map(refund), [0n, 0n, 100n, 100n]);
});

test('the list flags copied names and discloses a tie', () => {
  const text = mainText(candidateList(election([50, 90, 50, 70], ['Ada', 'Bob', 'Cleo', 'B0b ✓'])));
  assert.equal(text.match(/Another candidate has a similar name/g).length, 2);
  assert.match(text, /Tie for the last seat.*in this order: “Ada” \S+ and “Cleo”/);
});

test('the count equals a real node’s', () => {
  const proposal = recorded('election');
  const count = countElection(proposal);
  for (const field of ['leaders', 'winners', 'tied'])
    assert.deepEqual(count[field], proposal.election[field]);
});

test('a forged election contradicts its proof, also in the archive', async () => {
  for (const name of ['election', 'archivedElection']) {
    assert.equal((await verify(recorded(name, { 'election.seats': '3' }))).election.seats, 3);
    const { candidates } = recorded(name).election;
    for (const [path, value] of [
      ['', undefined],
      ['.seats', 4],
      ['.threshold', 3],
      ['.committee', people[0]],
      ['.candidatesHash', '11'.repeat(32)],
      ['.candidates', candidates.slice(0, -1)],
      ['.candidates', [...candidates, candidates[0]]],
      ['.candidates', candidates.toReversed()],
      ['.candidates.3.seated', true],
      ['.candidates.0.deposit', '1'],
      ['.candidates.0.profile', undefined],
      ['.candidates.0.profile.statement', 'I withdraw.'],
    ])
      await assert.rejects(verify(recorded(name, { [`election${path}`]: value })), Lie, path);
  }
  await assert.rejects(verify(recorded('election', { 'election.candidates.0.votes': '1' })), Lie);
});

test('a forged allocation contradicts its proof', async () => {
  const ballots = (changes) => verify(recorded('allocations', changes), check.votes(1));
  await ballots();
  for (const [path, value] of [
    ['', undefined],
    ['.0.weight', 1],
    ['.0.candidate', people[0]],
  ])
    await assert.rejects(ballots({ [`items.0.allocation${path}`]: value }), Lie, path);
});

test('a bare receipt shows who was seated, and no count', () => {
  const { candidates } = recorded('archivedElection').election;
  const text = mainText(
    candidateList(recorded('archivedElection', { archive: undefined, election: { candidates } })),
  );
  assert.equal(text.match(/Seated/g).length, 3);
  assert.doesNotMatch(text, /Yes votes|Tie/);
});

test('a review does not count a candidate’s deposit as storage', () => {
  const [from, to] = people;
  const paid = (amount) => ({ type: 'transferred', from, to, amount });
  const events = [paid('100'), { type: 'nominated' }, paid('3')];
  const transaction = { sender: from, actions: [{ type: 'stand' }, { type: 'setProfile' }] };
  assert.equal(splitStorageCosts(events, transaction, { depositAccount: to }).deposit, 3n);
});

test('Home offers a candidate’s deposit without the account’s history', () => {
  const agenda = { owner: { id: 'a', address: people[0] }, wallet: null, votes: [], motions: [] };
  const ended = { ...election([0]), id: 7, status: 'executed' };
  assert.match(mainText(taskList([agenda], [ended])), /Candidate deposit in election 7/);
});
