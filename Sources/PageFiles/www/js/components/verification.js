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
  return html`<span class="unsure" title="Unverified">${number}<span
    class="hear"> (unverified)</span></span>`;
}

/** The footer's summary for the current screen. */
export function seal() {
  const { block, reason, hasMarks } = found;
  if (!hasCrypto) {
    return html`${icon('ring')} Verification and signing are disabled without HTTPS.`;
  }
  if (lie) return html`${icon('alert', 'bad')} This node returned false data.`;
  if (block) {
    return html`${reason ? icon('alert', 'care') : icon('seal', 'good')} Verified against block
      ${block.height}, signed by a validator quorum.
      ${reason && `Could not verify some data. ${reason}`}
      ${hasMarks && 'A dashed underline marks unverified values.'}
      ${
        known?.isForgeable &&
        chain.kind !== 'dev' &&
        html`The trusting period has expired.
        <a href="#/network">Confirm a recent checkpoint</a>.`
      }`;
  }
  return reason && html`${icon('ring', 'care')} Could not verify this data. ${reason}`;
}

export const warning = () =>
  caution(
    'bad',
    'This node returned false data.',
    `It reports that ${lie.what} ${lie.said}, but ${lie.signers} of ${lie.seats} validators signed
    ${lie.signed}. Signing is disabled. Use another node.`,
  );
