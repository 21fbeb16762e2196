// Elections, mostly cumulative ones: the count, ballots, the light client's checks and the screens.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, markup, module, responses } from '../support/app.mjs';
import { recorded, verify } from '../support/recorded.mjs';

const { addressText } = await module('client/address');
const { digest, toHex, utf8 } = await module('client/bytes');
const { allocationProblem, sharesFrom } = await module('client/governance/counting');
const { splitStorageCosts } = await module('components/costs');
const { candidateRefund, hasVacancyFilledBy, isRestructuredBy, minimumDeposit } = await module(
  'model/governance/governance',
);
const { countElection } = await module('client/governance/counting');
const check = await module('client/light/proposals');
const { Lie } = await module('client/light/result');
const { accounts, chain, learnCommittees } = await module('model/session');
const { verdict } = await module('model/governance/tally');
const { claimsOf } = await module('model/transactions/pending');
const cumulative = await module('components/cumulative');
const { candidateList } = cumulative;
const { electionResult } = await module('components/election');
const { approvalResults } = await module('components/results');
const { proposalWarnings, seatingNotices } = await module('components/proposals');
const { loadTasks, taskList } = await module('components/tasks');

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
  ['version 4 never drops a leader with a full quota', [45, 40, 35], [], [], 75n],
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

test('version 5 drops a leader with a full quota, and so does a receipt that passed', () => {
  const old = election([45, 40, 35]);
  const winners = (changes) => countElection({ ...old, ...changes }).winners;
  const count = countElection({ ...old, election: { ...old.election, restructures: false } });
  assert.deepEqual([count.winners, count.mandate], [people.slice(0, 2), 85n]);
  assert.deepEqual(winners({ isReceipt: true, tally: { passing: true } }), people.slice(0, 2));
  assert.deepEqual(winners({ isReceipt: true, tally: { passing: false } }), []);
  assert.deepEqual(winners({ tally: { passing: true } }), []);
});

const DAY = 86_400_000;
/** An elected board of the first three people, with a threshold of two. */
const board = (changes) => ({
  name: 'board',
  address: people[9],
  members: people.slice(0, 3).map((account) => ({ account, active: true })),
  threshold: 2,
  seats: 3,
  appointed: false,
  termEndMs: null,
  ...changes,
});

for (const [change, committee, seats, threshold, expected] of [
  ['keeps the structure', {}, 3, 2, false],
  ['adds a seat', {}, 4, 2, true],
  ['raises the threshold', {}, 3, 3, true],
  ['drops a vacant seat', { seats: 4 }, 3, 2, true],
  ['adds a seat without a tenure', { seats: undefined }, 4, 2, false],
  ['drops a seat without a tenure', { seats: undefined }, 2, 2, true],
  ['ends an unlimited appointment', { appointed: true }, 3, 2, true],
  ['comes 91 days early', { appointed: true, termEndMs: Date.now() + 91 * DAY }, 3, 2, true],
  ['comes 89 days early', { appointed: true, termEndMs: Date.now() + 89 * DAY }, 3, 2, false],
])
  test(`an election that ${change} ${expected ? 'restructures' : 'is ordinary'}`, () => {
    assert.equal(isRestructuredBy(board(committee), { seats, threshold }), expected);
  });

test('an election that cuts the term to under 90 days restructures', () => {
  const cuts = (days, termEndMs) =>
    isRestructuredBy(board({ termEndMs }), { seats: 3, threshold: 2, term: days * DAY });
  const soon = Date.now() + 30 * DAY;
  assert.deepEqual([cuts(89), cuts(90)], [true, false]);
  assert.deepEqual([cuts(29, soon), cuts(31, soon)], [true, false]);
});

test('a vacancy is a minor change to an elected board within its seats', () => {
  const fills = (indexes, committee, threshold = 2) =>
    hasVacancyFilledBy(board(committee), { members: indexes.map((at) => people[at]), threshold });
  assert.deepEqual([fills([0, 1, 5]), fills([0, 1, 2, 5], { seats: 4 })], [true, true]);
  for (const given of [
    [[0, 1, 2]],
    [[0, 4, 5]],
    [[0, 1, 2, 5]],
    [[0, 1, 5], {}, 3],
    [[0, 1, 5], { appointed: true }],
  ])
    assert.equal(fills(...given), false, JSON.stringify(given));
});

test('an election discloses a restructuring under either version', async () => {
  const notice = async (restructures, committee) => {
    const proposal = { ...election([0]), actions: [{ type: 'electCommittee', name: 'board' }] };
    proposal.election.restructures = restructures;
    responses.committees = { items: [board(committee)] };
    return mainText((await seatingNotices(proposal)).restructuring);
  };
  assert.match(await notice(undefined, { threshold: 3 }), /from 3 of 3 seats to 2 of 3.*Vote No/);
  assert.match(await notice(true, { appointed: true }), /term early.*Vote No/);
  // The proven flag decides, whatever the node says about the committee.
  assert.match(await notice(true, { name: 'other' }), /committee\. \(unverified\)Vote No/);
  assert.equal(await notice(false, { seats: 2 }), '');
  assert.equal(await notice(undefined, {}), '');
});

test('an appointment shows who joins, who leaves and both thresholds', async () => {
  responses.committees = { items: [board({ threshold: 3 })] };
  const members = [people[0], people[1], people[5]];
  const actions = [{ type: 'appointCommittee', name: 'board', members, threshold: 2 }];
  const { rosters } = await seatingNotices({ status: 'voting', actions });
  assert.match(markup(rosters), new RegExp(`Joins.*${people[5]}.*Leaves.*${people[2]}`, 's'));
  assert.ok(!markup(rosters).includes(people[0]));
  assert.match(mainText(rosters), /from 3 of 3 to 2 of 3/);
});

test('an appointment says that it fills a vacancy, from version 5', async (context) => {
  context.after(() => {
    chain.protocolVersion = 1;
  });
  const says = async (version, committee) => {
    chain.protocolVersion = version;
    responses.committees = { items: [board(committee)] };
    const members = [people[0], people[1], people[5]];
    const actions = [{ type: 'appointCommittee', name: 'board', members, threshold: 2 }];
    const { rosters } = await seatingNotices({ status: 'voting', actions });
    return mainText(rosters).includes('fills a vacancy. (unverified)');
  };
  assert.deepEqual(
    [await says(5), await says(4), await says(5, { appointed: true })],
    [true, false, false],
  );
});

test('a result leads with the winners, and a failure offers an appointment', () => {
  const result = (status) => {
    const proposal = { ...election([50, 90, 0, 70], ['Ada', 'Bob', 'Cleo', 'Dan']), id: 4, status };
    proposal.election.name = 'board';
    proposal.petitions = { reopen: { open: true } };
    return electionResult({ proposal, cumulative, seating: { sitting: board() } });
  };
  assert.match(mainText(result('queued')), /Winners.*Bob.*Dan.*Ada.*has 12%/);
  assert.match(markup(result('queued')), new RegExp(`Joins.*${people[3]}.*Leaves.*=reopen`, 's'));
  for (const status of ['rejected', 'expired'])
    assert.match(markup(result(status)), /propose\/appoint\?name=board/);
  for (const status of ['voting', 'cancelled']) assert.equal(markup(result(status)), '');
});

test('a proposal links to its rivals, and shows without its warnings', async () => {
  const proposal = { id: 4, status: 'voting', actions: [{ type: 'spend' }] };
  assert.equal(await proposalWarnings(proposal), null);
  responses['gov/proposals/4/warnings'] = { warnings: ['Also in the open proposal 3.'] };
  assert.match(markup(await proposalWarnings(proposal)), /Also in.*#\/proposals\/3"/s);
});

const ROLE = '05008d0000000000000001';
const historyOf = async (version) =>
  `01${toHex(await digest('alt.version.v1', utf8(version)))}${'00'.repeat(8)}`;

/** The recorded election, as a node without the oversight of committees proves it. */
async function electionUnder(version, changes) {
  const response = recorded('election', {
    'records.000004': await historyOf(version),
    'election.ratification': undefined,
    ...changes,
  });
  delete response.records[ROLE];
  return response;
}

test('a node cannot hide or invent a ratification', async () => {
  const read = async (changes) => (await verify(recorded('election', changes))).election;
  assert.equal((await read()).ratification.required, false);
  const irregular = { [`records.${ROLE}`]: '010000' };
  const isRequired = { 'election.ratification.required': true };
  assert.equal((await read({ ...irregular, ...isRequired })).ratification.required, true);
  for (const changes of [irregular, isRequired, { 'election.ratification': undefined }])
    await assert.rejects(read(changes), Lie);
  // A vote that opened before the upgrade has no role.
  const older = { [`records.${ROLE}`]: null, 'election.ratification': undefined };
  assert.equal((await read(older)).ratification, undefined);
  assert.equal((await verify(await electionUnder('5'))).election.ratification, undefined);
  await assert.rejects(verify(await electionUnder('6')), /incomplete/);
});

test('from version 6, no ballot raises the minimum share', () => {
  const proposal = election([700, 80, 5]);
  assert.deepEqual(countElection(proposal).leaders, people.slice(0, 2));
  proposal.election.ratification = {};
  const { minimum, winners } = countElection(proposal);
  assert.deepEqual([minimum, winners], [5n, people.slice(0, 3)]);
});

test('an archived election proves its minimum share, even if the node omits it', async () => {
  const read = async (changes) =>
    (await verify(recorded('archivedElection', changes))).election.ratification;
  const { ratification } = recorded('archivedElection').election;
  assert.equal(ratification.proposal, null);
  assert.deepEqual(await read(), ratification);
  assert.deepEqual(await read({ 'election.ratification': undefined }), ratification);
  await assert.rejects(read({ 'election.ratification.proposal': 2 }), Lie);
  await assert.rejects(read({ [`records.${ROLE}`]: null }), Lie);
});

test('a node cannot hide or invent a restructuring', async () => {
  const terms = 'records.05008a0000000000000001';
  const read = async (changes, omitted) => {
    const response = await electionUnder('5', { 'election.restructures': undefined, ...changes });
    delete response.records[omitted?.split('.')[1]];
    return (await verify(response)).election.restructures;
  };
  assert.equal(await read({ 'records.000004': await historyOf('4') }, terms), undefined);
  assert.equal(await read({ [terms]: null }), undefined);
  assert.equal(await read(), false);
  assert.equal(await read({ [terms]: '0100', 'election.restructures': true }), true);
  await assert.rejects(read({ [terms]: '0100' }), Lie);
  await assert.rejects(read({ 'election.restructures': true }), Lie);
  for (const omitted of [terms, 'records.000004'])
    await assert.rejects(read({}, omitted), /incomplete/);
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
    approvalResults(recorded('archivedElection', { archive: undefined, election: { candidates } })),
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

test('Home warns 80 days before a term ends, unless a vote is under way', async (context) => {
  accounts.push({ id: 'a', address: people[0] });
  chain.protocolVersion = 5;
  context.after(() => {
    accounts.pop();
    chain.protocolVersion = 1;
  });
  const warns = async (days, proposal) => {
    responses.committees = { items: [board({ termEndMs: Date.now() + days * DAY })] };
    responses['gov/proposals'] = ({ status }) => ({
      items: status === proposal?.status ? [proposal] : [],
    });
    await learnCommittees(0);
    const agendas = await loadTasks((_, ask) => ask(), Promise.resolve({ items: [] }));
    return /Term ends soon.*propose\/election\?name=board/s.test(markup(taskList(agendas)));
  };
  const vote = (status, name, missing = '0') => ({
    status,
    deposit: { missing },
    actions: [{ type: 'electCommittee', name }],
  });
  assert.equal(await warns(79), true);
  assert.equal(await warns(81), false);
  assert.equal(await warns(10, vote('draft', 'board')), false);
  assert.equal(await warns(10, vote('voting', 'council')), true);
  assert.equal(await warns(10, vote('deposit', 'board', '1')), true);
});

test('Home offers a candidate’s deposit without the account’s history', async () => {
  const ended = { ...election([0]), id: 7, status: 'executed', deposit: { refund: 'none' } };
  responses['gov/proposals/7'] = ended;
  assert.deepEqual(await claimsOf(people[0], [], [], [ended]), [
    { text: 'Deposit refund', path: 'do/refunds?ids=7', amount: '100', proposals: [7] },
  ]);
});

test('an election’s threshold reads as a rule for the committee, not for the vote', async () => {
  const { effects } = await module('components/say');
  const actions = [{ type: 'electCommittee', name: 'board', seats: 3, threshold: 2, term: 0 }];
  assert.match(
    mainText(effects({ actions })),
    /replacing any members. Each motion needs 2 approvals/,
  );
});
