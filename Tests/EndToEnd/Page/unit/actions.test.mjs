// The page writes actions byte for byte as the chain does: the recorded vectors of the Swift tests.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';

import { argumentBytes, argumentsIn, writeContent }
  from '../../../../Sources/Client/WebApp/www/js/client/transactions/actions.js';
import { addressText } from '../../../../Sources/Client/WebApp/www/js/client/address.js';
import { Writer, toHex } from '../../../../Sources/Client/WebApp/www/js/client/bytes.js';
import { decoded } from '../../../../Sources/Client/WebApp/www/js/client/codec.js';
import { actions as writeActions } from '../../../../Sources/Client/WebApp/www/js/client/wire.js';

const recorded = new Map();
for (const file of ['GoldenVectors', 'GoldenActionVectors']) {
  const text = readFileSync(new URL(`../../../ChainTests/${file}.swift`, import.meta.url), 'utf8');
  for (const [, name, lines] of text.matchAll(/"action\.(\w+)",\s*\[([^\]]*)\]/g)) {
    recorded.set(name, lines.replace(/[^0-9a-f]/g, ''));
  }
}

const address = (byte) => addressText(new Uint8Array(32).fill(byte), 'alth');
const hash = '44'.repeat(32);
const start = 1_700_000_000_000;
const change = { type: 'setParameter', name: 'fees.priceFloor',
  value: { numerator: 1, denominator: 500 }, expected: { numerator: 1, denominator: 1000 } };
const spend = { type: 'spend', payments: [{ recipient: address(0x33), asset: 0, amount: '77' }] };

const [contract, code] = [address(0x22), hash];
const terms = { arguments: '0102', payments: [{ asset: 3, amount: '9' }], depositMax: '500' };

// The treasury deals with contracts in the bytes of an account, behind another tag.
for (const name of ['createContract', 'migrateContract', 'setKeeper']) {
  recorded.set(name, recorded.get(name).replace(/^0b/, '2d'));
}

/** What accounts ask for. */
const actions = {
  transfer: { to: address(0x22), asset: 0, amount: '1000000' },
  submitProposal: { title: 'Lower the floor', body: '# Why\nBecause.', actions: [change, spend],
    conditions: [], deposit: '30000000' },
  addDeposit: { proposal: 7, amount: '9' },
  castBallot: { proposal: 7, contentHash: hash,
    weights: { yes: 6000, no: 4000, abstain: 0, veto: 0 }, reason: 'fair' },
  cancelProposal: { proposal: 7 },
  claimDeposit: { proposal: 7 },
  executeProposal: { proposal: 7 },
  signPetition: { proposal: 7, kind: 'cancel' },
  claimStream: { stream: 7 },
  delegate: { validator: address(0x33), amount: '1000000' },
  undelegate: { amount: '77', from: { validator: address(0x33),
    origin: { validator: address(0x44), exitEpoch: 9 } } },
  cancelUnbonding: { validator: address(0x33), exitEpoch: 7, amount: 'all',
    origin: { validator: address(0x44), exitEpoch: 5 } },
  redelegate: { from: { validator: address(0x33) }, to: address(0x44), amount: 'all' },
  claimStake: {},
  callContract: { contract, code, method: 'swap', ...terms },
  createToken: { name: 'Gold', symbol: 'gold', decimals: 2, minter: address(0x33), supply: '9' },
};

for (const [type, fields] of Object.entries(actions)) {
  test(`the action ${type} has its bytes`, () => {
    const writer = new Writer();
    writeActions(writer, [{ type, ...fields }]);
    assert.equal(toHex(writer.bytes), `01${recorded.get(type)}`);
  });
}

test('what is read of an action is what was written', () => {
  const asTexts = (value) => JSON.parse(JSON.stringify(value, (_, part) =>
    (typeof part === 'number' ? String(part) : part ?? undefined)));
  for (const [type, fields] of Object.entries(actions)) {
    assert.deepEqual(asTexts(decoded(writeActions, `01${recorded.get(type)}`, 'alth')),
      asTexts([{ type, ...fields }]));
  }
});

test('the actions that only a terminal builds are read by their names', () => {
  for (const type of ['storeCode', 'mintToken', 'burnToken', 'setMinter', 'createValidator',
    'editValidator', 'unjail', 'leaveValidator', 'rotateKey', 'claimReturn', 'setStakeMode',
    'proposeWithDocuments', 'setAuthority']) {
    assert.equal(decoded(writeActions, `01${recorded.get(type)}`, 'alth')[0].type, type);
  }
});

test('representatives have their bytes', () => {
  const writer = new Writer();
  writeActions(writer, [{ type: 'setRepresentatives', topic: 'treasury', representatives: [
    { account: address(0x22), weight: 6000 }, { account: address(0x33), weight: 4000 }] }]);
  assert.equal(toHex(writer.bytes), `01${recorded.get('representation')}`);
});

/** What proposals decide, by the names of the vectors. */
const decisions = {
  setParameter: change,
  spend,
  stream: { type: 'stream', recipient: address(0x33), asset: 0, schedule: { kind: 'linear',
    amount: '1000', startMs: start, cliffMs: start + 1_000, endMs: start + 9_000 } },
  streamTranches: { type: 'stream', recipient: address(0x33), asset: 3, schedule: {
    kind: 'tranches', tranches: [{ timeMs: start, amount: '5' },
      { timeMs: start + 1_000, amount: '6' }] } },
  recallStream: { type: 'recallStream', stream: 7 },
  createAsset: { type: 'createAsset', name: 'Gold', symbol: 'gold', decimals: 2,
    mintAuthority: 'governance', supply: [{ recipient: address(0x22), amount: '40' }] },
  mint: { type: 'mint', asset: 3, amount: '9', recipient: address(0x22) },
  returnStake: { type: 'returnStake', escrow: 7 },
  pause: { type: 'pause', module: 'staking', duration: 60_000 },
  resume: { type: 'resume', module: 'streams' },
  cancelQueued: { type: 'cancelQueued', proposal: 7 },
  upgrade: { type: 'upgrade', name: 'two', version: hash, firstEpoch: 40, lastEpoch: 80 },
  cancelUpgrade: { type: 'cancelUpgrade', version: hash },
  createContract: { type: 'createContract', code, keeper: address(0x33), ...terms },
  decideCall: { type: 'callContract', contract, code, method: 'swap', ...terms },
  migrateContract: { type: 'migrateContract', contract, code, ...terms },
  setKeeper: { type: 'setKeeper', contract, keeper: null },
  pauseContract: { type: 'pauseContract', contract, duration: 60_000 },
  resumeContract: { type: 'resumeContract', contract },
};

for (const [name, decision] of Object.entries(decisions)) {
  test(`the decision ${name} has its bytes`, () => {
    const writer = new Writer();
    writeContent(writer, { id: 0, proposer: address(0), title: '', body: '', actions: [decision],
      conditions: [] });
    // Number, proposer, two empty texts, one decision, no condition.
    assert.equal(toHex(writer.bytes), `${'00'.repeat(42)}01${recorded.get(name)}00`);
  });
}

test('the arguments of a method have their bytes', () => {
  const given = { u8: '7', bool: 'true', u64: '258', asset: '3', address: contract, text: 'é',
    bytes: 'ff' };
  assert.equal(argumentBytes(Object.entries(given).map(([type, value]) => ({ type, value }))),
    `070102010000000000000300000000000000${'22'.repeat(32)}c3a9${'00'.repeat(62)}ff`);
});

test('a length has seven bits in each byte', () => {
  assert.equal(toHex(new Writer().count(127).count(128).count(16_385).bytes), '7f8001818001');
});

test('arguments are read by a description only where it accounts for every byte', () => {
  const read = (hex, ...types) =>
    argumentsIn(hex, types.map((type) => ({ type })), 'alth')?.map(({ value }) => value);
  const text = (hex) => hex.padEnd(128, '0');
  assert.deepEqual(read(`07${'ff'.repeat(8)}01${'22'.repeat(32)}${text('6869')}abcd`,
    'u8', 'u64', 'bool', 'address', 'text', 'bytes'),
  ['7', '18446744073709551615', 'true', contract, 'hi', 'abcd']);
  for (const [hex, type] of [['01', 'u64'], ['0100', 'u8'], ['02', 'bool'], ['01', 'novelty'],
    [text('680069'), 'text'], [text('e280ae'), 'text']]) assert.equal(read(hex, type), undefined);
  assert.equal(argumentsIn('01', undefined, 'alth'), null);
});
