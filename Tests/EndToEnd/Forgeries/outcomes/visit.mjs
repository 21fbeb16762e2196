// One visit to the web app, without a browser: opens a screen, presses its buttons as a user would,
// and prints what the user has read. A file keeps the site data between visits.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { deserialize, serialize } from 'node:v8';

const AMOUNT = '1000000';
const request = JSON.parse(readFileSync(0, 'utf8'));
const { fetch } = globalThis;
const { control, mainText, module, storage } = await import('../../Page/support/app.mjs');
const { disk } = await import('../../Page/support/indexeddb.mjs');
Object.assign(globalThis, {
  fetch,
  document: { getElementById: () => null },
  sessionStorage: { getItem: () => null, removeItem() {} },
});

storage.clear();
if (existsSync(request.siteData)) {
  const saved = deserialize(readFileSync(request.siteData));
  for (const [key, text] of saved.storage) storage.set(key, text);
  disk.stores = saved.stores;
}
(await module('model/node')).client.node.url = request.node;
const session = await module('model/session');
await session.begin();

const screens = {
  async payment() {
    const { prepareReview, signingControls } = await module('screens/review');
    const { invitationKey } = await module('model/accounts/invitations');
    session.keyring.push(await invitationKey(request.secret));
    const action = { type: 'transfer', to: request.payee, asset: 0, amount: AMOUNT };
    const deed = { sender: request.address, title: 'Payment', done: 'Transfer complete', action };
    const data = await prepareReview(deed, new URLSearchParams());
    const page = { data, state: {}, set: (change) => Object.assign(page.state, change) };
    const read = () => mainText(signingControls(page)).trim();
    const button = (label) => control(signingControls(page), label);
    const before = read();
    if (/^(Failed|Expired|Replaced)/.test(before)) button('Make another payment')();
    const send = button('Sign and send') ?? button('Resend');
    // The app resends to a silent node indefinitely, so the user closes the tab.
    await Promise.race([send?.(new FormData()), sleep(request.timeoutMs)]);
    return { before, after: read() };
  },
  async transaction() {
    const { load, view } = await module('screens/transaction');
    const page = { id: request.hash };
    return { after: mainText(view({ ...page, data: await load(page) })).trim() };
  },
};

const seen = await screens[request.screen]();
writeFileSync(request.siteData, serialize({ storage, stores: disk.stores }));
process.stdout.write(JSON.stringify(seen), () => process.exit());
