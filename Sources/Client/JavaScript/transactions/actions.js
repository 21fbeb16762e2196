// The bytes of all that a proposal may decide, in the form that the node's API shows it in.

import { Reader, digest, fromHex, integer, toHex, utf8 } from '../bytes.js';
import { address, blob, both, bytes, choice, encoded, joined, list, oneOf, optional, struct, text,
  u32, u64, u8 } from '../codec.js';

const ratio = struct({ numerator: u32, denominator: u32 });
const parameterValue = both(
  (writer, value) => (typeof value === 'object' ? ratio(writer.u8(1), value)
    : writer.u8(0).u64(value)),
  (reader) => (reader.u8() ? ratio : u64).read(reader));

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

export const schedule = oneOf({
  linear: [[0], { amount: u64, startMs: u64, cliffMs: u64, endMs: u64 }],
  tranches: [[1], { tranches: list(struct({ timeMs: u64, amount: u64 })) }],
  relativeLinear: [[2, 0], { amount: u64, startAfterMs: u64, cliffAfterMs: u64, endAfterMs: u64 }],
  relativeTranches: [[2, 1], { tranches: list(struct({ afterMs: u64, amount: u64 })) }],
}, 'kind');

export const topicNames = ['default', 'treasury', 'protocol', 'people'];
export const module = choice('transfers', 'staking', 'assets', 'streams', 'contracts');

export const sum = { asset: u64, amount: u64 };

const condition = oneOf({
  treasuryAtLeast: [[0], sum],
  heightAtMost: [[1], { height: u64 }],
  executed: [[2], { proposal: u64 }],
});

export const keeper = optional(address);
const terms = { arguments: blob, payments: list(struct(sum)), depositMax: u64 };

/** Accounts and the treasury deal with contracts in the same bytes, behind different tags. */
export const contracts = (tag) => ({
  createContract: [[tag, 1], { code: bytes, keeper, ...terms }],
  callContract: [[tag, 2], { contract: address, code: optional(bytes), method: text, ...terms }],
  migrateContract: [[tag, 3], { contract: address, code: bytes, arguments: blob, depositMax: u64 }],
  setKeeper: [[tag, 4], { contract: address, keeper }],
});

export const upgradePlan = { name: text, version: bytes, firstEpoch: u64, lastEpoch: u64 };

export const publicProfile = { name: text, statement: text, link: text };
export const milestones = list(struct({ label: text, ...sum, after: u64 }));
export const roster = { members: list(address), threshold: u8 };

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
  upgrade: [[43], upgradePlan],
  cancelUpgrade: [[44], { version: bytes }],
  ...contracts(45),
  pauseContract: [[46], { contract: address, duration: u64 }],
  resumeContract: [[47], { contract: address }],
  budget: [[48, 0], { manager: address, ...sum, over: u64, expires: u64 }],
  grant: [[48, 1], { recipient: address, reviewer: address, milestones, expires: u64 }],
  vesting: [[48, 2], { recipient: address, amount: u64, cliff: u64, over: u64 }],
  describe: [[48, 3], publicProfile],
  appointCommittee: [[49, 0], { name: text, ...roster, term: u64 }],
  electCommittee: [[49, 1], { name: text, seats: u8, threshold: u8, term: u64 }],
});

export const content =
  { title: text, body: text, actions: list(decision), conditions: list(condition) };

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
export const optionList = list(struct({ label: text, actionCount: u8 }));
const rankedContent = joined(writeContent, struct({ options: optionList }));
export const contentBytes = (proposal) =>
  encoded(proposal.options?.length ? rankedContent : writeContent, proposal);

export const documents = list(struct({ name: text, length: u32, root: bytes }));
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
