// All contracts.

import { get, heading, link, more, small, table, who, whoText } from '../kit.js';

export const load = ({ query }) => get('contracts', { cursor: query.get('cursor') });

export const view = ({ data }) => [
  heading('Contracts', 'Programs that hold tokens. Anybody can put one here.'),
  data.items.length ? table([
    ['Contract', ({ address }) => link(`contracts/${address}`, whoText(address))],
    ['Made by', ({ creator }) => who(creator)],
    ['Code', ({ keeper }) => (keeper ? 'Can change' : 'Fixed')],
  ], data.items) : small('There are none yet.'), more('contracts', data)];
