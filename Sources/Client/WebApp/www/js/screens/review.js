// The review before signing: what will happen and what cannot be undone, then the sign button. The
// dry run and the raw fields are folded below it.

import { Problem, feeCeiling, wire } from '../client/index.js';
import { lacksOwnKey } from '../model/accounts/authority.js';
import { chainNow } from '../model/clock.js';
import { upload } from '../model/governance/attachments.js';
import { earlierAttempt, isRepeatable, recordAttempt, recordResult, resendAttempt,
  rethrowAsRepetition, signsExactly } from '../model/transactions/attempts.js';
import { explainShortfall, splitStorageCosts } from '../components/costs.js';
import { date, localeNeutral } from '../model/text/format.js';
import { lie } from '../model/light/seal.js';
import { contact, pageProblem } from '../model/node.js';
import { accounts, actAs, chain, learnCommittees, me, membershipIn }
  from '../model/session.js';
import { withStorageLock } from '../model/storage.js';
import { executeAtOnce, hasMotionChanged, plan, submit }
  from '../model/transactions/transaction.js';
import { allFields } from '../components/details.js';
import { html, textOf } from '../components/dom.js';
import { clearDraft, formPath } from '../components/drafts.js';
import { likenesses, linkTo, lookalikeProblem, openingLabel, openingRows, paymentsIn, storageRows }
  from '../components/intents.js';
import { attemptNotice, receipt, resumeButton, submissionTrouble } from '../components/outcome.js';
import { button, caution, field, folded, goTo, icon, instant, link, note, paragraph, paragraphs,
  replacedKeyWarning, select, senderFlags, small, terminal, terms, trouble, whoAt }
  from '../components/parts.js';
import { needsDryRun, previewText } from '../components/say.js';

/** Matches `MotionContent.titleBytesMax`. */
const TITLE_BYTES_MAX = 256;

/** @typedef {{reason: string, title?: string}} Texts what the user types in the review itself */

/**
 * A deed with several ballots gives each the reason. One with `withReason` places it itself.
 * @type {(deed: any, reason: string) => any[]}
 */
const actionsOf = (deed, reason) => deed.withReason?.(reason) ?? (deed.actions && !deed.reason
  ? deed.actions : (deed.actions ?? [deed.action]).map((action) => ({ ...action, reason })));

/** @type {(deed: any, texts: Texts, options?: object) => [string, any[], object]} */
function requestOf(deed, { reason, title }, options) {
  const { sender = me.address, memo, feePayer, rightsVersion } = deed;
  return [sender, actionsOf(deed, reason),
    { memo: title ?? memo, feePayer, rightsVersion, ...options }];
}

/** The account that signs and pays the fee. */
const signerOf = ({ sender = me.address }) => membershipIn(sender)?.member ?? sender;

/** @param {Record<string, any>} deed */
const intentOf = ({ sender = me.address, action, typedAction = action, actions, memo }) =>
  ({ sender, actions: typedAction ? [{ ...typedAction, reason: '' }] : actions, memo });

/** @param {Record<string, any>} page */
function shownActions({ data: { deed, motion }, state }) {
  const actions = actionsOf(deed, state.reason ?? deed.draftReason ?? '');
  return motion ? [{ ...motion, actions, title: state.title ?? suggestedTitle(deed) }] : actions;
}

/** @type {(outline: object, query: URLSearchParams) => Promise<Record<string, any>>} */
export async function prepareReview(outline, query) {
  const deed = { back: ['wallet', 'Back to the wallet'], next: ['wallet', 'Open the wallet'],
    ...outline, feePayer: accounts.find(({ id }) => id === query.get('payer'))?.address };
  deed.back = [formPath(deed.back[0], deed.sender), deed.back[1]];
  // Without its terms, the transaction must not be signable even if a second dry run succeeds.
  if (deed.problem) return { deed, problem: deed.problem };
  const alike = await likenesses(deed.sender ?? me.address, deed.actions ?? [deed.action]);
  if (alike.length) return { deed: { ...deed, after: alike }, problem: lookalikeProblem(alike) };
  // The cost is that of the longest reason and title, so that none makes it higher.
  const longest = { reason: ' '.repeat(deed.reason ?? 0),
    title: membershipIn(deed.sender ?? me.address) && '-'.repeat(TITLE_BYTES_MAX) };
  const trial = await plan(...requestOf(deed, longest)).catch((problem) => ({ problem }));
  if (trial.problem?.code === 'client.load_failed') throw trial.problem;
  // Actions that cannot be encoded have no journal entry, and the dry run has said why.
  const intent = intentOf(deed);
  const isMalformed = trial.problem && !(trial.problem instanceof Problem);
  return { deed, ...trial, intent, earlier: isMalformed ? null : await earlierAttempt(intent) };
}

/**
 * The texts are known now, and the account may have sent something else meanwhile.
 * @param {Record<string, any>} reviewed updated if the user has to review it again
 * @param {Record<string, any>} fresh
 */
function confirmUnchanged(reviewed, fresh) {
  const [now, before] = [fresh.transaction, reviewed.transaction];
  const change = (now.maxFee > feeCeiling(before) && ['fee_rose', 'The fee has risen.'])
    || (fresh.isWhole !== reviewed.isWhole
      && ['keys_changed', 'The number of signatures needed has changed.'])
    || (hasMotionChanged(fresh, reviewed)
      && ['committee_changed', 'The motion has a new threshold, delay or warning.'])
    || (fresh.isShortened && now.validUntil < before.validUntil
      && ['expiry_changed', 'The file would expire earlier.']);
  if (!change) return;
  Object.assign(reviewed, fresh);
  throw pageProblem(...change, 'Check the review again, then sign if you still want to.');
}

/**
 * Never throws: the proposal exists, so a failure must not lead back to the sign button.
 * @param {{set: (change: object) => void}} page
 * @param {import('../model/governance/attachments.js').Attachment[]} documents
 */
async function uploadAttachments(page, documents) {
  const report = (notice) => page.set({ notice });
  report(note('care', 'clock', 'Uploading attachments. Keep this tab open.'));
  await upload(documents).then(
    () => report(note('', 'check', 'The attachments are uploaded.')),
    ({ message }) => report(caution('bad', 'The proposal exists, but the upload failed.',
      `${message} Do not propose it again. Upload the attachments on the proposal’s page.`)));
}

/** A motion's screen shows the outcome itself. */
function leaveReview(page, { id }) {
  if (page.section === 'do' && page.isOpen()) history.replaceState(null, '', `#/sent/${id}`);
}

/** Signs the reviewed transaction, and journals it before it can leave this browser. */
async function signAndSend(page, texts, onRetry) {
  const { state, data, data: { deed, intent, earlier } } = page;
  async function journal(signed) {
    const labels = { title: textOf(deed.title) || 'Motion', next: deed.next,
      done: signed.motion ? 'Motion opened' : deed.done };
    const attempt = await recordAttempt(intent, { ...signed, labels }, earlier?.attempt);
    state.signed = { attempt, state: 'unsent' };
    if (signed.isWhole) leaveReview(page, attempt);
  }
  const confirm = (fresh) => confirmUnchanged(data, fresh);
  const sent = await submit(...requestOf(deed, texts, { confirm, journal, onRetry }))
    .catch((problem) => (state.signed ? Promise.reject(problem)
      : rethrowAsRepetition(problem, intent, earlier?.attempt)));
  const { transaction, signatures, motion, result } = sent;
  if (!result) return location.replace(linkTo(wire.bytesOf(transaction), signatures));
  await recordResult(state.signed.attempt, result);
  return await executeAtOnce({ motion, transaction: data.transaction }, result)
    ?? { ...result, awaitsExecution: motion?.executesAtOnce };
}

async function act(page, typed, isRetry = false) {
  const texts = { reason: typed.get('reason')?.trim() ?? '', title: typed.get('title')?.trim() };
  const isSending = isRetry || page.data.isWhole;
  page.set({ step: 'sending', problem: null, texts, signed: isRetry && page.data.earlier });
  const onRetry = () => page.set({ isSilent: true });
  try {
    if (isSending) {
      if (isRetry) leaveReview(page, page.data.earlier.attempt);
      // Whatever the node answers to an earlier attempt, this signs no replacement.
      const result = await (isRetry ? resendAttempt(page.data.earlier.attempt, onRetry)
        : signAndSend(page, texts, onRetry));
      if (result.events?.some(({ committee }) => committee)) await learnCommittees(0);
      page.set({ step: 'done', result });
      const { documents } = page.data.deed;
      if (result.status === 'ok' && documents?.length && !result.opensMotion) {
        uploadAttachments(page, documents);
      }
      if (result.status === 'ok') page.data.deed.followUp?.run(page, result);
    } else {
      await withStorageLock(() => signAndSend(page, texts));
    }
    // A transaction that fails in its block must not cost the user their text.
    if (!isSending || page.state.result.status === 'ok') {
      clearDraft(page);
      sessionStorage.removeItem(page.id);
      sessionStorage.removeItem(page.data.deed.formKey ?? `${page.id}.form`);
    }
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    if (page.state.signed) {
      page.data.earlier = { ...page.state.signed, ...problem.outcome };
      page.state.isRepeating = false;
    }
    // The plan may have changed, so no translated text of the old review may stay.
    page.isDrawn = false;
    page.set({ step: null, problem, isSilent: false });
  }
  document.getElementById('result')?.focus();
}

/** Another account can pay, so that one that a thief has emptied can still be saved. */
function payer({ section, id, query, data: { deed, problem } }) {
  const others = accounts.filter(({ address }) => address !== signerOf(deed));
  const choose = ({ target }) => {
    query.set('payer', target.value);
    goTo(`${section}/${id}`, query);
  };
  return others.length > 0 && !deed.problem
    && (deed.feePayer || /^fee|daily_limit/.test(problem?.code))
    && ['Fee payer', select('payer', html`<span class="hear">Fee payer</span>`,
      [['', 'The sender'], ...others.map((each) => [each.id, each.name])],
      query.get('payer'), choose)];
}

function signer({ sender }) {
  if (sender || me.member || accounts.length < 2) return whoAt(signerOf({ sender }), null);
  const choose = async ({ target }) => {
    const id = target.value;
    // The menu must name the account that signs, even if the choice cannot be stored.
    target.value = me.id;
    await actAs(id);
    location.reload();
  };
  return select('signer', html`<span class="hear">Account</span>`,
    accounts.map(({ id, name, address }) => [id, `${name}, ${address}`]), me.id, choose);
}

const silence = () => caution('care', 'Submission is not confirmed yet.', `The node is busy or
  not responding. The app keeps resending this transaction, which can execute only once.`);

/** Replaces the sign button while a new signature could execute the same actions twice. */
function repetition(page) {
  const { data: { deed, earlier, intent, motion }, state } = page;
  const isShown = state.signed || signsExactly(earlier.attempt, shownActions(page), deed.feePayer);
  const resend = isShown ? () => act(page, new FormData(), true) : null;
  const noun = paymentsIn(intent.actions).length && !motion ? 'payment' : 'transaction';
  const isRefused = ['unsent', 'queued'].includes(state.problem?.outcome?.state ?? 'unsent');
  return html`<div id="result" class="stack" tabindex="-1">
    ${attemptNotice(earlier, noun)}
    ${state.problem && isRefused && submissionTrouble(state.problem)}</div>
    <p class="row">${resumeButton(earlier, state.step, resend)
      ?? link(`accounts/${intent.sender}`, 'See the account’s history', 'button')}
    ${!state.step && button(`Make another ${noun}`,
    () => page.set({ isRepeating: true, problem: null }))}</p>
    ${state.isSilent && silence()}`;
}

/** @param {Record<string, any>} deed */
function suggestedTitle({ memo, title, action, actions = [action] }) {
  const subject = action?.proposal && !action.title ? ` (proposal ${action.proposal})` : '';
  // A node takes a repeated title as a sign of a repeated payment, so next month's must differ.
  const day = paymentsIn(actions).length ? ` (${new Date(chainNow()).toJSON().slice(0, 10)})` : '';
  // A title with markup has names instead of amounts.
  return memo || (typeof title === 'string' ? localeNeutral(title) : textOf(title)) + subject + day;
}

function form(page) {
  const { data, state } = page;
  const { deed, problem, isWhole, account, signers, earlier, intent, motion } = data;
  const back = link(...deed.back, 'button plain');
  const retry = (text) => button(text, () => location.reload(), '');
  if (state.problem?.code === 'page.repeated') {
    return html`<div id="result" tabindex="-1">${trouble(state.problem,
      'Nothing was sent from this tab.')}</div>${paragraph(retry('Check its status'))}`;
  }
  // The dry run of a motion warns of repetitions that are already on the chain.
  const isHarmless = ['succeeded', 'kept'].includes(earlier?.state)
    && (motion || isRepeatable(intent));
  if (earlier && !isHarmless && !state.isRepeating) return repetition(page);
  if (problem) {
    const payers = [deed.sender ?? me.address, signerOf(deed), deed.feePayer];
    return html`${trouble(explainShortfall(problem, payers, deed.remedy),
      'Nothing was signed and nothing was paid.')}
      <p class="row">${['node.unreachable', 'client.busy'].includes(problem.code)
      && retry('Try again')}${back}</p>`;
  }
  const isBusy = state.step === 'sending';
  const isKeyMissing = !isWhole && lacksOwnKey(account);
  const label = deed.label ?? openingLabel(motion) ?? 'Sign and send';
  return html`<form class="stack" @submit="${(typed) => act(page, typed)}"
    @input="${({ target }) => page.set({ [target.name]: target.value.trim() })}">
    ${motion && field({ name: 'title', label: 'Motion title', max: TITLE_BYTES_MAX,
    value: state.texts?.title ?? suggestedTitle(deed), required: true, isProse: true,
    disabled: isBusy,
    hint: 'Anyone can read it. It becomes the public note when the motion executes.' })}
    ${deed.reason && html`<details class="terminal"
      ?open="${state.reason != null || deed.draftReason != null}">
      <summary>Add a reason</summary>${field({ name: 'reason', label: 'Reason', max: deed.reason,
    isProse: true, value: state.texts?.reason ?? deed.draftReason, disabled: isBusy,
    hint: 'Anyone can read it.' })}
    </details>`}
    ${state.problem && html`<div id="result" tabindex="-1">${state.signed
    ? submissionTrouble(state.problem) : trouble(state.problem, 'Nothing was sent.')}</div>`}
    ${isHarmless && small(['You sent the same transaction on ', instant(earlier.attempt.atMs), '. ',
    link(`sent/${earlier.attempt.id}`, 'See its result')])}
    ${isKeyMissing && replacedKeyWarning()}
    <p class="row"><button class="${isKeyMissing ? 'button plain' : 'button'}"
      ?disabled="${isBusy || contact.isLost || lie}">${isBusy
    ? 'Waiting for finality…' : isWhole ? label : signers[0]
      ? 'Sign and share' : 'Request signatures'}</button></p>
    ${state.isSilent && silence()}
    ${!isWhole
    && small('More signatures are required. You get a file and a link for the other signers.')}
    </form>`;
}

/** By the events of the dry run: what the chain does, and not what this page believes. */
const tried = ({ events }, deed) => ['Dry run',
  [small('Simulated result:'),
    paragraphs(events.slice(0, deed.eventsMax).map((each) => previewText(each, deed)))],
  [icon('seal', 'good'), ' The dry run succeeded.']];

const costs = ({ simulation, isFeeCapped }, storage) => [
  isFeeCapped && ['Fee cap', 'The node asks for a higher fee than this wallet offers.',
    'The transaction may be delayed or rejected. If so, try again later.'],
  !isFeeCapped && simulation.congestion && ['Congestion',
    'Blocks are full, so the minimum fee is not enough.',
    'This fee outbids the gas price of recent blocks by an eighth.'],
  ...storageRows(storage),
];

/** @param {Record<string, any>} plan */
function earlyExpiry({ isShortened, transaction, head, pace }) {
  if (!isShortened) return null;
  const { validUntil, expiresAtMs = Infinity } = transaction;
  const atMs = Math.min(expiresAtMs, head.timeMs + (validUntil - head.height) * pace);
  return ['Expires', `About ${date(atMs)}`,
    `This file reuses a lane, so it must be submitted by block ${validUntil}.`];
}

/** @param {Record<string, any>} data */
const storageOf = ({ transaction, simulation, motion }) => simulation && splitStorageCosts(
  simulation.events, { ...transaction, sender: motion?.committee ?? transaction.sender }, chain);

/** @param {Record<string, any>} data */
const dryRunRow = (data) =>
  data.simulation && !data.deed.hasOwnDryRun && tried(storageOf(data), data.deed);

/** @param {Record<string, any>} page */
const showsDryRun = (page) => !page.data.deed.statesCharge && needsDryRun(shownActions(page));

/** @param {Record<string, any>} page */
export function signingRows(page) {
  const { data, data: { deed, simulation, session, motion } } = page;
  return [...openingRows(motion ? [motion] : []), ...simulation ? costs(data, storageOf(data)) : [],
    simulation && deed.followUp?.row?.(data), payer(page), earlyExpiry(data), ...(deed.after ?? []),
    showsDryRun(page) && dryRunRow(data),
    ['Signing account', signer(deed), session && 'With a session key.']];
}

/** @param {Record<string, any>} page */
export function signingControls(page) {
  const { data: { deed }, state: { step, result } } = page;
  if (step !== 'done') return form(page);
  return receipt(result, result.opensMotion ? { ...deed, done: 'Motion opened' } : deed);
}

/** @type {(page: Record<string, any>, more?: unknown) => unknown} */
export function signingDetails(page, more) {
  const { deed, transaction, isWhole } = page.data;
  const from = senderFlags(deed.sender);
  const commands = [deed.command].flat().map((command) => (isWhole === false
    ? `${command} ${from} --save FILE` : `${command} ${from}`));
  const fee = transaction ? ` and fee (at most ${chain.exact(feeCeiling(transaction))})` : '';
  const rows = [...deed.details ?? [], !showsDryRun(page) && dryRunRow(page.data)];
  return folded(`Details${fee}`, [
    small(deed.costRemark), rows.some(Boolean) && terms(rows), more,
    transaction && allFields(wire.actions, shownActions(page)),
    commands.length > 0 && terminal(...commands),
    deed.files?.map(([name, text]) =>
      folded(`Proposal file: ${name}`, html`<code translate="no">${text}</code>`)),
  ]);
}
