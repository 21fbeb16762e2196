// One's own names for addresses.

import { book, callIt } from '../model/session.js';
import { html } from '../components/dom.js';
import { inputs, read, reading, unused } from '../components/forms.js';
import { bdi, bold, button, form, heading, identicon, link, listed, mono }
  from '../components/parts.js';

const fields = [{ name: 'address', type: 'account', required: true },
  { name: 'name', type: 'text', bytesMax: 32, required: true }];

export function view({ redraw }) {
  const add = reading(async (typed) => {
    const { address, name } = read(fields, typed, '0', []);
    await callIt(address, unused(name, address, '0.name'));
    document.forms[0].reset();
    redraw();
  });
  return [heading('Address book', 'Use these names in any address field.',
    link('wallet', 'Back to the wallet')),
  // `who` would request labels, and so reveal the address book to the node.
  listed('voices', Object.entries(book()), ([address, name]) => html`${
    bold([identicon(address), bdi(name)])}
    <p>${link(`accounts/${address}`, mono(address), 'quiet')}</p>
    ${button('Remove', () => callIt(address).then(redraw), 'plain slim')}`),
  form(add, 'Save', inputs(fields, '0', { typed: {} }))];
}
