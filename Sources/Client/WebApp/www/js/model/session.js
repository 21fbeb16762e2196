// What all pages share: the chain, the accounts of this browser, and what people call each address.

import { WrongGenesis, addressBytes, addressText, electedAddress, fromHex, hasCommittees,
  hasCommunity, hasCrypto, hasRule, short, toHex } from '../client/index.js';
import { chainNow, syncClock } from './clock.js';
import { asTyped, inUnits, rounded, roundedStake } from './text/format.js';
import { DECLARED_KINDS, labelOf, labelsVersion, markShown, shownAddresses } from './text/labels.js';
import { findLookalikes, nameKey, resemblesAddress, resemblesInternal } from './text/lookalikes.js';
import { client, get, list, pageProblem } from './node.js';
import { loadRecords, readRecord, storedKeys, updateRecord } from './storage.js';

/** `H("alt.module.v1", 8)`. Precomputed, because a page served over plain HTTP cannot hash. */
const DEPOSIT_ACCOUNT = fromHex('455e7ad465c2eef7739319ce37dc4ff2e367bf141ed2c8f0187dc6a37f7cae70');

/** @type {any} the client's chain, with the functions that display its amounts */
export let chain;
// The accounts of this browser, the one that acts, and all keys that can sign for any.
/** @type {any[]} */
export let accounts = [];
/** @type {any} one of `accounts` or `memberships` */
export let me = null;
/** @type {any[]} */
export let keyring = [];
/**
 * The committees that list an account of this browser, once for each such `member`. Unverified.
 * @type {Record<string, any>[]}
 */
export let memberships = [];
/** @type {Map<string, string>} the names of elected committees, by address */
export let electedNames = new Map();
let committeesLoad = { atMs: 0, owners: '' };
const COMMITTEES_CACHE_MS = 60_000;
let parametersAtMs = 0;

/** The community's profile, as the node reports it. The home page verifies it. */
export const community = { name: '', statement: '', link: '' };
export const communityName = () => community.name || chain.chainID;

let given = new Map();
export let monikers = new Map();
/** Validators whose moniker resembles another validator's. */
export let lookalikes = new Set();
/** Names of the accounts that everybody may use on a development chain. */
export const common = new Map();
/** @type {{version: number, owners: Map<string, Set<string>>} | null} see `namesakes` */
let nameIndex = null;

const displayOf = (answer) => ({
  symbol: answer.asset.symbol.toUpperCase(), decimals: answer.asset.decimals,
  entry: (name) => chain.parameters.find((parameter) => parameter.name === name),
  has: (amount) => `${rounded(amount, chain.decimals)} ${chain.symbol}`,
  staked: (amount) => `${roundedStake(amount, chain.decimals)} ${chain.symbol}`,
  lacks: (amount) => `${rounded(amount, chain.decimals, true)} ${chain.symbol}`,
  exact: (amount) => inUnits(amount, chain),
  typed: (amount) => asTyped(amount, chain),
  /** Holds storage deposits. Under version 1, a transfer to it is an ordinary payment. */
  get depositAccount() {
    return hasRule(chain, 'chargesBalanceDeposits')
      ? addressText(DEPOSIT_ACCOUNT, chain.prefix) : null;
  },
});

/** @param {object} description in the form of `/v1/chain` */
export function useChain(description) {
  chain = client.useChain(description);
  Object.defineProperties(chain, Object.getOwnPropertyDescriptors(displayOf(description)));
  parametersAtMs = Date.now();
}

/**
 * A vote or a protocol upgrade may have changed the parameters since this tab was opened.
 * @param {number} [maxAgeMs] how old they may be
 */
export async function refreshParameters(maxAgeMs) {
  if (maxAgeMs && Date.now() - parametersAtMs < maxAgeMs) return;
  const current = await get('chain');
  parametersAtMs = Date.now();
  chain.parameters = current.parameters;
  chain.protocolVersion = current.protocolVersion;
}

/** A genesis up to this size, of about 1,000 holders, loads at every first visit. */
export const SMALL_GENESIS_BYTES = 100_000;

/**
 * The chain's ID, kind, native asset and ancestry, from the genesis that signatures commit to.
 * @param {string} genesisHash
 */
export const genesisFacts = (genesisHash) => client.genesis.facts(genesisHash).catch((error) => {
  if (!(error instanceof WrongGenesis)) throw error;
  throw pageProblem('genesis', error.message, 'Use another node.');
});

/**
 * Whether to skip a large genesis and show the node's own description. A browser with a key or a
 * root of trust never does, so no claim of the node can lower its protection. Nor does a devnet,
 * whose kind changes the clock and the names.
 * @param {{genesisHash: string, kind: string}} description
 */
async function mayPreview({ genesisHash, kind }) {
  const { genesis, light } = client;
  return hasCrypto && kind !== 'dev' && (genesis.totalBytes ?? 0) > SMALL_GENESIS_BYTES
    && !genesis.stored(genesisHash) && !light.hasStoredTrust()
    && !(await storedKeys().catch(() => [])).length;
}

/**
 * The storage keys of a journal: this chain's, and its ancestors'.
 * @type {(kind: string) => {key: string, ancestors: string[]}}
 */
export const journalKeys = (kind) => ({ key: `${kind}.${chain.genesisHash}`,
  ancestors: chain.lineage.map(({ genesisHash }) => `${kind}.${genesisHash}`) });

/**
 * A preview opens no key and verifies nothing. It ends only with a reload, so that nothing derived
 * from the node's description can reach a signature.
 * @param {{isReading?: boolean}} [options] whether the first screen works in a preview
 */
export async function begin({ isReading = false } = {}) {
  const [answer, { address }, status] = await Promise.all([get('chain'), get('treasury'),
    get('status', {}, { isOptional: true }).catch(() => null)]);
  client.genesis.announce(status?.genesisBytes);
  const isPreview = isReading && await mayPreview(answer);
  const { chainID, kind, asset, lineage, firstEpoch = 0 } = hasCrypto && !isPreview
    ? await genesisFacts(answer.genesisHash) : { ...answer, lineage: [] };
  if (kind === 'dev') syncClock(kind, await get('status'));
  useChain({ ...answer, chainID, kind, asset, lineage, firstEpoch, isPreview, treasury: address,
    prefix: address.slice(0, address.lastIndexOf('1')) });
  await Promise.all([learnValidators(),
    openAccounts().then(() => refreshActiveAccount(readRecord('account'))),
    chain.kind === 'dev' && learnCommon(),
    hasCommunity(chain)
      && get('community').then((profile) => Object.assign(community, profile), () => {})]);
}

/** Whether this page checks proofs and may use keys. */
export const canVerify = () => hasCrypto && !chain.isPreview;

async function learnCommon() {
  for (const [hex, name] of await client.genesis.names())
    common.set(addressText(fromHex(hex), chain.prefix), name);
}

/** Monikers are unique, so that each is a name. */
export async function learnValidators(question = get) {
  const validators = await list('validators', {}, 500, question);
  monikers = new Map(validators.map(({ operator, moniker }) => [operator, moniker]));
  lookalikes = findLookalikes(monikers);
  nameIndex = null;
  return validators;
}

/** @param {object} query */
const listCommittees = async (query) =>
  (await get('committees', { ...query, limit: 100 }, { isOptional: true })).items;

/** @param {{id: string, address: string}} owner */
const membershipsOf = async ({ id, address: member }) =>
  (await listCommittees({ member })).map((each) => ({ ...each, id: `${id}.${each.address}`, member,
    isActive: each.members.some(({ account, active }) => account === member && active) }));

/**
 * Never throws or changes the active account, so a form cannot change its sender unnoticed.
 * @param {number} [maxAgeMs] how old the previous result may be
 */
export async function learnCommittees(maxAgeMs = COMMITTEES_CACHE_MS) {
  const owners = accounts.map(({ id }) => id).join();
  const isFresh = owners === committeesLoad.owners && chainNow() - committeesLoad.atMs < maxAgeMs;
  if (!hasCommittees(chain) || !hasCrypto || isFresh) return;
  const lists = await Promise.all([listCommittees({ elected: 1 }), ...accounts.map(membershipsOf)])
    .catch(() => null);
  if (!lists) return;
  const [elected, ...own] = lists;
  // Deriving each address keeps the node from redirecting a name.
  electedNames = new Map(await Promise.all(elected.map(async ({ name }) =>
    [await electedAddress(name, chain.prefix), name])));
  memberships = own.flat().map((each) =>
    ({ ...each, elected: electedNames.get(each.address) === each.name }));
  committeesLoad = { atMs: chainNow(), owners };
  nameIndex = null;
}

/**
 * Call this between screens: a user who has left the active committee continues as themselves.
 * @param {string} [chosen] the ID of the account to keep active
 */
export async function refreshActiveAccount(chosen) {
  await learnCommittees();
  me = accountWith(chosen ?? me?.id);
}

/** @param {string} [chosen] a membership's ID starts with that of its account */
function accountWith(chosen) {
  return memberships.find(({ id, member }) => id === chosen && isMine(member))
    ?? accounts.find(({ id }) => id === chosen?.split('.')[0]) ?? accounts[0] ?? null;
}

/** The active account's address, or its member's while it is a committee. */
export const personalAddress = () => me?.member ?? me?.address;

/** @param {string} address a committee; the active account's membership is preferred */
export function membershipIn(address) {
  const own = [me, ...memberships].filter((each) => each?.member && each.address === address);
  return own.find(({ member }) => member === personalAddress()) ?? own[0];
}

/** @param {string} address */
export const canActAs = (address) => isMine(address) || Boolean(membershipIn(address));

/** @typedef {(name: string, ask: () => Promise<any>) => Promise<any>} Recall */

const streamParties = async () =>
  (await list('streams')).flatMap(({ recipient, managed }) => [recipient, managed?.manager]);

/** The actions of a ranked vote, and the bids of a round, include those that lost. */
const spendRecipients = async () =>
  (await list('gov/proposals', { status: 'executed' }, 100))
    .flatMap(({ options, actions, winners = [] }) => (options?.length ? [] : actions)
      .flatMap(({ type, payments, bids }) =>
        (type === 'spend' ? payments : bids?.filter((_, at) => winners.includes(at)) ?? [])))
    .map(({ recipient }) => recipient);

/**
 * Anyone can list an account as a member. A membership therefore counts only once the member has
 * acted in it, or a vote has seated or funded the committee.
 * @param {Recall} recall
 */
export async function trustedMemberships(recall) {
  await learnCommittees();
  const own = memberships.filter(({ member, termEnded, suspendedUntilMs }) =>
    isMine(member) && !termEnded && !suspendedUntilMs);
  /** @type {string[]} */
  const funded = [];
  /** @param {Record<string, any>} membership */
  const isTrusted = ({ id, isActive, elected, address }) =>
    isActive || elected || id === me?.id || funded.includes(address);
  if (!own.every(isTrusted)) funded.push(...(await recall('streamParties', streamParties)));
  if (own.some((each) => !isTrusted(each) && each.queue.length))
    funded.push(...(await recall('spendRecipients', spendRecipients)));
  return own.filter(isTrusted);
}

/**
 * Lets this tab's links act for a committee without making it the active account. Call this only
 * from a button, which no link can press.
 * @param {Record<string, any>} membership
 */
export async function chooseCommittee({ id, member }) {
  if (member !== personalAddress()) await actAs(id.split('.')[0]);
  sessionStorage.setItem('chosenCommittee', id);
}

/**
 * The account that a link acts for. Anybody can write a link, so it can name only a committee that
 * Home trusts or the user has chosen, and whose member is the active account.
 * @param {string | null} [as] the link's parameter
 * @param {Recall} [recall]
 * @returns {Promise<string | undefined>}
 */
export async function actorFor(as, recall = (_, ask) => ask()) {
  if (!as || !me) return me?.address;
  const trusted = await trustedMemberships(recall);
  const chosen = memberships.filter(({ id }) =>
    id === globalThis.sessionStorage?.getItem('chosenCommittee'));
  if ([...trusted, ...chosen].some(({ address, member }) =>
    address === as && member === personalAddress())) return as;
  throw pageProblem(
    'committee',
    'This link is for a committee that your active account has not joined.',
    'Switch to a member’s account, or select the committee under Committees first.',
  );
}

/** Anyone can list an account as a member, so only active memberships are offered. */
export const offeredMemberships = () =>
  memberships.filter(({ id, isActive, member }) => isMine(member) && (isActive || id === me.id));

/**
 * Reads the keys of this browser again, after one came or went.
 * @param {string} [chosen] the ID of the account to keep active, whatever another tab has chosen
 */
export async function openAccounts(chosen) {
  // Browsing works without storage. Whatever must be stored first fails later, with a message.
  const [stored] = await Promise.all([canVerify() ? storedKeys().catch(() => []) : [],
    loadRecords().catch(() => {})]);
  const keys = stored.filter(({ testChain }) => !testChain || testChain === chain.genesisHash);
  accounts = keys.filter((key) => !key.credential).map((key) =>
    ({ ...key, address: addressText(fromHex(key.id), chain.prefix) }));
  keyring = keys.filter((key) => key.publicKey ?? key.credential).map((key) => ({ ...key,
    kind: key.credential ? 'passkey' : 'ed25519',
    publicKey: key.credential ? key.id.slice(8) : toHex(key.publicKey) }));
  me = accountWith(chosen ?? readRecord('account'));
  given = new Map(Object.entries(book()));
  for (const { address, name } of accounts) given.set(address, name);
  nameIndex = null;
}

/** @throws unless that account is now the active one, so that no other can pass for it. */
export async function actAs(id) {
  await updateRecord('account', () => id);
  await openAccounts();
  if (me?.id !== id) {
    throw pageProblem('storage', 'Cannot open this wallet: the browser does not have it.',
      'Reload, and restore the wallet if it is still missing.');
  }
}

export const book = () => readRecord('names') ?? {};

/** Remembers what the person at this browser calls an account. */
export async function callIt(address, name) {
  await updateRecord('names', ({ [address]: _, ...others } = {}) =>
    (name ? { ...others, [address]: name } : others));
  await openAccounts();
}

/** A contact name or moniker, never a profile name. To show an account, use `identityOf`. */
export function nameOf(address) {
  if (address === chain.treasury) return 'Treasury';
  return given.get(address) ?? monikers.get(address) ?? common.get(address);
}

/** @type {(text: string, names: [address: string, name: string][]) => string} */
function resolveName(text, names) {
  const wanted = text.trim();
  const known = names.find(([, name]) => name === wanted);
  // A validator may call itself by the address of somebody else.
  return known && !addressBytes(wanted) ? known[0] : wanted;
}

/**
 * A typed address, contact name or elected committee. Self-declared names do not count: a validator
 * or a self-governed committee could take a member's name and receive their payments.
 * @param {string} text
 */
export const addressNamed = (text) => resolveName(text, [...given, ...common, ...electedNames]);

export const getMine = (path = '') => me && get(`accounts/${me.address}${path}`);

export const lentFor = ({ topics }, topic) =>
  topics.find((part) => part.topic === topic)?.representatives ?? [];

export const nativeOf = (owner) => owner?.balances.find(({ asset }) => asset === 0)?.amount ?? '0';

/**
 * The stake that has finished unbonding.
 * @param {{items: {type: string, value: string, free?: {isFree: boolean}}[]}} stake
 */
export const maturedStake = ({ items }) => items
  .filter(({ type, free }) => type === 'bucket' && free?.isFree)
  .reduce((sum, { value }) => sum + BigInt(value), 0n);

export const isMine = (address) => accounts.some((account) => account.address === address);

/** @type {(one: string, other: string) => boolean} whether two addresses are easily confused */
export const resembles = (one, other) => one !== other
  && (one.startsWith(other.slice(0, chain.prefix.length + 5)) || one.endsWith(other.slice(-4)));

/**
 * @typedef {object} Identity
 * @property {string} address
 * @property {string} [name]
 * @property {string} [kind] `contact`, `validator`, or the kind of its label
 * @property {boolean} [isDeclared] whether the account chose the name itself
 * @property {string} [warning] what the name imitates
 */

const NAME_LENGTH_MAX = 64;

/**
 * Keeps a name from closing its quotation marks, or covering the text around it.
 * @param {string} [name]
 */
function tidyName(name = '') {
  const letters = [...name.replace(/["“”„‟″ˮ＂❝❞〝〞]/g, "'").replace(/[\s\u2800\u3164]+/g, ' ')
    .replace(/(\p{M}{4})\p{M}+/gu, '$1').trim()];
  return letters.slice(0, NAME_LENGTH_MAX).join('') + (letters[NAME_LENGTH_MAX] ? '…' : '');
}

/**
 * The contacts, validators and accounts on the screen that have a similar name. An account's
 * profile name counts even where the app shows its contact name.
 * @param {string} name
 */
function namesakes(name) {
  if (nameIndex?.version !== labelsVersion) {
    const owners = new Map();
    const known = [...given, ...monikers, ...common, ...electedNames,
      [chain.treasury, community.name]];
    const labelled = [...given.keys(), ...shownAddresses()].map((each) =>
      [each, labelOf(each)?.name]);
    for (const [address, each] of [...known, ...labelled]) {
      const key = each && nameKey(each);
      if (key) owners.set(key, (owners.get(key) ?? new Set()).add(address));
    }
    nameIndex = { version: labelsVersion, owners };
  }
  return [...nameIndex.owners.get(nameKey(name)) ?? []];
}

/** @type {(address: string, name: string) => string | undefined} */
function imitation(address, name) {
  if (address === chain.treasury) return undefined;
  if (resemblesInternal(name)) return 'Not an internal account';
  if (resemblesAddress(name, chain.prefix)) return 'Name imitates an address';
  const others = namesakes(name).filter((each) => each !== address);
  if (others.includes(chain.treasury)) return 'Not the community’s treasury';
  if (others.some((each) => electedNames.has(each))) return 'Not the elected committee';
  const contact = !given.has(address) && others.find((each) => given.has(each));
  if (contact) return `Not your ${isMine(contact) ? 'account' : 'contact'} of this name`;
  return others.length ? 'Another account has a similar name' : undefined;
}

/** @type {(address: string, text: string | undefined, kind?: string) => Identity} */
export function declaredIdentity(address, text, kind = 'profile') {
  markShown(address);
  return checkedIdentity(address, text, kind);
}

/**
 * Like `declaredIdentity`, but requests no label.
 * @type {(address: string, text: string | undefined, kind: string) => Identity}
 */
export function checkedIdentity(address, text, kind) {
  const name = tidyName(text);
  if (!nameKey(name)) return { address };
  return { address, name, kind, isDeclared: true, warning: imitation(address, name) };
}

/**
 * How to show an account. Counts it as on the screen, so its label loads with the next batch.
 * @type {(address: string) => Identity}
 */
export function identityOf(address) {
  if (address === chain.treasury) return { address, name: 'Treasury', kind: 'module' };
  markShown(address);
  const label = labelOf(address);
  const contact = given.get(address) ?? (!monikers.has(address) && common.get(address));
  if (contact) return { address, name: contact, kind: 'contact' };
  if (monikers.has(address)) return declaredIdentity(address, monikers.get(address), 'validator');
  if (!label) return { address };
  if (DECLARED_KINDS.includes(label.kind)) return declaredIdentity(address, label.name, label.kind);
  const prefix = label.kind === 'electedCommittee' ? 'Committee: ' : '';
  return { address, name: prefix + tidyName(label.name), kind: label.kind };
}

/**
 * An account as plain text. Left-to-right marks keep a name that may be in a right-to-left script
 * from reordering adjacent numbers.
 * @param {string} address
 */
export function whoText(address) {
  const { name, kind, warning } = identityOf(address);
  if (!name) return short(address);
  const text = name.replace(/^.*[^\0-\u058f].*$/s, '\u200e$&\u200e');
  if (!['profile', 'committee'].includes(kind) && !warning) return text;
  return `“${text}” ${short(address)}${warning ? ` (${warning})` : ''}`;
}
