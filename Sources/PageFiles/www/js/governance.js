// Governance rules that the web app derives from API responses.

/** @typedef {{code?: string | null, facts?: Record<string, {value: string}> | null}} Step */

/** The hashes of protocol versions 1 and 2. Precomputed, since plain HTTP has no Web Crypto. */
const VERSIONS_BEFORE_3 = [
  'e82ba273c49723aba063b1bc9ddecfbc99b4431c82e9a823c7be0ee0d85610c5',
  '86442e86d39894d0f3746a194180069821bef1a75f97bcf1220f24814d39c501',
];

/**
 * Whether a petition may reopen the vote during the proposal's timelock.
 * @param {{track: string, petitions: {reopened: boolean}}} proposal
 * @param {string} version the protocol version hash from `/v1/upgrade`
 * @returns {boolean}
 */
export const isReopenable = ({ track, petitions }, version) =>
  !petitions.reopened && (track !== 'fast' || VERSIONS_BEFORE_3.includes(version));

/**
 * When a spend is expected to fit the treasury's outflow limit.
 * @param {{history: Step[]}} proposal
 * @returns {number | null} milliseconds since the Unix epoch, or null if the spend need not wait
 */
export function outflowWaitEnd({ history }) {
  const step = history.at(-1);
  return step?.code === 'gov.outflow_wait' ? Number(step.facts?.until?.value) || null : null;
}
