// Statements about money, votes and dates must match what the ledger does under mainnet rules.

import assert from 'node:assert/strict';
import test from 'node:test';
import { fullText, module, responses } from '../support/app.mjs';

const { addressText } = await module('client/address');
const { date } = await module('model/text/format');
const { chain } = await module('model/session');
const { exclusionText, openingNotices } = await module('components/proposals');
const { particulars } = await module('components/say');
const deeds = await module('screens/deeds');
const { stakeVotes } = await module('model/governance/governance');
const { safety } = await module('components/rights');
const { blockTime } = (await module('model/node')).client.transactions;

const DAY = 86_400_000;
const NOW = Date.UTC(2027, 0, 1);
const address = addressText(new Uint8Array(32).fill(1), 'alth');

test.mock.method(Date, 'now', () => NOW);
chain.protocolVersion = 3;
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

/** @type {<T>(version: number, read: () => T) => Promise<T>} */
async function under(version, read) {
  chain.protocolVersion = version;
  try {
    return await read();
  } finally {
    chain.protocolVersion = 3;
  }
}

test('the node reports the opening delay, its pauses and early votes', async () => {
  responses['gov/opening-delay'] = ({ proposal }) => ({
    end: { atMs: NOW + 20 * DAY },
    pausedFor: 7 * DAY,
    tracks: ['param'],
    earlyVote: proposal === '2' ? { message: '3 invitations' } : undefined,
  });
  const notices = (id, track) => under(4, () => openingNotices({ id, track, actions: [] }));
  const { delay } = await notices(1, 'param');
  assert.ok(delay.includes(date(NOW + 20 * DAY)) && delay.endsWith('added 7 days.'), delay);
  assert.deepEqual(await notices(2, 'text'), { early: '3 invitations' });
  assert.deepEqual(await notices(3, 'text'), {});
});

test('an early vote mentions invitations only if some are open', async () => {
  const message = 'Some had no say. No invitations are still open.';
  responses['gov/opening-delay'] = { earlyVote: { message } };
  const notices = await under(4, () => openingNotices({ id: 1, track: 'text', actions: [] }));
  assert.deepEqual(notices, { early: 'Some had no say.' });
});

test('a withdrawal review states the cost under the version in force', async () => {
  const history = [{ code: 'gov.deposit_rose' }];
  for (const [version, missing, fields, text] of [
    [4, '5', { history }, /claim your whole deposit/],
    [3, '5', { history }, /own deposit goes to the treasury/],
    [4, '5', {}, /own deposit goes to the treasury/],
    [4, '0', {}, /can claim your deposit/],
    [4, '0', { revisions: {} }, /A fifth/],
    [4, '0', { status: 'voting' }, /own deposit goes to the treasury/],
  ]) {
    const deposit = { own: '1', missing };
    responses['gov/proposals/1'] = { id: 1, status: 'deposit', actions: [], deposit, ...fields };
    assert.match(fullText((await under(version, () => deeds.cancel({ id: 1 }))).after), text);
  }
});

test('a contribution warns if others have added to the deposit first', async () => {
  const warning = async (missing) => {
    responses['gov/proposals/1'] = { id: 1, track: 'text', actions: [], deposit: { missing } };
    return fullText((await deeds.deposit({ id: 1, amount: '5' })).warning);
  };
  assert.equal(await warning('5000000'), '');
  assert.match(await warning('2000000'), /Only 2 ALT is still missing/);
  assert.match(await warning('0'), /already complete/);
});

test('reviews state the rules of version 4 only under that version', async () => {
  const cancel = { type: 'cancelQueued' };
  for (const [read, text] of [
    [async () => (await deeds.leave({ validator: address })).terms, /not in any vote or petition/],
    [async () => (await deeds.return({ validator: address, epoch: '1' })).terms, /activate again/],
    [() => particulars({ actions: [{ type: 'pauseContract' }] }), /keep running/],
    [() => particulars({ actions: [cancel, cancel] }), /skipped/],
  ]) {
    assert.match(fullText(await under(4, read)), text);
    assert.doesNotMatch(fullText(await under(3, read)), text);
  }
});

test('each excluded part of a ballot has its reason', () => {
  const weight = { ownExcluded: '1000000', receivedExcluded: '2000000', cappedPower: '0' };
  assert.match(fullText(exclusionText(weight)), /^1 ALT.*locked.*2 ALT.*delegated.*only 0 ALT/);
  assert.equal(exclusionText({}), '');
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
  assert.match(fullText([terms, after]), /around .*still counts in votes.*lose all of it/);
});

test('stake is safe from a thief only for the unbonding period', () => {
  assert.ok(safety(responses.staking).includes(date(NOW + 21 * DAY)));
});

test('a burst of blocks does not shorten expiry estimates', async () => {
  responses.blocks = { items: [{ timeMs: 60 }, { timeMs: 30 }, { timeMs: 0 }] };
  assert.equal(await blockTime(), 500);
});

test('only a staking pause tells a new member to join without stake', async () => {
  const { view } = await module('screens/invite');
  /** @param {string} value */
  const review = (value) => {
    const planned = { problem: { code: 'gov.paused', facts: { module: { value } } } };
    return fullText(view({ state: {}, data: { step: 'review', validators: [], planned } }));
  };
  assert.match(review('staking'), /To join now, choose “Do not stake now”/);
  assert.doesNotMatch(review('transfers'), /To join now/);
});
