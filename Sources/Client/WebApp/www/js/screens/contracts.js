// All contracts; and one, with a form for each method that it describes.

import { Reader, addressText, check, fromHex, inputText, parseAmount, parseDuration, parseInteger,
  splitAmount } from '../client/index.js';
import { rightsOf } from '../model/accounts/authority.js';
import { date, inUnits, part, readable } from '../model/text/format.js';
import { isProven, proven, unitOf } from '../model/light/seal.js';
import { client, gather, get, list, post } from '../model/node.js';
import { chain, me } from '../model/session.js';
import { costNotice } from '../components/costs.js';
import { html } from '../components/dom.js';
import { Mistake, handOver, inputs, read, reading } from '../components/forms.js';
import { form, heading, inFull, link, mono, more, section, select, small, table, terms, trouble,
  who, whoAt } from '../components/parts.js';
import { amountOf, holder, valueText } from '../components/say.js';
import { sure } from '../components/verification.js';

export const load = ({ query }) => get('contracts', Object.fromEntries(query));

export const view = ({ data, query }) => [
  heading('Smart contracts', query.has('code') ? ['Instances of the code ', mono(query.get('code'))]
    : 'On-chain programs that can hold tokens. Anyone can deploy one.'),
  data.items.length ? table([
    ['Contract', ({ address }) => whoAt(address, `contracts/${address}`)],
    ['Creator', ({ creator }) => who(creator)],
    ['Code', ({ keeper }) => (keeper ? 'Upgradable' : 'Immutable')],
  ], data.items) : small('No contracts yet.'),
  more('contracts', data, 'More', Object.fromEntries(query))];

const ask = (id, call) => post(`contracts/${id}/query`, JSON.stringify(call), {}, 'json');

const resultOf = async (id, method, ...given) => Object.fromEntries(
  (await ask(id, { method, arguments: given })).values.map(({ label, value }) => [label, value]));

const unitsOf = (assets) => Promise.all(assets.map(Number).map(unitOf));

async function offers(id) {
  const rows = (await list(`contracts/${id}/tables/1`, {}, 100)).map(({ key, value }) => {
    const reader = new Reader(fromHex(key + value));
    const [number, seller] = [reader.u64(), reader.raw(64).slice(0, 32)];
    const [asset, left, , , want, price] = Array.from({ length: 6 }, () => reader.u64());
    return () => left && [`Offer ${number}`, html`${who(addressText(seller, chain.prefix))} sells
      ${amountOf(left, Number(asset))} for
      ${price ? amountOf(price, Number(want)) : 'an off-chain payment'}`];
  });
  return () => section('offers', 'Offers', terms(rows.map((row) => row())),
    small('Shows up to 100 offers. Unverified.'));
}

async function position(id) {
  const { collateral, debt } = await resultOf(id, 'position', me.address);
  const { collateral: pledge, coin, loan = coin } = await resultOf(id, 'terms');
  const [x, y] = await unitsOf([pledge, loan]);
  const limit = part(13 * debt * 10 ** x.decimals, 10 * collateral);
  return () => section('position', 'Your position', terms([['Collateral', inUnits(collateral, x)],
    ['Debt', inUnits(debt, y)], limit && ['Liquidated below',
      `${inUnits(BigInt(Math.ceil(limit)), y)} for 1 ${x.symbol.toUpperCase()}`],
  ]), small('Assumes the standard contracts’ collateral ratio of 130%. Unverified.'));
}

/** The prices of a pool, from its last events. */
async function chart(id) {
  const past = await list(`accounts/${id}/history`, {}, 100);
  const points = past.reverse().flatMap(({ timeMs, events }) =>
    events.filter(({ name }) => name === 'reserves').map(({ data }) => {
      const reader = new Reader(fromHex(data));
      return [timeMs, 1 / part(reader.u64(), reader.u64())];
    }));
  if (points.length < 2) return null;
  const [x, y] = await unitsOf(Object.values(await resultOf(id, 'terms')));
  const text = (price) => readable((price * 10 ** (x.decimals - y.decimals)).toPrecision(4));
  const prices = points.map(([, price]) => price);
  const [low, high, [start]] = [Math.min(...prices), Math.max(...prices), points[0]];
  const steps = points.map(([at, price]) =>
    [95 * part(at - start, points.at(-1)[0] - start), 100 * part(high - price, high - low)]);
  return () => section('price', `1 ${x.symbol} = ${text(prices.at(-1))} ${y.symbol}`.toUpperCase(),
    html`<svg class="chart" viewBox="0 -5 100 110" preserveAspectRatio="none" aria-hidden="true">
      <path d="M${steps[0]}H${steps.map((step) => step.join('V')).join('H')}H100"/></svg>`,
    small(`Between ${text(low)} and ${text(high)} since ${date(start)}. Unverified.`));
}

/** By a method that tells the kind of a contract, though any may have one of that name. */
const summaries = new Map([['reserves', chart], ['offerOf', offers], ['position', position]]);

export async function loadOne({ id, recall }) {
  const contract = await recall('contract', () =>
    proven(`contracts/${id}`, {}, check.about(id, check.contract)), 'gov');
  const make = contract.methods?.map(({ name }) => summaries.get(name)).find(Boolean);
  return gather({ contract, summary: make && recall('summary', () => make(id).catch(() => null)),
    assets: me ? rightsOf(me.address).then((own) => (isProven(own) ? own.balances : [])) : [] });
}

/** The node finds the number; that it has this symbol is checked. */
async function assetFrom(text) {
  if (/^\d/.test(text)) return BigInt(parseInteger(text));
  const symbol = text.toLowerCase();
  if (symbol === 'native') return 0;
  const { asset } = await get(`assets/${encodeURIComponent(symbol)}`);
  return (await unitOf(asset)).symbol.toLowerCase() === symbol ? asset : null;
}

/** A u64 argument: an integer, a time, a duration, or an amount with its unit. */
async function numberFrom(text) {
  const span = text === 'now' ? 0 : parseDuration(text.replace(/^\+/, ''));
  if (span != null) {
    return /^(\+|now)/.test(text) ? span + await client.transactions.signingTime() : span;
  }
  const [, day] = /^(\d{4}-\d\d-\d\d)(T[\d:.]+Z)?$/.exec(text) ?? [];
  // Browsers take 31 February for a day in March.
  if (day) return new Date(text).toJSON()?.startsWith(day) ? Date.parse(text) : null;
  const [, symbol] = splitAmount(text);
  if (!symbol) {
    // `10.0` probably means tokens, but a number without a symbol is in base units.
    const units = parseInteger(text);
    return BigInt(text.replace(/\D/g, '')) === BigInt(units) ? units : null;
  }
  const asset = await assetFrom(symbol);
  return asset == null ? null : parseAmount(text, { ...await unitOf(asset), symbol });
}

const types = {
  u8: { type: 'integer', min: 0, max: 255 }, address: { type: 'account' },
  u64: { parse: numberFrom,
    hint:
      'Base units, an amount like 5gold-17, a duration like 2h, a time like +30d or 2027-01-31.' },
  asset: { type: 'text', parse: assetFrom,
    hint: 'A symbol like gold-17, native, or an asset number.' },
  bool: { type: 'choice', choices: ['false', 'true'] }, text: { bytesMax: 64, required: false },
  bytes: { required: false },
};
const costs = [
  { name: 'payments', type: 'list', min: '0', max: 4, fields: [{ name: 'asset', type: 'asset' },
    { name: 'amount', type: 'amount', required: true }] },
  { name: 'depositMax', type: 'amount', required: true, description: 'maximum storage deposit' },
];

/** An argument with the value that is signed. */
async function settled(field, index) {
  const { parse, hint } = types[field.type];
  const text = field.value;
  const refuse = ({ message }) => { throw new Mistake(`0.${index}`, `${message} ${hint}`); };
  if (!parse) return field;
  const value = await parse(text).catch(refuse);
  if (value == null || value < 0 || value >= 2n ** 64n) refuse({ message: 'Invalid value.' });
  const isTime = field.type === 'u64' && /^(\+|now$|\d{4}-)/.test(text);
  return { ...field, text, value: String(value), isTime };
}

const answerTerms = ({ failure, result, values = [{ type: 'bytes', value: result }] }) => (failure
  ? trouble(failure) : terms([['Query succeeded', 'No transaction was sent.'],
    ...values.map((each) => [each.label || 'Result', sure(null, valueText(each))])]));

function methodForm(page, method) {
  const { data: { contract: { address, code }, assets }, state, redraw } = page;
  const fields = [...method.arguments.map(({ label, type }, name) =>
    ({ name, type, description: `${label} (${type})`, required: true, ...types[type] })), ...costs];
  const act = reading(async (typed) => {
    const values = read(fields, typed, '0', assets);
    const given = await Promise.all(method.arguments.map((each, index) =>
      settled({ ...each, value: values[index] ?? '' }, index)));
    const call = { method: method.name, payments: values.payments };
    if (!typed.has('ask')) {
      return handOver('call', { ...values, ...call, contract: address, code, given });
    }
    state.answer = await ask(address,
      { ...call, caller: me?.address, arguments: given.map(({ value }) => value) })
      .catch((failure) => ({ failure }));
    return redraw();
  });
  const deposit = 1000n * BigInt(chain.parameter('contracts.byteDeposit'));
  const typed = { '0.depositMax': `${inputText(deposit, chain.decimals)} ${chain.symbol}` };
  const cost = costNotice(page, { text: 'any payments and storage deposit' });
  return [form(act, 'Review call', html`${cost}${inputs(fields, '0',
    { typed, assets, redraw, counts: state.counts ??= {} })}<button class="button plain"
    name="ask">Query</button> `),
  html`<div class="narrow" role="status">${state.answer && answerTerms(state.answer)}</div>`];
}

export function viewOne(page) {
  const { contract } = page.data;
  const { address, code, keeper, pausedUntilMs, methods = [] } = contract;
  const { chosen = '0' } = page.state;
  // Only the ledger calls these two.
  const open = methods.filter(({ name }) => !['init', 'migrate'].includes(name));
  const choose = ({ target }) => {
    page.state = { chosen: target.value };
    page.redraw();
  };
  return [heading('Smart contract', inFull(address),
    link(`accounts/${address}`, 'Balances and history')),
    terms([['Code hash', sure(contract, mono(code))], ['Contract admin',
      sure(contract, holder(keeper)),
        keeper && 'The admin can replace the code and take the contract’s funds.'],
    pausedUntilMs && ['Paused until', date(pausedUntilMs)]]), page.data.summary?.(),
    open.length > 0 && section('use', 'Call a method', [html`<div class="narrow">${select('method',
      'Method', open.map(({ name }, index) => [index, name]), chosen, choose)}</div>`,
    methodForm(page, open[chosen])], small(`The contract’s author chose these names, and they are
      unverified. Amounts in results are in base units.`))];
}
