// Shows a new recovery phrase, and checks the user's written copy.

import { html } from './dom.js';
import { field } from './parts.js';

/** @typedef {Record<string, any>} Fields */

/** Three positions, one from each third of the phrase. */
export const positionsToConfirm = () =>
  [0, 8, 16].map((from) => from + Math.floor(Math.random() * 8));

/** @type {(words: string[], isHidden?: boolean) => unknown} */
export const phraseList = (
  words,
  isHidden,
) => html`<ol class="${isHidden ? 'words veil' : 'words'}" translate="no">
    ${words.map((word) => html`<li>${word}</li>`)}</ol>`;

/** @type {(positions: number[], wrong?: Fields) => unknown} */
export function phraseFields(positions, wrong) {
  const fields = positions.map((at) =>
    field({ label: `Word ${at + 1}`, name: `word${at}`, wrong: wrong?.[at] }),
  );
  return html`<div class="thirds">${fields}</div>`;
}

/**
 * Marks incorrect words in the page's `wrong`.
 * @type {(page: Fields, typed: FormData, words: string[], positions: number[]) => boolean}
 */
export function confirmPhrase(page, typed, words, positions) {
  const mistakes = positions.flatMap((at) => {
    const word = String(typed.get(`word${at}`))
      .trim()
      .toLowerCase();
    return word === words[at]
      ? []
      : [[at, word ? 'Incorrect word. Check your copy.' : 'Enter this word.']];
  });
  page.set({ wrong: Object.fromEntries(mistakes) });
  if (mistakes.length) document.getElementById(`word${mistakes[0][0]}`)?.focus();
  return !mistakes.length;
}
