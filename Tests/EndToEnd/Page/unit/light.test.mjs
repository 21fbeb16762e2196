// The page's light client agrees with the vectors of proofs that every client has to agree with.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';

import { fromHex, toHex } from '../../../../Sources/Client/WebApp/www/js/client/bytes.js';
import { ProvenState, Refusal, hashOf }
  from '../../../../Sources/Client/WebApp/www/js/client/light/blocks.js';
import { check, follow, followBack, fromCheckpoint, isAhead, persistable }
  from '../../../../Sources/Client/WebApp/www/js/client/light/chain.js';
import { factsOf } from '../../../../Sources/Client/WebApp/www/js/client/light/genesis.js';

const fromGenesis = async (bytes) => (await factsOf(bytes)).start;

const vectors = JSON.parse(readFileSync(
  new URL('../../../LightClientTests/Vectors/proofs.json', import.meta.url)));
const epochs = fromHex(vectors.epochs);

/** The bytes of each epoch's item, and a proof of its last block if it has ended. */
const items = [];
for (let rest = epochs.subarray(1); rest.length;) {
  const header = 2 + 40 * rest[0];
  const finalization = header + 349 + rest[header + 348];
  const signers = rest[finalization + 58]?.toString(2).replaceAll('0', '').length;
  const length = rest[header - 1] ? finalization + 59 + 64 * signers : header;
  items.push({ bytes: rest.subarray(0, length), end: { descendants: [], records: [],
    header: toHex(rest.subarray(header, finalization)),
    finalization: toHex(rest.subarray(finalization, length)) } });
  rest = rest.subarray(length);
}

const listOf = (some) => Uint8Array.of(some.length, ...some.flatMap(({ bytes }) => [...bytes]));
const later = () => listOf(items.slice(1));
const serving = (all) => async (first, count) => listOf(all.slice(first, first + count));

async function followed() {
  const start = await fromGenesis(fromHex(vectors.genesis));
  return (await follow(start, epochs)).known;
}

/** All that a page does with a proof. */
async function prove(known, proof) {
  const found = await check(known, proof, vectors.nowMs);
  const state = new ProvenState(found.header.stateRoot, proof.records, { prefix: 'alth' });
  for (const { key } of proof.records) await state.bytes(key);
  return found;
}

test('a genesis has the hash by which people know the chain', async () => {
  const known = await fromGenesis(fromHex(vectors.genesis));
  assert.equal(known.genesisHash, vectors.genesisHash);
  assert.equal(known.chainID, vectors.chainID);
});

test('keys and guardians of accounts may follow the name of the version', async () => {
  const plain = await fromGenesis(fromHex(vectors.genesis));
  const authority = `01${'22'.repeat(32)}0100${'11'.repeat(32)}010000000100000000`;
  const known = await fromGenesis(fromHex(`${vectors.genesis}0132${authority}`));
  assert.equal(known.next.setHash, plain.next.setHash);
  assert.notEqual(known.genesisHash, plain.genesisHash);
});

test('the validators are followed from the genesis', async () => {
  const start = await fromGenesis(fromHex(vectors.genesis));
  assert.ok(isAhead(start, vectors.valid[0]));
  const { known, hasMore } = await follow(start, epochs);
  assert.equal(hasMore, false);
  assert.ok(!isAhead(known, vectors.valid[0]));
});

test('the epoch that goes on can be followed again', async () => {
  const known = await followed();
  const last = Uint8Array.of(1, ...epochs.subarray(epochs.length - 2 - 4 * 40));
  const again = await follow(known, last);
  assert.deepEqual(again.known, known);
});

test('an epoch that has just ended is still verifiable after a reload', async () => {
  const known = await followed();
  const reload = (epoch) => JSON.parse(JSON.stringify(persistable(known, epoch)));
  assert.ok(known.next.epoch > 0);
  assert.deepEqual((await follow(reload(0), epochs)).known, known);
  assert.deepEqual(reload(known.next.epoch).next, known.next);
});

test('the validators are followed from a checkpoint', async () => {
  const start = await fromCheckpoint(vectors.checkpoint, epochs, vectors.chainID);
  const { known } = await follow(start, later());
  for (const proof of vectors.valid) await prove(known, proof);
});

async function checkpointAt(epoch, chainID = vectors.chainID) {
  const hash = await hashOf('alt.block.v1', fromHex(items[epoch].end.header));
  return fromCheckpoint(`${epoch}:${hash}`, listOf([items[epoch]]), chainID);
}

async function proveBack(known, proof, all = items, now = vectors.nowMs) {
  return prove(await followBack(known, proof, serving(all), now), proof);
}

for (const epoch of [0, 1]) {
  test(`checkpoint ${epoch} verifies its own block, under the right chain ID only`, async () => {
    const { end } = items[epoch];
    assert.equal((await proveBack(await checkpointAt(epoch), end)).header.epoch, epoch);
    await assert.rejects(proveBack(await checkpointAt(epoch, 'other'), end), /signature/);
  });
}

test('a block from before the checkpoint is verified within the trusting period', async () => {
  const known = await checkpointAt(1);
  assert.equal((await proveBack(known, items[0].end)).header.epoch, 0);
  await assert.rejects(proveBack(known, items[0].end, items, vectors.nowMs + known.unbonding),
    /trusting period/);
});

test('earlier epochs are refused if they are changed, reordered or missing', async () => {
  const known = await checkpointAt(1);
  for (const all of [[items[1], items[0]], [items[0], items[2]], [items[0]], []]) {
    await assert.rejects(proveBack(known, items[0].end, all), Refusal);
  }
  for (const index of [0, 1]) {
    for (let at = 0; at < items[index].bytes.length; at += 13) {
      const bytes = items[index].bytes.with(at, items[index].bytes[at] ^ 1);
      await assert.rejects(proveBack(known, items[0].end, items.with(index, { bytes })),
        `byte ${at} of epoch ${index}`);
    }
  }
});

test('another checkpoint is refused', async () => {
  const other = vectors.checkpoint.replace(/.$/, (digit) => (digit === '0' ? '1' : '0'));
  await assert.rejects(fromCheckpoint(other, epochs, vectors.chainID));
});

for (const [index, proof] of vectors.valid.entries()) {
  test(`proof ${index} is taken`, async () => {
    const { signed } = await prove(await followed(), proof);
    assert.equal(String(signed.power), vectors.power);
    assert.equal(String(signed.totalPower), vectors.totalPower);
  });
}

for (const { what, proof } of vectors.wrong) {
  test(`${what} is refused`, async () => {
    await assert.rejects(prove(await followed(), proof));
  });
}

test('a byte more or less is refused, wherever it stands', async () => {
  const known = await followed();
  const [proof] = vectors.valid;
  for (const field of ['header', 'finalization']) {
    await assert.rejects(prove(known, { ...proof, [field]: `${proof[field]}00` }));
    await assert.rejects(prove(known, { ...proof, [field]: proof[field].slice(0, -2) }));
  }
});

test('a change of any byte of the epochs is refused', async () => {
  const start = await fromGenesis(fromHex(vectors.genesis));
  // The last two say that the epoch goes on, and so there is nothing that they could hide.
  for (let at = 0; at < epochs.length - 1; at += 41) {
    const changed = epochs.slice();
    changed[at] ^= 1;
    await assert.rejects(follow(start, changed), `byte ${at}`);
  }
});

test('after two thirds of the unbonding time former validators could have signed', async () => {
  const known = await followed();
  const late = vectors.nowMs + known.unbonding;
  assert.equal((await check(known, vectors.valid[0], vectors.nowMs)).known.isForgeable, false);
  assert.equal((await check(known, vectors.valid[0], late)).known.isForgeable, true);
});

test('a long unbonding period does not extend trust beyond 14 days', async () => {
  const known = { ...await followed(), unbonding: 90 * 864e5 };
  const after = async (days) =>
    (await check(known, vectors.valid[0], known.time + days * 864e5)).known.isForgeable;
  assert.deepEqual([await after(13.9), await after(14.1)], [false, true]);
});

test('a node cannot mark its own record as verified', async () => {
  const forged = { ...vectors.valid[0].records[0], value: 'ff', isRight: true };
  await assert.rejects(new ProvenState('00'.repeat(32), [forged]).bytes(forged.key), Refusal);
});
