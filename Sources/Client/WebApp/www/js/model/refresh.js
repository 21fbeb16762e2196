// Decides when an open screen reloads its data. In an assembly, every ballot reaches every member's
// screen, and all of them share one rate limit. Reloading for each ballot would crowd out the votes.

/** How often a screen checks for changes. */
export const REFRESH_INTERVAL_MS = 2_000;
/** How long a screen reuses a response if no event invalidates it. */
export const CACHE_MS = 20_000;

const ACTIVITY_WINDOW_MS = 60_000;
const DELAY_PER_EVENT_MS = 500;
const RATE_LIMIT_PAUSE_MS = 10_000;
const SHORT_LIST_BALLOTS = 10;
const CACHE_PER_BALLOT_MS = 1_000;
const BALLOT_CACHE_MAX_MS = 60_000;

/**
 * How long to reuse a list of ballots, each of which has its own proof.
 * @param {number} count
 */
export const ballotCacheMs = (count) =>
  count < SHORT_LIST_BALLOTS ? 0 : Math.min(BALLOT_CACHE_MAX_MS, count * CACHE_PER_BALLOT_MS);

/** Collects stream events. The busier governance is, the longer its changes are batched. */
export class RefreshSchedule {
  /** @type {Set<'block' | 'gov'>} */
  #changed = new Set();
  /** @type {{at: number, count: number}[]} */
  #activity = [];
  #loadedAt = 0;

  /** A new screen is loading, so it will include all changes so far. */
  reset() {
    this.#changed.clear();
    this.#loadedAt = Date.now();
  }

  /**
   * @param {string} event `block`, or `gap` if anything may have happened
   * @param {{govEvents?: number}} data
   */
  record(event, { govEvents = 0 }) {
    const now = Date.now();
    this.#changed.add('block');
    if (event === 'gap' || govEvents > 0) this.#changed.add('gov');
    this.#activity = this.#activity.filter(({ at }) => now - at < ACTIVITY_WINDOW_MS);
    if (govEvents > 0) this.#activity.push({ at: now, count: govEvents });
  }

  /**
   * Removes and returns the topics to reload now.
   * @param {number} rateLimitedAt the time of the last status 429
   */
  takeDue(rateLimitedAt) {
    const now = Date.now();
    /** @type {Set<'block' | 'gov'>} */
    const due = new Set();
    if (now - rateLimitedAt < RATE_LIMIT_PAUSE_MS) return due;
    if (this.#changed.delete('block')) due.add('block');
    const events = this.#activity.reduce((sum, { count }) => sum + count, 0);
    const delayMs = Math.min(CACHE_MS, events * DELAY_PER_EVENT_MS);
    if (now - this.#loadedAt >= delayMs && this.#changed.delete('gov')) {
      due.add('gov');
      this.#loadedAt = now;
    }
    return due;
  }
}
