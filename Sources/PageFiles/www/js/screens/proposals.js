// All proposals.

import { check, heading, html, link, me, more, proposalList, proven } from '../kit.js';

export const load = ({ query, recall }) => recall('proposals', () => proven('gov/proposals',
  { limit: 20, cursor: query.get('cursor'), voter: me?.address }, check.proposals), 'gov');

export const view = ({ data }) => html`${heading('Proposals',
  'Holders with stake decide. What passes happens by itself.')}
  <p>${link('propose', 'Propose something', 'button')}</p>
  <section aria-label="All proposals">${data.items.length ? proposalList(data.items)
    : html`<p>There are none yet.</p>`}
    ${more('proposals', data, 'Older ones')}</section>`;
