// Compares streams, invitations and profiles with the records that prove them.

import { milestones, publicProfile, schedule } from '../transactions/actions.js';
import { numberedAccount } from '../address.js';
import { concat, isEqual, toHex } from '../bytes.js';
import { address, bytes, encoded, oneOf, struct, u64 } from '../codec.js';
import { list } from '../node.js';
import { chain, short } from '../session.js';
import { vestedAt } from '../treasury/streams.js';
import { Lie, digits, key, same } from './answers.js';
import { proven } from './seal.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../treasury/streams.js').Stream} Stream */
/** @typedef {import('./blocks.js').ProvenState} ProvenState */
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

/** @type {(what: string, said: Uint8Array, signed: Uint8Array | null) => void} */
function sameRecord(what, said, signed) {
  if (!signed || !isEqual(said, signed))
    throw new Lie(`${what} is`, 'as shown here', 'different content');
}

/**
 * Expiries are stored in chain time, which excludes stalls.
 * @type {(dateMs: number, state: ProvenState) => Promise<bigint>}
 */
const chainTime = async (dateMs, state) => BigInt(dateMs) - BigInt(await state.amount('000003'));

/** @type {(module: number, id: number, state: ProvenState) => Promise<bigint>} */
const heldBy = async (module, id, state) =>
  state.amount(`020000${toHex(await numberedAccount(module, id))}${key(0)}`);

/** @type {(stream: Stream, state: ProvenState, header: {time: number}) => Promise<void>} */
export async function checkStream(stream, state, { time }) {
  const { id, managed, vesting } = stream;
  const terms = [];
  if (managed)
    terms.push({ ...managed, type: 'managed', expiry: await chainTime(managed.expiresMs, state) });
  if (vesting) terms.push({ ...vesting, type: 'vesting' });
  const said = concat(
    encoded(streamRecord, stream),
    ...terms.map((each) => encoded(streamTerms, each)),
  );
  sameRecord(`stream ${id}`, said, await state.bytes(`050041${key(id)}`));

  same(
    `the account of stream ${id} is`,
    digits(stream.account),
    toHex(await numberedAccount(STREAM_MODULE, id)),
  );

  const due = vestedAt(stream.schedule, time) - BigInt(stream.claimed);
  const held = vesting ? await heldBy(STREAM_MODULE, id, state) : due;
  const payable = held < due ? held : due;
  same(`the claimable amount of stream ${id} is`, stream.claimable, managed ? 0 : payable);
  if (managed) same(`the allowance of stream ${id} is`, managed.available, due);
  if (vesting)
    same(`stream ${id} can stake`, vesting.stakeable, time < stream.schedule.endMs ? held : 0);
}

/** @type {(invitation: Fields, state: ProvenState) => Promise<void>} */
export async function checkInvitation(invitation, state) {
  const { id, amount, expiresMs } = invitation;
  const said = encoded(invitationRecord, {
    ...invitation,
    expiry: await chainTime(expiresMs, state),
  });
  sameRecord(`invitation ${id}`, said, await state.bytes(`050073${key(id)}`));
  same(`invitation ${id} holds`, amount, await heldBy(INVITATION_MODULE, id, state), chain.exact);
}

/** @type {(owner: string) => (profile: Profile, state: ProvenState) => Promise<void>} */
export const checkProfile = (owner) => async (profile, state) => {
  // An absent record means three empty strings.
  const signed = (await state.bytes(`050076${digits(owner)}`)) ?? new Uint8Array(3);
  sameRecord(`the profile of ${short(owner)}`, encoded(struct(publicProfile), profile), signed);
};

/**
 * @param {string} owner the treasury, for the community's profile
 * @returns {Promise<Profile>}
 */
export const profileOf = (owner) => proven(`accounts/${owner}/profile`, {}, checkProfile(owner));

/** @param {string | number} id */
export function provenStream(id) {
  /** @type {typeof checkStream} */
  const compare = (stream, ...proof) => {
    same(`stream ${id} has the number`, stream.id, BigInt(id));
    return checkStream(stream, ...proof);
  };
  return proven(`streams/${id}`, {}, compare);
}

/** @type {(path: string, query: object, limit: number, checkItem: Function) => Promise<any[]>} */
export function provenList(path, query, limit, checkItem) {
  /** @type {(page: {items: object[]}, state: ProvenState, header: object) => Promise<void>} */
  const checkPage = async ({ items }, state, header) => {
    for (const item of items) await checkItem(item, state, header);
  };
  return list(path, query, limit, (_, pageQuery) => proven(path, pageQuery, checkPage));
}
