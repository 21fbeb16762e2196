// The explorer: a live view of the chain, the block list (`?all`), and one block.

import { pace } from '../client/index.js';
import { Activity } from '../model/activity.js';
import { capital, duration, grouped, percent } from '../model/text/format.js';
import { gather, get, list } from '../model/node.js';
import { chain, learnValidators } from '../model/session.js';
import { transactionPanel, validatorPanel } from '../components/activity.js';
import { html } from '../components/dom.js';
import { figures, goTo, heading, instant, link, listed, mono, more, paragraphs, quiet, section,
  soft, table, terminal, terms, whoAt } from '../components/parts.js';
import { eventText } from '../components/say.js';

/** @param {URLSearchParams} query */
const showsList = (query) => query.has('all') || query.has('cursor');

export function load({ query, state, recall }) {
  if (showsList(query)) return get('blocks', { limit: 25, cursor: query.get('cursor') });
  state.activity ??= new Activity();
  return gather({
    status: recall('status', () => get('status')),
    validators: state.activity.update((epoch) => recall(`validators${epoch}`, learnValidators)),
  });
}

const isCalm = matchMedia('(prefers-reduced-motion: reduce)');
/** A fast chain has many views a second. */
const REDRAW_DELAY_MS = 200;

export function hear(page, view) {
  const { state } = page;
  if (!state.activity) return;
  state.view = view;
  // The next block redraws the screen anyway, unless the chain has stalled.
  state.redrawTimer ??= setTimeout(() => page.set({ redrawTimer: null }),
    isCalm.matches ? 10 * REDRAW_DELAY_MS : REDRAW_DELAY_MS);
}

const places = ['validators', 'parameters', 'treasury', 'streams', 'assets', 'contracts', 'network'];

const blockList = (data) => html`${heading('Blocks', 'The latest finalized blocks.',
  link('blocks', 'Explorer'))}<section aria-label="Newest blocks">${table([
  ['Height', ({ height }) => quiet(`blocks/${height}`, height)],
  ['Time', ({ timeMs }) => instant(timeMs)],
  ['Transactions', ({ transactions }) => transactions, 'n'],
  ['Gas used', ({ gasUsed }) => grouped(gasUsed), 'n'],
  ['Hash', ({ hash }) => mono(`${hash.slice(0, 16)}…`)],
], data.items)}${more('blocks', data, 'Older blocks')}</section>`;

function vitals({ state: { activity: { blocks } }, data: { status } }) {
  const [latest] = blocks;
  return latest && figures([
    ['Latest block', link(`blocks/${latest.height}`, latest.height)],
    ['Epoch', link(`epochs/${latest.epoch}`, latest.epoch)],
    ['Block time', blocks.length > 1 ? duration(pace(blocks.slice(0, 20))) : '–'],
    ['Time to finality', status.finalityMs == null ? '–' : duration(status.finalityMs)],
  ]);
}

export function view(page) {
  if (showsList(page.query)) return blockList(page.data);
  return html`<div class="stack explorer">${heading('Explorer')}
    <form class="row" role="search" @submit="${(typed) => goTo('search', typed)}">
      <label for="q" class="hear">Search</label>
      <span class="field wide"><input id="q" name="q" type="search" required
        placeholder="Block, hash or name" autocomplete="off"></span><button
          class="button plain">Search</button></form>${vitals(page)}
    <div class="live"><div class="panel">${validatorPanel(page)}</div>
      <div class="panel">${transactionPanel(page)}</div></div>
    <p class="filters">${link('blocks?all', 'All blocks')}${places.map((path) =>
    link(path, capital(path)))}${chain.kind === 'dev' && link('devnet', 'Devnet')}</p></div>`;
}

export async function loadOne({ id, data }) {
  // Nothing changes a final block.
  if (data?.events) return data;
  const [block, validators] = await Promise.all([get(`blocks/${id}`), learnValidators()]);
  const events = await list('events', { since: `${block.height - 1}.4294967295` }, 100)
    .catch(() => null);
  return { block, validators, events: events?.filter(({ height }) => height === block.height) };
}

export function viewOne({ data: { block, validators, events } }) {
  const { height, timeMs, epoch, proposer, finalization, txs } = block;
  const seated = validators.filter(({ seat }) => seat?.epoch === epoch);
  const seat = (index) => {
    const found = seated.find((each) => each.seat.index === index);
    return found ? whoAt(found.operator, `validators/${found.operator}`) : `seat ${index}`;
  };
  const total = seated[0]?.seat.totalPower;
  const own = events?.filter(({ tx }) => !tx);
  return html`${heading(`Block ${height}`, html`Finalized. Created on ${instant(timeMs)}.`,
    html`${height > 1 && link(`blocks/${height - 1}`, 'Previous')}
      ${link(`blocks/${height + 1}`, 'Next')}${link('blocks?all', 'All blocks')}`)}
    ${terms([
    ['Proposer', seat(proposer)],
    finalization && ['Signed by', paragraphs(finalization.signers.map(seat)),
    total && `${percent(finalization.power, total)} of the voting power; more than two thirds are
      needed.`],
    ['Epoch', link(`epochs/${epoch}`, epoch)],
    ['Hash', mono(block.hash)],
    ['State root', mono(block.stateRoot)],
  ])}
    ${txs.length ? section('in', 'Transactions', table([['Hash', (hash) =>
    quiet(`txs/${hash}`, mono(hash))]], txs)) : ''}
    ${own?.length > 0 && section('own', 'Block events', listed('stack', own, eventText))}
    ${!own && soft('Could not load this block’s events.')}
    ${terminal(`block show ${height}`)}`;
}
