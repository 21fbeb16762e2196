// The form fields and errors of a CSV list.

import { Problem } from '../client/index.js';
import { actionsOf, isStarted, rowsOf, savedRuns } from '../model/bulk/journal.js';
import { AccountList } from '../model/lists/account-list.js';
import { assignColumns } from '../model/lists/columns.js';
import { ListError, listFileText, trimInvisible } from '../model/lists/csv.js';
import { refuseAliases, symbolTest } from '../model/lists/entries.js';
import { findTable } from '../model/lists/layout.js';
import { membershipIn } from '../model/session.js';
import { loadRecords } from '../model/storage.js';
import { capital } from '../model/text/format.js';
import { draw, html } from './dom.js';
import {
  caution,
  column,
  field,
  folded,
  link,
  paragraphs,
  select,
  trouble,
  untranslated,
  userText,
} from './parts.js';

/** @typedef {Record<string, any>} Fields */

const ROLES = ['address', 'amount', 'name'];
const PREVIEW_ROWS = 3;

const clipped = (text = '') => (text.length > 24 ? `${text.slice(0, 14)}…${text.slice(-6)}` : text);

/** @type {(table: ReturnType<typeof assignColumns>, role: string) => unknown} */
function picker({ names, columns, nameColumns, undecided }, role) {
  const detected = names.filter((_, at) =>
    role === 'name' ? nameColumns.includes(at) : columns[at] === role,
  );
  const automatic = detected.length ? `Detected: ${clipped(detected.join(', '))}` : 'Not detected';
  return html`<div class="field"><label for="${role}Column">${capital(role)} column</label>
    <select id="${role}Column">
      <option value="">${undecided.includes(role) ? 'Choose a column' : automatic}</option>
      ${names.map((name, at) => html`<option value="${at}" translate="no">${name}</option>`)}
      ${role !== 'name' && html`<option value="-1">None</option>`}</select></div>`;
}

/** @param {ReturnType<typeof assignColumns>} table */
function preview(table) {
  const titles = table.names.map((name) => html`<th scope="col">${clipped(name)}</th>`);
  /** @param {{cells: string[]}} row */
  const cellsOf = ({ cells }) => titles.map((_, at) => html`<td>${clipped(cells[at])}</td>`);
  const rows = table.body.slice(0, PREVIEW_ROWS).map((row) => html`<tr>${cellsOf(row)}</tr>`);
  return html`<div class="scroll sheet" tabindex="0" role="region" aria-label="First rows">
    <table translate="no"><thead><tr>${titles}</tr></thead><tbody>${rows}</tbody></table></div>
    ${ROLES.map((role) => picker(table, role))}`;
}

/** @param {{target: Fields}} event */
async function showPreview({ target }) {
  const [[file], place] = [target.files, target.form.querySelector('#list-preview')];
  // The choices for one file must not apply to the next.
  draw(place, null);
  place.hidden = true;
  try {
    const table = file && assignColumns(findTable(await listFileText(file)), {});
    if (!table || target.files[0] !== file) return;
    draw(place, preview(table));
    place.hidden = false;
  } catch (error) {
    // Submitting the form reports it.
    if (!(error instanceof ListError)) throw error;
  }
}

/**
 * The file input and the pickers have no name, which keeps them out of a form's saved draft.
 * @type {(hint: string, required: boolean, keepsRepeats?: boolean) => unknown}
 */
export const listFields = (hint, required, keepsRepeats) => [
  html`<div class="field"><label for="list">CSV file</label>
    <input id="list" type="file" ?required="${required}" aria-describedby="list-more"
      @change="${showPreview}">
    <span id="list-more" class="hint">${hint}</span></div>
    <div id="list-preview" class="stack" hidden></div>`,
  folded(
    'List options',
    column(
      select(
        'decimalMark',
        'Decimal mark',
        [
          ['', 'Detect automatically'],
          ['.', 'Point: 1,250.5'],
          [',', 'Comma: 1.250,5'],
        ],
        '',
      ),
      select(
        'round',
        'Amounts with too many decimals',
        [
          ['', 'Reject'],
          ['yes', 'Round down'],
        ],
        '',
      ),
      !keepsRepeats &&
        select(
          'sumDuplicates',
          'Repeated accounts',
          [
            ['', 'Reject'],
            ['yes', 'Add up'],
          ],
          '',
        ),
      field({
        name: 'ignored',
        label: 'Columns to ignore',
        hint: 'Their names, separated by commas.',
      }),
    ),
  ),
];

/**
 * @param {HTMLFormElement} form
 * @param {import('../model/lists/entries.js').AssetList} assets which a title may name
 * @param {object} [options]
 * @param {string} [options.sender] whose earlier lists with the form's note this must not repeat
 * @param {import('../client/index.js').Unit} [options.formAsset]
 */
export async function chosenList(form, assets, { sender, formAsset } = {}) {
  const [file] = form.list.files;
  if (!file) return null;
  const picked = ROLES.filter((role) => form[`${role}Column`]?.value);
  const list = new AccountList(await listFileText(file), {
    chosen: Object.fromEntries(picked.map((role) => [role, Number(form[`${role}Column`].value)])),
    decimalMark: form.decimalMark.value,
    round: Boolean(form.round.value),
    sumDuplicates: Boolean(form.sumDuplicates?.value),
    ignored: String(form.ignored.value).split(',').map(trimInvisible).filter(Boolean),
    isSymbol: symbolTest(assets),
    formAsset,
  });
  if (!sender || list.table.undecided.length) return list;
  const memo = form.memo?.value.trim() ?? '';
  await loadRecords();
  const recipients = savedRuns()
    .filter((run) => run.sender === sender && run.memo === memo && run.batches.some(isStarted))
    .flatMap(({ batches }) => rowsOf(batches))
    .map(({ action, person, label }) => action.to ?? person ?? label);
  refuseAliases(list, recipients);
  return list;
}

/**
 * Runs `task`, and puts its failure into the page's `listProblem`, ready for display.
 * @type {(page: Fields, task: () => Promise<unknown>) => Promise<void>}
 */
export async function reportingList(page, task) {
  page.set({ listProblem: null });
  try {
    await task();
  } catch (error) {
    if (!(error instanceof ListError || error instanceof Problem)) throw error;
    const notice =
      error instanceof Problem
        ? trouble(error)
        : caution(
            'bad',
            'Cannot use this list.',
            'Nothing was sent. Change the columns or options, or fix the file and choose it again.',
            // These quote the file's names and e-mail addresses.
            paragraphs(error.message.split('\n').map(capital).map(untranslated)),
          );
    page.set({ listProblem: html`<div role="alert">${notice}</div>` });
  }
}

/**
 * Includes your committees' lists, which you could otherwise pay again from your own account.
 * @param {string} sender
 */
export function unfinishedRuns(sender) {
  const links = savedRuns()
    .filter(
      (run) =>
        (run.sender === sender || membershipIn(run.sender)) &&
        run.batches.some(isStarted) &&
        !run.batches.every(({ paidBy }) => paidBy),
    )
    .map(({ id, memo, batches }) =>
      link(`bulk/${id}`, [
        `Check the list of ${actionsOf(batches).length} rows `,
        memo && userText(memo),
      ]),
    );
  return (
    links.length > 0 && caution('care', 'An earlier list may be unfinished.', '', paragraphs(links))
  );
}
