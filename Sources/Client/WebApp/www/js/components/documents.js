// The documents of a proposal. They are checked and saved, never shown: strangers wrote them.

import { hasCrypto, rootOf } from '../client/index.js';
import { held, uploadMatching } from '../model/governance/attachments.js';
import { getBytes, pageProblem } from '../model/node.js';
import { html } from './dom.js';
import { bdi, button, listed, save, section, trouble } from './parts.js';

async function download({ name, length, root }, page) {
  try {
    const bytes = await getBytes(`documents/${root}/${length}`);
    if (hasCrypto && await rootOf(bytes) !== root) {
      throw pageProblem('other_document', 'The file does not match its on-chain hash.',
        'Download it from another node.');
    }
    save(name, bytes);
    page.set({ documentProblem: null });
  } catch (documentProblem) {
    page.set({ documentProblem });
  }
}

/** Anybody who has a missing document can supply it. */
function uploader(page) {
  const { data, state } = page;
  if (!hasCrypto || data.documents.every(({ presence }) =>
    ['complete', 'refused'].includes(presence))) return null;
  return filePicker('Upload missing attachments', state.isUploading
    ? 'Uploading. Keep this tab open.'
    : 'Choose the original files. Uploading needs no signature or fee.', async (files) => {
    page.set({ isUploading: true, documentProblem: null });
    try {
      await uploadMatching(data.documents, files);
      page.data.documents = await held(data.proposal);
    } catch (problem) {
      state.documentProblem = problem;
    }
    page.set({ isUploading: false });
  });
}

export const documentList = (page) => page.data.documents.length > 0 && section('documents',
  'Attachments', [listed('voices', page.data.documents, (each) => html`${bdi(each.name)}
    <p>${each.length} bytes, ${each.text}</p>${button('Download', () => download(each, page))}`),
  uploader(page), page.state.documentProblem && trouble(page.state.documentProblem)]);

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
