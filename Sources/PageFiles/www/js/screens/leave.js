// A form for stake that leaves a validator: to another one, or back to its owner.

import { gather, get } from '../client/node.js';
import { parsePositiveAmount } from '../client/numbers.js';
import { chain, learnValidators, whoText } from '../client/session.js';
import { html } from '../components/dom.js';
import { parseField, reading } from '../components/forms.js';
import { asking, bdi, field, goTo, select, time, times, validatorOption }
  from '../components/parts.js';
import { whileUnbonding } from '../components/say.js';

export const load = ({ data }) => data ?? gather(
  { validators: learnValidators(), free: get('staking').then(({ exit }) => exit.free.atMs) });

const steps = (isMove, free, name) => times(isMove ? [
  ['now', 'Now', 'It goes on', 'Earning and voting, without a pause.'],
  ['', ['About ', time(free)], `${name} is behind you`, `Until then a fault of ${name}, too,
    costs you a part, and the stake can only go back there or leave.`],
] : [
  ['now', 'Now', 'It rests', `${whileUnbonding} You can put it back to ${name}.`],
  ['', ['About ', time(free)], 'It is yours', `Until then a fault of ${name} costs you a part.`],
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
  return asking(isMove ? 'Move stake' : 'Take stake back', html`from ${bdi(name)}.`, review, [
    isMove && select('to', 'To', others.map(validatorOption)),
    field({ name: 'amount', label: 'How much', unit: chain.symbol, mode: 'decimal',
      hint: 'Empty for all of it' }), steps(isMove, free, name)]);
}
