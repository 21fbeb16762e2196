// The genesis download, and the preview that a large genesis allows.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { beforeEach, test } from 'node:test';
import { setImmediate as settle } from 'node:timers/promises';
import { clearSiteData, module, newLightClient, responses, storage } from '../support/app.mjs';

const vectors = JSON.parse(
  readFileSync(new URL('../../../LightClientTests/Vectors/proofs.json', import.meta.url)),
);
const { fromHex } = await module('client/bytes');
const { factsOf } = await module('client/light/genesis');
const { keepKey } = await module('model/keys');
const { client } = await module('model/node');
const seal = await module('model/light/seal');
const session = await module('model/session');

// The kind follows the asset's symbol and decimals.
const genesis = fromHex(vectors.genesis.replace('616c740603', '616c740601'));
const facts = await factsOf(genesis);
const { genesisHash } = facts;
const lies = {
  chainID: 'other',
  kind: 'test',
  asset: { symbol: 'usd', decimals: 9 },
  lineage: [{ genesisHash: 'aa' }],
  isPreview: false,
};

let downloads, serve;
const canned = fetch;
globalThis.fetch = async (url, options) => {
  if (url.pathname !== '/v1/genesis') return canned(url);
  downloads += 1;
  return new Response(serve(options.signal));
};

beforeEach(async () => {
  await clearSiteData();
  await newLightClient();
  [downloads, serve] = [0, () => genesis];
  responses.chain = { ...lies, genesisHash, parameters: [] };
  responses.status = { genesisBytes: 5_000_000, timeMs: 0 };
});

function assertVerified(count = 1) {
  const { isPreview, chainID, kind, symbol, decimals, lineage } = session.chain;
  assert.deepEqual(
    [isPreview, chainID, kind, symbol, decimals, lineage, downloads],
    [false, vectors.chainID, 'main', 'ALT', 6, [], count],
  );
}

test('a preview verifies nothing, opens no key and signs nothing', async () => {
  await session.begin({ isReading: true });
  assert.deepEqual([session.chain.isPreview, session.chain.lineage], [true, []]);
  responses.staking = (query) => ({ query, proof: vectors.valid[0] });
  const answer = await seal.proven('staking', {}, async () => ({}));
  assert.deepEqual([answer.query, seal.verdictOf(answer)], [{}, undefined]);
  await assert.rejects(seal.verified(answer), { code: 'page.unverified' });
  await assert.rejects(client.light.blockOf(vectors.valid[0]), /not verified/);
  // As another tab would.
  await keepKey('Ann', new Uint8Array(32));
  await session.openAccounts();
  assert.deepEqual([session.me, session.keyring], [null, []]);
  await assert.rejects(client.transactions.sign({}, []), { code: 'client.unverified' });
  assert.deepEqual([downloads, [...storage.keys()]], [0, []]);
});

test('a preview hands no parsed amount to a review', async () => {
  const drafts = new Map();
  globalThis.sessionStorage = { setItem: (key, text) => drafts.set(key, text) };
  const { handOver } = await module('components/forms');
  for (const isReading of [true, false]) {
    await session.begin({ isReading });
    handOver('actions', { amount: '5' });
    assert.equal(drafts.has('actions'), !isReading);
  }
});

const REASONS = {
  'a key': () => keepKey('Ann', new Uint8Array(32)),
  'a root of trust': () => storage.set('chain', JSON.stringify({ genesisHash: 'bb' })),
  'a claimed devnet': () => Object.assign(responses.chain, { kind: 'dev' }),
  'a small genesis': () => Object.assign(responses.status, { genesisBytes: 100_000 }),
  'no announced size': () => delete responses.status.genesisBytes,
  'a malformed size': () => Object.assign(responses.status, { genesisBytes: '5000000' }),
  'a failing status': () => delete responses.status,
};
for (const [name, arrange] of Object.entries(REASONS)) {
  test(`with ${name}, a reader loads the genesis first`, async () => {
    await arrange();
    await session.begin({ isReading: true });
    assertVerified();
  });
}

test('callers share one download, and a second visit needs none', async () => {
  await Promise.all([session.begin(), client.genesis.facts(genesisHash, 'start')]);
  assertVerified();
  await newLightClient();
  await session.begin({ isReading: true });
  assert.deepEqual((await client.genesis.facts(genesisHash, 'start')).start, facts.start);
  assertVerified();
});

test('the facts of release 0.5 last until a missing one is needed', async () => {
  storage.set('genesis', JSON.stringify({ ...facts, start: undefined, names: undefined }));
  await session.begin();
  assertVerified(0);
  assert.deepEqual(await client.genesis.facts(genesisHash, 'start'), facts);
});

test('a wrong genesis is refused and forgotten', async () => {
  serve = () => fromHex(vectors.genesis);
  await assert.rejects(session.begin(), { code: 'page.genesis' });
  assert.equal(storage.size, 0);
  serve = () => genesis;
  await session.begin();
  assertVerified(2);
});

test('the announced size bounds the download, and is bounded itself', async () => {
  serve = () => new ReadableStream({ pull: (stream) => stream.enqueue(new Uint8Array(1_000)) });
  for (const genesisBytes of [5_000, 2 ** 28 + 1]) {
    responses.status = { genesisBytes };
    await assert.rejects(session.begin({ isReading: genesisBytes === 5_000 }), {
      code: 'client.too_long',
    });
    assert.equal(downloads, 1);
  }
});

test('a slow download continues, and a stalled one fails', async (context) => {
  context.mock.timers.enable({ apis: ['setTimeout'] });
  let stream;
  serve = (signal) => {
    signal.onabort = () => stream.error(signal.reason);
    return new ReadableStream({
      start(controller) {
        stream = controller;
      },
    });
  };
  const reports = [];
  client.genesis.onProgress = (progress) => reports.push(progress?.loadedBytes);
  const failure = assert.rejects(client.genesis.facts(genesisHash), { code: 'node.unreachable' });
  for (let count = 0; count < 5; count += 1) {
    await settle();
    context.mock.timers.tick(29_000);
    stream.enqueue(new Uint8Array(10));
  }
  await settle();
  context.mock.timers.tick(30_000);
  await failure;
  assert.deepEqual([...new Set(reports)], [0, 10, 20, 30, 40, 50, undefined]);
});
