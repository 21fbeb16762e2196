// What a newcomer reads on Home, in a list of votes and while joining must not raise a question.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { fullText, mainText, module, responses } from '../support/app.mjs';
import { address } from '../support/payer.mjs';
import { recorded } from '../support/recorded.mjs';

globalThis.matchMedia = () => ({});
const { futureVotes } = await module('model/governance/governance');
const { keepKey, mayEvictKeys, newSeed } = await module('model/keys');
const session = await module('model/session');
const { day, duration } = await module('model/text/format');
const { voteCards } = await module('components/cards');
const review = await module('components/invitation-review');
const { headsOf, rankedResults } = await module('components/results');
const { effects, eventText } = await module('components/say');
const { taskList } = await module('components/tasks');
const members = await module('screens/delegates');
const home = await module('screens/home');
const trial = await module('screens/try');

const DAY_MS = 86_400_000;
const { chain } = session;
chain.protocolVersion = 6;
chain.parameters = Object.entries({
  'fees.priceFloor': { numerator: 1, denominator: 1_000 },
  'gov.depositBase': '100000000',
  'gov.peopleDeposit': '5',
  'gov.spendMediumDeposit': '5',
  'gov.spendSmallDeposit': '2',
  'gov.textDeposit': '1',
  'staking.minDelegation': '1000000',
  'staking.unbonding': 21 * DAY_MS,
  'staking.warmUp': 7 * DAY_MS,
  'staking.yieldMax': { numerator: 30, denominator: 100 },
}).map(([name, value]) => ({ name, value }));

function homeText(changes) {
  const none = { items: [] };
  const data = {
    ...{ voting: none, queued: none, drafts: none, newest: none },
    ...{ tasks: [], waiting: { motions: [] }, validators: [], treasury: { balances: [] } },
    staking: { bonded: '3', supply: '100', inflationRate: '130000000000' },
    ...changes,
  };
  return fullText(home.view({ data }));
}

test('Home lists open votes before committee decisions, which stay marked', () => {
  const wait = { endMs: Date.now() + DAY_MS };
  const motion = { id: 4, committee: address(9), title: 'Rent', wait };
  const text = homeText({
    waiting: { motions: [{ ...motion, totals: [], payees: [], unusual: [] }] },
  });
  assert.match(text, /Open votes.*Committee decisions.*Rent.*omits none\. \(unverified\)/);
  assert.doesNotMatch(text, /proof|3% of the/);
});

test('joining gives its deposit, one voting date, the risk and the time to unstake', async () => {
  const actions = [{ type: 'delegate', amount: '5' }];
  const events = [{ type: 'transferred', from: 'me', to: chain.depositAccount, amount: '2' }];
  const planned = { transaction: { sender: 'me', actions, maxFee: 1n }, simulation: { events } };
  const start = { atMs: Date.now() + 7 * DAY_MS, countsInPolls: true };
  Object.assign(responses, {
    staking: { nextElection: { expected: { atMs: Date.now() } } },
    'gov/opening-delay': { end: start },
  });
  const terms = review.acceptanceTerms({ amount: '9' }, planned, start);
  const statement = `You can vote on new polls now, and on other proposals that open after ${day(
    start.atMs,
  )} (estimated).`;
  assert.match(mainText(terms), /refundable deposit of 0.000002 ALT for storing your data/);
  assert.ok(mainText(terms).endsWith(statement), mainText(terms));
  assert.equal(mainText(review.votingNote(start)).trim(), statement);
  assert.match(mainText(review.votingNote(null)), /on proposals that open from now on/);
  assert.match(await futureVotes(), /^polls that open from now on/);
  assert.match(
    mainText(review.stakeSummary({ amount: '9' }, planned)),
    /unstaking takes at least 21 days\. You can lose some or all .* validator cheats/,
  );
});

test('joining mentions proposals only if the unstaked rest covers a minimum deposit', () => {
  const transaction = { actions: [{ type: 'delegate', amount: '5' }], maxFee: 1n };
  const planned = { transaction, simulation: { events: [] } };
  const text = (amount) => mainText(review.stakeSummary({ amount }, planned));
  assert.match(text('20000005'), /stays available for fees\./);
  assert.match(text('20000006'), /20 ALT stays available for fees and proposals\./);
});

test('the recovery phrase is numbered across rows, so the fold hides only its end', () => {
  const file = new URL('../../../../Sources/Client/WebApp/www/style.css', import.meta.url);
  const rules = readFileSync(file, 'utf8').match(/^ *\.words \{.*/gm);
  assert.equal(rules.length, 2);
  for (const rule of rules) {
    assert.match(rule, /grid-template-columns/);
    assert.doesNotMatch(rule, /auto-flow|rows/);
  }
});

test('a card says that a unanimous vote lacks its quorum', () => {
  const proposal = recorded('executed', {
    status: 'voting',
    totalPower: '1000',
    tally: { yes: '10', no: '0', veto: '0', abstain: '0', ballots: 1 },
    'rules.quorum': { numerator: 15, denominator: 100 },
  });
  assert.match(
    mainText(voteCards([proposal])),
    /Quorum not reached.*100% Yes.*Turnout 1%, 15% required/,
  );
  assert.match(mainText(voteCards([{ ...proposal, totalPower: '99999' }])), /Turnout under 0.1%/);
});

test('a ranked vote never speaks of Yes, and names the option that would pass', () => {
  const proposal = recorded('ranked');
  assert.doesNotMatch(
    fullText(rankedResults({ proposal: proposal }, '', headsOf({ proposal }))),
    /Yes|\bNo\b/,
  );
  assert.match(mainText(effects({ ...proposal, actions: [] })), /It has no on-chain effect\.$/);
  const unopposed = recorded('ranked', {
    'tally.passing': false,
    'tally.secondCall': { met: true },
    'tally.ranked.leader': null,
  });
  assert.match(mainText(voteCards([unopposed])), /Passes unless opposed.* is leading/);
});

test('a test wallet that cannot take part in any open vote is offered a poll', async () => {
  await session.actAs(await keepKey('Test wallet', newSeed(), { testChain: chain.genesisHash }));
  const text = (power) =>
    mainText(taskList([{ owner: session.me, votes: [{ mine: { power, ballot: {} } }] }]));
  assert.match(text('0'), /sample vote/);
  assert.doesNotMatch(text('1'), /sample vote/);
});

test('the test wallet promises no more stake than it shows, and its amounts add up', () => {
  const text = (data) => mainText(trial.view({ data, state: {} }));
  assert.match(text({}), /with 1,000 ALT\. Most is staked/);
  const account = { balances: [{ asset: 0, amount: '30190000' }] };
  assert.match(text({ stake: { bonded: '969800000' }, account }), /969\.8 ALT.*30\.19 ALT/);
});

test('inflation has its cap before the first epoch applies it', () => {
  assert.match(homeText(), /Annual inflation0\.9% \(unverified\)/);
  const staking = { bonded: '60', supply: '100', inflationRate: '130000000000' };
  assert.match(homeText({ staking }), /Annual inflation13%/);
});

test('Members names an inviter without a profile, and offers no payment to yourself', async () => {
  const [own, funder] = [session.me.address, address(7)];
  const events = [{ type: 'invitationAccepted', member: own, funder }];
  Object.assign(responses, {
    delegates: { items: [] },
    [`accounts/${own}/history`]: { items: [{ events }] },
  });
  const data = await members.load({ query: new URLSearchParams() });
  const entry = { profile: { name: 'Maya' }, votes: [], topics: [], warming: { amount: 0n } };
  const text = (shown) =>
    mainText(members.view({ data: { ...data, items: [{ ...entry, address: shown }] } }));
  assert.match(text(own), new RegExp(`${funder.slice(-6)} invited you`));
  assert.doesNotMatch(text(own), /Send/);
  assert.match(text(address(8)), /Send/);
});

test('durations and status changes read as English', () => {
  assert.deepEqual([400, 980].map(duration), ['0.4 seconds', '1 second']);
  const text = (status) =>
    mainText(eventText({ type: 'proposalStatusChanged', proposal: 7, status }));
  assert.deepEqual(['deposit', 'voting'].map(text), [
    'Proposal 7 awaits its vote',
    'Voting on proposal 7 opened',
  ]);
});

test('only WebKit is said to delete wallets', async () => {
  navigator.vendor = 'Google Inc.';
  assert.equal(await mayEvictKeys(), false);
  navigator.vendor = 'Apple Computer, Inc.';
  assert.equal(await mayEvictKeys(), true);
});
