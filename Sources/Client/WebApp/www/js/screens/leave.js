// A form for stake that leaves a validator: to another one, or back to its owner.

import { parsePositiveAmount } from '../client/index.js';
import { gather, get } from '../model/node.js';
import { chain, learnValidators, whoText } from '../model/session.js';
import { costNotice } from '../components/costs.js';
import { html } from '../components/dom.js';
import { parseField, reading } from '../components/forms.js';
import { asking, bdi, field, goTo, select, time, times, validatorOption }
  from '../components/parts.js';
import { whileUnbonding } from '../components/say.js';

export const load = ({ data }) => data ?? gather(
  { validators: learnValidators(), free: get('staking').then(({ exit }) => exit.free.atMs) });

const steps = (isMove, free, name) => times(isMove ? [
  ['now', 'Now', 'Redelegated', 'Rewards and voting continue without interruption.'],
  ['', ['About ', time(free)], 'Restrictions end', `Until then, the stake can also be slashed for
    offences by ${name}, and you can only unbond it or move it back.`],
] : [
  ['now', 'Now', 'Unbonding starts', `${whileUnbonding()} You can rebond it to ${name}.`],
  ['', ['About ', time(free)], 'Available',
    `Until then, it can be slashed if ${name} double-signed.`],
]);

export function view(page) {
  const { section, query, data: { validators, free } } = page;
  const isMove = section === 'move';
  const from = query.get('validator');
  const name = whoText(from);
  const review = reading((typed) => {
    if (!['', 'all'].includes(typed.get('amount'))) {
      parseField(typed, 'amount', parsePositiveAmount, chain);
    }
    goTo(`do/${section}`, [...query, ...typed].filter(([, text]) => text));
  });
  const others = validators.filter(({ operator, status }) =>
    operator !== from && status === 'active');
  return asking(isMove ? 'Redelegate stake' : 'Unbond stake', html`from ${bdi(name)}.`, review, [
    costNotice(page),
    isMove && select('to', 'To', others.map(validatorOption)),
    field({ name: 'amount', label: 'Amount', unit: chain.symbol, mode: 'decimal',
      hint: 'Leave empty for the full amount.' }), steps(isMove, free, name)]);
}
