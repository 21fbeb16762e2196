// A form to send tokens.

import { addressNamed, asking, chain, field, get, goTo, me, nativeOf } from '../kit.js';

export const load = async () => (me ? get(`accounts/${me.address}`) : null);

export function view({ data: account, query }) {
  const free = nativeOf(account);
  const review = (typed) => {
    typed.set('to', addressNamed(typed.get('to')));
    goTo('do/send', typed);
  };
  return asking(`Send ${chain.symbol}`, '', review, [
    field({ name: 'to', label: 'To', required: true, value: query.get('to'),
      hint: 'An address, or a name that this page knows' }),
    field({ name: 'amount', label: 'How much', required: true, mode: 'decimal',
      unit: chain.symbol, value: query.get('amount'), hint: `${chain.has(free)} are free` }),
    field({ name: 'memo', label: 'A note', max: 200, isProse: true,
      hint: 'Everybody sees it. You may leave it empty.' })]);
}
