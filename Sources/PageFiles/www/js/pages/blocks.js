// The newest blocks, and the way to everything else that an explorer shows.

import { chain, get, goTo, grouped, heading, html, instant, link, mono, more, quiet, table }
  from '../kit.js';

export const load = ({ query }) => get('blocks', { limit: 25, cursor: query.get('cursor') });

const places = [
  ['epochs/latest', 'Epoch'], ['parameters', 'Parameters'], ['treasury', 'Treasury'],
    ['streams', 'Streams'], ['assets', 'Assets'], ['contracts', 'Contracts'],
  ['network', 'Network'],
];

export function view({ data }) {
  return html`${heading('Blocks', 'Each one is final. It can never be undone.')}
    <form class="row" role="search" @submit="${(typed) => goTo('search', typed)}">
      <label for="q" class="hear">Search</label>
      <span class="field wide"><input id="q" name="q" type="search" required
        placeholder="Height, hash, address, name, title" autocomplete="off"></span><button
          class="button plain">Search</button></form>
    <p class="row">${[...places, ...(chain.kind === 'dev' ? [['devnet', 'Development']]
      : [])].map(([path, name]) => link(path, name))}</p>
    <section aria-label="Newest blocks">${table([
    ['Height', ({ height }) => quiet(`blocks/${height}`, height)],
    ['Time', ({ timeMs }) => instant(timeMs)],
    ['Transactions', ({ transactions }) => transactions, 'n'],
    ['Work', ({ gasUsed }) => grouped(gasUsed), 'n'],
    ['Hash', ({ hash }) => mono(`${hash.slice(0, 16)}…`)],
  ], data.items)}${more('blocks', data, 'Older ones')}</section>`;
}
