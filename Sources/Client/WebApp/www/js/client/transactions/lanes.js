// Lanes for transaction files. Nodes do not know about a file until it is submitted, so a
// client remembers the files that it has created or signed.

import { clientProblem } from '../connection.js';
import { isExpired } from '../protocol.js';

/** @import {Client} from '../client.js' */
/** @import {Head, Integer as Sequence} from '../types.js' */
/** @typedef {{lane: number, sequence: Sequence, validUntil: number, expiresAtMs?: number}} Slot */
/** @typedef {Slot & {pendingSequence: Sequence}} LiveLane */
/** @typedef {{address: string, sequence: Sequence, sessions?: {lane: number}[]}} Account */

/** Matches `Limits.lanesPerAccountMax`. The lanes of session keys do not count. */
const LANES_MAX = 64;
/** A lane that resets sooner leaves no time to collect signatures. */
const REUSE_BLOCKS_MIN = 1_000;

/** @type {(client: Client, address: string) => string} */
const storageKey = ({ chain }, address) => `files.${chain.genesisHash}.${address}`;

/** @type {(client: Client, address: string) => Slot[]} */
const savedFiles = (client, address) =>
  /** @type {Slot[]} */ (client.storage.readRecord(storageKey(client, address)) ?? []);

/** @type {(client: Client, account: {address: string}) => Promise<LiveLane[]>} */
export const lanesOf = ({ node }, { address }) => node.list(`accounts/${address}/lanes`);

/**
 * The record stays until the file expires: a replaced file is valid again if its lane resets.
 * Choose the lane and reserve it under one storage lock, or another tab may choose it too.
 * @param {Client} client
 * @param {Slot & {sender: string}} transaction
 * @param {Head} head
 */
export const reserveLane = (client, { sender, lane, sequence, validUntil, expiresAtMs }, head) =>
  client.storage.updateRecord(storageKey(client, sender), (/** @type {Slot[]} */ files = []) => [
    ...files.filter((file) => !isExpired(file, head)),
    { lane, sequence, validUntil, expiresAtMs },
  ]);

/**
 * Random, because other devices create files that this client does not know about.
 * @param {Client} client
 * @param {Account} account
 * @param {LiveLane[]} [known] its live lanes
 */
export async function unusedLane(client, { address, sessions }, known) {
  const live = known ?? (await lanesOf(client, { address }));
  const taken = new Set(
    [...live, ...(sessions ?? []), ...savedFiles(client, address)].map(({ lane }) => lane),
  );
  for (;;) {
    const lane = 1 + Math.floor(Math.random() * 65_535);
    if (!taken.has(lane)) return lane;
  }
}

/**
 * The lanes of files that can still be submitted.
 * @param {Client} client
 * @param {Account} account
 * @param {LiveLane[]} live
 * @param {Head} head
 */
function reservedLanes(client, account, live, head) {
  const next = new Map(live.map(({ lane, sequence }) => [lane, sequence])).set(0, account.sequence);
  const outstanding = savedFiles(client, account.address).filter(
    (file) => !isExpired(file, head) && BigInt(file.sequence) >= BigInt(next.get(file.lane) ?? 0),
  );
  return new Set(outstanding.map(({ lane }) => lane));
}

/**
 * Chooses the lane and sequence of a new file, without reserving them.
 * @param {Client} client
 * @param {Account} account
 * @param {Head} head
 * @param {{validUntil: number, sessionLane?: number, isUrgent?: boolean}} wanted
 * @returns {Promise<Slot>}
 */
export async function slotForFile(client, account, head, { validUntil, sessionLane, isUrgent }) {
  const live = await lanesOf(client, account);
  const reserved = reservedLanes(client, account, live, head);
  /** @param {number} lane */
  const slotIn = (lane) => {
    const used = live.find((each) => each.lane === lane);
    if (!used) return { lane, sequence: 0, validUntil };
    // The lane restarts at sequence 0 after its own `validUntil`.
    return {
      lane,
      sequence: used.pendingSequence,
      validUntil: Math.min(validUntil, used.validUntil),
    };
  };
  if (sessionLane) {
    if (!reserved.has(sessionLane)) return slotIn(sessionLane);
    throw clientProblem(
      'no_lane',
      'This session key already has an unsubmitted transaction file.',
      'Submit that file first, or wait until it expires.',
    );
  }
  /** @param {number} lane */
  const counts = (lane) => lane !== 0 && !account.sessions?.some((each) => each.lane === lane);
  const occupied = new Set([...live.map(({ lane }) => lane), ...reserved].filter(counts));
  if (occupied.size < LANES_MAX) return slotIn(await unusedLane(client, account, live));
  const [longest] = live
    .filter(({ lane }) => counts(lane) && !reserved.has(lane))
    .sort((one, other) => other.validUntil - one.validUntil);
  if (longest?.validUntil >= head.height + REUSE_BLOCKS_MIN) return slotIn(longest.lane);
  // Unsubmitted payments must not keep a multisig from removing a stolen key.
  if (isUrgent && !reserved.has(0)) return { lane: 0, sequence: account.sequence, validUntil };
  throw clientProblem(
    'no_lane',
    `Cannot create another transaction file: all ${LANES_MAX} lanes of this account are in use.`,
    'Each unsubmitted file needs its own lane. Submit an earlier file, or wait until one expires.',
  );
}
