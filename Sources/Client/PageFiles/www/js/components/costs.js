// States a form's cost before the user fills it in, and explains a shortfall there and in reviews.

import { atPrice, hasRule } from '../client/index.js';
import { get } from '../model/node.js';
import { chain, me, membershipIn, nativeOf, whoText } from '../model/session.js';
import { duration } from '../model/text/format.js';
import { labelOf } from '../model/text/labels.js';
import { bold, caution, paragraph, small } from './parts.js';
import { withoutStreamTransfers } from '../model/treasury/streams.js';

/** @typedef {Record<string, any>} Fields */
/**
 * @typedef {object} Cost
 * @property {bigint} [amount] the lowest cost, without the fee
 * @property {string} [text] describes that amount, such as “a deposit of 100 ALT”
 * @property {string} [payer] by default, the active account
 * @property {string} [remedy] a cheaper alternative, offered on a shortfall
 */

/** The gas limit of the cheapest everyday transaction. Only a dry run gives the exact fee. */
const GAS_LOW = 60_000;
const MINIMUM_BALANCE_GAS = 4_000_000;

/** @param {number} gas */
const priceOf = (gas) => atPrice(gas, chain.parameter('fees.priceFloor'));

const minimumBalance = () =>
  hasRule(chain, 'chargesBalanceDeposits') ? priceOf(MINIMUM_BALANCE_GAS) : 0n;

/** @type {(byteCount: number) => Cost} */
export function storageCost(byteCount) {
  const amount = BigInt(byteCount) * BigInt(chain.parameter('contracts.byteDeposit') ?? 0);
  return { amount, text: `a storage deposit of at least ${chain.exact(amount)}` };
}

/**
 * The price of an account record. The ledger may waive it, so it never counts as a shortfall.
 * @type {(multiple: bigint, purpose: string) => Cost}
 */
export const recordCost = (multiple, purpose) =>
  hasRule(chain, 'chargesAccountRecords')
    ? { text: `up to ${chain.exact(multiple * minimumBalance())} ${purpose}` }
    : {};

const fundingAdvice = () => `Ask another member to send you ${chain.symbol}, or unbond any stake,
  which takes at least ${duration(Number(chain.parameter('staking.unbonding')))}.`;

/**
 * Loads in the background, so that a form neither waits for the balance nor fails without it.
 * @type {(page: Fields, address: string) => bigint | undefined}
 */
function balanceOf(page, address) {
  const key = `balance.${address}`;
  /** @param {bigint} balance */
  const show = (balance) => balance === page.state[key] || page.set({ [key]: balance });
  page
    .recall(key, async () => BigInt(nativeOf(await get(`accounts/${address}`))))
    .then(show, () => {});
  return page.state[key];
}

/**
 * Comes first in every form that leads to a transaction. It never blocks the form, because the
 * review's dry run has the exact cost. A fee alone is mentioned only if the payer cannot afford it.
 * @type {(page: Fields, cost?: Cost) => unknown}
 */
export function costNotice(page, cost = {}) {
  const { amount = 0n, text, payer = me?.address, remedy = '' } = cost;
  const balance = payer ? balanceOf(page, payer) : undefined;
  const isMotion = Boolean(membershipIn(payer));
  // A fee alone may drain an account, but a payment must leave the minimum balance.
  const needed = (isMotion ? 0n : priceOf(GAS_LOW)) + (amount && amount + minimumBalance());
  const owner = isMotion || (payer && payer !== me?.address) ? `${whoText(payer)} has` : 'You have';
  const available = balance !== undefined && ` ${owner} ${chain.has(balance)} available.`;
  return [
    text && paragraph([bold('Cost: '), `${text}, plus a fee.`, available], 'small'),
    isMotion && small('This opens a motion: you pay the fee and a refundable deposit yourself.'),
    balance !== undefined &&
      balance < needed &&
      caution('care small', `You need about ${chain.lacks(needed - balance)} more.`, [
        !text && available,
        ` ${fundingAdvice()} ${remedy}`,
      ]),
  ];
}

/**
 * Rewords a dry run's failure if one of the payers lacks native tokens, or a budget lacks funds.
 * @type {(problem: Fields, payers: (string | undefined)[], remedy?: string) => Fields}
 */
export function explainShortfall(problem, payers, remedy = '') {
  const { code, facts } = problem;
  const { account, balance, needed, stream } = facts ?? {};
  if (code === 'stream.above_allowance' && labelOf(Number(stream?.value))?.kind === 'budget')
    return { ...problem, message: problem.message.replace(/\bStream\b/, 'Budget') };
  const isFee = code === 'fee.cannot_pay';
  const isShort = isFee || code === 'bank.insufficient_funds';
  if (!isShort || !account || !payers.includes(account.value) || needed.asset) return problem;
  const missing = BigInt(needed.value) - BigInt(balance.value);
  const [price, available] = [chain.exact(needed.value), chain.exact(balance.value)];
  const reason = isFee
    ? `The fee is at least ${price}, and ${available} is available.`
    : `This needs ${price}. The fee is set aside first, which leaves ${available} available.`;
  const reserve =
    !isFee && minimumBalance()
      ? `An account in use also keeps at least ${chain.exact(minimumBalance())}.`
      : '';
  return {
    code,
    message: `${whoText(account.value)} is about ${chain.lacks(missing)} short.`,
    hint: `${reason} ${reserve} ${fundingAdvice()} ${remedy}`,
  };
}

/** @typedef {{type: string, from?: string, to?: string, amount?: string}} ChainEvent */

/**
 * Separates the sender's storage costs from a dry run's other events, so that a review shows each
 * payment once.
 * @param {ChainEvent[]} events
 * @param {{sender: string, actions: {type: string}[]}} transaction
 * @param {{depositAccount: string | null, treasury: string}} chain
 */
export function splitStorageCosts(events, { sender, actions }, { depositAccount, treasury }) {
  // With any other action, a transfer to the treasury could be an ordinary payment.
  const onlySetsKeys = actions.every(({ type }) =>
    ['stopChange', 'setAuthority', 'createAccount'].includes(type),
  );
  const costs = { deposit: 0n, fee: 0n, events: /** @type {ChainEvent[]} */ ([]) };
  for (const event of withoutStreamTransfers(events)) {
    const { type, from, to, amount = 0 } = event;
    const isPayment = type === 'transferred' && from === sender;
    // A candidate's deposit shares the account of storage deposits, but has its own event.
    if (isPayment && events[events.indexOf(event) + 1]?.type === 'nominated') continue;
    if (isPayment && to === depositAccount) costs.deposit += BigInt(amount);
    else if (isPayment && to === treasury && onlySetsKeys) costs.fee += BigInt(amount);
    else costs.events.push(event);
  }
  return costs;
}
