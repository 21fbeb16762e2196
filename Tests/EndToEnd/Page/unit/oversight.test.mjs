// The suspensions that an objection supports, and waiting motions on Home. oversight.py covers the
// reviews and proofs.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, markup, module, responses } from '../support/app.mjs';
import { address } from '../support/payer.mjs';

const { needsSuspension, outlineOf, suspensionsToSupport } = await module('client/index');
const { chain, learnCommittees } = await module('model/session');
const { keys } = await module('client/Generated/state');
const { ofStatus } = await module('client/light/proposals');
const { Lie, resolve, versionHash } = await module('client/light/result');
const { waitingSection } = await module('components/cards');
const { objectorReason, suspendedMotions } = await module('components/proposals');

const [committee, other] = [201, 202].map(address);
chain.protocolVersion = 6;

test('an objection proposes only during a wait whose suspension it could not join', () => {
  assert.equal(needsSuspension({ ended: false, suspension: null, heldBy: 1 }, [1]), true);
  assert.equal(needsSuspension({ ended: false, suspension: 2, heldBy: 1 }, [1]), true);
  assert.equal(needsSuspension({ ended: false, suspension: 2, heldBy: 1 }, [2, 1]), false);
  assert.equal(needsSuspension({ ended: false, suspension: 2, heldBy: 1 }, [3]), false);
  assert.equal(needsSuspension({ ended: true, suspension: null, heldBy: 1 }, []), false);
});

test('an objection supports each open suspension of the committee that it can vote on', async () => {
  const changes = {
    2: { status: 'queued' },
    3: { suspension: { committee: other } },
    4: { suspension: undefined },
  };
  const proposal = (id) => ({ id, status: 'voting', suspension: { committee }, ...changes[id] });
  const weight = (id) => ({ power: id === 5 ? '0' : '1' });
  async function supported(fields) {
    const wait = { suspension: null, heldBy: null, suspensions: [1, 2, 3, 4, 5, 6], ...fields };
    return (await suspensionsToSupport({ committee, wait }, proposal, weight)).map(({ id }) => id);
  }
  assert.deepEqual(await supported({ suspension: 6, heldBy: 1 }), [6, 1]);
  assert.deepEqual(await supported({ heldBy: 1 }), [1, 6]);
  // A ballot without power would fail the others too.
  assert.deepEqual(await supported({ suspension: 5 }), [6, 1]);
  assert.deepEqual(await supported({ suspension: 2, suspensions: [2] }), []);
});

test('Home shows the deadline of a held motion until its wait has ended', () => {
  const held = (id, ended) => ({
    id,
    committee,
    title: 'Rent',
    totals: [],
    payees: [],
    unusual: [],
    wait: { ended, heldBy: 4, endMs: Date.now() + (ended ? -1e7 : 1e7) },
  });
  const text = (...motions) => mainText(waitingSection({ motions }));
  assert.match(text(held(1, false)), /Object by .* · Held by proposal 4/);
  assert.match(text(held(1, true)), /Held by proposal 4/);
  assert.doesNotMatch(text(held(1, true)), /Object by/);
  assert.match(text(held(1, true), held(2, false)), /2 routine motions.*Object by/);
});

test('a group offers an objection until each of its motions has one', () => {
  const motion = (id, objection) => ({
    id,
    committee,
    title: 'Rent',
    totals: [],
    payees: [],
    unusual: [],
    wait: { ended: false, suspension: id, endMs: Date.now() + id * 1e7 },
    objection,
  });
  const action = (...motions) => markup(waitingSection({ motions })).split('</details>').at(-1);
  assert.match(action(motion(1, 1), motion(2)), /do\/object\?id=2/);
  assert.match(action(motion(1, 1), motion(2, 2)), /You objected/);
});

test('Home marks an unproven empty list wherever a motion could wait', async () => {
  async function shown(delay, items, isComplete) {
    chain.parameters = [{ name: 'gov.committeeDelay', value: delay }];
    responses.committees = { items };
    await learnCommittees(0);
    return markup(waitingSection({ motions: [], isComplete }));
  }
  const board = { name: 'board', address: committee };
  assert.match(await shown('1000', [board]), /title="Unverified">This node reports no pending/);
  assert.doesNotMatch(await shown('1000', [board], true), /Unverified/);
  assert.equal(await shown('0', [board]), '');
  assert.equal(await shown('1000', []), '');
});

test('a motion’s outline sums every outflow, and names the largest payee first', () => {
  const [small, large, contract] = [1, 2, 3].map(address);
  const actions = [
    { type: 'transfer', to: small, asset: 0, amount: 1 },
    { type: 'mintToken', recipient: large, asset: 1, amount: '9' },
    { type: 'callContract', contract, payments: [{ asset: 0, amount: 4 }], depositMax: 2 },
    { type: 'transfer', to: other, asset: 2, amount: 0 },
  ];
  assert.deepEqual(outlineOf(actions), {
    totals: [
      { asset: 0, amount: '7' },
      { asset: 1, amount: '9' },
    ],
    payees: [large, contract, small],
  });
});

test('a suspension shows every waiting motion, with their total if some are folded', () => {
  const motion = (id) => ({
    id,
    title: 'Rent',
    totals: [{ asset: 0, amount: `${id}000000` }],
    payees: [other],
    unusual: [],
    wait: { heldBy: id === 3 ? 9 : null, endMs: id * 1_000 },
  });
  const waiting = { motions: [1, 2, 3, 4].map(motion), isComplete: true };
  const shown = suspendedMotions({ opensAtMs: 1_500 }, waiting);
  assert.match(
    mainText(shown),
    /4 motions\. Pays 10 ALT.*Motion 1.*cannot hold it.*Unless it is held.*Held by proposal 9/,
  );
  assert.match(markup(shown), /motions\/4/);
  assert.match(mainText(suspendedMotions({}, null)), /Cannot verify/);
  const reason = (body) => mainText(objectorReason({ body }).text);
  assert.equal(reason('An objection to motion 4.\n\nToo much'), '“Too much”');
  assert.equal(reason('An objection to motion 4.'), 'No reason given');
  const label = (body) => objectorReason({ body }).label;
  assert.equal(label('An objection to motion 4.\n\nToo much'), 'Objection to motion 4');
  assert.equal(label('Too much'), 'Reason for the suspension');
  assert.equal(objectorReason({ body: 'x'.repeat(281) }).isWhole, false);
});

/** Checks a page of open votes against a state in which proposals 9, 7 and 4 are voting. */
async function checkedPage(ids, next, { version = 7, query, edit } = {}) {
  const records = new Map([
    [keys.revisions().hex, { changes: [{ version: await versionHash(version) }] }],
    [keys.votingCount().hex, 3],
    ...[9, 7, 4].map((id) => [keys.proposalOfStatus('voting', id).hex, id]),
  ]);
  edit?.(records);
  const state = {
    keys: (prefix) => [...records.keys()].filter((key) => key.startsWith(prefix)),
    get: async ({ hex }) => records.get(hex),
    amount: async ({ hex }) => BigInt(records.get(hex)),
  };
  const response = { items: ids.map((id) => ({ id })), next };
  const read = ofStatus({ status: 'voting', limit: 2, ...query }, async (page) => page);
  return resolve(await read(response, state), response);
}

test('a page of open votes can skip nothing, and cannot end early', async () => {
  assert.equal(keys.proposalOfStatus('voting', 1).hex, '05000a0000000000000001fffffffffffffffe');
  assert.equal((await checkedPage([9, 7], '7')).isComplete, true);
  assert.equal((await checkedPage([4], null, { query: { cursor: '7' } })).isComplete, true);
  assert.equal((await checkedPage([9], null, { version: 6 })).isComplete, false);
  const [hidden, absent] = [7, 8].map((id) => keys.proposalOfStatus('voting', id).hex);
  const withhold = (records) => records.delete(hidden);
  for (const forged of [
    [[9, 4], null],
    [[9], '9'],
    [[9, 7], null],
    [[9, 7], '4'],
    [[], null, { query: { cursor: '7' } }],
    [[9, 4], null, { edit: withhold }],
    [[9, 4], null, { edit: (records) => withhold(records.set(absent, null)) }],
  ]) {
    await assert.rejects(checkedPage(...forged), Lie);
  }
});
