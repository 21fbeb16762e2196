import assert from 'node:assert/strict';
import test from 'node:test';
import { module } from '../support/app.mjs';

const { withOwnTexts } = await module('components/say');
const { chain } = await module('model/session');

test('a parameter change is shown in its own unit, whatever unit the node reports', () => {
  for (const [name, unit, text] of [
    ['gov.petitionPeriod', 'baseUnits', '1 hour'],
    ['gov.depositBase', 'ms', '3.6 ALT'],
    ['gov.textPlaces', 'ms', '3600000'],
  ]) {
    chain.parameters = [{ name, unit }];
    assert.equal(withOwnTexts({ type: 'setParameter', name, value: 3_600_000 }).text, text);
  }
});
