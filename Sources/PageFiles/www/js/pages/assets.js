// Everything that accounts can have here.

import { bdi, exact, heading, html, list, quiet, table, terminal } from '../kit.js';

export const load = () => list('assets');

const makers = { none: 'Nobody', governance: 'Holders, by a vote',
  inflation: 'The chain, for those who stake' };

export const columns = [
  ['Symbol', ({ asset, symbol }) => quiet(`assets/${asset}`, symbol.toUpperCase())],
  ['Name', ({ name }) => bdi(name ?? 'The chain’s own tokens')],
  ['There are', ({ supply, decimals }) => exact(supply, decimals), 'n'],
  ['Who can make more', ({ mintAuthority }) => makers[mintAuthority] ?? mintAuthority],
];

export const view = ({ data }) =>
  html`${heading('Assets', 'What accounts can have on this chain.')}${table(columns,
    data)}${terminal('asset list')}`;
