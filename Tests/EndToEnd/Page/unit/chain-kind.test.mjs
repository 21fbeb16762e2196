// Only the trusted genesis decides whether the light client relaxes its checks for a devnet.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { module, newLightClient, storage } from '../support/app.mjs';

const { Reader, fromHex, toHex } = await module('client/bytes');
const { readFinalization, readHeader, readSet } = await module('client/light/blocks');
const { chain } = await module('model/session');
const { factsOf } = await module('client/light/genesis');
const fromGenesis = async (bytes) => (await factsOf(bytes)).start;

const vectors = JSON.parse(
  readFileSync(new URL('../../../LightClientTests/Vectors/proofs.json', import.meta.url)),
);
const devGenesis = fromHex(vectors.genesis);
// The kind follows the asset's symbol and decimals.
const mainGenesis = fromHex(vectors.genesis.replace('616c740603', '616c740601'));
const devnet = await fromGenesis(devGenesis);
const mainnet = { ...(await fromGenesis(mainGenesis)), unbonding: 86_400_000 };
const oldDevnet = { ...devnet, genesisHash: '00', unbonding: 120_000 };

/** @param {object} state returned as release 0.2 stored it */
const legacy = (state) => ({ ...state, kind: undefined });
const stored = () => JSON.parse(storage.get('chain'));

/**
 * Verifies a block in a new tab, against a node that claims to serve a devnet.
 * @param {object | null} trusted the browser's stored state
 * @param {{genesis?: Uint8Array, checkpoint?: string}} [options]
 */
async function visit(trusted, { genesis = devGenesis, checkpoint } = {}) {
  storage.set('chain', JSON.stringify(trusted));
  storage.delete('genesis');
  Object.assign(chain, { kind: 'dev', chainID: vectors.chainID, genesisHash: vectors.genesisHash });
  const bodies = {
    '/v1/genesis': genesis,
    '/v1/epochs/0/proof': fromHex(vectors.epochs),
  };
  globalThis.fetch = async ({ pathname }) => new Response(bodies[pathname]);
  const seal = await newLightClient();
  await (checkpoint ? seal.trust(checkpoint) : seal.blockOf(vectors.valid[0]));
  return seal;
}

test('a devnet cannot replace a trusted mainnet or testnet', async () => {
  for (const trusted of [mainnet, legacy(mainnet), { ...oldDevnet, kind: 'test' }]) {
    await assert.rejects(visit(trusted), /chain differs/);
    assert.equal(stored().genesisHash, trusted.genesisHash);
  }
});

test('only a trusted devnet skips the clock check', async (t) => {
  t.mock.method(Date, 'now', () => vectors.nowMs - 3_600_000);
  await assert.rejects(visit({ ...devnet, kind: 'main' }), /in the future/);
  for (const trusted of [null, devnet, legacy(devnet)]) {
    await visit(trusted);
    assert.equal(stored().kind, 'dev');
  }
});

test('the kind is not taken from another genesis', async () => {
  await assert.rejects(visit(legacy(devnet), { genesis: mainGenesis }), /does not match its hash/);
  assert.equal(stored().kind, undefined);
});

test('a reset devnet replaces the previous one, also under mainnet rules', async () => {
  for (const trusted of [oldDevnet, legacy(oldDevnet), { ...mainnet, kind: 'dev' }]) {
    await visit(trusted);
    assert.equal(stored().genesisHash, vectors.genesisHash);
  }
});

test('a checkpoint keeps a devnet resettable', async () => {
  await visit(devnet, { checkpoint: vectors.checkpoint });
  assert.deepEqual([stored().origin, stored().kind], [vectors.checkpoint, 'dev']);
});

test('a checkpoint that is still the newest block is verified, also after a reload', async () => {
  const epochs = fromHex(vectors.epochs);
  const reader = new Reader(epochs.subarray(1));
  readSet(reader);
  reader.u8();
  const header = toHex(readHeader(reader).bytes);
  const start = epochs.length - reader.rest;
  readFinalization(reader);
  const finalization = toHex(epochs.subarray(start, -reader.rest));
  const proof = { header, finalization, descendants: [], records: [] };

  const seal = await visit(null, { checkpoint: vectors.checkpoint });
  const reloaded = await newLightClient();
  for (const tab of [reloaded, seal]) assert.equal((await tab.blockOf(proof)).header.epoch, 0);
  assert.equal(`0:${stored().next.base}`, vectors.checkpoint);
});

test('the node’s clock is signed only for a genesis of kind dev', async (context) => {
  const { signingTime } = (await module('model/node')).client.transactions;
  const { readIdentity } = await module('client/light/genesis');
  context.mock.method(Date, 'now', () => 2_000);
  const timeOn = async (signedFor, served) => {
    Object.assign(chain, { kind: 'dev', genesisHash: (await readIdentity(signedFor)).genesisHash });
    globalThis.fetch = async ({ pathname }) =>
      pathname === '/v1/genesis' ? new Response(served) : Response.json({ timeMs: 9_000 });
    return signingTime();
  };
  assert.equal(await timeOn(devGenesis, devGenesis), 9_000);
  assert.equal(await timeOn(mainGenesis, mainGenesis), 2_000);
  assert.equal(await timeOn(mainGenesis, devGenesis), 2_000);
});
