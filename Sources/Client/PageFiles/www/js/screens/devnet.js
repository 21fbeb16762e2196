// What only a development chain has: funds for everybody, and faults on demand.

import { addressOfKey, addressText, keyFrom, toHex } from '../client/index.js';
import { get } from '../model/node.js';
import { chain, common, me, nativeOf } from '../model/session.js';
import { submit } from '../model/transactions/transaction.js';
import { html } from '../components/dom.js';
import { bdi, button, heading, link, mono, section, shell, table, trouble, who }
  from '../components/parts.js';

/** The faucet of `althing devnet up`, whose key is public; nothing if it cannot pay. */
export async function load() {
  if (!me || chain.kind !== 'dev') return null;
  const key = await keyFrom(new Uint8Array(32).fill(0xfa));
  const address = addressText(await addressOfKey(key.publicKey), chain.prefix);
  return nativeOf(await get(`accounts/${address}`)) > gift() && { ...key, address };
}

const gift = () => 1000n * 10n ** BigInt(chain.decimals);

async function give({ data: faucet, set }) {
  set({ result: 'Sending…' });
  try {
    const keys = [{ ...faucet, kind: 'ed25519', publicKey: toHex(faucet.publicKey) }];
    const gifts = [{ type: 'transfer', to: me.address, asset: 0, amount: gift() }];
    const { error } = (await submit(faucet.address, gifts, { keys, mayShare: false })).result;
    set({ result: error ?? 'Tokens sent to your wallet.' });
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
    page.data ? html`${button(`Get ${chain.exact(gift())}`, () => give(page), '')}
      <div role="status">${page.state.result}</div>` : !me && link('wallet', 'Set up a wallet'))}
    ${section('people', 'Test accounts', table([['Name', ([address]) => who(address)],
    ['Address', ([address]) => mono(address)]], [...common]),
  html`<p>Their keys are in the devnet directory.
    Sign with <code translate="no">--from alice</code>.</p>`)}
    ${section('faults', 'Fault injection', commands('kill 4', 'start 4', "partition '1,2 | 3,4'",
    'delay 200ms', 'heal', 'warp 7d', 'ps'), html`<p>Each command prints its expected effect.
    <code translate="no">ps</code> shows the actual state.</p>`)}`;
}
