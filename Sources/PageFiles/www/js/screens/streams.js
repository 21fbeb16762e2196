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
  ['Number', ({ id }) => link(`streams/${id}`, id)], ['To', ({ recipient }) => who(recipient)],
  ['All of it', ({ total, asset }) => amountOf(total, asset), 'n'],
  ['Collected', ({ claimed, total }) => percent(claimed, total), 'n'],
], streams);

export const view = ({ data }) =>
  html`${heading('Streams',
    'The treasury has set these tokens aside; each account gets its own little by little.')}
  ${data.length ? streamTable(data) : html`<p>There are none.</p>`}${terminal('stream list')}`;

export const loadOne = ({ id }) => get(`streams/${id}`);

const plan = ({ schedule, asset }) => (schedule.kind === 'linear'
  ? html`Bit by bit from ${time(schedule.startMs)} to
    ${time(schedule.endMs)}${schedule.cliffMs > schedule.startMs
      ? html`, nothing before ${time(schedule.cliffMs)}` : ''}`
  : schedule.tranches.map(({ timeMs, amount }) =>
    html`<p>${amountOf(amount, asset)} on ${time(timeMs)}</p>`));

export const viewOne = ({ id, data }) =>
  html`${heading(`Stream ${id}`, html`The treasury pays ${who(data.recipient)} over time.`,
    link('streams', 'All streams'))}
  ${terms([
    ['All of it', amountOf(data.total, data.asset)], ['When', plan(data)],
      ['Collected', amountOf(data.claimed, data.asset)],
        ['Due now', bold(amountOf(data.claimable, data.asset))],
    ['Decided by', numbered('proposal', data.proposal)],
  ])}
  ${isMine(data.recipient) && data.claimable !== '0'
    && link(`do/claim-stream?id=${id}`, 'Collect it', 'button')}${terminal(`stream show ${id}`)}`;
