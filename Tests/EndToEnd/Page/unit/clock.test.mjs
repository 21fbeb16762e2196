import assert from 'node:assert/strict';
import test from 'node:test';
import { chainNow, syncClock } from '../../../../Sources/Client/WebApp/www/js/model/clock.js';
import { left } from '../../../../Sources/Client/WebApp/www/js/model/text/format.js';

const DAY = 86_400_000;
let machineMs = Date.UTC(2027, 0, 1);
Date.now = () => machineMs;

test('only a dev chain can move the clock', () => {
  for (const kind of ['main', 'test', undefined]) {
    syncClock(kind, { timeMs: machineMs + DAY });
    assert.equal(chainNow(), machineMs);
  }
});

test('countdowns follow a warp', () => {
  syncClock('dev', { timeMs: machineMs + 6 * DAY });
  assert.equal(left(machineMs + 9 * DAY), '3 days left');
  assert.equal(left(machineMs + 11 * DAY - 60_000), '5 days left', 'a vote that has just opened');
  assert.equal(left(machineMs + 10.9 * DAY), '4 days left');
  assert.equal(left(machineMs + 5 * DAY), 'ends now');
});

test('the clock of a restarted devnet can be behind the machine', () => {
  syncClock('dev', { timeMs: machineMs - DAY });
  assert.equal(chainNow(), machineMs - DAY);
});

test('the clock keeps running while the chain is idle or stalled', () => {
  const timeMs = machineMs + DAY;
  syncClock('dev', { timeMs });
  machineMs += 4_000;
  syncClock('dev', { timeMs, standstill: null });
  assert.equal(chainNow(), timeMs + 4_000);
  syncClock('dev', { timeMs, standstill: { milliseconds: 60_000 } });
  assert.equal(chainNow(), timeMs + 60_000);
});
