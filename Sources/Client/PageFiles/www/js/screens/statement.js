// An account's or the treasury's statement for a period, and its CSV export.

import { addressBytes } from '../client/address.js';
import { learnUnit, unitOf, units } from '../client/light/seal.js';
import { pageProblem } from '../client/node.js';
import { chain } from '../client/session.js';
import { capital, exact, inUnits } from '../client/text/format.js';
import { CONSOLIDATED, Statement, periodOf } from '../client/treasury/statements.js';
import { html } from '../components/dom.js';
import { exclusively, statementDownloads, taskStatus } from '../components/downloads.js';
import {
  asked,
  bold,
  button,
  field,
  form,
  goTo,
  heading,
  inFull,
  link,
  numbered,
  paragraph,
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
/** @typedef {import('../client/text/numbers.js').Unit} Unit */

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
  if (page.id !== CONSOLIDATED && !addressBytes(addressOf(page), chain.prefix)) {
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
  const { opening, closing, assets, isComplete } = statement;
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
  const file = ['statement', page.id, ...Object.values(daysOf(page))].filter(Boolean).join('-');
  const result = isComplete
    ? 'The opening balance plus all entries equals the closing balance.'
    : 'Only the first entries are shown. The download has all of them.';
  return section('summary', 'Summary', [
    gapNotice(statement),
    opening ? [terms(positions), small(result)] : soft('This node has no records of this period.'),
    statementDownloads(page, statement, file, unit.symbol.toUpperCase()),
    assets.length >= ASSETS_MAX &&
      small(
        'This account may have held more assets than the file covers. Export those with the CLI.',
      ),
  ]);
}

/** @param {Fields} entry */
function description({ kind, amount, counterparty, proposal, motions = [], memo }) {
  const relation = amount === '0' ? 'with ' : amount < 0 ? 'to ' : 'from ';
  const isOwnFee = kind === 'fee' && amount < 0;
  const isCompounded = kind === 'reward' && amount === '0';
  return html`<div>${isCompounded ? 'Compounded reward' : capital(kind)}
    ${counterparty && !isOwnFee && [relation, who(counterparty)]}
    ${proposal != null && ['(', numbered('proposal', proposal), ')']}
    ${[...motions].map((id) => [' (', numbered('motion', id), ')'])}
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
  if (page.id === CONSOLIDATED)
    columns.splice(1, 0, ['Account', ({ account }) => account && who(account)]);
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
function header(page) {
  const address = addressOf(page);
  /** @type {(id: string, text: string) => unknown} */
  const other = (id, text) => paragraph(link(asked(`statements/${id}`, page.query), text));
  if (address === CONSOLIDATED) {
    return heading('Consolidated statement', '', who(chain.treasury), [
      soft(`The treasury and all budgets, grants and streams that it funded. Transfers between them
        are left out.`),
      other('treasury', 'Show the treasury alone'),
      controls(page),
    ]);
  }
  return heading('Statement', '', '', [
    paragraph(inFull(address)),
    address === chain.treasury && other(CONSOLIDATED, 'Include budgets, grants and streams'),
    controls(page),
  ]);
}

/** @param {Fields} page */
export function view(page) {
  const subject = page.id === CONSOLIDATED ? 'treasury --consolidated' : page.id;
  const { statement, problem } = page.data;
  const flags = Object.entries(daysOf(page)).map(([name, day]) => day && ` --${name} ${day}`);
  return [
    header(page),
    problem
      ? trouble(problem)
      : [
          summary(page),
          statement.opening && entries(page),
          terminal(`account history ${subject}${flags.join('')} --csv statement.csv`),
        ],
  ];
}
