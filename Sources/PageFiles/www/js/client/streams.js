// Schedules and milestones of treasury streams.

/** @typedef {Record<string, any>} Fields */

/** @typedef {{label: string, amount: string, after: number}} Milestone */
/** @typedef {Fields & {tranches?: {timeMs: number, amount: string}[]}} Schedule */
/** @typedef {Fields & {schedule: Schedule, managed?: Fields & {milestones: Milestone[]}}} Stream */

/** @param {Stream} stream */
export function streamKind({ managed, vesting }) {
  if (managed) return managed.milestones.length ? 'Grant' : 'Budget';
  return vesting ? 'Vesting' : 'Stream';
}

/** @param {Fields[]} items */
export const totalAmount = (items) => items.reduce((sum, { amount }) => sum + BigInt(amount), 0n);

/** @type {(schedule: Schedule, timeMs: number) => bigint} */
export function vestedAt({ tranches, amount, startMs, cliffMs, endMs }, timeMs) {
  if (tranches) return totalAmount(tranches.filter((each) => each.timeMs <= timeMs));
  if (timeMs >= endMs) return BigInt(amount);
  if (timeMs < cliffMs) return 0n;
  return (BigInt(amount) * BigInt(timeMs - startMs)) / BigInt(endMs - startMs);
}

/**
 * Payments fill a grant's milestones in order.
 * @param {Stream} stream
 */
export function milestonesOf({ managed, claimed, createdMs }) {
  let rest = BigInt(claimed);
  return (managed?.milestones ?? []).map(({ label, amount, after }) => {
    const paid = rest < BigInt(amount) ? rest : BigInt(amount);
    rest -= paid;
    return { label, amount, paid, unpaid: BigInt(amount) - paid, fromMs: createdMs + after };
  });
}

/**
 * A payment from a stream emits two events, which would read as two payments.
 * @type {<T extends Fields>(events: T[]) => T[]}
 */
export const withoutStreamTransfers = (events) =>
  events.filter(({ type, to, amount }, at) => {
    const next = events[at + 1];
    return !(
      type === 'transferred' &&
      next?.type === 'streamPaid' &&
      next.recipient === to &&
      next.amount === amount
    );
  });
