// A transaction that several people sign. It comes in a file or a link, and all that is shown of it
// is read from its bytes.

import { atPrice } from '../fees.js';
import { intents, likeness } from '../intents.js';
import { Problem, bdi, bold, button, caution, chain, changes, column, contact, copy, date, eventText,
  field, folded, form, fromBase64, fromHex, get, hasCrypto, heading, html, icon, inFull, keyring,
  lie, pageProblem, paragraphs, save, shell, small, terminal, terms, trouble } from '../kit.js';
import { keyShown, learnKeys, rightsOf, signersShown } from '../rights.js';
import { among, choose, fileText, isGenuine, readFile, withSignatures } from '../signers.js';
import { blockTime, bytesOf, linkTo, messageOf, send, setsOf, signWith, simulate, useful }
  from '../transaction.js';
import { receipt } from './review.js';

/** Adds what a file has to what is there. */
async function take({ state }, text) {
  let file;
  try {
    file = readFile(text(), chain);
  } catch ({ message }) {
    throw pageProblem('file', 'This page cannot read it, and does not sign it.', message);
  }
  if (`${bytesOf(state.transaction ??= file.transaction)}` !== `${bytesOf(file.transaction)}`) {
    throw pageProblem('other_transaction', 'This file has another transaction.');
  }
  const message = await messageOf(file.transaction);
  for (const each of file.signatures) {
    if (!each || !await isGenuine(each, message)) state.dropped.push(each);
    else if (!among(state.signatures, each)) state.signatures.push(each);
  }
}

export async function load(page) {
  const { state, query } = page;
  if (!hasCrypto) throw pageProblem('plain', 'Without encryption this page cannot sign.');
  if (!state.signatures) {
    Object.assign(state, { signatures: [], dropped: [] });
    if (query.has('file')) {
      await take(page, () => new TextDecoder().decode(fromBase64(query.get('file'))))
        .catch((problem) => { state.problem = problem; });
    }
  }
  const { transaction, signatures } = state;
  if (!transaction || state.isBusy || state.result) return page.data ?? null;
  const { sender, feePayer, actions } = await learnKeys(transaction);
  return { ...await page.recall('facts', async () => ({
    status: await get('status'), pace: await blockTime(),
    alike: await Promise.all(actions.filter(({ to }) => to).slice(0, 8).map(({ to }) =>
      likeness(sender, to))),
    simulation: await simulate(transaction),
  })),
  sets: await setsOf(transaction, await rightsOf(sender), feePayer && await rightsOf(feePayer),
    [...await learnKeys(signatures), ...keyring]) };
}

/** Does something, and lets the address of the page have all signatures. */
const doing = (page, act) => async (typed) => {
  const { state } = page;
  page.set({ isBusy: true, problem: null });
  try {
    await act(typed);
    history.replaceState(null, '', linkTo(state.transaction, state.signatures));
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    state.problem = problem;
  }
  page.set({ isBusy: false });
  await page.reload();
  document.getElementById('result')?.focus();
};

const upload = (page, text) => form(doing(page, async (typed) => {
  const content = await typed.get('file').slice(0, 1 << 19).text();
  await take(page, () => content);
}), text, field({ name: 'file', label: 'The file', type: 'file', required: true }), 'plain');

function acts(page) {
  const { state, data: { sets, simulation } } = page;
  const { transaction, signatures } = state;
  const [own, chosen] = [useful(keyring, sets, signatures), choose(signatures, sets)];
  const bytes = bytesOf(transaction);
  const main = (text, act, isOff) => html`<button class="button" @click="${doing(page, act)}"
    ?disabled="${isOff || state.isBusy || contact.isLost || lie}">${text}</button>`;
  return [html`<p role="status">${chosen ? 'Enough keys have signed. Anybody can send it.'
    : own.length ? 'Your signature is missing.'
      : 'Give the file or the link to those who are missing.'}</p>
    <p class="row">${chosen ? main('Send it', async () => {
    state.result = await send(withSignatures(bytes, chosen));
  }, simulation.code !== 'ok') : own.length > 0 && main('Sign', async () => {
    for (const key of own) signatures.push(...await signWith([key], transaction));
  })}${button('Save the file', () =>
    save('transaction.json', fileText(chain.genesisHash, bytes, signatures)))}
    ${copy(linkTo(transaction, signatures), 'Copy the link', 'plain')}</p>`,
  small('A signature cannot be taken back. It counts until the end above.'),
  folded('Add the signatures of another file', upload(page, 'Add them'))];
}

/** Rows for the conditions under which the transaction is still valid. */
function preconditions({ validUntil, expiresAtMs, rightsVersion }, { status, pace }) {
  const lastBlockMs = status.timeMs + (validUntil - status.height) * pace;
  const expired = (validUntil <= status.height || expiresAtMs <= status.timeMs) && 'It has expired.';
  const estimate = lastBlockMs < expiresAtMs ? ` (about ${date(lastBlockMs)})` : '';
  return [
    expiresAtMs == null
      ? ['Expires', `after block ${validUntil}`, expired || `About ${date(lastBlockMs)}`]
      : ['Expires', date(expiresAtMs),
        expired || `Or after block ${validUntil}${estimate}, if that comes first.`],
    rightsVersion != null && ['Rights version', String(rightsVersion),
      'A later key change, guardian change or session key revocation can invalidate this file.'],
  ];
}

export function view(page) {
  const { state, data } = page;
  const { transaction, signatures, dropped, problem, result } = state;
  const failure = problem && html`<div id="result" tabindex="-1">${trouble(problem)}</div>`;
  if (!data) {
    return column(heading('Sign together', 'Open a transaction that needs several keys.'),
      upload(page, 'Open it'), failure);
  }
  const { sender, feePayer, maxFee, gasLimit, memo, actions } = transaction;
  const { simulation, sets } = data;
  const mark = (key) => (among(signatures, key) ? [icon('check', 'good'), ' has signed']
    : [icon('ring', 'care'), ' has not signed']);
  const strangers = signatures.filter((each) => !sets.some(({ keys }) => among(keys, each)));
  return column(heading('Sign together'), terms([
    ['The account', inFull(sender)], ...intents(actions), ...data.alike,
    memo && ['Everybody reads', bdi(new TextDecoder().decode(fromHex(memo)))],
    ['It costs', [bold(chain.exact(maxFee)), ' at most, paid by ', inFull(feePayer ?? sender)]],
    simulation.congestion && BigInt(maxFee) <= atPrice(gasLimit, simulation.congestion)
      && ['Congestion', 'Blocks are full, and transactions with higher fees go first.'],
    ...preconditions(transaction, data),
    ['The chain tried it', simulation.code === 'ok' ? [paragraphs(simulation.events.map(eventText)),
      simulation.proposals.map(({ dryRun }) => changes(dryRun))]
      : trouble({ ...simulation, message: simulation.error }),
    simulation.code === 'ok' && !result && [icon('seal', 'good'), ' It works now.']],
    ...sets.map((set) => [set.role, signersShown(set, mark)]),
  ]), dropped.length + strangers.length > 0 && caution('care', 'Some signatures are left out.', '',
    [dropped.map((each) => (each ? keyShown(each, 'is not valid') : small('One cannot be read.'))),
      strangers.map((each) => keyShown(each, 'has no say in this'))]),
  failure, result ? receipt(result, { done: 'It is done',
    next: [`accounts/${sender}`, 'See the account'] }) : acts(page),
  folded('Every field of it', shell(JSON.stringify(transaction))),
  terminal('tx sign FILE --key KEY', 'tx submit FILE'));
}
