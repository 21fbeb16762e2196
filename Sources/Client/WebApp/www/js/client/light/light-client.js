// Keeps a client's root of trust, and verifies that blocks are final.

import { clientProblem } from '../connection.js';
import { keys } from '../Generated/state.js';
import { ProvenState, refuseUnless } from './blocks.js';
import * as follower from './chain.js';
import { parametersByNumber } from '../protocol.js';

/** @import {Client} from '../client.js' */
/** @import {Block, Proof, Trust} from '../types.js' */

const BLOCKS_CACHED = 8;
/** A response may be this much older than the newest verified block. */
const STALE_MS = 60_000;

export class LightClient {
  /** @type {Trust | undefined} undefined until the first proof */
  known;
  #client;
  /** @type {Map<string, Promise<Block>>} responses of one moment share a block */
  #blocks = new Map();
  /** @type {Promise<unknown>} */
  #last = Promise.resolve();

  /** @param {Client} client */
  constructor(client) {
    this.#client = client;
  }

  /** @param {Trust} state of a genesis or a checkpoint */
  startFrom(state) {
    this.#blocks.clear();
    this.#keep(state);
  }

  /** @param {string} checkpoint `EPOCH:HASH`, from a source that the user trusts */
  async trust(checkpoint) {
    const proof = await this.#epochs(checkpoint.split(':')[0], 1);
    const state = await follower.fromCheckpoint(checkpoint, proof, this.#client.chain.chainID);
    this.startFrom(await this.#withKind(state));
  }

  /**
   * Starts from an invitation's checkpoint, unless the stored state is still trusted, or is that of
   * another chain.
   * @param {string} checkpoint
   */
  async adoptCheckpoint(checkpoint) {
    const { chainID, genesisHash } = this.#client.chain;
    const proof = await this.#epochs(checkpoint.split(':')[0], 1);
    const state = await follower.fromCheckpoint(checkpoint, proof, chainID).catch(() => null);
    if (!state || state.genesisHash !== genesisHash) {
      const hint = 'Do not continue. Tell the person who invited you.';
      throw clientProblem('checkpoint', 'This node’s history does not match the invitation.', hint);
    }
    await this.#last;
    const stored = this.#stored();
    const isReplaceable =
      stored?.genesisHash === genesisHash && follower.hasLapsed(stored, Date.now());
    if (!stored || isReplaceable) this.startFrom(state);
  }

  /** False if storage is disabled. */
  hasStoredTrust() {
    try {
      return Boolean(this.#client.storage.getItem('chain'));
    } catch {
      return false;
    }
  }

  /** Whether a root of trust exists and is within its trusting period, which a devnet always is. */
  hasTrustedBlock() {
    const state = this.known ?? (this.hasStoredTrust() ? this.#stored() : null);
    return Boolean(state && (state.kind === 'dev' || !follower.hasLapsed(state, Date.now())));
  }

  /** The stored state, if the node serves a restart of that chain. */
  trustedAncestor() {
    const stored = this.#client.chain.lineage.length > 0 ? this.#stored() : null;
    return this.#client.ancestorWith(stored?.genesisHash) ? stored : null;
  }

  /** Whether the user has entered this chain's genesis hash. Trust on first use does not count. */
  isRestartConfirmed() {
    return this.#client.storage.getItem('restart') === this.#client.chain.genesisHash;
  }

  /**
   * Follows a restart. Anyone can derive one, so only the user can say which is the community's.
   * @param {string} typed the new genesis hash, from an independent source
   */
  async confirmRestart(typed) {
    const { genesisHash } = this.#client.chain;
    refuseUnless(
      typed.replace(/\s/g, '').toLowerCase() === genesisHash,
      'This is not the hash of this node’s genesis. Check it, or use another node.',
    );
    if (this.#stored()?.genesisHash !== genesisHash) this.startFrom(await this.#fromGenesis());
    this.#client.storage.setItem('restart', genesisHash);
  }

  /**
   * Verifies that a recent block is final, and advances the root of trust.
   * @param {Proof} proof
   */
  blockOf(proof) {
    const name = `${proof.header} ${proof.finalization}`;
    let block = this.#blocks.get(name);
    if (!block) {
      if (this.#blocks.size > BLOCKS_CACHED) this.#blocks.clear();
      block = this.#last.then(() => this.#advance(proof));
      // A network error must not make the block unverifiable.
      this.#last = block.catch(() => this.#blocks.delete(name));
      this.#blocks.set(name, block);
    }
    return block;
  }

  /**
   * Verifies that a block is final, however old it is. Stores nothing.
   * @param {Proof} proof
   * @param {Trust} [from]
   * @returns {Promise<Block>}
   */
  async finalBlock(proof, from) {
    let state = from ?? (await this.#trusted());
    for (let hasMore = true; hasMore && follower.isAhead(state, proof); ) {
      const epochs = await this.#epochs(state.next.epoch, follower.EPOCHS_PER_REQUEST);
      ({ known: state, hasMore } = await follower.follow(state, epochs));
    }
    // A dev chain's clock can be warped.
    const now = state.kind === 'dev' ? Infinity : Date.now();
    const { firstEpoch } = this.#client.chain;
    const earlier = await follower.followBack(state, proof, this.#epochs, now, firstEpoch);
    const block = await follower.check(earlier, proof, now);
    // Resuming from an earlier epoch would forget the checkpoint.
    return { ...block, known: { ...block.known, epochs: state.epochs } };
  }

  /** @type {(root: string, records: Proof['records']) => ProvenState} */
  stateOf = (root, records) => new ProvenState(root, records, this.#client.chain);

  /** @param {Proof} proof */
  async #advance(proof) {
    const state = await this.#trusted();
    const block = await this.finalBlock(proof, state);
    const { height, time, epoch, stateRoot } = block.header;
    refuseUnless(
      time > state.time - STALE_MS,
      `The node returned stale data from block ${height}.`,
    );
    const records = this.stateOf(stateRoot, proof.records);
    // A vote may have changed the unbonding period, and with it the trusting period.
    const parameters =
      records.keys(keys.parameters.prefix()).length && (await records.get(keys.parameters()));
    const change = parameters && {
      unbonding: follower.unbondingOf(parametersByNumber(parameters)),
    };
    this.#keep({ ...block.known, ...change }, epoch);
    return block;
  }

  async #trusted() {
    refuseUnless(!this.#client.chain.isPreview, 'The genesis is not verified.');
    const state = this.known ?? this.#stored();
    if (this.known || state?.genesisHash === this.#client.chain.genesisHash)
      return this.#withKind(/** @type {Trust} */ (state));
    refuseUnless(!this.trustedAncestor(), 'The chain was restarted. Reload to review the restart.');
    return this.#fromGenesis();
  }

  /** Only a devnet, or the ancestor of a confirmed restart, gives way to another chain. */
  async #fromGenesis() {
    const [{ chain, genesis }, stored] = [this.#client, this.#stored()];
    refuseUnless(
      !stored || this.trustedAncestor() || (follower.isDevnet(stored) && chain.kind === 'dev'),
      'This node’s chain differs from the one that this browser trusts.',
    );
    return (await genesis.facts(chain.genesisHash, 'start')).start;
  }

  /**
   * Checkpoints, and state stored by release 0.2, have no kind and so get every check. If the node
   * claims a devnet, this pins the kind of the trusted genesis.
   * @param {Trust} state
   */
  async #withKind(state) {
    if (state.kind || this.#client.chain.kind !== 'dev') return state;
    const { kind } = await this.#client.genesis.facts(state.genesisHash);
    return { ...state, kind };
  }

  /** @type {(first: number | string, limit: number) => Promise<Uint8Array>} */
  #epochs = (first, limit) => this.#client.node.getBytes(`epochs/${first}/proof`, { limit });

  /** @returns {Trust | null} */
  #stored() {
    return JSON.parse(this.#client.storage.getItem('chain') ?? 'null');
  }

  /** @type {(state: Trust, epoch?: number) => void} */
  #keep(state, epoch) {
    this.known = state;
    this.#client.storage.setItem('chain', JSON.stringify(follower.persistable(state, epoch)));
  }
}
