import assert from 'node:assert/strict';
import test from 'node:test';
import { isReopenable, outflowWaitEnd } from '../../Sources/PageFiles/www/js/governance.js';

test('a fast-track vote is reopenable only if the node says so', () => {
  const proposal = (track, reopened, open) => ({
    track,
    petitions: { reopened, reopen: { open } },
  });
  assert.equal(isReopenable(proposal('fast', false, true)), true);
  assert.equal(isReopenable(proposal('fast', false, false)), false);
  assert.equal(isReopenable(proposal('param', false, false)), true);
  assert.equal(isReopenable(proposal('param', true, false)), false);
});

test('only the last history entry announces an outflow wait', () => {
  const wait = { code: 'gov.outflow_wait', facts: { until: { value: '1800000000000' } } };
  const other = { code: null, facts: null };
  assert.equal(outflowWaitEnd({ history: [other, wait] }), 1_800_000_000_000);
  assert.equal(outflowWaitEnd({ history: [wait, other] }), null);
  assert.equal(outflowWaitEnd({ history: [] }), null);
});
