// A draft's revision history, with a comparison of any two revisions.

import { hasPart, isRanked, optionsOf } from '../client/index.js';
import { diff, textDiff } from '../model/text/diff.js';
import { date, grouped } from '../model/text/format.js';
import { proposalDetails } from './details.js';
import { html } from './dom.js';
import { actionSentences } from './options.js';
import {
  inFull,
  mono,
  paragraph,
  plainText,
  section,
  select,
  soft,
  terms,
  userText,
} from './parts.js';
import { bidPeriod, fill, particulars } from './say.js';
import { archiveStatus } from './verification.js';

/** @typedef {Record<string, any>} Fields */

const EMPTY = { title: '', body: '', actions: [], options: [], conditions: [], documents: [] };
const CONTEXT_LINES = 2;

/** @type {Record<string, (content: unknown) => unknown>} */
const MARKS = {
  same: (content) => content,
  removed: (content) => html`<del><span class="hear">Removed: </span>${content}</del>`,
  added: (content) => html`<ins><span class="hear">Added: </span>${content}</ins>`,
};

/** @param {string} text */
function abridged(text) {
  const lines = text.split('\n');
  const skipped = lines.length - 2 * CONTEXT_LINES - 1;
  if (skipped < 2) return text;
  return [
    lines.slice(0, CONTEXT_LINES).join('\n'),
    html`<span class="gap">${skipped} unchanged lines</span>`,
    lines.slice(-CONTEXT_LINES - 1).join('\n'),
  ];
}

/** @type {(round: Fields) => Fields[]} */
const roundItems = ({ asset, budget, bids }) => [
  { budget: { asset, amount: budget } },
  ...bids.map((/** @type {Fields} */ bid) => ({ bid: { ...bid, asset } })),
];

/** @param {Fields} item of `actionItems` */
function itemText({ action, payment, budget, bid }) {
  if (payment) return fill('The treasury pays {amount} to {recipient}', payment, inFull);
  if (budget) return fill('The round’s budget is {amount}', budget);
  if (!bid) return actionSentences([action]);
  return [userText(bid.label), fill(' asks {amount} for {recipient}', bid, inFull), bidPeriod(bid)];
}

/**
 * Lists each payment and bid separately, so that one changed row of a payroll stands out.
 * @type {(revision: Fields) => Fields[]}
 */
const actionItems = (revision) =>
  (isRanked(revision) ? optionsOf(revision) : [revision]).flatMap(({ label, actions }) =>
    actions.flatMap((/** @type {Fields} */ action) =>
      action.type === 'spend'
        ? action.payments.map((/** @type {Fields} */ payment) => ({ label, payment }))
        : action.type === 'fundingRound'
          ? roundItems(action)
          : { label, action },
    ),
  );

/** @type {[name: string, items: (revision: Fields) => any[], view: (item: any) => unknown][]} */
const LISTS = [
  ['Options', (revision) => optionsOf(revision).map(({ label }) => label), userText],
  [
    'Actions',
    actionItems,
    (item) => [item.label && paragraph(['If ', userText(item.label), ' wins:']), itemText(item)],
  ],
  [
    'Conditions',
    ({ conditions }) => conditions,
    (each) => particulars({ actions: [], conditions: [each] }),
  ],
  [
    'Attachments',
    ({ documents }) => documents,
    ({ name, length, root }) => [userText(name), `, ${grouped(length)} bytes, `, mono(root)],
  ],
];

/** Screens redraw with every block and keystroke, and a long text is slow to compare. */
let cached = { before: {}, after: {}, rows: /** @type {unknown[]} */ ([]) };

/**
 * @param {Fields} after
 * @param {Fields} [before] omit it to show `after` in full
 */
export function revisionDiff(after, before = EMPTY) {
  /** @type {(change: string, content: unknown) => unknown} */
  const mark = (change, content) => (before === EMPTY ? content : MARKS[change](content));
  if (cached.before !== before || cached.after !== after) {
    const rows = Object.entries({ title: 'Title', body: 'Description' }).map(([key, name]) => {
      const parts = textDiff(before[key], after[key]).map(({ change, items }) =>
        change === 'same' ? abridged(items.join('')) : mark(change, items.join('')),
      );
      return before[key] !== after[key] && [name, plainText(parts)];
    });
    cached = { before, after, rows };
  }
  const lists = LISTS.map(([name, itemsOf, view]) => {
    const [old, fresh] = [before, after].map((each) =>
      itemsOf(each).map((item) => JSON.stringify(item)),
    );
    const changed = diff(old, fresh)
      .filter(({ change }) => change !== 'same')
      .flatMap(({ change, items }) =>
        items.map((item) => html`<div class="item">${mark(change, view(JSON.parse(item)))}</div>`),
      );
    return changed.length > 0 && [name, changed];
  });
  const rows = [...cached.rows, ...lists];
  return rows.some(Boolean) ? terms(rows) : soft('No differences.');
}

/** @param {Fields} page */
function comparison({ data, state, set }) {
  /** @type {Fields[]} */
  const items = data.revisions.items;
  const after = items.find(({ number }) => number === state.revision) ?? items[0];
  const before = items.find(({ number }) => number === (state.base ?? after.number - 1));
  const choices = items.map(({ number, timeMs }) => [
    number,
    `Revision ${number}, ${date(timeMs)}`,
  ]);
  const bases = [
    [0, 'Nothing (full content)'],
    ...choices.filter(([number]) => number < after.number),
  ];
  /** @param {{target: HTMLSelectElement}} event */
  const choose = ({ target }) => set({ base: null, [target.name]: Number(target.value) });
  return html`<div class="thirds halves">
      ${select('revision', 'Show', choices, `${after.number}`, choose)}
      ${select('base', 'Compared with', bases, `${before?.number ?? 0}`, choose)}</div>
    ${revisionDiff(after, before)}${proposalDetails(after)}`;
}

/** @param {Fields} page */
export function revisionHistory(page) {
  const { proposal, revisions } = page.data;
  // A sole revision repeats the proposal, unless the node lacks its text.
  if (revisions.count < (hasPart(proposal, 'text') ? 2 : 1)) return null;
  return section(
    'revisions',
    'Revisions',
    revisions.items.length > 0 && comparison(page),
    archiveStatus(proposal, revisions, 'revision'),
  );
}
