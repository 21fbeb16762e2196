// Stands in for a form that the chain or this browser cannot use.

import { RULES, hasRule } from '../client/index.js';
import { pageProblem } from '../model/node.js';
import { chain, me } from '../model/session.js';
import { heading, link, paragraph } from './parts.js';

export const needsWallet = () =>
  !me && [
    heading('You need a wallet for this', 'Create or restore a wallet to sign transactions.'),
    paragraph(link('wallet', 'Open the wallet', 'button')),
  ];

export const requireCommunity = () => requireFeature('hasCommunityFeatures');
export const requireCommittees = () => requireFeature('hasCommittees');

/** @type {(rule: keyof RULES) => void} */
function requireFeature(rule) {
  if (hasRule(chain, rule)) return;
  throw pageProblem(
    'protocol',
    'This chain does not support this feature.',
    `It needs protocol version ${RULES[rule]}.`,
  );
}
