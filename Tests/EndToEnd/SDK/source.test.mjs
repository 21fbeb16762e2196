// The client library and the SDK from the checkout, without packing.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { dev, main, newWallet, test, v1 } from './context.mjs';

const directory = `${process.env.REPOSITORY}/Sources/Client/WebApp/www/js/client`;
const library = await import(`${directory}/index.js`);
const sdk = await import(`${process.env.REPOSITORY}/Tools/sdk/src/index.js`);

test('two clients of different chains work in one process', async () => {
  const clients = await Promise.all(
    [main, dev].map((each) => sdk.connect(each.url, { genesisHash: each.genesisHash })),
  );
  assert.notEqual(clients[0].chain.genesisHash, clients[1].chain.genesisHash);
  const secrets = [(await newWallet()).secret, await dev.cli('keys export alice')];
  const receipts = await Promise.all(
    clients.map(async (client, index) => {
      const wallet = await client.wallet(secrets[index]);
      const signed = await wallet.sign(
        await wallet.build([{ type: 'transfer', to: wallet.address, amount: 1 }]),
      );
      await client.broadcast(signed);
      await assert.rejects(clients[1 - index].broadcast(signed), { code: 'chain.mismatch' });
      return client.transactionStatus(signed);
    }),
  );
  for (const { status, verified } of receipts)
    assert.deepEqual([status, verified], ['succeeded', true]);
});

test('without WebCrypto, connect throws crypto.missing', () => {
  const program = `delete globalThis.crypto;
    const { connect } = await import('althing-sdk');
    await connect('${dev.url}', { genesisHash: '${dev.genesisHash}' })
      .catch((error) => console.log(error.code));`;
  const output = execFileSync(process.execPath, ['--input-type=module'], { input: program });
  assert.equal(`${output}`, 'crypto.missing\n');
});

test('the library’s README pays, with a proof', async () => {
  const [, code] = (await readFile(`${directory}/README.md`, 'utf8')).match(
    /```js\n.*?\n(.*?)```/s,
  );
  const seed = library.fromHex((await newWallet()).secret);
  const variables = { library, seed, recipient: v1.address };
  const body = `${code.replace('http://127.0.0.1:7070', main.url)}; return result;`;
  const run = new (async () => {}).constructor(...Object.keys(variables), body);
  assert.equal((await run(...Object.values(variables))).receipt.isOK, true);
});
