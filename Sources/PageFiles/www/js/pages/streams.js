// Payments over time.

import { amountOf, heading, html, link, list, percent, table, terminal, who } from '../kit.js';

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
