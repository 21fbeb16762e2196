// The ledger's limits and prices for drafts and comments.

import { chainNow } from '../clock.js';
import { hasCommunity } from '../protocol.js';
import { chain } from '../session.js';

/** @typedef {Record<string, any>} Fields */

export const COMMENT_BYTES_MAX = 4_096;
/** The original and eight changes. */
export const REVISIONS_MAX = 9;

/** @param {number} byteCount */
export const commentCharge = (byteCount) =>
  ((BigInt(chain.parameter('gov.depositBase')) + 9_999n) / 10_000n) *
  BigInt(Math.ceil(byteCount / 1_024));

/** A session key's default daily limit: fees, plus 20 KiB of comments. */
export const defaultAllowance = () =>
  10n ** BigInt(Math.max(0, chain.decimals - 1)) +
  (hasCommunity(chain) ? commentCharge(20 * 1_024) : 0n);

/** @param {Fields} proposal */
export const isRevisable = ({ status, discussion, revisions, election }) =>
  status === 'draft' &&
  !election &&
  chainNow() < discussion.revisableUntilMs &&
  revisions.count < REVISIONS_MAX;

/**
 * What a proposer must add to reach the full deposit, or its minimum of a fifth.
 * @type {(required: bigint, deposited: bigint, isMinimum: boolean) => bigint}
 */
export function depositTopUp(required, deposited, isMinimum) {
  const target = isMinimum ? (required + 4n) / 5n : required;
  return target > deposited ? target - deposited : 0n;
}

/**
 * Fast-track actions and slashing refunds cannot be drafts or ranked options.
 * @param {Fields} kind from `/v1/gov/kinds`
 */
export const isDraftable = ({ track, action }) => track !== 'fast' && action !== 'returnStake';
