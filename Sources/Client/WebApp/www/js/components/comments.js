// A proposal's comment threads, interleaved with ballot reasons, and the comment form. The tab
// keeps each proposal's unsent text until it is posted.

import { hasCommunity, utf8 } from '../client/index.js';
import { COMMENT_BYTES_MAX, commentCharge } from '../model/governance/governance.js';
import { firstPages, groupCollapsed, setMuted, threaded } from '../model/governance/thread.js';
import { chain, isMine, me } from '../model/session.js';
import { grouped } from '../model/text/format.js';
import { costNotice } from './costs.js';
import { html } from './dom.js';
import { Mistake, handOver, reading } from './forms.js';
import {
  answered,
  bold,
  button,
  caution,
  link,
  listed,
  paragraph,
  plainText,
  section,
  soft,
  time,
  who,
} from './parts.js';
import { archiveStatus, markedOnce, sure } from './verification.js';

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
function startReply(page, replyTo) {
  update(page, { replyTo });
  document.getElementById('comment')?.focus();
}

/** @param {Fields} page */
function commentForm(page) {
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
  const limit = `${grouped(size)} of ${grouped(COMMENT_BYTES_MAX)} bytes. Shorten the text.`;
  const notice =
    text &&
    startedOn !== contentHash &&
    caution('care', 'The draft was revised while you were writing.', 'Read the changes first.');
  return html`<form class="stack" @submit="${submit}"><div class="field">
      <label for="comment" class="${!replyTo && 'hear'}">${
        replyTo ? `Your reply to comment ${replyTo}` : 'Your comment'
      }</label>
      <textarea id="comment" name="comment" rows="${text ? 4 : 1}" dir="auto"
        placeholder="${!replyTo && 'Your comment'}"
        aria-describedby="comment-more" aria-invalid="${isTooLong}"
        .value="${text}" @input="${edit}"></textarea>
      <span id="comment-more" class="wrong">${isTooLong && limit}</span></div>
    <div class="stack" ?hidden="${!text && !replyTo}">${cost}${notice}
      <p class="row"><button class="button plain">Review comment</button>
      ${replyTo && button('Cancel reply', () => startReply(page, null))}</p></div></form>`;
}
/** @import { Post } from '../model/governance/thread.js' */

const COLLAPSED_AUTHORS = {
  unstaked: 'accounts without stake',
  frequent: 'frequent authors',
  muted: 'muted accounts',
};

/** @type {(comment: Fields, data: Fields) => string | false} */
function revisionNote({ contentHash, height }, { proposal, revisions }) {
  if (contentHash === proposal.contentHash) return false;
  // A later revision can restore an earlier text, and so its hash.
  const read = revisions.items.find(
    (/** @type {Fields} */ each) => each.contentHash === contentHash && each.height <= height,
  );
  return `On an older revision${read ? ` (${read.number})` : ''}`;
}

/** @type {(post: Post, page: Fields, about: string) => unknown} */
function muteButton({ id, author, collapsed }, page, about) {
  const isMuted = collapsed === 'muted';
  const toggle = async () => {
    await setMuted(author, !isMuted);
    page.set({ expanded: [] });
    // The list has shifted, so the focused button may now belong to another author.
    const group = document.querySelector(`[data-posts~="${CSS.escape(id)}"]`);
    /** @type {HTMLElement | null} */ (group ?? document.getElementById(id))?.focus();
  };
  const verb = isMuted ? 'Unmute' : 'Mute';
  const label = html`${verb}<span class="hear"> the author of ${about}</span>`;
  return (isMuted || !isMine(author)) && button(label, toggle, 'plain slim');
}

/** @type {(post: Post, page: Fields) => unknown} */
function commentEntry(post, page) {
  const { number, author, stake, timeMs, replyTo, text } = post.entry;
  const { proposal } = page.data;
  const facts = [
    [bold(`#${number} `), who(author)],
    author === proposal.proposer && 'Proposer',
    sure(null, `${chain.staked(stake)} staked`),
    time(timeMs),
    replyTo && `In reply to #${replyTo}`,
    revisionNote(post.entry, page.data),
  ].map((fact) => fact && html`<span>${fact}</span>`);
  const label = html`Reply<span class="hear"> to comment ${number}</span>`;
  const actions = [
    me && !proposal.isReceipt && button(label, () => startReply(page, number), 'plain slim'),
    muteButton(post, page, `comment ${number}`),
  ];
  return html`<p class="meta" id="${post.id}" tabindex="-1">${facts}</p>
    ${text === null ? soft('This node’s operator hides the text.') : plainText(text)}
    ${paragraph(actions, 'row')}`;
}

/** @type {(post: Post, page: Fields) => unknown} */
function reasonEntry(post, page) {
  const ballot = post.entry;
  const vote = [answered(ballot, page.data.proposal), ` with ${chain.staked(ballot.power)}`];
  return html`<p class="small soft" id="${post.id}" tabindex="-1">${who(ballot.voter)} voted
    ${sure(ballot, vote)}</p>${plainText(ballot.reason)}${muteButton(post, page, 'this reason')}`;
}

/** @type {(post: Post, page: Fields) => unknown} */
const postView = (post, page) => (post.entry.voter ? reasonEntry : commentEntry)(post, page);

/**
 * Renders no post until it is expanded, so that spam causes no name lookups.
 * @type {(group: Post[], page: Fields) => unknown}
 */
function collapsedGroup(group, page) {
  const posts = group.flatMap((post) => [post, ...post.replies]);
  const ids = posts.map(({ id }) => id);
  const expanded = new Set(page.state.expanded);
  const isOpen = ids.some((id) => expanded.has(id));
  const toggle = () =>
    page.set({
      expanded: isOpen ? [...expanded].filter((id) => !ids.includes(id)) : [...expanded, ...ids],
    });
  const authors = Object.entries(COLLAPSED_AUTHORS).flatMap(([cause, text]) =>
    posts.some(({ collapsed }) => collapsed === cause) ? text : [],
  );
  return html`<button class="button plain slim" type="button" aria-expanded="${String(isOpen)}"
      data-posts="${ids.join(' ')}" @click="${toggle}">${isOpen ? 'Hide' : 'Show'} ${posts.length}
      comment${posts.length > 1 && 's'} from ${authors.join(' and ')}</button>
    ${isOpen && listed('thread', posts, (/** @type {Post} */ post) => postView(post, page))}`;
}

/** @type {(posts: Post[], page: Fields) => unknown} */
const postList = (posts, page) =>
  posts.length > 0 &&
  listed('thread', groupCollapsed(posts), (/** @type {Post | Post[]} */ each) => {
    if (Array.isArray(each)) return collapsedGroup(each, page);
    return [
      each.collapsed ? collapsedGroup([{ ...each, replies: [] }], page) : postView(each, page),
      postList(each.replies, page),
    ];
  });

/** @param {Fields} page */
export function discussion(page) {
  if (!hasCommunity(chain)) return null;
  const { proposal, comments } = page.data;
  const { thread, commentPages = 1 } = page.state;
  const roots = threaded(page.data);
  const shown = firstPages(roots, commentPages);
  const older = async () => {
    if (shown.length === roots.length) {
      thread.extend();
      Object.assign(page.data, await thread.load(proposal));
    }
    page.set({ commentPages: commentPages + 1 });
  };
  return section(
    'discussion',
    'Discussion',
    [
      commentForm(page),
      markedOnce('authors’ stake and votes', () => postList(shown, page)),
      (comments.hasMore || shown.length < roots.length) && button('Older comments', older),
    ],
    archiveStatus(proposal, comments, 'comment'),
  );
}
