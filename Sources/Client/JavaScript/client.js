// A client of one chain, through one node. Clients share no state.

import { Connection, clientProblem } from './connection.js';
import { LightClient } from './light/light-client.js';

/** @import {Chain, ChainDescription, ClientStorage} from './types.js' */

/**
 * A module's functions as asynchronous ones, without the leading parameters `Bound`.
 * @template Module
 * @template {unknown[]} Bound
 * @typedef {{[Name in keyof Module]: Module[Name] extends
 *   (...all: [...Bound, ...infer Rest]) => infer R ? (...rest: Rest) => Promise<Awaited<R>> : never
 *   }} Lazy
 */

/**
 * Loads a module at the first call of one of its functions, so that a visitor who only reads does
 * not download it.
 * @type {<Module, Bound extends unknown[]>(load: () => Promise<Module>, ...bound: Bound) =>
 *   Lazy<Module, Bound>}
 */
export function lazily(load, ...bound) {
  /** @type {(name: string | symbol, rest: unknown[]) => Promise<unknown>} */
  async function call(name, rest) {
    const module = await load().catch(() => {
      const hint = 'Check your connection, then reload.';
      throw clientProblem('load_failed', 'Part of the app did not load.', hint);
    });
    return Object(module)[name](...bound, ...rest);
  }
  /** @type {ProxyHandler<never>} */
  const handler = {
    get:
      (_, name) =>
      (/** @type {unknown[]} */ ...rest) =>
        call(name, rest),
  };
  return new Proxy(/** @type {never} */ ({}), handler);
}

/** @returns {ClientStorage} */
function memoryStorage() {
  const values = new Map();
  return {
    getItem: (key) => values.get(key) ?? null,
    setItem: (key, text) => values.set(key, text),
    readRecord: (key) => values.get(key),
    updateRecord: async (key, change) => void values.set(key, change(values.get(key))),
  };
}

export class Client {
  /** Undefined until `useChain`. */
  chain = /** @type {Chain} */ (/** @type {unknown} */ (undefined));
  light = new LightClient(this);
  /** @type {Lazy<typeof import('./transactions/submit.js'), [Client]>} */
  transactions = lazily(() => import('./transactions/submit.js'), /** @type {Client} */ (this));
  /** @type {Lazy<typeof import('./light/archive.js'), [Client]>} */
  archive = lazily(() => import('./light/archive.js'), /** @type {Client} */ (this));

  /** @param {{url: string | URL, storage?: ClientStorage}} options `url` ends with a slash */
  constructor({ url, storage = memoryStorage() }) {
    this.node = new Connection(url);
    this.storage = storage;
  }

  /**
   * Sets the chain that signatures and proofs are for.
   * @template {ChainDescription} Description
   * @param {Description} description
   */
  useChain(description) {
    /** @param {string} name */
    const parameter = (name) => chain.parameters?.find((each) => each.name === name)?.value;
    /** @type {Description & Chain} */
    const chain = { lineage: [], firstEpoch: 0, ...description, parameter };
    this.chain = chain;
    return chain;
  }

  /**
   * The ancestor with this genesis hash, if the chain continues it after a restart.
   * @param {unknown} genesisHash
   */
  ancestorWith(genesisHash) {
    return this.chain.lineage.find((each) => each.genesisHash === genesisHash);
  }
}
