// Decodes the state record of a proposal.

import { bytes, choice, list, optional, struct, u16, u32, u64, u8 } from '../codec.js';
import { byAnswer } from '../governance/tally.js';
import { refuseUnless } from './blocks.js';
import { readValue } from './genesis.js';

/** @typedef {import('../bytes.js').Reader} Reader */

export const statuses = [
  'deposit',
  'voting',
  'queued',
  'executed',
  'expired',
  'rejected',
  'vetoed',
  'failed',
  'cancelled',
  'draft',
];

const head = struct({
  id: u64,
  proposer: bytes,
  contentHash: bytes,
  group: u8,
  track: u8,
  deposit: struct({
    required: u64,
    sum: u64,
    escrowed: u64,
    depositors: u16,
    refund: choice('held', 'all', 'fourFifths', 'none'),
  }),
});
const ratio = struct({ numerator: u32, denominator: u32 });
const trackRules = struct({
  deposit: u64,
  period: u64,
  confirm: u64,
  quorum: ratio,
  approve: ratio,
  minYes: ratio,
  delay: u64,
  places: u64,
});
const petitionTally = optional(struct({ reopen: u64, cancel: u64, reopenedFrom: optional(u64) }));
const electionTally = struct({ seats: u8, threshold: u8, votes: list(u64) });
const hashChain = struct({ count: u64, hash: bytes });
const suffix = struct({ comments: hashChain, revisions: hashChain, winner: optional(u8) });

/** By tag. The four remaining kinds of `FactValue` end with a string. */
const FACT_SIZES = [8, 24, 8, 32, 32, 32, 32, 8, 8, 8, 8, 8, 8, 8, 8, 8];
const SETTING_FACT = 17;
const STEP_HAS_REASON = 0x80;

/** @param {Reader} reader */
function skipFact(reader) {
  reader.blob();
  const tag = reader.count();
  refuseUnless(tag < FACT_SIZES.length + 4, 'This proposal has an unsupported format.');
  if (tag === SETTING_FACT) readValue(reader);
  reader.raw(FACT_SIZES[tag] ?? reader.count());
}

/** @param {Reader} reader */
function readReasonCode(reader) {
  const code = reader.text();
  reader.list(skipFact);
  return code;
}

/**
 * Protocol version 1 stored a code and a message instead of a reason.
 * @param {Reader} reader
 */
export function readStoredCode(reader) {
  const code = reader.text();
  if (!code) return readReasonCode(reader);
  reader.blob();
  return code;
}

/** @param {Reader} reader */
function readStep(reader) {
  const [status, height, time] = [reader.u8(), reader.u64(), reader.u64()];
  if (status & STEP_HAS_REASON) readReasonCode(reader);
  else reader.blob();
  return [height, time];
}

/** @param {Reader} reader */
const readTally = (reader) => byAnswer(() => reader.u64());

/** @param {Reader} reader */
function readPhase(reader) {
  const phase = reader.count();
  refuseUnless(phase <= 5, 'This proposal has an unsupported status.');
  if (phase === 5) return { status: 'draft', deadlines: [reader.u64(), reader.u64()] };
  if (phase === 4) return { status: statuses[reader.u8()] };
  if (phase !== 2) reader.u64();
  return { status: ['deposit', 'deposit', 'voting', 'queued'][phase] };
}

/** @param {Reader} reader */
function readRanked(reader) {
  const spendTracks = reader.list(optional(u8).read);
  const size = { length: spendTracks.length + 1 };
  return {
    matrix: Array.from(size, () => Array.from(size, () => reader.u64())),
    leader: reader.optional(u8.read),
    hasChangedWinner: Boolean(reader.u8()),
  };
}

/** @param {Reader} reader */
function readVote(reader) {
  reader.raw(24);
  const totalPower = reader.u64();
  const rules = trackRules.read(reader);
  // The track of a spend.
  reader.optional(u8.read);
  const flags = reader.u8();
  refuseUnless(flags < 48, 'This vote uses unsupported rules.');
  const [end] = [reader.u64(), reader.u64()];
  return {
    totalPower,
    rules,
    end,
    tally: readTally(reader),
    ballots: reader.u64(),
    isPassing: Boolean(reader.u8()),
    allowsSecondCall: Boolean(flags & 2),
    isSecondCall: Boolean(flags & 4),
    isEmergency: Boolean(flags & 8),
    ranked: flags & 16 ? readRanked(reader) : null,
    election: flags & 32 ? electionTally.read(reader) : null,
  };
}

/** @param {Reader} reader */
export function readProposal(reader) {
  const record = {
    ...head.read(reader),
    ...readPhase(reader),
    vote: reader.optional(readVote),
    outcome: reader.optional(() => ({ tally: readTally(reader), totalPower: reader.u64() })),
    petitions: petitionTally.read(reader),
    hasFailed: Boolean(
      reader.optional(() => [reader.u8(), readStoredCode(reader), reader.raw(16)]),
    ),
    lastStep: reader.list(readStep).at(-1),
  };
  if (!reader.rest) return record;
  return { ...record, ...suffix.read(reader), isElection: reader.rest > 0 && reader.u8() === 1 };
}
