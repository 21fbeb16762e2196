// Groups and labels the proposal types. The node defines their fields, but describes them for API
// users. A type or field that is not listed here keeps the node's description.

import { hasCommunity, hasOversight, hasRule } from '../client/index.js';
import { chain } from '../model/session.js';

/** @typedef {{name: string, fields?: Field[]} & Record<string, unknown>} Field */
/** @typedef {{kind: string, action?: string, summary?: string, fields: Field[]}} Kind */

const GROUPS = {
  Community: {
    text: ['Poll', 'Ask a Yes/No question. Nothing is executed.'],
    charter: ['Charter amendment', 'Amend the community’s charter. Nothing is executed.'],
    poll: ['Approval poll', 'Offer 2 to 32 options. Several can win, and nothing is executed.'],
    choice: ['Ranked proposal', 'Offer 2 to 8 options. Only the winner executes.'],
    describe: ['Community profile', 'Replace the community’s name, statement and link.'],
  },
  Committees: {
    election: ['Election', 'Fill a committee’s seats from candidates who nominate themselves.'],
    appoint: ['Appointment', 'Name a committee’s members in a Yes/No vote.'],
    suspend: [
      'Suspension',
      'Hold an elected committee’s waiting motions, and stop it for 60 days.',
    ],
  },
  Treasury: {
    spend: ['Treasury payment', 'Pay one or more recipients.'],
    stream: ['Payment stream', 'Fund a revocable payment that vests over time.'],
    round: ['Funding round', 'Fund the most approved of up to 32 bids that fit a budget.'],
    budget: ['Budget', 'Fund a manager who can then pay anyone without another vote.'],
    grant: ['Milestone grant', 'Pay a recipient as a reviewer approves each milestone.'],
    vesting: ['Vesting allocation', 'Give tokens irrevocably. They can be staked while they vest.'],
    'recall-stream': ['Cancel a stream', 'Pay what is claimable and return the rest.'],
  },
  'Rules and assets': {
    param: ['Change a parameter', 'Adjust fees, staking or governance rules.'],
    cancel: ['Cancel a queued proposal', 'Stop a passed proposal before it executes.'],
    'create-asset': ['Create an asset', 'Issue a new asset with an initial supply.'],
    mint: ['Mint tokens', 'Increase the supply of an asset that governance controls.'],
  },
  'Upgrades and stake': {
    upgrade: ['Protocol upgrade', 'Activates once 80% of validator power is ready.'],
    'cancel-upgrade': ['Cancel an upgrade', 'Stop a scheduled upgrade before it activates.'],
    'return-stake': ['Return slashed stake', 'Let affected holders claim their stake back.'],
  },
  'Smart contracts': {
    deploy: ['Deploy a contract', 'Create a contract from stored code.'],
    call: ['Call a contract', 'Call a method as the treasury, with optional payments.'],
    migrate: ['Migrate a contract', 'Replace the code of a contract whose admin is the treasury.'],
    'set-keeper': ['Change a contract admin', 'Transfer or renounce the treasury’s admin role.'],
  },
  Emergency: {
    pause: ['Pause a module', 'Suspend a feature, such as transfers, for up to 7 days.'],
    resume: ['Resume a module', 'End a module’s pause early.'],
    'resume-contract': [
      'Resume a contract',
      'End a contract’s pause from before protocol version 7.',
    ],
  },
};

/** The groups that few communities need. */
export const ADVANCED_GROUPS = ['Upgrades and stake', 'Smart contracts', 'Emergency', 'Other'];

/** @type {Record<string, string>} */
const CONDITIONS = {
  treasuryAtLeast: 'Minimum treasury balance',
  heightAtMost: 'Maximum block height',
  executed: 'Another proposal has executed',
};

const COMMITTEE_NAME = [
  'Committee name',
  'A new name creates a committee. An existing name replaces its members.',
];

/**
 * Labels and hints, by field name or `parent.name`.
 * @type {Record<string, string[]>}
 */
const FIELDS = {
  'election.name': COMMITTEE_NAME,
  'appoint.name': COMMITTEE_NAME,
  'suspend.name': ['Committee name'],
  'election.threshold': ['Required approvals', 'For each motion. More than half of the seats.'],
  'appoint.threshold': ['Required approvals', 'For each motion.'],
  'poll.options': ['Options'],
  'poll.winners': ['Most options that can win', 'Leave this empty to let all of them win.'],
  'options.label': ['Option'],
  'round.budget': ['Budget'],
  'round.bids': ['Bids'],
  'bids.label': ['Name'],
  'bids.over': ['Stream period', 'Optional. Empty pays at once.'],
  'members.': ['Member'],
  'param.name': ['Parameter'],
  'schedule.amount': ['Total amount'],
  'budget.over': [
    'Release period',
    'Funds start at zero and grow evenly, which limits what a manager can take. Clear this to release everything at once.',
  ],
  'vesting.cliff': ['Cliff', 'Optional. Nothing can be claimed for this long after execution.'],
  'vesting.over': ['Vesting period', 'For example, 2 years, counted from execution.'],
  after: ['Earliest payment', 'Optional, such as 3 months after execution.'],
  amount: ['Amount'],
  arguments: ['Arguments', 'Encoded as hexadecimal bytes.'],
  asset: ['Asset'],
  cliff: ['Cliff date', 'Optional. Nothing can be claimed before this date.'],
  code: ['Code hash'],
  contract: ['Contract'],
  decimals: ['Decimals'],
  depositMax: ['Maximum storage deposit'],
  duration: ['Duration', 'For example, 12h or 3d.'],
  end: ['End date'],
  escrow: ['Slashing escrow number'],
  expires: [
    'Expires after',
    'For example, 13 months. Must outlast the schedule. Unspent funds then return.',
  ],
  firstEpoch: ['First epoch'],
  height: ['Block height'],
  keeper: ['Contract admin', 'Can replace the code. Leave empty to make the contract immutable.'],
  label: ['Milestone name'],
  lastEpoch: ['Last epoch', 'The window can span up to 1,000 epochs.'],
  link: ['Link', 'Optional. Starts with https.'],
  manager: ['Manager', 'Usually a committee. A multisig needs its own tokens for fees.'],
  members: ['Members'],
  method: ['Method'],
  milestones: ['Milestones, in order'],
  mintAuthority: ['Mint authority'],
  module: ['Module'],
  name: ['Name'],
  payments: ['Payments'],
  proposal: ['Proposal number'],
  recipient: ['Recipient'],
  reviewer: ['Reviewer', 'Approves the milestones. Cannot be the recipient.'],
  schedule: ['Vesting'],
  seats: ['Seats', 'From 1 to 16.'],
  start: ['Start date'],
  statement: ['Statement', 'Shown on the home page and in invitations.'],
  stream: ['Stream number'],
  supply: ['Initial supply'],
  symbol: ['Symbol', '2 to 12 letters or digits, starting with a letter.'],
  term: [
    'Term',
    'For example, 12 months. The committee cannot act after its term. Leave empty for no limit.',
  ],
  time: ['Date'],
  tranches: ['Tranches, earliest first'],
  value: ['New value'],
  version: ['Version hash'],
};

/** Only before protocol version 6 can an appointment fill a vacancy. */
const VACANCY_TERM = [
  'Term',
  'For example, 12 months. Empty means no limit, or the present term if you fill a vacancy.',
];

/** @type {(name: string, parent: string) => string[]} */
const labelOf = (name, parent) =>
  parent === 'appoint' && name === 'term' && !hasOversight(chain)
    ? VACANCY_TERM
    : (FIELDS[`${parent}.${name}`] ?? FIELDS[name] ?? []);

/** @type {(fields: Field[], parent: string) => Field[]} */
const labelled = (fields, parent) =>
  fields.map((field) => {
    const [description = field.description, hint] = labelOf(field.name, parent);
    const fallback = { duration: 0, text: '' }[String(field.type)];
    return {
      ...field,
      description,
      hint,
      fallback,
      ...(parent === 'poll' && field.name === 'winners' && { required: false }),
      mustSign: parent === 'members',
      isLongTerm: field.type === 'duration' && field.name !== 'duration',
      fields: labelled(field.fields ?? [], field.name),
    };
  });

/**
 * The types that the node offers, in display order.
 * @param {Kind[]} kinds
 */
export function proposalTypes(kinds) {
  const known = Object.entries(GROUPS).flatMap(([group, types]) =>
    Object.entries(types).map(([kind, [title, help]]) => ({ kind, group, title, help })),
  );
  const unknown = kinds
    .filter(({ kind }) => !known.some((each) => each.kind === kind))
    .map(({ kind, summary }) => ({ kind, group: 'Other', title: kind, help: summary }));
  const offered = [{ kind: 'text', fields: [] }, ...kinds];
  if (hasCommunity(chain)) offered.push({ kind: 'choice', fields: [] });
  return [...known, ...unknown].flatMap((type) => {
    const kind = offered.find((each) => each.kind === type.kind);
    if (!kind) return [];
    return { ...kind, ...type, fields: proposalFields(chain, labelled(kind.fields, kind.kind)) };
  });
}

/** @param {Kind} condition */
export const conditionType = ({ kind, action = '', summary, fields }) => ({
  action,
  summary: CONDITIONS[action] ?? summary,
  fields: labelled(fields, kind),
});

const SCHEDULE_LABELS = {
  relativeLinear: 'Linear, starting at execution',
  relativeTranches: 'Tranches, counted from execution',
  linear: 'Linear, between fixed dates',
  tranches: 'Tranches, on fixed dates',
};
const AMOUNT = { name: 'amount', type: 'amount', required: true };
const RELATIVE_FIELDS = [
  { ...AMOUNT, onlyFor: 'relativeLinear', description: 'total amount' },
  {
    name: 'endAfterMs',
    type: 'duration',
    isLongTerm: true,
    onlyFor: 'relativeLinear',
    required: true,
    description: 'duration',
    hint: 'For example, 12 months. Nothing vests before the proposal executes.',
  },
  {
    name: 'cliffAfterMs',
    type: 'duration',
    isLongTerm: true,
    onlyFor: 'relativeLinear',
    fallback: 0,
    description: 'cliff',
    hint: 'Optional. Nothing can be claimed for this long after execution.',
  },
  {
    name: 'tranches',
    type: 'list',
    onlyFor: 'relativeTranches',
    min: '1',
    max: '16',
    description: 'tranches, earliest first',
    fields: [
      {
        name: 'afterMs',
        type: 'duration',
        isLongTerm: true,
        required: true,
        description: 'time after execution',
      },
      AMOUNT,
    ],
  },
];

/** What the streams of an imported list share. */
export const STREAM_TIMES = RELATIVE_FIELDS.filter(({ type }) => type === 'duration').map(
  ({ onlyFor: _, ...field }) => field,
);

/**
 * The form fields for a kind of proposal. From version 3, streams and upgrade windows count from
 * execution by default, which `/v1/gov/kinds` does not describe.
 * @param {Parameters<typeof hasRule>[0]} chain
 * @param {Field[]} fields as the node lists them
 * @returns {Field[]}
 */
export function proposalFields(chain, fields) {
  const countsFromExecution = hasRule(chain, 'countsFromExecution');
  return fields.map((field) => {
    if (field.name === 'schedule') {
      return { ...field, fields: scheduleFields(field.fields ?? [], countsFromExecution) };
    }
    if (!countsFromExecution || !['firstEpoch', 'lastEpoch'].includes(field.name)) return field;
    return {
      ...field,
      required: false,
      fallback: 0,
      description: field.name.replace('Epoch', ' epoch'),
      hint: 'Leave both epochs empty to open the activation window at execution.',
    };
  });
}

/**
 * @param {Field[]} fields
 * @param {boolean} allowsRelative
 * @returns {Field[]}
 */
function scheduleFields([kind, ...dated], allowsRelative) {
  const choices = allowsRelative ? Object.keys(SCHEDULE_LABELS) : kind.choices;
  return [
    { ...kind, description: 'schedule', choices, labels: SCHEDULE_LABELS },
    ...RELATIVE_FIELDS,
    ...dated.map((field) => ({ ...field, onlyFor: field.type === 'list' ? 'tranches' : 'linear' })),
  ];
}
