// The bytes of transactions. A client never takes them from a node.

import { addressBytes, addressText } from './address.js';
import { digest, fromHex, integer, toHex } from './bytes.js';
import { address, blob, bytes, encoded, fixed, flagged, joined, list, oneOf, struct, text, u16,
  u64 } from './codec.js';
import { ACTIONS, PROPOSAL_ACTIONS } from './Generated/actions.js';

/** @import {Trait, Traits} from './Generated/actions.js' */

const definitionOf = (type) => ACTIONS[type] ?? PROPOSAL_ACTIONS[type] ?? [];

/** @param {string} type of an action */
export const fieldsOf = (type) => /** @type {Record<string, any>} */ (definitionOf(type)[1]);

/** @type {(action: {type?: string}) => Traits} */
export const traitsOf = ({ type }) => definitionOf(type)[2] ?? {};

/** @type {(trait: Trait) => (action: {type?: string}) => boolean} */
export const hasTrait = (trait) => (action) => Boolean(traitsOf(action)[trait]);

export const signature = oneOf({
  ed25519: [[0], { publicKey: bytes, signature: fixed(64) }],
  p256: [[1], { publicKey: fixed(33), signature: fixed(64) }],
  passkey: [[2], { publicKey: fixed(33), signature: fixed(64), data: blob, rest: blob }],
}, 'kind');

const { expires: _, ...motionFields } = fieldsOf('openMotion');
export const motionContent = struct(motionFields);
export const actions = list(oneOf(ACTIONS));

export const transaction = joined(
  struct({ chainID: text, sender: address, sequence: u64, lane: u16, validUntil: u64, maxFee: u64,
    gasLimit: u64 }),
  flagged({ feePayer: address, expiresAtMs: u64, rightsVersion: u64 }),
  struct({ actions, memo: blob }));

export const bytesOf = (fields) => encoded(transaction, fields);
export const messageOf = (fields, genesisHash) =>
  digest('alt.tx.v1', fromHex(genesisHash), bytesOf(fields));

/**
 * The multisigs, committees and contracts that a transaction creates if it succeeds.
 * @type {(transaction: import('./types.js').Transaction, prefix: string) =>
 *   Promise<{type: string, address: string}[]>}
 */
export function createdAccounts({ sender, lane, sequence, actions: all }, prefix) {
  const slot = [addressBytes(sender), integer(lane, 2), integer(sequence, 8)];
  const created = async ({ type }, index) => ({ type,
    address: addressText(await digest('alt.address.v1', ...slot, integer(index, 2)), prefix) });
  return Promise.all(all.flatMap((each, index) =>
    (traitsOf(each).createsAddress ? created(each, index) : [])));
}

/** @param {{committee: string, title: string, actions: object[]}} fields */
export const motionHash = async (fields) =>
  toHex(await digest('alt.motion.v1', encoded(motionContent, fields)));

/**
 * Equal for motions that make the same payments in any order; null without payments.
 * @param {Record<string, any>[]} all a motion's actions
 */
export async function paymentsHash(all) {
  const payment = struct({ to: address, asset: u64, amount: u64 });
  const payments = all.filter(hasTrait('isPayment'))
    .map((each) => toHex(encoded(payment, each))).sort();
  if (!payments.length) return null;
  return toHex(await digest('alt.payments.v1', fromHex(payments.join(''))));
}
