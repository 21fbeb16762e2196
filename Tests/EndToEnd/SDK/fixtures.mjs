// Local chains, and a proxy that alters their responses.

import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFile, mkdtemp, readFile, rename, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';

const { ALTHING, REPOSITORY, HOME, PATH, PYTHONPATH } = process.env;
export const isLong = process.argv.includes('--long');
let nextPort = Number(process.argv[2]); // The block that `check` has leased.
const newAddress = () => `127.0.0.1:${nextPort++}`;
const cleanups = [];
export const stopAll = () => Promise.all(cleanups.map((stop) => stop()));

export async function until(condition, describe = () => `${condition}`) {
  for (const deadline = Date.now() + 240_000; !(await condition()); await sleep(100)) {
    assert.ok(Date.now() < deadline, `Timed out: ${describe()}`);
  }
}

export function launch(command, words, env) {
  const child = spawn(command, words, { env: { HOME, PATH, ...env } });
  const closed = once(child, 'close');
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.on('data', (data) => {
      output += data;
    });
  }
  const stop = (signal = 'SIGKILL') => {
    child.kill(signal);
    return closed;
  };
  cleanups.push(stop);
  const waitFor = async (text) => {
    await until(
      () => output.includes(text) || child.exitCode !== null,
      () => output,
    );
    assert.ok(output.includes(text), output);
    return output;
  };
  return { stop, waitFor };
}

export async function startNode(home, ...options) {
  const node = launch(ALTHING, ['node', 'start', '--home', home, ...options]);
  await node.waitFor('API listening');
  return node;
}

function newChain(home, api = newAddress(), root = HOME) {
  const url = `http://${api}`;
  const env = { HOME: root, PATH, ALTHING_HOME: `${root}/${home}`, ALTHING_NODE: url };
  const cli = async (line, ...more) => {
    const words = [...line.split(/\s+/), ...more, '-q'];
    return (await promisify(execFile)(ALTHING, words, { env })).stdout.trim();
  };
  const importKey = async (name, seed) => {
    await writeFile(`${root}/${name}.seed`, seed, { mode: 0o600 });
    await cli(`keys import ${name} --unencrypted --file`, `${root}/${name}.seed`);
  };
  const get = async (path) => (await fetch(`${url}/v1/${path}`)).json();
  return { api, url, cli, importKey, get };
}

async function started(chain) {
  await until(async () => (await chain.get('status')).height > 0);
  return { ...chain, genesisHash: (await chain.get('status')).genesisHash };
}

/** Advances the nodes' clocks in one step, and returns their offset. */
async function shiftClocks(path, minutes) {
  const conditions = JSON.parse(await readFile(path, 'utf8'));
  conditions.clockOffsetMilliseconds += minutes * 60_000;
  await writeFile(`${path}.new`, JSON.stringify(conditions));
  await rename(`${path}.new`, path);
  return conditions.clockOffsetMilliseconds;
}

/** One validator of an earlier protocol version, because the SDK must serve older chains too. */
export async function devChain(home = 'dev', parameters = {}, protocolVersion = '3') {
  const chain = newChain(home);
  const genesis = JSON.parse(await readFile(`${REPOSITORY}/Genesis/devnet.json`, 'utf8'));
  Object.assign(genesis.parameters, parameters);
  await writeFile('devnet.json', JSON.stringify({ ...genesis, protocolVersion }));
  await copyFile(`${REPOSITORY}/Genesis/devnet-keys.json`, 'devnet-keys.json');
  await chain.cli(`init --home ${home} --genesis devnet.json
    --api-address ${chain.api} --peer-address ${newAddress()}`);
  const path = `${HOME}/${home}-conditions.json`;
  await writeFile(path, JSON.stringify({ clockOffsetMilliseconds: 0, since: 0, places: [] }));
  async function skip(minutes) {
    const target = Date.now() + (await shiftClocks(path, minutes));
    await until(async () => (await chain.get('status')).timeMs >= target);
  }
  const node = await startNode(home, '--set', `development.conditions=${path}`);
  return started({ ...chain, node, skip });
}

/** Devnets take their peer ports downwards from here. Their API ports are 100 higher. */
let devnetPort = Number(process.argv[2]) + 100;

/** A devnet of the newest protocol version, with parameters as `NAME=VALUE`. */
export async function devnet(validators, parameters) {
  devnetPort -= validators;
  const [first, root] = [devnetPort, await mkdtemp(`${HOME}/devnet-`)];
  const chain = newChain('.althing/devnet', `127.0.0.1:${first + 100}`, root);
  cleanups.push(() => chain.cli('devnet down'));
  const settings = parameters.replace(/\S+/g, '--set=$&');
  await chain.cli(`devnet up --validators ${validators} --ports ${first} ${settings}`);
  /** `devnet warp` alone would produce many epochs. */
  async function skip(minutes) {
    await shiftClocks(`${root}/.althing/devnet/conditions.json`, minutes);
    await chain.cli('devnet warp 1s');
  }
  return started({ ...chain, skip });
}

/** Four validators, whose operators v1 to v4 hold 5,000 HBR each. The last node prunes early. */
export async function mainChain(corsOrigin) {
  const chain = newChain('operators');
  const { cli } = chain;
  const names = ['v1', 'v2', 'v3', 'v4'];
  await cli(`genesis new --chain-id harbour --kind main --prefix hbr --symbol hbr
    --treasury 9000000hbr --set consensus.epochLength=16 --set consensus.blockInterval=50ms`);
  const apis = { v1: chain.api, v4: newAddress() };
  for (const name of names) {
    const [peer, api] = [newAddress(), apis[name] ?? newAddress()];
    await chain.importKey(name, name[1].repeat(64));
    await cli(`init --home ${name} --peer-address ${peer} --api-address ${api}`);
    await cli(`genesis entry --home ${name} --keys operators --operator ${name} --moniker ${name}
      --self-bond 10000hbr --endpoint ${peer} --output ${name}.json`);
    await cli(`genesis add-account ${name} 5000hbr`);
    await cli(`genesis add-validator ${name}.json`);
  }
  const options = ['--genesis', 'genesis.json', '--genesis-hash', await cli('genesis hash')];
  options.push('--set', `api.corsOrigins=${corsOrigin}`);
  const own = { v4: ['--set', 'disk.keep=small', '--set', 'snapshots.interval=16'] };
  await Promise.all(names.map((name) => startNode(name, ...options, ...(own[name] ?? []))));
  return started({ ...chain, prunedUrl: `http://${apis.v4}` });
}

export async function serve(handle) {
  const url = new URL(`http://${newAddress()}`);
  const server = createServer(handle).listen(url.port, url.hostname);
  await once(server, 'listening');
  cleanups.push(() => server.close().closeAllConnections());
  return url.origin;
}

/**
 * Serves the node at `upstream` under a path prefix. `edits[path]` alters a JSON response in place,
 * `replies[path]` may respond instead of the node, and `streams` holds the body or error status of
 * each successive event stream.
 */
export async function mockNode(chain) {
  const mock = { genesisHash: chain.genesisHash, upstream: chain.url };
  Object.assign(mock, { edits: {}, replies: {}, streams: [], cursors: [], sent: [] });
  const origin = await serve(async (request, response) => {
    const url = new URL(mock.upstream + request.url.slice('/prefix'.length));
    const path = url.pathname.slice('/v1/'.length);
    if (path === 'stream') {
      mock.cursors.push(url.searchParams.get('since'));
      const stream = mock.streams.shift() ?? 400;
      response.writeHead(Number(stream) || 200, { 'content-type': 'text/event-stream' });
      return response.end(String(stream));
    }
    const { method } = request;
    const body = method === 'POST' ? await buffer(request) : undefined;
    if (path === 'txs') mock.sent.push(body.toString('hex'));
    if (await mock.replies[path]?.(response, url)) return;
    const headers = { 'content-type': request.headers['content-type'] ?? '' };
    const upstream = await fetch(url, { method, body, headers });
    response.statusCode = upstream.status;
    if (!mock.edits[path]) return response.end(await buffer(upstream.body));
    const json = await upstream.json();
    await mock.edits[path](json, response);
    response.end(JSON.stringify(json));
  });
  return Object.assign(mock, { url: `${origin}/prefix` });
}

const LOSSY_PROXY = `
import json, signal, sys
from harness.lossy import LossyProxy
signal.pthread_sigmask(signal.SIG_BLOCK, [signal.SIGTERM])
node, seed, rate, port = sys.argv[1:]
with LossyProxy(node, int(seed), float(rate), int(port)) as proxy:
    proxy.submission_rate = 0.5
    print("listening", flush=True)
    signal.sigwait([signal.SIGTERM])
    print(json.dumps(proxy.submissions), flush=True)
`;

/** Loses half of all submissions, and `rate` of other calls. `stop` counts submissions by fate. */
export async function lossyNode({ url, genesisHash }, seed, rate) {
  const address = newAddress();
  const words = ['-c', LOSSY_PROXY, url, seed, rate, address.split(':')[1]];
  const proxy = launch('python3', words, { PYTHONPATH });
  await proxy.waitFor('listening');
  const stop = async () => {
    await proxy.stop('SIGTERM');
    return JSON.parse((await proxy.waitFor('}')).match(/\{.*\}/)[0]);
  };
  return { url: `http://${address}`, genesisHash, stop };
}
