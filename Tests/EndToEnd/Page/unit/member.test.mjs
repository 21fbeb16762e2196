// What a member sees first: the to-do list, the wallet's figures and the cost of a form.

import assert from 'node:assert/strict';
import test from 'node:test';
import { setImmediate } from 'node:timers/promises';
import { mainText, markup, module, responses } from '../support/app.mjs';
import { accountProof } from '../support/prover.mjs';
import { recorded } from '../support/recorded.mjs';

const { stakeAfterReserve } = await module('model/accounts/staking');
const { warmingStake } = await module('model/governance/governance');
const { renameKey } = await module('model/keys');
const { dueMilestones } = await module('model/transactions/pending');
const session = await module('model/session');
const { costNotice, explainShortfall } = await module('components/costs');
const { loadTasks, taskList, votingStartNotice } = await module('components/tasks');
const { possessions } = await module('screens/account');
const review = await module('screens/confirm');

const units = (tokens) => String(Math.round(tokens * 1e6));
const holding = (tokens) => ({ balances: [{ asset: 0, amount: units(tokens) }] });

function useParameters(changes, version = 2) {
  session.chain.protocolVersion = version;
  session.chain.parameters = Object.entries({
    'contracts.byteDeposit': '100',
    'fees.priceFloor': { numerator: 1, denominator: 1_000 },
    'gov.depositBase': units(100),
    'gov.textDeposit': '1',
    'gov.spendSmallDeposit': '1',
    'gov.spendMediumDeposit': '3',
    'gov.peopleDeposit': '3',
    'staking.minDelegation': units(1),
    'staking.unbonding': 21 * 864e5,
    'staking.warmUp': 7 * 864e5,
    ...changes,
  }).map(([name, value]) => ({ name, value }));
}

await renameKey({ id: '01'.repeat(32) }, 'Erin');
await renameKey({ id: '02'.repeat(32) }, 'Board');
await session.actAs('02'.repeat(32));
const [erin, board] = session.accounts;
test.beforeEach(() => useParameters());

test('joining keeps enough for an ordinary proposal, up to a quarter of the amount', () => {
  const expensive = { 'fees.priceFloor': { numerator: 1, denominator: 10 } };
  for (const [amount, staked, changes] of [
    [3_000, 2_698.9],
    [1_000, 750],
    [404.4, 303.3],
    [100, 75],
    [10.000003, 7.500003],
    [1.2, 1],
    [1_000, 969.8, { 'gov.depositBase': units(10) }],
    [3_000, 2_498.9, { 'gov.textDeposit': '5' }],
    [3_000, 2_598.9, { 'gov.peopleDeposit': '4' }],
    [20, 10, expensive],
    [5, 1, expensive],
  ]) {
    useParameters(changes);
    assert.equal(String(stakeAfterReserve(units(amount))), units(staked));
  }
});

const stake = { items: [], claimable: '0', bonded: '1', unbonding: '0' };
const unstaked = { ...stake, bonded: '0' };
const agenda = (wallet, votes = [], owner = erin) => ({
  owner,
  votes,
  wallet: wallet && {
    account: holding(0),
    wards: [],
    milestones: [],
    claims: [],
    stake,
    ...wallet,
  },
});
const tasks = (...agendas) => mainText(taskList(agendas));

test('the to-do list counts only votes that the visitor can still cast', () => {
  const votes = [{ power: '0' }, { power: '1', ballot: {} }, { power: '1' }, { power: '1' }].map(
    (mine, id) => ({ id, mine, endsAtMs: 9 - id }),
  );
  assert.equal(tasks(agenda({}, votes.slice(0, 2))), '');
  assert.match(tasks(agenda({}, votes)), /2 votes to cast.*Proposal 3/);
  assert.match(tasks(agenda(null, votes)), /2 votes to cast.*Could not check/);
  assert.match(tasks(agenda({}, null)), /Could not check all tasks for.*Erin/);
});

test('Home marks the open votes in which the visitor has no voting power', async () => {
  const { voteCards } = await module('components/cards');
  const text = (power) =>
    mainText(voteCards([recorded('executed', { status: 'voting', mine: { power, lent: [] } })]));
  assert.match(text('0'), /had no voting power when it opened/);
  assert.doesNotMatch(text('1'), /had no voting power when it opened/);
});

test('an active multisig does not hide its signer’s vote, whose title stays verified', async () => {
  responses['gov/proposals'] = ({ voter }) => ({
    items: [{ id: 1, title: 'Forged', mine: { power: voter === erin.address ? '5' : '0' } }],
  });
  const voting = { items: [{ id: 1, title: 'Roof', mine: { power: '0' } }] };
  const text = tasks(...(await loadTasks((_, ask) => ask(), voting)));
  assert.match(text, /1 vote to cast.*Roof.*Vote as Erin/);
  assert.doesNotMatch(text, /Forged|Vote as Board/);
});

test('a committee’s tasks need no switch, and end once a motion covers them', () => {
  const owner = { id: 'crew', address: 'crew', name: 'crew', member: board.address };
  const claims = [
    { text: 'Stream 1', path: 'do/claim-stream?id=1', amount: 1, stream: 1 },
    { text: 'Deposit refund', path: 'do/refunds?ids=2', amount: 1, proposals: [2] },
  ];
  const wallet = { claims, stake: { ...stake, claimable: 1 } };
  const own = agenda(wallet, [{ id: 3, mine: { power: '1' } }], owner);
  const inactive = { ...own, owner: { ...owner, member: erin.address } };
  assert.doesNotMatch(markup(taskList([inactive])), /as=crew/, 'a button switches wallets first');
  const links = (...pending) =>
    markup(taskList([{ ...own, pending }])).match(/[\w/-]+(?=[^"]*as=crew)(?=\?)/g);
  const all = ['/proposals/3', '/do/claim-stream', '/do/refunds', '/do/collect'];
  assert.deepEqual(
    links(
      { type: 'castBallot', proposal: 4 },
      { type: 'claimStream', stream: 2 },
      { type: 'claimDeposit', proposal: 9 },
    ),
    all,
  );
  assert.equal(
    links(
      { type: 'castRanking', proposal: 3 },
      { type: 'claimStream', stream: 1 },
      { type: 'claimDeposit', proposal: 2 },
      { type: 'claimStake' },
    ),
    null,
  );
});

test('the key changes of every account come first, then every kind of claim', () => {
  const items = [{ type: 'bucket', value: 2e6, free: { isFree: true } }];
  const claims = [
    { text: 'Stream 1', amount: 9e6 },
    { text: 'Deposit refund', amount: 1e6 },
  ];
  const wards = [{ address: 'ward', recovery: { votes: [{}] } }];
  assert.match(
    tasks(
      agenda({ claims, stake: { ...stake, items, claimable: 3e6 } }),
      agenda({ account: { address: 'own', change: {} }, wards }, [], board),
    ),
    /key change.*recovery.*9 ALT.*Deposit refund.*Unbonded stake2 ALT.*rewards3 ALT/,
  );
});

test('only the reviewer is asked to approve a milestone, once it is payable', () => {
  const milestones = [
    { label: 'design', amount: 2 },
    { label: 'launch', amount: 8 },
  ];
  const due = (address, claimed, available) =>
    dueMilestones(address, [
      {},
      { claimed, managed: { manager: 'reviewer', available, milestones: [] } },
      { claimed, recipient: 'payee', managed: { manager: 'reviewer', available, milestones } },
    ]).map(({ label, unpaid }) => `${label} ${unpaid}`);
  assert.deepEqual(due('reviewer', 0, 10), ['design 2']);
  assert.deepEqual(due('reviewer', 3, 7), ['launch 7']);
  assert.deepEqual(due('reviewer', 2, 0), []);
  assert.deepEqual(due('payee', 0, 10), []);
});

test('a person without any stake is told once to get tokens, then to stake', () => {
  const beside = (wallet) => tasks(agenda(wallet), agenda({ stake: unstaked }, [], board));
  assert.deepEqual(beside({ stake: unstaked }).match(/\w+ as \w+/g), ['Receive as Board']);
  assert.deepEqual(beside({ stake: unstaked, account: holding(1) }).match(/\w+ as \w+/g), [
    'Stake as Erin',
  ]);
  assert.equal(beside({}), '');
});

test('the wallet and Home give the voting date only for new stake', () => {
  const start = { atMs: Date.now() + 864e5 };
  function figures(power) {
    const own = { ...stake, bonded: units(3_000), votingPower: units(power) };
    const data = { account: holding(5), stake: own, representation: { topics: [] } };
    return mainText(possessions({ ...data, start: warmingStake(own) && start }, true));
  }
  assert.match(figures(1_000), /^Available5 ALT.*Staked3,000 ALT.*Voting power1,000 ALT/);
  assert.match(figures(1_000), /2,000 ALT.* of new stake can vote on proposals that open after/);
  assert.doesNotMatch(figures(2_990), /can vote|Unbonding/);
  const home = (votes) => mainText(votingStartNotice([agenda({ start }, votes, board)]));
  assert.match(home([]), /^You can vote on proposals that open after [^(]+\(estimated\)\.$/);
  start.countsInPolls = true;
  const statement = home([{ mine: { power: '1' } }]);
  assert.match(statement, /^You can vote on new polls now, and on other proposals that open after/);
  assert.ok(figures(0).endsWith(statement), figures(0));
  assert.doesNotMatch(figures(0), /Voting power/);
  assert.equal(tasks(agenda({ start })), '');
});

async function notice(account, cost) {
  responses[`accounts/${cost?.payer ?? board.address}`] = account;
  let request;
  const page = {
    state: {},
    recall: (_, ask) => (request ??= ask()),
    set: (change) => Object.assign(page.state, change),
  };
  costNotice(page, cost);
  await Promise.allSettled([request]);
  await setImmediate();
  return mainText(costNotice(page, cost));
}

test('a form states its cost, and what its payer lacks', async (context) => {
  assert.equal(await notice(holding(21), { text: '1 ALT' }), 'Cost: 1 ALT, plus a fee.');
  // These balances have no proof.
  const { client } = await module('model/node');
  context.mock.method(client.light, 'hasTrustedBlock', () => false);
  const cost = { amount: 20_000_000n, text: '20 ALT' };
  assert.match(await notice(holding(21), cost), /^Cost: 20 ALT, plus.*21 ALT available\.$/);
  assert.match(await notice(holding(20), cost), /about 0.0041 ALT more.*at least 21 days/);
  assert.match(await notice(holding(0), { payer: erin.address }), /You need.*Erin.* has 0 ALT/);
  assert.equal(await notice(holding(0.0001)), '');
  assert.equal(await notice(null, cost), 'Cost: 20 ALT, plus a fee.');
  useParameters({ 'contracts.byteDeposit': undefined }, 1);
  assert.doesNotMatch(await notice(holding(20.001), cost), /You need/);
});

const shortfall = (address, asset = 0) => ({
  code: 'bank.insufficient_funds',
  facts: {
    account: { value: address },
    balance: { value: units(0.1), asset },
    needed: { value: units(20), asset },
  },
});

test('a shortfall of another account or asset keeps the node’s explanation', () => {
  for (const problem of [
    shortfall('treasury'),
    shortfall(erin.address, 1),
    { code: 'fee.cannot_pay' },
  ])
    assert.equal(explainShortfall(problem, [erin.address, undefined]), problem);
});

test('a shortfall names unclaimed funds and a budget before it asks other members', async () => {
  const { beginScreen, loadShown } = await module('model/text/labels');
  const path = `accounts/${erin.address}`;
  const hint = async (events, items) => {
    responses[`${path}/history`] = { items: [{ events }] };
    responses[`${path}/stake`] = { ...stake, claimable: '1' };
    responses.streams = { items };
    beginScreen();
    explainShortfall(shortfall(erin.address), [erin.address]);
    await loadShown();
    return explainShortfall(shortfall(erin.address), [erin.address]).hint;
  };
  responses['gov/proposals/5'] = { id: 5, deposit: { refund: 'all' } };
  responses['gov/proposals/5/deposits'] = { items: [{ account: erin.address, amount: units(30) }] };
  const deposited = { type: 'deposited', proposal: 5, account: erin.address };
  const managed = { manager: erin.address, milestones: [], available: units(70) };
  assert.match(await hint([], []), /Ask another member/);
  assert.match(
    await hint([deposited], []),
    /30(\.0+\d*)? ALT is unclaimed: claim it under “To do” on Home/,
  );
  const text = await hint([], [{ id: 2, asset: 0, claimable: '0', managed }]);
  assert.match(text, /Budget 2 has 70 ALT available/);
  assert.doesNotMatch(text, /Ask another member/);
});

test('an unaffordable proposal gets a review that explains why, and cannot be signed', async () => {
  const draft = { kind: 'text', title: 'Roof', body: '', actions: [], conditions: [] };
  globalThis.sessionStorage = { getItem: () => JSON.stringify(draft) };
  responses.chain.parameters = [...session.chain.parameters];
  responses.status = { height: 1, timeMs: Date.now() };
  responses[`accounts/${board.address}`] = {
    address: board.address,
    pendingSequence: 0,
    proof: await accountProof(board.address),
    authority: { publicKey: erin.id },
  };
  session.keyring.push({ kind: 'ed25519', publicKey: erin.id });
  responses['txs/simulate'] = shortfall(board.address);
  const page = { id: 'propose', query: new URLSearchParams(), state: {} };
  const text = mainText(review.view({ ...page, data: await review.load(page) }));
  assert.match(text, /Deposit.*19.9 ALT short.*needs 20 ALT.*21 days.*Back to the form/);
  assert.doesNotMatch(text, /Sign and/);
});

test('parameters are read again once they are too old', async (context) => {
  responses.chain.parameters = [{ name: 'staking.warmUp', value: 1 }];
  await session.refreshParameters(60_000);
  assert.notEqual(session.chain.parameter('staking.warmUp'), 1);
  context.mock.timers.enable({ apis: ['Date'], now: Date.now() + 60_000 });
  await session.refreshParameters(60_000);
  assert.equal(session.chain.parameter('staking.warmUp'), 1);
});

test('the author of a motion learns that new members may not see it', async () => {
  const { receipt } = await module('components/outcome');
  const members = [
    { account: erin.address, active: false },
    { account: 'other', active: false },
  ];
  session.memberships.push({ address: 'crew', member: erin.address, members });
  const events = [{ type: 'motionOpened', motion: 1, committee: 'crew' }];
  const result = { status: 'ok', height: 1, fee: '1', hash: '00', events, receipt: { motion: 1 } };
  const text = () => mainText(receipt(result, { done: 'Motion opened' }));
  assert.match(text(), /View the motion, and send them its link/);
  members[1].active = true;
  assert.doesNotMatch(text(), /send them its link/);
});

test('Home’s recent proposals start with the vote that ended last', async () => {
  globalThis.matchMedia = () => ({ matches: false });
  const { recentOf } = await module('screens/home');
  const ended = [6, 5, 4, 3, 2, 1].map((id) => ({ id, result: { timeMs: id === 1 ? 9 : id } }));
  const all = [{ id: 8, status: 'voting' }, { id: 7, submittedAtMs: 7 }, ...ended];
  assert.equal(`${recentOf(all).map(({ id }) => id)}`, '1,7,6,5,4');
});
