// Attaches files to a proposal. The transaction carries only their hashes, and a node accepts the
// contents once the proposal is final.

import { Writer, documentTree, utf8 } from '../../client/index.js';
import { get, pageProblem, put } from '../node.js';

/** @typedef {{name: string, length: number, root: string, isPublished?: boolean}} Attachment */

const COUNT_MAX = 8;
const TOTAL_BYTES_MAX = 10 << 20;
const NAME_BYTES_MAX = 64;

/**
 * By root. Too large for session storage, so a reload loses them.
 * @type {Map<string, {bytes: Uint8Array, siblings: Uint8Array[]}[]>}
 */
const contents = new Map();

/** @param {Attachment} attachment one that an earlier revision published needs no upload */
export const isLoaded = ({ root, isPublished }) => isPublished || contents.has(root);

/** @type {(detail: string, hint: string) => Error} */
const problem = (detail, hint) => pageProblem('attachment', detail, hint);

/**
 * @param {File} file
 * @returns {Promise<Attachment>}
 */
async function load(file) {
  const buffer = await file.arrayBuffer().catch(() => {
    throw problem(`Cannot read “${file.name}”.`, 'Choose the file again.');
  });
  const { root, chunks } = await documentTree(new Uint8Array(buffer));
  contents.set(root, chunks);
  return { name: file.name, length: buffer.byteLength, root };
}

/**
 * @param {Attachment[]} attachments
 * @param {File[]} files each replaces any attachment with its name
 * @returns {Promise<Attachment[]>}
 */
export async function attach(attachments, files) {
  const all = new Map(attachments.map((each) => [each.name, each]));
  for (const file of files) {
    const { name, size } = file;
    if (!size) throw problem(`“${name}” is empty.`, 'Choose another file.');
    if (utf8(name).length > NAME_BYTES_MAX || /\p{Cc}/u.test(name)) {
      throw problem(
        `The name “${name}” exceeds ${NAME_BYTES_MAX} bytes or has control characters.`,
        'Rename the file. A non-ASCII character takes 2 to 4 bytes.',
      );
    }
    all.delete(name);
    const total = [...all.values()].reduce((sum, { length }) => sum + length, size);
    if (all.size >= COUNT_MAX || total > TOTAL_BYTES_MAX) {
      throw problem(
        `A proposal can have ${COUNT_MAX} attachments of 10 MiB in total.`,
        'Choose fewer or smaller files.',
      );
    }
    all.set(name, await load(file));
  }
  return [...all.values()];
}

/** @param {Attachment[]} attachments */
export function requireLoaded(attachments) {
  const lost = attachments.find((each) => !isLoaded(each));
  if (!lost) return;
  throw problem(
    `The attachment “${lost.name}” was lost when this tab reloaded.`,
    'Attach it again in the proposal form, or remove it.',
  );
}

/** @param {Attachment[]} attachments of a final proposal */
export async function upload(attachments) {
  requireLoaded(attachments);
  for (const { root, length } of attachments) {
    for (const [index, { bytes, siblings }] of contents.get(root)?.entries() ?? []) {
      const body = new Writer()
        .blob(bytes)
        .count(siblings.length)
        .raw(...siblings).bytes;
      await put(`documents/${root}/${length}/${index}`, body);
    }
  }
}

/**
 * Matches by content first, so that a file chosen by mistake never leaves the browser.
 * @param {Attachment[]} proposed
 * @param {File[]} files
 */
export async function uploadMatching(proposed, files) {
  for (const file of files) {
    const loaded = file.size <= TOTAL_BYTES_MAX && (await load(file));
    if (!loaded || !proposed.some(({ root }) => root === loaded.root)) {
      throw problem(
        `“${file.name}” is not an attachment of this proposal.`,
        'Choose the original, unmodified file.',
      );
    }
    await upload([loaded]);
  }
}

/**
 * A proposal's attachments, with how much of each the node has.
 * @param {{id: number, documents?: Attachment[]}} proposal
 */
export async function held({ id, documents }) {
  const items = documents && (await get(`gov/proposals/${id}/documents`)).items;
  return documents?.map((each, index) => ({ ...items[index], ...each })) ?? [];
}
