// Shows a transaction's status or receipt, with advice on what to do next.

import { chain } from '../client/session.js';
import { html } from './dom.js';
import { bold, link, note, numbered, paragraphs, small } from './parts.js';

/** @typedef {Record<string, any>} Fields */

/** The tone, icon, label and advice of each state. */
export const states = {
  queued: [
    'care',
    'clock',
    'Queued',
    `An earlier transaction in this lane must be submitted first. You can sign this one now and
    submit it afterwards.`,
  ],
  pending: [
    'care',
    'clock',
    'Pending',
    `This transaction, or another with its sequence number, is waiting for a block. Do not create
    a new one.`,
  ],
  succeeded: [
    '',
    'check',
    'Succeeded',
    'This transaction has already been executed. Do not repeat it.',
  ],
  failed: [
    'bad',
    'cross',
    'Failed',
    'This transaction was included in a block and paid its fee, but its actions failed.',
  ],
  expired: [
    'care',
    'clock',
    'Expired',
    'This transaction was not executed and is no longer valid.',
  ],
  replaced: [
    'care',
    'alert',
    'Replaced',
    `Another transaction used this sequence number. It may have made the same payment, so check
    it first.`,
  ],
  unknown: [
    'care',
    'alert',
    'Unknown to this node',
    `This transaction may have been executed. Do not repeat it until you have checked the
    account’s history, on an archive node if necessary.`,
  ],
};

/** @param {import('../client/transactions/outcome.js').Outcome} outcome */
export function outcomeNotice({ state, hash, detail }) {
  const [tone, icon, label, advice] = states[state];
  // The node may add that the transaction was dropped, or can become valid again.
  const text = (['pending', 'replaced'].includes(state) && detail) || advice;
  const linkText = state === 'replaced' ? 'See the other transaction' : 'Details';
  return note(tone, icon, paragraphs([bold(label), text, hash && link(`txs/${hash}`, linkText)]));
}

/** @type {(result: Fields, next: [string, string]) => unknown} */
function nextLink({ events = [], created }, next) {
  // The user will fund this address, so it must not come from the node's events.
  if (created) {
    return created.type === 'createCommittee'
      ? link(`committees/${created.address}`, 'See the committee')
      : link(`keys/use?account=${created.address}`, 'Add the multisig to your wallet');
  }
  for (const { type, proposal, motion } of events) {
    if (type === 'motionOpened') return link(`motions/${motion}`, 'See the motion');
    if (type === 'committeeDissolved') return link('committees', 'See all committees');
    if (type === 'proposalSubmitted') return link(`proposals/${proposal}`, 'See the proposal');
  }
  return link(...next);
}

/** @type {(result: Fields, deed: Fields & {next: [string, string]}) => unknown} */
export function receipt(result, deed) {
  const place = html`<p>Finalized in ${numbered('block', result.height)}, after
    ${result.seconds}. The transaction fee was ${chain.exact(result.fee)}.
    ${link(`txs/${result.hash}`, 'Details')}</p>`;
  return html`<div id="result" tabindex="-1">${
    result.status === 'ok'
      ? note('', 'check', html`<h2>${deed.done}</h2>${place}<p>${nextLink(result, deed.next)}</p>`)
      : note(
          'bad',
          'cross',
          html`<h2>Failed</h2><p>${result.error} ${result.hint}</p>
      ${place}${small(result.code)}`,
        )
  }</div>`;
}
