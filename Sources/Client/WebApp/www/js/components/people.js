// Finds people and committees by name, for search and the address picker. Matching is local, so
// the node learns neither the address book nor what the user types into a form.

import { hasCommittees, hasCommunity } from '../client/index.js';
import { DELEGATES_MAX, listDelegates } from '../model/governance/delegates.js';
import { list } from '../model/node.js';
import {
  accounts,
  book,
  chain,
  checkedIdentity,
  common,
  electedNames,
  memberships,
  monikers,
  offeredMemberships,
} from '../model/session.js';
import { DECLARED_KINDS, labelOf, loadLabels } from '../model/text/labels.js';
import { nameKey } from '../model/text/lookalikes.js';
import { payeesOf } from './intents.js';

/**
 * @typedef {import('../model/session.js').Identity & {role: string, names: string[]}} Person
 * @typedef {{payees?: string[], profiles?: Map<string, string>, committees?: Record<string, any>[],
 *   isPartial?: boolean}} Sources
 */

/** Each payer takes up to three requests. */
const PAYERS_MAX = 6;
const PAYEES_MAX = 100;
const COMMITTEES_MAX = 200;

/** @returns {Promise<Sources>} whom this browser's accounts and their committees have paid */
export async function loadPayees() {
  const payers = new Set([...accounts, ...offeredMemberships()].map(({ address }) => address));
  const paid = await Promise.all([...payers].slice(0, PAYERS_MAX).map(payeesOf));
  const all = [...new Set(paid.flat())].slice(0, PAYEES_MAX);
  // Deposits are transfers too, and only a label tells their internal accounts apart.
  if (!(await loadLabels(all))) return {};
  return {
    payees: all.filter((each) => DECLARED_KINDS.includes(labelOf(each)?.kind ?? 'profile')),
  };
}

/** @returns {Promise<Sources>} profiles by descending voting power, and committees; never throws */
export async function loadDirectory() {
  const [all, committees] = await Promise.all([
    hasCommunity(chain) ? listDelegates().catch(() => null) : [],
    hasCommittees(chain) ? list('committees', {}, COMMITTEES_MAX).catch(() => null) : [],
  ]);
  return {
    profiles: new Map(all?.map(({ address, profile }) => [address, profile.name])),
    committees: committees ?? [],
    isPartial:
      !all || all.length >= DELEGATES_MAX || !committees || committees.length >= COMMITTEES_MAX,
  };
}

/**
 * Anyone can declare any name, so the accounts that the user has dealt with come first.
 * @type {(sources: Sources) => Person[]}
 */
export function rankedPeople({ payees = [], profiles = new Map(), committees = [] }) {
  /** @type {Map<string, Person>} */
  const people = new Map();
  /** @type {(role: string, kind: string, entries: Iterable<string[]>) => void} */
  const add = (role, kind, entries) => {
    for (const [address, name = '', own = kind] of entries) {
      const identity = DECLARED_KINDS.includes(own)
        ? checkedIdentity(address, name, own)
        : { address, name, kind };
      if (!people.has(address)) people.set(address, { ...identity, role, names: [] });
      if (nameKey(name)) people.get(address)?.names.push(name);
    }
  };
  /** @param {Record<string, any>[]} items */
  const named = (items) => items.map(({ address, name }) => [address, name]);
  const paid = payees.map((each) => {
    const { name = '', kind = 'profile' } = labelOf(each) ?? {};
    return [each, name, kind];
  });
  add('Contact', 'contact', Object.entries(book()));
  add('Your account', 'contact', named(accounts));
  add('Test account', 'contact', common);
  add('Paid before', 'profile', paid);
  add('Elected committee', 'electedCommittee', electedNames);
  add('Your committee', 'committee', named(offeredMemberships()));
  add('Community funds', 'module', [[chain.treasury, 'Treasury']]);
  add('Validator', 'validator', monikers);
  add('Public profile', 'profile', profiles);
  add('Committee that lists you', 'committee', named(memberships));
  add('Committee', 'committee', named(committees));
  return withNamesakes([...people.values()]);
}

/**
 * Compares everyone, because a namesake may be missing from the few results on the screen.
 * @param {Person[]} people
 */
function withNamesakes(people) {
  const counts = new Map();
  for (const key of people.flatMap(({ names }) => [...new Set(names.map(nameKey))]))
    counts.set(key, (counts.get(key) ?? 0) + 1);
  for (const person of people) {
    if (person.isDeclared && person.names.some((name) => counts.get(nameKey(name)) > 1))
      person.warning ??= 'Another account has a similar name';
  }
  return people;
}

/** @param {string} text */
const plain = (text) => text.normalize('NFKD').replace(/\p{M}/gu, '').toLowerCase();

/**
 * Part of an address matches nothing, because an attacker can generate one that shares it.
 * @type {(people: Person[], text: string) => Person[]}
 */
export function matchingPeople(people, text) {
  const words = plain(text).split(/\s+/);
  return people.filter(({ names }) => words.every((word) => plain(names.join(' ')).includes(word)));
}
