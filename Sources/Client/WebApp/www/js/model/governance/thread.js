// A proposal's discussion: loading it, arranging it in threads, and deciding what is collapsed.

import { Lie, Problem } from '../../client/index.js';
import { isProven, reportLie } from '../light/seal.js';
import { client } from '../node.js';
import { isMine } from '../session.js';
import { readRecord, updateRecord } from '../storage.js';
import { REVISIONS_MAX } from './governance.js';

/** @typedef {Record<string, any>} Fields */
/** @import { Archive } from '../../client/index.js' */
/**
 * @typedef {object} Post
 * @property {Fields} entry a comment, or a ballot with a reason
 * @property {string} id
 * @property {string} author
 * @property {'muted' | 'unstaked' | 'frequent' | null} collapsed
 * @property {Post[]} replies all descendants of a top-level post, each after its parent
 */

/** The hash chain cannot skip spam, so one step reads far more than a page shows. */
const COMMENTS_PER_STEP = 1_000;
/** Pages count authors, so that no single account can fill one. */
const AUTHORS_PER_PAGE = 25;
/** The minimum stake is cheap and refundable, so stake alone does not stop a flood. */
const POSTS_PER_AUTHOR = 10;

/**
 * Never throws, so that a broken archive does not hide the proposal.
 * @param {Fields} proposal
 * @param {'comments' | 'revisions'} kind
 * @param {number} limit
 * @param {Map<string, Fields>} checked earlier calls' entries by hash, which this call extends
 * @returns {Promise<Archive>}
 */
export const loadArchive = (proposal, kind, limit, checked = new Map()) =>
  client.archive.walk(proposal, kind, limit, checked).catch((error) => {
    if (error instanceof Lie && isProven(proposal)) reportLie(error);
    const cause = error instanceof Problem ? error.message : 'Their format is unsupported.';
    const failure =
      error instanceof Lie
        ? `Verification failed: this node omitted, altered or reordered ${kind}.`
        : `Could not load the ${kind}. ${cause}`;
    return { items: [], count: proposal[kind].count, hasMore: false, failure };
  });

/** Loads a discussion repeatedly, and requests only what has changed. */
export class Thread {
  #limit = COMMENTS_PER_STEP;
  #checked = { comments: new Map(), revisions: new Map() };

  /** The next load includes older comments. */
  extend() {
    this.#limit += COMMENTS_PER_STEP;
  }

  /** @param {Fields} proposal */
  async load(proposal) {
    const [comments, revisions] = await Promise.all([
      loadArchive(proposal, 'comments', this.#limit, this.#checked.comments),
      loadArchive(proposal, 'revisions', REVISIONS_MAX, this.#checked.revisions),
    ]);
    return { comments, revisions };
  }
}

/** @returns {Set<string>} */
export const mutedAuthors = () => new Set(readRecord('muted'));

/** @type {(author: string, isMuted: boolean) => Promise<void>} */
export const setMuted = (author, isMuted) =>
  updateRecord('muted', (/** @type {string[]} */ all = []) =>
    all.filter((each) => each !== author).concat(isMuted ? author : []),
  );

/**
 * Comments and ballot reasons, newest first. Reasons wait for the comments of their time to load.
 * @type {(comments: Archive, ballots: Fields[]) => Fields[]}
 */
export function interleaved({ items, hasMore }, ballots) {
  const oldest = hasMore ? items.at(-1)?.height : 0;
  return [...items, ...ballots.filter(({ reason, height }) => reason && height >= oldest)].sort(
    (one, other) => other.height - one.height,
  );
}

/**
 * Returns a function to call for each post, newest first.
 * @type {(proposal: Fields, votes: Fields[]) => (author: string, stake?: bigint) =>
 *   Post['collapsed']}
 */
function collapseRule({ proposer }, votes) {
  const [muted, counts] = [mutedAuthors(), new Map()];
  // A representative may vote with delegated stake alone.
  const voters = new Set(votes.map(({ voter }) => voter));
  return (author, stake) => {
    if (muted.has(author)) return 'muted';
    if (author === proposer || isMine(author)) return null;
    if (!stake && !voters.has(author)) return 'unstaked';
    counts.set(author, (counts.get(author) ?? 0) + 1);
    return counts.get(author) > POSTS_PER_AUTHOR ? 'frequent' : null;
  };
}

/**
 * The top-level posts, newest first. They include replies whose parent is not loaded.
 * @type {(data: {proposal: Fields, comments: Archive, votes: Fields[]}) => Post[]}
 */
export function threaded({ proposal, comments, votes }) {
  const collapse = collapseRule(proposal, votes);
  /** @type {Map<number, Post[]>} */
  const children = new Map(comments.items.map(({ number }) => [number, []]));
  /** @type {Post[]} */
  const roots = [];
  const ballots = new Set(votes);
  for (const entry of interleaved(comments, votes)) {
    const isBallot = ballots.has(entry);
    const author = isBallot ? entry.voter : entry.author;
    const siblings = !isBallot && entry.replyTo < entry.number && children.get(entry.replyTo);
    (siblings || roots).push({
      entry,
      id: isBallot ? `reason${author}` : `comment${entry.number}`,
      author,
      collapsed: collapse(author, entry.stake),
      replies: [],
    });
  }
  // Not recursive, because a chain of replies can be of any length.
  for (const root of roots.filter(({ entry }) => !ballots.has(entry))) {
    const pending = [root];
    for (let post = pending.pop(); post; post = pending.pop()) {
      if (post !== root) root.replies.push(post);
      pending.push(...(children.get(post.entry.number)?.splice(0) ?? []));
    }
  }
  return roots;
}

/** @type {(roots: Post[], pageCount: number) => Post[]} */
export function firstPages(roots, pageCount) {
  const authors = new Set();
  return roots.filter(({ entry, author, collapsed }) => {
    if (!collapsed && !entry.voter) authors.add(author);
    return authors.size <= pageCount * AUTHORS_PER_PAGE;
  });
}

/**
 * Joins adjacent collapsed posts into arrays. A post with a visible reply keeps its own place.
 * @param {Post[]} posts
 */
export function groupCollapsed(posts) {
  /** @type {(Post | Post[])[]} */
  const groups = [];
  for (const post of posts) {
    const last = groups.at(-1);
    if (![post, ...post.replies].every(({ collapsed }) => collapsed)) groups.push(post);
    else if (Array.isArray(last)) last.push(post);
    else groups.push([post]);
  }
  return groups;
}
