// Schedules and milestones of treasury streams.

import { wire } from '../../client/index.js';
import { chainNow } from '../clock.js';
import { date, inUnits } from '../text/format.js';

/** @typedef {Record<string, any>} Fields */

/** @typedef {{label: string, amount: string, after: number}} Milestone */
/** @typedef {Fields & {tranches?: {timeMs: number, amount: string}[]}} Schedule */
/** @typedef {Fields & {schedule: Schedule, managed?: Fields & {milestones: Milestone[]}}} Stream */

/** @param {Stream} stream */
export function streamKind({ managed, vesting }) {
  if (managed) return managed.milestones.length ? 'Grant' : 'Budget';
  return vesting ? 'Vesting' : 'Stream';
}

/** @type {(manager: string, streams: Stream[]) => Stream[]} */
export const nativeBudgets = (manager, streams) =>
  streams.filter(
    (each) => streamKind(each) === 'Budget' && !each.asset && each.managed?.manager === manager,
  );

/** @param {Fields[]} items */
export const totalAmount = (items) => items.reduce((sum, { amount }) => sum + BigInt(amount), 0n);

/**
 * When a linear schedule has vested `wanted`, which must not exceed its amount.
 * @type {(schedule: Schedule, wanted: bigint) => number}
 */
function vestingTime({ amount, startMs, cliffMs, endMs }, wanted) {
  const total = BigInt(amount);
  const elapsed = (wanted * BigInt(endMs - startMs) + total - 1n) / total;
  return Math.max(cliffMs, startMs + Number(elapsed));
}

/**
 * When a linear budget will have `amount` available; null if it ends first, or has tranches.
 * @type {(budget: Stream, amount: bigint) => number | null}
 */
function fundedFrom({ managed, schedule, claimed, total }, amount) {
  const wanted = BigInt(claimed) + amount;
  if (schedule.tranches || wanted > BigInt(total)) return null;
  // Dates show whole minutes.
  const fromMs = Math.ceil(vestingTime(schedule, wanted) / 60_000) * 60_000;
  return fromMs < managed?.expiresMs ? fromMs : null;
}

/**
 * Whether a budget will have `amount` when a motion that opens now has waited for `delay`.
 * @type {(budget: Stream, amount: bigint, delay?: number) => boolean}
 */
export function isFundedAfterWait(budget, amount, delay) {
  if (!delay) return false;
  const [fromMs, endMs] = [fundedFrom(budget, amount), chainNow() + delay];
  return fromMs !== null && fromMs <= endMs && endMs < budget.managed?.expiresMs;
}

/**
 * Why a budget cannot pay `amount` now, or after its manager's wait, if it cannot.
 * @param {Stream} budget
 * @param {bigint} amount
 * @param {{symbol: string, decimals: number}} unit
 * @param {number} [delay] how long the manager's motions wait
 */
export function budgetShortfall(budget, amount, unit, delay = 0) {
  const { managed } = budget;
  if (amount <= BigInt(managed?.available) || isFundedAfterWait(budget, amount, delay)) return null;
  const now = `This budget has only ${inUnits(managed?.available, unit)} available.`;
  const fromMs = fundedFrom(budget, amount);
  if (fromMs === null) return `${now} Pay a smaller amount.`;
  if (delay && chainNow() + delay >= managed?.expiresMs)
    return `${now} It expires before a motion’s wait would end.`;
  const later = `${inUnits(amount, unit)} from ${date(fromMs - delay)}`;
  return `${now} You can ${delay ? 'open a motion for' : 'pay'} ${later}.`;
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

/**
 * What an action moves into a new stream's account, or null if it creates no stream.
 * @type {(action: Fields) => {asset: number, amount: bigint} | null}
 */
export function fundingOf({ type, asset, amount, schedule, milestones }) {
  if (type === 'budget') return { asset, amount: BigInt(amount) };
  if (type === 'vesting') return { asset: 0, amount: BigInt(amount) };
  if (type === 'grant') return { asset: milestones[0]?.asset, amount: totalAmount(milestones) };
  if (type !== 'stream') return null;
  const isLinear = ['linear', 'relativeLinear'].includes(schedule.kind);
  return { asset, amount: totalAmount(isLinear ? [schedule] : schedule.tranches) };
}

/**
 * Finds the balance changes that fund a dry run's new streams. Their addresses mean nothing yet,
 * because another proposal may take the same stream numbers first. An ambiguous change is left
 * out, so that a payee cannot pass for a budget.
 * @type {(dryRun: Fields, actions: Fields[]) => Map<Fields, string>} the action type by change
 */
export function streamFundings({ changes, changesOmitted }, actions) {
  const found = new Map();
  // A contract can pay any amount to accounts that no action names.
  if (changesOmitted || actions.some(({ type }) => wire.fieldsOf(type)?.depositMax)) return found;
  const payees = actions
    .flatMap((action) => (fundingOf(action) ? [] : (action.payments ?? action.supply ?? action)))
    .map(({ recipient }) => recipient);
  const fundings = actions.flatMap((action) => {
    const funding = fundingOf(action);
    return funding ? { ...funding, type: action.type } : [];
  });
  for (const { asset, amount, type } of fundings) {
    const alike = fundings.filter((each) => each.asset === asset && each.amount === amount);
    const matches = changes.filter(
      (/** @type {Fields} */ each) =>
        each.account &&
        !payees.includes(each.account) &&
        each.asset === asset &&
        BigInt(each.newAmount) - BigInt(each.oldAmount) === amount,
    );
    if (matches.length !== alike.length) continue;
    for (const change of matches)
      found.set(change, alike.every((each) => each.type === type) ? type : 'stream');
  }
  return found;
}
