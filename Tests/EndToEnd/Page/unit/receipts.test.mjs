// The proofs of an outcome. scenarios.test.mjs covers the rule for signing again, and the SDK's
// payment tests a real node's proofs.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import test from 'node:test';
import { module, responses } from '../support/app.mjs';
import { sender } from '../support/payer.mjs';
import { blockProof, finalize } from '../support/prover.mjs';

const { concat, integer } = await module('client/bytes');
const { ProvenState } = await module('client/light/blocks');
const { receiptsRoot } = await module('client/light/receipts');
const { checkedOutcome } = (await module('model/node')).client.transactions;
const { bytesOf } = await module('client/wire');
const { plan } = await module('model/transactions/transaction');

test('another lane expires by its state at the last valid height', async (context) => {
  const { transaction } = await plan(sender, [{ type: 'claimStake' }]);
  const own = { ...transaction, lane: 3, sequence: 1, validUntil: 100 };
  const rival = await finalize(bytesOf({ ...own, validUntil: 90 }), { height: 80 });
  let table;
  context.mock.method(ProvenState.prototype, 'bytes', () => table);
  for (const [expected, lane, served, hash] of [
    ['expired', null, 100],
    ['expired', [3, 1, 100], 100],
    ['expired', [4, 2, 100], 100],
    ['replaced', [3, 2, 90], 100, rival],
    [undefined, [3, 2, 100], 100],
    [undefined, [3, 2, 150], 100, rival],
    [undefined, null, 99],
    [undefined, null, 101],
    [undefined, null, null],
  ]) {
    const entry = lane?.map((value, at) => integer(value, at ? 8 : 2));
    table = entry && concat(integer(0, 8), [1], ...entry);
    responses[`accounts/${sender}`] = async ({ at }) =>
      !at
        ? { proof: await blockProof(200) }
        : served && at === '100'
          ? { proof: await blockProof(served) }
          : null;
    const { state } = await checkedOutcome(own, { state: 'unknown', hash });
    assert.equal(state, expected ?? 'unknown', `${lane} at ${served}`);
  }
});

test('every receipt of an uneven tree leads to its root', async () => {
  const hash = (tag, hex) =>
    createHash('sha256').update(tag.padEnd(16, '\0')).update(hex, 'hex').digest('hex');
  const node = (hex) => hash('alt.rcroot.v1', hex);
  const [a, b, c] = ['00', '01', '02'].map((each) => hash('alt.rcleaf.v1', each));
  const root = node(`0300000000000000${node(node(a + b) + c)}`);
  for (const [index, siblings] of [[b, c], [a, c], [node(a + b)]].entries()) {
    const proof = { receipt: `0${index}`, index, leafCount: 3, siblings };
    assert.equal(await receiptsRoot(proof), root);
    for (const change of [{ index: 3 }, { siblings: [] }, { siblings: [...siblings, a] }])
      await assert.rejects(receiptsRoot({ ...proof, ...change }));
  }
});
