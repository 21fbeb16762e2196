// A new proposal: what it should do, then a form for it, made of what the node says about its kind.

import { attach, isLoaded, requireLoaded } from '../client/attachments.js';
import { hasCrypto } from '../client/bytes.js';
import { grouped } from '../client/format.js';
import { get, list } from '../client/node.js';
import { hasCommunity, protocolVersion } from '../client/protocol.js';
import { chain } from '../client/session.js';
import { html } from '../components/dom.js';
import { filePicker } from '../components/file-picker.js';
import { handOver, inputs, read, reading } from '../components/forms.js';
import { proposalText } from '../components/markdown.js';
import { bdi, button, field, heading, link, listed, paragraph, section, select, small, soft,
  trouble } from '../components/parts.js';
import { conditionType, proposalTypes } from '../components/proposal-types.js';
import { spendActions, spendImport } from '../components/spend-import.js';

/** The proposal replaces the whole profile, so its form starts with the current one. */
const currentProfile = async () => (hasCommunity(chain) ? Object.fromEntries(
  Object.entries(await get('community')).map(([name, text]) => [`0.${name}`, text])) : {});

export async function load(page) {
  if (page.data) return page.data;
  const [kinds, assets, now] = await Promise.all([get('gov/kinds'), list('assets'), get('chain')]);
  Object.assign(chain, now);
  // What one writes stays as long as the window is open, also on the way back from the review.
  const before = JSON.parse(sessionStorage.getItem('propose.form') ?? '{}');
  const name = page.query.get('name');
  const isResumed = page.id && before.kind === page.id
    && (!name || before.typed['0.name'] === name);
  const { typed, counts, documents = [], imported } = isResumed ? before
    : { typed: page.id === 'describe' ? await currentProfile() : { '0.name': name }, counts: {} };
  // Binding the text area to `typed` would let a redraw overwrite what is being typed.
  Object.assign(page.state,
    { typed, counts, documents, imported, initialBody: typed.body ?? '' });
  return { kinds: { ...kinds, conditions: kinds.conditions.map(conditionType) }, assets,
    all: proposalTypes(kinds.items) };
}

function choose({ all }) {
  const groups = [...new Set(all.map(({ group }) => group))].map((name, index) =>
    section(`group${index}`, name, listed('list types', all.filter(({ group }) => group === name),
      ({ kind, title, help }) => html`<h3>${link(`propose/${kind}`, title)}</h3>${soft(help)}`)));
  return [heading('New proposal', 'Choose a proposal type.'),
    html`<div class="thirds groups">${groups}</div>`];
}

function conditionsFrom(typed, { kinds, assets }) {
  const name = typed.get('c.kind');
  const kind = kinds.conditions.find(({ action }) => action === name);
  return kind ? [{ type: name, ...read(kind.fields, typed, `c.${name}`, assets) }] : [];
}

const review = ({ data, state }, kind) => reading((typed) => handOver('propose', {
  kind: kind.kind,
  actions: state.imported ? spendActions(state.imported.payments)
    : kind.action ? [{ type: kind.action, ...read(kind.fields, typed, '0', data.assets) }] : [],
  title: typed.get('title').trim(), body: typed.get('body').trim(),
  conditions: conditionsFrom(typed, data), documents: state.documents,
}));

/**
 * Keeps the form's contents across reloads and navigation, until the proposal is signed.
 * @param {{id: string, state: {counts: Record<string, number>, documents: object[]}}} page
 * @param {HTMLFormElement} form
 */
function saveDraft({ id: kind, state: { counts, documents, imported } }, form) {
  const typed = Object.fromEntries(new FormData(form));
  sessionStorage.setItem('propose.form',
    JSON.stringify({ kind, typed, counts, documents, imported }));
}

function conditions({ data: { kinds } }, form) {
  const chosen = kinds.conditions.find(({ action }) => action === form.typed['c.kind']);
  return html`<details class="terminal" ?open="${chosen}"><summary>Conditions</summary>
    <div class="stack">${select('c.kind', 'Required at execution', [['', 'None'],
      ...kinds.conditions.map(({ action, summary }) => [action, summary])], chosen?.action)}
    ${chosen && inputs(chosen.fields, `c.${chosen.action}`, form)}</div></details>`;
}

function attachments(page) {
  if (!hasCrypto || protocolVersion(chain) < 2) return null;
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
  const kind = data.all.find((each) => each.kind === id);
  if (!kind) return choose(data);
  const form = { ...state, assets: data.assets, redraw: page.redraw };
  // Some fields decide which others there are.
  const change = ({ target }) => {
    state.typed[target.name] = target.value;
    if (target instanceof HTMLSelectElement) page.redraw();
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
    link('propose', 'All proposal types'))}
    <form class="stack" @submit="${submit}" @change="${change}"
      @input="${({ target }) => saveDraft(page, target.form)}">
      ${!state.imported && inputs(kind.fields, '0', form)}
      ${id === 'spend' && spendImport(page, (element) => saveDraft(page, element))}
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
      ${attachments(page)}${conditions(page, form)}
      <button class="button">Review proposal</button></form>
    ${chain.kind !== 'main' && chain.rules !== 'mainnet' && small(`This is a
      ${chain.kind === 'dev' ? 'development' : 'test'} chain: voting periods are short.`)}</div>`;
}
