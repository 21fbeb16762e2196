// The explorer's live view: who leads, who signed, and the latest transactions.

import { SAMPLES_MAX, missedCount } from '../model/activity.js';
import { declaredIdentity } from '../model/session.js';
import { part, percent } from '../model/text/format.js';
import { html } from './dom.js';
import {
  accountTag,
  badge,
  bar,
  button,
  instant,
  link,
  listed,
  metaLine,
  section,
  small,
  soft,
  stepwise,
} from './parts.js';
import { happened } from './say.js';
import { sure } from './verification.js';

/** @typedef {Record<string, any>} Fields */
/** @import {Sample} from '../model/activity.js' */

/** One late vote is normal. */
const ABSENT_SAMPLES_MIN = 3;
const MARKS = { proposed: 'Proposed', signed: 'Signed', missed: 'No signature' };

/** @param {string} kind */
const mark = (kind) => html`<span class="mark-${kind}"></span>`;

/** @type {(samples: Sample[], operator: string) => unknown} */
function trail(samples, operator) {
  const kinds = samples.map(({ proposer, signers }) =>
    proposer === operator ? 'proposed' : signers.has(operator) ? 'signed' : 'missed',
  );
  const signed = kinds.filter((kind) => kind !== 'missed').length;
  const padding = Array(SAMPLES_MAX - kinds.length).fill('unknown');
  return html`<span class="trail" role="img" aria-label="Signed ${signed} of ${kinds.length}
    recent blocks">${[...padding, ...kinds].map(mark)}</span>`;
}

/** @type {(samples: Sample[], validator: Fields) => boolean} */
const isAbsent = (samples, { operator }) => missedCount(samples, operator) >= ABSENT_SAMPLES_MIN;

/** @type {(validator: Fields, samples: Sample[], view?: Fields) => unknown} */
function seatRow(validator, samples, view) {
  const { operator, moniker, seat } = validator;
  const isLeading = view?.epoch === seat.epoch && view?.leader === seat.index;
  const state = isAbsent(samples, validator)
    ? badge('Not signing', 'bad')
    : isLeading && badge('Leading', 'good');
  const name = declaredIdentity(operator, moniker, 'validator');
  return html`${accountTag(name, `validators/${operator}`)}
    <span>${state} ${percent(seat.power, seat.totalPower)}<span class="hear"> of the voting
      power</span></span>${trail(samples, operator)}`;
}

/**
 * Who signed the latest block, or the votes to skip a leader that is late. A node that is no
 * validator hears no votes.
 * @type {(seated: Fields[], latest?: Sample, view?: Fields) => unknown}
 */
function quorumBar(seated, latest, view) {
  const total = seated[0]?.seat.totalPower;
  /** @type {(tone: string, text: string, power: bigint | string) => unknown} */
  const shown = (tone, text, power) => html`<div>${bar([[tone, part(power, total)]], 2 / 3)}
    ${small(`${text} ${percent(power, total)} of the voting power; over two thirds are needed.`)}</div>`;
  if (total && Number(view?.votes.nullify))
    return shown('care', 'The next block is late. Votes to skip its leader:', view?.votes.nullify);
  const power = seated
    .filter(({ operator }) => latest?.signers.has(operator))
    .reduce((sum, { seat }) => sum + BigInt(seat.power), 0n);
  return total && latest && shown('good', `Block ${latest.height} has signatures from`, power);
}

/** @param {Fields} page */
export function validatorPanel(page) {
  const { activity, view } = page.state;
  const { samples } = activity;
  const seated = [...page.data.validators]
    .filter(({ seat }) => seat)
    .sort((one, other) => other.seat.power - one.seat.power);
  const absent = seated.filter((each) => isAbsent(samples, each));
  // Only the start of a long list is shown, and it must not hide an outage.
  const rows = seated.length > 10 ? [...new Set([...absent, ...seated])] : seated;
  const jailed = [...page.data.validators].filter(({ status }) => status === 'jailed').length;
  const summary =
    samples.length > 0
      ? `${seated.length - absent.length} of ${seated.length} signed recent blocks.`
      : 'Waiting for the next blocks.';
  /** @param {Fields} validator */
  const row = (validator) => seatRow(validator, samples, view);
  return section(
    'seats',
    'Validators',
    [
      quorumBar(seated, samples.at(-1), view),
      stepwise(page, rows, (shown) => listed('seats', shown, row)),
      metaLine(Object.entries(MARKS).map(([kind, name]) => [mark(kind), ' ', name])),
    ],
    small([sure(null, summary), jailed > 0 && [' ', link('validators', `${jailed} jailed`), '.']]),
  );
}

/** @param {Fields} transaction */
const transactionRow = ({ hash, height, timeMs, code, actions, events, sender, isMissing }) => [
  isMissing
    ? soft('Could not load this transaction.')
    : happened({ code, events, sender, actions: [...actions].map(({ type }) => type) }),
  metaLine([link(`txs/${hash}`, `Transaction in block ${height}`), instant(timeMs)]),
];

/** @param {Fields} page */
export function transactionPanel(page) {
  const { activity } = page.state;
  const { transactions, canSearch, isSearching } = activity;
  const search = () => {
    activity.extendSearch();
    page.reload();
  };
  return section(
    'latest',
    'Latest transactions',
    [
      transactions.length > 0
        ? listed('feed', transactions, transactionRow)
        : soft(canSearch ? 'The latest blocks are empty.' : 'No transactions yet.'),
      isSearching
        ? small('Searching older blocks…')
        : canSearch && button('Search older blocks', search, 'plain slim'),
    ],
    transactions.length > 0 && small(sure(null, 'This list is not verified.')),
  );
}
