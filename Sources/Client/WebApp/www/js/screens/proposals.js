// The proposal list. Its search text and status filter are kept in the URL.
// `?subscribe` shows the feed and the calendar instead.

import { hasCommunity } from '../client/index.js';
import { searchProposals } from '../model/governance/proposals.js';
import { chain } from '../model/session.js';
import { proposalList } from '../components/cards.js';
import { html } from '../components/dom.js';
import { asked, column, copy, emptyState, goTo, heading, link, mono, more, paragraph, small, terms }
  from '../components/parts.js';
import { phases } from '../components/proposals.js';

const withoutEmpty = (query) =>
  Object.fromEntries(Object.entries(query).filter(([, text]) => text));

const filterOf = (query) => withoutEmpty({ q: query.get('q')?.trim(),
  status: Object.hasOwn(phases, query.get('status')) && query.get('status') });

export function load({ query, recall }) {
  const { q = '', status } = filterOf(query);
  // A search takes many requests, so it does not run again for every ballot.
  return recall('proposals', () => searchProposals(q, { status, cursor: query.get('cursor') }),
    q ? null : 'gov');
}

/** Offers only the statuses that occur, once the whole list is known. */
function controls({ q = '', status = '' }, { items, next }, isPaged) {
  const isWhole = !q && !status && !next && !isPaged;
  if (isWhole && items.length < 2) return null;
  const isOffered = (id) => !id || (isWhole ? items.some((each) => each.status === id)
    : id !== 'draft' || hasCommunity(chain));
  const search = (typed) => goTo('proposals', withoutEmpty({ q: typed.get('q').trim(), status }));
  const filters = Object.entries({ '': { name: 'All' }, ...phases }).map(([id, phase]) =>
    isOffered(id) && html`<a aria-current="${id === status && 'true'}"
      href="#/${asked('proposals', withoutEmpty({ q, status: id }))}">${phase.filter
      ?? phase.name}</a>`);
  return html`<form class="row" role="search" @submit="${search}">
      <label for="q" class="hear">Search proposals</label>
      <span class="field wide"><input id="q" name="q" type="search" .value="${q}"
        placeholder="Title or number" autocomplete="off"></span>
      <button class="button plain">Search</button></form>
    <div class="filters" role="group" aria-label="Filter by status">${filters}</div>`;
}

/** @type {(name: string, path: string, remark: string) => unknown[]} */
function subscription(name, path, remark) {
  const { href } = new URL(`v1/gov/${path}`, location.href);
  const add = path.endsWith('.ics')
    && html`<a class="button slim" href="${href.replace(/^https?/, 'webcal')}">Add to calendar</a>`;
  return [html`<a href="${href}">${name}</a>`,
    [paragraph([add, copy(href, html`Copy URL<span class="hear">: ${name}</span>`)], 'row'),
      small(mono(href))], remark];
}

const subscriptions = () => column(heading('Subscribe', '', link('proposals', 'Proposals')), terms([
  subscription('Calendar', 'calendar.ics',
    'Voting deadlines, kept up to date. If no app opens, subscribe to the URL in your calendar.'),
  subscription('Atom feed', 'feed.atom', 'New proposals, votes and results in your feed reader.'),
]), paragraph('E-mail and chat notices come from your community’s operator.'),
['localhost', '127.0.0.1', '[::1]'].includes(location.hostname) && small(`These URLs work only
  on this computer, while it serves this app. For a phone or an online service, replace
  ${location.origin} with the node’s public address.`));

export function view({ data, query }) {
  if (query.has('subscribe')) return subscriptions();
  const filter = filterOf(query);
  const empty = filter.q || filter.status ? paragraph('No matching proposals.')
    : emptyState('No proposals yet.', 'Start with a poll, or ask the treasury for a payment.');
  return html`${heading('Proposals', 'Stakers vote, and approved proposals execute automatically.',
    '', paragraph([link('propose', 'New proposal', 'button'),
      hasCommunity(chain) && link('delegates', 'Delegate your votes'),
      link('proposals?subscribe', 'Subscribe')], 'row'))}
    <section aria-labelledby="found"><h2 id="found" class="hear">Results</h2>
      ${controls(filter, data, query.has('cursor'))}
      ${data.items.length ? proposalList(data.items)
    : data.next ? paragraph('No matches so far.') : empty}
      ${more('proposals', data, filter.q ? 'Search older proposals' : 'Older proposals', filter)}
    </section>`;
}
