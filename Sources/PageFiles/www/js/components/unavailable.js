// Stands in for a form that the chain or this browser cannot use.

import { pageProblem } from '../client/node.js';
import { hasCommunity } from '../client/protocol.js';
import { chain, me } from '../client/session.js';
import { heading, link, paragraph } from './parts.js';

export const needsWallet = () =>
  !me && [
    heading('You need a wallet for this', 'Create or restore a wallet to sign transactions.'),
    paragraph(link('wallet', 'Open the wallet', 'button')),
  ];

export function requireCommunity() {
  if (hasCommunity(chain)) return;
  throw pageProblem(
    'protocol',
    'This chain does not support this feature.',
    'It needs protocol version 3.',
  );
}
