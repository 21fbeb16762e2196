import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, module } from '../support/app.mjs';

const { eventText } = await module('components/say');
const { argumentBytes, argumentsIn } = await module('client/transactions/actions');

const emitted = (fields) =>
  mainText(eventText({ type: 'contractEmitted', contract: 'C', name: 'sold', fields }));

test('an event shows its described fields as text', () => {
  const fields = [
    { label: 'price', type: 'u64', value: '18446744073709551615' },
    { label: '', type: 'bool', value: 'true' },
    { label: 'name', type: 'text', value: 'Þing"<b>\u200f\n' },
  ];
  assert.equal(
    emitted(fields),
    'C emitted “sold” (price: 18446744073709551615, true, name: "Þing\\"&lt;b&gt;��")',
  );
  for (const none of [undefined, null, []]) assert.equal(emitted(none), 'C emitted “sold”');
});

test('a text argument is decoded as UTF-8 unless that would hide bytes', () => {
  const decode = (hex) => argumentsIn(hex, [{ type: 'text' }])?.[0].value;
  const roundTrip = (value) => decode(argumentBytes([{ type: 'text', value }]));
  for (const text of ['Þingvellir café', 'é'.repeat(32), '']) assert.equal(roundTrip(text), text);
  for (const text of ['a\n', 'a\u200d', '\ufeffa', 'a\0b'])
    assert.equal(roundTrip(text), undefined);
  assert.equal(decode('c3'.padEnd(128, '0')), undefined);
});
