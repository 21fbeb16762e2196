// What holders own together, and where it goes.

import { inUnits } from '../client/format.js';
import * as check from '../client/light/answers.js';
import { checkStream, provenList } from '../client/light/community.js';
import { proven } from '../client/light/seal.js';
import { gather, list } from '../client/node.js';
import { hasCommunity } from '../client/protocol.js';
import { chain } from '../client/session.js';
import { html } from '../components/dom.js';
import { bold, heading, instant, link, paragraph, section, table, terminal, terms }
  from '../components/parts.js';
import { titled } from '../components/proposals.js';
import { streamTable } from '../components/stream-table.js';
import { sure } from '../components/verification.js';

export const load = ({ recall }) => gather({
  treasury: proven('treasury', {}, check.treasury),
  streams: provenList('streams', {}, 20, checkStream),
  paid: recall('proposals', () => list('gov/proposals', { status: 'executed' }, 100), 'gov')
    .then((all) => all.filter(({ group }) => group === 'treasury')),
});

export const view = ({ data: { treasury, streams, paid } }) => html`
  ${heading('Treasury', 'The DAO’s funds. Spending requires an approved proposal.')}
  ${terms(treasury.balances.map((each) =>
    [each.symbol.toUpperCase(), bold(sure(treasury, inUnits(each.amount, each)))]))}
  <p class="row">${link('propose/spend', 'Propose a payment', 'button plain')}
    ${hasCommunity(chain) && ['budget', 'grant'].map((kind) =>
    link(`propose/${kind}`, `Propose a ${kind}`, 'button plain'))}</p>
  ${streams.length ? section('streams', 'Payment streams',
    [streamTable(streams), paragraph(link('streams', 'All streams'))]) : ''}
  ${paid.length ? section('paid', 'Executed proposals', table([
    ['Proposal', titled],
    ['Date', ({ result }) => (result ? instant(result.timeMs) : '')]], paid)) : ''}
  ${terminal('query treasury')}`;
