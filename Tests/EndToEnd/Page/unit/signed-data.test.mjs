// A node that delays or withholds proofs cannot choose what a form signs.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { mainText, module, responses } from '../support/app.mjs';
import { recorded } from '../support/recorded.mjs';

const vectors = JSON.parse(
  readFileSync(new URL('../../../LightClientTests/Vectors/proofs.json', import.meta.url)),
);
const { fromHex } = await module('client/bytes');
const { keepKey } = await module('model/keys');
const { client } = await module('model/node');
const { ProvenState } = await module('client/light/blocks');
const session = await module('model/session');

let genesis = fromHex(vectors.genesis);
responses.status = { timeMs: Date.now() };
const canned = fetch;
globalThis.fetch = async (url) => {
  if (url.pathname === '/v1/genesis') return new Response(genesis);
  if (url.pathname !== '/v1/epochs/0/proof') return canned(url);
  // Longer than a screen waits for a check.
  await sleep(900);
  return new Response(fromHex(vectors.epochs));
};

await session.actAs(await keepKey('Ann', new Uint8Array(32)));
const [{ address }, [{ publicKey }]] = [session.me, session.keyring];
const keys = [{ kind: 'ed25519', publicKey: 'ee'.repeat(32), weight: 1 }];
const authority = { type: 'key', publicKey, threshold: 1, keys };
const account = { address, authority, sequence: '0', balances: [], sessions: [] };
const load = async (screen, id) =>
  (await module(`screens/${screen}`)).load({ id, state: {}, query: new URLSearchParams() });

test('a node cannot label a mainnet as a devnet or as sample data', async (context) => {
  const [devGenesis, devChain] = [genesis, responses.chain];
  context.after(() => ([genesis, responses.chain] = [devGenesis, devChain]));
  // The kind follows the asset's symbol and decimals.
  genesis = fromHex(vectors.genesis.replace('616c740603', '616c740601'));
  const { genesisHash } = await (await module('client/light/genesis')).readIdentity(genesis);
  responses.chain = { ...devChain, genesisHash, kind: 'dev', chainID: 'demo-1' };
  responses[`accounts/${address}`] = account;
  for (const visit of ['first', 'cached']) {
    await session.begin();
    assert.deepEqual([session.chain.kind, session.chain.chainID], ['main', vectors.chainID], visit);
  }
});

test('native decimals come from the genesis that signatures commit to', async () => {
  Object.assign(responses.chain, { genesisHash: '11', asset: { symbol: 'alt', decimals: 9 } });
  await assert.rejects(session.begin(), { code: 'page.genesis' });
  responses.chain.genesisHash = vectors.genesisHash;
  responses[`accounts/${address}`] = account;
  responses[`accounts/${address}/history`] = { items: [] };
  const { send } = await module('screens/deeds');
  for (const visit of ['first', 'cached']) {
    await session.begin();
    assert.equal((await send({ to: address, amount: '5' })).action.amount, '5000000', visit);
    assert.equal((await module('model/lists/entries')).nativeAsset().decimals, 6);
  }
});

test('a key form has the proven keys, however slow the check', async (context) => {
  // The state of an account that has never signed.
  context.mock.method(ProvenState.prototype, 'bytes', (key) =>
    key.startsWith('020001') ? fromHex('03616c7406') : null,
  );
  responses[`accounts/${address}`] = { ...account, proof: vectors.valid[0] };
  assert.deepEqual((await load('keys', 'guardians')).set.keys, [{ ...keys[0], publicKey }]);
});

test('an expired batch is signed again only if its sequence is proven unused', async (context) => {
  const { statusOf } = await module('model/bulk/status');
  const { fileText } = await module('client/accounts/signers');
  const { bytesOf } = await module('client/wire');
  const { chainID } = vectors;
  const fields = { chainID, sender: address, maxFee: 1, gasLimit: 1, memo: '' };
  const own = {
    ...fields,
    lane: 0,
    sequence: 1,
    validUntil: 11,
    actions: [{ type: 'claimStake' }],
  };
  // The next sequence is 1 in block 11.
  context.mock.method(ProvenState.prototype, 'bytes', () => fromHex('01'.padEnd(82, '0')));
  Object.assign(responses, { status: { height: 99 }, 'txs/status': { status: 'expired' } });
  const stageOf = async (change) => {
    const file = fileText(vectors.genesisHash, bytesOf({ ...own, ...change }), []);
    return (await statusOf({}, { file })).stage;
  };
  assert.equal(await stageOf(), 'unsigned');
  for (const change of [{ sequence: 0 }, { validUntil: 12 }, { lane: 1, validUntil: 10 }])
    assert.equal(await stageOf(change), 'blocked');
});

/** Without a trusted block, responses that have no proof reach the screens. */
const expireTrust = (context) => context.mock.method(client.light, 'hasTrustedBlock', () => false);

test('no form uses keys or decimals that have no proof', async (context) => {
  expireTrust(context);
  const balances = [{ asset: 1, symbol: 'gold-1', decimals: 9, amount: '1' }];
  Object.assign(responses, {
    [`accounts/${address}`]: { ...account, balances },
    [`contracts/${address}`]: {},
    'gov/kinds': {},
    assets: { items: balances },
  });
  for (const screen of ['keys', 'payroll', 'propose'])
    await assert.rejects(load(screen, 'guardians'), { code: 'page.unverified' });
  const { loadOne } = await module('screens/contracts');
  assert.deepEqual((await loadOne({ id: address, recall: (_, ask) => ask() })).assets, []);

  responses[`accounts/${address}/profile`] = { name: 'Mallory', statement: '', link: '' };
  const { loadOwnProfile } = await module('components/election');
  assert.equal(await loadOwnProfile({ status: 'draft' }), null);

  const { alerts } = await module('components/rights');
  const text = mainText(alerts({ address, recovery: { authority, atMs: 0, votes: [] } }));
  assert.match(text, /Stop this change/);
  assert.doesNotMatch(text, /Accept these keys/);
});

test('a review says that it replaces the representatives that a node hides', async () => {
  responses[`accounts/${address}/representatives`] = { topics: [] };
  responses.staking = {};
  const { represent } = await module('screens/deeds');
  const deed = await represent({ topic: 'treasury', account: address, weight: '5000' });
  assert.match(mainText(deed.lead), /replaces all your earlier representatives/);
});

test('before version 3, a token transfer warns of its storage deposit', async () => {
  const [{ send }, { units }] = await Promise.all(
    ['screens/deeds', 'model/light/seal'].map(module),
  );
  units.set(9, { symbol: 'usd', decimals: 2 });
  responses[`accounts/${address}`] = account;
  for (const version of [2, 3]) {
    session.chain.protocolVersion = version;
    const { terms } = await send({ to: address, amount: '5', asset: '9' });
    assert.equal(mainText(terms).includes('Storage deposit'), version === 2);
  }
});

test('a ballot shows a candidate in full if another has a similar name or address', async (t) => {
  expireTrust(t);
  const [{ elect }, { addressText }] = await Promise.all(
    ['screens/deeds', 'client/address'].map(module),
  );
  const [chosen, twin, distinct] = [32, 16, 0].map((shared) =>
    addressText(new Uint8Array(32).fill(7, 0, shared), 'alth'),
  );
  responses.committees = { items: [] };
  responses[`gov/proposals/1/votes/${address}`] = { power: '1', lent: [] };
  for (const [rival, name, isInFull] of [
    [twin, 'Bo', true],
    [distinct, 'EVA', true],
    [distinct, 'Bo', false],
  ]) {
    responses['gov/proposals/1'] = recorded('election', {
      'election.candidates': [
        { account: chosen, profile: { name: 'Eva' } },
        { account: rival, profile: { name } },
      ],
    });
    const { terms } = await elect({ id: '1', shares: `${chosen}-10000` });
    assert.equal(mainText(terms).includes(chosen), isInFull);
  }
});
