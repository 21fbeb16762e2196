// What only a development chain has: funds for everybody, and faults on demand.

import { bdi, chain, common, heading, html, me, mono, section, table, who } from '../kit.js';

const commands = (...lines) => html`<div class="terminal">${lines.map((line) =>
  html`<code>althing devnet ${line}</code>`)}</div>`;

export function view() {
  if (chain.kind !== 'dev') {
    return heading('Development',
      'This is a real chain. Nobody gives tokens away here, or breaks it on purpose.');
  }
  return html`${heading('Development', html`${bdi(chain.chainID)} is for trying things out.
    Its tokens have no value.`)}
    ${section('faucet', 'Tokens for everybody',
    commands(`faucet ${me?.address ?? 'ADDRESS'} 1000alt`),
    html`<p>The network’s operator gives them out.</p>`)}
    ${section('people', 'Accounts for everybody', table([['Name', ([address]) => who(address)],
    ['Address', ([address]) => mono(address)]], [...common]),
  html`<p>Their keys are in the network’s folder: <code>--from alice</code> signs with one.</p>`)}
    ${section('faults', 'Break something', commands('kill 4', 'start 4', "partition '1,2 | 3,4'",
    'delay 200ms', 'heal', 'warp 7d', 'ps'), html`<p>Each says what theory expects of it, and
    <code>ps</code> whether it holds.</p>`)}`;
}
