// Searches people, committees, proposals and the chain.

import { addressBytes } from '../client/index.js';
import { get } from '../model/node.js';
import { html } from '../components/dom.js';
import { accountTag, bdi, goTo, heading, link, listed, paragraph, prose, section, soft, whoAt }
  from '../components/parts.js';
import { loadPayees, loadDirectory, matchingPeople, rankedPeople } from '../components/people.js';

const PEOPLE_MAX = 20;

export async function load({ query, state }) {
  const q = query.get('q')?.trim() ?? '';
  // A profile that is named after an address or a hash must not outrank its subject.
  const isName = q && !addressBytes(q) && !/^(\d+|[\da-f]{64})$/i.test(q);
  state.sources ??= Promise.all(isName ? [loadPayees(), loadDirectory()] : []);
  const found = q ? (await get('search', { q })).items : [];
  const sources = Object.assign({}, ...await state.sources);
  const matches = isName ? matchingPeople(rankedPeople(sources), q) : [];
  const people = matches.slice(0, PEOPLE_MAX);
  return { q, people, isPartial: sources.isPartial || matches.length > PEOPLE_MAX,
    others: found.filter(({ id }) => !people.some(({ address }) => address === id)) };
}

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

/** @param {import('../components/people.js').Person} person */
function personItem(person) {
  const place = { validator: 'validators', committee: 'committees', electedCommittee: 'committees' };
  const path = `${place[person.kind] ?? 'accounts'}/${person.address}`;
  return html`<div><h3>${accountTag(person, path)}</h3>${soft(person.role)}</div>`;
}

export const view = ({ data: { q, people, others, isPartial } }) => [
  heading('Search', q && html`for “${bdi(q)}”`, '',
    html`<form class="row narrow" role="search" @submit="${(typed) => goTo('search', typed)}">
      <label for="q" class="hear">Search for</label>
      <span class="field wide"><input id="q" name="q" type="search" required maxlength="100"
        .value="${q}" placeholder="Name, title, address" autocomplete="off"></span>
      <button class="button plain">Search</button></form>`),
  people.length > 0 && section('named', 'People and committees',
    listed('list brief', people, personItem), soft('Unverified. Anyone can declare any name.')),
  others.length > 0 && section('found', 'Results', listed('list brief', others, item)),
  q && !people.length && !others.length && paragraph(
    'No results. Try a block height, a hash, an address, or the beginning of a name.'),
  isPartial && soft('Some members may be missing. Search for the full name or the address.')];
