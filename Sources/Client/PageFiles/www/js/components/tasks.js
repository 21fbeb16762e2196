// The home page's to-do list, for all accounts in this browser.

import { rightsOf } from '../client/accounts/authority.js';
import { chainNow } from '../client/clock.js';
import { candidacyOf, isSeating, stakeVotes } from '../client/governance/governance.js';
import * as check from '../client/light/answers.js';
import { proven } from '../client/light/seal.js';
import { gather, get, list } from '../client/node.js';
import { hasCommittees } from '../client/protocol.js';
import {
  accounts,
  actAs,
  chain,
  maturedStake,
  me,
  membershipIn,
  memberships,
  nativeOf,
} from '../client/session.js';
import { date, left } from '../client/text/format.js';
import {
  candidateClaims,
  claimsOf,
  dueMilestones,
  wardsOf,
} from '../client/transactions/pending.js';
import { html } from './dom.js';
import { act, button, icon, listed, prose, section, small, soft, userText, who } from './parts.js';
import { titleOf } from './proposals.js';
import { amountOf } from './say.js';
import { sure } from './verification.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {[subject: string, detail: unknown, button: string, path: string]} Task */
/**
 * @typedef {{owner: Fields, wallet: Fields | null, votes: Fields[] | null,
 *   motions?: Fields[] | null, terms?: Fields[] | null}} Agenda null: failed
 */

/** An election with nominations, a vote and a timelock takes several weeks. */
const TERM_NOTICE_MS = 45 * 86_400_000;

/** A committee's own tasks, such as milestones, appear while it is the active account. */
const owners = () => (me?.member ? [...accounts, me] : accounts);

/** @param {string} address */
function loadWallet(address) {
  const recent = list(`accounts/${address}/history`, {}, 100);
  const streams = list('streams', { recipient: address });
  return gather({
    account: rightsOf(address),
    wards: wardsOf(recent),
    claims: claimsOf(address, recent, streams),
    milestones: streams.then((all) => dueMilestones(address, all)),
    stake: proven(`accounts/${address}/stake`, { limit: 100 }, check.about(address, check.stake)),
  });
}

/** The names of the committees whose members are being decided. */
async function contestedCommittees() {
  const statuses = ['draft', 'deposit', 'voting', 'queued'];
  const lists = await Promise.all(statuses.map((status) => list('gov/proposals', { status }, 100)));
  return lists
    .flat()
    .filter(({ status, deposit }) => status !== 'deposit' || deposit.missing === '0')
    .flatMap(({ actions }) => [...actions].filter(isSeating).map(({ name }) => name));
}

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
 * @returns {Promise<Agenda[]>}
 */
export function loadTasks(recall, voting) {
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
    owners().map((owner) =>
      gather({
        owner,
        wallet: recall(`wallet.${owner.address}`, () =>
          loadWallet(owner.address).catch(() => null),
        ),
        motions:
          hasCommittees(chain) && !owner.member
            ? recall(
                `motions.${owner.address}`,
                () => list(`accounts/${owner.address}/motions`, {}, 100),
                'gov',
              ).catch(() => null)
            : [],
        votes: votesOf(owner.address).catch(() => null),
        terms: endingTerms(owner.address, () =>
          recall('contested', contestedCommittees, 'gov'),
        ).catch(() => null),
      }),
    ),
  );
}

/** @type {(account: Fields) => Task[]} */
function securityTasks({ address, change, recovery }) {
  const isRecovering = recovery?.votes.length > 0 || (recovery?.authority && !recovery.stopped);
  if (!change && !isRecovering) return [];
  const detail = [icon('alert', 'care'), ' Control of ', who(address), ' may change.'];
  return [[change ? 'Pending key change' : 'Account recovery', detail, 'Review', 'wallet']];
}

/** @type {(proposals: Fields[]) => Task[]} */
function voteTasks(proposals) {
  const due = proposals
    .filter(({ mine }) => mine && !mine.ballot && mine.power !== '0')
    .sort((one, other) => one.endsAtMs - other.endsAtMs);
  if (!due.length) return [];
  const [first] = due;
  const subject = due.length > 1 ? `${due.length} votes to cast` : '1 vote to cast';
  const detail = ['Next: ', userText(titleOf(first)), `, ${left(first.endsAtMs)}`];
  return [[subject, detail, 'Vote', `proposals/${first.id}`]];
}

/** @type {(agenda: Agenda) => Task[]} */
const motionTasks = ({ owner, motions }) =>
  (motions ?? [])
    .filter(({ executable, awaiting }) => executable || awaiting.includes(owner.address))
    .filter(({ committee }) => !membershipIn(committee)?.termEnded)
    .sort((one, other) => one.expiresMs - other.expiresMs)
    .map(({ id, executable, title, committee, expiresMs }) => [
      executable ? 'Motion to execute' : 'Motion to approve',
      [userText(title), ' in ', who(committee), `, ${left(expiresMs)}`],
      'Review',
      `motions/${id}`,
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

/** @type {(claim: import('../client/transactions/pending.js').Claim) => Task} */
const claimTask = ({ text, path, amount, asset }) => [
  text,
  amount ? sure(null, amountOf(amount, asset)) : 'Deposit refund',
  'Claim',
  path,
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
  ],
  'Review',
  `streams/${stream.id}`,
];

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

/**
 * Only for a person with no stake in any account: a multisig that just pays bills needs none.
 * @type {(agenda: Agenda, all: Agenda[]) => Task[]}
 */
function firstSteps(agenda, all) {
  if (all.some(({ wallet }) => wallet?.stake.bonded !== '0' || stakeClaims(wallet.stake).length))
    return [];
  const funded = all.filter(({ wallet }) => nativeOf(wallet?.account) !== '0');
  const candidates = funded.length ? funded : all;
  if (agenda !== (candidates.find(({ owner }) => owner.id === me?.id) ?? candidates[0])) return [];
  return funded.length
    ? [['Stake to vote', `Stake earns rewards and ${stakeVotes(chain)}.`, 'Stake', 'validators']]
    : [['Get tokens', `You need ${chain.symbol} to stake and vote.`, 'Receive', 'wallet']];
}

/**
 * The most urgent kind comes first.
 * @type {((agenda: Agenda, all: Agenda[]) => Task[])[]}
 */
const TASK_KINDS = [
  ({ wallet }) => (wallet ? [wallet.account, ...wallet.wards].flatMap(securityTasks) : []),
  ({ votes }) => voteTasks(votes ?? []),
  motionTasks,
  ({ terms }) => terms?.map(termTask) ?? [],
  ({ wallet }) => wallet?.milestones.map(milestoneTask) ?? [],
  ({ wallet }) => (wallet ? [...wallet.claims.map(claimTask), ...stakeClaims(wallet.stake)] : []),
  firstSteps,
];

/** @param {{owner: Fields, task: Task}} entry */
function row({ owner, task: [subject, detail, label, path] }) {
  if (owners().length < 2)
    return html`<b>${prose(subject)}</b><p>${detail}</p>${act(label, path, subject)}`;
  // A button, because links can come from anyone and must not choose the signing account.
  const open = async () => {
    if (owner.id !== me.id) await actAs(owner.id);
    location.hash = `#/${path}`;
  };
  return html`<b>${prose(subject)}</b><div><p>${detail}</p>
    ${small(['As ', who(owner.address)])}</div>
    ${button(html`${label}<span class="hear"> as ${owner.name}: ${subject}</span>`, open, 'plain slim')}`;
}

/** @type {(election: Fields) => Task} */
const nominationTask = (election) => [
  'Nominations open',
  [userText(titleOf(election)), `, ${left(election.discussion.untilMs)}`],
  'Stand',
  `proposals/${election.id}`,
];

/** @type {(agenda: Agenda, proposals: Fields[]) => Task[]} */
function electionTasks({ owner, wallet }, proposals) {
  // A pruning node has dropped the nomination from the history by the time the election ends.
  const known = [...(wallet?.claims ?? [])].map(({ path }) => path);
  const claims = candidateClaims(proposals, owner.address).filter(
    ({ path }) => !known.includes(path),
  );
  // Standing is optional, so only the active account is invited.
  const open =
    owner.id !== me?.id || owner.member
      ? []
      : proposals.filter(
          (each) => each.election && each.status === 'draft' && !candidacyOf(each, owner.address),
        );
  return [...claims.map(claimTask), ...open.map(nominationTask)];
}

/**
 * @param {Agenda[]} agendas from `loadTasks`
 * @param {Fields[]} [proposals] drafts and recent proposals
 */
export function taskList(agendas, proposals = []) {
  /** @type {typeof TASK_KINDS} */
  const kinds = [...TASK_KINDS, (agenda) => electionTasks(agenda, proposals)];
  const entries = kinds.flatMap((tasksOf) =>
    agendas.flatMap((each) => tasksOf(each, agendas).map((task) => ({ owner: each.owner, task }))),
  );
  const failed = agendas.filter(
    ({ wallet, votes, motions, terms }) => !wallet || !votes || motions === null || terms === null,
  );
  if (!entries.length && !failed.length) return null;
  return section('tasks', 'To do', [
    listed('voices', entries, row),
    failed.map(({ owner }) =>
      soft(['Could not check all tasks for ', who(owner.address), '. Reload to retry.']),
    ),
  ]);
}
