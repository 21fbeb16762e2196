// Archived proposals: the light client's checks, and what the screen marks.

import assert from 'node:assert/strict';
import test from 'node:test';
import { fullText, mainText, module } from '../support/app.mjs';
import { recorded, verify } from '../support/recorded.mjs';

const { contentHash } = await module('client/transactions/actions');
const { proposals } = await module('client/light/proposals');
const { Lie } = await module('client/light/result');
const { Refusal } = await module('client/light/blocks');
const { view } = await module('screens/proposal');

/** Item 0 is a ranked proposal, and item 1 a spend with an attachment. */
const verifyList = (changes) => verify(recorded('archived', changes), proposals);
const {
  items: [ranked, spend],
  records,
  proof,
} = recorded('archived');

test('a forged archive contradicts its receipt', async () => {
  await verifyList();
  for (const [path, value] of Object.entries({
    '0.options.0.label': 'Mallory',
    '0.options': undefined,
    '0.winner': 0,
    '1.title': 'Pool',
    '1.body': 'Oak.',
    '1.actions': [],
    '1.actions.0.payments.0.amount': '1',
    '1.actions.0.payments.0.recipient': spend.proposer,
    '1.conditions': [{ type: 'executed', proposal: 1 }],
    '1.documents': undefined,
    '1.documents.0.root': '11'.repeat(32),
    '1.status': 'rejected',
    '1.tally.no': '0',
    '1.tally.passing': false,
    '1.totalPower': '1',
    '1.result.timeMs': 1,
    '1.history': [],
    '1.petitions.cancel.open': true,
    '1.isReceipt': false,
    '1.archive': undefined,
    '1.archive.missing': ['text'],
  }))
    await assert.rejects(verifyList({ [`items.${path}`]: value }), Lie, path);
});

test('a forgery with a matching hash or proof is still detected', async () => {
  await verify({ ...spend, records, body: 'Pine.' });
  const forged = { ...spend, records, body: 'Teak.' };
  await assert.rejects(verify({ ...forged, contentHash: await contentHash(forged) }), Lie);
  const bodies = ['Pine.', 'Teak.'].map((text) => Buffer.from(text).toString('hex'));
  const archived = proof.archived.map((hex) => hex.replace(...bodies));
  await assert.rejects(verifyList({ proof: { archived } }), Lie);
  await assert.rejects(verifyList({ proof: {} }), Refusal);
});

test('a bare receipt verifies, but cannot pass for an empty poll', async () => {
  await verify(recorded('receipt', { archive: undefined }));
  await verify(recorded('receipt', { archive: { missing: ['text'] } }));
  await assert.rejects(verify(recorded('receipt', { archive: { missing: [] } })), Lie);
});

const screen = (proposal, read = mainText) =>
  read(view({ state: {}, data: { proposal, votes: [], documents: [], revisions: { count: 0 } } }));

test('unprovable parts are marked, even if the node vouches for them', () => {
  assert.deepEqual(ranked.archive, { missing: [], unverified: [] });
  for (const pattern of [
    /keeps no hash: timeline, effects, ballots/,
    /Changes from this node’s archive \(unverified\)/,
    /Unverified: this count.*required/,
  ])
    assert.match(screen(ranked), pattern);
  // The timeline is folded together with its mark.
  assert.match(screen(ranked, fullText), /Steps from this node’s archive \(unverified\)/);
  assert.match(screen(ranked, fullText), /All fields.*title: "Upkeep"/);
});

test('missing and copied parts are named', () => {
  const archive = { missing: ['timeline', 'ballots', 'documents'], unverified: ['effects'] };
  const partial = { ...ranked, archive, tally: { ...ranked.tally, ranked: undefined } };
  const text = screen(partial);
  assert.match(text, /unchecked: effects.*this node: timeline, ballots, attachments/);
  assert.match(screen(partial, fullText), /“Crew” won.*lacks the ballots/);
  assert.doesNotMatch(screen(partial, fullText), /Quorum/);
  assert.match(screen(recorded('receipt', { archive: undefined })), /this node: text and actions/);
});

test('a parameter change shows its hashed value, not the node’s wording', () => {
  const actions = [{ type: 'setParameter', name: 'staking.maxValidators', value: 7, text: '99' }];
  assert.match(screen({ ...ranked, options: undefined, actions }), /maxValidators: 7/);
});
