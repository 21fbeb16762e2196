// What an account does with what it has.

import { addressBytes } from '../address.js';
import { amountOf, bdi, chain, get, html, inFull, pageProblem, quoted, whoText } from '../kit.js';
import { amountFrom } from './stake.js';

export async function send({ to = '', amount: text = '', memo }) {
  if (!addressBytes(to, chain.prefix)) {
    throw pageProblem('address', `“${to}” is no address of this chain.`,
      'One letter may be wrong. Copy it again.');
  }
  const amount = amountFrom({ amount: text });
  const { exists } = await get(`accounts/${to}`);
  return {
    back: ['send', 'Back to the form'], title: `You send ${chain.exact(amount)}`,
    lead: html`to <bdi>${whoText(to)}</bdi>.`,
    terms: [['To', html`${inFull(to)}${exists ? ''
      : html`<p class="small care">Nobody has used this account yet. Is the address right?</p>`}`],
    memo && ['Everybody reads', bdi(memo)]],
    after: [['You cannot undo it', 'Only whoever gets it can send it back.']],
    action: { type: 'transfer', to, asset: 0, amount }, memo,
    command: `send ${to} ${chain.typed(amount)}${memo ? ` --memo ${quoted(memo)}` : ''}`,
    done: 'It has arrived',
  };
}

export async function claimStream({ id }) {
  const { claimable, asset } = await get(`streams/${id}`);
  return {
    back: [`streams/${id}`, 'Back to the stream'], title: 'You collect a payment',
    lead: html`${amountOf(claimable, asset)} of stream ${id} are due.`,
    terms: [['It becomes', 'free, to send or to stake']],
    action: { type: 'claimStream', stream: id }, command: `stream claim ${id}`,
    done: 'It is yours',
  };
}
