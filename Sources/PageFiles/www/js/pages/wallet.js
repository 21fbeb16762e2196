// The accounts of this browser: a first one in three steps, or what one has.

import { accounts, actAs, bdi, button, canKeepKeys, caution, forgetKey, hasCrypto, heading, html,
  link, listed, me, openAccounts, renameKey, section, shell, short } from '../kit.js';
import { newWallet } from '../wallet/making.js';
import * as account from './account.js';

export const title = () => 'Wallet';

export async function load(page) {
  const canKeep = hasCrypto && await canKeepKeys();
  const isMaking = !me || page.query.has('new') || page.state.step;
  const own = isMaking ? null : await account.load({ ...page, id: me.address });
  return { canKeep, isMaking, own };
}

/** Browsers give WebCrypto to https and to this very machine alone. */
const cannot = () => html`${heading('This page cannot hold a wallet', hasCrypto
  ? 'This browser keeps no keys: it is too old, or this is a private window.'
  : `It came to you without encryption, so that anybody on the way could have changed it. Browsers
    then let it neither sign nor check.`)}
  ${section('instead', 'What you can do', html`<p>Open it by an address that begins with
    <b>https</b>. If the node is yours, a tunnel to its machine does it as well; then the page is at
    localhost:7070.</p>
    ${shell(`ssh -L 7070:localhost:7070 ${location.hostname}`)}
    <p>Everything can be read here all the same.</p>`)}`;

function settings(page) {
  const change = async (done) => {
    await done;
    await openAccounts();
    page.state.isForgetting = false;
    await page.reload();
  };
  return section('own', 'Wallets in this browser', html`${listed('voices', accounts,
    ({ id, name, address }) => html`<b>${bdi(name)}</b>
      <p class="code">${short(address)}</p>
      ${id === me.id ? html`<span class="soft">In use</span>`
        : button('Use it', () => change(actAs(id)), 'plain slim')}`)}
    ${account.nameForm(me.name, 'Rename', (name) => change(renameKey(me, name || me.name)))}
    <p class="row">${link('wallet?new', 'Add another', 'button plain slim')}
      ${button('Remove this one', () => page.set({ isForgetting: true }), 'plain slim')}</p>
    ${page.state.isForgetting && caution('care', 'Are its 24 words on paper?',
      `Without them or a backup file nobody can ever use ${me.name} again.`,
      button('Remove it from this browser', () => change(forgetKey(me.id)), 'slim'))}`);
}

export function view(page) {
  const { canKeep, isMaking, own } = page.data;
  if (!canKeep) return cannot();
  if (isMaking) return newWallet(page);
  return [account.view({ ...page, id: me.address, data: own }), settings(page)];
}
