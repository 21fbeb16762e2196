// One transaction: what was asked for, and what became of it.

import { date } from '../model/text/format.js';
import { client, get } from '../model/node.js';
import { chain } from '../model/session.js';
import { withoutStreamTransfers } from '../model/treasury/streams.js';
import { html } from '../components/dom.js';
import { outcomeNotice, states } from '../components/outcome.js';
import { column, folded, heading, icon, link, listed, mono, paragraphs, terminal, terms, trouble,
  userText, who } from '../components/parts.js';
import { eventText } from '../components/say.js';

export const title = () => 'Transaction';

export async function load({ id, data }) {
  if (data?.height) return data;
  try {
    return await get(`txs/${id}`);
  } catch (problem) {
    if (![404, 410].includes(problem.status)) throw problem;
    const { hash, ...outcome } = await client.transactions.outcomeOfHash(id);
    return { outcome: { ...outcome, hash: hash === id ? null : hash } };
  }
}

/** An action as it was sent, field by field. */
const plain = ({ type, ...fields }) => html`<b>${type}</b> ${mono(JSON.stringify(fields))}`;

export function view({ id, data: transaction }) {
  if (transaction.outcome) {
    return column(heading('Transaction', mono(id)), outcomeNotice(transaction.outcome));
  }
  const { hash, status, height, sender, feePayer, fee, maxFee, memoText, actions, events, error,
    hint, code, expiresAtMs, rightsVersion } = transaction;
  const [tone, name, text] = states[status === 'ok' ? 'succeeded' : status];
  return html`${heading(html`<span class="${tone || 'good'}">${icon(name)}</span> ${text}`,
    html`Sent by ${who(sender)}.`)}
    ${error && trouble({ message: error, hint, code })}
    ${terms([
    height && ['Block', link(`blocks/${height}`, height)],
    events.length && ['Events', paragraphs(withoutStreamTransfers(events).map(eventText))],
    ['Fee', fee ? chain.exact(fee) : html`${chain.exact(maxFee)} at most`],
    feePayer && ['Fee payer',
      actions[0]?.type === 'acceptInvitation' ? 'The invitation' : who(feePayer)],
    expiresAtMs != null && ['Expiry', date(expiresAtMs)],
    rightsVersion != null && ['Rights version', String(rightsVersion)],
    memoText && ['Public note', userText(memoText)],
    ['Hash', mono(hash)],
  ])}
    ${folded('Raw actions', listed('stack raw', actions, plain))}
    ${terminal(`tx show ${hash}`)}`;
}
