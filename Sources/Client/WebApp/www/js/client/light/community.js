// Derives streams and invitations from their proven records.

import { numberedAccount } from '../address.js';
import { Reader, toHex } from '../bytes.js';
import { address, bytes, oneOf, struct, u64 } from '../codec.js';
import { milestones, schedule } from '../definitions.js';
import { UNVERIFIED, dated, displayed, key, record, same, stalledMs } from './result.js';

/** @import {Fields, Read, State} from './result.js' */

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

/** @type {(schedule: Fields, timeMs: number) => bigint} */
export function vestedAt({ tranches, amount, startMs, cliffMs, endMs }, timeMs) {
  if (tranches)
    return [...tranches].reduce(
      (sum, each) => sum + BigInt(each.timeMs <= timeMs ? each.amount : 0),
      0n,
    );
  if (timeMs >= endMs) return BigInt(amount);
  if (timeMs < cliffMs) return 0n;
  return (BigInt(amount) * BigInt(timeMs - startMs)) / BigInt(endMs - startMs);
}

/** @type {Read} */
export async function checkStream(response, state, { time }) {
  const id = Number(response.id);
  const stored = await state.bytes(`050041${key(id)}`);
  same(`stream ${id} exists:`, true, Boolean(stored));
  const reader = new Reader(stored, state.chain.prefix);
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
    account: state.address(toHex(await numberedAccount(STREAM_MODULE, id))),
    schedule: displayed(stream.schedule, state),
    total: BigInt(stream.total),
    claimed: BigInt(stream.claimed),
    claimable: terms.manager ? 0n : payable,
    managed: terms.manager && {
      manager: terms.manager,
      available: due,
      milestones: displayed(terms.milestones, state),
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
