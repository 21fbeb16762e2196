// Edits any number of options, actions and conditions, for ranked proposals and revisions.
//
// A removed entry stays as null, so that the others keep their input names and typed text.

import {
  OPTIONS_MAX,
  OPTIONS_MIN,
  decoded,
  encoded,
  isRanked,
  labelProblem,
  optionsOf,
  toHex,
  writeContent,
} from '../client/index.js';
import { isDraftable } from '../model/governance/governance.js';
import { pageProblem } from '../model/node.js';
import { chain } from '../model/session.js';
import { capital } from '../model/text/format.js';
import { html } from './dom.js';
import { Mistake, inputs, read } from './forms.js';
import { button, field, select, small } from './parts.js';
import { prefill } from './prefill.js';

/** @typedef {Record<string, any>} Fields */

/** @typedef {{original?: Fields, texts?: Record<string, string>} | null} Entry */
/** @typedef {{options: (Entry[] | null)[], conditions: Entry[]}} Outline one option: Yes/No */

/**
 * An election must be its proposal's only action.
 * @type {(data: Fields) => Fields[]}
 */
const actionTypes = ({ all }) =>
  all.filter(
    (/** @type {Fields} */ kind) => kind.action && kind.kind !== 'election' && isDraftable(kind),
  );

/** These cannot be an option of a ranked vote. */
const UNRANKED_KINDS = ['charter', 'poll', 'round'];

/** @param {unknown[]} entries */
const countOf = (entries) => entries.filter(Boolean).length;

export const emptyChoice = () => ({
  typed: {},
  counts: {},
  outline: { options: [[], []], conditions: [] },
});

/**
 * The form's initial state for revising a draft.
 * @type {(draft: Fields, data: Fields) => Fields}
 */
export function revisionForm(draft, data) {
  const { title, body, documents = [], deposit } = draft;
  /** @type {Fields} */
  const typed = { title, body, deposit: deposit.missing === '0' ? 'full' : 'minimum' };
  const counts = {};
  /** @type {(values: Fields[], types: Fields[], path: string) => Entry[]} */
  const entries = (values, types, path) =>
    // The ledger writes a parameter's `expected` value again, and would reject a stale one.
    values.map(({ expected: _, ...original }, index) => {
      const { type } = original;
      const kind = types.find(({ action }) => action === type);
      if (!kind)
        throw pageProblem(
          'unsupported',
          `The web app cannot edit “${type}”.`,
          'Submit a new proposal instead.',
        );
      const texts = { [`${path}.${index}.type`]: type };
      prefill(kind.fields, original, `${path}.${index}.${type}`, {
        typed: texts,
        counts,
        assets: data.assets,
      });
      Object.assign(typed, texts);
      return { original, texts };
    });
  // Decoding drops the node's display fields, which no proof covers.
  const { actions, conditions } = decoded(
    writeContent,
    toHex(encoded(writeContent, draft)),
    chain.prefix,
  );
  const groups = isRanked(draft) ? optionsOf({ ...draft, actions }) : [{ label: '', actions }];
  const options = groups.map((group, index) => {
    typed[`o${index}.label`] = group.label;
    return entries(group.actions, actionTypes(data), `o${index}`);
  });
  return {
    typed,
    counts,
    outline: { options, conditions: entries(conditions, data.kinds.conditions, 'c') },
    documents: documents.map((/** @type {Fields} */ each) => ({ ...each, isPublished: true })),
  };
}

/** @type {(texts: Record<string, string>, typed: FormData, path: string) => boolean} */
function isUntouched(texts, typed, path) {
  const names = [...Object.keys(texts), ...typed.keys()].filter((name) =>
    name.startsWith(`${path}.`),
  );
  // A chain with one asset shows no asset menus.
  return names.every(
    (name) => (typed.get(name) ?? (name.endsWith('.asset') && '0')) === texts[name],
  );
}

/** @type {(outline: Outline, typed: FormData, data: Fields) => Fields} */
export function readContent(outline, typed, data) {
  /** @type {(entries: Entry[], types: Fields[], path: string) => unknown[]} */
  const values = (entries, types, path) =>
    entries.flatMap((entry, index) => {
      if (!entry) return [];
      const place = `${path}.${index}`;
      // The form cannot express everything, such as the seconds of a date.
      if (entry.texts && isUntouched(entry.texts, typed, place)) return entry.original;
      const type = typed.get(`${place}.type`);
      const kind = types.find(({ action }) => action === type);
      if (!kind) throw new Mistake(`${place}.type`, 'Choose a type, or remove this entry.');
      return { type, ...read(kind.fields, typed, `${place}.${type}`, data.assets) };
    });
  const actions = [];
  /** @type {{label: string, actionCount: number}[]} */
  const options = [];
  for (const [index, entries] of outline.options.entries()) {
    if (!entries) continue;
    actions.push(...values(entries, actionTypes(data), `o${index}`));
    if (countOf(outline.options) < OPTIONS_MIN) break;
    const label = String(typed.get(`o${index}.label`)).trim();
    const problem = labelProblem(
      label,
      options.map((each) => each.label),
    );
    if (problem) throw new Mistake(`o${index}.label`, problem);
    options.push({ label, actionCount: countOf(entries) });
  }
  return { actions, options, conditions: values(outline.conditions, data.kinds.conditions, 'c') };
}

/**
 * A button that changes the outline, and moves the focus because the button may disappear.
 * @type {(text: string, form: Fields, change: () => unknown, focusID: string) => unknown}
 */
const editButton = (text, form, change, focusID) =>
  button(
    text,
    () => {
      change();
      form.redraw();
      document.getElementById(focusID)?.focus();
    },
    'plain slim',
  );

/**
 * @param {Entry[]} entries
 * @param {{noun: string, types: Fields[], path: string, isFull: boolean}} list
 * @param {Fields} form
 */
function entryList(entries, { noun, types, path, isFull }, form) {
  const choices = [
    ['', 'Choose a type'],
    ...types.map(({ action, title, summary }) => [action, title ?? summary]),
  ];
  const rows = entries.map((entry, index) => {
    const place = `${path}.${index}`;
    const type = form.typed[`${place}.type`];
    // One slot for each type, so that no input is reused with another type's text.
    const fields = types.map(
      (each) => each.action === type && inputs(each.fields, `${place}.${type}`, form),
    );
    const remove = editButton(`Remove ${noun}`, form, () => entries.splice(index, 1, null), path);
    return (
      entry &&
      html`<div class="stack entry">
      ${select(`${place}.type`, capital(noun), choices, type)}${fields}<p>${remove}</p></div>`
    );
  });
  const add = editButton(
    `Add ${noun}`,
    form,
    () => entries.push({}),
    `${path}.${entries.length}.type`,
  );
  return html`${rows}<p id="${path}" tabindex="-1">${!isFull && add}</p>`;
}

/** @type {(form: Fields, data: Fields) => unknown} */
export function optionEditor(form, data) {
  /** @type {Outline} */
  const { options } = form.outline;
  const count = countOf(options);
  const list = {
    noun: 'action',
    types: actionTypes(data).filter(({ kind }) => count === 1 || !UNRANKED_KINDS.includes(kind)),
    isFull: countOf(options.flat()) >= data.kinds.draft.actionsMax,
  };
  const groups = options.map((entries, index) => {
    if (!entries) return null;
    const [name, number] = [`o${index}.label`, countOf(options.slice(0, index + 1))];
    const label = field({
      name,
      label: `Label of option ${number}`,
      value: form.typed[name],
      required: true,
      isProse: true,
    });
    const remove = editButton(
      `Remove option ${number}`,
      form,
      () => options.splice(index, 1, null),
      'options',
    );
    return html`<fieldset class="panel stack">
      <legend>${count > 1 ? `Option ${number}` : 'Actions'}</legend>${count > 1 && label}
      ${entryList(entries, { ...list, path: `o${index}` }, form)}
      ${count > (data.draft ? 1 : OPTIONS_MIN) && remove}</fieldset>`;
  });
  const add = editButton('Add option', form, () => options.push([]), `o${options.length}.label`);
  const help =
    count > 1
      ? 'Actions are optional, and must all share one topic. Voters can always choose None.'
      : 'A second option makes this a ranked proposal.';
  return html`${groups}<p id="options" tabindex="-1">${count < OPTIONS_MAX && add}</p>
    ${small(help)}`;
}

/** @type {(form: Fields, data: Fields) => unknown} */
export function conditionEditor(form, { kinds }) {
  const { conditions } = form.outline;
  const isFull = countOf(conditions) >= kinds.draft.conditionsMax;
  return entryList(
    conditions,
    { noun: 'condition', types: kinds.conditions, path: 'c', isFull },
    form,
  );
}
