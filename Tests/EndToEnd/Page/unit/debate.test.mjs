// Drafts, revisions and comments.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, markup, module, responses } from '../support/app.mjs';
import { recorded, verify } from '../support/recorded.mjs';

const { Reader, Writer, fromHex } = await module('client/bytes');
const { commentCharge, defaultAllowance, depositTopUp } = await module(
  'model/governance/governance',
);
const { textDiff } = await module('model/text/diff');
const { Lie } = await module('client/light/result');
const { loadArchive } = await module('model/governance/thread');
const { Proposal } = await module('client/Generated/state');
const { chain } = await module('model/session');
const { Thread, interleaved } = await module('model/governance/thread');
const { discussion } = await module('components/comments');
const { readContent, revisionForm } = await module('components/content-editor');
const { depositLoss } = await module('components/proposals');
const { revisionDiff } = await module('components/revisions');
const { eventText } = await module('components/say');

const draft = recorded('draft');
const bob = recorded('comments').items[0].author;
const HASH = '11'.repeat(32);
chain.protocolVersion = 3;
chain.parameters = [{ name: 'gov.depositBase', value: '100000001' }];

/** Two entries a page, so that verification crosses pages. */
function serve(kind, items = recorded(kind).items) {
  responses[`gov/proposals/1/${kind}`] = ({ cursor }) => {
    const older = items.filter(({ number }) => number < cursor);
    return { items: older.slice(0, 2), next: older.length > 2 ? `${older[1].number}` : null };
  };
}

function load(kind, items, limit = 9) {
  serve(kind, items);
  return loadArchive(draft, kind, limit);
}

async function thread(items) {
  serve('comments', items);
  serve('revisions');
  return discussion({
    state: { expanded: ['comment1', 'comment3'] },
    data: { proposal: draft, votes: [], ...(await new Thread().load(draft)) },
  });
}

test('a forged draft or receipt contradicts its proof', async () => {
  const common = {
    comments: undefined,
    'comments.count': 2,
    'comments.hash': HASH,
    'revisions.count': [2],
    'revisions.hash': HASH,
    contentHash: HASH,
    proposer: bob,
    'deposit.missing': '1',
    title: 'Other',
  };
  for (const [name, forgeries] of Object.entries({
    draft: { status: 'deposit', isReceipt: true, documents: undefined, 'discussion.untilMs': 1 },
    receipt: { isReceipt: false, winner: 0 },
  })) {
    await verify(recorded(name));
    for (const [path, value] of Object.entries({ ...common, ...forgeries }))
      await assert.rejects(verify(recorded(name, { [path]: value })), Lie, path);
  }
});

test('the hash chains are found after a failure and steps with every kind of fact', () => {
  const record = fromHex(draft.records['0500010000000000000001']);
  // Zeros decode as an empty string, and as a setting's integer value.
  const sizes = [8, 24, 8, 32, 32, 32, 32, ...Array(9).fill(8), 1, 10, 1, 1];
  const reason = new Writer().text('code').count(sizes.length);
  for (const [tag, size] of sizes.entries()) reason.text('fact').u8(tag).raw(new Uint8Array(size));
  const failure = [1, 1, 0, ...reason.bytes, ...new Uint8Array(16)];
  const steps = [1, 0x82, ...new Uint8Array(16), ...reason.bytes];
  const { bytes } = new Writer().raw(record.slice(0, 121), failure, steps, record.slice(-81));
  assert.deepEqual(Proposal.read(new Reader(bytes, 'alth')).comments, draft.comments);
});

test('an omitted, repeated or reordered comment fails verification', async () => {
  const [third, second, first] = recorded('comments').items;
  for (const items of [
    [second, first],
    [third, first],
    [third, third],
    [second, third, first],
  ]) {
    const text = mainText(await thread(items));
    assert.match(text, /omitted, altered or reordered comments/);
    assert.doesNotMatch(text, /#\d/);
  }
});

test('altering any hashed field of a comment or revision fails verification', async () => {
  const common = {
    proposal: 2,
    number: 0,
    previous: HASH,
    height: 1,
    timeMs: 1,
    contentHash: HASH,
  };
  for (const [kind, forgeries] of Object.entries({
    comments: { author: bob, replyTo: null, text: 'Disagreed.' },
    revisions: {
      title: 'Other',
      body: '',
      actions: [],
      documents: [],
      options: [{ label: 'a', actionCount: 1 }],
      conditions: draft.conditions,
    },
  })) {
    assert.equal((await load(kind)).items.length, draft[kind].count);
    for (const [name, value] of Object.entries({ ...common, ...forgeries })) {
      const { items } = recorded(kind, { [`items.1.${name}`]: value });
      assert.match((await load(kind, items)).failure, /Verification failed/, name);
    }
  }
});

test('missing history, hidden texts and newer comments are not forgeries', async () => {
  const { items } = recorded('comments', { 'items.0.text': null });
  const text = mainText(await thread([{ number: 4 }, ...items.slice(0, 2)]));
  assert.match(text, /2 of 3 comments available.*hides the text.*older revision \(1\).*Agreed/);
  assert.match(mainText(await thread([])), /0 of 3 comments available/);
});

test('a thread is unverified without a proven proposal, and its text stays text', async () => {
  const view = await thread();
  assert.match(mainText(view), /3 comments, unverified.*Unverified: authors’ stake/);
  assert.match(markup(view), /Why &lt;b&gt;not&lt;\/b&gt;� 300/);
});

test('ballot reasons appear among the comments that are loaded', async () => {
  const votes = [
    { height: 1, reason: 'Old' },
    { height: 1e9, reason: 'New' },
    { height: 1e9, reason: '' },
  ];
  const order = async (limit) =>
    interleaved(await load('comments', undefined, limit), votes).map(
      (each) => each.number ?? each.reason,
    );
  assert.deepEqual(await order(2), ['New', 3, 2]);
  assert.deepEqual(await order(3), ['New', 3, 2, 1, 'Old']);
});

test('charges and deposits round as in the ledger', () => {
  assert.deepEqual([1, 1024, 1025].map(commentCharge), [10_001n, 10_001n, 20_002n]);
  assert.equal(defaultAllowance(), 300_020n);
  assert.equal(depositTopUp(101n, 20n, true), 1n);
  assert.equal(depositTopUp(101n, 20n, false), 81n);
  assert.equal(depositTopUp(10n, 20n, false), 0n);
  assert.match(depositLoss({ status: 'cancelled', deposit: { refund: 'fourFifths' } }), /draft/);
});

test('a diff contains both texts exactly, also beyond its size limit', () => {
  const texts = [
    '',
    'a',
    'a\n',
    'a b\nc',
    'c\na  b\r\n',
    'a a a',
    'x '.repeat(24_000),
    'y\n'.repeat(24_000),
  ];
  for (const before of texts) {
    for (const after of texts) {
      const hunks = textDiff(before, after);
      const without = (kind) =>
        hunks.flatMap(({ change, items }) => (change === kind ? [] : items)).join('');
      assert.deepEqual([without('added'), without('removed')], [before, after]);
    }
  }
});

test('a revision diff shows every part that changed, and no other', async () => {
  const [after, before] = (await load('revisions')).items;
  assert.match(
    mainText(revisionDiff(after, before)),
    /^Description Use Removed: oakAdded: pine.*Removed.*500 ALT.*Added.*300 ALT.*9000000\.$/,
  );
  const other = {
    ...after,
    title: 'New',
    documents: [],
    options: [{ label: 'a', actionCount: 1 }],
  };
  assert.match(mainText(revisionDiff(other, after)), /^Title.*Options Added: “a”.*Removed: “quote/);
  assert.equal(mainText(revisionDiff(after, after)), 'No differences.');
});

test('a revision keeps untouched actions exactly, and reads edited ones', () => {
  const action = { type: 'vesting', recipient: bob, amount: 1_234_000, cliff: 7, over: 90_000 };
  const fields = Object.entries({ recipient: 'account', amount: 'amount', over: 'duration' }).map(
    ([name, type]) => ({ name, type }),
  );
  const data = { all: [{ action: 'vesting', fields }], kinds: { conditions: [] }, assets: [] };
  const { typed, outline } = revisionForm({ ...draft, actions: [action], conditions: [] }, data);
  const read = (edits) =>
    readContent(outline, new Map(Object.entries({ ...typed, ...edits })), data);
  assert.deepEqual(read(), { actions: [action], options: [], conditions: [] });
  const [{ amount, over }] = read({ 'o0.0.vesting.over': '1s' }).actions;
  assert.deepEqual([amount, over], ['1234000', 1_000]);
});

test('histories name the new events, but omit texts that an operator may hide', () => {
  const text = (type) =>
    mainText(eventText({ type, proposal: 7, number: 2, option: 0, author: bob, text: 'Spam' }));
  assert.match(text('commentPosted'), /posted comment 2 on proposal 7$/);
  assert.equal(text('revisionPublished'), 'Revision 2 of proposal 7 was published');
  assert.equal(text('optionWon'), 'Option 1 won the vote on proposal 7');
});
