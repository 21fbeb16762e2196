// The terms that a new member reads before accepting an invitation.

import { feeCeiling, wire } from '../client/index.js';
import { proposalDepositMin } from '../model/accounts/staking.js';
import { votingStartText } from '../model/governance/governance.js';
import { chain } from '../model/session.js';
import { duration } from '../model/text/format.js';
import { splitStorageCosts } from './costs.js';
import { allFields } from './details.js';
import {
  bold,
  folded,
  inFull,
  note,
  paragraph,
  paragraphs,
  terms,
  untranslated,
  userText,
} from './parts.js';
import { sure } from './verification.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../model/governance/governance.js').VotingStart} VotingStart */

/** @type {(planned: Fields, type: string) => Fields | undefined} */
const actionOf = ({ transaction }, type) =>
  transaction?.actions.find((/** @type {Fields} */ each) => each.type === type);

/** @type {(planned: Fields) => bigint} */
const storageDeposit = ({ transaction, simulation }) =>
  splitStorageCosts(simulation.events, transaction, chain).deposit;

/** @type {(invitation: Fields, planned: Fields, start: VotingStart | null) => unknown} */
export function acceptanceTerms(invitation, planned, start) {
  const profile = actionOf(planned, 'setProfile');
  const deposit = storageDeposit(planned);
  const representative = actionOf(planned, 'setRepresentatives')?.representatives[0].account;
  return terms([
    profile && ['Public name', untranslated(userText(profile.name))],
    [
      'You receive',
      bold(sure(invitation, chain.exact(invitation.amount))),
      deposit > 0n &&
        `Less a fee and a refundable deposit of ${chain.exact(deposit)} for storing your data.`,
    ],
    actionOf(planned, 'delegate') && ['Voting', votingStartText(start)],
    representative && [
      'Representative',
      inFull(representative),
      'On all topics, replacing any earlier choice. Your own vote overrides theirs.',
    ],
  ]);
}

/** @type {(invitation: Fields, planned: Fields) => unknown} */
export function stakeSummary(invitation, planned) {
  const stake = actionOf(planned, 'delegate');
  if (!stake) return paragraph('You stake nothing now, and cannot vote until you do.');
  const costs = storageDeposit(planned) + feeCeiling(planned.transaction);
  const kept = BigInt(invitation.amount) - BigInt(stake.amount) - costs;
  const uses = kept >= proposalDepositMin() ? 'fees and proposals' : 'fees';
  const unbonding = duration(Number(chain.parameter('staking.unbonding')));
  return paragraphs([
    [
      `To give you a vote, ${chain.exact(stake.amount)} is staked with a validator, which helps
      run the network.`,
      kept > 0n && ` About ${chain.has(kept)} stays available for ${uses}.`,
    ],
    `The stake stays yours, and unstaking takes at least ${unbonding}. You can lose some or all of
    it if the validator cheats.`,
  ]);
}

/** @param {Fields} planned */
export function stakeTerms(planned) {
  const stake = actionOf(planned, 'delegate');
  return (
    stake &&
    terms([
      ['You stake', [chain.exact(stake.amount), ' with ', inFull(stake.validator)]],
      ['Slashing risk', 'If the validator double-signs, you can lose some or all of this stake.'],
    ])
  );
}

/** @param {Fields} planned */
export function acceptanceDetails(planned) {
  const { transaction } = planned;
  const [fee, deposit] = [chain.exact(feeCeiling(transaction)), storageDeposit(planned)];
  return folded(
    `Details and fee (at most ${fee})`,
    terms([
      ['Fee', `${fee} at most`, 'Paid from the invitation.'],
      deposit > 0n && ['Storage deposit', chain.exact(deposit), 'Refundable.'],
      ['Signing account', inFull(transaction.sender)],
    ]),
    allFields(wire.actions, transaction.actions),
  );
}

/** @param {VotingStart | null} start */
export const votingNote = (start) => note('', 'check', paragraph(bold(votingStartText(start))));
