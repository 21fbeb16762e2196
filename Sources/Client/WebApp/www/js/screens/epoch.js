// An epoch: a run of blocks with one set of validators.

import { get } from '../model/node.js';
import { html } from '../components/dom.js';
import { heading, link, mono, terms } from '../components/parts.js';

export const load = ({ id }) => get(`epochs/${id}`);

export const view = ({ data: { epoch, firstHeight, lastHeight, endTime, instance } }) => html`
  ${heading(`Epoch ${epoch}`,
    'Validators are elected and rewards are paid at the end of each epoch.',
    html`${epoch > 0 && link(`epochs/${epoch - 1}`, 'Previous')}
    ${endTime && link(`epochs/${epoch + 1}`, 'Next')}`)}
  ${terms([
    ['Blocks', html`${link(`blocks/${firstHeight}`, firstHeight)} to
      ${endTime ? link(`blocks/${lastHeight}`, lastHeight) : lastHeight}`],
    ['Status', endTime ? 'Ended' : 'In progress'],
    instance && ['Consensus instance', mono(instance)],
  ])}`;
