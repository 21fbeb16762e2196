// The moment of signing: what will happen, what it costs, until when it can be changed and what can
// not be undone, in this order, every time.

import * as deeds from '../deeds.js';
import { Problem, accounts, actAs, caution, chain, contact, duration, eventText, field, folded,
  hasCrypto, heading, html, icon, inFull, lie, link, me, note, numbered, pageProblem, paragraphs,
  plan, quoted, select, send, signed, small, terminal, terms, trouble } from '../kit.js';

const planOf = ({ action, memo }, reason) => plan(me, [{ ...action, reason }], memo);

/** Asked once: while somebody reads what is to be signed, nothing of it may change. */
export async function load(page) {
  if (page.data) return page.data;
  const make = deeds[page.id];
  if (!make) throw pageProblem('unknown', 'This page knows no such thing to sign.');
  if (!me) return {};
  const deed = { back: ['wallet', 'Back to the wallet'], next: ['wallet', 'Open the wallet'],
    ...await make(Object.fromEntries(page.query)) };
  // The cost is that of the longest reason, so that none makes it higher.
  const trial = await planOf(deed, ' '.repeat(deed.reason ?? 0)).catch((problem) => ({ problem }));
  return { deed, ...trial };
}

async function act(page, typed) {
  const { deed, transaction } = page.data;
  const reason = typed.get('reason')?.trim() ?? '';
  page.set({ step: 'sending', problem: null });
  try {
    // Anew: the reason is known now, and the account may have sent something else meanwhile.
    const fresh = await planOf(deed, reason);
    if (fresh.transaction.maxFee > transaction.maxFee) {
      Object.assign(page.data, fresh);
      throw pageProblem('fee_rose', 'It has become dearer.',
        'Look at the cost above, then sign if you still want to.');
    }
    const bytes = await signed(fresh.transaction, me);
    const start = Date.now();
    const result = await send(bytes, () => page.set({ isSilent: true }));
    page.set({ step: 'done', result, seconds: duration(Date.now() - start) });
    sessionStorage.removeItem(page.id);
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    page.set({ step: null, problem, isSilent: false });
  }
  document.getElementById('result')?.focus();
}

const withoutKey = () => html`${heading('You need a wallet for this', hasCrypto
  ? 'A wallet holds the key that signs.'
  : 'This page came without encryption, so that browsers let it hold no key.')}
  <p>${link('wallet', 'Open the wallet', 'button')}</p>`;

function receipt({ data: { deed }, state: { result, seconds } }) {
  const place = html`<p>Final in ${numbered('block', result.height)}, after
    ${seconds}. It cost ${chain.exact(result.fee)}. ${link(`txs/${result.hash}`, 'Details')}</p>`;
  return html`<div id="result" tabindex="-1">${result.status === 'ok'
    ? note('', 'check', html`<h2>${deed.done}</h2>${place}<p>${link(...deed.next)}</p>`)
    : note('bad', 'cross', html`<h2>It did not happen</h2><p>${result.error} ${result.hint}</p>
      ${place}${small(result.code)}`)}</div>`;
}

function signer() {
  if (accounts.length < 2) return inFull(me.address);
  const choose = async ({ target }) => {
    await actAs(target.value);
    location.reload();
  };
  return select('signer', html`<span class="hear">Account</span>`,
    accounts.map(({ id, name, address }) => [id, `${name}, ${address}`]), me.id, choose);
}

function form(page) {
  const { data: { deed, problem }, state } = page;
  const back = link(...deed.back, 'button plain');
  if (problem) {
    return html`${trouble(problem, 'Nothing was signed and nothing was paid.')}<p>${back}</p>`;
  }
  const isBusy = state.step === 'sending';
  return html`<form class="stack" @submit="${(typed) => act(page, typed)}">
    ${deed.reason && field({ name: 'reason', label: 'Your reason', max: deed.reason, isProse: true,
    disabled: isBusy, hint: 'Everybody sees it. You may leave it empty.' })}
    ${state.problem && html`<div id="result" tabindex="-1">${trouble(state.problem,
    'Nothing was sent.')}</div>`}
    <p class="row"><button class="button" ?disabled="${isBusy || contact.isLost || lie}">${isBusy
    ? 'Sent, waiting until it is final …' : 'Sign and send'}</button>${!isBusy && back}</p>
    ${state.isSilent && caution('care', 'Nobody knows yet whether it arrived.', `The node does not
      answer. This page sends the same again and again; it happens once, however often it
      arrives.`)}
    ${small('The key signs in this browser and never leaves it.')}</form>`;
}

/** By the events of the dry run: what the chain does, and not what this page believes. */
const tried = ({ simulation, deed }) => simulation && ['The chain tried it',
  paragraphs(simulation.events.slice(0, deed.eventsMax).map(eventText)),
  [icon('seal', 'good'), ' It works now.']];

export function view(page) {
  const { data: { deed, transaction }, state } = page;
  if (!deed) return withoutKey();
  const cost = transaction && ['It costs', html`<b>${chain.exact(transaction.maxFee)}</b> at most`,
    deed.costRemark];
  const commands = [deed.command].flat().map((command) => `${command} --from ${quoted(me.name)}`);
  return html`<div class="narrow stack">${heading(deed.title, deed.lead, link(...deed.back))}
    ${terms([...deed.terms, cost, ...(deed.after ?? []), tried(page.data),
    ['You sign as', signer()]])}
    ${state.step === 'done' ? receipt(page) : form(page)}${terminal(...commands)}
    ${deed.file && folded('The file for it', html`<code>${deed.file}</code>`)}</div>`;
}
