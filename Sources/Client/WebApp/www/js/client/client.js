// A client of one chain, through one node. Clients share no state.

import { Connection, lazily } from './connection.js';
import { GenesisLoader } from './light/genesis-loader.js';
import { LightClient } from './light/light-client.js';

/** @import {Lazy} from './connection.js' */
/** @import {Chain, ChainDescription, ClientStorage, Transaction} from './types.js' */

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
  genesis = new GenesisLoader(this);
  light = new LightClient(this);
  /**
   * See `unsettled.js`.
   * @type {Map<string, {transaction: Transaction, bytes: Uint8Array}>}
   */
  unsettled = new Map();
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
    const chain = { lineage: [], firstEpoch: 0, protocolVersion: 1, ...description, parameter };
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
