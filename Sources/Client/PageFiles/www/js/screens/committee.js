// A committee's motions, members and funds. `?members` is the form to change its members.

import { rightsOf } from '../client/accounts/authority.js';
import { checkMotion, committeeOf } from '../client/light/committees.js';
import { checkStream, provenList } from '../client/light/community.js';
import { gather } from '../client/node.js';
import { actAs, chain, identityOf, learnCommittees, membershipIn } from '../client/session.js';
import { capital, date, inUnits, left } from '../client/text/format.js';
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
  link,
  listed,
  lookalikeWarning,
  mono,
  paragraph,
  paragraphs,
  section,
  small,
  soft,
  terminal,
  terms,
  userText,
  who,
  whoAt,
} from '../components/parts.js';
import { streamTable } from '../components/stream-table.js';
import { requireCommittees } from '../components/unavailable.js';
import { sure } from '../components/verification.js';

/** @typedef {Record<string, any>} Fields */

/** A full queue and history. */
const MOTIONS_MAX = 256 + 24;

/** @param {Fields} page */
export function load({ id, recall }) {
  requireCommittees();
  const fetchAll = () =>
    gather({
      committee: committeeOf(id),
      motions: provenList(`committees/${id}/motions`, {}, MOTIONS_MAX, checkMotion),
      account: rightsOf(id),
      streams: provenList('streams', { recipient: id }, 100, checkStream),
      own: learnCommittees(0),
    });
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
  const dissolve = () =>
    review(
      committee,
      { type: 'dissolveCommittee' },
      {
        title: 'Dissolve the committee',
        risk: [
          'care',
          'Claim its proposal deposits and hand over its tokens and contracts first.',
          'The chain cannot check those, and they would be lost.',
        ],
        command: `committee dissolve ${address}`,
        done: 'Committee dissolved',
      },
    );
  return paragraph(
    [
      elected && [
        link(`propose/election?name=${name}`, 'Propose an election', 'button plain slim'),
        link(`propose/appoint?name=${name}`, 'Propose members', 'button plain slim'),
      ],
      membership &&
        !elected &&
        !frozen && [
          link(`committees/${address}?members`, 'Change members', 'button plain slim'),
          button('Dissolve', dissolve, 'plain slim'),
        ],
      membership && button('Resign', resign, 'plain slim'),
    ],
    'row',
  );
}

/** @param {Fields} committee */
function memberRows(committee) {
  const { members, threshold, elected, tracks, creator, deposit } = committee;
  const names = [...members].map(({ account, active }) => [
    who(account),
    !active && html` <span class="small soft">has not acted yet</span>`,
  ]);
  return terms([
    [sure(committee, 'Members'), names.length ? paragraphs(names) : 'None'],
    ['Threshold', sure(committee, `${threshold} of ${members.length} must approve a motion.`)],
    elected && ['Term', sure(committee, termText(committee))],
    elected && [
      'Membership votes',
      [...new Set(['people', ...tracks])].join(', '),
      'A vote on the members takes the strictest rules of these tracks.',
    ],
    creator && ['Created by', who(creator), `Dissolving refunds ${chain.exact(deposit)}.`],
  ]);
}

/** @param {Fields} motion */
function motionRow(motion) {
  const { id, title, author, status, approvals, threshold, expiresMs, endedAtMs } = motion;
  const [standing, when] =
    status === 'open'
      ? [`${approvals.length} of ${threshold} approvals`, left(expiresMs)]
      : [capital(status), endedAtMs && date(endedAtMs)];
  return html`<b>${sure(motion, standing)}</b>
    <div><p>${link(`motions/${id}`, [`Motion ${id}: `, userText(title)])}</p>
      ${small(['By ', whoAt(author, null)])}</div><span class="small soft">${when}</span>`;
}

/** @param {Fields} data */
function funds({ account, streams }) {
  const balances = [...account.balances].map((each) => sure(account, inUnits(each.amount, each)));
  return section('funds', 'Funds and budgets', [
    terms([['Balance', balances.length ? paragraphs(balances) : sure(account, chain.exact(0))]]),
    streams.length > 0 && streamTable(streams),
    paragraph(
      [
        link(`send?to=${account.address}`, 'Send tokens to it'),
        link(`accounts/${account.address}`, 'Stake and activity'),
        link(`statements/${account.address}`, 'Statement'),
      ],
      'row',
    ),
  ]);
}

/** @param {Fields} committee */
const inactivityNotice = ({ frozen, termEnded, elected }) =>
  (frozen || termEnded) &&
  caution(
    'care',
    frozen ? 'Frozen: it has fewer members than its threshold.' : 'Its term has ended.',
    elected
      ? 'It can execute nothing until a proposal seats it again.'
      : 'It can never spend again. Do not send it tokens.',
  );

/** @param {Fields} committee */
const unanimityNotice = ({ members, threshold, elected }) =>
  !elected &&
  members.length === threshold &&
  caution(
    'care',
    'Every member must approve each motion.',
    'One resignation or lost account freezes this committee and its funds permanently.',
  );

/** @param {Fields} page */
export function view(page) {
  const { committee } = page.data;
  const { address, elected, members } = committee;
  const own = membershipIn(address);
  const membership = [...members].some(({ account }) => account === own?.member) ? own : undefined;
  if (page.query.has('members') && membership && !elected) return memberForm(page);
  /** @type {Fields[]} */
  const motions = page.data.motions;
  const open = motions.filter(({ status }) => status === 'open');
  const ended = motions.filter(({ status }) => status !== 'open');
  const identity = identityOf(address);
  const act = () => actAs(membership.id).then(() => goTo('wallet'));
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
        inactivityNotice(committee),
        unanimityNotice(committee),
      ],
    ),
    section('queue', 'Open motions', [
      open.length ? listed('voices', open, motionRow) : soft('No motions are open.'),
      small(html`Follow its motions with the <a href="v1/gov/feed.atom?account=${address}">feed</a>
      or the <a href="v1/gov/calendar.ics?account=${address}">calendar</a>.`),
      membership &&
        !inactivityNotice(committee) && [
          paragraph(button('Act as this committee', act)),
          small('Every form then opens a motion, until you switch back at the top of the page.'),
        ],
    ]),
    section('members', 'Membership', [memberRows(committee), memberActions(committee, membership)]),
    funds(page.data),
    ended.length > 0 &&
      section(
        'history',
        'History',
        listed('voices', ended, motionRow),
        small('The chain keeps only recent motions: at most 12 executed and 12 others.'),
      ),
    terminal(`committee show ${address}`, `committee queue ${address}`),
  ];
}
