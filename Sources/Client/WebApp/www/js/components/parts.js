// Parts that pages have in common.

import { addressBytes, rankGroups, short, sleep } from '../client/index.js';
import { nodeText } from '../model/light/seal.js';
import { date, moment } from '../model/text/format.js';
import { labelOf } from '../model/text/labels.js';
import { accounts, identityOf, isMine, lookalikes, me, membershipIn } from '../model/session.js';
import { choicesOf } from '../model/governance/governance.js';
import { answerText, mainAnswer } from '../model/governance/tally.js';
import { html, live } from './dom.js';

const ring = (radius) => `M10 ${10 - radius}a${radius} ${radius} 0 1 0 .01 0z`;
const icons = {
  check: 'M4 10.5l4 4 8-9', cross: 'M5 5l10 10M15 5L5 15', ring: ring(6.5),
  clock: `${ring(7.25)}M10 6v4.5l3 1.75`, seal: `${ring(7.25)}M6.75 10.25l2.25 2.25 4.25-4.75`,
  alert: 'M10 3L2.5 16.5h15zM10 8.5v3.5M10 14.4v.1', down: 'M6 8l4 4 4-4',
};

export const icon = (name, tone) => html`<svg class="icon ${tone}" viewBox="0 0 20 20"
  aria-hidden="true"><path d="${icons[name]}"/></svg>`;

export const time = (milliseconds, write = date) =>
  html`<time datetime="${new Date(milliseconds).toISOString()}">${write(milliseconds)}</time>`;
export const instant = (milliseconds) => time(milliseconds, moment);

/** A link to another page, by what stands behind `#/`. */
export const link = (path, text, tone) => html`<a class="${tone}" href="#/${path}">${text}</a>`;
export const quiet = (path, text) => link(path, text, 'quiet');
export const numbered = (kind, id) => link(`${kind}s/${id}`, `${kind} ${id}`);
export const more = (path, { next }, text = 'More', query = {}) =>
  next && paragraph(link(asked(path, { ...query, cursor: next }), text));
export const asked = (path, query) => `${path}?${new URLSearchParams(query)}`;
export const goTo = (path, query) => { location.hash = `#/${asked(path, query)}`; };

/** @typedef {import('../model/session.js').Identity} Identity */

/**
 * A mirrored 5 × 5 pattern from the address's FNV-1a hash. It aids recognition but proves nothing.
 * @param {string} address
 */
export function identicon(address) {
  const hash = [...address].reduce((sum, letter) =>
    Math.imul(sum ^ letter.charCodeAt(0), 0x01000193) >>> 0, 0x811c9dc5);
  const cells = Array.from({ length: 25 }, (_, index) => {
    const [x, y] = [index % 5, Math.floor(index / 5)];
    return (hash >>> (17 + 3 * y + Math.abs(x - 2))) & 1 ? `M${x + 1} ${y + 1}h1v1h-1z` : '';
  });
  return avatar(`hsl(${hash % 360} 38% 48%)`, cells.join(''));
}

/** @type {(colour: string, path: string) => unknown} */
const avatar = (colour, path) => html`<span class="avatar"><svg viewBox="0 0 7 7" fill="${colour}"
  aria-hidden="true"><path d="M0 0h7v7H0z" opacity=".18"/><path d="${path}"/></svg></span>`;

/**
 * OKLCH hues for accents, as `[first, last, chroma]`. Each is at least 25° from every colour that
 * means a vote or a state. style.css sets the lightness, and with it the contrast.
 */
const ACCENT_RANGES = [[116, 130, 0.11], [186, 228, 0.08], [288, 306, 0.15]];

/** @type {(genesisHash: string, index: number) => number} */
const hashByte = (genesisHash, index) => parseInt(genesisHash.substr(2 * index, 2), 16) || 0;

/** @param {string} genesisHash */
export function accentOf(genesisHash) {
  const [first, last, chroma] = ACCENT_RANGES[hashByte(genesisHash, 0) % ACCENT_RANGES.length];
  return { hue: first + Math.round(((last - first) * hashByte(genesisHash, 1)) / 255), chroma };
}

/** An emblem's petals, which point up from its centre. */
const OUTER_PETALS = ['M0-5Q-10-13 0-20Q10-13 0-5', 'M0-9.5a4.8 4.8 0 1 0-.01 0',
  'M0-6l-5-8 5-6 5 6z', 'M-3-11v-5a3 3 0 0 1 6 0v5a3 3 0 0 1-6 0', 'M0-6l-6-11q6-4 12 0z',
  'M0-6l-4.5-8.5a4.8 4.8 0 1 1 9 0z'];
const INNER_PETALS = ['M0-15a2.4 2.4 0 1 0-.01 0', 'M0-7Q-5-13 0-19Q5-13 0-7',
  'M-1.2-8v-11h2.4v11z', 'M0-7a4.5 4.5 0 1 0-.01 0'];
const EMBLEM_CORES = ['M0 4a4 4 0 1 0-.01 0', 'M0 5.5a5.5 5.5 0 1 0-.01 0M0 3a3 3 0 1 1 .01 0',
  'M0 2a2 2 0 1 0-.01 0'];

/**
 * A community's rosette, which no account's identicon resembles. It helps members notice another
 * chain, but proves nothing.
 * @param {string} genesisHash
 */
export function emblem(genesisHash) {
  const [count, outer, inner, core] = [[5, 6, 7, 8], OUTER_PETALS, INNER_PETALS, EMBLEM_CORES]
    .map((choices, index) => choices[hashByte(genesisHash, 2 + index) % choices.length]);
  const petals = Array.from({ length: 2 * count }, (_, index) =>
    html`<path d="${index % 2 ? inner : outer}" opacity="${index % 2 ? 0.5 : 1}"
      transform="rotate(${(180 * index) / count})"/>`);
  return html`<svg class="emblem" viewBox="-26 -26 52 52" aria-hidden="true"><path
    d="${core}"/>${petals}</svg>`;
}

/** A bank building, which no identicon resembles. */
const internalAvatar = avatar('currentColor',
  'M3.5 1L6 2.7H1zM1.5 3.1h.8v1.8h-.8zM3.1 3.1h.8v1.8h-.8zM4.7 3.1h.8v1.8h-.8zM1 5.3h5V6H1z');

/** @param {Identity} identity */
export const avatarAndName = ({ address, name, kind, isDeclared }) => [
  name && !isDeclared && kind !== 'contact' ? internalAvatar : identicon(address),
  isDeclared ? html`<span class="declared">“${bdi(name)}”</span>` : name && bdi(name)];

/**
 * @param {Identity} identity
 * @param {string | null} [path] where it links to
 * @param {boolean} [isBrief] whether a name that nobody else can take stands without its address
 */
export function accountTag(identity, path = `accounts/${identity.address}`, isBrief = false) {
  const { address, name, kind, isDeclared, warning } = identity;
  const isKnown = kind === 'module' || (isBrief && ['contact', 'electedCommittee'].includes(kind));
  const content = [avatarAndName(identity), !isKnown && [name && ' ',
    html`<span class="code ${name ? 'beside' : ''}" translate="no">${short(address)}</span>`]];
  const title = isDeclared ? `Self-declared name of ${address}` : address;
  return html`<span class="who">${path
    ? html`<a class="quiet" href="#/${path}" title="${title}">${content}</a>` : content}${
    warning && html` <span class="imitation care">${icon('alert')}${warning}</span>`}</span>`;
}

let isBrowsing = false;

/** @param {boolean} value whether the new screen signs nothing, so that `who` can be brief */
export function setBrowsing(value) {
  isBrowsing = value;
}

/** @param {string} address shown with its identicon, name and short address, as a link */
export const who = (address) => whoAt(address, `accounts/${address}`);

/**
 * Like `who`, with a link to another screen, or with none.
 * @type {(address: string, path: string | null) => unknown}
 */
export const whoAt = (address, path) =>
  live(() => accountTag(identityOf(address.toLowerCase()), path, isBrowsing));

/**
 * Like `who`, for a sentence that has the full address below it.
 * @param {string} address
 */
export const nameOnly = (address) => live(() => {
  const identity = identityOf(address.toLowerCase());
  return !identity.name || identity.warning ? accountTag(identity)
    : html`<span class="who">${quiet(`accounts/${identity.address}`,
      avatarAndName(identity))}</span>`;
});

/** @param {string} name the purpose of an internal account that has no address yet */
export const futureAccount = (name) => accountTag({ address: '', name, kind: 'module' }, null);

/** @param {string} address */
export function lookalikeWarning(address) {
  const warning = lookalikes.has(address) ? 'Another validator has a similar name'
    : identityOf(address).warning;
  return warning && html`<span class="lookalike small care">${icon('alert')} ${warning}.
    Check the address.</span>`;
}

/**
 * A validator's entry in a menu, which can only hold plain text.
 * @param {{operator: string, moniker: string}} validator
 */
export const validatorOption = ({ operator, moniker }) =>
  [operator, lookalikes.has(operator) ? `${short(operator)} (similar name): ${moniker}` : moniker];

/** An account in the moment of signing: all of its address. */
export const inFull = (address) => live(() => {
  // A typed address may be in upper case.
  const identity = identityOf(address.toLowerCase());
  const remark = isMine(identity.address) ? 'yours'
    : { profile: 'self-declared', validator: 'validator, self-declared',
      committee: 'committee, self-declared', electedCommittee: 'elected' }[identity.kind];
  return html`<b>${avatarAndName(identity)}</b>${identity.name && ' '}${mono(address)}${
    remark && html` <span class="remark small soft">(${remark})</span>`}${
    lookalikeWarning(identity.address)}`;
});

/** A name, which the browser must not translate or send to a translation service. */
export const bdi = (text) => html`<bdi translate="no">${text}</bdi>`;
/** @param {unknown} text a user's title or label, which the browser may translate */
export const prose = (text) => html`<bdi>${text}</bdi>`;
/** @param {unknown} content */
export const untranslated = (content) => html`<span translate="no">${content}</span>`;
/**
 * User text within a sentence. It cannot close its own quotation marks.
 * @param {string} text
 */
export const userText = (text) => html`“<bdi class="user">${text.replace(/[“”]/g, "'")}</bdi>”`;
export const mono = (text) => html`<span class="code" translate="no">${text}</span>`;
export const bold = (text) => html`<b>${text}</b>`;
export const paragraph = (text, tone) => text && html`<p class="${tone}">${text}</p>`;
export const soft = (text) => paragraph(text, 'soft');
export const small = (text) => paragraph(text, 'small soft');
export const paragraphs = (lines) => lines.map((line) => paragraph(line));
/** @type {(text: unknown, tone?: string) => unknown} a short state */
export const badge = (text, tone) => html`<span class="badge ${tone}">${text}</span>`;
/**
 * Says that a chain is not real. `--demo` gives its chain ID this prefix.
 * @param {{kind: string, chainID: string}} chain
 */
export const chainBadge = ({ kind, chainID }) =>
  kind === 'dev' && badge(chainID.startsWith('demo-') ? 'Sample data' : 'Test network');
/** @param {unknown[]} facts */
export const metaLine = (facts) =>
  paragraph(facts.map((fact) => fact && html`<span>${fact}</span> `), 'meta');
export const listed = (tone, items, write) =>
  html`<ul class="${tone}">${items.map((item) => html`<li>${write(item)}</li>`)}</ul>`;

export const folded = (summary, ...content) =>
  html`<details class="terminal"><summary>${summary}</summary>${content}</details>`;

export const shell = (...lines) =>
  html`<div class="terminal">${lines.map((line) =>
    html`<code translate="no">${line}</code>`)}</div>`;

export const terminal = (...commands) =>
  folded('CLI equivalent', shell(...commands.map((command) => `althing ${command}`)));

export const quoted = (text) => (/^[\w@%+=:,./-]+$/.test(text) ? text
  : `'${text.replace(/'/g, "'\\''")}'`);

/** @param {string} [sender] by default, the active account */
export function senderFlags(sender) {
  const { address, member } = membershipIn(sender ?? me.address) ?? {};
  const signer = member ?? sender ?? me.address;
  const key = !sender && accounts.find((each) => each.address === signer && each.publicKey);
  return `${member ? `--as ${address} ` : ''}--from ${key ? quoted(key.name) : signer}`;
}

export const note = (tone, name, content) =>
  html`<div class="note ${tone}">${icon(name)}<div>${content}</div></div>`;

/** @type {(head: string, text: string, actions?: unknown) => unknown} */
export const emptyState = (head, text, actions) =>
  html`<div class="empty">${paragraph(bold(head))}${soft(text)}${paragraph(actions, 'row')}</div>`;

export const caution = (tone, head, text, rest) =>
  note(tone, 'alert', [paragraphs([bold(head), text]), rest]);

/**
 * Home ignores a committee that merely lists an account, because anyone can create one.
 * @param {string} [committee] of a motion that was just opened
 */
export function newMemberHint(committee) {
  const { members = [], member } = membershipIn(committee) ?? {};
  return members.some(({ account, active }) => !active && account !== member)
    && paragraph('Some members have not acted in this committee yet, so their Home may not show '
      + 'the motion. View the motion, and send them its link.');
}

export const replacedKeyWarning = () => caution('care',
  'This wallet’s key was replaced, so it cannot sign.',
  ['Use the device that has the new key, or ', link('wallet?new', 'restore that key'),
    ' here. If you did not replace it, call your guardians.']);

/**
 * A node's unverified warnings, with links to the proposals and motions that they name.
 * @param {{warnings?: string[]}} response
 */
export function nodeWarnings({ warnings = [] }) {
  const lists = [...warnings.join().matchAll(/\b(motion|proposal)(?: (\d+)|s (\d+(?:, \d+)+))/g)];
  const named = [...new Set(lists.flatMap(([, noun, one, ids = one]) =>
    ids.split(', ').map((id) => `${noun} ${id}`)))];
  const links = named.map((name) => link(name.replace(' ', 's/'), `See ${name}`));
  return warnings.length > 0
    && note('care', 'alert', [paragraphs(warnings.map((each) => live(() => nodeText(each)))),
      links.length > 0 && paragraph(links, 'row')]);
}

/**
 * A node's hints name CLI commands, which a phone cannot run. The advice around them stays.
 * @param {string} [hint]
 */
export const withoutCommands = (hint) => (hint ?? '')
  .replace(/Check `\w+ [^`]+`/g, 'Check its page')
  .replace(/( with|,? or( run| use)?) `\w+ [^`]+`/g, '')
  .split(/(?<=\.)\s+/).filter((sentence) => !/`[\w-]+ [^`]+`/.test(sentence)).join(' ');

/** @param {Record<string, any>} problem stopped a transaction that would follow a refused one */
export const refusalTrouble = ({ message, code, hash }) => code === 'client.unsettled'
  && caution('care', message,
    'The new transaction is not signed. Check the earlier one first, or you could pay twice.',
    paragraph(link(`sent/${hash}`, 'See the earlier transaction', 'button'), 'row'));

/**
 * What went wrong, whether anything happened, and what can be done; the code last.
 * @type {(problem: Record<string, any>, consequence?: string) => unknown}
 */
export const trouble = (problem, consequence = '') => refusalTrouble(problem)
  || caution('bad', nodeText(problem.message, problem.facts),
    nodeText(`${consequence} ${withoutCommands(problem.hint)}`.trim(), problem.facts),
    small(problem.code));

export const button = (text, act, tone = 'plain') =>
  html`<button class="button ${tone}" type="button" @click="${act}">${text}</button>`;

/**
 * The live region is outside the button, where it would hide the button's name.
 * @type {(text: string | undefined, name?: unknown, tone?: string) => unknown}
 */
export const copy = (text, name = 'Copy address', tone = 'plain slim') => [
  button(name, async ({ currentTarget: { nextElementSibling: status } }) => {
    const copying = navigator.clipboard?.writeText(text) ?? Promise.reject();
    status.textContent = await copying.then(() => 'Copied', () => 'Cannot copy. Copy it manually.');
    await sleep(3_000);
    status.textContent = '';
  }, tone), html`<span class="small soft" role="status"></span>`];

export function save(download, content) {
  const href = URL.createObjectURL(new Blob([content], { type: 'application/octet-stream' }));
  Object.assign(document.createElement('a'), { href, download }).click();
  URL.revokeObjectURL(href);
}

export const heading = (title, lead, above, below) =>
  html`<section class="head">${paragraph(above, 'meta')}
  <h1>${title}</h1>${paragraph(lead, 'lead')}${below}</section>`;

export const section = (id, title, content, lead, tone) => html`<section aria-labelledby="${id}">
  <div class="head"><h2 id="${id}" class="${tone}">${title}</h2>${lead}</div>${content}</section>`;

/**
 * A `section` that shows only its title until it is opened.
 * @type {(id: string, title: unknown, content: unknown, lead?: unknown, isOpen?: boolean) =>
 *   unknown}
 */
export const foldedSection = (id, title, content, lead, isOpen) => html`<section class="fold"
  aria-labelledby="${id}"><details ?open="${isOpen}"><summary><h2 id="${id}">${title}</h2></summary>
  <div class="stack">${lead}${content}</div></details></section>`;

/**
 * A table that becomes a list of cards where the window is narrow.
 *
 * @param {[string, (item: any) => unknown, ...unknown[]][]} columns
 *   `[name, cell]` each, and `n` where numbers are compared. The first one names a
 *   row; one without a name has what can be done. Then may come what sorts by it, and its order.
 * @param {any[]} items
 * @param {unknown} [caption]
 */
export const table = (columns, items, caption) => html`<table class="cards" role="table">${caption}
  <thead role="rowgroup"><tr role="row">${columns.map(([name, , tone, head = name, order]) =>
    html`<th role="columnheader" scope="col" class="${tone}" aria-sort="${order}">${head
      || html`<span class="hear">Actions</span>`}</th>`)}</tr></thead>
  <tbody role="rowgroup">${items.map((item) =>
    html`<tr role="row">${columns.map(([name, cell, tone], index) => (index
    ? html`<td role="cell" data-name="${name || null}" class="${tone}">${cell(item)}</td>`
    : html`<th role="rowheader" scope="row">${cell(item)}</th>`))}</tr>`)}</tbody></table>`;

const ROWS_FIRST = 10;
const ROWS_PER_STEP = 50;

/**
 * Draws the start of a long list, with a button for more. A screen can have one such list.
 * @type {(page: Record<string, any>, items: any[], draw: (shown: any[]) => unknown) => unknown}
 */
export function stepwise({ state: { rowCount = ROWS_FIRST }, set }, items, draw) {
  return [draw(items.slice(0, rowCount)), items.length > rowCount && paragraph([
    button('Show more', () => set({ rowCount: rowCount + ROWS_PER_STEP })),
    html`<span class="small soft">${rowCount} of ${items.length} shown</span>`], 'row')];
}

export const terms = (rows) => html`<dl class="terms">${rows.filter(Boolean).map(
  ([name, value, remark]) => html`<div><dt>${name}</dt>
    <dd>${value}${small(remark)}</dd></div>`)}</dl>`;

export const figures = (items) => html`<dl class="figures">${items.map(([name, value, remark]) =>
  html`<div><dt>${name}</dt><dd>${value}</dd><dd>${remark}</dd></div>`)}</dl>`;

/** What was, is and comes: `[tone, when, what, remark]`, with the tone `past`, `now` or none. */
export const times = (steps) => html`<ol class="times">${steps.map(([tone, at, name, remark]) =>
  html`<li class="${tone}"><span class="at">${at}</span><span class="knot"></span>
    <div>${name}${paragraph(remark)}</div></li>`)}</ol>`;

/**
 * A line to write in.
 *
 * @type {(options: Record<string, any>) => unknown}
 * `wrong` is what is the matter with what was written; without it `hint` says what can be.
 */
export function field({ name, label, value = '', hint, wrong, unit, isProse, ...rest }) {
  // See `screens/picker.js`.
  const picker = rest.mustSign ? 'signer' : rest.isAccount && 'account';
  return html`<div class="field"><label for="${name}">${label}</label><span class="unit">
    <input id="${name}" name="${name}" value="${value}" type="${rest.type ?? 'text'}"
      inputmode="${rest.mode}" maxlength="${rest.max}" pattern="${rest.pattern}"
      ?required="${rest.required}" ?disabled="${rest.disabled}" autocomplete="off"
      data-picker="${picker}" role="${picker && 'combobox'}" aria-expanded="${picker && 'false'}"
      aria-controls="${picker && 'suggestions'}" placeholder="${rest.isAccount && 'Name or address'}"
      autocapitalize="${isProse ? null : 'none'}" spellcheck="${String(Boolean(isProse))}"
      aria-invalid="${Boolean(wrong)}" aria-describedby="${name}-more">${unit}</span>
    ${picker && html`<div class="picker" id="${name}-picker"></div>`}
    <span id="${name}-more" class="${wrong ? 'wrong' : 'hint'}">${wrong ?? hint}</span></div>`;
}

/** A menu, whose `options` are `[value, text]` pairs. */
export const select = (name, label, options, chosen, change) => html`<div class="field">
  <label for="${name}">${label}</label><select id="${name}" name="${name}" @change="${change}">
  ${options.map(([value, text]) => html`<option value="${value}"
    translate="${/^[a-z]+1\w{58}$/.test(value) && 'no'}"
    .selected="${String(value) === chosen}">${text}</option>`)}</select></div>`;

export const column = (...content) => html`<div class="narrow stack">${content}</div>`;

export const form = (act, text, content, tone, beside) => html`<form class="narrow stack"
  @submit="${act}">${content}<p class="row"><button class="button ${tone}">${text}</button>
  ${beside}</p></form>`;

/** A page of the wallet that asks what is to be signed. */
export const asking = (title, lead, review, content, text = 'Review', beside) => column(
  heading(title, lead, link('wallet', 'Back to the wallet')),
  form(review, text, content, '', beside));

/**
 * `“b” > “a” = “c” > None`. Without labels, options are numbered.
 * @type {(ranks: number[], options?: {label: string}[]) => unknown}
 */
export function rankingText(ranks, options) {
  const name = (index) => (index === ranks.length - 1 ? 'None'
    : options?.[index] ? userText(options[index].label) : `option ${index + 1}`);
  return rankGroups(ranks).map((group, place) =>
    [place > 0 && ' > ', group.map((index, tie) => [tie > 0 && ' = ', name(index)])]);
}

/**
 * A ballot in an account's list has its proposal's `options` or `labels`, where an election's
 * labels are addresses.
 * @type {(ballot: Record<string, any>, proposal?: Record<string, any>) => unknown}
 */
export function answered(ballot, proposal) {
  const { weights, ranks, allocation, approved, labels } = ballot;
  if (ranks) return bold(rankingText(ranks, (proposal ?? ballot).options));
  if (approved) {
    const isElection = labels?.every((each) => addressBytes(each));
    const choices = proposal ? choicesOf(proposal)
      : labels?.map((text) => (isElection ? { account: text } : { label: text }));
    const name = ({ account, label }) => (account ? who(account) : userText(label));
    return [bold('for '), approved.map((index, at) =>
      [at > 0 && ', ', choices?.[index] ? name(choices[index]) : `option ${index + 1}`])];
  }
  return allocation?.map(({ candidate, weight }, index) =>
    [index > 0 && ', ', bold(`${weight / 100}%`), ' for ', who(candidate)])
    ?? html`<b class="${mainAnswer(weights)}" translate="no">${answerText(weights)}</b>`;
}

/**
 * User text in a frame of its own, with its line breaks.
 * @param {unknown} text
 */
export const plainText = (text) =>
  html`<blockquote class="said raw" dir="auto">${text}</blockquote>`;

/** @param {string} target */
function website(target) {
  const url = URL.canParse(target) && new URL(target);
  // Credentials can make one host look like another.
  if (!url || url.protocol !== 'https:' || url.username || url.password) return null;
  return html`<p><a href="${url.href}" target="_blank"
    rel="noopener noreferrer nofollow">${url.href}</a></p>`;
}

/** @param {{statement?: string, link?: string}} profile */
export const profileStatement = ({ statement, link }) =>
  (statement || link) &&
  html`<div class="markdown">${statement && html`<p dir="auto">${statement}</p>`}
    ${website(link)}</div>`;

/**
 * A stacked bar with a threshold mark. All values are fractions of its width.
 * @param {[tone: string, value: number][]} parts
 * @param {number} [threshold]
 */
export function bar(parts, threshold) {
  let end = 0;
  const rects = parts.map(([tone, value]) => {
    const x = end;
    end += 100 * Math.max(0, value);
    return html`<rect class="${tone}" x="${x}%" width="${end - x}%"/>`;
  });
  return html`<svg class="bar" aria-hidden="true"><rect class="bed"/>${rects}${threshold > 0
    && html`<rect class="mark" x="${100 * threshold}%"/>`}</svg>`;
}

export const act = (text, path, about) =>
  link(path, html`${text}<span class="hear"> ${about}</span>`, 'button plain slim');

/** @param {import('../model/accounts/staking.js').Validator} validator */
export function validatorChoice(validator) {
  const [operator, name] = validatorOption(validator);
  const standing = validator.status === 'active' ? '' : ', not elected';
  return [operator, `${name} (${validator.commission / 100}% commission${standing})`];
}

/**
 * `Budget 4: Payroll 2027`. The title is that of its proposal, once its label has loaded.
 * @type {(kind: string, id: number) => unknown}
 */
export function streamName(kind, id) {
  const title = labelOf(id)?.name.match(/^\w+: (.+)/s)?.[1];
  return [`${kind} ${id}`, title && [': ', prose(title)]];
}
