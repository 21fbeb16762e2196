// Invitation links and their status.

import { addressBytes, checkInvitation, fromHex, same, toHex } from '../../client/index.js';
import { loadKey } from '../keys.js';
import { proven } from '../light/seal.js';
import { client, get, list, pageProblem } from '../node.js';
import { chain } from '../session.js';

/** @typedef {Record<string, any>} Fields */

/** @typedef {{chain: string, from: string, checkpoint?: string, secret: string}} Link */

/**
 * The secret comes last, so that a truncated link is recognized.
 * @type {(page: string, link: Link) => string}
 */
export function invitationURL(page, { chain: hash, from, checkpoint, secret }) {
  const trust = checkpoint ? `&checkpoint=${checkpoint}` : '';
  return `${page}#/invite?chain=${hash}&from=${from}${trust}&secret=${secret}`;
}

/** @type {(query: URLSearchParams) => Link} */
export function parseInvitation(query) {
  // Mail clients wrap long lines, escape ampersands and append punctuation.
  const [hash, from, checkpoint, secret] = ['chain', 'from', 'checkpoint', 'secret'].map((name) =>
    (query.get(name) ?? query.get(`amp;${name}`) ?? '').replace(/[\s<>".,)]/g, '').toLowerCase(),
  );
  if (
    ![hash, secret].every((hex) => /^[\da-f]{64}$/.test(hex)) ||
    !addressBytes(from) ||
    !/^(\d+:[\da-f]{64})?$/.test(checkpoint)
  ) {
    throw pageProblem(
      'invitation_link',
      'This invitation link is incomplete.',
      'Copy the whole link from your message. It ends with “secret=” and 64 characters.',
    );
  }
  if (client.ancestorWith(hash)) {
    // The link's checkpoint belongs to the old chain.
    if (client.light.isRestartConfirmed()) return { chain: hash, from, checkpoint: '', secret };
    const problem = pageProblem('restarted', 'The chain was restarted after this invitation.');
    throw Object.assign(problem, { ancestor: hash });
  }
  if (hash !== chain.genesisHash)
    throw pageProblem(
      'wrong_chain',
      'This invitation is for a different chain.',
      'Ask the sender for a new link.',
    );
  return { chain: hash, from, checkpoint, secret };
}

/** @param {string} secret */
export async function invitationKey(secret) {
  const { publicKey, privateKey } = await loadKey(fromHex(secret));
  return { kind: 'ed25519', publicKey: toHex(publicKey), privateKey };
}

/**
 * Ended invitations leave no state, so they come from an account's recent history.
 * @type {(account: string) => Promise<Fields[]>}
 */
export const endedInvitations = async (account) =>
  (await list(`accounts/${account}/history`, { kind: 'transfers' }, 500))
    .flatMap(({ events }) => events)
    .filter(({ type }) => type === 'invitationAccepted' || type === 'invitationReturned');

/**
 * @param {Link} link
 * @param {boolean} withProof
 * @returns {Promise<{invitation?: Fields, ending?: Fields}>} neither if the node has no record
 */
export async function findInvitation({ from, secret }, withProof) {
  const { publicKey } = await invitationKey(secret);
  const path = `accounts/${from}/invitations/${publicKey}`;
  /** @type {typeof checkInvitation} */
  const compare = (invitation, state) => {
    const said = [invitation.funder, invitation.key];
    same('the invitation’s funder and key are', said, [from.toLowerCase(), publicKey]);
    return checkInvitation(invitation, state);
  };
  try {
    return { invitation: await (withProof ? proven(path, {}, compare) : get(path)) };
  } catch (error) {
    if (/** @type {Fields} */ (error).code !== 'invitation.not_found') throw error;
    return { ending: (await endedInvitations(from)).find(({ key }) => key === publicKey) };
  }
}
