// Compares committees and motions with the records that prove them.

import { toHex } from '../bytes.js';
import {
  address,
  bytes,
  choice,
  decoded,
  list,
  optional,
  struct,
  text,
  u32,
  u64,
} from '../codec.js';
import { chain, short } from '../session.js';
import { motionContent } from '../wire.js';
import { digits, key, same, sameFields } from './answers.js';
import { committeeRecord, flag, rights } from './rights-record.js';
import { proven } from './seal.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('./blocks.js').ProvenState} ProvenState */
/** @typedef {(item: Fields, state: ProvenState, header: Fields) => Promise<void>} Check */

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

/** @type {(state: ProvenState, recordKey: string, type: Function) => Promise<any>} */
async function read(state, recordKey, type) {
  const record = await state.bytes(recordKey);
  return record && decoded(type, toHex(record), chain.prefix);
}

/**
 * Deadlines are stored in chain time, which excludes stalls.
 * @type {(deadline: number, state: ProvenState) => Promise<number>}
 */
const dateOf = async (deadline, state) => deadline + Number(await state.amount('000003'));

/**
 * In the API's form; null if the committee does not exist.
 * @type {(account: string, state: ProvenState, time: number) => Promise<any>}
 */
async function readCommittee(account, state, time) {
  const record = await read(state, `050080${digits(account)}`, committeeRecord);
  if (!record) return null;
  const { name, control, members, threshold, termEnd, queue } = record;
  const termEndMs = termEnd === null ? null : await dateOf(termEnd, state);
  return {
    name,
    elected: control.type === 'elected',
    members,
    threshold,
    frozen: members.length < threshold,
    termEnded: termEndMs !== null && termEndMs <= time,
    termEndMs,
    tracks: control.tracks ?? [],
    creator: control.creator,
    deposit: control.deposit?.toString(),
    queue: [...queue].map(({ motion }) => motion),
  };
}

/** @type {Check} */
export async function checkCommittee(committee, state, { time }) {
  const name = `committee ${short(committee.address)}`;
  const signed = await readCommittee(committee.address, state, time);
  same(`${name} exists:`, true, Boolean(signed));
  sameFields(name, committee, signed);
}

/**
 * A vote is void once its member's rights have changed, as after a recovery.
 * @type {(votes: Fields[], state: ProvenState) => Promise<Fields[]>}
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
 * @type {Check}
 */
export async function checkMotion(motion, state, { time }) {
  const name = `motion ${motion.id}`;
  const record = await read(state, `050084${key(motion.id)}`, motionRecord);
  same(`${name} exists:`, true, Boolean(record));
  const { contentBytes: _, expiry, deposit, votes: cast, end, ...stored } = record;
  const committee = await readCommittee(record.committee, state, time);
  const expiresMs = await dateOf(expiry, state);
  const queuedStatus = time < expiresMs ? 'open' : 'expired';
  const status = end?.status ?? (committee?.queue.includes(record.id) ? queuedStatus : 'voided');
  const isOpen = status === 'open';
  /** @type {Fields[]} */
  const votes = isOpen ? await validVotes(cast, state) : cast;
  const [approvals, rejections] = [true, false].map((side) =>
    votes.filter(({ approves }) => approves === side).map(({ member }) => member),
  );
  const members = isOpen ? [...committee.members].map(({ account }) => account) : [];
  sameFields(name, motion, {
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
    expiresMs,
    endedHeight: end?.height,
    endedAtMs: end?.time,
  });
}

/**
 * A checked motion's actions, decoded from the proven bytes; undefined once it has ended.
 * @type {(motion: Fields, state: ProvenState) => Promise<Fields[] | undefined>}
 */
export const provenActions = async ({ id, endedHeight }, state) =>
  endedHeight == null ? (await read(state, `050085${key(id)}`, motionContent)).actions : undefined;

/** @type {(account: string) => Promise<Fields>} */
export function committeeOf(account) {
  /** @type {Check} */
  const compare = (committee, state, header) => {
    same(`committee ${short(account)} has the address`, committee.address, account.toLowerCase());
    return checkCommittee(committee, state, header);
  };
  return proven(`committees/${account}`, {}, compare, { awaitsVerdict: true });
}

/**
 * If the result `isProven`, its actions are the proven ones, in the encoder's form.
 * @type {(id: string | number) => Promise<Fields>}
 */
export function motionOf(id) {
  /** @type {Check} */
  const compare = async (motion, state, header) => {
    same(`motion ${id} has the number`, motion.id, BigInt(id));
    await checkMotion(motion, state, header);
    motion.actions = await provenActions(motion, state);
  };
  return proven(`motions/${id}`, {}, compare, { awaitsVerdict: true });
}
