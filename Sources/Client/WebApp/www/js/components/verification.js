// Shows what the light client has verified, and marks every value that it has not.

import { hasCrypto, hasPart } from '../client/index.js';
import { found, isProven, lie, verdictOf } from '../model/light/seal.js';
import { html } from './dom.js';
import {
  bold,
  button,
  caution,
  icon,
  note,
  paragraph,
  paragraphs,
  small,
  trouble,
} from './parts.js';
import { client, pageProblem } from '../model/node.js';
import { SMALL_GENESIS_BYTES, chain, genesisFacts } from '../model/session.js';

/** @type {{hasMarks: boolean} | null} the section that `markedOnce` is rendering */
let group = null;

/**
 * @param {object | null} answer the response that the value comes from; null if unprovable
 * @param {unknown} number
 */
export function sure(answer, number) {
  const verdict = verdictOf(answer);
  if (verdict === 'passed') return number;
  // A node can delay a check by withholding the epoch proofs that it needs.
  if (verdict === 'pending')
    return html`<span class="verifying" title="Not verified yet">${number}</span>`;
  (group ?? found).hasMarks = true;
  if (group) return number;
  return html`<span class="unsure" title="Unverified">${number}<span
    class="hear"> (unverified)</span></span>`;
}

/**
 * Like `sure`, for voting power and representatives. Only a proof with key links covers them.
 * @param {Record<string, any>} answer
 * @param {unknown} value
 * @param {Record<string, any>} [part] the part of the response that has the value
 */
export const surePower = (answer, value, part = answer) =>
  sure(verdictOf(answer) === 'passed' && !part.isPowerProven ? null : answer, value);

/**
 * Replaces the marks of a section's unverified values with one line above it. Any proof can be
 * missing, so `what` must cover every value in the section.
 * @type {(what: string, render: () => unknown) => unknown}
 */
export function markedOnce(what, render) {
  const outer = group;
  group = { hasMarks: false };
  try {
    const content = render();
    return [group.hasMarks && paragraph(`Unverified: ${what}.`, 'small soft unsure'), content];
  } finally {
    group = outer;
  }
}

/**
 * Marks a value that can no longer be proven once its proposal is pruned.
 * @type {(proposal: {isReceipt?: boolean}, value: unknown) => unknown}
 */
export const archived = ({ isReceipt }, value) => (isReceipt ? sure(null, value) : value);

/**
 * Takes the place of a response that `orRefusal` has replaced.
 * @param {{refusal?: Error}[]} responses
 */
export function refusalNotice(...responses) {
  const refusal = responses.find((each) => each.refusal)?.refusal;
  return (
    refusal &&
    html`<div class="stack">${trouble(refusal)}
    ${paragraph(button('Reload', () => location.reload(), 'plain slim'))}</div>`
  );
}

/** The footer's summary for the current screen. */
export function seal() {
  const { block, reason, hasMarks } = found;
  if (!hasCrypto) {
    return html`${icon('ring')} Verification and signing are disabled without HTTPS.`;
  }
  if (chain?.isPreview) return html`${icon('ring')} Nothing on this page is verified.`;
  if (lie) return html`${icon('alert', 'bad')} This node returned false data.`;
  if (block) {
    return html`${reason ? icon('alert', 'care') : icon('seal', 'good')} Verified against block
      ${block.height}, signed by a validator quorum.
      ${reason && `Could not verify some data. ${reason}`}
      ${hasMarks && 'A dashed underline marks unverified values.'}
      ${
        client.light.known?.isForgeable &&
        client.light.known.kind !== 'dev' &&
        html`The trusting period has expired.
        <a href="#/network">Confirm a recent checkpoint</a>.`
      }`;
  }
  return reason && html`${icon('ring', 'care')} Could not verify this data. ${reason}`;
}

/** @param {number} bytes */
const sizeText = (bytes) => `${(Math.ceil(bytes / 1e5) / 10).toFixed(bytes < 1e7 ? 1 : 0)} MB`;

/**
 * The live region announces only the text, so the text stays the same.
 * @param {{loadedBytes: number, totalBytes?: number}} progress
 */
export const genesisProgress = ({ loadedBytes, totalBytes }) =>
  (totalBytes ?? loadedBytes) > SMALL_GENESIS_BYTES &&
  html`<p class="genesis small soft"><label for="genesis-progress">Downloading the genesis to
    verify this chain…</label>${
      totalBytes
        ? html`<progress id="genesis-progress" value="${loadedBytes / totalBytes}"></progress>`
        : html`<progress id="genesis-progress"></progress>`
    }</p>`;

/** Ends a preview. You can keep reading during the download. */
async function verifyGenesis() {
  await genesisFacts(chain.genesisHash);
  if (!client.genesis.stored(chain.genesisHash)) {
    const detail = 'Cannot verify: this browser’s storage is full or disabled.';
    throw pageProblem('storage', detail, 'Free some disk space or allow site data.');
  }
  location.reload();
}

/** The node announces the uncompressed size, which is the most that the app accepts. */
export const previewNotice = () =>
  chain?.isPreview &&
  html`<p class="genesis small soft"><span>Not verified yet.</span>${button(
    `Verify (up to ${sizeText(Number(client.genesis.totalBytes))})`,
    verifyGenesis,
    'plain slim',
  )}</p>`;

export const warning = () =>
  caution(
    'bad',
    'This node returned false data.',
    `It reports that ${lie.what} ${lie.said}, but ${lie.signers} of ${lie.seats} validators signed
    ${lie.signed}. Signing is disabled. Use another node.`,
  );

/**
 * Says how much of a proposal's comments or revisions is available and verified.
 * @param {object} proposal
 * @param {import('../client/index.js').Archive} archive
 * @param {string} noun
 */
export function archiveStatus(proposal, { items, count, hasMore, failure }, noun) {
  if (failure) return caution('bad', failure, 'Use another node to read them.');
  if (!count) return small(sure(proposal, `No ${noun}s.`));
  const total = `${count} ${noun}${count === 1 ? '' : 's'}`;
  const isComplete = items.length === count;
  const amount = isComplete
    ? total
    : `${items.length} of ${total} ${hasMore ? 'shown' : 'available'}`;
  const proof = isProven(proposal)
    ? `, verified${isComplete ? ' and complete' : ''}`
    : ', unverified';
  return small([
    amount,
    items.length > 0 && proof,
    '.',
    !isComplete && !hasMore && ' Another node may have the rest.',
  ]);
}

/** @type {Record<string, string>} */
const PART_NAMES = { text: 'text and actions', documents: 'attachments' };

/** @param {string[]} parts */
const partNames = (parts) => parts.map((each) => PART_NAMES[each] ?? each).join(', ');

/**
 * Says which parts of a pruned proposal are verified, unverifiable and missing.
 * @param {Record<string, any>} proposal
 */
export function archiveNotice(proposal) {
  if (!proposal.isReceipt) return null;
  const unhashed = /** @type {const} */ (['timeline', 'effects', 'ballots']);
  const { missing = ['text', ...unhashed], unverified = [] } = proposal.archive ?? {};
  const subject = hasPart(proposal, 'text') ? 'Its text, actions and result are' : 'Its result is';
  const unprovable = unhashed.filter((each) => hasPart(proposal, each));
  const advice = proposal.totalPower
    ? 'Another node may have them.'
    : 'Nodes archive only proposals that came to a vote.';
  const lines = paragraphs([
    [bold('Archived proposal.'), ` ${subject} ${isProven(proposal) ? '' : 'not '}verified.`],
    unprovable.length > 0 &&
      `Unverified, because the chain keeps no hash: ${partNames(unprovable)}.`,
    unverified.length > 0 && `This node copied from a peer, unchecked: ${partNames(unverified)}.`,
    missing.length > 0 && `Missing or incomplete on this node: ${partNames(missing)}. ${advice}`,
  ]);
  return missing.length ? note('care', 'alert', lines) : note('', 'clock', lines);
}
