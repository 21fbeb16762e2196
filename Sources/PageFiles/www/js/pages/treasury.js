// What holders own together, and where it goes.

import { amountOf, check, get, heading, html, inUnits, instant, link, list, proven, section, sure,
  table, terminal, terms, who } from '../kit.js';
import { titled } from '../proposals.js';

export async function load({ recall }) {
  const [treasury, streams, proposals] = await Promise.all([
    proven('treasury', {}, check.treasury), get('streams', { limit: 20 }),
    recall('proposals', () => list('gov/proposals', { status: 'executed' }, 100), 'gov')]);
  return { treasury, streams: streams.items, paid: proposals.filter(({ group }) =>
    group === 'treasury') };
}

export const view = ({ data: { treasury, streams, paid } }) => html`
  ${heading('Treasury', 'It belongs to all holders. Only a vote can spend it.')}
  ${terms(treasury.balances.map((each) =>
    [each.symbol.toUpperCase(), html`<b>${sure(treasury, inUnits(each.amount, each))}</b>`]))}
  <p>${link('propose/spend', 'Propose a payment', 'button plain')}</p>
  ${streams.length ? section('streams', 'Paid over time', table([
    ['To', ({ recipient }) => who(recipient)],
    ['All of it', ({ total, asset }) => amountOf(total, asset), 'n'],
    ['', ({ id }) => link(`streams/${id}`, 'Details')]], streams)) : ''}
  ${paid.length ? section('paid', 'Decided', table([
    ['Proposal', titled],
    ['When', ({ result }) => (result ? instant(result.timeMs) : '')]], paid)) : ''}
  ${terminal('query treasury')}`;
