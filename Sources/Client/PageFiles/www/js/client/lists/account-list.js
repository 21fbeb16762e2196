// A spreadsheet export of accounts and amounts. Every cell that could change who receives how much
// of what is understood, or the list is refused.

import { chain } from '../session.js';
import { baseUnits, scanAmount } from './amount.js';
import { shapeProblems } from './checks.js';
import { ListError } from './csv.js';
import { findTable, ignoreColumns } from './layout.js';
import { sortOutText, sortOutTotals } from './skipping.js';

/** @typedef {import('./csv.js').Row} Row */
/** @typedef {import('../text/numbers.js').Unit} Unit */

/**
 * @typedef {object} ListOptions
 * @property {boolean} [round]
 * @property {boolean} [sumDuplicates]
 * @property {string[]} [ignored]
 * @property {string} [decimalMark] `.` or `,`
 */

/** @typedef {{line: number, text: string}} Finding why a row is skipped or refused; line 0 is none */

const SHOWN_MAX = 20;
const STATED_UNIT = /(?:amounts?|values|beträge|montants) (?:are )?(?:in|en) ([\p{L}\d_-]+)/iu;
const USED = ['address', 'amount', 'asset', 'tokenType'];

/** @param {Finding[]} problems */
function refuse(problems) {
  const lines = problems
    .sort((one, other) => one.line - other.line)
    .slice(0, SHOWN_MAX)
    .map(({ line, text }) => (line ? `line ${line}: ` : '') + text.slice(0, 300));
  if (problems.length > SHOWN_MAX) lines.push(`… and ${problems.length - SHOWN_MAX} more`);
  if (problems.length) throw new ListError(lines.join('\n'));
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
    this.unit = this.table.headings[this.table.columns.indexOf('amount')]?.unit;
    const { candidates, skipped } = sortOutText(this);
    const lines = new Set(
      skipped.filter(({ text }) => text !== 'repeated header').map(({ line }) => line),
    );
    /** @type {Row[]} the skipped titles and comments */
    this.remarks = this.table.records.filter(({ line }) => lines.has(line));
    /** From a title such as `All amounts in GOLD`. */
    this.statedUnits = [
      ...new Set(this.remarks.flatMap(({ cells }) => STATED_UNIT.exec(cells.join(' '))?.[1] ?? [])),
    ].slice(0, 2);
    const marks = new Set(
      candidates.flatMap((row) => scanAmount(this.cell('amount', row))?.mark ?? []),
    );
    /** @type {string | undefined} */
    this.mark = options.decimalMark || (marks.size === 1 ? [...marks][0] : undefined);
    const totals = sortOutTotals(this, candidates);
    /** @type {Row[]} the rows that pay or invite someone */
    this.rows = totals.rows;
    /** @type {Finding[]} */
    this.skipped = [...skipped, ...totals.skipped];
    refuse([...totals.problems, ...shapeProblems(this)]);
    if (!this.rows.length) throw new ListError('the list has no rows');
  }

  /**
   * Accounts for every row and column.
   * @param {number[]} shown columns that the review displays
   */
  notes(shown) {
    const { rows, skipped, table } = this;
    const reasons = [...new Set(skipped.map(({ text }) => text))].map((reason) => {
      const lines = skipped.filter(({ text }) => text === reason).map(({ line }) => line);
      const more = lines.length > SHOWN_MAX ? ` and ${lines.length - SHOWN_MAX} more` : '';
      const shown = lines.slice(0, SHOWN_MAX).join(', ');
      return `Skipped ${lines.length > 1 ? 'lines' : 'line'} ${shown}${more}: ${reason}.`;
    });
    const ignored = table.names.filter(
      (_, at) =>
        !USED.includes(table.columns[at]) &&
        !shown.includes(at) &&
        rows.some(({ cells }) => cells[at]),
    );
    return [
      `Rows read: ${rows.length + skipped.length}, skipped: ${skipped.length}.`,
      ...reasons,
      ...(ignored.length ? [`Ignored columns: ${ignored.join(', ')}.`] : []),
    ];
  }

  /** @type {(column: string, row: Row) => string} */
  cell(column, { cells }) {
    return cells[this.table.columns.indexOf(column)] ?? '';
  }

  /** @type {(row: Row) => string} */
  email({ cells }) {
    return cells[this.table.emailColumn] ?? '';
  }

  /**
   * The assets that a row names, in lower case.
   * @type {(row: Row) => string[]}
   */
  symbols(row) {
    const named = [
      scanAmount(this.cell('amount', row))?.unit,
      this.cell('asset', row),
      this.unit,
      ...this.statedUnits,
      this.cell('tokenType', row).replace(/^native$/i, chain.symbol),
    ];
    return [...new Set(named.flatMap((each) => each?.toLowerCase() || []))];
  }

  /** @type {(row: Row, unit: Unit) => void} */
  requireAsset(row, { symbol }) {
    const named = this.symbols(row);
    if (named.length > 1) throw new ListError(`conflicting assets: ${named.join(' and ')}`);
    if (named.length && named[0] !== symbol.toLowerCase())
      throw new ListError(`expected the asset ${symbol.toUpperCase()}, found “${named[0]}”`);
  }

  /** @type {(row: Row, unit: Unit) => bigint} */
  amount(row, unit) {
    const text = this.cell('amount', row);
    const { decimalMark, round } = this.options;
    if (!text) throw new ListError('the amount is missing');
    this.requireAsset(row, unit);
    if (decimalMark && (scanAmount(text)?.mark ?? decimalMark) !== decimalMark)
      throw new ListError(`“${text}” contradicts the decimal mark under List options`);
    const amount = baseUnits(text, unit.decimals, { fileMark: this.mark, round });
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
        visit(row);
      } catch (error) {
        if (!(error instanceof ListError)) throw error;
        problems.push({ line: row.line, text: error.message });
      }
    }
    refuse(problems);
  }
}
