// States a form's cost before the user fills it in, and explains a shortfall there and in reviews.

import { atPrice, hasRule } from '../client/index.js';
import { REFUNDS_MAX, depositRefund, depositedIn } from '../model/governance/governance.js';
import { get, list } from '../model/node.js';
import { rightsOf } from '../model/accounts/authority.js';
import { chain, maturedStake, me, membershipIn, nativeOf, whoText } from '../model/session.js';
import { capital, duration } from '../model/text/format.js';
import { labelOf, loadLabels, lookUp } from '../model/text/labels.js';
import { bold, caution, paragraph, small } from './parts.js';
import { nativeBudgets, withoutStreamTransfers } from '../model/treasury/streams.js';

/** @typedef {Record<string, any>} Fields */
/**
 * @typedef {object} Cost
 * @property {bigint} [amount] the lowest cost, without the fee
 * @property {boolean} [isLowerBound] whether the real cost can be far higher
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

/**
 * The native tokens that an account can use although they are not in its balance. Unverified.
 * @param {string} address
 */
async function otherFunds(address) {
  const [history, stake, streams] = await Promise.all([
    list(`accounts/${address}/history`, {}, 100),
    get(`accounts/${address}/stake`, { limit: 100 }),
    list('streams', { recipient: address }),
  ]);
  let claimable = BigInt(stake.claimable) + maturedStake(stake);
  for (const stream of streams) claimable += stream.asset ? 0n : BigInt(stream.claimable);
  for (const id of depositedIn(address, history).slice(0, REFUNDS_MAX))
    claimable += await depositRefund(await get(`gov/proposals/${id}`), address, list);
  return { claimable, budgets: nativeBudgets(address, streams) };
}

/**
 * Prefers the account's own funds. They load in the background, and the screen then redraws.
 * @type {(address: string, missing: bigint) => string}
 */
export function fundingAdvice(address, missing) {
  const { claimable = 0n, budgets = [] } =
    lookUp(`funds ${address}`, () => otherFunds(address)) ?? {};
  if (claimable >= missing)
    return `${chain.has(claimable)} is unclaimed: claim it under “To do” on Home.`;
  const budget = budgets.find(({ managed }) => BigInt(managed?.available) >= missing);
  if (budget) {
    return `Budget ${budget.id} has ${chain.has(budget.managed?.available)} available: pay from the
      budget, or pay this account from it first.`;
  }
  return membershipIn(address)
    ? `Send the committee ${chain.symbol}, or propose a budget on its page.`
    : `Ask another member to send you ${chain.symbol}, or unbond any stake, which takes at least
      ${duration(Number(chain.parameter('staking.unbonding')))}.`;
}

/**
 * Loads in the background, so that a form neither waits for the balance nor fails without it.
 * @type {(page: Fields, address: string) => bigint | undefined}
 */
function balanceOf(page, address) {
  const key = `balance.${address}`;
  /** @param {bigint} balance */
  const show = (balance) => balance === page.state[key] || page.set({ [key]: balance });
  page.recall(key, async () => BigInt(nativeOf(await rightsOf(address)))).then(show, () => {});
  return page.state[key];
}

/**
 * Comes first in every form that leads to a transaction. It never blocks the form, because the
 * review's dry run has the exact cost. A fee alone is mentioned only if the payer cannot afford it.
 * @type {(page: Fields, cost?: Cost) => unknown}
 */
export function costNotice(page, cost = {}) {
  const { amount = 0n, text, payer = me?.address, remedy = '' } = cost;
  const bound = cost.isLowerBound ? 'at least' : 'about';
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
      caution('care small', `You need ${bound} ${chain.lacks(needed - balance)} more.`, [
        !text && available,
        ` ${fundingAdvice(String(payer), needed - balance)} ${remedy}`,
      ]),
  ];
}

/**
 * The ledger's errors call every budget and grant a stream.
 * @type {(problem: Fields) => Fields}
 */
export function withStreamKind(problem) {
  const id = Number(problem.facts?.stream?.value);
  if (!id) return problem;
  lookUp(`streams${id}`, () => loadLabels([id]));
  const kind = labelOf(id)?.kind ?? '';
  if (!['budget', 'grant'].includes(kind)) return problem;
  /** @param {string} word */
  const noun = (word) => (word === 'Stream' ? capital(kind) : kind);
  return { ...problem, message: problem.message.replace(/\bstream(?= \d+\b(?! is a))/i, noun) };
}

/**
 * Rewords a dry run's failure if one of the payers lacks native tokens, or a budget lacks funds.
 * @type {(problem: Fields, payers: (string | undefined)[], remedy?: string) => Fields}
 */
export function explainShortfall(problem, payers, remedy = '') {
  const { code, facts } = problem;
  const { account, balance, needed } = facts ?? {};
  const isFee = code === 'fee.cannot_pay';
  const isShort = isFee || code === 'bank.insufficient_funds';
  if (!isShort || !account || !payers.includes(account.value) || needed.asset)
    return withStreamKind(problem);
  const missing = BigInt(needed.value) - BigInt(balance.value);
  const [price, available] = [chain.exact(needed.value), chain.exact(balance.value)];
  // A committee's members pay its fees.
  const feeRemark = membershipIn(account.value)
    ? ', but it has only'
    : '. The fee is set aside first, which leaves';
  const reason = isFee
    ? `The fee is at least ${price}, and ${available} is available.`
    : `This needs ${price}${feeRemark} ${available} available.`;
  const reserve =
    !isFee && minimumBalance()
      ? `An account in use also keeps at least ${chain.exact(minimumBalance())}.`
      : '';
  return {
    code,
    message: `${whoText(account.value)} is about ${chain.lacks(missing)} short.`,
    hint: `${reason} ${reserve} ${fundingAdvice(account.value, missing)} ${remedy}`,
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
