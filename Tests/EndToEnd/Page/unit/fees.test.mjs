// No price that a node reports raises the automatic fee above 100 times the floor plus an eighth.

import assert from 'node:assert/strict';
import test from 'node:test';
import { module, responses } from '../support/app.mjs';
import { accountProof } from '../support/prover.mjs';

const { addressText } = await module('client/address');
const { invitationKey } = await module('model/accounts/invitations');
const { chain } = await module('model/session');
const { plan } = await module('model/transactions/transaction');

const sender = addressText(new Uint8Array(32).fill(1), 'alth');
const key = await invitationKey('01'.repeat(32));
/** @param {number} multiple of the floor */
const price = (multiple) => ({ numerator: multiple, denominator: 1_000 });
/** @param {number} multiple of the floor, for the dry run's 10,000,000 gas */
const mempool = (multiple) => ({ leastFee: `${multiple * 10_000}` });
chain.parameters = [{ name: 'fees.priceFloor', value: price(1) }];
responses[`accounts/${sender}`] = {
  address: sender,
  pendingSequence: 0,
  proof: await accountProof(sender),
  authority: { publicKey: key.publicKey },
};

for (const [reported, fee, isCapped] of [
  [{}, 80n, false],
  [{ pool: mempool(0.5) }, 80n, false],
  [{ pool: mempool(3), congestion: price(2) }, 240n, false],
  [{ pool: mempool(2), congestion: price(3) }, 270n, false],
  [{ congestion: price(100) }, 9_000n, false],
  [{ congestion: price(101) }, 9_000n, true],
  [{ pool: mempool(112.5) }, 9_000n, false],
  [{ pool: mempool(3_375) }, 9_000n, true],
  [{ pool: mempool(1e12), congestion: price(1e15) }, 9_000n, true],
]) {
  test(`the automatic fee with ${JSON.stringify(reported)}`, async () => {
    responses['txs/simulate'] = { code: 'ok', gasUsed: 53_040, ...reported };
    const transfer = { type: 'transfer', to: sender, asset: 0, amount: 1 };
    const { transaction, isFeeCapped } = await plan(sender, [transfer], { keys: [key] });
    assert.deepEqual(
      [transaction.gasLimit, transaction.maxFee, isFeeCapped],
      [80_000, fee, isCapped],
    );
  });
}
