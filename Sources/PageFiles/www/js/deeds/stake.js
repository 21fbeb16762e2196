// What a holder does with stake.

import { becomesFree, chain, date, get, html, inFull, me, monikerOf, pageProblem, parseAmount,
  quoted, ratioPercent, time, who, whoText } from '../kit.js';

const place = ({ validator, origin, originEpoch }) =>
  ({ validator, ...(origin && { origin: { validator: origin, exitEpoch: originEpoch } }) });
/** As the command line names a validator. */
const named = (validator) => quoted(monikerOf(validator) ?? validator);
const sumOf = (amount) => (amount === 'all' ? amount : chain.typed(amount));

export function amountFrom({ amount }, { decimals } = chain) {
  if (amount === 'all' || amount == null) return 'all';
  const units = parseAmount(amount, decimals);
  if (!units) throw pageProblem('amount', `“${amount}” is no amount.`,
    'Write it like 12.5.');
  return units;
}

/** What a fault costs, and when stake that leaves now is free. */
async function risks(validator) {
  const staking = await get('staking');
  const cut = chain.parameter('staking.equivocationCut');
  return {
    free: time(staking.exit.free.atMs), counts: date(staking.nextElection.expected.atMs),
    risk: ['You can lose', `If ${whoText(validator)} cheats, or did and it is found out now, at
      least ${ratioPercent(cut)} of it is taken.`],
  };
}

export async function delegate({ validator, amount: text }) {
  const amount = amountFrom({ amount: text ?? '' });
  const { free, counts, risk } = await risks(validator);
  return {
    back: ['validators', 'Back to the validators'],
    title: `You stake ${chain.exact(amount)}`, lead: html`with ${who(validator)}.`,
    terms: [['With', inFull(validator)], ['It earns', html`from the election at about
      <b>${counts}</b> on`, 'It votes in all votes that open from now on.']],
    after: [['You can leave', 'any day', html`If you left now, it would be yours on ${free}.`],
      risk],
    action: { type: 'delegate', validator, amount },
    command: `stake delegate ${named(validator)} ${sumOf(amount)}`, done: 'Your stake is there',
  };
}

export async function leave(query) {
  const [amount, { free, risk }] = [amountFrom(query), await risks(query.validator)];
  return {
    title: `You leave ${whoText(query.validator)}`,
    lead: `with ${amount === 'all' ? 'everything' : chain.exact(amount)}.`,
    terms: [['Yours again', html`on <b>${free}</b>`, 'It earns and votes no more until then.']],
    after: [['You can put it back', 'until then, from the wallet'], risk],
    action: { type: 'undelegate', from: place(query), amount },
    command: `stake undelegate ${named(query.validator)} ${sumOf(amount)}`,
    done: 'Your stake is on its way',
  };
}

export async function putBack(query) {
  const { validator, epoch } = query;
  return {
    title: 'You put stake back', lead: html`to ${who(validator)}.`,
    terms: [['It earns and votes', 'again from now on']],
    action: { type: 'cancelUnbonding', validator, exitEpoch: epoch,
      origin: place(query).origin, amount: amountFrom(query) },
    command: `stake cancel ${named(validator)} all`, done: 'Your stake is back',
  };
}

export async function move(query) {
  const { validator, to } = query;
  const [amount, { risk, free }] = [amountFrom(query), await risks(to)];
  return {
    title: `You move ${amount === 'all' ? 'all stake' : chain.exact(amount)}`,
    lead: html`from ${who(validator)} to ${who(to)}.`,
    terms: [['To', inFull(to)], ['It goes on', 'earning and voting, without a pause']],
    after: [['You are bound', html`until ${free}`, `Before, it can only go back to
      ${whoText(validator)}, or leave, and a fault of either costs you.`], risk],
    action: { type: 'redelegate', from: place(query), to, amount },
    command: `stake redelegate ${named(validator)} ${named(to)} ${sumOf(amount)}`,
    done: 'Your stake has moved',
  };
}

export async function collect() {
  const { claimable } = await get(`accounts/${me.address}/stake`);
  return {
    title: `You collect ${chain.exact(claimable)}`, lead: 'that your stake has earned.',
    ...becomesFree, action: { type: 'claimStake' }, command: 'stake claim',
  };
}
