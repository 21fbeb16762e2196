// Reads ranges of the state with proof that they are complete, as "Key links" in
// StateAndEncoding.md specifies. Keys are lower-case hexadecimal, which sorts as their bytes do.

import { toHex } from '../bytes.js';
import { refuseUnless } from './blocks.js';

/** @import {State} from './result.js' */

const LINKS = '000005';
const [FRONTIER, END] = ['fe', 'ff'];

/** The chain has no link for a search yet, or nothing shows that it has one. */
export class Unlinked extends Error {}

export class Links {
  #state;
  #keys;

  /** @param {State} state */
  constructor(state) {
    this.#state = state;
    this.#keys = state
      .keys(LINKS)
      .map((name) => name.slice(LINKS.length))
      .sort();
  }

  /**
   * The first linked key from `lower` on, if it begins with `prefix`.
   * @param {string} prefix
   * @throws {Unlinked}
   */
  async first(prefix, lower = prefix) {
    const key = this.#keys.find((each) => each >= lower);
    const previous = key && key !== FRONTIER && (await this.#state.bytes(LINKS + key));
    if (previous && toHex(previous) < lower) return key.startsWith(prefix) ? key : null;
    // Until the chain has links, the node proves the last one absent.
    refuseUnless(!(await this.#state.bytes(LINKS + END)), 'The proof omits a key link.');
    throw new Unlinked();
  }
}
