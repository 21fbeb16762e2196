// A table of budgets, grants, vesting streams and ordinary streams.

import { percent } from '../model/text/format.js';
import { loadLabels, lookUp } from '../model/text/labels.js';
import { streamKind } from '../model/treasury/streams.js';
import { link, streamName, table, who } from './parts.js';
import { roundedAmount } from './say.js';
import { sure } from './verification.js';

/** @typedef {import('../model/treasury/streams.js').Stream} Stream */

/** @param {Stream} stream */
export const unpaid = ({ total, claimed }) => BigInt(total) - BigInt(claimed);

/** @param {Stream[]} streams */
export function streamTable(streams) {
  const ids = streams.map(({ id }) => id);
  lookUp(`streams ${ids}`, () => loadLabels(ids));
  return table(
    [
      ['Stream', (each) => link(`streams/${each.id}`, streamName(streamKind(each), each.id))],
      ['For', ({ recipient }) => who(recipient)],
      ['Total amount', (each) => sure(each, roundedAmount(each.total, each.asset)), 'n'],
      ['Paid', ({ claimed, total }) => percent(claimed, total), 'n'],
      ['Unpaid', (each) => sure(each, roundedAmount(unpaid(each), each.asset)), 'n'],
    ],
    streams,
  );
}
