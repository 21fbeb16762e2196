// A form to pay a CSV list from the user's account, the committee in `?as=` or the budget in
// `?stream=`.

import { rightsOf } from '../model/accounts/authority.js';
import { openRun } from '../model/bulk/sender.js';
import { provenStream, unitOf, verified } from '../model/light/seal.js';
import {
  listNames,
  listPayments,
  listSummary,
  nativeAsset,
  provenAssets,
  withShortSymbols,
} from '../model/lists/entries.js';
import { pageProblem } from '../model/node.js';
import { actorFor, me, membershipIn } from '../model/session.js';
import { loadRecords } from '../model/storage.js';
import { costNotice } from '../components/costs.js';
import { reportingOverlap } from '../components/earlier-lists.js';
import { chosenList, listFields, reportingList, unfinishedRuns } from '../components/list-form.js';
import { column, field, form, heading, link, who } from '../components/parts.js';
import { needsWallet } from '../components/unavailable.js';

/** @typedef {Record<string, any>} Fields */

/** @param {Fields} page */
export async function load({ query, data }) {
  if (data || !me) return data;
  await loadRecords();
  if (!query.has('stream')) {
    const sender = /** @type {string} */ (await actorFor(query.get('as')));
    return { sender, assets: [nativeAsset(), ...(await verified(rightsOf(sender))).balances] };
  }
  const { id, account, managed, asset } = await verified(provenStream(Number(query.get('stream'))));
  if (!managed)
    throw pageProblem('not_managed', `Stream ${id} is not a budget.`, 'Check the link.');
  return {
    stream: id,
    account,
    sender: managed.manager,
    assets: [{ ...(await unitOf(asset)), asset }],
  };
}

/** @type {(data: Fields, element: HTMLFormElement) => Promise<void>} */
async function review({ stream, sender, assets }, element) {
  const all = await provenAssets();
  const payees = await chosenList(element, all, { sender, formAsset: assets[0] });
  if (!payees) return;
  const payments = listPayments(payees, withShortSymbols(assets, all));
  const notes = listSummary(payees, payments, assets, payees.table.nameColumns);
  const names = listNames(payees);
  const rows = payments.map(({ line, recipient, asset, amount }) => ({
    label: `Line ${line}`,
    name: names.get(line),
    action: { type: stream ? 'payFromStream' : 'transfer', stream, to: recipient, asset, amount },
  }));
  const memo = element.memo.value.trim();
  location.hash = `#/bulk/${await openRun({ sender, memo, notes, rows })}`;
}

/** @param {Fields} page */
export function view(page) {
  if (!me) return needsWallet();
  const { stream, sender, account, assets } = page.data;
  const single = sender === me.address ? 'send' : `send?as=${sender}`;
  /** @type {(typed: FormData, element: HTMLFormElement) => Promise<void>} */
  const submit = (_, element) =>
    reportingList(page, () => reportingOverlap(page, () => review(page.data, element)));
  return column(
    heading(
      'Pay a list',
      ['From ', who(account ?? sender), '.'],
      stream
        ? link(`streams/${stream}`, 'Back to the budget')
        : [
            membershipIn(sender) && link(`committees/${sender}`, 'Back to the committee'),
            link(single, 'Send one payment'),
          ],
    ),
    unfinishedRuns(sender),
    form(submit, 'Review payments', [
      costNotice(page, { payer: sender, text: stream ? '' : 'the list’s total' }),
      listFields(
        `With an address and an amount per row, in ${assets[0].symbol.toUpperCase()} by default.`,
        true,
      ),
      field({
        name: 'memo',
        label: 'Public note',
        max: 64,
        isProse: true,
        hint: 'For example, the month. This browser pays each recipient only once per note.',
      }),
      page.state.listProblem,
    ]),
  );
}
