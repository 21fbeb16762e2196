// The transaction that accepts an invitation.

import { INVITATION_MODULE, addressText, numberedAccount } from '../../client/index.js';
import { representEverywhere } from '../governance/delegates.js';
import { pageProblem } from '../node.js';
import { chain, keyring } from '../session.js';
import { plan, submit } from '../transactions/transaction.js';
import { invitationKey } from './invitations.js';
import { stakeAfterReserve } from './staking.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('./invitations.js').Link} Link */

/**
 * @param {Link} link
 * @param {Fields} invitation
 * @param {{account: string, name?: string, validator?: string, representative?: string}} choices
 * @param {(plan: Fields) => unknown} [confirm] with this, it also submits what that approves
 * @returns {Promise<Fields>} the plan, and any result
 */
export async function planAcceptance(
  { secret },
  invitation,
  { account, name, validator, representative },
  confirm,
) {
  const key = await invitationKey(secret);
  const keys = [...keyring, key];
  const feePayer = addressText(
    await numberedAccount(INVITATION_MODULE, invitation.id),
    chain.prefix,
  );
  /** @type {Fields[]} */
  const actions = [{ type: 'acceptInvitation', invitation: invitation.id }];
  if (name) actions.push({ type: 'setProfile', name, statement: '', link: '' });
  if (validator)
    actions.push({ type: 'delegate', validator, amount: stakeAfterReserve(invitation.amount) });
  if (representative) actions.push(...representEverywhere(representative));
  const options = { feePayer, payerKey: key.publicKey, keys, mayShare: false, confirm };
  return (confirm ? submit : plan)(account, actions, options).catch((problem) => {
    if (problem.code !== 'client.cannot_sign') throw problem;
    throw pageProblem(
      'signers',
      'This browser cannot sign for that account alone.',
      'Go back and choose another wallet.',
    );
  });
}
