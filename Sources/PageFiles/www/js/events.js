// What happened, in words: an entry of an account's history, and the events of a transaction.

import { html } from './dom.js';
import { paragraphs, small, soft, who } from './parts.js';
import { fill, keeping, plain } from './say.js';

/** A name in braces is a field of the event. */
const sentences = {
  transferred: '{from} sent {to} {amount}',
  delegated: '{account} staked {amount} with {validator}',
  undelegated: '{amount} of {account} began to leave {validator}',
  unbondingCancelled: '{account} put {amount} back to {validator}',
  redelegated: '{account} moved {amount} from {from} to {to}',
  rewardsClaimed: '{account} collected {amount} earned with {validator}',
  unbonded: '{account} got {amount} back from {validator}',
  slashed: '{amount} of the stake with {validator} was cut',
  proposalSubmitted: '{proposer} made {proposal}',
  deposited: '{account} deposited {amount} for {proposal}',
  depositClaimed: '{account} got {amount} back that was deposited for {proposal}',
  ballotCast: '{voter} voted on {proposal}',
  powerTakenBack: '{voter} voted on {proposal} and took {taken} back from {representative}',
  representativesSet: '{account} chose who votes for it',
  petitionSigned: '{signer} asked to {kind} {proposal}',
  proposalStatusChanged: '{proposal} is now: {status}',
  parameterChanged: '{name} changed from {fromText} to {toText}, by {proposal}',
  streamCreated: '{stream} of {amount} to {recipient} began',
  streamClaimed: '{recipient} took {amount} from {stream}',
  validatorRewarded: '{validator} and its holders earned {amount}',
  validatorJailed: '{validator} lost its seat: {reason}',
  codeStored: '{sender} stored the code {code}',
  contractCreated: '{creator} made the contract {contract}',
  contractCalled: '{caller} called “{method}” of {contract}',
  contractEmitted: '{contract} reported “{name}”',
  contractMigrated: '{contract} got the code {code}',
  keeperChanged: keeping,
  contractPaused: '{contract} stops until {untilMs}',
  contractResumed: '{contract} goes on again',
  tokenCreated: '{creator} made the token {symbol}',
  tokenMinted: '{recipient} got {amount}, newly made',
  tokenBurned: '{account} destroyed {amount}',
  minterChanged: 'From then on {minter} can make more of {asset}',
  tokenClosed: 'Nothing is left of {asset}',
  authorityChanged: '{account} changed its keys',
};

/** An event that this page has no words for, field by field. */
const fields = ({ type, ...rest }) => html`${type}: ${Object.entries(rest)
  .filter(([name]) => !/^(cursor|height|tx)$|Ms$/.test(name))
  .map(([name, value], index) => html`${index ? ', ' : ''}${name} ${plain(value)}`)}`;

export const eventText = (event) =>
  (sentences[event.type] ? fill(sentences[event.type], event) : fields(event));

export function happened({ code, actions, events, sender }) {
  if (code !== 'ok') return html`<p>${who(sender)} tried something that failed
    <span class="small soft">${actions.join(', ')}, ${code}</span></p>`;
  if (!events.length) return soft(actions.join(', '));
  return [paragraphs(events.slice(0, 5).map(eventText)),
    events.length > 5 && small(`and ${events.length - 5} more`)];
}
