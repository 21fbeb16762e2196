// The bytes of transactions and of the rights of accounts. The page never takes them from a node.

import { content, contracts, documents, keeper, optionList, publicProfile, roster, sum,
  topicNames } from './transactions/actions.js';
import { digest, fromHex, toHex } from './bytes.js';
import { address, blob, both, bytes, choice, encoded, fixed, flagged, joined, list, oneOf, optional,
  struct, text, u16, u32, u64, u8 } from './codec.js';

const keyed = (more, ofPasskey) => oneOf({
  ed25519: [[0], { publicKey: bytes, ...more }],
  p256: [[1], { publicKey: fixed(33), ...more }],
  passkey: [[2], { publicKey: fixed(33), ...more, ...ofPasskey }],
}, 'kind');

export const key = keyed();
export const signature = keyed({ signature: fixed(64) }, { data: blob, rest: blob });
export const signers = struct({ keys: list(keyed({ weight: u32 })), threshold: u32 });
const guardians = optional(struct({ accounts: list(address), needed: u8, delayMs: u64 }));
export const authority = { signers, guardians };

const uses = ['vote', 'claim', 'pay', 'stake'];
const may = both(
  (writer, all) => writer.u8(all.reduce((bits, use) => bits | (1 << uses.indexOf(use)), 0)),
  (reader) => ((bits) => uses.filter((_, index) => (bits >> index) & 1))(reader.u8()));
export const session = { key, may, untilMs: u64, lane: u16, daily: list(struct(sum)) };

const quantity = both(
  (writer, value) => optional(u64)(writer, value === 'all' ? null : value),
  (reader) => reader.optional(u64.read) ?? 'all');
const origin = struct({ validator: address, exitEpoch: u64 });
const places = [struct({ validator: address }), struct({ validator: address, origin })];
const place = both(
  (writer, value) => places[value.origin ? 1 : 0](writer.u8(value.origin ? 1 : 0), value),
  (reader) => places[reader.u8()].read(reader));
const proven = { consensusKey: bytes, proof: fixed(64) };
const profile =
  struct({ networkKey: bytes, endpoint: text, moniker: text, website: text, contact: text });
const submission = { ...content, deposit: u64, documents, options: optionList };
const motion = { motion: u64, contentHash: bytes };

/** Every action but `openMotion`, so that motions cannot nest. */
const forms = {
  transfer: [[0], { to: address, ...sum }],
  submitProposal: [[1], { ...content, deposit: u64 }],
  addDeposit: [[2], { proposal: u64, amount: u64 }],
  castBallot: [[3], {
    proposal: u64, contentHash: bytes,
    weights: struct({ yes: u16, no: u16, abstain: u16, veto: u16 }), reason: text,
  }],
  cancelProposal: [[4], { proposal: u64 }],
  claimDeposit: [[5], { proposal: u64 }],
  setRepresentatives: [[7], { topic: choice(...topicNames),
    representatives: list(struct({ account: address, weight: u16 })) }],
  executeProposal: [[8], { proposal: u64 }],
  signPetition: [[9], { proposal: u64, kind: choice('reopen', 'cancel') }],
  claimStream: [[10], { stream: u64 }],
  storeCode: [[11, 0], { image: blob }],
  ...contracts(11),
  createToken: [[12, 0], { name: text, symbol: text, decimals: u8, minter: keeper, supply: u64 }],
  mintToken: [[12, 1], { ...sum, to: address }],
  burnToken: [[12, 2], sum],
  setMinter: [[12, 3], { asset: u64, minter: keeper }],
  proposeWithDocuments: [[14], { ...content, deposit: u64, documents }],

  createValidator: [[6, 0], { ...proven, profile, commission: u16, amount: u64 }],
  editValidator: [[6, 1], { profile: optional(profile), commission: optional(u16) }],
  unjail: [[6, 2], {}],
  leaveValidator: [[6, 3], {}],
  rotateKey: [[6, 4], proven],
  delegate: [[6, 5], { validator: address, amount: u64 }],
  undelegate: [[6, 6], { from: place, amount: quantity }],
  cancelUnbonding: [[6, 7], {
    validator: address, exitEpoch: u64, origin: optional(origin), amount: quantity,
  }],
  redelegate: [[6, 8], { from: place, to: address, amount: quantity }],
  setStakeMode: [[6, 9], { validator: address, mode: choice('compounding', 'paying') }],
  claimStake: [[6, 10], {}],
  claimReturn: [[6, 11], { escrow: u64 }],

  setAuthority: [[13, 0], authority],
  stopChange: [[13, 1], {}],
  recoverAccount: [[13, 2], { account: address, signers }],
  createAccount: [[13, 3], authority],
  grantSession: [[13, 4], session],
  revokeSession: [[13, 5], { key }],

  payFromStream: [[15, 0], { stream: u64, to: address, ...sum, paidBefore: optional(u64) }],
  closeStream: [[15, 1], { stream: u64 }],
  delegateFromStream: [[15, 2], { stream: u64, validator: address, amount: u64 }],
  createInvitation: [[15, 3], { key: bytes, amount: u64, expires: u64 }],
  cancelInvitation: [[15, 4], { invitation: u64 }],
  acceptInvitation: [[15, 5], { invitation: u64 }],
  setProfile: [[15, 6], publicProfile],
  propose: [[15, 7], { ...submission, discuss: u64 }],
  reviseProposal: [[15, 8], { proposal: u64, ...submission }],
  comment: [[15, 9], { proposal: u64, contentHash: bytes, replyTo: optional(u64), text }],
  castRanking: [[15, 10], { proposal: u64, contentHash: bytes, ranks: list(u8), reason: text }],

  createCommittee: [[16, 0], { name: text, ...roster }],
  setMembers: [[16, 1], roster],
  dissolveCommittee: [[16, 2], {}],
  resign: [[16, 3], { committee: address }],
  approveMotion: [[16, 5], motion],
  rejectMotion: [[16, 6], motion],
  executeMotion: [[16, 7], motion],
  withdrawMotion: [[16, 8], { motion: u64 }],
  stand: [[16, 9], { proposal: u64, deposit: u64 }],
  withdrawCandidacy: [[16, 10], { proposal: u64 }],
  castAllocation: [[16, 11], {
    proposal: u64, contentHash: bytes, candidatesHash: bytes,
    shares: list(struct({ candidate: address, weight: u16 })), reason: text,
  }],
};

const motionFields = { committee: address, title: text, actions: list(oneOf(forms)) };
export const motionContent = struct(motionFields);

export const actions =
  list(oneOf({ ...forms, openMotion: [[16, 4], { ...motionFields, expires: u64 }] }));

export const transaction = joined(
  struct({ chainID: text, sender: address, sequence: u64, lane: u16, validUntil: u64, maxFee: u64,
    gasLimit: u64 }),
  flagged({ feePayer: address, expiresAtMs: u64, rightsVersion: u64 }),
  struct({ actions, memo: blob }));

/** @param {{committee: string, title: string, actions: object[]}} fields */
export const motionHash = async (fields) =>
  toHex(await digest('alt.motion.v1', encoded(motionContent, fields)));

/**
 * Equal for motions that make the same payments in any order; null without payments.
 * @param {Record<string, any>[]} all a motion's actions
 */
export async function paymentsHash(all) {
  const payments = all
    .filter(({ type }) => ['transfer', 'payFromStream', 'mintToken'].includes(type))
    .map((each) => toHex(encoded(struct({ to: address, ...sum }), each))).sort();
  if (!payments.length) return null;
  return toHex(await digest('alt.payments.v1', fromHex(payments.join(''))));
}
