// The screen of `do/…` links: builds the transaction that a link describes, and shows its review.

import { hasCrypto } from '../client/index.js';
import { pageProblem } from '../model/node.js';
import { me, refreshParameters } from '../model/session.js';
import { html } from '../components/dom.js';
import { paymentsIn } from '../components/intents.js';
import { heading, link, nodeWarnings, terms } from '../components/parts.js';
import { streamWarnings } from '../components/recipients.js';
import { prepareReview, signingControls, signingDetails, signingRows } from './review.js';

/**
 * Loads once, so that the transaction cannot change while the user reviews it.
 * @param {Record<string, any>} page
 */
export async function load(page) {
  if (page.data) return page.data;
  const mayPropose = page.id === 'propose' || page.id === 'object';
  /** @type {Record<string, any>} */
  const deeds = await (mayPropose ? import('./submission.js') : import('./deeds.js'));
  const make = deeds[page.id];
  if (!make) throw pageProblem('unknown', 'Unknown transaction type.', 'Check the link.');
  if (!me) return {};
  await refreshParameters();
  return prepareReview(await make(Object.fromEntries(page.query)), page.query);
}

const withoutKey = () => html`${heading(
  'You need a wallet for this',
  hasCrypto ? 'Create or restore a wallet to sign transactions.' : 'Signing needs HTTPS.',
)}
  <p>${link('wallet', 'Open the wallet', 'button')}</p>`;

/** @param {Record<string, any>} page */
export function view(page) {
  const {
    data: { deed, motion, simulation },
    state,
  } = page;
  if (!deed) return withoutKey();
  const delegatesVotes = (deed.action ?? deed.actions?.[0])?.type === 'setRepresentatives';
  const dryRun = motion ?? (delegatesVotes && simulation);
  return html`<div class="narrow stack">${heading(deed.title, deed.lead, link(...deed.back))}
    ${deed.warning}${dryRun && nodeWarnings(dryRun)}
    ${!motion && streamWarnings(paymentsIn(deed.actions ?? [deed.action].filter(Boolean)))}
    ${terms([...deed.terms, ...signingRows(page)])}
    ${signingControls(page)}${deed.advice?.(state.problem ?? state.result, state.texts)}
    ${state.notice && html`<div role="status">${state.notice}</div>`}
    ${signingDetails(page)}</div>`;
}
