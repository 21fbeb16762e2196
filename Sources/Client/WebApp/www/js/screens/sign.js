// A transaction that several people sign. It comes in a file or a link, and all that is shown of it
// is read from its bytes.

import { Problem, among, atPrice, bytesOf, choose, fileText, fromBase64, fromHex, fromUTF8,
  hasCrypto, isGenuine, messageOf, readFile, useful, wire, withSignatures }
  from '../client/index.js';
import { ownersOf, learnKeys, rightsOf } from '../model/accounts/authority.js';
import { explainShortfall, splitStorageCosts } from '../components/costs.js';
import { date } from '../model/text/format.js';
import { isProven, lie } from '../model/light/seal.js';
import { client, contact, get, pageProblem } from '../model/node.js';
import { chain, keyring } from '../model/session.js';
import { withStorageLock } from '../model/storage.js';
import { resend, signerOf } from '../model/transactions/transaction.js';
import { allFields } from '../components/details.js';
import { html } from '../components/dom.js';
import { intents, labelledBallot, likenesses, linkTo, lookalikeProblem, paymentsIn, storageRows }
  from '../components/intents.js';
import { motionsIn, totalRow } from '../components/motions.js';
import { outcomeNotice, receipt, states, submissionTrouble } from '../components/outcome.js';
import { bold, button, caution, column, copy, field, folded, form, heading, icon, inFull, link,
  nodeWarnings, paragraphs, save, small, terminal, terms, trouble, userText }
  from '../components/parts.js';
import { changes } from '../components/proposals.js';
import { contractWarning } from '../components/recipients.js';
import { keyShown, signersShown } from '../components/rights.js';
import { needsDryRun, previewText } from '../components/say.js';

const { transactions } = client;

/** Adds what a file has to what is there. */
async function take({ state }, bytes) {
  let file;
  try {
    const text = fromUTF8(bytes());
    if (text === null) throw new RangeError('It is not UTF-8 text. Save it as UTF-8.');
    file = readFile(text, chain);
  } catch ({ message }) {
    throw pageProblem('file', 'Cannot read or sign this file.', message);
  }
  if (`${bytesOf(state.transaction ??= file.transaction)}` !== `${bytesOf(file.transaction)}`) {
    throw pageProblem('other_transaction', 'Cannot merge signatures of a different transaction.',
      'Choose a copy of this transaction.');
  }
  const message = await messageOf(file.transaction, chain.genesisHash);
  for (const each of file.signatures) {
    if (!each || !await isGenuine(each, message)) state.dropped.push(each);
    else if (!among(state.signatures, each)) state.signatures.push(each);
  }
}

/**
 * The dry run comes first, so that the outcome explains a sequence number that it finds used.
 * @param {import('../client/index.js').Transaction} transaction
 */
async function standing(transaction) {
  const simulation = await transactions.simulate(transaction);
  const status = await get('status');
  const outcome = await transactions.outcomeOf({ transaction });
  return { simulation, status, outcome: outcome.state === 'unsent' ? null : outcome };
}

export async function load(page) {
  const { state, query } = page;
  if (!hasCrypto) throw pageProblem('plain', 'Signing needs HTTPS.', 'Use an HTTPS address.');
  if (!state.signatures) {
    Object.assign(state, { signatures: [], dropped: [], attempts: 0 });
    if (query.has('file')) {
      await take(page, () => fromBase64(query.get('file')))
        .catch((problem) => { state.problem = problem; });
    }
  }
  const { transaction, signatures } = state;
  if (!transaction || state.isBusy || state.result) return page.data ?? null;
  const { sender, feePayer, actions } = await learnKeys(transaction);
  const account = await rightsOf(sender);
  // A submission attempt invalidates the cached status.
  return { ...await page.recall(`facts${state.attempts}`, async () => ({
    ...await standing(transaction), pace: await transactions.blockTime(),
    motions: await motionsIn(transaction),
    warning: await contractWarning(
      [...paymentsIn(actions), ...actions.flatMap((each) => each.actions ?? [])]),
    current: isProven(account) && await ownersOf(account),
    ballots: (await Promise.all(actions.map(labelledBallot))).flat(),
    alike: await likenesses(sender, actions),
  })),
  sets: await transactions.setsOf(transaction, account, feePayer && await rightsOf(feePayer),
    [...await learnKeys(signatures), ...keyring]) };
}

/** Does something, and lets the address of the page have all signatures. */
const doing = (page, act) => async (typed) => {
  const { state } = page;
  page.set({ isBusy: true, problem: null });
  try {
    await act(typed);
    history.replaceState(null, '', linkTo(bytesOf(state.transaction), state.signatures));
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    state.problem = problem;
  }
  page.set({ isBusy: false });
  await page.reload();
  document.getElementById('result')?.focus();
};

const upload = (page, text) => form(doing(page, async (typed) => {
  const content = await typed.get('file').slice(0, 1 << 19).arrayBuffer();
  await take(page, () => content);
}), text,
  field({ name: 'file', label: 'Transaction file', type: 'file', required: true }), 'plain');

/**
 * Repeats the dry run first: a transaction that fails in a block uses up everyone's signatures.
 * @param {{state: Record<string, any>, data: Record<string, any>}} page
 * @param {Uint8Array} bytes the signed transaction
 */
async function submit({ state, data }, bytes) {
  state.attempts += 1;
  const { simulation } = Object.assign(data, await standing(state.transaction));
  if (simulation.code !== 'ok') throw pageProblem('dry_run', 'Not submitted: the dry run failed.');
  try {
    state.result = await resend(state.transaction, bytes);
  } catch (problem) {
    // Another signer may have submitted a copy in the meantime.
    Object.assign(data, await standing(state.transaction));
    throw problem;
  }
}

function acts(page) {
  const { state, data: { sets, simulation, outcome, alike = [], motions = [] } } = page;
  if (motions.some(({ problem }) => problem)) return null;
  if (alike.length) return trouble(lookalikeProblem(alike));
  const { transaction, signatures } = state;
  const [own, chosen] = [useful(keyring, sets, signatures), choose(signatures, sets)];
  const bytes = bytesOf(transaction);
  const main = (text, act, isOff) => html`<button class="button" @click="${doing(page, act)}"
    ?disabled="${isOff || state.isBusy || contact.isLost || lie}">${text}</button>`;
  const ready = simulation.code === 'ok' ? 'Anyone can submit the transaction.'
    : 'You can submit the transaction once its dry run succeeds.';
  const progress = chosen ? `Enough keys have signed. ${ready}`
    : own.length ? 'Your signature is missing.'
      : 'Share the file or link with the remaining signers.';
  return [html`<p role="status">${!outcome && progress}</p>
    <p class="row">${chosen ? main('Submit', () => submit(page, withSignatures(bytes, chosen)),
    simulation.code !== 'ok' || outcome?.state === 'queued')
      : own.length > 0 && main('Sign', async () => {
    await withStorageLock(async () => {
      // The last signer sees a refusal, but another one may create the corrected file.
      await transactions.refuseSuccessor(transaction);
      await transactions.reserveLane(transaction, page.data.status);
    });
    for (const key of own) {
      signatures.push(...(await transactions.sign(transaction, [signerOf(key)])).signatures);
    }
  })}${button('Download file', () =>
    save('transaction.json', fileText(chain.genesisHash, bytes, signatures)))}
    ${copy(linkTo(bytes, signatures), 'Copy link', 'plain')}</p>`,
  small('You cannot revoke a signature. It is valid until the transaction expires.'),
  folded('Merge signatures from another file', upload(page, 'Merge'))];
}

/** Rows for the conditions under which the transaction is still valid. */
function preconditions({ validUntil, expiresAtMs, rightsVersion }, { status, pace }) {
  const lastBlockMs = status.timeMs + (validUntil - status.height) * pace;
  const expired = (validUntil <= status.height || expiresAtMs <= status.timeMs)
    && 'This deadline has passed.';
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

/**
 * A transaction file carries only the hashes of a proposal's attachments.
 * @param {{documents?: object[], proposal?: number}[]} actions
 * @param {import('../client/index.js').Result} result
 */
function uploadReminder(actions, { status, receipt: proven }) {
  const action = status === 'ok' && actions.find(({ documents }) => documents?.length);
  const id = action && (action.proposal ?? proven?.proposal);
  return id && caution('care', 'Voters need the attachments.',
    link(`proposals/${id}`, 'Upload them on the proposal’s page'));
}

export function view(page) {
  const { state, data } = page;
  const { transaction, signatures, dropped, problem, result } = state;
  const failure = problem && html`<div id="result" tabindex="-1">${problem.outcome?.state in states
    ? outcomeNotice(problem.outcome)
    : (state.attempts ? submissionTrouble : trouble)(problem)}</div>`;
  if (!data) {
    return column(heading('Sign a shared transaction',
      'Open a transaction file to review it and add your signature.'),
      upload(page, 'Open file'), failure);
  }
  const { sender, feePayer, maxFee, gasLimit, memo, actions } = transaction;
  const { simulation, sets, outcome, motions = [] } = data;
  const summary = [['Sender', inFull(sender)], totalRow(actions),
    // Once a key change has executed, its keys are the current ones.
    ...intents(actions, simulation.code === 'ok' && data.current), ...data.ballots ?? [],
    memo && ['Public note', userText(new TextDecoder().decode(fromHex(memo)))]];
  const details = allFields(wire.transaction, transaction);
  const nonSigners = signatures.filter((each) => !sets.some(({ keys }) => among(keys, each)));
  const ignored = dropped.length + nonSigners.length > 0 && caution('care',
    'Some signatures were ignored.', '',
    [dropped.map((each) =>
      (each ? keyShown(each, 'is not valid') : small('Unreadable signature.'))),
      nonSigners.map((each) => keyShown(each, 'is not a required signer'))]);
  const notice = outcome && !result && outcomeNotice(outcome);
  // A pending transaction can still be replaced, and a sequence number executes only once.
  if (notice && !['pending', 'queued'].includes(outcome.state)) {
    return column(heading('Shared transaction'),
      html`<div id="result" tabindex="-1">${notice}</div>`, terms(summary),
      dropped.length > 0 && ignored, details);
  }
  const storage = splitStorageCosts(simulation.events ?? [], transaction, chain);
  const proposed = actions.filter((each) => each.conditions);
  const mark = (key) => (among(signatures, key) ? [icon('check', 'good'), ' has signed']
    : [icon('ring', 'care'), ' has not signed']);
  const warnings = [data.warning, !motions.length && nodeWarnings(simulation),
    motions.map((each) => (each.problem ? trouble(each.problem) : each.warning))];
  const dryRun = ['Dry run', simulation.code === 'ok' ? [small('Simulated result:'),
    paragraphs(storage.events.map((each) => previewText(each, transaction))),
    simulation.proposals.map((each, index) => changes(each.dryRun, proposed[index]?.actions))]
    : trouble(explainShortfall({ ...simulation, message: simulation.error }, [sender, feePayer])),
  simulation.code === 'ok' && !result && [icon('seal', 'good'), ' The dry run succeeded.']];
  const isDryRunShown = simulation.code !== 'ok' || needsDryRun(actions);
  return column(heading('Sign a shared transaction'), notice, warnings, terms([
    ...summary, ...motions.flatMap(({ rows = [] }) => rows), ...data.alike,
    ['Fee', [bold(chain.exact(maxFee)), ' at most, paid by ', inFull(feePayer ?? sender)]],
    ...storageRows(storage),
    simulation.congestion && BigInt(maxFee) <= atPrice(gasLimit, simulation.congestion)
      && ['Congestion', 'Blocks are full, and transactions with higher fees go first.'],
    ...preconditions(transaction, data),
    isDryRunShown && dryRun,
  ]), motions.map(({ largest, list }) => [largest, list]),
  ignored, failure, result ? receipt(result, { done: 'Transaction executed',
    next: [`accounts/${sender}`, 'See the account'] }) : acts(page),
  result && uploadReminder(actions, result),
  terms(sets.map((set) => [set.role, signersShown(set, mark)])),
  folded('Details', !isDryRunShown && terms([dryRun]), motions.map((each) => each.details),
    details, terminal('tx sign FILE --key KEY', 'tx submit FILE')));
}
