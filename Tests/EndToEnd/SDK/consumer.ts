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
await wallet.transfer(text, 1n).catch((error: unknown) => {
  if (error instanceof AlthingError) expect<string | undefined>(error.hash);
});

// @ts-expect-error: no root of trust
connect(text, {});
// @ts-expect-error: unknown field
proposal.titel;
// @ts-expect-error: unknown vote option
wallet.vote(1, 'maybe');
// @ts-expect-error: no amount
wallet.submit([{ type: 'transfer', to: text }]);
// @ts-expect-error: unknown event type
client.events({ type: 'transfered' });
// @ts-expect-error: no path parameter
client.get('/v1/assets/{asset}');
// @ts-expect-error: not a list
client.list('/v1/status');
