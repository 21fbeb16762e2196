// Values beside a proof that the proof does not cover. forgeries.py alters a real node's responses.

import assert from 'node:assert/strict';
import test from 'node:test';
import { fullText, mainText, module } from '../support/app.mjs';
import { recorded } from '../support/recorded.mjs';

const { ProvenState } = await module('client/light/blocks');
const { changes } = await module('components/proposals');
const { effects } = await module('components/say');
const { markedOnce, sure } = await module('components/verification');
const { view } = await module('screens/proposal');
const { proposalList } = await module('components/cards');

test('the end of a timelock is marked wherever it appears', () => {
  const forged = { isReceipt: false, status: 'queued', etaMs: Date.now() + 9.5 * 86_400_000 };
  const proposal = { ...recorded('archived').items[1], ...forged };
  const data = { proposal, votes: [], documents: [], revisions: { count: 0 } };
  const screen = view({ state: {}, data });
  assert.match(mainText(screen), /Executes in 9 days \(unverified\)/);
  assert.match(fullText(screen), /\(unverified\) Execution/);
  assert.match(mainText(proposalList([proposal])), /Executes in 9 days \(unverified\)/);
});

test('an open proposal shows a parameter’s hashed value, not the node’s wording', () => {
  const value = { numerator: 70, denominator: 100 };
  const actions = [{ type: 'setParameter', name: 'staking.inflationMax', value, text: '7%' }];
  assert.match(mainText(effects({ actions })), /inflationMax: 70%/);
});

test('the node’s wording of a dry run is marked', () => {
  const dryRun = { changes: [{ type: 'parameter', key: 'gov.textPlaces', old: '1', new: '2' }] };
  assert.match(mainText(changes(dryRun)), /from 1 \(unverified\).*to 2 \(unverified\)/);
});

test('a record cannot count twice under two spellings of its key', () => {
  assert.deepEqual(new ProvenState('', [{ key: '04ab' }, { key: '04AB' }]).keys('04'), ['04ab']);
});

test('a section has one mark for all its unverified values', () => {
  const sums = markedOnce('sums', () => [sure(null, 1), sure(null, 2)]);
  assert.equal(mainText([sums, sure(null, 3)]), 'Unverified: sums.123 (unverified)');
  assert.equal(mainText(markedOnce('sums', () => 'None')), 'None');
});

test('an election that awaits an appointment promises no execution', () => {
  const facts = { proposal: { value: '4' } };
  const step = {
    status: 'queued',
    timeMs: 1,
    code: 'election.awaits_appointment',
    reason: '',
    facts,
  };
  const queued = { isReceipt: false, status: 'queued', etaMs: Date.now(), history: [step] };
  const proposal = { ...recorded('archived').items[1], ...queued };
  const data = { proposal, votes: [], documents: [], revisions: { count: 0 } };
  for (const screen of [view({ state: {}, data }), proposalList([proposal])]) {
    assert.match(
      mainText(screen),
      /Waits for proposal 4, and may expire if that passes \(unverified/,
    );
    assert.doesNotMatch(fullText(screen), /Executes in|Execution/);
  }
});
