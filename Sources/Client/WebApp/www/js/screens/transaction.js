// One transaction. Its content and result come from its receipt's proof. Without a proof, the page
// shows no result.

import { apiForm, fromHex } from '../client/index.js';
import { date } from '../model/text/format.js';
import { client, get } from '../model/node.js';
import { canVerify, chain } from '../model/session.js';
import { withoutStreamTransfers } from '../model/treasury/streams.js';
import { html } from '../components/dom.js';
import { failureReason, outcomeNotice, states } from '../components/outcome.js';
import { caution, column, folded, heading, icon, link, listed, mono, paragraphs, terminal, terms,
  userText, who } from '../components/parts.js';
import { eventText } from '../components/say.js';
import { markedOnce, sure } from '../components/verification.js';

export const title = () => 'Transaction';

/** @param {Record<string, any>} problem */
function ignoreMissing(problem) {
  if (![404, 410].includes(problem.status)) throw problem;
}

export async function load({ id, data }) {
  if (data?.receipt && data.reported) return data;
  const hash = id.toLowerCase();
  const reported = await get(`txs/${hash}`).catch(ignoreMissing);
  const receipt = canVerify() ? await client.transactions.receiptOf(hash) : undefined;
  return { reported, receipt };
}

/** An action as it was sent, field by field. */
const plain = ({ type, ...fields }) => html`<b>${type}</b> ${mono(JSON.stringify(fields))}`;

/** @param {{type: string}[]} [events] no proof covers the node's description of them */
const eventsRow = (events) => events?.length > 0 && [sure(null, 'Events'),
  paragraphs(withoutStreamTransfers(events).map(eventText))];

/** @type {(hash: string, transaction: Record<string, any>, rows: unknown[]) => unknown} */
function details(hash, { feePayer, memoText, actions, expiresAtMs, rightsVersion }, rows) {
  return [terms([
    ...rows,
    feePayer && ['Fee payer',
      actions[0]?.type === 'acceptInvitation' ? 'The invitation' : who(feePayer)],
    expiresAtMs != null && ['Expiry', date(expiresAtMs)],
    rightsVersion != null && ['Rights version', String(rightsVersion)],
    memoText && ['Public note', userText(memoText)],
    ['Hash', mono(hash)],
  ]), folded('Raw actions', listed('stack raw', actions, plain)), terminal(`tx show ${hash}`)];
}

/** @type {(hash: string, reported?: Record<string, any>) => unknown} */
function unprovenView(hash, reported) {
  const state = reported?.status === 'pending' ? 'pending' : 'unknown';
  const notice = canVerify() ? outcomeNotice({ state })
    : caution('care', 'Result unknown', 'The app must verify the chain to show a result.');
  if (!reported) return column(heading('Transaction', mono(hash)), notice);
  return [heading('Transaction'), notice, markedOnce('everything below', () =>
    details(hash, reported, [[sure(null, 'Sender'), who(reported.sender)],
      eventsRow(reported.events), ['Fee', [chain.exact(reported.maxFee), ' at most']]]))];
}

export function view({ id, data: { reported, receipt } }) {
  if (!receipt) return unprovenView(id, reported);
  const { transaction, isOK, height, fee } = receipt;
  const [tone, name, text] = states[isOK ? 'succeeded' : 'failed'];
  // A report that contradicts the proof describes something that did not happen.
  const report = reported?.status === (isOK ? 'ok' : 'failed') ? reported : {};
  const content = { ...transaction, actions: apiForm(transaction.actions, chain),
    memoText: new TextDecoder().decode(fromHex(transaction.memo)) };
  return [heading(html`<span class="${tone || 'good'}">${icon(name)}</span> ${text}`,
    html`Sent by ${who(transaction.sender)}.`), !isOK && failureReason(report),
  details(id, content, [
    ['Block', link(`blocks/${height}`, height)],
    isOK && eventsRow(report.events),
    ['Fee', isOK ? chain.exact(fee) : [chain.exact(transaction.maxFee), ' at most']],
  ])];
}
