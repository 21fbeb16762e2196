// Compares the numbers of an answer with the records that prove them. What no record proves is for
// the page to mark.

import { candidatesHash, contentBytes, contentHash, documentBytes, publicProfile, topicNames,
  upgradePlan } from '../transactions/actions.js';
import { addressBytes, addressText, electedAddress } from '../address.js';
import { Reader, digest, fromHex, integer, toHex } from '../bytes.js';
import { optional, struct } from '../codec.js';
import { date, inUnits } from '../text/format.js';
import { countVote, hasPart, petitionThreshold } from '../governance/governance.js';
import { countRanked, isRanked, optionsOf, slatesIn } from '../governance/ranking.js';
import { chain, short, whoText } from '../session.js';
import { answers } from '../governance/tally.js';
import { refuseUnless } from './blocks.js';
import { parameterNames, readParameters, readValue } from './genesis.js';
import { readProposal, readStoredCode, statuses } from './proposal-record.js';
import { hasSlateChanged } from './rights-record.js';

/** Something that a node says otherwise than the validators have signed it. */
export class Lie extends Error {
  constructor(what, said, signed) {
    super(`${what} ${said}`);
    Object.assign(this, { what, said, signed });
  }
}

/** @type {(what: string, said: unknown, signed: unknown, write?: Function) => void} */
export function same(what, said, signed, write = String) {
  if (String(said) !== String(signed)) throw new Lie(what, write(said), write(signed));
}

const exact = (amount) => chain.exact(amount);
/** For values whose type and nesting matter. */
const sameJSON = (what, said, signed) =>
  same(what, JSON.stringify(said ?? null), JSON.stringify(signed ?? null));

/**
 * Compares every field of `signed`, at any depth, and ignores the response's other fields.
 * @type {(subject: string, said: any, signed: Record<string, any>) => void}
 */
export function sameFields(subject, said, signed) {
  if (Array.isArray(signed)) {
    same(`the length of ${subject} is`, Array.isArray(said) && said.length, signed.length);
  }
  for (const [name, value] of Object.entries(signed)) {
    const field = `“${name}” of ${subject}`;
    if (value && typeof value === 'object') sameFields(field, said?.[name], value);
    else sameJSON(`${field} is`, said?.[name], value);
  }
}

export const digits = (address) => toHex(addressBytes(address));
/** A number as keys have it. */
export const key = (number) => BigInt(number).toString(16).padStart(16, '0');
const addressOf = (reader) => toHex(reader.raw(32));
/** Reads what is known of a value and leaves out the rest. */
const partly = (read) => (reader) => {
  const value = read(reader);
  reader.raw(reader.rest);
  return value;
};

/**
 * Binds a check to the requested address, because another account's response has a valid proof too.
 * @type {(address: string, compare: Function) => (answer: any, ...proof: any[]) => Promise<void>}
 */
export const about = (address, compare) => (answer, ...proof) => {
  // A request's URL drops trailing spaces, so a malformed link can get an honest response.
  refuseUnless(addressBytes(address), 'The requested address is invalid.');
  same(`${short(address)} has the address`, answer.address, address.toLowerCase());
  return compare(answer, ...proof);
};

// MARK: Balances

/** Anybody may call a token gold: its number tells it from what holders decided. */
async function unit({ asset, symbol, decimals }, state) {
  const [name, places] = await state.read(`020001${key(asset)}`, (reader) =>
    [reader.text(), reader.u8()]);
  const isToken = asset && await state.bytes(`060005${key(asset)}`);
  same(`asset ${asset} is`, symbol, isToken ? `${name}-${asset}` : name);
  same(`the decimals of ${symbol} are`, JSON.stringify(decimals), places);
  // Screens format native amounts with the unit from `/v1/chain`, which the app does not prove.
  if (!asset) sameFields('the native asset', chain.asset, { symbol, decimals });
}

export async function asset(answer, state) {
  await unit(answer, state);
  same('the supply is', answer.supply, await state.amount(`020002${key(answer.asset)}`),
    (sum) => inUnits(sum, answer));
}

export async function treasury({ address, balances }, state) {
  for (const balance of balances) {
    const { asset, amount } = balance;
    await unit(balance, state);
    same(`${whoText(address)} has`, amount,
      await state.amount(`020000${digits(address)}${key(asset)}`), (sum) => inUnits(sum, balance));
  }
}

const TREASURY_MODULE = 1;

/** @type {(answer: any, state: object) => Promise<void>} */
export async function daoTreasury(answer, state) {
  const address = await digest('alt.module.v1', integer(TREASURY_MODULE, 2));
  same('the treasury has the address', answer.address, addressText(address, chain.prefix));
  // Screens label accounts from an earlier response, which had no proof.
  same('the treasury has the address', chain.treasury, answer.address);
  await unit({ ...chain.asset, asset: 0 }, state);
  await treasury(answer, state);
}

export async function account(answer, state) {
  await treasury(answer, state);
  // A node proves that there is nothing only where it looked.
  if (answer.balances.some(({ asset }) => asset === 0)) return;
  await treasury({ ...answer, balances: [{ ...chain.asset, asset: 0, amount: 0 }] }, state);
}

/** What a chain begins with, in 10⁻¹² of the supply a year. */
const firstInflation = 130_000_000_000n;

export async function staking({ bonded, supply, inflationRate }, state) {
  same('the total stake is', bonded, await state.amount('040006'), exact);
  same('the supply is', supply, await state.amount(`020002${key(0)}`), exact);
  const rate = await state.read('040032', (reader) => reader.u64());
  same('the inflation rate is', inflationRate, rate ?? firstInflation);
}

// MARK: Stake

/** The last one is the index of a pool, or what a lot knows of its pool. */
const readShares = partly((reader) => ({ generation: reader.u64(), amount: reader.u128(),
  shares: reader.u128(), last: reader.rest ? reader.u64() : null }));

/** What shares are worth; the last ones are worth all that is left. */
function worth(record, { generation, shares }) {
  if (!record || generation !== record.generation) return 0n;
  return shares === record.shares ? record.amount : (shares * record.amount) / record.shares;
}

/** @param place the end of a position's key: a pool, what left one, or what moved to one. */
async function worthAt(place, position, state) {
  const [kind, rest] = [place.slice(0, 2), place.slice(2)];
  const record = (name) => state.read(`0400${name}`, readShares);
  if (kind === '00') return worth(await record(`20${rest}`), position);
  const [exit, validator, from] = [rest.slice(0, 16), rest.slice(16, 80), rest.slice(80)];
  if (kind === '01') return worth(await record(`21${validator}${exit}${from}`), position);
  const lot = await record(`22${from}${exit}${validator}`);
  const pool = await record(`20${validator}`);
  return lot?.last === pool?.generation
    ? worth(pool, { generation: pool?.generation, shares: worth(lot, position) }) : 0n;
}

/** What a position that does not compound has earned: whole shares above its principal. */
async function earned(place, { shares, principal }, value, state) {
  if (!principal || !value) return 0n;
  const pool = await state.read(`040020${place.slice(2)}`, readShares);
  const gain = value - (principal.amount * pool.last) / principal.index;
  const paid = gain > 0n ? (gain * pool.shares) / pool.amount : 0n;
  return worth(pool, { generation: pool.generation, shares: paid < shares ? paid : shares });
}

/**
 * The fields that identify a position, in the API's form.
 * @param {string} place the end of the position's key
 */
function holdingAt(place) {
  const reader = new Reader(fromHex(place));
  const address = () => addressText(reader.raw(32), chain.prefix);
  const epoch = () => parseInt(toHex(reader.raw(8)), 16);
  const type = ['pool', 'bucket', 'lot'][reader.u8()];
  if (type === 'pool') return { type, validator: address(), origin: null };
  const [exitEpoch, validator] = [epoch(), address()];
  const origin = type === 'lot' ? { validator: address(), exitEpoch }
    : reader.optional(() => ({ validator: address(), exitEpoch: epoch() }));
  return { type, validator, exitEpoch, origin };
}

const PAGE_MAX = 100;

/** Verifies totals and positions, but not release dates. Request the first `PAGE_MAX` positions. */
export async function stake({ address, bonded, unbonding, claimable, items }, state) {
  const owner = digits(address);
  const sums = { bonded: 0n, unbonding: 0n, claimable: 0n };
  const places = state.keys(`040025${owner}`).sort();
  const count = await state.read(`040024${owner}`, partly((reader) => reader.u32()));
  refuseUnless(places.length === (count ?? 0), 'The proof omits some stake positions.');
  const positions = [];
  for (const name of places) {
    const position = await state.read(name, partly((reader) =>
      ({ generation: reader.u64(), shares: reader.u128(),
        principal: reader.optional(() => ({ amount: reader.u64(), index: reader.u64() })) })));
    const place = name.slice(70);
    const value = await worthAt(place, position, state);
    sums[place.startsWith('01') ? 'unbonding' : 'bonded'] += value;
    const rewards = await earned(place, position, value, state);
    sums.claimable += rewards;
    const isPool = place.startsWith('00');
    positions.push({ ...holdingAt(place), value: String(value),
      mode: isPool ? (position.principal ? 'paying' : 'compounding') : null,
      claimable: isPool ? String(rewards) : null, ...(value > 0n && { void: false }) });
  }
  same(`${whoText(address)} has staked`, bonded, sums.bonded, exact);
  same(`the unbonding stake of ${whoText(address)} is`, unbonding, sums.unbonding, exact);
  same(`${whoText(address)} has earned`, claimable, sums.claimable, exact);
  sameFields(`the stake positions of ${whoText(address)}`, items, positions.slice(0, PAGE_MAX));
}

/** Nothing here ties a seat to its operator or to the current epoch, so screens mark its power. */
export async function validators({ items }, state) {
  for (const { operator, moniker, bonded, seat } of items) {
    const pool = await state.read(`040020${digits(operator)}`, readShares);
    same(`the stake with ${moniker} is`, bonded, pool?.amount ?? 0, exact);
    if (seat) {
      const set = await state.read(`040002${key(seat.epoch)}`, (reader) =>
        reader.list(() => [addressOf(reader), reader.u64()]));
      same(`the power of ${moniker} is`, seat.power,
        set.find(([publicKey]) => publicKey === seat.publicKey)?.[1]);
      same('the total voting power is', seat.totalPower,
        set.reduce((sum, [, power]) => sum + power, 0n));
    }
  }
}

// MARK: Contracts

export async function contract({ address, code, keeper }, state) {
  same('the code hash and admin are', [code, keeper && digits(keeper)],
    await state.read(`060001${digits(address)}`, partly((reader) =>
      [addressOf(reader), reader.optional(addressOf)])));
}

// MARK: Parameters

/** Both lists have one order. */
export async function parameters({ items }, state) {
  const signed = [...await state.read('030000', readParameters)];
  same('the parameter count is', items.length, signed.length);
  items.forEach(({ name, value }, index) => same(`${name} is`, value.denominator
    ? `${value.numerator}/${value.denominator}` : value, signed[index][1]));
  for (const [index, [id]] of signed.entries()) {
    refuseUnless(parameterNames.has(id), 'This chain has an unsupported parameter.');
    sameJSON(`parameter ${id} is`, items[index].name, parameterNames.get(id));
  }
}

// MARK: Proposals

/** @param {Uint8Array} bytes an encoded `ProposalContent` */
function readText(bytes) {
  const reader = new Reader(bytes);
  const id = reader.u64();
  reader.raw(32);
  return { id, title: reader.text(), body: reader.text() };
}

/** Lists leave the body out, which the record has. */
async function content(proposal, signed, state) {
  const bytes = await state.bytes(`050002${key(proposal.id)}`);
  const { title, body } = readText(bytes);
  same(`proposal ${proposal.id} is`, proposal.title, title, (text) => `“${text}”`);
  const said = contentBytes({ ...proposal, body: proposal.body ?? body });
  same(`proposal ${proposal.id} is`, toHex(said), toHex(bytes), (hex) =>
    (hex === toHex(bytes) ? 'different content' : 'as shown here'));
  if (proposal.documents) {
    const record = await state.bytes(`050060${key(proposal.id)}`);
    same('the attachments are', toHex(documentBytes(proposal.documents)),
      toHex(record?.slice(0, -8) ?? []));
  }
  // Reveals omitted attachments. A proposal that ends without a vote loses them.
  if (signed.vote || ['draft', 'deposit'].includes(signed.status)) {
    same(`the content hash of proposal ${proposal.id} is`,
      await contentHash({ ...proposal, body }), signed.contentHash);
  }
}

const readUpgrade = optional(struct(upgradePlan)).read;

const readChange = (reader) => {
  const form = reader.count();
  refuseUnless(form <= 6, 'This dry run has an unsupported format.');
  if (form === 0) return [reader.text(), readValue(reader), readValue(reader)];
  if (form === 3) return [reader.u8(), reader.raw(8 * reader.u8()), reader.raw(8 * reader.u8())];
  if (form === 4) return [reader.u64(), statuses[reader.u8()], statuses[reader.u8()]];
  if (form === 5) return [reader.text(), reader.u32()];
  if (form === 6) return [readUpgrade(reader), readUpgrade(reader)];
  return [form === 1 ? addressOf(reader) : '', reader.u64(), reader.u64(), reader.u64()];
};

/** What would change: the numbers that people decide by. */
async function dryRun(id, run, recordKey, state) {
  const signed = await state.read(recordKey, partly((reader) => {
    same(`the dry run of proposal ${id} has the block and time`, [run.height, run.timeMs],
      [reader.u64(), reader.u64()]);
    reader.raw(8);
    for (const reason of [run.error, run.falseGuard]) {
      same(`the dry run of proposal ${id} is`, reason ? `a failure (${reason.code})` : 'a success',
        reader.optional(() => `a failure (${readStoredCode(reader)})`) ?? 'a success');
    }
    same(`the unused addresses in proposal ${id} are`, run.unknownRecipients.map(digits),
      reader.list(addressOf));
    reader.raw(32);
    return reader.list(readChange);
  }));
  same(`the number of changes in proposal ${id} is`, run.changes.length, signed.length);
  run.changes.forEach((change, index) => {
    const { account: owner, asset, oldAmount, newAmount } = change;
    if (change.type === 'proposal') {
      same(`proposal ${id} leads to`, [change.proposal, change.old, change.new], signed[index]);
    }
    const isAmount = signed[index].length === 4;
    if (newAmount == null && !isAmount) return;
    same(`proposal ${id} leads to`, [owner ? digits(owner) : '', asset, oldAmount, newAmount],
      signed[index], ([, number, , amount]) => (number ? `${amount} units` : exact(amount)));
  });
}

const ruleText = (value) => (value.denominator ? `${value.numerator}/${value.denominator}` : value);

/** Verifies the rules of a vote, whether it passes, and its second call. */
function outcome({ id, rules, tally }, { vote }) {
  same(`proposal ${id} is`, Boolean(tally.passing), Boolean(vote?.isPassing),
    (isPassing) => (isPassing ? 'passing' : 'not passing'));
  same(`the number of voters on proposal ${id} is`, tally.ballots, vote?.ballots ?? 0);
  for (const [name, value] of Object.entries(vote?.rules ?? {})) {
    same(`the rule “${name}” of proposal ${id} is`, ruleText(rules[name]), ruleText(value));
  }
  const secondCall = vote && countVote(vote).secondCall;
  for (const name of ['started', 'yesNeeded', 'met', 'decisive']) {
    // Comparing as text alone would accept "false", which is truthy.
    const [said, signed] = [tally.secondCall, secondCall].map((call) =>
      (call ? (name === 'yesNeeded' ? String : Boolean)(call[name]) : 'absent'));
    same(`“${name}” of proposal ${id}’s second call is`, said, signed);
  }
}

/** Verifies each petition's power and threshold, and whether it can be signed. */
function petitions({ id, petitions: said }, { status, vote, petitions: signed, hasFailed }) {
  const isReopened = signed?.reopenedFrom != null;
  same(`proposal ${id} was reopened:`, Boolean(said.reopened), isReopened);
  for (const kind of ['reopen', 'cancel']) {
    const name = `the petition to ${kind} proposal ${id}`;
    const isOpen = status === 'queued' && !hasFailed
      && (kind === 'cancel' || !(isReopened || vote.isEmergency));
    same(`${name} has`, said[kind].power, signed?.[kind] ?? 0, exact);
    same(`${name} needs`, said[kind].needed, vote ? petitionThreshold(vote, kind) : 0, exact);
    same(`${name} is`, Boolean(said[kind].open), isOpen, (open) => (open ? 'open' : 'closed'));
  }
}

/** Verifies the fields that a receipt keeps, and a draft's deadlines. */
async function summary(answer, signed, state) {
  const { id, deposit, discussion } = answer;
  const name = `proposal ${id}`;
  same(`the proposer of ${name} is`, digits(answer.proposer), signed.proposer);
  sameJSON(`the content hash of ${name} is`, answer.contentHash, signed.contentHash);
  same(`${name} is pruned:`, Boolean(answer.isReceipt), Boolean(signed.outcome));
  const { sum, required, refund } = signed.deposit;
  const missing = BigInt(required) - BigInt(sum);
  same(`the deposit of ${name} is`, [deposit.sum, deposit.required, deposit.missing,
    deposit.refund], [sum, required, missing > 0n ? missing : 0, refund]);
  sameJSON(`the winner of ${name} is`, answer.winner, signed.winner);
  for (const kind of ['comments', 'revisions']) {
    sameJSON(`the ${kind} of ${name} end at`,
      ...[answer[kind], signed[kind]].map((end) => (end?.count ? [end.count, end.hash] : null)));
  }
  const stalled = signed.deadlines && await state.amount('000003');
  sameJSON(`the draft deadlines of ${name} are`,
    discussion && [discussion.revisableUntilMs, discussion.untilMs],
    signed.deadlines?.map((time) => Number(time + stalled)));
}

/** Verifies the pairwise tally, each option's dry run, and whether a slate's signers changed. */
async function ranked(answer, { vote }, state) {
  const { id, tally: { ranked: said }, optionDryRuns, slates = [] } = answer;
  const { matrix, leader } = vote?.ranked ?? {};
  const name = `proposal ${id}`;
  sameJSON(`the leader and qualified options of ${name} are`, said && [said.leader, said.qualified],
    matrix && [leader, countRanked(vote, matrix).qualified]);
  sameJSON(`the pairwise tally of ${name} is`, said?.matrix, matrix?.map((row) => row.map(String)));
  for (const { index } of optionsOf(answer)) {
    refuseUnless(optionDryRuns?.[index], 'The response omits an option’s dry run.');
    await dryRun(id, optionDryRuns[index], `050078${key(id)}0${index}`, state);
  }
  sameJSON(`the slates of ${name} are`, slates.map((slate) => slate.account),
    isRanked(answer) ? slatesIn(answer.actions) : []);
  for (const { account: slate, signersChanged } of slates) {
    const recorded = await state.bytes(`050079${key(id)}${digits(slate)}`);
    same(`the signers of ${whoText(slate)} changed:`, Boolean(signersChanged),
      await hasSlateChanged(digits(slate), recorded, state));
  }
}

const candidatesOf = async (id, state) => await state.read(`050087${key(id)}`, (reader) =>
  reader.list(() => ({ account: addressText(reader.raw(32), chain.prefix),
    deposit: String(reader.u64()), seated: Boolean(reader.u8()) }))) ?? [];

/**
 * Verifies an election's plan, candidates, profiles and votes. A receipt proves who stood and who
 * was seated, but not their votes. Clients compute the winners with `countElection`.
 */
async function election({ id, actions, body, election: said }, signed, state) {
  same(`proposal ${id} is an election:`, Boolean(said), Boolean(signed.isElection));
  if (!said) return;
  const { name, seats, threshold, term } = actions[0] ?? {};
  const candidates = await candidatesOf(id, state);
  for (const [index, each] of candidates.entries()) {
    if (!signed.outcome) each.votes = String(signed.vote?.election.votes[index] ?? 0);
    // Lists leave out the body and the profiles.
    each.profile = body == null ? null
      : await state.read(`050076${digits(each.account)}`, struct(publicProfile).read)
        ?? { name: '', statement: '', link: '' };
  }
  sameFields(`election ${id}`, said, { name, seats, threshold, term, candidates,
    committee: name && await electedAddress(name, chain.prefix),
    candidatesHash: await candidatesHash(candidates) });
}

/**
 * Verifies a pruned proposal's archived content against its receipt. The chain keeps no hash of its
 * rules, earlier steps, pairwise tally or effects, so screens must mark those as unverified.
 * @param {Map<bigint, string>} bodies the descriptions that a list leaves out, by proposal
 */
async function receipt(answer, signed, bodies) {
  const { id, result, history, tally, petitions: { reopen, cancel } } = answer;
  const name = `proposal ${id}`;
  for (const step of [result, history.at(-1)]) {
    same(`${name} ended with the status, block and time`,
      [step?.status, step?.height, step?.timeMs], [signed.status, ...signed.lastStep]);
  }
  same(`${name} accepts petitions:`, Boolean(reopen.open || cancel.open), false);
  // Without the rules, only an execution proves a pass.
  if (signed.status === 'executed') same(`${name} passed:`, Boolean(tally.passing), true);
  if (!hasPart(answer, 'text')) {
    same(`${name} has content:`, Boolean(answer.title || answer.body || answer.actions.length
      || answer.conditions.length || answer.options || answer.documents), false);
    return;
  }
  const body = answer.body ?? bodies.get(BigInt(id));
  refuseUnless(body != null, 'The proof omits an archived proposal.');
  same(`the archived content of ${name} has the hash`, await contentHash({ ...answer, body }),
    signed.contentHash);
}

async function proposalWith(bodies, answer, state) {
  const { id, status, tally, totalPower, endsAtMs } = answer;
  const name = `proposal ${id}`;
  const signed = await state.read(`050001${key(id)}`, readProposal);
  same(`${name} is`, status, signed.status);
  const vote = signed.vote ?? signed.outcome;
  same(`the stake that can vote on ${name} is`, totalPower ?? 0, vote?.totalPower ?? 0, exact);
  for (const each of answers) {
    same(`the “${each}” tally of ${name} is`, tally[each], vote?.tally[each] ?? 0, exact);
  }
  if (status === 'voting') {
    // The chain's clock stands still while the chain does.
    const end = signed.vote.end + await state.amount('000003');
    same(`the vote on ${name} ends on`, endsAtMs, end, (time) => date(Number(time)));
  }
  await summary(answer, signed, state);
  await election(answer, signed, state);
  if (signed.outcome) {
    await receipt(answer, signed, bodies);
    return;
  }
  outcome(answer, signed);
  petitions(answer, signed);
  await content(answer, signed, state);
  if (answer.dryRun) await dryRun(id, answer.dryRun, `050020${key(id)}`, state);
  await ranked(answer, signed, state);
}

export const proposal = (answer, state) => proposalWith(new Map(), answer, state);

export async function proposals({ items, proof }, state) {
  const texts = (proof?.archived ?? []).map((hex) => readText(new Reader(fromHex(hex)).blob()));
  const bodies = new Map(texts.map(({ id, body }) => [id, body]));
  for (const each of items) await proposalWith(bodies, each, state);
}

export async function assets({ items }, state) {
  for (const each of items) await asset(each, state);
}

/** Of one proposal. */
export const votes = (id) => async ({ items }, state) => {
  let candidates;
  for (const item of items) {
    const { voter, weights, power, own, received, amounts, height, reason, ranks } = item;
    const ballot = await state.read(`050004${key(id)}${digits(voter)}`, partly((reader) =>
      ({ weights: answers.map(() => reader.u16()), own: reader.u64(), received: reader.u64(),
        amounts: answers.map(() => reader.u64()), height: reader.u64(), reason: reader.text(),
        ranks: reader.rest ? [...reader.blob()] : null,
        // An allocation follows an empty ranking.
        shares: reader.rest ? reader.list(() => [reader.u8(), reader.u16()]) : null })));
    sameJSON(`${short(voter)} ranked`, ranks, ballot.shares ? null : ballot.ranks);
    candidates ??= ballot.shares && await candidatesOf(id, state);
    sameFields(`the ballot of ${short(voter)}`, item, { allocation: ballot.shares
      ?.map(([index, weight]) => ({ candidate: candidates[index].account, weight })) });
    sameJSON(`${short(voter)} gave the reason`, reason, ballot.reason);
    same(`${short(voter)} voted in block`, height, ballot.height);
    same(`${short(voter)} voted`, answers.map((each) => weights[each]), ballot.weights);
    same(`${short(voter)} voted with`, power, ballot.own + ballot.received, exact);
    same(`the own and delegated power of ${short(voter)} are`, [own, received],
      [ballot.own, ballot.received]);
    same(`${short(voter)} cast`, answers.map((each) => amounts[each]), ballot.amounts);
  }
};

/** The newest choice for a topic has the lowest key. A node can omit it, so screens mark these. */
export async function representatives({ address, topics: all }, state) {
  for (const { topic, representatives: lent } of all) {
    const [newest] = state.keys(`050011${digits(address)}0${topicNames.indexOf(topic)}`).sort();
    refuseUnless(newest || !lent.length, 'The proof omits the account’s representatives.');
    const signed = newest ? await state.read(newest, (reader) =>
      reader.list(() => [addressOf(reader), reader.u16()])) : [];
    same(`${whoText(address)} is represented by`,
      lent.map(({ account: each, weight }) => [digits(each), weight]), signed);
  }
}
