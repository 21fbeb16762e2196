// Cumulative elections and their ratifications, which exist until protocol version 6.

import assert from 'node:assert/strict';
import { community, fails, set, test } from './context.mjs';
import { devChain, until } from './fixtures.mjs';

test('a small share of the power demands a ratification of an election', async () => {
  const parameters = {
    'gov.committeeDelay': '1h',
    'gov.peoplePeriod': '30m',
    'gov.peopleDelay': '1m',
    'gov.executionWindow': '2h',
    'staking.unbonding': '7d',
    'consensus.idleInterval': '250ms',
  };
  const chain = await devChain('cumulative', parameters, '6');
  const { client, reader, alice, bob, carol, validator, skipTo, refuses, nominate, stake } =
    await community(chain);
  const amount = await stake(carol, 25n);
  const id = await nominate(2, 2, [alice, bob]);
  assert.equal((await client.election(id)).ratification, null);
  await skipTo(30, id, 'voting');
  await fails('input.invalid', () => validator.approve(id, [alice.address]));
  await validator.elect(id, { [alice.address]: 4000, [bob.address]: 6000 });
  await skipTo(30, id, 'queued');

  const election = await client.election(id);
  const reported = await client.get('/v1/gov/proposals/{id}', { id });
  assert.deepEqual(election.count.winners, [bob.address, alice.address]);
  assert.equal(`${election.count.minimum}`, reported.election.minimumVotes);
  assert.deepEqual(election.ratification, { ...reported.election.ratification, required: false });
  assert.ok(BigInt(election.ratification.needed) < amount);
  assert.ok(amount < BigInt(reported.petitions.reopen.needed));
  const [path, read] = [`gov/proposals/${id}`, () => reader.election(id)];
  const posesAsApproval = ({ tally }) => set({ approval: { winners: [0] } })(tally);
  await refuses(
    path,
    read,
    ({ election }) => delete election.ratification,
    ({ election }) => set({ required: true })(election.ratification),
    ({ election }) => set({ needed: '1' })(election.ratification),
    posesAsApproval,
  );

  await carol.submit([{ type: 'signPetition', proposal: id, kind: 'reopen' }]);
  await chain.skip(60);
  await until(async () => (await client.election(id)).ratification.proposal === id + 1);
  const { ratifies, vetoCountsAsNo } = await client.proposal(id + 1);
  const { status } = await client.proposal(id);
  assert.deepEqual([status, ratifies, vetoCountsAsNo], ['queued', id, true]);
  await validator.vote(id + 1, 'yes');
  await skipTo(40, id + 1, 'queued');
  await skipTo(1, id, 'executed');

  await chain.skip(61);
  await until(async () => (await client.proposal(id)).isReceipt);
  await refuses(path, read, posesAsApproval);
  await chain.node.stop('SIGTERM');
});
