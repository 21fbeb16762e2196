// What a search found.

import { get } from '../client/node.js';
import { addressNamed } from '../client/session.js';
import { html } from '../components/dom.js';
import { bdi, heading, link, listed, paragraph, prose, section, soft, whoAt }
  from '../components/parts.js';

export const load = async ({ query }) =>
  (await get('search', { q: addressNamed(query.get('q') ?? '') })).items;

const places = { parameter: 'parameters?name=', transaction: 'txs/', code: 'contracts?code=' };
for (const type of ['account', 'validator', 'block', 'epoch', 'proposal', 'asset', 'contract',
  'committee', 'motion']) {
  places[type] = `${type}s/`;
}

/** A newer node may find what this page has no place for. */
function item({ type, id, title }) {
  const path = places[type] && places[type] + encodeURIComponent(id);
  const name = ['account', 'validator', 'committee'].includes(type) ? whoAt(id, path)
    : path ? link(path, prose(title)) : prose(title);
  return html`<div><h3>${name}</h3>${soft(type)}</div>`;
}

export const view = ({ data, query }) => [
  heading('Search', html`for “${bdi(query.get('q'))}”`, link('blocks', 'Search again')),
  data.length ? section('found', 'Results', listed('list', data, item)) : paragraph(
    'No results. Try a block height, a hash, an address, or the beginning of a name.')];
