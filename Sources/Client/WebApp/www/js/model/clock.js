// The clock for countdowns, ages and dates. A devnet's clock runs ahead of the machine's after a
// warp, and behind it after a restart. Light client checks and network timeouts must use
// `Date.now()` instead, because the node controls this clock.

let offsetMs = 0;
let lastReportedMs = 0;

/**
 * The current time: the chain's on a dev chain, the machine's on every other kind.
 * @returns {number} milliseconds since the Unix epoch
 */
export const chainNow = () => Date.now() + offsetMs;

/**
 * Sets the clock from a node status or a new block. Only dev chains affect the clock.
 * @param {string | undefined} kind the chain kind, once known
 * @param {{timeMs: number, standstill?: {milliseconds: number} | null}} head
 */
export function syncClock(kind, { timeMs, standstill }) {
  const reportedMs = timeMs + (standstill?.milliseconds ?? 0);
  // Polling an idle chain returns the same block again, which must not rewind the clock.
  if (kind !== 'dev' || reportedMs === lastReportedMs) return;
  lastReportedMs = reportedMs;
  offsetMs = reportedMs - Date.now();
}
