// Protocol version 3 in the web app. Byte vectors are from GoldenVersionThreeTests.swift.

import assert from 'node:assert/strict';
import test from 'node:test';
import { module, fullText as text } from '../support/app.mjs';

const { addressText } = await module('client/address');
const { concat, digest, fromHex, integer, toHex } = await module('client/bytes');
const { roundedStake } = await module('model/text/format');
const { chain } = await module('model/session');
const { verdict } = await module('model/governance/tally');
const { read } = await module('components/forms');
const { secondCallNotice } = await module('components/proposals');
const { effects, eventText } = await module('components/say');
const { content, contentBytes, contentHash } = await module('client/transactions/actions');
const { decoded, encoded } = await module('client/codec');
const fees = await module('client/transactions/fees');
const { splitStorageCosts } = await module('components/costs');
const { proposalFields } = await module('components/proposal-types');
const { proposal } = await module('client/light/proposals');
const { Lie, resultOf } = await module('client/light/result');
const { ProvenState } = await module('client/light/blocks');
const protocol = await module('client/protocol');
const wire = await module('client/wire');

chain.protocolVersion = 3;
chain.parameters = [{ name: 'gov.secondCall', value: '0' }];

const account = addressText(new Uint8Array(32).fill(0xaa), 'alth');
const ratio = (numerator, denominator) => ({ numerator, denominator });
const chainWith = (values) => ({ parameter: (name) => values[name] });
const versionTwo = { ...chainWith({}), protocolVersion: 2 };

function assertEncoding(type, value, suffix) {
  const hex = toHex(encoded(type, value));
  assert.ok(hex.endsWith(suffix.replaceAll(' ', '')), hex);
  assert.deepEqual(decoded(type, hex, 'alth'), value);
  return hex;
}

test('preconditions follow the fee payer, and unknown flags are rejected', () => {
  const base = {
    chainID: 'golden',
    sender: account,
    sequence: 0,
    lane: 0,
    validUntil: 1,
    maxFee: 0,
    gasLimit: 1,
    actions: [{ type: 'stopChange' }],
    memo: '',
  };
  const check = (fields, hex) =>
    assertEncoding(wire.transaction, { ...base, ...fields }, `${hex} 010d01 00`);
  check({ expiresAtMs: 5 }, '02 0500000000000000');
  check({ rightsVersion: 0 }, '04 0000000000000000');
  check(
    { feePayer: account, expiresAtMs: 5, rightsVersion: 6 },
    `07 ${'aa'.repeat(32)} 0500000000000000 0600000000000000`,
  );
  const unknown = check({}, '00').replace(/00010d0100$/, '08010d0100');
  assert.throws(() => decoded(wire.transaction, unknown, 'alth'), /flags 8/);
});

test('a relative schedule has a prefix, and is described without rounding', () => {
  const stream = (schedule) => [{ type: 'stream', recipient: account, asset: 0, schedule }];
  const tranches = stream({ kind: 'relativeTranches', tranches: [{ afterMs: 3, amount: 4 }] });
  assertEncoding(
    content.actions,
    tranches,
    'aa 0000000000000000 02 0101 0300000000000000 0400000000000000',
  );
  assert.match(text(effects({ actions: tranches })), /sets 0.000004 ALT .* 3 milliseconds after/);
  const actions = stream({
    kind: 'relativeLinear',
    amount: 1,
    startAfterMs: 0,
    cliffAfterMs: 0,
    endAfterMs: 60 * 3_600_000,
  });
  assert.match(
    text(effects({ actions })),
    /from execution until 2 days 12 hours after execution\./,
  );
});

test('the protocol version decides the rules and actions', () => {
  assert.ok(protocol.hasRule(chain, 'checksPreconditions'));
  assert.ok(!protocol.hasRule(versionTwo, 'checksPreconditions'));
  assert.ok(protocol.hasAction(versionTwo, 'createToken'));
  assert.ok(!protocol.hasAction(versionTwo, 'comment'));
});

test('a file expires after seven days, within the lifetime of a lane', () => {
  const expiry = (interval) =>
    protocol.fileExpiry(chainWith({ 'consensus.blockInterval': interval }), 1, 9);
  assert.deepEqual(expiry('500'), { expiresAtMs: 604_800_009, validUntil: 1_210_601 });
  assert.equal(expiry('20').validUntil, 1_999_001);
});

test('upgrades default to a timed window, which never shows epoch 0', () => {
  const fields = ['firstEpoch', 'lastEpoch'].map((name) => ({
    name,
    type: 'integer',
    required: true,
  }));
  const parse = (chain) => read(proposalFields(chain, fields), new Map(), '0', []);
  assert.deepEqual(parse(chain), { firstEpoch: 0, lastEpoch: 0 });
  assert.throws(() => parse(versionTwo), /required/);
  const event = { type: 'upgradePostponed', proposal: 1, firstEpoch: 7, lastEpoch: 0 };
  assert.match(text(eventText(event)), /from epoch 7$/);
});

test('congestion is outbid by an eighth, and never lowers a fee', () => {
  assert.equal(fees.outbid(5n, 81), 5n);
  assert.equal(fees.outbid(5n, 81, ratio(1, 1)), 92n);
  assert.equal(fees.outbid(100n, 81, ratio(1, 1)), 100n);
});

test('storage costs are labelled and listed once', async () => {
  const deposits = addressText(await digest('alt.module.v1', [8, 0]), 'alth');
  const transfer = (from, to) => ({ type: 'transferred', from, to, asset: 0, amount: '4' });
  const events = [transfer(account, deposits), transfer(account, chain.treasury)];
  const split = (type) =>
    splitStorageCosts(events, { sender: account, actions: [{ type }] }, chain);
  assert.deepEqual(split('transfer'), { deposit: 4n, fee: 0n, events: [events[1]] });
  assert.deepEqual(split('setAuthority'), { deposit: 4n, fee: 4n, events: [] });
  assert.match(text(eventText(events[0])), /paid a deposit of/);
  assert.match(text(eventText(transfer(deposits, account))), /was released/);
});

test('share rounding does not look like a lost token, but a real shortfall does', () => {
  assert.equal(roundedStake('1999999999', 6), '2,000');
  assert.equal(roundedStake('4999999', 6), '5');
  assert.equal(roundedStake('1999800000', 6), '1,999');
  assert.equal(roundedStake('1999', 0), '1,999');
});

/** A cancellation that passed at its second call, with 101 Yes out of 1,000. */
const queued = () => ({
  id: 1,
  proposer: account,
  title: '',
  body: '',
  conditions: [],
  actions: [{ type: 'cancelQueued', proposal: 7 }],
  status: 'queued',
  deposit: { sum: '0', required: '0', missing: '0', refund: 'held' },
  totalPower: '1000',
  rules: {
    deposit: 1,
    period: 1000,
    confirm: 1,
    quorum: ratio(3, 10),
    approve: ratio(1, 2),
    minYes: ratio(1, 5),
    delay: 1000,
    places: 1,
  },
  tally: {
    yes: '101',
    no: '0',
    abstain: '0',
    veto: '0',
    ballots: 1,
    passing: true,
    secondCall: { started: true, yesNeeded: '100', met: true, decisive: true },
  },
  petitions: {
    reopened: false,
    reopen: { power: '0', needed: '26', open: true },
    cancel: { power: '0', needed: '101', open: true },
  },
  dryRun: {
    ok: true,
    height: 0,
    timeMs: 0,
    unknownRecipients: [],
    changes: [{ type: 'proposal', proposal: 7, old: 'queued', new: 'cancelled' }],
  },
});

/** Runs the light client on an altered response, against the records of `queued()`. */
async function verify(alter, flags = 6) {
  const hash = await contentHash(queued());
  const zeros = (count) => new Uint8Array(count);
  const u64s = (...values) => concat(...values.map((value) => integer(value, 8)));
  const ratios = [3, 10, 1, 2, 1, 5].map((value) => integer(value, 4));
  const rules = concat(u64s(1, 1000, 1), ...ratios, u64s(1000, 1));
  const vote = concat(u64s(0, 0, 0, 1000), rules, [0, flags], u64s(0, 0, 101, 0, 0, 0, 1), [1]);
  const head = concat(u64s(1), zeros(32).fill(0xaa), fromHex(hash), zeros(29));
  const records = Object.entries({
    '050001': concat(head, [3], u64s(0), [1], vote, zeros(4)),
    '050002': contentBytes(queued()),
    '050020': concat(zeros(59), [1, 4], u64s(7), [2, 8], zeros(4)),
  }).map(([kind, bytes]) => ({
    key: `${kind}0000000000000001`,
    value: toHex(bytes),
  }));
  const state = new ProvenState('', records, chain);
  for (const record of state.records.values()) record.isRight = true;
  const response = { ...queued(), contentHash: hash };
  alter(response);
  return resultOf(proposal, response, state);
}

test('the light client verifies a second call, its petitions and a cancellation', async () => {
  await verify(() => {});
  for (const alter of [
    ({ tally }) => Object.assign(tally, { passing: false }),
    ({ tally }) => Object.assign(tally, { secondCall: undefined }),
    ({ tally }) => Object.assign(tally.secondCall, { decisive: false }),
    ({ rules }) => Object.assign(rules, { quorum: ratio(9, 10) }),
    ({ petitions }) => Object.assign(petitions.cancel, { needed: '334' }),
    ({ dryRun }) => Object.assign(dryRun.changes[0], { proposal: 8 }),
  ])
    await assert.rejects(verify(alter), Lie, String(alter));
});

test('only the emergency flag closes the petition to reopen', async () => {
  const close = ({ petitions }) => Object.assign(petitions.reopen, { open: false });
  await verify(close, 14);
  await assert.rejects(verify(close), Lie);
});

test('verdicts follow the reduced test at its boundaries', () => {
  const brief = (yes, no, started) =>
    verdict({ ...queued(), tally: { yes, no, abstain: 0, veto: 0, secondCall: { started } } })
      .brief;
  assert.equal(brief(99, 0, false), 'Quorum not reached');
  assert.equal(brief(100, 25, false), 'Second call expected');
  assert.equal(brief(100, 26, false), 'Quorum not reached');
  assert.equal(brief(100, 25, true), 'Second call: passing');
  assert.equal(brief(100, 26, true), 'Second call: not passing');
  assert.equal(brief(200, 100, true), 'Second call: passing');
  assert.match(
    text(secondCallNotice({ ...queued(), status: 'voting' })),
    /unless it is opposed.*doubles the timelock to 2 seconds/,
  );
});

test('a second call says what No does, and does not call it an objection', () => {
  const notice = (fields) => text(secondCallNotice({ ...queued(), status: 'voting', ...fields }));
  const suspension = notice({ actions: [{ type: 'suspendCommittee' }] });
  assert.match(suspension, /To keep the committee and release its payments, vote No/);
  assert.match(notice(), /To oppose it, vote No/);
  assert.doesNotMatch(suspension + notice(), /object/);
});
