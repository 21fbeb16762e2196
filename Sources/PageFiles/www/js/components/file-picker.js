// A file input that hands its files to a callback.

import { html } from './dom.js';

/**
 * The input has no name, which keeps it out of a form's saved draft.
 * @param {string} label
 * @param {string} hint
 * @param {(files: File[]) => Promise<void>} onChoose
 */
export function filePicker(label, hint, onChoose) {
  /** @param {{target: HTMLInputElement}} event */
  const choose = async ({ target }) => {
    // Keeps the form from being submitted without these files.
    target.setCustomValidity('Wait until the files have been read.');
    await onChoose(Array.from(target.files ?? []));
    target.setCustomValidity('');
    target.value = '';
  };
  return html`<div class="field"><label for="files">${label}</label>
    <input id="files" type="file" multiple aria-describedby="files-more" @change="${choose}">
    <span id="files-more" class="hint">${hint}</span></div>`;
}
