// The light client must hash a slate's signers as the ledger does, or it accuses honest nodes.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import test from 'node:test';
import { module } from '../support/app.mjs';

const { addressText } = await module('client/address');
const { fromHex } = await module('client/bytes');
const { decoded } = await module('client/codec');
const { Rights } = await module('client/Generated/state');
const { ProvenState } = await module('client/light/blocks');
const { hasSlateChanged, slateHash } = await module('client/light/account');

const hash = (tag, hex) =>
  createHash('sha256').update(tag.padEnd(16, '\0')).update(hex, 'hex').digest('hex');
const [first, other] = ['11', '22'].map((byte) => `0100${byte.repeat(32)}0100000001000000`);
const owner = hash('alt.address.v1', '11'.repeat(32));
const account = addressText(fromHex(owner), 'alth');
const time = '0900000000000000';

for (const [name, record, sets] of [
  ['no record', null, null],
  ['only its first key', `${first}00000000`, null],
  ['a replaced key', `${other}00000000`, other],
  ['a scheduled key', `${first}0001${other}00${time}0000`, first + other],
  ['a running recovery', `${first}00000001${other}${time}00`, first + other],
  ['a stopped recovery', `${first}00000001${other}${time}01`, null],
]) {
  test(`the hash of a slate with ${name}`, async () => {
    const found = await slateHash(account, record && decoded(Rights, record));
    assert.equal(found, sets ? hash('alt.signers.v1', sets) : '00'.repeat(32));
  });
}

test('a committee is compared by its members and threshold', async () => {
  const member = '33'.repeat(32);
  const changed = (recorded, threshold) => {
    const records = {
      [`010003${owner}`]: null,
      [`050080${owner}`]: threshold && fromHex(`0161010001${member}01${threshold}00000000`),
    };
    const bytes = async (key) => (records[key] === undefined ? assert.fail(key) : records[key]);
    const state = Object.assign(new ProvenState('', [], { prefix: 'alth' }), { bytes });
    return hasSlateChanged(account, recorded, state);
  };
  const recorded = hash('alt.signers.v1', `01${member}01`);
  assert.equal(await changed(recorded, '01'), false);
  assert.equal(await changed(recorded, '02'), true);
  assert.equal(await changed(recorded, null), true);
  assert.equal(await changed('00'.repeat(32), undefined), false);
});
