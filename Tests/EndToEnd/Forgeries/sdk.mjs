// Calls every method of the packed SDK, and reports the part of each result that it calls verified.

import assert from 'node:assert/strict';
import { serve, world } from './driver.mjs';

const { AlthingError, connect } = await import(process.argv[2]);
const [[alice, bob, grace], [crew], [vesting]] = [
  world.accounts,
  world.committees,
  world.contracts,
];
const payment = { type: 'transfer', to: alice, amount: 7n };
const once = { timeoutMs: 1 };
// The expiry is random, and a recorded receipt proves only the recorded transaction.
Math.random = () => 0.5;

async function open() {
  const client = await connect(world.url, { genesisHash: world.genesisHash });
  const [wallet, voter] = [
    await client.wallet(world.secret),
    await client.wallet(world.voterSecret),
  ];
  return { client, wallet, voter };
}

/** @type {(result: any) => unknown} */
function verifiedPart(result) {
  // A receipt's other fields differ between runs.
  if (result?.hash) return [result.created, result.sender, result.actions, result.memo];
  if (!result?.unverified) return result;
  return Object.fromEntries(Object.entries(result).filter(([name]) => name !== 'unverified'));
}

const operations = {
  'account with session keys': ({ client }) => client.account(alice),
  'account in recovery': ({ client }) => client.account(grace),
  'account of a committee': ({ client }) => client.account(crew),
  'balance at a height': ({ client }) => client.balance(alice, { at: world.height }),
  stake: ({ client }) => client.stake(alice),
  ...Object.fromEntries(
    world.proposals.map((id) => [`proposal ${id}`, ({ client }) => client.proposal(id)]),
  ),
  proposals: async ({ client }) => (await client.proposals('voting')).map(verifiedPart),
  waitingMotions: async ({ client }) => (await client.waitingMotions()).map(verifiedPart),
  election: ({ client }) => client.election(4),
  committee: ({ client }) => client.committee(crew),
  motion: ({ client }) => client.motion(1),
  contract: ({ client }) => client.contract(vesting),
  transfer: ({ wallet }) => wallet.transfer(alice, 7n, once),
  async submit({ client, wallet }) {
    // The created address depends on the sequence, which the node could otherwise choose.
    const { sequence } = await client.account(bob);
    const action = { type: 'createCommittee', name: 'two', members: [bob], threshold: 1 };
    return wallet.submit([action], { sequence, ...once });
  },
  async 'build sign broadcast transactionStatus'({ client, wallet }) {
    const signed = await wallet.sign(await wallet.build([payment]));
    await client.broadcast(signed, once);
    const status = await client.transactionStatus(signed).catch(() => null);
    return status?.verified ? status.status : null;
  },
  rank: ({ voter }) => voter.rank(2, [1, 2, 3], once),
  propose: ({ wallet }) => wallet.propose({ title: 'Lunch', deposit: 10_000_000n }, once),
  vote: ({ voter }) => voter.vote(7, 'no', once),
  openMotion: ({ wallet }) =>
    wallet.openMotion({ committee: crew, title: 'Rent', actions: [payment] }, once),
  rejectMotion: ({ wallet }) => wallet.rejectMotion(2, once),
  async call({ client, wallet }) {
    const contract = await client.contract(vesting, { methods });
    const payments = [{ amount: 5_000_000n }];
    return wallet.call(contract, 'grant', [alice, 4e12, 4e12, 5e12, true], { payments, ...once });
  },
};

const UNVERIFIED_OR_LOCAL = 'get list events simulate wallet format parse abandon';
/** These read and sign as `rank`, `rejectMotion`, `account`, `motion`, `propose` and `vote` do. */
const EQUIVALENT = 'elect approveMotion executeMotion sponsor objectToMotion';

const { client, wallet } = await open();
const { methods } = (await client.contract(vesting)).unverified;
const covered = [UNVERIFIED_OR_LOCAL, EQUIVALENT, ...Object.keys(operations)].join(' ').split(' ');
for (const [name, value] of Object.entries({ ...client, ...wallet })) {
  assert.ok(typeof value !== 'function' || covered.includes(name), `Add an operation for ${name}.`);
}

await serve(operations, async (operation) => {
  try {
    return { shown: verifiedPart(await operation(await open())) };
  } catch (error) {
    const shown = error instanceof AlthingError ? null : `a crash: ${error}`;
    return { error: `${error.code}: ${error.message}`, invites_retry: !error.hash, shown };
  }
});
