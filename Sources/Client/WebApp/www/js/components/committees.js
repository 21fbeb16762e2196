// A committee's standing, and the form for its members.

import { hasRule } from '../client/index.js';
import { chain } from '../model/session.js';
import { date } from '../model/text/format.js';
import { Mistake, inputs, read, reading } from './forms.js';
import { form } from './parts.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {{members: string[], threshold: number}} Roster */

/** Matches `Roster.membersMax`. */
const MEMBERS_MAX = 16;

const ROSTER_FIELDS = [
  {
    name: 'members',
    type: 'list',
    min: 1,
    max: MEMBERS_MAX,
    description: 'members. Clear a field to remove a member.',
    fields: [{ name: 'account', description: 'member', type: 'account', mustSign: true }],
  },
  {
    name: 'threshold',
    type: 'integer',
    required: true,
    min: 1,
    max: MEMBERS_MAX,
    hint: 'How many members must approve a motion.',
  },
];

/** @type {(typed: FormData) => Roster} */
export function readRoster(typed) {
  /** @type {Fields} */
  const values = read(ROSTER_FIELDS, typed, '0', []);
  const entries = [...values.members].map(({ account }) => account);
  const repeated = entries.findIndex((each, index) => each && entries.indexOf(each) < index);
  if (repeated >= 0)
    throw new Mistake(`0.members.${repeated}.account`, 'This member is listed twice.');
  const [members, threshold] = [entries.filter(Boolean), Number(values.threshold)];
  if (threshold > members.length)
    throw new Mistake('0.threshold', 'The threshold exceeds the number of members. Lower it.');
  return { members, threshold };
}

/**
 * @param {Fields} page
 * @param {Roster} initial
 * @param {(roster: Roster, typed: FormData) => void} review
 * @param {() => unknown} lead what precedes the members
 */
export function rosterForm({ state, redraw }, initial, review, lead) {
  state.draft ??= initial;
  const { members, threshold } = state.draft;
  state.counts ??= { '0.members': members.length };
  const typed = Object.fromEntries([
    ['0.threshold', threshold],
    ...[...members].map((member, index) => [`0.members.${index}.account`, member]),
  ]);
  const submit = reading((/** @type {FormData} */ data) => review(readRoster(data), data));
  return form(submit, 'Review', [
    lead(),
    inputs(ROSTER_FIELDS, '0', { typed, counts: state.counts, redraw }),
  ]);
}

/** @param {Roster} roster */
export const rosterFlags = ({ members, threshold }) =>
  `--members ${members} --threshold ${threshold}`;

/** @param {Fields} committee */
export function termText({ termEnded, termEndMs }) {
  if (termEndMs == null) return 'Unlimited';
  return `${termEnded ? 'Ended on' : 'Until'} ${date(termEndMs)}`;
}

/**
 * The arguments of `caution`, if one member fewer would be below the threshold.
 * @param {Fields} committee
 */
export function resignationRisk({ members, threshold, elected }) {
  // The ledger refuses to freeze a self-governed committee, and the dry run says so.
  if (!elected && hasRule(chain, 'protectsCommitteeFunds')) return false;
  const consequence = elected
    ? 'It can execute nothing until a proposal seats it again.'
    : 'Its funds are then lost permanently. Lower the threshold or move the funds by motion first.';
  return members.length === threshold && ['bad', 'Resigning freezes this committee.', consequence];
}
