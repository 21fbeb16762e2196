// A proposal's discussion: comments, revisions and the authors' profiles.

import { REVISIONS_MAX } from './debate.js';
import { loadArchive } from './light/archive.js';
import { profileOf } from './light/community.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('./light/community.js').Profile} Profile */

/** Each new author takes one request. */
const COMMENTS_PER_PAGE = 25;

/** Loads a discussion repeatedly, and requests only what has changed. */
export class Thread {
  #limit = COMMENTS_PER_PAGE;
  /** @type {Map<string, {key: string, archive: import('./light/archive.js').Archive}>} */
  #archives = new Map();
  /** @type {Map<string, Profile | null>} */
  #profiles = new Map();

  /** The next load includes another page of older comments. */
  extend() {
    this.#limit += COMMENTS_PER_PAGE;
  }

  /** @param {Fields} proposal */
  async load(proposal) {
    const [comments, revisions] = await Promise.all([
      this.#archive(proposal, 'comments', this.#limit),
      this.#archive(proposal, 'revisions', REVISIONS_MAX),
    ]);
    const profiles = this.#profiles;
    const authors = [...new Set(comments.items.map(({ author }) => author))];
    await Promise.all(
      authors
        .filter((author) => !profiles.has(author))
        .map(async (author) => profiles.set(author, await profileOf(author).catch(() => null))),
    );
    return { comments, revisions, profiles };
  }

  /**
   * @param {Fields} proposal
   * @param {'comments' | 'revisions'} kind
   * @param {number} limit
   */
  async #archive(proposal, kind, limit) {
    const key = JSON.stringify([proposal[kind], limit]);
    const cached = this.#archives.get(kind);
    if (cached?.key === key) return cached.archive;
    const archive = await loadArchive(proposal, kind, limit);
    if (!archive.failure) this.#archives.set(kind, { key, archive });
    return archive;
  }
}

/**
 * Comments and ballot reasons, newest first. Reasons wait for the comments of their time to load.
 * @type {(comments: import('./light/archive.js').Archive, ballots: Fields[]) => Fields[]}
 */
export function interleaved({ items, hasMore }, ballots) {
  const oldest = hasMore ? items.at(-1)?.height : 0;
  return [...items, ...ballots.filter(({ reason, height }) => reason && height >= oldest)].sort(
    (one, other) => other.height - one.height,
  );
}
