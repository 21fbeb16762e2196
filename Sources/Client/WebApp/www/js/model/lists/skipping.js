// The rows that pay nobody: titles, comments, repeated headers and totals.

import { approximate, scanAmount } from './amount.js';
import { hasCommentMark, isEmail, resemblesAddress, wordsOf } from './cells.js';
import { firstCell, isPadding } from './csv.js';
import { isComment } from './layout.js';

/** @typedef {import('./csv.js').Row} Row */
/** @typedef {import('./account-list.js').AccountList} AccountList */
/** @typedef {import('./account-list.js').Finding} Finding */

const TOTAL =
  /^((sub)?totals?|sum|(zwischen|gesamt)?summe|gesamt(betrag|ergebnis)?|ergebnis|insgesamt|somme|totaux|totale)$/;
const QUALIFIER = /^(grand|sub|sous|général|overall|amount)$/;
const MAY_BE_TOTAL = 'this row may be a total; remove it, or give it an address or e-mail address';
const WRONG_TOTAL =
  'the total differs from its rows; check the decimal mark, then correct or remove it';
const ASSETS_MAX = 16;

/** @type {(list: AccountList) => {candidates: Row[], skipped: Finding[]}} */
export function sortOutText(list) {
  const { preamble, body, separator, columns, titles } = list.table;
  const skipped = preamble.map((row) => ({
    line: row.line,
    text: hasCommentMark(firstCell(row)) ? 'comment' : 'title',
  }));
  const candidates = [];
  for (const row of body) {
    // No account's name starts with `#`, but a person's might.
    const isNoMember =
      columns[0] === 'address' || firstCell(row) === '#' || !scanAmount(list.cell('amount', row));
    if (isComment(row, separator) && isNoMember) skipped.push({ line: row.line, text: 'comment' });
    else if (row.cells.join('\n') === titles.join('\n'))
      skipped.push({ line: row.line, text: 'repeated header' });
    else candidates.push(row);
  }
  return { candidates, skipped };
}

/**
 * `Grand total` is certain. `Total marketing` is only possible, like the member `Total Energies`.
 * @type {(list: AccountList, row: Row) => 'certain' | 'possible' | null}
 */
function totalLabel(list, row) {
  const address = list.cell('address', row);
  const label = row.cells.find(
    (cell, at) => cell && list.table.columns[at] !== 'asset' && !scanAmount(cell),
  );
  if (row.cells.some((cell) => resemblesAddress(cell) || isEmail(cell))) return null;
  if (!label || (address && address !== label && !scanAmount(address))) return null;
  const words = wordsOf(label);
  if (!words.some((word) => TOTAL.test(word))) return null;
  return words.every((word) => TOTAL.test(word) || QUALIFIER.test(word)) ? 'certain' : 'possible';
}

/** The running sums of some rows, against which total rows are verified. */
class Sums {
  total = 0n;
  count = 0;
  /** How many rows have each running sum. */
  counts = new Map([[0n, 0]]);
  /** @type {Map<Row, bigint>} */
  before = new Map();

  /** @param {bigint} amount */
  add(amount) {
    if (!amount) return;
    this.total += amount;
    this.counts.set(this.total, ++this.count);
  }

  /**
   * How many rows a total adds up: those just above it, those just below it, or all.
   * @type {(amount: bigint, row: Row) => number}
   */
  rowsSummedBy(amount, row) {
    if (amount === this.total) return this.count;
    const sum = this.before.get(row) ?? 0n;
    const here = this.counts.get(sum) ?? 0;
    const ends = [sum - amount, sum + amount].map((end) => this.counts.get(end) ?? here);
    return Math.max(...ends.map((end) => Math.abs(end - here)));
  }
}

/** @type {(list: AccountList, row: Row) => bigint} */
const amountOf = (list, row) => approximate(list.cell('amount', row), list.mark) ?? 0n;

/**
 * Rows that nothing identifies, and that add up all the others or those since the last total. Among
 * rows with e-mail addresses, being the largest is enough: a total can be out of date.
 * @type {(list: AccountList, candidates: Row[], labels: Map<Row, unknown>, whole: bigint) => Row[]}
 */
function unlabelledTotals(list, candidates, labels, whole) {
  const hasEmails = list.table.emailColumn >= 0;
  const canSum = candidates.length - labels.size > 2 || hasEmails;
  /** @param {Row} row */
  const isAnonymous = (row) => !list.cell('address', row) && !list.email(row).includes('@');
  const largest = candidates
    .filter((row) => !isAnonymous(row) && !labels.has(row))
    .map((row) => amountOf(list, row))
    .reduce((most, amount) => (amount > most ? amount : most), 0n);
  let [sum, count] = [0n, 0];
  return candidates.filter((row) => {
    const amount = amountOf(list, row);
    const isSum = (amount === sum && count > 1) || (2n * amount === whole && canSum);
    const isSuspect = isSum || (hasEmails && amount > largest);
    const isTotal = !labels.has(row) && amount > 0n && isSuspect && isAnonymous(row);
    [sum, count] = isTotal || labels.has(row) ? [0n, 0] : [sum + amount, count + 1];
    return isTotal;
  });
}

/**
 * Skips the rows that are certainly totals, and refuses those that may be.
 * @type {(list: AccountList, candidates: Row[]) =>
 *   {rows: Row[], skipped: Finding[], problems: Finding[]}}
 */
export function sortOutTotals(list, candidates) {
  /** @type {Map<Row, string>} */
  const labels = new Map();
  for (const row of candidates) {
    const label = totalLabel(list, row);
    if (label) labels.set(row, label);
  }
  const rows = candidates.filter((row) => !labels.has(row));
  /** @param {Row} row */
  const assetOf = (row) => list.symbols(row).join();
  const all = new Sums();
  const assets = [...new Set(rows.map(assetOf))].sort().slice(0, ASSETS_MAX);
  const byAsset = new Map(assets.map((asset) => [asset, new Sums()]));
  const sums = [all, ...byAsset.values()];
  for (const row of candidates) {
    if (labels.has(row)) for (const each of sums) each.before.set(row, each.total);
    else for (const each of [all, byAsset.get(assetOf(row))]) each?.add(amountOf(list, row));
  }
  const doubtful = unlabelledTotals(list, candidates, labels, all.total);
  const problems = doubtful.map(({ line }) => ({ line, text: MAY_BE_TOTAL }));
  const skipped = [];
  for (const [row, label] of labels) {
    // Aligned text shifts the amount, and a total need not prove its decimal mark.
    const counts = row.cells
      .flatMap((cell) => ['.', ','].flatMap((mark) => approximate(cell, list.mark ?? mark) ?? []))
      .flatMap((amount) => sums.map((each) => each.rowsSummedBy(amount, row)));
    const count = Math.max(-1, ...counts);
    // A member can have the same amount as one neighbour.
    const isVerified = count >= (labels.size > 1 ? 1 : 2);
    const hasAmount = isPadding(list.table.separator) || list.cell('amount', row);
    const { line } = row;
    if (label === 'certain' && !count && hasAmount) problems.push({ line, text: WRONG_TOTAL });
    else if (isVerified || label === 'certain') skipped.push({ line, text: 'total' });
    else problems.push({ line, text: MAY_BE_TOTAL });
  }
  return { rows, skipped, problems };
}
