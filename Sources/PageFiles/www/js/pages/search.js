// What a search found.

import { bdi, get, heading, html, link, soft } from '../kit.js';

export const load = async ({ query }) => (await get('search', { q: query.get('q') })).items;

const place = ({ type, id }) => (type === 'parameter' ? 'parameters'
  : `${type === 'transaction' ? 'tx' : type}s/${encodeURIComponent(id)}`);

export const view = ({ data, query }) =>
  html`${heading('Search', html`for “${bdi(query.get('q'))}”`, link('blocks', 'Search again'))}
  ${data.length ? html`<ul class="list">${data.map((found) =>
    html`<li><div><h3>${link(place(found), bdi(found.title))}</h3>
      ${soft(found.type)}</div></li>`)}</ul>`
    : html`<p>Nothing was found. Try a height, a hash, an address, or the beginning of a
      name.</p>`}`;
