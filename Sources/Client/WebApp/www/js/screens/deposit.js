// A form to contribute all or part of a proposal's missing deposit.

import { inputText, parsePositiveAmount } from '../client/index.js';
import { rightsOf } from '../model/accounts/authority.js';
import { feeReserve } from '../model/accounts/staking.js';
import { contributionMin } from '../model/governance/governance.js';
import { provenProposal } from '../model/governance/proposals.js';
import { gather, list } from '../model/node.js';
import { chain, me, nativeOf } from '../model/session.js';
import { Mistake, parseField, reading } from '../components/forms.js';
import {
  column,
  field,
  form,
  goTo,
  heading,
  link,
  paragraph,
  small,
  userText,
} from '../components/parts.js';
import { titleOf } from '../components/proposals.js';
import { refund } from '../components/say.js';
import { sure } from '../components/verification.js';

/** @typedef {Record<string, any>} Fields */

/** @param {Fields} page */
export const load = ({ id }) =>
  gather({
    proposal: provenProposal(id),
    deposits: list(`gov/proposals/${id}/deposits`),
    account: me && rightsOf(me.address),
  });

/**
 * All that is missing, or as many whole tokens as the balance allows after later fees.
 * @type {(missing: bigint, minimum: bigint, balance: bigint) => bigint}
 */
export function suggestedContribution(missing, minimum, balance) {
  const spare = balance - feeReserve();
  if (spare >= missing) return missing;
  const whole = spare - (spare % 10n ** BigInt(chain.decimals));
  return whole > minimum ? whole : minimum;
}

/** @param {Fields} page */
export function view({ id, data: { proposal, deposits, account }, state }) {
  const { deposit, status } = proposal;
  const head = heading(
    'Add to the deposit',
    [`Proposal ${proposal.id}: `, userText(titleOf(proposal))],
    link(`proposals/${id}`, 'Back to the proposal'),
  );
  const missing = BigInt(deposit.missing);
  if (!missing || !['draft', 'deposit'].includes(status))
    return column(head, paragraph('This proposal needs no further deposit.'));
  if (!me) return column(head, paragraph([link('wallet', 'Set up a wallet'), ' to contribute.']));
  const hasDeposited = deposits.some((/** @type {Fields} */ each) => each.account === me.address);
  const minimum = contributionMin(deposit, hasDeposited);
  const balance = BigInt(nativeOf(account));
  // Another contribution must not change a field that the user is looking at.
  state.suggested ??= inputText(suggestedContribution(missing, minimum, balance), chain.decimals);
  const review = reading((/** @type {FormData} */ typed) => {
    const amount = BigInt(parseField(typed, 'amount', parsePositiveAmount, chain));
    if (amount < minimum || amount > missing)
      throw new Mistake('amount', `Enter ${chain.exact(minimum)} to ${chain.exact(missing)}.`);
    goTo('do/deposit', { id, amount: inputText(amount, chain.decimals) });
  });
  return column(
    head,
    paragraph([
      sure(proposal, chain.exact(missing)),
      ` of ${chain.exact(deposit.required)} is missing.`,
      status === 'deposit' && ' You can give a part, and others can add the rest.',
    ]),
    form(review, 'Review', [
      field({
        name: 'amount',
        label: 'Amount',
        value: state.suggested,
        unit: chain.symbol,
        mode: 'decimal',
        required: true,
        hint: [
          `At least ${chain.exact(minimum)}. You have `,
          sure(account, chain.has(balance)),
          '.',
        ],
      }),
      small(refund),
    ]),
  );
}
