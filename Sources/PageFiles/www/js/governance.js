// Governance rules that the web app derives from API responses.

import { duration } from './format.js';

/** @typedef {{code?: string | null, facts?: Record<string, {value: string}> | null}} Step */

/**
 * Whether a petition may reopen the vote during the proposal's timelock. On the fast track that
 * depends on the protocol version, which the node applies once the proposal is queued.
 * @param {{track: string, petitions: {reopened: boolean, reopen: {open: boolean}}}} proposal
 * @returns {boolean}
 */
export const isReopenable = ({ track, petitions }) =>
  track === 'fast' ? petitions.reopen.open : !petitions.reopened;

/**
 * When a spend is expected to fit the treasury's outflow limit.
 * @param {{history: Step[]}} proposal
 * @returns {number | null} milliseconds since the Unix epoch, or null if the spend need not wait
 */
export function outflowWaitEnd({ history }) {
  const step = history.at(-1);
  return step?.code === 'gov.outflow_wait' ? Number(step.facts?.until?.value) || null : null;
}

/**
 * Describes the votes in which a change of stake or representatives counts. The warm-up is
 * approximate because it starts at the end of the current epoch.
 * @param {{parameter: (name: string) => unknown}} chain
 * @returns {string}
 */
export function eligibleVotes(chain) {
  const warmUpMs = Number(chain.parameter('staking.warmUp'));
  return warmUpMs
    ? `votes that open after a warm-up of about ${duration(warmUpMs)}`
    : 'votes that open from now on';
}
