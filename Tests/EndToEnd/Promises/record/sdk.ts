// Uses each name that the last release's manual shows of the JavaScript SDK. SDK/check compiles
// this file, and nothing runs it. The API's record covers routes, actions and events, and the SDK's
// tests assert its error codes.

import { AlthingError, type ChainEvent, connect, type EventType } from 'althing-sdk';

declare const text: string;
declare const bytes: Uint8Array;
declare function use(...values: unknown[]): void;

const client = await connect(text, { genesisHash: text });
await connect(text, {
  genesisHash: text,
  genesis: bytes,
  checkpoint: client.checkpoint,
  maxAgeMs: 1,
  onProgress: ({ loadedBytes, totalBytes }) => use(loadedBytes, totalBytes),
});
const wallet = await client.wallet(text, { account: text });
await client.wallet({ kind: 'p256', publicKey: bytes, sign: async () => bytes }, { account: text });
const amount: bigint = client.parse('12.5');

// State
const { title, tally, status, unverified, verifiedAt } = await client.proposal(1, { at: 1 });
use(status, tally.yes, unverified.track, unverified.tally.quorum.met);
const at = verifiedAt.height - 1;
use(client.format(await client.balance(wallet.address, { at })));
use((await client.account(text, { at })).unverified, await client.stake(text, { at }));
const { candidates, count, ratification } = await client.election(1, { at });
use(candidates, count, ratification?.needed, (await client.committee(text, { at })).waiting);
use((await client.get('/v1/motions/{id}/dry-run', { id: 1 })).warnings);
for await (const entry of client.list('/v1/accounts/{address}/statement', { address: text })) {
  use(entry.counterparty, entry.amount, entry.memo);
}

// Transactions
const payment = { type: 'transfer', to: text, amount } as const;
await wallet.transfer(text, amount, { memo: text, feePayer: wallet, onSigned: use });
await wallet.vote(1, 'yes', { contentHash: text });
await wallet.vote(1, { yes: 7000, abstain: 3000 }, { reason: text });
await wallet.rank(2, [2, 1, 3]);
await wallet.elect(1, [text]);
await wallet.submit([
  { type: 'delegate', validator: text, amount },
  { type: 'stand', proposal: 1, deposit: amount },
]);
const id: number = await wallet.propose({
  title,
  actions: [
    { type: 'spend', payments: [{ recipient: text, amount }] },
    { type: 'electCommittee', name: text, seats: 3, threshold: 2, term: 0 },
  ],
  discuss: 1,
  deposit: amount,
});
await wallet.submit([payment], {
  feePayer: { address: text, sponsor: (unsigned) => wallet.sponsor(unsigned, { maxFee: 1n }) },
});
const transaction = await wallet.build([payment], { memo: text });
const { fee, events } = await client.simulate(transaction);
const signed = await wallet.sign(transaction, { maxFee: 1n });
use(fee, events, transaction.validUntil);
use((await client.broadcast(signed, { timeoutMs: 1 })).created);
const outcome = await client.transactionStatus(signed);
const statuses = ['succeeded', 'failed', 'expired', 'replaced', 'pending', 'unknown'] as const;
use(outcome.verified, statuses satisfies readonly (typeof outcome.status)[]);

// Committees
await wallet.openMotion({ committee: text, title, actions: [payment] });
const motion = await client.motion(id, { at });
use(motion.actions, motion.approvals, motion.status, motion.executable);
use((await wallet.approveMotion(id)).wait?.endMs, await wallet.executeMotion(id));
for (const { id, title, committee, due, wait, unverified } of await client.waitingMotions()) {
  use(title, committee, due, unverified.unusual, (await wallet.objectToMotion(id)).proposals);
  use(wait.end, wait.ended, wait.lapseMs, wait.heldBy, wait.suspension, wait.suspensions);
}

// Contracts
const contract = await client.contract(text, { code: text, methods: [] });
use(await contract.query('terms'), await wallet.call(contract, 'mint', [text]));

// Events and errors
const type = 'transferred' satisfies EventType;
for await (const event of client.events({ account: text, contract: text, type, since: text })) {
  use(event satisfies ChainEvent<'transferred'>, event.cursor, event.type);
}
await client.broadcast(signed).catch((error: unknown) => {
  if (!(error instanceof AlthingError)) return;
  use(error.code, error.hash, error.receipt, error.replacedBy, error.proposal, error.cause);
  use(error.restart?.height);
});
