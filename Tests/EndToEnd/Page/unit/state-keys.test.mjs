// Generated state keys and records, against bytes that follow the specification.

import assert from 'node:assert/strict';
import test from 'node:test';
import { module } from '../support/app.mjs';

const { addressText } = await module('client/address');
const { fromHex } = await module('client/bytes');
const { keys } = await module('client/Generated/state');
const { ProvenState } = await module('client/light/blocks');

const [A, B, C] = ['aa', 'bb', 'cc'].map((byte) => byte.repeat(32));
const [owner, validator, source] = [A, B, C].map((hex) => addressText(fromHex(hex), 'alth'));
const EXIT = '0000000000000102';

for (const [hex, holding] of [
  [`00${B}`, { type: 'pool', validator, origin: null }],
  [`01${EXIT}${B}00`, { type: 'bucket', validator, exitEpoch: 258, origin: null }],
  [
    `01${EXIT}${B}01${C}0000000000000007`,
    { type: 'bucket', validator, exitEpoch: 258, origin: { validator: source, exitEpoch: 7 } },
  ],
  [
    `02${EXIT}${B}${C}`,
    { type: 'lot', validator, exitEpoch: 258, origin: { validator: source, exitEpoch: 258 } },
  ],
]) {
  test(`a position's key names its ${holding.type}, and has one spelling`, () => {
    const key = `040025${A}${hex}`;
    assert.equal(keys.position(owner, holding).hex, key);
    assert.deepEqual(keys.position.parts(key, 'alth'), [owner, holding]);
    assert.throws(() => keys.position.parts(`${key}00`, 'alth'), RangeError);
  });
}

test('a history sorts its newest height first, and only a prefix may omit parts', () => {
  const history = `050013${A}010102`;
  const key = `${history}fffffffffffffffa`;
  assert.equal(keys.receivedTrace.prefix(owner, 'treasury', 258), history);
  assert.equal(keys.receivedTrace(owner, 'treasury', 258, 5).hex, key);
  assert.deepEqual(keys.receivedTrace.parts(key, 'alth'), [owner, 'treasury', 258, 5]);
  assert.throws(() => keys.receivedTrace(owner, 'treasury', 258));
});

test('a record has exact amounts, and no unknown or trailing bytes', async () => {
  const get = (key, hex) =>
    Object.assign(new ProvenState('', [], { prefix: 'alth' }), { bytes: () => fromHex(hex) }).get(
      key,
    );
  assert.equal(await get(keys.balance(owner, 0), 'ff'.repeat(8)), 2n ** 64n - 1n);
  await assert.rejects(get(keys.balance(owner, 0), 'ff'.repeat(9)), /trailing/);
  assert.equal((await get(keys.seatingTerms(1), '0100')).isRestructuring, true);
  await assert.rejects(get(keys.seatingTerms(1), '0200'), /Unsupported/);
});
