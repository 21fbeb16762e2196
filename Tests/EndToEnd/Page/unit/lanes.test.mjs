import assert from 'node:assert/strict';
import test, { beforeEach } from 'node:test';
import { clearSiteData, module, responses } from '../support/app.mjs';
import { disk } from '../support/indexeddb.mjs';

const { client } = await module('model/node');
const { slotForFile } = await module('client/transactions/lanes');
const { reserveLane, unusedLane } = client.transactions;
const { chain } = await module('model/session');

const account = { address: 'club', sequence: '3', sessions: [{ lane: 9 }] };
const noLane = { code: 'client.no_lane' };
let head;
let live;

beforeEach(async () => {
  await clearSiteData();
  head = { height: 10, timeMs: 0 };
  live = [];
  responses['accounts/club/lanes'] = { items: live };
});

async function save(wanted) {
  const slot = await slotForFile(client, account, head, { validUntil: 9_000, ...wanted });
  await reserveLane({ ...slot, sender: 'club', expiresAtMs: 500 }, head);
  return slot;
}

async function saveMany(count) {
  const slots = [];
  while (slots.length < count) slots.push(await save());
  return slots;
}

const use = (lane, validUntil) =>
  live.push({ lane, validUntil, sequence: '1', pendingSequence: '1' });

test('64 files get distinct lanes beside a session key, and the 65th is refused', async () => {
  use(9, 8_000);
  assert.equal(new Set((await saveMany(64)).map(({ lane }) => lane)).size, 64);
  await assert.rejects(save(), noLane);
});

test('each live lane is reused by one file, longest first, unless it is about to reset', async () => {
  use(1, 5_000);
  use(2, 20_000);
  use(3, 20);
  await saveMany(61);
  assert.deepEqual(await saveMany(2), [
    { lane: 2, sequence: '1', validUntil: 9_000 },
    { lane: 1, sequence: '1', validUntil: 5_000 },
  ]);
  await assert.rejects(save(), noLane);
});

test('a submitted file frees its lane for the next sequence', async () => {
  const [{ lane }] = await saveMany(64);
  use(lane, 9_000);
  assert.deepEqual(await save(), { lane, sequence: '1', validUntil: 9_000 });
});

for (const later of [{ height: 9_000 }, { timeMs: 501 }]) {
  test(`reservations expire by ${Object.keys(later)}`, async () => {
    await saveMany(64);
    Object.assign(head, later);
    await save();
    assert.equal(disk.stores.get('records').get('files.00.club').value.length, 1);
  });
}

test('reservations belong to one account on one chain', async () => {
  await saveMany(64);
  responses['accounts/other/lanes'] = { items: [] };
  await slotForFile(client, { ...account, address: 'other' }, head, { validUntil: 9_000 });
  chain.genesisHash = '01';
  await save();
});

test('a random lane avoids live, reserved and session lanes', async (context) => {
  use(1, 5_000);
  await reserveLane({ sender: 'club', lane: 2, sequence: 0, validUntil: 99 }, head);
  const draws = [1, 2, 9, 4];
  context.mock.method(Math, 'random', () => (draws.shift() - 0.5) / 65_535);
  assert.equal(await unusedLane(account), 4);
});

test('a reservation that was not stored fails and takes no lane', async () => {
  disk.writesLeft = 0;
  await assert.rejects(save({ sessionLane: 9 }), { code: 'page.storage' });
  disk.writesLeft = 1;
  await save({ sessionLane: 9 });
});

test('a session key has one outstanding file', async () => {
  assert.equal((await save({ sessionLane: 9 })).lane, 9);
  await assert.rejects(save({ sessionLane: 9 }), noLane);
});

test('one key change fits into lane 0 when all other lanes are reserved', async () => {
  await saveMany(64);
  assert.deepEqual(await save({ isUrgent: true }), { lane: 0, sequence: '3', validUntil: 9_000 });
  await assert.rejects(save({ isUrgent: true }), noLane);
});
