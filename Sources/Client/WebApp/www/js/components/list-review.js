// The rows of a payment list in its review, and the largest payments among them.

import { html } from './dom.js';
import { bdi, icon, inFull, listed, section, untranslated, userText } from './parts.js';
import { amountOf } from './say.js';

/** @import { BulkRow } from '../model/bulk/journal.js' */

const LARGEST_SHOWN = 3;
/** A payment of at least this many times the median is flagged. */
const OUTLIER_FACTOR = 3n;

/** @param {BulkRow} row */
const sizeOf = ({ action }) => BigInt(action.amount);

/** @type {(row: BulkRow, remark?: unknown) => unknown} */
export const rowView = ({ label, name, action: { to, amount, asset } }, remark) =>
  html`<b class="amount">${amountOf(amount, asset)}</b>
    <span class="soft">${bdi(label)}${name && [': ', untranslated(userText(name))]}</span>
    ${to && inFull(to)}${remark}`;

/** @param {BulkRow[]} rows of one asset */
function aboveMedian(rows) {
  const sorted = [...rows].sort((one, other) => Number(sizeOf(other) - sizeOf(one)));
  // A motion's author can include payments of zero.
  const median = sizeOf(sorted[Math.floor(sorted.length / 2)]) || 1n;
  return sorted.flatMap((row, at) => {
    const factor = sizeOf(row) / median;
    if (factor < OUTLIER_FACTOR)
      return at < LARGEST_SHOWN && sizeOf(row) > median ? rowView(row) : [];
    const remark = html`<p class="care">${icon('alert')} At least ${factor} times the median payment
      of ${amountOf(median, row.action.asset)}</p>`;
    return rowView(row, remark);
  });
}

/** @param {BulkRow[]} rows */
export function largestPayments(rows) {
  const views = [...new Set(rows.map(({ action }) => action.asset))].flatMap((asset) =>
    aboveMedian(rows.filter(({ action }) => action.asset === asset)),
  );
  return (
    views.length > 0 &&
    section(
      'largest',
      'Largest payments',
      listed('payees', views, (/** @type {unknown} */ view) => view),
    )
  );
}
