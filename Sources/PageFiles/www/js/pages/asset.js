// One asset.

import { check, heading, html, link, numbered, proven, terms, who } from '../kit.js';
import { columns } from './assets.js';

export const load = ({ id }) => proven(`assets/${id}`, {}, check.asset);

export const view = ({ data }) =>
  html`${heading(data.symbol.toUpperCase(), '', link('assets', 'All assets'))}
  ${terms([...columns.slice(1).map(([name, cell]) => [name, cell(data)]), data.proposal
    && ['Decided by', numbered('proposal', data.proposal)],
  data.creator && ['Made by', who(data.creator), 'Holders did not decide on it.']])}`;
