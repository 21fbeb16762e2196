// Signs without sending, which the web app never does.

const module = (name) => import(`../../../../Sources/Client/WebApp/www/js/${name}.js`);
const { client } = await module('model/node');
const { signerOf } = await module('model/transactions/transaction');

/** A plan with its `signatures` and `bytes`. */
export const signed = async (plan, keys) => ({
  ...plan,
  ...(await client.transactions.sign(plan.transaction, keys?.map(signerOf) ?? plan.signers)),
});
