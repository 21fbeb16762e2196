// Derives committees and motions from their proven records.

import { address, bytes, choice, list, optional, struct, text, u32, u64 } from '../codec.js';
import { short } from '../session.js';
import { motionContent } from '../wire.js';
import { about } from './answers.js';
import {
  UNVERIFIED,
  addressFrom,
  dated,
  digits,
  key,
  numbered,
  pageOf,
  record as read,
  same,
  stalledMs,
} from './result.js';
import { committeeRecord, flag, rights } from './account.js';
import { proven } from './seal.js';

/** @import {Fields, Read, State} from './result.js' */

const motionStatus = choice('open', 'executed', 'rejected', 'withdrawn', 'expired', 'voided');

const motionRecord = struct({
  id: u64,
  committee: address,
  author: address,
  title: text,
  contentHash: bytes,
  contentBytes: u32,
  paymentsHash: optional(bytes),
  openedHeight: u64,
  expiry: u64,
  deposit: u64,
  votes: list(struct({ member: address, approves: flag, rightsVersion: u64 })),
  end: optional(struct({ status: motionStatus, height: u64, time: u64 })),
});

/**
 * In the API's form; null if the committee does not exist.
 * @type {(account: string, state: State, time: number) => Promise<any>}
 */
async function readCommittee(account, state, time) {
  const record = await read(state, `050080${digits(account)}`, committeeRecord);
  if (!record) return null;
  const { name, control, members, threshold, termEnd, queue } = record;
  const termEndMs = termEnd === null ? null : termEnd + (await stalledMs(state));
  return {
    address: addressFrom(digits(account)),
    name,
    elected: control.type === 'elected',
    members,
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
  return signed;
}

export const checkPage = pageOf(checkCommittee, 'address');

/**
 * A vote is void once its member's rights have changed, as after a recovery.
 * @type {(votes: Fields[], state: State) => Promise<Fields[]>}
 */
async function validVotes(votes, state) {
  const current = await Promise.all(
    votes.map(({ member }) => read(state, `010003${digits(member)}`, rights)),
  );
  return votes.filter(
    (vote, index) => vote.rightsVersion === (current[index]?.suffix?.version ?? 0),
  );
}

/**
 * Verifies a list item, which has no actions.
 * @type {Read}
 */
export async function checkMotion(motion, state, { time }) {
  const name = `motion ${motion.id}`;
  const record = await read(state, `050084${key(motion.id)}`, motionRecord);
  same(`${name} exists:`, true, Boolean(record));
  const { contentBytes: _, expiry, deposit, votes: cast, end, ...stored } = record;
  const committee = await readCommittee(record.committee, state, time);
  const expiresMs = expiry + (await stalledMs(state));
  const queuedStatus = time < expiresMs ? 'open' : 'expired';
  const status = end?.status ?? (committee?.queue.includes(record.id) ? queuedStatus : 'voided');
  const isOpen = status === 'open';
  /** @type {Fields[]} */
  const votes = isOpen ? await validVotes(cast, state) : cast;
  const [approvals, rejections] = [true, false].map((side) =>
    votes.filter(({ approves }) => approves === side).map(({ member }) => member),
  );
  const members = isOpen ? [...committee.members].map(({ account }) => account) : [];
  return {
    ...stored,
    committeeName: committee?.name ?? '',
    elected: committee?.elected ?? false,
    status,
    approvals,
    rejections,
    awaiting: members.filter((account) => !votes.some(({ member }) => member === account)),
    threshold: isOpen ? committee.threshold : null,
    executable: isOpen && approvals.length >= committee.threshold && !committee.termEnded,
    deposit: String(deposit),
    ...dated('expires', expiresMs),
    ...dated('endedAt', end?.time ?? null),
    endedHeight: end?.height ?? null,
    duplicates: UNVERIFIED,
  };
}

/**
 * A motion has actions until it ends. They are in the encoder's form, unlike the node's.
 * @type {Read}
 */
export async function motionWithActions(response, state, header) {
  const motion = await checkMotion(response, state, header);
  if (motion.endedHeight !== null) return motion;
  const { actions } = await read(state, `050085${key(motion.id)}`, motionContent);
  return { ...motion, actions: () => actions };
}

/** @type {(account: string) => Promise<Fields>} */
export const committeeOf = (account) =>
  proven(`committees/${account}`, {}, about(account, checkCommittee), { awaitsVerdict: true });

/** @type {(id: string | number) => Promise<Fields>} */
export const motionOf = (id) =>
  proven(`motions/${id}`, {}, numbered('motion', id, motionWithActions), { awaitsVerdict: true });
