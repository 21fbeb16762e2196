// A devnet's faucet, and the test wallet that a visitor gets from it. Every step starts from the
// chain's state, so running it again finishes an interrupted setup.

import { Problem, addressOfKey, addressText, keyFrom, sleep, toHex } from '../../client/index.js';
import { chainNow } from '../clock.js';
import { canCastBallot } from '../governance/governance.js';
import { keepKey, newSeed } from '../keys.js';
import { client, get, list, pageProblem } from '../node.js';
import {
  accounts,
  actAs,
  addressNamed,
  chain,
  learnValidators,
  nativeOf,
  openAccounts,
} from '../session.js';
import { resend, submit } from '../transactions/transaction.js';
import { feeReserve, stakeAfterReserve, validatorsWithCapacity } from './staking.js';

/** @typedef {Record<string, any>} Fields */

/** Matches `DevnetFounder.faucetSeed`. It is public, so no node has to serve a key. */
const FAUCET_SEED = new Uint8Array(32).fill(0xfa);
const FAUCET_ATTEMPTS = 20;
/** Rejections that another visitor's transaction can cause before the node accepts this one. */
const LOST_RACE = /^(tx\.sequence_|pool\.replacement_underpriced|client\.busy)/;
const POLL_WAIT_MS = 30_000;
/** A vote that ends sooner leaves no time to read and sign. */
const VOTING_TIME_MIN_MS = 15_000;
/** In `DemoStory`, this proposal awaits the rest of its deposit. */
const DEMO_PROPOSAL = 8;
const SAMPLE_POLL = {
  type: 'submitProposal',
  title: 'Sample poll: Should we meet every month?',
  body: 'This poll lets new test wallets try voting. Older votes do not count their stake.',
  actions: [],
  conditions: [],
};

/** @param {bigint[]} amounts */
const largest = (...amounts) => amounts.reduce((most, each) => (each > most ? each : most));

/** 1,000 tokens, or more if the chain's parameters make that too little to stake. */
export const faucetGift = () =>
  largest(
    1_000n * 10n ** BigInt(chain.decimals),
    2n * (BigInt(chain.parameter('staking.minDelegation')) + feeReserve()),
  );

async function faucetKey() {
  const { publicKey, privateKey } = await keyFrom(FAUCET_SEED);
  const address = addressText(await addressOfKey(publicKey), chain.prefix);
  return { kind: 'ed25519', publicKey: toHex(publicKey), privateKey, address };
}

/** @param {string} address */
const balanceOf = async (address) => BigInt(nativeOf(await get(`accounts/${address}`)));

export const canFaucetPay = async () =>
  chain.kind === 'dev' && (await balanceOf((await faucetKey()).address)) > faucetGift();

/** @param {Fields} result */
function succeeded(result) {
  if (result.status !== 'ok') throw new Problem({ ...result, detail: result.error });
  return result;
}

/** @type {(sender: string, action: Fields, options?: Fields) => Promise<Fields>} */
const execute = async (sender, action, options) =>
  (await submit(sender, [action], { ...options, mayShare: false })).result;

/**
 * All visitors sign with this account, so another one may take the sequence first. A transaction
 * that may still execute is only sent again as it is, because a new one could pay twice.
 * @param {() => Fields | Promise<Fields>} makeAction
 */
async function sendFromFaucet(makeAction) {
  const key = await faucetKey();
  /** @type {Fields | undefined} */
  let signed;
  const journal = (/** @type {Fields} */ own) => (signed = own);
  // Lost races are routine here, and the faucet's tokens are free.
  const options = { keys: [key], journal, mayFollowRefusal: true };
  for (let attempt = 1; ; attempt += 1) {
    try {
      return succeeded(
        signed
          ? await resend(signed.transaction, signed.bytes)
          : await execute(key.address, await makeAction(), options),
      );
    } catch (error) {
      const { code, outcome } = Object(error);
      if (!(outcome || LOST_RACE.test(code)) || attempt === FAUCET_ATTEMPTS) throw error;
      if (!outcome || ['replaced', 'expired'].includes(outcome.state)) signed = undefined;
      await sleep(Math.random() * 300 * attempt);
    }
  }
}

/** @param {string} to */
export const requestTokens = (to) =>
  sendFromFaucet(() => ({ type: 'transfer', to, asset: 0, amount: faucetGift() }));

/** `openAccounts` lists only this chain's. */
export const testWallet = () => accounts.find(({ testChain }) => testChain);

async function createKey() {
  // A wallet without a recovery phrase must not reach a real chain whose node claims to be a devnet.
  if (!(await client.genesis.isDevnet()))
    throw pageProblem('not_devnet', 'This chain is not a devnet.', 'Set up an ordinary wallet.');
  // A wallet's name can be typed as a recipient, so it must not take over an existing one.
  let name = 'Test wallet';
  for (let number = 2; addressNamed(name) !== name; number += 1) name = `Test wallet ${number}`;
  return keepKey(name, newSeed(), { testChain: chain.genesisHash });
}

/** @param {string} address */
async function stake(address) {
  const balance = await balanceOf(address);
  const amount = stakeAfterReserve(balance < faucetGift() ? balance : faucetGift());
  const [validator] = validatorsWithCapacity(await learnValidators(), amount);
  if (!validator) {
    const hint = 'Raise a validator’s self-bond, or create a new devnet.';
    throw pageProblem('no_capacity', 'No validator has capacity for more stake.', hint);
  }
  succeeded(await execute(address, { type: 'delegate', validator: validator.operator, amount }));
}

/**
 * Creates, activates, funds and stakes the test wallet, as far as that remains to be done.
 * @param {(step: 'funding' | 'staking') => void} report
 */
export const setUpTestWallet = (report) =>
  navigator.locks.request('test-wallet', async () => {
    // Another tab may have started.
    await openAccounts();
    await actAs(testWallet()?.id ?? (await createKey()));
    const { address } = testWallet();
    if ((await get(`accounts/${address}/stake`)).bonded !== '0') return;
    report('funding');
    if ((await balanceOf(address)) < faucetGift()) await requestTokens(address);
    report('staking');
    await stake(address);
  });

/**
 * An open vote in which an account has power and has not voted.
 * @type {(voter: string) => Promise<number | undefined>}
 */
async function openVoteFor(voter) {
  const open = await list('gov/proposals', { status: 'voting' }, 100);
  // The newest vote has the latest snapshot.
  const newest = open.find(({ endsAtMs }) => endsAtMs - chainNow() > VOTING_TIME_MIN_MS);
  const weight = newest && (await get(`gov/proposals/${newest.id}/votes/${voter}`));
  return weight && !weight.ballot && canCastBallot(weight) ? newest.id : undefined;
}

/** If all voting slots are taken, a larger deposit opens another (“Voting slots” in the manual). */
export async function samplePollDeposit() {
  const [base, factor, slots] = ['depositBase', 'textDeposit', 'textPlaces'].map((name) =>
    BigInt(chain.parameter(`gov.${name}`)),
  );
  const deposits = (await list('gov/proposals', { status: 'voting' }, 100))
    .filter(({ track }) => track === 'text')
    .map(({ deposit }) => BigInt(deposit.sum));
  const excess = BigInt(deposits.length) - slots;
  if (excess < 0n) return base * factor;
  const smallest = deposits.reduce((least, each) => (each < least ? each : least));
  return largest(base * factor, smallest << (excess + 1n));
}

/**
 * The vote opens in a later block. If it has to queue, its page says why.
 * @param {number} id
 */
async function awaitOpening(id) {
  for (const end = Date.now() + POLL_WAIT_MS; Date.now() < end; await sleep(250))
    if ((await get(`gov/proposals/${id}`)).status !== 'deposit') break;
}

/**
 * Completes the deposit of the demo's waiting proposal, so that its vote counts the new stake.
 * @type {(voter: string) => Promise<number | undefined>}
 */
async function openDemoVote(voter) {
  if (!chain.chainID.startsWith('demo-')) return undefined;
  const waiting = await list('gov/proposals', { status: 'deposit' }, 100);
  const amount = waiting.find(({ id }) => id === DEMO_PROPOSAL)?.deposit.missing ?? '0';
  if (amount === '0') return undefined;
  try {
    await sendFromFaucet(() => ({ type: 'addDeposit', proposal: DEMO_PROPOSAL, amount }));
  } catch (problem) {
    // Another visitor may have been first.
    if (!(problem instanceof Problem)) throw problem;
    return openVoteFor(voter);
  }
  await awaitOpening(DEMO_PROPOSAL);
  return openVoteFor(voter);
}

/**
 * Stake never counts in a vote that is already open, so the faucet opens one if necessary.
 * @type {(voter: string) => Promise<number>} the proposal's ID
 */
export async function findOrOpenVote(voter) {
  const existing = (await openVoteFor(voter)) ?? (await openDemoVote(voter));
  if (existing) return existing;
  const { events } = await sendFromFaucet(async () => ({
    ...SAMPLE_POLL,
    deposit: await samplePollDeposit(),
  }));
  const { proposal } = events.find(
    (/** @type {Fields} */ each) => each.type === 'proposalSubmitted',
  );
  await awaitOpening(proposal);
  return proposal;
}
