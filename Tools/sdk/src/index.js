// The SDK's entry point. types.d.ts documents the public interface.

import { abandon, broadcast, transactionStatus } from './broadcast.js';
import { Client, decimal, hasCrypto, parseAmount, phrases } from './client/index.js';
import { openContract } from './contracts.js';
import { checkOptions, ensure, parsed, unsigned } from './errors.js';
import { followEvents } from './events.js';
import {
  readAccount,
  readCommittee,
  readElection,
  readMotion,
  readProposal,
  readProposals,
  readStake,
  readWaitingMotions,
} from './reads.js';
import { simulate } from './transactions.js';
import { Verifier } from './verifier.js';
import { openWallet } from './wallet.js';

export { AlthingError } from './errors.js';

/** @import * as SDK from './types.js' */

/**
 * The state of one client.
 * @typedef {object} Context
 * @property {Verifier} verifier
 * @property {URL} base
 * @property {Map<string, unknown>} queues each account's latest submission
 * @property {Set<Promise<unknown>>} subscriptions event streams that are fixing their start
 */

const ensureCrypto = () =>
  ensure(hasCrypto, 'WebCrypto is unavailable. Use HTTPS or localhost.', 'crypto.missing');

/** @type {typeof SDK.newRecoveryPhrase} */
export async function newRecoveryPhrase() {
  ensureCrypto();
  return (await phrases.newWords()).join(' ');
}

/** @type {typeof SDK.connect} */
export async function connect(url, options) {
  const base = parsed('node URL', () => new URL(url));
  ensure(
    /^https?:$/.test(base.protocol) && !base.username && !base.password,
    'The node URL must start with http:// or https:// and contain no credentials.',
  );
  base.pathname = base.pathname.replace(/(\/v1)?\/?$/, '/');
  checkOptions(options, ['genesisHash', 'checkpoint', 'maxAgeMs', 'genesis', 'onProgress']);
  const { genesisHash, checkpoint, maxAgeMs, genesis, onProgress } = options;
  ensure(/^[\da-f]{64}$/i.test(genesisHash), 'genesisHash must be 64 hexadecimal digits.');
  ensure(!checkpoint || /^\d+:[\da-f]{64}$/i.test(checkpoint), 'checkpoint must be EPOCH:HASH.');
  ensure(maxAgeMs === undefined || maxAgeMs > 0, 'maxAgeMs must be positive.');
  ensure(genesis === undefined || genesis instanceof Uint8Array, 'genesis must be a Uint8Array.');
  ensure(!onProgress || typeof onProgress === 'function', 'onProgress must be a function.');
  ensureCrypto();
  return createClient(await Verifier.open(new Client({ url: base }), options), base);
}

/** @type {(verifier: Verifier, base: URL) => SDK.Client} */
function createClient(verifier, base) {
  const { client, chain } = verifier;
  /** @type {Context} */
  const context = { verifier, base, queues: new Map(), subscriptions: new Set() };
  /** @type {(route: any, parameters?: any) => Promise<any>} */
  const get = async (route, parameters) =>
    verifier.fromThisChain(client.node.get(...resolve(route, parameters)));
  return {
    chain,
    get checkpoint() {
      return verifier.checkpoint;
    },
    account: (address, ...rest) => readAccount(verifier, address, readOptions(rest)),
    async balance(address, ...rest) {
      const { balances } = await readAccount(verifier, address, readOptions(rest));
      return BigInt([...balances].find(({ asset }) => asset === 0)?.amount ?? 0);
    },
    stake: (address, ...rest) => readStake(verifier, address, readOptions(rest)),
    proposal: (id, ...rest) => readProposal(verifier, id, readOptions(rest)),
    proposals: (status) => readProposals(verifier, status),
    election: (id, ...rest) => readElection(verifier, id, readOptions(rest)),
    committee: (address, ...rest) => readCommittee(verifier, address, readOptions(rest)),
    motion: (id, ...rest) => readMotion(verifier, id, readOptions(rest)),
    waitingMotions: () => readWaitingMotions(verifier),
    contract: (address, options) => openContract(verifier, address, options),
    get,
    async *list(route, ...[parameters]) {
      let page = await get(route, parameters);
      ensure(Array.isArray(page.items), `${String(route)} is not a list. Use get.`);
      yield* page.items;
      while (page.next) {
        page = await get(route, { ...parameters, cursor: page.next });
        yield* page.items;
      }
    },
    events: (options = {}) => followEvents(context, options),
    wallet: (signer, options = {}) => openWallet(context, signer, options),
    simulate: (transaction) => simulate(verifier, transaction),
    broadcast: (signed, options) => broadcast(context, signed, options),
    transactionStatus: (signed) => transactionStatus(verifier, signed),
    abandon: (signed) => abandon(verifier, signed),
    // Without grouping, which `parse` would reject as ambiguous.
    format: (amount, unit = chain.asset) =>
      `${decimal(unsigned('The amount', amount), unit.decimals)} ${unit.symbol.toUpperCase()}`,
    parse: (text, unit = chain.asset) => BigInt(parsed('amount', () => parseAmount(text, unit))),
  };
}

/**
 * `addresses.map(client.balance)` passes an index and the array, which are not options.
 * @param {any[]} rest the arguments after the first
 */
const readOptions = ([options, array]) => (Array.isArray(array) ? undefined : options);

/**
 * Fills in a route's placeholders. The remaining parameters form the query.
 * @type {(route: string, parameters?: Record<string, unknown>) => [string, Record<string, unknown>]}
 */
function resolve(route, parameters) {
  ensure(/^\/v1(\/[\w{][\w{}.-]*)+$/.test(route), 'Use a route such as /v1/assets/{asset}.');
  const query = { ...parameters };
  const path = route.slice('/v1/'.length).replace(/\{(\w+)\}/g, (_, name) => {
    const value = String(query[name] ?? '');
    ensure(/[^.]/.test(value), `${route} needs the parameter ${name}.`);
    delete query[name];
    return encodeURIComponent(value);
  });
  return [path, query];
}
