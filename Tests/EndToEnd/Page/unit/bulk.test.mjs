// No sequence of interruptions and retries pays a row twice.

import assert from 'node:assert/strict';
import test from 'node:test';
import { clearSiteData, mainText, module, responses, storage } from '../support/app.mjs';
import { disk } from '../support/indexeddb.mjs';
import { account, address, dismissRefusals, sender, useSequence } from '../support/payer.mjs';
import { execute, finalize, trustChain } from '../support/prover.mjs';

const { rowsOf, savedRun, savedRuns } = await module('model/bulk/journal');
const { abandonAttempt, checkFunds, openRun, planBatch, runStatus, sendBatch } =
  await module('model/bulk/sender');
const { migrateRecords } = await module('model/storage');

const rows = Array.from({ length: 70 }, (_, at) => ({
  label: `Line ${at + 2}`,
  action: { type: 'transfer', to: address(at), asset: 0, amount: '5' },
}));
const open = (list = rows, memo = '') => openRun({ sender, memo, notes: [], rows: list });

const committed = () => disk.stores.get('records').get('runs.00').value;
const corrected = rows.map((row) => ({ ...row, action: { ...row.action, amount: '5000' } }));
const stagesOf = async (id) => (await runStatus(id)).statuses.map(({ stage }) => stage);

/** Proves a success of the latest submission, which the node reports from now on. */
async function succeed() {
  responses['txs/status'] = { status: 'succeeded', hash: await finalize(submitted) };
}
let submitted;

async function pay(id, index) {
  responses.txs = execute;
  await sendBatch(id, index, await planBatch(savedRun(id), savedRun(id).batches[index]));
}

/** Moves the journal to where release 0.3 kept it. */
async function asRelease03(runs = savedRuns()) {
  await clearSiteData();
  storage.set('runs.00', JSON.stringify(runs.map(({ createdAtMs: _, ...run }) => run)));
}

/** Signs the first batch and loses the response. `sent` is the journal entry at each submission. */
async function interrupted() {
  await clearSiteData();
  const id = await open();
  const reviewed = await planBatch(savedRun(id), savedRun(id).batches[0]);
  const sent = [];
  responses.txs = (_, bytes) => {
    submitted = bytes;
    return sent.push(committed()[0].batches[0].file) > 1 ? execute(_, bytes) : null;
  };
  await assert.rejects(sendBatch(id, 0, reviewed));
  assert.ok(sent[0], 'recorded before it is sent');
  await useSequence();
  return { id, reviewed, sent };
}

for (const [status, submissions, transactions, stage] of [
  [{ status: 'succeeded', hash: 'aa' }, 1, 1, 'blocked'],
  [{ status: 'unknown' }, 1, 1, 'blocked'],
  [{ status: 'unknown', unused: true }, 2, 1, 'paid'],
  [{ status: 'pending' }, 2, 1, 'paid'],
  [{ status: 'failed' }, 1, 1, 'blocked'],
  [{ status: 'expired' }, 1, 1, 'blocked'],
  [{ status: 'replaced' }, 1, 1, 'blocked'],
]) {
  test(`retrying a batch that is ${JSON.stringify(status)}`, async () => {
    const { id, reviewed, sent } = await interrupted();
    responses['txs/status'] = status;
    await sendBatch(id, 0, reviewed);
    await sendBatch(id, 0, reviewed);
    assert.deepEqual([sent.length, new Set(sent).size], [submissions, transactions]);
    assert.deepEqual(
      (await runStatus(id)).statuses.map((each) => each.stage),
      [stage, 'unsigned'],
    );
  });
}

test('an unproven failure is signed again only by choice, and once per choice', async () => {
  const { id, reviewed, sent } = await interrupted();
  responses['txs/status'] = { status: 'failed', hash: 'aa' };
  const { view } = await module('screens/bulk');
  const data = { ...(await runStatus(id)), unfinished: [], plans: [] };
  assert.match(mainText(view({ data, state: {} })), /1 may have been paid.*rows as unpaid/);
  await abandonAttempt(id, sent[0]);
  responses.txs = { status: 'failed' };
  await assert.rejects(sendBatch(id, 0, reviewed));
  assert.notEqual(savedRun(id).batches[0].file, sent[0]);
  await assert.rejects(abandonAttempt(id, sent[0]), { code: 'page.changed' });
  assert.deepEqual(await stagesOf(id), ['blocked', 'unsigned']);
});

test('a success counts only with its own receipt, from a trusted block', async () => {
  await clearSiteData();
  const march = await open(rows, 'March');
  await pay(march, 0);
  await useSequence();
  const [{ paidBy: other }] = savedRun(march).batches;
  const { id } = await interrupted();
  responses['txs/status'] = { status: 'succeeded', hash: other };
  assert.deepEqual(await stagesOf(id), ['blocked', 'unsigned']);
  const { view } = await module('screens/bulk');
  const data = { ...(await runStatus(id)), unfinished: [], plans: [] };
  const text = mainText(view({ data, state: {} }));
  assert.match(text, /1 may have been paid.*Outcome unknown/);
  assert.doesNotMatch(text, /Paid|as unpaid/);
  await succeed();
  trustChain('main');
  assert.deepEqual(await stagesOf(id), ['blocked', 'unsigned']);
  trustChain();
  assert.deepEqual(await stagesOf(id), ['paid', 'unsigned']);
  // The journal remembers the proof, so a pruned node changes nothing.
  delete responses[`txs/${responses['txs/status'].hash}/proof`];
  responses['txs/status'] = { status: 'unknown' };
  assert.deepEqual(await stagesOf(id), ['paid', 'unsigned']);
});

test('a batch that the node only claims to have executed can be resent', async () => {
  await clearSiteData();
  const id = await open();
  responses.txs = { status: 'ok' };
  const reviewed = await planBatch(savedRun(id), savedRun(id).batches[0]);
  await assert.rejects(sendBatch(id, 0, reviewed), { code: 'client.unproven' });
  responses['txs/status'] = { status: 'succeeded', hash: 'aa' };
  assert.deepEqual(await stagesOf(id), ['blocked', 'unsigned']);
  assert.equal(committed()[0].batches[0].paidBy, undefined);
  responses['txs/status'] = { status: 'unknown', unused: true };
  assert.deepEqual(await stagesOf(id), ['signed', 'unsigned']);
});

test('a proven failure is signed again, whatever the node calls it', async () => {
  const { id } = await interrupted();
  const hash = await finalize(submitted, { isOK: false });
  responses['txs/status'] = { status: 'succeeded', hash };
  const [{ stage, outcome }] = (await runStatus(id)).statuses;
  assert.deepEqual([stage, outcome.state], ['unsigned', 'failed']);
});

test('an abandoned attempt that replaces the next one has paid the rows', async () => {
  const { id, reviewed, sent } = await interrupted();
  const first = submitted;
  await useSequence(account.pendingSequence - 1);
  responses['txs/status'] = { status: 'failed' };
  await abandonAttempt(id, sent[0]);
  responses.txs = null;
  responses['txs/simulate'].gasUsed += 1;
  await assert.rejects(sendBatch(id, 0, reviewed));
  responses['txs/simulate'].gasUsed -= 1;
  assert.notEqual(savedRun(id).batches[0].file, sent[0]);
  responses['txs/status'] = { status: 'replaced', hash: await finalize(first) };
  assert.deepEqual(await stagesOf(id), ['paid', 'unsigned']);
});

test('a reordered list resumes, and an edited one needs another note', async () => {
  const { id } = await interrupted();
  responses['txs/status'] = { status: 'pending' };
  assert.equal(await open(rows.toReversed()), id);
  await assert.rejects(open(rows.slice(1)), { code: 'page.already_paid' });
  assert.notEqual(await open(rows, 'April'), id);
});

test('a corrected list replaces its unsigned version', async () => {
  await clearSiteData();
  const id = await open();
  await open(rows.slice(1));
  await assert.rejects(sendBatch(id, 0), { code: 'page.no_list' });
});

test('nothing is sent unless it can be recorded', async () => {
  const { id, sent } = await interrupted();
  await dismissRefusals();
  const reviewed = await planBatch(savedRun(id), savedRun(id).batches[1]);
  disk.writesLeft = 0;
  await assert.rejects(sendBatch(id, 1, reviewed), { code: 'page.storage' });
  assert.equal(sent.length, 1);
});

test('a payment whose result cannot be recorded still counts as paid', async () => {
  await clearSiteData();
  const id = await open();
  const reviewed = await planBatch(savedRun(id), savedRun(id).batches[0]);
  let hash;
  responses.txs = async (_, bytes) => {
    hash = await finalize(bytes);
    return { status: 'ok', hash };
  };
  disk.writesLeft = 1;
  await sendBatch(id, 0, reviewed);
  assert.equal(committed()[0].batches[0].paidBy, undefined);
  responses['txs/status'] = { status: 'succeeded', hash };
  assert.deepEqual(await stagesOf(id), ['paid', 'unsigned']);
});

test('two tabs that send the same batch submit it once', async () => {
  await clearSiteData();
  const id = await open();
  const reviewed = await planBatch(savedRun(id), savedRun(id).batches[0]);
  let submissions = 0;
  responses.txs = (_, bytes) => {
    submissions += 1;
    return execute(_, bytes);
  };
  await Promise.all([sendBatch(id, 0, reviewed), sendBatch(id, 0, reviewed)]);
  assert.equal(submissions, 1);
});

for (const status of ['succeeded', 'pending', 'unknown']) {
  test(`a list of release 0.3 whose first batch is ${status} refuses other amounts`, async () => {
    const { id } = await interrupted();
    await asRelease03();
    responses['txs/status'] = { status, hash: 'aa' };
    const problem = await open(corrected.slice(62)).catch((error) => error);
    assert.equal(problem.code, 'page.already_paid');
    assert.deepEqual(
      problem.rows.map((name) => name.slice(0, 7)),
      ['Line 64', 'Line 65'],
    );
    assert.deepEqual(problem.runs, [id]);
    assert.doesNotMatch(problem.hint, /note|CLI/);
    assert.equal(await open(), id);
  });
}

test('rows whose transaction is abandoned may be corrected', async () => {
  const { id, sent } = await interrupted();
  responses['txs/status'] = { status: 'expired' };
  await assert.rejects(open(corrected), { code: 'page.already_paid' });
  await abandonAttempt(id, sent[0]);
  await pay(await open(corrected), 0);
  await assert.rejects(runStatus(id), { code: 'page.no_list' });
});

test('a list with another note does not follow a refused batch', async () => {
  await interrupted();
  await succeed();
  const id = await open(corrected, 'Corrected');
  await assert.rejects(pay(id, 0), { code: 'client.unsettled' });
  const screen = await module('screens/bulk');
  const text = mainText(screen.view({ data: await screen.load({ id }), state: {} }));
  assert.match(text, /was executed, although the node refused it.*See the earlier transaction/);
});

test('another asset for the same recipient is another payment', async () => {
  await interrupted();
  await dismissRefusals();
  responses['txs/status'] = { status: 'pending' };
  await pay(await open([{ label: '', action: { ...rows[0].action, asset: 1 } }]), 0);
});

test('a list of the remaining rows takes them from the earlier list', async () => {
  const { id } = await interrupted();
  responses['txs/status'] = { status: 'succeeded', hash: 'aa' };
  await dismissRefusals();
  const stale = await planBatch(savedRun(id), savedRun(id).batches[1]);
  await pay(await open(corrected.slice(66)), 0);
  await assert.rejects(sendBatch(id, 1, stale), { code: 'page.changed' });
  assert.deepEqual(rowsOf(savedRun(id).batches), rows.slice(0, 66));
  await pay(id, 1);
  // Both lists are finished now, and the corrected file still pays nobody again.
  await assert.rejects(open(corrected), ({ rows: named }) => named.length === 70);
});

test('resuming the earlier list withdraws an unsigned list of its remaining rows', async () => {
  const { id } = await interrupted();
  responses['txs/status'] = { status: 'succeeded', hash: 'aa' };
  await dismissRefusals();
  const rest = await open(corrected.slice(64));
  await pay(id, 1);
  await assert.rejects(sendBatch(rest, 0), { code: 'page.no_list' });
});

test('a corrected list that release 0.3 accepted cannot repeat an unfinished one', async () => {
  await clearSiteData();
  const unsigned = savedRun(await open(corrected));
  await interrupted();
  await asRelease03([...savedRuns(), unsigned]);
  responses['txs/status'] = { status: 'succeeded', hash: 'aa' };
  await assert.rejects(open(corrected), { code: 'page.already_paid' });
  await assert.rejects(pay(unsigned.id, 0), { code: 'page.already_paid' });
});

test('a list of release 0.3 resumes beside a finished one with other amounts', async () => {
  await clearSiteData();
  const earlier = await open(corrected.slice(64));
  await pay(earlier, 0);
  const finished = savedRun(earlier);
  const { id } = await interrupted();
  await asRelease03([finished, savedRun(id)]);
  await migrateRecords();
  await succeed();
  await pay(await open(), 1);
  assert.deepEqual(await stagesOf(id), ['paid', 'paid']);
});

test('the fee may rise to the reviewed ceiling, and no further', async () => {
  await clearSiteData();
  const id = await open();
  const reviewed = await planBatch(savedRun(id), savedRun(id).batches[0]);
  responses.txs = execute;
  responses['txs/simulate'].gasUsed = 6_000;
  await assert.rejects(sendBatch(id, 0, reviewed), { code: 'page.changed' });
  responses['txs/simulate'].gasUsed = 5_000;
  await sendBatch(id, 0, reviewed);
  assert.deepEqual(await stagesOf(id), ['paid', 'unsigned']);
});

test('a list of several transactions says where to continue', async () => {
  await clearSiteData();
  const { view } = await module('screens/bulk');
  const data = { ...(await runStatus(await open())), unfinished: [], plans: [] };
  assert.match(mainText(view({ data, state: {} })), /continue in this browser/);
});

test('whoever signs a budget’s list must afford the fees of all its transactions', async () => {
  const member = address(99);
  const holding = (amount) => ({ balances: [{ asset: 0, amount }] });
  responses[`accounts/${member}`] = holding('10');
  responses['accounts/board'] = holding('0');
  const motions = Array(2).fill({ member, deposit: '3' });
  await checkFunds(member, [], 10n, []);
  await assert.rejects(checkFunds(member, [], 11n, []), /for fees and deposits/);
  await checkFunds('board', [], 4n, motions);
  await assert.rejects(checkFunds('board', [], 5n, motions), { payer: member, missing: 1n });
});
