// The payments of a budget, grant or stream, read from its account's statement.

import { chain } from '../model/session.js';
import { grouped } from '../model/text/format.js';
import { Statement } from '../model/treasury/statements.js';
import { totalAmount } from '../model/treasury/streams.js';
import { html } from './dom.js';
import { statementDownloads } from './downloads.js';
import {
  caution,
  link,
  paragraph,
  section,
  small,
  soft,
  stepwise,
  table,
  time,
  trouble,
  userText,
  who,
} from './parts.js';
import { amountOf } from './say.js';
import { gapNotice } from './statements.js';

/** @typedef {Record<string, any>} Fields */

/** Both keep the screen within the node's rate limit. */
const PAGES_MAX = 20;
const ASSETS_MAX = 5;

/**
 * Stake from a vesting stream is a payment, so its return counts as a negative one.
 * @param {Statement} statement
 */
const outflows = ({ items }) =>
  items
    .filter(
      ({ kind, amount, counterparty }) =>
        kind === 'stream' &&
        (BigInt(amount) < 0n || (counterparty && counterparty !== chain.treasury)),
    )
    .map((entry) => ({ ...entry, amount: -BigInt(entry.amount) }));

/**
 * Never throws, so that the rest of the stream still shows.
 * @param {string} address the stream's account
 * @param {number} [asset] unknown once the stream has ended
 */
export async function loadPayments(address, asset) {
  /** @param {number} id */
  const read = (id) => new Statement(address, id, {}).read(PAGES_MAX);
  try {
    let statement = await read(asset ?? 0);
    for (const other of asset == null ? statement.assets.slice(1, ASSETS_MAX) : []) {
      if (!outflows(statement).length) statement = await read(other);
    }
    return { statement };
  } catch (problem) {
    return { problem };
  }
}

/** @type {(statement: Statement, stream: Fields | null) => unknown} */
function completenessNotice(statement, stream) {
  if (!statement.isComplete) {
    return caution(
      'care',
      'The latest payments are not shown.',
      'Download the file, or choose a period in the statement.',
    );
  }
  // A budget's total is proven, unlike its statement.
  const unlisted = stream?.managed ? BigInt(stream.claimed) - totalAmount(outflows(statement)) : 0n;
  return (
    unlisted > 0n &&
    caution(
      'care',
      ['This node does not list payments of ', amountOf(unlisted, statement.asset), '.'],
      'Use another node.',
    )
  );
}

/** @param {Fields} page */
export function paymentSection(page) {
  const { statement, problem } = page.data.payments;
  if (problem) return section('payments', 'Payments', trouble(problem));
  const { address, asset } = statement;
  const rows = outflows(statement).reverse();
  const paid = rows.filter(({ counterparty }) => counterparty !== chain.treasury);
  const count = paid.filter(({ amount }) => amount > 0n).length;
  /** @param {bigint} amount */
  const signed = (amount) =>
    amount < 0n ? html`<span>−${amountOf(-amount, asset)}</span>` : amountOf(amount, asset);
  /** @type {Parameters<typeof table>[0]} */
  const columns = [
    [
      'Recipient',
      ({ counterparty }) =>
        counterparty === chain.treasury
          ? 'Returned to the treasury'
          : counterparty && who(counterparty),
    ],
    ['Date', ({ tx, height, timeMs }) => link(tx ? `txs/${tx}` : `blocks/${height}`, time(timeMs))],
    ['Note', ({ memo }) => (memo ? html`<span>${userText(memo)}</span>` : '–')],
    ['Amount', ({ amount }) => signed(amount), 'n'],
  ];
  const summary = [
    `${grouped(count)} payment${count === 1 ? '' : 's'}, totalling `,
    signed(totalAmount(paid)),
    count < paid.length && ' after returned stake',
    '. The list is not verified.',
  ];
  return section(
    'payments',
    'Payments',
    [
      gapNotice(statement),
      completenessNotice(statement, page.data.stream),
      statementDownloads(page, statement, `payments-${page.id}`),
      rows.length
        ? stepwise(page, rows, (shown) => table(columns, shown))
        : soft('No payments recorded.'),
      paragraph(link(`statements/${address}?asset=${asset}`, 'Statement for a period')),
    ],
    rows.length > 0 && small(summary),
  );
}
