// Fills a proposal of treasury payments or streams from a CSV list.

import { chunked } from '../model/bulk/journal.js';
import { ListError } from '../model/lists/csv.js';
import { listPayments, listSummary, nativeAsset } from '../model/lists/entries.js';
import { chosenList, listFields, reportingList } from './list-form.js';
import { bold, button, column, folded, note, paragraph, small } from './parts.js';
import { totals } from './say.js';

/** @typedef {Record<string, any>} Fields */

/** A proposal holds 16 actions of 16 payments. */
const PAYMENTS_PER_ACTION = 16;
const ACTIONS_MAX = 16;

/** @param {Fields[]} payments */
export const spendActions = (payments) =>
  chunked(
    payments.map(({ recipient, asset, amount }) => ({ recipient, asset, amount })),
    PAYMENTS_PER_ACTION,
  ).map((part) => ({ type: 'spend', payments: part }));

/**
 * @param {Fields[]} payments
 * @param {Fields} times the duration and the cliff, which all streams share
 */
export const streamActions = (payments, times) =>
  payments.map(({ recipient, asset, amount }) => ({
    type: 'stream',
    recipient,
    asset,
    schedule: { kind: 'relativeLinear', amount, startAfterMs: 0, ...times },
  }));

/**
 * @param {Fields} page its state's `imported` holds the payments
 * @param {(form: HTMLFormElement) => void} onChange
 */
export function spendImport(page, onChange) {
  const { imported, listProblem } = page.state;
  const [noun, rowsMax] =
    page.id === 'stream'
      ? ['streams', ACTIONS_MAX]
      : ['payments', ACTIONS_MAX * PAYMENTS_PER_ACTION];
  /** @type {(form: HTMLFormElement, value: Fields | null) => void} */
  const keep = (form, value) => {
    page.set({ imported: value });
    onChange(form);
  };
  /** @param {{target: {form: HTMLFormElement}}} event */
  const remove = ({ target }) => keep(target.form, null);
  /** @param {{target: {form: HTMLFormElement}}} event */
  const read = ({ target: { form } }) =>
    reportingList(page, async () => {
      const payees = await chosenList(form);
      if (!payees) throw new ListError('no file is chosen');
      const assets = [nativeAsset(), ...page.data.assets];
      const payments = listPayments(payees, assets);
      if (payments.length > rowsMax)
        throw new ListError(`a proposal holds at most ${rowsMax} ${noun}; split the list`);
      keep(form, { payments, notes: listSummary(payees, payments, assets) });
    });
  if (!imported)
    return folded(
      `Import ${noun} from a CSV file`,
      column(
        listFields(`Up to ${rowsMax} rows, each with an address and an amount.`, false),
        listProblem,
        button('Import list', read),
      ),
    );
  return note('', 'check', [
    paragraph(
      bold([
        `Imported ${noun}: ${imported.payments.length}, totalling `,
        totals(imported.payments),
      ]),
    ),
    small(imported.notes.join(' ')),
    button('Remove list', remove, 'plain slim'),
  ]);
}
