// Replies, collapsed comments and muting, on generated discussions with valid hash chains.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, module, responses } from '../support/app.mjs';
import { recorded } from '../support/recorded.mjs';

const { addressText } = await module('client/address');
const { digest, toHex, utf8 } = await module('client/bytes');
const { address, bytes, encoded, optional, struct, u64 } = await module('client/codec');
const { chain } = await module('model/session');
const { loadRecords } = await module('model/storage');
const { Thread, setMuted, threaded } = await module('model/governance/thread');
const { discussion } = await module('components/comments');

chain.protocolVersion = 3;
const account = (number) => addressText(new Uint8Array(32).fill(number), 'alth');
const member = (number, text, replyTo) => ({ author: account(number), stake: '5', text, replyTo });
const spam = (count, replyTo) =>
  Array.from({ length: count }, (_, at) => ({
    ...member(100 + (at % 100), 'Spam', replyTo),
    stake: '0',
  }));
const header = struct({
  proposal: u64,
  number: u64,
  previous: bytes,
  author: address,
  height: u64,
  timeMs: u64,
  contentHash: bytes,
  replyTo: optional(u64),
  textHash: bytes,
});

/** Serves the comments, which are given oldest first, and loads them. */
async function open(comments, { thread = new Thread(), votes = [], forge = (all) => all } = {}) {
  const proposal = recorded('draft', { revisions: undefined });
  const items = [];
  let [hash, served] = ['00'.repeat(32), 0];
  for (const comment of comments) {
    const number = items.length + 1;
    const textHash = toHex(await digest('alt.text.v1', utf8(comment.text)));
    const place = { proposal: 1, number, previous: hash, height: number, timeMs: 0 };
    items.unshift({ ...comment, ...place, contentHash: proposal.contentHash, textHash });
    hash = toHex(await digest('alt.comment.v1', encoded(header, items[0])));
  }
  proposal.comments = { count: items.length, hash };
  responses['gov/proposals/1/comments'] = ({ cursor, limit }) => {
    const older = forge(items).filter(({ number }) => number < cursor);
    served += Math.min(limit, older.length);
    return { items: older.slice(0, limit), next: older.length > limit ? 'more' : null };
  };
  const data = { proposal, votes, ...(await thread.load(proposal)) };
  return { data, served, text: (state) => mainText(discussion({ data, state: { ...state } })) };
}

test('replies follow their parents, and one without its parent stands alone', async () => {
  const comments = [null, null, 1, 1, 3, 2].map((parent) => member(1, 'Text', parent));
  const outline = async (options) =>
    threaded((await open(comments, options)).data).map((root) =>
      [root, ...root.replies].map(({ entry }) => entry.number).join(),
    );
  assert.deepEqual(await outline(), ['2,6', '1,3,5,4']);
  assert.deepEqual(await outline({ forge: (all) => all.slice(0, -1) }), ['4', '3,5', '2,6']);
});

test('spam from many accounts takes one line, also as replies', async () => {
  const { text } = await open([
    member(1, 'Oak'),
    ...spam(26, 1),
    member(2, 'Pine', 1),
    ...spam(260),
  ]);
  assert.match(text(), /Show 260 comments from accounts without stake.*Oak.*Show 26 comm.*Pine/);
  assert.doesNotMatch(text(), /Spam|Older comments/);
  assert.equal(text({ expanded: ['comment2'] }).match(/Spam/g).length, 26);
});

test('a reply to spam, the proposer and a voter without own stake stay visible', async () => {
  const { text } = await open(
    [
      ...spam(1),
      member(1, 'False', 1),
      { author: recorded('draft').proposer, stake: '0', text: 'Proposed' },
      { ...member(2, 'Represented'), stake: '0' },
    ],
    { votes: [{ voter: account(2) }] },
  );
  assert.match(text(), /Represented.*Proposed.*Show 1 comment from.*False/);
  assert.doesNotMatch(text(), /Spam/);
});

test('a member cannot fill a page, and muting also collapses the ballot reason', async () => {
  const votes = [
    { voter: account(2), height: 99, reason: 'Noise', power: '5', weights: { no: 10_000 } },
  ];
  const { text } = await open([member(1, 'Oak'), ...Array(40).fill(member(2, 'Noise'))], { votes });
  await setMuted(account(2), true);
  await loadRecords();
  assert.match(text(), /Show 41 comments from muted accounts.*Oak/);
  assert.doesNotMatch(text(), /Noise/);
  await setMuted(account(2), false);
  assert.match(text(), /Noise.*Show 31 comments from frequent authors.*Oak/);
});

test('a page shows the threads of 25 members', async () => {
  const { text } = await open(
    Array.from({ length: 26 }, (_, at) => member(at + 1, `Point ${at}.`)),
  );
  assert.match(text(), /Point 1\.(?!.*Point).*Older comments/);
  assert.match(text({ commentPages: 2 }), /Point 0\.(?!.*Older comments)/);
});

test('a node cannot omit a comment among spam, or alter a collapsed one', async () => {
  for (const forge of [
    (all) => all.filter(({ text }) => text !== 'Oak'),
    (all) => all.with(110, { ...all[110], text: 'Other' }),
  ]) {
    const thread = new Thread();
    for (const attempt of ['first load', 'refresh']) {
      const { text } = await open([...spam(1), member(1, 'Oak'), ...spam(120)], { thread, forge });
      assert.match(text(), /Verification failed/, attempt);
    }
  }
});

test('a load is bounded, and later loads request only what is missing', async () => {
  const [thread, comments] = [new Thread(), [member(1, 'Oak'), ...spam(1_000)]];
  assert.match((await open(comments, { thread })).text(), /1000 of 1001.*Older comments/);
  thread.extend();
  const { text, served } = await open([...comments, member(2, 'Pine')], { thread });
  assert.match(text(), /Pine.*Oak/);
  assert.ok(served <= 3, `${served} comments were served`);
});
