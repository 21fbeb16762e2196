// Compiled, never run. The expected errors show that the declarations have not degraded to `any`.

import { AlthingError, type API, connect, newRecoveryPhrase } from 'althing-sdk';

declare const text: string;
declare function expect<T>(value: T): void;

const client = await connect(text, { genesisHash: text });
await connect(text, { genesisHash: text, checkpoint: client.checkpoint });
const wallet = await client.wallet(await newRecoveryPhrase());
expect<bigint>(await client.balance(wallet.address));
for (const balance of (await client.account(text)).balances) client.format(balance.amount, balance);
const proposal = await client.proposal(1);
expect<string>(proposal.tally.yes);
const { height } = await wallet.vote(proposal.id, 'yes', { contentHash: proposal.contentHash });
await wallet.submit([{ type: 'delegate', validator: text, amount: '1' }]);
expect<string>((await client.get('/v1/status')).chainID);
expect<string>((await client.get('/v1/assets/{asset}', { asset: 0 })).symbol);
for await (const validator of client.list('/v1/validators')) {
  expect<API.Validator>(validator);
  expect<string>(validator.moniker);
}
for await (const event of client.events({ type: ['transferred', 'ballotCast'], since: height })) {
  expect<string>(event.type === 'transferred' ? event.amount : event.cursor);
  // @ts-expect-error: only a transfer has a recipient
  event.to;
}
for await (const event of client.events({ type: ['proposalStatusChanged', 'motionEnded'] })) {
  expect<number>(event.type === 'motionEnded' ? event.motion : event.proposal);
}
await wallet.transfer(text, 1n).catch((error: unknown) => {
  if (error instanceof AlthingError) expect<string | undefined>(error.hash);
});

expect<bigint[]>(await Promise.all([text].map(client.balance)));
expect<string>((await client.account(text, { at: 5n })).sequence);
expect<boolean>(proposal.unverified.tally.quorum.met);
expect<number>((await client.get('/v1/status')).height + 1);
expect<number | null>(height);

const amount = client.parse('5');
await wallet.submit([{ type: 'undelegate', from: { validator: text }, amount }]);
const { title, body, actions, conditions, options } = proposal;
expect<number>(await wallet.propose({ title, body, actions, conditions, options }));
await wallet.submit([
  { type: 'submitProposal', title, body, actions, conditions, deposit: amount },
]);

declare const key: CryptoKey;
const external = await client.wallet({
  publicKey: text,
  sign: (message) => crypto.subtle.sign('Ed25519', key, message),
});
const contract = await client.contract(text);
const call = contract.action('mint', [text, 1n, true], { payments: [{ amount }] });
await wallet.propose({ title, actions: [call] });
const transaction = await external.build([call], { feePayer: { address: text } });
expect<string>((await client.simulate(transaction)).fee);
const signed = await external.sign(transaction, { feePayer: wallet });
expect<API.Transaction['events']>((await client.broadcast(signed)).unverified.events);
await wallet.submit(transaction.actions, { feePayer: external, onSigned: expect<string> });

const motion = await client.motion(
  await wallet.openMotion({ committee: text, title, actions: [call] }),
);
expect<string[]>(motion.approvals);
expect<number>((await client.committee(motion.committee)).threshold);
expect<number | undefined>((await client.committee(motion.committee)).seats);
expect<boolean | null>((await client.election(1)).restructures);
await wallet.approveMotion(motion.id, { execute: false });
expect<number | undefined>((await wallet.approveMotion(motion.id)).wait?.endMs);
expect<string | undefined>((await client.election(1)).ratification?.needed);
expect<string | undefined>((await client.proposals('voting'))[0]?.title);
for (const { id, wait, totals, payees, unverified } of await client.waitingMotions()) {
  expect<[string | undefined, string[]]>([totals[0]?.amount, payees]);
  expect<number | null>(wait.heldBy);
  expect<number[]>(wait.suspensions);
  expect<number[]>((await wallet.objectToMotion(id)).proposals);
  expect<number>(
    (await wallet.objectToMotion(id, { reason: unverified.unusual[0] ?? '' })).proposal,
  );
}
await wallet.elect(1, (await client.election(1)).count?.winners ?? { [text]: 10_000 });
await wallet.approve(1, [0, text], { reason: text });
expect<[string | undefined, number[] | undefined]>([
  proposal.tally.approval?.used,
  proposal.winners,
]);
expect<string[] | undefined>(proposal.unverified.tally.approval?.votes);
const bids = [{ label: text, recipient: text, amount, over: 0 }];
await wallet.propose({ title, actions: [{ type: 'fundingRound', budget: amount, bids }] });
await wallet.propose({
  title,
  actions: [{ type: 'approvalPoll', options: [{ label: text }], winners: 1 }],
});

// @ts-expect-error: an unverified field
motion.duplicates;
// @ts-expect-error: an unverified field
proposal.track;
// @ts-expect-error: a proven field
proposal.unverified.title;
// @ts-expect-error: only a proposal can spend
wallet.submit([{ type: 'spend', payments: [] }]);
// @ts-expect-error: a proposal cannot transfer
wallet.propose({ title, actions: [{ type: 'transfer', to: text, amount }] });
// @ts-expect-error: not signed
client.broadcast(transaction);
// @ts-expect-error: this fee payer cannot sign
wallet.transfer(text, 1n, { feePayer: { address: text } });
// @ts-expect-error: no root of trust
connect(text, {});
// @ts-expect-error: unknown field
proposal.titel;
// @ts-expect-error: unknown vote option
wallet.vote(1, 'maybe');
// @ts-expect-error: ticks have no weights
wallet.approve(1, { [text]: 10_000 });
// @ts-expect-error: no amount
wallet.submit([{ type: 'transfer', to: text }]);
// @ts-expect-error: unknown event type
client.events({ type: 'transfered' });
// @ts-expect-error: no path parameter
client.get('/v1/assets/{asset}');
// @ts-expect-error: not a list
client.list('/v1/status');
