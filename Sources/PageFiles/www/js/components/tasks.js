// The home page's list of what the visitor needs to do or can claim.

import { rightsOf } from '../client/authority.js';
import { left } from '../client/format.js';
import { stakeVotes } from '../client/governance.js';
import * as check from '../client/light/answers.js';
import { proven } from '../client/light/seal.js';
import { gather, list } from '../client/node.js';
import { claimsOf, watched } from '../client/pending.js';
import { chain, maturedStake, nativeOf } from '../client/session.js';
import { html } from './dom.js';
import { act, icon, listed, section, soft, userText, who } from './parts.js';
import { titleOf } from './proposals.js';
import { amountOf } from './say.js';
import { sure } from './verification.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {[subject: string, detail: unknown, button: string, path: string]} Task */

/** @param {string} address */
export function loadTasks(address) {
  const recent = list(`accounts/${address}/history`, {}, 100);
  return gather({
    account: rightsOf(address),
    others: watched(address, recent),
    claims: claimsOf(address, recent),
    stake: proven(`accounts/${address}/stake`, { limit: 100 }, check.stake),
  });
}

/** @type {(account: Fields) => Task[]} */
function securityTasks({ address, change, recovery }) {
  const isRecovering = recovery?.votes.length > 0 || (recovery?.authority && !recovery.stopped);
  if (!change && !isRecovering) return [];
  const detail = [icon('alert', 'care'), ' Control of ', who(address), ' may change.'];
  return [[change ? 'Pending key change' : 'Account recovery', detail, 'Review', 'wallet']];
}

/** @type {(proposals: Fields[]) => Task[]} */
function voteTasks(proposals) {
  const due = proposals
    .filter(({ mine }) => mine && !mine.ballot && mine.power !== '0')
    .sort((one, other) => one.endsAtMs - other.endsAtMs);
  if (!due.length) return [];
  const [first] = due;
  const subject = due.length > 1 ? `${due.length} votes to cast` : '1 vote to cast';
  const detail = ['Next: ', userText(titleOf(first)), `, ${left(first.endsAtMs)}`];
  return [[subject, detail, 'Vote', `proposals/${first.id}`]];
}

/** @type {(claim: import('../client/pending.js').Claim) => Task} */
const claimTask = ({ text, path, amount, asset }) => [
  text,
  amount ? sure(null, amountOf(amount, asset)) : 'Deposit refund',
  'Claim',
  path,
];

/** @type {(wallet: Fields) => Task[]} */
function stakeTasks({ account, stake }) {
  const due = { 'Unbonded stake': maturedStake(stake), 'Staking rewards': BigInt(stake.claimable) };
  /** @type {Task[]} */
  const claims = Object.entries(due)
    .filter(([, amount]) => amount > 0n)
    .map(([name, amount]) => [name, sure(stake, chain.staked(amount)), 'Claim', 'do/collect']);
  if (claims.length || stake.bonded !== '0') return claims;
  return nativeOf(account) === '0'
    ? [['Get tokens', `You need ${chain.symbol} to stake and vote.`, 'Receive', 'wallet']]
    : [['Stake to vote', `Stake earns rewards and ${stakeVotes(chain)}.`, 'Stake', 'validators']];
}

/** @param {Task} task */
const row = ([subject, detail, button, path]) =>
  html`<b>${subject}</b><p>${detail}</p>${act(button, path, subject)}`;

/**
 * @param {Fields | null} wallet from `loadTasks`; null if loading failed
 * @param {Fields[]} voting the open votes
 */
export function taskList(wallet, voting) {
  const { account = {}, others = [], claims = [] } = wallet ?? {};
  const tasks = [
    ...[account, ...others].flatMap(securityTasks),
    ...voteTasks(voting),
    ...claims.map(claimTask),
    ...(wallet ? stakeTasks(wallet) : []),
  ];
  if (wallet && !tasks.length) return null;
  return section('tasks', 'To do', [
    listed('voices', tasks, row),
    !wallet && soft('Could not check for claims and key changes. Open your wallet to retry.'),
  ]);
}
