// Everything that one can sign on this page, by the name in its path: `#/do/vote?id=5&answer=yes`.
// A link opens the review and signs nothing.

import { NumberError, addressBytes, allocationProblem, answers, argumentBytes, candidatesHash,
  compacted, contentHash, decimal, hasRule, isRanked, parseInteger, parsePositiveAmount,
  rankArgument, rankingProblem, toHex, utf8 } from '../client/index.js';
import { held } from '../model/governance/attachments.js';
import { learnKeys } from '../model/accounts/authority.js';
import { asTyped, capital, date, inUnits, ratioPercent } from '../model/text/format.js';
import { REFUNDS_MAX, approvalProblem, candidateIdentity, candidateRefund, choiceCount, choicesOf,
  commentCharge, depositRefund, fewTicksWarning, futureVotes, isCumulative, isSuspension,
  petitionNeeded, spreadWarning, withdrawalCost } from '../model/governance/governance.js';
import { loadSuspended, provenProposal, provenWeight } from '../model/governance/proposals.js';
import { learnCode, unitOf, verified } from '../model/light/seal.js';
import { get, list, pageProblem } from '../model/node.js';
import { actorFor, canActAs, chain, getMine, lentFor, maturedStake, me, monikers, whoText }
  from '../model/session.js';
import { ballot, verdict } from '../model/governance/tally.js';
import { proposalDetails } from '../components/details.js';
import { html } from '../components/dom.js';
import { draftOf } from '../components/forms.js';
import { intents, paymentsIn } from '../components/intents.js';
import { approvalRows, bidWarnings, optionCards, rankingRows, slateWarning }
  from '../components/options.js';
import { accountTag, bdi, bold, caution, inFull, mono, paragraph, paragraphs, plainText, quoted,
  time, userText, who } from '../components/parts.js';
import { depositLoss, exclusionText, objectorReason, openingNotices, petitionTitle,
  proposalWarnings, ratificationNotice, rosterChange, seatingNotices, suspendedMotions, titleOf }
  from '../components/proposals.js';
import { contractWarning } from '../components/recipients.js';
import { afterRebonding, amountOf, becomesFree, effects, fill, holder, particulars, refund, series,
  topics, whileUnbonding } from '../components/say.js';
import { sure, surePower } from '../components/verification.js';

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

export async function send({ to = '', amount: text, asset: id = '0', memo, as }) {
  const sender = await actorFor(as);
  if (!addressBytes(to, chain.prefix)) {
    throw pageProblem('address', `“${to}” is not a valid address on this chain.`,
      'It may contain a typo. Copy it again. Profile names do not work here.');
  }
  const asset = parseQuery('asset', id, parseInteger);
  const unit = await unitOf(Number(asset));
  const amount = parseQuery('amount', text, parsePositiveAmount, unit);
  const { exists, authority } = await get(`accounts/${to}`);
  return {
    ...as && { sender, next: [`committees/${as}`, 'See the committee'] },
    back: [as ? `send?as=${as}` : 'send', 'Back to the form'], title: `Send ${inUnits(amount, unit)}`,
    terms: [['To', html`${inFull(to)}${exists ? ''
      : html`<p class="small care">This account has never been used. Check the address.</p>`}`],
    authority.module === 'contract' && !hasRule(chain, 'refusesLostPayments') && ['Smart contract',
      caution('care', 'Tokens sent to a contract without a call may be lost permanently.')],
    memo && ['Public note', userText(memo)],
    // From version 3, the dry run reports the deposit and the review shows its amount.
    unit !== chain && !hasRule(chain, 'reportsEveryMovement')
      && ['Storage deposit', 'A small one, if the recipient does not hold this asset yet.']],
    after: [['Irreversible', 'Only the recipient can return the tokens.']],
    action: { type: 'transfer', to, asset, amount }, memo,
    command: `send ${to} ${asTyped(amount, unit)}${memo ? ` --memo ${quoted(memo)}` : ''}`,
    done: 'Transfer complete', remedy: unit === chain ? 'Or go back and send less.' : '',
  };
}

async function claimStream({ id }) {
  const { claimable, asset, recipient } = await get(`streams/${id}`);
  return {
    back: [`streams/${id}`, 'Back to the stream'], title: 'Claim a stream payment',
    lead: html`${amountOf(claimable, asset)} is claimable from ${fill('{stream}', { stream: id })}.`,
    sender: canActAs(recipient) ? recipient : undefined,
    ...becomesFree, action: { type: 'claimStream', stream: id }, command: `stream claim ${id}`,
  };
}

export async function call() {
  const { given, ...action } = draftOf('call');
  const { contract, method, payments, depositMax } = action;
  const paid = await Promise.all(payments.map(async ({ asset, amount }) =>
    `--pay=${asTyped(amount, await unitOf(asset))}`));
  const back = [`contracts/${contract}`, 'Back to the contract'];
  // `now` has another value in every review, which must not hide a repeated call.
  const typed = given.map(({ isTime, text, value }) =>
    (isTime && /^(\+|now)/.test(text) ? text : value));
  return {
    back, next: back, title: `Call “${method}”`,
    terms: [['Contract', inFull(contract)], ...given.map(({ label, value, text = value, isTime }) =>
      [`“${label}”`, isTime ? `${value} (${date(Number(value))})` : value,
        text !== value && `You typed “${text}”.`]),
      ['Payment', fill('{payments}, and up to {depositMax} for storage', action)]],
    after: [['Irreversible', 'The result may differ from the dry run below.']],
    action: { ...action, type: 'callContract', arguments: argumentBytes(given) },
    typedAction: { ...action, type: 'callContract', arguments: toHex(utf8(JSON.stringify(typed))) },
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
    command: `token create ${quoted(symbol)} ${decimal(supply, decimals)} --name ${
      quoted(name)} --decimals ${decimals}${minter ? ` --minter ${minter}` : ''}`,
  };
}

/** Actions that a form has handed over, described as they are to co-signers. */
async function draftedActions() {
  const { subject, risk, sitting, after = [], ...draft } = draftOf('actions');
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
    warning: [risk && caution(...risk), await contractWarning(paymentsIn(actions))],
    terms: [...intents(actions), sitting && ['Changes', rosterChange(sitting, actions[0])],
      memo && ['Public note', userText(memo)]],
  };
}

// MARK: Keys

export async function rights() {
  const draft = await learnKeys(draftOf('rights'));
  return { done: 'Account updated', ...draft, terms: intents(draft.actions, draft.current),
    warning: draft.risk && caution(...draft.risk) };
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

/** What a fault costs, and when stake that leaves now is free. */
async function risks(validator) {
  const staking = await get('staking');
  const cut = chain.parameter('staking.equivocationCut');
  return {
    free: html`around ${time(staking.exit.free.atMs)}`,
    counts: date(staking.nextElection.expected.atMs),
    risk: ['Slashing risk', html`If ${bdi(whoText(validator))} double-signs, or an earlier
      offence is proven, at least ${ratioPercent(cut)} of this stake is slashed. The loss grows
      with the offenders’ voting power: at a third, you lose all of it.`],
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
      html`Stake unbonded now would be available ${free}.`],
      risk],
    action: { type: 'delegate', validator, amount },
    command: `stake delegate ${named(validator)} ${sumOf(amount)}`, done: 'Stake delegated',
    remedy: 'Or go back and stake less.',
  };
}

export async function leave(query) {
  const [amount, { free, risk }] = [amountFrom(query), await risks(query.validator)];
  return {
    title: html`Unbond from ${bdi(whoText(query.validator))}`,
    lead: `Amount: ${amount === 'all' ? 'all stake' : chain.exact(amount)}.`,
    terms: [['Available', bold(free), whileUnbonding()]],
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
    terms: [['Rewards', 'Resume immediately', `This stake counts in ${await futureVotes()}.`],
      afterRebonding() && ['Activation', afterRebonding()]],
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
      html`Until then, you can only unbond this stake or return
      it to ${bdi(whoText(validator))}, and it can be slashed for either validator’s offences.`],
    risk],
    action: { type: 'redelegate', from: place(query), to, amount },
    command: `stake redelegate ${named(validator)} ${named(to)} ${sumOf(amount)}`,
    done: 'Stake redelegated',
  };
}

export async function collect({ as }) {
  const stake = await get(`accounts/${await actorFor(as)}/stake`, { limit: 100 });
  const matured = maturedStake(stake);
  return {
    title: `Claim ${chain.exact(BigInt(stake.claimable) + matured)}`,
    lead: matured > 0n ? 'of unbonded stake and rewards.' : 'of staking rewards.',
    costRemark: matured > 0n && hasRule(chain, 'paysFeesFromMaturedStake')
      && 'The unbonded stake can pay this fee, even if your balance is empty.',
    ...becomesFree, sender: as || undefined, action: { type: 'claimStake' }, command: 'stake claim',
  };
}

// MARK: Proposals

/** A deed about the proposal `id`: what `make` gives, and the `fields` of the action. */
const about = (type, make) => async (query) => {
  const path = `proposals/${query.id}`;
  const proposal = await provenProposal(query.id);
  await Promise.all(proposal.actions.map(learnCode));
  const { fields, ...deed } = await make(proposal, query);
  return { back: [path, 'Back to the proposal'], next: [path, 'See the proposal'],
    lead: html`Proposal ${proposal.id}: ${userText(titleOf(proposal))}`, ...deed,
    action: { type, proposal: query.id, ...fields } };
};

const costRemark = 'This does not move or lock your stake.';
const sentences = (proposal) =>
  [paragraphs(effects(proposal)), optionCards(proposal), particulars(proposal)];

const followers = ({ lent }) => lent.length > 0 && html`On this proposal only, you override
  ${series(lent.map(({ representative }) => who(representative)))} for the stake that you
  delegated: ${series(lent.map((part) => chain.exact(part.power)))}.`;

function caveat(all) {
  const lacking = all.filter(({ presence }) => presence !== 'complete');
  return lacking.length > 0 && caution('care', 'This node is missing attachments.',
    'Read them on another node before you vote Yes.',
    lacking.map(({ name, text }) => paragraph([bdi(name), `: ${text}`])));
}

/** The committee comes from a proof, or a node could show another one's motions. */
async function suspensionRows(proposal) {
  if (!isSuspension(proposal)) return [];
  const suspended = await loadSuspended(await verified(provenProposal(proposal.id)));
  if (suspended === undefined) return [];
  const { label, text } = objectorReason(proposal);
  return [[label, text], ['Waiting motions', suspendedMotions(proposal, suspended)]];
}

/** What the reviews of all ballots share. */
async function voting(proposal, { id, as }, { isInFavour, rows = [], fields, answer }) {
  const [weight, disputed] = await Promise.all([
    provenWeight(id, await actorFor(as), { awaitsVerdict: true }), suspensionRows(proposal)]);
  // The ballot names what was read: if the node shows another text than the chain has, it ends.
  const hash = await contentHash(proposal);
  if (hash !== proposal.contentHash) {
    throw pageProblem('other_content',
      'Cannot vote: the proposal’s content does not match its hash.',
      'Use another node.');
  }
  const isOpen = proposal.status === 'voting';
  const unread = isInFavour && caveat(await held(proposal));
  const { restructuring, rosters } = await seatingNotices(proposal);
  return {
    sender: as || undefined, back: [`proposals/${id}${as ? `?as=${as}` : ''}`, 'Back to the proposal'],
    warning: [restructuring, await proposalWarnings(proposal), slateWarning(proposal),
      await contractWarning(proposal.actions), ratificationNotice(proposal)],
    terms: [
      ...rows,
      // A ranking's rows already list the options.
      fields.ranks ? ['If one wins', ['No other option executes.', particulars(proposal), rosters]]
        : [isRanked(proposal) ? 'Options' : 'If it passes', [sentences(proposal), rosters]],
      ...disputed,
      unread && ['Before you sign', unread],
      isOpen && exclusionText(weight) && ['Not counted', exclusionText(weight)],
    ],
    costRemark,
    after: [isOpen && ['Public vote', ['Changeable until ', time(proposal.endsAtMs)],
      proposal.rules.endsEarly && 'The vote ends early if the proposal passes.']],
    details: [
      isOpen && ['Voting power', surePower(weight, chain.exact(weight.cappedPower ?? weight.power)),
        !weight.ballot && followers(weight)],
      isOpen && answer && !isRanked(proposal) && !choicesOf(proposal)
        && ['If voting ended now', sure(null, verdict(proposal, weight, answer).fact)],
      isCumulative(proposal) && !proposal.election.ratification && !restructuring
        && ['Restructures the committee', sure(null, 'No')],
      ['Proposal', proposalDetails(proposal)],
    ],
    reason: 280,
    fields: { contentHash: hash, ...fields }, done: 'Vote recorded',
  };
}

const MEANINGS = {
  abstain: 'Counts toward the quorum only.',
  veto: `For harmful proposals. More than a third of non-abstaining votes blocks the proposal and
    may burn its deposit.`,
};

export const vote = about('castBallot', async (proposal, { id, as, answer }) => {
  if (!answers.includes(answer)) {
    throw pageProblem('no_answer', 'This link has no valid vote option.',
      'Open the proposal and choose one.');
  }
  const fields = { weights: ballot(answer) };
  const meaning = answer === 'veto' && proposal.vetoCountsAsNo
    ? 'This vote records a Veto as No.' : MEANINGS[answer];
  const rows = [meaning && [capital(answer), meaning]];
  return {
    ...await voting(proposal, { id, as }, { isInFavour: answer === 'yes', rows, fields, answer }),
    title: html`Vote <span class="${answer}" translate="no">${capital(answer)}</span>`,
    command: `gov vote ${id} ${answer}`,
  };
});

export const rank = about('castRanking', async (proposal, { id, as, ranks: text = '' }) => {
  const { options } = proposal;
  const given = text.split(',').map((each) => Number(parseQuery('ranking', each, parseInteger)));
  const problem = isRanked(proposal) ? rankingProblem(given, options.length)
    : 'This proposal has no options to rank.';
  if (problem) throw pageProblem('ranking', 'The ranking in this link is invalid.', problem);
  const ranks = compacted(given);
  return {
    ...await voting(proposal, { id, as },
      { isInFavour: ranks.at(-1) > 1, fields: { ranks },
        rows: rankingRows(ranks, proposal, true) }),
    title: 'Vote by ranking',
    command: `gov vote ${id} ${quoted(`--rank=${rankArgument(ranks, options)}`)}`,
  };
});

export const tick = about('castApproval', async (proposal, { id, as, for: text = '' }) => {
  const approved = text.split(',')
    .map((each) => Number(parseQuery('ballot', each, parseInteger)) - 1)
    .sort((one, other) => one - other);
  const problem = approvalProblem(proposal, approved);
  if (problem) throw pageProblem('ballot', 'The ballot in this link is invalid.', problem);
  const { election } = proposal;
  const fields =
    { candidatesHash: election ? await candidatesHash(election.candidates) : null, approved };
  const rows = approvalRows(approved, proposal);
  const review = await voting(proposal, { id, as }, { isInFavour: true, rows, fields });
  const warning = fewTicksWarning(proposal, approved.length);
  return {
    ...review,
    title: `Vote for ${choiceCount(proposal, approved.length)}`,
    warning: [review.warning, bidWarnings(proposal, approved),
      warning && caution('care', 'Consider ticking more candidates.', warning)],
    // A bare number could also be an option's label.
    command: `gov vote ${id} --for ${quoted(approved.map((index) => `#${index + 1}`).join())}`,
  };
});

/** The ballot of an election that opened before protocol version 7. */
export const elect = about('castAllocation', async (proposal, { id, as, shares: text = '' }) => {
  const shares = text.split(',').map((each) => each.split('-')).map(([candidate, weight]) =>
    ({ candidate, weight: Number(parseQuery('ballot', weight, parseInteger)) }));
  const problem = proposal.election && !isCumulative(proposal)
    ? 'This election is an approval vote. Open it, and tick everyone you accept.'
    : allocationProblem(proposal, shares);
  if (problem) throw pageProblem('ballot', 'The ballot in this link is invalid.', problem);
  const rows = [['Your votes', shares.map(({ candidate, weight }) => {
    const identity = candidateIdentity(proposal, candidate);
    return paragraph([`${weight / 100}% `, accountTag(identity, null),
      identity.warning && [' ', mono(candidate)]], 'small');
  })]];
  const fields = { candidatesHash: await candidatesHash(proposal.election.candidates), shares };
  const warning = spreadWarning(proposal, shares.length);
  const review = await voting(proposal, { id, as }, { isInFavour: true, rows, fields });
  return {
    ...review,
    title: 'Vote for candidates',
    warning:
      [review.warning, warning && caution('care', 'Consider backing more candidates.', warning)],
    command: `gov vote ${id} --for ${
      shares.map(({ candidate, weight }) => `${candidate}=${weight / 100}%`).join()}`,
  };
});

export function comment() {
  const { formKey, ...fields } = draftOf('comment');
  const { proposal: id, replyTo, text } = fields;
  return about('comment', () => ({
    title: replyTo ? `Reply to comment ${replyTo}` : 'Post a comment', fields, formKey,
    terms: [['Text', plainText(text)],
      ['Charge', `${chain.exact(commentCharge(utf8(text).length))} to the treasury`]],
    after: [['Public', 'You cannot edit or delete it.']],
    command: `gov comment ${id} ${quoted(text)}${replyTo ? ` --reply-to ${replyTo}` : ''}`,
    done: 'Comment posted', statesCharge: true,
  }))({ id });
}

const settledByTally = `settled by the current tally, as in a failed vote: a fifth goes to the
  treasury if the quorum is not met, and heavy opposition burns them.`;

/** Without an amount, the link offers all that is missing. */
export const deposit = about('addDeposit', async (proposal, { amount: text }) => {
  const { id, track, actions, discussion } = proposal;
  const missing = BigInt(proposal.deposit.missing);
  const amount = text == null ? missing
    : BigInt(parseQuery('amount', text, parsePositiveAmount, chain));
  return {
    ...text != null && { back: [`deposit/${id}`, 'Back to the form'] },
    title: `Deposit ${chain.exact(amount)}`, fields: { amount },
    // The ledger accepts more than is missing, as a bid for a voting slot.
    warning: amount > missing && caution('care', missing
      ? `Only ${chain.exact(missing)} is still missing.` : 'The deposit is already complete.',
    'Others may have contributed. Anything more is locked and at risk like the rest.'),
    terms: [amount < missing
      ? ['Still missing', chain.exact(missing - amount), 'Voting opens once others have added it.']
      : ['Voting opens', isSuspension({ actions }) ? 'At once' : `As soon as a voting slot is free${
        discussion ? ` after ${date(discussion.untilMs)}` : ''}`,
      (await openingNotices({ track, actions })).delay]],
    after: [['Refund', `${refund} If voting never opens, you can claim your deposit.`,
      hasRule(chain, 'settlesCancelledVotes') && !isSuspension({ actions })
      && `If the proposer cancels the vote, deposits are ${settledByTally}`],
    discussion && ['Withdrawal', 'Withdrawing the draft costs a fifth of its deposit.']],
    command: `gov deposit ${id} ${chain.typed(amount)}`, done: 'Deposit added',
    remedy: 'Or go back and contribute a part.',
  };
});

const claimDeposit = about('claimDeposit', (proposal) => ({
  title: 'Claim your deposit refund', ...becomesFree, command: `gov claim ${proposal.id}`,
  warning: !candidateRefund(proposal, me?.address) && depositLoss(proposal)
    && caution('care', depositLoss(proposal)),
}));

export async function refunds({ as, ids: text = '' }) {
  const owner = await actorFor(as);
  const ids = [...new Set(text.split(',', REFUNDS_MAX).map((id) =>
    String(parseQuery('proposal', id, parseInteger))))];
  const rows = await Promise.all(ids.map(async (id) => {
    const proposal = await get(`gov/proposals/${id}`);
    const amount = await depositRefund(proposal, owner, list);
    return [`Proposal ${id}`, [userText(titleOf(proposal)), ': ', sure(null, chain.exact(amount))],
      amount > candidateRefund(proposal, owner) && depositLoss(proposal)];
  }));
  return {
    back: ['', 'Back to Home'], title: 'Claim your deposits', terms: rows, done: 'Claimed',
    sender: as || undefined, actions: ids.map((proposal) => ({ type: 'claimDeposit', proposal })),
    command: ids.map((id) => `gov claim ${id}`),
  };
}

export const cancel = about('cancelProposal', (proposal) => ({
  title: 'Withdraw your proposal', terms: [['Effect', 'The proposal is cancelled.']],
  after: [['Your deposit', withdrawalCost(chain, proposal),
    `You have deposited ${chain.exact(proposal.deposit.own)}.`],
  proposal.status === 'voting' && hasRule(chain, 'settlesCancelledVotes')
    && ['Other deposits', `are ${settledByTally}`]],
  command: `gov cancel ${proposal.id}`, done: 'Proposal withdrawn',
}));

export const execute = about('executeProposal', (proposal) => ({
  title: 'Retry execution', terms: [['If it succeeds', sentences(proposal)]],
  command: `gov execute ${proposal.id}`, done: 'Execution attempted',
}));

/** @param {number} id of a queued proposal */
async function signatureRow(id) {
  const weight = await provenWeight(id, me.address, { awaitsVerdict: true });
  const { own, cappedPower } = weight;
  return ['Your signature', bold(surePower(weight, chain.exact(cappedPower ?? own))), cappedPower
    && `You had ${chain.exact(own)} at the snapshot, but only stake that is locked until the
    timelock ends counts.`];
}

export const petition = about('signPetition', async (proposal, { kind }) => ({
  title: petitionTitle(proposal, kind), fields: { kind },
  terms: [['Threshold', chain.exact(petitionNeeded(proposal, kind)),
    `${chain.exact(proposal.petitions[kind].power)} has signed so far. Only your own stake counts.`],
  kind === 'reopen' && proposal.election?.ratification
    && ['Effect', 'The winners are seated only if a Yes/No vote on them passes.'],
  kind === 'reopen' && hasRule(chain, 'hasFinalists')
    && (proposal.tally.approval || isRanked(proposal))
    && ['Effect', 'The reopened vote can confirm or drop a winner, but cannot choose another.'],
  await signatureRow(proposal.id)],
  after: [['Irreversible', 'Your signature is permanently public.']],
  command: `gov petition ${kind} ${proposal.id}`, done: 'Petition signed',
}));

export async function represent({ topic, account = '', weight = '' }) {
  const hasSome = lentFor(await getMine('/representatives'), topic).length;
  const chosen = account.split(',').filter(Boolean).map((each, index) =>
    ({ account: each,
      weight: Number(parseQuery('weight', weight.split(',')[index], parseInteger)) }));
  const names = chosen.map((each) => `${each.account}=${each.weight / 100}%`).join(' ');
  return {
    title: chosen.length ? 'Delegate your votes' : 'Remove your representatives',
    lead: `Topic: ${topics[topic]}. This replaces all your earlier representatives on this topic.`,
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
