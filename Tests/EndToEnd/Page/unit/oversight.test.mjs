// The suspensions that an objection supports, and waiting motions on Home. oversight.py covers the
// reviews and proofs.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, markup, module, responses } from '../support/app.mjs';
import { address } from '../support/payer.mjs';

const { needsSuspension, suspensionsToSupport } = await module('client/index');
const { chain, learnCommittees } = await module('model/session');
const { waitingSection } = await module('components/waiting');

const [committee, other] = [201, 202].map(address);
chain.protocolVersion = 6;

test('an objection proposes only during a wait that has no suspension', () => {
  assert.equal(needsSuspension({ ended: false, suspension: null, heldBy: 1 }), true);
  assert.equal(needsSuspension({ ended: false, suspension: 2, heldBy: 1 }), false);
  assert.equal(needsSuspension({ ended: true, suspension: null, heldBy: 1 }), false);
});

test('an objection supports each open suspension of the committee that it can vote on', async () => {
  const changes = {
    2: { status: 'queued' },
    3: { suspension: { committee: other } },
    4: { suspension: undefined },
  };
  const proposal = (id) => ({ id, status: 'voting', suspension: { committee }, ...changes[id] });
  const weight = (id) => ({ power: id < 5 ? '1' : '0' });
  async function supported(fields) {
    const wait = { suspension: null, heldBy: null, suspensions: [1, 2, 3, 4, 5, 6], ...fields };
    return (await suspensionsToSupport({ committee, wait }, proposal, weight)).map(({ id }) => id);
  }
  // The main one stays without power, so that the ledger says why the objection fails.
  assert.deepEqual(await supported({ suspension: 6, heldBy: 5 }), [6, 1]);
  assert.deepEqual(await supported({ heldBy: 5 }), [5, 1]);
  assert.deepEqual(await supported({ suspension: 2 }), [1]);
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
  const text = (...motions) => mainText(waitingSection(motions));
  assert.match(text(held(1, false)), /Object by .* · Held by proposal 4/);
  assert.match(text(held(1, true)), /Held by proposal 4/);
  assert.doesNotMatch(text(held(1, true)), /Object by/);
  assert.match(text(held(1, true), held(2, false)), /2 routine motions.*Object by/);
});

test('a group offers an objection until each of its motions has one', () => {
  const motion = (id, isObjected) => ({
    id,
    committee,
    title: 'Rent',
    totals: [],
    payees: [],
    unusual: [],
    wait: { ended: false, suspension: id, endMs: Date.now() + id * 1e7 },
    isObjected,
  });
  const action = (...motions) => markup(waitingSection(motions)).split('</details>').at(-1);
  assert.match(action(motion(1, true), motion(2, false)), /do\/object\?id=2/);
  assert.match(action(motion(1, true), motion(2, true)), /You objected/);
});

test('Home marks an empty list as unverified wherever a motion could wait', async () => {
  async function shown(delay, items) {
    chain.parameters = [{ name: 'gov.committeeDelay', value: delay }];
    responses.committees = { items };
    await learnCommittees(0);
    return markup(waitingSection([]));
  }
  const board = { name: 'board', address: committee };
  assert.match(await shown('1000', [board]), /title="Unverified">This node reports no pending/);
  assert.equal(await shown('0', [board]), '');
  assert.equal(await shown('1000', []), '');
});
