// Reads a list as payments, or as people to invite.

import { addressBytes } from '../address.js';
import { book, chain } from '../session.js';
import { ListError } from './csv.js';

/** @typedef {import('../numbers.js').Unit} Unit */

export const nativeAsset = () => ({ asset: 0, symbol: chain.symbol, decimals: chain.decimals });

/**
 * Positive amounts for distinct accounts and assets, in the order of the file.
 * @param {import('./account-list.js').AccountList} list
 * @param {(Unit & {asset: number})[]} assets the first applies to rows that name none
 */
export function listPayments(list, assets) {
  const missing = ['address', 'amount'].find((name) => !list.table.columns.includes(name));
  if (missing) throw new ListError(`no column is named “${missing}”; rename one`);
  /** @type {Map<string, {line: number, recipient: string, asset: number, amount: string}>} */
  const payments = new Map();
  list.each(list.rows, (row) => {
    const recipient = recipientIn(list.cell('address', row));
    const unit =
      assets.find(({ symbol }) => symbol.toLowerCase() === list.symbol(row)) ?? assets[0];
    const [asset, amount] = [unit.asset, list.amount(row, unit)];
    const id = `${recipient} ${asset}`;
    const first = payments.get(id);
    if (!first) payments.set(id, { line: row.line, recipient, asset, amount: String(amount) });
    else if (list.options.sumDuplicates) first.amount = String(BigInt(first.amount) + amount);
    else
      throw new ListError(
        `the account is already on line ${first.line}; you can add them up under List options`,
      );
  });
  return [...payments.values()];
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

/**
 * The rows without an address, with the cells that have no meaning on the chain.
 * @param {import('./account-list.js').AccountList} list
 * @param {string} [standard] the amount for rows without one
 */
export function listGuests(list, standard) {
  const { titles, columns } = list.table;
  const kept = [...columns.keys()].filter((at) => columns[at] === 'other');
  const rows = list.rows.filter((row) => !list.cell('address', row));
  if (!rows.length)
    throw new ListError(
      'every row has an address; ignore a column of postal addresses under List options',
    );
  /** @type {{cells: string[], amount: string}[]} */
  const guests = [];
  const lines = new Map();
  list.each(rows, (row) => {
    const cells = kept.map((at) => row.cells[at] ?? '');
    const person = cells.join('\n').toLowerCase();
    if (person.includes('@') && lines.has(person))
      throw new ListError(`this person is already on line ${lines.get(person)}`);
    lines.set(person, row.line);
    guests.push({
      cells,
      amount: standard && !list.cell('amount', row) ? standard : String(list.amount(row, chain)),
    });
  });
  return { titles: kept.map((at) => titles[at]), guests };
}
