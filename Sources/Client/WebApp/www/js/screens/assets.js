// Everything that accounts can have here, and one of it.

import { check } from '../client/index.js';
import { exact } from '../model/text/format.js';
import { proven } from '../model/light/seal.js';
import { html } from '../components/dom.js';
import { bdi, heading, link, more, numbered, quiet, table, terminal, terms, who }
  from '../components/parts.js';
import { holder } from '../components/say.js';
import { sure } from '../components/verification.js';

export const load = ({ query }) => proven('assets', { cursor: query.get('cursor') }, check.assets);

const makers = { none: 'Nobody', governance: 'Governance',
  inflation: 'Protocol inflation' };

const columns = [
  ['Symbol', ({ asset, symbol }) => quiet(`assets/${asset}`, symbol.toUpperCase())],
  ['Name', ({ name }) => bdi(name ?? 'Native token')],
  ['Supply', (each) => sure(each, exact(each.supply, each.decimals)), 'n'],
  ['Mint authority', ({ mintAuthority, minter }) =>
    sure(null, makers[mintAuthority] ?? holder(minter))],
];

export const view = ({ data }) => [
  heading('Assets', 'Anyone can create a token with any name. Identify tokens by their number.',
    link('token', 'Create a token')),
  table(columns, data.items), more('assets', data), terminal('asset list')];

export const loadOne = ({ id }) => proven(`assets/${id}`, {}, check.assetNamed(id));

export const viewOne = ({ data }) =>
  html`${heading(data.symbol.toUpperCase(), '', link('assets', 'All assets'))}
  ${terms([...columns.slice(1).map(([name, cell]) => [name, cell(data)]), data.proposal
    && ['Approved by', numbered('proposal', data.proposal)],
  data.creator && ['Creator', who(data.creator), 'Not approved by governance.']])}`;
