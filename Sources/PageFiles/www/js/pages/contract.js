// One contract, with a form for each method that it describes.

import { handOver, inputs, read, reading } from '../forms.js';
import { chain, check, date, form, gather, heading, holder, html, inFull, link, list, me, mono,
  plain, post, proven, section, select, small, sure, terms, trouble } from '../kit.js';

export const load = ({ id, recall }) => gather({
  contract: recall('contract', () => proven(`contracts/${id}`, {}, check.contract), 'gov'),
  assets: me ? list(`accounts/${me.address}/balances`) : [],
});

const whole = { type: 'integer', min: 0, max: 2n ** 64n - 1n };
const types = {
  u8: { ...whole, max: 255 }, u64: whole, asset: whole, address: { type: 'account' },
  bool: { type: 'choice', choices: ['false', 'true'] }, text: { bytesMax: 64, required: false },
  bytes: { required: false },
};
const costs = [
  { name: 'payments', type: 'list', min: '0', max: 4, fields: [{ name: 'asset', type: 'asset' },
    { name: 'amount', type: 'amount', required: true }] },
  { name: 'depositMax', type: 'amount', required: true, description: 'the most for storage' },
];

function methodForm({ data: { contract: { address, code }, assets }, state, redraw }, method) {
  const fields = [...method.arguments.map(({ label, type }, name) =>
    ({ name, type, description: `${label} (${type})`, required: true, ...types[type] })), ...costs];
  const act = reading(async (typed) => {
    const values = read(fields, typed, '0', assets);
    const given = method.arguments.map((each, index) => ({ ...each, value: values[index] ?? '' }));
    const call = { method: method.name, payments: values.payments };
    if (!typed.has('ask')) {
      return handOver('call', { ...values, ...call, contract: address, code, given });
    }
    state.answer = await post(`contracts/${address}/query`, JSON.stringify({ ...call,
      caller: me?.address, arguments: given.map(({ value }) => value) }), {}, 'json').then(
      ({ failure, result, values: all = [{ value: result }] }) => (failure ? trouble(failure)
        : terms([['It works', 'Nothing was sent.'], ...all.map(({ label, value }) =>
          [label || 'Answer', sure(null, plain(value))])])), trouble);
    return redraw();
  });
  const typed = { '0.depositMax': chain.exact(1000 * chain.parameter('contracts.byteDeposit')) };
  return [form(act, 'Review the call', html`${inputs(fields, '0',
    { typed, assets, redraw, counts: state })}<button class="button plain" name="ask">Only
    ask</button> `), html`<div class="narrow" role="status">${state.answer}</div>`];
}

export function view(page) {
  const { contract } = page.data;
  const { address, code, keeper, pausedUntilMs, methods = [] } = contract;
  const { chosen = '0' } = page.state;
  // Only the ledger calls these two.
  const open = methods.filter(({ name }) => !['init', 'migrate'].includes(name));
  const choose = ({ target }) => {
    page.state = { chosen: target.value };
    page.redraw();
  };
  return [heading('Contract', inFull(address), link(`accounts/${address}`, 'What it has and did')),
    terms([['Code', sure(contract, mono(code))], ['Who can change it',
      sure(contract, holder(keeper)), keeper && 'And so take all that it holds.'],
    pausedUntilMs && ['Stopped until', date(pausedUntilMs)]]),
    open.length > 0 && section('use', 'Use it', [html`<div class="narrow">${select('method',
      'Method', open.map(({ name }, index) => [index, name]), chosen, choose)}</div>`,
    methodForm(page, open[chosen])], small(`Nobody has checked what its author calls
      things. Arguments and answers have amounts in base units, and assets by number.`))];
}
