// Estimates a transaction's gas and fee, as `GasTrial.swift` does.

import { concat } from '../bytes.js';
import { clientProblem, nodeProblem } from '../connection.js';
import { bytesOf, hasTrait } from '../wire.js';
import { atPrice, automaticFee } from './fees.js';

/** @import {Client} from '../client.js' */
/** @import {Ratio, Simulation, Transaction} from '../types.js' */

const LIMIT_MIN = 20_000;
/** Nearly everybody can pay for this one, and only a long contract call needs more. */
const FIRST_LIMIT = 10_000_000;
/** One Ed25519 signature with its bytes. The dry run has already counted the expected ones. */
const SIGNATURE_GAS = 10_960;
/** For what other transactions add to a contract's state or to a motion meanwhile. */
const SPARE_GAS = 128_000;
const SHORT_OF_GAS = ['fee.out_of_gas', 'fee.gas_limit_too_low'];
const SHORT_OF_FUNDS = [
  'bank.insufficient_funds',
  'bank.balance_too_small',
  'fee.cannot_pay',
  'account.daily_limit',
];

/** @param {number} gas */
const plusQuarter = (gas) => gas + Math.floor(gas / 4);

/** @type {(client: Client, transaction: Transaction) => Promise<Simulation>} */
export const simulate = ({ node }, transaction) =>
  node.post('txs/simulate', concat(bytesOf(transaction), [0]));

/**
 * Searches for a gas limit that suffices and that the account can pay for, because a dry run sets
 * its whole fee aside before the actions.
 * @type {(blockLimit: number, dryRun: (limit: number) => Promise<Simulation>) =>
 *   Promise<{limit: number, simulation: Simulation, shortage?: Simulation}>}
 */
async function searchLimit(blockLimit, dryRun) {
  const first = Math.min(blockLimit, FIRST_LIMIT);
  const limits = [];
  for (let limit = LIMIT_MIN; limit < first; limit = plusQuarter(limit)) limits.push(limit);
  let index = limits.length;
  limits.push(...new Set([first, blockLimit]));
  let shortage;
  for (let [low, high] = [0, limits.length]; ; index = Math.floor((low + high) / 2)) {
    const simulation = await dryRun(limits[index]);
    if (SHORT_OF_FUNDS.includes(simulation.code)) [high, shortage] = [index, simulation];
    else if (SHORT_OF_GAS.includes(simulation.code)) low = index + 1;
    else return { limit: limits[index], simulation, shortage };
    // If a higher limit was too expensive, it is funds that the account lacks.
    if (low >= high) return { limit: limits[index], simulation: shortage ?? simulation };
  }
}

/**
 * Completes a transaction with a gas limit and a maximum fee.
 * @param {Client} client
 * @param {Omit<Transaction, 'gasLimit' | 'maxFee'>} draft
 * @throws the problem that sending it would meet
 */
export async function estimate(client, draft) {
  const floor = /** @type {Ratio} */ (client.chain.parameter('fees.priceFloor'));
  const blockLimit = Number(client.chain.parameter('block.gasLimit')) || FIRST_LIMIT;
  const { limit, simulation, shortage } = await searchLimit(blockLimit, (gasLimit) =>
    simulate(client, { ...draft, gasLimit, maxFee: atPrice(gasLimit, floor) }),
  );
  const { code, error, gasUsed, pool, congestion } = simulation;
  if (code !== 'ok') throw nodeProblem({ ...simulation, detail: error }, 422);
  if (pool && !pool.leastFee) throw nodeProblem({ ...pool, detail: pool.error }, 503);
  if (!(Number(gasUsed) <= limit))
    throw clientProblem(
      'bad_response',
      'The dry run used more gas than it had.',
      'Use another node.',
    );
  const spare = draft.actions.some(hasTrait('hasVaryingGas')) ? SPARE_GAS : 0;
  const needed = plusQuarter(Number(gasUsed) + SIGNATURE_GAS);
  // If a higher limit was too expensive, spare gas ends at the one that the payer can afford.
  const affordable = shortage ? Math.max(needed, limit) : Infinity;
  const gasLimit = Math.min(needed + spare, affordable, blockLimit);
  const admission = pool?.leastFee ? { numerator: pool.leastFee, denominator: limit } : undefined;
  const { maxFee, isFeeCapped } = automaticFee(gasLimit, floor, { admission, congestion });
  return { transaction: { ...draft, gasLimit, maxFee }, simulation, isFeeCapped };
}
