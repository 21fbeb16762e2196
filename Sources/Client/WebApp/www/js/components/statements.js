// Views that statements and the report share: ledgers, missing blocks and compounded rewards.

import { chainNow } from '../model/clock.js';
import { chain } from '../model/session.js';
import { exact } from '../model/text/format.js';
import {
  DAY_MS,
  Statement,
  dailyRewards,
  gapText,
  periodOf,
  utcDay,
} from '../model/treasury/statements.js';
import { html } from './dom.js';
import {
  asked,
  bold,
  caution,
  column,
  link,
  paragraph,
  small,
  table,
  trouble,
  untranslated,
} from './parts.js';
import { daysOf, thisYear } from './period.js';
import { sure } from './verification.js';

/** @typedef {Record<string, any>} Fields */

const REWARD_DAYS = 30;
/** Keeps a busy account's screen within the node's rate limit. */
const REWARD_PAGES_MAX = 20;

/** @type {(data: Fields, value: bigint | string) => unknown} */
export function ledgerAmount({ unit }, value) {
  const number = BigInt(value);
  const [whole, fraction] = exact(number < 0n ? -number : number, unit.decimals).split('.');
  return untranslated([
    `${number < 0n ? '−' : ''}${whole}`,
    html`<span class="fraction">${fraction && `.${fraction}`}</span>`,
  ]);
}

/** @type {(name: unknown, cells: unknown[], tone?: string) => unknown} */
export const ledgerRow = (name, cells, tone) =>
  html`<tr class="${tone}"><th scope="row">${name}</th>
    ${cells.map((cell) => html`<td class="n">${cell}</td>`)}</tr>`;

/**
 * Unlike `table`, it keeps its columns on a phone.
 * @type {(headings: unknown[], rows: unknown) => unknown}
 */
export const ledger = (headings, rows) => html`<div class="scroll"><table class="ledger"><thead><tr>
  ${headings.map((name, index) => html`<th scope="col" class="${index > 0 && 'n'}">${name}</th>`)}
  </tr></thead><tbody>${rows}</tbody></table></div>`;

/** @param {Statement} statement */
export const gapNotice = ({ missing }) =>
  missing.length > 0 &&
  caution(
    'care',
    'Part of this period is missing.',
    'Use an archive node for complete records.',
    missing.map((gap) => paragraph(`${gapText(gap)} The gap ends on ${utcDay(gap.untilMs)}.`)),
  );

/**
 * Never throws, so that the rest of the account still shows.
 * @param {string} address
 * @param {string | null} until the last day; today by default
 */
export async function loadRewards(address, until) {
  try {
    const { untilMs = 0 } = periodOf(null, until || utcDay(chainNow()));
    const period = { sinceMs: Math.max(0, untilMs - REWARD_DAYS * DAY_MS), untilMs };
    return { statement: await new Statement(address, 0, period).read(REWARD_PAGES_MAX) };
  } catch (problem) {
    return { problem };
  }
}

/** @type {(address: string, rewards: Fields) => unknown} */
export function rewardHistory(address, { statement, problem }) {
  if (problem) return trouble(problem, 'Compounded rewards cannot be shown.');
  const { items, period, opening, isComplete } = statement;
  const [since, until, before] = [period.sinceMs, period.untilMs - 1, period.sinceMs - 1].map(
    utcDay,
  );
  const days = dailyRewards(items);
  const total = days.reduce((sum, [, amount]) => sum + amount, 0n);
  const earlier = asked(`accounts/${address}`, { kind: 'rewards', until: before });
  const years = [thisYear() - 1, thisYear()].map((year) =>
    link(asked(`statements/${address}`, daysOf(year)), `Rewards in ${year}`, 'button plain slim'),
  );
  return [
    paragraph(years, 'row'),
    html`<h3>Compounded rewards</h3>`,
    gapNotice(statement),
    opening &&
      paragraph([
        (!isComplete || statement.missing.length > 0) && 'At least ',
        bold(sure(null, chain.exact(total))),
        ` accrued to this stake from ${since} to ${until} (UTC).`,
      ]),
    !isComplete && small('This account has too many entries to read here. See its statement.'),
    days.length > 0 &&
      column(
        table(
          [
            ['Day', ([day]) => day],
            ['Reward', ([, amount]) => chain.exact(amount), 'n'],
          ],
          days,
        ),
      ),
    paragraph(
      [
        opening?.height > 0 && link(earlier, 'Earlier rewards'),
        link(asked(`statements/${address}`, { since, until }), 'Statement for this period'),
      ],
      'row',
    ),
  ];
}
