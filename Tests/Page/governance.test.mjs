import assert from 'node:assert/strict';
import test from 'node:test';
import { digest, toHex, utf8 } from '../../Sources/PageFiles/www/js/bytes.js';
import { isReopenable, outflowWaitEnd } from '../../Sources/PageFiles/www/js/governance.js';

for (const name of ['1', '2', '3-draft-1', '3']) {
  test(`reopening a vote under protocol version ${name}`, async () => {
    const version = toHex(await digest('alt.version.v1', utf8(name)));
    const petitions = { reopened: false };
    assert.equal(isReopenable({ track: 'fast', petitions }, version), !name.startsWith('3'));
    assert.equal(isReopenable({ track: 'param', petitions }, version), true);
    assert.equal(isReopenable({ track: 'param', petitions: { reopened: true } }, version), false);
  });
}

test('only the last history entry announces an outflow wait', () => {
  const wait = { code: 'gov.outflow_wait', facts: { until: { value: '1800000000000' } } };
  const other = { code: null, facts: null };
  assert.equal(outflowWaitEnd({ history: [other, wait] }), 1_800_000_000_000);
  assert.equal(outflowWaitEnd({ history: [wait, other] }), null);
  assert.equal(outflowWaitEnd({ history: [] }), null);
});
