// Derives proposals and ballots from their proven records.

import { electedAddress } from '../address.js';
import { Reader, fromHex } from '../bytes.js';
import { lazily } from '../connection.js';
import {
  address,
  bytes,
  choice,
  list,
  optional,
  struct,
  text,
  u16,
  u32,
  u64,
  u8,
} from '../codec.js';
import { documents as documentList, optionList } from '../definitions.js';
import { byAnswer, countVote, hasPart, petitionThreshold } from '../governance/counting.js';
import { countRanked, slatesIn } from '../governance/ranking.js';
import * as encoding from '../transactions/actions.js';
import { fieldsOf } from '../wire.js';
import { checkProfile } from './answers.js';
import { refuseUnless } from './blocks.js';
import { readValue } from '../protocol.js';
import {
  UNVERIFIED,
  dated,
  digits,
  displayed,
  key,
  pageOf,
  readAll,
  record,
  recordsOversight,
  recordsTenures,
  resolve,
  same,
  stalledMs,
  unverified,
} from './result.js';
import { flag, hasSlateChanged } from './account.js';

/** @import {Fields, Read, State} from './result.js' */

// MARK: Records

const statuses = [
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
function readStoredCode(reader) {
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
  if (phase === 3) return { status: 'queued', eta: reader.u64() };
  if (phase === 2) return { status: 'voting' };
  reader.u64();
  return { status: 'deposit' };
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
  const [openedHeight, , snapshot] = [reader.u64(), reader.u64(), reader.u64()];
  const totalPower = reader.u64();
  const rules = trackRules.read(reader);
  // The track of a spend.
  reader.optional(u8.read);
  const flags = reader.u8();
  refuseUnless(flags < 48, 'This vote uses unsupported rules.');
  const [end] = [reader.u64(), reader.u64()];
  return {
    openedHeight,
    snapshot,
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

/** @param {Reader} reader */
const readAmounts = (reader) => ({
  asset: u64.read(reader),
  oldAmount: reader.u64(),
  newAmount: reader.u64(),
});
const statusName = choice(...statuses);
const plan = optional(struct(fieldsOf('upgrade')));
/** @type {(...parts: ((reader: Reader) => unknown)[]) => (reader: Reader) => void} */
const skipping =
  (...parts) =>
  (reader) => {
    for (const part of parts) part(reader);
  };

/** By tag. */
const CHANGES = Object.entries({
  parameter: skipping(text.read, readValue, readValue),
  balance: (/** @type {Reader} */ reader) => ({
    account: address.read(reader),
    ...readAmounts(reader),
  }),
  supply: readAmounts,
  pause: skipping(u8.read, optional(u64).read, optional(u64).read),
  proposal: struct({ proposal: u64, old: statusName, new: statusName }).read,
  other: skipping(text.read, u32.read),
  upgrade: skipping(plan.read, plan.read),
});

/** @param {Reader} reader */
function readChange(reader) {
  const [type, read] = CHANGES[reader.count()] ?? [];
  refuseUnless(type, 'This dry run has an unsupported format.');
  return { type, ...unverified('key old new module records'), ...read(reader) };
}

/** @param {Reader} reader */
function readDryRun(reader) {
  const [height, time] = [u64.read(reader), u64.read(reader), reader.u64()];
  const reason = () => ({ code: readStoredCode(reader), ...unverified('message hint facts') });
  const [error, falseGuard] = [reader.optional(reason), reader.optional(reason)];
  const unknownRecipients = reader.list(address.read);
  reader.raw(32);
  const changes = reader.list(readChange);
  reader.raw(reader.rest);
  const rest = { ...dated('time', time), ...unverified('gas flags digest changesOmitted') };
  return { height, ok: !error, error, falseGuard, unknownRecipients, changes, ...rest };
}

/** @param {Reader} reader */
const readBallot = (reader) => ({
  weights: byAnswer(() => reader.u16()),
  own: reader.u64(),
  received: reader.u64(),
  amounts: readTally(reader),
  height: u64.read(reader),
  reason: reader.text(),
  ranks: reader.rest ? [...reader.blob()] : undefined,
  // An allocation follows an empty ranking.
  shares: reader.rest ? reader.list(() => [reader.u8(), reader.u16()]) : undefined,
});

// MARK: Results

const NO_CONTENT = { title: '', body: '', actions: [], conditions: [] };
const candidateList = list(struct({ account: address, deposit: u64, seated: flag }));

/** @type {(state: State, bytes: any, attachments?: Uint8Array | null) => Fields} */
function readContent({ chain }, bytes, attachments) {
  const reader = new Reader(bytes, chain.prefix);
  const documents = attachments && documentList.read(new Reader(attachments));
  return {
    ...encoding.writeContent.read(reader),
    options: reader.rest ? optionList.read(reader) : undefined,
    documents: documents?.length ? documents : undefined,
  };
}

/**
 * A pruned proposal's content comes from the node's archive, and must match the receipt's hash.
 * @type {(response: Fields, stored: Fields, state: State, body?: string) => Promise<Fields>}
 */
async function contentOf(response, { id, status, vote, outcome, contentHash }, state, body) {
  if (outcome && !hasPart(response, 'text')) return NO_CONTENT;
  refuseUnless(!outcome || body != null, 'The proof omits an archived proposal.');
  const content = outcome
    ? readContent(
        state,
        encoding.contentBytes({ ...response, body }),
        encoding.documentBytes(response.documents ?? []),
      )
    : readContent(
        state,
        await state.bytes(`050002${key(id)}`),
        response.documents && (await state.bytes(`050060${key(id)}`)),
      );
  // Reveals omitted attachments. A proposal that ends without a vote loses them.
  if (outcome || vote || ['draft', 'deposit'].includes(status)) {
    same(
      `the content of proposal ${id} has the hash`,
      await encoding.contentHash(content),
      contentHash,
    );
  }
  return content;
}

/** @param {Fields} stored */
function tallyOf({ status, vote, outcome }) {
  const totals = {
    ...byAnswer((/** @type {string} */ each) => (vote ?? outcome)?.tally[each] ?? 0n),
    ...unverified('cast quorum approve minYes vetoed tie'),
  };
  if (outcome) {
    // Without the rules, only an execution proves a pass.
    const passing = status === 'executed' || UNVERIFIED;
    return { ...totals, passing, ...unverified('ballots secondCall ranked') };
  }
  const { matrix, leader } = vote?.ranked ?? {};
  return {
    ...totals,
    passing: Boolean(vote?.isPassing),
    ballots: Number(vote?.ballots ?? 0),
    secondCall: vote ? countVote(vote).secondCall : undefined,
    ranked: matrix && {
      matrix,
      leader: leader ?? undefined,
      qualified: countRanked(vote, matrix).qualified,
    },
  };
}

/** @type {(stored: Fields, content: Fields, state: State) => Promise<Fields>} */
async function unprunedFields(
  { id, status, vote, petitions, hasFailed },
  { options, actions },
  state,
) {
  const reopened = petitions?.reopenedFrom != null;
  const isOpen = status === 'queued' && !hasFailed;
  /** @type {(kind: 'reopen' | 'cancel', open: boolean) => Fields} */
  const petition = (kind, open) => ({
    power: BigInt(petitions?.[kind] ?? 0),
    needed: vote ? petitionThreshold(vote, kind) : 0n,
    open,
  });
  /** @param {string} account */
  async function slate(account) {
    const recorded = /** @type {Uint8Array} */ (
      await state.bytes(`050079${key(id)}${digits(account)}`)
    );
    return { account, signersChanged: await hasSlateChanged(digits(account), recorded, state) };
  }
  return {
    rules: vote ? { ...vote.rules, endsEarly: UNVERIFIED } : UNVERIFIED,
    petitions: {
      reopened,
      reopen: petition('reopen', isOpen && !reopened && !vote.isEmergency),
      cancel: petition('cancel', isOpen),
    },
    dryRun: await state.read(`050020${key(id)}`, readDryRun),
    optionDryRuns:
      options &&
      (await readAll(options, (_, index) => state.read(`050078${key(id)}0${index}`, readDryRun))),
    slates: options && (await readAll(slatesIn(actions), slate)),
    ...unverified('history result'),
  };
}

/**
 * The chain keeps no hash of a pruned proposal's rules, earlier steps or effects.
 * @param {Fields} stored
 */
function receiptFields({ status, lastStep: [height, time] }) {
  const result = {
    status,
    height: Number(height),
    ...dated('time', Number(time)),
    ...unverified('code facts reason'),
  };
  const closed = { open: false, ...unverified('power needed') };
  return {
    result,
    /** @type {(steps: Fields[], path: string) => Fields[]} */
    history: (steps, path) => [...steps.slice(0, -1), resolve(result, steps.at(-1), path)],
    petitions: { reopened: UNVERIFIED, reopen: closed, cancel: closed },
    ...unverified('archive rules dryRun optionDryRuns slates'),
  };
}

/** @type {(id: number, state: State) => Promise<any[]>} */
const candidatesOf = async (id, state) =>
  (await record(state, `050087${key(id)}`, candidateList)) ?? [];

/**
 * Undefined for a receipt, and for an election under the rules of protocol version 4.
 * @type {(id: number, state: State) => Promise<boolean | undefined>}
 */
async function restructures(id, state) {
  const terms = (await recordsTenures(state)) && (await state.bytes(`05008a${key(id)}`));
  return terms ? terms[0] === 1 : undefined;
}

/**
 * A receipt proves who stood and who was seated, but not their votes. Clients compute the winners
 * with `countElection`.
 * @type {(stored: Fields, plan: Fields, state: State, hasProfiles: boolean) => Promise<Fields>}
 */
async function electionOf(
  { id, vote, outcome },
  { name, seats, threshold, term },
  state,
  hasProfiles,
) {
  const candidates = await readAll(await candidatesOf(id, state), async (each, index) => ({
    ...each,
    deposit: BigInt(each.deposit),
    votes: outcome ? UNVERIFIED : BigInt(vote?.election.votes[index] ?? 0),
    profile: hasProfiles ? await checkProfile(each.account)(null, state) : undefined,
  }));
  return {
    name,
    seats,
    threshold,
    term,
    candidates,
    committee: name && (await electedAddress(name, state.chain.prefix)),
    candidatesHash: await encoding.candidatesHash(candidates),
    restructures: await restructures(id, state),
    ...unverified('leaders winners tied mandate minimumDeposit minimumVotes'),
  };
}

const oversight = lazily(() => import('./oversight.js'));
const OVERSEEN_ACTIONS = ['appointCommittee', 'electCommittee', 'suspendCommittee'];

/** @type {(stored: Fields, actions: Fields[], state: State) => Promise<Fields>} */
async function oversightOf(stored, actions, state) {
  const concernsCommittee =
    actions.some(({ type }) => OVERSEEN_ACTIONS.includes(type)) ||
    actions[0]?.type === 'recallStream';
  // Of the receipts, only an election's keeps its role.
  const mayHaveRole = stored.vote ? concernsCommittee : stored.outcome && stored.isElection;
  const hasRecord = mayHaveRole && (await recordsOversight(state));
  return hasRecord ? oversight.proposalOversight(stored, state) : {};
}

/**
 * @param {Fields} response
 * @param {State} state
 * @param {Map<number, string>} [bodies] for a list item: the archived descriptions, by proposal
 */
async function derive(response, state, bodies) {
  const stored = await state.read(`050001${key(response.id)}`, readProposal);
  same(`proposal ${response.id} exists:`, true, Boolean(stored));
  const { id, status, vote, outcome, deadlines, comments, revisions } = stored;
  const content = await contentOf(response, stored, state, response.body ?? bodies?.get(id));
  const role = await oversightOf(stored, content.actions, state);
  const [sum, required] = [stored.deposit.sum, stored.deposit.required].map(BigInt);
  const missing = required > sum ? required - sum : 0n;
  /** @type {(name: string, time: bigint) => Promise<Fields>} */
  const deadline = async (name, time) => dated(name, Number(time) + (await stalledMs(state)));
  return {
    id,
    status,
    proposer: state.address(stored.proposer),
    contentHash: stored.contentHash,
    isReceipt: Boolean(outcome),
    title: content.title,
    body: bodies ? undefined : content.body,
    actions: displayed(content.actions, state),
    conditions: displayed(content.conditions, state),
    options: content.options,
    documents: content.documents,
    deposit: {
      sum,
      required,
      missing,
      refund: stored.deposit.refund,
      ...unverified('own depositors'),
    },
    totalPower: (vote ?? outcome)?.totalPower || null,
    tally: tallyOf(stored),
    winner: stored.winner ?? undefined,
    comments: comments?.count ? comments : undefined,
    revisions: revisions?.count ? revisions : undefined,
    discussion: deadlines && {
      ...(await deadline('revisableUntil', deadlines[0])),
      ...(await deadline('until', deadlines[1])),
    },
    election: stored.isElection
      ? {
          ...(await electionOf(stored, content.actions[0] ?? {}, state, !bodies)),
          ratification: role.ratification,
        }
      : undefined,
    ratifies: role.ratifies,
    suspension: role.suspension,
    vetoCountsAsNo: role.vetoCountsAsNo,
    ...(status === 'voting' ? await deadline('endsAt', vote.end) : unverified('endsAtMs')),
    ...(outcome ? receiptFields(stored) : await unprunedFields(stored, content, state)),
    ...unverified(`track group mine failure snapshot submittedAtMs depositUntilMs opensAtMs
      hardEndsAtMs etaMs`),
  };
}

/** @type {Read} */
export const proposal = (response, state) => derive(response, state);

/** @type {Read} */
export function proposals(page, state, header) {
  const archived = [...(page.proof?.archived ?? [])].map((hex) =>
    readContent(state, new Reader(fromHex(hex)).blob()),
  );
  const bodies = new Map(archived.map(({ id, body }) => [id, body]));
  return pageOf((item) => derive(item, state, bodies))(page, state, header);
}

/** @type {(id: number, account: string, state: State) => Promise<Fields | null>} */
export async function ballotOf(id, account, state) {
  const voter = digits(account);
  const stored = await state.read(`050004${key(id)}${voter}`, readBallot);
  if (!stored) return null;
  const { shares, ranks, ...ballot } = stored;
  const candidates = shares && (await candidatesOf(id, state));
  return {
    ...ballot,
    voter: state.address(voter),
    power: ballot.own + ballot.received,
    ranks: shares ? undefined : ranks,
    allocation:
      shares &&
      [...shares].map(([index, weight]) => ({ candidate: candidates[index].account, weight })),
  };
}

/** @param {number} id the proposal */
export const votes = (id) =>
  pageOf(async ({ voter }, state) => {
    const ballot = await ballotOf(id, voter, state);
    refuseUnless(ballot, 'The proof contradicts a listed ballot.');
    return /** @type {Fields} */ (ballot);
  }, 'voter');
