import assert from 'node:assert/strict';
import test from 'node:test';
import { date } from '../../../../Sources/Client/WebApp/www/js/model/text/format.js';
import {
  canCastBallot,
  eligibleVotes,
  isReopenable,
  mayGetSecondCall,
  outflowWaitEnd,
} from '../../../../Sources/Client/WebApp/www/js/model/governance/governance.js';

test('a fast-track vote is reopenable only if the node says so', () => {
  const proposal = (track, reopened, open) => ({
    track,
    petitions: { reopened, reopen: { open } },
  });
  assert.equal(isReopenable(proposal('fast', false, true)), true);
  assert.equal(isReopenable(proposal('fast', false, false)), false);
  assert.equal(isReopenable(proposal('param', false, false)), true);
  assert.equal(isReopenable(proposal('param', true, false)), false);
});

test('only the last history entry announces an outflow wait', () => {
  const wait = { code: 'gov.outflow_wait', facts: { until: { value: '1800000000000' } } };
  const other = { code: null, facts: null };
  assert.equal(outflowWaitEnd({ history: [other, wait] }), 1_800_000_000_000);
  assert.equal(outflowWaitEnd({ history: [wait, other] }), null);
  assert.equal(outflowWaitEnd({ history: [] }), null);
});

test('new stake votes immediately only on a chain without a warm-up', () => {
  const staking = { nextElection: { expected: { atMs: new Date(2020, 0, 1, 12).getTime() } } };
  const describe = (warmUpMs) => eligibleVotes({ parameter: () => warmUpMs }, staking);
  assert.equal(describe('0'), 'votes that open from now on');
  assert.equal(
    describe('604800000'),
    `votes that open from about ${date(new Date(2020, 0, 8, 12))}, after a warm-up of 7 days`,
  );
});

test('a review mentions a second call only if the proposal can get one', () => {
  const may = (setting, track, action) =>
    mayGetSecondCall({ parameter: () => setting }, { track, actions: [action] });
  assert.ok(may('1', 'spend-S', { type: 'spend' }));
  assert.ok(may('1', 'constitution', { name: 'gov.paramQuorum' }));
  assert.ok(!may('0', 'spend-S', { type: 'spend' }));
  assert.ok(!may('1', 'constitution', { name: 'staking.maxValidators' }));
  assert.ok(!may('1', 'people', { type: 'returnStake' }));
});

test('version 4 gives a second call only to polls, lower spends and upgrades', () => {
  const may = (track, ...types) =>
    mayGetSecondCall(
      { protocolVersion: 4, parameter: () => '1' },
      { track, actions: types.map((type) => ({ type })) },
    );
  assert.ok(may('text'));
  assert.ok(may('spend-M', 'recallStream', 'budget'));
  assert.ok(may('protocol', 'upgrade'));
  assert.ok(!may('spend-L', 'spend'));
  assert.ok(!may('spend-S', 'spend', 'mint'));
  assert.ok(!may('param', 'setParameter'));
});

test('version 7 gives a second call only to Yes/No votes that pay nothing', () => {
  const may = (track, types, options) =>
    mayGetSecondCall(
      { protocolVersion: 7, parameter: () => '1' },
      { track, actions: types.map((type) => ({ type })), options },
    );
  assert.ok(may('text', []));
  assert.ok(may('spend-S', ['recallStream']));
  assert.ok(may('spend-S', ['suspendCommittee']));
  assert.ok(may('protocol', ['upgrade']));
  assert.ok(!may('text', [], [{}, {}]));
  assert.ok(!may('spend-S', ['spend']));
  assert.ok(!may('spend-M', ['recallStream', 'budget']));
  assert.ok(!may('constitution', ['amendCharter']));
});

test('a ballot without power can still override a representative, once', () => {
  const lent = [{ power: '5' }];
  assert.ok(canCastBallot({ power: '0', lent }));
  assert.ok(!canCastBallot({ power: '0', lent, ballot: {} }));
  assert.ok(!canCastBallot({ power: '0', lent: [{ power: '0' }] }));
});
