// The page hashes documents as the chain does: the digests of ChainTests/DocumentTests.swift.

import assert from 'node:assert/strict';
import test from 'node:test';

import { contentHash, rootOf } from '../../../../Sources/Client/WebApp/www/js/client/transactions/actions.js';
import { addressText } from '../../../../Sources/Client/WebApp/www/js/client/address.js';
import { utf8 } from '../../../../Sources/Client/WebApp/www/js/client/bytes.js';

test('a document has its root', async () => {
  assert.equal(await rootOf(utf8('abc')),
    '72dd397d4757b9300cbf2921cf973a374757f8bc50521609c2f239fba90f208f');
  assert.equal(await rootOf(Uint8Array.from({ length: 2 ** 19 + 1 }, (_, index) => index % 251)),
    '921aa5007316490871facfca487b7ddd24baa5322000c38d48a98baa177f2e2b');
});

test('a ballot covers the documents', async () => {
  assert.equal(await contentHash({ id: 7, title: 'T', body: '', actions: [], conditions: [],
    proposer: addressText(new Uint8Array(32).fill(0x22), 'alth'),
    documents: [{ name: 'a', length: 258, root: '44'.repeat(32) }] }),
  '13e86b829022c205998e1e7e3fa21f7078c4977402f089d56a3dbc8ef8bf9d1b');
});
