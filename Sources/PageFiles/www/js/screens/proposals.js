// All proposals.

import * as check from '../client/light/answers.js';
import { proven } from '../client/light/seal.js';
import { me } from '../client/session.js';
import { html } from '../components/dom.js';
import { heading, link, more } from '../components/parts.js';
import { proposalList } from '../components/proposals.js';

export const load = ({ query, recall }) => recall('proposals', () => proven('gov/proposals',
  { limit: 20, cursor: query.get('cursor'), voter: me?.address }, check.proposals), 'gov');

export const view = ({ data }) => html`${heading('Proposals',
  'Holders with stake decide. What passes happens by itself.')}
  <p>${link('propose', 'Propose something', 'button')}</p>
  <section aria-label="All proposals">${data.items.length ? proposalList(data.items)
    : html`<p>There are none yet.</p>`}
    ${more('proposals', data, 'Older ones')}</section>`;
