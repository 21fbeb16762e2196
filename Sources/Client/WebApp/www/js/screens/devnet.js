// What only a development chain has: funds for everybody, and faults on demand.

import { canFaucetPay, faucetGift, requestTokens } from '../model/accounts/test-wallet.js';
import { chain, common, me } from '../model/session.js';
import { html } from '../components/dom.js';
import { bdi, button, heading, link, mono, section, shell, table, trouble, who }
  from '../components/parts.js';

export const load = async () => Boolean(me) && canFaucetPay();

async function give({ set }) {
  set({ result: 'Sending…' });
  try {
    await requestTokens(me.address);
    set({ result: 'Tokens sent to your wallet.' });
  } catch (problem) {
    set({ result: trouble(problem) });
  }
}

const commands = (...lines) => shell(...lines.map((line) => `althing devnet ${line}`));

export function view(page) {
  if (chain.kind !== 'dev') {
    return heading('Devnet',
      'The faucet and fault injection are available only on a devnet.');
  }
  return html`${heading('Devnet', html`${bdi(chain.chainID)} is a development network.
    Its tokens have no value.`)}
    ${section('faucet', 'Faucet',
    commands(`faucet ${me?.address ?? 'ADDRESS'} 1000alt`),
    page.data ? html`${button(`Get ${chain.exact(faucetGift())}`, () => give(page), '')}
      <div role="status">${page.state.result}</div>` : !me && link('try', 'Get a test wallet'))}
    ${section('people', 'Test accounts', table([['Name', ([address]) => who(address)],
    ['Address', ([address]) => mono(address)]], [...common]),
  html`<p>Their keys are in the devnet directory.
    Sign with <code translate="no">--from alice</code>.</p>`)}
    ${section('faults', 'Fault injection', commands('kill 4', 'start 4', "partition '1,2 | 3,4'",
    'delay 200ms', 'heal', 'warp 7d', 'ps'), html`<p>Each command prints its expected effect.
    <code translate="no">ps</code> shows the actual state.</p>`)}`;
}
