// The status of a transaction, according to the node. It is reported as not executed only if
// the node's data rules execution out, because a user who reads that will pay again. The node's
// explanation is dropped, so that it cannot pass for the client's advice.

import { concat } from '../bytes.js';
import { textOf } from '../connection.js';
import { bytesOf } from '../wire.js';

/** @import {Client} from '../client.js' */
/** @import {Outcome, Transaction} from '../types.js' */

const STATES = ['pending', 'succeeded', 'failed', 'expired', 'replaced'];

/** @type {Outcome} */
const UNKNOWN = { state: 'unknown' };

/** @type {(response: unknown) => Outcome} */
function fromResponse(response) {
  const { status, hash, unused, queued } = Object(response);
  if (unused) return { state: queued ? 'queued' : 'unsent' };
  const state = STATES.includes(status) ? status : 'unknown';
  return { state, hash: textOf(hash) };
}

/**
 * Covers copies with other signatures, too.
 * @type {(client: Client, transaction: Transaction, signed?: Uint8Array) => Promise<Outcome>}
 */
export const claimedOutcome = (client, transaction, signed = concat(bytesOf(transaction), [0])) =>
  client.node.post('txs/status', signed).then(fromResponse, (problem) => {
    // A missing route must not pass for the transaction's rejection.
    if (problem.status !== 404 && problem.status !== 405) throw problem;
    return UNKNOWN;
  });
