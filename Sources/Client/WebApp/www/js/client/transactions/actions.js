// The bytes of a proposal's content, its documents, and the arguments of contracts.

import { Reader, digest, fromHex, integer, toHex, utf8 } from '../bytes.js';
import { address, both, bytes, choice, encoded, joined, struct, u64, u8 } from '../codec.js';
import { fieldsOf } from '../wire.js';

const PARAMETER_UNITS = Object.entries({
  ms: [/^consensus\.\w+(Interval|TimeoutExtra)$/, /^staking\.(unbonding|warmUp)$/,
    /^gov\.\w+(Period|Confirm|Delay|Window)$/],
  baseUnits: [/^staking\.min(SelfBond|Delegation)$/, /^treasury\.outflowFloor/,
    /^(gov\.depositBase|contracts\.byteDeposit)$/],
  gas: [/^block\.gasLimit$/],
});

/**
 * The unit of a parameter, unless it is a count or a ratio. No proof covers the node's `unit`.
 * @type {(name: string) => 'ms' | 'baseUnits' | 'gas' | undefined}
 */
export const parameterUnit = (name) =>
  PARAMETER_UNITS.find(([, patterns]) => patterns.some((pattern) => pattern.test(name)))?.[0];

/** @type {string[]} */
export const topicNames = fieldsOf('setRepresentatives').topic.names;

const { deposit: _, ...content } = fieldsOf('submitProposal');
export { content };
export const { documents, options: optionList } = fieldsOf('propose');

/**
 * Replaces control and format characters, as the node does in a contract's `text` values.
 * @param {string} value
 */
export const contractText = (value) => value.replace(/[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu, '\ufffd');

const argument = {
  u8, u64, asset: u64, address, bool: choice('false', 'true'),
  bytes: both((writer, value) => bytes(writer, value), (reader) => toHex(reader.raw(reader.rest))),
  text: both((writer, value) => writer.raw(utf8(value), new Uint8Array(64 - utf8(value).length)),
    (reader) => contractText(new TextDecoder().decode(reader.raw(64)).replace(/\0+$/, ''))),
};

export const argumentBytes = (fields) =>
  fields.map(({ type, value }) => toHex(encoded(argument[type], value))).join('');

/** The fields with their values; nothing unless these give the same bytes, so that none hides. */
export function argumentsIn(hex, fields, prefix) {
  try {
    const reader = new Reader(fromHex(hex), prefix);
    const all = fields.map((each) => ({ ...each, value: `${argument[each.type].read(reader)}` }));
    return argumentBytes(all) === hex ? all : null;
  } catch {
    return null;
  }
}

export const writeContent = struct({ id: u64, proposer: address, ...content });
const rankedContent = joined(writeContent, struct({ options: optionList }));
export const contentBytes = (proposal) =>
  encoded(proposal.options?.length ? rankedContent : writeContent, proposal);

export const documentBytes = (all) => encoded(documents, all);

/** What a ballot names. */
export async function contentHash(proposal) {
  const hash = await digest('alt.proposal.v1', contentBytes(proposal));
  const all = proposal.documents;
  return toHex(all?.length ? await digest('alt.docs.v1', hash, documentBytes(all)) : hash);
}

/**
 * What an election ballot commits to.
 * @param {{account: string}[]} candidates in the order of their nomination
 */
export const candidatesHash = async (candidates) => toHex(
  await digest('alt.nominees.v1', ...candidates.map(({ account }) => encoded(address, account))));

/**
 * A document's Merkle root, and its chunks with their proofs.
 * @param {Uint8Array} bytes
 * @returns {Promise<{root: string, chunks: {bytes: Uint8Array, siblings: Uint8Array[]}[]}>}
 */
export async function documentTree(bytes) {
  const chunks = [];
  for (let start = 0; start < bytes.length; start += 1 << 18) {
    chunks.push({ bytes: bytes.subarray(start, start + (1 << 18)), siblings: [] });
  }
  let level = await Promise.all(chunks.map((chunk) => digest('alt.docleaf.v1', chunk.bytes)));
  const node = (...parts) => digest('alt.docroot.v1', ...parts);
  for (let depth = 0; level.length > 1; depth += 1) {
    for (const [index, { siblings }] of chunks.entries()) {
      const sibling = level[(index >> depth) ^ 1];
      if (sibling) siblings.push(sibling);
    }
    level = await Promise.all(level.flatMap((left, index, all) =>
      (index % 2 ? [] : [all[index + 1] ? node(left, all[index + 1]) : left])));
  }
  return { root: toHex(await node(integer(chunks.length, 8), ...level)), chunks };
}

export const rootOf = async (bytes) => (await documentTree(bytes)).root;

// MARK: Outflows

/** Actions whose `amount` leaves the sender, or is issued in its name. */
const OUTFLOWS = new Set(`transfer payFromStream mintToken burnToken createInvitation addDeposit
  delegate delegateFromStream`.split(/\s+/));

/**
 * Every amount that a motion's actions name. A storage deposit counts with its limit.
 * @type {(actions: any[]) => {asset: number, amount: bigint, payee?: string}[]}
 */
export const outflowsIn = (actions) => actions.flatMap((action) => {
  const own = OUTFLOWS.has(action.type) ? [{ ...action, payee: action.to ?? action.recipient }]
    : (action.payments ?? []).map((each) => ({ ...each, payee: action.contract }));
  const deposit = action.deposit ?? action.depositMax ?? 0;
  return BigInt(deposit) > 0n ? [...own, { amount: deposit }] : own;
}).map(({ asset = 0, amount, payee }) => ({ asset: Number(asset), amount: BigInt(amount), payee }));

/**
 * A motion's total outflow of each asset, and its payees, largest payment first.
 * @type {(actions: any[]) => {totals: {asset: number, amount: string}[], payees: string[]}}
 */
export function outlineOf(actions) {
  const outflows = outflowsIn(actions).filter(({ amount }) => amount > 0n)
    .sort((one, other) => Number(other.amount - one.amount));
  const sums = new Map();
  for (const { asset, amount } of outflows) sums.set(asset, (sums.get(asset) ?? 0n) + amount);
  return {
    totals: [...sums].sort(([one], [other]) => one - other)
      .map(([asset, amount]) => ({ asset, amount: `${amount}` })),
    payees: [...new Set(outflows.flatMap(({ payee }) => payee ?? []))],
  };
}

/** The warning for a waiting motion that a proof shows, but the node's own list lacks. */
export const UNLISTED_MOTION = 'The node left it out of its list.';
