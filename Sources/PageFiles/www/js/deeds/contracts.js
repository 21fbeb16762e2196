// Calls of contracts, and new tokens.

import { argumentBytes } from '../actions.js';
import { draftOf } from '../forms.js';
import { asTyped, bdi, chain, exact, fill, holder, inFull, inUnits, quoted, unitOf }
  from '../kit.js';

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
