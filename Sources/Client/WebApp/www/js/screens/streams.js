// The list of treasury streams, and the page of one.

import { checkStream, vestedAt } from '../client/index.js';
import { validatorsWithCapacity } from '../model/accounts/staking.js';
import { chainNow } from '../model/clock.js';
import { pendingActions } from '../model/governance/roles.js';
import { provenList, provenStream, unitOf } from '../model/light/seal.js';
import { canActAs, learnValidators, membershipIn } from '../model/session.js';
import { capital } from '../model/text/format.js';
import { labelOf, loadLabels } from '../model/text/labels.js';
import { milestonesOf, streamKind } from '../model/treasury/streams.js';
import { html } from '../components/dom.js';
import {
  bold,
  heading,
  link,
  numbered,
  paragraph,
  section,
  stepwise,
  table,
  terminal,
  terms,
  time,
  userText,
  who,
  streamName,
} from '../components/parts.js';
import { amountOf, fill } from '../components/say.js';
import { streamActions } from '../components/stream-actions.js';
import { loadPayments, paymentSection } from '../components/stream-payments.js';
import { streamTable } from '../components/stream-table.js';
import { sure } from '../components/verification.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../model/treasury/streams.js').Stream} Stream */

/** @param {Fields} page */
export const load = ({ query, recall }) =>
  recall(
    'streams',
    () => provenList('streams', { recipient: query.get('recipient') }, 500, checkStream),
    'gov',
  );

/** @param {Fields} page */
export const view = (page) => [
  heading('Streams', 'Treasury funds that are paid out over time.'),
  page.data.length ? stepwise(page, page.data, streamTable) : paragraph('No streams.'),
  paragraph([
    'For those that have ended, see the ',
    link('statements/consolidated', 'consolidated statement'),
    '.',
  ]),
  terminal('stream list'),
];

/** @param {Fields} page */
export async function loadOne({ id, data, recall }) {
  if (data?.ended && !data.payments.problem) return data;
  await loadLabels([Number(id)]);
  const label = labelOf(Number(id));
  // The chain deletes a stream when it ends, but its label and statement remain.
  const stream = await provenStream(id).catch((problem) => {
    if (problem.status !== 404 || !label) throw problem;
  });
  if (label && !stream) return { ended: label, payments: await loadPayments(label.address) };
  const isCurrent =
    data?.stream?.claimed === stream.claimed && data.payments.problem?.code !== 'node.unreachable';
  // Loaded once, because reordering the menu would change the user's choice.
  const validators =
    data?.validators ?? (stream.vesting ? validatorsWithCapacity(await learnValidators(), 1n) : []);
  const actor = [stream.managed?.manager, stream.recipient].find(canActAs);
  // Without the motions, the page only offers its buttons more prominently.
  const pending = membershipIn(actor)
    ? await recall(`pending.${actor}`, () => pendingActions(actor), 'gov').catch(() => [])
    : [];
  return {
    stream,
    validators,
    pending,
    payments: isCurrent ? data.payments : await loadPayments(stream.account, stream.asset),
    unit: canActAs(stream.managed?.manager) && (await unitOf(stream.asset)),
  };
}

const LEADS = {
  Stream: 'The treasury pays {recipient} over time.',
  Budget: '{recipient} can pay anyone from this budget without another vote.',
  Grant: 'The treasury pays {recipient} as a reviewer approves milestones.',
  Vesting: '{recipient} can stake these tokens while they vest. The stream cannot be cancelled.',
};

/** @param {Stream} stream */
function scheduleText({ schedule: { tranches, startMs, cliffMs, endMs }, asset }) {
  if (tranches)
    return tranches.map(({ timeMs, amount }) =>
      paragraph([amountOf(amount, asset), ' on ', time(timeMs)]),
    );
  return [
    'Linear from ',
    time(startMs),
    ' to ',
    time(endMs),
    cliffMs > startMs && [', with a cliff on ', time(cliffMs)],
  ];
}

/** @param {Stream} stream */
const milestoneTable = (stream) =>
  table(
    [
      ['Milestone', ({ label }) => html`<span>${userText(label)}</span>`],
      ['Earliest payment', ({ fromMs }) => time(fromMs)],
      ['Amount', ({ amount }) => amountOf(amount, stream.asset), 'n'],
      ['Paid', ({ paid, unpaid }) => (unpaid ? amountOf(paid, stream.asset) : 'In full'), 'n'],
    ],
    milestonesOf(stream),
  );

/** @param {Fields} page */
function endedView(page) {
  const { kind, stream: id, proposal } = page.data.ended;
  return [
    heading(
      streamName(capital(kind), id),
      sure(null, `This ${kind} has ended.`),
      link('streams', 'All streams'),
    ),
    proposal > 0 && terms([['Approved by', sure(null, numbered('proposal', proposal))]]),
    paymentSection(page),
    terminal(`stream payments ${id} --csv payments.csv`),
  ];
}

/** @param {Fields & {data: any}} page */
export function viewOne(page) {
  const { stream, ended } = page.data;
  if (ended) return endedView(page);
  const { id, managed, vesting, proposal, schedule } = stream;
  const kind = streamKind(stream);
  /** @param {string | bigint} amount */
  const shown = (amount) => sure(stream, amountOf(amount, stream.asset));
  return [
    heading(streamName(kind, id), fill(LEADS[kind], stream), link('streams', 'All streams')),
    terms([
      schedule.cliffMs > Math.max(schedule.startMs, chainNow()) && [
        'Cliff',
        bold([shown(vestedAt(schedule, schedule.cliffMs)), ' on ', time(schedule.cliffMs)]),
        'Nothing can be claimed before then.',
      ],
      managed
        ? [kind === 'Grant' ? 'Awaiting approval' : 'Available now', bold(shown(managed.available))]
        : ['Claimable', bold(shown(stream.claimable))],
      vesting && [
        'Staked',
        shown(vesting.staked),
        'To claim vested tokens that are staked, unbond them first.',
      ],
      managed && ['Expires', time(managed.expiresMs), 'Unspent funds then return to the treasury.'],
    ]),
    streamActions(page),
    section(
      'schedule',
      'Terms',
      terms([
        ['Total amount', shown(stream.total)],
        kind === 'Grant' ? ['Reviewer', who(managed.manager)] : ['Schedule', scheduleText(stream)],
        [managed ? 'Paid' : 'Claimed', shown(stream.claimed)],
        ['Approved by', proposal ? numbered('proposal', proposal) : 'The genesis'],
      ]),
    ),
    kind === 'Grant' && section('milestones', 'Milestones', milestoneTable(stream)),
    paymentSection(page),
    terminal(`stream show ${id}`, `stream payments ${id} --csv payments.csv`),
  ];
}
