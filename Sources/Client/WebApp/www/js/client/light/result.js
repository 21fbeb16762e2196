// Builds the result of a verified read.
//
// A reader describes its result in the API's form, with values from the proven records. It takes
// only identifiers from the response, such as the IDs of a list's items. A field of the response
// reaches the result only if the reader names it as unverified, so a forgotten field is absent.

import { addressBytes } from '../address.js';
import { digest, toHex, utf8 } from '../bytes.js';
import { RULES } from '../Generated/actions.js';
import { keys } from '../Generated/state.js';
import { decimal } from '../text/numbers.js';
import { parameterUnit } from '../transactions/actions.js';
import { traitsOf } from '../wire.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('./blocks.js').ProvenState} State */
/** @typedef {(response: any, state: State, header: {time: number}) => Promise<Fields>} Read */

// MARK: Results

/** A response that contradicts its own proof. */
export class Lie extends Error {
  /**
   * @param {string} what
   * @param {string} said
   * @param {string} signed
   */
  constructor(what, said, signed) {
    super(`${what} ${said}`);
    Object.assign(this, { what, said, signed });
  }
}

/** @type {(what: string, said: unknown, signed: unknown, write?: Function) => void} */
export function same(what, said, signed, write = String) {
  if (String(said) !== String(signed)) throw new Lie(what, write(said), write(signed));
}

/** @type {(value: unknown) => boolean} */
const isObject = (value) => typeof value === 'object' && value !== null;

/** @param {unknown} value */
const quoted = (value) =>
  isObject(value) ? 'other content' : `${value ?? 'absent'}`.slice(0, 100);

/** @type {(derived: unknown, said: unknown) => boolean} */
function agrees(derived, said) {
  // A response may omit a false flag or an empty list.
  if (Array.isArray(derived))
    return Array.isArray(said ?? []) && derived.length === Object(said ?? []).length;
  if (typeof derived === 'boolean') return derived === (said ?? false);
  if (derived == null || said == null) return derived == null && said == null;
  return isObject(derived) ? isObject(said) : !isObject(said) && `${derived}` === `${said}`;
}

/**
 * Turns a reader's description into JSON: a `bigint` becomes a decimal string, `undefined` is left
 * out, and a function is called with the node's value.
 * @type {(derived: any, said: any, path?: string) => any}
 * @throws {Lie} so that the user learns of a dishonest node. The result does not depend on this.
 */
export function resolve(derived, said, path = '') {
  if (typeof derived === 'function') return derived(said, path);
  if (!agrees(derived, said)) {
    throw new Lie(
      `“${path.slice(1)}” is`,
      isObject(said) ? 'as shown here' : quoted(said),
      quoted(derived),
    );
  }
  if (!isObject(derived)) return typeof derived === 'bigint' ? `${derived}` : derived;
  /** @param {string | number} name */
  const part = (name) => resolve(derived[name], said[name], `${path}.${name}`);
  if (Array.isArray(derived)) return derived.map((_, index) => part(index));
  const fields = Object.keys(derived).map((name) => [name, part(name)]);
  return Object.fromEntries(fields.filter(([, value]) => value !== undefined));
}

/** @type {(read: Read, ...input: Parameters<Read>) => Promise<any>} */
export const resultOf = async (read, response, state, header) =>
  resolve(await read(response, state, header), response);

/** @param {unknown} said */
export const UNVERIFIED = (said) => said;

/** @param {string} names separated by whitespace */
export const unverified = (names) =>
  Object.fromEntries(names.split(/\s+/).map((name) => [name, UNVERIFIED]));

/**
 * A time in both of the API's forms.
 * @type {(name: string, milliseconds: number | null) => Fields}
 */
export const dated = (name, milliseconds) => ({
  [name]: () => (milliseconds === null ? null : timeText(milliseconds)),
  [`${name}Ms`]: milliseconds,
});

/**
 * A decoded value with the API's display fields, whose wording may vary between releases.
 * @type {(value: unknown, state: State) => (said: unknown, path: string) => unknown}
 */
export const displayed = (value, state) => (said, path) =>
  apiForm(resolve(value, said, path), state.chain);

/** @type {(items: Iterable<any>, read: (item: any, index: number) => any) => Promise<any[]>} */
export const readAll = (items, read) => Promise.all(Array.from(items, read));

/**
 * Each copy of a list item would match the same record.
 * @type {(items: Fields[], ...identity: string[]) => Fields[]}
 */
export const distinct = (items, ...identity) => [
  ...new Map(items.map((item) => [`${identity.map((name) => item[name])}`, item])).values(),
];

/**
 * One page of a list. Only `completeness` shows that it skips nothing.
 * @type {(read: Read, identity?: string) => Read}
 */
export const pageOf =
  (read, identity = 'id') =>
  async ({ items }, state, header) => ({
    items: distinct(await readAll(items, (item) => read(item, state, header)), identity),
    next: UNVERIFIED,
  });

/**
 * Binds a reader to the requested ID, because another record has a valid proof too.
 * @type {(noun: string, id: string | number, read: Read) => Read}
 */
export const numbered = (noun, id, read) => (response, state, header) => {
  same(`${noun} ${id} has the number`, response.id, BigInt(id));
  return read(response, state, header);
};

/**
 * An address in hexadecimal.
 * @param {string} address
 */
export const digits = (address) => toHex(addressBytes(address));

/**
 * Deadlines are stored in chain time, which excludes stalls. Add this to get a date.
 * @param {State} state
 */
export const stalledMs = async (state) => Number((await state.get(keys.chainClock()))?.stood ?? 0);

/** @param {number} name */
export const versionHash = async (name) => toHex(await digest('alt.version.v1', utf8(`${name}`)));

/**
 * Whether the state proves a protocol version before `first`.
 * @type {(state: State, first: number) => Promise<boolean>}
 */
async function predates(state, first) {
  const stored = await state.get(keys.version());
  for (let name = 1; name < first; name += 1)
    if (stored?.version === (await versionHash(name))) return true;
  // Version 1 has no record.
  return !stored;
}

/**
 * Whether a chain with committees is past protocol version 4, whose proofs lack the records of
 * tenures and restructurings. The version needs a proof, or a node could omit those records.
 * @param {State} state
 */
export async function recordsTenures(state) {
  const latest = (await state.get(keys.revisions()))?.changes.at(-1);
  return Boolean(latest) && latest.version !== (await versionHash(4));
}

/**
 * Whether the last block had at least a protocol version, and so its records. Before version 4, a
 * proof has only the version in force, and not the history.
 * @type {(state: State, first: number) => Promise<boolean>}
 */
export async function hasReached(state, first) {
  if (!state.keys(keys.revisions.prefix()).length) return !(await predates(state, first));
  const latest = (await state.get(keys.revisions()))?.changes.at(-1)?.version;
  const earlier = await readAll(Array(first - 1), (_, index) => versionHash(index + 1));
  return Boolean(latest) && !earlier.includes(latest);
}

/** @param {State} state */
export const recordsOversight = (state) => hasReached(state, 6);

// MARK: Complete lists

/** @typedef {{limit: number, cursor?: string | null}} PageQuery */
/**
 * @typedef {object} CountedRange a range whose size the state records (“Counts” in the manual)
 * @property {string} name
 * @property {import('../codec.js').StateKey} count
 * @property {string} prefix
 * @property {(id: any) => import('../codec.js').StateKey} keyOf
 * @property {(hex: string) => unknown} idOf
 */

/**
 * Verifies that a page skips nothing, and that its cursor leads to the rest. Before protocol
 * version 7 no proof shows that, and `isComplete` is false.
 * @type {(range: CountedRange, query: PageQuery, ids: unknown[], state: State) => Promise<Fields>}
 */
export async function completeness(range, { limit, cursor }, ids, state) {
  if (!(await hasReached(state, RULES.countsOpenBusiness))) return { isComplete: () => false };
  const { name, count, prefix, keyOf, idOf } = range;
  const listed = state.keys(prefix).sort();
  // A proof of absence must not make up the number.
  const records = await readAll(listed, (hex) => state.get(keyOf(idOf(hex))));
  const all = listed.filter((_, index) => records[index] !== null);
  same(`the number of ${name} is`, all.length, await state.amount(count));
  const after = cursor ? keyOf(cursor).hex : '';
  const rest = all.filter((hex) => hex > after).map(idOf);
  const expected = rest.slice(0, limit);
  same(`the ${name} are`, ids.join(', ') || 'none', expected.join(', ') || 'none');
  return { isComplete: () => true, next: rest.length > limit ? `${expected.at(-1)}` : null };
}

// MARK: Display fields, as a node computes them

/** The API shows these as decimal strings. */
const AMOUNTS = ['amount', 'budget', 'deposit', 'depositMax', 'paidBefore', 'selfBond'];
const DURATION_UNITS = { d: 86_400_000n, h: 3_600_000n, m: 60_000n, s: 1_000n, ms: 1n };
/** The end of year 9999. */
const TIME_MAX_MS = 253_402_300_799_999;

/** @param {number | string} milliseconds */
const timeText = (milliseconds) =>
  new Date(Math.min(Number(milliseconds), TIME_MAX_MS)).toISOString();

/** @param {number | string} milliseconds */
function durationText(milliseconds) {
  let [rest, text] = [BigInt(milliseconds), ''];
  for (const [suffix, length] of Object.entries(DURATION_UNITS)) {
    if (rest >= length) text += `${rest / length}${suffix}`;
    rest %= length;
  }
  return text || '0s';
}

/** @type {(name: string, value: any, chain: Fields) => [unknown, string | null]} */
export function parameterWithText(name, value, chain) {
  if (value === null) return [null, null];
  if (typeof value === 'object') {
    const { numerator, denominator } = value;
    return [value, denominator === 100 ? `${numerator}%` : `${numerator}/${denominator}`];
  }
  const unit = parameterUnit(name);
  if (unit === 'ms') return [value, durationText(value)];
  if (unit !== 'baseUnits') return [unit === 'gas' ? `${value}` : value, `${value}`];
  return [`${value}`, `${decimal(value, chain.asset.decimals)} ${chain.asset.symbol}`];
}

/** @type {(fields: Fields, chain: Fields) => Fields} */
function displayFields(fields, chain) {
  if (fields.type === 'setParameter') {
    const [value, text] = parameterWithText(fields.name, fields.value, chain);
    const [expected, expectedText] = parameterWithText(fields.name, fields.expected, chain);
    return { value, text, expected, expectedText };
  }
  if (fields.kind === 'linear') {
    const [start, cliff, end] = [fields.startMs, fields.cliffMs, fields.endMs].map(timeText);
    return { start, cliff, end };
  }
  if (fields.kind === 'tranches') {
    const total = [...fields.tranches].reduce((sum, { amount }) => sum + BigInt(amount), 0n);
    return { amount: total < 2n ** 64n ? `${total}` : null };
  }
  return 'timeMs' in fields ? { time: timeText(fields.timeMs) } : {};
}

/** @type {(decoded: any, chain: Fields) => any} */
export function apiForm(decoded, chain) {
  if (Array.isArray(decoded)) return decoded.map((item) => apiForm(item, chain));
  if (decoded === null || typeof decoded !== 'object') return decoded;
  const renamed = Object.entries(traitsOf(decoded).renamed ?? {});
  const fields = Object.entries(decoded).map(([own, value]) => {
    const name = renamed.find(([, encoder]) => encoder === own)?.[0] ?? own;
    return [name, AMOUNTS.includes(name) && value !== null ? `${value}` : apiForm(value, chain)];
  });
  return { ...Object.fromEntries(fields), ...displayFields(decoded, chain) };
}
