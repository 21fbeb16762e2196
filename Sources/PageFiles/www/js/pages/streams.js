// Payments over time.

import { amountOf, heading, html, list, percent, quiet, table, terminal, who } from '../kit.js';

export const load = ({ query }) => list('streams', { recipient: query.get('recipient') });

export const view = ({ data }) =>
  html`${heading('Streams',
    'The treasury has set these tokens aside; each account gets its own little by little.')}
  ${data.length ? table([
    ['Number', ({ id }) => quiet(`streams/${id}`, id)],
      ['To', ({ recipient }) => who(recipient)],
    ['All of it', ({ total, asset }) => amountOf(total, asset), 'n'],
      ['Collected', ({ claimed, total }) => percent(claimed, total), 'n'],
  ], data) : html`<p>There are none.</p>`}${terminal('stream list')}`;
