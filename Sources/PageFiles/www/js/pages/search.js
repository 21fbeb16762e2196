// What a search found.

import { get, heading, html, link } from '../kit.js';

const paths = {
  block: 'blocks', transaction: 'txs', account: 'accounts', validator: 'validators',
    proposal: 'proposals', epoch: 'epochs', asset: 'assets',
};

export const load = async ({ query }) => (await get('search', { q: query.get('q') })).items;

const place = ({ type, id }) => (type === 'parameter' ? '#/parameters'
  : `#/${paths[type] ?? 'blocks'}/${encodeURIComponent(id)}`);

export const view = ({ data, query }) =>
  html`${heading('Search', html`for “<bdi>${query.get('q')}</bdi>”`,
    link('blocks', 'Search again'))}
  ${data.length ? html`<ul class="list">${data.map((found) =>
    html`<li><div><h3><a href="${place(found)}"><bdi>${found.title}</bdi></a></h3><p
      class="soft">${found.type}</p></div></li>`)}</ul>`
    : html`<p>Nothing was found. Try a height, a hash, an address, or the beginning of a
      name.</p>`}`;
