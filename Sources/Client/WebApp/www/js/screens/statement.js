// An account's or the treasury's statement for a period, and its CSV export.

import { addressBytes } from '../client/index.js';
import { unitOf } from '../model/light/seal.js';
import { pageProblem } from '../model/node.js';
import { chain } from '../model/session.js';
import { capital, exact, inUnits } from '../model/text/format.js';
import { labelOf, markShown } from '../model/text/labels.js';
import {
  CONSOLIDATED,
  Statement,
  isInCategory,
  periodOf,
  yearlyTotals,
} from '../model/treasury/statements.js';
import { html } from '../components/dom.js';
import { exclusively, statementDownloads, taskStatus } from '../components/downloads.js';
import {
  asked,
  bold,
  button,
  folded,
  heading,
  inFull,
  link,
  numbered,
  paragraph,
  section,
  small,
  soft,
  stepwise,
  table,
  terminal,
  terms,
  trouble,
  userText,
  who,
} from '../components/parts.js';
import {
  learnSymbols,
  periodFlags,
  periodForm,
  selectionOf,
  yearLinks,
} from '../components/period.js';
import { gapNotice, ledger, ledgerAmount, ledgerRow } from '../components/statements.js';
import { sure } from '../components/verification.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../client/index.js').Unit} Unit */

/** Read before the first draw. */
const PAGES_FIRST = 3;
/** Totals need the whole period. A mainnet staker gets about 15 pages of rewards a year. */
const PAGES_PER_STEP = 50;
/** Matches `AccountStatement.assetsMax`. */
const ASSETS_MAX = 100;
/** Their labels take one request. */
const STREAMS_MAX = 50;

/** @param {Fields} page */
const addressOf = ({ id }) => (id === 'treasury' ? chain.treasury : id);

/** @param {Fields} page the report links each total to the entries of its category */
const categoryOf = ({ id, query }) => (id === CONSOLIDATED ? query.get('category') : null);

/** @param {Fields} page */
export async function load(page) {
  // Loads once, because a statement is pinned to its closing block.
  if (page.data) return page.data;
  if (page.id !== CONSOLIDATED && !addressBytes(addressOf(page), chain.prefix)) {
    throw pageProblem('address', 'This is not an address on this chain.', 'Check the link.');
  }
  const { since, until, asset } = selectionOf(page);
  try {
    const statement = new Statement(addressOf(page), asset, periodOf(since, until));
    const unit = await unitOf(asset);
    await statement.read(PAGES_FIRST, page.isOpen);
    await learnSymbols(statement.assets);
    const data = { statement, unit };
    if (!statement.isComplete) readInBackground(page, data);
    return data;
  } catch (problem) {
    return { problem };
  }
}

/** @type {(page: Fields, data: Fields) => Promise<void>} */
async function readInBackground(page, data) {
  data.isReading = true;
  try {
    await data.statement.read(PAGES_PER_STEP, page.isOpen);
  } catch (problem) {
    data.problem = problem;
  }
  data.isReading = false;
  page.redraw();
}

/** @param {Fields} page */
function controls(page) {
  const [path, selection] = [`statements/${page.id}`, selectionOf(page)];
  const { since, until, asset } = selection;
  return [
    paragraph(
      [yearLinks(path, selection), (since || until) && link(asked(path, { asset }), 'All years')],
      'row',
    ),
    folded(
      'Other period or asset',
      periodForm(path, 'Show statement', selection, page.data.statement?.assets),
    ),
  ];
}

/** @param {Fields} page */
const periodText = (page) => {
  const { since, until } = selectionOf(page);
  return page.data.statement && `${since || 'Genesis'} to ${until || 'date'} (UTC)`;
};

/** @type {Record<string, string>} the other kinds need only a capital */
const KIND_NAMES = {
  reward: 'Staking rewards',
  transfer: 'Transfers',
  spend: 'Treasury payments',
  stream: 'Budgets, grants and vesting',
  'stream.budget': 'Budget payments',
  'stream.grant': 'Grants',
  'stream.vesting': 'Vesting',
  'stream.stream': 'Other streams',
  deposit: 'Deposits',
  refund: 'Deposit refunds',
  fee: 'Fees paid',
  fees: 'Share of fees',
};

/**
 * Tells a payee's streams apart by their labels. An entry without such a label keeps its kind.
 * @param {Statement} statement
 */
function withStreamKinds({ address, items }) {
  const streams = items.filter(({ kind }) => kind === 'stream');
  const parties = new Set(streams.flatMap(({ counterparty }) => counterparty ?? []));
  if ([CONSOLIDATED, chain.treasury].includes(address) || parties.size > STREAMS_MAX) return items;
  for (const party of parties) markShown(party);
  return items.map((entry) => {
    const kind = `${entry.kind}.${labelOf(entry.counterparty ?? '')?.kind}`;
    return kind in KIND_NAMES ? { ...entry, kind } : entry;
  });
}

/** @type {(kind: string, amount: bigint) => string} */
function kindName(kind, amount) {
  if (kind !== 'invitation') return KIND_NAMES[kind] ?? capital(kind);
  return amount > 0n ? 'Invitations refunded or received' : 'Invitations sent';
}

/** @param {Fields} data */
function totals(data) {
  /** @type {(name: string, lines: [string, bigint][]) => unknown} */
  const totalRow = (name, lines) =>
    ledgerRow(
      name,
      [
        ledgerAmount(
          data,
          lines.reduce((sum, [, each]) => sum + each, 0n),
        ),
      ],
      'total',
    );
  /** @param {[string, bigint]} line */
  const detailRow = ([kind, amount]) =>
    ledgerRow(kindName(kind, amount), [ledgerAmount(data, amount)], 'detail');
  const rows = yearlyTotals(withStreamKinds(data.statement)).map(([year, kinds]) => {
    // Unbonding locked tokens returns them to their stream, which pays them again once they vest.
    const vesting = kinds.get('stream.vesting');
    if (vesting && vesting.gained + vesting.lost >= 0n)
      Object.assign(vesting, { gained: vesting.gained + vesting.lost, lost: 0n });
    /** @type {(side: 'gained' | 'lost') => [string, bigint][]} */
    const linesOf = (side) =>
      [...kinds].flatMap(([kind, sums]) => (sums[side] ? [[kind, sums[side]]] : []));
    const received = linesOf('gained').sort(([, one], [, other]) => Number(other - one));
    // Members come here for their staking income, which is rarely the largest amount.
    received.sort(([one], [other]) => +(other === 'reward') - +(one === 'reward'));
    const paid = linesOf('lost').sort(([, one], [, other]) => Number(one - other));
    return [
      totalRow(`Total received in ${year}`, received),
      received.map(detailRow),
      totalRow(`Total paid in ${year}`, paid),
      paid.map(detailRow),
      totalRow(`Net change in ${year}`, [...received, ...paid]),
    ];
  });
  return (
    rows.length > 0 &&
    section(
      'totals',
      data.statement.isComplete ? 'Totals by year' : 'Totals so far',
      ledger(['Category', 'Amount'], rows),
      small(
        `In ${data.unit.symbol.toUpperCase()}, for the balance and stake together. Not verified.`,
      ),
    )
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
  const { since, until } = selectionOf(page);
  const file = ['statement', page.id, since, until].filter(Boolean).join('-');
  const result = isComplete
    ? 'The opening balance plus all entries equals the closing balance.'
    : 'Only the first entries are loaded. The download has all of them.';
  return section('summary', 'Summary', [
    opening ? [terms(positions), small(result)] : soft('This node has no records of this period.'),
    statementDownloads(page, statement, file, unit.symbol.toUpperCase()),
    assets.length >= ASSETS_MAX &&
      small(
        'This account may have held more assets than the file covers. Export those with the CLI.',
      ),
  ]);
}

/** @param {Fields} entry */
function description({ kind, amount, counterparty, proposal, proposalTitle, motions = [], memo }) {
  const relation = amount === '0' ? 'with ' : amount < 0 ? 'to ' : 'from ';
  // A stream's name already has the title.
  const title = kind !== 'stream' && proposalTitle && [': ', userText(proposalTitle)];
  const isOwnFee = kind === 'fee' && amount < 0;
  const isCompounded = kind === 'reward' && amount === '0';
  const name = kind === 'stream' ? 'Payment' : capital(kind);
  return html`<div>${isCompounded ? 'Compounded reward' : name}
    ${counterparty && !isOwnFee && [relation, who(counterparty)]}
    ${proposal != null && ['(', numbered('proposal', proposal), title, ')']}
    ${[...motions].map((id) => [' (', numbered('motion', id), ')'])}
    ${kind === 'unrecorded' && small('The net change in blocks that this node lacks')}
    ${memo && small(userText(memo))}</div>`;
}

/** @param {Fields} page */
function entries(page) {
  /** @type {{statement: Statement, unit: Unit}} */
  const { statement, unit } = page.data;
  const { isComplete } = statement;
  const items = statement.items.filter(isInCategory(categoryOf(page))).reverse();
  const total = items.reduce((sum, { amount }) => sum + BigInt(amount), 0n);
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
  ];
  if (!categoryOf(page)) columns.push(['Balance', ({ balance }) => plain(balance), 'n']);
  if (page.id === CONSOLIDATED)
    columns.splice(1, 0, ['Account', ({ account }) => account && who(account)]);
  if (items.some(({ stakeChange }) => stakeChange !== '0')) {
    columns.push(
      ['Stake change', ({ stakeChange }) => signed(BigInt(stakeChange)), 'n'],
      ['Stake', ({ stake }) => plain(stake), 'n'],
    );
  }
  // A report's entries are printed to support its total, so none may be left out.
  const rows = () =>
    categoryOf(page)
      ? table(columns, items)
      : stepwise(page, items, (shown) => table(columns, shown));
  return section(
    'entries',
    'Entries',
    [
      categoryOf(page) &&
        paragraph(bold(`${isComplete ? 'Total' : 'Total so far'}: ${signed(total)}`)),
      page.data.isReading
        ? soft('Loading later entries…')
        : !isComplete &&
          button(
            'Load later entries',
            exclusively(page, 'entries', () => statement.read(PAGES_PER_STEP, page.isOpen)),
          ),
      taskStatus(page, 'entries'),
      items.length ? rows() : isComplete && soft('No entries in this period.'),
    ],
    small(`In ${unit.symbol.toUpperCase()}, newest first. Balances and entries are not verified.`),
  );
}

/** @param {Fields} page */
function header(page) {
  const address = addressOf(page);
  /** @type {(id: string, text: string) => unknown} */
  const other = (id, text) => paragraph(link(asked(`statements/${id}`, selectionOf(page)), text));
  if (categoryOf(page)) {
    return heading(
      'Report entries',
      periodText(page),
      '',
      other(CONSOLIDATED, 'Show all entries of these days'),
    );
  }
  if (address === CONSOLIDATED) {
    return heading('Consolidated statement', periodText(page), who(chain.treasury), [
      soft(`The treasury and all budgets, grants and streams that it funded. Transfers between them
        are left out.`),
      other('treasury', 'Show the treasury alone'),
      controls(page),
    ]);
  }
  return heading('Statement', periodText(page), '', [
    paragraph(inFull(address)),
    address === chain.treasury && other(CONSOLIDATED, 'Include budgets, grants and streams'),
    controls(page),
  ]);
}

/** @param {Fields} page */
export function view(page) {
  const subject = page.id === CONSOLIDATED ? 'treasury --consolidated' : page.id;
  const { statement, problem } = page.data;
  const flags = periodFlags(selectionOf(page));
  return [
    header(page),
    problem
      ? trouble(problem)
      : [
          gapNotice(statement),
          !categoryOf(page) && [totals(page.data), summary(page)],
          statement.opening && entries(page),
          terminal(`account history ${subject}${flags} --csv statement.csv`),
        ],
  ];
}
