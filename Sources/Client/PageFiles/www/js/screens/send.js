// A form to send tokens.

import { inUnits } from '../client/text/format.js';
import { parsePositiveAmount } from '../client/text/numbers.js';
import { chain, getMine } from '../client/session.js';
import { costNotice } from '../components/costs.js';
import { parseField, readScalar, reading } from '../components/forms.js';
import { asking, field, goTo, link, select } from '../components/parts.js';

export const load = () => getMine();

export function view(page) {
  const { data: account, query } = page;
  const assets = account?.balances.map((each) =>
    [each.asset, `${inUnits(each.amount, each)} available`]) ?? [];
  const review = reading((typed) => {
    const unit = account?.balances.find(({ asset }) => String(asset) === typed.get('asset'));
    parseField(typed, 'amount', parsePositiveAmount, unit ?? chain);
    typed.set('to', readScalar({ type: 'account', required: true }, typed, 'to'));
    goTo('do/send', typed);
  });
  return asking('Send', '', review, [
    costNotice(page, { text: 'the amount that you send' }),
    field({ name: 'to', label: 'To', required: true, value: query.get('to'), isAccount: true }),
    select('asset', 'Asset', assets),
    field({ name: 'amount', label: 'Amount', required: true, mode: 'decimal',
      value: query.get('amount') }),
    field({ name: 'memo', label: 'Public note', max: 200, isProse: true,
      hint: 'Optional. Anyone can read it.' })], 'Review', link('payroll', 'Pay a CSV list'));
}
