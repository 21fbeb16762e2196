// Finding people by name, and the duties that come from a member's roles.

import assert from 'node:assert/strict';
import test from 'node:test';
import { fullText, mainText, module, responses } from '../support/app.mjs';

const { addressText } = await module('client/address');
const { markRead, unreadReplies } = await module('model/governance/replies');
const { pendingActions, pendingMilestone } = await module('model/governance/roles');
const { setMuted } = await module('model/governance/thread');
const { renameKey } = await module('model/keys');
const session = await module('model/session');
const { actorFor, trustedMemberships } = session;
const { beginScreen, shownAddresses } = await module('model/text/labels');
const { claimsOf } = await module('model/transactions/pending');
const { loadPayees, loadDirectory, matchingPeople, rankedPeople } =
  await module('components/people');
const search = await module('screens/search');

const [own, contact, payee, impostor, lookalike] = [1, 2, 3, 4, 5].map((byte) =>
  addressText(new Uint8Array(32).fill(byte), 'alth'),
);
session.chain.protocolVersion = 5;
await renameKey({ id: '01'.repeat(32) }, 'Erin');
await session.callIt(contact, 'Mum');
responses.committees = { items: [] };

function publish(names) {
  const entry = ([address, name]) => ({ address, profile: { name }, topics: [] });
  responses.delegates = { items: Object.entries(names).map(entry) };
}

test('contacts and earlier payees rank above a namesake who has paid the user', async () => {
  publish({ [impostor]: 'Zoë Ash', [payee]: 'Zoë Ash', [contact]: 'Zoë Berg' });
  const transfer = (from, to) => ({ sender: from, events: [{ type: 'transferred', from, to }] });
  responses[`accounts/${own}/history`] = { items: [transfer(impostor, own), transfer(own, payee)] };
  responses.labels = { items: [{ address: payee, kind: 'profile', name: 'Zoë Ash' }] };
  beginScreen();
  const people = rankedPeople({ ...(await loadPayees()), ...(await loadDirectory()) });
  assert.deepEqual(
    matchingPeople(people, ' ZOE ').map(({ address, role, warning }) => [address, role, !!warning]),
    [
      [contact, 'Contact', false],
      [payee, 'Paid before', true],
      [impostor, 'Public profile', true],
    ],
  );
  assert.deepEqual(matchingPeople(people, payee.slice(-6)), []);
  assert.equal(session.addressNamed('Zoë Berg'), 'Zoë Berg');
  assert.deepEqual([...shownAddresses()], [], 'a label request would reveal the contacts');
});

test('a namesake is flagged even if only one spelling matches', async () => {
  publish({ [impostor]: 'Nora', [lookalike]: 'N0ra' });
  const found = matchingPeople(rankedPeople(await loadDirectory()), 'nora');
  assert.deepEqual(
    found.map(({ warning }) => warning),
    ['Another account has a similar name'],
  );
});

test('search ignores a name that is an address, and admits a missing directory', async () => {
  const find = (q) => search.load({ query: new URLSearchParams({ q }), state: {} });
  responses.search = { items: [] };
  publish({ [impostor]: payee });
  assert.deepEqual((await find(payee)).people, []);
  responses.delegates = null;
  const { people, isPartial } = await find('mum');
  assert.deepEqual([people[0].address, isPartial], [contact, true]);
});

test('a committee gives tasks once the member has acted in it or a vote has funded it', async () => {
  const items = ['acted', 'budget', 'spend', 'lost', 'spam'].map((address) => ({
    address,
    name: address,
    queue: [1],
    members: [{ account: own, active: address === 'acted' }],
  }));
  const spend = (recipient, options) => ({
    options,
    actions: [{ type: 'spend', payments: [{ recipient }] }],
  });
  responses.committees = ({ member }) => ({ items: member ? items : [] });
  responses.streams = { items: [{ managed: { manager: 'budget' } }] };
  responses['gov/proposals'] = { items: [spend('spend'), spend('lost', [{}, {}])] };
  const trusted = await trustedMemberships((_, ask) => ask());
  assert.deepEqual(
    trusted.map(({ name }) => name),
    ['acted', 'budget', 'spend'],
  );
});

test('every committee is found by name, after the profiles that it could imitate', async () => {
  publish({ [payee]: 'Spam' });
  responses.committees = { items: [{ address: impostor, name: 'spammers' }] };
  assert.deepEqual(
    matchingPeople(rankedPeople(await loadDirectory()), 'spam').map(({ role }) => role),
    ['Public profile', 'Committee that lists you', 'Committee'],
  );
});

const managed = { manager: 'acted', available: '5', milestones: [{ label: 'a', amount: '5' }] };
const grant = { id: 2, asset: 0, claimed: '0', recipient: payee, managed };
const approval = {
  type: 'payFromStream',
  stream: 2,
  asset: 0,
  to: payee,
  amount: '5',
  paidBefore: '0',
};

test('only the reviewer’s motion for the whole milestone replaces its task', async () => {
  const motion = async (committee, ...actions) => {
    responses[`committees/${committee}/motions`] = { items: [{ id: 1 }] };
    responses['motions/1'] = { id: 1, actions };
    return pendingMilestone(await pendingActions(committee), grant)?.motion;
  };
  assert.equal(await motion('acted', approval), 1);
  assert.equal(await motion('spam', approval), undefined);
  assert.equal(await motion('acted', approval, { type: 'transfer' }), undefined);
  for (const change of [{ amount: '1' }, { to: impostor }, { paidBefore: '5' }, { stream: 3 }])
    assert.equal(await motion('acted', { ...approval, ...change }), undefined);
});

test('a link can act only for a committee that Home trusts, and never picks the signer', async () => {
  assert.deepEqual(await Promise.all([null, 'acted', 'budget'].map((as) => actorFor(as))), [
    own,
    'acted',
    'budget',
  ]);
  for (const other of [own, payee, 'spam'])
    await assert.rejects(actorFor(other), { code: 'page.committee' });
  const acted = session.membershipIn('acted');
  await renameKey({ id: '05'.repeat(32) }, 'Savings');
  await session.openAccounts();
  const members = [{ account: lookalike, active: true }];
  const { committees } = responses;
  responses.committees = ({ member }) => ({
    items:
      { [own]: [acted], [lookalike]: [{ address: 'other', name: 'other', members }] }[member] ?? [],
  });
  await assert.rejects(actorFor('other'), { code: 'page.committee' });
  assert.equal(session.membershipIn('other').member, lookalike);
  responses.committees = committees;
});

test('a grant leads with its manager’s open motion, and keeps a way to act', async () => {
  const { streamActions } = await module('components/stream-actions');
  const recall = () => new Promise(() => {});
  const actions = (committee) => {
    const pending = [
      { ...approval, motion: 7, committee },
      { type: 'closeStream', stream: 2, motion: 8, committee },
    ];
    return streamActions({
      state: {},
      recall,
      data: { stream: grant, unit: session.chain, pending },
    });
  };
  assert.match(mainText(actions(payee)), /Approve milestone.*Close this grant/);
  assert.doesNotMatch(mainText(actions(payee)), /See motion/);
  assert.match(mainText(actions('acted')), /See motion 7.*See motion 8/);
  assert.doesNotMatch(mainText(actions('acted')), /Approve milestone|Close this grant/);
  assert.match(fullText(actions('acted')), /Approve milestone.*Close this grant/);
});

test('a reply is unread until it is opened, answered or muted', async () => {
  const recent = [{ events: [{ type: 'commentPosted', proposal: 9, number: 1, author: own }] }];
  const items = [];
  const post = (author, replyTo) => items.unshift({ number: items.length + 1, author, replyTo });
  const unread = async () => (await unreadReplies(own, recent)).flatMap(({ numbers }) => numbers);
  responses['gov/proposals/9'] = { id: 9 };
  responses['gov/proposals/9/comments'] = { items };
  post(own);
  for (const author of [payee, impostor, contact, own]) post(author, 1);
  assert.deepEqual(await unread(), [4, 3, 2]);
  post(own, 2);
  await setMuted(impostor, true);
  assert.deepEqual(await unread(), [4]);
  await markRead(own, (await unreadReplies(own, recent))[0]);
  post(contact, 1);
  assert.deepEqual(await unread(), [7]);
});

test('a comment on an open proposal is a reply to its proposer', async () => {
  responses['gov/proposals/8'] = { id: 8 };
  responses['gov/proposals/8/comments'] = {
    items: [
      { number: 2, author: contact, replyTo: 1 },
      { number: 1, author: payee, replyTo: null },
    ],
  };
  const unread = async (proposer, status) =>
    (await unreadReplies(own, [], [{ id: 8, proposer, status }])).flatMap(({ numbers }) => numbers);
  assert.deepEqual(await unread(own, 'voting'), [1]);
  assert.deepEqual(await unread(own, 'executed'), []);
  assert.deepEqual(await unread(payee, 'voting'), []);
});

test('refunds are one claim, for what the ledger pays', async () => {
  const events = ['all', 'fourFifths', 'held', 'none'].map((refund, id) => {
    responses[`gov/proposals/${id}`] = { id, deposit: { refund } };
    responses[`gov/proposals/${id}/deposits`] = { items: [{ account: own, amount: '101' }] };
    return { type: 'deposited', proposal: id, account: own };
  });
  assert.deepEqual(await claimsOf(own, [{ events }], []), [
    { text: '2 deposit refunds', path: 'do/refunds?ids=0,1', amount: '181', proposals: [0, 1] },
  ]);
});

test('Home reads a committee’s motions only if they could replace a task', async () => {
  const { loadTasks } = await module('components/tasks');
  const requests = async (power) => {
    const names = [];
    const recall = (name, ask) => names.push(name) && ask();
    responses['gov/proposals'] = { items: [{ id: 1, actions: [], mine: { power } }] };
    await loadTasks(recall, { items: [{ id: 1 }] });
    return names.filter((name) => name.startsWith('pending'));
  };
  assert.deepEqual(await requests('0'), []);
  assert.deepEqual(await requests('1'), ['pending.acted', 'pending.other']);
});

test('a stream’s page survives a failed motion request', async () => {
  const { loadOne } = await module('screens/streams');
  responses['streams/2'] = { ...grant, account: payee };
  responses['committees/acted/motions'] = { items: [{ id: 404 }] };
  assert.deepEqual((await loadOne({ id: '2', recall: (_, ask) => ask() })).pending, []);
});
