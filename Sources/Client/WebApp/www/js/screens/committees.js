// Lists committees, and creates a self-governed one at `?new`.

import { committees as readers } from '../client/index.js';
import { proven } from '../model/light/seal.js';
import { gather } from '../model/node.js';
import { learnCommittees, memberships, personalAddress } from '../model/session.js';
import { rosterFlags, rosterForm, termText } from '../components/committees.js';
import { costNotice, storageCost } from '../components/costs.js';
import { Mistake, handOver } from '../components/forms.js';
import {
  column,
  field,
  heading,
  link,
  more,
  paragraph,
  section,
  soft,
  table,
  terminal,
  whoAt,
} from '../components/parts.js';
import { needsWallet, requireCommittees } from '../components/unavailable.js';
import { sure } from '../components/verification.js';

/** @typedef {Record<string, any>} Fields */

/** Matches `Committee.depositBytes`. */
const DEPOSIT_BYTES = 30_000;
const NAME_RULE = 'Use up to 32 lowercase letters, digits or hyphens, starting with a letter.';

/** @param {Fields} page */
export function load({ query, recall }) {
  requireCommittees();
  const fetchAll = () =>
    gather({
      own: learnCommittees(0),
      elected: proven('committees', { elected: 1, limit: 100 }, readers.checkPage),
      all: proven('committees', { limit: 50, cursor: query.get('cursor') }, readers.checkPage),
    });
  return query.has('new') ? null : recall('committees', fetchAll, 'gov');
}

/** @type {(roster: import('../components/committees.js').Roster, typed: FormData) => void} */
function reviewCreation(roster, typed) {
  const name = String(typed.get('name')).trim();
  if (!/^[a-z][a-z\d-]{0,31}$/.test(name)) throw new Mistake('name', NAME_RULE);
  handOver('actions', {
    title: 'Confirm new committee',
    sender: personalAddress(),
    actions: [{ type: 'createCommittee', name, ...roster }],
    risk: roster.threshold === roster.members.length && [
      'care',
      'Every member must approve.',
      'The loss of one member would freeze the committee’s funds permanently.',
    ],
    after: [
      ['Next step', 'Tell the members. They get tasks once they act in it or a vote funds it.'],
    ],
    back: ['committees?new', 'Back to the form'],
    command: `committee create ${name} ${rosterFlags(roster)}`,
    done: 'Committee created',
  });
}

/** @param {Fields} page */
const creation = (page) =>
  column(
    heading(
      'Create a committee',
      'A self-governed committee chooses its own members.',
      link('committees', 'Back to the committees'),
    ),
    rosterForm(page, { members: [personalAddress(), '', ''], threshold: 2 }, reviewCreation, () => [
      costNotice(page, { ...storageCost(DEPOSIT_BYTES), payer: personalAddress() }),
      field({ name: 'name', label: 'Name', required: true, hint: NAME_RULE }),
    ]),
  );

/** @param {Fields} committee */
function thresholdText({ frozen, suspendedUntilMs, threshold, members }) {
  if (frozen) return 'Frozen';
  return suspendedUntilMs ? 'Suspended' : `${threshold} of ${members.length}`;
}

/** @param {Fields[]} committees */
const committeeTable = (committees) =>
  committees.length
    ? table(
        [
          ['Committee', ({ address }) => whoAt(address, `committees/${address}`)],
          ['Threshold', (each) => sure(each, thresholdText(each))],
          ['Term', (each) => sure(each, termText(each))],
          ['Open motions', (each) => sure(each, each.queue.length), 'n'],
        ],
        committees,
      )
    : soft('None yet.');

/** @param {Fields} page */
export function view(page) {
  if (page.query.has('new')) return needsWallet() || creation(page);
  const { elected, all } = page.data;
  const known = new Map(
    [...memberships, ...elected.items, ...all.items].map((each) => [each.address, each]),
  );
  /** @param {boolean} state */
  const own = (state) => [
    ...new Set(
      memberships
        .filter(({ isActive }) => isActive === state)
        .map(({ address }) => known.get(address)),
    ),
  ];
  const active = own(true);
  const listing = own(false).filter((each) => !active.includes(each));
  return [
    heading(
      'Committees',
      'Shared accounts whose members approve each transaction with their own wallets.',
      '',
      paragraph(
        [
          link('committees?new', 'Create a committee', 'button plain'),
          link('propose/election', 'Propose an election', 'button plain'),
        ],
        'row',
      ),
    ),
    active.length > 0 && section('own', 'Your committees', committeeTable(active)),
    section(
      'elected',
      'Elected committees',
      committeeTable(elected.items),
      soft('Only a proposal changes their members.'),
    ),
    listing.length > 0 &&
      section(
        'listing',
        'Committees that list you',
        committeeTable(listing),
        soft('Anyone can list you as a member. Ignore those that you do not know.'),
      ),
    section(
      'others',
      'Self-governed committees',
      [committeeTable([...all.items].filter((each) => !each.elected)), more('committees', all)],
      soft('Anyone can create one under any name.'),
    ),
    terminal('committee list'),
  ];
}
