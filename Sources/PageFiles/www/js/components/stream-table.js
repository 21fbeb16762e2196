// A table of budgets, grants, vesting streams and ordinary streams.

import { percent } from '../client/format.js';
import { streamKind } from '../client/streams.js';
import { link, table, who } from './parts.js';
import { amountOf } from './say.js';
import { sure } from './verification.js';

/** @typedef {import('../client/streams.js').Stream} Stream */

/** @param {Stream} stream */
export const unpaid = ({ total, claimed }) => BigInt(total) - BigInt(claimed);

/** @param {Stream[]} streams */
export const streamTable = (streams) =>
  table(
    [
      ['Stream', (each) => link(`streams/${each.id}`, `${streamKind(each)} ${each.id}`)],
      ['For', ({ recipient }) => who(recipient)],
      ['Total amount', (each) => sure(each, amountOf(each.total, each.asset)), 'n'],
      ['Paid', ({ claimed, total }) => percent(claimed, total), 'n'],
      ['Unpaid', (each) => sure(each, amountOf(unpaid(each), each.asset)), 'n'],
    ],
    streams,
  );
