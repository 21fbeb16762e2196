// One asset.

import { get, heading, html, link, numbered, terms } from '../kit.js';
import { columns } from './assets.js';

export const load = ({ id }) => get(`assets/${id}`);

export const view = ({ data }) =>
  html`${heading(data.symbol.toUpperCase(), '', link('assets', 'All assets'))}
  ${terms([...columns.slice(1).map(([name, cell]) => [name, cell(data)]), data.proposal
    && ['Decided by', numbered('proposal', data.proposal)]])}`;
