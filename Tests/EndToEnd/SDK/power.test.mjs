// The library derives voting power from a real chain's proofs, and catches a node that forges it.

import assert from 'node:assert/strict';
import { dev, test } from './context.mjs';
import { devnet, until } from './fixtures.mjs';

const library = await import(
  `${process.env.REPOSITORY}/Sources/Client/WebApp/www/js/client/index.js`
);
const { Lie, Refusal, addressBytes, checkVotes, resultOf, toHex, votingPower } = library;

const LINKS = '000005';
const digits = (address) => toHex(addressBytes(address));
/** A stake's positions have their own tests. */
const figures = ({ items, ...rest }) => rest;
let chain, alice, bob, carol, dave;

/** Returns functions that request a response with its proof, and derive its result. */
async function reader({ url, get }) {
  const client = new library.Client({ url: `${url}/` });
  const identity = await client.genesis.facts((await client.node.get('chain')).genesisHash);
  client.useChain({ ...(await get('chain')), ...identity });
  const route = async (path, read) => {
    const { proof, ...honest } = await get(`${path}${path.includes('?') ? '&' : '?'}proof=1`);
    const { header } = await client.light.finalBlock(proof);
    /** `edit` alters the response, and `withheld` selects the keys to omit from the proof. */
    function derive({ edit = () => {}, withheld = () => false, added = [] } = {}) {
      const response = { ...structuredClone(honest), proof };
      edit(response);
      const records = [...proof.records, ...added].filter(({ key }) => !withheld(key));
      return resultOf(read, response, client.light.stateOf(header.stateRoot, records), header);
    }
    return { honest, derive, records: proof.records, height: header.height };
  };
  return {
    stake: (address) => route(`accounts/${address}/stake?limit=100`, votingPower.stake),
    representatives: (address) =>
      route(`accounts/${address}/representatives`, votingPower.representatives),
    weight: (address, id = 1, query = '') =>
      route(`gov/proposals/${id}/votes/${address}${query}`, (response, state) =>
        votingPower.weight(id, address, response, state),
      ),
    votes: (id) => route(`gov/proposals/${id}/votes`, checkVotes(id)),
    list: (address) =>
      route(`gov/proposals?voter=${address}`, (...input) =>
        votingPower.proposals(address, ...input),
      ),
  };
}

/** Every route's result is proven and equals the node's response. Returns the weight on proposal 1. */
async function agreed(address) {
  for (const name of ['stake', 'representatives', 'weight']) {
    const { honest, derive } = await chain.read[name](address);
    assert.deepEqual(figures(await derive()), { ...figures(honest), isPowerProven: true }, name);
  }
  const { honest, derive } = await chain.read.list(address);
  const weights = honest.items.map(({ mine }) => ({ ...mine, isPowerProven: true }));
  const derived = (await derive()).items.map(({ mine }) => mine);
  assert.deepEqual(derived, weights);
  return weights.at(-1);
}

/** Each line has its own sender. */
const together = (...lines) => Promise.all(lines.map((line) => chain.cli(`${line} -y`)));

test('derived voting power equals the node’s', async () => {
  // Votes outlast unbonding, so that the limits on unlocked stake apply.
  chain = await devnet(
    2,
    `consensus.blockInterval=20ms consensus.idleInterval=100ms
    consensus.epochLength=8 staking.warmUp=10m staking.unbonding=1h gov.textPeriod=1d`,
  );
  chain.read = await reader(chain);
  [alice, bob, carol, dave] = await Promise.all(
    ['alice', 'bob', 'carol', 'dave'].map((name) => chain.cli(`keys show ${name}`)),
  );
  await together(
    'stake delegate validator1 100.000007alt --from alice',
    'stake delegate validator2 50alt --from bob',
    'stake delegate validator1 70alt --from dave',
  );
  await together(
    'stake redelegate validator1 validator2 30.000001alt --from alice',
    'gov represent add bob=100% --from dave',
  );
  await together('gov represent add bob=33.33% carol=41.07% --from alice');
  const { epoch, height } = await chain.get('status');
  await until(async () => (await chain.get('status')).epoch > epoch);
  await chain.cli('devnet warp 21m');
  await until(async () => (await chain.get(`accounts/${alice}/stake`)).snapshot >= height);
  // This changes the opening's delegated power, but not the snapshot's.
  await together('stake undelegate validator1 20alt --from dave');
  await together('gov propose text Bylaws --from erin');
  await together('gov propose choice Logo --option raven --option oak --from erin');
  await together('gov propose poll Motto --option a --option b --option c --winners 2 --from erin');
  await until(async () => (await chain.get('gov/proposals/3')).status === 'voting');
  const member = await agreed(alice);
  assert.equal(member.lent.filter(({ power }) => power !== '0').length, 2);
  assert.ok((await agreed(bob)).receivedExcluded);

  await together('gov vote 1 no --from carol', 'gov vote 1 yes --from dave');
  await together('gov vote 2 --rank oak,raven,none --from carol');
  await together('gov vote 3 --for a,c --from carol');
  assert.ok((await agreed(alice)).lent[1].votes);
  assert.notEqual((await agreed(bob)).takenBack, '0');
  assert.ok((await agreed(carol)).ballot);

  await together(
    'stake undelegate validator1 10alt --from alice',
    'stake undelegate validator1 10alt --from dave',
  );
  await until(async () => (await agreed(alice)).ownExcluded && (await agreed(dave)).cappedPower);
});

test('a changed figure, or another account’s weight, is a lie', async () => {
  const raise = (name) => (fields) => Object.assign(fields, { [name]: `1${fields[name] ?? ''}` });
  const edits = {
    stake: [raise('votingPower'), raise('snapshot')],
    representatives: [
      ...['own', 'kept', 'received'].map((name) => (response) => raise(name)(response.topics[0])),
      ({ topics }) => raise('power')(topics[0].representatives[0]),
      ({ topics }) => topics[0].representatives.pop(),
    ],
    weight: [
      ...'own received takenBack power ownExcluded cappedPower'.split(' ').map(raise),
      ({ lent }) => Object.assign(lent[1], { votes: null }),
      (response) => Object.assign(response, { voter: bob }),
    ],
    list: [({ items }) => raise('power')(items[0].mine), ({ items }) => delete items[0].mine],
  };
  for (const [name, all] of Object.entries(edits)) {
    const { derive } = await chain.read[name](alice);
    for (const edit of all) await assert.rejects(derive({ edit }), Lie, `${name}: ${edit}`);
  }
});

test('changed ticks are a lie', async () => {
  for (const [{ derive }, ballotIn] of [
    [await chain.read.votes(3), ({ items }) => items[0]],
    [await chain.read.weight(carol, 3), ({ ballot }) => ballot],
    [await chain.read.weight(alice, 3), ({ lent }) => lent[1]],
    [await chain.read.list(alice), ({ items }) => items[0].mine.lent[1]],
  ]) {
    assert.deepEqual(ballotIn(await derive()).approved, [0, 2]);
    const ticks = [[0], [0, 1], [0, 1, 2], undefined].map((approved) => ({ approved }));
    const others = [{ ranks: [1, 2, 3, 4] }, { allocation: [{ candidate: bob, weight: 10_000 }] }];
    for (const fields of [...ticks, ...others]) {
      const edit = (response) => Object.assign(ballotIn(response), fields);
      await assert.rejects(derive({ edit }), Lie, `${ballotIn}: ${JSON.stringify(fields)}`);
    }
  }
});

test('a history cannot be withheld, with or without its links', async () => {
  const [lot, received] = [`040026${digits(alice)}02`, `050013${digits(bob)}`];
  for (const [name, address, history] of [
    ['stake', alice, lot],
    ['weight', alice, lot],
    ['representatives', alice, `050011${digits(alice)}`],
    ['list', bob, received],
  ]) {
    const { derive, records } = await chain.read[name](address);
    assert.ok(records.some(({ key }) => key.startsWith(history)));
    for (const prefixes of [[history], [LINKS + history], [history, LINKS + history]]) {
      const withheld = (key) => prefixes.some((prefix) => key.startsWith(prefix));
      await assert.rejects(derive({ withheld }), Refusal, `${name} without ${prefixes}`);
    }
  }
});

test('former representatives cannot pass for the current ones', async () => {
  const before = await chain.read.representatives(alice);
  await together('gov represent add dave=10% --from alice');
  const now = await chain.read.representatives(alice);
  // The vote's snapshot has the former list, so its proof has that record and its link.
  const { records } = await chain.read.weight(alice, 1, `?at=${now.height}`);
  const history = `050011${digits(alice)}00`;
  const newest = now.records.find(({ key }) => key.startsWith(history)).key;
  const added = records.filter(({ key }) => key.includes(history) && !key.endsWith(newest));
  assert.equal(added.length, 2);
  const edit = ({ topics }) => Object.assign(topics[0], before.honest.topics[0]);
  await assert.rejects(now.derive({ edit, added }), Lie);
  const withheld = (key) => key.endsWith(newest);
  await assert.rejects(now.derive({ edit, added, withheld }), Refusal);
});

test('withholding every link fails', async () => {
  const withheld = (key) => key.startsWith(LINKS);
  for (const name of ['stake', 'weight', 'representatives']) {
    const { derive } = await chain.read[name](alice);
    await assert.rejects(derive({ withheld }), Refusal, name);
  }
});

test('an older chain’s voting power stays unverified', async () => {
  const read = await reader(dev);
  const address = await dev.cli('keys show validator1');
  const id = await dev.cli('gov propose text Power --from validator1 -y');
  for (const name of ['stake', 'representatives', 'weight']) {
    const { honest, derive } = await read[name](address, id);
    assert.deepEqual(figures(await derive()), figures(honest));
  }
});
