// The only source of a client's genesis. A genesis lists every founding holder, so it can be large:
// a client downloads it at most once, and stores the few facts that it needs.

import { hasCrypto } from '../bytes.js';
import { clientProblem, lazily } from '../connection.js';
import { Refusal, hashOf } from './blocks.js';

/** @import {Client} from '../client.js' */
/** @import {GenesisFacts, Progress} from '../types.js' */
/** @typedef {{hash: string, bytes?: Uint8Array, facts?: Promise<GenesisFacts>}} Loaded */

/** About two million holders. */
const BYTES_MAX = 256 * 2 ** 20;
const STORAGE_KEY = 'genesis';

/** Only a download needs the decoder. */
const decoder = lazily(() => import('./genesis.js'));

export class WrongGenesis extends Refusal {
  /** @param {string} foundHash */
  constructor(foundHash) {
    super('The genesis does not match its hash.');
    this.foundHash = foundHash;
  }
}

export class GenesisLoader {
  /** @type {number | undefined} the size that the node announced, which bounds the download */
  totalBytes;
  /** @type {((progress: Progress | null) => void) | undefined} gets null at the end */
  onProgress;
  #client;
  /** @type {Loaded | undefined} */
  #latest;
  /** @type {Promise<Loaded> | undefined} shared by concurrent callers */
  #pending;

  /** @param {Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** @param {unknown} genesisBytes from `/v1/status` */
  announce(genesisBytes) {
    const isSize = Number.isSafeInteger(genesisBytes) && Number(genesisBytes) > 0;
    this.totalBytes = isSize ? Number(genesisBytes) : undefined;
  }

  /**
   * The facts of an earlier download, if they have this field. Older releases stored fewer.
   * @type {(genesisHash: string, field?: keyof GenesisFacts) => GenesisFacts | null}
   */
  stored(genesisHash, field = 'lineage') {
    try {
      const facts = JSON.parse(this.#client.storage.getItem(STORAGE_KEY) ?? '{}');
      return facts.genesisHash === genesisHash && facts[field] ? facts : null;
    } catch {
      // Browsing works without storage.
      return null;
    }
  }

  /**
   * @type {(genesisHash: string, field?: keyof GenesisFacts) => Promise<GenesisFacts>}
   * @throws {WrongGenesis}
   */
  async facts(genesisHash, field) {
    const stored = this.stored(genesisHash, field);
    if (stored) return stored;
    const { facts } = await this.#load(genesisHash);
    try {
      this.#client.storage.setItem(STORAGE_KEY, JSON.stringify(facts));
    } catch {
      // The facts then last as long as this client.
    }
    return facts;
  }

  /** Whether the genesis that signatures commit to is a devnet's, whatever the node claims. */
  async isDevnet() {
    const { kind, genesisHash } = this.#client.chain;
    try {
      return kind === 'dev' && (await this.facts(genesisHash)).kind === 'dev';
    } catch (error) {
      if (error instanceof WrongGenesis) return false;
      throw error;
    }
  }

  /** A devnet's public accounts. Unchecked without WebCrypto, where nothing can be signed either. */
  async names() {
    if (hasCrypto) return (await this.facts(this.#client.chain.genesisHash, 'names')).names;
    return decoder.readNames(await this.#download().finally(() => this.onProgress?.(null)));
  }

  /**
   * @param {string} genesisHash of the restarted chain
   * @param {{genesisHash: string, height?: number}} trusted
   */
  async describeRestart(genesisHash, trusted) {
    const { bytes } = await this.#load(genesisHash);
    return bytes ? decoder.describeRestart(bytes, trusted) : null;
  }

  /**
   * @param {Uint8Array} bytes a saved genesis, which replaces the download if its hash matches
   * @returns {Promise<string>} its hash
   */
  async supply(bytes) {
    return (await this.#remember(bytes)).hash;
  }

  /** @param {Uint8Array} bytes */
  async #remember(bytes) {
    const hash = await hashOf('alt.genesis.v1', bytes);
    if (this.#latest?.hash !== hash) this.#latest = { hash, bytes };
    return this.#latest;
  }

  async #download() {
    const { totalBytes } = this;
    const bytesMax = totalBytes ?? BYTES_MAX;
    /** @param {number} loadedBytes */
    const report = (loadedBytes) => this.onProgress?.({ loadedBytes, totalBytes });
    report(0);
    const bytes =
      bytesMax <= BYTES_MAX && (await this.#client.node.download('genesis', bytesMax, report));
    if (bytes) return bytes;
    const limit = bytesMax < BYTES_MAX ? 'the node announced' : '256 MiB';
    throw clientProblem('too_long', `The genesis is larger than ${limit}.`, 'Use another node.');
  }

  /** @type {(genesisHash: string) => Promise<{facts: GenesisFacts, bytes?: Uint8Array}>} */
  async #load(genesisHash) {
    let latest = this.#latest;
    try {
      if (latest?.hash !== genesisHash) {
        this.#pending ??= this.#download().then((bytes) => this.#remember(bytes));
        latest = await this.#pending.finally(() => {
          this.#pending = undefined;
        });
      }
      if (latest.hash !== genesisHash) throw new WrongGenesis(latest.hash);
      latest.facts ??= decoder.factsOf(/** @type {Uint8Array} */ (latest.bytes));
      const facts = await latest.facts;
      // Only a restart's genesis is read again, and it lists no holders.
      if (!facts.lineage.length) latest.bytes = undefined;
      return { facts, bytes: latest.bytes };
    } finally {
      this.onProgress?.(null);
    }
  }
}
