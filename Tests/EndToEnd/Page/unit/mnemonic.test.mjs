// The words of a wallet on the page are those of BIP-39.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import test from 'node:test';

import { complaint, newWords, seedOf, wordsIn }
  from '../../../../Sources/Client/WebApp/www/js/client/mnemonic.js';
import { wordList } from '../../../../Sources/Client/WebApp/www/js/client/wordlist.js';

const vectors = JSON.parse(readFileSync(
  new URL('../../../CryptographyTests/Vectors/bip39-english.json', import.meta.url)));

test('the words are the official list', () => {
  const text = wordList.map((word) => `${word}\n`).join('');
  assert.equal(createHash('sha256').update(text).digest('hex'),
    '2f5eed53a4727b4bf8880d8f3f199efc90e58503646d9ff8eff3a2ed3b24dbda');
});

test('words that belong together are taken', async () => {
  for (const { mnemonic } of vectors.tests) assert.equal(await complaint(mnemonic.split(' ')), null);
  const words = await newWords();
  assert.equal(words.length, 24);
  assert.equal(await complaint(words), null);
});

test('numbers before the words are left out', () => {
  assert.deepEqual(wordsIn(' 1 crowd       2 spring  \n10 sorry 11. dash'),
    ['crowd', 'spring', 'sorry', 'dash']);
  assert.deepEqual(wordsIn(' '), []);
});

test('a wrong word is told', async () => {
  const words = vectors.tests.at(-1).mnemonic.split(' ');
  assert.match(await complaint(words.slice(1)), /24 words/);
  assert.match(await complaint(['abandonn', ...words.slice(1)]), /Word 1, “abandonn”/);
  assert.match(await complaint([words[1], words[0], ...words.slice(2)]), /phrase is invalid/);
});

test('accounts of the same words differ', async () => {
  const words = vectors.tests[0].mnemonic.split(' ');
  assert.notDeepEqual(await seedOf(words, 0), await seedOf(words, 1));
});
