// What signers and voters read determines what they sign. Tests/APITests/ReviewTests.swift
// generates the vectors and applies the same test to the CLI.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { fullText, mainText, module, responses } from '../support/app.mjs';

const { addressText } = await module('client/address');
const { concat, fromHex, toBase64, toHex, utf8 } = await module('client/bytes');
const { chain } = await module('model/session');
const { userText } = await module('components/parts');
const wire = await module('client/wire');
const { encoded } = await module('client/codec');
const { flatten, proposalDetails } = await module('components/details');
const { contractWarning } = await module('components/recipients');
const { fileText, readFile } = await module('client/accounts/signers');
const [sign, review, proposal] = await Promise.all(
  ['screens/sign', 'screens/confirm', 'screens/proposal'].map(module),
);

const address = (byte) => addressText(new Uint8Array(32).fill(byte), 'alth');
const sender = address(1);
const envelope = {
  chainID: 'test',
  sender,
  sequence: 0,
  lane: 1,
  validUntil: 9,
  maxFee: 1,
  gasLimit: 1,
  actions: [],
};
/** A transaction up to its action count and memo. */
const header = encoded(wire.transaction, envelope).slice(0, -2);
const simulation = { code: 'ok', events: [], proposals: [] };

const FIRST_DECISION_TAG = 32;
/** Decisions are wrapped in an otherwise empty proposal. */
const asAction = (bytes) =>
  bytes[0] < FIRST_DECISION_TAG ? bytes : [1, 0, 0, 1, ...bytes, ...Array(9).fill(0)];
const fileOf = (bytes) => fileText('00', concat(header, [1], asAction(bytes), [0]), []);

function open(file) {
  try {
    return readFile(file, chain).transaction;
  } catch {
    return null;
  }
}

const signingPage = (transaction, outcome, current) =>
  sign.view({
    state: { transaction, signatures: [], dropped: [] },
    data: {
      simulation,
      outcome,
      current,
      sets: [],
      alike: [],
      status: { height: 1, timeMs: 0 },
      pace: 500,
    },
  });

function pages(transaction) {
  const { actions } = transaction;
  const deed = { sender, actions, terms: [], back: ['', ''], command: '' };
  return {
    signing: signingPage(transaction),
    review: review.view({ state: {}, data: { deed, transaction, simulation, isWhole: true } }),
    ...(actions[0].conditions && {
      proposal: [proposal.effect({ proposal: actions[0] }), proposalDetails(actions[0])],
    }),
  };
}

/** Fields that may be missing or rounded outside “All fields”. Dates are shown to the minute. */
const secondary =
  /(^|\.)(proof|contentHash|candidatesHash|image|code|version|lane|length|exitEpoch|origin\.validator|(start|cliff|end|time|until|cliffAfter)Ms)$/;

const flipped = (bytes, index) => bytes.with(index, bytes[index] ^ 1);

function changedField(one, other) {
  const fields = new Map(flatten(other.actions[0]));
  return flatten(one.actions[0]).find(([path, value]) => fields.get(path) !== value)?.[0];
}

// The shared proposal with conditions and documents also has a misplaced action, which is refused.
const fullProposal = {
  type: 'proposeWithDocuments',
  title: 'Title',
  body: 'Body',
  deposit: 5,
  actions: [],
  conditions: [
    { type: 'treasuryAtLeast', asset: 0, amount: 5 },
    { type: 'heightAtMost', height: 9 },
    { type: 'executed', proposal: 3 },
  ],
  documents: [{ name: 'plan.pdf', length: 7, root: '11'.repeat(32) }],
};
const ranked = {
  ...fullProposal,
  actions: [{ type: 'recallStream', stream: 1 }],
  options: [
    { label: 'a', actionCount: 1 },
    { label: 'b', actionCount: 0 },
  ],
};
const target = { proposal: 1, contentHash: '11'.repeat(32) };
const extra = [
  fullProposal,
  { ...ranked, type: 'propose', discuss: 1 },
  { ...ranked, type: 'reviseProposal', proposal: 1 },
  { ...target, type: 'comment', replyTo: 1, text: 'Why?' },
  { ...target, type: 'castRanking', ranks: [2, 1, 2, 3], reason: 'Fair' },
].map((action) => `${action.type} ${toHex(encoded(wire.actions, [action]).slice(1))}`);

const vectors = readFileSync(new URL('../vectors/review-vectors.txt', import.meta.url), 'utf8');
for (const [line, vector] of [...vectors.trim().split('\n'), ...extra].entries()) {
  const [name, hex] = vector.split(' ');
  const bytes = fromHex(hex);
  const original = open(fileOf(bytes));
  if (!original) {
    test(`an undecodable action cannot be signed: ${name}, line ${line + 1}`, async () => {
      const page = { state: {}, query: new Map([['file', toBase64(utf8(fileOf(bytes)))]]) };
      page.data = await sign.load(page);
      assert.equal(page.state.transaction, undefined);
      assert.match(mainText(sign.view(page)), /Cannot read or sign/);
    });
    continue;
  }
  test(`changing any field changes the review: ${name}, line ${line + 1}`, () => {
    const before = pages(original);
    const hidden = new Set();
    for (const index of bytes.keys()) {
      const other = open(fileOf(flipped(bytes, index)));
      if (!other) continue;
      const [after, field] = [pages(other), changedField(original, other)];
      for (const page of Object.keys(before)) {
        // These fields are not part of what is voted on.
        if (page === 'proposal' && ['deposit', 'discuss', 'proposal'].includes(field)) continue;
        if (fullText(before[page]) === fullText(after[page])) hidden.add(`${page}: ${field}`);
      }
      if (!secondary.test(field) && mainText(before.signing) === mainText(after.signing))
        hidden.add(`summary: ${field}`);
    }
    assert.deepEqual([...hidden], []);
  });
}

test('changing any field of the envelope changes the signing page', () => {
  const bytes = encoded(wire.transaction, {
    ...envelope,
    feePayer: address(2),
    expiresAtMs: 5,
    rightsVersion: 1,
    memo: 'ff',
  });
  const texts = [bytes, ...Array.from(bytes.keys(), (index) => flipped(bytes, index))]
    .map((each) => open(fileText('00', each, [])))
    .filter(Boolean)
    .map((each) => fullText(signingPage(each)));
  assert.ok(texts.length > 100);
  assert.equal(new Set(texts).size, texts.length);
});

test('a payroll shows its total and every payment, largest first', () => {
  const payments = Array.from({ length: 200 }, (_, index) => ({
    recipient: address(index),
    asset: 0,
    amount: index === 150 ? 500e6 : 1e6,
  }));
  const actions = [payments.slice(0, 100), payments.slice(100)].map((part) => ({
    type: 'spend',
    payments: part,
  }));
  const text = mainText(
    proposal.effect({ proposal: { title: '', body: '', actions, conditions: [] } }),
  );
  assert.match(text, /Total of 200 payments: 699 ALT.*?Amount ?\w+ ?500 ALT/);
  for (const { recipient } of payments) assert.ok(text.includes(recipient));
});

test('payments to contracts are flagged, and so is a failed check', async () => {
  responses[`accounts/${address(1)}`] = { authority: {} };
  responses[`accounts/${address(2)}`] = { authority: { module: 'contract' } };
  responses.contracts = { items: [{ address: address(2) }] };
  const warning = async (...ids) =>
    mainText(await contractWarning([{ payments: ids.map((id) => ({ recipient: address(id) })) }]));
  assert.equal(await warning(1), '');
  assert.match(await warning(1, 2), /pays a smart contract/);
  assert.match(await warning(...Array(40).keys()), /pays a smart contract/);
  assert.match(await warning(3), /Could not check/);
});

test('user text cannot close its quotation marks or reorder its surroundings', () => {
  assert.equal(mainText(userText('a”\u202eb\u2069c\u009bd\u200b')), "“a'�b�c�d�”");
  assert.equal(mainText(userText('Þing می\u200cروم')), '“Þing می\u200cروم”');
});

test('a queued file says what it waits for, and can still collect signatures', () => {
  const text = (state) => mainText(signingPage(envelope, { state }));
  assert.match(text('queued'), /Queued.*must be submitted first.*Copy link/);
  assert.doesNotMatch(text('expired'), /Copy link/);
});

test('a dry run folds away, unless only it shows who receives how much', () => {
  const shown = (action) => {
    const { signing, review: own } = pages({ ...envelope, memo: '', actions: [action] });
    return [signing, own].map((each) => mainText(each).includes('Simulated result'));
  };
  assert.deepEqual(shown({ type: 'transfer', to: sender, asset: 0, amount: 1 }), [false, false]);
  assert.deepEqual(shown({ type: 'claimStake' }), [true, true]);
});

test('a single payee’s full address is never folded', async () => {
  const { particulars } = await module('components/say');
  const payment = { recipient: address(7), asset: 0, amount: '5' };
  for (const action of [
    { type: 'spend', payments: [payment] },
    { type: 'stream', ...payment, schedule: { kind: 'linear', amount: '5' } },
  ])
    assert.ok(mainText(particulars({ actions: [action] })).includes(address(7)));
});

test('a charge is never folded away, nor is the dry run of a new action', async () => {
  const { needsDryRun } = await module('components/say');
  for (const type of ['storeCode', 'setAuthority', 'createAccount', 'cancelProposal', 'future'])
    assert.ok(needsDryRun([{ type: 'transfer' }, { type }]), type);
  const actions = [{ ...target, type: 'comment', text: 'Why?' }];
  assert.match(mainText(signingPage({ ...envelope, actions })), /Simulated result/);
});

test('a parameter change shows its old and new values unfolded', () => {
  const actions = [{ type: 'setParameter', name: 'gov.textPlaces', value: 2 }];
  const changes = [{ type: 'parameter', key: 'gov.textPlaces', old: '1', new: '2' }];
  const dryRun = { changes, height: 1, timeMs: 1, unknownRecipients: [] };
  assert.match(mainText(proposal.effect({ proposal: { actions, dryRun } })), /from 1.*→ to 2/);
});

test('a parameter change that names no old value shows the current one', async () => {
  const { effects } = await module('components/say');
  chain.parameters = [{ name: 'gov.textPlaces', value: 1 }];
  const text = (value) =>
    mainText(effects({ actions: [{ type: 'setParameter', name: 'gov.textPlaces', value }] }));
  assert.deepEqual(
    [text(2), text(1)],
    ['gov.textPlaces: 2 (currently 1 (unverified))', 'gov.textPlaces: 1'],
  );
});

test('a co-signer reads that keys stay only if they equal the proven ones', () => {
  const key = (digits, weight = 1) => ({ kind: 'ed25519', publicKey: digits.repeat(32), weight });
  const signers = { keys: [key('11'), key('22')], threshold: 2 };
  const transaction = { ...envelope, memo: '', actions: [{ type: 'setAuthority', signers }] };
  const text = (current) => mainText(signingPage(transaction, undefined, current));
  assert.match(text(structuredClone(signers)), /Keeps its keys/);
  for (const current of [
    false,
    { ...signers, threshold: 1 },
    { ...signers, keys: [key('11')] },
    { ...signers, keys: [key('11'), key('33')] },
    { ...signers, keys: [key('11'), key('22', 2)] },
  ])
    assert.match(text(current), /replaces all current keys/);
});
