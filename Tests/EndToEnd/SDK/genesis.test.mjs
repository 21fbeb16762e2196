// The genesis download of a first connection.

import assert from 'node:assert/strict';
import { dev, fails, flipped, main, open, set, test } from './context.mjs';
import { mockNode } from './fixtures.mjs';

async function countingNode(chain) {
  const mock = Object.assign(await mockNode(chain), { downloads: 0 });
  mock.replies.genesis = () => {
    mock.downloads += 1;
  };
  return mock;
}

const genesisOf = async ({ url }) =>
  new Uint8Array(await (await fetch(`${url}/v1/genesis`)).arrayBuffer());

test('a client downloads the genesis once, and reports the progress', async () => {
  const [mock, reports] = [await countingNode(dev), []];
  const client = await open(mock, { onProgress: (progress) => reports.push(progress) });
  const wallet = await client.wallet(await dev.cli('keys export alice'));
  await wallet.transfer(wallet.address, 1);
  const { length } = await genesisOf(dev);
  assert.equal(mock.downloads, 1);
  assert.deepEqual(reports[0], { loadedBytes: 0, totalBytes: length });
  assert.deepEqual(reports.at(-1), { loadedBytes: length, totalBytes: length });
  assert.deepEqual(Object.keys(client.chain).sort(), [
    'asset',
    'chainID',
    'genesisHash',
    'kind',
    'prefix',
  ]);
});

test('a saved genesis replaces the download, if it has the trusted hash', async () => {
  const [mock, genesis] = [await countingNode(main), await genesisOf(main)];
  assert.equal((await open(mock, { genesis })).chain.asset.symbol, 'hbr');
  for (const wrong of [await genesisOf(dev), genesis.subarray(1), 'genesis.bin'])
    await fails('input.invalid', () => open(mock, { genesis: wrong }));
  assert.equal(mock.downloads, 0);
});

test('another chain’s genesis is downloaded once too', async () => {
  const mock = await countingNode(main);
  await fails('chain.mismatch', () => open(mock, { genesisHash: flipped(main.genesisHash) }));
  assert.equal(mock.downloads, 1);
});

test('a download fails if it exceeds the announced size, or its callback throws', async () => {
  const mock = await mockNode(main);
  await fails('input.invalid', () => open(mock, { onProgress: () => assert.fail() }));
  mock.edits.status = set({ genesisBytes: 100 });
  await fails('node.bad_response', () => open(mock, { onProgress() {} }));
});
