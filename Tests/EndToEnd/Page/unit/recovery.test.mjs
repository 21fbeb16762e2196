// Social recovery: what the owner, the guardians and the old device see at each stage.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, markup, module, responses } from '../support/app.mjs';
import { accountProof, blockProof } from '../support/prover.mjs';

const { checkCode, hashOf, isKeyReplaced, recoveryProgress, requestRecovery, requestedRecovery } =
  await module('model/accounts/authority');
const { alone } = await module('client/accounts/signers');
const { addressText } = await module('client/address');
const { toHex } = await module('client/bytes');
const { keepKey } = await module('model/keys');
const session = await module('model/session');
const { plan } = await module('model/transactions/transaction');
const { taskList } = await module('components/tasks');
const { askGuardians, hasOtherRequest, requesterOf, view } = await module('screens/recovery');

await session.actAs(await keepKey('new', new Uint8Array(32).fill(1)));
session.chain.parameters = [{ name: 'staking.warmUp', value: 0 }];
const { me } = session;
const key = toHex(me.publicKey);
const [lost, ann, bo] = [2, 3, 4].map((byte) => addressText(new Uint8Array(32).fill(byte), 'alth'));
const [own, foreign] = [key, '22'.repeat(32)].map((publicKey) => ({ type: 'key', publicKey }));
const votes = [
  { guardian: ann, signersHash: await hashOf(alone({ kind: 'ed25519', publicKey: key })) },
  { guardian: bo, signersHash: '00' },
];
const accountAt = (change) => ({
  address: lost,
  authority: foreign,
  guardians: { accounts: [ann, bo], needed: 2, delayMs: 1 },
  ...change,
});
const STAGES = {
  asking: accountAt({ recovery: { votes, authority: foreign, atMs: 0 } }),
  agreed: accountAt({ recovery: { votes: [], authority: own, atMs: 0 } }),
  stopped: accountAt({ recovery: { votes: [], authority: own, atMs: 0, stopped: true } }),
  done: accountAt({ authority: own }),
};

async function screen(stage, role, guardian) {
  const account = STAGES[stage];
  const progress = await recoveryProgress(account, key);
  return view({ data: { account, key, role, guardian, progress, code: 'CODE' } });
}

test('only votes and agreements for the link’s key count as progress', async () => {
  for (const [stage, account] of Object.entries(STAGES))
    assert.equal((await recoveryProgress(account, key)).stage, stage);
  assert.deepEqual((await recoveryProgress(STAGES.asking, key)).approvals, [ann]);
});

// Remedy for ALT-26.
test('only the new key’s holder and a deciding guardian see the check code', async () => {
  assert.match(mainText(await screen('asking', 'owner')), /Copy link.*CODE.*1 of 2/);
  assert.match(mainText(await screen('asking', 'guardian', bo)), /CODE.*The code matches/);
  assert.doesNotMatch(mainText(await screen('asking', 'other')), /CODE|Copy link/);
});

test('a link about another account shows another code for the same key', async () => {
  const keys = alone({ kind: 'ed25519', publicKey: key });
  assert.match(await checkCode(lost, keys), /^(\d{4} ){5}\d{4}$/);
  assert.notEqual(await checkCode(lost, keys), await checkCode(ann, keys));
});

test('a guardian is asked again only after a stop', async () => {
  for (const stage of Object.keys(STAGES)) {
    const text = mainText(await screen(stage, 'guardian', ann));
    assert.equal(text.includes('The code matches'), stage === 'stopped', stage);
  }
});

const keyHistory = (...items) => {
  responses[`accounts/${lost}/history`] = { items };
};
const requester = (stage) => requesterOf(STAGES[stage], key, stage, (_, ask) => ask());

test('a thief’s link with a key of this browser does not make it the requester', async () => {
  keyHistory();
  for (const stage of Object.keys(STAGES)) assert.equal(await requester(stage), undefined, stage);
  // As in a request from release 0.4, for which a guardian has already voted.
  responses['txs/vote'] = { actions: [{ signers: alone(own) }] };
  keyHistory({ tx: 'vote', events: [{ type: 'recoveryVoted' }] });
  await askGuardians(STAGES.asking);
  for (const stage of Object.keys(STAGES)) assert.ok(await requester(stage), stage);
  assert.match(markup(await screen('done', 'owner')), /#\/keys\/use/);
});

test('a requester’s browser refuses a link with another key for the account', async () => {
  await requestRecovery(me.address, lost);
  assert.ok(hasOtherRequest(lost, foreign.publicKey));
  assert.ok(!hasOtherRequest(lost, key));
  assert.ok(!hasOtherRequest(ann, foreign.publicKey));
});

test('a key that the account has used gets no code, but its request remains', async () => {
  await requestRecovery(me.address, lost);
  keyHistory({
    tx: 'vote',
    events: [{ type: 'recoveryVoted' }, { type: 'recoveryAgreed', account: lost }],
  });
  assert.ok(await requester('stopped'));
  assert.equal(await requester('asking'), undefined);
  assert.ok(hasOtherRequest(lost, foreign.publicKey));
  const text = mainText(await screen('asking', 'refused', bo));
  assert.match(text, /Do not approve.*Remove my request/);
  assert.doesNotMatch(text, /CODE/);
});

test('a link about another account cannot replace a request', async () => {
  await requestRecovery(me.address, lost);
  await assert.rejects(askGuardians(accountAt({ address: ann })), /asked for another account/);
  assert.equal(requestedRecovery(me.address), lost);
  await requestRecovery(me.address);
});

// Remedy for ALT-26.
test('the form refuses every key that the account has or had', async () => {
  for (const [change, ...history] of [
    [{ address: me.address }],
    [{ authority: own }],
    [{ authority: { keys: [foreign, own], threshold: 2 } }],
    [{ sessions: [{ kind: 'ed25519', key }] }],
    [{}, { events: [{ type: 'sessionRevoked', key }] }],
    [{}, { tx: 'vote', events: [{ type: 'authorityChanged', account: lost }] }],
  ]) {
    keyHistory(...history);
    await assert.rejects(askGuardians(accountAt(change)), /Ask from a new wallet/);
  }
  responses[`accounts/${lost}/history`] = null;
  await assert.rejects(askGuardians(accountAt()), { status: 404 });
  assert.equal(requestedRecovery(me.address), undefined);
});

const stake = { items: [], claimable: '0', bonded: '0' };
function home(authority, wallet, open = []) {
  const account = { address: me.address, authority, balances: [] };
  return mainText(
    taskList([
      { owner: me, votes: open, wallet: { account, stake, wards: [], claims: [], ...wallet } },
    ]),
  );
}

test('Home follows a requested recovery instead of asking for tokens', async () => {
  const during = async (stage) =>
    home(own, {
      recovery: { account: lost, key, progress: await recoveryProgress(STAGES[stage], key) },
    });
  assert.match(home(own), /Get tokens.*Ask your guardians/);
  assert.match(await during('asking'), /Recovery under way.*1 of 2/);
  assert.match(await during('agreed'), /takes control on/);
  assert.match(await during('done'), /Account recovered.*Open/);
  assert.doesNotMatch(await during('asking'), /Get tokens/);
});

async function provenAccount(change) {
  const { proven } = await module('model/light/seal');
  const account = { address: me.address, authority: foreign, balances: [], ...change };
  responses.proven = { ...account, proof: await blockProof() };
  return proven('proven', {}, () => account, { awaitsVerdict: true });
}

test('a replaced key needs a proof, and hides every task but the alerts', async () => {
  const open = [{ id: 1, mine: { power: '1' } }];
  assert.match(home(foreign, {}, open), /vote to cast/);
  assert.doesNotMatch(home(foreign, {}, open), /Key replaced/);
  const account = await provenAccount({ recovery: { votes } });
  const text = home(foreign, { account, wards: [{ address: ann, change: {} }] }, open);
  assert.match(text, /Account recovery.*Pending key change.*Key replaced/);
  assert.doesNotMatch(text, /vote to cast|Get tokens/);
});

test('an account with cold keys is warned, and can still request signatures', async () => {
  const { signingControls } = await module('screens/review');
  session.chain.protocolVersion = 4;
  session.chain.parameters.push({ name: 'consensus.blockInterval', value: 500 });
  session.chain.parameters.push({
    name: 'fees.priceFloor',
    value: { numerator: 1, denominator: 1 },
  });
  responses.status = { height: 1, timeMs: 0 };
  responses[`accounts/${me.address}/lanes`] = { items: [] };
  responses['txs/simulate'] = { code: 'ok', gasUsed: 1, events: [] };
  const account = { address: me.address, sequence: 0, pendingSequence: 0, lanes: [] };
  const proof = await accountProof(me.address);
  responses[`accounts/${me.address}`] = { ...account, authority: foreign, proof };
  const planned = await plan(me.address, [{ type: 'claimStake' }]);
  const controls = signingControls({ state: {}, data: { ...planned, deed: { back: ['', ''] } } });
  assert.match(mainText(controls), /key was replaced.*Request signatures/);
  assert.match(markup(controls), /<button class="button plain"/);
});

test('a co-signer’s key and a third party’s key do not count as replaced', async () => {
  const keys = [own, foreign].map((each) => ({ ...each, kind: 'ed25519', weight: 1 }));
  assert.equal(isKeyReplaced(await provenAccount({ authority: { keys, threshold: 2 } })), false);
  assert.equal(isKeyReplaced(await provenAccount({ address: lost })), false);
});

test('a request can be removed when it is done or the guardians are gone', async () => {
  assert.match(mainText(await screen('done', 'owner')), /Add to wallet.*Remove my request/);
  const account = accountAt({ guardians: null });
  const progress = await recoveryProgress(account, key);
  const text = mainText(view({ data: { account, key, role: 'owner', progress, code: 'CODE' } }));
  assert.match(text, /has no guardians.*Remove my request/);
  assert.doesNotMatch(text, /CODE/);
  assert.match(home(own, { recovery: { account: lost, key, progress } }), /has no guardians/);
});

test('a recovery that is agreed for another key is a warning', async () => {
  assert.match(mainText(await screen('asking', 'owner')), /approved a different key/);
  assert.doesNotMatch(mainText(await screen('stopped', 'owner')), /different key/);
});

test('a guardian who was tricked can change the vote', async () => {
  const { alerts } = await module('components/rights');
  const recovery = { votes: [{ guardian: me.address, untilMs: 0 }] };
  assert.match(markup(alerts(accountAt({ recovery, isWard: true }))), /#\/keys\/recover/);
});

test('a wallet that was created for a recovery continues only to its form', async () => {
  const wallet = await module('screens/wallet');
  const state = { step: 'ready', wrong: {}, found: { addresses: [], more: [] } };
  const ready = (query) =>
    markup(wallet.view({ data: { canKeep: true }, state, query: new URLSearchParams(query) }));
  assert.match(ready({ recover: '' }), /#\/recovery\?account=".*Ask your guardians/s);
  assert.ok(ready({ recover: lost }).includes(`#/recovery?account=${lost}"`));
  assert.match(ready({ recover: 'a&key=b' }), /#\/recovery\?account=a%26key%3Db"/);
  assert.doesNotMatch(ready({}), /Ask your guardians/);
});

test('Home dates an agreed recovery, and tells only the owner to stop it', () => {
  const text = (account) => home(own, { wards: [account] });
  assert.match(text(STAGES.agreed), /may change on .*1970.*did not request this, stop it\./);
  assert.match(text({ ...STAGES.agreed, isWard: true }), /1970.*Call its owner to confirm\./);
  assert.match(text(accountAt({ recovery: { votes } })), /may change\./);
  assert.doesNotMatch(text(STAGES.stopped), /may change/);
});

test('a link with the current key reads as a success only to its requester', async () => {
  assert.match(mainText(await screen('done', 'owner')), /Account recovered/);
  for (const role of ['guardian', 'other']) {
    const text = mainText(await screen('done', role, ann));
    assert.match(text, /Nothing to approve/);
    assert.doesNotMatch(text, /new key|recovered/);
  }
});

test('a new request replaces another wallet’s request for the account', async () => {
  const earlier = me.address;
  await requestRecovery(earlier, lost);
  await session.actAs(await keepKey('newer', new Uint8Array(32).fill(5)));
  keyHistory();
  await askGuardians(STAGES.done);
  assert.equal(requestedRecovery(session.me.address), lost);
  assert.equal(await requester('done'), undefined);
});

test('a guardian who is asked to restore a former key is warned', async (context) => {
  const { ProvenState } = await module('client/light/blocks');
  const [{ forms }, { rights }] = [await module('screens/keys'), await module('screens/deeds')];
  context.mock.method(ProvenState.prototype, 'bytes', async (recordKey) =>
    recordKey.startsWith('020001') ? Buffer.from('03616c7406', 'hex') : null,
  );
  const balances = [{ asset: 0, amount: '0', symbol: 'alt', decimals: 6 }];
  async function warning(address, history) {
    const account = { address, sequence: '0', authority: { type: 'unknown' }, balances };
    responses[`accounts/${address}`] = { ...account, sessions: [], proof: await blockProof() };
    responses[`accounts/${address}/history`] = history && { items: history };
    const deed = await forms.recover.deed({ account: address, keys: [{ key }] });
    globalThis.sessionStorage = { getItem: () => JSON.stringify(deed) };
    return mainText((await rights()).warning);
  }
  responses['txs/change'] = { actions: [{ signers: alone(own) }] };
  const change = { tx: 'change', events: [{ type: 'authorityChanged', account: lost }] };
  assert.match(await warning(lost, [change]), /has used this key before.*Do not approve/);
  assert.match(await warning(me.address, []), /Do not approve/, 'no node can hide the first key');
  assert.match(await warning(lost, null), /cannot tell/);
  assert.match(await warning(lost, Array(100).fill({ events: [] })), /cannot tell/, 'cut short');
  assert.match(await warning(lost, [{ ...change, tx: 'pruned' }]), /cannot tell/);
  assert.equal(await warning(lost, []), '');
});

test('a tab that was opened before a recovery request refuses another key’s link', async () => {
  const { transact } = await module('model/storage');
  const { load } = await module('screens/recovery');
  const [active, account] = [session.me.id, addressText(new Uint8Array(32).fill(9), 'alth')];
  // Another tab's writes.
  const id = await keepKey('elsewhere', new Uint8Array(32).fill(8));
  const wallet = addressText(Buffer.from(id, 'hex'), 'alth');
  for (const record of [
    { id: 'recoveries', value: { [wallet]: account } },
    { id: 'account', value: id },
  ])
    await transact('records', 'readwrite', (records) => records.put(record));
  assert.equal(hasOtherRequest(account, key), false);
  // The node knows no such account, but the guard has loaded by then.
  await assert.rejects(load({ query: new URLSearchParams({ account, key }) }));
  assert.equal(hasOtherRequest(account, key), true);
  assert.equal(session.me.id, active);
});
