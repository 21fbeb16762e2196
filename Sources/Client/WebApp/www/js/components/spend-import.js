// Fills a proposal of treasury payments, streams or bids from a CSV list.

import { chunked } from '../model/bulk/journal.js';
import { APPROVAL_OPTIONS_MAX } from '../model/governance/governance.js';
import { ListError } from '../model/lists/csv.js';
import {
  listBids,
  listPayments,
  listSummary,
  nativeAsset,
  provenAssets,
  withShortSymbols,
} from '../model/lists/entries.js';
import { Mistake, readScalar } from './forms.js';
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

/** What a round's form asks besides its list. */
export const ROUND_FIELDS = [
  {
    name: 'budget',
    type: 'amount',
    required: true,
    hint: 'The most that the winners get together. What they leave stays in the treasury.',
  },
  {
    name: 'over',
    type: 'duration',
    fallback: 0,
    description: 'stream period',
    hint: 'Optional, such as 12 months. Leave this empty to pay the winners at once.',
  },
];

/** @type {(imported: Fields | undefined, typed: FormData, assets: Fields[]) => Fields} */
export function roundAction(imported, typed, assets) {
  if (!imported) throw new Mistake('list', 'Choose the file with the bids, then Import list.');
  /** @type {Fields[]} */
  const rows = imported.payments;
  const [{ asset }] = rows;
  const unit = [nativeAsset(), ...assets].find((each) => each.asset === asset);
  const [budget, over] = ROUND_FIELDS.map((field) =>
    readScalar({ ...field, unit, assets }, typed, `0.${field.name}`),
  );
  const large = rows.find(({ amount }) => BigInt(amount) > BigInt(budget));
  if (large) {
    const advice = 'Raise the budget, or remove that row.';
    throw new Mistake('0.budget', `The bid on line ${large.line} exceeds the budget. ${advice}`);
  }
  const bids = rows.map(({ label, recipient, amount }) => ({ label, recipient, amount, over }));
  return { type: 'fundingRound', asset, budget, bids };
}

/** By kind of proposal. @type {Record<string, {noun: string, rowsMax: number}>} */
const LISTS = {
  spend: { noun: 'payments', rowsMax: ACTIONS_MAX * PAYMENTS_PER_ACTION },
  stream: { noun: 'streams', rowsMax: ACTIONS_MAX },
  round: { noun: 'bids', rowsMax: APPROVAL_OPTIONS_MAX },
};

/** @type {(page: Fields, form: HTMLFormElement) => Promise<Fields>} */
async function readList({ id, state }, form) {
  const { noun, rowsMax } = LISTS[id];
  const all = await provenAssets();
  const chosen = id === 'round' && all.find(({ asset }) => `${asset}` === state.typed['0.asset']);
  const assets = [chosen || nativeAsset(), ...all];
  const list = await chosenList(form, all, { formAsset: assets[0] });
  if (!list) throw new ListError('no file is chosen');
  const payments = (id === 'round' ? listBids : listPayments)(list, withShortSymbols(assets, all));
  if (payments.length > rowsMax)
    throw new ListError(`a proposal holds at most ${rowsMax} ${noun}; split the list`);
  const shown = id === 'round' ? list.table.nameColumns : [];
  return { payments, notes: listSummary(list, payments, assets, shown) };
}

/**
 * @param {Fields} page its state's `imported` holds the payments
 * @param {(form: HTMLFormElement) => void} onChange
 */
export function spendImport(page, onChange) {
  const { imported, listProblem } = page.state;
  const { noun, rowsMax } = LISTS[page.id];
  /** @type {(form: HTMLFormElement, value: Fields | null) => void} */
  const keep = (form, value) => {
    page.set({ imported: value });
    onChange(form);
  };
  /** @param {{target: {form: HTMLFormElement}}} event */
  const remove = ({ target }) => keep(target.form, null);
  /** @param {{target: {form: HTMLFormElement}}} event */
  const read = ({ target: { form } }) =>
    reportingList(page, async () => keep(form, await readList(page, form)));
  if (!imported) {
    const isRound = page.id === 'round';
    const cells = `${isRound ? 'a name, ' : ''}an address and an amount`;
    const fields = column(
      listFields(`Up to ${rowsMax} rows, each with ${cells}.`, false, isRound),
      listProblem,
      button('Import list', read),
    );
    return isRound ? fields : folded(`Import ${noun} from a CSV file`, fields);
  }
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
