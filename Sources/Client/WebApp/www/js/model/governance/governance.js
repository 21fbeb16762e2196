// Governance rules that the web app derives from API responses.

import { hasCommunity, hasOversight, hasPart, hasRule, utf8 } from '../../client/index.js';
import { chainNow } from '../clock.js';
import { get, list } from '../node.js';
import { chain, declaredIdentity, identityOf, resembles } from '../session.js';
import { date, day, duration } from '../text/format.js';
import { nameKey } from '../text/lookalikes.js';

/** @typedef {{code?: string | null, facts?: Record<string, {value: string}> | null}} Step */

/**
 * Whether a petition may reopen the vote during the proposal's timelock. On the fast track that
 * depends on the vote's emergency flag, which is set when the vote passes. The light client
 * verifies `open` against that flag.
 * @param {Record<string, any>} proposal
 * @returns {boolean}
 */
export const isReopenable = ({ track, petitions, election }) =>
  track === 'fast'
    ? petitions.reopen.open
    : !petitions.reopened && !election?.ratification?.required;

/**
 * When a spend is expected to fit the treasury's outflow limit.
 * @param {{history: Step[]}} proposal
 * @returns {number | null} milliseconds since the Unix epoch, or null if the spend need not wait
 */
export function outflowWaitEnd({ history }) {
  const step = history.at(-1);
  return step?.code === 'gov.outflow_wait' ? Number(step.facts?.until?.value) || null : null;
}

const BONDING_EVENTS = ['delegated', 'unbondingCancelled', 'validatorCreated'];

/** @typedef {{atMs: number, countsInPolls?: boolean}} VotingStart */

/**
 * A warm-up starts when its epoch ends. That estimate drifts, so a distant one gives only the day.
 * @param {number} atMs
 */
const votingDate = (atMs) => (atMs - chainNow() > 86_400_000 ? day(atMs) : date(atMs));

/**
 * The proposals in which new stake counts. No proof covers a forecast, so the text says that it is
 * one. Newcomers took the mark for unverified values to mean that someone must still verify them.
 * @param {VotingStart | null} start
 */
export function votingScope(start) {
  if (!start) return 'proposals that open from now on';
  const later = `proposals that open after ${votingDate(start.atMs)} (estimated)`;
  return start.countsInPolls ? `new polls now, and on other ${later}` : later;
}

/** @param {VotingStart | null} start */
export const votingStartText = (start) => `You can vote on ${votingScope(start)}.`;

export const warmUpText = () =>
  `New stake counts in votes that open after a warm-up of ${duration(
    Number(chain.parameter('staking.warmUp')),
  )}.`;

/**
 * Describes the votes in which a change of stake or representatives counts.
 * @param {{parameter: (name: string) => unknown}} chain
 * @param {{nextElection: {expected: {atMs: number}}}} staking
 * @returns {string}
 */
export function eligibleVotes(chain, { nextElection }) {
  const warmUpMs = Number(chain.parameter('staking.warmUp'));
  if (!warmUpMs) return 'votes that open from now on';
  const from = votingDate(nextElection.expected.atMs + warmUpMs);
  return `votes that open from about ${from}, after a warm-up of ${duration(warmUpMs)}`;
}

/** Polls skip the warm-up during a new chain's opening delay. */
async function pollsCountNewStake() {
  if (!hasOversight(chain) || !Number(chain.parameter('staking.warmUp'))) return false;
  return (await get('gov/opening-delay').catch(() => null))?.end?.atMs > chainNow();
}

/** Like `eligibleVotes`, with a new chain's polls. */
export async function futureVotes() {
  const votes = eligibleVotes(chain, await get('staking'));
  return (await pollsCountNewStake())
    ? `polls that open from now on, and in other ${votes}`
    : votes;
}

/**
 * When stake that was bonded at a height, by default now, starts to vote. Unverified.
 * @type {(height?: number) => Promise<VotingStart | null>} null on a chain without a warm-up
 */
export async function warmUpEnd(height = Infinity) {
  const warmUpMs = Number(chain.parameter('staking.warmUp'));
  if (!warmUpMs) return null;
  const [staking, countsInPolls] = await Promise.all([get('staking'), pollsCountNewStake()]);
  const epoch =
    height < staking.firstHeight &&
    (await get(`blocks/${height}`)
      .then((block) => get(`epochs/${block.epoch}`))
      .catch(() => null));
  // If the node has pruned the block, the current epoch gives the latest possible date.
  const endMs = epoch?.endTime ? Date.parse(epoch.endTime) : null;
  const atMs = (endMs ?? staking.nextElection.expected.atMs) + warmUpMs;
  return { atMs, countsInPolls };
}

/**
 * The part of an account's stake that cannot vote yet. Reinvested rewards are always warming up,
 * so a small difference does not count.
 * @param {Record<string, any>} stake
 */
export function warmingStake({ bonded, votingPower = bonded }) {
  const warming = BigInt(bonded) - BigInt(votingPower);
  return Number(chain.parameter('staking.warmUp')) && warming > BigInt(bonded) / 20n ? warming : 0n;
}

/**
 * When an account can first vote or, if it already can, when all of its new stake counts.
 * @type {(stake: Record<string, any>) => Promise<VotingStart | null>} null if nothing warms up
 */
export async function votingStart(stake) {
  if (!warmingStake(stake)) return null;
  const history = await list(`accounts/${stake.address}/history`, { kind: 'stake' }, 100);
  /** @param {Record<string, any>} event */
  const isBonding = ({ type }) => BONDING_EVENTS.includes(type);
  const bondings = history.filter(
    ({ height, events }) => height > stake.snapshot && events.some(isBonding),
  );
  return warmUpEnd(bondings.at(stake.votingPower === '0' ? -1 : 0)?.height);
}

/**
 * Says when bonded stake can vote.
 * @param {{parameter: (name: string) => unknown}} chain
 */
export function stakeVotes(chain) {
  const warmUpMs = Number(chain.parameter('staking.warmUp'));
  return warmUpMs ? `votes after a warm-up of ${duration(warmUpMs)}` : 'votes';
}

/** Matches `CommitteeStructure.handoverPeriod`. */
const HANDOVER_MS = 90 * 86_400_000;

/**
 * Without a recorded number, resignations may have left fewer members than the threshold.
 * @param {Record<string, any>} committee
 */
export const seatsOf = ({ seats, members, threshold }) =>
  seats ?? Math.max(members.length, threshold);

/**
 * Whether an election that opens now restructures a committee (“Restructuring” in the manual).
 * @type {(committee: Record<string, any>,
 *   plan: {seats: number, threshold: number, term?: number}) => boolean}
 */
export function isRestructuredBy({ seats, members, threshold, appointed, termEndMs }, plan) {
  const rest = termEndMs == null ? Infinity : termEndMs - chainNow();
  const cutsTerm = (plan.term || Infinity) < Math.min(rest, HANDOVER_MS);
  const keepsSeats = seats == null ? plan.seats >= members.length : plan.seats === seats;
  const endsAppointment = Boolean(appointed) && rest > HANDOVER_MS;
  return !keepsSeats || plan.threshold !== threshold || cutsTerm || endsAppointment;
}

/**
 * Whether an appointment fills a vacancy (“Competing votes” in the manual).
 * @type {(committee: Record<string, any>, roster: {members: string[], threshold: number}) =>
 *   boolean}
 */
export function hasVacancyFilledBy({ seats, members, threshold, appointed }, roster) {
  const sitting = [...members].map(({ account }) => account);
  const newcomers = roster.members.filter((each) => !sitting.includes(each)).length;
  const size = roster.members.length;
  const fits =
    sitting.length <= size && size <= (seats ?? Math.max(sitting.length, 2 * threshold - 1));
  const isMinor = newcomers > 0 && 2 * newcomers < size;
  return !appointed && roster.threshold === threshold && fits && isMinor;
}

/** @param {Record<string, any>} action */
export const isSeating = ({ type }) => type === 'electCommittee' || type === 'appointCommittee';

/**
 * Unlike the field `suspension`, this also holds before the vote.
 * @param {Record<string, any>} proposal
 */
export const isSuspension = ({ actions }) => actions?.[0]?.type === 'suspendCommittee';

/** @param {Record<string, any>} proposal */
export const isCharterPoll = ({ actions }) => actions?.[0]?.type === 'amendCharter';

/**
 * Only a ratification has the treasury as its proposer. Its receipt lacks `ratifies`.
 * @param {Record<string, any>} proposal
 */
export const isRatification = ({ proposer }) => proposer === chain.treasury;

/**
 * The power that a petition needs. For an election, the API's `needed` of the petition to reopen
 * keeps the formula of protocol version 5.
 * @type {(proposal: Record<string, any>, kind: string) => string}
 */
export const petitionNeeded = ({ petitions, election }, kind) =>
  (kind === 'reopen' && election?.ratification?.needed) || petitions[kind].needed;

/**
 * Whether an election's winners get a Yes/No vote, or already have one.
 * @param {Record<string, any>} proposal
 */
export const needsRatification = ({ election, petitions }) =>
  Boolean(election?.ratification && (election.ratification.required || petitions.reopened));

/** @param {Record<string, any>} proposal */
export const isLive = ({ status }) => ['draft', 'deposit', 'voting', 'queued'].includes(status);

/**
 * @type {(proposal: Record<string, any>, address?: string) => Record<string, any> | undefined}
 */
export const candidacyOf = ({ election }, address) =>
  [...(election?.candidates ?? [])].find(({ account }) => account === address);

/**
 * The candidate's deposit that an account can claim now.
 * @type {(proposal: Record<string, any>, address?: string) => bigint}
 */
export const candidateRefund = (proposal, address) =>
  isLive(proposal) ? 0n : BigInt(candidacyOf(proposal, address)?.deposit ?? 0);

/**
 * What one `claimDeposit` pays an account, as a depositor and as a candidate.
 * @type {(proposal: Record<string, any>, address: string,
 *   listDeposits: (path: string) => Promise<Record<string, any>[]>) => Promise<bigint>}
 */
export async function depositRefund(proposal, address, listDeposits) {
  const fifths = { all: 5n, fourFifths: 4n }[String(proposal.deposit.refund)] ?? 0n;
  const deposits = fifths ? await listDeposits(`gov/proposals/${proposal.id}/deposits`) : [];
  const own = BigInt(deposits.find(({ account }) => account === address)?.amount ?? 0);
  return (own * fifths) / 5n + candidateRefund(proposal, address);
}

/**
 * The proposals in an account's history that may owe it a refund.
 * @type {(address: string, history: {events: Record<string, any>[]}[]) => number[]}
 */
export function depositedIn(address, history) {
  const events = history
    .flatMap((item) => item.events)
    .filter(({ account, proposer, candidate }) => (account ?? proposer ?? candidate) === address);
  /** @param {string[]} types */
  const proposals = (...types) =>
    events.filter(({ type }) => types.includes(type)).map(({ proposal }) => proposal);
  const claimed = proposals('depositClaimed');
  const deposited = proposals('deposited', 'proposalSubmitted');
  return [
    ...new Set([...deposited.filter((id) => !claimed.includes(id)), ...proposals('nominated')]),
  ];
}

/** How many refunds one transaction claims. */
export const REFUNDS_MAX = 16;

/**
 * Whether the vote would get a second call if it ended now.
 * @param {{passing: boolean, secondCall?: {met: boolean}}} tally
 */
export const expectsSecondCall = ({ passing, secondCall }) => !passing && Boolean(secondCall?.met);

const PAYS_NOTHING = ['recallStream', 'suspendCommittee', 'upgrade'];
const SPENDS = ['spend', 'stream', 'budget', 'grant', 'vesting', 'recallStream'];
/** Protocol version 3 lists exclusions instead. */
const NEEDS_FULL_QUORUM = [
  'returnStake',
  'createContract',
  'callContract',
  'migrateContract',
  'setKeeper',
];

/**
 * Rules out a second call for a proposal that is not submitted yet. The ledger decides at the
 * opening.
 * @param {{parameter: (name: string) => unknown, protocolVersion: number}} chain
 * @param {{track: string, actions: {type: string, name?: string, value?: unknown}[],
 *   options?: unknown[]}} proposal
 */
export function mayGetSecondCall(chain, { track, actions, options }) {
  if (!Number(chain.parameter('gov.secondCall')) || track === 'fast') return false;
  if (hasRule(chain, 'needsQuorumToPay'))
    return !options?.length && actions.every(({ type }) => PAYS_NOTHING.includes(type));
  if (hasRule(chain, 'restrictsSecondCalls')) {
    const isLow = track === 'spend-S' || track === 'spend-M';
    return actions.every(
      ({ type }) =>
        ['upgrade', 'suspendCommittee'].includes(type) || (isLow && SPENDS.includes(type)),
    );
  }
  return actions.every(({ type, name = '', value }) => {
    if (track === 'constitution')
      return /^gov\.(?!fast|constitution)\w+(Quorum|MinYes)$/.test(name);
    if (name === 'staking.minSelfBond') return Number(value) <= Number(chain.parameter(name));
    return !NEEDS_FULL_QUORUM.includes(type);
  });
}

/**
 * Whether the ledger accepts an account's ballot. One without power can still override the
 * account's representatives.
 * @param {{power: string, ballot?: object | null, lent: {power: string}[]}} weight
 */
export const canCastBallot = ({ power, ballot, lent }) =>
  power !== '0' || (!ballot && lent.some((part) => part.power !== '0'));

/**
 * What withdrawing a proposal costs its proposer now.
 * @param {{parameter: (name: string) => unknown, protocolVersion: number}} chain
 * @param {{status: string, deposit: {missing: string}, history?: Step[],
 *   revisions?: object, election?: object}} proposal
 */
export function withdrawalCost(chain, { status, deposit, history, revisions, election }) {
  const fifth = 'A fifth of your deposit goes to the treasury';
  if (status === 'draft') return `${fifth}. You can claim the rest.`;
  if (status === 'deposit' && deposit.missing === '0') {
    const now = revisions
      ? `${fifth}, because it began as a draft.`
      : 'You can claim your deposit.';
    const later = election ? 'you cannot withdraw it' : 'withdrawing costs your whole deposit';
    return `${now} Once the vote opens, ${later}.`;
  }
  return hasRule(chain, 'refundsRaisedDeposits') && history?.at(-1)?.code === 'gov.deposit_rose'
    ? 'You can claim your whole deposit, because the required amount rose after it was met.'
    : 'Your own deposit goes to the treasury.';
}

// MARK: Drafts and comments

/** @typedef {Record<string, any>} Fields */

export const COMMENT_BYTES_MAX = 4_096;
/** The original and eight changes. */
export const REVISIONS_MAX = 9;

/** @param {number} byteCount */
export const commentCharge = (byteCount) =>
  ((BigInt(chain.parameter('gov.depositBase')) + 9_999n) / 10_000n) *
  BigInt(Math.ceil(byteCount / 1_024));

/** A session key's default daily limit: fees, plus 20 KiB of comments. */
export const defaultAllowance = () =>
  10n ** BigInt(Math.max(0, chain.decimals - 1)) +
  (hasCommunity(chain) ? commentCharge(20 * 1_024) : 0n);

/** @param {Fields} proposal */
export const isRevisable = ({ status, discussion, revisions, election }) =>
  status === 'draft' &&
  !election &&
  chainNow() < discussion.revisableUntilMs &&
  revisions.count < REVISIONS_MAX;

/**
 * What a proposer must add to reach the full deposit, or its minimum of a fifth.
 * @type {(required: bigint, deposited: bigint, isMinimum: boolean) => bigint}
 */
export function depositTopUp(required, deposited, isMinimum) {
  const target = isMinimum ? (required + 4n) / 5n : required;
  return target > deposited ? target - deposited : 0n;
}

/** Matches `Governance.depositorsMax`. */
const DEPOSITORS_MAX = 64n;

/**
 * The smallest contribution to an incomplete deposit (“Deposits” in the manual).
 * @type {(deposit: Fields, hasDeposited: boolean) => bigint}
 */
export function contributionMin(deposit, hasDeposited) {
  const missing = BigInt(deposit.missing);
  const part = (BigInt(deposit.required) + DEPOSITORS_MAX - 1n) / DEPOSITORS_MAX;
  const free = DEPOSITORS_MAX - BigInt(deposit.depositors);
  const share = hasDeposited || free <= 0n ? 0n : (missing + free - 1n) / free;
  const least = part < missing ? part : missing;
  return share > least ? share : least;
}

/**
 * Fast-track actions, slashing refunds and suspensions cannot be drafts or ranked options.
 * @param {Fields} kind from `/v1/gov/kinds`
 */
export const isDraftable = ({ track, action }) =>
  track !== 'fast' && !['returnStake', 'suspendCommittee'].includes(action);

// MARK: Approval votes

/** Matches `ApprovalTally.optionsMax`, which also limits an election's candidates. */
export const APPROVAL_OPTIONS_MAX = 32;

/** @type {(proposal: Fields) => Fields | undefined} */
export const roundOf = ({ actions = [] }) =>
  actions[0]?.type === 'fundingRound' ? actions[0] : undefined;

/** @type {(proposal: Fields) => Fields | undefined} */
export const approvalPollOf = ({ actions = [] }) =>
  actions[0]?.type === 'approvalPoll' ? actions[0] : undefined;

/**
 * What an approval ballot's indexes stand for: candidates, bids or a poll's options.
 * @type {(proposal: Fields) => Fields[] | undefined}
 */
export const choicesOf = (proposal) =>
  proposal.election?.candidates ?? roundOf(proposal)?.bids ?? approvalPollOf(proposal)?.options;

/** @param {Fields} proposal */
export const choiceNoun = (proposal) =>
  proposal.election ? 'candidate' : roundOf(proposal) ? 'bid' : 'option';

/** @type {(proposal: Fields, count: number) => string} such as `3 bids` */
export const choiceCount = (proposal, count) =>
  `${count} ${choiceNoun(proposal)}${count === 1 ? '' : 's'}`;

/**
 * Whether an election's vote opened, or would open, before protocol version 7. A receipt without
 * its archive has no count of either kind.
 * @param {Fields} proposal
 */
export function isCumulative(proposal) {
  if (!proposal.election?.seats) return false;
  if (!proposal.totalPower) return !hasRule(chain, 'hasApprovalVotes');
  return hasPart(proposal, 'timeline') && !proposal.tally.approval;
}

/**
 * The bids that a funding round pays, once its vote has passed.
 * @type {(proposal: Fields) => Fields[]}
 */
export function winningBids(proposal) {
  const round = roundOf(proposal);
  if (!round) return [];
  return [...(proposal.winners ?? [])].map((at) => ({ ...round.bids[at], asset: round.asset }));
}

const LABEL_BYTES_MAX = 64;

/**
 * Completes “The label …”, as `ProposalOption.check(approvalLabels:)` decides.
 * @type {(label: string, earlier: string[]) => string | undefined}
 */
export function approvalLabelProblem(label, earlier) {
  /** @param {string} text */
  const folded = (text) => text.replace(/[A-Z]/g, (letter) => letter.toLowerCase());
  if (!label) return 'is missing';
  if (utf8(label).length > LABEL_BYTES_MAX) return `is longer than ${LABEL_BYTES_MAX} bytes`;
  if (/^#|\p{Cc}/u.test(label)) return 'must be one line that does not start with #';
  return earlier.map(folded).includes(folded(label)) ? 'is used twice' : undefined;
}

/** @type {(proposal: Fields, approved: number[]) => string | undefined} */
export function approvalProblem(proposal, approved) {
  const choices = choicesOf(proposal);
  if (!choices || isCumulative(proposal)) return `Proposal ${proposal.id} is not an approval vote.`;
  const noun = choiceNoun(proposal);
  if (!approved.length) return `Tick at least one ${noun}, or vote No.`;
  const isValid = approved.every(
    (index, at) => index > (approved[at - 1] ?? -1) && index < choices.length,
  );
  return isValid ? undefined : `Name each ${noun} once, from 1 to ${choices.length}.`;
}

/**
 * Once a ranked or approval vote has finalists, no other option can win.
 * @type {(proposal: Fields, index: number) => boolean}
 */
export const hasLost = ({ tally }, index) => tally?.finalists?.includes(index) === false;

/** @type {(proposal: Fields, count: number) => string | false} */
export const fewTicksWarning = ({ election, tally }, count) =>
  Boolean(election) &&
  !tally.finalists &&
  count < Math.min(election.seats, election.candidates.length) &&
  `You tick ${count} for ${election.seats} seats, and vote against everyone else. Tick everyone you
  accept, or seats may stay empty.`;

/**
 * Replaces `fewTicksWarning` in a cumulative election.
 * @type {(proposal: Fields, count: number) => string | false}
 */
export const spreadWarning = ({ election: { threshold } }, count) =>
  count < threshold &&
  `You back fewer than ${threshold} candidates, but any ${threshold} members control the committee.
  If most voters do the same, a minority can win control, or nobody is seated.`;

/**
 * The candidates with the most votes, for an appointment after a failed election. The API's
 * `leaders` are only those who qualified.
 * @type {(proposal: Fields) => string[]}
 */
export const leadingCandidates = ({ election: { candidates, seats } }) =>
  [...candidates]
    .filter(({ votes }) => BigInt(votes) > 0n)
    .sort((one, other) => Number(BigInt(other.votes) - BigInt(one.votes)))
    .slice(0, seats)
    .map(({ account }) => account);

/**
 * Uses the profile's name, which is verified, rather than the account's label.
 * @type {(proposal: Fields, address: string) => import('../session.js').Identity}
 */
export function candidateIdentity(proposal, address) {
  /** @param {Fields} candidate */
  const identify = ({ account, profile }) =>
    profile?.name ? declaredIdentity(account, profile.name) : identityOf(account);
  const own = identify(candidacyOf(proposal, address) ?? { account: address });
  const name = nameKey(own.name ?? '');
  const others = [...proposal.election.candidates].filter(({ account }) => account !== address);
  if (others.some(({ account }) => resembles(account, address)))
    return { ...own, warning: 'Another candidate has a similar address' };
  const names = others.map(({ account, profile }) => profile?.name || identityOf(account).name);
  const isCopied = name && names.some((each) => nameKey(each ?? '') === name);
  return isCopied ? { ...own, warning: 'Another candidate has a similar name' } : own;
}

/**
 * In the last fifth of the nominations, nobody is displaced and nobody can withdraw.
 * @param {Fields} proposal
 */
export const areCandidatesLocked = ({ discussion }) => chainNow() >= discussion.revisableUntilMs;

/**
 * What a new candidate must deposit.
 * @param {{candidates: {deposit: string}[]}} election
 */
export function minimumDeposit({ candidates }) {
  const base = BigInt(chain.parameter('gov.depositBase'));
  if (candidates.length < APPROVAL_OPTIONS_MAX) return base;
  const displacing = candidates
    .map(({ deposit }) => 2n * BigInt(deposit))
    .reduce((least, each) => (each < least ? each : least));
  return displacing > base ? displacing : base;
}
