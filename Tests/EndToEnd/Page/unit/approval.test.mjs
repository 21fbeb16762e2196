// Approval votes in the web app: the ballot, the result, reviews and a round's list.

import assert from 'node:assert/strict';
import test from 'node:test';
import { fullText, mainText, markup, module, responses } from '../support/app.mjs';

const { addressText, candidatesHash, contentHash } = await module('client/index');
const { ballotCSV } = await module('model/governance/ballot-csv');
const { approvalProblem, fewTicksWarning, isCumulative, leadingCandidates } = await module(
  'model/governance/governance',
);
const { verdict } = await module('model/governance/tally');
const { AccountList } = await module('model/lists/account-list');
const { listBids, listPayments, nativeAsset, withShortSymbols } =
  await module('model/lists/entries');
const { outflowsOf } = await module('model/treasury/treasury');
const { labelledBallot } = await module('components/intents');
const { approvalRows, bidWarnings } = await module('components/options');
const { answered } = await module('components/parts');
const { approvalResults, results } = await module('components/results');
const { eventText } = await module('components/say');

const people = Array.from({ length: 4 }, (_, index) =>
  addressText(new Uint8Array(32).fill(index + 1), 'alth'),
);
const percent = (numerator) => ({ numerator, denominator: 100 });
const tokens = (count) => `${count * 1e6}`;

/** All 100 tokens that voted ticked something, and an option needs 61. */
const vote = (votes, approval, rest) => ({
  id: 1,
  status: 'voting',
  totalPower: tokens(200),
  rules: { quorum: percent(5), approve: percent(60), minYes: percent(8) },
  tally: {
    ...{ yes: tokens(100), no: '0', abstain: '0', veto: '0', ballots: 0 },
    approval: { votes: votes.map(tokens), needed: tokens(61), ...approval },
  },
  conditions: [],
  ...rest,
});

const bids = ['<b>Roof</b>', 'Pier', 'Party'].map((label, index) => ({
  label,
  recipient: people[index],
  amount: tokens(30 - 10 * index),
  over: 0,
}));
const round = (changes) =>
  vote(
    [70, 90, 20],
    { qualified: [0, 1], winners: [1], capacity: tokens(40), used: tokens(20) },
    { actions: [{ type: 'fundingRound', asset: 0, budget: tokens(40), bids }], ...changes },
  );

const VOTES = [10, 90, 0, 40];
const election = () =>
  vote(
    VOTES,
    { qualified: [1], winners: [], capacity: '3', used: '0' },
    {
      actions: [{ type: 'electCommittee', name: 'board', seats: 3, threshold: 2, term: 0 }],
      election: {
        seats: 3,
        threshold: 2,
        candidates: people.map((account, at) => ({ account, votes: tokens(VOTES[at]) })),
      },
    },
  );

test('a result orders the bids, says why each wins or not, and keeps labels as text', () => {
  const list = approvalResults(round());
  assert.match(
    mainText(list),
    /2\. Pier.*Projected winner · 90%.*Roof.*not fit the budget · 70%.*Party.*Below the line/,
  );
  assert.equal(markup(list).match(/class="mark" x="61%"/g).length, 3);
  assert.doesNotMatch(markup(list), /<b>Roof/);
  assert.doesNotMatch(mainText(approvalResults(round({ status: 'cancelled' }))), /winner|Won/);
});

test('the ballots with any tick never pass for an option’s support', () => {
  const text = (proposal) => fullText(results(proposal, verdict(proposal), ''));
  assert.match(text(round()), /1 of 3 bids funded, 20 ALT left/);
  for (const each of [round(), election()]) assert.doesNotMatch(text(each), /Yes|Approval|100%/);
  assert.equal(verdict(round()).brief, 'Passing');
  assert.match(verdict(election()).fact, /too few candidates reach the line/);
});

test('a receipt without its archive numbers the winners', () => {
  const tally = { yes: '1', no: '0', abstain: '0', veto: '0' };
  const receipt = { isReceipt: true, status: 'executed', actions: [], winners: [0, 2], tally };
  assert.match(mainText(approvalResults(receipt)), /Winners.*Option 1.*Won.*Option 3/);
  assert.deepEqual(outflowsOf(receipt), []);
});

test('a ballot may tick more than the seats, and is warned of fewer', () => {
  assert.equal(isCumulative(election()), false);
  assert.equal(approvalProblem(election(), [0, 1, 2, 3]), undefined);
  for (const approved of [[], [4], [-1], [1, 1], [1, 0], [Number.NaN]])
    assert.ok(approvalProblem(election(), approved), `${approved}`);
  const warns = (proposal, count) => Boolean(fewTicksWarning(proposal, count));
  assert.deepEqual(
    [warns(election(), 2), warns(election(), 3), warns(round(), 1)],
    [true, false, false],
  );
});

test('a ballot can tick a bid that is not a finalist, but the bid has lost', async () => {
  const { approvalForm } = await module('components/ballot-forms');
  const withFinalists = (finalists) => {
    const proposal = round();
    Object.assign(proposal.tally.approval, { qualified: finalists, winners: finalists });
    return { ...proposal, tally: { ...proposal.tally, finalists } };
  };
  globalThis.sessionStorage = { getItem: () => null };
  const weight = { ballot: { approved: [0, 2] } };
  const form = (proposal) =>
    mainText(approvalForm({ data: { proposal, weight }, state: {}, query: new Map() }));
  const reopened = withFinalists([1]);
  assert.match(form(reopened), /Only the finalists.*Roof.*Lost.*Pier.*winner.*Lost.*ticked 2 of 3/);
  assert.doesNotMatch(form(round()), /finalist|Lost/);
  assert.match(mainText(approvalRows([0, 1], reopened)), /Roof.*\(lost\).*Pier[^(]*$/);
  assert.equal(verdict(reopened).lines[1].share, '1');
  assert.equal(fewTicksWarning({ ...election(), tally: reopened.tally }, 1), false);
});

test('a failed election’s leaders need not have qualified, but need a vote', () => {
  assert.deepEqual(leadingCandidates(election()), [people[1], people[3], people[0]]);
});

test('a review shows the full address of each ticked bid, and its failed dry run', () => {
  const text = mainText(approvalRows([1], round()));
  assert.match(text, new RegExp(`2\\. “Pier”: 20 ALT to ${people[1]}.*No on the 2 bids`));
  const optionDryRuns = [{}, { error: { message: 'It is frozen.' } }, {}];
  const warning = (indexes, changes) =>
    mainText(bidWarnings(round({ optionDryRuns, ...changes }), indexes));
  assert.match(warning([1]), /failed for 1 bid.*“Pier”: It is frozen/);
  assert.equal(warning([0, 2]), '');
  assert.equal(warning(undefined, { status: 'queued', winners: [0] }), '');
});

test('a file’s ballot gets labels only from the content and candidates that it signs', async () => {
  const proposal = { ...election(), proposer: people[0], title: 'Board', body: '' };
  responses['gov/proposals/1'] = proposal;
  const action = {
    ...{ type: 'castApproval', proposal: 1, approved: [1] },
    contentHash: await contentHash(proposal),
    candidatesHash: await candidatesHash(proposal.election.candidates),
  };
  assert.match(mainText(await labelledBallot(action)), /You accept/);
  const other = '11'.repeat(32);
  for (const change of [{ contentHash: other }, { candidatesHash: other }, { approved: [4] }])
    assert.match(mainText(await labelledBallot({ ...action, ...change })), /Cannot match/);
});

test('ballots and events name the options', () => {
  const amounts = { yes: '1', no: '0', abstain: '0', veto: '0' };
  const ballot = { voter: people[0], approved: [1, 2], power: '1', own: '1', received: '0' };
  assert.equal(mainText(answered(ballot, round())), 'for “Pier”, “Party”');
  assert.equal(mainText(answered({ ...ballot, labels: ['a', 'b', 'c'] })), 'for “b”, “c”');
  const file = (proposal) =>
    ballotCSV(proposal, [{ ...ballot, amounts, height: 1, reason: '' }], new Map());
  assert.match(file(round()), /for Pier; Party/);
  assert.match(file({ actions: [] }), /for #2; #3/);
  const event = { type: 'optionsWon', proposal: 1, options: [0, 2] };
  assert.equal(mainText(eventText(event)), 'Options 1 and 3 won the vote on proposal 1');
});

test('a passed round commits only its winners’ total', () => {
  assert.deepEqual(outflowsOf(round({ winners: [1, 2] })), [{ asset: 0, amount: 30_000_000n }]);
});

test('an account can have several bids, but each needs its own name', () => {
  const read = (...names) => {
    const rows = names.map((name) => `${name},${people[0]},5\n`).join('');
    return listBids(new AccountList(`name,address,amount\n${rows}`), [nativeAsset()]);
  };
  assert.deepEqual(
    read('Roof', 'Pier').map(({ label }) => label),
    ['Roof', 'Pier'],
  );
  assert.throws(() => read('Roof', 'roof'), /line 3: the bid’s name is used twice/);
  assert.throws(() => read('Roof', ''), /line 3: the bid’s name is missing/);
  assert.throws(() => read('é'.repeat(33)), /longer than 64 bytes/);
});

test('a list can leave out a token’s number only while its symbol is unambiguous', () => {
  const token = (symbol, asset) => ({ symbol, asset, decimals: 2 });
  const read = (symbol, ...all) => {
    const list = new AccountList(`address,amount\n${people[0]},5 ${symbol}\n`);
    return listPayments(list, withShortSymbols([nativeAsset(), all[0]], all))[0].asset;
  };
  assert.equal(read('USDC', token('usdc-1', 1)), 1);
  assert.equal(read('usdc-1', token('usdc-1', 1), token('usdc-2', 2)), 1);
  assert.equal(read('alt', token('alt-1', 1)), 0);
  for (const rival of [token('usdc-2', 2), token('usdc', 2)])
    assert.throws(() => read('usdc', token('usdc-1', 1), rival), /expected the asset/);
});
