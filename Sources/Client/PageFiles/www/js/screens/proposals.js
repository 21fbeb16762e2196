// The proposal list. Its search text and status filter are kept in the URL.
// `?subscribe` shows the feed and the calendar instead.

import { hasCommunity, hasPart } from '../client/index.js';
import { expectsSecondCall } from '../model/governance/governance.js';
import { searchProposals } from '../model/governance/proposals.js';
import { verdict } from '../model/governance/tally.js';
import { chain } from '../model/session.js';
import { left } from '../model/text/format.js';
import { html } from '../components/dom.js';
import { asked, column, copy, goTo, heading, icon, link, listed, mono, more, paragraph, small, soft,
  terms, time } from '../components/parts.js';
import { leaderText, mine, phaseOf, phases, proposerText, remark, titled }
  from '../components/proposals.js';
import { voteBar, voterCount } from '../components/results.js';
import { effects } from '../components/say.js';
import { sure } from '../components/verification.js';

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

function standing(proposal) {
  const { status, endsAtMs, tally } = proposal;
  if (status !== 'voting') {
    const { name, icon: symbol, tone } = phaseOf(proposal);
    return html`<span></span><div class="verdict small ${tone}">${icon(symbol)} ${name}</div>
      <div class="mine small soft">${remark(proposal)}</div>`;
  }
  const { votes, lines, brief, failing } = verdict(proposal);
  const isUnopposed = expectsSecondCall(tally) || tally.secondCall?.decisive;
  const detail = failing ? `${failing.name}: ${failing.state}`
    : tally.ranked ? leaderText(proposal) : 'Meets all thresholds';
  return html`<div class="glyph">${voteBar(votes, lines)}
    ${small(sure(proposal, `${lines[1].share} ${tally.ranked ? 'accept' : 'Yes'}`))}</div>
    <div class="verdict small"><b>${brief}</b>
      ${soft(isUnopposed ? 'Passes unless opposed' : detail)}</div>
    <div class="mine small"><b>${left(endsAtMs)}</b>${soft(mine(proposal))}</div>`;
}

/** @param {Record<string, any>} proposal */
function byline(proposal) {
  const { submittedAtMs, comments } = proposal;
  const facts = [proposerText(proposal),
    // A receipt keeps only its last step.
    hasPart(proposal, 'timeline') && submittedAtMs && time(submittedAtMs),
    voterCount(proposal), comments && `${comments.count} comment${comments.count === 1 ? '' : 's'}`];
  return paragraph(facts.map((fact) => fact && html`<span>${fact}</span> `), 'meta');
}

export const proposalList = (proposals) => listed('list', proposals, (proposal) =>
  html`<div><h3>${titled(proposal, '')}</h3>
    ${soft(effects(proposal)[0])}${small(effects(proposal).length > 1
    && `This is the first of ${proposal.actions.length} actions.`)}
    ${byline(proposal)}</div>
    ${standing(proposal)}`);

function controls({ q = '', status = '' }) {
  const search = (typed) => goTo('proposals', withoutEmpty({ q: typed.get('q').trim(), status }));
  const filters = Object.entries({ '': { name: 'All' }, ...phases }).map(([id, phase]) =>
    (id !== 'draft' || hasCommunity(chain)) && html`<a aria-current="${id === status && 'true'}"
      href="#/${asked('proposals', withoutEmpty({ q, status: id }))}">${phase.filter
      ?? phase.name}</a>`);
  return html`<form class="row" role="search" @submit="${search}">
      <label for="q" class="hear">Search proposals</label>
      <span class="field wide"><input id="q" name="q" type="search" .value="${q}"
        placeholder="Title, number or proposer" autocomplete="off"></span>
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
  const empty = filter.q || filter.status ? 'No matching proposals.' : 'No proposals yet.';
  return html`${heading('Proposals', 'Stakers vote, and approved proposals execute automatically.',
    '', paragraph([link('propose', 'New proposal', 'button'),
      hasCommunity(chain) && link('delegates', 'Delegate your votes'),
      link('proposals?subscribe', 'Subscribe')], 'row'))}
    <section aria-labelledby="found"><h2 id="found" class="hear">Results</h2>${controls(filter)}
      ${data.items.length ? proposalList(data.items)
    : paragraph(data.next ? 'No matches so far.' : empty)}
      ${more('proposals', data, filter.q ? 'Search older proposals' : 'Older proposals', filter)}
    </section>`;
}
