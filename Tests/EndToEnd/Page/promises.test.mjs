// Statements about money, votes and dates must match what the ledger does under mainnet rules.

import assert from 'node:assert/strict';
import test from 'node:test';
import { fullText, module, responses } from './app.mjs';

const { addressText } = await module('client/address');
const { date } = await module('client/format');
const { chain } = await module('client/session');
const { earlyVoteText } = await module('components/proposals');
const deeds = await module('screens/deeds');
const { stakeVotes } = await module('client/governance');
const { safety } = await module('components/rights');
const { blockTime } = await module('client/transaction');

const DAY = 86_400_000;
const NOW = Date.UTC(2027, 0, 1);
const address = addressText(new Uint8Array(32).fill(1), 'alth');

test.mock.method(Date, 'now', () => NOW);
chain.parameters = Object.entries({
  'consensus.blockInterval': 500,
  'gov.secondCall': 1,
  'staking.equivocationCut': { numerator: 1, denominator: 20 },
  'staking.unbonding': 21 * DAY,
  'staking.warmUp': 7 * DAY,
}).map(([name, value]) => ({ name, value }));
responses.staking = {
  exit: { free: { atMs: NOW + 22 * DAY } },
  nextElection: { expected: { atMs: NOW } },
};

test('stake votes only after the warm-up', () => {
  assert.equal(stakeVotes(chain), 'votes after a warm-up of 7 days');
  assert.equal(stakeVotes({ parameter: () => 0 }), 'votes');
});

test('a new chain delays spends for two warm-ups, but not polls', async () => {
  responses['epochs/0'] = { endTime: new Date(NOW - DAY).toISOString() };
  const spend = { track: 'spend-S', actions: [{ type: 'spend' }] };
  const call = { track: 'param', actions: [{ type: 'callContract' }] };
  for (const proposal of [spend, call, { track: 'people', actions: [] }]) {
    assert.ok((await earlyVoteText(proposal)).includes(date(NOW + 13 * DAY)));
  }
  assert.equal(await earlyVoteText({ track: 'text', actions: [] }), null);
  responses['epochs/0'] = { endTime: new Date(NOW - 14 * DAY).toISOString() };
  assert.equal(await earlyVoteText(spend), null);
});

test('a deposit claim says what was lost', async () => {
  for (const [refund, text] of Object.entries({
    all: /^$/,
    fourFifths: /a fifth/,
    none: /burned/,
  })) {
    responses['gov/proposals/1'] = { id: 1, actions: [], deposit: { refund } };
    assert.match(fullText((await deeds['claim-deposit']({ id: 1 })).warning), text);
  }
});

test('unbonding has an estimated date, keeps earlier votes and risks everything', async () => {
  const { terms, after } = await deeds.leave({ validator: address });
  assert.match(fullText([terms, after]), /on about .*still counts in votes.*lose all of it/);
});

test('stake is safe from a thief only for the unbonding period', () => {
  assert.ok(safety(responses.staking).includes(date(NOW + 21 * DAY)));
});

test('a burst of blocks does not shorten expiry estimates', async () => {
  responses.blocks = { items: [{ timeMs: 60 }, { timeMs: 30 }, { timeMs: 0 }] };
  assert.equal(await blockTime(), 500);
});
