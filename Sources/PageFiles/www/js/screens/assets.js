// Everything that accounts can have here, and one of it.

import { exact } from '../client/format.js';
import * as check from '../client/light/answers.js';
import { proven } from '../client/light/seal.js';
import { html } from '../components/dom.js';
import { bdi, heading, link, more, numbered, quiet, table, terminal, terms, who }
  from '../components/parts.js';
import { holder } from '../components/say.js';
import { sure } from '../components/verification.js';

export const load = ({ query }) => proven('assets', { cursor: query.get('cursor') }, check.assets);

const makers = { none: 'Nobody', governance: 'Holders, by a vote',
  inflation: 'The chain, for those who stake' };

const columns = [
  ['Symbol', ({ asset, symbol }) => quiet(`assets/${asset}`, symbol.toUpperCase())],
  ['Name', ({ name }) => bdi(name ?? 'The chain’s own tokens')],
  ['There are', (each) => sure(each, exact(each.supply, each.decimals)), 'n'],
  ['Who can make more', ({ mintAuthority, minter }) =>
    sure(null, makers[mintAuthority] ?? holder(minter))],
];

export const view = ({ data }) => [
  heading('Assets', 'Anybody can make a token, of any name. Only its number tells it from others.',
    link('token', 'Make a token')),
  table(columns, data.items), more('assets', data), terminal('asset list')];

export const loadOne = ({ id }) => proven(`assets/${id}`, {}, check.asset);

export const viewOne = ({ data }) =>
  html`${heading(data.symbol.toUpperCase(), '', link('assets', 'All assets'))}
  ${terms([...columns.slice(1).map(([name, cell]) => [name, cell(data)]), data.proposal
    && ['Decided by', numbered('proposal', data.proposal)],
  data.creator && ['Made by', who(data.creator), 'Holders did not decide on it.']])}`;
