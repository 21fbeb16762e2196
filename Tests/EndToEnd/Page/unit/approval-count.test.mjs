// The library's approval count at its thresholds. The SDK's tests compare it with a node's.

import assert from 'node:assert/strict';
import test from 'node:test';
import { module } from '../support/app.mjs';

const { contestOf, countApproval } = await module('client/governance/counting');

const percent = (numerator) => ({ numerator, denominator: 100 });
const rules = { quorum: percent(20), approve: percent(60), minYes: percent(8) };
const poll = (winners) => ({ options: Array(3), winners });

/** Of a total power of 1,000. */
function count(action, votes, { yes, no = 0, abstain = 0, veto = 0, finalists }) {
  const tally = { yes: BigInt(yes), no: BigInt(no), abstain: BigInt(abstain), veto: BigInt(veto) };
  const contest = contestOf(action, votes.length);
  return countApproval({ tally, rules, totalPower: 1000n, finalists }, contest, votes.map(BigInt));
}

test('an option needs more than its share of all ballots that do not abstain', () => {
  const { needed, qualified } = count(poll(3), [300, 301, 0], { yes: 400, no: 100, abstain: 99 });
  assert.deepEqual([needed, qualified], [301n, [1]]);
});

test('only finalists qualify, and they still need the votes', () => {
  const winners = (finalists) => count(poll(1), [400, 300, 0], { yes: 400, finalists }).winners;
  assert.deepEqual([undefined, [1], [2], []].map(winners), [[0], [1], [], []]);
});

test('Minimum Yes applies to each option', () => {
  const { needed, qualified } = count(poll(3), [79, 80, 100], { yes: 100, abstain: 100 });
  assert.deepEqual([needed, qualified], [80n, [1, 2]]);
});

test('nothing qualifies without a quorum, or against a veto', () => {
  const winners = (tally) => count(poll(1), [tally.yes, 0, 0], tally).winners;
  assert.deepEqual([{ yes: 199 }, { yes: 200 }].map(winners), [[], [0]]);
  assert.deepEqual([100, 101].map((veto) => ({ yes: 200, veto })).map(winners), [[0], []]);
});

test('bids win in order of approval while they fit, and a tie goes to the first', () => {
  const bids = ['50', '60', '60', '40', '1'].map((amount) => ({ amount }));
  const result = count({ budget: '100', bids }, [290, 300, 300, 280, 270], { yes: 300 });
  assert.deepEqual([result.winners, result.used], [[1, 3], 100n]);
});

test('an election with fewer leaders than its threshold has no winners', () => {
  const result = count({ seats: 3, threshold: 2 }, [100, 300, 100], { yes: 300 });
  assert.deepEqual([result.leaders, result.winners, result.used], [[1], [], 0n]);
});
