// The newest blocks, with the way to all else that an explorer shows; and one block.

import { capital, grouped, percent } from '../model/text/format.js';
import { get, list } from '../model/node.js';
import { chain, learnValidators } from '../model/session.js';
import { html } from '../components/dom.js';
import { goTo, heading, instant, link, listed, mono, more, paragraphs, quiet, section, table,
  terminal, terms, whoAt } from '../components/parts.js';
import { eventText } from '../components/say.js';

export const load = ({ query }) => get('blocks', { limit: 25, cursor: query.get('cursor') });

const places = ['parameters', 'treasury', 'streams', 'assets', 'contracts', 'network'];

export function view({ data }) {
  return html`${heading('Explorer', 'The latest finalized blocks.')}
    <form class="row" role="search" @submit="${(typed) => goTo('search', typed)}">
      <label for="q" class="hear">Search</label>
      <span class="field wide"><input id="q" name="q" type="search" required
        placeholder="Height, hash, address, name, title" autocomplete="off"></span><button
          class="button plain">Search</button></form>
    <p class="row">${link('epochs/latest', 'Epoch')}${places.map((path) =>
    link(path, capital(path)))}${chain.kind === 'dev' && link('devnet', 'Devnet')}</p>
    <section aria-label="Newest blocks">${table([
    ['Height', ({ height }) => quiet(`blocks/${height}`, height)],
    ['Time', ({ timeMs }) => instant(timeMs)],
    ['Transactions', ({ transactions }) => transactions, 'n'],
    ['Gas used', ({ gasUsed }) => grouped(gasUsed), 'n'],
    ['Hash', ({ hash }) => mono(`${hash.slice(0, 16)}…`)],
  ], data.items)}${more('blocks', data, 'Older blocks')}</section>`;
}

export async function loadOne({ id, data }) {
  // Nothing changes a final block.
  if (data) return data;
  const [block, validators] = await Promise.all([get(`blocks/${id}`), learnValidators()]);
  const events = await list('events', { since: `${block.height - 1}.4294967295` }, 100)
    .catch(() => []);
  return { block, validators, events: events.filter(({ height }) => height === block.height) };
}

export function viewOne({ data: { block, validators, events } }) {
  const { height, timeMs, epoch, proposer, finalization, txs } = block;
  const seated = validators.filter(({ seat }) => seat?.epoch === epoch);
  const seat = (index) => {
    const found = seated.find((each) => each.seat.index === index);
    return found ? whoAt(found.operator, `validators/${found.operator}`) : `seat ${index}`;
  };
  const total = seated[0]?.seat.totalPower;
  const own = events.filter(({ tx }) => !tx);
  return html`${heading(`Block ${height}`, html`Finalized. Created on ${instant(timeMs)}.`,
    html`${height > 1 && link(`blocks/${height - 1}`, 'Previous')}
      ${link(`blocks/${height + 1}`, 'Next')}${link('blocks', 'All blocks')}`)}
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
    ${own.length > 0 && section('own', 'Block events',
    listed('stack', own, eventText))}
    ${terminal(`block show ${height}`)}`;
}
