// The period and asset of a statement or report, as kept in its link.

import { chainNow } from '../model/clock.js';
import { learnUnit, units } from '../model/light/seal.js';
import { chain } from '../model/session.js';
import { html } from './dom.js';
import { asked, field, form, goTo, link, select } from './parts.js';

/** @typedef {{since: string, until: string, asset: number}} Selection */

/** Each symbol takes one request, and anyone can send an account new tokens. */
const SYMBOLS_MAX = 20;

/** @type {(page: Record<string, any>) => Selection} */
export const selectionOf = ({ query }) => ({
  since: query.get('since') ?? '',
  until: query.get('until') ?? '',
  asset: Number(query.get('asset')) || 0,
});

export const thisYear = () => new Date(chainNow()).getUTCFullYear();

/** @param {number} year */
export const daysOf = (year) => ({ since: `${year}-01-01`, until: `${year}-12-31` });

/** @type {(path: string, selection: Selection) => unknown} */
export const yearLinks = (path, selection) =>
  [thisYear() - 1, thisYear()].map((year) =>
    link(asked(path, { ...selection, ...daysOf(year) }), year),
  );

/** @param {number[]} assets */
export const learnSymbols = (assets) =>
  Promise.all(assets.filter(Boolean).slice(0, SYMBOLS_MAX).map(learnUnit));

/** @param {Selection} selection */
export const periodFlags = ({ since, until }) =>
  `${since && ` --since ${since}`}${until && ` --until ${until}`}`;

/** @type {(path: string, text: string, selection: Selection, assets?: number[]) => unknown} */
export function periodForm(path, text, { since, until, asset }, assets = []) {
  const choices = [...new Set([0, asset, ...assets])].map((id) => [
    id,
    (id ? units.get(id) : chain)?.symbol.toUpperCase() ?? `Asset ${id}`,
  ]);
  return form(
    (/** @type {FormData} */ typed) => goTo(path, typed),
    text,
    html`<div class="thirds">
    ${field({ name: 'since', label: 'First day (UTC)', type: 'date', value: since })}
    ${field({ name: 'until', label: 'Last day (UTC)', type: 'date', value: until })}
    ${choices.length > 1 && select('asset', 'Asset', choices, `${asset}`)}</div>`,
    'plain',
  );
}
