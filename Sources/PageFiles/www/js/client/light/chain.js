// Follows a chain by what its validators sign, and so tells whether a block is final that any node
// shows. What is known of a chain is a plain value: each step takes one and returns a new one, and
// only what led to a final block is kept.

import { fromHex } from '../bytes.js';
import { decode, hashOfHeader, hashOfSet, instanceOf, readFinalization, readHeader, readSet,
  refuseUnless, signersOf } from './blocks.js';
import { readGenesis, readIdentity } from './genesis.js';

/** Blocks may be so much ahead of a clock, in milliseconds. */
const drift = 10_000;
/** A node can be asked about blocks of the last epochs, too. */
const epochsKept = 3;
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

/** @param bytes what `/v1/genesis` answers. */
export async function fromGenesis(bytes) {
  const { chainID, hash, time, parameters, validators } = await readGenesis(bytes);
  const { kind } = await readIdentity(bytes);
  return {
    chainID, kind, genesisHash: hash, origin: null, height: 0, time, isForgeable: false,
    unbonding: unbondingOf(parameters), epochs: [],
    next: { epoch: 0, base: hash, setHash: await hashOfSet(validators) },
  };
}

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
  next: known.epochs.find((each) => each.epoch === epoch)?.start ?? known.next });

/** Whether the trusting period has expired. A validator that has unbonded has nothing to lose. */
export const hasLapsed = (known, now) =>
  known.isForgeable || now > known.time + (known.unbonding / 3) * 2;

/** Whether the epochs from `known.next` on have to be followed before a proof can be checked. */
export const isAhead = (known, proof) => {
  const { epoch } = decode(fromHex(proof.descendants.at(-1) ?? proof.header), readHeader);
  return !known.epochs.some((each) => each.epoch === epoch) && epoch >= known.next.epoch;
};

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
