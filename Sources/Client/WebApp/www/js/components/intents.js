// What the actions of a transaction ask for, in words that come from its bytes alone.

import { FOLLOW_UP_FEE_MULTIPLE, candidatesHash, compacted, contentHash, fileText, isRanked,
  isSameSet, rankingProblem, toBase64, utf8 } from '../client/index.js';
import { exactDuration, inUnits } from '../model/text/format.js';
import { get, list, pageProblem } from '../model/node.js';
import { accounts, book, chain, resembles } from '../model/session.js';
import { approvalProblem } from '../model/governance/governance.js';
import { answerText } from '../model/governance/tally.js';
import { proposalText } from './markdown.js';
import { approvalRows, optionCards, rankingRows } from './options.js';
import { caution, inFull, mono, paragraph, paragraphs, plainText, rankingText, untranslated,
  userText } from './parts.js';
import { guardiansShown, keyShown, sessionShown, signersShown } from './rights.js';
import { afterRebonding, amountOf, effects, fill, particulars, profileFields, series, topics,
  whileUnbonding } from './say.js';

const sum = ({ amount, asset }) => (amount === 'all' ? 'all' : amountOf(amount, asset));
const json = (value) => JSON.stringify(value);
const costs = 'and pays {payments}, and up to {depositMax} for storage';

function proposal(action) {
  const { title, body, actions, deposit, documents = [], discuss, proposal: id } = action;
  const lead = id == null ? [userText(title), `, with a deposit of ${chain.exact(deposit)}`]
    : [`draft ${id} with `, userText(title), `, adding ${chain.exact(deposit)} to its deposit`];
  return [[id == null ? 'Proposes' : 'Replaces', [
    paragraph([lead, discuss > 0 && `, as a draft to discuss for ${exactDuration(discuss)}`,
      isRanked(action) ? '.' : '. If it passes:']),
    paragraphs(effects(action)), optionCards(action),
    particulars(action),
    paragraphs(documents.map(({ name, root }) => [userText(name), ' ', mono(root)])),
  ]], body && ['Description', proposalText(body)]];
}

const isValid = (ranks, optionCount) =>
  !rankingProblem(ranks, optionCount) && `${compacted(ranks)}` === `${ranks}`;

/** @type {(action: Record<string, any>, found: Record<string, any>) => Promise<boolean>} */
const fitsApproval = async ({ approved, candidatesHash: signed }, found) =>
  !approvalProblem(found, approved)
  && (found.election ? await candidatesHash(found.election.candidates) === signed : !signed);

/**
 * A ballot holds no labels, so they come from the proposal if its content has the signed hash.
 * @param {Record<string, any>} action
 */
export async function labelledBallot(action) {
  const { type, proposal: id, contentHash: signed, ranks, approved } = action;
  if (type !== 'castRanking' && type !== 'castApproval') return [];
  const found = await get(`gov/proposals/${id}`)
    .then(async (each) => await contentHash(each) === signed && each).catch(() => null);
  if (found && ranks && isValid(ranks, found.options?.length)) return rankingRows(ranks, found);
  if (found && approved && await fitsApproval(action, found)) {
    // No hash covers a candidate's profile, so the name comes from the address.
    const candidates = found.election?.candidates.map(({ account }) => ({ account }));
    return approvalRows(approved, { ...found, election: candidates && { candidates } });
  }
  const noun = ranks ? 'ranking' : 'ballot';
  return [['Options',
    caution('care', `Cannot match this ${noun} to the options of proposal ${id}.`)]];
}

const authority = (name, remark) => ({ signers, guardians }) =>
  [[name, signersShown(signers), remark], ['Guardians', guardiansShown(guardians)]];

/** @param {{members: string[], threshold: number}} roster */
const rosterRows = ({ members, threshold }) => [['Members', paragraphs(members.map(inFull))],
  ['Threshold', `${threshold} of ${members.length} must approve a motion.`]];

/** @param {string[]} names */
const topicsText = (names) => (Object.keys(topics).every((each) => names.includes(each))
  ? 'All topics' : `Topic${names[1] ? 's' : ''}: ${names.map((each) => topics[each]).join('; ')}`);

/**
 * Consecutive delegations to the same representatives become one, with the `names` of its topics.
 * @param {Record<string, any>[]} actions
 */
function mergeTopics(actions) {
  const merged = [];
  for (const action of actions) {
    const last = merged.at(-1);
    if (action.type !== 'setRepresentatives') merged.push(action);
    else if (last?.type === action.type
      && json(last.representatives) === json(action.representatives)) last.names.push(action.topic);
    else merged.push({ ...action, names: [action.topic] });
  }
  return merged;
}

/** A sentence whose first word is the name of its row, or what gives the rows. */
const words = {
  transfer: (each) => [['Sends', [sum(each), ' to ', inFull(each.to)]]],
  submitProposal: proposal, proposeWithDocuments: proposal, propose: proposal,
  reviseProposal: proposal,
  comment: (each) => [[each.replyTo == null ? 'Comments' : 'Replies', [
    each.replyTo != null && `to comment ${each.replyTo} `,
    fill('on {proposal}, for a charge to the treasury:', each), plainText(each.text)]]],
  castRanking: ({ ranks, ...each }) => [['Votes', [
    isValid(ranks, ranks.length - 1) ? rankingText(ranks) : `with the invalid ranks ${ranks}`,
    fill(' on {proposal}', each)], each.reason && userText(each.reason)]],
  castApproval: ({ approved, ...each }) => [['Votes', [
    `for ${each.candidatesHash ? 'candidate' : 'option'}${approved.length === 1 ? '' : 's'} `,
    series(approved.map((index) => index + 1)), fill(' of {proposal}, and against any other', each),
  ], each.reason && userText(each.reason)]],
  addDeposit: 'Deposits {amount} for {proposal}',
  castBallot: (each) => [['Votes',
    [untranslated(answerText(each.weights)), fill(' on {proposal}', each)],
    each.reason && userText(each.reason)]],
  cancelProposal: 'Withdraws {proposal}',
  claimDeposit: 'Claims its deposit for {proposal}',
  setRepresentatives: ({ names, representatives: all }) => [['Delegates votes to', all.length
    ? paragraphs(all.map(({ account, weight }) => [`${weight / 100}%: `, inFull(account)]))
    : 'nobody', `${topicsText(names)}. Replaces all earlier representatives.`]],
  executeProposal: 'Retries the execution of {proposal}',
  signPetition: 'Petitions to {kind} {proposal}',
  claimStream: 'Claims the vested amount of {stream}',
  payFromStream: 'Pays {amount} to {to} from {stream}{paidBefore}',
  closeStream: 'Closes {stream} and returns its unspent funds to the treasury',
  delegateFromStream: 'Stakes {amount} from vesting {stream} with {validator}',
  createInvitation: (each) => [['Invites', [
    fill('with {amount}, valid for {expires}, whoever has the link with the key ', each),
    mono(each.key)]]],
  cancelInvitation: 'Cancels invitation {invitation} and takes back its funds',
  acceptInvitation: 'Accepts invitation {invitation}',
  setProfile: (each) => [profileFields(each).length ? ['Publishes', profileFields(each)]
    : ['Removes', 'its public profile']],
  storeCode: ({ image }) => [['Stores', `${image.length / 2} bytes of contract code`]],
  createContract: `Deploys code {code}{arguments}, with {keeper} as contract admin, ${costs}`,
  callContract: `Calls {method} of {contract}{arguments}, ${costs}`,
  migrateContract:
    'Migrates {contract} to code {code}{arguments}, and pays up to {depositMax} for storage',
  setKeeper: 'Sets the admin of {contract} to {keeper}',
  createToken: (each) => [['Creates', [inUnits(each.supply, each),
    fill(', {name}; {minter} can mint more', each)]]],
  mintToken: 'Mints {amount} for {to}',
  burnToken: 'Burns {amount}',
  setMinter: 'Sets the mint authority of {asset} to {minter}',
  createValidator: `Creates a validator with a self-bond of {amount}, consensus key {consensusKey},
    a commission of {commission} basis points, and the profile {profile}`,
  editValidator: ({ profile, commission }) => [profile && ['Sets its profile', mono(json(profile))],
    commission != null && ['Sets its commission', `${commission / 100}%`]],
  unjail: 'Unjails its validator',
  leaveValidator: 'Retires its validator',
  rotateKey: 'Rotates its consensus key to {consensusKey}',
  delegate: 'Stakes {amount} with {validator}',
  undelegate: (each) => [['Unbonds', [sum(each), ' from ', inFull(each.from.validator)],
    whileUnbonding()]],
  cancelUnbonding: (each) => [['Rebonds', [sum(each), ' to ', inFull(each.validator)],
    afterRebonding()]],
  redelegate: (each) => [['Redelegates',
    [sum(each), ' from ', inFull(each.from.validator), ' to ', inFull(each.to)]]],
  setStakeMode: 'Sets the reward mode of its stake with {validator} to {mode}',
  claimStake: 'Claims its staking rewards and unbonded stake',
  claimReturn: 'Claims returned stake from slashing escrow {escrow}',
  setAuthority: (each, current) => (current && isSameSet(each.signers, current)
    ? authority('Keeps its keys', 'Any session keys are revoked.')(each).reverse()
    : authority('Sets its keys to', `This replaces all current keys and revokes all session
    keys. The address and its funds are unchanged.`)(each)),
  stopChange: 'Stops any pending key change or recovery',
  recoverAccount: ({ account, signers }) => [['Votes to recover', inFull(account)],
    ['New keys', signersShown(signers), `These keys get full control of the account. Call the owner
      to confirm them.`]],
  createAccount: authority('Creates a multisig'),
  grantSession: (each) => [['Grants a session key', [keyShown(each.key), sessionShown(each)]]],
  revokeSession: ({ key }) => [['Revokes', keyShown(key)]],
  revokeAllSessions: () => [['Revokes', 'Every session key of this account']],
  createCommittee: (each) =>
    [['Creates', fill('the self-governed committee {name}', each)], ...rosterRows(each)],
  setMembers: (each) => [['Replaces', 'all members of the committee, and voids its open motions'],
    ...rosterRows(each)],
  dissolveCommittee: 'Dissolves the committee permanently, and refunds its creator’s deposit',
  resign: 'Resigns from {committee}, which voids its open motions',
  openMotion: (each) => [['Opens a motion', fill('{title} in {committee}', each, inFull),
    `This counts as an approval. The motion expires after ${exactDuration(each.expires)}.`],
  ...intents(each.actions).filter(Boolean).map(([name, ...rest]) => [`Motion: ${name}`, ...rest])],
  approveMotion: 'Approves {motion}',
  rejectMotion: 'Rejects {motion}',
  executeMotion: 'Executes {motion}',
  withdrawMotion: 'Withdraws {motion}',
  stand: `Stands for election in {proposal}, with a total deposit of {deposit}. A candidate can
    lose up to a fifth of it.`,
  withdrawCandidacy: 'Withdraws its candidacy in {proposal}',
  castAllocation: (each) => [['Votes', [fill('in the election of {proposal} for:', each),
    paragraphs(each.shares.map(({ candidate, weight }) =>
      [`${weight / 100}%: `, inFull(candidate)]))],
  each.reason && userText(each.reason)]],
};

/**
 * Rows for `terms`.
 * @param {Record<string, any>[]} actions
 * @param {Record<string, any>} [current] the sender's proven signers, which an action may keep
 */
export const intents = (actions, current) => mergeTopics(actions).flatMap((action) => {
  const own = words[action.type];
  if (typeof own !== 'string') return own(action, current);
  const [, verb, rest] = /(\w+) (.*)/s.exec(own);
  return [[verb, fill(rest, action, inFull)]];
});

/** @type {(sender: string) => Promise<string[]>} newest first */
export async function payeesOf(sender) {
  const past = await list(`accounts/${sender}/history`, { kind: 'transfers' }, 300).catch(() => []);
  // What came in does not count: that is how thieves get into a history.
  return past.flatMap((item) =>
    (item.sender === sender || item.actions?.includes('executeMotion') ? item.events : []))
    .filter(({ type, from, manager }) =>
      ['streamPaid', 'transferred'].includes(type) && (manager ?? from) === sender)
    .map((each) => each.to ?? each.recipient);
}

/**
 * Whom these actions, and the proposals among them, pay. A motion has its own review.
 * @type {(actions: any[]) => string[]}
 */
const recipientsIn = (actions) => actions
  .filter((each) => each && !['openMotion', 'redelegate'].includes(each.type))
  .flatMap((each) => [
    each.to, each.recipient, each.manager, each.reviewer, each.payments?.length && each.contract,
    ...recipientsIn([each.actions, each.options, each.bids, each.payments, each.supply]
      .filter(Array.isArray).flat()),
  ]).filter((address) => typeof address === 'string');

/**
 * A row for each recipient that resembles a known address, unless it is in the address book or the
 * wallet. The history has no proof, so it can cast suspicion on an address but not clear one.
 * @type {(sender: string, actions: any[]) => Promise<any[]>}
 */
export async function likenesses(sender, actions) {
  const named = new Set([sender, ...Object.keys(book()), ...accounts.map((each) => each.address)]);
  const unknown = [...new Set(recipientsIn(actions).map((each) => each.toLowerCase()))]
    .filter((to) => !named.has(to));
  if (!unknown.length) return [];
  const known = [...new Set([...named, ...await payeesOf(sender)])];
  return unknown.flatMap((to) => {
    const alike = known.filter((each) => resembles(each, to));
    return alike.length ? [['Similar address', [paragraph(inFull(to)), caution('care',
      'This address resembles one that you know, but is different.',
      'Compare every character with:', paragraphs(alike.map(inFull)))]]] : [];
  });
}

/** @param {unknown[]} alike from `likenesses` */
export const lookalikeProblem = (alike) => (alike.length ? pageProblem('lookalike',
  'A recipient resembles another address, which may be address poisoning.',
  'Confirm the address with its owner. Then open its page and choose Add to address book.')
  : undefined);

/** @param {Record<string, any>[]} actions */
export const paymentsIn = (actions) => actions
  .filter(({ type }) => type === 'transfer' || type === 'payFromStream')
  .map(({ to, asset, amount }) => ({ recipient: to, asset, amount }));

/** @param {{deposit: bigint, fee: bigint}} storage */
export const storageRows = ({ deposit, fee }) => [
  deposit > 0n && [
    'Storage deposit',
    chain.exact(deposit),
    'In addition to the fee. It is released when the stored record is removed.',
  ],
  fee > 0n && ['Storage fee', chain.exact(fee), 'Paid to the treasury, in addition to the fee.'],
];

/** @param {Record<string, any>} [motion] of a plan */
export const openingLabel = (motion) =>
  motion && (motion.executesAtOnce ? 'Open and execute motion' : 'Open motion');

/** @param {Record<string, any>[]} motions of one committee's plans */
export function openingRows(motions) {
  if (!motions.length) return [];
  const [{ committee, threshold, delay, expires, executesAtOnce }] = motions;
  const total = motions.reduce((all, { deposit }) => all + BigInt(deposit), 0n);
  return [
    ['Committee', inFull(committee), executesAtOnce
      ? `Your approval is enough. A second transaction executes the motion, for at most
        ${FOLLOW_UP_FEE_MULTIPLE} times this one’s maximum fee.`
      : threshold === 1 && delay ? 'Your approval is enough.'
        : `Needs ${threshold} approvals, including yours, within ${exactDuration(expires)}.`],
    delay > 0 && ['Wait', `${exactDuration(delay)} once approved`,
      'Holders can object during this time. A member then executes the motion.'],
    ['Motion deposit', `${chain.exact(total)} at most, refunded`],
  ];
}

/** A link that carries a transaction file to its other signers. */
export const linkTo = (bytes, signatures) => `${location.href.split('#')[0]}#sign=${
  toBase64(utf8(fileText(chain.genesisHash, bytes, signatures)))}`;
