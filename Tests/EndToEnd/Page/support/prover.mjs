// A chain with one validator, which signs whatever headers and receipts a test needs.

import { module, responses } from './app.mjs';

const { invitationKey } = await module('model/accounts/invitations');
const { concat, fromHex, integer, toHex, utf8 } = await module('client/bytes');
const { signWithKey: sign } = await module('client/accounts/signers');
const { digits } = await module('client/light/result');
const { hashOf } = await module('client/light/blocks');
const { receiptsRoot } = await module('client/light/receipts');
const { client } = await module('model/node');

const ZERO = '00'.repeat(32);
const key = await invitationKey('02'.repeat(32));
const start = { epoch: 0 };
const validators = [{ key: fromHex(key.publicKey), power: 1n }];

/** @param {string} [kind] without `unbonding`, any other than `dev` is past its trusting period */
export const trustChain = (kind = 'dev', unbonding = 0) =>
  client.light.startFrom({
    kind,
    genesisHash: ZERO,
    height: 0,
    time: 0,
    unbonding,
    epochs: [{ epoch: 0, instance: ZERO, validators, start }],
    next: start,
  });
trustChain();

/** The proof of a finalized block. It has no records, so tests mock `ProvenState`. */
export async function blockProof(height = 1, root = ZERO, stateRoot = ZERO) {
  const header = new Uint8Array(349);
  header.set(fromHex(stateRoot), 140);
  header.set(integer(height, 8), 42);
  header.set(fromHex(root), 172);
  const vote = concat(new Uint8Array(16), fromHex(await hashOf('alt.block.v1', header)));
  const signature = await sign(key, concat(utf8('alt.finalize.v1'), [0], fromHex(ZERO), vote));
  const finalization = toHex(concat([0x13], integer(0, 8), vote, [1, 1], signature));
  return { header: toHex(header), descendants: [], finalization, records: [] };
}

/** The proof of a state with one record, and of the absence of the key `absent`. */
async function recordProof(key, value, absent, height) {
  const leaf =
    (await hashOf('alt.key.v1', fromHex(key))) + (await hashOf('alt.value.v1', fromHex(value)));
  const stateRoot = await hashOf('alt.leaf.v1', fromHex(leaf));
  const proof = `0001${leaf}`;
  const records = [
    { key, value, proof },
    { key: absent, value: null, proof },
  ];
  return { ...(await blockProof(height, ZERO, stateRoot)), records };
}

/** The proof of a state whose only record is an account's sequence in lane 0. */
export function accountProof(address, { sequence = 0, height } = {}) {
  const [key, lanes] = ['010000', '010001'].map((kind) => kind + digits(address));
  return recordProof(key, `${toHex(integer(sequence, 8))}00${ZERO}`, lanes, height);
}

/** The response of an honest node to a submission. */
export const execute = async (_, bytes) => ({ status: 'ok', hash: await finalize(bytes) });

/**
 * Serves the proof of a transaction's receipt, and returns its hash.
 * @param {Uint8Array} signed
 * @param {{isOK?: boolean, events?: string[], height?: number}} [result] events in hexadecimal
 */
export async function finalize(signed, { isOK = true, events = [], height } = {}) {
  const hash = await hashOf('alt.txid.v1', signed);
  const status = isOK ? '00' : '010000';
  const receipt = [hash, status, '00'.repeat(16), toHex([events.length]), ...events].join('');
  const leaf = { transaction: toHex(signed), receipt, index: 0, leafCount: 1, siblings: [] };
  const proof = await blockProof(height, await receiptsRoot(leaf));
  responses[`txs/${hash}/proof`] = { ...leaf, proof };
  return hash;
}
