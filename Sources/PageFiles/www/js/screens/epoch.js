// An epoch: a run of blocks with one set of validators.

import { get } from '../client/node.js';
import { html } from '../components/dom.js';
import { heading, link, mono, terms } from '../components/parts.js';

export const load = ({ id }) => get(`epochs/${id}`);

export const view = ({ data: { epoch, firstHeight, lastHeight, endTime, instance } }) => html`
  ${heading(`Epoch ${epoch}`, 'At its end validators are elected and rewards are paid.',
    html`${epoch > 0 && link(`epochs/${epoch - 1}`, 'Before')}
    ${endTime && link(`epochs/${epoch + 1}`, 'After')}`)}
  ${terms([
    ['Blocks', html`${link(`blocks/${firstHeight}`, firstHeight)} to
      ${endTime ? link(`blocks/${lastHeight}`, lastHeight) : lastHeight}`],
    ['It', endTime ? 'is over' : 'goes on'],
    instance && ['Instance', mono(instance)],
  ])}`;
