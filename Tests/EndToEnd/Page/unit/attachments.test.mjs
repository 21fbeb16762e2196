import assert from 'node:assert/strict';
import test from 'node:test';
import { module } from '../support/app.mjs';

const { attach, requireLoaded, upload, uploadMatching } = await module(
  'model/governance/attachments',
);

const file = (name, size = 1) => new File([new Uint8Array(size)], name);

test('files that the chain would reject cannot be attached', async () => {
  for (const [files, message] of [
    [[file('a', 0)], /is empty/],
    [[file('я'.repeat(33))], /64 bytes/],
    [[file('a\n')], /control characters/],
    [[file('a'), file('b', 10 << 20)], /10 MiB/],
    [[...'123456789'].map((name) => file(name)), /8 attachments/],
  ]) {
    await assert.rejects(attach([], files), message);
  }
});

test('a file that was lost in a reload must be attached again', async () => {
  const restored = [{ name: 'a', length: 10 << 20, root: '00' }];
  assert.throws(() => requireLoaded(restored), /was lost/);
  const again = await attach(restored, [file('a')]);
  assert.equal(again.length, 1);
  requireLoaded(again);
});

test('only files with the proposed content are uploaded', async (context) => {
  const { mock } = context.mock.method(globalThis, 'fetch', async () => Response.json({}));
  const proposed = await attach([], [file('a')]);
  await assert.rejects(uploadMatching(proposed, [new File(['x'], 'a')]), /not an attachment/);
  assert.equal(mock.callCount(), 0);
  await uploadMatching(proposed, [file('renamed')]);
  assert.deepEqual([...mock.calls[0].arguments[1].body], [1, 0, 0]);
});

test('an upload waits out the rate limit and reports other errors', async (context) => {
  const statuses = [429, 200, 507];
  context.mock.method(globalThis, 'fetch', async () =>
    Response.json({}, { status: statuses.shift() }),
  );
  const attachments = await attach([], [file('a')]);
  await upload(attachments);
  await assert.rejects(upload(attachments), { status: 507 });
});
