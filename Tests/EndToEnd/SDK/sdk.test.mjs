// The basic examples, forged responses, trust, event streams and bad input.

import assert from 'node:assert/strict';
import { writeFile } from 'node:fs/promises';
import { connect, newRecoveryPhrase } from 'althing-sdk';
import {
  ballotOf,
  browserReport,
  client,
  dev,
  environment,
  example,
  fails,
  flipped,
  main,
  open,
  runExample,
  seed,
  set,
  site,
  test,
  v1,
  v2,
  v3,
  v4,
} from './context.mjs';
import { launch, mockNode, startNode, until } from './fixtures.mjs';

test('the ten-line example runs verbatim on Node.js 20', async () => {
  assert.match(process.version, /^v20\./);
  assert.ok(example('Read a balance').trim().split('\n').length <= 10);
  const script = launch(process.execPath, ['vote.mjs'], environment(seed(1)));
  assert.match(await script.waitFor('ballotCast'), /^5000 HBR$/m);
  assert.equal((await ballotOf(1, v1)).weights.yes, 10_000);
  await v4.transfer(v1.address, 1);
  await script.waitFor('transferred');
  await script.stop();
});

test('the example runs in Chromium from an allowed origin', async (t) => {
  const flags = `--headless=new --no-sandbox --disable-gpu --disable-dev-shm-usage --no-first-run
    --disable-background-networking --disable-component-update --user-data-dir=chromium`;
  const offline = '--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1';
  const browser = launch('chromium', [...flags.split(/\s+/), offline, site]);
  t.after(() => browser.stop('SIGTERM'));
  await until(() => browserReport);
  const { lines, ...rest } = browserReport;
  assert.match(lines.join('\n'), /^5000 HBR\n[\d.]+ ballotCast$/);
  assert.deepEqual(rest, { code: 'node.unreachable', kept: 0 });
  assert.equal((await ballotOf(1, v2)).weights.yes, 10_000);
});

test('the transaction examples run verbatim', async () => {
  const recipient = (await client.wallet(seed(5))).address;
  assert.equal(await client.balance(recipient), 0n);
  const variables = { client, wallet: v3, recipient, validator: v1.address };
  const { id } = await runExample('Send transactions', variables, 'id');
  const { title, deposit } = await client.proposal(id);
  assert.deepEqual([id, title, deposit.sum], [3, 'Pay the printer', deposit.required]);
  assert.equal(await client.balance(recipient), 12_500_000n);
  assert.equal((await ballotOf(1, v3)).reason, 'Mostly agree');
  assert.equal((await client.proposal(1)).tally.abstain, '3000000000');
  assert.deepEqual((await ballotOf(2, v3)).ranks, [2, 1, 3]);
  assert.equal((await client.stake(v3.address)).bonded / 1_000_000n, 10_005n);
});

test('actions and routes have the form that the API documents', async () => {
  const { address: recipient } = v1;
  const token = { name: 'Gold', symbol: 'gold', decimals: 0, amount: '7', minter: v4.address };
  await v4.submit([{ type: 'createToken', ...token }]);
  await v4.submit([{ type: 'mintToken', asset: 1, amount: '2', recipient }]);
  await v4.transfer(recipient, 3, { asset: 1 });
  const [, gold] = (await client.account(recipient)).balances;
  assert.equal(client.format(gold.amount, gold), '5 GOLD-1');
  assert.equal((await client.get('/v1/assets/{asset}', { asset: 1 })).supply, '9');
  const actions = [{ type: 'spend', payments: [{ recipient, amount: '9000000' }] }];
  const content = { title: 'Þing', body: '', actions, conditions: [] };
  await v4.submit([{ type: 'submitProposal', ...content, deposit: '100000000' }]);
  assert.equal((await client.proposal(4)).title, 'Þing');
  const ids = [];
  for await (const { id } of client.list('/v1/gov/proposals', { limit: 1 })) ids.push(id);
  assert.deepEqual(ids, [4, 3, 2, 1]);
});

test('a recovery phrase matches the CLI, and a session key signs only what it may', async () => {
  const phrase = await newRecoveryPhrase();
  await writeFile('phrase', phrase);
  await main.cli('keys import bot --file phrase --account 3 --unencrypted');
  await main.cli('account grant bot --may vote --until 30d --daily 1hbr --from v4 -y');
  const bot = await client.wallet(phrase, { index: 3, account: v4.address });
  await bot.vote(1, 'no');
  assert.equal((await ballotOf(1, v4)).weights.no, 10_000);
  await fails('wallet.cannot_sign', () => bot.transfer(v1.address, 1));
});

test('clients of two chains read and sign concurrently', async () => {
  const secrets = [seed(1), await dev.cli('keys export alice')];
  const results = [main, dev].map(async (chain, index) => {
    const own = await open(chain);
    const { address } = await own.wallet(seed(6));
    const pay = async () => (await own.wallet(secrets[index])).transfer(address, 1e6 * (index + 1));
    await Promise.all([pay(), pay(), pay()]);
    return own.format(await own.balance(address));
  });
  assert.deepEqual(await Promise.all(results), ['3 HBR', '6 ALT']);
  await fails('chain.mismatch', () => open({ ...main, url: dev.url }));
});

test('forged, substituted and replayed balances are rejected', async () => {
  const mock = await mockNode(main);
  const path = `accounts/${v1.address}`;
  const old = await main.get(`${path}?proof=1&at=1`);
  const victim = await open(mock);
  const forgeries = [
    ({ balances }) => Object.assign(balances[0], { amount: '1' }),
    ({ balances }) => Object.assign(balances[0], { decimals: 0 }),
    ({ balances }) => balances.shift(),
    (response) => delete response.proof,
    ({ proof }) => proof.records.splice(0),
    ({ proof }) => Object.assign(proof, { header: 'zz' }),
    ({ proof }) => Object.assign(proof, { finalization: flipped(proof.finalization) }),
    ({ proof, balances }) => {
      balances[0].amount = '1';
      proof.records.find(({ key }) => key.startsWith('020000')).value = '0100000000000000';
    },
    async (response) => Object.assign(response, await main.get(`accounts/${v2.address}?proof=1`)),
  ];
  for (const forge of forgeries) {
    mock.edits[path] = forge;
    await fails('proof.invalid', () => victim.balance(v1.address), forge);
  }
  mock.edits[path] = set(old);
  await fails('proof.stale', () => victim.balance(v1.address));
  mock.edits = {};
  assert.ok((await victim.balance(v1.address)) > 0n);
});

test('a node cannot obtain a ballot with forged content or fee', async () => {
  const mock = await mockNode(main);
  const wallet = await (await open(mock)).wallet(seed(1));
  const substitute = async (json) => Object.assign(json, await main.get('gov/proposals/2?proof=1'));
  for (const [code, path, edit] of [
    ['proof.invalid', 'gov/proposals/1', set({ title: 'Harmless' })],
    ['proof.invalid', 'gov/proposals/1', set({ contentHash: seed(0) })],
    ['proof.invalid', 'gov/proposals/1', substitute],
    ['wallet.fee_limit', 'txs/simulate', set({ gasUsed: 1e7, pool: { leastFee: '900000' } })],
    ['node.bad_response', 'txs/simulate', set({ gasUsed: 1e9 })],
    ['node.bad_response', 'txs/simulate', set({ gasUsed: 'plenty' })],
  ]) {
    mock.edits = { [path]: edit };
    await fails(code, () => wallet.vote(1, 'yes'), path);
  }
  assert.deepEqual(mock.sent, []);
});

test('the automatic fee is capped, whatever price the node reports', async () => {
  const mock = await mockNode(main);
  const wallet = await (await open(mock)).wallet(seed(1));
  const { fee: usual } = await wallet.transfer(v1.address, 1);
  for (const reported of [
    { congestion: { numerator: 9, denominator: 1 } },
    { pool: { leastFee: '90000000' } },
  ]) {
    mock.edits = { 'txs/simulate': set(reported) };
    const { fee } = await wallet.transfer(v1.address, 1);
    assert.ok(Number(fee) > 100 * usual && Number(fee) <= 113 * usual, `${fee}, usually ${usual}`);
  }
});

test('a lost response pays once, and an error after sending has the hash', async () => {
  const mock = await mockNode(main);
  const own = await open(mock);
  const wallet = await own.wallet(seed(1));
  const { address } = await client.wallet(seed(7));
  mock.edits.txs = (_, response) => mock.sent.length === 1 && response.destroy();
  await wallet.transfer(address, 1e6);
  assert.deepEqual(mock.sent, [mock.sent[0], mock.sent[0]]);
  assert.equal(await client.balance(address), 1_000_000n);
  for (const [code, edit] of [
    ['wallet.unconfirmed', (_, response) => response.destroy()],
    ['wallet.unconfirmed', set({ hash: seed(0) })],
  ]) {
    mock.edits.txs = edit;
    const pay = () => wallet.transfer(address, 1, { timeoutMs: 1 });
    const { hash, signed } = await fails(code, pay);
    assert.equal((await client.get('/v1/txs/{hash}/status', { hash })).status, 'succeeded');
    await fails('wallet.unsettled', pay);
    delete mock.edits.txs;
    assert.equal((await own.broadcast(signed)).hash, hash);
  }
  mock.edits.txs = set({ code: 'bank.insufficient_funds' });
  assert.equal((await wallet.transfer(address, 1)).code, 'ok', 'the proof refutes the failure');
});

test('trust expires even if the node claims a dev chain, and a checkpoint renews it', async (t) => {
  while (!client.checkpoint) await v1.transfer(v2.address, 1);
  const { checkpoint } = client;
  await fails('proof.invalid', () => open(main, { checkpoint: flipped(checkpoint) }));
  const mock = await mockNode(main);
  mock.edits.chain = set({ kind: 'dev' });
  const { genesisTimeMs } = await main.get('chain');
  t.mock.method(Date, 'now', () => genesisTimeMs + 14 * 86_400_000 + 1);
  await fails('trust.expired', () => open(mock, { maxAgeMs: Infinity }));
  await fails('proof.stale', () => open(mock, { checkpoint }));
  assert.equal((await open(mock, { checkpoint, maxAgeMs: Infinity })).chain.kind, 'main');
});

test('filtered events survive a node crash, and resume from a cursor', async (t) => {
  const own = await open(dev);
  const alice = await own.wallet(await dev.cli('keys export alice'));
  const [{ address }, other] = await Promise.all([own.wallet(seed(8)), own.wallet(seed(9))]);
  const [stop, onRetry] = [new AbortController(), t.mock.fn()];
  t.after(() => stop.abort());
  const options = { type: ['transferred'], account: address, signal: stop.signal, onRetry };
  const events = own.events({ ...options, since: (await alice.transfer(address, 1e6)).height });
  const { value: first } = await events.next();
  assert.equal(first.amount, '1000000');
  await dev.node.stop();
  await fails('node.unreachable', () => own.balance(address));
  await startNode('dev');
  await alice.transfer(other.address, 1e6);
  await alice.submit(['2', '3'].map((amount) => ({ type: 'transfer', to: address, amount })));
  const { value: second } = await events.next();
  assert.equal(second.amount, '2');
  assert.ok(onRetry.mock.callCount() > 0);
  const resumed = own.events({ ...options, since: second.cursor });
  for (const each of [events, resumed]) assert.equal((await each.next()).value.amount, '3');
  const waiting = events.next();
  stop.abort();
  assert.ok((await waiting).done);
});

test('truncation, overload, lag and gaps lose no events; pruning is an error', async () => {
  const mock = await mockNode(dev);
  const event = (id) => `id: ${id}\nevent: event\ndata: {"cursor":"${id}","text":"\u2028"}\n\n`;
  const gap = (isKept) => `event: gap\ndata: {"isKept":${isKept}}\n\n${event('900.1')}`;
  mock.streams = [
    'id: 4.4294967295\n\n',
    event('5.9') + event('5.10').slice(0, -9),
    503,
    `id: 3.4294967295\n\n${event('5.9')}${event('5.10')}${gap(true)}`,
    event('6.1') + gap(false),
  ];
  const seen = [];
  await fails('events.pruned', async () => {
    for await (const { cursor } of (await open(mock)).events({ since: 2 })) seen.push(cursor);
  });
  assert.deepEqual(seen, ['5.9', '5.10', '6.1']);
  assert.deepEqual(mock.cursors, ['2', '4.4294967295', '5.9', '5.9', '5.10']);
});

test('bad input is rejected before anything is sent', async () => {
  const { sequence } = await client.account(v1.address);
  const foreign = await dev.cli('keys show bob');
  const transfer = { type: 'transfer', to: v2.address, amount: '1' };
  const fields = [{ to: foreign }, { amount: '' }, { amount: 2 ** 53 }, { aset: 1 }, { type: 'x' }];
  for (const [call, ...values] of [
    [(url) => open({ ...main, url }), undefined, main.api, `ftp://${main.api}`],
    [(options) => connect(main.url, options), undefined, {}, { genesisHash: 'abc' }],
    [(options) => open(main, options), { checkpoint: '1' }, { maxAge: 1 }, { maxAgeMs: NaN }],
    [client.balance, undefined, 'bob', foreign, flipped(v1.address)],
    [client.proposal, -1, 1.5, '', '1/votes'],
    [client.wallet, undefined, 'abc', 'zoo '.repeat(24)],
    [client.parse, '1,000', '0.0000001', '5 ALT', 5],
    [client.get, `${dev.url}/v1/status`, '/v1/../metrics', '/v1/assets/{asset}'],
    [(options) => client.events(options).next(), { since: 5.1 }, { types: 'x' }, { type: [] }],
    [(amount) => v1.transfer(v2.address, amount), -1, 1.5, 2 ** 53, 2n ** 64n, '', null, true],
    [(options) => v1.transfer(v2.address, 1, options), { maxfee: 1 }, { memo: 1 }, 'memo'],
    [(memo) => v1.transfer(v2.address, 1, { memo }), 'x'.repeat(257)],
    [(choice) => v1.vote(1, choice), 'maybe', null, { yes: 100 }, { yes: 10_001, no: -1 }],
    [(ranks) => v1.rank(2, ranks), [1, 2], [1, 2, 2], null],
    [v1.submit, [], transfer, [null], [{ type: 'setProfile' }], [{ type: 'setAuthority' }]],
    [(field) => v1.submit([{ ...transfer, ...field }]), ...fields],
  ]) {
    for (const value of values) await fails('input.invalid', () => call(value), `${call} ${value}`);
  }
  await fails('proposal.changed', () => v1.vote(1, 'yes', { contentHash: seed(0) }));
  await fails('wallet.fee_limit', () => v1.vote(1, 'yes', { maxFee: 1 }));
  await fails('bank.insufficient_funds', () => v1.transfer(v2.address, 10n ** 15n));
  await fails('request.bad_parameter', () => client.events({ type: 'transfered' }).next());
  await fails('request.bad_parameter', () => client.events({ contract: foreign }).next());
  assert.equal((await client.account(v1.address)).sequence, sequence);
});
