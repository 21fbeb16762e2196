// The home page's to-do list, for all accounts in this browser and their committees.

import { check, hasCommittees, isReady, toHex } from '../client/index.js';
import {
  isKeyReplaced,
  recoveryProgress,
  requestedRecovery,
  rightsOf,
} from '../model/accounts/authority.js';
import { chainNow } from '../model/clock.js';
import {
  candidacyOf,
  isSeating,
  stakeVotes,
  votingStart,
  votingStartText,
} from '../model/governance/governance.js';
import { markRead, unreadReplies } from '../model/governance/replies.js';
import {
  motionsFor,
  needsWait,
  pendingActions,
  pendingMilestone,
  undecidedProposals,
} from '../model/governance/roles.js';
import { isNewSeat } from '../model/governance/seats.js';
import { proven } from '../model/light/seal.js';
import { gather, get, list } from '../model/node.js';
import {
  accounts,
  actAs,
  chain,
  isMine,
  maturedStake,
  me,
  membershipIn,
  memberships,
  nativeOf,
  personalAddress,
  trustedMemberships,
} from '../model/session.js';
import { date, left } from '../model/text/format.js';
import { claimsOf, dueMilestones, wardsOf } from '../model/transactions/pending.js';
import { html } from './dom.js';
import {
  act,
  asked,
  bdi,
  button,
  icon,
  link,
  listed,
  paragraph,
  prose,
  section,
  small,
  soft,
  userText,
  who,
} from './parts.js';
import { titleOf } from './proposals.js';
import { recoveryText } from './rights.js';
import { amountOf } from './say.js';
import { sure } from './verification.js';

/** @typedef {Record<string, any>} Fields */
/**
 * @typedef {[subject: string, detail: unknown, button: string, path: string,
 *   onOpen?: () => Promise<void>]} Task
 */
/**
 * @typedef {{owner: Fields, wallet: Fields | null, votes: Fields[] | null,
 *   motions?: Fields[] | null, terms?: Fields[] | null, pending?: Fields[] | null,
 *   hasUnlistedMotion?: boolean}} Agenda
 *   null: failed
 */

/** Leaves time for an election, and for an appointment if that fails. Matches `termLead`. */
const TERM_NOTICE_MS = 80 * 86_400_000;

/**
 * The recovery that a wallet has asked for, until the account is added to this browser.
 * @param {Fields} owner
 */
async function loadRecovery({ address, publicKey }) {
  const account = requestedRecovery(address);
  if (!account || !publicKey || isMine(account)) return undefined;
  const key = toHex(publicKey);
  return { account, key, progress: await recoveryProgress(await rightsOf(account), key) };
}

/** @type {(owner: Fields, newest?: Promise<{items: Fields[]}>) => Promise<Fields>} */
async function loadWallet(owner, newest) {
  const { address } = owner;
  const proposals = (await newest)?.items;
  const recent = list(`accounts/${address}/history`, {}, 100);
  const streams = list('streams', { recipient: address });
  const path = `accounts/${address}/stake`;
  const stake = proven(path, { limit: 100 }, check.about(address, check.stake));
  return gather({
    account: rightsOf(address),
    recovery: loadRecovery(owner),
    wards: wardsOf(recent),
    claims: claimsOf(address, recent, streams, proposals),
    replies: unreadReplies(address, recent, proposals).catch(() => null),
    milestones: streams.then((all) => dueMilestones(address, all)),
    stake,
    start: stake.then((each) => (each.votingPower === '0' ? votingStart(each) : null)),
  });
}

/** The names of the committees whose members are being decided. */
const contestedCommittees = async () =>
  (await undecidedProposals()).flatMap(({ actions }) =>
    [...actions].filter(isSeating).map(({ name }) => name),
  );

/**
 * A member's committees whose term ends soon, or has just ended, without a membership vote.
 * @type {(member: string, contested: () => Promise<string[]>) => Promise<Fields[]>}
 */
async function endingTerms(member, contested) {
  /** @type {Fields[]} */
  const ending = memberships.filter(
    (/** @type {Fields} */ each) =>
      each.member === member &&
      each.termEndMs != null &&
      Math.abs(each.termEndMs - chainNow()) <= TERM_NOTICE_MS,
  );
  const names = ending.length ? await contested() : [];
  return ending.filter(({ name }) => !names.includes(name));
}

/**
 * @param {(name: string, ask: () => Promise<any>, topic?: string) => Promise<any>} recall
 * @param {Promise<{items: Fields[]}>} voting the verified open votes, as the active account sees them
 * @param {Promise<{items: Fields[]}>} [newest] the latest proposals
 * @returns {Promise<Agenda[]>}
 */
export async function loadTasks(recall, voting, newest) {
  const trusted = await trustedMemberships(recall).catch(() => null);
  // One agenda for each committee, preferably as the active account.
  const committees = [...new Set(trusted?.map(({ address }) => address))].map((address) => {
    const own = (trusted ?? []).filter((each) => each.address === address);
    return own.find(({ member }) => member === personalAddress()) ?? own[0];
  });
  /** @param {string} voter */
  const votesOf = async (voter) => {
    const { items } = await voting;
    if (voter === me.address || !items.length) return items;
    const query = { status: 'voting', voter, limit: 100 };
    /** @type {{items: Fields[]}} */
    const own = await recall(`votes.${voter}`, () => get('gov/proposals', query), 'gov');
    return items.map((each) => ({
      ...each,
      mine: own.items.find(({ id }) => id === each.id)?.mine,
    }));
  };
  return Promise.all(
    [...accounts, ...committees].map((owner) =>
      gather({
        owner,
        wallet: recall(`wallet.${owner.address}`, () =>
          loadWallet(owner, newest).catch(() => null),
        ),
        motions:
          hasCommittees(chain) && !owner.member
            ? trusted &&
              recall(
                `motions.${owner.address}`,
                () => motionsFor(owner.address, trusted),
                'gov',
              ).catch(() => null)
            : [],
        hasUnlistedMotion: memberships.some(
          ({ id, member, elected, queue }) =>
            member === owner.address &&
            !elected &&
            queue?.length &&
            trusted?.every((each) => each.id !== id),
        ),
        votes: votesOf(owner.address).catch(() => null),
        terms: endingTerms(owner.address, () =>
          recall('contested', contestedCommittees, 'gov'),
        ).catch(() => null),
      }).then((agenda) => withPending(/** @type {Agenda} */ (agenda), recall)),
    ),
  );
}

/**
 * Each open motion costs a request, so they load only if they could replace a task.
 * @type {(agenda: Agenda, recall: Function) => Promise<Agenda>}
 */
async function withPending(agenda, recall) {
  const { address, member } = agenda.owner;
  const kinds = [voteTasks, milestoneTasks, claimTasks];
  if (!member || !kinds.some((tasksOf) => tasksOf(agenda).length)) return agenda;
  const request = recall(`pending.${address}`, () => pendingActions(address), 'gov');
  return { ...agenda, pending: await request.catch(() => null) };
}

/** @type {(account: Fields) => Task[]} */
function securityTasks(account) {
  const { address, change, recovery, isWard } = account;
  const agreed = recovery?.authority && !recovery.stopped && recovery;
  if (!change && !agreed && !recovery?.votes.length) return [];
  const times = [change?.atMs, agreed?.atMs].filter(Number.isFinite);
  const when = times.length > 0 && [
    ' on ',
    sure(account, date(Math.min(...times))),
    isWard ? '. Call its owner to confirm' : '. If you did not request this, stop it',
  ];
  const detail = [icon('alert', 'care'), ' Control of ', who(address), ' may change', when, '.'];
  return [[change ? 'Pending key change' : 'Account recovery', detail, 'Review', 'wallet']];
}

/** @type {(request: Fields) => Task} */
function recoveryTask({ account, key, progress }) {
  const detail = [who(account), html`<br>`, recoveryText(progress)];
  const subject = progress.stage === 'done' ? 'Account recovered' : 'Recovery under way';
  return [subject, detail, 'Open', asked('recovery', { account, key })];
}

/** @type {Task} */
const REPLACED_TASK = ['Key replaced', 'This wallet can no longer sign.', 'Review', 'wallet'];

/**
 * Whether an open motion already does this. That motion is then the task.
 * @type {(agenda: Agenda, type: RegExp, fields?: Fields) => boolean}
 */
const isPending = ({ pending }, type, fields = {}) =>
  (pending ?? []).some(
    (action) =>
      type.test(action.type) && Object.keys(fields).every((key) => action[key] === fields[key]),
  );

/** @type {(agenda: Agenda) => Task[]} */
function voteTasks(agenda) {
  const due = (agenda.votes ?? [])
    .filter(({ id }) => !isPending(agenda, /^cast/, { proposal: id }))
    .filter(({ mine }) => mine && !mine.ballot && mine.power !== '0')
    .sort((one, other) => one.endsAtMs - other.endsAtMs);
  if (!due.length) return [];
  const [first] = due;
  const subject = due.length > 1 ? `${due.length} votes to cast` : '1 vote to cast';
  const detail = ['Next: ', userText(titleOf(first)), `, ${left(first.endsAtMs)}`];
  return [[subject, detail, 'Vote', `proposals/${first.id}`]];
}

/**
 * What a member must do about a motion. One that is approved and waits needs nothing.
 * @type {(motion: Fields, member: string) => string | false}
 */
function motionSubject(motion, member) {
  const { awaiting, approvals, threshold, wait } = motion;
  if (isReady(motion)) return 'Motion to execute';
  if (needsWait(motion) && approvals.includes(member)) return 'Motion to approve again';
  const isApproved = wait && approvals.length >= threshold;
  return !isApproved && awaiting.includes(member) && 'Motion to approve';
}

/** @param {Fields} motion */
const motionDeadline = ({ due, wait, expiresMs }) =>
  due ? Math.min(wait.lapseMs, expiresMs) : expiresMs;

/**
 * A committee's motions whose waits have ended are one task, which starts with the most urgent.
 * @type {(agenda: Agenda) => Task[]}
 */
function motionTasks({ owner: { address }, motions }) {
  const open = (motions ?? [])
    .filter((each) => motionSubject(each, address) && !membershipIn(each.committee)?.termEnded)
    .sort((one, other) => motionDeadline(one) - motionDeadline(other) || one.id - other.id);
  return open.flatMap((motion) => {
    const { id, title, committee } = motion;
    const group = motion.due
      ? open.filter((each) => each.due && each.committee === committee)
      : [motion];
    if (group[0] !== motion) return [];
    const isAlone = group.length === 1;
    /** @type {Task} */
    const task = [
      isAlone ? `${motionSubject(motion, address)}` : `${group.length} motions to execute`,
      [
        !isAlone && 'Next: ',
        userText(title),
        ' in ',
        who(committee),
        `, ${left(motionDeadline(motion))}`,
      ],
      'Review',
      `motions/${id}`,
    ];
    return [task];
  });
}

/** @type {(agenda: Agenda) => Task[]} */
const seatTasks = ({ owner }) =>
  memberships
    .filter((each) => each.member === owner.address && !each.termEnded && isNewSeat(each))
    .map(({ address, appointed, termEndMs }) => [
      appointed === false ? 'You were elected' : 'You were appointed',
      [
        'You have a seat on ',
        who(address),
        termEndMs != null && [' until ', sure(null, date(termEndMs))],
        '.',
      ],
      'Open',
      `committees/${address}`,
    ]);

/** @type {(committee: Fields) => Task} */
const termTask = ({ address, name, appointed, termEnded, termEndMs }) => [
  termEnded ? 'Term has ended' : 'Term ends soon',
  [
    who(address),
    ' can pay nothing after ',
    sure(null, date(termEndMs)),
    ', and no membership vote is under way.',
  ],
  'Propose',
  `propose/${appointed ? 'appoint' : 'election'}?name=${name}`,
];

/** @type {(milestone: Fields) => Task} */
const milestoneTask = ({ stream, label, unpaid }) => [
  'Milestone to approve',
  [
    userText(label),
    ': ',
    sure(null, amountOf(unpaid, stream.asset)),
    ' for ',
    who(stream.recipient),
    '. Approve when delivered.',
  ],
  'Review',
  `streams/${stream.id}`,
];

/** @type {(agenda: Agenda) => Task[]} */
const milestoneTasks = ({ wallet, pending }) =>
  [...(wallet?.milestones ?? [])]
    .filter(({ stream }) => !pendingMilestone(pending ?? [], stream))
    .map(milestoneTask);

/** @type {(address: string, replies: import('../model/governance/replies.js').Replies) => Task} */
function replyTask(address, replies) {
  const { proposal, numbers } = replies;
  return [
    numbers.length > 1 ? `${numbers.length} replies to you` : '1 reply to you',
    ['On ', userText(titleOf(proposal))],
    'Read',
    `proposals/${proposal.id}?comment=${numbers.at(-1)}`,
    // Reading must work with a full disk. The task then stays.
    () => markRead(address, replies).catch(() => {}),
  ];
}

/** @type {(stake: any) => Task[]} */
function stakeClaims(stake) {
  const due = [
    // No proof covers whether unbonding has ended.
    ['Unbonded stake', maturedStake(stake), null],
    ['Staking rewards', BigInt(stake.claimable), stake],
  ];
  return due
    .filter(([, amount]) => amount > 0n)
    .map(([name, amount, from]) => [name, sure(from, chain.staked(amount)), 'Claim', 'do/collect']);
}

/** @type {(agenda: Agenda) => Task[]} */
function claimTasks(agenda) {
  if (!agenda.wallet) return [];
  /** @type {import('../model/transactions/pending.js').Claim[]} */
  const claims = agenda.wallet.claims;
  /** @type {Task[]} */
  const tasks = claims
    .filter(({ stream, proposals }) =>
      proposals
        ? !proposals.every((proposal) => isPending(agenda, /^claimDeposit$/, { proposal }))
        : !isPending(agenda, /^claimStream$/, { stream }),
    )
    .map(({ text, path, amount, asset }) => [
      text,
      sure(null, amountOf(amount, asset)),
      'Claim',
      path,
    ]);
  return isPending(agenda, /^claimStake$/)
    ? tasks
    : [...tasks, ...stakeClaims(agenda.wallet.stake)];
}

/**
 * Anyone can list an account as a member, so this is no task and has none of the committee's text.
 * @param {Agenda[]} agendas
 */
export const unlistedMotionNotice = (agendas) =>
  agendas.some(({ hasUnlistedMotion }) => hasUnlistedMotion) &&
  soft(['A committee that lists you has an open motion. ', link('committees', 'See committees')]);

/** @param {Agenda} agenda */
const hasOpenVote = ({ votes }) => votes?.some(({ mine }) => mine && mine.power !== '0');

/** @param {Agenda[]} agendas */
export function votingStartNotice(agendas) {
  const start = agendas.find(({ owner }) => owner.address === me?.address)?.wallet?.start;
  return start && paragraph(votingStartText(start));
}

/** @type {Task} */
const POLL_TASK = ['Try voting', 'Open a sample vote for your test wallet.', 'Start', 'try'];

/** @param {Agenda[]} agendas */
export const hasNothing = (agendas) =>
  agendas.length > 0 &&
  agendas.every(({ wallet }) => wallet?.stake.bonded === '0' && nativeOf(wallet.account) === '0');

/** @type {Record<string, Task>} */
const SETUP_TASKS = {
  invite: ['Finish joining', 'You have not accepted your invitation yet.', 'Continue', 'invite'],
  discover: ['Find your account', 'Another account lists your key.', 'Review', 'discover'],
};

/**
 * Only for a person with no stake in any account: a multisig that just pays bills needs none.
 * @type {(agenda: Agenda, agendas: Agenda[], setup: string) => Task[]}
 */
function firstSteps(agenda, agendas, setup) {
  const all = agendas.filter(({ owner }) => !owner.member);
  if (all.some(({ wallet }) => wallet?.recovery)) return [];
  if (all.some(({ wallet }) => wallet?.stake.bonded !== '0' || stakeClaims(wallet.stake).length))
    return [];
  const funded = all.filter(({ wallet }) => nativeOf(wallet?.account) !== '0');
  const candidates = funded.length ? funded : all;
  if (agenda !== (candidates.find(({ owner }) => owner.id === me?.id) ?? candidates[0])) return [];
  if (setup) return [SETUP_TASKS[setup]];
  return funded.length
    ? [['Stake to vote', `Stake earns rewards and ${stakeVotes(chain)}.`, 'Stake', 'validators']]
    : [
        [
          'Get tokens',
          [
            `You need ${chain.symbol} to stake and vote. Lost an account? `,
            link('recovery', 'Ask your guardians'),
            '.',
          ],
          'Receive',
          'wallet',
        ],
      ];
}

/**
 * The tasks of an account that can sign. The most urgent kind comes first.
 * @type {((agenda: Agenda, all: Agenda[], setup: string) => Task[])[]}
 */
const TASK_KINDS = [
  ({ wallet }) => (wallet?.recovery ? [recoveryTask(wallet.recovery)] : []),
  voteTasks,
  motionTasks,
  seatTasks,
  ({ terms }) => terms?.map(termTask) ?? [],
  milestoneTasks,
  ({ owner, wallet }) => [...(wallet?.replies ?? [])].map((each) => replyTask(owner.address, each)),
  claimTasks,
  firstSteps,
  (agenda) =>
    agenda.owner.id === me?.id && me.testChain && !hasOpenVote(agenda) ? [POLL_TASK] : [],
];

/** @param {{owner: Fields, task: Task}} entry */
function row({ owner, task: [subject, detail, label, target, onOpen] }) {
  // A committee's tasks open motions, which its member signs without switching to the committee.
  const mustSwitch = me && (owner.member ? owner.member !== personalAddress() : owner.id !== me.id);
  const signer = accounts.find(({ address }) => address === owner.member) ?? owner;
  const path =
    owner.member && !onOpen
      ? `${target}${target.includes('?') ? '&' : '?'}as=${owner.address}`
      : target;
  const isNamed = accounts.length > 1 || owner.member || mustSwitch;
  const about = `${isNamed ? `as ${owner.name}: ` : ''}${subject}`;
  const role = owner.member ? who(owner.address) : bdi(owner.name);
  // A button, because links can come from anyone and must not choose the signing account.
  const open = async () => {
    if (mustSwitch) await actAs(signer.id);
    await onOpen?.();
    location.hash = `#/${path}`;
  };
  const control =
    mustSwitch || onOpen
      ? button(html`${label}<span class="hear"> ${about}</span>`, open, 'plain slim')
      : act(label, path, about);
  return html`<div><b>${prose(subject)}</b><p class="small">${detail}</p>
    ${(mustSwitch || owner.member) && small(['As ', role])}</div> ${control}`;
}

/** @type {(election: Fields) => Task} */
const nominationTask = (election) => [
  'Nominations open',
  [userText(titleOf(election)), `, ${left(election.discussion.untilMs)}`],
  'Stand',
  `proposals/${election.id}`,
];

/** @type {(agenda: Agenda, drafts: Fields[]) => Task[]} */
function electionTasks({ owner: { address } }, drafts) {
  // Standing is optional, so only the active person is invited.
  if (address !== personalAddress()) return [];
  return drafts.filter((each) => each.election && !candidacyOf(each, address)).map(nominationTask);
}

/**
 * @param {Agenda[]} agendas from `loadTasks`
 * @param {Fields[]} [drafts]
 * @param {string} [setup] a key of `SETUP_TASKS`
 */
export function taskList(agendas, drafts = [], setup = '') {
  /** @type {typeof TASK_KINDS} */
  const kinds = [...TASK_KINDS, (agenda) => electionTasks(agenda, drafts)];
  const replaced = agendas
    .filter(({ wallet }) => wallet && isKeyReplaced(wallet.account))
    .map(({ owner }) => owner);
  const able = agendas.filter(
    ({ owner }) => !replaced.some(({ address }) => address === (owner.member ?? owner.address)),
  );
  const entries = [
    ...agendas.flatMap(({ owner, wallet }) =>
      (wallet ? [wallet.account, ...wallet.wards] : [])
        .flatMap(securityTasks)
        .map((task) => ({ owner, task })),
    ),
    ...replaced.map((owner) => ({ owner, task: REPLACED_TASK })),
    ...kinds.flatMap((tasksOf) =>
      able.flatMap((each) =>
        tasksOf(each, able, setup).map((task) => ({ owner: each.owner, task })),
      ),
    ),
  ];
  const failed = agendas.filter(
    ({ wallet, votes, motions, terms, pending }) =>
      !wallet || !votes || [motions, terms, pending, wallet.replies].includes(null),
  );
  if (!entries.length && !failed.length) return null;
  return section('tasks', 'To do', [
    listed('tasks', entries, row),
    failed.map(({ owner }) =>
      soft(['Could not check all tasks for ', who(owner.address), '. Reload to retry.']),
    ),
  ]);
}
