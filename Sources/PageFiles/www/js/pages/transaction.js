// One transaction: what was asked for, and what became of it.

import { chain, date, eventText, folded, get, heading, html, icon, link, listed, mono,
  paragraphs, terminal, terms, trouble, userText, who } from '../kit.js';
import { states } from '../outcome.js';

export const title = () => 'Transaction';
export const load = ({ id, data }) => (data?.height ? data : get(`txs/${id}`));

/** An action as it was sent, field by field. */
const plain = ({ type, ...fields }) => html`<b>${type}</b> ${mono(JSON.stringify(fields))}`;

export function view({ data: transaction }) {
  const { hash, status, height, sender, feePayer, fee, maxFee, memoText, actions, events, error,
    hint, code, expiresAtMs, rightsVersion } = transaction;
  const [tone, name, text] = states[status === 'ok' ? 'succeeded' : status];
  return html`${heading(html`<span class="${tone || 'good'}">${icon(name)}</span> ${text}`,
    html`A transaction of ${who(sender)}.`)}
    ${error && trouble({ message: error, hint, code })}
    ${terms([
    height && ['Block', link(`blocks/${height}`, height)],
    events.length && ['What happened', paragraphs(events.map(eventText))],
    ['It cost', fee ? chain.exact(fee) : html`${chain.exact(maxFee)} at most`],
    feePayer && ['Paid by', who(feePayer)],
    expiresAtMs != null && ['Expiry', date(expiresAtMs)],
    rightsVersion != null && ['Rights version', String(rightsVersion)],
    memoText && ['Note', userText(memoText)],
    ['Hash', mono(hash)],
  ])}
    ${folded('What exactly was signed', listed('stack', actions, plain))}
    ${terminal(`tx show ${hash}`)}`;
}
