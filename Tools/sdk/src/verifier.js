// Drives the light client. The web app marks unverified data; the SDK refuses to return it.

import { AlthingError, ensure, fromNode } from './errors.js';

/** @import {Layer} from './layer.js' */
/** @import {ChainInfo, ConnectOptions} from './types.js' */

const INVALID = 'proof.invalid';
const AGE_MAX_MS = 600_000;
/** Just above the longest idle interval. */
const NEXT_BLOCK_SECONDS_MAX = 65;

/** @type {(layer: Layer, error: any) => AlthingError} */
function rejection(layer, error) {
  if (error instanceof AlthingError || error instanceof layer.Problem) return fromNode(error);
  const proven = error.signed;
  let message = error instanceof layer.Refusal ? error.message : 'The proof is malformed.';
  if (error instanceof layer.Lie) {
    message = `The node reports that ${error.message}, but the proof shows ${proven}.`;
  }
  return new AlthingError(INVALID, message, { hint: 'Use another node.', cause: error });
}

/** @type {(layer: Layer, checkpoint: string, genesisHash: string) => Promise<void>} */
async function trustCheckpoint(layer, checkpoint, genesisHash) {
  await layer.trust(checkpoint);
  const known = layer.known();
  ensure(known.genesisHash === genesisHash, 'The checkpoint is from another chain.', INVALID);
  // A checkpoint verifies only later blocks, and may still be the head of an idle chain.
  for (let second = 0; second < NEXT_BLOCK_SECONDS_MAX; second += 1) {
    if ((await layer.get('status')).height !== known.height) return;
    await layer.sleep(1_000);
  }
}

export class Verifier {
  height = 0;
  /** @type {string | undefined} */
  checkpoint;

  /**
   * @param {Layer} layer
   * @param {ChainInfo} chain
   * @param {number} [maxAgeMs]
   */
  constructor(layer, chain, maxAgeMs = chain.kind === 'dev' ? Infinity : AGE_MAX_MS) {
    this.layer = layer;
    this.chain = chain;
    this.maxAgeMs = maxAgeMs;
  }

  /** @type {(layer: Layer, options: ConnectOptions) => Promise<Verifier>} */
  static async open(layer, { genesisHash, checkpoint, maxAgeMs }) {
    try {
      // The kind must come from the genesis, because dev chains skip the time checks.
      const genesis = await layer.getBytes('genesis');
      const chain = Object.freeze(await layer.readIdentity(genesis));
      ensure(
        chain.genesisHash === genesisHash.toLowerCase(),
        'The node serves another chain. Check the URL and genesisHash.',
        'chain.mismatch',
      );
      layer.useChain(chain);
      if (checkpoint) await trustCheckpoint(layer, checkpoint.toLowerCase(), chain.genesisHash);
      else layer.startFrom(await layer.fromGenesis(genesis));
      const verifier = new Verifier(layer, chain, maxAgeMs);
      await verifier.refresh();
      return verifier;
    } catch (error) {
      throw rejection(layer, error);
    }
  }

  /** Verifies the head and reloads the parameters, which only inform the capped fee estimate. */
  async refresh() {
    const { parameters } = await this.read('chain', {}, () => {});
    this.layer.useChain({ ...this.chain, parameters });
  }

  /** @param {string} text */
  address(text) {
    const { prefix } = this.chain;
    // Does not quote the text, which may be a misplaced secret.
    ensure(
      typeof text === 'string' && this.layer.addressBytes(text, prefix),
      `Invalid address. Check for typos; addresses on this chain start with ${prefix}1.`,
    );
    return text.toLowerCase();
  }

  /**
   * @param {string} path
   * @param {Record<string, string>} subject fields that tie the response to the request
   * @param {Function} compare throws if the response contradicts the proven state
   * @param {object} [query]
   */
  async read(path, subject, compare, query) {
    // Concurrent requests may finish in any order, so only earlier ones set the minimum height.
    const { layer, height: heightMin } = this;
    try {
      const response = await layer.get(path, { ...query, proof: 1 });
      const { proof, ...data } = response;
      ensure(proof, 'The node sent no proof.', INVALID);
      for (const [name, value] of Object.entries(subject)) {
        ensure(String(data[name]) === value, `The response is for another ${name}.`, INVALID);
      }
      this.#ensureFresh(layer.decode(layer.fromHex(proof.header), layer.readHeader), heightMin);
      const { header, known } = await layer.blockOf(proof);
      this.#accept(header, known);
      await compare(response, new layer.ProvenState(header.stateRoot, proof.records), header);
      return { ...data, verifiedAt: { height: header.height, timeMs: header.time } };
    } catch (error) {
      throw rejection(layer, error);
    }
  }

  /** @type {(header: Record<string, number>, heightMin: number) => void} */
  #ensureFresh(header, heightMin) {
    ensure(
      header.height >= heightMin && Date.now() - header.time <= this.maxAgeMs,
      `The node returned stale data from block ${header.height}. Retry, or use another node.`,
      'proof.stale',
    );
  }

  /** @type {(header: Record<string, number>, known: any) => void} */
  #accept(header, known) {
    ensure(
      this.chain.kind === 'dev' || !known.isForgeable,
      'The trusting period has expired. Connect with a recent checkpoint from a trusted source.',
      'trust.expired',
    );
    if (header.height < this.height) return;
    this.height = header.height;
    const { epoch, base } = this.layer.persistable(known, header.epoch).next;
    if (epoch > 0) this.checkpoint = `${epoch - 1}:${base}`;
  }
}
