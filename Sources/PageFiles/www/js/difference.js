// What a dry run of the chain would change: old → new, value by value.

import { amountOf, chain, exact, grouped, html, small, units, who } from './kit.js';

function amounts(from, to, asset, all) {
  // Another asset may take the number of one that is yet to be made.
  if (all.some((each) => !each.account && each.asset === asset && each.oldAmount === '0')) {
    return [0, `${grouped(to)} new units`];
  }
  const bare = (amount) => exact(amount, (asset ? units.get(asset) : chain)?.decimals ?? 0);
  const by = BigInt(to) - BigInt(from);
  return [bare(from), amountOf(to, asset), by < 0n ? `−${bare(-by)}` : `+${bare(by)}`];
}

function row({ type, account, asset, old, new: now, key, oldAmount, newAmount }, _, all) {
  const name = type === 'balance' ? who(account) : key;
  const [before, after, by] = oldAmount ? amounts(oldAmount, newAmount, asset, all) : [old, now];
  return html`<div><dt>${name}</dt><dd>
    <span class="old"><span class="hear">from </span>${before
      || 'nothing'}</span><span class="arrow" aria-hidden="true">→</span>
    <span class="new"><span class="hear">to </span>${after}</span>
    <span class="by">${by}</span></dd></div>`;
}

/** Records that the chain keeps for itself are of no use to a reader. */
export function changes(dryRun) {
  const shown = (dryRun?.changes ?? []).filter(({ type }) => type !== 'other');
  return [shown.length > 0 && html`<dl class="changes">${shown.map(row)}</dl>`,
    dryRun?.changesOmitted > 0 && small(`And ${dryRun.changesOmitted} changes more.`)];
}
