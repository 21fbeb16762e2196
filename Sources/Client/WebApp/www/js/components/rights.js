// Who may sign for an account, and what is about to change that.

import { among, keyText, signersOf } from '../client/index.js';
import { originalAccount } from '../model/accounts/authority.js';
import { chainNow } from '../model/clock.js';
import { date, exactDuration } from '../model/text/format.js';
import { lookUp } from '../model/text/labels.js';
import { isProven } from '../model/light/seal.js';
import { chain, isMine, keyring, nameOf, whoText } from '../model/session.js';
import { html, live } from './dom.js';
import { handOver } from './forms.js';
import { bdi, bold, button, caution, inFull, link, mono, paragraph, paragraphs, small, who }
  from './parts.js';
import { amountOf, series } from './say.js';

const kinds = { ed25519: 'Ed25519 key', p256: 'P-256 key', passkey: 'Passkey' };

/** A key has the name of its original account only while it controls that account. */
export const keyShown = (key, remark) => live(() => {
  const own = among(keyring, key);
  const account = key.kind === 'ed25519' && key.publicKey
    && lookUp(key.publicKey, () => originalAccount(key));
  const isNamed = account?.isControlled && (account.exists || nameOf(account.address));
  const name = isNamed ? who(account.address) : own && bdi(own.name);
  const former = account && !account.isControlled && [
    account.isSigner ? ', one of several signers of ' : ', removed from ',
    link(`accounts/${account.address}`, 'its original account')];
  return html`<p class="key">${name && [bold(name), ' ']}<span class="small soft">${
    kinds[key.kind]}${own && ', in this browser'}${former}</span> ${remark}<br>${
    mono(keyText(key) || 'The original key, revealed when it first signs')}</p>`;
});

export function signersShown({ keys, threshold }, remark) {
  const isEven = keys.every(({ weight }) => weight === 1);
  return [keys.map((key) => keyShown(key, [!isEven && `weight ${key.weight} `, remark?.(key)])),
    (keys.length > 1 || threshold !== 1) && paragraph(isEven
      ? `Requires ${threshold} of ${keys.length} signatures.`
      : `Requires signatures with a total weight of ${threshold}.`)];
}

export const guardiansShown = (guardians) => (guardians
  ? [paragraphs(guardians.accounts.map(inFull)), paragraph(`${guardians.needed} guardians can
    replace the keys after a delay of ${exactDuration(guardians.delayMs)}.`)] : 'None');

export const uses = { vote: 'vote', claim: 'claim', pay: 'pay', stake: 'stake' };

export const sessionShown = ({ may, untilMs, daily }) => paragraphs([
  html`May ${series(may.map((use) => uses[use]))} until ${date(untilMs)}.`,
  ...daily.map(({ asset, amount, left }) => html`Up to ${amountOf(amount, asset)} a day${
    !asset && ', fees included'}${left != null && ['; ', amountOf(left, asset), ' left today']}.`),
]);

export const keysTyped = ({ keys, threshold }) => `--keys ${keys.map((key) =>
  `${keyText(key)}=${key.weight}`)} --threshold ${threshold}`;

/** Opens the review of actions of an account about itself. */
export const review = ({ address: sender, rightsVersion }, title, done, command, ...actions) =>
  handOver('rights', { sender, rightsVersion, title, done, actions,
    command: `account ${command}` });

/** The `stop` drops what a thief may have planned. */
export const authorityActions = (signers, guardians) =>
  [{ type: 'stopChange' }, { type: 'setAuthority', signers, guardians }];

/**
 * The node's estimate can be too late: only the unbonding period is guaranteed.
 * @param {{exit: {free: {atMs: number}}}} staking
 */
export const safety = ({ exit }) => `Bonded stake is safe until ${
  date(Math.min(exit.free.atMs, chainNow() + Number(chain.parameter('staking.unbonding'))))}.`;

/** @param {{address: string, keys: string[]}[] | null} [multisigs] from `formerKeyUses` */
export function formerKeyWarning(multisigs = []) {
  if (!multisigs) return small('This node could not check whether multisigs accept replaced keys.');
  return multisigs.length > 0 && caution('care', 'These multisigs still accept your old key.',
    `Whoever has that key can still sign for them. Ask their signers to replace it. Anybody can list
    a key, so ignore accounts that you do not know. Committees need no change.`,
    paragraphs(multisigs.map(({ address }) => who(address))));
}

/** @param {import('../model/accounts/authority.js').RecoveryProgress} progress */
export function recoveryText({ stage, approvals, hasRival, needed, atMs }) {
  if (stage === 'done') return 'The new key controls the account.';
  if (stage === 'agreed') return `The new key takes control on ${date(atMs)}.`;
  if (!needed) return 'This account has no guardians.';
  return [
    hasRival && `Warning: guardians have approved a different key, which takes control on ${
      date(atMs)}. Call them now.`,
    stage === 'stopped' && 'The current keys stopped this recovery.',
    `Guardian approvals: ${approvals.length} of ${needed}.`,
  ].filter(Boolean).join(' ');
}

/** What is about to change. A guardian of the account, who cannot stop it, has `isWard`. */
export function alerts(account, staking) {
  const { address, guardians, change, recovery, isWard } = account;
  const name = bdi(whoText(address));
  const stop = !isWard && button('Stop this change', () =>
    review(account, 'Stop the key change', 'Change stopped', 'stop', { type: 'stopChange' }), '');
  const agreed = recovery?.authority && signersOf(recovery.authority);
  const take = !isWard && isProven(account) && button('Accept these keys now', () => review(
    account, 'Accept the new keys', 'Keys changed', `authority ${keysTyped(agreed)}`,
    ...authorityActions(agreed, guardians)));
  const alert = (head, text, content, ...buttons) => caution('care', head,
    isWard ? ['You are a guardian of ', who(address), '. Call its owner to confirm.'] : text,
    [content, paragraph(buttons, 'row')]);
  return [
    change && alert(html`${name} changes its keys or guardians on ${date(change.atMs)}.`,
      `If this was not you, a key is compromised. Stop the change and call your guardians now.
        ${safety(staking)}`, [signersShown(signersOf(change.authority)),
        html`<div>New guardians: ${guardiansShown(change.guardians)}</div>`], stop),
    agreed && alert(recovery.stopped ? html`The recovery of ${name} was stopped.`
      : html`Guardians will give ${name} new keys on ${date(recovery.atMs)}.`, recovery.stopped
      ? `The current keys can still accept the new keys until ${date(recovery.atMs)}.`
      : 'If you did not request this recovery, stop it.',
    signersShown(agreed), !recovery.stopped && stop, take),
    recovery?.votes.length > 0 && alert(html`Guardians are voting on new keys for ${name}.`,
      'If you did not request a recovery, call them. Once they agree, you can stop it.',
      [paragraphs(recovery.votes.map(({ guardian, untilMs }) =>
        [who(guardian), ` has voted. The vote expires on ${date(untilMs)}.`])),
      small(`${guardians.needed} guardians must vote for the same keys.`)],
      isWard && link(`keys/recover?account=${address}`, recovery.votes.some(({ guardian }) =>
        isMine(guardian)) ? 'Change your vote' : 'Vote on recovery', 'button plain')),
  ];
}
