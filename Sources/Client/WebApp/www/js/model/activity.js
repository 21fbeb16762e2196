// The chain at work: who signed the latest blocks, and the latest transactions. Unverified.

import { get } from './node.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {{height: number, proposer?: string, signers: Set<string>}} Sample by operator */

export const SAMPLES_MAX = 10;
/** A fast chain is sampled, so that an open explorer stays within the node's rate limit. */
const NEW_SAMPLES_MAX = 3;
const TRANSACTIONS_MAX = 5;
/** The node has no index of transactions by time, so finding them means scanning blocks. */
const [LATEST_BLOCKS, PAGE_SIZE, PAGES_PER_UPDATE] = [20, 100, 5];
/** How far a search goes before the user must ask for more. */
const SEARCH_PAGES = 40;

/**
 * A certificate has only the first two thirds of the votes. Later ones are in the next blocks'
 * participation records, so a block shows a validator at work if either has its vote.
 * @type {(block: Fields, validators: Fields[]) => Sample | null}
 */
export function sampleOf({ height, epoch, proposer, finalization, participation }, validators) {
  const seated = validators.filter(({ seat }) => seat?.epoch === epoch);
  const operators = new Map(seated.map(({ seat, operator }) => [seat.index, operator]));
  const records = [...(participation ?? [])].filter((each) => each.epoch === epoch);
  // Seats are known only for the current epoch, and without a record late votes would look missing.
  if (!seated.length || !records.length) return null;
  const seats = [proposer, ...[...records, finalization].flatMap((each) => each?.signers ?? [])];
  return {
    height,
    proposer: operators.get(proposer),
    signers: new Set(seats.map((index) => operators.get(index))),
  };
}

/**
 * How many of the latest samples in a row lack a validator's signature.
 * @type {(samples: Sample[], operator: string) => number}
 */
export const missedCount = (samples, operator) =>
  samples.length - 1 - samples.findLastIndex(({ signers }) => signers.has(operator));

export class Activity {
  /** @type {Sample[]} oldest first */
  samples = [];
  /** @type {Fields[]} newest first, each with its block's `timeMs` */
  transactions = [];
  /** @type {Fields[]} the summaries of the latest blocks */
  blocks = [];
  /** @type {string | null} where the search for older transactions continues */
  cursor = null;
  #pagesLeft = 0;

  /** @param {(epoch: number) => Promise<Fields[]>} validatorsOf */
  async update(validatorsOf) {
    const known = this.blocks[0]?.height ?? 0;
    const { items, next } = await blocksSince(known);
    const fresh = items.filter(({ height }) => height > known);
    // After a long gap, such as in a hidden tab, what is known may no longer be the latest.
    const isNew = fresh.length === items.length;
    const [validators, sampled, found] = await Promise.all([
      validatorsOf(items[0]?.epoch),
      Promise.all(fresh.slice(0, isNew ? SAMPLES_MAX : NEW_SAMPLES_MAX).map(blockOf)),
      transactionsIn(fresh, TRANSACTIONS_MAX),
    ]);
    if (isNew) {
      Object.assign(this, { samples: [], transactions: [], cursor: next });
      this.extendSearch();
    }
    const samples = sampled.reverse().flatMap((block) => sampleOf(block, validators) ?? []);
    this.samples = [...this.samples, ...samples].slice(-SAMPLES_MAX);
    this.transactions = [...found, ...this.transactions].slice(0, TRANSACTIONS_MAX);
    this.blocks = items.slice(0, LATEST_BLOCKS);
    await this.#searchOlder();
    return validators;
  }

  get canSearch() {
    return Boolean(this.cursor) && this.transactions.length < TRANSACTIONS_MAX;
  }

  get isSearching() {
    return this.canSearch && this.#pagesLeft > 0;
  }

  /** The next updates search further back. */
  extendSearch() {
    this.#pagesLeft = SEARCH_PAGES;
  }

  async #searchOlder() {
    for (let pages = 0; pages < PAGES_PER_UPDATE && this.isSearching; pages += 1) {
      this.#pagesLeft -= 1;
      const { items, next } = await get('blocks', { limit: PAGE_SIZE, cursor: this.cursor });
      const found = await transactionsIn(items, TRANSACTIONS_MAX - this.transactions.length);
      this.transactions = [...this.transactions, ...found];
      this.cursor = next;
    }
  }
}

/**
 * The latest blocks, back to a known height if that is near. A busy devnet outruns the first page
 * between two updates, which must not restart the search each time.
 * @type {(known: number) => Promise<{items: Fields[], next: string | null}>}
 */
async function blocksSince(known) {
  let { items, next } = await get('blocks', { limit: LATEST_BLOCKS });
  const gap = known && next ? items.at(-1).height - known : 0;
  const pages = Math.ceil(gap / PAGE_SIZE);
  for (let page = 0; next && page < pages && pages <= PAGES_PER_UPDATE; page += 1) {
    const older = await get('blocks', { limit: PAGE_SIZE, cursor: next });
    [items, next] = [[...items, ...older.items], older.next];
  }
  return { items, next };
}

/** @param {Fields} summary */
const blockOf = ({ height }) => get(`blocks/${height}`);

/** @type {(summaries: Fields[], limit: number) => Promise<Fields[]>} newest first */
async function transactionsIn(summaries, limit) {
  let count = 0;
  const needed = summaries.filter(({ transactions }) => {
    const isNeeded = transactions > 0 && count < limit;
    count += transactions;
    return isNeeded;
  });
  const places = (await Promise.all(needed.map(blockOf))).flatMap(({ txs, height, timeMs }) =>
    [...txs].reverse().map((hash) => ({ hash, height, timeMs })),
  );
  return Promise.all(
    places.slice(0, limit).map(({ hash, height, timeMs }) =>
      // A node may have pruned its index.
      get(`txs/${hash}`).then(
        (transaction) => ({ ...transaction, timeMs }),
        () => ({ hash, height, timeMs, isMissing: true }),
      ),
    ),
  );
}
