// Stands in for a form that the chain or this browser cannot use.

import { pageProblem } from '../client/node.js';
import { hasCommittees, hasCommunity } from '../client/protocol.js';
import { chain, me } from '../client/session.js';
import { heading, link, paragraph } from './parts.js';

export const needsWallet = () =>
  !me && [
    heading('You need a wallet for this', 'Create or restore a wallet to sign transactions.'),
    paragraph(link('wallet', 'Open the wallet', 'button')),
  ];

export const requireCommunity = () => requireFeature(hasCommunity(chain), 3);
export const requireCommittees = () => requireFeature(hasCommittees(chain), 4);

/** @type {(isSupported: boolean, version: number) => void} */
function requireFeature(isSupported, version) {
  if (isSupported) return;
  throw pageProblem(
    'protocol',
    'This chain does not support this feature.',
    `It needs protocol version ${version}.`,
  );
}
