// A proposal's comments, interleaved with ballot reasons.

import { hasCommunity } from '../client/protocol.js';
import { chain, me } from '../client/session.js';
import { interleaved } from '../client/thread.js';
import { commentForm, startReply } from './comment-form.js';
import { html } from './dom.js';
import {
  answered,
  bold,
  button,
  listed,
  plainText,
  quiet,
  section,
  small,
  soft,
  time,
  who,
} from './parts.js';
import { declaredName } from './profile.js';
import { archiveStatus, sure } from './verification.js';

/** @typedef {Record<string, any>} Fields */

/** @type {(comment: Fields, data: Fields) => string | false} */
function revisionNote({ contentHash, height }, { proposal, revisions }) {
  if (contentHash === proposal.contentHash) return false;
  // A later revision can restore an earlier text, and so its hash.
  const read = revisions.items.find(
    (/** @type {Fields} */ each) => each.contentHash === contentHash && each.height <= height,
  );
  return `On an older revision${read ? ` (${read.number})` : ''}`;
}

/** @type {(comment: Fields, page: Fields) => unknown} */
function commentEntry(comment, page) {
  const { number, author, stake, timeMs, replyTo, text } = comment;
  const { proposal, profiles, comments } = page.data;
  const profile = profiles.get(author);
  const name = profile?.name
    ? [
        quiet(`accounts/${author}`, sure(profile, declaredName(author, profile))),
        ' (self-declared)',
      ]
    : who(author);
  const parent =
    replyTo >= comments.items.at(-1).number
      ? html`<a href="#comment${replyTo}">#${replyTo}</a>`
      : `#${replyTo}`;
  const facts = [
    [bold(`#${number} `), name],
    author === proposal.proposer && 'Proposer',
    sure(null, `${chain.staked(stake)} staked`),
    time(timeMs),
    replyTo && ['In reply to ', parent],
    revisionNote(comment, page.data),
  ].map((fact) => fact && html`<span>${fact}</span>`);
  const label = html`Reply<span class="hear"> to comment ${number}</span>`;
  return html`<p class="meta" id="comment${number}" tabindex="-1">${facts}</p>
    ${text === null ? soft('This node’s operator hides the text.') : plainText(text)}
    ${me && !proposal.isReceipt && button(label, () => startReply(page, number), 'plain slim')}`;
}

/** @type {(ballot: Fields, page: Fields) => unknown} */
function reasonEntry(ballot, { data }) {
  const vote = [
    answered({ ...ballot, options: data.proposal.options }),
    ` with ${chain.staked(ballot.power)}`,
  ];
  return [small([who(ballot.voter), ' voted ', sure(ballot, vote)]), plainText(ballot.reason)];
}

/** @param {Fields} page */
export function discussion(page) {
  if (!hasCommunity(chain)) return null;
  const { proposal, comments, votes } = page.data;
  const older = async () => {
    page.state.thread.extend();
    Object.assign(page.data, await page.state.thread.load(proposal));
    page.redraw();
  };
  /** @param {Fields} each */
  const entry = (each) => (each.voter ? reasonEntry : commentEntry)(each, page);
  return section(
    'discussion',
    'Discussion',
    [
      commentForm(page),
      listed('thread', interleaved(comments, votes), entry),
      comments.hasMore && button('Older comments', older),
    ],
    archiveStatus(proposal, comments, 'comment'),
  );
}
