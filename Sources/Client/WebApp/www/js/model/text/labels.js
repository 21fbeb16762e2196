// Loads and caches account labels: self-declared names, and the purposes of internal accounts.
//
// Labels have no proofs. Anybody can declare any name, so a proof would not make a name more
// trustworthy. A purpose is trusted more, so it must match the address that it labels.

import {
  addressBytes,
  digest,
  electedAddress,
  hasCrypto,
  integer,
  numberedAccount,
} from '../../client/index.js';
import { get } from '../node.js';
import { capital } from './format.js';

/**
 * @typedef {{address: string, kind: string, name: string, stream?: number,
 *   proposal?: number}} Label
 * @typedef {string | number} Subject an address or a stream ID
 * @typedef {{load: (() => Promise<unknown>) | null, value?: any}} Lookup
 */

/** The limit of `/v1/labels`. */
const BATCH_SIZE = 50;
const CACHE_MS = 60_000;
/** Leaves connections free for the screen's own requests. */
const PARALLEL_LOOKUPS_MAX = 4;

export const MODULE_IDS = new Map([
  ['Treasury', 1],
  ['Staking pool', 2],
  ['Proposal deposits', 3],
  ['Slashing escrow', 4],
  ['Collected fees', 5],
  ['Storage deposits', 8],
]);
export const DECLARED_KINDS = ['profile', 'validator', 'committee'];
export const STREAM_KINDS = ['budget', 'grant', 'vesting', 'stream'];
const STREAM_MODULE = 6;
const INVITATION_MODULE = 9;

/** @type {Map<Subject, Label>} */
const labels = new Map();
/** @type {Map<Subject, {at: number, isLoaded: Promise<boolean>}>} */
const requests = new Map();

/**
 * What the current screen has shown. The SDK has no screen, so it never loads a label.
 * @type {{addresses: Set<string>, queue: string[], lookups: Map<string, Lookup>} | undefined}
 */
let screen;
/** Changes with every screen, and with every batch of shown accounts or loaded labels. */
export let labelsVersion = 0;

/** @param {Subject} subject */
export const labelOf = (subject) => labels.get(subject);

/**
 * Never throws.
 * @param {Subject[]} subjects
 * @returns {Promise<boolean>} false if a request failed, so that labels may be missing
 */
export async function loadLabels(subjects) {
  const missing = [...new Set(subjects)].filter(
    (each) => !requests.has(each) && (typeof each === 'number' || addressBytes(each)),
  );
  let isLoaded = Promise.resolve(true);
  for (let start = 0; start < missing.length; start += BATCH_SIZE) {
    const batch = missing.slice(start, start + BATCH_SIZE);
    isLoaded = isLoaded.then(() => loadBatch(batch));
    for (const each of batch) requests.set(each, { at: Date.now(), isLoaded });
  }
  return !(await Promise.all(subjects.map((each) => requests.get(each)?.isLoaded))).includes(false);
}

/** @param {Subject[]} batch */
async function loadBatch(batch) {
  const query = {
    accounts: batch.filter((each) => typeof each === 'string').join() || null,
    streams: batch.filter((each) => typeof each === 'number').join() || null,
  };
  try {
    /** @type {{items: Label[]}} */
    const { items } = await get('labels', query, { isOptional: true });
    const verdicts = await Promise.all(items.map((item) => isValid(item).catch(() => false)));
    const valid = items.filter((_, index) => verdicts[index]);
    for (const subject of batch) {
      const label = valid.find(({ address, kind, stream }) =>
        [address, STREAM_KINDS.includes(kind) && stream].includes(subject),
      );
      if (label) labels.set(subject, label).set(label.address, label);
      else labels.delete(subject);
    }
    labelsVersion += 1;
    return true;
  } catch {
    for (const each of batch) requests.delete(each);
    return false;
  }
}

/** @param {Label} label */
async function isValid(label) {
  if (typeof label.name !== 'string') return false;
  // Over plain HTTP, the app can neither verify nor sign anything.
  if (DECLARED_KINDS.includes(label.kind) || !hasCrypto) return true;
  const expected = await internalAddress(label);
  return Boolean(expected) && `${expected}` === `${addressBytes(label.address)}`;
}

/** @param {Label} label */
async function internalAddress({ kind, name, stream }) {
  if (kind === 'electedCommittee') return addressBytes(await electedAddress(name, 'any'));
  if (kind === 'module' && MODULE_IDS.has(name)) {
    return digest('alt.module.v1', integer(MODULE_IDS.get(name), 2));
  }
  const invitation = kind === 'invitation' && /^Invitation (\d+)$/.exec(name);
  if (invitation) return numberedAccount(INVITATION_MODULE, Number(invitation[1]));
  const isStream = STREAM_KINDS.includes(kind) && name.startsWith(capital(kind));
  return isStream && numberedAccount(STREAM_MODULE, Number(stream));
}

/**
 * Keeps a label consistent with a full profile on the same screen.
 * @type {(address: string, name: string) => void}
 */
export function rememberProfileName(address, name) {
  const known = labels.get(address) ?? { kind: 'profile', name: '' };
  if (known.kind !== 'profile' || known.name === name) return;
  labels.set(address, { address, kind: 'profile', name });
  requests.set(address, { at: Date.now(), isLoaded: Promise.resolve(true) });
}

/** Labels expire only between screens, so that no name changes during a review. */
export function beginScreen() {
  screen = { addresses: new Set(), queue: [], lookups: new Map() };
  labelsVersion += 1;
  for (const [subject, { at }] of requests) {
    if (Date.now() - at >= CACHE_MS) requests.delete(subject);
  }
}

export const shownAddresses = () => screen?.addresses ?? [];

/** @param {string} address its label is queued for `loadShown` */
export function markShown(address) {
  if (!screen || screen.addresses.has(address)) return;
  screen.addresses.add(address);
  screen.queue.push(address);
}

/**
 * Queues another request that a name depends on, once per screen.
 * @template T
 * @param {string} id
 * @param {() => Promise<T>} load
 * @returns {T | undefined} the result, once `loadShown` has it
 */
export function lookUp(id, load) {
  if (!screen?.lookups.has(id)) screen?.lookups.set(id, { load });
  return screen?.lookups.get(id)?.value;
}

/** @returns {Promise<boolean>} whether anything was queued, so that the screen needs a redraw */
export async function loadShown() {
  const current = screen;
  if (!current) return false;
  const addresses = current.queue.splice(0);
  if (addresses.length) labelsVersion += 1;
  const waiting = [...current.lookups.values()].filter(({ load }) => load);
  const work = async () => {
    for (const lookup of waiting) {
      const { load } = lookup;
      lookup.load = null;
      if (load && current === screen) lookup.value = await load().catch(() => undefined);
    }
  };
  await Promise.all([loadLabels(addresses), ...Array.from({ length: PARALLEL_LOOKUPS_MAX }, work)]);
  return addresses.length + waiting.length > 0;
}
