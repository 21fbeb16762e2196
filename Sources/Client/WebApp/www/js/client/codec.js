// Types of the canonical encoding. Each is a function that writes a value, and its `read` is the
// way back.

import { addressBytes, addressText } from './address.js';
import { Reader, Writer, fromHex, toHex } from './bytes.js';

export const both = (write, read) => Object.assign(write, { read });

export const [u8, u16, u32, text] = ['u8', 'u16', 'u32', 'text'].map((type) =>
  both((writer, value) => writer[type](value), (reader) => reader[type]()));
export const u64 = both((writer, value) => writer.u64(value), (reader) => {
  const value = reader.u64();
  return value < 2 ** 53 ? Number(value) : String(value);
});
export const fixed = (count) =>
  both((writer, value) => writer.raw(fromHex(value)), (reader) => toHex(reader.raw(count)));
export const bytes = fixed(32);
export const blob =
  both((writer, value = '') => writer.blob(fromHex(value)), (reader) => toHex(reader.blob()));

export const optional = (type) => both(
  (writer, value) => (value == null ? writer.u8(0) : type(writer.u8(1), value)),
  (reader) => reader.optional(type.read));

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
}, (reader) =>
  Object.fromEntries(Object.entries(fields).map(([name, type]) => [name, type.read(reader)])));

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

export const choice = (...names) => Object.assign(both((writer, value) => {
  if (!names.includes(value)) throw new RangeError(`${value} is not one of ${names.join(', ')}.`);
  writer.u8(names.indexOf(value));
}, (reader) => names[reader.u8()]), { names });

/** One byte, with a bit for each name, lowest first. */
export const flags = (...names) => both(
  (writer, all) => writer.u8(all.reduce((bits, name) => bits | (1 << names.indexOf(name)), 0)),
  (reader) => ((bits) => names.filter((_, index) => (bits >> index) & 1))(reader.u8()));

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

// JSON writes these without the name of their variant.

const ratio = struct({ numerator: u32, denominator: u32 });
export const parameterValue = both(
  (writer, value) => (typeof value === 'object' ? ratio(writer.u8(1), value)
    : writer.u8(0).u64(value)),
  (reader) => (reader.u8() ? ratio : u64).read(reader));
export const quantity = both(
  (writer, value) => optional(u64)(writer, value === 'all' ? null : value),
  (reader) => reader.optional(u64.read) ?? 'all');
const origin = struct({ validator: address, exitEpoch: u64 });
const places = [struct({ validator: address }), struct({ validator: address, origin })];
export const position = both(
  (writer, value) => places[value.origin ? 1 : 0](writer.u8(value.origin ? 1 : 0), value),
  (reader) => places[reader.u8()].read(reader));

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
