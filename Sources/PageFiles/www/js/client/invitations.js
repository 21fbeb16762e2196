// Invitation links, and the transaction that accepts one.

import { addressBytes, addressText, numberedAccount } from './address.js';
import { fromHex, toHex } from './bytes.js';
import { commentCharge } from './debate.js';
import { representEverywhere } from './delegates.js';
import { atPrice } from './fees.js';
import { keyFrom } from './keys.js';
import { INVITATION_MODULE, checkInvitation } from './light/community.js';
import { proven } from './light/seal.js';
import { get, list, pageProblem } from './node.js';
import { chain, keyring } from './session.js';
import { plan } from './transaction.js';

/** @typedef {Record<string, any>} Fields */

/** @typedef {{chain: string, from: string, checkpoint?: string, secret: string}} Link */

/** Enough for several hundred votes. */
const RESERVE_GAS = 100_000_000;
const RESERVE_COMMENTS = 100n;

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
  const { publicKey, privateKey } = await keyFrom(fromHex(secret));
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
  try {
    return { invitation: await (withProof ? proven(path, {}, checkInvitation) : get(path)) };
  } catch (error) {
    if (/** @type {Fields} */ (error).code !== 'invitation.not_found') throw error;
    return { ending: (await endedInvitations(from)).find(({ key }) => key === publicKey) };
  }
}

/**
 * A member keeps enough for fees, comments and a poll's deposit, up to a quarter of the amount.
 * `althing invite accept` follows the same rule.
 * @param {Fields} invitation
 */
export function invitationStake({ amount }) {
  const [minimum, base, factor] = [
    'staking.minDelegation',
    'gov.depositBase',
    'gov.textDeposit',
  ].map((name) => BigInt(chain.parameter(name)));
  const fees = atPrice(RESERVE_GAS, chain.parameter('fees.priceFloor'));
  const wanted = fees + RESERVE_COMMENTS * commentCharge(1) + base * factor;
  const quarter = BigInt(amount) / 4n;
  const affordable = wanted < quarter ? wanted : quarter;
  const rest = BigInt(amount) - (affordable > fees ? affordable : fees);
  return rest > minimum ? rest : minimum;
}

/**
 * @param {Link} link
 * @param {Fields} invitation
 * @param {{account: string, name?: string, validator?: string, representative?: string}} choices
 * @returns {Promise<Fields>} the plan, with the keys that sign it
 */
export async function planAcceptance(
  { secret },
  invitation,
  { account, name, validator, representative },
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
  if (validator) actions.push({ type: 'delegate', validator, amount: invitationStake(invitation) });
  if (representative) actions.push(...representEverywhere(representative));
  const planned = await plan(account, actions, { feePayer, payerKey: key.publicKey, keys });
  if (planned.isWhole) return { ...planned, keys };
  throw pageProblem(
    'signers',
    'This browser cannot sign for that account alone.',
    'Go back and choose another wallet.',
  );
}
