// An account's or the treasury's statement for a period, and its CSV export.

import { addressBytes } from '../client/address.js';
import { capital, exact, grouped, inUnits } from '../client/format.js';
import { learnUnit, unitOf, units } from '../client/light/seal.js';
import { pageProblem } from '../client/node.js';
import { chain } from '../client/session.js';
import { statementCSV } from '../client/statement-csv.js';
import { Statement, periodOf } from '../client/statements.js';
import { html } from '../components/dom.js';
import {
  bold,
  button,
  field,
  form,
  goTo,
  heading,
  link,
  mono,
  numbered,
  paragraph,
  save,
  section,
  select,
  small,
  soft,
  table,
  terminal,
  terms,
  trouble,
  userText,
  who,
} from '../components/parts.js';
import { gapNotice } from '../components/statements.js';
import { sure } from '../components/verification.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../client/numbers.js').Unit} Unit */

const PAGES_PER_STEP = 3;
/** Each symbol takes one request, and anyone can send an account new tokens. */
const SYMBOLS_MAX = 20;
/** Matches `AccountStatement.assetsMax`. */
const ASSETS_MAX = 100;

/** @param {Fields} page */
const addressOf = ({ id }) => (id === 'treasury' ? chain.treasury : id);

/** @param {Fields} page */
const daysOf = ({ query }) => ({
  since: query.get('since') ?? '',
  until: query.get('until') ?? '',
});

/** @param {Fields} page */
export async function load(page) {
  // Loads once, because a statement is pinned to its closing block.
  if (page.data) return page.data;
  if (!addressBytes(addressOf(page), chain.prefix)) {
    throw pageProblem('address', 'This is not an address on this chain.', 'Check the link.');
  }
  const { since, until } = daysOf(page);
  const asset = Number(page.query.get('asset')) || 0;
  try {
    const statement = new Statement(addressOf(page), asset, periodOf(since, until));
    const unit = await unitOf(asset);
    await statement.read(PAGES_PER_STEP);
    await Promise.all(statement.assets.filter(Boolean).slice(0, SYMBOLS_MAX).map(learnUnit));
    return { statement, unit };
  } catch (problem) {
    return { problem };
  }
}

/**
 * Runs one task at a time, and keeps its progress or failure for the place that started it.
 * @type {(page: Fields, place: string, task: () => Promise<unknown>) => () => Promise<void>}
 */
const exclusively = (page, place, task) => async () => {
  if (page.state.progress) return;
  page.set({ place, progress: 'Loading…', problem: null });
  await task().catch((problem) => page.set({ problem }));
  page.set({ progress: null });
};

/** @type {(page: Fields, place: string) => unknown} */
function taskStatus({ state }, place) {
  const status = state.problem ? trouble(state.problem) : small(state.progress);
  return html`<div role="status">${state.place === place && status}</div>`;
}

/** @type {(page: Fields, assets: number[], mark?: string) => Promise<void>} */
async function download(page, assets, mark) {
  const { address, period } = page.data.statement;
  const parts = [];
  for (const asset of assets) {
    const [statement, unit] = [new Statement(address, asset, period), await unitOf(asset)];
    while (!statement.isComplete) {
      await statement.read(PAGES_PER_STEP);
      if (!page.isOpen()) return;
      page.set({
        progress: `Read ${grouped(statement.items.length)} ${unit.symbol.toUpperCase()} entries…`,
      });
    }
    parts.push({ statement, unit });
  }
  const name = ['statement', page.id, ...Object.values(daysOf(page))].filter(Boolean).join('-');
  save(`${name}.csv`, statementCSV(parts, address, mark));
}

/** @param {Fields} page */
function controls(page) {
  const { since, until } = daysOf(page);
  const asset = Number(page.query.get('asset')) || 0;
  const choices = [...new Set([0, asset, ...(page.data.statement?.assets ?? [])])].map((id) => [
    id,
    (id ? units.get(id) : chain)?.symbol.toUpperCase() ?? `Asset ${id}`,
  ]);
  /** @param {FormData} typed */
  const show = (typed) => goTo(`statements/${page.id}`, typed);
  return form(
    show,
    'Show statement',
    html`<div class="thirds">
    ${field({ name: 'since', label: 'First day (UTC)', type: 'date', value: since })}
    ${field({ name: 'until', label: 'Last day (UTC)', type: 'date', value: until })}
    ${choices.length > 1 && select('asset', 'Asset', choices, `${asset}`)}</div>`,
    'plain',
  );
}

/** @param {Fields} page */
function summary(page) {
  const { statement, unit } = page.data;
  const { opening, closing, asset, assets, isComplete } = statement;
  const positions = Object.entries({ Opening: opening, Closing: closing }).map(
    ([name, each]) =>
      each && [
        `${name} balance`,
        [
          bold(sure(null, inUnits(each.balance, unit))),
          each.stake !== '0' && [' and ', sure(null, inUnits(each.stake, unit)), ' of stake'],
        ],
        each.height ? `After block ${each.height}` : 'At genesis',
      ],
  );
  /** @type {(label: string, ids: number[], tone?: string, mark?: string) => unknown} */
  const exporter = (label, ids, tone, mark) =>
    button(
      label,
      exclusively(page, 'summary', () => download(page, ids, mark)),
      tone,
    );
  const result = isComplete
    ? 'The opening balance plus all entries equals the closing balance.'
    : 'Only the first entries are shown. The download has all of them.';
  return section('summary', 'Summary', [
    gapNotice(statement),
    opening ? [terms(positions), small(result)] : soft('This node has no records of this period.'),
    paragraph(
      [
        exporter('Download CSV', assets, ''),
        assets.length > 1 && exporter(`Download ${unit.symbol.toUpperCase()} only`, [asset]),
        exporter('Download with decimal commas', assets, undefined, ','),
      ],
      'row',
    ),
    assets.length >= ASSETS_MAX &&
      small(
        'This account may have held more assets than the file covers. Export those with the CLI.',
      ),
    taskStatus(page, 'summary'),
  ]);
}

/** @param {Fields} entry */
function description({ kind, amount, counterparty, proposal, memo }) {
  const relation = amount === '0' ? 'with ' : amount < 0 ? 'to ' : 'from ';
  const isOwnFee = kind === 'fee' && amount < 0;
  const isCompounded = kind === 'reward' && amount === '0';
  return html`<div>${isCompounded ? 'Compounded reward' : capital(kind)}
    ${counterparty && !isOwnFee && [relation, who(counterparty)]}
    ${proposal != null && ['(', numbered('proposal', proposal), ')']}
    ${kind === 'unrecorded' && small('The net change in blocks that this node lacks')}
    ${memo && small(userText(memo))}</div>`;
}

/** @param {Fields} page */
function entries(page) {
  /** @type {{statement: Statement, unit: Unit}} */
  const { statement, unit } = page.data;
  const { items, isComplete } = statement;
  /** @param {string | bigint} value */
  const plain = (value) => exact(value, unit.decimals);
  /** @param {bigint} value */
  const signed = (value) => (value < 0n ? `−${plain(-value)}` : value ? `+${plain(value)}` : '–');
  /** @type {Parameters<typeof table>[0]} */
  const columns = [
    [
      'Time (UTC)',
      ({ time, tx, height }) =>
        link(tx ? `txs/${tx}` : `blocks/${height}`, time.slice(0, 16).replace('T', ' ')),
    ],
    ['Entry', description],
    ['Amount', ({ amount }) => signed(BigInt(amount)), 'n'],
    ['Balance', ({ balance }) => plain(balance), 'n'],
  ];
  if (items.some(({ stakeChange }) => stakeChange !== '0')) {
    columns.push(
      ['Stake change', ({ stakeChange }) => signed(BigInt(stakeChange)), 'n'],
      ['Stake', ({ stake }) => plain(stake), 'n'],
    );
  }
  return section(
    'entries',
    'Entries',
    [
      items.length ? table(columns, items) : isComplete && soft('No entries in this period.'),
      !isComplete &&
        button(
          'More entries',
          exclusively(page, 'entries', () => statement.read(PAGES_PER_STEP)),
        ),
      taskStatus(page, 'entries'),
    ],
    small(`In ${unit.symbol.toUpperCase()}, oldest first. Balances and entries are not verified.`),
  );
}

/** @param {Fields} page */
export function view(page) {
  const { statement, problem } = page.data;
  const flags = Object.entries(daysOf(page)).map(([name, day]) => day && ` --${name} ${day}`);
  return [
    heading('Statement', '', who(addressOf(page)), [
      paragraph(mono(addressOf(page)), 'soft'),
      controls(page),
    ]),
    problem
      ? trouble(problem)
      : [
          summary(page),
          statement.opening && entries(page),
          terminal(`account history ${page.id}${flags.join('')} --csv statement.csv`),
        ],
  ];
}
