// Remembers which of its seats on elected committees an account has seen in this browser.

import { chain } from '../session.js';
import { readRecord, updateRecord } from '../storage.js';

/** @typedef {Record<string, any>} Membership */

const record = () => `seats.${chain.genesisHash}`;

/** @param {Membership} membership */
const seatOf = ({ member, address }) => `${member}.${address}`;

/**
 * A re-election sets a new term, so it is announced too.
 * @param {Membership} membership
 */
export const isNewSeat = (membership) =>
  Boolean(membership.elected) &&
  readRecord(record())?.[seatOf(membership)] !== (membership.termEndMs ?? 0);

/**
 * Never fails, so that the committee's page works with a full disk.
 * @param {Membership} [membership]
 */
export async function markSeatSeen(membership) {
  if (!membership || !isNewSeat(membership)) return;
  const seen = { [seatOf(membership)]: membership.termEndMs ?? 0 };
  await updateRecord(record(), (others) => ({ ...others, ...seen })).catch(() => {});
}
