// The chain's parameters, and what depends on its protocol version.

import { RULES } from './Generated/actions.js';
import { keys } from './Generated/state.js';
import { traitsOf } from './wire.js';

/** @typedef {{parameter: (name: string) => unknown, protocolVersion: number}} Chain */
/** @import {ProvenState} from './light/blocks.js' */
/** @import {Head} from './types.js' */

export const FILE_LIFETIME_MS = 7 * 86_400_000;
/** The ledger's limit of 2,000,000, less a margin for nodes that lag. */
export const FILE_BLOCKS_MAX = 1_999_000;

/** @type {(chain: Chain, rule: keyof RULES) => boolean} */
export const hasRule = (chain, rule) => chain.protocolVersion >= RULES[rule];

/** @type {(chain: Chain, type: string) => boolean} */
export const hasAction = (chain, type) => chain.protocolVersion >= (traitsOf({ type }).since ?? 1);

/**
 * Whether debate, ranked votes, budgets, grants, vesting, invitations and profiles exist.
 * @param {Chain} chain
 */
export const hasCommunity = (chain) => hasRule(chain, 'hasCommunityFeatures');

/** @param {Chain} chain */
export const hasCommittees = (chain) => hasRule(chain, 'hasCommittees');

/**
 * Whether elected committees' motions can wait, and holders can suspend and ratify committees.
 * @param {Chain} chain
 */
export const hasOversight = (chain) => hasAction(chain, 'suspendCommittee');

/** @type {(file: {validUntil: number, expiresAtMs?: number}, head: Head) => boolean} */
export const isExpired = ({ validUntil, expiresAtMs }, { height, timeMs }) =>
  validUntil <= height || (expiresAtMs != null && expiresAtMs <= timeMs);

/**
 * The median time between blocks.
 * @param {{timeMs: number}[]} blocks newest first
 */
export function pace(blocks) {
  const gaps = blocks.slice(1).map(({ timeMs }, index) => blocks[index].timeMs - timeMs);
  return gaps.sort((one, other) => one - other)[Math.floor(gaps.length / 2)];
}

/**
 * The expiry of a version 3 transaction file. The height allows for blocks at the maximum rate.
 * @param {Chain} chain
 * @param {number} height
 * @param {number} nowMs
 */
export function fileExpiry(chain, height, nowMs) {
  const intervalMs = Math.max(1, Number(chain.parameter('consensus.blockInterval')));
  const blocks = Math.floor(FILE_LIFETIME_MS / intervalMs) + 1_000;
  return {
    expiresAtMs: nowMs + FILE_LIFETIME_MS,
    validUntil: height + Math.min(blocks, FILE_BLOCKS_MAX),
  };
}

// MARK: Parameters

/** @type {(first: number, prefix: string, names: string) => [number, string][]} */
const numbered = (first, prefix, names) =>
  names.split(/\s+/).map((name, index) => [first + index, prefix + name]);

/** By the number that the state stores, as in `ParameterID.swift`. */
export const parameterNames = new Map([
  ...numbered(
    1,
    'consensus.',
    `blockInterval idleInterval leaderTimeoutExtra advanceTimeoutExtra
    retryInterval epochLength`,
  ),
  ...numbered(16, '', 'block.gasLimit fees.priceFloor'),
  ...numbered(
    32,
    'staking.',
    `minSelfBond minDelegation minValidators maxValidators unbonding
    warmUp exitPeriod treasuryShare commissionFloor inflationMin inflationMax inflationChange
    bondedGoal equivocationCut downtimeCut yieldMax`,
  ),
  ...numbered(48, 'gov.', 'depositBase depositPeriod'),
  ...numbered(50, 'treasury.', 'outflowFloorSmall outflowFloorLarge'),
  ...numbered(52, 'gov.', 'executionWindow petitionPeriod secondCall committeeDelay'),
  [64, 'contracts.byteDeposit'],
  ...[
    'text',
    'fast',
    'spendSmall',
    'spendMedium',
    'spendLarge',
    'param',
    'people',
    'protocol',
    'constitution',
  ].flatMap((track, index) =>
    numbered(
      256 + 16 * index,
      `gov.${track}`,
      'Deposit Period Confirm Quorum Approve MinYes Delay Places',
    ),
  ),
]);

/** @type {(record: {values: {number: number, value: any}[]}) => Map<number, any>} */
export const parametersByNumber = ({ values }) =>
  new Map(values.map(({ number, value }) => [number, value]));

/** @param {ProvenState} state */
export const provenParameters = async (state) =>
  parametersByNumber(await state.get(keys.parameters()));
