// Suggests how much a newcomer stakes, and with which validator.

import { atPrice } from '../../client/index.js';
import { commentCharge, depositTopUp } from '../governance/governance.js';
import { chain, lookalikes } from '../session.js';

/** @typedef {Record<string, any>} Fields */

/** @typedef {Fields & {operator: string, moniker: string}} Validator */

/** Enough for several hundred votes. */
const RESERVE_GAS = 100_000_000;
const RESERVE_COMMENTS = 100n;
/** The tracks of a poll, an election, and a small or medium spend. */
const ORDINARY_TRACKS = ['text', 'spendSmall', 'spendMedium', 'people'];

/** @returns {bigint} */
export const feeReserve = () => atPrice(RESERVE_GAS, chain.parameter('fees.priceFloor'));

/** @param {(...factors: number[]) => number} pick chooses among the ordinary tracks */
function ordinaryDeposit(pick) {
  const factors = ORDINARY_TRACKS.map((track) => Number(chain.parameter(`gov.${track}Deposit`)));
  return BigInt(chain.parameter('gov.depositBase')) * BigInt(pick(...factors));
}

/** The least that a proposer must pay. Others can contribute the rest. */
export const proposalDepositMin = () => depositTopUp(ordinaryDeposit(Math.min), 0n, true);

/** Fees, comments and the deposit of an ordinary proposal. */
const wantedReserve = () =>
  feeReserve() + RESERVE_COMMENTS * commentCharge(1) + ordinaryDeposit(Math.max);

/**
 * Only the fees may make the reserve exceed a quarter of the amount. `althing invite accept`
 * follows the same rule.
 * @param {bigint | string} amount
 */
export function stakeAfterReserve(amount) {
  const [fees, wanted, quarter] = [feeReserve(), wantedReserve(), BigInt(amount) / 4n];
  const minimum = BigInt(chain.parameter('staking.minDelegation'));
  const affordable = wanted < quarter ? wanted : quarter;
  const rest = BigInt(amount) - (affordable > fees ? affordable : fees);
  return rest > minimum ? rest : minimum;
}

/** Below this share of its duties, a validator risks being jailed. */
const UPTIME_MIN = 0.9;
/** Fewer duties say nothing about a validator. */
const DUTIES_MIN = 10;

/**
 * Whether a validator is active and online, without offences or a confusable name.
 * @param {Validator} validator
 */
export function isSound({ status, offences, operator, uptime, lastUptime }) {
  const [done, expected] = ['done', 'expected'].map(
    (name) => (uptime?.[name] ?? 0) + (lastUptime?.[name] ?? 0),
  );
  const isOnline = expected < DUTIES_MIN || done >= UPTIME_MIN * expected;
  return status === 'active' && isOnline && !offences.length && !lookalikes.has(operator);
}

/** A validator's stake counts up to this multiple of its self-bond. */
const selfBondMultiple = () => BigInt(chain.selfBondMultiple ?? 20);

/**
 * The validators with capacity for an amount, best first: sound, with at most the median
 * commission, and then smallest first to spread the voting power.
 * @type {(validators: Validator[], amount: bigint) => Validator[]}
 */
export function validatorsWithCapacity(validators, amount) {
  const open = validators.filter(
    ({ status, bonded, selfBond }) =>
      ['active', 'candidate'].includes(status) &&
      BigInt(bonded) + amount <= selfBondMultiple() * BigInt(selfBond),
  );
  /** @param {Validator} validator */
  const rate = ({ commission, rise }) => rise?.commission ?? commission;
  const rates = validators
    .filter(({ status }) => status === 'active')
    .map(rate)
    .sort((one, other) => one - other);
  const median = rates[(rates.length - 1) >> 1];
  /** @param {Validator} each */
  const rank = (each) => {
    if (each.status !== 'active') return 3;
    if (!isSound(each)) return 2;
    return rate(each) > median ? 1 : 0;
  };
  return open.sort((one, other) => rank(one) - rank(other) || one.bonded - other.bonded);
}
