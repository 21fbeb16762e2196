// Creates, lists and cancels an organizer's invitations.

import { checkInvitation, parseInteger, parsePositiveAmount } from '../client/index.js';
import { endedInvitations, invitationURL } from '../model/accounts/invitations.js';
import { openInvitations } from '../model/bulk/guests.js';
import { BULK_ROWS_MAX, isStarted, rowsOf, savedRuns } from '../model/bulk/journal.js';
import { provenList } from '../model/light/seal.js';
import { listGuests, listSummary, provenAssets } from '../model/lists/entries.js';
import { gather, get } from '../model/node.js';
import { chain, me, whoText } from '../model/session.js';
import { loadRecords } from '../model/storage.js';
import { date, grouped } from '../model/text/format.js';
import { budgetChoice, chosenBudget, loadBudgets } from '../components/budget-choice.js';
import { costNotice } from '../components/costs.js';
import { html } from '../components/dom.js';
import { reportingOverlap } from '../components/earlier-lists.js';
import { Mistake, handOver, parseField, reading } from '../components/forms.js';
import { chosenList, listFields, reportingList, unfinishedRuns } from '../components/list-form.js';
import {
  bdi,
  button,
  caution,
  copy,
  field,
  form,
  heading,
  link,
  paragraph,
  section,
  select,
  small,
  soft,
  stepwise,
  table,
  who,
} from '../components/parts.js';
import { needsWallet, requireCommunity } from '../components/unavailable.js';
import { sure } from '../components/verification.js';

/** @typedef {Record<string, any>} Fields */

const SHOWN_MAX = 1_000;
const LIFETIME_DAYS = [7, 30, 90, 180];

/** @param {Fields} page */
export function load({ recall }) {
  requireCommunity();
  const fetchAll = () =>
    gather({
      open: provenList(`accounts/${me.address}/invitations`, {}, SHOWN_MAX, checkInvitation),
      ended: endedInvitations(me.address),
      budgets: loadBudgets(me.address),
      records: loadRecords(),
    });
  return me && recall('invitations', fetchAll);
}

/**
 * @param {FormData} typed
 * @param {HTMLFormElement} element
 * @returns {Promise<import('../model/bulk/guests.js').GuestList>}
 */
async function guestsIn(typed, element) {
  const assets = element.list.files.length ? await provenAssets() : [];
  const members = await chosenList(element, assets, { sender: me.address });
  const amount =
    members && !typed.get('amount')
      ? undefined
      : parseField(typed, 'amount', parsePositiveAmount, chain);
  if (members) {
    const { titles, kept, guests } = listGuests(members, amount);
    return {
      titles,
      guests,
      notes: [
        ...(guests.length < members.rows.length
          ? [`${guests.length} of ${members.rows.length} rows need a link.`]
          : []),
        ...listSummary(members, guests, undefined, kept),
      ],
    };
  }
  const count = Number(parseField(typed, 'count', parseInteger));
  if (count < 1 || count > BULK_ROWS_MAX)
    throw new Mistake('count', `Enter a number from 1 to ${BULK_ROWS_MAX}.`);
  return { titles: [], notes: [], guests: Array(count).fill({ cells: [], amount }) };
}

/** @type {(typed: FormData, element: HTMLFormElement) => Promise<void>} */
async function create(typed, element) {
  const list = await guestsIn(typed, element);
  const { checkpoint } = await get('status');
  const expires = Number(typed.get('days')) * 86_400_000;
  const origin = { chain: chain.genesisHash, from: me.address, checkpoint };
  const trusted = typed.get('trusted')?.toString().split(',');
  const terms = { sender: me.address, expires, budget: chosenBudget(typed), trusted };
  const id = await openInvitations({ ...list, ...terms }, (secret) =>
    invitationURL(location.origin + location.pathname, { ...origin, secret }),
  );
  location.hash = `#/bulk/${id}`;
}

/** @param {Fields} page */
function creation(page) {
  const { budgets = [] } = page.data;
  const amount = BigInt(chain.parameter('staking.minDelegation'));
  const cost = { amount, text: 'the amount of every invitation' };
  /** @type {(typed: FormData, element: HTMLFormElement) => Promise<void>} */
  const submit = (typed, element) =>
    reportingList(page, () =>
      reading(() => reportingOverlap(page, () => create(typed, element)))(typed, element),
    );
  return form(submit, 'Review invitations', [
    costNotice(page, budgets.length ? {} : cost),
    location.protocol !== 'https:' &&
      caution(
        'care',
        `Links to ${location.host} work only on this computer.`,
        'To invite other people, open this app at its public HTTPS address.',
      ),
    budgetChoice(budgets),
    field({
      name: 'amount',
      label: 'Amount per invitation',
      mode: 'decimal',
      unit: chain.symbol,
      hint: `More than the minimum stake of
        ${chain.exact(chain.parameter('staking.minDelegation'))}.`,
    }),
    field({ name: 'count', label: 'Number of invitations', mode: 'numeric', value: '1' }),
    select(
      'days',
      'Valid for',
      LIFETIME_DAYS.map((days) => [days, `${days} days`]),
      '30',
    ),
    listFields(
      `Optional, instead of a number. Invites each row without an address, with the row’s
      amount if it has one, and skips people whom this browser has already invited. Names and
      e-mail addresses stay on this device.`,
      false,
    ),
    page.state.listProblem,
  ]);
}

/** @param {Fields} invitation */
const cancel = ({ id }) =>
  handOver('actions', {
    title: `Cancel invitation ${id}`,
    actions: [{ type: 'cancelInvitation', invitation: id }],
    back: ['invitations', 'Back to the invitations'],
    command: `invite cancel ${id}`,
    done: 'Invitation cancelled',
  });

/** @param {Fields} invitation */
function status({ expiresMs, member }) {
  if (member) return html`<span>Accepted by ${who(member)}</span>`;
  return expiresMs ? `Open until ${date(expiresMs)}` : 'Refunded';
}

/** @param {Fields[]} invitations */
const invitationTable = (invitations) =>
  table(
    [
      [
        'Invitation',
        ({ id, run, label }) => html`<span>#${id} ${run && link(`bulk/${run}`, bdi(label))}</span>`,
      ],
      ['Amount', (each) => sure(each.source, chain.exact(each.amount)), 'n'],
      ['Status', (each) => sure(each.source, status(each))],
      [
        'Link',
        ({ id, url, expiresMs }) =>
          url && expiresMs
            ? html`<div class="row">${copy(url, html`Copy link<span class="hear"> of invitation ${id}</span>`)}</div>`
            : '–',
      ],
      [
        '',
        (each) =>
          each.expiresMs &&
          button(
            html`Cancel<span class="hear"> invitation ${each.id}</span>`,
            () => cancel(each),
            'plain slim',
          ),
      ],
    ],
    invitations,
  );

/** @param {Fields} page */
function overview(page) {
  /** @type {Record<string, Fields[]>} */
  const { open, ended } = page.data;
  const started = savedRuns().filter(({ batches }) => batches.some(isStarted));
  const known = new Map(
    started.flatMap(({ id, batches }) =>
      rowsOf(batches).map(({ action, label, cells }) => [
        action.key,
        { run: id, label, url: cells?.at(-1) },
      ]),
    ),
  );
  const own = ended.filter(({ funder }) => funder === me.address);
  // Names and links come only from this browser, so a node cannot choose what is copied.
  /** @type {(response: Fields, fields: Fields) => Fields} */
  const row = ({ key, amount }, fields) => ({ amount, ...fields, ...known.get(key) });
  const all = [
    ...open.map((each) => row(each, { id: each.id, expiresMs: each.expiresMs, source: each })),
    ...own.map((each) => row(each, { id: each.invitation, member: each.member })),
  ];
  all.sort((one, other) => other.id - one.id);
  if (!all.length) return soft('No invitations yet.');
  const accepted = own.filter(({ member }) => member).length;
  const { filter = '' } = page.state;
  const matches = all.filter(
    ({ id, label = '', member }) =>
      !filter || `#${id} ${member ? whoText(member) : label}`.toLowerCase().includes(filter),
  );
  /** @param {{target: HTMLInputElement}} event */
  const search = ({ target }) => page.set({ filter: target.value.trim().toLowerCase() });
  return [
    paragraph(`${grouped(open.length)}${open.length < SHOWN_MAX ? '' : ' or more'} open. Recently ended:
      ${accepted} accepted, ${own.length - accepted} refunded.`),
    html`<div class="narrow" @input="${search}">${field({ name: 'filter', label: 'Find by name or number', type: 'search' })}</div>`,
    matches.length ? stepwise(page, matches, invitationTable) : soft('No matching invitation.'),
    small('Choose a name to download its list’s links again.'),
  ];
}

/** @param {Fields} page */
export const view = (page) =>
  needsWallet() || [
    heading(
      'Invitations',
      'A link gives a new member their own account with stake. Unused links are refunded.',
      link('wallet', 'Back to the wallet'),
      unfinishedRuns(me.address),
    ),
    section('new', 'Invite members', creation(page)),
    section('sent', 'Your invitations', overview(page)),
  ];
