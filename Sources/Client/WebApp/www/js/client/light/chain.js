// Follows a chain by what its validators sign, and so tells whether a block is final that any node
// shows. What is known of a chain is a plain value: each step takes one and returns a new one, and
// only what led to a final block is kept.

import { fromHex } from '../bytes.js';
import { decode, hashOfHeader, hashOfSet, instanceOf, readFinalization, readHeader, readSet,
  refuseUnless, signersOf } from './blocks.js';

/** Blocks may be so much ahead of a clock, in milliseconds. */
const drift = 10_000;
/** A node can be asked about blocks of the last epochs, too. */
const epochsKept = 3;
/** A node keeps the states of 1,000 blocks, and an epoch has at least one. */
const EPOCHS_BACK_MAX = 1_000;
export const EPOCHS_PER_REQUEST = 100;
const unbondingNumber = 36;
const standardUnbonding = 21 * 86_400_000;

export const unbondingOf = (parameters) => Number(parameters.get(unbondingNumber)
  ?? standardUnbonding);

/**
 * Whether a trusted chain is a devnet. Release 0.2 stored no kind, but only a devnet can have an
 * unbonding period below one day.
 * @param {{kind?: string, unbonding: number}} known
 */
export const isDevnet = ({ kind, unbonding }) => (kind ? kind === 'dev' : unbonding < 86_400_000);

const readEpochs = (reader) => reader.list(() => ({
  validators: readSet(reader),
  end: reader.optional(() =>
    ({ header: readHeader(reader), finalization: readFinalization(reader) })),
}));

const after = async (header) =>
  ({ epoch: header.epoch + 1, base: await hashOfHeader(header), setHash: header.nextSetHash });

/**
 * @param checkpoint `EPOCH:HASH`, an epoch that is over and its last block.
 * @param bytes the proof of this epoch.
 */
export async function fromCheckpoint(checkpoint, bytes, chainID) {
  const [{ end } = {}] = decode(bytes, readEpochs);
  const found = end && `${end.header.epoch}:${await hashOfHeader(end.header)}`;
  refuseUnless(found === checkpoint,
    'The checkpoint does not match this node’s chain. Check it, or use another node.');
  const { genesisHash, height, time } = end.header;
  return { chainID, genesisHash, origin: checkpoint, height, time, isForgeable: false,
    unbonding: standardUnbonding, epochs: [], next: await after(end.header) };
}

/**
 * Takes in the proofs of epochs, from `known.next` on.
 *
 * @returns what is known then, and whether the last one has ended, so that there are more.
 */
export async function follow(known, bytes) {
  let { next, epochs } = known;
  let hasMore = false;
  for (const { validators, end } of decode(bytes, readEpochs)) {
    refuseUnless(await hashOfSet(validators) === next.setHash,
      'A validator set does not match its hash.');
    const instance = await instanceOf(known.chainID, next);
    const epoch = { epoch: next.epoch, instance, validators, start: next };
    epochs = [...epochs.filter((each) => each.epoch !== epoch.epoch), epoch].slice(-epochsKept);
    hasMore = Boolean(end);
    if (!end) break;
    refuseUnless(end.header.genesisHash === known.genesisHash, 'The block is from another chain.');
    await signersOf(end.header, end.finalization, epoch);
    next = await after(end.header);
  }
  return { known: { ...known, next, epochs }, hasMore };
}

/**
 * The state to persist after verifying a block of `epoch`. It omits validator sets, so it resumes
 * at the start of that epoch: the chain's head can still be the epoch's last block after a reload.
 */
export const persistable = (known, epoch) => ({ ...known, epochs: [],
  next: known.epochs.find((each) => each.epoch >= epoch)?.start ?? known.next });

/** A forged history can omit a vote that shortened unbonding, so the period has its own limit. */
const trustingPeriod = (unbonding) => (Math.min(unbonding, standardUnbonding) / 3) * 2;

/** Whether the trusting period has expired. A validator that has unbonded has nothing to lose. */
export const hasLapsed = (known, now) =>
  known.isForgeable || now > known.time + trustingPeriod(known.unbonding);

export const isTrusted = (known) => known.kind === 'dev' || !known.isForgeable;

/** @param {{header: string, descendants: string[]}} proof */
const signedHeader = (proof) =>
  decode(fromHex(proof.descendants.at(-1) ?? proof.header), readHeader);

/** Whether the epochs from `known.next` on have to be followed before a proof can be checked. */
export const isAhead = (known, proof) => {
  const { epoch } = signedHeader(proof);
  return !known.epochs.some((each) => each.epoch === epoch) && epoch >= known.next.epoch;
};

/**
 * Adds the validator set of a proof from an epoch before those that are known: a checkpoint's own
 * block, or a past state. The base hash of each epoch authenticates the previous epoch's last
 * header. That header names its validator set, whose signatures authenticate the next base hash.
 *
 * @param {object} known
 * @param {{header: string, descendants: string[]}} proof
 * @param {(first: number, count: number) => Promise<Uint8Array>} load fetches epoch proofs
 * @param {number} now
 * @param {number} [firstEpoch] the epoch whose base is the genesis
 */
export async function followBack(known, proof, load, now, firstEpoch = 0) {
  const { epoch: wanted, height } = signedHeader(proof);
  const later = [...known.epochs.map(({ start }) => start), known.next]
    .filter(({ epoch }) => epoch >= wanted).sort((one, other) => one.epoch - other.epoch)[0];
  if (!later || later.epoch === wanted) return known;
  refuseUnless(wanted >= firstEpoch && later.epoch - wanted <= EPOCHS_BACK_MAX,
    'The block is too old to verify.');
  const first = Math.max(wanted - 1, firstEpoch);
  const items = [];
  while (first + items.length < later.epoch) {
    const count = Math.min(EPOCHS_PER_REQUEST, later.epoch - first - items.length);
    const page = decode(await load(first + items.length, count), readEpochs);
    refuseUnless(page.length > 0 && page.every(({ end }, index) => end || index >= count),
      'The proof omits an epoch.');
    items.push(...page.slice(0, count));
  }
  let epoch = { start: later };
  for (let number = later.epoch - 1; number >= wanted; number -= 1) {
    const { validators, end: { header, finalization } } = items[number - first];
    refuseUnless(await hashOfHeader(header) === epoch.start.base && height <= header.height,
      'The block is not part of the trusted chain.');
    refuseUnless(await hashOfSet(validators) === header.setHash,
      'A validator set does not match its hash.');
    refuseUnless(known.kind === 'dev'
      || !hasLapsed({ time: header.time, unbonding: known.unbonding }, now),
    'The block is older than the trusting period.');
    const base = number > firstEpoch ? await hashOfHeader(items[number - first - 1].end.header)
      : known.genesisHash;
    const start = { epoch: number, base, setHash: header.setHash };
    epoch = { epoch: number, instance: await instanceOf(known.chainID, start), validators, start };
    await signersOf(header, finalization, epoch);
  }
  return { ...known, epochs: [epoch, ...known.epochs] };
}

/**
 * Checks that the block of a proof is final.
 *
 * @param now the reader's time.
 * @returns what is known then, the block's header, and who signed.
 */
export async function check(known, proof, now) {
  const headers = [proof.header, ...proof.descendants].map((header) =>
    decode(fromHex(header), readHeader));
  for (const [index, header] of headers.slice(1).entries()) {
    refuseUnless(header.parentHash === await hashOfHeader(headers[index]),
      'A block does not match its parent.');
  }
  const last = headers.at(-1);
  refuseUnless(last.genesisHash === known.genesisHash, 'The block is from another chain.');
  refuseUnless(last.time <= now + drift, 'The block time is in the future. Check your clock.');
  const epoch = known.epochs.find((each) => each.epoch === last.epoch);
  refuseUnless(epoch, 'The block’s validator set is unknown.');
  const finalization = decode(fromHex(proof.finalization), readFinalization);
  const signed = await signersOf(last, finalization, epoch);
  const [header] = headers;
  const isForgeable = hasLapsed(known, now);
  const newest = header.height > known.height ? { height: header.height, time: header.time } : {};
  return { known: { ...known, isForgeable, ...newest }, header, signed };
}
