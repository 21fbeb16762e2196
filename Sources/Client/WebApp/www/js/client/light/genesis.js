// Decodes a genesis: the chain's identity, its first validators, and the chains that it continues.

import { addressOfKey } from '../address.js';
import { Reader, fromHex, toHex } from '../bytes.js';
import { address, both, bytes as hash, list, oneOf, struct, text, u64 } from '../codec.js';
import { PausableModule } from '../Generated/actions.js';
import { Parameters } from '../Generated/state.js';
import { parametersByNumber } from '../protocol.js';
import { decode, hashOf, hashOfSet } from './blocks.js';
import { unbondingOf } from './chain.js';

const skipAmounts = (reader) => reader.raw(16 * reader.count());

/** Keeps only the names, because there can be millions of accounts. */
function readAccounts(reader) {
  const count = reader.count();
  /** @type {[addressHex: string, name: string][]} */
  const names = [];
  for (let index = 0; index < count; index += 1) {
    const address = reader.raw(32);
    skipAmounts(reader);
    const name = reader.optional(() => reader.text());
    if (name) names.push([toHex(address), name]);
  }
  return { count, names };
}

/** A map key that is much cheaper than hexadecimal. */
const keyOf = (address) => String.fromCharCode.apply(null, address);

/** @returns {Map<string, bigint>} the delegated stake, by `keyOf` the validator */
function readDelegations(reader) {
  const totals = new Map();
  for (let rest = reader.count(); rest > 0; rest -= 1) {
    reader.raw(32);
    const validator = keyOf(reader.raw(32));
    totals.set(validator, (totals.get(validator) ?? 0n) + reader.u64());
  }
  return totals;
}

function readEntry(reader) {
  const [operatorKey, key] = [reader.raw(32), reader.raw(32)];
  reader.raw(64 + 32);
  for (let text = 0; text < 4; text += 1) reader.text();
  reader.u16();
  const power = reader.u64();
  reader.raw(64);
  return { operatorKey, key, power };
}

const readHead = (reader) => ({
  chainID: reader.text(), time: Number(reader.u64()), prefix: reader.text(),
  asset: { symbol: reader.text(), decimals: reader.u8() },
});

/**
 * The properties of a chain that never change.
 * @param {Uint8Array} bytes its genesis
 */
export async function readIdentity(bytes) {
  const reader = new Reader(bytes);
  const { chainID, prefix, asset } = readHead(reader);
  const kind = /** @type {const} */ (['main', 'test', 'dev', 'dev'])[reader.u8() - 1];
  return { chainID, prefix, asset, kind, genesisHash: await hashOf('alt.genesis.v1', bytes) };
}

const seatList = list(struct({ moniker: text, endpoint: text, key: hash, power: u64 }));
/** Nodes verify the signed key rotation. Only its sender matters here. */
const rotationSender = both(() => {}, (reader) =>
  struct({ chainID: text, sender: address }).read(new Reader(reader.blob(), reader.prefix)).sender);
const amendment = oneOf({
  retire: [[0], { operator: address }],
  replaceKey: [[1], { operator: rotationSender }],
  pause: [[2], { module: PausableModule, durationMs: u64 }],
  cancel: [[3], { proposal: u64 }],
});
const firstFormat = struct({ genesisHash: hash, height: u64, blockHash: hash, stateRoot: hash,
  firstEpoch: u64, seats: seatList, absent: list(address) });
const secondFormat = struct({ lostSeats: seatList, amendments: list(amendment),
  ancestors: list(struct({ genesisHash: hash, height: u64, stateRoot: hash })) });

/** @param {Reader} reader */
function readContinuation(reader) {
  const { genesisHash, height, stateRoot, ...first } = firstFormat.read(reader);
  const format = reader.rest > 0 ? reader.u8() : null;
  if (![null, 2, 3].includes(format)) throw new RangeError('The restart has an unsupported format.');
  const { ancestors = [], lostSeats, amendments = [] } = format ? secondFormat.read(reader) : {};
  const deactivatedPower = format === 3 ? BigInt(u64.read(reader)) : 0n;
  const lineage = [...ancestors, { genesisHash, height, stateRoot }];
  return { ...first, height, lostSeats, amendments, lineage, deactivatedPower };
}

function read(reader) {
  const { chainID, time, prefix } = readHead(reader);
  reader.prefix = prefix;
  const parameters = parametersByNumber(Parameters.read(reader));
  const accounts = readAccounts(reader);
  skipAmounts(reader);
  const entries = reader.list(readEntry);
  const delegations = readDelegations(reader);
  // Version 1 has no name.
  const version = reader.rest ? Number.parseInt(reader.text(), 10) : 1;
  // The self-bond multiple.
  if (version >= 7) reader.u64();
  // Optional sections, such as authorities and committees, may follow; the state proves them.
  if (accounts.count) reader.raw(reader.rest);
  const continuation = reader.rest ? readContinuation(reader) : null;
  return { chainID, time, parameters, accounts, entries, delegations, continuation };
}

/** @param {{power: number | string}[]} seats */
const powerOf = (seats) => seats.reduce((total, { power }) => total + BigInt(power), 0n);

/**
 * What a user of an ancestor chain must know before following its restart. Anyone can derive a
 * restart, so this omits the new genesis hash.
 * @param {Uint8Array} bytes the new genesis
 * @param {{genesisHash: string, height?: number}} trusted with its newest verified block
 * @returns {any} null unless the genesis continues the trusted chain
 */
export function describeRestart(bytes, trusted) {
  const { time, continuation } = decode(bytes, read);
  const at = continuation?.lineage.findIndex((each) => each.genesisHash === trusted.genesisHash);
  if (!(at >= 0)) return null;
  const { height, lineage, seats, lostSeats, absent, amendments, deactivatedPower } = continuation;
  return {
    height, timeMs: time, count: lineage.length - at,
    droppedBlocksMin: Math.max(0, (trusted.height ?? 0) - lineage[at].height),
    excluded: absent,
    lostSeats: lostSeats?.map(({ moniker, power }) => ({ moniker, power: BigInt(power) })) ?? null,
    retainedPower: powerOf(seats),
    totalPower: lostSeats ? powerOf([...seats, ...lostSeats]) + deactivatedPower : null,
    amendments,
  };
}

/** The addresses, in hexadecimal, and names of a devnet's public accounts. */
export const readNames = (bytes) => decode(bytes, read).accounts.names;

const order = (one, other) => (one.power === other.power
  ? (toHex(one.key) < toHex(other.key) ? -1 : 1) : (one.power > other.power ? -1 : 1));

/** @type {(bytes: Uint8Array) => Promise<import('../types.js').GenesisFacts>} */
export async function factsOf(bytes) {
  const { time, parameters, accounts, entries, delegations, continuation } = decode(bytes, read);
  const seats = continuation?.seats.map(({ key, power }) =>
    ({ key: fromHex(key), power: BigInt(power) }));
  const validators = seats ?? await Promise.all(entries.map(async ({ operatorKey, key, power }) => {
    const delegated = delegations.get(keyOf(await addressOfKey(operatorKey))) ?? 0n;
    return { key, power: power + delegated };
  }));
  const identity = await readIdentity(bytes);
  const { chainID, kind, genesisHash } = identity;
  const { lineage = [], firstEpoch = 0, height = -1 } = continuation ?? {};
  const setHash = await hashOfSet(validators.sort(order));
  const start = {
    chainID, kind, genesisHash, origin: null, height: height + 1, time, isForgeable: false,
    unbonding: unbondingOf(parameters), epochs: [],
    next: { epoch: firstEpoch, base: genesisHash, setHash },
  };
  return { ...identity, lineage, firstEpoch, names: accounts.names, start };
}
