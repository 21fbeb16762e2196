// The scenarios that the Swift client passes too, on clients that share nothing with the web app.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';
import * as library from '../../../../Sources/Client/WebApp/www/js/client/index.js';
import { decideOutcome } from '../../../../Sources/Client/WebApp/www/js/client/light/receipts.js';

const { Client, Reader, addressOfKey, addressText, decoded, fromHex, toHex, wire } = library;

const scenarios = (name) =>
  JSON.parse(readFileSync(new URL(`../../../ClientScenarios/${name}.json`, import.meta.url)));
const keyOf = (byte) => ({ kind: 'ed25519', publicKey: toHex(new Uint8Array(32).fill(byte)) });
const addressOf = async (byte) =>
  addressText(await addressOfKey(fromHex(keyOf(byte).publicKey)), 'alth');
const actionsOf = (all) => decoded(wire.actions, toHex([all.length]) + all.join(''), 'alth');

/** Plans against a node with these accounts. `dryRun` gets each transaction that is simulated. */
function plan(context, { sender, payer, actions, keys, blockLimit = 60_000_000, ...rest }) {
  const { dryRun = () => ({ code: 'ok', gasUsed: 1 }), protocolVersion = 5 } = rest;
  context.mock.method(globalThis, 'fetch', async ({ pathname }, { body }) => {
    const account = [sender, payer].find((each) => each && pathname.endsWith(each.address));
    const simulated = body && dryRun(wire.transaction.read(new Reader(body, 'alth')));
    return Response.json(account ? { ...account, proof: {} } : (simulated ?? { items: [] }));
  });
  const client = new Client({ url: 'http://node.test/' });
  // The scenarios are about later steps, so any proof shows the sequence 3.
  client.light.blockOf = async () => ({ header: { height: 1, time: 0 }, known: {} });
  client.light.stateOf = () => ({ get: async () => ({ sequence: 3 }) });
  const parameters = [
    { name: 'fees.priceFloor', value: { numerator: 1, denominator: 1_000 } },
    { name: 'block.gasLimit', value: `${blockLimit}` },
  ];
  client.useChain({ chainID: 'test', prefix: 'alth', protocolVersion, parameters });
  const intent = { sender: sender.address, feePayer: payer?.address, actions: actionsOf(actions) };
  return client.transactions.plan(intent, { keys: keys.map(keyOf) });
}

async function accountOf({ firstKey, keys, threshold }, other, sessions = []) {
  const signers = keys?.map(([byte, weight]) => ({ ...keyOf(byte), weight }));
  return {
    address: await addressOf(firstKey ?? other),
    authority: signers ? { keys: signers, threshold } : { type: 'unknown' },
    pendingSequence: 3,
    sessions: sessions.map((each) => ({
      ...each,
      kind: 'ed25519',
      key: keyOf(each.key).publicKey,
    })),
  };
}

for (const { name, action, needs, affords = Infinity, fails, ...expected } of scenarios('gas')) {
  test(`gas: ${name}`, async (context) => {
    const limits = [];
    function dryRun({ gasLimit }) {
      limits.push(gasLimit);
      if (gasLimit > affords) return { code: 'fee.cannot_pay' };
      return { code: gasLimit < needs ? 'fee.out_of_gas' : (fails ?? 'ok'), gasUsed: `${needs}` };
    }
    const { blockLimit } = expected;
    const sender = await accountOf({ firstKey: 1 });
    const found = await plan(context, { sender, actions: [action], keys: [1], blockLimit, dryRun })
      .then(({ transaction: { gasLimit } }) => ({ gasLimit }))
      .catch(({ code }) => ({ error: code }));
    assert.deepEqual({ blockLimit, limits, ...found }, expected);
  });
}

for (const { name, sessions, lane, signers, ...given } of scenarios('signers')) {
  test(`signers: ${name}`, async (context) => {
    const planned = plan(context, {
      ...given,
      sender: await accountOf(given.sender, 100, sessions),
      payer: given.payer && (await accountOf(given.payer, 101)),
    });
    if (!signers) return assert.rejects(planned, { code: 'client.cannot_sign' });
    assert.deepEqual((await planned).signers, signers.map(keyOf));
    assert.equal((await planned).transaction.lane, lane);
  });
}

for (const { name, own: changes, receipt, slot, outcome } of scenarios('outcomes')) {
  test(`outcome: ${name}`, async () => {
    const sender = await addressOf(1);
    const fixed = { chainID: 'test', maxFee: 0, gasLimit: 0, actions: [] };
    const own = { ...fixed, sender, sequence: 5, validUntil: 100, ...changes };
    const transaction = { ...own, ...receipt, sender: await addressOf(receipt?.sender ?? 1) };
    assert.equal(decideOutcome(own, receipt && { ...receipt, transaction }, slot), outcome);
  });
}

for (const [name, action, protocolVersion, rightsVersion] of [
  ['a new key', `0d000100${'01'.repeat(32)}010000000100000000`, 3, 0],
  ['a new key before version 3', `0d000100${'01'.repeat(32)}010000000100000000`, 2, undefined],
  ['revoking a session', `0d0500${'05'.repeat(32)}`, 3, undefined],
]) {
  test(`the rights version of ${name}`, async (context) => {
    const sender = await accountOf({ firstKey: 1 });
    const given = { sender, actions: [action], keys: [1], protocolVersion };
    const { transaction } = await plan(context, given);
    assert.equal(transaction.rightsVersion, rightsVersion);
  });
}
