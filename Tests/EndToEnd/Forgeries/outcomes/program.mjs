// A program that uses the packed SDK as its manual says. program.py names the operations.

import { createInterface } from 'node:readline';

const { AlthingError, connect } = await import(process.argv[2]);
const AMOUNT = 1_000_000n;
const RETRY = ['node.unreachable', 'proof.stale', 'wallet.unconfirmed'];
/** The manual's `payOnce` never stops. This one ends as if its process were restarted. */
const ROUNDS_MAX = 2;
const store = new Map();

const operations = {
  transfer: ({ wallet, payee, timeoutMs }) => wallet.transfer(payee, AMOUNT, { timeoutMs }),
  createCommittee({ wallet, timeoutMs }) {
    const members = [wallet.address];
    return wallet.submit([{ type: 'createCommittee', name: 'crew', members, threshold: 1 }], {
      timeoutMs,
    });
  },
  broadcast: ({ client, signed, timeoutMs }) => client.broadcast(signed, { timeoutMs }),
  async payOnce({ client, wallet, payee, timeoutMs }) {
    for (let round = 1; ; round += 1) {
      try {
        if (!store.has(payee)) {
          const actions = [{ type: 'transfer', to: payee, amount: AMOUNT }];
          store.set(payee, await wallet.sign(await wallet.build(actions, { memo: 'March' })));
        }
        return await client.broadcast(store.get(payee), { timeoutMs });
      } catch (error) {
        const hasEnded = ['wallet.expired', 'wallet.replaced'].includes(error.code);
        if (hasEnded) store.delete(payee);
        if (round === ROUNDS_MAX || !(hasEnded || RETRY.includes(error.code))) throw error;
      }
    }
  },
};

async function perform({ operation, node, genesisHash, secret, ...fields }) {
  try {
    const client = await connect(node, { genesisHash });
    const wallet = await client.wallet(secret);
    const { created } = await operations[operation]({ client, wallet, ...fields });
    return { isSuccess: true, created };
  } catch (error) {
    const { code, message, hash, signed, receipt } = error;
    const isCrash = !(error instanceof AlthingError);
    const hasFailed = Boolean(receipt) && receipt.code !== 'ok';
    return { isSuccess: false, code, message, hash, signed, hasFailed, isCrash };
  }
}

for await (const line of createInterface(process.stdin))
  console.log(JSON.stringify(await perform(JSON.parse(line))));
