// Lists stay short on a phone, however many entries they have.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, module } from '../support/app.mjs';

const { renameKey } = await module('model/keys');
const { AccountList } = await module('model/lists/account-list');
const { listGuests, listSummary } = await module('model/lists/entries');
const session = await module('model/session');
const { view } = await module('screens/invitations');

await renameKey({ id: '01'.repeat(32) }, 'Erin');
await session.openAccounts();
session.chain.parameters = [
  { name: 'staking.minDelegation', value: '1' },
  { name: 'fees.priceFloor', value: { numerator: 1, denominator: 1 } },
];

test('300 invitations are counted, and shown in steps or by search', () => {
  const open = Array.from({ length: 299 }, (_, id) => ({ id, amount: '1', expiresMs: 1 }));
  const ended = [{ invitation: 299, amount: '1', funder: session.me.address }];
  const recall = () => new Promise(() => {});
  const text = (state) => mainText(view({ state, recall, data: { open, ended } }));
  assert.match(text({}), /299 open. Recently ended: 0 accepted, 1 refunded.*10 of 300 shown/);
  assert.equal(text({}).match(/#\d+/g).join(), '#299,#298,#297,#296,#295,#294,#293,#292,#291,#290');
  assert.doesNotMatch(text({ rowCount: 310 }), /Show more/);
  assert.deepEqual(text({ filter: '#257' }).match(/#\d+/g), ['#257']);
});

test('columns that go into the links file are not called ignored', () => {
  const list = new AccountList('Name,E-mail,Team,Amount\nZoë,zoe@a.test,Red,5\n');
  const { guests, kept } = listGuests(list);
  assert.doesNotMatch(listSummary(list, guests, undefined, kept).join(), /Ignored/);
});

test('an invitation keeps its name after it ends', async () => {
  const { saveRuns } = await module('model/bulk/journal');
  const rows = [{ label: 'Zoë', action: { type: 'createInvitation', key: 'ab' } }];
  await saveRuns({ id: 'run', batches: [{ paidBy: 'tx', rows }] });
  const ended = [{ invitation: 1, key: 'ab', amount: '1', funder: session.me.address }];
  const recall = () => new Promise(() => {});
  assert.match(mainText(view({ state: {}, recall, data: { open: [], ended } })), /#1 Zoë/);
});

test('a node cannot add a name or a link to an invitation', () => {
  const forged = { key: 'cd', amount: '1', expiresMs: 1, url: 'https://a.test', run: 'x' };
  const open = [{ ...forged, id: 1, label: 'Ann' }];
  const ended = [{ ...forged, invitation: 2, label: 'Ann', funder: session.me.address }];
  const recall = () => new Promise(() => {});
  const text = mainText(view({ state: {}, recall, data: { open, ended } }));
  assert.match(text, /#2.*Refunded.*#1.*Open until/);
  assert.doesNotMatch(text, /Ann|Copy link/);
});
