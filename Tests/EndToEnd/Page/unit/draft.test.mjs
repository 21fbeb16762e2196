import assert from 'node:assert/strict';
import test from 'node:test';
import { proposalFile } from '../../../../Sources/Client/WebApp/www/js/model/governance/draft.js';

const units = [
  { symbol: 'alt', decimals: 6 },
  { symbol: 'gold', decimals: 2 },
];
const lookup = { unitOf: async (asset) => units[asset], entry: () => ({ unit: 'baseUnits' }) };

test('a proposal file has the fields and units that the CLI reads', async () => {
  const schedule = { kind: 'relativeTranches', tranches: [{ afterMs: 5, amount: '150' }] };
  const actions = [
    { type: 'stream', asset: 1, schedule },
    { type: 'setParameter', name: 'a', value: '2500000', text: '2,5' },
    { type: 'pause', duration: 9 },
  ];
  assert.deepEqual(JSON.parse(await proposalFile({ actions }, lookup)).actions, [
    { type: 'stream', tranches: [{ time: '+5ms', amount: '1.5gold' }] },
    { type: 'setParameter', name: 'a', value: '2.5alt' },
    { type: 'pause', duration: '9ms' },
  ]);
});
