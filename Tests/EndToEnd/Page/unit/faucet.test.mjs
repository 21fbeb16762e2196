// Visitors race for the faucet's sequence. The loser tries again, and is never paid twice.

import assert from 'node:assert/strict';
import test from 'node:test';
import { module, responses } from '../support/app.mjs';
import { sender } from '../support/payer.mjs';
import { accountProof, execute, finalize } from '../support/prover.mjs';

const { Reader, addressOfKey, addressText, keyFrom, toHex, wire } = await module('client/index');
const { requestTokens } = await module('model/accounts/test-wallet');
const { chain } = await module('model/session');

const { publicKey } = await keyFrom(new Uint8Array(32).fill(0xfa));
const address = addressText(await addressOfKey(publicKey), chain.prefix);
const proof = await accountProof(address);
chain.parameters.push({ name: 'staking.minDelegation', value: '1' });

/** Rejects the first submission with `code`, and returns the sequences of distinct submissions. */
async function race(context, code, status) {
  const authority = { publicKey: toHex(publicKey) };
  const account = { address, pendingSequence: 0, proof, authority };
  Object.assign(responses, { [`accounts/${address}`]: account, txs: execute });
  const [real, sent] = [fetch, new Map()];
  context.mock.method(globalThis, 'fetch', async (url, options) => {
    if (url.pathname !== '/v1/txs') return real(url, options);
    const own = wire.transaction.read(new Reader(options.body, chain.prefix));
    sent.set(toHex(options.body), Number(own.sequence));
    if (account.pendingSequence) return real(url, options);
    const next = await accountProof(address, { sequence: 1 });
    Object.assign(account, { pendingSequence: 1, proof: next });
    responses['txs/status'] = await status?.(own);
    return Response.json({ code }, { status: 409 });
  });
  assert.equal((await requestTokens(sender)).status, 'ok');
  return [...sent.values()];
}

test('a request that the mempool refuses takes the next sequence', async (context) => {
  assert.deepEqual(await race(context, 'pool.replacement_underpriced'), [0, 1]);
});

test('a request that may still execute is not signed again', async (context) => {
  assert.deepEqual(await race(context, 'tx.replaced', () => ({ status: 'pending' })), [0]);
});

test('a request that is provably replaced takes the next sequence', async (context) => {
  const status = async (own) => ({
    status: 'replaced',
    hash: await finalize(wire.bytesOf({ ...own, validUntil: 5 })),
  });
  assert.deepEqual(await race(context, 'tx.superseded', status), [0, 1]);
});
