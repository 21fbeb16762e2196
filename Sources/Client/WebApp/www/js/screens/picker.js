// The suggestion list of address fields, loaded when one is first used. Only an explicit choice
// fills in an address: nothing is preselected, and leaving the field chooses nothing.

import { chain } from '../model/session.js';
import { draw, html } from '../components/dom.js';
import { accountTag, small } from '../components/parts.js';
import { loadPayees, loadDirectory, matchingPeople, rankedPeople } from '../components/people.js';

/** @typedef {import('../components/people.js').Person} Person */

const SHOWN_MAX = 6;
const CACHE_MS = 60_000;

/** @type {import('../components/people.js').Sources} */
const sources = {};
let loadedAtMs = -Infinity;
/** @type {Person[]} */
let people = [];
/** @type {{input: HTMLInputElement, active?: string} | null} `active` is an address */
let popup = null;

/** Loads in rank order, so that the slow directory only appends to the list. */
async function loadSources() {
  if (Date.now() - loadedAtMs < CACHE_MS) return;
  loadedAtMs = Date.now();
  for (const load of [loadPayees, loadDirectory]) {
    people = rankedPeople(Object.assign(sources, await load()));
    redraw();
  }
}

/** @param {HTMLInputElement} input */
function suggestions({ value, dataset }) {
  const excluded = dataset.picker === 'signer' ? ['committee', 'electedCommittee', 'module'] : [];
  return matchingPeople(people, value).filter(({ kind = '' }) => !excluded.includes(kind));
}

/** @type {(input: HTMLInputElement, address: string) => void} */
function choose(input, address) {
  input.value = address;
  for (const type of ['input', 'change']) input.dispatchEvent(new Event(type, { bubbles: true }));
}

/** @param {Person} person */
const entry = (person) =>
  html`${accountTag(person, null)} <span class="small soft">${person.role}</span>`;

/** @param {number} count */
function listStatus(count) {
  if (!sources.profiles) return 'Loading names…';
  return [
    count > SHOWN_MAX && `${count - SHOWN_MAX} more. Keep typing. `,
    sources.isPartial && 'Some members and namesakes may be missing. ',
    count ? 'Unverified. Confirm a new address with its owner.' : 'No matching name.',
  ];
}

/** @param {HTMLInputElement} input */
function drawPicker(input) {
  const isOpen = popup?.input === input;
  const all = isOpen ? suggestions(input) : [];
  const shown = all.slice(0, SHOWN_MAX);
  const active = shown.find(({ address }) => address === popup?.active);
  const chosen = people.find(({ address }) => address === input.value.trim().toLowerCase());
  /** @param {Person} person */
  const option = (person) => html`<li role="option" id="${person === active && 'suggestion'}"
    aria-selected="${String(person === active)}"
    @click="${() => choose(input, person.address)}">${entry(person)}</li>`;
  /** @param {Event} event */
  const keepFocus = (event) => event.preventDefault();
  const list = html`<div class="suggestions" @mousedown="${keepFocus}">
    <ul role="listbox" id="suggestions" aria-label="Suggestions" ?hidden="${!shown.length}">
      ${shown.map(option)}</ul><div role="status">${small(listStatus(all.length))}</div></div>`;
  draw(document.getElementById(`${input.id}-picker`), isOpen ? list : chosen && entry(chosen));
  input.setAttribute('aria-expanded', String(shown.length > 0));
  input.setAttribute('aria-activedescendant', active ? 'suggestion' : '');
}

/** Call this after drawing a screen, which may have changed a field's address. */
export function redraw() {
  for (const input of document.querySelectorAll('[data-picker]'))
    drawPicker(/** @type {HTMLInputElement} */ (input));
}

/** @param {HTMLInputElement} input */
function open(input) {
  // Anyone can take another account's address or key as a name, so neither gets suggestions.
  const text = input.value.trim().toLowerCase();
  const isName = !text.startsWith(`${chain.prefix}1`) && !/[\da-f]{16}/.test(text);
  if (!popup) people = rankedPeople(sources);
  popup = isName && input === document.activeElement ? { input } : null;
  if (popup) loadSources();
}

/** @type {(event: KeyboardEvent, input: HTMLInputElement) => void} */
function handleKey(event, input) {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step && !popup) open(input);
  if (!popup) return;
  const shown = suggestions(input).slice(0, SHOWN_MAX);
  const index = shown.findIndex(({ address }) => address === popup?.active);
  if (step || (event.key === 'Enter' && index >= 0)) {
    event.preventDefault();
    if (step) popup.active = shown[Math.max(0, index + step) % shown.length]?.address;
    else choose(input, shown[index].address);
  } else if (event.key === 'Escape') popup = null;
}

/** @param {any} event from an address field */
export function handle(event) {
  if (event.type === 'focusout') popup = null;
  else if (event.type !== 'keydown') open(event.target);
  else if (!event.isComposing) handleKey(event, event.target);
  redraw();
  document.getElementById('suggestion')?.scrollIntoView({ block: 'nearest' });
}
