// No client follows a chain restart automatically, or repeats a payment without a proof.

import assert from 'node:assert/strict';
import test, { beforeEach } from 'node:test';
import {
  clearSiteData,
  mainText,
  module,
  newLightClient,
  responses,
  storage,
} from '../support/app.mjs';
import { disk } from '../support/indexeddb.mjs';
import { account, address, sender, useSequence } from '../support/payer.mjs';
import { accountProof, blockProof, finalize, trustChain } from '../support/prover.mjs';
import { signed as sign } from '../support/signing.mjs';

const { Writer, digest, fromHex, toHex } = await module('client/bytes');
const { parseInvitation } = await module('model/accounts/invitations');
const { openInvitations } = await module('model/bulk/guests');
const { isUnfinished, newRun, rowsOf, savedRun, savedRuns } = await module('model/bulk/journal');
const { abandonAttempt, openRun, planBatch, runStatus, sendBatch } =
  await module('model/bulk/sender');
const { settleAllRuns } = await module('model/bulk/status');
const { ProvenState, hashOf } = await module('client/light/blocks');
const { describeRestart, factsOf } = await module('client/light/genesis');
const fromGenesis = async (bytes) => (await factsOf(bytes)).start;
const { sequenceAtRestart } = (await module('model/node')).client.transactions;
const { digits } = await module('client/light/result');
const { chain } = await module('model/session');
const { loadRecords, updateRecord } = await module('model/storage');
const { earlierAttempt, recordAttempt, resendAttempt } = await module(
  'model/transactions/attempts',
);
const { plan } = await module('model/transactions/transaction');
const { attemptNotice, resumeButton } = await module('components/outcome');
const { eventText } = await module('components/say');
const screen = await module('screens/restart');

const [A, B, C] = ['aa', 'bb', 'cc'].map((byte) => byte.repeat(32));
const HEIGHT = 500;
const jsonFetch = globalThis.fetch;

beforeEach(async () => {
  globalThis.fetch = jsonFetch;
  Object.assign(chain, { kind: 'main', genesisHash: A, lineage: [], firstEpoch: 0 });
  await useSequence(0);
  for (const path of Object.keys(responses)) if (/^restarts/.test(path)) delete responses[path];
  trustChain();
  await clearSiteData();
});

// MARK: Following a restart

/** A genesis that continues B. In format 2, B continues A. */
function genesis(format = 2) {
  const writer = new Writer().text('test').u64(9_000).text('alth').text('alt').u8(6);
  const seat = (moniker, byte, power) =>
    writer.text(moniker).text('').raw(new Uint8Array(32).fill(byte)).u64(power);
  const operator = new Uint8Array(32).fill(3);
  writer.u8(3).raw([0, 0, 0, 0, 0]).text('4');
  writer.raw(fromHex(B)).u64(HEIGHT).raw(fromHex(C), fromHex(C)).u64(7).count(1);
  seat('v1', 1, 75).count(1).raw(operator);
  if (format === 1) return writer.bytes;
  writer.u8(format).count(1);
  seat('v3', 3, 25).count(4).count(0).raw(operator);
  writer.count(1).blob(new Writer().text('test').raw(operator).u64(0).bytes);
  writer.count(2).u8(0).u64(604_800_000).count(3).u64(5);
  writer.count(1).raw(fromHex(A)).u64(100).raw(fromHex(C));
  return (format === 3 ? writer.u64(100) : writer).bytes;
}

/** A new tab on a devnet's node, which is the only kind whose chain a browser may replace. */
async function visit(trusted, bytes = genesis()) {
  const { genesisHash, lineage, firstEpoch } = await factsOf(bytes);
  Object.assign(chain, { kind: 'dev', genesisHash, lineage, firstEpoch });
  storage.set('chain', JSON.stringify(trusted));
  globalThis.fetch = async () => new Response(bytes);
  globalThis.sessionStorage = { getItem: () => null };
  return newLightClient();
}
const pinned = () => JSON.parse(storage.get('chain')).genesisHash;

test('all formats start the light client after the last kept block', async () => {
  for (const format of [1, 2, 3]) {
    const { height, next, genesisHash } = await fromGenesis(genesis(format));
    assert.deepEqual([height, next.epoch, next.base], [HEIGHT + 1, 7, genesisHash]);
    const { lineage } = await factsOf(genesis(format));
    assert.deepEqual(
      lineage.map((each) => each.genesisHash),
      format === 1 ? [B] : [A, B],
    );
  }
  await assert.rejects(fromGenesis(genesis(4)), /unsupported format/);
  await assert.rejects(fromGenesis(Uint8Array.of(...genesis(), 0)), /trailing/);
});

test('the screen describes a restart without its hash', async () => {
  await visit({ genesisHash: A, height: 130 });
  const text = mainText(screen.view({ data: await screen.load({}), state: {} }));
  for (const part of [
    /2 restarts.*Block 500.*At least 30/,
    /“v3”, with 25% .*retained 75%/,
    new RegExp(`${address(3)} is retired.*${address(3)} gets a new consensus key`),
    /pauses native token transfers for 7 days.*Proposal 5 is cancelled/,
  ])
    assert.match(text, part);
  assert.ok(!text.includes(chain.genesisHash.slice(0, 8)));
  const data = describeRestart(genesis(1), { genesisHash: B });
  assert.match(mainText(screen.view({ data, state: {} })), /jailed\s*alth1.*retained Unknown/);
});

test('a restart is followed only with its hash, even on a devnet', async () => {
  const seal = await visit({ genesisHash: B, kind: 'dev' });
  await assert.rejects(seal.blockOf(await blockProof()), /was restarted/);
  for (const typed of ['', B, chain.genesisHash.slice(1)]) {
    const isSilent = ({ message }) => /not the hash/.test(message) && !/[\da-f]{8}/.test(message);
    await assert.rejects(seal.confirmRestart(typed), isSilent);
  }
  assert.deepEqual([pinned(), seal.isRestartConfirmed()], [B, false]);
  await seal.confirmRestart(` ${chain.genesisHash.toUpperCase()}\n`);
  assert.deepEqual([pinned(), seal.trustedAncestor()], [chain.genesisHash, null]);
});

test('a genesis whose lineage lacks the trusted chain stays refused', async () => {
  const seal = await visit({ genesisHash: C, kind: 'main' });
  assert.equal(describeRestart(genesis(), { genesisHash: C }), null);
  await assert.rejects(seal.blockOf(await blockProof()), /chain differs/);
  await assert.rejects(seal.confirmRestart(chain.genesisHash), /chain differs/);
  assert.equal(pinned(), C);
});

test('a node cannot describe one restart and have another confirmed', async () => {
  const seal = await visit({ genesisHash: B });
  globalThis.fetch = async () => new Response(genesis(1));
  await assert.rejects(screen.load({}), { code: 'page.load_failed' });
  await assert.rejects(seal.confirmRestart(chain.genesisHash), /does not match/);
});

test('an ancestor’s invitation needs the confirmation, and loses its checkpoint', async () => {
  const seal = await visit(null);
  const parse = (hash) =>
    parseInvitation(
      new URLSearchParams({ chain: hash, from: sender, checkpoint: `3:${C}`, secret: C }),
    );
  assert.throws(() => parse(A), { code: 'page.restarted' });
  await seal.confirmRestart(chain.genesisHash);
  assert.equal(parse(A).checkpoint, '');
  assert.throws(() => parse(C), { code: 'page.wrong_chain' });
});

test('a pause that a restart has set names no proposal', () => {
  const text = (proposal) =>
    mainText(eventText({ type: 'pauseEnded', module: 'staking', proposal }));
  assert.match(text(0), /the chain restart/);
  assert.match(text(4), /proposal 4/);
});

// MARK: Payments

/** With the authority of a zero key. */
const accountRecord = (sequence) => new Writer().u64(sequence).raw(new Uint8Array(33)).bytes;

/** A state whose only record is the sender's account, or else its lane table. */
async function stateWith({ sequence, lane }) {
  const keys = ['010000', '010001'].map((kind) => kind + digits(sender));
  const writer = new Writer();
  if (lane) writer.u64(0).count(1).u16(9).u64(lane.next).u64(lane.validUntil);
  else writer.raw(accountRecord(sequence));
  const [key, value] = [keys[lane ? 1 : 0], writer.bytes];
  const leaf = [await digest('alt.key.v1', fromHex(key)), await digest('alt.value.v1', value)];
  const proof = `0001${leaf.map(toHex).join('')}`;
  const records = keys.map((each) => ({ key: each, value: each === key ? toHex(value) : null }));
  const stateRoot = await hashOf('alt.leaf.v1', ...leaf);
  return { stateRoot, records: records.map((each) => ({ ...each, proof })) };
}

/** Continues the current chain as `genesisHash`. The node serves the records of `served`. */
async function restart(genesisHash, kept, served = kept) {
  const { stateRoot } = await stateWith(kept);
  responses[`restarts/${chain.genesisHash}/accounts/${sender}`] =
    served && (await stateWith(served));
  const ancestor = { genesisHash: chain.genesisHash, height: HEIGHT, stateRoot };
  Object.assign(chain, { genesisHash, lineage: [...chain.lineage, ancestor] });
  await useSequence(kept.sequence);
}

const rows = Array.from({ length: 129 }, (_, at) => ({
  label: `Line ${at + 2}`,
  action: { type: 'transfer', to: address(at), asset: 0, amount: '5' },
}));
const open = (list = rows) => openRun({ sender, memo: 'March', notes: [], rows: list });
const stagesOf = async (id) => (await runStatus(id)).statuses.map(({ stage }) => stage);

/** @returns {Promise<number>} how many transactions reached the node */
async function pay(id, indices, isConfirmed = true) {
  let count = 0;
  responses.txs = async (_, bytes) => {
    count += 1;
    await useSequence();
    return isConfirmed ? { status: 'ok', hash: await finalize(bytes) } : null;
  };
  for (const index of indices) {
    const reviewed = await planBatch(savedRun(id), savedRun(id).batches[index]);
    await sendBatch(id, index, reviewed).catch((error) => isConfirmed && Promise.reject(error));
  }
  return count;
}

test('a payroll repeats only what a restart has undone, and keeps the old journal', async () => {
  const id = await open();
  await pay(id, [0, 1, 2]);
  const before = structuredClone(disk.stores.get('records').get(`runs.${A}`));
  await restart(B, { sequence: 1 });
  await settleAllRuns();
  assert.ok(isUnfinished(savedRun(id)));
  assert.equal(await open(), id);
  assert.deepEqual(await stagesOf(id), ['paid', 'unsigned', 'unsigned']);
  await assert.rejects(open(rows.slice(0, 3)), { code: 'page.already_paid' });
  assert.equal(await pay(id, [0, 1, 2]), 2);
  assert.deepEqual(disk.stores.get('records').get(`runs.${A}`), before);

  // A repaid batch is judged by its new attempt, even without the first restart's state.
  delete responses[`restarts/${A}/accounts/${sender}`];
  await restart(C, { sequence: 2 });
  assert.deepEqual(await stagesOf(id), ['paid', 'paid', 'unsigned']);
});

test('a journal is consulted across two restarts', async () => {
  const id = await open();
  await pay(id, [0, 1]);
  await restart(B, { sequence: 1 });
  await restart(C, { sequence: 8 });
  assert.deepEqual(await stagesOf(id), ['paid', 'unsigned', 'unsigned']);
});

test('an unconfirmed batch whose sequence is used is unknown, and the rest finishes', async () => {
  const id = await open();
  await pay(id, [0], false);
  await restart(B, { sequence: 1 });
  assert.equal(await pay(id, [0, 1, 2]), 2);
  const data = { ...(await runStatus(id)), unfinished: [], plans: [] };
  const text = mainText((await module('screens/bulk')).view({ data, state: {} }));
  assert.match(text, /Transaction 1 may have been paid before the chain restart.*the statement/);
  assert.doesNotMatch(text, /as unpaid/);
});

test('a batch is undone only if none of its attempts was executed', async () => {
  const id = await open();
  await pay(id, [0], false);
  responses['txs/status'] = { status: 'failed' };
  await abandonAttempt(id, savedRun(id).batches[0].file);
  await pay(id, [0]);
  await restart(B, { sequence: 1 });
  assert.equal((await stagesOf(id))[0], 'blocked');
});

test('forged or missing records undo nothing', async (t) => {
  const id = await open();
  await pay(id, [0]);
  const { proof } = account;
  account.proof = await accountProof(sender, { sequence: 1 });
  t.after(() => Object.assign(account, { proof }));
  await restart(B, { sequence: 1 }, { sequence: 0 });
  const path = `restarts/${A}/accounts/${sender}`;
  const absent = responses[path].records.map(({ key }) => ({ key, value: null, proof: '0000' }));
  for (const response of [responses[path], { records: absent }, { records: [] }, {}, null]) {
    responses[path] = response;
    assert.equal(await pay(id, [0]), 0);
    assert.equal((await stagesOf(id))[0], 'blocked');
  }
});

test('without the records, a verified current sequence can prove a batch undone', async (t) => {
  const id = await open();
  await pay(id, [0, 1]);
  await restart(B, { sequence: 1 }, null);
  t.mock.method(ProvenState.prototype, 'bytes', async () => accountRecord(1));
  assert.deepEqual(await stagesOf(id), ['blocked', 'unsigned', 'unsigned']);
});

test('a batch that release 0.4 paid is unknown, and its unconfirmed one can be undone', async () => {
  const id = await open();
  await pay(id, [0]);
  await pay(id, [1], false);
  await updateRecord(`runs.${A}`, ([run]) => [
    { ...run, batches: run.batches.map(({ slots: _, isProven: __, ...batch }) => batch) },
  ]);
  await restart(B, { sequence: 1 });
  await updateRecord(`runs.${B}`, () => []);
  assert.deepEqual(await stagesOf(id), ['blocked', 'unsigned', 'unsigned']);
});

test('a list that a corrected one has taken over does not return from the old journal', async () => {
  await pay(await open(rows.slice(0, 2)), [0]);
  await restart(B, { sequence: 0 });
  const corrected = await open(rows.slice(0, 3));
  await pay(corrected, [0]);
  await loadRecords();
  assert.deepEqual(
    savedRuns().map(({ id }) => id),
    [corrected],
  );
});

for (const paidBy of [undefined, 'aa']) {
  test(`a list that release 0.4 ${paidBy ? 'began' : 'saved'} again hides no payment`, async () => {
    const id = await open();
    await pay(id, [0, 1]);
    await restart(B, { sequence: 2 });
    const again = await newRun({ sender, memo: 'March', notes: [], rows });
    again.batches[2].paidBy = paidBy;
    await updateRecord(`runs.${B}`, () => [again]);
    assert.equal(await open(), id);
    assert.equal(await pay(id, [0, 1]), 0);
    await assert.rejects(pay(savedRuns()[1].id, [0]), { code: 'page.already_paid' });
    if (paidBy) await assert.rejects(pay(id, [2]), { code: 'page.already_paid' });
    else assert.equal(await pay(id, [2]), 1);
  });
}

test('an undone batch that release 0.4 paid again is unknown after the next restart', async () => {
  const id = await open(rows.slice(0, 1));
  await pay(id, [0]);
  await restart(B, { sequence: 0 });
  await settleAllRuns();
  await updateRecord(`runs.${B}`, ([run]) => [
    { ...run, batches: [{ ...run.batches[0], paidBy: 'aa' }] },
  ]);
  await restart(C, { sequence: 0 });
  assert.deepEqual(await stagesOf(id), ['blocked']);
});

test('a payment that release 0.4 signed again does not hide the first', async () => {
  const intent = { sender, actions: [rows[0].action] };
  const signed = await sign(await plan(sender, intent.actions));
  const first = await recordAttempt(intent, signed);
  await restart(B, { sequence: 1 });
  const second = { ...first, file: first.file.replace(A, B), signed: '00' };
  await updateRecord(`payments.${B}`, () => [second]);
  responses['txs/status'] = { status: 'pending' };
  const { state, previous } = await earlierAttempt(intent);
  assert.deepEqual([state, previous[0]?.state], ['pending', 'unsettled']);
});

test('an invitation is not replaced again if the restart has undone its refund', async () => {
  const invite = (names, trusted) => {
    const guests = names.map((name) => ({ cells: [name], amount: '5' }));
    return openInvitations({ sender, notes: [], titles: [], guests, expires: 9, trusted }, String);
  };
  const first = await invite(['Ann']);
  await pay(first, [0]);
  const { key } = rowsOf(savedRun(first).batches)[0].action;
  const history = { items: [{ events: [{ type: 'invitationReturned', funder: sender, key }] }] };
  responses[`accounts/${sender}/history`] = history;
  const second = await invite(['Ann', 'Ben'], [key]);
  await pay(second, [0]);
  const [, ben] = rowsOf(savedRun(second).batches);
  await restart(B, { sequence: 1 });
  history.items = [];
  await assert.rejects(pay(second, [0]), { code: 'page.already_invited' });
  const rest = await invite(['Ann', 'Ben']);
  assert.deepEqual(rowsOf(savedRun(rest).batches), [ben]);
  assert.equal(await pay(rest, [0]), 1);
});

for (const [validUntil, lane, expected] of [
  [HEIGHT, { next: 3, validUntil: HEIGHT }, 'used'],
  [HEIGHT, { next: 2, validUntil: HEIGHT }, 'unused'],
  [HEIGHT, { next: 3, validUntil: HEIGHT - 1 }, 'unused'],
  [HEIGHT + 9, { next: 3, validUntil: HEIGHT + 8 }, 'unused'],
  [HEIGHT, undefined, 'unused'],
  [HEIGHT - 1, undefined, undefined],
]) {
  test(`sequence 2 until ${validUntil} in lane ${JSON.stringify(lane)} is ${expected}`, async () => {
    await restart(B, { sequence: 0, lane });
    const slot = { sender, lane: 9, sequence: 2, validUntil };
    assert.equal(await sequenceAtRestart(A, slot), expected);
  });
}

for (const [isConfirmed, sequence, state, text] of [
  [true, 1, 'kept', /was made before/],
  [true, 0, 'undone', /was undone/],
  [false, 1, 'unsettled', /may have been made/],
  [false, 0, 'undone', /was undone/],
]) {
  test(`a single payment with sequence ${sequence} at the restart is ${state}`, async () => {
    const intent = { sender, actions: [rows[0].action] };
    const signed = await sign(await plan(sender, intent.actions));
    const attempt = await recordAttempt(intent, signed);
    responses.txs = async (_, bytes) => ({ status: 'ok', hash: await finalize(bytes) });
    if (isConfirmed) await resendAttempt(attempt);
    await restart(B, { sequence });
    const earlier = await earlierAttempt(intent);
    assert.equal(earlier.state, state);
    assert.match(mainText(attemptNotice(earlier)), text);
    assert.equal(
      resumeButton(earlier, null, () => {}),
      null,
    );
    await assert.rejects(recordAttempt(intent, signed), { code: 'page.repeated' });
  });
}
