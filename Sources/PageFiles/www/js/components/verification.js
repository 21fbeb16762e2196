// Shows what the light client has verified, and marks every value that it has not.

import { hasCrypto } from '../client/bytes.js';
import { found, isVerified, known, lie } from '../client/light/seal.js';
import { chain } from '../client/session.js';
import { html } from './dom.js';
import { caution, icon } from './parts.js';

/**
 * @param {object | null} answer the response that the value comes from; null if unprovable
 * @param {unknown} number
 */
export function sure(answer, number) {
  if (isVerified(answer)) return number;
  found.hasMarks = true;
  return html`<span class="unsure" title="Not checked">${number}<span class="hear"> (not
    checked)</span></span>`;
}

/** The footer's summary for the current screen. */
export function seal() {
  const { block, reason, hasMarks } = found;
  if (!hasCrypto) {
    return html`${icon('ring')} This page came without encryption. So it can neither check its
      numbers nor sign.`;
  }
  if (lie) return html`${icon('alert', 'bad')} This node does not tell the truth.`;
  if (block) {
    return html`${icon('seal', 'good')} This page checked its numbers: enough
      validators signed block ${block.height}.
      ${hasMarks && 'A dashed line marks what it could not check.'}
      ${
        known?.isForgeable &&
        chain.kind !== 'dev' &&
        html`What it began with is too old to be
        certain. <a href="#/network">Compare a checkpoint</a>.`
      }`;
  }
  return reason && html`${icon('ring', 'care')} This page could not check its numbers. ${reason}`;
}

export const warning = () =>
  caution(
    'bad',
    'This node does not tell the truth.',
    `It says that ${lie.what} ${lie.said}. ${lie.signers} of ${lie.seats} validators signed
    ${lie.signed}. Signing is off. Open the page of another node.`,
  );
