// What a dry run of the chain would change: old → new, value by value.

import { amountOf, chain, html, small, who } from './kit.js';

const bare = (amount) => chain.exact(amount).replace(` ${chain.symbol}`, '');

function difference(from, to) {
  const change = BigInt(to) - BigInt(from);
  return `${change < 0n ? '−' : '+'}${bare(change < 0n ? -change : change)}`;
}

function row({ type, account, asset, old, new: now, key, oldAmount, newAmount }) {
  const name = type === 'balance' ? who(account) : key;
  const isNative = oldAmount != null && Number(asset) === 0;
  const [before, after] = isNative ? [bare(oldAmount), chain.exact(newAmount)]
    : oldAmount != null ? [amountOf(oldAmount, asset), amountOf(newAmount, asset)] : [old, now];
  return html`<div><dt>${name}</dt><dd>
    <span class="old"><span class="hear">from </span>${before
      || 'nothing'}</span><span class="arrow" aria-hidden="true">→</span>
    <span class="new"><span class="hear">to </span>${after}</span>
    <span class="by">${isNative ? difference(oldAmount, newAmount) : ''}</span></dd></div>`;
}

/** Records that the chain keeps for itself are of no use to a reader. */
export function changes(dryRun) {
  const shown = (dryRun?.changes ?? []).filter(({ type }) => type !== 'other');
  return html`${shown.length ? html`<dl class="changes">${shown.map(row)}</dl>` : ''}
    ${dryRun?.changesOmitted ? small(`And ${dryRun.changesOmitted} changes more.`) : ''}`;
}
