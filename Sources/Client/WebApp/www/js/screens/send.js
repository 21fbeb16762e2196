// A form to send tokens, from the user's account or from the committee in `?as=`.

import { parsePositiveAmount } from '../client/index.js';
import { rightsOf } from '../model/accounts/authority.js';
import { inUnits } from '../model/text/format.js';
import { actorFor, chain, me } from '../model/session.js';
import { costNotice } from '../components/costs.js';
import { parseField, readScalar, reading, withFullSymbol } from '../components/forms.js';
import { asked, column, field, form, goTo, heading, link, select, who }
  from '../components/parts.js';

/** @param {Record<string, any>} page */
export const load = async ({ query, recall }) =>
  me && rightsOf(await actorFor(query.get('as'), recall));

export function view(page) {
  const { data: account, query } = page;
  const as = account && query.get('as');
  const assets = account?.balances.map((each) =>
    [each.asset, `${inUnits(each.amount, each)} available`]) ?? [];
  const review = reading((typed) => {
    const unit = account?.balances.find(({ asset }) => String(asset) === typed.get('asset'));
    typed.set('amount', withFullSymbol(typed.get('amount'), unit ?? chain, account?.balances));
    parseField(typed, 'amount', parsePositiveAmount, unit ?? chain);
    typed.set('to', readScalar({ type: 'account', required: true }, typed, 'to'));
    if (as) typed.set('as', as);
    goTo('do/send', typed);
  });
  const head = as
    ? heading('Send', ['From ', who(as), '.'], link(`committees/${as}`, 'Back to the committee'))
    : heading('Send', '', link('wallet', 'Back to the wallet'));
  return column(head, form(review, 'Review', [
    costNotice(page, { payer: as || undefined, text: 'the amount that you send' }),
    field({ name: 'to', label: 'To', required: true, value: query.get('to'), isAccount: true }),
    select('asset', 'Asset', assets),
    field({ name: 'amount', label: 'Amount', required: true, mode: 'decimal',
      value: query.get('amount') }),
    field({ name: 'memo', label: 'Public note', max: 200, isProse: true,
      hint: 'Optional. Anyone can read it.' })],
  '', link(as ? asked('payroll', { as }) : 'payroll', 'Pay a CSV list')));
}
