// Transaction fees.

/** @typedef {bigint | number | string} Integer */
/** @typedef {{numerator: Integer, denominator: Integer}} GasPrice */

/** The highest price that the automatic fee outbids, as a multiple of the price floor. */
const FLOOR_MULTIPLE_MAX = 100n;

/**
 * The fee for an amount of gas, rounded up.
 * @param {Integer} gas
 * @param {GasPrice} price
 */
export const atPrice = (gas, { numerator, denominator }) =>
  (BigInt(gas) * BigInt(numerator) + BigInt(denominator) - 1n) / BigInt(denominator);

/**
 * Raises a fee to an eighth above the price paid in full blocks.
 * @param {bigint} fee
 * @param {Integer} gas
 * @param {GasPrice} [congestion] absent unless blocks are full
 */
export function outbid(fee, gas, congestion) {
  if (!congestion) return fee;
  const raised = atPrice(gas, {
    numerator: 9n * BigInt(congestion.numerator),
    denominator: 8n * BigInt(congestion.denominator),
  });
  return raised > fee ? raised : fee;
}

/**
 * The maximum fee to offer. Unpaid offers or a dishonest node can report any price, so it is capped.
 * @param {Integer} gas
 * @param {GasPrice} floor
 * @param {{admission?: GasPrice, congestion?: GasPrice}} reported `admission` is the price that the
 *   mempool requires, which already includes the raise by an eighth
 */
export function automaticFee(gas, floor, { admission, congestion }) {
  const minimum = atPrice(gas, floor);
  const admitted = atPrice(gas, admission ?? floor);
  const wanted = outbid(admitted > minimum ? admitted : minimum, gas, congestion);
  const numerator = FLOOR_MULTIPLE_MAX * BigInt(floor.numerator);
  const cap = outbid(minimum, gas, { ...floor, numerator });
  return { maxFee: wanted > cap ? cap : wanted, isFeeCapped: wanted > cap };
}

/**
 * The fee that a review shows and the user approves. Other transactions can add gas before the user
 * signs, so it is half above the estimate. The signed fee is only what is needed then.
 * @param {{maxFee: Integer}} transaction
 */
export const feeCeiling = ({ maxFee }) => (3n * BigInt(maxFee)) / 2n;

/** Executing a list of payments, or casting several ballots, takes more gas than proposing it. */
export const FOLLOW_UP_FEE_MULTIPLE = 5n;

/**
 * The maximum fee of a second transaction that is signed without a review of its own.
 * @param {{maxFee: Integer}} reviewed the first transaction
 */
export const followUpCeiling = (reviewed) => FOLLOW_UP_FEE_MULTIPLE * feeCeiling(reviewed);
