// Derives waiting motions, suspensions and ratifications from their proven records.

import { RULES } from '../Generated/actions.js';
import { keys } from '../Generated/state.js';
import { countElection, objectionPower } from '../governance/counting.js';
import { dated, hasReached, recordsOversight, resolve, stalledMs } from './result.js';

/** @import {Fields, State} from './result.js' */

/** The kind of the parameters, unless the chain has mainnet or testnet rules. */
const DEVELOPMENT_RULES = 3;
/** Objectors join a suspension that opened up to this long before the wait. */
const RALLY_PERIOD_MS = 86_400_000;

// MARK: Committees and motions

/** @type {(suspension: Fields | null | undefined, waitEnd: number) => boolean} */
const covers = (suspension, waitEnd) => Boolean(suspension && suspension.openedAt < waitEnd);

/**
 * Whether a hold keeps an elected committee's motion open beyond its expiry.
 * @type {(motion: Fields, state: State) => Promise<boolean>}
 */
export async function isKeptOpen({ id, committee }, state) {
  if (!(await hasReached(state, RULES.expiresUnusedApprovals))) return false;
  const { hold, waits = [] } = (await state.get(keys.oversight(committee))) ?? {};
  return [...waits].some(({ motion, end }) => motion === id && covers(hold, end));
}

/**
 * An elected committee's delay, waits and suspension, in the API's form.
 * @param {Fields} committee
 * @param {State} state
 * @param {number} time of the block
 * @returns {Promise<{fields: Fields, waits: Map<number, Fields>}>} only waits that have not expired
 */
export async function committeeOversight({ address: account, elected }, state, time) {
  if (!elected || !(await recordsOversight(state))) {
    return {
      fields: { delay: undefined, waiting: undefined, suspendedUntilMs: undefined },
      waits: new Map(),
    };
  }
  const stored = await state.get(keys.oversight(account));
  const { hold, rallies = [], suspendedUntil } = stored ?? {};
  const stalled = await stalledMs(state);
  const now = time - stalled;
  const supported = new Set([...rallies, ...(hold ? [hold] : [])].map(({ proposal }) => proposal));
  const suspensions = [...supported].sort((one, other) => one - other);
  const waits = new Map();
  for (const { motion, start, end, lapse } of stored?.waits ?? []) {
    const isHeld = covers(hold, end);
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
    delay: Number(await state.amount(keys.committeeDelay())),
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
  if (!(await state.get(keys.hold(committee, openedHeight, id)))) return false;
  const seating = await state.get(keys.elected(committee));
  return !seating || seating.height < openedHeight;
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
    !isRegular ||
    (leavesSeatsEmpty && (await state.get(keys.parameters()))?.kind !== DEVELOPMENT_RULES);
  return { required, needed: objectionPower(totalPower), proposal };
}

/**
 * The part that a vote plays in the oversight of committees. `ratification` belongs to `election`.
 * @type {(stored: Fields, state: State) => Promise<Fields>}
 */
export async function proposalOversight(stored, state) {
  const role = await state.get(keys.role(stored.id));
  switch (role?.type) {
    case 'appointment':
      return { isApprovalElection: Boolean(stored.isElection) };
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
