// What ballots, results and lists say about a vote: its counting, its head counts and its payees.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, module } from '../support/app.mjs';
import { recorded } from '../support/recorded.mjs';

const { addressText, short } = await module('client/index');
const { ballot, headCount } = await module('model/governance/tally');
const { common } = await module('model/session');
const { proposalList, voteCards } = await module('components/cards');
const { candidateList } = await module('components/cumulative');
const { ranksOf } = await module('components/ballot-forms');
const { headsOf } = await module('components/results');
const { effects, particulars } = await module('components/say');
const proposals = await module('screens/proposals');

const cast = (voter, fields) => ({ voter, weights: ballot('yes'), ...fields });

test('a head count has each voter once for every answer, candidate and option', () => {
  const ballots = [
    cast('a', { ranks: [1, 3, 2], allocation: [{ candidate: 'x' }, { candidate: 'y' }] }),
    cast('b', { ranks: [1, 1, 2], allocation: [{ candidate: 'x' }] }),
    cast('c', { weights: { ...ballot('no'), no: 5_000, abstain: 5_000 } }),
    cast('d', { weights: ballot('veto') }),
  ];
  const count = headCount({ options: [{}, {}] }, [...ballots, ballots[0]]);
  assert.equal(count.total, 4);
  assert.deepEqual(count.answers, { yes: 2, no: 1, abstain: 1, veto: 1 });
  assert.deepEqual(Object.fromEntries(count.candidates), { x: 2, y: 1 });
  assert.deepEqual(count.options, [
    { yes: 2, no: 0 },
    { yes: 1, no: 1 },
  ]);
  assert.equal(headCount({ vetoCountsAsNo: true }, ballots).answers.no, 2);
});

test('a head count never looks complete or verified unless its ballots are', () => {
  const text = (ballots, votes) =>
    mainText(headsOf({ proposal: { tally: { ballots } }, votes }).text(votes.length));
  assert.equal(text(1, [cast('a')]), '1 voter (unverified)');
  assert.equal(text(900, [cast('a'), cast('b')]), '2+ voters (unverified)');
  assert.equal(text(900, []), '');
});

test('an election shows head counts beside stake, and folds the statements', () => {
  const text = mainText(candidateList(recorded('election'), recorded('allocations').items));
  assert.match(text, /“Bob”[^“]* [\d.]+% · [\d,]+ ALT · 2 voters/);
  assert.match(text, /“Carol”[^“]* [\d.]+% · [\d,]+ ALT · 1 voter /);
  assert.doesNotMatch(text, /I publish minutes/);
});

test('None takes its rank from what is accepted and rejected', () => {
  assert.deepEqual(ranksOf([0, 0]), [2, 2, 1]);
  assert.deepEqual(ranksOf([3, 0, 3]), [1, 3, 1, 2]);
  assert.deepEqual(ranksOf([2, 1]), [2, 1, 3]);
  assert.deepEqual(ranksOf([0, 4, 1]), [4, 3, 1, 2]);
});

test('a sentence names a payee, whose address appears once, in full', () => {
  const [named, unnamed] = [1, 2].map((byte) => addressText(new Uint8Array(32).fill(byte), 'alth'));
  common.set(named, 'Nora');
  const shown = (recipient) => {
    const actions = [{ type: 'spend', payments: [{ recipient, amount: '5', asset: 0 }] }];
    return [effects({ actions }), particulars({ actions })].map(mainText);
  };
  assert.equal(shown(named)[0], 'The treasury pays Nora 0.000005 ALT.');
  assert.ok(shown(named)[1].includes(named));
  assert.ok(shown(unnamed)[0].includes(short(unnamed)));
  // A list has no full address below the sentence.
  const actions = [{ type: 'spend', payments: [{ recipient: named, amount: '5', asset: 0 }] }];
  const list = mainText(proposalList([recorded('executed', { actions, options: undefined })]));
  assert.ok(list.includes(`pays Nora ${short(named)}`), list);
});

test('a card has the state, the deadline and the leader', () => {
  const text = mainText(voteCards([recorded('ranked', { endsAtMs: Date.now() + 9.5 * 864e5 })]));
  assert.match(text, /Passing.* 9 days left .* is leading.* \d voters/);
});

test('filters appear once there is something to filter, for the statuses that occur', () => {
  const screen = (items, query) =>
    mainText(proposals.view({ data: { items }, query: new URLSearchParams(query) }));
  assert.doesNotMatch(screen([]), /Search|All/);
  const list = screen(Array(4).fill(recorded('executed')));
  assert.match(list, /Search.*All.*Executed or passed/);
  assert.doesNotMatch(list, /Vetoed/);
  assert.match(screen([], 'status=vetoed'), /Search.*All.*Vetoed.*No matching/);
});
