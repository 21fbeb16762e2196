// Derives an account's voting power from its proven stake history, as the ledger's `VotingPower`
// and `LockedStake` do. A proof has only the records that the node read, so read no others.
//
// A result has `isPowerProven` if key links show that its records are complete. Otherwise the
// figures are the node's own.

import { keys } from '../Generated/state.js';
import { topicNames } from '../transactions/actions.js';
import * as answers from './answers.js';
import { provenParameters } from '../protocol.js';
import { Links, Unlinked } from './links.js';
import { ballotOf, proposals as proposalPage, provenProposal } from './proposals.js';
import { digits, readAll, stalledMs, unverified } from './result.js';

/** @import {Fields, Read, State} from './result.js' */
/** @typedef {{place: Fields, generation: number | string, shares: bigint}} Shares */
/** @typedef {typeof keys.poolTrace} Trace a kind of key whose last part is a height */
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

/** @param {State} state */
async function stakingPeriods(state) {
  const all = await provenParameters(state);
  return { unbonding: BigInt(all.get(UNBONDING_ID)), warmUp: BigInt(all.get(WARM_UP_ID)) };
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
    this.owner = state.address(digits(address));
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
      await this.links.first(keys.positionTrace.prefix(this.owner));
      const fields = await derive();
      return fields && { ...fields, isPowerProven: () => true };
    } catch (error) {
      if (error instanceof Unlinked) return null;
      throw error;
    }
  }

  /**
   * A history's last value up to a height.
   * @type {(trace: Trace, history: unknown[], height: bigint) => Promise<any>}
   */
  async past(trace, history, height) {
    const { hex: lower, type } = trace(...history, height);
    const hex = await this.links.first(trace.prefix(...history), lower);
    return hex && this.state.get({ hex, type });
  }

  /**
   * The shares in every history that starts with some parts.
   * @type {(trace: Trace, parts: unknown[], height: bigint) => Promise<Shares[]>}
   */
  async sharesUnder(trace, parts, height) {
    const [prefix, found] = [trace.prefix(...parts), /** @type {Shares[]} */ ([])];
    for (let name = await this.links.first(prefix); name; ) {
      const history = trace.parts(name, this.state.chain.prefix).slice(0, -1);
      const held = await this.past(trace, history, height);
      // A position's key names its place. A representative's slot has it in the record.
      if (held?.shares) found.push({ place: history.at(-1), ...held, ...held.key });
      name = await this.links.after(prefix, trace(...history, 0).hex);
    }
    return found;
  }

  /** @type {(held: Shares, height: bigint) => Promise<bigint>} */
  async value({ place: { validator, origin }, generation, shares }, height) {
    const pool = await this.past(keys.poolTrace, [validator], height);
    if (!pool?.shares) return 0n;
    /** @type {(record: Fields, generation: Shares['generation'], part: bigint) => bigint} */
    const worth = (record, generation, part) =>
      answers.worth(record, { generation, shares: min(part, record.shares) });
    if (!origin) return worth(pool, generation, shares);
    const history = [origin.validator, origin.exitEpoch, validator];
    const lot = await this.past(keys.lotTrace, history, height);
    return lot ? worth(pool, lot.poolGeneration, worth(lot.stake, generation, shares)) : 0n;
  }

  /** @type {(all: Shares[], height: bigint) => Promise<bigint>} */
  async total(all, height) {
    return sum(await readAll(all, (each) => this.value(each, height)));
  }

  /** @param {bigint} height */
  positions(height) {
    return this.sharesUnder(keys.positionTrace, [this.owner], height);
  }

  /**
   * Own power, and its delegated parts. Each part of a position is rounded down separately.
   * @type {(topic: string, height: bigint) => Promise<{own: bigint, lent: Fields[]}>}
   */
  async held(topic, height) {
    const positions = await this.positions(height);
    /** @type {{account: string, weight: number}[]} */
    const list =
      (await this.past(keys.representativesTrace, [this.owner, topic], height))?.representatives ??
      [];
    /** @type {(shares: bigint, weight: number) => bigint} */
    const part = (shares, weight) => (shares * BigInt(weight)) / BASIS_POINTS;
    /** @param {(shares: bigint) => bigint} portion */
    const powerOf = (portion) =>
      this.total(
        positions.map((each) => ({ ...each, shares: portion(each.shares) })),
        height,
      );
    const lent = await readAll(list, async ({ account, weight }) => ({
      account,
      weight,
      power: await powerOf((shares) => part(shares, weight)),
    }));
    const kept = await powerOf(
      (shares) => shares - sum(list.map((each) => part(shares, each.weight))),
    );
    return { own: kept + sum(lent.map(({ power }) => power)), lent };
  }

  /** @param {string} topic */
  slots(topic) {
    return this.state.get(keys.receivedSlots(this.owner, topic));
  }

  /** @type {(topic: string, height: bigint) => Promise<bigint>} */
  async received(topic, height) {
    if (!(await this.slots(topic))) return 0n;
    const all = await this.sharesUnder(keys.receivedTrace, [this.owner, topic], height);
    return this.total(all, height);
  }

  /**
   * Limits own power to the stake that is bonded, or cannot be paid out by `end`.
   * @type {(power: bigint, end: number) => Promise<bigint>}
   */
  async locked(power, end) {
    const { state } = this;
    const { unbonding } = await stakingPeriods(state);
    const prefix = keys.position.prefix(this.owner);
    let locked = 0n;
    for (let name = null; locked < power; ) {
      name = await (name ? this.links.after(prefix, name) : this.links.first(prefix));
      if (!name) break;
      const [, holding] = keys.position.parts(name, state.chain.prefix);
      if (holding.type === 'bucket') {
        const endTime = (await state.get(keys.epoch(BigInt(holding.exitEpoch) + 1n)))?.endTime;
        if (endTime != null && end > BigInt(endTime) + unbonding) continue;
      }
      const position = await state.get(keys.position(this.owner, holding));
      locked += await answers.worthAt(holding, position, state);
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
  let [low, high, last] = [0n, await state.amount(keys.currentEpoch()), 0n];
  // Finds the newest epoch that had ended by then. The proof has the epochs of this exact search.
  while (latest >= 0n && low < high) {
    const middle = (low + high) / 2n;
    const epoch = await state.get(keys.epoch(middle));
    if (epoch?.endTime != null && epoch.endTime <= latest)
      [low, last] = [middle + 1n, BigInt(epoch.last)];
    else high = middle;
  }
  const horizon = await state.amount(keys.traceHorizon());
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
    address: account.owner,
    topics: await readAll(topicNames, async (topic) => {
      const { own, lent } = await account.held(topic, NOW);
      return {
        topic,
        own,
        kept: own - sum(lent.map(({ power }) => power)),
        received: await account.received(topic, NOW),
        refusedPlaces: (await account.slots(topic))?.refused ?? 0,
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
  const atOpening = await account.received(group, BigInt(vote.openedHeight) - 1n);
  const { overridden = 0n } = (await account.state.get(keys.cap(id, account.owner))) ?? {};
  return [locked, min(left, atOpening - min(atOpening, overridden))];
}

/**
 * What a changed ballot or a petition signature would carry now, if unbonding has lowered that.
 * @type {(account: Stake, proposal: Fields, weight: Weight) => Promise<bigint | undefined>}
 */
async function cappedPower(account, { status, vote, phase }, { own, ballot }) {
  if (status !== 'queued' && !(status === 'voting' && ballot)) return undefined;
  const [power, end, received] =
    status === 'queued' ? [own, phase.eta, 0n] : [ballot?.own, vote.end, ballot?.received];
  const locked = await account.locked(power, end);
  return locked < power ? locked + received : undefined;
}

/** @type {(account: Stake, proposal: Fields, ballot: Fields | null) => Promise<Fields>} */
async function weightOn(account, proposal, ballot) {
  const { state, owner } = account;
  const { id, group, vote } = proposal;
  const height = BigInt(vote?.snapshot ?? NOW);
  const { own, lent } = await account.held(group, height);
  const takenBack = await state.amount(keys.retracted(id, owner));
  // After a vote, the state forgets the snapshot's stake before it forgets what was taken back.
  const traced = await account.received(group, height);
  /** @type {bigint} */
  const received = traced > takenBack ? traced : takenBack;
  const weight = { own, received, takenBack, ballot };
  const [ownCarried, receivedCarried] = await carried(account, proposal, weight);
  return {
    ...weight,
    voter: owner,
    snapshot: vote ? Number(height) : null,
    lent: await readAll(lent, async ({ account: representative, ...part }) => {
      const cast = ballot ? null : await ballotOf(id, representative, state);
      const { weights: votes = null, ranks, allocation, approved } = cast ?? {};
      return { representative, ...part, votes, ranks, allocation, approved };
    }),
    ownExcluded: own - ownCarried || undefined,
    receivedExcluded: received - takenBack - receivedCarried || undefined,
    power: ownCarried + receivedCarried,
    cappedPower: await cappedPower(account, proposal, weight),
    isForgotten: height < (await state.amount(keys.traceHorizon())) || undefined,
  };
}

/**
 * An account's power on a proposal. A pruned proposal or ballot comes from the node's archive,
 * which has no proofs.
 * @type {(id: number | string, voter: string, response: any, state: State) => Promise<Fields>}
 */
export async function weight(id, voter, response, state) {
  const proposal = await provenProposal(id, state);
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
