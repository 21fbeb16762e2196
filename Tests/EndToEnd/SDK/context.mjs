// The chains, wallets and helpers that all tests share.

import assert from 'node:assert/strict';
import { readFile, writeFile } from 'node:fs/promises';
import { json } from 'node:stream/consumers';
import { after, before, it } from 'node:test';
import { AlthingError, connect } from 'althing-sdk';
import { devChain, isLong, mainChain, mockNode, serve, stopAll, until } from './fixtures.mjs';

const page = `${process.env.REPOSITORY}/Sources/Manual/Developers/JavaScriptSDK.md`;
const manual = await readFile(page, 'utf8');

/** The code block under a heading of the manual. */
export const example = (heading) => manual.split(`## ${heading}`)[1].match(/```\w+\n(.*?)```/s)[1];

/** Runs an example verbatim with the given variables, and returns those that `results` names. */
export function runExample(heading, variables, results = '') {
  const AsyncFunction = (async () => {}).constructor;
  const code = `${example(heading)}; return { ${results} };`;
  return new AsyncFunction(...Object.keys(variables), code)(...Object.values(variables));
}

export const test = (name, body) => it(name, { timeout: 300_000 }, body);
export const longTest = isLong ? test : () => {};
export const seed = (digit) => `${digit}`.repeat(64);
export const open = ({ url, genesisHash }, options) => connect(url, { genesisHash, ...options });
export const set = (fields) => (response) => Object.assign(response, fields);
export const flipped = (hex) => hex.slice(0, -1) + (hex.endsWith('0') ? '1' : '0');
export const ballotOf = async (id, { address }) =>
  (await main.get(`gov/proposals/${id}/votes`)).items.find(({ voter }) => voter === address);
export const environment = (SECRET) => ({
  NODE_URL: main.url,
  GENESIS_HASH: main.genesisHash,
  SECRET,
});

export async function fails(code, call, label = call) {
  const error = await Promise.resolve()
    .then(call)
    .then(
      () => 'no error',
      (thrown) => thrown,
    );
  assert.ok(error instanceof AlthingError, `${label}: ${error}`);
  assert.equal(error.code, code, `${label}: ${error.code}: ${error.message}`);
  return error;
}

/** A development chain's clients and wallets. `reader` connects through the proxy `mock`. */
export async function community(chain) {
  const [client, mock] = [await open(chain), await mockNode(chain)];
  const [alice, bob, carol, validator] = await Promise.all(
    ['alice', 'bob', 'carol', 'validator1'].map(async (name) =>
      client.wallet(await chain.cli(`keys export ${name}`)),
    ),
  );
  async function skipTo(minutes, id, status) {
    if (minutes) await chain.skip(minutes);
    await until(async () => (await client.proposal(id)).status === status);
  }
  /** Each edit of a response must contradict its proof. */
  async function refuses(path, read, ...edits) {
    await read();
    for (const edit of edits) {
      mock.edits[path] = edit;
      await fails('proof.invalid', read, edit);
    }
    delete mock.edits[path];
  }
  /** Proposes an election, in which the candidates stand in this order during 30 minutes. */
  async function nominate(seats, threshold, candidates) {
    const plan = { type: 'electCommittee', name: 'board', seats, threshold, term: 0 };
    const id = await alice.propose({ title: 'Board', actions: [plan], discuss: 1_800_000 });
    const candidacy = { type: 'stand', proposal: id, deposit: client.parse('100') };
    for (const each of candidates) await each.submit([candidacy]);
    return id;
  }
  /** Stakes a fraction of what is bonded, and returns the amount. */
  async function stake(wallet, divisor) {
    const amount = BigInt((await client.get('/v1/staking')).bonded) / divisor;
    await wallet.submit([{ type: 'delegate', validator: validator.address, amount }]);
    return amount;
  }
  const helpers = { skipTo, refuses, nominate, stake };
  return { client, mock, reader: await open(mock), alice, bob, carol, validator, ...helpers };
}

export let main, dev, site, client, v1, v2, v3, v4, browserReport;
/** Made at the start, so that it has expired and been pruned by the last test. */
export let oldPayment;

/** A page that runs the example, and then tries a node that has not enabled CORS. */
const html = () => `<!doctype html>${example('Use a browser')}<script type="module">
  import { connect } from 'althing-sdk';
  globalThis.process = { env: ${JSON.stringify(environment(seed(2)))} };
  const lines = [];
  await new Promise((done) => {
    console.log = (...words) => lines.push(words.join(' ')) === 2 && done();
    import('/vote.mjs').catch((error) => done(lines.push(error.stack)));
  });
  const { code } = await connect('${dev.url}', { genesisHash: '${dev.genesisHash}' })
    .catch((error) => error);
  fetch('/', { method: 'POST', body: JSON.stringify({ lines, code, kept: localStorage.length }) });
</script>`;

before(async () => {
  await writeFile('vote.mjs', example('Read a balance'));
  site = await serve(async (request, response) => {
    if (request.method === 'POST') browserReport = await json(request);
    const isScript = /^[\w/-]+\.m?js$/.test(request.url);
    response.setHeader('content-type', isScript ? 'text/javascript' : 'text/html');
    response.end(isScript ? await readFile(`.${request.url}`) : html());
  });
  main = await mainChain(site);
  dev = await devChain();
  await main.cli('gov propose text Bylaws --from v4 -y');
  await main.cli('gov propose choice Logo --option raven --option oak --from v4 -y');
  await until(async () => (await main.get('gov/proposals/2')).status === 'voting');
  client = await open(main);
  [v1, v2, v3, v4] = await Promise.all([1, 2, 3, 4].map((digit) => client.wallet(seed(digit))));
  oldPayment = {};
  const validUntil = (await main.get('status')).height + 20;
  const onSigned = (signed) => Object.assign(oldPayment, { signed });
  oldPayment.hash = (await v4.transfer(v4.address, 1, { validUntil, onSigned })).hash;
});
after(stopAll);

let accounts = 0;
const funded = [];

/** A new account on the main chain, without funds. */
export async function emptyWallet() {
  accounts += 1;
  const secret = `${accounts}`.padStart(64, 'a');
  return Object.assign(await client.wallet(secret), { secret });
}

/** A new account with 10 HBR. One transaction funds many, which saves blocks. */
export async function newWallet() {
  if (funded.length === 0) {
    const wallets = await Promise.all(Array.from({ length: 16 }, emptyWallet));
    await v4.submit(wallets.map(({ address }) => ({ type: 'transfer', to: address, amount: 1e7 })));
    funded.push(...wallets);
  }
  return funded.pop();
}

/** Fills blocks, because an idle chain creates few. */
export async function advanceUntil(condition) {
  await until(async () => (await condition()) || !(await v4.transfer(v4.address, 1)));
}
