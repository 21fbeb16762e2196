// Finds unread replies to an account's recent comments and open proposals.
// Unverified, so no text is returned.

import { get, list } from '../node.js';
import { chain, isMine } from '../session.js';
import { readRecord, updateRecord } from '../storage.js';
import { mutedAuthors } from './thread.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {{proposal: Fields, numbers: number[]}} Replies newest first */

const DISCUSSIONS_MAX = 5;
const COMMENTS_MAX = 100;
const OPEN_STATUSES = ['draft', 'deposit', 'voting'];

/** @param {string} address its record has the newest reply that was read, by proposal */
const recordOf = (address) => `replies.${chain.genesisHash}.${address}`;

/** @type {(address: string, replies: Replies) => Promise<void>} */
export const markRead = (address, { proposal, numbers }) =>
  updateRecord(recordOf(address), (read) => ({ ...read, [proposal.id]: numbers[0] }));

/** @type {(address: string, recent: Promise<Fields[]>, newest?: Fields[]) => Promise<Replies[]>} */
export async function unreadReplies(address, recent, newest = []) {
  const proposed = newest
    .filter(({ proposer, status }) => proposer === address && OPEN_STATUSES.includes(status))
    .map(({ id }) => id);
  const posted = (await recent)
    .flatMap(({ events }) => events)
    .filter(({ type, author }) => type === 'commentPosted' && author === address);
  const [read, muted] = [readRecord(recordOf(address)) ?? {}, mutedAuthors()];
  /** @param {number} id */
  const repliesIn = async (id) => {
    const own = posted.filter(({ proposal }) => proposal === id).map(({ number }) => number);
    const comments = await list(`gov/proposals/${id}/comments`, {}, COMMENTS_MAX);
    const answered = comments.filter(({ author }) => isMine(author)).map(({ replyTo }) => replyTo);
    const numbers = comments
      // A comment that replies to no other is addressed to the proposer.
      .filter(({ replyTo }) => (replyTo ? own.includes(replyTo) : proposed.includes(id)))
      .filter(({ author }) => !isMine(author) && !muted.has(author))
      .filter(({ number }) => !answered.includes(number))
      .map(({ number }) => number)
      .filter((number) => number > (read[id] ?? 0));
    return numbers.length ? [{ proposal: await get(`gov/proposals/${id}`), numbers }] : [];
  };
  const commented = [...new Set(posted.map(({ proposal }) => proposal))];
  const ids = [...new Set([proposed, commented].flatMap((all) => all.slice(0, DISCUSSIONS_MAX)))];
  return (await Promise.all(ids.map(repliesIn))).flat();
}
