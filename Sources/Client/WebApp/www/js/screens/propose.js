// A new proposal: what it should do, then a form for it, made of what the node says about its kind.

import { check, hasAction, hasCommittees, hasCommunity, hasCrypto, hasOversight, hasRule,
  parsePeriod } from '../client/index.js';
import { attach, isLoaded, requireLoaded } from '../model/governance/attachments.js';
import { chainNow } from '../model/clock.js';
import { approvalLabelProblem, depositTopUp, hasVacancyFilledBy, isDraftable, isRestructuredBy,
  isRevisable, leadingCandidates, seatsOf } from '../model/governance/governance.js';
import { duration, grouped } from '../model/text/format.js';
import { get, list, pageProblem } from '../model/node.js';
import { ASSETS_MAX } from '../model/lists/entries.js';
import { profileOf, proven, verified } from '../model/light/seal.js';
import { provenProposal } from '../model/governance/proposals.js';
import { canActAs, chain, refreshParameters } from '../model/session.js';
import { conditionEditor, emptyChoice, optionEditor, readContent, revisionForm }
  from '../components/content-editor.js';
import { costNotice } from '../components/costs.js';
import { filePicker } from '../components/documents.js';
import { html } from '../components/dom.js';
import { Mistake, handOver, inputs, read, readScalar, reading } from '../components/forms.js';
import { proposalText } from '../components/markdown.js';
import { bdi, button, field, foldedSection, heading, link, listed, paragraph, section, select,
  small, soft, trouble, who } from '../components/parts.js';
import { prefill } from '../components/prefill.js';
import { ADVANCED_GROUPS, STREAM_TIMES, conditionType, proposalTypes }
  from '../components/proposal-types.js';
import { series } from '../components/say.js';
import { ROUND_FIELDS, roundAction, spendActions, spendImport, streamActions }
  from '../components/spend-import.js';

/** The proposal replaces the whole profile, so its form starts with the current one. */
const currentProfile = async () => (hasCommunity(chain) ? Object.fromEntries(
  Object.entries(await verified(profileOf(chain.treasury)))
    .map(([name, text]) => [`0.${name}`, text])) : {});

const REVISION = { title: 'Revise your draft', help: 'A revision replaces all of its content.' };

async function revisableDraft(id) {
  const draft = await verified(provenProposal(id));
  if (!canActAs(draft.proposer)) {
    throw pageProblem('not_proposer', 'Only the proposer can revise a draft.',
      'Suggest your change in a comment.');
  }
  if (isRevisable(draft)) return draft;
  throw pageProblem('not_revisable', `Proposal ${id} cannot be revised.`,
    draft.election ? 'Candidates stand in an election as it was proposed.'
      : 'A draft allows 8 revisions, except in the last fifth of its discussion.');
}

const seatsCommittee = (kind) => kind === 'election' || kind === 'appoint';

/** @type {(data: Record<string, any>, name?: string) => Record<string, any> | undefined} */
const sittingCommittee = ({ committees }, name) =>
  committees.find((each) => each.name === name?.trim());

/** Starts from the sitting committee. */
function committeeForm({ fields }, sitting) {
  const { name, members, threshold } = sitting;
  const [typed, counts] = [{}, {}];
  const seats = Array.from({ length: seatsOf(sitting) }, (_, index) => members[index]?.account);
  prefill(fields, { name, threshold, members: seats, seats: seats.length }, '0',
    { typed, counts, assets: [] });
  return { typed, counts };
}

/** Starts an appointment from a failed election's leaders, with a row for each required member. */
function leadersForm({ fields }, proposal) {
  const { name, threshold, term } = proposal.election;
  const leaders = leadingCandidates(proposal);
  const members =
    Array.from({ length: Math.max(leaders.length, threshold) }, (_, at) => leaders[at]);
  const [typed, counts] = [{ title: `Appoint the leaders of election ${proposal.id}` }, {}];
  prefill(fields, { name, threshold, members, term: Number(term) }, '0',
    { typed, counts, assets: [] });
  return { typed, counts };
}

/** The member fields show only addresses. */
const leadersNote = ({ election }) => election?.election?.name && paragraph([
  `The leaders of election ${election.id}, in this order: `,
  series(leadingCandidates(election).map(who)), '.'], 'small');

/**
 * Fills the empty fields once the user has named a sitting committee.
 * @type {(page: Record<string, any>, kind: Record<string, any>) => void}
 */
function adoptSitting({ data, state }, kind) {
  const sitting = sittingCommittee(data, state.typed['0.name']);
  if (!sitting) return;
  const { typed, counts } = committeeForm(kind, sitting);
  const hasMembers = Boolean(state.typed['0.members.0.']);
  if (!hasMembers) Object.assign(state.counts, counts);
  for (const [name, text] of Object.entries(typed)) {
    if (!hasMembers || !name.startsWith('0.members')) state.typed[name] ||= text;
  }
}

/**
 * What is left of the present term when an appointment that fills a vacancy executes; otherwise 0.
 * @type {(data: Record<string, any>, appointment: Record<string, any>, discuss: number) => number}
 */
function restOfTerm(data, { name, members, threshold }, discuss) {
  const sitting = sittingCommittee(data, name);
  const roster = { members, threshold: Number(threshold) };
  if (hasOversight(chain) || !sitting?.termEndMs || !hasVacancyFilledBy(sitting, roster)) return 0;
  const tracks = ['people', ...sitting.tracks];
  const rows = data.kinds.tracks.filter(({ track }) => tracks.includes(track));
  const longest = (column) => Math.max(...rows.map(({ rules }) => Number(rules[column])));
  const rest = sitting.termEndMs - chainNow() - discuss - longest('period') - longest('delay');
  if (rest > 0) return Math.ceil(rest / 60_000) * 60_000;
  throw new Mistake('0.term', 'The present term ends before this could execute. Enter a new term.');
}

/**
 * An empty field must not lift a sitting committee's term limit. The chain stores only the term's
 * end, so there is no length to prefill.
 * @type {(page: Record<string, any>, kind: Record<string, any>) => Record<string, any>[]}
 */
function fieldsOf({ data, state }, { kind, fields }) {
  const sitting = sittingCommittee(data, state.typed['0.name']);
  // A round's bids come from its list, and its budget follows that.
  if (kind === 'round') return fields.filter(({ type }) => type === 'asset');
  const mayKeepTerm = kind !== 'election' && !hasOversight(chain);
  if (mayKeepTerm || !sitting?.termEndMs) return fields;
  const hint = 'This committee has a term. Enter the next, such as 12 months, or 0d for no limit.';
  return fields.map((each) => (each.name === 'term' ? { ...each, required: true, hint } : each));
}

/** A budget that is released gradually limits what a captured manager can take. */
const GRADUAL_BUDGET = { '0.over': '12 months', '0.expires': '13 months' };

async function initialForm({ id, query }, data) {
  const sitting = sittingCommittee(data, query.get('name'));
  const type = data.all.find(({ kind }) => kind === id);
  if (data.election?.election?.name) return leadersForm(type, data.election);
  if (sitting) return committeeForm(type, sitting);
  if (data.draft) return revisionForm(data.draft, data);
  if (id === 'choice') return emptyChoice();
  const typed = id === 'describe' ? await currentProfile()
    : { '0.name': query.get('name'), '0.manager': query.get('manager'),
      ...(id === 'budget' && GRADUAL_BUDGET) };
  return { typed, counts: id === 'poll' ? { '0.options': 2 } : {} };
}

const listAssets = () =>
  list('assets', {}, ASSETS_MAX, (path, query) => verified(proven(path, query, check.assets)));

/** A saved form belongs to the proposal that it started from. */
const baseOf = ({ draft, election }) => (draft ?? election)?.contentHash;

export async function load(page) {
  if (page.data) return page.data;
  const [kinds, assets] =
    await Promise.all([get('gov/kinds'), listAssets(), refreshParameters()]);
  const data = { kinds: { ...kinds, conditions: kinds.conditions.map(conditionType) }, assets,
    all: proposalTypes(kinds.items),
    committees: seatsCommittee(page.id) && hasCommittees(chain)
      ? await list('committees', { elected: 1 }) : [],
    election: page.id === 'appoint' && page.query.has('election')
      ? await verified(provenProposal(page.query.get('election'))) : null,
    draft: page.id === 'revise' ? await revisableDraft(page.query.get('id')) : null };
  // What one writes stays as long as the window is open, also on the way back from the review.
  const before = JSON.parse(sessionStorage.getItem('propose.form') ?? '{}');
  const isResumed = page.id && before.kind === page.id && before.base === baseOf(data)
    && ['name', 'manager'].every((key) =>
      !page.query.get(key) || before.typed[`0.${key}`] === page.query.get(key));
  const form = isResumed ? before : await initialForm(page, data);
  // Binding the text area to `typed` would let a redraw overwrite what is being typed.
  Object.assign(page.state, { documents: [], ...form, initialBody: form.typed.body ?? '' });
  return data;
}

function choose(data) {
  // The poll's form offers the charter amendment.
  const all = data.all.filter(({ kind }) => kind !== 'charter');
  const names = [...new Set(all.map(({ group }) => group))];
  const tile = ({ kind, title, help }) =>
    html`<h3>${link(`propose/${kind}`, title)}</h3>${soft(help)}`;
  const groups = (isAdvanced) => html`<div class="thirds groups">${names.map((name, index) =>
    ADVANCED_GROUPS.includes(name) === isAdvanced && section(`group${index}`, name,
      listed('list types', all.filter(({ group }) => group === name), tile)))}</div>`;
  return [heading('New proposal', 'Choose a proposal type.'), groups(false),
    foldedSection('advanced', 'Advanced', groups(true))];
}

function conditionsFrom(typed, { kinds, assets }) {
  const name = typed.get('c.kind');
  const kind = kinds.conditions.find(({ action }) => action === name);
  return kind ? [{ type: name, ...read(kind.fields, typed, `c.${name}`, assets) }] : [];
}

/** An election's discussion is its nomination period, which is required. */
function discussionFrom(typed, isElection) {
  const length = readScalar({ type: 'duration', fallback: 0 }, typed, 'discuss');
  const shortest = chain.kind === 'dev' && chain.rules !== 'mainnet' ? 1_000
    : isElection ? 86_400_000 : 3_600_000;
  if (length ? length >= shortest && length <= 14 * 86_400_000 : !isElection) return length;
  throw new Mistake('discuss',
    `Enter ${duration(shortest)} to 14 days${isElection ? '' : ', or leave this empty'}.`);
}

/** Reports at the field what the review's dry run would reject. */
function checkSeating({ name, members = [], seats = members.length, threshold }) {
  if (!/^[a-z][a-z\d-]*$/.test(name)) {
    throw new Mistake('0.name', 'Use lowercase letters, digits and hyphens. Start with a letter.');
  }
  const repeated = members.findIndex((each, index) => members.indexOf(each) < index);
  if (repeated >= 0) throw new Mistake(`0.members.${repeated}.`, 'This member is listed twice.');
  const lowest = members.length ? 1 : Math.floor(seats / 2) + 1;
  if (Number(threshold) < lowest || Number(threshold) > seats) {
    throw new Mistake('0.threshold', `Enter a value from ${lowest} to ${seats}.`);
  }
}

/** Reports at the field what the review's dry run would reject. */
function checkPoll({ options, winners = 1 }) {
  const labels = options.map(({ label }) => label);
  for (const [index, label] of labels.entries()) {
    const problem = approvalLabelProblem(label, labels.slice(0, index));
    if (problem) throw new Mistake(`0.options.${index}.label`, `This option ${problem}.`);
  }
  if (Number(winners) > labels.length) {
    throw new Mistake('0.winners', `Enter a value from 1 to ${labels.length}.`);
  }
}

const pollRules = ({ id, state: { typed } }) => id === 'text' && hasAction(chain, 'amendCharter')
  && [select('rules', 'Kind of poll',
    [['', 'Ordinary poll'], ['charter', 'Charter amendment']], typed.rules),
  typed.rules === 'charter' && small(`A charter amendment follows the stricter rules of the
    “constitution” track. Put the new wording in the description.`)];

/** @param {string} kind */
const takesList = (kind) =>
  kind === 'spend' || kind === 'round'
  || (kind === 'stream' && hasRule(chain, 'countsFromExecution'));

const importedActions = ({ payments }, { kind }, typed) => (kind === 'stream'
  ? streamActions(payments, read(STREAM_TIMES, typed, '0.schedule', [])) : spendActions(payments));

const simpleContent = ({ data, state }, kind, typed) => ({
  actions: kind.kind === 'round' ? [roundAction(state.imported, typed, data.assets)]
    : state.imported ? importedActions(state.imported, kind, typed)
    : typed.get('rules') === 'charter' ? [{ type: 'amendCharter' }]
    : kind.action ? [{ type: kind.action, ...read(kind.fields, typed, '0', data.assets) }] : [],
  conditions: conditionsFrom(typed, data),
});

const review = (page, kind) => reading((typed) => {
  const { data, data: { draft }, state: { outline, documents } } = page;
  if (seatsCommittee(kind.kind)) checkSeating(read(fieldsOf(page, kind), typed, '0', []));
  const content = outline ? readContent(outline, typed, data) : simpleContent(page, kind, typed);
  const discuss = discussionFrom(typed, kind.kind === 'election');
  const [action] = content.actions;
  if (kind.kind === 'poll') checkPoll(action);
  if (action?.type === 'approvalPoll') action.winners ??= action.options.length;
  if (kind.kind === 'appoint') action.term ||= restOfTerm(data, action, discuss);
  handOver('propose', {
    ...draft ? { kind: `revise?id=${draft.id}`, proposal: draft.id, sender: draft.proposer }
      : { kind: kind.kind },
    ...content, title: typed.get('title').trim(), documents, discuss,
    body: typed.get('body') === draft?.body ? draft.body : typed.get('body').trim(),
    isMinimumDeposit: typed.get('deposit') === 'minimum',
    canLowerDeposit: typed.get('deposit') === 'full',
  });
});

const draftFields = ({ id, data, state: { typed } }) => [
  id === 'election' && field({ name: 'discuss', label: 'Nomination period', required: true,
    value: typed.discuss ?? '7d', hint: 'Up to 14d. Voting opens afterwards.' }),
  id !== 'election' && !data.draft && field({ name: 'discuss', label: 'Discussion period',
    value: typed.discuss,
    hint: 'Optional, such as 5d, up to 14d. The proposal starts as a draft that you can revise.' }),
  select('deposit', data.draft ? 'Top up the deposit to' : 'Initial deposit',
    [['full', 'The full amount'], ['minimum', 'The minimum (a fifth)']], typed.deposit),
  typed.deposit === 'minimum' && small(`Voting opens only once you or other members add the rest.
    If the deposit is not completed in time, you lose your part.`),
];

/**
 * A vote on a committee's members takes the strictest rules of these tracks.
 * @type {(data: Record<string, any>, kind: Record<string, any>, typed: object) => string[]}
 */
function seatingTracks(data, { kind }, typed) {
  const sitting = sittingCommittee(data, typed['0.name']);
  if (!sitting) return ['people'];
  const [seats, threshold] = [typed['0.seats'], typed['0.threshold']].map(Number);
  const plan = { seats, threshold, term: 0 };
  try {
    plan.term = parsePeriod(typed['0.term']?.trim() ?? '') ?? 0;
  } catch {
    // The review reports an invalid term.
  }
  const restructures =
    kind === 'election' && hasRule(chain, 'protectsCommitteeSeats') && !hasOversight(chain)
    && isRestructuredBy(sitting, plan);
  return ['people', ...sitting.tracks, ...restructures ? ['constitution'] : []];
}

/**
 * The deposit, as far as the form can tell. The review's dry run determines the final track.
 * @type {(page: Record<string, any>, kind: Record<string, any>) => object}
 */
export function depositCost({ data, data: { kinds, draft }, state: { typed, documents } }, kind) {
  if (draft) return { payer: draft.proposer, text: 'any top-up that the revised deposit needs' };
  const parameter = chain.entry(typed['0.name']) ?? chain.parameters[0];
  const poll = typed.rules === 'charter' ? 'constitution' : 'text';
  const track = { text: poll, param: parameter.track }[kind.kind] ?? kind.track;
  const tracks = seatsCommittee(kind.kind) ? seatingTracks(data, kind, typed) : track && [track];
  const full = kinds.tracks.filter((each) => !tracks || tracks.includes(each.track))
    .map(({ deposit }) => BigInt(deposit)).sort((one, other) => Number(one - other))
    .at(tracks ? -1 : 0);
  const isMinimum = typed.deposit === 'minimum';
  const amount = depositTopUp(full, 0n, isMinimum);
  const canLower = !isMinimum && hasCommunity(chain) && isDraftable(kind);
  if (!tracks) {
    return { amount, isLowerBound: true,
      text: 'a refundable deposit that depends on what you propose (the review shows it)',
      remedy: canLower ? 'Or choose the minimum deposit below.' : '' };
  }
  const bound = ['text', 'poll'].includes(kind.kind) && !documents.length ? '' : 'at least ';
  return { amount, text: `a refundable deposit of ${bound}${chain.exact(amount)}`,
    remedy: !canLower ? ''
      : `Or choose the minimum deposit of ${bound}${chain.exact(depositTopUp(full, 0n, true))} below.` };
}

/**
 * Keeps the form's contents across reloads and navigation, until the proposal is signed.
 * @param {{id: string, state: {counts: Record<string, number>, documents: object[]}}} page
 * @param {HTMLFormElement} form
 */
function saveDraft({ id: kind, data, state: { counts, documents, imported, outline } }, form) {
  const typed = Object.fromEntries(new FormData(form));
  const base = baseOf(data);
  sessionStorage.setItem('propose.form',
    JSON.stringify({ kind, base, typed, counts, documents, imported, outline }));
}

function conditions({ data: { kinds } }, form) {
  const chosen = kinds.conditions.find(({ action }) => action === form.typed['c.kind']);
  return html`<details class="terminal" ?open="${chosen}"><summary>Conditions</summary>
    <div class="stack">${select('c.kind', 'Required at execution', [['', 'None'],
      ...kinds.conditions.map(({ action, summary }) => [action, summary])], chosen?.action)}
    ${chosen && inputs(chosen.fields, `c.${chosen.action}`, form)}</div></details>`;
}

function attachments(page) {
  if (!hasCrypto || !hasAction(chain, 'proposeWithDocuments')) return null;
  const { documents, problem } = page.state;
  const keep = (all) => {
    page.set({ documents: all, problem: null });
    if (page.isOpen()) saveDraft(page, document.getElementById('files').form);
  };
  const row = (each) => [bdi(each.name), isLoaded(each) ? paragraph(`${grouped(each.length)} bytes`)
    : paragraph('Attach this file again.', 'care'),
  button(html`Remove<span class="hear"> ${each.name}</span>`,
    () => keep(documents.filter((other) => other !== each)), 'plain slim')];
  return [filePicker('Attachments',
    'Optional. Up to 8 files of 10 MiB in total. They are public and increase the deposit.',
    (files) => attach(documents, files).then(keep, (error) => page.set({ problem: error }))),
  documents.length > 0 && listed('voices', documents, row),
  problem && html`<div role="alert">${trouble(problem)}</div>`];
}

export function view(page) {
  const { id, state, data } = page;
  const kind = data.draft ? REVISION : data.all.find((each) => each.kind === id);
  if (!kind) return choose(data);
  const redraw = () => {
    page.redraw();
    saveDraft(page, document.getElementById('title').form);
  };
  const form = { ...state, assets: data.assets, redraw };
  // Some fields decide which others there are.
  const change = ({ target }) => {
    state.typed[target.name] = target.value;
    if (seatsCommittee(id) && target.name === '0.name') adoptSitting(page, kind);
    if (target instanceof HTMLSelectElement || seatsCommittee(id)) page.redraw();
  };
  const edit = ({ target }) => page.set({ body: target.value });
  const submit = (typed, element) => {
    saveDraft(page, element);
    try {
      requireLoaded(state.documents);
    } catch (problem) {
      return page.set({ problem });
    }
    return review(page, kind)(typed, element);
  };
  return html`<div class="narrow stack">${heading(kind.title, kind.help,
    data.draft ? link(`proposals/${data.draft.id}`, 'Back to the proposal')
      : link('propose', 'All proposal types'))}
    <form class="stack" @submit="${submit}" @change="${change}"
      @input="${({ target }) => saveDraft(page, target.form)}">
      ${costNotice(page, depositCost(page, kind))}${pollRules(page)}${leadersNote(data)}
      ${state.outline ? optionEditor(form, data)
    : !state.imported && inputs(fieldsOf(page, kind), '0', form)}
      ${takesList(id) && spendImport(page, (element) => saveDraft(page, element))}
      ${id === 'stream' && state.imported && inputs(STREAM_TIMES, '0.schedule', form)}
      ${id === 'round' && inputs(ROUND_FIELDS, '0', form)}
      ${field({ name: 'title', label: 'Title', value: state.typed.title, required: true,
    max: data.kinds.draft.titleCharactersMax, isProse: true })}
      <div class="field"><label for="body">Description</label><textarea id="body" name="body"
        rows="8" aria-describedby="body-more" .value="${state.initialBody}"
        @input="${edit}"></textarea><span id="body-more" class="hint">Supports Markdown headings,
        emphasis, lists, tables, code and HTTPS links.</span></div>
      <details class="terminal" .open="${Boolean(state.isPreviewing)}"
        @toggle="${({ target }) => page.set({ isPreviewing: target.open })}">
        <summary>Preview</summary>
        ${state.isPreviewing && proposalText(state.body ?? state.initialBody)}</details>
      ${attachments(page)}${state.outline ? conditionEditor(form, data)
    : id !== 'suspend' && conditions(page, form)}
      ${hasCommunity(chain) && isDraftable(kind) && draftFields(page)}
      <button class="button">Review proposal</button></form>
    ${chain.kind !== 'main' && chain.rules !== 'mainnet' && small(`This is a
      ${chain.kind === 'dev' ? 'development' : 'test'} chain: voting periods are short.`)}</div>`;
}
