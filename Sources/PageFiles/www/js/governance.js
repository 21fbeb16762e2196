// Governance rules that the web app derives from API responses.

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
