// Nothing counts as stored before it is committed, and nothing that release 0.3 stored is lost.

import assert from 'node:assert/strict';
import test, { beforeEach } from 'node:test';
import { clearSiteData, module, storage } from '../support/app.mjs';
import { disk } from '../support/indexeddb.mjs';

const { keepKey } = await module('model/keys');
const session = await module('model/session');
const { loadRecords, migrateRecords, readRecord, updateRecord } = await module('model/storage');

const unsaved = { code: 'page.storage' };
const seed = (byte) => new Uint8Array(32).fill(byte);
const run = (id, ...batches) => ({
  id,
  batches: batches.map((batch, at) => ({ rows: [{ label: `Line ${at}` }], ...batch })),
});
const RELEASED = {
  account: 'ab'.repeat(32),
  names: { alth1bob: 'bob' },
  'files.00.club': [{ lane: 7, sequence: '0', validUntil: 99 }],
  'runs.00': [run('march', { paidBy: 'aa' }, { file: 'signed' }, {})],
  'runs.01': [run('other chain', { file: 'signed' })],
};

function storeAsReleased(entries = RELEASED) {
  for (const [key, value] of Object.entries(entries)) {
    storage.set(key, key === 'account' ? value : JSON.stringify(value));
  }
}

/** A lane that is reserved twice is still one reservation. */
const distinct = (value) =>
  Array.isArray(value)
    ? [...new Set(value.map((each) => JSON.stringify(each)))].map(JSON.parse)
    : value;

async function assertWhole() {
  await loadRecords();
  for (const [key, value] of Object.entries(RELEASED))
    assert.deepEqual(distinct(readRecord(key)), value);
}

beforeEach(clearSiteData);

test('a key whose transaction aborts is not reported as stored', async () => {
  disk.writesLeft = 0;
  await assert.rejects(keepKey('lost', seed(1)), unsaved);
});

test('another wallet never passes for one that is missing', async () => {
  const first = await keepKey('first', seed(1));
  await session.actAs(first);
  assert.equal(session.me.id, first);
  await assert.rejects(session.actAs('cd'.repeat(32)), unsaved);
});

test('a name that was not stored does not appear', async () => {
  await session.callIt('alth1bob', 'bob');
  await session.callIt('alth1eve', 'eve');
  await session.callIt('alth1eve');
  disk.writesLeft = 0;
  await assert.rejects(session.callIt('alth1dan', 'dan'), unsaved);
  assert.deepEqual(session.book(), { alth1bob: 'bob' });
});

for (let writes = 0; writes <= Object.keys(RELEASED).length; writes += 1) {
  for (const isFlushed of [true, false]) {
    const fate = isFlushed ? 'keeps' : 'loses';
    test(`the migration survives a crash after ${writes} writes that ${fate} localStorage changes`, async () => {
      storeAsReleased();
      storage.set('chain', 'of the light client');
      disk.writesLeft = writes;
      await migrateRecords().catch((problem) => assert.equal(problem.code, unsaved.code));
      if (!isFlushed) storeAsReleased();
      await assertWhole();
      disk.writesLeft = Infinity;
      await migrateRecords();
      assert.deepEqual([...storage.keys()].sort(), ['chain', 'runs.00', 'runs.01']);
      storage.clear();
      await assertWhole();
    });
  }
}

test('an entry that a crash brings back undoes no later change', async () => {
  storeAsReleased();
  await migrateRecords();
  const later = {
    account: 'cd',
    names: { alth1bob: 'robert' },
    'runs.00': [run('march', { paidBy: 'aa' }, { file: 'signed again' }, { paidBy: 'cc' })],
  };
  for (const [key, value] of Object.entries(later)) await updateRecord(key, () => value);
  storeAsReleased();
  await migrateRecords();
  for (const [key, value] of Object.entries(later)) assert.deepEqual(readRecord(key), value);
});

test('what release 0.3 paid after an interrupted migration is merged', async () => {
  storeAsReleased();
  await migrateRecords();
  const runs = [
    run('april', { file: 'x' }),
    run('march', { paidBy: 'aa' }, { paidBy: 'bb' }, { file: 'y' }),
  ];
  storeAsReleased({ 'runs.00': runs });
  await migrateRecords();
  assert.deepEqual(readRecord('runs.00'), runs);
});

test('a tab of release 0.3 cannot mistake a moved journal for an empty one', async () => {
  await updateRecord('runs.00', () => RELEASED['runs.00']);
  assert.throws(() => JSON.parse(localStorage.getItem('runs.00') ?? '[]'), SyntaxError);
});
