// How accounts are named, and what an impostor or a hostile node can make of it.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, markup, module, responses } from '../support/app.mjs';

const { addressText, numberedAccount } = await module('client/address');
const { digest, integer } = await module('client/bytes');
const { beginScreen, labelOf, loadLabels, loadShown } = await module('model/text/labels');
const { contact } = await module('model/node');
const { addressNamed, callIt, community, learnValidators, whoText } = await module('model/session');
const { short } = await module('client/address');
const { prerender } = await module('components/dom');
const { identicon, inFull, who } = await module('components/parts');
const { delegateOption } = await module('components/profile');

const served = [];
let batches = [];
responses.labels = ({ accounts, streams }) => {
  const batch = [accounts, streams].flatMap((each) => each?.split(',') ?? []);
  batches.push(batch);
  return {
    items: served.filter(
      ({ address, stream }) => batch.includes(address) || batch.includes(`${stream}`),
    ),
  };
};

/** A new account with this label. */
function account(name, label = {}, bytes = new Uint8Array(32).fill(served.length)) {
  const address = addressText(bytes, 'alth');
  served.push({ address, kind: 'profile', name, ...label });
  return address;
}

/** Opens a screen and returns the text of each part. */
async function screen(...parts) {
  batches = [];
  beginScreen();
  do prerender(parts);
  while (await loadShown());
  return parts.map(mainText);
}

test('a self-declared name is marked, keeps its address and is no recipient', async () => {
  const nora = account('Nora');
  const brief = `“Nora” ${short(nora)}`;
  assert.deepEqual(await screen(who(nora), inFull(nora)), [
    brief,
    `“Nora” ${nora} (self-declared)`,
  ]);
  assert.equal(whoText(nora), brief);
  assert.equal(addressNamed('Nora'), 'Nora');
  assert.equal(mainText(who(nora.toUpperCase())), brief);
  assert.ok(markup(who(nora)).includes(markup(identicon(nora))));
  assert.notEqual(markup(identicon(nora)), markup(identicon(account('Nora'))));
});

test('only a known name loses its address, and only while browsing', async (context) => {
  const { setBrowsing } = await module('components/parts');
  context.after(() => setBrowsing(false));
  const [friend, stranger] = [account('Gudrun'), account('Hallgerd')];
  await callIt(friend, 'Aunt');
  setBrowsing(true);
  assert.deepEqual(await screen(who(friend), who(stranger), inFull(friend)), [
    'Aunt',
    `“Hallgerd” ${short(stranger)}`,
    `Aunt ${friend}`,
  ]);
  setBrowsing(false);
  assert.deepEqual(await screen(who(friend)), [`Aunt ${short(friend)}`]);
});

test('a moniker in a label is self-declared too', async () => {
  const [text] = await screen(inFull(account('Olga', { kind: 'validator' })));
  assert.match(text, /^“Olga” \w+ \(validator, self-declared\)$/);
});

test('names load in batches, and expire only between screens', async (t) => {
  const all = Array.from({ length: 101 }, (_, index) => who(account(`Member ${index}`)));
  await screen(all, all, who('not,an,address'));
  assert.deepEqual(
    batches.map(({ length }) => length),
    [50, 50, 1],
  );
  served.at(-1).name = 'Renamed';
  await screen(all);
  const later = Date.now() + 60_000;
  t.mock.method(Date, 'now', () => later);
  assert.match(mainText(all.at(-1)), /Member 100/);
  await loadShown();
  assert.deepEqual(batches, []);
  assert.match((await screen(all.at(-1)))[0], /Renamed/);
});

test('an imitation of a contact is flagged, without revealing the contact to the node', async () => {
  const real = account('Robert Berg');
  await callIt(real, 'Bob');
  for (const name of ['Bob', 'B0b ✓', 'Bo\u05c4b', 'B\u1d0fb', '\u0412\u043eb', 'b\u200dob.']) {
    const fake = account(name);
    for (const text of [...(await screen(who(fake), inFull(fake))), whoText(fake)]) {
      assert.match(text, /Not your contact/, name);
    }
    assert.deepEqual(batches, [[fake]]);
  }
  const [own, fake] = await screen(who(real), who(account('Robert Berg')));
  assert.equal(own, `Bob ${short(real)}`);
  assert.match(fake, /Not your contact/);
  responses.validators = { items: [{ operator: 'operator', moniker: 'Bob' }] };
  await learnValidators();
  assert.match(mainText(inFull('operator')), /self-declared.*Not your contact/);
  assert.equal(addressNamed('Bob'), real);
});

test('namesakes are flagged while they share a screen, also from the cache', async () => {
  const pair = [account('Paul'), account('PauI')];
  for (const each of pair) assert.doesNotMatch((await screen(who(each)))[0], /similar/);
  for (const text of await screen(...pair.map(who))) assert.match(text, /similar name/);
  assert.match(delegateOption({ address: pair[0], profile: { name: 'Paul' } })[1], /similar name/);
});

test('imitations of internal accounts and addresses are flagged, but ordinary names are not', async () => {
  community.name = 'Harbour';
  for (const [expected, ...names] of [
    [/Not an internal/, 'Tre\u0430sury', 'The staking pool', 'Budget： Payroll', 'Grant #4'],
    [/Not an internal/, 'Budget - Payroll', 'Invitation 7', "This proposal's budget"],
    [/Not the community/, 'HARBOUR'],
    [/imitates an address/, served[0].address, `Nora” ${short(served[0].address)}`],
    [
      /…\w{6}$/,
      'Grant Lee',
      'Grant-Smith',
      'Treasurer',
      'Althing fans of Iceland',
      'Healthier',
      '東京',
      '🌻',
    ],
  ]) {
    for (const name of names) assert.match((await screen(who(account(name))))[0], expected);
  }
});

test('a name cannot leave its quotation marks, hide or fill the screen', async () => {
  for (const [name, shown] of [
    ['A” (yours)\n\n“B', "“A' (yours) 'B” "],
    ['\u3164\u200d', ''],
    ['x'.repeat(500), `“${'x'.repeat(64)}…” `],
    [`Z${'\u0301'.repeat(30)}`, `“Z${'\u0301'.repeat(4)}” `],
    [{ strings: ['<img>'], values: [] }, ''],
  ]) {
    const address = account(name);
    assert.deepEqual(await screen(who(address)), [shown + short(address)]);
  }
});

test('a purpose is shown only for the address that it belongs to', async () => {
  for (const [name, label, bytes] of [
    ['Budget: Payroll', { kind: 'budget', stream: 4 }, await numberedAccount(6, 4)],
    ['Invitation 7', { kind: 'invitation' }, await numberedAccount(9, 7)],
    ['Staking pool', { kind: 'module' }, await digest('alt.module.v1', integer(2, 2))],
  ]) {
    const [thief, real] = [account(name, label), account(name, label, bytes)];
    const [forged, genuine] = await screen(who(thief), who(real));
    assert.equal(forged, short(thief));
    assert.ok(genuine.startsWith(name), genuine);
  }
  const thief = account('Mum', { kind: 'contact' });
  assert.deepEqual(await screen(who(thief)), [short(thief)]);
  assert.ok(await loadLabels([4, 5]));
  assert.equal(labelOf(4).address, addressText(await numberedAccount(6, 4), 'alth'));
  assert.equal(labelOf(5), undefined);
});

test('a failed request leaves the address, allows signing and is retried on the next screen', async (t) => {
  const address = account('Late');
  const { mock } = t.mock.method(globalThis, 'fetch', () => Promise.reject(new TypeError()));
  assert.deepEqual(await screen(who(address)), [short(address)]);
  assert.deepEqual([mock.callCount(), contact.isLost], [1, false]);
  assert.equal(await loadLabels([address]), false);
  mock.restore();
  assert.match((await screen(who(address)))[0], /Late/);
});
