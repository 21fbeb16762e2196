// Finds the accounts that list one of this browser's keys as a signer. Anybody can add a public key
// to an account that they control, so an account is only offered, with everyone who can control it.

import {
  about,
  addressBytes,
  among,
  hasCommunity,
  keyOf,
  keyText,
  signersOf,
  stake as checkStake,
} from '../client/index.js';
import { rightsOf } from '../model/accounts/authority.js';
import { profileOf, proven, verified } from '../model/light/seal.js';
import { get } from '../model/node.js';
import { addressNamed, chain, isMine, keyring, nativeOf } from '../model/session.js';
import { date } from '../model/text/format.js';
import { html } from '../components/dom.js';
import {
  asked,
  caution,
  column,
  heading,
  inFull,
  link,
  note,
  paragraph,
  paragraphs,
  soft,
  terms,
  userText,
} from '../components/parts.js';
import { guardiansShown, keyShown, sessionShown, signersShown } from '../components/rights.js';
import { sure } from '../components/verification.js';

/** @typedef {{kind: string, publicKey: string, name: string}} Key */
/** @typedef {Record<string, any>} Account */
/** @typedef {{addresses: string[], more: {key: Key, cursor: string}[], isComplete: boolean}} Search */

/** Each account costs several requests, and third parties can make the list arbitrarily long. */
const PAGE_SIZE = 10;
const NO_RESPONSE = { items: [], next: '' };

/**
 * One page per key, without the accounts that are already in the wallet. Never throws, because the
 * wallet must also work with nodes that have no key index.
 * @param {Key[]} keys
 * @param {string | null} [cursor]
 * @returns {Promise<Search>}
 */
export async function findAccounts(keys, cursor) {
  /** @type {{items: {address: string}[], next: string}[]} */
  const pages = await Promise.all(
    keys.map((key) =>
      get(`keys/${keyText(key)}/accounts`, { limit: PAGE_SIZE, cursor }).catch(() => NO_RESPONSE),
    ),
  );
  const all = pages.flatMap((page) => page.items).map(({ address }) => address);
  return {
    addresses: [...new Set(all)].filter((address) => !isMine(address)),
    more: keys
      .map((key, index) => ({ key, cursor: pages[index].next }))
      .filter((each) => each.cursor),
    isComplete: !pages.includes(NO_RESPONSE),
  };
}

/**
 * A wallet name for an account: its proven profile name, unless that names another address here.
 * @param {string | null} address
 */
export async function suggestedName(address) {
  if (!address || !addressBytes(address, chain.prefix) || !hasCommunity(chain)) return '';
  const { name } = await verified(profileOf(address)).catch(() => ({ name: '' }));
  return name && [name, address].includes(addressNamed(name)) ? name : '';
}

/** @param {Search} search */
export const discoveryNotice = ({ addresses, more }) =>
  addresses.length + more.length > 0 &&
  note(
    '',
    'ring',
    paragraphs([
      html`<b>Other accounts list your key as a signer.</b>`,
      'If you changed an account’s keys or joined a multisig, your funds may be there.',
      link('discover', 'Review these accounts'),
    ]),
  );

/** @param {{query: URLSearchParams, recall: (name: string, ask: () => unknown) => unknown}} page */
export const load = ({ query, recall }) =>
  recall('accounts', async () => {
    /** @type {Key[]} */
    const all = keyring;
    const keys = all.filter((key) => !query.has('key') || keyText(key) === query.get('key'));
    const search = await findAccounts(keys, query.get('cursor'));
    return { ...search, accounts: await Promise.all(search.addresses.map(loadAccount)) };
  });

/** @param {string} address */
async function loadAccount(address) {
  const [account, stake] = await Promise.all([
    rightsOf(address),
    proven(`accounts/${address}/stake`, { limit: 100 }, about(address, checkStake)),
  ]);
  // A copy would lose the response's verification status.
  return Object.assign(account, { stake });
}

/** @param {Key} key */
const isOwn = (key) => Boolean(among(keyring, key));

/** @param {Key} key */
const foreignMark = (key) =>
  !isOwn(key) && html`<span class="small care">not in this browser</span>`;

/**
 * Uses the account's provable record, and ignores the key index's `soleSigner` and `pending`.
 * @param {Account} account
 */
function controlText({ authority, guardians, change, recovery, sessions = [] }) {
  const { keys } = signersOf(authority);
  if (!keys.some(isOwn)) return paragraph('Your key is not a current signer.', 'care');
  if (change || recovery?.authority || ![...keys, ...sessions.map(keyOf)].every(isOwn)) {
    return paragraph('Others may be able to spend from this account or take it over.', 'care');
  }
  return [
    paragraph('All its signer keys are in this browser.'),
    guardians && paragraph('Its guardians can replace the keys. Check that you know them.', 'care'),
  ];
}

/** @param {Account} account */
function card(account) {
  const { address, authority, guardians, change, recovery, stake } = account;
  /** @type {any[]} */
  const sessions = account.sessions ?? [];
  /** @param {any} each */
  const signers = (each) => signersShown(signersOf(each), foreignMark);
  const rows = terms([
    ['Account', inFull(address)],
    ['Available balance', sure(account, chain.has(nativeOf(account)))],
    ['Staked', sure(stake, chain.staked(stake.bonded))],
    ['Control', controlText(account)],
    ['Signers', signers(authority)],
    ['Guardians', guardiansShown(guardians)],
    change && ['Planned signers', signers(change.authority), `From ${date(change.atMs)}`],
    change && ['Planned guardians', guardiansShown(change.guardians)],
    recovery?.authority && [
      'Signers after recovery',
      signers(recovery.authority),
      recovery.stopped ? 'This recovery was stopped.' : `From ${date(recovery.atMs)}`,
    ],
    ...sessions.map((each) => ['Session key', [keyShown(keyOf(each), null), sessionShown(each)]]),
  ]);
  return html`<section aria-label="${address}">${rows}<p class="row">
    ${link(`keys/use?account=${address}`, 'Add to wallet', 'button plain')}
    ${link(`accounts/${address}`, 'See its history')}</p></section>`;
}

/** @param {{data: Search & {accounts: Account[]}}} page */
export const view = ({ data: { accounts, more, isComplete } }) =>
  column(
    heading(
      'Find my accounts',
      'Accounts that list one of your keys as a signer.',
      link('wallet', 'Back to the wallet'),
    ),
    accounts.length > 0 &&
      caution(
        'care',
        'Add only accounts that you recognize.',
        `Anybody can add your public key to an account that they control, and take any funds that
        you receive there.`,
      ),
    accounts.map(card),
    !isComplete && soft('This node could not search by key. Try again later, or use another node.'),
    isComplete && accounts.length + more.length === 0 && soft('No other accounts were found.'),
    more.map(({ key, cursor }) =>
      paragraph(
        link(asked('discover', { key: keyText(key), cursor }), [
          'More accounts for ',
          userText(key.name),
        ]),
      ),
    ),
    paragraph(link('keys/use', 'Add an account by its address')),
  );
