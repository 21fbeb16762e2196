// Loads comments and revisions, and verifies them against their proposal's hash chains. Entries are
// rebuilt from the hashed bytes, so no field that the hash omits can pass for verified.

import { digest, hasCrypto, toHex, utf8 } from '../bytes.js';
import { address, bytes, decoded, encoded, joined, optional, struct, u64 } from '../codec.js';
import { contentHash, documents, optionList, writeContent } from '../transactions/actions.js';
import { same } from './result.js';

/** @typedef {Record<string, any>} Fields */

/**
 * @typedef {object} Archive
 * @property {Fields[]} items newest first; empty after a failure
 * @property {number} count how many entries the proposal has
 * @property {boolean} hasMore whether the node has older ones
 * @property {string} [failure] why the entries could not be loaded or verified
 */

const PAGE_SIZE_MAX = 100;

const commentHeader = struct({
  proposal: u64,
  number: u64,
  previous: bytes,
  author: address,
  height: u64,
  timeMs: u64,
  contentHash: bytes,
  replyTo: optional(u64),
  textHash: bytes,
});
const revisionHeader = struct({
  number: u64,
  previous: bytes,
  height: u64,
  timeMs: u64,
  contentHash: bytes,
});
const revisionRecord = joined(
  revisionHeader,
  writeContent,
  struct({ documents, options: optionList }),
);

/** @type {(type: Function, value: Fields, prefix: string) => Fields} */
const rebuilt = (type, value, prefix) => decoded(type, toHex(encoded(type, value)), prefix);

/** @type {Record<string, Record<'rebuild' | 'hash', (entry: Fields, prefix: string) => any>>} */
const KINDS = {
  comments: {
    rebuild: (item, prefix) => ({
      ...rebuilt(commentHeader, item, prefix),
      text: item.text == null ? null : String(item.text),
      stake: BigInt(item.stake),
    }),
    async hash(entry) {
      const textHash =
        entry.text === null ? entry.textHash : toHex(await digest('alt.text.v1', utf8(entry.text)));
      return digest('alt.comment.v1', encoded(commentHeader, { ...entry, textHash }));
    },
  },
  revisions: {
    rebuild: (item, prefix) => rebuilt(revisionRecord, { ...item, id: item.proposal }, prefix),
    async hash(entry) {
      same(
        `the content hash of revision ${entry.number} is`,
        await contentHash(entry),
        entry.contentHash,
      );
      return digest('alt.revision.v1', encoded(revisionHeader, entry));
    },
  },
};

/**
 * @type {(client: import('../client.js').Client, proposal: Fields, kind: string, limit: number,
 *   checked: Map<string, Fields>) => Promise<Archive>}
 */
export async function walk({ chain, node }, proposal, kind, limit, checked) {
  const { count = 0, hash } = proposal[kind] ?? {};
  /** @type {Fields[]} */
  const items = [];
  let hasMore = count > 0;
  const nextHash = () => items.at(-1)?.previous ?? hash;
  while (hasMore && items.length < limit) {
    const known = checked.get(nextHash());
    if (known) {
      items.push(known);
      hasMore = items.length < count;
      continue;
    }
    // The cursor excludes entries that are newer than the proof.
    /** @type {{items: Fields[], next?: string}} */
    const page = await node.get(`gov/proposals/${proposal.id}/${kind}`, {
      cursor: count - items.length + 1,
      limit: Math.min(PAGE_SIZE_MAX, limit - items.length, Math.max(1, count - checked.size)),
    });
    for (const entry of page.items.map((item) => KINDS[kind].rebuild(item, chain.prefix))) {
      if (hasCrypto) {
        same(
          `number ${count - items.length} of the ${kind} has the hash`,
          toHex(await KINDS[kind].hash(entry, chain.prefix)),
          nextHash(),
        );
      }
      checked.set(nextHash(), entry);
      items.push(entry);
    }
    hasMore = Boolean(page.next) && page.items.length > 0 && items.length < count;
  }
  return { items, count, hasMore };
}
