// The explorer's live view, against a chain of four validators that the test extends.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, module, responses } from '../support/app.mjs';

const { addressText } = await module('client/address');
const { Activity, sampleOf } = await module('model/activity');
const { transactionPanel, validatorPanel } = await module('components/activity');

const validators = ['north', 'east', 'south', 'west'].map((moniker, index) => ({
  moniker,
  operator: addressText(new Uint8Array(32).fill(index), 'alth'),
  seat: { epoch: 0, index, power: '25', totalPower: '100' },
}));

let blocks = [];
responses.blocks = ({ limit, cursor = Infinity }) => {
  const older = blocks.slice(0, Number(cursor)).reverse();
  return { items: older.slice(0, limit), next: older[limit] ? `${older[limit].height}` : null };
};

/** The certificate always lacks the last validator, whose vote comes late. */
function grow(count, { signers = [0, 1, 2, 3], txs = [] } = {}) {
  for (let step = 0; step < count; step += 1) {
    const height = blocks.length + 1;
    const block = { height, epoch: 0, timeMs: height, proposer: 0, transactions: txs.length, txs };
    blocks.push(block);
    responses[`blocks/${height}`] = {
      ...block,
      finalization: { signers: [0, 1, 2] },
      participation: [{ epoch: 0, signers }],
    };
    for (const hash of txs)
      responses[`txs/${hash}`] = { hash, height, code: 'ok', actions: [{ type: 'transfer' }] };
  }
}

function explorer() {
  blocks = [];
  const activity = new Activity();
  const page = { state: { activity }, data: { validators } };
  return { activity, page, update: () => activity.update(async () => validators) };
}

test('a stopped validator shows within three blocks, and a late one does not', async () => {
  const { page, update } = explorer();
  const after = async (...blocksToAdd) => {
    grow(...blocksToAdd);
    await update();
    return mainText(validatorPanel(page));
  };
  assert.match(await after(12), /4 of 4 signed recent blocks\. \(unverified\).* from 100%/);
  assert.doesNotMatch(await after(2, { signers: [0, 1, 2] }), /Not signing/);
  assert.match(await after(1, { signers: [0, 1, 2] }), /3 of 4 .* 75%.*“west” \S+ Not signing/);
  assert.doesNotMatch(await after(1), /Not signing/);
});

test('the view names the leader, and the votes to skip it', async () => {
  const { page, update } = explorer();
  grow(3);
  await update();
  page.state.view = { epoch: 0, leader: 1, votes: { nullify: '50' } };
  assert.match(mainText(validatorPanel(page)), /skip its leader: 50%.*“east” \S+ Leading/);
});

test('seats of another epoch name nobody', () => {
  const block = { epoch: 1, proposer: 0, participation: [{ epoch: 1, signers: [0] }] };
  assert.equal(sampleOf(block, validators), null);
});

test('the latest transactions are found behind empty blocks, and after a gap', async () => {
  const { activity, page, update } = explorer();
  const hashes = () => activity.transactions.map(({ hash }) => hash).join('');
  grow(1, { txs: ['a', 'b'] });
  grow(700);
  await update();
  assert.match(mainText(transactionPanel(page)), /Searching older blocks/);
  grow(1, { txs: ['c'] });
  await update();
  assert.equal(hashes(), 'cba');
  assert.doesNotMatch(mainText(transactionPanel(page)), /older blocks/);
  grow(1, { txs: ['d', 'e', 'f'] });
  grow(600);
  await update();
  assert.equal(hashes(), '');
  await update();
  assert.equal(hashes(), 'fedc');
  await update();
  assert.equal(hashes(), 'fedcb');
});

test('a fast chain keeps its transactions, and does not restart the search', async (context) => {
  const { activity, update } = explorer();
  grow(1, { txs: ['a'] });
  await update();
  const list = context.mock.method(responses, 'blocks');
  for (let turn = 0; turn < 8; turn += 1) {
    grow(100);
    await update();
  }
  assert.equal(activity.transactions[0]?.hash, 'a');
  assert.equal(list.mock.callCount(), 16);
});

test('a failed lookup says so', async () => {
  const { page, update } = explorer();
  grow(1, { txs: ['lost'] });
  delete responses['txs/lost'];
  await update();
  assert.match(mainText(transactionPanel(page)), /Could not load this transaction.*in block 1/);

  globalThis.matchMedia = () => ({});
  const { loadOne, viewOne } = await module('screens/blocks');
  assert.match(mainText(viewOne({ data: await loadOne({ id: 1 }) })), /Could not load this block/);
});
