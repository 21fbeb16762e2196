// Derives committees and motions from their proven records.

import { short } from '../address.js';
import { digest, fromHex, toHex } from '../bytes.js';
import { blob, bool, decoded, encoded, optional, struct } from '../codec.js';
import { Motion, keys } from '../Generated/state.js';
import { hasWaited } from '../governance/counting.js';
import { motionContent } from '../wire.js';
import { refuseUnless } from './blocks.js';
import {
  UNVERIFIED,
  completeness,
  dated,
  digits,
  pageOf,
  readAll,
  recordsTenures,
  resolve,
  same,
  stalledMs,
  versionHash,
} from './result.js';
import { committeeOversight, isKeptOpen } from './oversight.js';

/** @import {Fields, PageQuery, Read, State} from './result.js' */

const archivedMotion = struct({ motion: Motion, isFetched: bool, content: optional(blob) });

/** @typedef {Map<number, Fields>} Archive unchecked records, by motion */

/** @type {(response: Fields, state: State) => Archive} */
const archiveOf = ({ proof }, { chain }) =>
  new Map(
    [...(proof?.motions ?? [])]
      .map((hex) => decoded(archivedMotion, hex, chain.prefix))
      .map((each) => [each.motion.id, each]),
  );

/** @type {(domain: string, data: Uint8Array) => Promise<string>} */
const hashOf = async (domain, data) => toHex(await digest(domain, data));

/**
 * In the API's form; null if the committee does not exist.
 * @type {(account: string, state: State, time: number) => Promise<any>}
 */
async function readCommittee(account, state, time) {
  const record = await state.get(keys.committee(account));
  if (!record) return null;
  const { name, control, members, threshold, termEnd, queue } = record;
  const termEndMs = termEnd === null ? null : termEnd + (await stalledMs(state));
  return {
    address: state.address(digits(account)),
    name,
    elected: control.type === 'elected',
    members: [...members].map((each) => ({ account: each.account, active: each.isActive })),
    threshold,
    frozen: members.length < threshold,
    termEnded: termEndMs !== null && termEndMs <= time,
    ...dated('termEnd', termEndMs),
    tracks: control.tracks ?? [],
    creator: control.creator ?? null,
    deposit: control.deposit?.toString() ?? null,
    queue: [...queue].map(({ motion }) => motion),
  };
}

/** @type {Read} */
export async function checkCommittee(committee, state, { time }) {
  const name = `committee ${short(committee.address)}`;
  const signed = await readCommittee(committee.address, state, time);
  same(`${name} exists:`, true, Boolean(signed));
  const hasTenure = signed.elected && (await recordsTenures(state));
  const tenure = hasTenure && (await state.get(keys.tenure(signed.address)));
  const { fields } = await committeeOversight(signed, state, time);
  return { ...signed, ...fields, seats: tenure?.seats, appointed: tenure?.isAppointed };
}

export const checkPage = pageOf(checkCommittee, 'address');

/**
 * One page of the elected committees. `waits` has each of their waiting motions, without content.
 * @type {(query: PageQuery, ...input: Parameters<Read>) => ReturnType<Read>}
 */
export async function checkElected(query, response, state, header) {
  const page = await checkPage(response, state, header);
  const range = {
    name: 'elected committees',
    count: keys.electedCount(),
    prefix: keys.elected.prefix(),
    keyOf: keys.elected,
    idOf: (/** @type {string} */ hex) => keys.elected.parts(hex, state.chain.prefix)[0],
  };
  const waits = await readAll(page.items, async (committee) =>
    [...(await committeeOversight(committee, state, header.time)).waits].map(([id, wait]) => ({
      id,
      committee: committee.address,
      wait: resolve(wait, wait),
    })),
  );
  const addresses = [...page.items].map(({ address }) => address);
  const complete = await completeness(range, query, addresses, state);
  return { ...page, ...complete, waits: () => waits.flat() };
}

/**
 * A vote is void once its member's rights have changed, as after a recovery.
 * @type {(votes: Fields[], state: State) => Promise<Fields[]>}
 */
async function validVotes(votes, state) {
  const rights = await Promise.all(votes.map(({ member }) => state.get(keys.rights(member))));
  return votes.filter((vote, index) => vote.rightsVersion === (rights[index]?.version ?? 0));
}

/**
 * Whether the chain can have motions that no proof covers. Version 4 introduced motions, and is the
 * only version that kept no hash of an ended one. The version history survives a restart.
 * @param {State} state
 */
export async function hasUnhashedMotions(state) {
  const { changes = [] } = (await state.get(keys.revisions())) ?? {};
  const fourth = await versionHash(4);
  return [...changes].some(({ version }) => version === fourth);
}

/**
 * A motion that has left its committee's history must match the hash that the state keeps.
 * @type {(id: number, state: State, archive: Archive) => Promise<Fields>}
 */
async function recordOf(id, state, archive) {
  const stored = await state.get(keys.motion(id));
  const archived = archive.get(id)?.motion;
  same(`motion ${id} exists:`, true, Boolean(stored ?? archived));
  if (stored) return stored;
  const hash = await state.get(keys.endedMotion(id));
  refuseUnless(hash, `The chain has no hash of motion ${id}.`);
  const found = await hashOf('alt.ended.v1', encoded(Motion, archived));
  same(`motion ${id} has the hash`, found, hash);
  return archived;
}

/** @type {(id: number, state: State, time: number, archive: Archive) => Promise<Fields>} */
async function readMotion(id, state, time, archive) {
  const record = await recordOf(id, state, archive);
  const { contentBytes: _, expiry, votes: cast, end, ...stored } = record;
  const committee = await readCommittee(record.committee, state, time);
  const expiresMs = expiry + (await stalledMs(state));
  const isQueued = !end && Boolean(committee?.queue.includes(record.id));
  const isOpen =
    isQueued && (time < expiresMs || (committee.elected && (await isKeptOpen(record, state))));
  const status = isOpen ? 'open' : (end?.status ?? (isQueued ? 'expired' : 'voided'));
  /** @type {Fields[]} */
  const votes = isOpen ? await validVotes(cast, state) : cast;
  const [approvals, rejections] = [true, false].map((side) =>
    votes.filter(({ approves }) => approves === side).map(({ member }) => member),
  );
  const members = isOpen ? [...committee.members].map(({ account }) => account) : [];
  const oversight = isOpen ? await committeeOversight(committee, state, time) : undefined;
  const [delay, wait] = [oversight?.fields.delay || undefined, oversight?.waits.get(record.id)];
  const executable = isOpen && approvals.length >= committee.threshold && !committee.termEnded;
  return {
    ...stored,
    committeeName: committee?.name ?? '',
    elected: committee?.elected ?? false,
    status,
    approvals,
    rejections,
    awaiting: members.filter((account) => !votes.some(({ member }) => member === account)),
    threshold: isOpen ? committee.threshold : null,
    executable,
    due: delay || wait ? executable && hasWaited({ delay, wait }) : undefined,
    delay,
    wait,
    ...dated('expires', expiresMs),
    ...dated('endedAt', end?.time ?? null),
    endedHeight: end?.height ?? null,
    duplicates: UNVERIFIED,
  };
}

/**
 * One page of a committee's motions, which have no actions.
 * @type {(committee: string, ...input: Parameters<Read>) => ReturnType<Read>}
 */
export function checkMotions(committee, page, state, header) {
  const archive = archiveOf(page, state);
  return pageOf(async ({ id }) => {
    const motion = await readMotion(id, state, header.time, archive);
    refuseUnless(motion.committee === committee.toLowerCase(), 'The list is another account’s.');
    return motion;
  })(page, state, header);
}

/**
 * An ended motion has actions only if the node's archive does. They are in the encoder's form,
 * unlike the node's.
 * @type {Read}
 */
export async function motionWithActions(response, state, { time }) {
  const archive = archiveOf(response, state);
  const motion = await readMotion(response.id, state, time, archive);
  if (motion.endedHeight === null) {
    const { actions } = await state.get(keys.motionContent(motion.id));
    return { ...motion, actions: () => actions };
  }
  const content = archive.get(motion.id)?.content;
  if (!content) return motion;
  const hash = await hashOf('alt.motion.v1', fromHex(content));
  same(`the content of motion ${motion.id} has the hash`, hash, motion.contentHash);
  const { actions } = decoded(motionContent, content, state.chain.prefix);
  return { ...motion, actions: () => actions };
}
