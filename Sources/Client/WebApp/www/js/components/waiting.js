// Elected committees' motions that wait for objections: their status, and the list on Home.

import { hasOversight, isObjectionable } from '../client/index.js';
import { needsWait } from '../model/governance/roles.js';
import { list } from '../model/node.js';
import { chain, electedNames } from '../model/session.js';
import { date, exactDuration, inUnits, left } from '../model/text/format.js';
import { html } from './dom.js';
import {
  act,
  bold,
  folded,
  icon,
  link,
  listed,
  numbered,
  paragraph,
  section,
  small,
  soft,
  userText,
  whoAt,
} from './parts.js';
import { payeeNames, series } from './say.js';
import { sure } from './verification.js';

/** @typedef {Record<string, any>} Fields */

/** Far more than elected committees can queue, so that decoys cannot hide a motion. */
const MOTIONS_MAX = 100_000;

// MARK: One motion

/**
 * The short status of an open motion whose wait has begun or lapsed; otherwise false.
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
    ` After ${date(wait.lapseMs)}, it needs a new approval and wait.`,
  ];
}

/** @type {(motion: Fields, isObjected: boolean) => unknown} */
export const objectionLink = ({ id, wait }, isObjected) =>
  isObjected
    ? link(`proposals/${wait.suspension}`, 'You objected')
    : act('Object', `do/object?id=${id}`, `to motion ${id}`);

// MARK: Home

/**
 * The motions that holders can still stop, oldest first. No proof covers this list.
 * @returns {Promise<Fields[] | null>} null if the request failed
 */
export async function loadWaiting() {
  if (!hasOversight(chain)) return [];
  const motions = await list('motions', {}, MOTIONS_MAX).catch(() => null);
  return motions?.filter(isObjectionable).reverse() ?? null;
}

/** @param {Fields[]} motions */
function paymentText(motions) {
  const totals = motions.flatMap((each) => each.totals);
  const payees = motions.flatMap((each) => each.payees);
  const amounts = [...new Set(totals.map(({ asset }) => asset))].map((asset) => {
    const own = totals.filter((each) => each.asset === asset);
    const sum = own.reduce((all, { amount }) => all + BigInt(amount), 0n);
    return Number(asset) ? inUnits(sum, own[0]) : chain.exact(sum);
  });
  const target = payees.length > 0 && [' to ', payeeNames(payees)];
  return amounts.length > 0 && ['Pays ', bold(series(amounts)), target];
}

/** @param {Fields} motion */
const deadlineText = ({ wait: { ended, heldBy, endMs } }) => [
  !ended && `Object by ${date(endMs)} (${left(endMs)})`,
  heldBy != null && [!ended && ' · ', 'Held by ', numbered('proposal', heldBy)],
];

/** @param {Fields} motion */
const committeeName = ({ committee }) => whoAt(committee, `committees/${committee}`);

/** @type {(motion: Fields, isGrouped?: boolean) => unknown} */
function motionRow(motion, isGrouped) {
  const { id, title, unusual } = motion;
  return html`<div>${paragraph(bold(link(`motions/${id}`, [`Motion ${id}: `, userText(title)])))}
    ${paragraph(paymentText([motion]), 'small')}
    ${unusual.length > 0 && paragraph([icon('alert'), ' ', unusual.join(' ')], 'small care')}
    ${!isGrouped && small(committeeName(motion))}${small(deadlineText(motion))}</div>
    ${objectionLink(motion, motion.isObjected)}`;
}

/**
 * A hold covers all of a committee's waiting motions, so one objection serves the group.
 * @param {Fields[]} motions the routine ones of one committee
 */
function groupRow(motions) {
  if (motions.length === 1) return motionRow(motions[0]);
  const byUrgency = motions.toSorted(
    ({ wait: one }, { wait: other }) =>
      Number(one.ended) - Number(other.ended) || one.endMs - other.endMs,
  );
  const [first] = byUrgency;
  const target = byUrgency.find(({ isObjected }) => !isObjected) ?? first;
  const rows = listed('tasks', motions, (/** @type {Fields} */ each) => motionRow(each, true));
  return html`<div>${paragraph(bold(`${motions.length} routine motions`))}
    ${paragraph(paymentText(motions), 'small')}
    ${small(committeeName(first))}${small(deadlineText(first))}
    ${folded('Show each motion', rows)}</div> ${objectionLink(target, target.isObjected)}`;
}

/** @param {Fields[] | null} motions from `loadWaiting` and `withObjections` */
export function waitingSection(motions) {
  if (!motions) return soft('Could not check for committee decisions. Reload to retry.');
  if (!motions.length) {
    // A node could hide them all, so silence must not look like a proof.
    const canWait = Number(chain.parameter('gov.committeeDelay')) > 0 && electedNames.size > 0;
    return canWait && small(sure(null, 'This node reports no pending committee decisions.'));
  }
  const routine = motions.filter(({ unusual }) => !unusual.length);
  const groups = [
    ...motions.filter(({ unusual }) => unusual.length).map((each) => [each]),
    ...[...new Set(routine.map(({ committee }) => committee))].map((address) =>
      routine.filter(({ committee }) => committee === address),
    ),
  ];
  return section(
    'waiting',
    'Committee decisions',
    [listed('tasks waiting', groups, groupRow), small(sure(null, 'As this node reports them.'))],
    soft('These go ahead unless enough members object.'),
  );
}
