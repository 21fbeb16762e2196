// The path from an intent to its outcome. This module's exports are `Client.transactions`.

import { among, withSignatures } from '../accounts/signers.js';
import { clientProblem } from '../connection.js';
import { bytesOf, messageOf } from '../wire.js';
import { broadcast } from './broadcast.js';
import { reserveLane } from './lanes.js';
import { plan } from './plan.js';

export { checkedOutcome, isCancelledBy, receiptOf, sequenceAtRestart } from '../light/receipts.js';
export { broadcast, outcomeOf, resultOfHash } from './broadcast.js';
export { simulate } from './gas.js';
export { reserveLane, unusedLane } from './lanes.js';
export { claimedOutcome } from './outcome.js';
export { blockTime, plan, setsOf, signingTime } from './plan.js';
export { refusals, refuseSuccessor, settle } from './unsettled.js';

/** @import {Client} from '../client.js' */
/** @import * as T from '../types.js' */

/**
 * Asks one signer at a time, because each may prompt the user. Makes no request to the node.
 * @type {(client: Client, transaction: T.Transaction, signers: T.Signer[],
 *   sponsor?: T.SubmitOptions['sponsor']) => Promise<T.Signed>}
 */
export async function sign({ chain }, transaction, signers, sponsor) {
  if (chain.isPreview)
    throw clientProblem('unverified', 'Cannot sign: the genesis is not verified.', 'Reload.');
  const message = await messageOf(transaction, chain.genesisHash);
  const signatures = [];
  for (const signer of signers) signatures.push(await signer.sign(message));
  const sponsored = await sponsor?.(message, transaction);
  if (sponsored && !among(signatures, sponsored)) signatures.push(sponsored);
  return { transaction, signatures, bytes: withSignatures(bytesOf(transaction), signatures) };
}

/**
 * Plans, confirms, signs, journals, broadcasts and proves. A transaction that needs other people's
 * signatures stops after the journal, and has no result.
 * @type {(client: Client, intent: T.Intent, options: T.SubmitOptions) =>
 *   Promise<T.Plan & T.Signed & {result?: T.Result}>}
 */
export async function submit(client, intent, { confirm, journal, sponsor, ...options }) {
  const planned = await plan(client, intent, { ...options, isSponsored: Boolean(sponsor) });
  await confirm?.(planned);
  const { transaction, signers, head, isWhole } = planned;
  const signed = { ...planned, ...(await sign(client, transaction, signers, sponsor)) };
  if (!isWhole) await reserveLane(client, transaction, head);
  await journal?.(signed);
  if (!isWhole) return signed;
  return {
    ...signed,
    result: await broadcast(client, signed.bytes, { isFirst: true, ...options }),
  };
}
