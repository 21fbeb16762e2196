// Reads ranges of the state with proof that they are complete, as "Key links" in
// StateAndEncoding.md specifies. Keys are lower-case hexadecimal, which sorts as their bytes do.

import { keys } from '../Generated/state.js';
import { refuseUnless } from './blocks.js';

/** @import {State} from './result.js' */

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
      .keys(keys.keyLink.prefix())
      .map((name) => keys.keyLink.parts(name)[0])
      .sort();
  }

  /**
   * The first linked key from `lower` on, if it begins with `prefix`.
   * @param {string} prefix
   * @throws {Unlinked}
   */
  async first(prefix, lower = prefix) {
    const key = this.#keys.find((each) => each >= lower);
    const previous = key && key !== FRONTIER ? await this.#state.get(keys.keyLink(key)) : null;
    if (key && previous !== null && previous < lower) return key.startsWith(prefix) ? key : null;
    // Until the chain has links, the node proves the last one absent.
    refuseUnless(
      (await this.#state.get(keys.keyLink(END))) === null,
      'The proof omits a key link.',
    );
    throw new Unlinked();
  }

  /** @type {(prefix: string, key: string) => Promise<string | null>} */
  after(prefix, key) {
    return this.first(prefix, `${key}00`);
  }
}
