// The validators that a chain begins with, out of its genesis.

import { addressOfKey } from '../address.js';
import { Reader, toHex } from '../bytes.js';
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
  ...numbered(52, 'gov.', 'executionWindow petitionPeriod secondCall'),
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

function read(reader) {
  const { chainID, time } = readHead(reader);
  const parameters = readParameters(reader);
  const accounts = reader.list(readAccount);
  readAmounts(reader);
  const entries = reader.list(readEntry);
  const delegations = reader.list(() => [reader.raw(32), toHex(reader.raw(32)), reader.u64()]);
  // Version 1 has no name.
  if (reader.rest) reader.text();
  // Optional sections, such as authorities and committees, may follow; the state proves them.
  if (accounts.length) reader.raw(reader.rest);
  return { chainID, time, parameters, accounts, entries, delegations };
}

/** The accounts that a chain begins with; only a development chain gives them names. */
export const readAccounts = (bytes) => decode(bytes, read).accounts;

const order = (one, other) => (one.power === other.power
  ? (toHex(one.key) < toHex(other.key) ? -1 : 1) : (one.power > other.power ? -1 : 1));

export async function readGenesis(bytes) {
  const { entries, delegations, ...genesis } = decode(bytes, read);
  const validators = await Promise.all(entries.map(async ({ operatorKey, key, power }) => {
    const operator = toHex(await addressOfKey(operatorKey));
    return { key, power: delegations.reduce((total, [, validator, amount]) =>
      total + (validator === operator ? amount : 0n), power) };
  }));
  return { ...genesis, hash: await hashOf('alt.genesis.v1', bytes),
    validators: validators.sort(order) };
}
