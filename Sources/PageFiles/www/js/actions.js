// The bytes of what people ask for on this page, and of all that a proposal may decide. An action
// has the form that the node's API shows it in; the page never takes these bytes from a node.

import { addressBytes, addressText } from './address.js';
import { Reader, Writer, digest, fromHex, integer, toHex, utf8 } from './bytes.js';

const [u8, u16, u64, text] = ['u8', 'u16', 'u64', 'text'].map((type) => (writer, value) =>
  writer[type](value));
const bytes = (writer, value) => writer.raw(fromHex(value));
const blob = (writer, value = '') => writer.blob(fromHex(value));
const optional = (type) => (writer, value) =>
  (value == null ? writer.u8(0) : type(writer.u8(1), value));
const list = (type) => (writer, items) => {
  writer.count(items.length);
  for (const item of items) type(writer, item);
};
const struct = (fields) => (writer, value) => {
  for (const [name, type] of Object.entries(fields)) type(writer, value[name]);
};
const choice = (...names) => (writer, value) => {
  if (!names.includes(value)) throw new RangeError(`${value} is none of ${names.join(', ')}.`);
  writer.u8(names.indexOf(value));
};

function address(writer, value) {
  const plain = addressBytes(value);
  if (!plain) throw new RangeError(`${value} is no address.`);
  writer.raw(plain);
}

const parameterValue = (writer, value) => (typeof value === 'object'
  ? writer.count(1).u32(value.numerator).u32(value.denominator)
  : writer.count(0).u64(value));

const quantity = (writer, value) => (value === 'all' ? writer.count(0)
  : writer.count(1).u64(value));
const origin = struct({ validator: address, exitEpoch: u64 });
const place = (writer, { validator, origin: source }) => {
  address(writer.count(source ? 1 : 0), validator);
  if (source) origin(writer, source);
};

function schedule(writer, value) {
  if (value.kind === 'linear') {
    writer.count(0).u64(value.amount).u64(value.startMs).u64(value.cliffMs).u64(value.endMs);
  } else {
    list(struct({ timeMs: u64, amount: u64 }))(writer.count(1), value.tranches);
  }
}

export const topicNames = ['default', 'treasury', 'protocol', 'people'];
const topic = choice(...topicNames);
const module = choice('transfers', 'staking', 'assets', 'streams', 'contracts');

/** A value of one of several forms, by `type`: its tags, then its fields. */
const oneOf = (forms) => (writer, value) => {
  if (!Object.hasOwn(forms,
    value.type)) throw new RangeError(`This page does not know ${value.type}.`);
  const [tags, fields] = forms[value.type];
  for (const tag of tags) writer.count(tag);
  struct(fields)(writer, value);
};

const sum = { asset: u64, amount: u64 };

const condition = oneOf({
  treasuryAtLeast: [[0], sum],
  heightAtMost: [[1], { height: u64 }],
  executed: [[2], { proposal: u64 }],
});

const keeper = optional(address);
const terms = { arguments: blob, payments: list(struct(sum)), depositMax: u64 };
const call = { contract: address, code: optional(bytes), method: text, ...terms };

const decision = oneOf({
  setParameter: [[32], { name: text, value: parameterValue, expected: optional(parameterValue) }],
  spend: [[33], { payments: list(struct({ recipient: address, ...sum })) }],
  stream: [[34], { recipient: address, asset: u64, schedule }],
  recallStream: [[35], { stream: u64 }],
  createAsset: [[36], {
    name: text, symbol: text, decimals: u8, mintAuthority: choice('none', 'governance'),
    supply: list(struct({ recipient: address, amount: u64 })),
  }],
  mint: [[37], { ...sum, recipient: address }],
  returnStake: [[38], { escrow: u64 }],
  pause: [[40], { module, duration: u64 }],
  resume: [[41], { module }],
  cancelQueued: [[42], { proposal: u64 }],
  upgrade: [[43], { name: text, version: bytes, firstEpoch: u64, lastEpoch: u64 }],
  cancelUpgrade: [[44], { version: bytes }],
  createContract: [[45, 1], { code: bytes, keeper, ...terms }],
  callContract: [[45, 2], call],
  migrateContract: [[45, 3], { contract: address, code: bytes, arguments: blob, depositMax: u64 }],
  setKeeper: [[45, 4], { contract: address, keeper }],
  pauseContract: [[46], { contract: address, duration: u64 }],
  resumeContract: [[47], { contract: address }],
});

const content = { title: text, body: text, actions: list(decision), conditions: list(condition) };

const action = oneOf({
  transfer: [[0], { to: address, ...sum }],
  submitProposal: [[1], { ...content, deposit: u64 }],
  addDeposit: [[2], { proposal: u64, amount: u64 }],
  castBallot: [[3], {
    proposal: u64, contentHash: bytes,
    weights: struct({ yes: u16, no: u16, abstain: u16, veto: u16 }), reason: text,
  }],
  cancelProposal: [[4], { proposal: u64 }],
  claimDeposit: [[5], { proposal: u64 }],
  setRepresentatives: [[7], { topic,
    representatives: list(struct({ account: address, weight: u16 })) }],
  executeProposal: [[8], { proposal: u64 }],
  signPetition: [[9], { proposal: u64, kind: choice('reopen', 'cancel') }],
  claimStream: [[10], { stream: u64 }],
  callContract: [[11, 2], call],
  createToken: [[12, 0], { name: text, symbol: text, decimals: u8, minter: keeper, supply: u64 }],

  delegate: [[6, 5], { validator: address, amount: u64 }],
  undelegate: [[6, 6], { from: place, amount: quantity }],
  cancelUnbonding: [[6, 7], {
    validator: address, exitEpoch: u64, origin: optional(origin), amount: quantity,
  }],
  redelegate: [[6, 8], { from: place, to: address, amount: quantity }],
  claimStake: [[6, 10], {}],
});

const argument = {
  u8, u64, asset: u64, address, bytes, bool: choice('false', 'true'),
  text: (writer, value) => writer.raw(utf8(value), new Uint8Array(64 - utf8(value).length)),
};

export function argumentBytes(fields) {
  const writer = new Writer();
  for (const { type, value } of fields) argument[type](writer, value);
  return toHex(writer.bytes);
}

const readers = {
  address: (reader, prefix) => addressText(reader.raw(32), prefix),
  u8: (reader) => reader.u8(), u64: (reader) => reader.u64(), asset: (reader) => reader.u64(),
  bool: (reader) => reader.u8() > 0, bytes: (reader) => toHex(reader.raw(reader.rest)),
  text: (reader) => String.fromCharCode(...reader.raw(64)).match(/^[ -~]*/)[0],
};

/** The fields with their values; nothing unless these give the same bytes, so that none hides. */
export function argumentsIn(hex, fields, prefix) {
  try {
    const reader = new Reader(fromHex(hex));
    const all = fields.map((each) => ({ ...each, value: `${readers[each.type](reader, prefix)}` }));
    return argumentBytes(all) === hex ? all : null;
  } catch {
    return null;
  }
}

export const writeActions = list(action);

export const writeContent = struct({ id: u64, proposer: address, ...content });

export function contentBytes(proposal) {
  const writer = new Writer();
  writeContent(writer, proposal);
  return writer.bytes;
}

export function documentBytes(documents) {
  const writer = new Writer().count(documents.length);
  for (const { name, length, root } of documents) bytes(writer.text(name).u32(length), root);
  return writer.bytes;
}

/** What a ballot names. */
export async function contentHash(proposal) {
  const hash = await digest('alt.proposal.v1', contentBytes(proposal));
  const { documents } = proposal;
  return toHex(documents ? await digest('alt.docs.v1', hash, documentBytes(documents)) : hash);
}

export async function rootOf(bytes) {
  let level = [];
  for (let start = 0; start < bytes.length; start += 1 << 18) {
    level.push(await digest('alt.docleaf.v1', bytes.subarray(start, start + (1 << 18))));
  }
  const count = integer(level.length, 8);
  const node = (...parts) => digest('alt.docroot.v1', ...parts);
  while (level.length > 1) {
    level = await Promise.all(level.flatMap((left, index, all) =>
      (index % 2 ? [] : [all[index + 1] ? node(left, all[index + 1]) : left])));
  }
  return toHex(await node(count, ...level));
}
