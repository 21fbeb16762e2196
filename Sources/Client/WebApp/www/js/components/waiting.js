// The status of an elected committee's motion that waits for objections.

import { needsWait } from '../model/governance/roles.js';
import { date, exactDuration } from '../model/text/format.js';
import { act, bold, link, numbered } from './parts.js';

/** @typedef {Record<string, any>} Fields */

/**
 * The short status of an open motion that has a wait or needs one; otherwise false.
 * @param {Fields} motion
 */
export function waitStanding(motion) {
  const { wait, due } = motion;
  if (!wait) return needsWait(motion) && 'Approve again';
  if (wait.heldBy != null) return 'Held';
  return wait.ended ? due && 'Ready to execute' : 'Waiting';
}

/**
 * Says when an open motion can execute. False if it need not wait.
 * @param {Fields} motion
 */
export function waitText(motion) {
  const { delay, wait, due } = motion;
  if (!wait) {
    if (!delay) return false;
    return needsWait(motion)
      ? `It needs a new wait before it can execute. Another approval starts a wait of
        ${exactDuration(delay)}.`
      : `Once approved, it waits ${exactDuration(delay)}, so that holders can object.`;
  }
  if (wait.heldBy != null) {
    const suspension = numbered('proposal', wait.heldBy);
    return [bold('Held'), ' until ', suspension, ', a vote to suspend the committee, has ended.'];
  }
  if (!wait.ended)
    return [bold(`Waiting until ${date(wait.endMs)}`), ', so that holders can object.'];
  return [
    bold(due ? 'Ready to execute.' : 'Its wait has ended.'),
    ` A member must execute it by ${date(wait.lapseMs)}.`,
  ];
}

/** @type {(motion: Fields, objection?: number) => unknown} */
export const objectionLink = ({ id }, objection) =>
  objection
    ? link(`proposals/${objection}`, 'You objected')
    : act('Object', `do/object?id=${id}`, `to motion ${id}`);
