// Ranked proposals.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, module, responses } from '../support/app.mjs';
import { recorded, verify } from '../support/recorded.mjs';

const { Lie } = await module('client/light/result');
const ranking = await module('client/governance/ranking');
const { intents, labelledBallot } = await module('components/intents');
const deeds = await module('screens/deeds');
const { effect } = await module('screens/proposal');
const { proposalList } = await module('components/cards');

const proposal = recorded('ranked');
responses['gov/proposals/2'] = proposal;

test('a forged option, count, slate, winner or ballot contradicts its proof', async () => {
  for (const [name, forgeries] of Object.entries({
    ranked: {
      options: undefined,
      'options.0.label': 'Crew',
      'options.0.actionCount': 2,
      'tally.ranked': undefined,
      'tally.ranked.leader': 0,
      'tally.ranked.qualified': [1],
      'tally.ranked.matrix.0.1': '1',
      'tally.ballots': 4,
      winner: 1,
      slates: [],
      'slates.0.signersChanged': false,
      optionDryRuns: proposal.optionDryRuns.toReversed(),
      'optionDryRuns.0.error': { code: 'gov.options' },
      'optionDryRuns.0.changes.0.newAmount': '1',
    },
    executed: { winner: 0 },
    votes: {
      'items.0.ranks': [4, 3, 2, 1],
      'items.1.ranks': undefined,
      'items.0.reason': 'Forged',
      'items.0.height': 1,
      'items.0.own': '1',
      'items.0.received': '1',
      'items.0.amounts.no': '1',
    },
  })) {
    await verify(recorded(name));
    for (const [path, value] of Object.entries(forgeries))
      await assert.rejects(verify(recorded(name, { [path]: value })), Lie, path);
  }
});

test('no view adds up the options', () => {
  const spend = proposal.actions[0];
  const bids = { ...proposal, actions: [spend, spend] };
  for (const view of [
    effect({ proposal: bids }),
    proposalList([bids]),
    intents([{ ...bids, type: 'propose', deposit: 1 }]),
  ]) {
    assert.match(mainText(view), /At most one option executes/);
    assert.doesNotMatch(mainText(view), /Total of|If it passes|first of/);
  }
});

test('results show first choices only from ballots that add up to the tally', async () => {
  const { headsOf, rankedResults } = await module('components/results');
  const shown = (data) => mainText(rankedResults(data, '', headsOf(data)));
  assert.match(shown({ proposal, votes: recorded('votes').items }), /First choice of/);
  assert.doesNotMatch(shown({ proposal, votes: [] }), /First choice of|Preferred by/);

  const matrix = [
    ['0', '3', '4'],
    ['1', '0', '4'],
    ['0', '0', '0'],
  ];
  const tally = { ...proposal.tally, ranked: { matrix } };
  const poll = { ...proposal, options: proposal.options.slice(0, 2), tally };
  const votes = [
    { voter: 'a', power: '3', ranks: [1, 2, 3], weights: {} },
    { voter: 'b', power: '1', ranks: [2, 1, 3], weights: {} },
  ];
  assert.match(shown({ proposal: poll, votes }), /First choice of 75%.*First choice of 25%/);
  assert.match(shown({ proposal: poll, votes: [votes[1]] }), /Preferred by 75%.*Preferred by 25%/);
});

test('tied first choices share a ballot, and None can come first', async () => {
  const { firstPreferences } = await module('model/governance/tally');
  const matrix = ['014', '004', '110'].map((row) => [...row].map(BigInt));
  const votes = [
    { voter: 'a', power: '4', ranks: [1, 1, 2] },
    { voter: 'b', power: '1', ranks: [2, 3, 1] },
  ];
  assert.deepEqual(firstPreferences(matrix, votes), [2n, 2n, 1n]);
});

test('a reopened vote has no winner yet', () => {
  assert.doesNotMatch(mainText(effect({ proposal: { ...proposal, winner: 0 } })), /\bwon\b/);
});

test('a link cannot complete a ranking or tie with None', async () => {
  for (const ranks of [
    undefined,
    '1',
    '1,2,3',
    '1,0,2,3',
    '1,,2,3',
    '1,2,3,3',
    '1,2,3,4,5',
    '1,2,3,x',
  ])
    await assert.rejects(deeds.rank({ id: 2, ranks }), { code: 'page.ranking' }, ranks);
});

test('a ranking’s review names each option once, in order, with its actions', async () => {
  responses[`gov/proposals/2/votes/undefined`] = { power: '1', lent: [] };
  const { terms } = await deeds.rank({ id: 2, ranks: '2,1,4,3' });
  const text = mainText(terms.filter(Boolean));
  assert.deepEqual(text.match(/You [a-z]+|\d\. “[^”]+”/g), [
    'You accept',
    '1. “Crew”',
    '2. “Carol”',
    'You reject',
    '4. “Wait a year”',
  ]);
  for (const { label } of proposal.options) assert.equal(text.split(`“${label}”`).length, 2, label);
  assert.match(text, /“Wait a year”Nothing executes/);
});

test('closing gaps and rejecting the rest keep the voter’s order', () => {
  assert.deepEqual(ranking.compacted([4, 2, 2, 9]), [2, 1, 1, 3]);
  assert.deepEqual(ranking.rejectingRest([0, 4, 0, 0]), [3, 1, 3, 2]);
  assert.deepEqual(ranking.rejectingRest([3, 1, 0, 2]), [3, 1, 4, 2]);
  assert.deepEqual(ranking.rejectingRest([0, 0, 0]), [2, 2, 1]);
});

test('a co-signer sees labels only from the content that the ballot names', async () => {
  const text = async (contentHash) =>
    mainText(
      await labelledBallot({ type: 'castRanking', proposal: 2, contentHash, ranks: [3, 1, 3, 2] }),
    );
  assert.match(await text(proposal.contentHash), /accept“Crew”You reject“Carol” and “Wait a year”/);
  assert.match(await text('00'.repeat(32)), /Cannot match/);
});

test('labels follow the ledger’s rules', () => {
  for (const label of ['', 'None', 'REST', 'a,b', 'a=b', 'OAK', 'é'.repeat(33)])
    assert.ok(ranking.labelProblem(label, ['oak']), label);
  for (const label of ['É', 'é'.repeat(32)]) assert.equal(ranking.labelProblem(label, ['é']), null);
});

test('the count drops unqualified options, then breaks cycles and ties', () => {
  const vote = { rules: proposal.rules, totalPower: 9n, tally: { abstain: 0n, veto: 0n } };
  const leader = (...rows) =>
    ranking.countRanked(
      vote,
      rows.map((row) => [...row].map(BigInt)),
    ).leader;
  assert.equal(leader('0529', '4069', '7309', '0000'), 1);
  assert.equal(leader('064', '309', '500'), 1);
  assert.equal(leader('048', '409', '100'), 1);
  assert.equal(leader('049', '409', '000'), 0);
  assert.equal(leader('041', '401', '880'), undefined);
});

test('only a finalist can lead, and the tally follows it even if it fails', () => {
  const vote = { rules: proposal.rules, totalPower: 9n, tally: { abstain: 0n, veto: 0n } };
  const matrix = ['0099', '9098', '0000', '0190'].map((row) => [...row].map(BigInt));
  const count = (finalists) => Object.values(ranking.countRanked({ ...vote, finalists }, matrix));
  assert.deepEqual(count(), [[0, 1], 1, 1]);
  assert.deepEqual(count([0]), [[0], 0, 0]);
  assert.deepEqual(count([2]), [[], 2, undefined]);
});

test('a finalist is named in the ballot, and every other option has lost', async () => {
  const { rankingForm } = await module('components/ballot-forms');
  const { headsOf, rankedResults } = await module('components/results');
  const open = { ...proposal, status: 'voting', tally: { ...proposal.tally, finalists: [1] } };
  const data = { proposal: open, weight: { power: '1' } };
  const form = mainText(rankingForm({ data, state: {}, query: new Map() }));
  assert.match(form, /Only the finalist/);
  const text = mainText(rankedResults(data, '', headsOf(data)));
  assert.equal(text.match(/Lost/g).length, proposal.options.length - 1);
});

test('a preview replaces the earlier ballot or the representative’s', () => {
  const [ballot] = recorded('votes').items;
  const { power, ranks, weights } = ballot;
  for (const cast of [{ ballot }, { lent: [{ power, ranks, votes: weights }] }])
    assert.deepEqual(
      ranking.rankedResult(proposal, { weight: { power, ...cast }, ranks }),
      ranking.rankedResult(proposal),
    );
  const weight = { power: proposal.totalPower, lent: [] };
  assert.equal(ranking.rankedResult(proposal, { weight, answer: 'veto' }).leader, undefined);
});
