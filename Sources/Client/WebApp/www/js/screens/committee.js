// A committee's motions, members and funds. `?members` is the form to change its members.

import { checkStream, committees, hasOversight, hasRule } from '../client/index.js';
import { rightsOf } from '../model/accounts/authority.js';
import { chainNow } from '../model/clock.js';
import { afterWait, undecidedProposals } from '../model/governance/roles.js';
import { markSeatSeen } from '../model/governance/seats.js';
import { allowsUnprovenMotions, committeeOf, proven, provenList } from '../model/light/seal.js';
import { gather, get, list } from '../model/node.js';
import {
  actAs,
  chain,
  chooseCommittee,
  identityOf,
  learnCommittees,
  membershipIn,
} from '../model/session.js';
import { capital, date, exactDuration, inUnits, left } from '../model/text/format.js';
import { streamKind } from '../model/treasury/streams.js';
import { resignationRisk, rosterFlags, rosterForm, termText } from '../components/committees.js';
import { costNotice } from '../components/costs.js';
import { html } from '../components/dom.js';
import { handOver } from '../components/forms.js';
import {
  avatarAndName,
  button,
  caution,
  column,
  copy,
  goTo,
  heading,
  icon,
  link,
  listed,
  lookalikeWarning,
  mono,
  more,
  numbered,
  paragraph,
  paragraphs,
  section,
  small,
  soft,
  streamName,
  terminal,
  terms,
  userText,
  who,
  whoAt,
} from '../components/parts.js';
import { amountOf, series, trackName } from '../components/say.js';
import { streamTable } from '../components/stream-table.js';
import { requireCommittees } from '../components/unavailable.js';
import { markedOnce, sure } from '../components/verification.js';
import { waitStanding } from '../components/waiting.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../model/treasury/streams.js').Stream} Stream */

/** A full queue. */
const MOTIONS_MAX = 256;
const HISTORY_PAGE_SIZE = 50;
/** Each dry run counts against the node's rate limit. */
const DRY_RUNS_MAX = 20;

/** @type {(id: string, query: object) => Promise<Fields>} */
const provenMotions = (id, query) =>
  proven(`committees/${id}/motions`, query, (/** @type {[Fields, never, never]} */ ...input) =>
    committees.checkMotions(id, ...input),
  );

/**
 * The open motions, and the unverified dry runs of those that expire first.
 * @param {string} id
 */
async function loadQueue(id) {
  /** @type {any} */
  const request = (/** @type {string} */ _, /** @type {object} */ query) =>
    provenMotions(id, query);
  const motions = await list('', { status: 'open' }, MOTIONS_MAX, request);
  const urgent = motions.toSorted((one, other) => one.expiresMs - other.expiresMs);
  /** @type {(motion: Fields) => Promise<[number, Fields | undefined]>} */
  const dryRun = async (motion) => [
    motion.id,
    await get(`motions/${motion.id}/dry-run`, afterWait(motion), { isOptional: true }).catch(
      () => undefined,
    ),
  ];
  return {
    motions,
    dryRuns: new Map(await Promise.all(urgent.slice(0, DRY_RUNS_MAX).map(dryRun))),
  };
}

/**
 * A page with a proof omits the motions that left the state before protocol version 5, so those
 * come from a page without one, and stay unverified. A chain without such motions shows only the
 * page with the proof.
 * @type {(id: string, cursor: string | null) => Promise<Fields>}
 */
async function loadHistory(id, cursor) {
  const query = { archived: 1, limit: HISTORY_PAGE_SIZE, cursor };
  const { items, next } = await get(`committees/${id}/motions`, query);
  const page = await provenMotions(id, query);
  const verified = new Map([...page.items].map((each) => [each.id, each]));
  /** @param {Fields[]} motions */
  const ended = (motions) => motions.filter(({ status }) => status !== 'open');
  const merged = ended([...items].map((each) => verified.get(each.id) ?? each));
  if (merged.every((each) => verified.has(each.id)) || (await allowsUnprovenMotions()))
    return { items: merged, next };
  return { items: ended([...page.items]), next: page.next };
}

/** @param {Stream[]} streams */
const budgetsIn = (streams) => streams.filter((stream) => streamKind(stream) === 'Budget');

/**
 * The undecided proposals that would give a committee its first budget. Unverified.
 * @type {(id: string, streams: Stream[]) => Promise<number[]>}
 */
async function proposedBudgets(id, streams) {
  if (budgetsIn(streams).length) return [];
  /** @param {Fields} action */
  const isOwn = ({ type, manager }) => type === 'budget' && manager === id;
  const proposals = await undecidedProposals().catch(() => []);
  return proposals.filter(({ actions }) => actions.some(isOwn)).map((each) => each.id);
}

/** @param {Fields} page */
export function load({ id, query, recall }) {
  requireCommittees();
  const fetchAll = () => {
    const streams = provenList('streams', { recipient: id }, 100, checkStream);
    return gather({
      committee: committeeOf(id),
      queue: loadQueue(id),
      history: loadHistory(id, query.get('cursor')),
      account: rightsOf(id),
      opensAtMs: openingDelayEnd(),
      streams,
      proposed: streams.then((all) => proposedBudgets(id, all)),
      own: learnCommittees(0).then(() => markSeatSeen(membershipIn(id))),
    });
  };
  return recall('committee', fetchAll, 'gov');
}

/** @type {(committee: Fields, action: Fields, draft: Fields) => void} */
const review = ({ address }, action, draft) =>
  handOver('actions', {
    sender: address,
    actions: [action],
    back: [`committees/${address}`, 'Back to the committee'],
    ...draft,
  });

/** @param {Fields} page */
function memberForm(page) {
  const { committee } = page.data;
  const { address, members, threshold } = committee;
  /** @param {import('../components/committees.js').Roster} roster */
  const submit = (roster) =>
    review(
      committee,
      { type: 'setMembers', ...roster },
      {
        title: 'Change the members',
        sitting: { members, threshold },
        back: [`committees/${address}?members`, 'Back to the form'],
        command: `committee set-members ${address} ${rosterFlags(roster)}`,
        done: 'Members changed',
      },
    );
  const current = { members: [...members].map(({ account }) => account), threshold };
  return column(
    heading(
      'Change members',
      ['The current members of ', who(address), ' must approve.'],
      link(`committees/${address}`, 'Back to the committee'),
    ),
    rosterForm(page, current, submit, () => [
      costNotice(page, { payer: address }),
      terms([['Current members', paragraphs(current.members.map(who))]]),
    ]),
  );
}

/** @type {(committee: Fields, membership?: Fields) => unknown} */
function memberActions(committee, membership) {
  const { address, name, elected, frozen } = committee;
  const resign = () =>
    review(
      committee,
      { type: 'resign', committee: address },
      {
        title: 'Resign from the committee',
        sender: membership?.member,
        risk: resignationRisk(committee),
        after: [['Irreversible', `Only a ${elected ? 'proposal' : 'motion'} can add you again.`]],
        command: `committee resign ${address}`,
        done: 'You have resigned',
      },
    );
  return paragraph(
    [
      elected && [
        link(`propose/election?name=${name}`, 'Propose an election', 'button plain slim'),
        link(`propose/appoint?name=${name}`, 'Propose members', 'button plain slim'),
        hasOversight(chain) &&
          link(`propose/suspend?name=${name}`, 'Propose a suspension', 'button plain slim'),
      ],
      membership &&
        !elected &&
        !frozen &&
        link(`committees/${address}?members`, 'Change members', 'button plain slim'),
      membership && button('Resign', resign, 'plain slim'),
    ],
    'row',
  );
}

/** @param {Fields} committee */
const delayRow = (committee) =>
  committee.delay > 0 && [
    'Delay',
    sure(committee, exactDuration(committee.delay)),
    'Approved motions wait this long, so that holders can object.',
  ];

/** Unverified: the end is a forecast. */
async function openingDelayEnd() {
  if (!hasRule(chain, 'delaysEarlyMotions') || !Number(chain.parameter('staking.warmUp'))) return;
  return (await get('gov/opening-delay').catch(() => null))?.end?.atMs;
}

/** @param {Fields} data */
const openingNotice = ({ committee, opensAtMs }) =>
  committee.elected &&
  opensAtMs > chainNow() &&
  caution(
    'care',
    `This committee cannot act or be suspended before about ${date(opensAtMs)}.`,
    'A new chain waits for its members’ stake to warm up.',
  );

/** @param {Fields} committee */
function memberRows(committee) {
  const { members, threshold, elected, seats, appointed, tracks, creator } = committee;
  const names = [...members].map(({ account, active }) => [
    who(account),
    !active && html` <span class="small soft">has not acted yet</span>`,
  ]);
  return terms([
    [sure(committee, 'Members'), names.length ? paragraphs(names) : 'None'],
    ['Threshold', sure(committee, `${threshold} of ${members.length} must approve a motion.`)],
    seats && [
      'Seats',
      sure(committee, `${seats}, filled by ${appointed ? 'appointment' : 'election'}`),
    ],
    elected && ['Term', sure(committee, termText(committee))],
    delayRow(committee),
    elected && [
      'Changing members',
      'Needs a community vote',
      tracks.length > 0 &&
        `To protect its funds, that vote is at least as strict as these kinds of proposal:
        ${[...tracks].map(trackName).join(', ')}.`,
    ],
    creator && ['Created by', who(creator)],
  ]);
}

/** @param {Fields} dryRun */
function outlook({ code, deadline, totals = [] }) {
  const amounts = [...totals].map((each) => inUnits(each.amount, each));
  const obstacle = deadline?.passed
    ? `Cannot succeed: the ${deadline.cause} has ended.`
    : code !== 'ok' && 'Would fail now.';
  return [
    amounts.length > 0 && paragraph(['Pays ', sure(null, amounts.join(', '))]),
    obstacle && paragraph([icon('alert', 'care'), ' ', sure(null, obstacle)]),
  ];
}

/** @type {(motion: Fields, dryRun?: Fields) => unknown} */
function motionRow(motion, dryRun) {
  const { id, title, author, status, approvals, threshold, expiresMs, endedAtMs } = motion;
  const { passed, timeMs = expiresMs } = dryRun?.deadline ?? {};
  const { ended, endMs, lapseMs } = motion.wait ?? { lapseMs: expiresMs, ended: true };
  // A held motion has no deadline.
  const dueMs = lapseMs && Math.min(ended ? lapseMs : endMs, expiresMs);
  const remaining = dueMs && (timeMs < dueMs ? sure(null, left(timeMs)) : left(dueMs));
  const [standing, when] =
    status === 'open'
      ? [
          waitStanding(motion) || `${approvals.length} of ${threshold} approvals`,
          !passed && remaining,
        ]
      : [capital(status), endedAtMs && date(endedAtMs)];
  return html`<b>${sure(motion, standing)}</b>
    <div><p>${link(`motions/${id}`, [`Motion ${id}: `, userText(title)])}</p>
      ${dryRun && outlook(dryRun)}${small(['By ', whoAt(author, null)])}</div>
    <span class="small soft">${when}</span>`;
}

/** @type {(committee: Fields, tone?: string) => unknown} */
const budgetProposal = ({ address, frozen, termEnded, suspendedUntilMs }, tone) =>
  !frozen &&
  !termEnded &&
  !suspendedUntilMs &&
  link(`propose/budget?manager=${address}`, 'Propose a budget', tone);

/** @param {Stream} budget */
const availableIn = (budget) => sure(budget, amountOf(budget.managed?.available, budget.asset));

/** @param {number[]} ids */
const proposalLinks = (ids) => sure(null, series(ids.map((id) => numbered('proposal', id))));

/** @param {Fields} data */
function funds({ committee, account, streams, proposed }) {
  const available = budgetsIn(streams).map((each) => [
    availableIn(each),
    ' in ',
    link(`streams/${each.id}`, `budget ${each.id}`),
  ]);
  const balances = [...account.balances].map((each) => sure(account, inUnits(each.amount, each)));
  return section('funds', 'Funds and budgets', [
    terms([
      ['Balance', balances.length ? paragraphs(balances) : sure(account, chain.exact(0))],
      available.length > 0 && ['Available now', paragraphs(available)],
      proposed.length > 0 && ['Proposed budget', proposalLinks(proposed)],
    ]),
    streams.length > 0 && streamTable(streams),
    paragraph(
      [
        !proposed.length && budgetProposal(committee),
        link(`send?to=${account.address}`, 'Send it your own tokens'),
        link(`accounts/${account.address}`, 'Stake and activity'),
        link(`statements/${account.address}`, 'Statement'),
      ],
      'row',
    ),
  ]);
}

/**
 * A budget is not part of the committee's balance, so the wallet's Send form cannot spend it.
 * @param {Stream[]} streams
 */
const budgetButtons = (streams) =>
  budgetsIn(streams).map((budget) => {
    const label = html`<span>Pay from ${streamName('Budget', budget.id)}</span>`;
    return [
      paragraph(link(`streams/${budget.id}`, label, 'button')),
      small(['Available now: ', availableIn(budget)]),
    ];
  });

/** @param {Fields} data */
function noFundsNotice({ committee, account, streams, proposed }) {
  if (account.balances.length || budgetsIn(streams).length) return false;
  if (proposed.length)
    return paragraph([
      'This committee has no funds yet. Its budget awaits ',
      proposalLinks(proposed),
      '.',
    ]);
  return [
    paragraph('This committee has no funds to pay from. A vote can give it a treasury budget.'),
    paragraph(budgetProposal(committee, 'button')),
  ];
}

/** @param {Fields} committee */
function inactivityNotice({ frozen, termEnded, elected, suspendedUntilMs }) {
  if (frozen || termEnded) {
    return caution(
      'care',
      frozen ? 'Frozen: it has fewer members than its threshold.' : 'Its term has ended.',
      elected
        ? 'It can execute nothing until a proposal seats it again.'
        : 'It can never spend again. Do not send it tokens.',
    );
  }
  return (
    suspendedUntilMs != null &&
    caution(
      'care',
      `Holders have suspended this committee until ${date(suspendedUntilMs)}.`,
      'It can execute nothing until then, unless a proposal seats it again.',
    )
  );
}

/** @param {Fields} committee */
const unanimityNotice = ({ members, threshold, elected }) =>
  !elected &&
  members.length === threshold &&
  caution(
    'care',
    'Every member must approve each motion.',
    'The loss of one member freezes this committee and its funds permanently.',
  );

/** @param {Fields} page */
export function view(page) {
  const { committee, queue, history, streams, account } = page.data;
  const { address, elected, members } = committee;
  const own = membershipIn(address);
  const membership = [...members].some((each) => each.account === own?.member) ? own : undefined;
  if (page.query.has('members') && membership && !elected) return memberForm(page);
  /** @param {Fields} motion */
  const row = (motion) => motionRow(motion, queue.dryRuns.get(motion.id));
  const identity = identityOf(address);
  /** @param {string} path */
  const payWith = (path) => () =>
    chooseCommittee(membership).then(() => goTo(path, { as: address }));
  return [
    heading(
      [avatarAndName(identity), !identity.name && userText(committee.name)],
      lookalikeWarning(address),
      [
        link('committees', 'Committees'),
        html`<span>${elected ? 'Elected' : 'Self-governed, with a self-declared name'}</span>`,
      ],
      [
        paragraph([mono(address), copy(address)], 'row'),
        inactivityNotice(committee) || openingNotice(page.data),
        unanimityNotice(committee),
      ],
    ),
    section('queue', 'Open motions', [
      queue.motions.length
        ? markedOnce('these summaries', () => listed('voices', queue.motions, row))
        : soft('No motions are open.'),
      small(html`Follow its motions with the <a href="v1/gov/feed.atom?account=${address}">feed</a>
      or the <a href="v1/gov/calendar.ics?account=${address}">calendar</a>.`),
      membership &&
        !inactivityNotice(committee) && [
          noFundsNotice(page.data),
          budgetButtons(streams),
          paragraph(
            [
              account.balances.length > 0 && [
                button('Make a payment', payWith('send')),
                button('Pay a CSV list', payWith('payroll')),
              ],
              button('Act as this committee', () =>
                actAs(membership.id).then(() => goTo('wallet')),
              ),
            ],
            'row',
          ),
          small(`While you act as the committee, every form opens a motion. Switch back at the top of
            the page.`),
        ],
    ]),
    section('members', 'Membership', [memberRows(committee), memberActions(committee, membership)]),
    funds(page.data),
    (history.items.length > 0 || history.next) &&
      section('history', 'History', [
        listed('voices', history.items, motionRow),
        more(`committees/${address}`, history, 'Older motions'),
      ]),
    terminal(`committee show ${address}`, `committee queue ${address}`),
  ];
}
