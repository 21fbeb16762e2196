// A spreadsheet export of accounts and amounts. Every cell that could change who receives how much
// of what is understood, or the list is refused.

import { chain } from '../session.js';
import { bareSymbol } from '../text/format.js';
import { baseUnits, scanAmount } from './amount.js';
import { columnProblems, shapeProblems } from './checks.js';
import { assignColumns } from './columns.js';
import { ListError } from './csv.js';
import { findTable } from './layout.js';
import { sortOutText, sortOutTotals } from './skipping.js';

/** @typedef {import('./csv.js').Row} Row */
/** @typedef {import('../../client/index.js').Unit} Unit */

/**
 * @typedef {object} ListOptions
 * @property {import('./columns.js').Choices} [chosen]
 * @property {boolean} [round]
 * @property {boolean} [sumDuplicates]
 * @property {string[]} [ignored]
 * @property {string} [decimalMark] `.` or `,`
 * @property {(title: string) => boolean} [isSymbol] whether a title in lower case names an asset
 * @property {Unit} [formAsset] the asset that the form already names
 */

/**
 * Why a row is skipped or refused; line 0 is none.
 * @typedef {{line: number, text: string, column?: number}} Finding
 */

const SHOWN_MAX = 20;
const STATED_UNIT = /(?:amounts?|values|beträge|montants) (?:are )?(?:in|en) ([\p{L}\d_-]+)/iu;
const USED = ['address', 'amount', 'asset', 'tokenType'];

/** @param {Finding[]} findings */
function linesText(findings) {
  const shown = findings.slice(0, SHOWN_MAX).map(({ line }) => line);
  const more = findings.length > SHOWN_MAX ? ` and ${findings.length - SHOWN_MAX} more` : '';
  return `${shown.length > 1 ? 'lines' : 'line'} ${shown.join(', ')}${more}`;
}

/**
 * Problems that differ only in their values share a line, so that none hides the others.
 * @param {Finding[]} problems
 */
function refusal(problems) {
  /** @type {Map<string, Finding[]>} */
  const causes = new Map();
  for (const problem of problems.sort((one, other) => one.line - other.line)) {
    const cause = `${problem.column} ${problem.text.replace(/“[^“”]*”|\d/g, '')}`;
    if (!causes.has(cause)) causes.set(cause, []);
    causes.get(cause)?.push(problem);
  }
  const lines = [...causes.values()].slice(0, SHOWN_MAX).map(([{ line, text }, ...rest]) => {
    const others = rest.length ? ` (likewise ${linesText(rest)})` : '';
    return (line ? `line ${line}: ` : '') + text.slice(0, 300) + others;
  });
  if (causes.size > SHOWN_MAX) lines.push(`… and ${causes.size - SHOWN_MAX} more`);
  return new ListError(lines.join('\n'));
}

/**
 * Anyone can create a token with the name of somebody's column, so the title `USDC` stands for
 * `Amount (USDC)` only if the form names that asset. No token can claim a usual title.
 * @type {(table: ReturnType<typeof assignColumns>, options: ListOptions) => string | undefined}
 */
function amountUnit({ columns, headings, titles }, { isSymbol, formAsset = chain }) {
  const at = columns.indexOf('amount');
  if (at < 0) return undefined;
  const title = titles[at].trim().toLowerCase();
  const { unit, meaning } = headings[at];
  if (unit || meaning === 'amount' || !isSymbol?.(title)) return unit || undefined;
  const native = chain.symbol.toLowerCase();
  if ([native, formAsset.symbol.toLowerCase(), bareSymbol(formAsset)].includes(title)) return title;
  const choices = [title, native].map((each) => `“Amount (${each.toUpperCase()})”`).join(' or ');
  throw new ListError(`the amount column’s title could be a token’s symbol; rename it ${choices}`);
}

export class AccountList {
  /**
   * @param {string} text
   * @param {ListOptions} options
   */
  constructor(text, options = {}) {
    this.options = options;
    this.table = assignColumns(findTable(text), options);
    this.unit = amountUnit(this.table, options);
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
    /** @type {Finding[]} collected until `finish` */
    this.problems = [
      ...(this.table.undecided.length ? [] : totals.problems),
      ...shapeProblems(this),
    ];
    this.malformed = new Set(this.problems.map(({ line }) => line));
    if (!this.rows.length && !this.problems.length) throw new ListError('the list has no rows');
  }

  /**
   * Accounts for every row and column.
   * @param {number[]} shown columns that the review displays
   */
  notes(shown) {
    const { rows, skipped, table } = this;
    const reasons = [...new Set(skipped.map(({ text }) => text))].map(
      (reason) => `Skipped ${linesText(skipped.filter(({ text }) => text === reason))}: ${reason}.`,
    );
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
    return baseUnits(text, unit.decimals, { fileMark: this.mark, round });
  }

  /**
   * Checks the columns of some rows, and skips those whose amount is 0.
   * @param {Row[]} rows
   * @param {string[]} required the roles that need a column
   * @param {(row: Row) => Unit} unitOf
   * @returns {Row[]} the rows that remain to be read
   */
  prepare(rows, required, unitOf) {
    const { columns, undecided, isNamed } = this.table;
    const open = new Set([...undecided, ...required.filter((role) => !columns.includes(role))]);
    const intact = rows.filter(({ line }) => !this.malformed.has(line));
    for (const role of open) this.problems.push({ line: 0, text: `choose the ${role} column` });
    if (open.has('amount') && !this.options.round) this.#suggestRounding(intact, unitOf);
    this.problems.push(...columnProblems(this, intact, isNamed || open.size > 0));
    const zeros = new Set(
      intact.filter((row) => {
        try {
          return this.amount(row, unitOf(row)) === 0n;
        } catch {
          return false; // Reported when the row is read.
        }
      }),
    );
    for (const { line } of zeros) this.skipped.push({ line, text: 'the amount is 0' });
    this.rows = this.rows.filter((row) => !zeros.has(row));
    return intact.filter((row) => !zeros.has(row));
  }

  /** @type {(rows: Row[], unitOf: (row: Row) => Unit) => void} */
  #suggestRounding(rows, unitOf) {
    const decimals = rows.map((row) => unitOf(row).decimals);
    const places = (cell = '') =>
      /[.,](\d*[1-9])0*$/.exec(scanAmount(cell)?.number ?? '')?.[1].length ?? 0;
    const names = this.table.names.filter((_, at) =>
      rows.some(({ cells }, index) => places(cells[at]) > decimals[index]),
    );
    const text = `also round down under List options if you choose “${names.join('” or “')}”`;
    if (names.length) this.problems.push({ line: 0, text });
  }

  /**
   * Records a row's problem, so that `finish` reports all of them together.
   * @type {<T>(row: Row, read: () => T) => T | undefined}
   */
  attempt(row, read) {
    try {
      return read();
    } catch (error) {
      if (!(error instanceof ListError)) throw error;
      this.problems.push({ line: row.line, text: error.message });
    }
  }

  finish() {
    const { hasHeader, names, columns } = this.table;
    const asset = !hasHeader && names[columns.indexOf('asset')];
    if (this.problems.length && asset)
      this.problems.push({
        line: 0,
        text: `${asset} is read as the asset; if it is something else, ignore it under List options`,
      });
    if (this.problems.length) throw refusal(this.problems);
    if (!this.rows.length) throw new ListError('every amount is 0');
  }
}
