// A newcomer's first steps: the test wallet, the validator, the voting date, deposits and errors.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { mainText, module, responses } from '../support/app.mjs';

const { isSound, validatorsWithCapacity } = await module('model/accounts/staking');
const { findOrOpenVote, samplePollDeposit, setUpTestWallet, testWallet } = await module(
  'model/accounts/test-wallet',
);
const { contributionMin, eligibleVotes, votingStart, votingStartText } = await module(
  'model/governance/governance',
);
const { keepKey, loadKey, newSeed } = await module('model/keys');
const { explained, pageProblem } = await module('model/node');
const session = await module('model/session');
const { date, day } = await module('model/text/format');
const { formPath } = await module('components/drafts');
const { intents } = await module('components/intents');
const { terms } = await module('components/parts');
const { suggestedContribution } = await module('screens/deposit');

const DAY_MS = 86_400_000;
const NOW = Date.now();
session.chain.parameters = Object.entries({
  'fees.priceFloor': { numerator: 1, denominator: 1_000 },
  'gov.depositBase': '10',
  'gov.textDeposit': '1',
  'gov.textPlaces': '2',
  'staking.warmUp': 7 * DAY_MS,
}).map(([name, value]) => ({ name, value }));

test('a test wallet exists only on its own chain', async () => {
  const own = await keepKey('own', newSeed());
  const foreign = await keepKey('foreign', newSeed(), { testChain: 'ff' });
  await assert.rejects(session.actAs(foreign), /does not have it/);
  assert.deepEqual(
    [session.accounts, session.keyring].flat().map(({ id }) => id),
    [own, own],
  );
  assert.equal(testWallet(), undefined);
});

test('a node cannot get a test wallet by claiming a devnet', async (context) => {
  const file = new URL('../../../LightClientTests/Vectors/proofs.json', import.meta.url);
  const { genesis } = JSON.parse(readFileSync(file));
  // The kind follows the asset's symbol and decimals.
  const mainnet = Buffer.from(genesis.replace('616c740603', '616c740601'), 'hex');
  const { genesisHash } = await (await module('client/light/genesis')).readIdentity(mainnet);
  Object.assign(session.chain, { kind: 'dev', genesisHash });
  for (const served of [mainnet, Buffer.from(genesis, 'hex')]) {
    context.mock.method(globalThis, 'fetch', async () => new Response(served));
    await assert.rejects(setUpTestWallet(), { code: 'page.not_devnet' });
    context.mock.restoreAll();
  }
  assert.equal(testWallet(), undefined);
});

test('a sample poll outbids full voting slots', async () => {
  const poll = (sum, track = 'text') => ({ track, deposit: { sum } });
  for (const [items, expected] of [
    [[poll('10'), poll('90', 'param')], 10n],
    [[poll('30'), poll('10')], 20n],
    [[poll('20'), poll('30'), poll('10')], 40n],
  ]) {
    responses['gov/proposals'] = { items };
    assert.equal(await samplePollDeposit(), expected);
  }
});

test('no sample poll opens if the test wallet can already vote', async () => {
  responses['gov/proposals'] = {
    items: [
      { id: 5, endsAtMs: NOW },
      { id: 4, endsAtMs: NOW + DAY_MS },
    ],
  };
  responses['gov/proposals/4/votes/me'] = { power: '1', lent: [] };
  assert.equal(await findOrOpenVote('me'), 4);
});

test('a validator that misses blocks is suggested last, although it is the smallest', () => {
  const validator = (operator, bonded, done, expected = 20) => ({
    operator,
    bonded,
    selfBond: '10',
    status: 'active',
    commission: 500,
    offences: [],
    uptime: { done, expected },
  });
  const all = [validator('down', 10, 9), validator('big', 30, 20), validator('small', 20, 19)];
  assert.deepEqual(
    validatorsWithCapacity(all, 1n).map(({ operator }) => operator),
    ['small', 'big', 'down'],
  );
  assert.ok(isSound(validator('new', 10, 0, 1)));
});

test('the voting date follows the epoch in which the stake was bonded', async () => {
  const staking = { firstHeight: 50, nextElection: { expected: { atMs: NOW + 60_000 } } };
  const endMs = NOW - 3 * DAY_MS;
  Object.assign(responses, {
    staking,
    'blocks/20': { epoch: 1 },
    'epochs/1': { endTime: new Date(endMs).toISOString() },
  });
  async function text(votingPower, ...heights) {
    const items = heights.map((height) => ({ height, events: [{ type: 'delegated' }] }));
    responses['accounts/me/history'] = { items };
    const start = await votingStart({ address: 'me', bonded: '100', votingPower, snapshot: 10 });
    return start && votingStartText(start);
  }
  const estimate = day(NOW + 60_000 + 7 * DAY_MS);
  const after = (when) => `You can vote on proposals that open after ${when} (estimated).`;
  assert.equal(await text('0', 60), after(estimate));
  assert.ok(eligibleVotes(session.chain, staking).includes(`from about ${estimate},`));
  assert.equal(await text('0', 60, 20, 5), after(day(endMs + 7 * DAY_MS)));
  assert.equal(await text('50', 60, 20), after(estimate), 'the newest stake');
  assert.equal(await text('0', 30), after(estimate), 'a pruned block');
  assert.equal(votingStartText({ atMs: NOW + 60_000 }), after(date(NOW + 60_000)), 'soon');
  assert.equal(await text('99', 60), null, 'reinvested rewards');
});

test('a contribution to a deposit has the ledger’s minimum', () => {
  const minimum = (missing, depositors, hasDeposited) =>
    contributionMin({ required: '6401', missing, depositors }, hasDeposited);
  assert.equal(minimum('5000', 1, false), 101n);
  assert.equal(minimum('7', 1, false), 7n);
  assert.equal(minimum('5001', 62, false), 2_501n);
  assert.equal(minimum('5001', 62, true), 101n);
});

test('the suggested contribution leaves enough for fees', () => {
  const suggest = (balance) => suggestedContribution(80_000_000n, 1_500_000n, balance);
  assert.deepEqual([81_000_000n, 30_000_000n, 0n].map(suggest), [
    80_000_000n,
    29_000_000n,
    1_500_000n,
  ]);
});

test('a delegation on several topics names its representative once', () => {
  const to = (account) => (topic) => ({
    type: 'setRepresentatives',
    topic,
    representatives: [{ account, weight: 10_000 }],
  });
  const text = (actions) => mainText(terms(intents(actions)));
  const all = text(['default', 'treasury', 'protocol', 'people'].map(to('alth1ann')));
  assert.match(all, /All topics/);
  assert.equal(all.match(/alth1ann/g).length, 1);
  assert.match(
    text([...['treasury', 'people'].map(to('alth1ann')), to('alth1bo')('protocol')]),
    /alth1ann.*Topics: Treasury spending; Validators.*alth1bo.*Topic: /,
  );
});

test('Back from a send link skips a form that was left for a committee', () => {
  const after = (path, sender) => {
    globalThis.sessionStorage = { getItem: () => JSON.stringify({ path }) };
    return formPath('send', sender);
  };
  assert.equal(after('send?as=board'), 'send');
  assert.equal(after('send?as=board', 'board'), 'send?as=board');
  assert.equal(after('send?to=ann'), 'send?to=ann');
});

test('new keys work in WebKitGTK, and a key that does not names the browser', async (context) => {
  const firstBytes = [0, 0, 7];
  context.mock.method(crypto, 'getRandomValues', (bytes) => bytes.fill(firstBytes.shift()));
  assert.equal(newSeed()[0], 7);
  context.mock.method(crypto.subtle, 'importKey', () => Promise.reject(new Error('DataError')));
  await assert.rejects(loadKey(new Uint8Array(32)), /This browser cannot load this key/);
});

test('an unexpected error gets advice, and never claims that nothing was sent', () => {
  const known = pageProblem('known', 'Known.');
  assert.equal(explained(known), known);
  assert.match(explained(new TypeError('x')).hint, /before you repeat it.*TypeError: x/s);
});

test('an unexpected error while a joining step loads is shown, and ends the wait', async (t) => {
  const { view } = await module('screens/invite');
  t.mock.method(console, 'error', () => {});
  globalThis.sessionStorage = { getItem: () => '{' };
  const data = { step: 'phrase', words: [] };
  const page = { data, state: {}, isOpen: () => false };
  page.set = (change) => Object.assign(page.state, change);
  const handlers = (part) =>
    typeof part === 'function'
      ? [part]
      : (Array.isArray(part) ? part : (part?.values ?? [])).flatMap(handlers);
  handlers(view(page)).at(-1)();
  await page.state.turn;
  assert.equal(page.state.turn, null);
  assert.match(mainText(view(page)), /unexpected error.*Try again/);
});
