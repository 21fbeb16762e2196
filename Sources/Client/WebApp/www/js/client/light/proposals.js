// Derives proposals and ballots from their proven records.

import { electedAddress } from '../address.js';
import { Reader, fromHex } from '../bytes.js';
import { lazily } from '../connection.js';
import { ProposalContent, keys } from '../Generated/state.js';
import {
  approvalLabels,
  byAnswer,
  contestOf,
  countApproval,
  countVote,
  hasPart,
  petitionThreshold,
} from '../governance/counting.js';
import { countRanked, slatesIn } from '../governance/ranking.js';
import * as encoding from '../transactions/actions.js';
import { checkProfile } from './answers.js';
import { decode, refuseUnless } from './blocks.js';
import {
  UNVERIFIED,
  completeness,
  dated,
  digits,
  displayed,
  pageOf,
  readAll,
  recordsOversight,
  recordsTenures,
  resolve,
  same,
  stalledMs,
  unverified,
} from './result.js';
import { hasSlateChanged } from './account.js';

/** @import {Fields, PageQuery, Read, State} from './result.js' */
/** @typedef {ReturnType<typeof countApproval>} Count */

// MARK: Records

const DEPOSIT_PHASES = ['collecting', 'waiting'];

/**
 * A proposal's record with its status, and its vote in the form that `countVote` takes.
 * @type {(id: number | string, state: State) => Promise<Fields>}
 */
export async function provenProposal(id, state) {
  const stored = await state.get(keys.proposal(id));
  same(`proposal ${id} exists:`, true, Boolean(stored));
  const { phase, vote } = stored;
  // A vote has at most one special count, and a ranked vote never counts a Veto as No.
  const counts = [vote?.ranked, vote?.election, vote?.approval].filter(Boolean);
  const isKnown = counts.length <= 1 && !(vote?.ranked && vote.flags & 64);
  refuseUnless(isKnown, 'This vote uses unsupported rules.');
  return {
    ...stored,
    status: phase.status ?? (DEPOSIT_PHASES.includes(phase.type) ? 'deposit' : phase.type),
    vote: vote && {
      ...vote,
      rules: vote.row,
      allowsSecondCall: Boolean(vote.flags & 2),
      isSecondCall: Boolean(vote.flags & 4),
      isEmergency: Boolean(vote.flags & 8),
      countsVetoAsNo: Boolean(vote.flags & 64),
      finalists: (vote.approval ?? vote.ranked)?.finalists?.options,
    },
  };
}

/** @param {Fields} change of a dry run */
function changeOf({ type, account, asset, proposal, from, to }) {
  const change = { type, ...unverified('key old new module records') };
  if (type === 'proposal') return { ...change, proposal, old: from, new: to };
  if (type !== 'balance' && type !== 'supply') return change;
  return { ...change, ...(account && { account }), asset, oldAmount: from, newAmount: to };
}

/** @param {Fields | null} stored */
function dryRunOf(stored) {
  /** @param {string | null} code */
  const reason = (code) => (code === null ? null : { code, ...unverified('message hint facts') });
  return (
    stored && {
      height: stored.height,
      ok: stored.failure === null,
      error: reason(stored.failure),
      falseGuard: reason(stored.falseGuard),
      unknownRecipients: stored.unknownRecipients,
      changes: stored.changes.map(changeOf),
      ...dated('time', stored.timestamp),
      ...unverified('gas flags digest changesOmitted'),
    }
  );
}

// MARK: Results

const NO_CONTENT = { title: '', body: '', actions: [], conditions: [] };

/** @type {(bytes: Uint8Array, state: State) => Fields} */
const readContent = (bytes, { chain }) => decode(bytes, ProposalContent.read, chain.prefix);

/** @type {(response: Fields, state: State) => Fields} */
const archivedContent = (response, state) => ({
  ...readContent(encoding.contentBytes(response), state),
  documents: decode(encoding.documentBytes(response.documents ?? []), encoding.documents.read),
});

/**
 * A pruned proposal's content comes from the node's archive, and must match the receipt's hash.
 * @type {(response: Fields, stored: Fields, state: State, body?: string) => Promise<Fields>}
 */
async function contentOf(response, { id, status, vote, outcome, contentHash }, state, body) {
  if (outcome && !hasPart(response, 'text')) return NO_CONTENT;
  refuseUnless(!outcome || body != null, 'The proof omits an archived proposal.');
  const { documents, ...text } = outcome
    ? archivedContent({ ...response, body }, state)
    : {
        ...(await state.get(keys.proposalContent(id))),
        ...(response.documents && (await state.get(keys.documents(id)))),
      };
  refuseUnless(text.actions, 'The proof omits a proposal’s content.');
  const content = { ...text, documents: documents?.length ? documents : undefined };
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

/**
 * A receipt proves the totals and the winners, but not the rules, the finalists or each option's
 * votes. Those come from the node's archive, and must lead to the same result, as in
 * `ArchivedProposal.matches`.
 * @type {(response: Fields, stored: Fields, action: Fields, state: State) => Promise<Count>}
 */
async function archivedCount({ tally, rules }, stored, action, state) {
  const { id, status, outcome, isElection, winners = [] } = stored;
  const contest = contestOf(action, isElection ? (await candidatesOf(id, state)).length : 0);
  const said = [...(tally?.approval?.votes ?? [])];
  same(`the number of options in proposal ${id} is`, said.length, contest.costs.length);
  const isPossible = said.every((each) => /^\d+$/.test(each) && BigInt(each) <= outcome.tally.yes);
  refuseUnless(isPossible, 'An archived option has more votes than the proof allows.');
  const vote = { ...outcome, rules, finalists: tally.finalists };
  const count = countApproval(vote, contest, said.map(BigInt));
  // A cancelled vote may have run on since it last closed.
  if (status !== 'cancelled')
    same(`the winning indexes of proposal ${id} are`, `[${count.winners}]`, `[${winners}]`);
  return count;
}

/**
 * Undefined unless an approval vote has opened, and for a receipt without an archive.
 * @type {(response: Fields, stored: Fields, content: Fields, role: Fields, state: State) =>
 *   Promise<Count | undefined>}
 */
async function approvalOf(response, stored, content, role, state) {
  const { vote, outcome } = stored;
  const [action] = content.actions;
  if (outcome && action && (role.isApprovalElection || approvalLabels(content)))
    return archivedCount(response, stored, action, state);
  if (!vote?.approval) return undefined;
  const votes = [...vote.approval.options].map((each) => each.votes);
  return countApproval(vote, contestOf(action, votes.length), votes);
}

/** @type {(stored: Fields, count?: Count) => Fields} */
function tallyOf({ status, vote, outcome }, count) {
  const { leaders, tied, ...approval } = count ?? {};
  const unlessApproval = count ? undefined : UNVERIFIED;
  const totals = {
    ...byAnswer((/** @type {string} */ each) => (vote ?? outcome)?.tally[each] ?? 0n),
    ...unverified('cast quorum approve minYes vetoed'),
    approval: count && approval,
    finalists: outcome ? UNVERIFIED : vote?.finalists,
    tie: unlessApproval,
  };
  if (outcome) {
    // Without the rules, only an execution proves a pass.
    const passing = status === 'executed' || UNVERIFIED;
    const rest = { ballots: UNVERIFIED, secondCall: unlessApproval, ranked: unlessApproval };
    return { ...totals, passing, ...rest };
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
  { id, status, vote, petitions, failure },
  { options, actions },
  state,
) {
  const reopened = petitions?.reopenedFrom != null;
  const isOpen = status === 'queued' && !failure;
  const trials = options ?? actions[0]?.bids;
  /** @type {(kind: 'reopen' | 'cancel', open: boolean) => Fields} */
  const petition = (kind, open) => ({
    power: petitions?.[kind] ?? 0n,
    needed: vote ? petitionThreshold(vote, kind) : 0n,
    open,
  });
  /** @param {string} account */
  async function slate(account) {
    const recorded = await state.get(keys.slate(id, account));
    refuseUnless(recorded, 'The proof omits a slate.');
    return { account, signersChanged: await hasSlateChanged(account, recorded, state) };
  }
  return {
    rules: vote ? { ...vote.rules, endsEarly: UNVERIFIED } : UNVERIFIED,
    petitions: {
      reopened,
      reopen: petition('reopen', isOpen && !reopened && !vote.isEmergency),
      cancel: petition('cancel', isOpen),
    },
    dryRun: dryRunOf(await state.get(keys.dryRun(id))),
    optionDryRuns:
      trials &&
      (await readAll(trials, (_, index) => state.get(keys.optionDryRun(id, index)).then(dryRunOf))),
    slates: options && (await readAll(slatesIn(actions), slate)),
    ...unverified('history result'),
  };
}

/**
 * The chain keeps no hash of a pruned proposal's rules, earlier steps or effects.
 * @param {Fields} stored
 */
function receiptFields({ status, steps }) {
  const { height, time } = steps.at(-1);
  const result = {
    status,
    height,
    ...dated('time', time),
    ...unverified('code facts reason'),
  };
  const closed = { open: false, ...unverified('power needed') };
  return {
    result,
    /** @type {(said: Fields[], path: string) => Fields[]} */
    history: (said, path) => [...said.slice(0, -1), resolve(result, said.at(-1), path)],
    petitions: { reopened: UNVERIFIED, reopen: closed, cancel: closed },
    ...unverified('archive rules dryRun optionDryRuns slates'),
  };
}

/** @type {(id: number, state: State) => Promise<any[]>} */
const candidatesOf = async (id, state) => (await state.get(keys.candidates(id)))?.candidates ?? [];

/**
 * Undefined for a receipt, and for an election under the rules of protocol version 4.
 * @type {(id: number, state: State) => Promise<boolean | undefined>}
 */
async function restructures(id, state) {
  const terms = (await recordsTenures(state)) && (await state.get(keys.seatingTerms(id)));
  return terms ? terms.isRestructuring : undefined;
}

/** @type {(candidates: Fields[], count?: Count) => Fields} */
function standings(candidates, count) {
  const accounts = (indexes = /** @type {number[]} */ ([])) =>
    indexes.map((index) => candidates[index].account);
  return {
    leaders: accounts(count?.leaders),
    winners: accounts(count?.winners.length ? count.leaders : []),
    tied: accounts(count?.tied),
    minimumVotes: count?.needed,
    mandate: undefined,
  };
}

/**
 * A receipt proves who stood and who was seated, but not their votes. Clients compute the winners
 * of a cumulative election with `countElection`.
 * @param {Fields} stored
 * @param {Fields} plan
 * @param {State} state
 * @param {{role: Fields, count?: Count, hasProfiles: boolean}} known
 */
async function electionOf({ id, vote, outcome }, plan, state, { role, count, hasProfiles }) {
  const { name, seats, threshold, term } = plan;
  const mayBeCumulative = outcome ? !role.isApprovalElection : vote?.election;
  const votes = (count ?? vote?.election)?.votes;
  const candidates = await readAll(await candidatesOf(id, state), async (each, index) => ({
    account: each.account,
    deposit: each.deposit,
    seated: each.wasSeated,
    votes: outcome && mayBeCumulative ? UNVERIFIED : (votes?.[index] ?? 0n),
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
    ratification: role.ratification,
    minimumDeposit: UNVERIFIED,
    ...(mayBeCumulative
      ? unverified('leaders winners tied mandate minimumVotes')
      : standings(candidates, count)),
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
  const stored = await provenProposal(response.id, state);
  const { id, status, phase, vote, outcome, comments, revisions } = stored;
  const content = await contentOf(response, stored, state, response.body ?? bodies?.get(id));
  const role = await oversightOf(stored, content.actions, state);
  const count = await approvalOf(response, stored, content, role, state);
  const { sum, required } = stored.deposit;
  const missing = required > sum ? required - sum : 0n;
  /** @type {(name: string, time: number) => Promise<Fields>} */
  const deadline = async (name, time) => dated(name, Number(time) + (await stalledMs(state)));
  return {
    id,
    status,
    proposer: stored.proposer,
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
    tally: tallyOf(stored, count),
    winner: stored.winner ?? undefined,
    winners: stored.winners,
    comments: comments?.count ? comments : undefined,
    revisions: revisions?.count ? revisions : undefined,
    discussion:
      status === 'draft'
        ? {
            ...(await deadline('revisableUntil', phase.revisableUntil)),
            ...(await deadline('until', phase.until)),
          }
        : undefined,
    election: stored.isElection
      ? await electionOf(stored, content.actions[0] ?? {}, state, {
          role,
          count,
          hasProfiles: !bodies,
        })
      : undefined,
    ratifies: role.ratifies,
    suspension: role.suspension,
    // A node's archive may know this, but a receipt does not prove it.
    vetoCountsAsNo: outcome ? () => undefined : vote?.countsVetoAsNo || role.vetoCountsAsNo,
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
    readContent(new Reader(fromHex(hex)).blob(), state),
  );
  const bodies = new Map(archived.map(({ id, body }) => [id, body]));
  return pageOf((item) => derive(item, state, bodies))(page, state, header);
}

/**
 * Also verifies that a list of voting or queued proposals is complete. Others are not counted.
 * @type {(query: PageQuery & {status?: string | null}, read: Read) => Read}
 */
export const ofStatus = (query, read) => async (response, state, header) => {
  const { status } = query;
  const page = await read(response, state, header);
  if (status !== 'voting' && status !== 'queued') return page;
  const range = {
    name: status === 'voting' ? 'open votes' : 'queued proposals',
    count: status === 'voting' ? keys.votingCount() : keys.queuedCount(),
    prefix: keys.proposalOfStatus.prefix(status),
    keyOf: (/** @type {number} */ id) => keys.proposalOfStatus(status, id),
    idOf: (/** @type {string} */ hex) => keys.proposalOfStatus.parts(hex)[1],
  };
  const ids = [...page.items].map(({ id }) => id);
  return { ...page, ...(await completeness(range, query, ids, state)) };
};

/** @type {(id: number, account: string, state: State) => Promise<Fields | null>} */
export async function ballotOf(id, account, state) {
  const stored = await state.get(keys.ballot(id, account));
  if (!stored) return null;
  const { ranking, allocation: shared, approved, ...ballot } = stored;
  // Each of these fields is stored after the empty forms of the earlier ones.
  const allocation = approved ? undefined : shared;
  const candidates = allocation && (await candidatesOf(id, state));
  return {
    ...ballot,
    voter: state.address(digits(account)),
    power: ballot.own + ballot.received,
    ranks: shared ? undefined : ranking?.ranks,
    approved,
    allocation:
      allocation &&
      [...allocation.shares].map(({ candidate, weight }) => ({
        candidate: candidates[candidate].account,
        weight,
      })),
  };
}

/** @param {number} id the proposal */
export const votes = (id) =>
  pageOf(async ({ voter }, state) => {
    const ballot = await ballotOf(id, voter, state);
    refuseUnless(ballot, 'The proof contradicts a listed ballot.');
    return /** @type {Fields} */ (ballot);
  }, 'voter');
