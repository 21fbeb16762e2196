// The terms that a new member reads before accepting an invitation.

import { feeCeiling } from '../client/index.js';
import { eligibleVotes } from '../model/governance/governance.js';
import { chain } from '../model/session.js';
import { duration } from '../model/text/format.js';
import { splitStorageCosts } from './costs.js';
import { bold, inFull, terms, untranslated, userText } from './parts.js';
import { sure } from './verification.js';

/** @typedef {Record<string, any>} Fields */

/** @type {(invitation: Fields, planned: Fields, staking: Fields) => unknown} */
export function acceptanceTerms(invitation, { transaction, simulation }, staking) {
  /** @type {Fields[]} */
  const actions = transaction.actions;
  const stake = actions.find(({ type }) => type === 'delegate');
  const representative = actions.at(-1)?.representatives?.[0].account;
  const { deposit } = splitStorageCosts(simulation.events, transaction, chain);
  const unbonding = duration(Number(chain.parameter('staking.unbonding')));
  const profile = actions.find(({ type }) => type === 'setProfile');
  const kept =
    BigInt(invitation.amount) - BigInt(stake?.amount ?? 0) - deposit - feeCeiling(transaction);
  return terms([
    profile && [
      'Public name',
      untranslated(userText(profile.name)),
      'You can change it later, but it stays in the chain’s history.',
    ],
    ['You receive', bold(sure(invitation, chain.exact(invitation.amount)))],
    stake
      ? [
          'You stake',
          [chain.exact(stake.amount), ' with ', inFull(stake.validator)],
          `Unbonding takes at least ${unbonding}. If the validator
          double-signs, you can lose some or all of this stake.`,
        ]
      : ['You stake', 'Nothing', 'You need stake to vote. You can stake later.'],
    stake &&
      kept > 0n && [
        'You keep',
        `About ${chain.has(kept)}`,
        'Unstaked, for fees, comments and proposal deposits.',
      ],
    stake && [
      'Voting',
      `Your stake counts in ${eligibleVotes(chain, /** @type {any} */ (staking))}.`,
    ],
    representative && [
      'Representative',
      inFull(representative),
      'On all topics, replacing any earlier choice. Your own vote overrides theirs.',
    ],
    ['Fee', `${chain.exact(feeCeiling(transaction))} at most`, 'Paid from the invitation.'],
    deposit > 0n && ['Storage deposit', chain.exact(deposit), 'Refundable.'],
    ['Signing account', inFull(transaction.sender)],
  ]);
}
