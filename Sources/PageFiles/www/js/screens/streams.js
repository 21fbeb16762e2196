// Payments over time: all of them, and one.

import { percent } from '../client/format.js';
import { get, list } from '../client/node.js';
import { isMine } from '../client/session.js';
import { html } from '../components/dom.js';
import { bold, heading, link, numbered, table, terminal, terms, time, who }
  from '../components/parts.js';
import { amountOf } from '../components/say.js';

export const load = ({ query }) => list('streams', { recipient: query.get('recipient') });

export const streamTable = (streams) => table([
  ['Stream', ({ id }) => link(`streams/${id}`, `Stream ${id}`)],
    ['Recipient', ({ recipient }) => who(recipient)],
  ['Total amount', ({ total, asset }) => amountOf(total, asset), 'n'],
  ['Claimed', ({ claimed, total }) => percent(claimed, total), 'n'],
], streams);

export const view = ({ data }) =>
  html`${heading('Streams',
    'Treasury payments that vest over time.')}
  ${data.length ? streamTable(data) : html`<p>No streams.</p>`}${terminal('stream list')}`;

export const loadOne = ({ id }) => get(`streams/${id}`);

const plan = ({ schedule, asset }) => (schedule.kind === 'linear'
  ? html`Linear from ${time(schedule.startMs)} to
    ${time(schedule.endMs)}${schedule.cliffMs > schedule.startMs
      ? html`, with a cliff on ${time(schedule.cliffMs)}` : ''}`
  : schedule.tranches.map(({ timeMs, amount }) =>
    html`<p>${amountOf(amount, asset)} on ${time(timeMs)}</p>`));

export const viewOne = ({ id, data }) =>
  html`${heading(`Stream ${id}`, html`The treasury pays ${who(data.recipient)} over time.`,
    link('streams', 'All streams'))}
  ${terms([
    ['Total amount', amountOf(data.total, data.asset)], ['Vesting', plan(data)],
      ['Claimed', amountOf(data.claimed, data.asset)],
        ['Claimable', bold(amountOf(data.claimable, data.asset))],
    ['Approved by', numbered('proposal', data.proposal)],
  ])}
  ${isMine(data.recipient) && data.claimable !== '0'
    && link(`do/claim-stream?id=${id}`, 'Claim', 'button')}${terminal(`stream show ${id}`)}`;
