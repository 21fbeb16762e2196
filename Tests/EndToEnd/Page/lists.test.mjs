// The list reader, against the vectors that it shares with the CLI.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { module, storage } from './app.mjs';

const { addressText } = await module('client/address');
const { AccountList } = await module('client/lists/account-list');
const { ListError, listFileText, parseCSV, writeCSV } = await module('client/lists/csv');
const { listGuests, listPayments, nativeAsset } = await module('client/lists/entries');
const { monikers } = await module('client/session');

const [A, B] = [1, 2].map((byte) => addressText(new Uint8Array(32).fill(byte), 'alth'));
const expand = (text, newline = '\n') =>
  text.replace(/@[AB]|[|>]/g, (mark) => ({ '@A': A, '@B': B, '|': newline, '>': '\t' })[mark]);
const amounts = (text, options) =>
  listPayments(new AccountList(expand(text), options), [nativeAsset()])
    .map(({ amount }) => amount)
    .join(' ');

const vectors = readFileSync(new URL('list-vectors.txt', import.meta.url), 'utf8');
for (const vector of vectors.split('\n').filter((line) => /^[^#]/.test(line))) {
  test(vector, () => {
    const [file, expected] = vector.split(' => ');
    for (const text of [file, `\ufeff${expand(file, '\r\n')}`, expand(file, '\r')]) {
      if (/^[\d ]+$/.test(expected)) assert.equal(amounts(text), expected);
      else
        assert.throws(
          () => amounts(text),
          (error) =>
            error instanceof ListError &&
            expected.split(': ').every((part) => error.message.includes(part)),
        );
    }
  });
}

test('options round, add up and ignore', () => {
  assert.equal(amounts('@A,1.0000019', { round: true }), '1000001');
  assert.equal(amounts('@A,1|@A,2', { sumDuplicates: true }), '3000000');
  assert.equal(amounts('to,amount,Cliff|@A,1,3d', { ignored: ['cliff'] }), '1000000');
});

test('every bad row is reported, and only the address book resolves names', () => {
  monikers.set(A, 'olga');
  storage.set('names', JSON.stringify({ [B]: 'bo' }));
  assert.throws(() => amounts('to,amount|olga,1|bo,2|@A,x'), /line 2: .*\nline 4: /);
});

test('guests are the rows without an address', () => {
  const guests = (rows) =>
    listGuests(new AccountList(expand(`email,address,amount|${rows}`)), '7').guests;
  assert.deepEqual(guests('a@x,,2|b@x,@A,3|c@x,,'), [
    { cells: ['a@x'], amount: '2000000' },
    { cells: ['c@x'], amount: '7' },
  ]);
  assert.throws(() => guests('a@x,,2|a@X,,3'), /already on line 2/);
});

test('written cells cannot become formulas', () => {
  const [{ cells }] = parseCSV(writeCSV([['=1', '+1', '-1', '@a', '\t=1', 'a;=1', 'b",=1']]), ',');
  assert.deepEqual(cells, ["'=1", "'+1", "'-1", "'@a", "'\t=1", 'a;=1', 'b",=1']);
});

test('UTF-16 is read, but workbooks and legacy encodings are refused', async () => {
  const read = (text, encoding, name = 'a.csv') =>
    listFileText(new File([Buffer.from(text, encoding)], name));
  assert.equal(await read('\ufeffZoë', 'utf16le'), 'Zoë');
  await assert.rejects(read('Zoë,1', 'latin1'), /export/);
  await assert.rejects(read('a', 'utf8', 'a.XLSX'), /export/);
});
