// Drives the light client. The web app marks unverified data; the SDK refuses to return it.

import {
  Lie,
  Problem,
  Reader,
  Refusal,
  WrongGenesis,
  addressBytes,
  fromHex,
  persistable,
  provenParameters,
  readHeader,
  resultOf,
} from './client/index.js';
import { AlthingError, LAPSED, ensure, fromNode, isTransient, rethrow } from './errors.js';

/** @import {Client} from './client/index.js' */
/** @import {ChainInfo, ConnectOptions} from './types.js' */

const INVALID = 'proof.invalid';
const AGE_MAX_MS = 600_000;

/** @type {(error: any) => AlthingError} */
function rejection(error) {
  if (error instanceof AlthingError || error instanceof Problem) return fromNode(error);
  const proven = error.signed;
  let message = error instanceof Refusal ? error.message : 'The proof is malformed.';
  if (error instanceof Lie) {
    message = `The node reports that ${error.message}, but the proof shows ${proven}.`;
  }
  return new AlthingError(INVALID, message, { hint: 'Use another node.', cause: error });
}

/**
 * Anyone can derive a restart, so the error describes it but omits its genesis hash.
 * @type {(client: Client, trusted: {genesisHash: string, height?: number}, foundHash: string) =>
 *   Promise<AlthingError>}
 */
async function chainMismatch(client, trusted, foundHash) {
  const restart = await client.genesis.describeRestart(foundHash, trusted).catch(() => null);
  if (!restart) {
    const message = 'The node serves another chain. Check the URL and genesisHash.';
    return new AlthingError('chain.mismatch', message);
  }
  const message =
    `The node reports that the chain was restarted after block ${restart.height}. ` +
    'Review `restart`, then connect with the new genesisHash from an independent source.';
  return new AlthingError('chain.mismatch', message, { restart });
}

/**
 * The kind must come from the genesis, because dev chains skip the time checks.
 * @type {(client: Client, options: ConnectOptions) => ReturnType<Client['genesis']['facts']>}
 */
async function loadGenesis(client, { genesis: saved, onProgress, ...options }) {
  const [{ genesis, node }, genesisHash] = [client, options.genesisHash.toLowerCase()];
  if (saved) {
    ensure((await genesis.supply(saved)) === genesisHash, 'genesis does not match genesisHash.');
  } else if (onProgress) {
    genesis.announce(Object(await node.get('status')).genesisBytes);
  }
  /** @type {unknown[]} */
  const thrown = [];
  // The caller's own error must not pass for a network failure.
  genesis.onProgress = (progress) => {
    try {
      if (progress) onProgress?.(progress);
    } catch (error) {
      thrown.push(error);
    }
  };
  try {
    const facts = await genesis.facts(genesisHash);
    if (!thrown.length) return facts;
    throw new AlthingError('input.invalid', 'onProgress threw an error.', { cause: thrown[0] });
  } catch (error) {
    if (!(error instanceof WrongGenesis)) throw error;
    throw await chainMismatch(client, { genesisHash }, error.foundHash);
  } finally {
    // A later download is of another genesis, after a restart.
    Object.assign(genesis, { onProgress: undefined, totalBytes: undefined });
  }
}

export class Verifier {
  height = 0;
  /** @type {string | undefined} */
  checkpoint;

  /**
   * @param {Client} client
   * @param {ChainInfo} chain
   * @param {Pick<Client['chain'], 'lineage' | 'firstEpoch'>} ancestry
   * @param {number} [maxAgeMs]
   */
  constructor(client, chain, ancestry, maxAgeMs = chain.kind === 'dev' ? Infinity : AGE_MAX_MS) {
    this.client = client;
    this.chain = chain;
    this.ancestry = ancestry;
    this.maxAgeMs = maxAgeMs;
  }

  /** @type {(client: Client, options: ConnectOptions) => Promise<Verifier>} */
  static async open(client, options) {
    const { checkpoint, maxAgeMs } = options;
    try {
      const { lineage, firstEpoch, names, start, ...identity } = await loadGenesis(client, options);
      const [chain, ancestry] = [Object.freeze(identity), { lineage, firstEpoch }];
      client.useChain({ ...chain, ...ancestry });
      if (checkpoint) await client.light.trust(checkpoint.toLowerCase());
      else client.light.startFrom(start);
      const isOwn = client.light.known?.genesisHash === chain.genesisHash;
      ensure(isOwn, 'The checkpoint is from another chain.', INVALID);
      const verifier = new Verifier(client, chain, ancestry, maxAgeMs);
      await verifier.refresh();
      return verifier;
    } catch (error) {
      throw rejection(error);
    }
  }

  /**
   * Verifies the head and reloads the node's parameters, which only inform the capped fee estimate.
   * @returns {Promise<Map<number, any>>} the proven parameters, by ID
   */
  async refresh() {
    const { client } = this;
    const { proven, reported } = await this.read('chain', {}, async (response, state) => {
      const proven = await provenParameters(state);
      const { parameters, protocolVersion } = response;
      return { proven: () => proven, reported: () => ({ parameters, protocolVersion }) };
    });
    client.useChain({ ...this.chain, ...this.ancestry, ...reported });
    return proven;
  }

  /** The node's unverified status, if the node still serves this chain. */
  async identify() {
    const status = await this.client.node.get('status').then(Object, rethrow);
    ensure(status?.genesisHash, 'The node’s status names no chain.', 'node.bad_response');
    await this.#ensureChain(status.genesisHash);
    return status;
  }

  /** @param {unknown} found a genesis hash */
  async #ensureChain(found) {
    const { genesisHash } = this.chain;
    if (found !== genesisHash)
      throw await chainMismatch(this.client, { genesisHash, height: this.height }, String(found));
  }

  /**
   * For a response without a proof, which does not name its chain.
   * @type {<T>(request: Promise<T>) => Promise<T>}
   */
  async fromThisChain(request) {
    const [identity] = await Promise.allSettled([this.identify(), request]);
    if (identity.status === 'rejected') throw identity.reason;
    return request.catch(rethrow);
  }

  /** @param {string} text */
  address(text) {
    const { prefix } = this.chain;
    // Does not quote the text, which may be a misplaced secret.
    ensure(
      typeof text === 'string' && addressBytes(text, prefix),
      `Invalid address. Check for typos; addresses on this chain start with ${prefix}1.`,
    );
    return text.toLowerCase();
  }

  /**
   * @param {string} path
   * @param {Record<string, string>} subject fields that tie the response to the request
   * @param {(response: any, state: any, header: any) => Promise<any>} derive one of the light
   *   client's readers
   * @param {{at?: bigint, limit?: number}} [query]
   * @param {(result: any, response: any) => object} [finish] adds unverified fields
   * @returns {Promise<any>}
   */
  async read(path, subject, derive, query = {}, finish = (result) => result) {
    // Concurrent requests may finish in any order, so only earlier ones set the minimum height.
    const { client, height: heightMin } = this;
    try {
      const response = await client.node
        .get(path, { ...query, proof: 1 })
        .catch(async (problem) => {
          // "Not found" may be true of another chain only.
          if (!isTransient(problem)) await this.identify();
          throw problem;
        });
      const { proof, ...data } = Object(response);
      ensure(proof, 'The node sent no proof.', INVALID);
      const header = await this.#verifyBlock(proof, query.at, heightMin);
      for (const [name, value] of Object.entries(subject)) {
        ensure(String(data[name]) === value, `The response is for another ${name}.`, INVALID);
      }
      const state = client.light.stateOf(header.stateRoot, proof.records);
      const verifiedAt = { height: header.height, timeMs: header.time };
      return { ...finish(await resultOf(derive, response, state, header), data), verifiedAt };
    } catch (error) {
      throw rejection(error);
    }
  }

  /** @type {(proof: any, at: bigint | undefined, heightMin: number) => Promise<any>} */
  async #verifyBlock(proof, at, heightMin) {
    const { client, chain } = this;
    const claimed = readHeader(new Reader(fromHex(proof.header)));
    await this.#ensureChain(claimed.genesisHash);
    if (at === undefined) this.#ensureFresh(claimed, heightMin);
    else ensure(BigInt(claimed.height) === at, 'The proof is for another height.', INVALID);
    const { header, known } = await (at === undefined
      ? client.light.blockOf(proof)
      : client.light.finalBlock(proof));
    ensure(chain.kind === 'dev' || !known.isForgeable, LAPSED, 'trust.expired');
    if (at === undefined && header.height >= this.height) {
      this.height = header.height;
      const { epoch, base } = persistable(known, header.epoch).next;
      if (epoch > this.ancestry.firstEpoch) this.checkpoint = `${epoch - 1}:${base}`;
    }
    return header;
  }

  /** @type {(header: {height: number, time: number}, heightMin: number) => void} */
  #ensureFresh(header, heightMin) {
    ensure(
      header.height >= heightMin && Date.now() - header.time <= this.maxAgeMs,
      `The node returned stale data from block ${header.height}. Retry, or use another node.`,
      'proof.stale',
    );
  }
}
