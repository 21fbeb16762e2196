// A table of budgets, grants, vesting streams and ordinary streams.

import { percent } from '../client/text/format.js';
import { labelOf, loadLabels, lookUp } from '../client/text/labels.js';
import { streamKind } from '../client/treasury/streams.js';
import { link, prose, table, who } from './parts.js';
import { amountOf } from './say.js';
import { sure } from './verification.js';

/** @typedef {import('../client/treasury/streams.js').Stream} Stream */

/** @param {Stream} stream */
export const unpaid = ({ total, claimed }) => BigInt(total) - BigInt(claimed);

/**
 * `Budget 4: Payroll 2027`. The title is that of its proposal, once its label has loaded.
 * @type {(kind: string, id: number) => unknown}
 */
export function streamName(kind, id) {
  const title = labelOf(id)?.name.match(/^\w+: (.+)/s)?.[1];
  return [`${kind} ${id}`, title && [': ', prose(title)]];
}

/** @param {Stream[]} streams */
export function streamTable(streams) {
  const ids = streams.map(({ id }) => id);
  lookUp(`streams ${ids}`, () => loadLabels(ids));
  return table(
    [
      ['Stream', (each) => link(`streams/${each.id}`, streamName(streamKind(each), each.id))],
      ['For', ({ recipient }) => who(recipient)],
      ['Total amount', (each) => sure(each, amountOf(each.total, each.asset)), 'n'],
      ['Paid', ({ claimed, total }) => percent(claimed, total), 'n'],
      ['Unpaid', (each) => sure(each, amountOf(unpaid(each), each.asset)), 'n'],
    ],
    streams,
  );
}
