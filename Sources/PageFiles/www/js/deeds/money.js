// What an account does with what it has: payments, calls of contracts, new tokens.

import { argumentBytes } from '../actions.js';
import { addressBytes, amountOf, asTyped, bdi, becomesFree, caution, chain, draftOf, exact, fill,
  get, holder, html, inFull, inUnits, pageProblem, quoted, unitOf, who } from '../kit.js';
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
    ...becomesFree, action: { type: 'claimStream', stream: id }, command: `stream claim ${id}`,
  };
}

export async function call() {
  const { given, ...action } = draftOf('call');
  const { contract, method, payments, depositMax } = action;
  const paid = await Promise.all(payments.map(async ({ asset, amount }) =>
    `--pay=${asTyped(amount, await unitOf(asset))}`));
  const back = [`contracts/${contract}`, 'Back to the contract'];
  return {
    back, next: back, title: `You call “${method}”`,
    terms: [['Of', inFull(contract)], ...given.map(({ label, value }) => [`“${label}”`, value]),
      ['You pay', fill('{payments}, and up to {depositMax} for storage', action)]],
    after: [['You cannot undo it', 'What you get may differ from the trial below.']],
    action: { ...action, type: 'callContract', arguments: argumentBytes(given) },
    command: ['contract', 'call', contract, method, ...given.map(({ value }) => value),
      ...paid, `--deposit-max=${chain.typed(depositMax)}`].map(quoted).join(' '),
    done: 'The call is done',
  };
}

export function token() {
  const action = { ...draftOf('token'), type: 'createToken' };
  const { name, symbol, decimals, minter, supply } = action;
  return {
    back: ['token', 'Back to the form'], title: `You make ${inUnits(supply, action)}`,
    terms: [['Name', bdi(name)], ['Who can make more', holder(minter)],
      ['You deposit', chain.exact(256 * chain.parameter('contracts.byteDeposit'))]],
    // The second event has an amount of an asset that nobody knows yet.
    eventsMax: 1, action, done: 'Your token is there',
    command: `token create ${quoted(symbol)} ${exact(supply, decimals).replace(/,/g, '')} --name ${
      quoted(name)} --decimals ${decimals}${minter ? ` --minter ${minter}` : ''}`,
  };
}
