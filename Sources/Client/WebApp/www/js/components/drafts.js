// Keeps what the user has typed on a screen in this tab, until its transaction succeeds.

import { me } from '../model/session.js';

/** @typedef {Record<string, any>} Fields */

/** A list, so that no screen with a recovery phrase or a password is stored by accident. */
const SCREENS = [
  /^(send|token|validators|leave|move|represent|profile|payroll|invitations|committees)/,
  /^(contracts|streams|proposals|deposit|keys)\/(?!use)/,
  // A review's link must say what it signs, or its title and reason could reach another review.
  /^do\/[\w-]+\?/,
];
/** Comments and election ballots have their own drafts. The two account menus navigate. */
const SKIPPED =
  '[type=file], [type=radio], #comment, [type=checkbox]:not([name=may]), #signer, #payer';

/** @type {(root?: ParentNode) => any[]} */
const controls = (root = document) => [
  ...root.querySelectorAll(`main :is(input, select, textarea)[name]:not(${SKIPPED})`),
];

/** @param {HTMLInputElement} control */
const nameOf = ({ type, name, value }) => (type === 'checkbox' ? `${name}=${value}` : name);

/** @param {HTMLInputElement} control */
const propertyOf = ({ type }) => (type === 'checkbox' ? 'checked' : 'value');

/** @param {string} key */
const read = (key) => JSON.parse(sessionStorage.getItem(key) ?? '{}');

/** @type {(key: string, value: Fields) => void} */
const write = (key, value) => sessionStorage.setItem(key, JSON.stringify(value));

/**
 * Fills in a newly drawn screen. Its handlers run as if the user had typed each value.
 * @param {Fields} page
 */
export function restoreDraft(page) {
  if (!SCREENS.some((each) => each.test(page.path)) || page.draftKey) return;
  // An older draft of a key form could bring back a key that was removed since.
  const key = `draft.${me?.id}.${page.data?.account?.rightsVersion}.${page.path}`;
  const { values = [], counts } = read(key);
  for (const [name, value] of values) {
    // Choosing a contract's method resets the rows.
    if (counts && page.state.counts !== counts) page.set({ counts });
    const control = controls().find((each) => nameOf(each) === name);
    if (!control || control[propertyOf(control)] === value) continue;
    control[propertyOf(control)] = value;
    for (const type of ['input', 'change'])
      control.dispatchEvent(new Event(type, { bubbles: true }));
  }
  page.draftKey = key;
}

/** @type {(page: Fields, event: {type: string, target: any}) => void} */
export function saveDraft({ draftKey: key, path, section, state }, { type, target }) {
  // A button can add a row, but a click alone starts no draft.
  if (!key || (type === 'click' && !read(key).values)) return;
  const values = controls().map((each) => [nameOf(each), each[propertyOf(each)]]);
  write(key, { values, counts: state.counts });
  if (type === 'submit' && section !== 'do')
    write('submitted', { key, path, names: controls(target).map(nameOf) });
}

/**
 * Adds the query that a form was opened with, because its draft belongs to that link.
 * @param {string} path
 * @param {string} [sender] a form that was left for another sender did not lead to this review
 */
export function formPath(path, sender) {
  const submitted = read('submitted').path;
  if (!submitted?.startsWith(`${path}?`)) return path;
  const committee = new URLSearchParams(submitted.slice(path.length)).get('as');
  return !committee || committee === sender ? submitted : path;
}

/**
 * Clears a review, and the form that led to it. Other forms on that screen keep their text.
 * @param {Fields} review
 */
export function clearDraft({ draftKey }) {
  const { key, names } = read('submitted');
  /** @type {[string, unknown][]} */
  const all = read(key).values ?? [];
  const values = all.filter(([name]) => !names.includes(name));
  for (const each of [draftKey, key, 'submitted']) sessionStorage.removeItem(each);
  if (values.length) write(key, { values });
}
