// A spreadsheet export of accounts and amounts.

import { chain } from '../session.js';
import { baseUnits, scanAmount } from './amount.js';
import { ListError } from './csv.js';
import { findTable, ignoreColumns, resemblesAddress } from './layout.js';

/** @typedef {import('./csv.js').Row} Row */
/** @typedef {import('../numbers.js').Unit} Unit */

/** @typedef {{round?: boolean, sumDuplicates?: boolean, ignored?: string[]}} ListOptions */

const PROBLEMS_SHOWN_MAX = 20;
const USED = ['address', 'amount', 'asset', 'tokenType'];

/** @param {Row} row */
function isTotal({ cells }) {
  const [label = '', ...others] = cells.filter((cell) => cell && !scanAmount(cell));
  const hasWord = /(?<!\p{L})(totals?|subtotal)(?!\p{L})/iu.test(label);
  return hasWord && !others.length && !label.includes('@') && !resemblesAddress(label);
}

export class AccountList {
  /**
   * @param {string} text
   * @param {ListOptions} options
   */
  constructor(text, options = {}) {
    this.options = options;
    this.table = findTable(text);
    ignoreColumns(this.table, options.ignored ?? []);
    const { records, header, titles, columns } = this.table;
    const body = records.slice(header + 1);
    this.rows = body.filter((row) => !isTotal(row));
    if (!this.rows.length) throw new ListError('the list has no rows');
    this.marks = [
      ...new Set(this.rows.flatMap((row) => scanAmount(this.cell('amount', row))?.mark ?? [])),
    ].sort();
    this.unlabelledTotal = this.#findUnlabelledTotal();
    const ignored = titles.filter((title, at) => title && !USED.includes(columns[at]));
    /** What was ignored, for the user to see. */
    this.notes = [
      ...records
        .slice(0, Math.max(header, 0))
        .map(({ line }) => `Ignored line ${line}, above the header.`),
      ...body.filter(isTotal).map(({ line }) => `Ignored line ${line}, a total.`),
      ...(ignored.length ? [`Columns that do not reach the chain: ${ignored.join(', ')}.`] : []),
    ];
  }

  /** @type {(column: string, row: Row) => string} */
  cell(column, { cells }) {
    return cells[this.table.columns.indexOf(column)] ?? '';
  }

  /**
   * The asset that a row names, in lower case.
   * @type {(row: Row) => string | undefined}
   */
  symbol(row) {
    const { titles, columns } = this.table;
    const title = titles[columns.indexOf('amount')] ?? '';
    const named = [
      scanAmount(this.cell('amount', row))?.unit,
      this.cell('asset', row),
      title.includes('%') ? '%' : /\(([^)]*)/.exec(title)?.[1],
      this.cell('tokenType', row).replace(/^native$/i, chain.symbol),
    ];
    const symbols = [...new Set(named.flatMap((each) => each?.toLowerCase() || []))];
    if (symbols.length > 1) throw new ListError(`conflicting assets: ${symbols.join(' and ')}`);
    return symbols[0];
  }

  /** @type {(row: Row, unit: Unit) => bigint} */
  amount(row, { symbol, decimals }) {
    const [text, named] = [this.cell('amount', row), this.symbol(row)];
    if (!text) throw new ListError('the amount is missing');
    if (named && named !== symbol.toLowerCase())
      throw new ListError(`expected the asset ${symbol.toUpperCase()}, found “${named}”`);
    const amount = baseUnits(text, decimals, {
      fileMark: this.marks.length === 1 ? this.marks[0] : undefined,
      assumesPoint: this.table.separator === ',' && !this.marks.length,
      round: this.options.round,
    });
    if (!amount) throw new ListError('the amount is 0');
    return amount;
  }

  /**
   * Visits rows, and reports the problems of all of them together.
   * @type {(rows: Row[], visit: (row: Row) => void) => void}
   */
  each(rows, visit) {
    const problems = [];
    for (const row of rows) {
      try {
        this.#checkShape(row);
        visit(row);
      } catch (error) {
        if (!(error instanceof ListError)) throw error;
        problems.push(`line ${row.line}: ${error.message.slice(0, 300)}`);
      }
    }
    const hidden = problems.splice(PROBLEMS_SHOWN_MAX).length;
    if (hidden) problems.push(`… and ${hidden} more`);
    if (problems.length) throw new ListError(problems.join('\n'));
  }

  /** @param {Row} row */
  #checkShape(row) {
    const { titles, columns, separator } = this.table;
    const at = columns.indexOf('amount');
    const [amount = '', next = ''] = at < 0 ? [] : row.cells.slice(at);
    const extra = row.cells.slice(columns.length);
    if (extra.length && (/^\d/.test(next) || extra.some(Boolean))) {
      throw new ListError('the row has too many cells; quote values that contain the separator');
    }
    const pair = amount + separator + next;
    if (
      columns[at + 1] === 'other' &&
      !this.options.ignored?.length &&
      /^\d{0,3},\d{3}(\.|$)/.test(pair)
    ) {
      throw new ListError(
        `“${pair}” may be one amount; quote it, or ignore “${titles[at + 1]}” under List options`,
      );
    }
    if (!this.cell('address', row) && row.cells.some(resemblesAddress))
      throw new ListError('the address must be in a column named “address”');
    if (row === this.unlabelledTotal)
      throw new ListError(
        'this row looks like a total; remove it, or move it up if it is a member',
      );
    const suspect = titles.find((_, index) => columns[index] === 'suspect' && row.cells[index]);
    if (suspect)
      throw new ListError(
        `“${suspect}” looks like vesting or another asset; you can ignore it under List options`,
      );
  }

  /** @returns {Row | null} a last row that looks like a total by its amount alone */
  #findUnlabelledTotal() {
    const last = this.rows[this.rows.length - 1];
    if (this.rows.length < 3 || this.cell('address', last) || last.cells.join().includes('@'))
      return null;
    const amounts = this.rows.map((row) => {
      try {
        return baseUnits(this.cell('amount', row), 6, {
          fileMark: this.marks[0] ?? '.',
          round: true,
        });
      } catch {
        return 0n;
      }
    });
    const total = amounts.pop();
    return total && total === amounts.reduce((sum, each) => sum + each) ? last : null;
  }
}
