// Derives accounts from their proven records: users' balances, keys, guardians and session keys,
// and the accounts of streams and invitations.

import { addressOfKey, addressText, numberedAccount } from '../address.js';
import { digest, fromHex, toHex } from '../bytes.js';
import { encoded, struct } from '../codec.js';
import { SignerSet } from '../Generated/actions.js';
import { keys } from '../Generated/state.js';
import { fieldsOf } from '../wire.js';
import { holdings } from './answers.js';
import { refuseUnless } from './blocks.js';
import {
  UNVERIFIED,
  dated,
  digits,
  displayed,
  distinct,
  readAll,
  same,
  stalledMs,
  unverified,
} from './result.js';

/** @import {Fields, Read, State} from './result.js' */

// MARK: Slates

const NO_HASH = '00'.repeat(32);
const roster = struct(fieldsOf('setMembers'));

/** @type {(account: string, publicKey: string) => Promise<boolean>} */
const isFirstKey = async (account, publicKey) =>
  toHex(await addressOfKey(fromHex(publicKey))) === digits(account);

/**
 * The hash of a slate's current and scheduled signers; zero if it has only its first key.
 * @type {(account: string, rights: Fields | null) => Promise<string>}
 */
export async function slateHash(account, rights) {
  const { custody, planned, agreed } = rights ?? {};
  const sets = [custody, planned?.custody, !agreed?.isStopped && agreed]
    .filter(Boolean)
    .map((each) => each.signers);
  for (const { kind, publicKey } of sets.flatMap((set) => set.keys)) {
    if (kind === 'ed25519' && (await isFirstKey(account, publicKey))) continue;
    return toHex(await digest('alt.signers.v1', ...sets.map((set) => encoded(SignerSet, set))));
  }
  return NO_HASH;
}

/**
 * @param {string} account
 * @param {string} recorded the slate's hash at submission
 * @param {State} state
 */
export async function hasSlateChanged(account, recorded, state) {
  const rights = await state.get(keys.rights(account));
  // Only a committee has a hash without rights.
  const committee = !rights && recorded !== NO_HASH && (await state.get(keys.committee(account)));
  if (!committee) return recorded !== (await slateHash(account, rights));
  const current = { ...committee, members: [...committee.members].map((each) => each.account) };
  return recorded !== toHex(await digest('alt.signers.v1', encoded(roster, current)));
}

// MARK: Accounts

/** By number. The API has no name for the deposit account. */
const MODULES = `0 treasury bondedPool depositEscrow slashEscrow feeCollector stream contract 8
  invitation committee`.split(/\s+/);

/** @param {Fields} signers */
function authorityOf({ keys, threshold }) {
  const [{ kind, publicKey, weight }] = keys;
  const isPlain = keys.length === 1 && kind === 'ed25519' && weight === 1 && threshold === 1;
  return isPlain ? { type: 'key', publicKey } : { type: 'threshold', keys, threshold };
}

/** @type {(account: string, stored: Fields | undefined, said: Fields) => Promise<Fields>} */
async function plainAuthority(account, stored, said) {
  if (stored?.type === 'module')
    return { type: 'module', module: MODULES[stored.module] ?? `${stored.module}` };
  refuseUnless(stored?.type !== 'threshold', 'This account has an unsupported authority.');
  if (stored) return { type: 'key', publicKey: stored.key };
  // Without a record, the account belongs to the key that it is the hash of.
  const publicKey = toHex(fromHex(said.publicKey ?? ''));
  return (await isFirstKey(account, publicKey)) ? { type: 'key', publicKey } : { type: 'unknown' };
}

/** @type {(rights: Fields, stalled: number, time: number) => Fields} */
function custodyOf({ custody, planned = null, agreed = null, votes = [], version }, stalled, time) {
  /** @param {Fields | null} plan */
  const scheduled = (plan) => ({
    authority: plan && authorityOf((plan.custody ?? plan).signers),
    ...dated('at', plan && plan.at + stalled),
  });
  const valid = [...votes]
    .filter(({ until }) => until + stalled > time)
    .map(({ guardian, signers, until }) => ({
      guardian,
      signersHash: signers,
      ...dated('until', until + stalled),
    }));
  const recovery = { ...scheduled(agreed), stopped: Boolean(agreed?.isStopped), votes: valid };
  return {
    guardians: custody?.guardians ?? null,
    change: planned && { ...scheduled(planned), guardians: planned.custody.guardians },
    recovery: agreed || valid.length > 0 ? recovery : null,
    rightsVersion: version || undefined,
  };
}

/** @type {(stored: Fields, time: number) => Fields} */
function sessionOf({ session: { key, may, untilMs, lane, daily }, day, spent }, time) {
  /** @type {Fields[]} */
  const today = day === Math.floor(time / 86_400_000) ? spent : [];
  const limits = [...daily].map(({ asset, amount }) => {
    const left = BigInt(amount) - BigInt(today.find((sum) => sum.asset === asset)?.amount ?? 0);
    return { asset, amount: BigInt(amount), left: left > 0n ? left : 0n };
  });
  return {
    key: key.publicKey,
    kind: key.kind,
    may,
    lane,
    daily: limits,
    ...dated('until', untilMs),
  };
}

/** @type {Read} */
export async function checkAccount(response, state, { time }) {
  const { address } = response;
  const { sequence = 0, authority } = (await state.get(keys.account(address))) ?? {};
  const rights = authority?.type === 'rights' ? await state.get(keys.rights(address)) : {};
  const sessions = await readAll(response.sessions ?? [], ({ kind, key }) =>
    state.get(keys.session(address, { kind, publicKey: key })),
  );
  return {
    ...(await holdings(response, state)),
    sequence: BigInt(sequence),
    authority: rights.custody
      ? authorityOf(rights.custody.signers)
      : await plainAuthority(address, authority, response.authority),
    ...custodyOf(rights, await stalledMs(state), time),
    sessions: distinct(
      sessions.filter(Boolean).map((each) => sessionOf(each, time)),
      'kind',
      'key',
    ),
    ...unverified('exists bonded pendingSequence lanes'),
  };
}

// MARK: Streams and invitations

const STREAM_MODULE = 6;
export const INVITATION_MODULE = 9;

/** @type {(module: number, id: number, state: State) => Promise<string>} */
const accountOf = async (module, id, { chain }) =>
  addressText(await numberedAccount(module, id), chain.prefix);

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
  const stream = await state.get(keys.stream(id));
  same(`stream ${id} exists:`, true, Boolean(stream));
  const { createdAt, terms = {}, ...stored } = stream;
  const account = await accountOf(STREAM_MODULE, id, state);
  const due = vestedAt(stream.schedule, time) - stream.claimed;
  const held = terms.type === 'vesting' ? await state.amount(keys.balance(account, 0)) : due;
  const payable = held < due ? held : due;
  const stakeable = time < stream.schedule.endMs ? held : 0n;
  return {
    ...stored,
    id,
    account,
    createdMs: createdAt,
    schedule: displayed(stream.schedule, state),
    claimable: terms.manager ? 0n : payable,
    managed: terms.manager && {
      manager: terms.manager,
      available: due,
      milestones: displayed(terms.milestones, state),
      ...dated('expires', terms.expiry + (await stalledMs(state))),
    },
    vesting: terms.type === 'vesting' ? { staked: terms.advanced, stakeable } : undefined,
    symbol: UNVERIFIED,
  };
}

/** @type {(response: any, state: State) => ReturnType<Read>} */
export async function checkInvitation(response, state) {
  const id = Number(response.id);
  const stored = await state.get(keys.invitation(id));
  same(`invitation ${id} exists:`, true, Boolean(stored));
  return {
    id,
    funder: stored.funder,
    key: stored.key,
    amount: await state.amount(keys.balance(await accountOf(INVITATION_MODULE, id, state), 0)),
    ...dated('expires', stored.expiry + (await stalledMs(state))),
    feePayer: UNVERIFIED,
  };
}
