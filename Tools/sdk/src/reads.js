// Verified reads. The light client compares encoded values, so whatever a response says beside
// them, such as texts and dates, is computed again here.

import { apiForm, timeText } from './display.js';
import { checkOptions, ensure, unsigned } from './errors.js';
import { PROVEN, unprovenFields } from './proven.js';

/** @import * as SDK from './types.js' */
/** @import {Layer} from './layer.js' */
/** @import {Verifier} from './verifier.js' */

const ACCOUNT_KEY = '010000';
const MODULE_AUTHORITY = 2;
/** @type {Record<number, string>} */
const MODULES = {
  1: 'treasury',
  2: 'bondedPool',
  3: 'depositEscrow',
  4: 'slashEscrow',
  5: 'feeCollector',
  6: 'stream',
  7: 'contract',
  9: 'invitation',
  10: 'committee',
};

/** @param {SDK.ReadOptions} [options] */
function heightQuery(options = {}) {
  checkOptions(options, ['at']);
  return options.at === undefined ? {} : { at: unsigned('at', options.at) };
}

/**
 * Each copy of a list entry matches the same proven record.
 * @type {(items: any[], idOf: (item: any) => unknown) => void}
 */
function ensureDistinct(items, idOf) {
  const isDistinct = new Set(items.map(idOf)).size === items.length;
  ensure(isDistinct, 'The response repeats a list entry.', 'proof.invalid');
}

/**
 * The signers that the light client has compared, without any other field.
 * @type {(layer: Layer, authority: any) => object}
 */
function authorityOf(layer, authority) {
  const { keys, threshold } = layer.signersOf(authority);
  const [{ kind, publicKey, weight }] = keys;
  if (keys.length > 1 || kind !== 'ed25519' || weight !== 1 || threshold !== 1) {
    return { type: 'threshold', keys, threshold };
  }
  return publicKey ? { type: 'key', publicKey } : { type: 'unknown' };
}

/** @type {(layer: Layer, account: any) => object} */
function rightsOf(layer, { change, recovery, sessions = [] }) {
  /** @param {any} plan */
  const scheduled = ({ authority, atMs }) => ({
    authority: authorityOf(layer, authority),
    at: timeText(atMs),
    atMs,
  });
  /** @param {any} item */
  const dated = (item) => ({ ...item, until: timeText(item.untilMs) });
  const agreed = recovery?.authority
    ? { ...scheduled(recovery), stopped: Boolean(Number(recovery.stopped)) }
    : { authority: null, at: null, atMs: null, stopped: false };
  const votes = recovery?.votes.map(dated) ?? [];
  return {
    change: change?.authority ? { ...scheduled(change), guardians: change.guardians } : null,
    recovery: agreed.authority || votes.length > 0 ? { ...agreed, votes } : null,
    sessions: sessions.map(dated),
  };
}

/** @type {(verifier: Verifier, address: string, options?: SDK.ReadOptions) => Promise<any>} */
export async function readAccount(verifier, text, options) {
  const { layer } = verifier;
  const address = verifier.address(text);
  /** @type {(account: any, state: any, header: any) => Promise<object>} */
  async function compare(account, state, header) {
    await layer.checkAccount(account, state, header);
    ensureDistinct(account.balances, ({ asset }) => BigInt(asset));
    ensureDistinct(account.sessions ?? [], ({ kind, key }) => `${kind} ${key}`.toLowerCase());
    const record = await state.bytes(ACCOUNT_KEY + layer.toHex(layer.addressBytes(address)));
    const reader = record && new layer.Reader(record);
    const sequence = `${reader?.u64() ?? 0}`;
    const module = reader?.u8() === MODULE_AUTHORITY ? reader.u16() : undefined;
    return {
      sequence,
      authority:
        module === undefined
          ? authorityOf(layer, account.authority)
          : { type: 'module', module: MODULES[module] ?? `${module}` },
      ...rightsOf(layer, account),
      unverified: unprovenFields(account, PROVEN.Account),
    };
  }
  return verifier.read(`accounts/${address}`, { address }, compare, heightQuery(options));
}

/**
 * @type {(verifier: Verifier, address: string, options?: SDK.ReadOptions) => Promise<SDK.Stake>}
 */
export async function readStake(verifier, text, options) {
  const address = verifier.address(text);
  const [path, query] = [`accounts/${address}/stake`, { ...heightQuery(options), limit: 100 }];
  const stake = await verifier.read(path, { address }, verifier.layer.checkStake, query);
  return {
    bonded: BigInt(stake.bonded),
    unbonding: BigInt(stake.unbonding),
    claimable: BigInt(stake.claimable),
  };
}

/** @type {(verifier: Verifier, id: SDK.Integer, options?: SDK.ReadOptions) => Promise<any>} */
export async function readProposal(verifier, number, options) {
  const { layer, chain } = verifier;
  const id = String(unsigned('The proposal ID', number));
  /** @type {(proposal: any, state: any) => Promise<object>} */
  async function compare(proposal, state) {
    // The light client accepts a missing body, because lists omit it.
    ensure(typeof proposal.body === 'string', 'The response omits the body.', 'proof.invalid');
    await layer.checkProposal(proposal, state);
    const bytes = layer.toHex(layer.encoded(layer.writeContent, proposal));
    return {
      ...apiForm(verifier, layer.decoded(layer.writeContent, bytes, chain.prefix)),
      unverified: unprovenFields(proposal, PROVEN.Proposal),
    };
  }
  return verifier.read(`gov/proposals/${id}`, { id }, compare, heightQuery(options));
}

/** @type {(verifier: Verifier, id: SDK.Integer, options?: SDK.ReadOptions) => Promise<any>} */
export async function readElection(verifier, id, options) {
  const proposal = await readProposal(verifier, id, options);
  const { election, isReceipt, verifiedAt } = proposal;
  ensure(election, `Proposal ${id} is not an election.`);
  const { committee = null, candidatesHash } = election;
  // A receipt proves who was seated, but not their votes.
  const candidates = [...election.candidates].map((each) => ({
    ...each,
    votes: isReceipt ? null : each.votes,
  }));
  const count = isReceipt ? null : verifier.layer.countElection(proposal);
  return { committee, candidates, candidatesHash, count, verifiedAt };
}

/** @param {number | null} milliseconds */
const optionalTime = (milliseconds) => (milliseconds == null ? null : timeText(milliseconds));

/** @type {(verifier: Verifier, address: string, options?: SDK.ReadOptions) => Promise<any>} */
export async function readCommittee(verifier, text, options) {
  const address = verifier.address(text);
  /** @type {(committee: any, state: any, header: any) => Promise<object>} */
  async function compare(committee, state, header) {
    await verifier.layer.checkCommittee(committee, state, header);
    return { termEnd: optionalTime(committee.termEndMs) };
  }
  return verifier.read(`committees/${address}`, { address }, compare, heightQuery(options));
}

/** @type {(verifier: Verifier, id: SDK.Integer, options?: SDK.ReadOptions) => Promise<any>} */
export async function readMotion(verifier, number, options) {
  const { layer } = verifier;
  const id = String(unsigned('The motion ID', number));
  /** @type {(motion: any, state: any, header: any) => Promise<object>} */
  async function compare(motion, state, header) {
    await layer.checkMotion(motion, state, header);
    return {
      actions: apiForm(verifier, await layer.provenActions(motion, state)),
      expires: timeText(motion.expiresMs),
      endedAt: optionalTime(motion.endedAtMs),
    };
  }
  const { duplicates = [], ...motion } = await verifier.read(
    `motions/${id}`,
    { id },
    compare,
    heightQuery(options),
  );
  return { ...motion, unverified: { duplicates } };
}
