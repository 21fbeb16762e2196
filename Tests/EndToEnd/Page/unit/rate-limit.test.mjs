// Retries after status 429, and the pace of background refreshes.

import assert from 'node:assert/strict';
import test from 'node:test';
import { module, responses } from '../support/app.mjs';
import { sender } from '../support/payer.mjs';
import { execute } from '../support/prover.mjs';
import { signed } from '../support/signing.mjs';

const { client, contact, get, post } = await module('model/node');
const { REFRESH_INTERVAL_MS, RefreshSchedule } = await module('model/refresh');
const { plan } = await module('model/transactions/transaction');

/**
 * Refuses requests as a proxy does, and collects the client's waits.
 * @type {(context: import('node:test').TestContext, count: number, after?: string) => number[]}
 */
function refuse({ mock }, count, after, respond = () => Response.json({ code: 'ok' })) {
  const waits = [];
  const headers = after ? { 'Retry-After': after } : {};
  mock.method(Date, 'now', () => 0);
  mock.method(Math, 'random', () => 0.5);
  mock.method(globalThis, 'setTimeout', (resume, ms) => resume(waits.push(ms)));
  mock.method(globalThis, 'fetch', async (...request) =>
    waits.length < count ? new Response('<html>', { status: 429, headers }) : respond(...request),
  );
  return waits;
}

for (const [after, waitMs] of [
  ['2', 3_000],
  ['20', 22_500],
  [new Date(4_000).toUTCString(), 6_000],
  ['0', 1_500],
  ['soon', 1_500],
  [undefined, 1_500],
]) {
  test(`a query waits with jitter for Retry-After: ${after}`, async (context) => {
    const waits = refuse(context, 2, after);
    assert.equal((await get('status')).code, 'ok');
    assert.deepEqual(waits, [waitMs, waitMs]);
  });
}

test('a request fails after a minute, and the node still counts as reachable', async (context) => {
  const waits = refuse(context, Infinity, '2');
  await assert.rejects(get('status'), { status: 429, code: 'request.rate_limited' });
  assert.deepEqual([waits.length, contact.isLost], [20, false]);
});

test('only read-only POST requests are repeated', async (context) => {
  const waits = refuse(context, 1);
  for (const path of ['txs/simulate', 'txs/status', 'contracts/a/query']) {
    await post(path, '');
    assert.equal(waits.splice(0).length, 1);
  }
  await assert.rejects(post('txs', ''), { status: 429 });
});

test('a submission honours Retry-After and tells its caller each time', async (context) => {
  const { bytes } = await signed(await plan(sender, [{ type: 'claimStake' }]));
  responses.txs = execute;
  const waits = refuse(context, 2, '4', globalThis.fetch);
  const onSilence = context.mock.fn();
  await client.transactions.broadcast(bytes, { onRetry: onSilence });
  assert.deepEqual([waits, onSilence.mock.callCount()], [[6_000, 6_000], 2]);
});

for (const [name, ballotsAt, rateLimitedAt, expected] of [
  ['empty blocks', () => 0, -Infinity, []],
  ['one ballot', (second) => Number(second === 6), -Infinity, [6]],
  ['one ballot after a 429', (second) => Number(second === 6), 4_000, [14]],
  ['a hundred ballots', (second) => (second <= 40 ? 5 : 0), -Infinity, [20, 40]],
  ['a burst of ballots', (second) => (second === 2 ? 100 : 0), -Infinity, [20]],
]) {
  test(`governance data refreshes after ${name} at seconds [${expected}]`, (context) => {
    let now = 0;
    context.mock.method(Date, 'now', () => now);
    const schedule = new RefreshSchedule();
    const refreshes = [];
    for (now = REFRESH_INTERVAL_MS; now <= 120_000; now += REFRESH_INTERVAL_MS) {
      schedule.record('block', { govEvents: ballotsAt(now / 1_000) });
      if (schedule.takeDue(rateLimitedAt).has('gov')) refreshes.push(now / 1_000);
    }
    assert.deepEqual(refreshes, expected);
  });
}
