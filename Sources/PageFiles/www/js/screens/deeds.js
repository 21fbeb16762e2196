// Everything that one can sign on this page, by the name in its path: `#/do/vote?id=5&answer=yes`.
// A link opens the review and signs nothing.

import { argumentBytes, contentHash } from '../client/actions.js';
import { addressBytes } from '../client/address.js';
import { requireLoaded } from '../client/attachments.js';
import { learnKeys } from '../client/authority.js';
import { proposalFile } from '../client/draft.js';
import { asTyped, capital, date, duration, exact, grouped, inUnits, ratioPercent }
  from '../client/format.js';
import { eligibleVotes, mayGetSecondCall } from '../client/governance.js';
import { learnCode, unitOf } from '../client/light/seal.js';
import { get, pageProblem } from '../client/node.js';
import { NumberError, parseInteger, parsePositiveAmount } from '../client/numbers.js';
import { protocolVersion } from '../client/protocol.js';
import { chain, getMine, isMine, lentFor, maturedStake, me, monikers, whoText }
  from '../client/session.js';
import { answers, ballot } from '../client/tally.js';
import { plan } from '../client/transaction.js';
import { proposalDetails } from '../components/details.js';
import { caveat, held } from '../components/documents.js';
import { html } from '../components/dom.js';
import { draftOf } from '../components/forms.js';
import { intents, likeness, paymentsIn } from '../components/intents.js';
import { proposalText } from '../components/markdown.js';
import { bold, caution, inFull, paragraphs, quoted, time, userText, who }
  from '../components/parts.js';
import { changes, depositLoss, earlyVoteText, outflowWarning, titleOf }
  from '../components/proposals.js';
import { contractWarning } from '../components/recipients.js';
import { amountOf, becomesFree, effects, fill, holder, particulars, refund, series, topics,
  whileUnbonding } from '../components/say.js';

export { claimDeposit as 'claim-deposit', claimStream as 'claim-stream', putBack as return,
  draftedActions as actions };

/** Links bypass the forms, so their numbers are validated here too. */
function parseQuery(name, text, parse, unit) {
  try {
    return parse(text ?? '', unit);
  } catch (error) {
    if (!(error instanceof NumberError)) throw error;
    throw pageProblem(name, `The ${name} in this link is invalid.`, error.message);
  }
}

// MARK: Payments and contracts

export async function send({ to = '', amount: text, asset: id = '0', memo }) {
  if (!addressBytes(to, chain.prefix)) {
    throw pageProblem('address', `“${to}” is not a valid address on this chain.`,
      'It may contain a typo. Copy it again.');
  }
  const asset = parseQuery('asset', id, parseInteger);
  const unit = await unitOf(Number(asset));
  const amount = parseQuery('amount', text, parsePositiveAmount, unit);
  const { exists, authority } = await get(`accounts/${to}`);
  return {
    back: ['send', 'Back to the form'], title: `Send ${inUnits(amount, unit)}`,
    lead: html`to ${who(to)}.`,
    terms: [['To', html`${inFull(to)}${exists ? ''
      : html`<p class="small care">This account has never been used. Check the address.</p>`}`],
    await likeness(me.address, to),
    authority.module === 'contract' && ['Smart contract',
      caution('care', 'Tokens sent to a contract without a call may be lost permanently.')],
    memo && ['Public note', userText(memo)]],
    // From version 3, the dry run reports the deposit and the review shows its amount.
    costRemark: unit !== chain && protocolVersion(chain) < 3
      && 'Plus a small storage deposit if the recipient does not hold this asset yet.',
    after: [['Irreversible', 'Only the recipient can return the tokens.']],
    action: { type: 'transfer', to, asset, amount }, memo,
    command: `send ${to} ${asTyped(amount, unit)}${memo ? ` --memo ${quoted(memo)}` : ''}`,
    done: 'Transfer complete',
  };
}

async function claimStream({ id }) {
  const { claimable, asset, recipient } = await get(`streams/${id}`);
  return {
    back: [`streams/${id}`, 'Back to the stream'], title: 'Claim a stream payment',
    lead: html`${amountOf(claimable, asset)} is claimable from stream ${id}.`,
    sender: isMine(recipient) ? recipient : undefined,
    ...becomesFree, action: { type: 'claimStream', stream: id }, command: `stream claim ${id}`,
  };
}

export async function call() {
  const { given, ...action } = draftOf('call');
  const { contract, method, payments, depositMax } = action;
  const paid = await Promise.all(payments.map(async ({ asset, amount }) =>
    `--pay=${asTyped(amount, await unitOf(asset))}`));
  const back = [`contracts/${contract}`, 'Back to the contract'];
  return {
    back, next: back, title: `Call “${method}”`,
    terms: [['Contract', inFull(contract)], ...given.map(({ label, value, text = value }) =>
      [`“${label}”`, value, text !== value && `You typed “${text}”.`]),
      ['Payment', fill('{payments}, and up to {depositMax} for storage', action)]],
    after: [['Irreversible', 'The result may differ from the dry run below.']],
    action: { ...action, type: 'callContract', arguments: argumentBytes(given) },
    command: ['contract', 'call', contract, method, ...given.map(({ value }) => value),
      ...paid, `--deposit-max=${chain.typed(depositMax)}`].map(quoted).join(' '),
    done: 'Call executed',
  };
}

export function token() {
  const action = { ...draftOf('token'), type: 'createToken' };
  const { name, symbol, decimals, minter, supply } = action;
  return {
    back: ['token', 'Back to the form'], title: `Create ${inUnits(supply, action)}`,
    terms: [['Name', userText(name)], ['Mint authority', holder(minter)]],
    // The second event has an amount of an asset that nobody knows yet.
    eventsMax: 1, action, done: 'Token created',
    command: `token create ${quoted(symbol)} ${exact(supply, decimals).replace(/,/g, '')} --name ${
      quoted(name)} --decimals ${decimals}${minter ? ` --minter ${minter}` : ''}`,
  };
}

/** Actions that a form has handed over, described as they are to co-signers. */
async function draftedActions() {
  const { subject, after = [], ...draft } = draftOf('actions');
  const { actions, memo, sender = me.address } = draft;
  const [{ type, to, validator }] = actions;
  if (to) after.push(['Irreversible', 'Only the recipient can return the tokens.']);
  if (validator) {
    after.push(['Voting', `This stake counts in ${await futureVotes()}.`],
      (await risks(validator)).risk);
  }
  if (type === 'setRepresentatives') {
    after.push(['Changeable', `At any time, also by topic in your wallet. This replaces your current
      representatives in ${await futureVotes()}. Your own vote always overrides theirs.`]);
  }
  return {
    next: draft.back, ...draft, after, lead: subject && userText(subject),
    warning: await contractWarning(paymentsIn(actions)),
    terms: [...intents(actions), to && await likeness(sender, to),
      memo && ['Public note', userText(memo)]],
  };
}

// MARK: Keys

export async function rights() {
  const draft = await learnKeys(draftOf('rights'));
  return { done: 'Account updated', ...draft, terms: intents(draft.actions) };
}

// MARK: Stake

const place = ({ validator, origin, originEpoch }) =>
  ({ validator, ...(origin && { origin: { validator: origin,
    exitEpoch: parseQuery('epoch', originEpoch, parseInteger) } }) });
/** As the command line names a validator. */
const named = (validator) => quoted(monikers.get(validator) ?? validator);
const sumOf = (amount) => (amount === 'all' ? amount : chain.typed(amount));

function amountFrom({ amount }) {
  if (amount === 'all' || amount == null) return 'all';
  return parseQuery('amount', amount, parsePositiveAmount, chain);
}

const futureVotes = async () => eligibleVotes(chain, await get('staking'));

/** What a fault costs, and when stake that leaves now is free. */
async function risks(validator) {
  const staking = await get('staking');
  const cut = chain.parameter('staking.equivocationCut');
  return {
    free: html`about ${time(staking.exit.free.atMs)}`,
    counts: date(staking.nextElection.expected.atMs),
    risk: ['Slashing risk', `If ${whoText(validator)} double-signs, or an earlier offence is proven,
      at least ${ratioPercent(cut)} of this stake is slashed. The loss grows with the offenders’
      voting power: at a third, you lose all of it.`],
  };
}

export async function delegate({ validator, amount: text }) {
  const amount = parseQuery('amount', text, parsePositiveAmount, chain);
  const { free, counts, risk } = await risks(validator);
  return {
    back: ['validators', 'Back to the validators'],
    title: `Stake ${chain.exact(amount)}`, lead: html`with ${who(validator)}.`,
    terms: [['Validator', inFull(validator)], ['Rewards', html`Start with the election at about
      <b>${counts}</b>`, `This stake counts in ${await futureVotes()}.`]],
    after: [['Unbonding', 'Start at any time',
      html`Stake unbonded now would be available on ${free}.`],
      risk],
    action: { type: 'delegate', validator, amount },
    command: `stake delegate ${named(validator)} ${sumOf(amount)}`, done: 'Stake delegated',
  };
}

export async function leave(query) {
  const [amount, { free, risk }] = [amountFrom(query), await risks(query.validator)];
  return {
    title: `Unbond from ${whoText(query.validator)}`,
    lead: `Amount: ${amount === 'all' ? 'all stake' : chain.exact(amount)}.`,
    terms: [['Available', html`on <b>${free}</b>`, whileUnbonding]],
    after: [['Reversible', 'Until unbonding ends, you can rebond the stake from your wallet.'], risk],
    action: { type: 'undelegate', from: place(query), amount },
    command: `stake undelegate ${named(query.validator)} ${sumOf(amount)}`,
    done: 'Unbonding started',
  };
}

async function putBack(query) {
  const { validator, epoch } = query;
  const exitEpoch = parseQuery('epoch', epoch, parseInteger);
  return {
    title: 'Rebond stake', lead: html`to ${who(validator)}.`,
    terms: [['Rewards', 'Resume immediately', `This stake counts in ${await futureVotes()}.`]],
    action: { type: 'cancelUnbonding', validator, exitEpoch,
      origin: place(query).origin, amount: amountFrom(query) },
    command: `stake cancel ${named(validator)} all`, done: 'Stake rebonded',
  };
}

export async function move(query) {
  const { validator, to } = query;
  const [amount, { risk, free }] = [amountFrom(query), await risks(to)];
  return {
    title: `Redelegate ${amount === 'all' ? 'all stake' : chain.exact(amount)}`,
    lead: html`from ${who(validator)} to ${who(to)}.`,
    terms: [['To', inFull(to)], ['Rewards and votes', 'Continue without interruption']],
    after: [['Restricted', html`until ${free}`,
      `Until then, you can only unbond this stake or return
      it to ${whoText(validator)}, and it can be slashed for either validator’s offences.`], risk],
    action: { type: 'redelegate', from: place(query), to, amount },
    command: `stake redelegate ${named(validator)} ${named(to)} ${sumOf(amount)}`,
    done: 'Stake redelegated',
  };
}

export async function collect() {
  const stake = await get(`accounts/${me.address}/stake`, { limit: 100 });
  const matured = maturedStake(stake);
  return {
    title: `Claim ${chain.exact(BigInt(stake.claimable) + matured)}`,
    lead: matured > 0n ? 'of unbonded stake and rewards.' : 'of staking rewards.',
    costRemark: matured > 0n && protocolVersion(chain) >= 3
      && 'The unbonded stake can pay this fee, even if your balance is empty.',
    ...becomesFree, action: { type: 'claimStake' }, command: 'stake claim',
  };
}

// MARK: Proposals

/** A deed about the proposal `id`: what `make` gives, and the `fields` of the action. */
const about = (type, make) => async (query) => {
  const path = `proposals/${query.id}`;
  const proposal = await get(`gov/${path}`);
  await Promise.all(proposal.actions.map(learnCode));
  const { fields, ...deed } = await make(proposal, query);
  return { back: [path, 'Back to the proposal'], next: [path, 'See the proposal'],
    lead: html`Proposal ${proposal.id}: ${userText(titleOf(proposal))}`, ...deed,
    action: { type, proposal: query.id, ...fields } };
};

const costRemark = 'This does not move or lock your stake.';
const sentences = (proposal) => [paragraphs(effects(proposal)), particulars(proposal)];

const followers = ({ lent }) => lent.length > 0 && html`On this proposal only, you override
  ${series(lent.map(({ representative }) => who(representative)))} for the stake that you
  delegated: ${series(lent.map((part) => chain.exact(part.power)))}.`;

export const vote = about('castBallot', async (proposal, { id, answer }) => {
  const weight = await get(`gov/proposals/${id}/votes/${me.address}`);
  if (!answers.includes(answer)) {
    throw pageProblem('no_answer', 'This link has no valid vote option.',
      'Open the proposal and choose one.');
  }
  // The ballot names what was read: if the node shows another text than the chain has, it ends.
  const hash = await contentHash(proposal);
  if (hash !== proposal.contentHash) {
    throw pageProblem('other_content',
      'Cannot vote: the proposal’s content does not match its hash.',
      'Use another node.');
  }
  const isOpen = proposal.status === 'voting';
  const unread = answer === 'yes' && caveat(await held(proposal));
  return {
    title: html`Vote <span class="${answer}">${capital(answer)}</span>`,
    warning: await contractWarning(proposal.actions),
    terms: [
      ['If it passes', [sentences(proposal), proposalDetails(proposal)]],
      unread && ['Before you sign', unread],
      isOpen && ['Voting power', bold(chain.exact(weight.power)),
        !weight.ballot && followers(weight)],
    ],
    costRemark,
    after: [
      isOpen && ['Changeable', html`until <b>${time(proposal.endsAtMs)}</b>`,
        proposal.rules.endsEarly ? 'The vote ends early if the proposal passes.'
          : 'Your latest vote counts.'],
      ['Public', `The vote of ${whoText(me.address)} is permanently public.`],
    ],
    reason: 280,
    fields: { contentHash: hash, weights: ballot(answer) },
    command: `gov vote ${id} ${answer}`, done: 'Vote recorded',
  };
});

const settledByTally = `settled by the current tally, as in a failed vote: a fifth goes to the
  treasury if the quorum is not met, and heavy opposition burns them.`;

export const deposit = about('addDeposit', async ({ id, track, actions, deposit: { missing } }) => ({
  title: `Deposit ${chain.exact(missing)}`, fields: { amount: missing },
  terms: [['Voting opens', 'As soon as a voting slot is free',
    await earlyVoteText({ track, actions })]],
  after: [['Refund', `${refund} If voting never opens, you can claim your deposit.`,
    protocolVersion(chain) >= 3
    && `If the proposer cancels the vote, deposits are ${settledByTally}`]],
  command: `gov deposit ${id} ${chain.typed(missing)}`, done: 'Deposit added',
}));

const claimDeposit = about('claimDeposit', ({ id, deposit }) => ({
  title: 'Claim your deposit refund', ...becomesFree, command: `gov claim ${id}`,
  warning: depositLoss(deposit) && caution('care', depositLoss(deposit)),
}));

export const cancel = about('cancelProposal', ({ id, status }) => ({
  title: 'Withdraw your proposal', terms: [['Effect', 'The proposal is cancelled.']],
  after: [['Your deposit', `goes to the treasury, unless the deposit is complete and the
    vote has not opened`], status === 'voting' && protocolVersion(chain) >= 3
    && ['Other deposits', `are ${settledByTally}`]],
  command: `gov cancel ${id}`, done: 'Proposal withdrawn',
}));

export const execute = about('executeProposal', (proposal) => ({
  title: 'Retry execution', terms: [['If it succeeds', sentences(proposal)]],
  command: `gov execute ${proposal.id}`, done: 'Execution attempted',
}));

export const petition = about('signPetition', ({ id, petitions }, { kind }) => ({
  title: kind === 'cancel' ? 'Petition to cancel' : 'Petition to reopen the vote', fields: { kind },
  terms: [['Threshold', chain.exact(petitions[kind].needed),
    `${chain.exact(petitions[kind].power)} has signed so far. Only your own stake counts.`]],
  after: [['Irreversible', 'Your signature is permanently public.']],
  command: `gov petition ${kind} ${id}`, done: 'Petition signed',
}));

export async function represent({ topic, account = '', weight = '' }) {
  const hasSome = lentFor(await getMine('/representatives'), topic).length;
  const chosen = account.split(',').filter(Boolean).map((each, index) =>
    ({ account: each,
      weight: Number(parseQuery('weight', weight.split(',')[index], parseInteger)) }));
  const names = chosen.map((each) => `${each.account}=${each.weight / 100}%`).join(' ');
  return {
    title: chosen.length ? 'Delegate your votes' : 'Remove your representatives',
    lead: html`Topic: ${topics[topic]}.`,
    terms: chosen.map((each) => [`${each.weight / 100}%`, inFull(each.account)]),
    costRemark,
    after: [['Changeable',
      `At any time. This change applies to ${await futureVotes()}. Your own vote always
        overrides your representatives.`]],
    action: { type: 'setRepresentatives', topic, representatives: chosen },
    command: [...(hasSome ? [`gov represent remove all --topic ${topic}`] : []),
      ...(names ? [`gov represent add ${names} --topic ${topic}`] : [])],
    done: 'Representatives updated',
  };
}

const submission = (draft, deposit) => ({ ...draft, deposit,
  type: draft.documents?.length ? 'proposeWithDocuments' : 'submitProposal' });

/** What the chain asks for to open the vote at once: only the chain knows it, so it is asked. */
async function tried(draft) {
  const trial = (deposit) => plan(me.address, [submission(draft, deposit)]);
  const { simulation } = await trial('1').catch((problem) => {
    if (problem.code !== 'gov.deposit_too_low') throw problem;
    return trial(problem.facts.minimum.value);
  });
  return simulation.proposals[0];
}

/** @param {import('../client/governance.js').Rules} rules */
const thresholdText = ({ quorum, approve, minYes }) =>
  `${ratioPercent(quorum)} of eligible stake must take part, and more than ${ratioPercent(approve)}
  of the non-abstaining votes must be Yes.${
    minYes.numerator > 0 ? ` Yes also needs ${ratioPercent(minYes)} of eligible stake.` : ''}`;

function trackReason({ track, actions }) {
  if (track === 'constitution' && actions.some(({ name }) => name === 'staking.maxValidators')) {
    return ': with fewer validator seats, less stake can halt or control the chain';
  }
  if (actions.some(({ type }) => type === 'setParameter')) return ', which governs this parameter';
  return actions.some(({ type }) =>
    ['spend', 'stream', 'mint', 'budget', 'grant', 'vesting'].includes(type))
    ? `. The amount’s share of the treasury sets the track: spend-S up to 0.1%, spend-M up to 1%,
      spend-L up to 10%, and constitution above that` : '';
}

export async function propose() {
  const draft = draftOf('propose');
  const { title, body, documents = [] } = draft;
  requireLoaded(documents);
  const proposal = await tried(draft);
  await Promise.all(proposal.actions.map(learnCode));
  const { rules, deposit, track, dryRun } = proposal;
  const earlyVote = await earlyVoteText(proposal);
  return {
    back: [`propose/${draft.kind}`, 'Back to the form'], next: ['proposals', 'See all proposals'],
    title: 'Submit proposal', lead: userText(title),
    warning: [outflowWarning(proposal), await contractWarning(proposal.actions)],
    terms: [
      ['If it passes', [sentences(proposal), changes(dryRun)]],
      body && ['Description', proposalText(body)],
      documents.length > 0 && ['Attachments', paragraphs(documents.map(({ name, length }) =>
        [userText(name), `, ${grouped(length)} bytes`])), `They are uploaded once the proposal is
        final. If others must sign too, upload them yourself on the proposal’s page.`],
      earlyVote && ['Delayed start', earlyVote],
      ['Voting period', html`<b>${duration(rules.period)}</b>${rules.delay > 0
        && `, followed by a timelock of ${duration(rules.delay)}`}.`,
        `${thresholdText(rules)} These are the rules of
          the “${track}” track${trackReason(proposal)}.`],
      mayGetSecondCall(chain, proposal) && ['Low turnout', `A vote with clear support may get a
        second call: one more period, with a reduced quorum${
        rules.delay > 0 ? ' and a doubled timelock' : ''}.`],
      ['Deposit', bold(chain.exact(deposit.required)), refund],
    ],
    after: [['Not editable',
      `The text is final. You can withdraw the proposal until its first voting period
      ends. If the vote has opened, you then lose the deposit.`]],
    action: submission(draft, deposit.required), documents,
    // Files can say all that a form can.
    command: ['gov propose custom --file proposal.json',
      ...documents.map(({ name }) => quoted(`--attach=${name}`))].join(' '),
    file: await proposalFile(draft, { unitOf, entry: chain.entry }), done: 'Proposal submitted',
  };
}
