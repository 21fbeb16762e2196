// Derives an account's voting power from its proven stake history, as the ledger's `VotingPower`
// and `LockedStake` do. A proof has only the records that the node read, so read no others.
//
// A result has `isPowerProven` if key links show that its records are complete. Otherwise the
// figures are the node's own.

import { toHex } from '../bytes.js';
import { topicNames } from '../transactions/actions.js';
import * as answers from './answers.js';
import { readParameters } from '../protocol.js';
import { Links, Unlinked } from './links.js';
import { ballotOf, proposals as proposalPage, readProposal } from './proposals.js';
import { digits, key, readAll, same, stalledMs, unverified } from './result.js';

/** @import {Reader} from '../bytes.js' */
/** @import {Fields, Read, State} from './result.js' */
/** @typedef {{place: string, generation: bigint, shares: bigint}} Shares */
/** @typedef {{own: bigint, received: bigint, takenBack: bigint, ballot: Fields | null}} Weight */

const NOW = 2n ** 64n - 1n;
const BASIS_POINTS = 10_000n;
const [UNBONDING_ID, WARM_UP_ID] = [36, 37];
const LIVE_STATUSES = ['draft', 'deposit', 'voting', 'queued'];
const WEIGHT_FIELDS = `voter snapshot own lent received takenBack ownExcluded receivedExcluded power
  cappedPower ballot isForgotten`;

/** @type {(one: bigint, other: bigint) => bigint} */
const min = (one, other) => (one < other ? one : other);
/** @param {bigint[]} amounts */
const sum = (amounts) => amounts.reduce((total, each) => total + each, 0n);

// MARK: Records

/** @param {Reader} reader */
const readAddress = (reader) => toHex(reader.raw(32));

/** @param {Reader} reader */
const readPositionTrace = (reader) => ({ generation: reader.u64(), shares: reader.u128() });

/** @param {Reader} reader */
function readPosition(reader) {
  const position = readPositionTrace(reader);
  reader.raw(reader.rest);
  return position;
}

/**
 * Returns the place as keys have it.
 * @type {(reader: Reader) => Shares}
 */
function readReceivedTrace(reader) {
  const [isLot, validator] = [reader.count(), readAddress(reader)];
  const [origin, exit] = isLot ? [readAddress(reader), key(reader.u64())] : ['', ''];
  return {
    place: `${isLot ? '02' : '00'}${exit}${validator}${origin}`,
    ...readPositionTrace(reader),
  };
}

/** @param {Reader} reader */
const readRepresentatives = (reader) =>
  reader.list(() => ({ account: readAddress(reader), weight: reader.u16() }));

/** @param {Reader} reader */
function readSlots(reader) {
  reader.raw(64);
  const refused = reader.u32();
  reader.raw(reader.rest);
  return { refused };
}

/** @param {Reader} reader */
function readEpoch(reader) {
  const [, last] = [reader.u64(), reader.u64(), reader.optional(() => reader.raw(120))];
  return { last, endTime: reader.optional(() => reader.u64()) };
}

/** @param {Reader} reader */
const readOverridden = (reader) => [reader.u64(), reader.u64(), reader.u64()][2];

/** @param {State} state */
async function stakingPeriods(state) {
  const parameters = await state.read('030000', readParameters);
  return { unbonding: parameters.get(UNBONDING_ID), warmUp: parameters.get(WARM_UP_ID) };
}

// MARK: Stake

/** One account's stake and the stake that is delegated to it. */
class Stake {
  /**
   * @param {State} state
   * @param {string} address
   */
  constructor(state, address) {
    this.state = state;
    this.owner = digits(address);
    this.links = new Links(state);
  }

  /**
   * Null if the proof cannot show that `derive` reads complete ranges.
   * @param {() => Promise<Fields | null>} derive
   * @returns {Promise<Fields | null>}
   */
  async ifLinked(derive) {
    try {
      // Every route makes this search. Proofs without links may lack the other records too.
      await this.links.first(`040026${this.owner}`);
      const fields = await derive();
      return fields && { ...fields, isPowerProven: () => true };
    } catch (error) {
      if (error instanceof Unlinked) return null;
      throw error;
    }
  }

  /**
   * A history's last value up to a height. Keys end with the height's complement.
   * @type {(history: string, height: bigint, read: (reader: Reader) => any) => Promise<any>}
   */
  async past(history, height, read) {
    const name = await this.links.first(history, history + key(NOW - height));
    return name && this.state.read(name, read);
  }

  /**
   * The shares in every history under a prefix. A position's key names its place.
   * @type {(prefix: string, height: bigint, read: (reader: Reader) => any) => Promise<Shares[]>}
   */
  async sharesUnder(prefix, height, read) {
    const found = [];
    for (let name = await this.links.first(prefix); name; ) {
      const history = name.slice(0, -16);
      const trace = await this.past(history, height, read);
      if (trace?.shares) found.push({ place: history.slice(prefix.length), ...trace });
      name = await this.links.first(prefix, `${history}${key(NOW)}00`);
    }
    return found;
  }

  /** @type {(held: Shares, height: bigint) => Promise<bigint>} */
  async value({ place, generation, shares }, height) {
    const isLot = place.startsWith('02');
    const validator = isLot ? place.slice(18, 82) : place.slice(2);
    const pool = await this.past(`040027${validator}`, height, answers.readShares);
    if (!pool?.shares) return 0n;
    /** @type {(record: Fields, generation: bigint, part: bigint) => bigint} */
    const worth = (record, generation, part) =>
      answers.worth(record, { generation, shares: min(part, record.shares) });
    if (!isLot) return worth(pool, generation, shares);
    const history = `040028${place.slice(82)}${place.slice(2, 18)}${validator}`;
    const lot = await this.past(history, height, answers.readShares);
    return lot ? worth(pool, lot.last, worth(lot, generation, shares)) : 0n;
  }

  /** @type {(all: Shares[], height: bigint) => Promise<bigint>} */
  async total(all, height) {
    return sum(await readAll(all, (each) => this.value(each, height)));
  }

  /** @param {bigint} height */
  positions(height) {
    return this.sharesUnder(`040026${this.owner}`, height, readPositionTrace);
  }

  /**
   * Own power, and its delegated parts. Each part of a position is rounded down separately.
   * @type {(topic: number, height: bigint) => Promise<{own: bigint, lent: Fields[]}>}
   */
  async held(topic, height) {
    const positions = await this.positions(height);
    /** @type {{account: string, weight: number}[]} */
    const list =
      (await this.past(`050011${this.owner}0${topic}`, height, readRepresentatives)) ?? [];
    /** @type {(shares: bigint, weight: number) => bigint} */
    const part = (shares, weight) => (shares * BigInt(weight)) / BASIS_POINTS;
    /** @param {(shares: bigint) => bigint} portion */
    const powerOf = (portion) =>
      this.total(
        positions.map((each) => ({ ...each, shares: portion(each.shares) })),
        height,
      );
    const lent = await readAll(list, async ({ account, weight }) => ({
      account: this.state.address(account),
      weight,
      power: await powerOf((shares) => part(shares, weight)),
    }));
    const kept = await powerOf(
      (shares) => shares - sum(list.map((each) => part(shares, each.weight))),
    );
    return { own: kept + sum(lent.map(({ power }) => power)), lent };
  }

  /** @param {number} topic */
  slots(topic) {
    return this.state.read(`050014${this.owner}0${topic}`, readSlots);
  }

  /** @type {(topic: number, height: bigint) => Promise<bigint>} */
  async received(topic, height) {
    if (!(await this.slots(topic))) return 0n;
    const prefix = `050013${this.owner}0${topic}`;
    return this.total(await this.sharesUnder(prefix, height, readReceivedTrace), height);
  }

  /**
   * Limits own power to the stake that is bonded, or cannot be paid out by `end`.
   * @type {(power: bigint, end: bigint) => Promise<bigint>}
   */
  async locked(power, end) {
    const { state } = this;
    const { unbonding } = await stakingPeriods(state);
    const prefix = `040025${this.owner}`;
    let locked = 0n;
    for (let lower = prefix; locked < power; ) {
      const name = await this.links.first(prefix, lower);
      if (!name) break;
      lower = `${name}00`;
      const place = name.slice(prefix.length);
      if (place.startsWith('01')) {
        const exit = BigInt(`0x${place.slice(2, 18)}`);
        const endTime = (await state.read(`000002${key(exit + 1n)}`, readEpoch))?.endTime;
        if (endTime != null && end > endTime + unbonding) continue;
      }
      locked += await answers.worthAt(place, await state.read(name, readPosition), state);
    }
    return min(power, locked);
  }
}

// MARK: Accounts

/**
 * The height whose stake counts in a vote that opens after a block.
 * @type {(state: State, header: Fields) => Promise<bigint>}
 */
async function snapshotAfter(state, { height, time }) {
  const { warmUp } = await stakingPeriods(state);
  if (!warmUp) return BigInt(height);
  const latest = BigInt(time - (await stalledMs(state))) - warmUp;
  let [low, high, last] = [0n, await state.amount('000001'), 0n];
  // Finds the newest epoch that had ended by then. The proof has the epochs of this exact search.
  while (latest >= 0n && low < high) {
    const middle = (low + high) / 2n;
    const epoch = await state.read(`000002${key(middle)}`, readEpoch);
    if (epoch?.endTime != null && epoch.endTime <= latest) [low, last] = [middle + 1n, epoch.last];
    else high = middle;
  }
  const horizon = await state.amount('04002c');
  return last > horizon ? last : horizon;
}

/** @type {Read} */
export async function stake(response, state, header) {
  const account = new Stake(state, response.address);
  const power = await account.ifLinked(async () => {
    const snapshot = await snapshotAfter(state, header);
    const votingPower = await account.total(await account.positions(snapshot), snapshot);
    return { snapshot: Number(snapshot), votingPower };
  });
  return { ...(await answers.stake(response, state)), ...power };
}

/** @type {Read} */
export async function representatives(response, state) {
  const account = new Stake(state, response.address);
  const proven = await account.ifLinked(async () => ({
    address: state.address(account.owner),
    topics: await readAll(topicNames, async (topic, index) => {
      const { own, lent } = await account.held(index, NOW);
      return {
        topic,
        own,
        kept: own - sum(lent.map(({ power }) => power)),
        received: await account.received(index, NOW),
        refusedPlaces: (await account.slots(index))?.refused ?? 0,
        representatives: lent,
      };
    }),
  }));
  return proven ?? answers.representatives(response, state);
}

// MARK: Proposals

/**
 * The own and delegated power that a ballot carries, or would carry if it were cast now.
 * @type {(account: Stake, proposal: Fields, weight: Weight) => Promise<bigint[]>}
 */
async function carried(account, { id, status, group, vote }, { own, received, takenBack, ballot }) {
  const left = received - takenBack;
  if (ballot) return [min(own, ballot.own), min(left, ballot.received)];
  if (status !== 'voting') return [own, left];
  const locked = await account.locked(own, vote.end);
  const { warmUp, unbonding } = await stakingPeriods(account.state);
  if (!received || !warmUp || warmUp + BigInt(vote.rules.period) <= unbonding)
    return [locked, left];
  // Stake of the snapshot can be paid out during this vote, so it must also count at the opening.
  const atOpening = await account.received(group, vote.openedHeight - 1n);
  const overridden = await account.state.read(`050018${key(id)}${account.owner}`, readOverridden);
  return [locked, min(left, atOpening - min(atOpening, overridden ?? 0n))];
}

/**
 * What a changed ballot or a petition signature would carry now, if unbonding has lowered that.
 * @type {(account: Stake, proposal: Fields, weight: Weight) => Promise<bigint | undefined>}
 */
async function cappedPower(account, { status, vote, eta }, { own, ballot }) {
  if (status !== 'queued' && !(status === 'voting' && ballot)) return undefined;
  const [power, end, received] =
    status === 'queued' ? [own, eta, 0n] : [ballot?.own, vote.end, ballot?.received];
  const locked = await account.locked(power, end);
  return locked < power ? locked + received : undefined;
}

/** @type {(account: Stake, proposal: Fields, ballot: Fields | null) => Promise<Fields>} */
async function weightOn(account, proposal, ballot) {
  const { state, owner } = account;
  const { id, group, vote } = proposal;
  const height = vote?.snapshot ?? NOW;
  const { own, lent } = await account.held(group, height);
  const takenBack = await state.amount(`050015${key(id)}${owner}`);
  // After a vote, the state forgets the snapshot's stake before it forgets what was taken back.
  const traced = await account.received(group, height);
  /** @type {bigint} */
  const received = traced > takenBack ? traced : takenBack;
  const weight = { own, received, takenBack, ballot };
  const [ownCarried, receivedCarried] = await carried(account, proposal, weight);
  return {
    ...weight,
    voter: state.address(owner),
    snapshot: vote ? Number(height) : null,
    lent: await readAll(lent, async ({ account: representative, ...part }) => {
      const cast = ballot ? null : await ballotOf(id, representative, state);
      const { weights: votes = null, ranks, allocation } = cast ?? {};
      return { representative, ...part, votes, ranks, allocation };
    }),
    ownExcluded: own - ownCarried || undefined,
    receivedExcluded: received - takenBack - receivedCarried || undefined,
    power: ownCarried + receivedCarried,
    cappedPower: await cappedPower(account, proposal, weight),
    isForgotten: height < (await state.amount('04002c')) || undefined,
  };
}

/**
 * An account's power on a proposal. A pruned proposal or ballot comes from the node's archive,
 * which has no proofs.
 * @type {(id: number | string, voter: string, response: any, state: State) => Promise<Fields>}
 */
export async function weight(id, voter, response, state) {
  const proposal = await state.read(`050001${key(id)}`, readProposal);
  same(`proposal ${id} exists:`, true, Boolean(proposal));
  const account = new Stake(state, voter);
  const derive = async () => {
    const ballot = await ballotOf(proposal.id, voter, state);
    const isArchived = !ballot && response?.ballot && !LIVE_STATUSES.includes(proposal.status);
    return isArchived ? null : weightOn(account, proposal, ballot);
  };
  const proven = !proposal.outcome && (await account.ifLinked(derive));
  // Names each field, so that a node cannot supply `isPowerProven`.
  return proven || (response && unverified(WEIGHT_FIELDS));
}

/**
 * A page of proposals, with the requested voter's weight in `mine`.
 * @type {(voter: string, ...input: Parameters<Read>) => Promise<Fields>}
 */
export async function proposals(voter, response, state, header) {
  const page = await proposalPage(response, state, header);
  const items = await readAll(page.items, async (item, index) => ({
    ...item,
    mine: await weight(item.id, voter, response.items[index].mine, state),
  }));
  return { ...page, items };
}
