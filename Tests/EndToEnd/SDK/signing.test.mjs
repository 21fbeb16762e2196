// Separate steps, external signers, fee payers, proposals and contracts.

import assert from 'node:assert/strict';
import { generateKeyPairSync, sign } from 'node:crypto';
import {
  client,
  emptyWallet,
  fails,
  flipped,
  main,
  newWallet,
  open,
  runExample,
  seed,
  set,
  test,
  v1,
  v2,
  v3,
  v4,
} from './context.mjs';
import { mockNode } from './fixtures.mjs';

const payment = (amount = 1n) => [{ type: 'transfer', to: v1.address, amount }];
const copied = (value) => JSON.parse(JSON.stringify(value));

test('build, simulate and sign send nothing, and the fields are what is signed', async () => {
  const [{ secret, address }, { address: recipient }] = [await newWallet(), await emptyWallet()];
  const mock = await mockNode(main);
  const own = await open(mock);
  const wallet = await own.wallet(secret);
  const transaction = { ...copied(await wallet.build(payment())), memo: 'Edited' };
  assert.equal((await own.simulate(transaction)).code, 'ok');
  const tooMuch = { ...transaction, actions: payment(10n ** 9n) };
  await fails('bank.insufficient_funds', () => own.simulate(tooMuch));
  await fails('wallet.fee_limit', () => wallet.sign({ ...transaction, maxFee: '100001' }));
  await fails('input.invalid', () => v1.sign(transaction));
  const signed = await wallet.sign(transaction);
  assert.equal((await own.transactionStatus(signed)).status, 'pending');
  assert.deepEqual([mock.sent, (await own.account(address)).sequence], [[], '0']);
  assert.equal((await client.broadcast(Buffer.from(signed, 'hex'))).memoText, 'Edited');

  const { receipt, fee } = await runExample(
    'Build, simulate',
    { client, wallet, recipient },
    'receipt, fee',
  );
  assert.ok(receipt.code === 'ok' && fee > 0);
  assert.equal(await client.balance(recipient), 1_000_000n);
});

test('a node can choose neither a used or later sequence, nor the expiry', async () => {
  const [mock, { secret, address }] = [await mockNode(main), await newWallet()];
  const wallet = await (await open(mock)).wallet(secret);
  const earlier = await main.get(`accounts/${address}?proof=1`);
  await wallet.submit(payment());
  mock.sent = [];
  mock.edits['txs/simulate'] = set({ code: 'ok', gasUsed: '50000', pool: null });
  const claim = (fields) => Object.assign(mock.edits, { [`accounts/${address}`]: set(fields) });
  claim({ proof: null });
  await fails('proof.invalid', () => wallet.submit(payment()));
  claim({ pendingSequence: '2' });
  await fails('proof.stale', () => wallet.submit(payment()));
  claim(earlier);
  await fails('proof.stale', () => wallet.submit(payment()));
  claim({ pendingSequence: '0' });
  await fails('proof.invalid', () => wallet.submit(payment(), { sequence: 0 }));
  assert.deepEqual(mock.sent, []);
  mock.edits.status = set({ height: 2 ** 50 });
  const { sequence, validUntil } = await wallet.build(payment());
  assert.ok(sequence === '1' && validUntil <= (await main.get('status')).height + 10_000);
  const honest = await client.wallet(secret);
  await fails('tx.sequence_too_low', () => honest.submit(payment(), { sequence: 0 }));
});

test('an external Ed25519 signer pays, and its failures send nothing', async () => {
  const { external } = await runExample('Use an external signer', { client }, 'external');
  await v4.transfer(external.address, 1e6);
  assert.equal((await external.transfer(v1.address, 1)).sender, external.address);
  const declined = new Error('Declined');
  for (const sign of [() => Promise.reject(declined), () => new Uint8Array(64), () => {}]) {
    const wallet = await client.wallet({ publicKey: external.publicKey, sign });
    const { hash, cause } = await fails('signer.failed', () => wallet.transfer(v1.address, 1));
    assert.ok(!hash && (!cause || cause === declined));
  }
  assert.equal((await client.account(external.address)).sequence, '1');
});

test('an external P-256 signer signs as a session key, with either form of s', async () => {
  const { publicKey: point, privateKey: key } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const [x, y] = ['x', 'y'].map((name) =>
    Buffer.from(point.export({ format: 'jwk' })[name], 'base64url'),
  );
  const publicKey = `0${2 + (y.at(-1) & 1)}${x.toString('hex')}`;
  await main.cli(`account grant p256:${publicKey} --may pay --until 30d --daily 1hbr --from v3 -y`);
  for (const isHigh of [false, true]) {
    const signer = {
      kind: 'p256',
      publicKey,
      sign(message) {
        const signature = sign('sha256', message, { key, dsaEncoding: 'ieee-p1363' });
        return signature[32] >= 0x80 === isHigh ? signature : this.sign(message);
      },
    };
    await fails('input.invalid', () => client.wallet(signer));
    const wallet = await client.wallet(signer, { account: v3.address });
    assert.ok((await wallet.transfer(v1.address, 1)).lane > 0);
  }
});

test('a local or remote fee payer pays the fee, and nothing else', async () => {
  const [wallet, sponsor] = [await newWallet(), await newWallet()];
  await runExample('Pay another account', { client, wallet, sponsor, recipient: v1.address });
  const remote = {
    address: sponsor.address,
    sponsor: async (tx) => copied(await sponsor.sponsor(copied(tx))),
  };
  const transaction = await wallet.build(payment(9_000_000n), { feePayer: remote });
  await fails('input.invalid', () => wallet.sign(transaction));
  await fails('input.invalid', () => v1.sponsor(transaction));
  await fails('wallet.fee_limit', () => sponsor.sponsor(transaction, { maxFee: 1 }));
  await fails('wallet.cannot_sign', () =>
    sponsor.sponsor({ ...transaction, sender: sponsor.address }),
  );
  const wrong = { ...remote, sponsor: (tx) => sponsor.sponsor({ ...tx, memo: 'Other' }) };
  await fails('signer.failed', () => wallet.sign(transaction, { feePayer: wrong }));
  const { feePayer } = await client.broadcast(await wallet.sign(transaction, { feePayer: remote }));
  assert.equal(feePayer, sponsor.address);
  assert.equal(await client.balance(wallet.address), 0n);
  const spent = 10_000_000n - (await client.balance(sponsor.address));
  assert.ok(spent > 0n && spent < 1_000n, `${spent}`);
});

test('propose submits a ranked vote, and a node cannot raise the deposit', async () => {
  const options = ['Oak', 'Ash'].map((label) => ({ label, actionCount: 0 }));
  const proposal = await client.proposal(
    await v1.propose({ title: 'Tree', options, deposit: 5e7 }),
  );
  assert.deepEqual([proposal.options, proposal.deposit.sum], [options, '50000000']);
  const mock = await mockNode(main);
  const wallet = await (await open(mock)).wallet(seed(1));
  mock.edits['txs/simulate'] = ({ proposals }) =>
    proposals.map(({ deposit }) => set({ required: '3999000000' })(deposit));
  await fails('node.bad_response', () => wallet.propose({ title: 'Costly' }));
  assert.deepEqual(mock.sent, []);
});

test('a node cannot name an older proposal, even with the same content', async () => {
  const draft = (amount) => ({
    title: 'Roof',
    actions: [{ type: 'spend', payments: [{ recipient: v1.address, asset: 0, amount }] }],
    deposit: 5e7,
  });
  const mock = await mockNode(main);
  const wallet = await (await open(mock)).wallet(seed(1));
  const proposal = await wallet.propose(draft(10_000n));
  mock.edits.txs = ({ events }) => events.map((each) => Object.assign(each, { proposal }));
  await fails('proof.invalid', () => wallet.propose(draft(20_000n)));
  await fails('proof.invalid', () => wallet.propose(draft(10_000n)));
});

test('propose returns the ID although the chain adds the replaced values', async () => {
  const actions = [
    ['staking.minDelegation', '2000000'],
    ['fees.priceFloor', { numerator: 1, denominator: 900 }],
  ].map(([name, value]) => ({ type: 'setParameter', name, value }));
  const id = await v1.propose({ title: 'Prices', actions, deposit: 5e8 });
  assert.ok((await client.proposal(id)).actions.every(({ expected }) => expected));
});

test('contracts are queried and called by their descriptions', async () => {
  const deploy = (line) => main.cli(`contract deploy ${line} --from v2 -y`);
  const address = await deploy(`collectibles art ${v2.address}`);
  const variables = { client, wallet: v2, address, recipient: v3.address };
  const { contract, ...terms } = await runExample(
    'Query and call',
    variables,
    'contract, symbol, owner',
  );
  assert.deepEqual(terms, { symbol: 'art', owner: v2.address });
  const { asset } = (await client.account(v3.address)).balances.at(-1);
  assert.deepEqual(await contract.query('about', [asset]), { name: 'Raven', digest: 'A woodcut' });
  const piece = [v3.address, 'Þór', ''];
  assert.equal(await contract.query('mint', piece, { caller: v2.address }), BigInt(asset) + 1n);
  const refused = await fails('contract.refused', () => contract.query('mint', piece));
  assert.match(refused.message, /only the owner/);
  await fails('contract.refused', () => v1.call(contract, 'mint', piece));

  const prices = await client.contract(await deploy('prices'));
  const post = prices.action('post', [7, 2n ** 63n]);
  await v2.submit([prices.action('feeder', [v2.address, true]), post]);
  assert.equal(await prices.query('price', [7]), 2n ** 63n);
  assert.equal((await prices.query('seat', [0])).feeder, v2.address);
  for (const [method, values, message] of [
    ['prize', [], /no method prize.*price/],
    ['post', [7], /price is missing/],
    ['post', [7, 1, 2], /\[feed, price\]/],
    ['seat', [256], /index must be an unsigned 8-bit/],
    ['feeder', [v2.address, 'false'], /feeds must be true or false/],
  ]) {
    assert.match(
      (await fails('input.invalid', () => prices.action(method, values))).message,
      message,
    );
  }

  const mints = Array(20).fill(contract.action('mint', piece));
  assert.ok(
    Number((await v2.submit(mints)).unverified.gasUsed) > 10_000_000,
    'more than the first dry run has',
  );

  const mock = await mockNode(main);
  const victim = await open(mock);
  await fails('contract.changed', () => victim.contract(address, { code: prices.code }));
  mock.edits[`contracts/${address}`] = set({ code: flipped(contract.code) });
  await fails('proof.invalid', () => victim.contract(address));
  mock.edits[`contracts/${address}`] = set({ methods: prices.unverified.methods });
  const pinned = await victim.contract(address, { code: contract.code, ...contract.unverified });
  assert.deepEqual(pinned.action('mint', piece), contract.action('mint', piece));
});

test('an error names the missing or invalid field', async () => {
  const content = { type: 'submitProposal', title: 'Hello', body: '', actions: [], deposit: 1 };
  const spend = { type: 'spend', payments: [{ recipient: v1.address }] };
  for (const [action, message] of [
    [content, 'actions[0].conditions is missing.'],
    [{ ...content, conditions: [], title: undefined }, 'actions[0].title is missing.'],
    [{ ...content, actions: [spend] }, 'actions[0].actions[0].payments[0].amount is missing.'],
    [{ type: 'delegate', validator: v1.address }, 'actions[0].amount is missing.'],
    [{ type: 'mintToken', asset: 1, amount: 1 }, 'actions[0].recipient is missing.'],
    [{ type: 'createToken', name: '', symbol: '', decimals: 0 }, 'actions[0].amount is missing.'],
    [{ ...payment()[0], aset: 1 }, 'actions[0].aset is not a known field.'],
    [{ ...payment()[0], amount: [5] }, 'actions[0].amount is invalid on this chain.'],
    [{ amount: 1 }, 'actions[0].type is missing.'],
    [spend, 'actions[0] is invalid: Unsupported type: spend.'],
  ]) {
    assert.equal((await fails('input.invalid', () => v1.build([action]))).message, message);
  }
  const { gasLimit: _, ...partial } = await v1.build(payment());
  assert.equal(
    (await fails('input.invalid', () => v1.sign(partial))).message,
    'gasLimit is missing.',
  );
  for (const signed of [undefined, '', 'zz', partial]) {
    await fails('input.invalid', () => client.broadcast(signed));
  }
});
