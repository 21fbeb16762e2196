// Derives balances, stake, profiles, contracts and parameters from their proven records.

import { topicNames } from '../transactions/actions.js';
import { addressBytes, addressText, short } from '../address.js';
import { digest, integer } from '../bytes.js';
import { keys } from '../Generated/state.js';
import { decimal } from '../text/numbers.js';
import { refuseUnless } from './blocks.js';
import { parameterNames, provenParameters } from '../protocol.js';
import { Lie, UNVERIFIED, digits, pageOf, parameterWithText, readAll, recordsOversight, same,
  unverified } from './result.js';

/**
 * Binds a check to the requested address, because another account's response has a valid proof too.
 * @type {(address: string, compare: Function) => (answer: any, ...proof: any[]) => Promise<any>}
 */
export const about = (address, compare) => (answer, ...proof) => {
  // A request's URL drops trailing spaces, so a malformed link can get an honest response.
  refuseUnless(addressBytes(address), 'The requested address is invalid.');
  same(`${short(address)} has the address`, answer.address, address.toLowerCase());
  return compare(answer, ...proof);
};

// MARK: Balances

/** Anybody may call a token gold: its number tells it from what holders decided. */
async function unit(asset, state) {
  const { symbol: name, decimals } = await state.get(keys.asset(asset));
  const isToken = asset && await state.get(keys.token(asset));
  return { asset, symbol: isToken ? `${name}-${asset}` : name, decimals };
}

export const asset = async (answer, state) => ({
  ...await unit(Number(answer.asset), state),
  supply: await state.amount(keys.supply(answer.asset)),
  ...unverified('name creator minter mintAuthority proposal'),
});

export const assets = pageOf(asset, 'asset');

/** The last number that was assigned, which the proof of the asset list contains. */
export const lastAsset = async (state) => Number(await state.amount(keys.lastAsset()));

/** Every asset was absent once, so the proof must not predate the list's `height`. */
export const closedAsset = (id, height) => async (_, state, header) => {
  refuseUnless(header.height >= height && !await state.get(keys.asset(id)), 'The asset may exist.');
  return {};
};

/** @param {string} name the requested number or symbol */
export const assetNamed = (name) => (answer, state) => {
  if (/^\d+$/.test(name)) same(`asset ${name} has the number`, answer.asset, BigInt(name));
  else refuseUnless(answer.symbol === name.toLowerCase(), 'The response is for another symbol.');
  return asset(answer, state);
};

/** A node can omit a token, but not the native balance. */
export async function holdings({ address, balances }, state) {
  const listed = new Map(balances.map(({ asset, amount }) => [Number(asset), amount]));
  const all = await readAll(new Set([0, ...listed.keys()]), async (id) => {
    const balance =
      { ...await unit(id, state), amount: await state.amount(keys.balance(address, id)) };
    // The likeliest forgery gets a message that anybody understands.
    const sums = [listed.get(id) ?? 0, balance.amount].map(String);
    if (sums[0] !== sums[1]) {
      const texts = sums.map((sum) =>
        `${decimal(sum, balance.decimals)} ${balance.symbol.toUpperCase()}`);
      throw Object.assign(new Lie(`${short(address)} has`, ...texts), { address, sums, balance });
    }
    return balance;
  });
  return { address: state.address(digits(address)),
    balances: all.filter(({ asset }) => listed.has(asset)) };
}

const TREASURY_MODULE = 1;

/** @type {(answer: any, state: object) => Promise<object>} */
export async function daoTreasury(answer, state) {
  const address = await digest('alt.module.v1', integer(TREASURY_MODULE, 2));
  same('the treasury has the address', answer.address, addressText(address, state.chain.prefix));
  // Screens label accounts from an earlier response, which had no proof.
  same('the treasury has the address', state.chain.treasury, answer.address);
  return holdings(answer, state);
}

/** What a chain begins with, in 10⁻¹² of the supply a year. */
const firstInflation = 130_000_000_000n;

export const staking = async (_, state) => ({
  bonded: await state.amount(keys.bondedTotal()),
  supply: await state.amount(keys.supply(0)),
  inflationRate: BigInt(await state.get(keys.inflationRate()) ?? firstInflation),
  ...unverified('epoch exit firstHeight lastHeight nextElection parameters'),
});

// MARK: Stake

/** What shares are worth; the last ones are worth all that is left. */
export function worth(record, { generation, shares }) {
  if (!record || generation !== record.generation) return 0n;
  return shares === record.shares ? record.amount : (shares * record.amount) / record.shares;
}

/** @type {(holding: any, position: any, state: any) => Promise<bigint>} */
export async function worthAt({ type, validator, exitEpoch, origin }, position, state) {
  const pool = async () => (await state.get(keys.pool(validator)))?.stake;
  if (type === 'pool') return worth(await pool(), position);
  if (type === 'bucket') {
    return worth(await state.get(keys.bucket(validator, exitEpoch, origin)), position);
  }
  const lot = await state.get(keys.lot(origin.validator, exitEpoch, validator));
  if (!lot) return 0n;
  const shares = worth(lot.stake, position);
  return worth(await pool(), { generation: lot.poolGeneration, shares });
}

/** What a position that does not compound has earned: whole shares above its principal. */
async function earned({ validator }, { shares, principal }, value, state) {
  if (!principal || !value) return 0n;
  const { stake: pool, index } = await state.get(keys.pool(validator));
  const gain = value - (BigInt(principal.amount) * BigInt(index)) / BigInt(principal.index);
  const paid = gain > 0n ? (gain * pool.shares) / pool.amount : 0n;
  return worth(pool, { generation: pool.generation, shares: paid < shares ? paid : shares });
}

const PAGE_MAX = 100;

/** Verifies totals and positions, but not release dates. Request the first `PAGE_MAX` positions. */
export async function stake({ address }, state) {
  const sums = { bonded: 0n, unbonding: 0n, claimable: 0n };
  const names = state.keys(keys.position.prefix(address)).sort();
  const count = (await state.get(keys.stakeAccount(address)))?.positions ?? 0;
  refuseUnless(names.length === count, 'The proof omits some stake positions.');
  const positions = [];
  for (const name of names) {
    const [, holding] = keys.position.parts(name, state.chain.prefix);
    const position = await state.get(keys.position(address, holding));
    refuseUnless(position, 'The proof omits some stake positions.');
    const value = await worthAt(holding, position, state);
    sums[holding.type === 'bucket' ? 'unbonding' : 'bonded'] += value;
    const rewards = await earned(holding, position, value, state);
    sums.claimable += rewards;
    const isPool = holding.type === 'pool';
    positions.push({ ...holding, value, void: value > 0n ? false : UNVERIFIED,
      ...(isPool && { mode: position.principal ? 'paying' : 'compounding', claimable: rewards }),
      ...unverified('moniker free principal shares') });
  }
  return { address: state.address(digits(address)), ...sums, items: positions.slice(0, PAGE_MAX),
    ...unverified('next records snapshot votingPower') };
}

/** Nothing here ties a seat to its operator or to the current epoch, so screens mark its power. */
async function validator({ operator, seat }, state) {
  const set = seat && new Map((await state.get(keys.validatorSet(seat.epoch))).validators
    .map(({ key, power }) => [key, power]));
  return {
    operator: state.address(digits(operator)),
    bonded: (await state.get(keys.pool(operator)))?.stake.amount ?? 0n,
    seat: seat ? { ...unverified('epoch index publicKey'), power: set.get(seat.publicKey),
      totalPower: [...set.values()].reduce((sum, power) => sum + power, 0n) } : null,
    ...unverified(`absence commission contact counted downtimes endpoint forecastSeat jail
      lastUptime moniker networkKey nextSeat offences publicKey rise selfBond status uptime website
      weight`),
  };
}

export const validators = pageOf(validator, 'operator');

/** @param {string} name the requested address, or a moniker, which is unverified */
export const validatorNamed = (name) => (answer, state) => {
  if (addressBytes(name)) same('the operator is', answer.operator, name.toLowerCase());
  return validator(answer, state);
};

/** For proofs without key links, from which a node can omit the newest list: the lowest key. */
export const representatives = async ({ address, topics }, state) => ({
  address: state.address(digits(address)),
  topics: await readAll(topics, async ({ topic, representatives: lent }) => {
    const trace = keys.representativesTrace;
    const [newest] = state.keys(trace.prefix(address, topic)).sort();
    refuseUnless(newest || !lent.length, 'The proof omits the account’s representatives.');
    const chosen = newest
      ? (await state.get(trace(...trace.parts(newest, state.chain.prefix)))).representatives : [];
    return { topic, representatives: chosen.map((each) => ({ ...each, power: UNVERIFIED })),
      ...unverified('kept own received refusedPlaces') };
  }),
});

/** The complete lists, for a form that replaces one. */
export async function representativeTable({ address }, state) {
  const table = await state.get(keys.representatives(address));
  return { address: state.address(digits(address)),
    topics: topicNames.map((topic) => ({ topic, representatives: [], ...table?.[topic] })) };
}

// MARK: Profiles

/** @type {(owner: string) => (answer: unknown, state: object) => Promise<object>} */
export const checkProfile = (owner) => async (_, state) =>
  await state.get(keys.profile(owner)) ?? { name: '', statement: '', link: '' };

// MARK: Contracts

export async function contract({ address }, state) {
  const stored = await state.get(keys.contract(address));
  return stored && {
    address: state.address(digits(address)), code: stored.code, keeper: stored.keeper,
    ...unverified('creator deposit height methods pausedUntilMs storedBytes'),
  };
}

// MARK: Parameters

const COMMITTEE_DELAY_ID = 55;

/** `gov.committeeDelay` has a record of its own, so that released clients can read the others. */
async function storedParameters(state) {
  const all = [...await provenParameters(state)];
  if (await recordsOversight(state)) {
    all.push([COMMITTEE_DELAY_ID, await state.get(keys.committeeDelay()) ?? 0]);
  }
  return all.sort(([one], [other]) => one - other);
}

export const parameters = async (_, state) => ({
  items: (await storedParameters(state)).map(([id, stored]) => {
    const name = parameterNames.get(id);
    refuseUnless(name, 'This chain has an unsupported parameter.');
    const [value] = parameterWithText(name, stored, state.chain);
    return { name, value, ...unverified('description min max text track unit') };
  }),
});
