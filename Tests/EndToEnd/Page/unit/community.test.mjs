// Invitation links, streams and profiles.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, markup, module } from '../support/app.mjs';

const { addressText, numberedAccount } = await module('client/address');
const { concat, integer } = await module('client/bytes');
const { date } = await module('model/text/format');
const { invitationURL, parseInvitation } = await module('model/accounts/invitations');
const { Lie, resultOf } = await module('client/light/result');
const { checkProfile } = await module('client/light/answers');
const { checkInvitation, checkStream } = await module('client/light/account');
const { chain } = await module('model/session');
const { short } = await module('client/address');
const { validatorsWithCapacity } = await module('model/accounts/staking');
const { milestonesOf } = await module('model/treasury/streams');
const { profileCard } = await module('components/profile');
const { effects, eventText } = await module('components/say');
const streams = await module('screens/streams');

const DAY = 86_400_000;
const raw = new Uint8Array(32).fill(1);
const owner = addressText(raw, 'alth');
const other = addressText(new Uint8Array(32), 'alth');
chain.genesisHash = 'ab'.repeat(32);

test('a link survives mail clients, but not truncation or another chain', () => {
  const link = {
    chain: chain.genesisHash,
    from: owner,
    checkpoint: `3:${'c'.repeat(64)}`,
    secret: 'd'.repeat(64),
  };
  const query = invitationURL('https://a.test/', link).split('#/invite?')[1];
  const parse = (text) => parseInvitation(new URLSearchParams(text));
  assert.deepEqual(parse(`${query.replaceAll('&', '&amp;').replace('ddd', 'd%20dd')}%3E.`), link);
  for (let end = 0; end < query.length; end += 1)
    assert.throws(() => parse(query.slice(0, end)), /incomplete/);
  assert.throws(() => parse(query.replace('abab', 'baba')), /different chain/);
});

test('the suggested validator is active, fairly priced, small and has capacity', () => {
  const all = Object.entries({
    full: { bonded: '15', selfBond: '1' },
    jailed: { status: 'jailed' },
    waiting: { status: 'candidate' },
    offender: { offences: [{}] },
    rising: { rise: { commission: 900 } },
    large: { bonded: '190' },
    small: { bonded: '50' },
  }).map(([operator, rest]) => ({
    operator,
    status: 'active',
    bonded: '10',
    selfBond: '10',
    commission: 500,
    offences: [],
    ...rest,
  }));
  assert.deepEqual(
    validatorsWithCapacity(all, 10n).map(({ operator }) => operator),
    ['small', 'large', 'rising', 'offender', 'waiting'],
  );
});

test('a proposal and a stream’s page show every tranche', () => {
  const tranches = Array.from({ length: 16 }, (_, at) => ({
    timeMs: (at + 2) * DAY,
    afterMs: (at + 2) * DAY,
    amount: (at + 101) * 1e6,
  }));
  const stream = (kind) => ({
    type: 'stream',
    id: 1,
    recipient: owner,
    asset: 0,
    total: 1,
    claimed: 0,
    claimable: 0,
    schedule: { kind, tranches },
  });
  const [dated, relative] = ['tranches', 'relativeTranches'].map((kind) =>
    mainText(effects({ actions: [stream(kind)] })),
  );
  const page = mainText(
    streams.viewOne({ data: { stream: stream('tranches'), payments: { problem: {} } } }),
  );
  for (const { timeMs, amount } of tranches) {
    for (const text of [dated, page])
      assert.ok(text.includes(`${amount / 1e6} ALT on ${date(timeMs)}`));
    assert.ok(relative.includes(`${amount / 1e6} ALT at ${timeMs / DAY} days after execution`));
  }
});

test('partial payments fill milestones in order', () => {
  const managed = { milestones: [{ amount: '2' }, { amount: '8' }, { amount: '1' }] };
  assert.deepEqual(
    milestonesOf({ managed, claimed: '5' }).map(({ unpaid }) => unpaid),
    [0n, 5n, 1n],
  );
});

const u64s = (...values) => concat(...values.map((value) => integer(value, 8)));

/** Accepts `honest` against a record, a balance of 30 and a stall of 4 ms, and refuses each lie. */
async function assertVerifies(check, record, honest, lies) {
  const state = Object.assign((await module('model/node')).client.light.stateOf('', []), {
    bytes: (key) => (key === '000003' ? u64s(4) : record),
    amount: () => 30n,
  });
  await resultOf(check, honest, state, { time: 5 });
  for (const lie of lies)
    await assert.rejects(resultOf(check, { ...honest, ...lie }, state, { time: 5 }), Lie);
}

test('a node cannot misreport a budget or a vesting stream', async () => {
  const record = concat(raw, u64s(0), [0], u64s(100, 0, 0, 10, 7, 0, 100, 10));
  const schedule = { kind: 'linear', amount: '100', startMs: 0, cliffMs: 0, endMs: 10 };
  const stream = {
    id: 1,
    recipient: owner,
    asset: 0,
    schedule,
    account: addressText(await numberedAccount(6, 1), 'alth'),
    proposal: 7,
    createdMs: 0,
    total: '100',
    claimed: '10',
  };
  const managed = { manager: owner, available: '40', expiresMs: 24, milestones: [] };
  await assertVerifies(
    checkStream,
    concat(record, [0], raw, u64s(20), [0]),
    { ...stream, claimable: '0', managed },
    [
      { claimed: '9' },
      { account: other },
      { managed: null },
      ...[{ manager: other }, { available: '41' }, { expiresMs: 20 }].map((lie) => ({
        managed: { ...managed, ...lie },
      })),
    ],
  );
  await assertVerifies(
    checkStream,
    concat(record, [1], u64s(60)),
    { ...stream, claimable: '30', vesting: { staked: '60', stakeable: '30' } },
    [{ claimable: '40' }, { vesting: { staked: '60', stakeable: '31' } }],
  );
});

test('a node cannot misreport an invitation or invent a profile', async () => {
  await assertVerifies(
    checkInvitation,
    concat(raw, raw, u64s(20)),
    { id: 1, funder: owner, key: '01'.repeat(32), amount: '30', expiresMs: 24 },
    [{ amount: '31' }, { funder: other }, { expiresMs: 25 }],
  );
  await assertVerifies(checkProfile(owner), null, { name: '', statement: '', link: '' }, [
    { name: 'Treasury' },
  ]);
});

test('a name comes with its address, and only plain HTTPS links are shown', () => {
  const card = (link) => profileCard(owner, { name: 'Treasury', statement: '', link });
  assert.ok(mainText(card('')).includes(`“Treasury” ${short(owner)}`));
  assert.match(markup(card('https://a.test')), /href="https:\/\/a.test\/"/);
  for (const link of ['javascript:1', 'https://bank.test@a.test'])
    assert.doesNotMatch(markup(card(link)), /href/);
});

test('every community event has a sentence', () => {
  const roles = ['manager', 'recipient', 'funder', 'member', 'account'].map((role) => [
    role,
    owner,
  ]);
  const fields = { ...Object.fromEntries(roles), stream: 1, invitation: 1, amount: 1, returned: 1 };
  for (const type of [
    'streamPaid',
    'streamClosed',
    'invitationCreated',
    'invitationAccepted',
    'invitationReturned',
    'profileChanged',
  ]) {
    assert.doesNotMatch(mainText(eventText({ type, ...fields })), new RegExp(`${type}|undefined`));
  }
});

test('earlier protocol versions do not get the community screens', async () => {
  for (const name of ['invitations', 'profile', 'delegates']) {
    const { load } = await module(`screens/${name}`);
    await assert.rejects(async () => load({}), { code: 'page.protocol' });
  }
});
