// Derives waiting motions, suspensions and ratifications from their proven records.

import { Reader } from '../bytes.js';
import { address, list, oneOf, optional, struct, u64 } from '../codec.js';
import { countElection, objectionPower } from '../governance/counting.js';
import { flag } from './account.js';
import { dated, digits, key, record, recordsOversight, resolve, stalledMs } from './result.js';

/** @import {Fields, State} from './result.js' */

const suspensionVote = struct({ proposal: u64, openedAt: u64 });
const oversightRecord = struct({
  waits: list(struct({ motion: u64, start: u64, end: u64, lapse: u64 })),
  hold: optional(suspensionVote),
  rallies: list(suspensionVote),
  suspendedUntil: optional(u64),
});
const roleRecord = oneOf({
  appointment: [[0], {}],
  election: [[1], { isRegular: flag, ratification: optional(u64) }],
  ratification: [[2], { election: u64 }],
  suspension: [[3], { committee: address }],
  recall: [[4], {}],
});

/** The first byte of the parameters, unless the chain has mainnet or testnet rules. */
const DEVELOPMENT_RULES = 3;
/** Objectors join a suspension that opened up to this long before the wait. */
const RALLY_PERIOD_MS = 86_400_000;

// MARK: Committees and motions

/**
 * An elected committee's delay, waits and suspension, in the API's form.
 * @param {Fields} committee
 * @param {State} state
 * @param {number} time of the block
 * @returns {Promise<{fields: Fields, waits: Map<number, Fields>}>} only waits that have not lapsed
 */
export async function committeeOversight({ address: account, elected }, state, time) {
  if (!elected || !(await recordsOversight(state))) {
    return {
      fields: { delay: undefined, waiting: undefined, suspendedUntilMs: undefined },
      waits: new Map(),
    };
  }
  const stored = await record(state, `05008e${digits(account)}`, oversightRecord);
  const { hold, rallies = [], suspendedUntil } = stored ?? {};
  const stalled = await stalledMs(state);
  const now = time - stalled;
  const supported = new Set([...rallies, ...(hold ? [hold] : [])].map(({ proposal }) => proposal));
  const suspensions = [...supported].sort((one, other) => one - other);
  const waits = new Map();
  for (const { motion, start, end, lapse } of stored?.waits ?? []) {
    const isHeld = Boolean(hold) && hold.openedAt < end;
    if (now >= lapse && !isHeld) continue;
    const rally = [...rallies].find(
      ({ openedAt }) => openedAt + RALLY_PERIOD_MS > start && openedAt < end,
    );
    waits.set(motion, {
      ...dated('start', start + stalled),
      ...dated('end', end + stalled),
      ended: now >= end,
      ...dated('lapse', isHeld ? null : lapse + stalled),
      heldBy: isHeld ? hold.proposal : null,
      suspension: rally?.proposal ?? null,
      suspensions,
    });
  }
  const fields = {
    delay: Number(await state.amount('05008c')),
    waiting: [...waits.keys()].sort((one, other) => one - other),
    ...(suspendedUntil > now
      ? dated('suspendedUntil', suspendedUntil + stalled)
      : { suspendedUntilMs: undefined }),
  };
  return { fields, waits };
}

// MARK: Proposals

/**
 * A suspension holds nothing if the committee was seated after it opened.
 * @type {(stored: Fields, committee: string, state: State) => Promise<boolean>}
 */
async function isHolding({ id, vote: { openedHeight } }, committee, state) {
  const owner = digits(committee);
  if (!(await state.bytes(`05008f${owner}${key(openedHeight)}${key(id)}`))) return false;
  const seating = await state.bytes(`050081${owner}`);
  return !seating || new Reader(seating).u64() < openedHeight;
}

/**
 * A node reports this only from its archive, but the receipt's records prove it.
 * @type {(outcome: Fields, role: Fields) => (said: unknown, path: string) => Fields}
 */
const pastRatification =
  ({ totalPower }, { isRegular, ratification: proposal }) =>
  (said, path) => {
    const derived = { required: !isRegular, needed: `${objectionPower(totalPower)}`, proposal };
    return resolve(derived, said ?? derived, path);
  };

/** @type {(vote: Fields, role: Fields, state: State) => Promise<Fields>} */
async function ratificationOf(vote, { isRegular, ratification: proposal }, state) {
  const { election, rules, totalPower, isPassing } = vote;
  const candidates = [...election.votes].map((votes, index) => ({ account: index, votes }));
  const { winners } = countElection({
    election: { ...election, candidates, restructures: false, ratification: {} },
    rules,
    totalPower,
  });
  const leavesSeatsEmpty = isPassing && winners.length > 0 && winners.length < election.seats;
  const required =
    !isRegular || (leavesSeatsEmpty && (await state.bytes('030000'))?.[0] !== DEVELOPMENT_RULES);
  return { required, needed: objectionPower(totalPower), proposal };
}

/**
 * The part that a vote plays in the oversight of committees. `ratification` belongs to `election`.
 * @type {(stored: Fields, state: State) => Promise<Fields>}
 */
export async function proposalOversight(stored, state) {
  const role = await record(state, `05008d${key(stored.id)}`, roleRecord);
  switch (role?.type) {
    case 'election':
      return {
        ratification: stored.vote
          ? await ratificationOf(stored.vote, role, state)
          : pastRatification(stored.outcome, role),
      };
    case 'ratification':
      return {
        ratifies: role.election,
        vetoCountsAsNo: stored.vote.rules.quorum.numerator === 0 || undefined,
      };
    case 'suspension': {
      const { committee } = role;
      const needed = objectionPower(stored.vote.totalPower);
      const holding = await isHolding(stored, committee, state);
      return { suspension: { committee, needed, holding }, vetoCountsAsNo: true };
    }
    case 'recall':
      return { vetoCountsAsNo: !stored.vote.ranked || undefined };
    default:
      return {};
  }
}
