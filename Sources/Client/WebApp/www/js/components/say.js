// What actions do and what happened, as sentences that name the actor. Only what the chain itself
// does is stated as a fact; what people write stands elsewhere.

import { addressBytes, argumentsIn, check, contractText, hasPart, hasRule, isRanked, parameterUnit,
  short, winnerOf } from '../client/index.js';
import { capital, date, exactDuration, grouped, inUnits, percent } from '../model/text/format.js';
import { approvalPollOf, roundOf, winningBids } from '../model/governance/governance.js';
import { labelOf, loadLabels, lookUp } from '../model/text/labels.js';
import { descriptions, learnCode, proven, shownUnit } from '../model/light/seal.js';
import { chain } from '../model/session.js';
import { fundingOf, withoutStreamTransfers } from '../model/treasury/streams.js';
import { html, live, textOf } from './dom.js';
import { bdi, bold, folded, inFull, link, mono, nameOnly, numbered, paragraph, paragraphs, quiet,
  shell, small, soft, table, untranslated, userText, who } from './parts.js';
import { sure } from './verification.js';

export const topics = {
  treasury: 'Treasury spending', protocol: 'Protocol changes',
    people: 'Validators and staking', default: 'Other topics',
};

const TRACK_NAMES = {
  text: 'poll', fast: 'emergency', 'spend-S': 'small payment', 'spend-M': 'medium payment',
  'spend-L': 'large payment', param: 'parameter change', people: 'membership',
};

/** @param {string} track */
export const trackName = (track) => TRACK_NAMES[track] ?? track;

export const refund = `Deposits are refundable after the vote. You lose a fifth if the quorum is not
  met, and everything if the proposal is heavily opposed.`;
export const whileUnbonding = () => `Unbonding stake earns no rewards. It still counts in votes with
  an earlier stake snapshot${hasRule(chain, 'capsVotesByLockedStake')
    ? ', but not in any vote or petition that ends after the stake becomes available' : ''}.`;
export const afterRebonding = () => hasRule(chain, 'countsStakePerPosition')
  && 'Like new stake, it must activate again before it adds to the validator’s power.';
export const becomesFree =
  { terms: [['Paid to', 'Your available balance']], done: 'Claimed' };

const modules = {
  transfers: 'native token transfers', staking: 'staking',
  assets: 'transfers of other assets', streams: 'stream payments',
  contracts: 'all smart contracts',
};

/** An amount of any asset; in base units until the page has checked what it is called. */
export function amountOf(amount, asset = 0) {
  if (!Number(asset)) return chain.exact(amount);
  // A review builds its rows once, possibly before the asset has loaded.
  return live(() => {
    const unit = shownUnit(asset);
    return unit ? quiet(`assets/${asset}`, inUnits(amount, unit))
      : html`${grouped(amount)} units of ${numbered('asset', asset)}`;
  });
}

/**
 * For overviews only: a review never rounds.
 * @type {(amount: bigint | string, asset?: number) => unknown}
 */
export const roundedAmount = (amount, asset = 0) =>
  (Number(asset) ? amountOf(amount, asset) : chain.has(amount));

/** Actions whose rows, with the storage deposit's, state every payment and change. */
const FULLY_STATED = new Set(`transfer payFromStream createInvitation setProfile delegate undelegate
  redelegate cancelUnbonding submitProposal proposeWithDocuments propose reviseProposal addDeposit
  castBallot castRanking castApproval castAllocation signPetition setRepresentatives stand
  createCommittee setMembers openMotion approveMotion rejectMotion spend stream budget grant vesting
  describe amendCharter approvalPoll fundingRound appointCommittee electCommittee
  suspendCommittee`.split(/\s+/));

/**
 * Whether a dry run may show more than the actions' rows. Any other dry run is folded away.
 * @type {(actions: Record<string, any>[]) => boolean}
 */
export const needsDryRun = (actions) => actions.some(({ type, amount, actions: nested = [] }) =>
  !FULLY_STATED.has(type) || amount === 'all' || needsDryRun(nested));

/** `a, b and c`. Never truncated, because signers and voters rely on it. */
export function series(items) {
  return items.map((item, index) =>
    [index > 0 && (index === items.length - 1 ? ' and ' : ', '), item]);
}

const plain = (value, named = who) => (typeof value === 'object' && value
  ? bdi(JSON.stringify(value))
  : addressBytes(String(value), chain.prefix) ? named(value) : String(value));

/** In full, since a validator may call itself “nobody”. */
export const holder = (address) => (address ? inFull(address) : 'nobody');

const symbolOf = (id) => live(() => {
  const unit = shownUnit(id);
  return unit ? quiet(`assets/${id}`, unit.symbol.toUpperCase()) : numbered('asset', id);
});

const valueWriters = new Map([['asset', symbolOf], ['address', (address) => who(address)],
  ['text', (text) => bdi(JSON.stringify(contractText(text)))], ['bytes', (hex) => mono(hex)]]);

/** A contract's argument, result or event field. */
export const valueText = ({ type, value }) => (valueWriters.get(type) ?? String)(value);

/** @param {{label: string, type: string, value: string}[]} fields */
const fieldList = (fields) => fields.map((each, index) =>
  [index > 0 && ', ', each.label && [bdi(each.label), ': '], valueText(each)]);

function argumentsText(bytes, { type, code, method }) {
  if (!bytes) return '';
  learnCode({ code });
  const name = method ?? (type === 'createContract' ? 'init' : 'migrate');
  const described = descriptions[code]?.find((each) => each.name === name);
  const all = argumentsIn(bytes, described?.arguments, chain.prefix);
  return all ? [' with arguments that its author describes as ',
    sure(null, html`${name}(${fieldList(all)})`)]
    : [' with the bytes ', mono(bytes)];
}

/** What holders decide on, whatever a description makes of it. */
const bytesGiven = ({ actions }) => actions.map((action) => action.arguments
  && folded('Raw arguments', shell(action.arguments),
    paragraph('Only these bytes are binding. Their description is unverified and may be false.')));

const native = (amount) => chain.exact(amount);

/** How fields of events and actions are written, by their names. */
const writers = {
  amount: (amount, { asset }) => amountOf(amount, asset),
  returned: (amount, { asset }) => amountOf(amount, asset),
  paidBefore: (amount, { asset }) => (amount == null ? ''
    : Number(amount) ? [', after earlier payments of ', amountOf(amount, asset)]
      : ', as its first payment'),
  over: exactDuration, cliff: exactDuration, expires: exactDuration,
  milestones: (all) => all.map(({ label, amount, asset, after }, index) => [index > 0 && '; ',
    amountOf(amount, asset), ' for ', userText(label),
    Number(after) > 0 && `, not before ${afterExecution(after)}`]),
  motion: (id) => numbered('motion', id),
  title: userText, deposit: native,
  members: (all) => (all.length ? series(all.map((each) => who(each))) : 'nobody'),
  term: (term) => (Number(term) ? `a term of ${exactDuration(term)}` : 'an unlimited term'),
  approves: (approves) => (approves ? 'approved' : 'rejected'),
  displaced: (displaced) => (displaced ? 'was displaced' : 'withdrew'),
  voided: (ids) => (ids.length ? [', which voided ', series(ids.map(writers.motion))] : ''),
  option: (index) => index + 1,
  options: (all) => [all.length === 1 ? 'Option ' : 'Options ', series(all.map((at) => at + 1))],
  taken: native, depositMax: native, treasury: native,
  proposal: (id) => numbered('proposal', id),
  Proposal: (_, { proposal }) => link(`proposals/${proposal}`, `Proposal ${proposal}`),
  pausedBy: (_, { proposal }) =>
    (Number(proposal) ? numbered('proposal', proposal) : 'the chain restart'),
  stream: (id) => streamLink(id),
  kind: (kind) => (kind === 'reopen' ? 'reopen the vote on' : 'cancel'),
  module: (name) => modules[name] ?? name,
  symbol: (symbol) => symbol.toUpperCase(),
  asset: (id) => numbered('asset', id),
  payments: (all) => (all.length ? series(all.map((each) => fill('{amount}', each))) : 'nothing'),
  arguments: argumentsText,
  fields: (all) => (all?.length ? html` (<span class="user">${fieldList(all)}</span>)` : ''),
  keeper: holder, minter: holder, name: userText, method: userText, code: mono, untilMs: date,
  duration: exactDuration, parameter: (_, { name }) => name,
  window: (_, plan) => windowText(plan),
  atMs: date, endsAtMs: date, key: (key) => mono(short(key)),
};

/** @param {number | string} id the title is unverified user text, so it only follows the number */
const streamLink = (id) => live(() => {
  lookUp(`streams${id}`, () => loadLabels([Number(id)]));
  const { kind, name } = labelOf(Number(id)) ?? {};
  const noun = ['budget', 'grant'].includes(kind) ? kind : 'stream';
  const title = name?.includes(': ') && (noun === kind ? name.replace(/^\w+: /, '') : name);
  return [link(`streams/${id}`, `${noun} ${id}`), title ? [' (', userText(title), ')'] : ''];
});

export const fill = (sentence, fields, named) => sentence.split(/[{}]/).map((part, index) =>
  (index % 2 ? writers[part]?.(fields[part], fields) ?? plain(fields[part], named) : part));

/** @param {number | string} delayMs */
const afterExecution = (delayMs) =>
  (Number(delayMs) ? `${exactDuration(delayMs)} after execution` : 'execution');

/** A proposed stream's schedule. Its times are dates, or delays after the proposal's execution. */
function vestingText({ asset, schedule }) {
  const { kind, tranches } = schedule;
  const isRelative = kind.startsWith('relative');
  const when = isRelative ? afterExecution : date;
  if (kind === 'tranches' || kind === 'relativeTranches') {
    return tranches.map(({ amount, afterMs, timeMs }, index) => [index ? '; ' : 'in tranches: ',
      amountOf(amount, asset), isRelative ? ` at ${when(afterMs)}` : ` on ${when(timeMs)}`]);
  }
  const [start, cliff, end] = ['start', 'cliff', 'end'].map((name) =>
    Number(schedule[isRelative ? `${name}AfterMs` : `${name}Ms`]));
  return `from ${when(start)} until ${when(end)}${
    cliff > start ? `, with a cliff until ${when(cliff)}` : ''}`;
}

const streamText = (stream, named) =>
  html`The treasury sets ${amountOf(fundingOf(stream).amount, stream.asset)} aside for
    ${named(stream.recipient)}, vesting ${vestingText(stream)}.`;

/**
 * An upgrade's activation window. A last epoch of 0 marks a timed window.
 * @param {{firstEpoch: number, lastEpoch: number}} plan
 */
function windowText({ firstEpoch, lastEpoch }) {
  if (Number(lastEpoch)) return `between epochs ${firstEpoch} and ${lastEpoch}`;
  return Number(firstEpoch) ? `from epoch ${firstEpoch}` : 'after the proposal executes';
}

/** @typedef {{recipient: string, asset?: number, amount: number | string | bigint}} Payment */

/** Longer payment lists are summarized in the sentence and itemized below it. */
const INLINE_PAYMENTS_MAX = 3;

/** @param {Omit<Payment, 'recipient'>[]} payments */
const total = (payments) => payments.reduce((sum, { amount }) => sum + BigInt(amount), 0n);

/** @param {Omit<Payment, 'recipient'>[]} payments */
export const totals = (payments) => series([...new Set(payments.map(({ asset }) => asset))]
  .map((asset) => amountOf(total(payments.filter((each) => each.asset === asset)), asset)));

const PAYEES_NAMED_MAX = 3;

/** @param {string[]} addresses the most important first; they may repeat */
export function payeeNames(addresses) {
  const payees = [...new Set(addresses)];
  const rest = payees.length - PAYEES_NAMED_MAX;
  const names = [...payees.slice(0, PAYEES_NAMED_MAX).map(who), rest > 0 && `${rest} more`];
  return series(names.filter(Boolean));
}

/** @type {(spend: {payments: Payment[]}, named: typeof who) => unknown} */
function spendText({ payments }, named) {
  return payments.length > INLINE_PAYMENTS_MAX
    ? html`The treasury pays ${totals(payments)} in ${payments.length} payments.`
    : html`The treasury pays ${series(payments.map((each) =>
      fill('{recipient} {amount}', each, named)))}.`;
}

/**
 * @param {{name: string, symbol: string, decimals: number, mintAuthority: string,
 *   supply: Payment[]}} asset
 */
function assetText(asset) {
  const { name, supply, mintAuthority } = asset;
  return html`The asset ${userText(name)} is created with a supply of
    ${inUnits(total(supply), asset)}. ${mintAuthority === 'none' ? 'Nobody' : 'Governance'} can mint
    more.`;
}

/** @typedef {Payment & {stream?: Record<string, any>}} Payout a payment, or a stream's funding */

/** @type {(actions: Record<string, any>[]) => Payout[]} */
const payoutsIn = (actions) => actions.flatMap((each) => (each.type === 'spend' ? each.payments
  : each.type === 'stream' ? { ...fundingOf(each), recipient: each.recipient, stream: each } : []));

/** @param {Payout[]} payouts `2 payments and 1 stream` */
function payoutCount(payouts) {
  const streams = payouts.filter(({ stream }) => stream).length;
  return Object.entries({ payment: payouts.length - streams, stream: streams })
    .flatMap(([noun, count]) => (count ? `${count} ${noun}${count === 1 ? '' : 's'}` : []))
    .join(' and ');
}

/** @type {<T extends Payment>(payments: T[]) => T[]} amounts compare only within an asset */
const largestFirst = (payments) => payments.toSorted((one, other) =>
  (one.asset ?? 0) - (other.asset ?? 0) || Number(BigInt(other.amount) - BigInt(one.amount)));

/**
 * Says nothing of an asset that the node does not list, because no proof shows its absence.
 * @type {(amount: bigint, asset: number) => unknown}
 */
const treasuryShare = (amount, asset) => live(() => {
  const treasury = lookUp('treasury', () => proven('treasury', {}, check.daoTreasury));
  const balance = BigInt(treasury?.balances.find((each) => each.asset === asset)?.amount ?? 0);
  const share = 1000n * amount < balance ? 'under 0.1%' : percent(amount, balance);
  return balance > 0n && [', ', sure(treasury, share), ' of the treasury’s current balance'];
});

/**
 * The total of each asset, then every payout.
 * @type {(payouts: Payout[], hasEnded: boolean) => unknown}
 */
function payoutTable(payouts, hasEnded) {
  const rows = largestFirst(payouts);
  const sums = [...new Set(rows.map(({ asset }) => asset))].map((asset) => {
    const own = rows.filter((each) => each.asset === asset);
    return paragraph([bold([`Total of ${payoutCount(own)}: `, amountOf(total(own), asset)]),
      !hasEnded && treasuryShare(total(own), Number(asset ?? 0))], 'small');
  });
  const schedules = rows.map(({ stream }) =>
    (stream ? ['Vests ', vestingText(stream)] : 'At once'));
  const isUniform = new Set(schedules.map(textOf)).size === 1;
  return [sums, isUniform && rows[0].stream
    && paragraph(['Each stream vests ', vestingText(rows[0].stream), '.'], 'small'),
  html`<div class="payouts">${table([
    ['Recipient', ({ recipient }) => html`<span>${inFull(recipient)}</span>`],
    ['Amount', ({ amount, asset }) => amountOf(amount, asset), 'n'],
    ...isUniform ? [] : [['Paid', (each) => html`<span>${schedules[rows.indexOf(each)]}</span>`]],
  ], rows)}</div>`];
}

/**
 * Every account that the sentences name or only summarize, with its full address.
 * @type {(actions: Record<string, any>[], hasEnded: boolean) => unknown}
 */
function paymentList(actions, hasEnded) {
  const rows = (all, write) => largestFirst(all)
    .map((each) => paragraph([write(each), ' to ', inFull(each.recipient)], 'small'));
  const payouts = payoutsIn(actions);
  return [
    payouts.length > 1 ? payoutTable(payouts, hasEnded)
      : payouts.map(({ recipient }) => paragraph(['Recipient: ', inFull(recipient)], 'small')),
    actions.map((each) => ['budget', 'grant', 'vesting', 'mint'].includes(each.type)
      && ['manager', 'recipient', 'reviewer'].map((role) =>
        each[role] && paragraph([`${capital(role)}: `, inFull(each[role])], 'small'))),
    actions.map(({ members }) =>
      members?.map((each) => paragraph(['Member: ', inFull(each)], 'small'))),
    actions.map((each) => each.supply && rows(each.supply, ({ amount }) => inUnits(amount, each))),
  ];
}

/** @param {{over?: number | string}} bid */
export const bidPeriod = ({ over }) => Number(over) > 0 && ` over ${exactDuration(over)}`;

/**
 * A round's bids in the order of their numbers. Once the vote has opened, its ballot and result
 * list them too, so the table is folded.
 * @param {Record<string, any>} proposal
 */
function bidTable(proposal) {
  const { asset, budget, bids } = roundOf(proposal);
  const rows = html`<div class="payouts bids">${table([
    ['Bid', (bid) => html`<span><b>${bid.number}. ${userText(bid.label)}</b><br>
      ${inFull(bid.recipient)}</span>`],
    ['Amount', (bid) => html`<span>${amountOf(bid.amount, asset)}${bidPeriod(bid)}</span>`, 'n'],
  ], bids.map((bid, index) => ({ ...bid, number: index + 1 })))}</div>`;
  return [
    paragraph([bold(['Budget: ', amountOf(budget, asset)]),
      !proposal.result && treasuryShare(BigInt(budget), Number(asset ?? 0)),
      '. The bids total ', amountOf(total(bids), asset), '.'], 'small'),
    proposal.totalPower ? folded('All bids and their addresses', rows) : rows,
  ];
}

/** @param {Record<string, any>} proposal */
function pollOptions(proposal) {
  const rows = approvalPollOf(proposal).options.map(({ label }, index) =>
    paragraph([`${index + 1}. `, userText(label)], 'small'));
  return proposal.totalPower ? folded('All options', rows) : rows;
}

const conditionTexts = {
  treasuryAtLeast: 'Executes only if the treasury holds at least {amount}.',
  heightAtMost: 'The proposal expires unless it executes by block {height}.',
  executed: 'Executes only if {proposal} has been executed.',
};

/**
 * What follows a proposal's `effects` wherever it is signed or voted on.
 * A ranked proposal lists its actions by option instead, because their total is never paid.
 * @param {Record<string, any>} proposal
 */
export function particulars(proposal) {
  const actions = isRanked(proposal) ? [] : proposal.actions;
  return html`<div class="stack">${[
    paymentList(actions, Boolean(proposal.result)),
    // Only as the sole action is either valid, but a file to sign may hold anything.
    actions.map((action) => ({ ...proposal, actions: [action] })).map((each) =>
      [roundOf(each) && bidTable(each), approvalPollOf(each) && pollOptions(each)]),
    actions.map(({ type, name }) => type === 'setParameter' && soft(parameterHelp(name))),
    sideEffects(proposal),
    proposal.conditions?.map((each) =>
      paragraph(fill(conditionTexts[each.type] ?? 'Condition: {type}', each))),
    bytesGiven({ actions })]}</div>`;
}

/**
 * Consequences that neither an action's sentence nor its dry run shows.
 * @param {Record<string, any>} proposal
 */
function sideEffects({ actions, result }) {
  // An ended proposal may have had the rules of an earlier version.
  const pausesContracts = !result && hasRule(chain, 'pausesContractsWithPayments') && actions.some(
    ({ type, module }) => type === 'pause' && ['transfers', 'assets'].includes(module));
  const stopsAll = hasRule(chain, 'stopsContractClock')
    && !hasRule(chain, 'isolatesContractPauses');
  const count = (wanted) => actions.filter(({ type }) => type === wanted).length;
  return [
    pausesContracts
      && paragraph('This also pauses all smart contracts, and stops their clock.', 'care'),
    count('pauseContract') > 0 && paragraph(stopsAll
      ? 'Deadlines and interest stop in all contracts during the pause.'
      : 'The contract’s deadlines and interest keep running while nobody can call it.', 'care'),
    count('cancelQueued') > 1 && soft(hasRule(chain, 'skipsEndedTargets')
      ? 'Proposals that have ended are skipped.'
      : 'If one of these proposals ends first, none is cancelled.'),
  ];
}

/** What a parameter is about, as the node says it. */
const parameterHelp = (name) => chain.entry(name)?.description?.replaceAll('`', '');

const costs = 'It pays {payments}, and up to {depositMax} for storage.';
const keeping = 'The admin of {contract} is set to {keeper}';

const unspent = 'Unspent funds return to the treasury after {expires}.';

/**
 * The published fields of a profile; empty if it is being removed.
 * @param {Record<string, string>} profile
 */
export const profileFields = (profile) => series(['name', 'statement', 'link']
  .filter((name) => profile[name]).map((name) => [`the ${name} `,
    name === 'name' ? untranslated(userText(profile.name)) : userText(profile[name])]));

/**
 * A change need not name the value that it replaces. The node's current value then stands in.
 * @param {Record<string, any>} action with its own texts
 */
function parameterText({ name, text, expectedText }) {
  if (expectedText) {
    return html`${name}: ${expectedText}
      <span class="arrow" aria-hidden="true">→</span><span class="hear">becomes</span> ${text}`;
  }
  const value = chain.parameter(name);
  const current = value == null ? text : settingText(value, name);
  return html`${name}: ${text}${current !== text && [' (currently ', sure(null, current), ')']}`;
}

const decisions = {
  setParameter: parameterText,
  spend: spendText,
  stream: streamText,
  recallStream: 'The treasury cancels {stream}, pays what is claimable and takes back the rest.',
  budget: (each, named) => fill(`The treasury gives {manager} a budget of {amount}, available
    ${Number(each.over) ? 'gradually over {over}, starting at zero' : 'at once'}. ${unspent}`,
  each, named),
  grant: (each, named) => ['The treasury grants ', totals(each.milestones), fill(` to {recipient},
    paid as {reviewer} approves each milestone: {milestones}. ${unspent}`, each, named)],
  vesting: (each, named) => fill(`The treasury gives {recipient} {amount}, vesting over {over}${
    Number(each.cliff) ? ' with a cliff of {cliff}' : ''}. It cannot be cancelled, and all of it can
    be staked and vote.`, each, named),
  describe: (each) => (profileFields(each).length
    ? ['The community’s profile is replaced with ', profileFields(each), '.']
    : 'The community’s profile is removed.'),
  amendCharter: 'The charter is amended as this proposal’s text says. Nothing is executed.',
  approvalPoll: ({ options, winners }) => `A poll in which ${Number(winners) < options.length
    ? `up to ${winners}` : 'any'} of ${options.length} options can win. It has no on-chain effect.`,
  fundingRound: ({ asset, budget, bids }) => html`The treasury pays up to
    ${amountOf(budget, asset)} to the most approved of ${bids.length}
    bid${bids.length === 1 ? '' : 's'}.`,
  appointCommittee: (each, named) => [fill('The committee {name} is seated with ', each),
    each.members.length ? series(each.members.map(named)) : 'nobody',
    fill(`, for {term}. Its approval threshold is {threshold}. They replace any sitting
      members.`, each)],
  electCommittee: (each) => fill(`An election fills {seats} seat${each.seats === 1 ? '' : 's'} of
    the committee {name}, for {term}, replacing any members. Each motion needs {threshold}
    approval${each.threshold === 1 ? '' : 's'}.`, each),
  suspendCommittee: `The committee {name} is suspended for 60 days, or until it is seated again.
    This voids its open motions.`,
  createAsset: assetText,
  mint: (each, named) => fill('The chain mints {amount} for {recipient}.', each, named),
  returnStake: 'Slashed holders can reclaim their stake from escrow {escrow}.',
  upgrade: `The protocol upgrade {name} activates {window},
    as soon as validators with 80% of the voting power are ready.`,
  cancelUpgrade: 'The scheduled protocol upgrade is cancelled.',
  pause: 'The chain pauses {module} for {duration}.',
  resume: 'The chain resumes {module}.',
  cancelQueued: 'The chain cancels {proposal}.',
  createContract: `The treasury deploys code {code}{arguments}, with {keeper} as contract
    admin. ${costs}`,
  callContract: `The treasury calls {method} of {contract}{arguments}. ${costs}`,
  migrateContract: `The treasury migrates {contract} to code {code}{arguments}, and pays up to
    {depositMax} for storage.`,
  setKeeper: `${keeping}.`,
  pauseContract: 'The contract {contract} is paused for {duration}.',
  resumeContract: 'The contract {contract} is resumed.',
};

/** @type {(value: any, name: string) => string} */
export function settingText(value, name) {
  if (value.denominator === 100) return `${value.numerator}%`;
  if (typeof value === 'object') return `${value.numerator}/${value.denominator}`;
  const unit = parameterUnit(name);
  if (unit === 'baseUnits') return chain.exact(value);
  return (unit === 'ms' && exactDuration(value)) || String(value);
}

/**
 * Replaces the node's display texts, which no hash covers.
 * @param {Record<string, any>} action
 */
export function withOwnTexts(action) {
  const { type, name, value, expected } = action;
  if (type !== 'setParameter') return action;
  return {
    ...action,
    text: settingText(value, name),
    expectedText: expected != null && settingText(expected, name),
  };
}

function choiceText(proposal) {
  const labels = proposal.options.map(({ label }) => userText(label));
  const winner = labels[winnerOf(proposal)];
  const effect = !proposal.actions.length ? 'It has no on-chain effect.'
    : `${winner ? 'No other' : 'At most one'} option executes.`;
  return [winner ? [winner, ' won the ranked vote'] : ['A ranked vote between ', series(labels)],
    `. ${effect}`];
}

/**
 * @param {Record<string, any>} proposal
 * @param {typeof who} [named] by default without addresses, which `particulars` gives in full
 */
export function effects(proposal, named = nameOnly) {
  const actions = proposal.actions.map(withOwnTexts);
  if (isRanked(proposal)) return [choiceText(proposal)];
  if (!hasPart(proposal, 'text')) return ['This node lacks this proposal’s text and actions.'];
  const options = approvalPollOf(proposal)?.options;
  if (options && proposal.status === 'executed') {
    const labels = proposal.winners.map((index) => userText(options[index].label));
    return [[series(labels), ' won the poll. It has no on-chain effect.']];
  }
  const won = proposal.status === 'executed' ? winningBids(proposal) : [];
  if (won.length) {
    return [html`The treasury funded ${won.length} of ${roundOf(proposal).bids.length} bids, with
      ${totals(won)}.`];
  }
  if (!actions.length) return ['This is a poll. It has no on-chain effect.'];
  // A long payment list is split over several actions, but voters decide on its total.
  if (actions.every(({ type }) => type === 'spend')) {
    return [spendText({ payments: actions.flatMap(({ payments }) => payments) }, named)];
  }
  if (actions.length > 1 && actions.every(({ type }) => type === 'spend' || type === 'stream')) {
    const payouts = payoutsIn(actions);
    return [html`The treasury pays ${totals(payouts)} in ${payoutCount(payouts)}.`];
  }
  return actions.map((action) => {
    const words = decisions[action.type]
      ?? 'Unsupported action: {type}. Read this proposal on a newer node.';
    return typeof words === 'string' ? fill(words, action) : words(action, named);
  });
}

/** A name in braces is a field of the event. */
const sentences = {
  transferred: '{from} sent {to} {amount}',
  delegated: '{account} staked {amount} with {validator}',
  undelegated: '{account} began unbonding {amount} from {validator}',
  unbondingCancelled: '{account} rebonded {amount} to {validator}',
  redelegated: '{account} redelegated {amount} from {from} to {to}',
  stakeModeChanged: '{account} set the reward mode with {validator} to {mode}',
  rewardsClaimed: '{account} claimed {amount} of rewards from {validator}',
  unbonded: '{account} received {amount} of unbonded stake from {validator}',
  slashed: '{amount} of the stake with {validator} was slashed',
  slashReleased: 'The treasury received {treasury} of the slashed stake of {validator}',
  inflated: 'The treasury received {treasury} from the inflation and fees of epoch {epoch}',
  rewardsPaid: 'The rewards of epoch {epoch} paid stakers {amount} and the treasury {treasury}',
  proposalSubmitted: '{proposer} submitted {proposal}',
  deposited: '{account} deposited {amount} for {proposal}',
  depositClaimed: '{account} claimed a deposit refund of {amount} for {proposal}',
  depositForfeited: '{amount} of the deposits for {proposal} went to the treasury',
  depositDestroyed: '{amount} of the deposits for {proposal} was burned',
  voteExtended: 'The vote on {proposal} was extended until {endsAtMs}',
  upgradeScheduled: 'The upgrade {name} of {proposal} can activate {window}',
  upgradePostponed: 'The upgrade of {proposal} was postponed, and can activate {window}',
  upgradeActivated: 'The upgrade of {proposal} activated in epoch {epoch}',
  upgradeDropped: 'The upgrade of {proposal} was dropped, because too few validators were ready',
  upgradeCancelled: 'The scheduled upgrade was cancelled ({proposal})',
  pauseEnded: 'The pause of {module} ended, which {pausedBy} had set',
  commentPosted: '{author} posted comment {number} on {proposal}',
  revisionPublished: 'Revision {number} of {proposal} was published',
  optionWon: 'Option {option} won the vote on {proposal}',
  optionsWon: '{options} won the vote on {proposal}',
  ballotCast: '{voter} voted on {proposal}',
  powerTakenBack: '{voter} voted on {proposal}, overriding {taken} delegated to {representative}',
  representativesSet: '{account} updated its representatives',
  petitionSigned: '{signer} petitioned to {kind} {proposal}',
  proposalStatusChanged: '{proposal} changed status to {status}',
  parameterChanged: '{parameter} changed from {fromText} to {toText}, by {proposal}',
  streamCreated: '{stream} of {amount} to {recipient} was created',
  streamClaimed: '{recipient} claimed {amount} from {stream}',
  streamPaid: '{manager} paid {recipient} {amount} from {stream}',
  streamClosed: '{stream} ended, and {returned} returned to the treasury',
  invitationCreated: '{funder} funded invitation {invitation} with {amount}',
  invitationAccepted: '{member} accepted invitation {invitation} from {funder} and got {amount}',
  invitationReturned: 'Invitation {invitation} ended unused, and {amount} returned to {funder}',
  profileChanged: 'The public profile of {account} changed',
  validatorRewarded: '{validator} and its delegators earned {amount}',
  validatorJailed: '{validator} was jailed: {reason}',
  codeStored: '{sender} stored the code {code}',
  contractCreated: '{creator} deployed the contract {contract}',
  contractCalled: '{caller} called {method} of {contract}',
  contractEmitted: '{contract} emitted {name}{fields}',
  contractMigrated: '{contract} was migrated to code {code}',
  keeperChanged: keeping,
  contractPaused: '{contract} was paused until {untilMs}',
  contractResumed: '{contract} was resumed',
  tokenCreated: '{creator} created the token {symbol}',
  tokenMinted: '{amount} was minted for {recipient}',
  tokenBurned: '{account} burned {amount}',
  minterChanged: 'The mint authority of {asset} is set to {minter}',
  tokenClosed: 'The supply of {asset} reached zero, and it was closed',
  accountCreated: '{creator} created the multisig {account}',
  authorityPlanned: '{account} scheduled a key or guardian change for {atMs}',
  authorityChanged: '{account} changed its keys or guardians',
  changeStopped: '{account} stopped a key change',
  recoveryVoted: '{guardian} voted to give {account} new keys',
  recoveryAgreed: 'Guardians approved the recovery of {account}, effective on {atMs}',
  membersChanged: `The members of {committee} were set to {members}, with a threshold of
    {threshold}{voided}`,
  committeeDissolved: '{committee} was dissolved',
  motionOpened: '{author} opened {motion} of {committee}: {title}',
  motionVoted: '{member} {approves} {motion} of {committee}',
  motionEnded: '{motion} of {committee} ended as {status}',
  motionWaiting: '{motion} of {committee} was approved, and waits for objections until {untilMs}',
  motionsHeld: 'The waiting motions of {committee} are held until {proposal} ends',
  committeeSuspended: '{committee} was suspended until {untilMs}{voided}',
  nominated: '{candidate} stood for election in {proposal}, with a deposit of {deposit}',
  candidacyEnded: '{candidate} {displaced} as a candidate in {proposal}',
  sessionGranted: '{account} granted the session key {key}',
  sessionRevoked: '{account} revoked the session key {key}',
};

/** An event that this page has no words for, field by field. */
const byField = ({ type, ...rest }) => html`${type}: ${Object.entries(rest)
  .filter(([name]) => !/^(cursor|height|tx)$|Ms$/.test(name))
  .map(([name, value], index) => html`${index ? ', ' : ''}${name} ${plain(value)}`)}`;

const statusSentences = {
  draft: 'Discussion of {proposal} opened', deposit: '{Proposal} awaits its vote',
  voting: 'Voting on {proposal} opened', queued: '{Proposal} passed',
  executed: '{Proposal} was executed', rejected: '{Proposal} was rejected',
  vetoed: '{Proposal} was vetoed', failed: '{Proposal} failed to execute',
  cancelled: '{Proposal} was cancelled', expired: '{Proposal} expired',
};

function sentenceFor({ type, from, to, status }) {
  if (type === 'proposalStatusChanged' && Object.hasOwn(statusSentences, status)) {
    return statusSentences[status];
  }
  if (type !== 'transferred') return sentences[type];
  const { depositAccount } = chain;
  if (to === depositAccount) return '{from} paid a deposit of {amount}';
  // Not always a refund: the recipient may not be the account that paid the deposit.
  if (from === depositAccount) return 'A deposit of {amount} was released to {to}';
  return sentences.transferred;
}

export const eventText = (event) =>
  (sentences[event.type] ? fill(sentenceFor(event), event) : byField(event));

/** @param {string[]} types such as `executeMotion` */
const actionNames = (types) => types.map((type) =>
  type.replace(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`)).join(', ').replace(/^./, capital);

export function happened({ code, actions, events: all, sender }) {
  const events = withoutStreamTransfers(all ?? []);
  if (code !== 'ok') return html`<p>${who(sender)} sent a transaction that failed
    <span class="small soft">${actionNames(actions)}, ${code}</span></p>`;
  if (!events.length) return soft(actionNames(actions));
  return [paragraphs(events.slice(0, 5).map(eventText)),
    events.length > 5 && small(`and ${events.length - 5} more`)];
}

/**
 * An event of a dry run. The user may fund a new account, so its address is not taken from here.
 * @param {{type: string}} event
 * @param {Record<string, any>} deed
 */
export function previewText(event, { action, actions = [action] }) {
  const created = event.type === 'accountCreated' ? 'multisig account'
    : event.type === 'membersChanged' && actions.some(({ type }) => type === 'createCommittee')
      && 'committee';
  return created ? `A ${created} is created. You get its address once the transaction is final.`
    : eventText(event);
}
