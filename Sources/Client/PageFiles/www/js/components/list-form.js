// The form fields and errors of a CSV list.

import { actionsOf, isStarted, savedRuns } from '../client/bulk/journal.js';
import { AccountList } from '../client/lists/account-list.js';
import { ListError, listFileText, trimInvisible } from '../client/lists/csv.js';
import { Problem } from '../client/node.js';
import { capital } from '../client/text/format.js';
import { html } from './dom.js';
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

/**
 * The file input has no name, which keeps it out of a form's saved draft.
 * @type {(hint: string, required: boolean) => unknown}
 */
export const listFields = (hint, required) => [
  html`<div class="field"><label for="list">CSV file</label>
    <input id="list" type="file" ?required="${required}" aria-describedby="list-more">
    <span id="list-more" class="hint">${hint}</span></div>`,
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

/** @param {HTMLFormElement} form */
export async function chosenList(form) {
  const [file] = form.list.files;
  if (!file) return null;
  return new AccountList(await listFileText(file), {
    decimalMark: form.decimalMark.value,
    round: Boolean(form.round.value),
    sumDuplicates: Boolean(form.sumDuplicates.value),
    ignored: String(form.ignored.value).split(',').map(trimInvisible).filter(Boolean),
  });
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
            'Nothing was sent. Change the list options, or fix the file and choose it again.',
            // These quote the file's names and e-mail addresses.
            paragraphs(error.message.split('\n').map(capital).map(untranslated)),
          );
    page.set({ listProblem: html`<div role="alert">${notice}</div>` });
  }
}

/** @param {string} sender */
export function unfinishedRuns(sender) {
  const links = savedRuns()
    .filter(
      (run) =>
        run.sender === sender &&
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
