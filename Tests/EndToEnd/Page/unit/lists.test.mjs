// The list reader, against the vectors that it shares with the CLI.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import { module, storage } from '../support/app.mjs';

const { addressText } = await module('client/address');
const { AccountList } = await module('model/lists/account-list');
const { ListError, listFileText, parseCSV, writeCSV } = await module('model/lists/csv');
const { listGuests, listPayments, listSummary, nativeAsset, refuseAliases } =
  await module('model/lists/entries');
const { symbolTest, withShortSymbols } = await module('model/lists/entries');
const { monikers } = await module('model/session');

const [A, B] = [1, 2].map((byte) => addressText(new Uint8Array(32).fill(byte), 'alth'));
const expand = (text, newline = '\n') =>
  text.replace(/@[AB]|[|>]/g, (mark) => ({ '@A': A, '@B': B, '|': newline, '>': '\t' })[mark]);
const amounts = (text, options) =>
  listPayments(new AccountList(expand(text), options), [nativeAsset()])
    .map(({ amount }) => amount)
    .join(' ');

const vectors = readFileSync(new URL('../vectors/list-vectors.txt', import.meta.url), 'utf8');
for (const vector of vectors.split('\n').filter((line) => /^[^#]/.test(line))) {
  test(vector, () => {
    const [file, expected, choices = ''] = vector.split(' => ');
    const chosen = Object.fromEntries(
      [...choices.matchAll(/(\w+)=(\d+)/g)].map(([, role, number]) => [role, number - 1]),
    );
    for (const text of [file, expand(file, '\r\n'), expand(file, '\r')]) {
      if (/^[\d ]+$/.test(expected)) assert.equal(amounts(text, { chosen }), expected);
      else
        assert.throws(
          () => amounts(text, { chosen }),
          (error) =>
            error instanceof ListError &&
            expected.split(': ').every((part) => error.message.includes(part)),
        );
    }
  });
}

test('an amount column whose title is a token’s symbol needs a form that names the token', () => {
  const token = (symbol, asset) => ({ symbol, asset, decimals: 2 });
  const usdc = token('usdc-1', 1);
  const open = (title, all, cell, formAsset) =>
    new AccountList(`Name,Address,${title}\nAnn,${A},${cell}`, {
      chosen: { amount: 2 },
      isSymbol: symbolTest(all),
      formAsset,
    });
  const read = (title, all = [usdc], formAsset = undefined, cell = '5') => {
    const assets = withShortSymbols([nativeAsset(), ...all], all);
    const [{ asset, amount }] = listPayments(open(title, all, cell, formAsset), assets);
    return `${amount} of ${asset}`;
  };
  for (const title of ['USDC', ' usdc ', 'Usdc-1']) {
    assert.equal(read(title, [usdc], usdc), '500 of 1');
    for (const other of [undefined, token('gold-2', 2)])
      assert.throws(() => read(title, [usdc], other), /“Amount \(USDC.*\)” or “Amount \(ALT\)”/);
  }
  assert.equal(read('Amount (USDC)'), '500 of 1');
  assert.equal(read('ALT', [token('alt-1', 1)]), '5000000 of 0');
  for (const title of ['ALT', 'Salary']) assert.equal(read(title), '5000000 of 0');
  for (const title of ['amount', 'value', 'balance', 'tokens'])
    assert.equal(read(title, [token(`${title}-1`, 1)]), '5000000 of 0');
  assert.throws(() => read('USDC', [usdc, token('usdc-2', 2)], usdc), /found “usdc”/);
  assert.throws(() => read('USDC', [usdc], usdc, '5 ALT'), /conflicting assets/);
  const partial = Object.assign([usdc], { isPartial: true });
  assert.throws(() => read('Gold', partial), /could be a token’s symbol/);
  assert.throws(() => read('Amount (USDC)', partial), /found “usdc”/);
  assert.equal(read('Value', partial), '5000000 of 0');
});

test('options round, add up and ignore', () => {
  assert.equal(amounts('@A,1.0000019', { round: true }), '1000001');
  assert.equal(amounts('@A,1|@A,2', { sumDuplicates: true }), '3000000');
  assert.equal(amounts('to,amount,Cliff|@A,1,3d', { ignored: ['cliff'] }), '1000000');
  assert.throws(() => amounts('to,amount,note,id|@A,1,250', { ignored: ['id'] }), /one amount/);
});

test('the decimal mark settles ambiguous amounts, but overrides no other', () => {
  assert.equal(amounts('@A,1.250', { decimalMark: '.' }), '1250000');
  assert.equal(amounts('@A,1.250', { decimalMark: ',' }), '1250000000');
  assert.throws(() => amounts('@A,1.250|@B,0.5', { decimalMark: ',' }), /line 2: .*contradicts/);
});

test('the summary accounts for every row and column', () => {
  const list = new AccountList(expand('March|name,to,amount|a,@A,1|# late|b,@B,20|Total,,21'));
  assert.deepEqual(listSummary(list, listPayments(list, [nativeAsset()])), [
    'Rows read: 5, skipped: 3.',
    'Skipped line 1: title.',
    'Skipped line 4: comment.',
    'Skipped line 6: total.',
    'Ignored columns: name.',
    'Smallest: 1 ALT, largest: 20 ALT.',
  ]);
});

test('every bad row is reported, and only the address book resolves names', () => {
  monikers.set(A, 'olga');
  storage.set('names', JSON.stringify({ [B]: 'bo' }));
  assert.throws(() => amounts('to,amount|olga,1|bo,2|@A,x'), /line 2: .*\nline 4: /);
});

test('guests are the rows without an address', () => {
  const guests = (rows) =>
    listGuests(new AccountList(expand(`email,address,amount|${rows}`)), '7').guests;
  assert.deepEqual(guests('A@x.org,,2|b@x.org,@A,3|c@x.org,,'), [
    { cells: ['A@x.org'], amount: '2000000', label: 'A@x.org', person: 'a@x.org' },
    { cells: ['c@x.org'], amount: '7', label: 'c@x.org', person: 'c@x.org' },
  ]);
  assert.throws(() => guests('a@x.org,,2|a@X.org,,3'), /line 3: .*already on line 2/);
  assert.throws(() => guests('a@x.org,@A,2|a@x.org,,3'), /line 3: .*already on line 2/);
  assert.throws(() => guests('a@x.org,,2|b@x,,3'), /line 3: .*not an e-mail address/);
  assert.throws(() => guests('a@x.org,,2|b@x.org,TBD,3'), /line 3: .*not an account/);
});

test('zero rows and rounded dust are skipped and counted', () => {
  const list = new AccountList(expand('@A,0|@B,2|@A,0.00000001'), { round: true });
  assert.deepEqual(listSummary(list, listPayments(list, [nativeAsset()])), [
    'Rows read: 3, skipped: 2.',
    'Skipped lines 1, 3: the amount is 0.',
  ]);
});

test('a roster needs no known titles, and at most one choice', () => {
  const guests = (text, chosen) =>
    listGuests(new AccountList(expand(text), { chosen }), '7')
      .guests.map(({ label, amount }) => `${label} ${amount}`)
      .join();
  assert.equal(guests('Full name,Your email,Born,IP|Ann,a@x.org,03/14,192.0.2.1'), 'Ann 7');
  const rated = 'name,rating,offset|Ann,2,1|Bo,0,1';
  assert.throws(() => guests(rated), { message: 'choose the amount column' });
  assert.equal(guests(rated, { amount: -1 }), 'Ann 7,Bo 7');
  assert.equal(guests(rated, { amount: 1 }), 'Ann 2000000');
  assert.equal(guests('Team name,Who|Ops,Ann|Ops,Bo', { name: 1 }), 'Ann 7,Bo 7');
});

test('another address or name column does not make a paid list new', () => {
  const check = (text, options, paid) =>
    refuseAliases(new AccountList(expand(text), options), paid);
  const [wallets, chosen] = ['old,new,amount|@A,@B,1', { address: 1 }];
  assert.throws(
    () => check(wallets, { chosen }, [A]),
    /“old”.*paid twice.*pays all such rows again/,
  );
  check(wallets, { chosen }, [B]);
  check(wallets, { chosen, ignored: ['old'] }, [A]);
  const people = 'First name,Last name,Handle|Ann,Lee,@al';
  assert.throws(() => check(people, { chosen: { name: 2 } }, ['annlee']), /paid twice/);
  assert.throws(() => check(people, {}, ['@al']), /paid twice/);
  check(people, {}, ['annlee']);
});

test('written cells cannot become formulas', () => {
  const [{ cells }] = parseCSV(writeCSV([['=1', '+1', '-1', '@a', '\t=1', 'a;=1', 'b",=1']]), ',');
  assert.deepEqual(cells, ["'=1", "'+1", "'-1", "'@a", "'=1", "a;'=1", `b",'=1`]);
});

test('UTF-8 is read, but other encodings and workbooks are refused', async () => {
  const read = (text, encoding, name = 'a.csv') =>
    listFileText(new File([Buffer.from(text, encoding)], name));
  assert.equal(await read('Łucja', 'utf8'), 'Łucja');
  assert.equal(await read('\ufeffZoë', 'utf8'), 'Zoë');
  await assert.rejects(read('\ufeffZoë', 'utf16le'), /not UTF-8.*export/);
  await assert.rejects(read('Zoë', 'latin1'), /not UTF-8.*export/);
  await assert.rejects(read('Zoe', 'utf16le'), /not UTF-8.*export/);
  await assert.rejects(read('a', 'utf8', 'a.XLSX'), /export/);
});
