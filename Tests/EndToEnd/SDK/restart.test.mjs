// A chain restart that drops a block with a payment.

import assert from 'node:assert/strict';
import { inspect } from 'node:util';
import { fails, flipped, open, runExample, test } from './context.mjs';
import { devChain, mockNode, startNode, until } from './fixtures.mjs';

test('a program follows a restart only with the new hash, and pays everyone once', async () => {
  const chain = await devChain('restarted', {
    'consensus.epochLength': '16',
    'consensus.idleInterval': '250ms',
  });
  const old = await open(chain);
  const alice = await chain.cli('keys export alice');
  const { address } = await old.wallet('7'.repeat(64));
  const store = new Map();
  const payer = async (client) => {
    const wallet = await client.wallet(alice);
    return (await runExample('Pay exactly once', { client, wallet, store }, 'payOnce')).payOnce;
  };
  const payBefore = await payer(old);
  const { height } = await payBefore('kept', address, 1_000_000);
  await payBefore('dropped', address, 2_000_000);
  assert.equal(await old.balance(address), 3_000_000n);

  await chain.node.stop('SIGTERM');
  await chain.cli(`snapshot create last.snapshot --home restarted --height ${height}`);
  await chain.cli(`genesis continue last.snapshot --genesis devnet.json --pause contracts=1h
    --write-to new.json`);
  await chain.cli('snapshot restore last.snapshot --genesis new.json --home restarted --yes');
  await startNode('restarted');
  await until(async () => (await chain.get('status')).height > height + 1);
  const { genesisHash } = await chain.get('status');

  for (const call of [() => open(chain), () => old.balance(address), () => old.get('/v1/chain')]) {
    const error = await fails('chain.mismatch', call);
    assert.match(error.message, /was restarted/);
    assert.equal(error.restart.height, Number(height));
    assert.deepEqual(error.restart.amendments, [
      { type: 'pause', module: 'contracts', durationMs: 3_600_000 },
    ]);
    assert.ok(!inspect(error, { depth: null }).includes(genesisHash));
  }
  const { restart } = await fails('chain.mismatch', () => old.balance(address));
  assert.ok(restart.droppedBlocksMin > 0);
  const stranger = () => open({ ...chain, genesisHash: flipped(chain.genesisHash) });
  assert.equal((await fails('chain.mismatch', stranger)).restart, undefined);

  const mock = await mockNode({ ...chain, genesisHash });
  const client = await open(mock);
  const { address: sender } = await client.wallet(alice);
  const path = `restarts/${chain.genesisHash}/accounts/${sender}`;
  mock.edits[path] = ({ records }) => {
    for (const record of records) record.value = null;
  };
  assert.equal((await client.transactionStatus(store.get('kept'))).status, 'unknown');
  delete mock.edits[path];

  const payAfter = await payer(client);
  const before = [...store.values()];
  assert.ok((await fails('wallet.outcome_unknown', () => payAfter('kept', address, 1e6))).hash);
  await payAfter('dropped', address, 2_000_000);
  assert.equal(await client.balance(address), 3_000_000n);
  assert.ok(!mock.sent.some((bytes) => before.includes(bytes)));

  // From a later checkpoint, the first epoch's base is the genesis and not a block.
  await until(async () => (await client.balance(address)) && client.checkpoint);
  const later = await open(mock, { checkpoint: client.checkpoint });
  assert.equal(await later.balance(address, { at: Number(height) + 2 }), 1_000_000n);
});
