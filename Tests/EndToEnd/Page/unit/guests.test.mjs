// However a member list changes, nobody is funded twice.

import assert from 'node:assert/strict';
import test, { beforeEach } from 'node:test';
import { clearSiteData, module, responses, storage } from '../support/app.mjs';
import { address, sender } from '../support/payer.mjs';
import { finalize } from '../support/prover.mjs';

const { openInvitations } = await module('model/bulk/guests');
const { rowsOf, savedRun } = await module('model/bulk/journal');
const { planBatch, sendBatch } = await module('model/bulk/sender');
const { invitationKey } = await module('model/accounts/invitations');
const { digits } = await module('client/light/result');
const { bytesOf } = await module('client/wire');
const { plan } = await module('model/transactions/transaction');

const guest = (name, person = `${name.toLowerCase()}@a.test`) => ({
  cells: [name],
  amount: '5',
  person,
  label: name,
});
const members = Array.from({ length: 70 }, (_, at) => guest(`Member${at}`));
const open = (guests, from = sender, trusted) =>
  openInvitations(
    { sender: from, notes: [], titles: ['name'], guests, expires: 1000, trusted },
    (secret) => secret,
  );
const rowsIn = (id) => rowsOf(savedRun(id).batches);
const labels = (rows) => rows.map(({ label }) => label);
let history;

async function fund(guests) {
  const id = await open(guests);
  await sendBatch(id, 0, await planBatch(savedRun(id), savedRun(id).batches[0]));
  return id;
}

beforeEach(() => {
  history = [];
  responses.txs = async (_, bytes) => ({ status: 'ok', hash: await finalize(bytes) });
  responses[`accounts/${sender}/history`] = { items: history };
  return clearSiteData();
});

test('an interrupted list resumes in any order, with its links', async () => {
  const id = await fund(members);
  assert.equal(await open(members.toReversed()), id);
  for (const { action, cells } of rowsIn(id)) {
    assert.equal((await invitationKey(cells.at(-1))).publicKey, action.key);
  }
});

test('a longer list funds only the rest, and keeps the links that were saved for them', async () => {
  const first = await fund(members);
  const rest = rowsIn(first).slice(64);
  const id = await fund([guest('Late'), ...members]);
  assert.deepEqual(labels(rowsIn(id)), ['Late', ...labels(rest)]);
  assert.deepEqual(rowsIn(id).slice(1), rest);
  assert.deepEqual(labels(savedRun(id).skipped), labels(members.slice(0, 64)));
  assert.equal(rowsIn(first).length, 64);
  await assert.rejects(open(members), { code: 'page.already_invited', runs: [first, id] });
});

test('people whose names release 0.6 garbled are not invited again', async () => {
  const named = (...names) => names.map((name) => guest(name, name.toLowerCase()));
  await fund(named('£ucja', 'Îëåíà', '‰ÔŽq', 'Zo‘', 'JÃ¶rg'));
  const id = await open(named('Łucja', 'Олена', '花子', 'Zoë', 'Jörg', 'Марія'));
  assert.deepEqual(labels(rowsIn(id)), ['Марія']);
});

const cancel = { type: 'cancelInvitation', invitation: 1 };
const returned = (key) => [{ type: 'invitationReturned', funder: sender, key }];

/** A transaction whose proven receipt has the refund of an invitation. */
async function refund(key, action = cancel) {
  const events = [`3304${'01'.padEnd(16, '0')}${digits(sender)}${key}${'00'.repeat(8)}`];
  return finalize(bytesOf((await plan(sender, [action])).transaction), { events });
}

test('an unproven refund is invited again only by choice', async () => {
  const people = [guest('Ann'), guest('Ben')];
  const [ann, ben] = rowsIn(await fund(people)).map(({ action }) => action.key);
  const call = { type: 'transfer', to: sender, asset: 0, amount: 1 };
  for (const hash of [null, 'aa', await refund(ben), await refund(ann, call)]) {
    history[0] = { tx: hash, events: returned(ann) };
    await assert.rejects(open(people), {
      code: 'page.unproven_refund',
      rows: ['Ann'],
      keys: [ann],
    });
  }
  assert.deepEqual(labels(rowsIn(await open([...people, guest('Cy')], sender, []))), ['Cy']);
  // The choice covers only the people whom the user saw.
  history.push({ events: returned(ben) });
  assert.deepEqual(labels(rowsIn(await open(people, sender, [ann]))), ['Ann']);
});

test('a budget pays for each batch in the same transaction', async () => {
  const { batchActions } = await module('model/bulk/sender');
  const guests = Array(65).fill({ cells: [], amount: '2' });
  const list = { sender, titles: [], notes: [], guests, expires: 1, budget: 3 };
  const run = savedRun(await openInvitations(list, String));
  const [first, second] = run.batches.map((batch) => batchActions(run, batch));
  assert.deepEqual([first.length, second.length], [64, 3]);
  assert.deepEqual(first[0], {
    type: 'payFromStream',
    stream: 3,
    to: sender,
    asset: 0,
    amount: '126',
  });
  assert.equal(second[0].amount, '4');
});

test('only a refunded invitation is made again, with a new link', async () => {
  const people = [guest('Ann'), guest('Ben')];
  const [ann, ben] = rowsIn(await fund(people)).map(({ action }) => action.key);
  history.push(
    { events: [{ type: 'invitationAccepted', funder: sender, key: ann }] },
    { tx: await refund(ben), events: returned(ben) },
  );
  const again = rowsIn(await fund(people));
  assert.deepEqual(labels(again), ['Ben']);
  assert.notEqual(again[0].action.key, ben);
  await assert.rejects(open(people), { code: 'page.already_invited' });
});

test('a new e-mail column matches by name, and namesakes differ by e-mail address', async () => {
  await fund([guest('Ann', 'Ann'), guest('Ben')]);
  const id = await open([guest('ANN'), guest('Ben', 'other@a.test'), guest('Benny', 'ben@a.test')]);
  assert.deepEqual(
    rowsIn(id).map(({ person }) => person),
    ['other@a.test'],
  );
});

test('other accounts and rows that name nobody are not matched', async () => {
  const [blank, numbered] = [[], ['No. 17']].map((cells) => ({ cells, amount: '5', person: '' }));
  await fund([guest('Ann'), blank, numbered]);
  assert.equal(rowsIn(await open([guest('Ann')], address(9))).length, 1);
  assert.deepEqual(labels(rowsIn(await open([blank, blank, numbered]))), ['Link 1', 'Link 2']);
});

test('invitations of release 0.3 are matched by their labels', async () => {
  const rows = ['Ann Lee', 'Ben@a.test', '9:41'].map((label) => ({
    label,
    action: { type: 'createInvitation', key: label },
  }));
  storage.set(
    'runs.00',
    JSON.stringify([{ id: 'old', sender, memo: '', batches: [{ rows, paidBy: 'aa' }] }]),
  );
  const id = await open([
    guest('Dan'),
    { ...guest('Cy'), cells: ['Cy', '9:41'] },
    guest('Ben'),
    { ...guest('Ann Lee', 'annlee'), cells: ['Ann', 'Lee'] },
  ]);
  assert.deepEqual(labels(rowsIn(id)), ['Dan']);
});

test('a corrected e-mail address is not a new person', async () => {
  await fund([guest('Ann', 'ann@exmaple.test')]);
  await assert.rejects(open([guest('Ann', 'ann@a.test')]), { code: 'page.already_invited' });
});
