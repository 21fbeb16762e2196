// Suggests validators for new stake.

import { lookalikes } from '../session.js';

/** @typedef {Record<string, any>} Fields */

/** @typedef {Fields & {operator: string, moniker: string}} Validator */

/** A validator's stake counts up to this multiple of its self-bond (`GenesisEntry.backingMax`). */
const BACKING_MAX = 20n;

/**
 * The validators with capacity for an amount, best first: active, without offences or a confusable
 * name, with at most the median commission, and then smallest first to spread the voting power.
 * @type {(validators: Validator[], amount: bigint) => Validator[]}
 */
export function validatorsWithCapacity(validators, amount) {
  const open = validators.filter(
    ({ status, bonded, selfBond }) =>
      ['active', 'candidate'].includes(status) &&
      BigInt(bonded) + amount <= BACKING_MAX * BigInt(selfBond),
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
    if (each.offences.length || lookalikes.has(each.operator)) return 2;
    return rate(each) > median ? 1 : 0;
  };
  return open.sort((one, other) => rank(one) - rank(other) || one.bonded - other.bonded);
}
