// Keys of three kinds, the actions of accounts, and the file in which people sign together.

import assert from 'node:assert/strict';
import { generateKeyPairSync, sign } from 'node:crypto';
import test from 'node:test';

import { addressText } from '../../../../Sources/Client/WebApp/www/js/client/address.js';
import { fromBase64, fromHex, toBase64, toHex, utf8 }
  from '../../../../Sources/Client/WebApp/www/js/client/bytes.js';
import { decoded, encoded } from '../../../../Sources/Client/WebApp/www/js/client/codec.js';
import { choose, fileText, fromDER, isGenuine, readFile, withSignatures }
  from '../../../../Sources/Client/WebApp/www/js/client/accounts/signers.js';
import * as wire from '../../../../Sources/Client/WebApp/www/js/client/wire.js';

// The answers that a node asks its library for at each start.
const message = Uint8Array.from({ length: 32 }, (_, index) => index);
const publicKey = '03cc75768485d387ece3eea0094ba33d98adb0998fc021db52eff06491440c1643';
const p256 = { kind: 'p256', publicKey,
  signature: 'ed7fa7c658f552d0e4eb258fbdb88be0a010df52eae6a5786edbad5da5427f2a'
    + '35cd35684f15098c54598473232a8bc3ae0e05c5e639d0c8af5fc6bc3a2edcd3' };
const passkey = { kind: 'passkey', publicKey,
  signature: '769c6e31b77d270a81afcdc8f9bc5e04cd4030e97035cbcd962a1dd002284163'
    + '0a29a506195d5d20e6a1a5e1468271ee1961a1f5bc8277d36cbb7ac2b03ec334',
  data: '49960de5880e8c687434170f6476605b8fe4aeb9a28632c7995cf3ba831d97630500000000',
  rest: toHex(utf8(',"origin":"http://localhost:7070","crossOrigin":false}')) };
const order = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;

for (const known of [p256, passkey]) {
  test(`the known ${known.kind} signature is taken, and nothing that is like it`, async () => {
    assert.ok(await isGenuine(known, message));
    const [r, s] = known.signature.match(/.{64}/g);
    for (const change of [{ signature: r + (order - BigInt(`0x${s}`)).toString(16) },
      { signature: '0'.repeat(64) + s }, { publicKey: publicKey.replace('03', '02') },
      { publicKey: publicKey.replace('03', '04') }]) {
      assert.ok(!await isGenuine({ ...known, ...change }, message), JSON.stringify(change));
    }
    assert.ok(!await isGenuine(known, message.toReversed()));
  });
}

/** A new key that signs as authenticators do, in DER and with either s. */
function authenticator() {
  const pair = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const [x, y] = ['x', 'y'].map((name) => fromBase64(pair.publicKey.export({ format: 'jwk' })[name]));
  return { publicKey: toHex([2 + (y[31] & 1), ...x]),
    sign: (bytes) => fromDER(sign('sha256', bytes, pair.privateKey)) };
}

test('DER becomes a signature that counts, also where r or s is short', async () => {
  for (let round = 0; round < 200; round += 1) {
    const key = authenticator();
    assert.ok(await isGenuine({ ...key, kind: 'p256', signature: key.sign(message) }, message));
  }
  assert.equal(fromDER(fromHex('3006020105020107')), `${'0'.repeat(63)}5${'0'.repeat(63)}7`);
});

test('a passkey counts only if the person was there and was verified', async () => {
  const key = authenticator();
  const client = utf8(`{"type":"webauthn.get","challenge":"${
    Buffer.from(message).toString('base64url')}"}`);
  const hash = toHex(new Uint8Array(await crypto.subtle.digest('SHA-256', client)));
  for (const [flags, counts] of [['05', true], ['1d', true], ['01', false], ['04', false]]) {
    const data = `${'00'.repeat(32)}${flags}00000000`;
    assert.equal(await isGenuine({ ...key, kind: 'passkey', data, rest: '7d',
      signature: key.sign(fromHex(data + hash)) }, message), counts, flags);
  }
});

const ed = (byte) => ({ kind: 'ed25519', publicKey: byte.repeat(32) });
const signed = (byte) => ({ ...ed(byte), signature: byte.repeat(64) });

test('a list of signatures names kinds only if one is not Ed25519', () => {
  const list = (...all) => toHex(withSignatures([], all));
  assert.equal(list(signed('11'), signed('22')), `02${'11'.repeat(96)}${'22'.repeat(96)}`);
  assert.equal(list(signed('11'), p256, passkey), `4300${'11'.repeat(96)}01${publicKey}${
    p256.signature}02${publicKey}${passkey.signature}25${passkey.data}36${passkey.rest}`);
});

test('the keys of a transaction follow the sets, and none could be left out', () => {
  const set = (threshold, weights) => ({ threshold,
    keys: Object.entries(weights).map(([byte, weight]) => ({ ...ed(byte), weight })) });
  const chosen = (bytes, ...sets) => choose(bytes.map(ed), sets)?.map((key) => key.publicKey[0]);
  const founders = set(2, { aa: 1, bb: 1, cc: 1 });
  assert.deepEqual(chosen(['cc', 'bb', 'aa', 'dd'], founders), ['a', 'b']);
  assert.equal(chosen(['cc', 'cc', 'dd'], founders), undefined);
  assert.deepEqual(chosen(['aa', 'bb', 'cc'], founders, set(1, { cc: 1 })), ['a', 'c']);
  assert.deepEqual(chosen(['aa', 'bb'], set(2, { aa: 1, bb: 2 })), ['b']);
  assert.deepEqual(chosen(['aa', 'dd'], set(1, { dd: 1 }), set(1, { aa: 1 })), ['d', 'a']);
});

const address = (byte) => addressText(fromHex(byte.repeat(32)), 'alth');
const phone = { kind: 'passkey', publicKey };
const signers = { keys: [{ ...ed('11'), weight: 2 }, { ...phone, weight: 1 }], threshold: 3 };
const signersHex = `0200${'11'.repeat(32)}0200000002${publicKey}0100000003000000`;
const guardians = { accounts: [address('22'), address('33')], needed: 2, delayMs: 1_000 };

for (const [action, hex] of [
  [{ type: 'setAuthority', signers, guardians },
    `00${signersHex}0102${'22'.repeat(32)}${'33'.repeat(32)}02e803000000000000`],
  [{ type: 'stopChange' }, '01'],
  [{ type: 'recoverAccount', account: address('22'), signers }, `02${'22'.repeat(32)}${signersHex}`],
  [{ type: 'createAccount', signers, guardians: null }, `03${signersHex}00`],
  [{ type: 'grantSession', key: phone, may: ['vote', 'stake'], untilMs: 258, lane: 7,
    daily: [{ asset: 1, amount: '18446744073709551615' }] },
  `0402${publicKey}0902010000000000000700010100000000000000${'ff'.repeat(8)}`],
  [{ type: 'revokeSession', key: ed('11') }, `0500${'11'.repeat(32)}`],
]) {
  test(`the action ${action.type} has its bytes`, () => {
    assert.equal(toHex(encoded(wire.actions, [action])), `010d${hex}`);
    assert.deepEqual(decoded(wire.actions, `010d${hex}`, 'alth'), [action]);
  });
}

test('what the page does not know of an action is refused', () => {
  const grant = (may) => `010d0400${'11'.repeat(32)}${may}${'00'.repeat(8)}010000`;
  decoded(wire.actions, grant('0f'));
  // A right, an action, a decision, a kind of key and of petition that are none, and a byte more.
  for (const hex of [grant('1f'), '010d07', '012700', `010d0503${'11'.repeat(33)}`,
    `0109${'00'.repeat(8)}02`, '010d0100']) {
    assert.throws(() => decoded(wire.actions, hex, 'alth'), RangeError, hex);
  }
});

const chain = { genesisHash: '44'.repeat(32), chainID: 'test-1', prefix: 'alth' };
const transaction = { chainID: 'test-1', sender: address('22'), sequence: 1, lane: 2, validUntil: 3,
  maxFee: 4, gasLimit: 5, feePayer: address('33'), actions: [{ type: 'stopChange' }], memo: '68' };
const text = fileText(chain.genesisHash, encoded(wire.transaction, transaction), [passkey]);
const changed = (change) => JSON.stringify({ ...JSON.parse(text), ...change });

test('a file is read from its bytes, and a signature that is none stays visible', () => {
  assert.deepEqual(Object.keys(JSON.parse(text)),
    ['format', 'genesisHash', 'transaction', 'signatures']);
  assert.deepEqual(readFile(changed({ sender: address('11') }), chain),
    { transaction, signatures: [passkey] });
  assert.deepEqual(readFile(changed({ signatures: ['00ff', 7] }), chain).signatures, [null, null]);
  assert.equal(toBase64(utf8(`${text}??>>~~`)), Buffer.from(`${text}??>>~~`).toString('base64url'));
});

test('a file of another format, chain or size is refused', () => {
  for (const other of [changed({ format: 'althing-transaction-2' }), '[]', text + ' '.repeat(2 ** 18),
    changed({ genesisHash: '55'.repeat(32) })]) assert.throws(() => readFile(other, chain));
  assert.throws(() => readFile(text, { ...chain, chainID: 'test-2' }), /another chain/);
});
