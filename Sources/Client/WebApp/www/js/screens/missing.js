// A path that leads nowhere.

import { html } from '../components/dom.js';
import { heading, link } from '../components/parts.js';

export const view = () => html`${heading('Page not found',
  'The link may be mistyped or outdated.')}<p>${link('', 'Go to Home', 'button')}</p>`;
