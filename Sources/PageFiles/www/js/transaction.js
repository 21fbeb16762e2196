// How a transaction is built, tried, signed and followed until it is final.

import { writeActions } from './actions.js';
import { Problem, Writer, addressBytes, chain, concat, digest, fromHex, get, pageProblem, post,
  sign, sleep, toHex, utf8 } from './kit.js';

/** What a signature adds to the gas of a dry run without one. */
const signatureGas = 10_000 + 96 * 10;
/** In this order: the highest fee is set aside first, so that who has little needs less gas. */
const trialGas = [10_000_000, 1_000_000, 200_000, 60_000];
const shortOfFunds = ['bank.insufficient_funds', 'bank.balance_too_small', 'fee.cannot_pay'];

function bytesOf(transaction) {
  const writer = new Writer()
    .text(transaction.chainID).raw(addressBytes(transaction.sender))
    .u64(transaction.sequence).u16(0).u64(transaction.validUntil)
    .u64(transaction.maxFee).u64(transaction.gasLimit).u8(0);
  writeActions(writer, transaction.actions);
  return writer.blob(utf8(transaction.memo ?? '')).bytes;
}

const atPrice = (gas, { numerator, denominator }) =>
  (BigInt(gas) * BigInt(numerator) + BigInt(denominator) - 1n) / BigInt(denominator);

/**
 * Tries what an account asks for, and settles its gas and its highest fee.
 *
 * @returns `{ transaction, simulation }`
 * @throws the problem that sending it would meet.
 */
export async function plan({ address: sender, publicKey: own }, actions, memo) {
  const [account, { height }] = await Promise.all([get(`accounts/${sender}`), get('status')]);
  const { publicKey, keys = [{ publicKey, weight: 1 }], threshold = 1 } = account.authority;
  const signs = (key) => key.publicKey === toHex(own) && key.weight >= threshold;
  if (keys[0].publicKey && !keys.some(signs)) {
    throw pageProblem('other_keys', 'This account has changed its keys.',
      'The one in this browser is not enough. Sign in a terminal.');
  }
  const floor = chain.parameter('fees.priceFloor');
  const transaction = {
    chainID: chain.chainID, sender, sequence: account.pendingSequence, actions, memo,
    // What a lost transaction can still do ends soon. By chance, so that two windows that send the
    // same do not make the same bytes.
    validUntil: height + 1_000 + Math.floor(Math.random() * 9_000),
  };
  let simulation;
  for (const gas of trialGas) {
    Object.assign(transaction, { gasLimit: gas, maxFee: atPrice(gas, floor) });
    const answer = await post('txs/simulate', concat(bytesOf(transaction), [0]));
    // With less gas it may be the gas that does not suffice; the money is what the person lacks.
    if (simulation && answer.code !== 'ok' && !shortOfFunds.includes(answer.code)) break;
    simulation = answer;
    if (!shortOfFunds.includes(answer.code)) break;
  }
  if (simulation.code !== 'ok') throw new Problem({ ...simulation, detail: simulation.error }, 422);
  // What others do meanwhile can lead a contract to write more than in its trial.
  const spare = actions.some(({ type }) => type === 'callContract') ? 128_000 : 0;
  const gasLimit = Math.ceil((Number(simulation.gasUsed) + signatureGas) * 1.25) + spare;
  let maxFee = atPrice(gasLimit, floor);
  if (simulation.pool) {
    const { leastFee } = simulation.pool;
    if (!leastFee) throw new Problem({ ...simulation.pool, detail: simulation.pool.error }, 503);
    maxFee = atPrice(gasLimit, { numerator: leastFee, denominator: transaction.gasLimit });
  }
  return { transaction: { ...transaction, gasLimit, maxFee }, simulation };
}

/** @returns the bytes to send. */
export async function signed(transaction, key) {
  const plain = bytesOf(transaction);
  const signature = await sign(key, await digest('alt.tx.v1', fromHex(chain.genesisHash), plain));
  return concat(plain, [1], key.publicKey, signature);
}

/**
 * Sends a transaction and waits until it is final.
 *
 * Where the node stops answering the same bytes go out again and again: they happen once, however
 * often they arrive.
 *
 * @param onSilence is told that it is not known yet whether the transaction arrived.
 * @returns the transaction with its receipt.
 * @throws the problem of a transaction that did not happen and will not.
 */
export async function send(bytes, onSilence) {
  for (;;) {
    try {
      return await post('txs', bytes, { wait: 'final', timeout: 10_000 });
    } catch (problem) {
      const isOpen = !problem.status || problem.status === 429 || problem.status >= 500;
      if (!isOpen) throw problem;
      onSilence?.();
      await sleep(1_500);
    }
  }
}
