// A path that leads nowhere.

import { heading, html, link } from '../kit.js';

export const view = () => html`${heading('There is nothing here',
  'The link may be of another version.')}<p>${link('', 'See how the chain is', 'button')}</p>`;
