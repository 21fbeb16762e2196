// The SDK's entry point. types.d.ts documents the public interface.

import { checkOptions, ensure, parsed, rethrow, unsigned } from './errors.js';
import { followEvents } from './events.js';
import { createLayer } from './layer.js';
import { Verifier } from './verifier.js';
import { openWallet } from './wallet.js';

export { AlthingError } from './errors.js';

/** @import * as SDK from './types.js' */

function isolatedLayer() {
  const layer = createLayer({ getItem: () => null, setItem() {} });
  ensure(layer.hasCrypto, 'WebCrypto is unavailable. Use HTTPS or localhost.', 'crypto.missing');
  return layer;
}

/** @type {typeof SDK.newRecoveryPhrase} */
export const newRecoveryPhrase = async () => (await isolatedLayer().newWords()).join(' ');

/** @type {typeof SDK.connect} */
export async function connect(url, options) {
  const base = parsed('node URL', () => new URL(url));
  ensure(
    /^https?:$/.test(base.protocol) && !base.username && !base.password,
    'The node URL must start with http:// or https:// and contain no credentials.',
  );
  base.pathname = base.pathname.replace(/(\/v1)?\/?$/, '/');
  checkOptions(options, ['genesisHash', 'checkpoint', 'maxAgeMs']);
  const { genesisHash, checkpoint, maxAgeMs } = options;
  ensure(/^[\da-f]{64}$/i.test(genesisHash), 'genesisHash must be 64 hexadecimal digits.');
  ensure(!checkpoint || /^\d+:[\da-f]{64}$/i.test(checkpoint), 'checkpoint must be EPOCH:HASH.');
  ensure(maxAgeMs === undefined || maxAgeMs > 0, 'maxAgeMs must be positive.');
  const layer = isolatedLayer();
  layer.useNode(base.href);
  return createClient(await Verifier.open(layer, options), base);
}

/** @type {(verifier: Verifier, base: URL) => SDK.Client} */
function createClient(verifier, base) {
  const { layer, chain } = verifier;
  const queues = new Map();
  /** @type {(route: any, parameters?: any) => Promise<any>} */
  const get = async (route, parameters) => layer.get(...resolve(route, parameters)).catch(rethrow);
  /** @type {SDK.Client} */
  const client = {
    chain,
    get checkpoint() {
      return verifier.checkpoint;
    },
    async account(text) {
      const address = verifier.address(text);
      return verifier.read(`accounts/${address}`, { address }, layer.checkAccount);
    },
    async balance(address) {
      const { balances } = await client.account(address);
      return BigInt([...balances].find(({ asset }) => asset === 0)?.amount ?? 0);
    },
    async stake(text) {
      const address = verifier.address(text);
      const path = `accounts/${address}/stake`;
      const stake = await verifier.read(path, { address }, layer.checkStake, { limit: 100 });
      return {
        bonded: BigInt(stake.bonded),
        unbonding: BigInt(stake.unbonding),
        claimable: BigInt(stake.claimable),
      };
    },
    async proposal(number) {
      const id = String(unsigned('The proposal ID', number));
      return verifier.read(`gov/proposals/${id}`, { id }, layer.checkProposal);
    },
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
    events: (options = {}) => followEvents(base, options),
    wallet: (secret, options = {}) => openWallet({ client, verifier, queues }, secret, options),
    // Without grouping, which `parse` would reject as ambiguous.
    format: (amount, unit = chain.asset) =>
      layer.inUnits(unsigned('The amount', amount), unit).replaceAll(',', ''),
    parse: (text, unit = chain.asset) =>
      BigInt(parsed('amount', () => layer.parseAmount(text, unit))),
  };
  return client;
}

/**
 * Fills in a route's placeholders. The remaining parameters form the query.
 * @type {(route: string, parameters?: Record<string, unknown>) => [string, object]}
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
