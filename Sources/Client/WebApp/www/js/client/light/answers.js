// Derives balances, stake, profiles, contracts and parameters from their proven records.

import { topicNames } from '../transactions/actions.js';
import { addressBytes, addressText, short } from '../address.js';
import { Reader, digest, fromHex, integer, toHex } from '../bytes.js';
import { struct } from '../codec.js';
import { decimal } from '../text/numbers.js';
import { fieldsOf } from '../wire.js';
import { refuseUnless } from './blocks.js';
import { parameterNames, readParameters } from '../protocol.js';
import { Lie, UNVERIFIED, digits, key, pageOf, parameterWithText, readAll, record,
  recordsOversight, same, unverified } from './result.js';

const addressOf = (reader) => toHex(reader.raw(32));
/** Reads what is known of a value and leaves out the rest. */
const partly = (read) => (reader) => {
  const value = read(reader);
  reader.raw(reader.rest);
  return value;
};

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
  const [name, decimals] = await state.read(`020001${key(asset)}`, (reader) =>
    [reader.text(), reader.u8()]);
  const isToken = asset && await state.bytes(`060005${key(asset)}`);
  return { asset, symbol: isToken ? `${name}-${asset}` : name, decimals };
}

export const asset = async (answer, state) => ({
  ...await unit(Number(answer.asset), state),
  supply: await state.amount(`020002${key(answer.asset)}`),
  ...unverified('name creator minter mintAuthority proposal'),
});

export const assets = pageOf(asset, 'asset');

/** @param {string} name the requested number or symbol */
export const assetNamed = (name) => (answer, state) => {
  if (/^\d+$/.test(name)) same(`asset ${name} has the number`, answer.asset, BigInt(name));
  else refuseUnless(answer.symbol === name.toLowerCase(), 'The response is for another symbol.');
  return asset(answer, state);
};

/** A node can omit a token, but not the native balance. */
export async function holdings({ address, balances }, state) {
  const owner = digits(address);
  const listed = new Map(balances.map(({ asset, amount }) => [Number(asset), amount]));
  const all = await readAll(new Set([0, ...listed.keys()]), async (id) => {
    const balance =
      { ...await unit(id, state), amount: await state.amount(`020000${owner}${key(id)}`) };
    // The likeliest forgery gets a message that anybody understands.
    const sums = [listed.get(id) ?? 0, balance.amount].map(String);
    if (sums[0] !== sums[1]) {
      const texts = sums.map((sum) =>
        `${decimal(sum, balance.decimals)} ${balance.symbol.toUpperCase()}`);
      throw Object.assign(new Lie(`${short(address)} has`, ...texts), { address, sums, balance });
    }
    return balance;
  });
  return { address: state.address(owner), balances: all.filter(({ asset }) => listed.has(asset)) };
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
  bonded: await state.amount('040006'),
  supply: await state.amount(`020002${key(0)}`),
  inflationRate: await state.read('040032', (reader) => reader.u64()) ?? firstInflation,
  ...unverified('epoch exit firstHeight lastHeight nextElection parameters'),
});

// MARK: Stake

/** The last one is the index of a pool, or what a lot knows of its pool. */
export const readShares = partly((reader) => ({ generation: reader.u64(), amount: reader.u128(),
  shares: reader.u128(), last: reader.rest ? reader.u64() : null }));

/** What shares are worth; the last ones are worth all that is left. */
export function worth(record, { generation, shares }) {
  if (!record || generation !== record.generation) return 0n;
  return shares === record.shares ? record.amount : (shares * record.amount) / record.shares;
}

/** @param place the end of a position's key: a pool, what left one, or what moved to one. */
export async function worthAt(place, position, state) {
  const [kind, rest] = [place.slice(0, 2), place.slice(2)];
  const record = (name) => state.read(`0400${name}`, readShares);
  if (kind === '00') return worth(await record(`20${rest}`), position);
  const [exit, validator, from] = [rest.slice(0, 16), rest.slice(16, 80), rest.slice(80)];
  if (kind === '01') return worth(await record(`21${validator}${exit}${from}`), position);
  const lot = await record(`22${from}${exit}${validator}`);
  if (!lot) return 0n;
  const pool = await record(`20${validator}`);
  return lot.last === pool?.generation
    ? worth(pool, { generation: pool.generation, shares: worth(lot, position) }) : 0n;
}

/** What a position that does not compound has earned: whole shares above its principal. */
async function earned(place, { shares, principal }, value, state) {
  if (!principal || !value) return 0n;
  const pool = await state.read(`040020${place.slice(2)}`, readShares);
  const gain = value - (principal.amount * pool.last) / principal.index;
  const paid = gain > 0n ? (gain * pool.shares) / pool.amount : 0n;
  return worth(pool, { generation: pool.generation, shares: paid < shares ? paid : shares });
}

/**
 * The fields that identify a position, in the API's form.
 * @param {string} place the end of the position's key
 */
function holdingAt(place, { chain }) {
  const reader = new Reader(fromHex(place));
  const address = () => addressText(reader.raw(32), chain.prefix);
  const epoch = () => parseInt(toHex(reader.raw(8)), 16);
  const type = ['pool', 'bucket', 'lot'][reader.u8()];
  if (type === 'pool') return { type, validator: address(), origin: null };
  const [exitEpoch, validator] = [epoch(), address()];
  const origin = type === 'lot' ? { validator: address(), exitEpoch }
    : reader.optional(() => ({ validator: address(), exitEpoch: epoch() }));
  return { type, validator, exitEpoch, origin };
}

const PAGE_MAX = 100;

/** Verifies totals and positions, but not release dates. Request the first `PAGE_MAX` positions. */
export async function stake({ address }, state) {
  const owner = digits(address);
  const sums = { bonded: 0n, unbonding: 0n, claimable: 0n };
  const places = state.keys(`040025${owner}`).sort();
  const count = await state.read(`040024${owner}`, partly((reader) => reader.u32()));
  refuseUnless(places.length === (count ?? 0), 'The proof omits some stake positions.');
  const positions = [];
  for (const name of places) {
    const position = await state.read(name, partly((reader) =>
      ({ generation: reader.u64(), shares: reader.u128(),
        principal: reader.optional(() => ({ amount: reader.u64(), index: reader.u64() })) })));
    const place = name.slice(70);
    const value = await worthAt(place, position, state);
    sums[place.startsWith('01') ? 'unbonding' : 'bonded'] += value;
    const rewards = await earned(place, position, value, state);
    sums.claimable += rewards;
    const isPool = place.startsWith('00');
    positions.push({ ...holdingAt(place, state), value, void: value > 0n ? false : UNVERIFIED,
      ...(isPool && { mode: position.principal ? 'paying' : 'compounding', claimable: rewards }),
      ...unverified('moniker free principal shares') });
  }
  return { address: state.address(owner), ...sums, items: positions.slice(0, PAGE_MAX),
    ...unverified('next records snapshot votingPower') };
}

/** Nothing here ties a seat to its operator or to the current epoch, so screens mark its power. */
async function validator({ operator, seat }, state) {
  const set = seat && await state.read(`040002${key(seat.epoch)}`, (reader) =>
    new Map(reader.list(() => [addressOf(reader), reader.u64()])));
  return {
    operator: state.address(digits(operator)),
    bonded: (await state.read(`040020${digits(operator)}`, readShares))?.amount ?? 0n,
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
    const index = topicNames.indexOf(topic);
    const [newest] = state.keys(`050011${digits(address)}0${index}`).sort();
    refuseUnless(newest || !lent.length, 'The proof omits the account’s representatives.');
    const chosen = newest ? await state.read(newest, (reader) => reader.list(() =>
      ({ account: state.address(addressOf(reader)), weight: reader.u16(), power: UNVERIFIED })))
      : [];
    return { topic: topicNames[index], representatives: chosen,
      ...unverified('kept own received refusedPlaces') };
  }),
});

/** The complete lists, for a form that replaces one. */
export async function representativeTable({ address }, state) {
  const topics = await state.read(`050010${digits(address)}`, (reader) => topicNames.map((topic) =>
    ({ topic, representatives: reader.list(() =>
      ({ account: state.address(addressOf(reader)), weight: reader.u16() })) })));
  return { address: state.address(digits(address)),
    topics: topics ?? topicNames.map((topic) => ({ topic, representatives: [] })) };
}

// MARK: Profiles

/** @type {(owner: string) => (answer: unknown, state: object) => Promise<object>} */
export const checkProfile = (owner) => async (_, state) =>
  await record(state, `050076${digits(owner)}`, struct(fieldsOf('setProfile')))
    ?? { name: '', statement: '', link: '' };

// MARK: Contracts

export const contract = ({ address }, state) =>
  state.read(`060001${digits(address)}`, partly((reader) => ({
    address: state.address(digits(address)), code: addressOf(reader),
    keeper: reader.optional(() => state.address(addressOf(reader))),
    ...unverified('creator deposit height methods pausedUntilMs storedBytes'),
  })));

// MARK: Parameters

const COMMITTEE_DELAY_ID = 55;

/** `gov.committeeDelay` has a record of its own, so that released clients can read the others. */
async function storedParameters(state) {
  const all = [...await state.read('030000', readParameters)];
  if (await recordsOversight(state)) all.push([COMMITTEE_DELAY_ID, await state.amount('05008c')]);
  return all.sort(([one], [other]) => one - other);
}

export const parameters = async (_, state) => ({
  items: (await storedParameters(state)).map(([id, stored]) => {
    const name = parameterNames.get(id);
    refuseUnless(name, 'This chain has an unsupported parameter.');
    const [numerator, denominator] = `${stored}`.split('/').map(Number);
    const integral = Number.isSafeInteger(numerator) ? numerator : stored;
    const [value] = parameterWithText(name, denominator ? { numerator, denominator } : integral,
      state.chain);
    return { name, value, ...unverified('description min max text track unit') };
  }),
});
