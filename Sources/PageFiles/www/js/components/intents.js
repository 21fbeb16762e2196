// What the actions of a transaction ask for, in words that come from its bytes alone.

import { inUnits } from '../client/format.js';
import { list } from '../client/node.js';
import { accounts, book, chain } from '../client/session.js';
import { answerText } from '../client/tally.js';
import { html } from './dom.js';
import { proposalText } from './markdown.js';
import { caution, inFull, mono, paragraph, paragraphs, userText } from './parts.js';
import { guardiansShown, keyShown, sessionShown, signersShown } from './rights.js';
import { amountOf, effects, fill, particulars, topics } from './say.js';

const sum = ({ amount, asset }) => (amount === 'all' ? 'all' : amountOf(amount, asset));
const json = (value) => JSON.stringify(value);
const costs = 'and pays {payments}, and up to {depositMax} for storage';

/** A raw value has no unit; the dry run has. */
const decided = (each) => ({ ...each, text: json(each.value),
  expectedText: each.expected != null && json(each.expected) });

const proposal = ({ title, body, actions, conditions, deposit, documents = [] }) => [['Proposes', [
  paragraph(html`${userText(title)}, with a deposit of ${chain.exact(deposit)}. If it passes:`),
  paragraphs(effects({ actions: actions.map(decided) })), particulars({ actions, conditions }),
  paragraphs(documents.map(({ name, root }) => [userText(name), ' ', mono(root)])),
]], body && ['Description', proposalText(body)]];

const authority = (name, remark) => ({ signers, guardians }) =>
  [[name, signersShown(signers), remark], ['Its guardians', guardiansShown(guardians)]];

/** A sentence whose first word is the name of its row, or what gives the rows. */
const words = {
  transfer: (each) => [['Sends', [sum(each), ' to ', inFull(each.to)]]],
  submitProposal: proposal, proposeWithDocuments: proposal,
  addDeposit: 'Deposits {amount} for {proposal}',
  castBallot: (each) => [['Votes', [answerText(each.weights), fill(' on {proposal}', each)],
    each.reason && userText(each.reason)]],
  cancelProposal: 'Withdraws {proposal}',
  claimDeposit: 'Collects its deposit for {proposal}',
  setRepresentatives: ({ topic, representatives: all }) => [['Lets vote for it', all.length
    ? paragraphs(all.map(({ account, weight }) => [`${weight / 100}%: `, inFull(account)]))
    : 'nobody', `On: ${topics[topic]}`]],
  executeProposal: 'Tries {proposal} again',
  signPetition: 'Asks to {kind} {proposal}',
  claimStream: 'Collects what is due of {stream}',
  storeCode: ({ image }) => [['Stores', `a code of ${image.length / 2} bytes`]],
  createContract: `Makes a contract of {code}{arguments} that {keeper} can change, ${costs}`,
  callContract: `Calls {method} of {contract}{arguments}, ${costs}`,
  migrateContract: 'Gives {contract} the code {code}{arguments}, and up to {depositMax} for storage',
  setKeeper: 'Lets {keeper} change the code of {contract}',
  createToken: (each) => [['Makes', [inUnits(each.supply, each),
    fill(', {name}; {minter} can make more', each)]]],
  mintToken: 'Makes {amount} for {to}',
  burnToken: 'Destroys {amount}',
  setMinter: 'Lets {minter} make more of {asset}',
  createValidator: `Becomes a validator with {amount}, the key {consensusKey}, a commission of
    {commission} in 10,000, and {profile}`,
  editValidator: ({ profile, commission }) => [profile && ['Sets its profile', mono(json(profile))],
    commission != null && ['Sets its commission', `${commission / 100}%`]],
  unjail: 'Asks for its seat again',
  leaveValidator: 'Ends being a validator',
  rotateKey: 'Gives its validator the key {consensusKey}',
  delegate: 'Stakes {amount} with {validator}',
  undelegate: (each) => [['Takes back', [sum(each), ' from ', inFull(each.from.validator)]]],
  cancelUnbonding: (each) => [['Puts back', [sum(each), ' to ', inFull(each.validator)]]],
  redelegate: (each) => [['Moves',
    [sum(each), ' from ', inFull(each.from.validator), ' to ', inFull(each.to)]]],
  setStakeMode: 'Sets its stake with {validator} to {mode}',
  claimStake: 'Collects what its stake has earned',
  claimReturn: 'Collects the stake that case {escrow} gives back',
  setAuthority: authority('Gets the keys', `No other key signs then, and all session keys end. The
    address stays, with all that it has.`),
  stopChange: 'Stops any change or recovery that is under way',
  recoverAccount: ({ account, signers }) => [['Votes to recover', inFull(account)],
    ['With the keys', signersShown(signers), `Who has them gets all that it has. Call its owner, and
      compare them by voice.`]],
  createAccount: authority('Makes a group of'),
  grantSession: (each) => [['Lets a key sign', [keyShown(each.key), sessionShown(each)]]],
  revokeSession: ({ key }) => [['Revokes', keyShown(key)]],
};

/** Rows for `terms`. */
export const intents = (actions) => actions.flatMap((action) => {
  const own = words[action.type];
  if (typeof own !== 'string') return own(action);
  const [, verb, rest] = /(\w+) (.*)/s.exec(own);
  return [[verb, fill(rest, action, inFull)]];
});

/** Thieves make addresses that look like one that somebody uses, and wait for a slip. */
export async function likeness(sender, recipient) {
  const to = recipient.toLowerCase();
  const past = await list(`accounts/${sender}/history`, { kind: 'transfers' }, 300).catch(() => []);
  // What came in does not count: that is how thieves get into a history.
  const paid = past.flatMap((item) => (item.sender === sender ? item.events : []))
    .filter(({ type, from }) => type === 'transferred' && from === sender).map((each) => each.to);
  const start = to.slice(0, chain.prefix.length + 5);
  const known = new Set([...Object.keys(book()), ...accounts.map((each) => each.address), ...paid]);
  const alike = [...known].filter((each) =>
    each !== to && (each.startsWith(start) || each.endsWith(to.slice(-4))));
  return alike.length > 0 && !paid.includes(to) && ['Look twice', caution('care',
    'This address looks like one that you know, but it is another.',
    'You have not paid it before. Compare every letter with:', paragraphs(alike.map(inFull)))];
}
