// What an account does with what it has.

import { addressBytes, amountOf, asTyped, bdi, becomesFree, caution, chain, get, html, inFull,
  inUnits, pageProblem, quoted, unitOf, who } from '../kit.js';
import { amountFrom } from './stake.js';

export async function send({ to = '', amount: text = '', asset = 0, memo }) {
  if (!addressBytes(to, chain.prefix)) {
    throw pageProblem('address', `“${to}” is no address of this chain.`,
      'One letter may be wrong. Copy it again.');
  }
  const unit = await unitOf(Number(asset));
  const amount = amountFrom({ amount: text }, unit);
  const { exists, authority } = await get(`accounts/${to}`);
  return {
    back: ['send', 'Back to the form'], title: `You send ${inUnits(amount, unit)}`,
    lead: html`to ${who(to)}.`,
    terms: [['To', html`${inFull(to)}${exists ? ''
      : html`<p class="small care">Nobody has used this account yet. Is the address right?</p>`}`],
    authority.module === 'contract' && ['It is a contract',
      caution('care', 'What it gets without a call may be lost for good.')],
    memo && ['Everybody reads', bdi(memo)]],
    costRemark: unit !== chain && 'And a small deposit, if they have none of this asset yet.',
    after: [['You cannot undo it', 'Only the recipient can send it back.']],
    action: { type: 'transfer', to, asset, amount }, memo,
    command: `send ${to} ${asTyped(amount, unit)}${memo ? ` --memo ${quoted(memo)}` : ''}`,
    done: 'It has arrived',
  };
}

export async function claimStream({ id }) {
  const { claimable, asset } = await get(`streams/${id}`);
  return {
    back: [`streams/${id}`, 'Back to the stream'], title: 'You collect a payment',
    lead: html`${amountOf(claimable, asset)} of stream ${id} are due.`,
    terms: becomesFree,
    action: { type: 'claimStream', stream: id }, command: `stream claim ${id}`,
    done: 'It is yours',
  };
}
