// Derives streams, invitations and profiles from their proven records.

import { milestones, schedule } from '../transactions/actions.js';
import { numberedAccount } from '../address.js';
import { Reader, toHex } from '../bytes.js';
import { address, bytes, oneOf, struct, u64 } from '../codec.js';
import { list } from '../node.js';
import { chain } from '../session.js';
import { vestedAt } from '../treasury/streams.js';
import { checkProfile } from './answers.js';
import { refuseUnless } from './blocks.js';
import {
  UNVERIFIED,
  addressFrom,
  dated,
  displayed,
  key,
  numbered,
  pageOf,
  record,
  same,
  stalledMs,
} from './result.js';
import { proven } from './seal.js';

/** @import {Read, State} from './result.js' */
/** @typedef {{name: string, statement: string, link: string}} Profile */

const STREAM_MODULE = 6;
export const INVITATION_MODULE = 9;

const streamRecord = struct({
  recipient: address,
  asset: u64,
  schedule,
  proposal: u64,
  createdMs: u64,
  total: u64,
  claimed: u64,
});
const streamTerms = oneOf({
  managed: [[0], { manager: address, expiry: u64, milestones }],
  vesting: [[1], { staked: u64 }],
});
const invitationRecord = struct({ funder: address, key: bytes, expiry: u64 });

/** @type {(module: number, id: number, state: State) => Promise<bigint>} */
const heldBy = async (module, id, state) =>
  state.amount(`020000${toHex(await numberedAccount(module, id))}${key(0)}`);

/** @type {Read} */
export async function checkStream(response, state, { time }) {
  const id = Number(response.id);
  const stored = await state.bytes(`050041${key(id)}`);
  same(`stream ${id} exists:`, true, Boolean(stored));
  const reader = new Reader(stored, chain.prefix);
  const stream = streamRecord.read(reader);
  const terms = reader.rest ? streamTerms.read(reader) : {};
  reader.end();
  const due = vestedAt(stream.schedule, time) - BigInt(stream.claimed);
  const held = terms.type === 'vesting' ? await heldBy(STREAM_MODULE, id, state) : due;
  const payable = held < due ? held : due;
  const stakeable = time < stream.schedule.endMs ? held : 0n;
  return {
    ...stream,
    id,
    account: addressFrom(toHex(await numberedAccount(STREAM_MODULE, id))),
    schedule: displayed(stream.schedule),
    total: BigInt(stream.total),
    claimed: BigInt(stream.claimed),
    claimable: terms.manager ? 0n : payable,
    managed: terms.manager && {
      manager: terms.manager,
      available: due,
      milestones: displayed(terms.milestones),
      ...dated('expires', terms.expiry + (await stalledMs(state))),
    },
    vesting: terms.type === 'vesting' ? { staked: BigInt(terms.staked), stakeable } : undefined,
    symbol: UNVERIFIED,
  };
}

/** @type {(response: any, state: State) => ReturnType<Read>} */
export async function checkInvitation(response, state) {
  const id = Number(response.id);
  const stored = await record(state, `050073${key(id)}`, invitationRecord);
  same(`invitation ${id} exists:`, true, Boolean(stored));
  return {
    id,
    funder: stored.funder,
    key: stored.key,
    amount: await heldBy(INVITATION_MODULE, id, state),
    ...dated('expires', stored.expiry + (await stalledMs(state))),
    feePayer: UNVERIFIED,
  };
}

/**
 * @param {string} owner the treasury, for the community's profile
 * @returns {Promise<Profile>}
 */
export const profileOf = (owner) => proven(`accounts/${owner}/profile`, {}, checkProfile(owner));

/** @param {string | number} id */
export const provenStream = (id) =>
  proven(`streams/${id}`, {}, numbered('stream', id, checkStream));

/**
 * Lists streams, motions or invitations. Each must belong to the account in the request, if any.
 * @type {(path: string, query: {recipient?: string | null}, limit: number, read: Read) =>
 *   Promise<any[]>}
 */
export function provenList(path, query, limit, read) {
  const owner = (query.recipient ?? path.split('/')[1])?.toLowerCase();
  const readPage = pageOf(async (...input) => {
    const item = await read(...input);
    const parties = [item.recipient, item.managed?.manager, item.funder];
    refuseUnless(!owner || parties.includes(owner), 'The list is another account’s.');
    return item;
  });
  return list(path, query, limit, (_, pageQuery) => proven(path, pageQuery, readPage));
}
