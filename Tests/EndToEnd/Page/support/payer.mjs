// An account that the web app's modules can sign for, on a node that accepts every dry run.

import { module, responses } from './app.mjs';
import { accountProof } from './prover.mjs';

const { addressText } = await module('client/address');
const { invitationKey } = await module('model/accounts/invitations');
const { client } = await module('model/node');
const { chain, keyring } = await module('model/session');

export const address = (byte) => addressText(new Uint8Array(32).fill(byte), 'alth');
export const sender = address(200);
keyring.push(await invitationKey('01'.repeat(32)));
chain.parameters = [{ name: 'fees.priceFloor', value: { numerator: 1, denominator: 1000 } }];
export const account = {
  address: sender,
  pendingSequence: 0,
  proof: await accountProof(sender),
  authority: { publicKey: keyring[0].publicKey },
};
/** Moves the account's proven sequence, by default past one executed transaction. */
export async function useSequence(sequence = account.pendingSequence + 1) {
  const proof = await accountProof(sender, { sequence });
  Object.assign(account, { pendingSequence: sequence, proof });
}
/** Continues after every refused transaction, as a user can choose to. */
export async function dismissRefusals() {
  for (const { transaction } of await client.transactions.refusals())
    await client.transactions.settle(transaction);
}
Object.assign(responses, {
  status: { height: 1, timeMs: 0 },
  [`accounts/${sender}`]: account,
  'txs/simulate': { code: 'ok', gasUsed: 1 },
});
