// The page's seal: a balance that the validators have signed, and a node that shows another one.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';

import { addressText } from '../../../../Sources/Client/WebApp/www/js/client/address.js';
import { fromHex } from '../../../../Sources/Client/WebApp/www/js/client/bytes.js';

const vectors = JSON.parse(readFileSync(
  new URL('../../../LightClientTests/Vectors/proofs.json', import.meta.url)));
const alice = addressText(fromHex(
  '74ead01e90a4f60738b0915c0ab216b6b3debc1340cb9c6c9f63d7178d1ccc7b'), 'alth');

const balance = (amount) => ({ address: alice, proof: vectors.valid[0],
  balances: [{ asset: 0, amount, symbol: 'alt', decimals: 6 }] });

/** What the node answers, by path. */
const node = {
  'v1/chain': { chainID: vectors.chainID, genesisHash: vectors.genesisHash, kind: 'dev',
    asset: { symbol: 'alt', decimals: 6 }, parameters: [] },
  'v1/treasury': { address: addressText(new Uint8Array(32), 'alth'), balances: [] },
  'v1/validators': { items: [{ operator: 'one', moniker: 'olga' },
    { operator: 'thief', moniker: alice }] },
  'v1/status': { timeMs: Date.now() },
  'v1/genesis': fromHex(vectors.genesis),
  'v1/epochs/0/proof': fromHex(vectors.epochs),
  'v1/accounts/right': balance('999922999321'),
  'v1/accounts/wrong': balance('999922999322'),
  'v1/accounts/silent': { ...balance('999922999321'), proof: undefined },
};

const kept = new Map();
Object.defineProperty(globalThis, 'localStorage', { value: {
  getItem: (name) => kept.get(name) ?? null, setItem: (name, value) => kept.set(name, value),
} });
const { client } = await import('../../../../Sources/Client/WebApp/www/js/model/node.js');
client.node.url = 'http://node.test/';
globalThis.fetch = async ({ pathname }) => {
  const answer = node[pathname.slice(1)];
  return new Response(answer instanceof Uint8Array ? answer : JSON.stringify(answer));
};

const { addressNamed, begin } =
  await import('../../../../Sources/Client/WebApp/www/js/model/session.js');
const seal = await import('../../../../Sources/Client/WebApp/www/js/model/light/seal.js');
const { seal: footer, sure } =
  await import('../../../../Sources/Client/WebApp/www/js/components/verification.js');
const { Lie, resultOf } =
  await import('../../../../Sources/Client/WebApp/www/js/client/light/result.js');
const { about, asset, holdings: account } =
  await import('../../../../Sources/Client/WebApp/www/js/client/light/answers.js');

const ask = (name) => seal.proven(`accounts/${name}`, {}, account);

/** The page does not wait for a slow check, but this test does. */
async function until(isTrue) {
  while (!isTrue()) await new Promise((resolve) => { setTimeout(resolve, 20); });
}

test('a number that the validators have signed has no mark', { timeout: 60_000 }, async () => {
  await begin();
  const answer = await ask('right');
  await until(() => seal.isProven(answer));
  assert.equal(sure(answer, 'number'), 'number');
  assert.equal(seal.lie, null);
  assert.equal(client.light.known.height, 11);
});

test('a verified result has the proven types, and no field that its reader omits', async () => {
  node['v1/accounts/padded'] = { ...balance(999922999321), note: 'Paid' };
  const answer = await ask('padded');
  await until(() => seal.verdictOf(answer) !== 'pending');
  assert.deepEqual(answer, { address: alice, balances: balance('999922999321').balances });
});

test('a validator cannot take an address as its name', () => {
  assert.deepEqual(['olga', alice].map(addressNamed), ['olga', alice]);
});

test('a number without a proof is refused, and is no lie', async () => {
  assert.doesNotMatch(JSON.stringify(footer()), /Could not verify/);
  await assert.rejects(ask('silent'), seal.isRefusal);
  assert.match(JSON.stringify(footer()), /Could not verify some data/);
  assert.equal(seal.lie, null);
});

test('a number without a proof is only marked after the trusting period', async (context) => {
  const { known } = client.light;
  context.after(() => client.light.startFrom(known));
  const mainnet = { ...known, kind: 'main', isForgeable: false, unbonding: 21 * 86_400_000 };
  client.light.startFrom({ ...mainnet, time: Date.now() });
  await assert.rejects(ask('silent'), seal.isRefusal);
  client.light.startFrom({ ...mainnet, time: 0 });
  assert.notEqual(sure(await ask('silent'), 'number'), 'number');
});

test('a node that shows another number is caught, with both', { timeout: 60_000 }, async () => {
  await assert.rejects(ask('wrong'), seal.isRefusal);
  const { said, signed, signers, seats } = seal.lie;
  assert.deepEqual([said, signed], ['999,922.999322 ALT', '999,922.999321 ALT']);
  assert.deepEqual([signers, seats], [3, 4]);
});

test('a token passes only with its number and its decimals', async () => {
  const shown = (symbol, decimals, isToken) => resultOf(asset,
    { asset: 17, supply: '5', symbol, decimals }, Object.assign(client.light.stateOf('', []), {
      bytes: (key) => ({
        '0200010000000000000011': fromHex('04676f6c6402'),
        '0200020000000000000011': fromHex('0500000000000000'),
        '0600050000000000000011': isToken ? new Uint8Array(42) : null,
      })[key],
    }));
  await shown('gold-17', 2, true);
  await shown('gold', 2, false);
  await assert.rejects(shown('gold', 2, true), Lie);
  await assert.rejects(shown('gold-17', 2, false), Lie);
  await assert.rejects(shown('gold-17', 3, true), Lie);
  assert.equal((await shown('gold-17', '2', true)).decimals, 2);
});

test('another stream cannot pass for the requested one', { timeout: 60_000 }, async () => {
  const { provenStream } = await import('../../../../Sources/Client/WebApp/www/js/model/light/seal.js');
  node['v1/streams/1'] = { id: 2, proof: vectors.valid[0] };
  await assert.rejects(provenStream(1), seal.isRefusal);
  assert.equal(seal.found.reason, 'stream 1 has the number 2');
});

test('a malformed link does not accuse an honest node', () => {
  for (const suffix of [' ', '\n', '#']) {
    assert.throws(() => about(alice + suffix, account)({ address: alice }),
      (error) => !(error instanceof Lie) && error.message === 'The requested address is invalid.');
  }
});
