// Builds, signs and submits transactions. The node supplies only sequence, expiry, gas and fee.

import { checkedActions } from './actions.js';
import { AlthingError, checkOptions, ensure, fromNode, rethrow, unsigned } from './errors.js';

/** @import * as SDK from './types.js' */
/** @import {Layer} from './layer.js' */
/** @import {Verifier} from './verifier.js' */
/** @typedef {{client: SDK.Client, verifier: Verifier, queues: Map<string, unknown>}} Context */

const FEE_MAX = 100_000n;
const TIMEOUT_MS = 120_000;
/** Twice the longest validity that `plan` chooses. */
const VALIDITY_BLOCKS_MAX = 20_000;
const BASIS_POINTS = 10_000;
const SUBMIT_OPTIONS = ['memo', 'maxFee', 'timeoutMs'];

/** @type {(layer: Layer, secret: string, index: number) => Promise<Uint8Array>} */
async function seedOf(layer, secret, index) {
  const message = 'The secret must be a valid recovery phrase or a 64-digit hexadecimal seed.';
  ensure(typeof secret === 'string', message);
  if (/^[\da-f]{64}$/i.test(secret.trim())) {
    ensure(index === 0, 'index applies only to a recovery phrase.');
    return layer.fromHex(secret.trim());
  }
  const words = layer.wordsIn(secret.toLowerCase());
  // The complaint quotes a word, which must not reach a log.
  ensure(!(await layer.complaint(words)), message);
  return layer.seedOf(words, index);
}

/** @param {SDK.Choice} choice */
function weightsOf(choice) {
  const none = { yes: 0, no: 0, abstain: 0, veto: 0 };
  const given = typeof choice === 'string' ? { [choice]: BASIS_POINTS } : choice;
  ensure(
    Object.keys(given ?? {}).every((name) => Object.hasOwn(none, name)) &&
      Object.values(given ?? {}).reduce((sum, weight) => sum + weight, 0) === BASIS_POINTS,
    'Vote yes, no, abstain or veto, or give these weights that add up to 10,000.',
  );
  return { ...none, ...given };
}

/** @type {(context: Context, secret: string, options: SDK.WalletOptions) => Promise<SDK.Wallet>} */
export async function openWallet({ client, verifier, queues }, secret, options) {
  const { layer, chain } = verifier;
  checkOptions(options, ['index', 'account']);
  const index = Number(unsigned('index', options.index ?? 0, 31));
  const { publicKey, privateKey } = await layer.keyFrom(await seedOf(layer, secret, index));
  const key = { kind: 'ed25519', publicKey: layer.toHex(publicKey), privateKey };
  const address = verifier.address(
    options.account ?? layer.addressText(await layer.addressOfKey(publicKey), chain.prefix),
  );

  /** @type {SDK.Wallet['submit']} */
  async function submit(given, options = {}) {
    checkOptions(options, SUBMIT_OPTIONS);
    const { memo = '', timeoutMs = TIMEOUT_MS } = options;
    ensure(typeof memo === 'string', 'memo must be a string.');
    ensure(new TextEncoder().encode(memo).length <= 256, 'memo must be at most 256 bytes.');
    ensure(typeof timeoutMs === 'number' && timeoutMs > 0, 'timeoutMs must be positive.');
    const maxFee = unsigned('maxFee', options.maxFee ?? FEE_MAX);
    const request = { address, actions: checkedActions(verifier, given), memo, maxFee };
    const run = async () => broadcast(layer, await sign(verifier, key, request), timeoutMs);
    // Concurrent transactions of one account would get the same sequence.
    const result = Promise.resolve(queues.get(address)).then(run, run);
    queues.set(address, result);
    return result.catch(rethrow).finally(() => {
      if (queues.get(address) === result) queues.delete(address);
    });
  }

  /** @type {(id: SDK.Integer, options: SDK.VoteOptions, ballotFor: Function) => Promise<any>} */
  async function cast(id, options, ballotFor) {
    checkOptions(options, ['reason', 'contentHash', ...SUBMIT_OPTIONS]);
    const proposal = await client.proposal(id);
    const { reason = '', contentHash = proposal.contentHash, ...rest } = options;
    ensure(
      contentHash === proposal.contentHash,
      `Proposal ${id} has another content hash. Review it again.`,
      'proposal.changed',
    );
    return submit([{ ...ballotFor(proposal), proposal: id, contentHash, reason }], rest);
  }

  return {
    address,
    publicKey: key.publicKey,
    submit,
    async transfer(to, amount, options = {}) {
      checkOptions(options, ['asset', ...SUBMIT_OPTIONS]);
      const { asset, ...rest } = options;
      const payment = { to: verifier.address(to), amount: unsigned('The amount', amount), asset };
      return submit([{ type: 'transfer', ...payment }], rest);
    },
    vote: (id, choice, options = {}) =>
      cast(id, options, () => ({ type: 'castBallot', weights: weightsOf(choice) })),
    rank: (id, ranks, options = {}) =>
      cast(id, options, (/** @type {any} */ proposal) => {
        ensure(layer.isRanked(proposal), `Proposal ${id} has no options. Use vote.`);
        ensure(Array.isArray(ranks), 'ranks must be an array.');
        const problem = layer.rankingProblem(ranks, proposal.options.length);
        ensure(!problem, `${problem}`);
        return { type: 'castRanking', ranks: layer.compacted(ranks) };
      }),
  };
}

/**
 * @param {Verifier} verifier
 * @param {object} key
 * @param {{address: string, actions: object[], memo: string, maxFee: bigint}} request
 */
async function sign(verifier, key, { address, actions, memo, maxFee }) {
  const { layer } = verifier;
  await verifier.refresh();
  const plan = await layer.plan(address, actions, { memo, keys: [key] });
  ensure(plan.isWhole, `This key alone cannot sign this for ${address}.`, 'wallet.cannot_sign');
  const { maxFee: fee, validUntil } = plan.transaction;
  ensure(
    fee <= maxFee,
    `The fee of up to ${fee} base units exceeds maxFee (${maxFee}). Raise it, or use another node.`,
    'wallet.fee_limit',
  );
  ensure(
    BigInt(validUntil) <= verifier.height + VALIDITY_BLOCKS_MAX,
    'The node reports a height far above its verified block. Use another node.',
    'node.bad_response',
  );
  return layer.signed(plan, [key]);
}

/** @type {(layer: Layer, bytes: Uint8Array, timeoutMs: number) => Promise<any>} */
async function broadcast(layer, bytes, timeoutMs) {
  const hash = layer.toHex(await layer.digest('alt.txid.v1', bytes));
  const deadline = Date.now() + timeoutMs;
  const unknown = `The outcome of ${hash} is unknown. Check its status before you send again.`;
  try {
    const { seconds: _, ...receipt } = await layer.send(bytes, () => {
      ensure(Date.now() < deadline, unknown, 'wallet.unconfirmed');
    });
    ensure(receipt.hash === hash && receipt.code, unknown, 'wallet.unconfirmed');
    if (receipt.code === 'ok') return receipt;
    throw new AlthingError(receipt.code, receipt.error, { hint: receipt.hint, receipt });
  } catch (error) {
    throw Object.assign(fromNode(error), { hash });
  }
}
