// Types of the canonical encoding. Each is a function that writes a value, and its `read` is the
// way back.

import { addressBytes, addressText } from './address.js';
import { Reader, Writer, fromHex, integer, toHex } from './bytes.js';

export const both = (write, read) => Object.assign(write, { read });

export const [u8, u16, u32, text] = ['u8', 'u16', 'u32', 'text'].map((type) =>
  both((writer, value) => writer[type](value), (reader) => reader[type]()));
export const u64 = both((writer, value) => writer.u64(value), (reader) => {
  const value = reader.u64();
  return value < 2 ** 53 ? Number(value) : String(value);
});
/** For the amounts, power and shares in records, which enter arithmetic. */
export const bigint = both((writer, value) => writer.u64(value), (reader) => reader.u64());
export const u128 = both((writer, value) => writer.raw(integer(value, 16)),
  (reader) => reader.u128());
export const fixed = (count) =>
  both((writer, value) => writer.raw(fromHex(value)), (reader) => toHex(reader.raw(count)));
export const bytes = fixed(32);
export const blob =
  both((writer, value = '') => writer.blob(fromHex(value)), (reader) => toHex(reader.blob()));
/** All remaining bytes. */
export const rest = both(fixed(0), (reader) => toHex(reader.raw(reader.rest)));

export const optional = (type) => both(
  (writer, value) => (value == null ? writer.u8(0) : type(writer.u8(1), value)),
  (reader) => reader.optional(type.read));

/**
 * A field that is undefined if no bytes remain.
 * @type {(type: any) => any}
 */
export const tail = (type) => both((writer, value) => value === undefined || type(writer, value),
  (reader) => (reader.rest ? type.read(reader) : undefined));

/**
 * A field that is null unless an earlier field has a bit set.
 * @type {(name: string, bit: number, type: any) => any}
 */
export const ifFlag = (name, bit, type) => both(
  (writer, value) => value === null || type(writer, value),
  (reader, earlier) => (earlier[name] & bit ? type.read(reader) : null));

/**
 * Writes a field or an item. An error gets the `path` to the value that caused it, and `isMissing`.
 * @type {(step: string, type: Function, writer: Writer, value: unknown) => void}
 */
function writePart(step, type, writer, value) {
  try {
    type(writer, value);
  } catch (error) {
    error.isMissing ??= value == null;
    error.path = step + (error.path ?? '');
    throw error;
  }
}

export const list = (type) => both((writer, items) => {
  writer.count(items.length);
  for (const [index, item] of [...items].entries()) writePart(`[${index}]`, type, writer, item);
}, (reader) => reader.list(type.read));

export const struct = (fields) => both((writer, value) => {
  for (const [name, type] of Object.entries(fields)) {
    writePart(`.${name}`, type, writer, value[name]);
  }
}, (reader) => {
  const value = {};
  for (const [name, type] of Object.entries(fields)) value[name] = type.read(reader, value);
  return value;
});

/**
 * Optional fields after a byte that has one bit for each, lowest first.
 * @param {Record<string, Function>} fields
 */
export function flagged(fields) {
  const all = Object.entries(fields);
  const present = (flags) => struct(Object.fromEntries(all.filter((_, bit) => (flags >> bit) & 1)));
  return both((writer, value) => {
    const flags = all.reduce((bits, [name], bit) => bits | ((value[name] != null) << bit), 0);
    present(flags)(writer.u8(flags), value);
  }, (reader) => {
    const flags = reader.u8();
    if (flags >> all.length) throw new RangeError(`Unsupported flags ${flags}.`);
    return present(flags).read(reader);
  });
}

/**
 * Consecutive groups of fields of one object.
 * @param {...Function} groups
 */
export const joined = (...groups) => both((writer, value) => {
  for (const group of groups) group(writer, value);
}, (reader) => Object.assign({}, ...groups.map((group) => group.read(reader))));

/** @type {(reader: Reader, count: number) => number} */
function readTag(reader, count) {
  const tag = reader.u8();
  if (tag >= count) throw new RangeError(`Unsupported value ${tag}.`);
  return tag;
}

export const choice = (...names) => Object.assign(both((writer, value) => {
  if (!names.includes(value)) throw new RangeError(`${value} is not one of ${names.join(', ')}.`);
  writer.u8(names.indexOf(value));
}, (reader) => names[readTag(reader, names.length)]), { names });
export const bool = choice(false, true);

/** One byte, with a bit for each name, lowest first. */
const flags = (...names) => both(
  (writer, all) => writer.u8(all.reduce((bits, name) => bits | (1 << names.indexOf(name)), 0)),
  (reader) => ((bits) => names.filter((_, index) => (bits >> index) & 1))(
    readTag(reader, 1 << names.length)));

export const address = both((writer, value) => {
  const plain = addressBytes(value);
  if (!plain) throw new RangeError(`${value} is not a valid address.`);
  writer.raw(plain);
}, (reader) => addressText(reader.raw(32), reader.prefix));

/** A value of one of several forms, which its field `by` names: one or two tags, then fields. */
export function oneOf(forms, by = 'type') {
  const formOf = (name) => {
    if (!Object.hasOwn(forms, name)) throw new RangeError(`Unsupported type: ${name}.`);
    return forms[name];
  };
  const named = (tags) => Object.keys(forms).find((name) => `${forms[name][0]}` === `${tags}`);
  return both((writer, value) => {
    const [tags, fields] = formOf(value[by]);
    for (const tag of tags) writer.count(tag);
    struct(fields)(writer, value);
  }, (reader) => {
    const tag = reader.count();
    const name = named(tag) ?? named([tag, reader.count()]) ?? `tag ${tag}`;
    return { [by]: name, ...struct(formOf(name)[1]).read(reader) };
  });
}

export function encoded(type, value) {
  const writer = new Writer();
  type(writer, value);
  return writer.bytes;
}

/** What is read must give the same bytes again, so that none of them hides. */
export function decoded(type, hex, prefix) {
  const value = type.read(new Reader(fromHex(hex), prefix));
  if (toHex(encoded(type, value)) !== hex) throw new RangeError('The encoding is not canonical.');
  return value;
}

// MARK: State keys

/**
 * A number in a key, with the most significant byte first, so that keys sort by it.
 * @param {number} count of bytes
 */
export const bigEndian = (count, mask = 0n) => both(
  (writer, value) => writer.raw(integer(BigInt(value) ^ mask, count).reverse()),
  (reader) => u64.read(new Reader(integer(BigInt(`0x${toHex(reader.raw(count))}`) ^ mask, 8))));
export const descending = bigEndian(8, 2n ** 64n - 1n);
/** A choice that takes eight bytes in a key. */
export const wide = (type) => both((writer, value) => type(writer.raw(new Uint8Array(7)), value),
  (reader) => type.names[bigEndian(8).read(reader)]);

/** @typedef {{hex: string, type: any}} StateKey a key, and the codec of its record */

/**
 * Makes keys of one kind from their parts. `prefix` takes only the leading parts and names a range,
 * and `parts` is the way back.
 * @type {(kind: string, type: any, ...types: any[]) => ((...parts: any[]) => StateKey) &
 *   {prefix: (...parts: any[]) => string, parts: (hex: string, addressPrefix?: string) => any[]}}
 */
export function stateKey(kind, type, ...types) {
  const join = (some, parts) =>
    kind + some.map((each, index) => toHex(encoded(each, parts[index]))).join('');
  return Object.assign((...parts) => ({ hex: join(types, parts), type }), {
    prefix: (...parts) => join(types.slice(0, parts.length), parts),
    parts(hex, addressPrefix) {
      const reader = new Reader(fromHex(hex.slice(kind.length)), addressPrefix);
      const parts = types.map((each) => each.read(reader));
      reader.end();
      return parts;
    },
  });
}

// MARK: Types that the schema cannot describe

// JSON writes these without the name of their variant.

const ratio = struct({ numerator: u32, denominator: u32 });
export const parameterValue = both(
  (writer, value) => (typeof value === 'object' ? ratio(writer.u8(1), value)
    : writer.u8(0).u64(value)),
  (reader) => (readTag(reader, 2) ? ratio : u64).read(reader));
export const quantity = both(
  (writer, value) => optional(u64)(writer, value === 'all' ? null : value),
  (reader) => reader.optional(u64.read) ?? 'all');
const origin = struct({ validator: address, exitEpoch: u64 });
const places = [struct({ validator: address }), struct({ validator: address, origin })];
export const position = both(
  (writer, value) => places[value.origin ? 1 : 0](writer.u8(value.origin ? 1 : 0), value),
  (reader) => places[readTag(reader, 2)].read(reader));

/** The schema has no bit sets. */
export const permissions = flags('vote', 'claim', 'pay', 'stake');

const epoch = bigEndian(8);
const holdings = oneOf({
  pool: [[0], { validator: address }],
  bucket: [[1], { exitEpoch: epoch, validator: address,
    origin: optional(struct({ validator: address, exitEpoch: epoch })) }],
  lot: [[2], { exitEpoch: epoch, validator: address, origin: struct({ validator: address }) }],
});
/** Keys put the exit epoch first, even for a lot, where it belongs to the origin. */
export const stakeHolding = both((writer, value) => holdings(writer, value), (reader) => {
  const { origin = null, ...holding } = holdings.read(reader);
  return { ...holding, origin: origin && { exitEpoch: holding.exitEpoch, ...origin } };
});

/** The number of options sets the size of the matrix. */
export const rankedTally = { read(reader) {
  const size = { length: list(optional(u8)).read(reader).length + 1 };
  const matrix = Array.from(size, () => Array.from(size, () => reader.u64()));
  const [leader, flags] = [reader.optional(u8.read), reader.u8()];
  return { matrix, leader, finalists: flags & 2 ? { options: reader.list(u8.read) } : null };
} };

/** By tag. The four remaining kinds of `FactValue` end with a string. */
const FACT_SIZES = [8, 24, 8, 32, 32, 32, 32, 8, 8, 8, 8, 8, 8, 8, 8, 8];
const SETTING_FACT = 17;

/**
 * Facts have their own encoding. No client verifies them, so this skips them.
 * @param {Reader} reader
 */
function readReasonCode(reader) {
  const code = reader.text();
  reader.list(() => {
    reader.blob();
    const tag = readTag(reader, FACT_SIZES.length + 4);
    if (tag === SETTING_FACT) parameterValue.read(reader);
    reader.raw(FACT_SIZES[tag] ?? reader.count());
  });
  return code;
}

/** Reads the code. No tag tells a reason from the code and message of protocol version 1. */
export const storedReason = { read(reader) {
  const code = reader.text();
  if (!code) return readReasonCode(reader);
  reader.blob();
  return code;
} };

/** The highest bit of the status selects a reason instead of a text. */
export const proposalStep = { read(reader) {
  const [status, height, time] = [reader.u8(), u64.read(reader), u64.read(reader)];
  if (status & 0x80) readReasonCode(reader);
  else reader.blob();
  return { height, time };
} };
