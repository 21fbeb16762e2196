// The form for comments and replies. The tab keeps each proposal's unsent text until it is posted.

import { utf8 } from '../client/bytes.js';
import { COMMENT_BYTES_MAX, commentCharge } from '../client/debate.js';
import { grouped } from '../client/format.js';
import { chain, me } from '../client/session.js';
import { costNotice } from './costs.js';
import { html } from './dom.js';
import { Mistake, handOver, reading } from './forms.js';
import { button, caution, link, paragraph, soft } from './parts.js';

/** @typedef {Record<string, any>} Fields */

/** @param {Fields} page */
const formKey = ({ data }) => `comment.${data.proposal.id}`;

/** @type {(page: Fields) => {text: string, replyTo?: number, startedOn?: string}} */
const unsent = (page) => JSON.parse(sessionStorage.getItem(formKey(page)) ?? '{"text":""}');

/** @type {(page: Fields, change: Fields) => void} */
function update(page, change) {
  const before = unsent(page);
  const startedOn = before.text ? before.startedOn : page.data.proposal.contentHash;
  sessionStorage.setItem(formKey(page), JSON.stringify({ ...before, startedOn, ...change }));
  page.redraw();
}

/** @type {(page: Fields, replyTo: number | null) => void} */
export function startReply(page, replyTo) {
  update(page, { replyTo });
  document.getElementById('comment')?.focus();
}

/** @param {Fields} page */
export function commentForm(page) {
  const { id, contentHash, isReceipt } = page.data.proposal;
  if (isReceipt) return soft('Comments are closed, because this proposal is archived.');
  if (!me) return paragraph([link('wallet', 'Set up a wallet'), ' to comment.']);
  const { text, replyTo, startedOn } = unsent(page);
  const size = utf8(text.trim()).length;
  const isTooLong = size > COMMENT_BYTES_MAX;
  const submit = reading(() => {
    if (!size || isTooLong)
      throw new Mistake('comment', `Write 1 to ${grouped(COMMENT_BYTES_MAX)} bytes of text.`);
    handOver('comment', {
      proposal: id,
      contentHash,
      replyTo,
      text: text.trim(),
      formKey: formKey(page),
    });
  });
  /** @param {{target: HTMLTextAreaElement}} event */
  const edit = ({ target }) => update(page, { text: target.value });
  const amount = commentCharge(size || 1);
  const cost = costNotice(page, { amount, text: `${chain.exact(amount)} for this comment` });
  const notice =
    text &&
    startedOn !== contentHash &&
    caution('care', 'The draft was revised while you were writing.', 'Read the changes first.');
  return html`<form class="stack" @submit="${submit}">${cost}<div class="field">
      <label for="comment">${replyTo ? `Your reply to comment ${replyTo}` : 'Your comment'}</label>
      <textarea id="comment" name="comment" rows="4" dir="auto" aria-describedby="comment-more"
        aria-invalid="${isTooLong}" .value="${text}" @input="${edit}"></textarea>
      <span id="comment-more" class="${isTooLong ? 'wrong' : 'hint'}">${grouped(size)} of
        ${grouped(COMMENT_BYTES_MAX)} bytes. ${isTooLong && 'Shorten the text.'}</span></div>
    ${notice}<p class="row"><button class="button plain">Review comment</button>
      ${replyTo && button('Cancel reply', () => startReply(page, null))}</p></form>`;
}
