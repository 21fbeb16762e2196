// Reads a list as payments, or as people to invite.

import { addressBytes, check } from '../../client/index.js';
import { approvalLabelProblem } from '../governance/governance.js';
import { proven, provesAbsence, verified } from '../light/seal.js';
import { list as listAll } from '../node.js';
import { book, chain } from '../session.js';
import { bareSymbol, inUnits, ownsBareSymbol } from '../text/format.js';
import { isAddress, isEmail, readTitle } from './cells.js';
import { ListError } from './csv.js';

/** @typedef {import('../../client/index.js').Unit} Unit */

const NAME_LENGTH_MAX = 100;
const REQUIRED = ['address', 'amount'];

export const nativeAsset = () => ({ asset: 0, symbol: chain.symbol, decimals: chain.decimals });

/** The most assets that a screen lists. */
export const ASSETS_MAX = 500;
/** The most closed tokens whose absence is verified, with a request each. */
const GAPS_MAX = 100;

/** @typedef {(Unit & {asset: number})[] & {isPartial?: boolean}} AssetList */

/**
 * The chain's assets. A node that hides a token could make its symbol look unique or unused, so the
 * list is partial unless every other number up to the last one is proven absent.
 * @returns {Promise<AssetList>}
 */
export async function provenAssets() {
  let [last, height] = [0, 0];
  /** @type {(page: object, state: any, header: any) => Promise<object>} */
  const read = async (page, state, header) => {
    last = Math.max(last, await check.lastAsset(state));
    height = Math.max(height, header.height);
    return check.assets(page, state, header);
  };
  const all = await listAll('assets', {}, ASSETS_MAX, (at, query) =>
    verified(proven(at, query, read)),
  );
  let isPartial = all.length >= ASSETS_MAX || last > all.length + GAPS_MAX;
  for (let id = 1; id <= last && !isPartial; id += 1) {
    if (all.some(({ asset }) => asset === id)) continue;
    isPartial = !(await provesAbsence(`assets/${id}`, check.closedAsset(id, height)));
  }
  return Object.assign(all, { isPartial });
}

/**
 * Tests whether a column's title is an asset's symbol, with or without a user token's number. If
 * the asset list is partial, any unknown title that could be a symbol counts as one.
 * @type {(all: AssetList) => (title: string) => boolean}
 */
export const symbolTest = (all) => (title) =>
  [chain, ...all].some((unit) => [unit.symbol.toLowerCase(), bareSymbol(unit)].includes(title)) ||
  (Boolean(all.isPartial) &&
    /^[a-z][a-z\d]{1,11}(-\d+)?$/.test(title) &&
    readTitle(title).meaning !== 'amount');

/**
 * Lets a list write the user token `usdc-1` as `usdc`, while no other asset has that symbol.
 * @template {Unit & {asset: number}} Asset
 * @param {Asset[]} assets
 * @param {AssetList} all
 */
export function withShortSymbols(assets, all) {
  if (all.isPartial) return assets;
  const aliases = assets.filter((unit) => ownsBareSymbol(unit, [chain, ...all]));
  return [...assets, ...aliases.map((unit) => ({ ...unit, symbol: bareSymbol(unit) }))];
}

/**
 * Positive amounts for distinct accounts and assets, in the order of the file.
 * @param {import('./account-list.js').AccountList} list
 * @param {(Unit & {asset: number})[]} assets the first applies to rows that name none
 * @param {boolean} [keepsRepeats] whether every row is a payment of its own
 */
export function listPayments(list, assets, keepsRepeats = false) {
  const [hasAddresses, hasAmounts] = REQUIRED.map((role) => list.table.columns.includes(role));
  /** @param {import('./csv.js').Row} row */
  const unitOf = (row) =>
    assets.find(({ symbol }) => symbol.toLowerCase() === list.symbols(row)[0]) ?? assets[0];
  /** @type {Map<string, {line: number, recipient: string, asset: number, amount: string}>} */
  const payments = new Map();
  for (const row of list.prepare(list.rows, REQUIRED, unitOf)) {
    const unit = unitOf(row);
    const recipient =
      hasAddresses && list.attempt(row, () => recipientIn(list.cell('address', row)));
    const amount = (hasAmounts && list.attempt(row, () => list.amount(row, unit))) || 0n;
    if (!recipient) continue;
    const { asset } = unit;
    const id = keepsRepeats ? `${row.line}` : `${recipient} ${asset}`;
    const first = payments.get(id);
    if (!first) payments.set(id, { line: row.line, recipient, asset, amount: String(amount) });
    else if (list.options.sumDuplicates) first.amount = String(BigInt(first.amount) + amount);
    else
      list.problems.push({
        line: row.line,
        text: `the account is already on line ${first.line}; you can add them up under List options`,
      });
  }
  list.finish();
  return [...payments.values()];
}

/**
 * A funding round's bids, which the file's names label. An account can have several.
 * @param {import('./account-list.js').AccountList} list
 * @param {(Unit & {asset: number})[]} assets the first applies to rows that name none
 */
export function listBids(list, assets) {
  const payments = listPayments(list, assets, true);
  const names = listNames(list);
  const bids = payments.map((each) => ({ ...each, label: names.get(each.line) ?? '' }));
  const labels = bids.map(({ label }) => label);
  for (const [index, { line, label, asset }] of bids.entries()) {
    const problem = approvalLabelProblem(label, labels.slice(0, index));
    if (problem) list.problems.push({ line, text: `the bid’s name ${problem}` });
    if (asset !== bids[0].asset) list.problems.push({ line, text: 'a round pays only one asset' });
  }
  list.finish();
  return bids;
}

/**
 * The list's notes, and the extreme amounts, which reveal a misplaced decimal mark.
 * @param {import('./account-list.js').AccountList} list
 * @param {{asset?: number, amount: string}[]} entries
 * @param {(Unit & {asset: number})[]} assets
 * @param {number[]} shown columns that the review displays
 */
export function listSummary(list, entries, assets = [nativeAsset()], shown = []) {
  const extremes = [...new Map(assets.map((unit) => [unit.asset, unit]))].flatMap(([id, unit]) => {
    const amounts = entries
      .filter(({ asset = 0 }) => asset === id)
      .map(({ amount }) => BigInt(amount))
      .sort((one, other) => Number(one - other));
    if (amounts.length < 2) return [];
    return `Smallest: ${inUnits(amounts[0], unit)}, largest: ${inUnits(amounts.at(-1), unit)}.`;
  });
  return [...list.notes(shown), ...extremes];
}

/**
 * Only the user's own names resolve: a validator could name itself after a payee.
 * @param {string} text
 * @returns {string}
 */
function recipientIn(text) {
  if (!text) throw new ListError('the address is missing');
  if (addressBytes(text, chain.prefix)) return text.toLowerCase();
  const named = Object.entries(book()).find(([, name]) => name === text);
  if (named) return named[0];
  throw new ListError(`“${text}” is neither an address on this chain nor in your address book`);
}

/** @param {string} text */
const folded = (text) => text.normalize().toLowerCase().replace(/['\s]/g, '');

/**
 * A row's label, and the `person` that identifies it: the e-mail address, or else the name.
 * @type {(list: import('./account-list.js').AccountList, row: import('./csv.js').Row) =>
 *   {label: string, person: string}}
 */
function identity(list, row) {
  const names = list.table.nameColumns.map((at) => row.cells[at]).filter(Boolean);
  const [name, email] = [names.join(' '), list.email(row)];
  return { label: name || email, person: folded(email || name) };
}

/**
 * Refuses a list that seems to have been paid with another column as its address or name. The
 * journal would take its rows for other people.
 * @param {import('./account-list.js').AccountList} list
 * @param {string[]} recipients the addresses or people of earlier lists
 */
export function refuseAliases(list, recipients) {
  const { names, detectedNames } = list.table;
  const ignored = (list.options.ignored ?? []).map(folded);
  const earlier = new Set(recipients.filter(Boolean).map(folded));
  for (const row of list.rows)
    earlier.delete(folded(list.cell('address', row)) || identity(list, row).person);
  const groups = [...names.map((_, at) => [at]), detectedNames].filter(
    (group) => !group.some((at) => ignored.includes(folded(names[at]))),
  );
  for (const row of list.rows) {
    const isByName = !list.cell('address', row) && !list.email(row);
    for (const group of groups) {
      const text = group.map((at) => row.cells[at]).join('');
      if (!(isByName || isAddress(text)) || !earlier.has(folded(text))) continue;
      throw new ListError(
        `line ${row.line}: “${names[group[0]]}” has a recipient of an earlier list, who may be ` +
          'paid twice; adding the column to “Columns to ignore” under List options pays all such ' +
          'rows again, so do that only if they are for other people',
      );
    }
  }
}

/**
 * Each row's name or e-mail address, by line.
 * @param {import('./account-list.js').AccountList} list
 */
export const listNames = (list) =>
  new Map(list.rows.map((row) => [row.line, identity(list, row).label.slice(0, NAME_LENGTH_MAX)]));

/**
 * The rows without an address, each a different person, with the cells that have no meaning on the
 * chain.
 * @param {import('./account-list.js').AccountList} list
 * @param {string} [standard] the amount for rows without one
 */
export function listGuests(list, standard) {
  const { names, columns, undecided } = list.table;
  const kept = [...columns.keys()].filter((at) => ['other', 'ignored'].includes(columns[at]));
  const members = list.rows.filter((row) => list.cell('address', row));
  const lines = new Map();
  for (const row of members) {
    const text = list.cell('address', row);
    if (!addressBytes(text, chain.prefix) && !Object.values(book()).includes(text))
      list.problems.push({
        line: row.line,
        text:
          `“${text}” is not an account; empty the cell to invite this person, or choose None as ` +
          'the address column if it holds postal addresses',
      });
    if (isEmail(list.email(row))) lines.set(identity(list, row).person, row.line);
  }
  const unaddressed = list.rows.filter((row) => !list.cell('address', row));
  const rows = list.prepare(unaddressed, standard ? [] : ['amount'], () => chain);
  const hasEmails = list.rows.some((row) => isEmail(list.email(row)));
  const hasNames = list.rows.some((row) => identity(list, row).person);
  /** @type {{cells: string[], amount: string, label: string, person: string}[]} */
  const guests = [];
  /** @param {import('./csv.js').Row} row */
  const personIn = (row) => {
    const [email, hasAmount] = [list.email(row), list.cell('amount', row)];
    const { label, person } = identity(list, row);
    if (email && !isEmail(email)) throw new ListError(`“${email}” is not an e-mail address`);
    if (hasNames && !person) throw new ListError('the row has no name or e-mail address');
    if (hasEmails && !email && !hasAmount && !undecided.length)
      throw new ListError('the row may be a note; give it an e-mail address or an amount');
    if (person && lines.has(person))
      throw new ListError(
        `this ${email ? 'e-mail address' : 'name'} is already on line ${lines.get(person)}`,
      );
    lines.set(person, row.line);
    return { label, person };
  };
  for (const row of undecided.includes('address') ? [] : rows) {
    const person = list.attempt(row, () => personIn(row));
    const amount = list.attempt(row, () => {
      list.requireAsset(row, chain);
      const isStandard = !columns.includes('amount') || (standard && !list.cell('amount', row));
      return isStandard ? standard : String(list.amount(row, chain));
    });
    if (person && amount)
      guests.push({ cells: kept.map((at) => row.cells[at] ?? ''), amount, ...person });
  }
  list.finish();
  if (!guests.length)
    throw new ListError('every row has an address or the amount 0, so nobody needs a link');
  return { titles: kept.map((at) => names[at]), kept, guests };
}
