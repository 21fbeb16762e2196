// A path that leads nowhere.

import { html } from '../components/dom.js';
import { heading, link } from '../components/parts.js';

export const view = () => html`${heading('There is nothing here',
  'The link may be of another version.')}<p>${link('', 'See how the chain is', 'button')}</p>`;
