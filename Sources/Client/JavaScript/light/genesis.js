// Decodes a genesis: the chain's identity, its first validators, and the chains that it continues.

import { addressOfKey } from '../address.js';
import { Reader, fromHex, toHex } from '../bytes.js';
import { address, both, bytes as hash, list, oneOf, struct, text, u64 } from '../codec.js';
import { module } from '../definitions.js';
import { decode, hashOf } from './blocks.js';

const readAmounts = (reader) => reader.list(() => [reader.u64(), reader.u64()]);

export const readValue = (reader) =>
  (reader.count() ? `${reader.u32()}/${reader.u32()}` : reader.u64());

/** @type {(first: number, prefix: string, names: string) => [number, string][]} */
const numbered = (first, prefix, names) =>
  names.split(/\s+/).map((name, index) => [first + index, prefix + name]);

/** By the number that the state stores, as in `ParameterID.swift`. */
export const parameterNames = new Map([
  ...numbered(1, 'consensus.', `blockInterval idleInterval leaderTimeoutExtra advanceTimeoutExtra
    retryInterval epochLength`),
  ...numbered(16, '', 'block.gasLimit fees.priceFloor'),
  ...numbered(32, 'staking.', `minSelfBond minDelegation minValidators maxValidators unbonding
    warmUp exitPeriod treasuryShare commissionFloor inflationMin inflationMax inflationChange
    bondedGoal equivocationCut downtimeCut yieldMax`),
  ...numbered(48, 'gov.', 'depositBase depositPeriod'),
  ...numbered(50, 'treasury.', 'outflowFloorSmall outflowFloorLarge'),
  ...numbered(52, 'gov.', 'executionWindow petitionPeriod secondCall committeeDelay'),
  [64, 'contracts.byteDeposit'],
  ...['text', 'fast', 'spendSmall', 'spendMedium', 'spendLarge', 'param', 'people', 'protocol',
    'constitution'].flatMap((track, index) => numbered(256 + 16 * index, `gov.${track}`,
    'Deposit Period Confirm Quorum Approve MinYes Delay Places')),
]);

/** Number and value of each parameter. */
export function readParameters(reader) {
  reader.u8();
  return new Map(reader.list(() => [reader.u16(), readValue(reader)]));
}

const readAccount = (reader) => {
  const address = reader.raw(32);
  readAmounts(reader);
  return { address, name: reader.optional(() => reader.text()) };
};

function readEntry(reader) {
  const [operatorKey, key] = [reader.raw(32), reader.raw(32)];
  reader.raw(64 + 32);
  for (let text = 0; text < 4; text += 1) reader.text();
  reader.u16();
  const power = reader.u64();
  reader.raw(64);
  return { operatorKey, key, power };
}

const readHead = (reader) => ({
  chainID: reader.text(), time: Number(reader.u64()), prefix: reader.text(),
  asset: { symbol: reader.text(), decimals: reader.u8() },
});

/**
 * The properties of a chain that never change.
 * @param {Uint8Array} bytes its genesis
 */
export async function readIdentity(bytes) {
  const reader = new Reader(bytes);
  const { chainID, prefix, asset } = readHead(reader);
  const kind = /** @type {const} */ (['main', 'test', 'dev', 'dev'])[reader.u8() - 1];
  return { chainID, prefix, asset, kind, genesisHash: await hashOf('alt.genesis.v1', bytes) };
}

const seatList = list(struct({ moniker: text, endpoint: text, key: hash, power: u64 }));
/** Nodes verify the signed key rotation. Only its sender matters here. */
const rotationSender = both(() => {}, (reader) =>
  struct({ chainID: text, sender: address }).read(new Reader(reader.blob(), reader.prefix)).sender);
const amendment = oneOf({
  retire: [[0], { operator: address }],
  replaceKey: [[1], { operator: rotationSender }],
  pause: [[2], { module, durationMs: u64 }],
  cancel: [[3], { proposal: u64 }],
});
const firstFormat = struct({ genesisHash: hash, height: u64, blockHash: hash, stateRoot: hash,
  firstEpoch: u64, seats: seatList, absent: list(address) });
const secondFormat = struct({ lostSeats: seatList, amendments: list(amendment),
  ancestors: list(struct({ genesisHash: hash, height: u64, stateRoot: hash })) });

/** @param {Reader} reader */
function readContinuation(reader) {
  const { genesisHash, height, stateRoot, ...first } = firstFormat.read(reader);
  const format = reader.rest > 0 ? reader.u8() : null;
  if (![null, 2, 3].includes(format)) throw new RangeError('The restart has an unsupported format.');
  const { ancestors = [], lostSeats, amendments = [] } = format ? secondFormat.read(reader) : {};
  const deactivatedPower = format === 3 ? BigInt(u64.read(reader)) : 0n;
  const lineage = [...ancestors, { genesisHash, height, stateRoot }];
  return { ...first, height, lostSeats, amendments, lineage, deactivatedPower };
}

function read(reader) {
  const { chainID, time, prefix } = readHead(reader);
  reader.prefix = prefix;
  const parameters = readParameters(reader);
  const accounts = reader.list(readAccount);
  readAmounts(reader);
  const entries = reader.list(readEntry);
  const delegations = reader.list(() => [reader.raw(32), toHex(reader.raw(32)), reader.u64()]);
  // Version 1 has no name.
  if (reader.rest) reader.text();
  // Optional sections, such as authorities and committees, may follow; the state proves them.
  if (accounts.length) reader.raw(reader.rest);
  const continuation = reader.rest ? readContinuation(reader) : null;
  return { chainID, time, parameters, accounts, entries, delegations, continuation };
}

/**
 * A chain that was restarted, with its last kept block and the state root after that block.
 * @typedef {{genesisHash: string, height: number, stateRoot: string}} Ancestor
 */

/**
 * @param {Uint8Array} bytes a genesis
 * @returns {{lineage: Ancestor[], firstEpoch: number}} the lineage is oldest first
 */
export function readAncestry(bytes) {
  const { lineage = [], firstEpoch = 0 } = decode(bytes, read).continuation ?? {};
  return { lineage, firstEpoch };
}

/** @param {{power: number | string}[]} seats */
const powerOf = (seats) => seats.reduce((total, { power }) => total + BigInt(power), 0n);

/**
 * What a user of an ancestor chain must know before following its restart. Anyone can derive a
 * restart, so this omits the new genesis hash.
 * @param {Uint8Array} bytes the new genesis
 * @param {{genesisHash: string, height?: number}} trusted with its newest verified block
 * @returns {any} null unless the genesis continues the trusted chain
 */
export function describeRestart(bytes, trusted) {
  const { time, continuation } = decode(bytes, read);
  const at = continuation?.lineage.findIndex((each) => each.genesisHash === trusted.genesisHash);
  if (!(at >= 0)) return null;
  const { height, lineage, seats, lostSeats, absent, amendments, deactivatedPower } = continuation;
  return {
    height, timeMs: time, count: lineage.length - at,
    droppedBlocksMin: Math.max(0, (trusted.height ?? 0) - lineage[at].height),
    excluded: absent,
    lostSeats: lostSeats?.map(({ moniker, power }) => ({ moniker, power: BigInt(power) })) ?? null,
    retainedPower: powerOf(seats),
    totalPower: lostSeats ? powerOf([...seats, ...lostSeats]) + deactivatedPower : null,
    amendments,
  };
}

/** The accounts that a chain begins with; only a development chain gives them names. */
export const readAccounts = (bytes) => decode(bytes, read).accounts;

const order = (one, other) => (one.power === other.power
  ? (toHex(one.key) < toHex(other.key) ? -1 : 1) : (one.power > other.power ? -1 : 1));

export async function readGenesis(bytes) {
  const { entries, delegations, ...genesis } = decode(bytes, read);
  const seats = genesis.continuation?.seats.map(({ key, power }) =>
    ({ key: fromHex(key), power: BigInt(power) }));
  const validators = seats ?? await Promise.all(entries.map(async ({ operatorKey, key, power }) => {
    const operator = toHex(await addressOfKey(operatorKey));
    return { key, power: delegations.reduce((total, [, validator, amount]) =>
      total + (validator === operator ? amount : 0n), power) };
  }));
  return { ...genesis, hash: await hashOf('alt.genesis.v1', bytes),
    validators: validators.sort(order) };
}
