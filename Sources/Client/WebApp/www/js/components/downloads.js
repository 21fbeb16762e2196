// Download buttons that read from the node first, and report their progress or failure.

import { unitOf } from '../model/light/seal.js';
import { chain } from '../model/session.js';
import { publicNames } from '../model/text/export.js';
import { grouped } from '../model/text/format.js';
import { DECLARED_KINDS, labelOf } from '../model/text/labels.js';
import { statementCSV } from '../model/treasury/statement-csv.js';
import { CONSOLIDATED, Statement } from '../model/treasury/statements.js';
import { html } from './dom.js';
import { button, paragraph, save, small, trouble } from './parts.js';

/** @typedef {Record<string, any>} Fields */

/**
 * Runs one task at a time, and keeps its progress or failure for the place that started it.
 * @type {(page: Fields, place: string, task: () => Promise<unknown>) => () => Promise<void>}
 */
export const exclusively = (page, place, task) => async () => {
  if (page.state.progress) return;
  page.set({ place, progress: 'Loading…', problem: null });
  await task().catch((problem) => page.set({ problem }));
  page.set({ progress: null });
};

/** @type {(page: Fields, place: string) => unknown} */
export function taskStatus({ state }, place) {
  const status = state.problem ? trouble(state.problem) : small(state.progress);
  return html`<div role="status">${state.place === place && status}</div>`;
}

/**
 * Returns null if the user leaves the screen.
 * @type {(page: Fields, shown: Statement, assets: number[], mark?: string) => Promise<string?>}
 */
async function statementFile(page, { address, period }, assets, mark) {
  const parts = [];
  for (const asset of assets) {
    const [statement, unit] = [new Statement(address, asset, period), await unitOf(asset)];
    while (!statement.isComplete) {
      await statement.read(1);
      if (!page.isOpen()) return null;
      page.set({
        progress: `Read ${grouped(statement.items.length)} ${unit.symbol.toUpperCase()} entries…`,
      });
    }
    parts.push({ statement, unit });
  }
  const accounts = parts.flatMap(({ statement }) =>
    statement.items.flatMap(({ account, counterparty }) =>
      [account ?? [], counterparty ?? []].flat(),
    ),
  );
  const owner = address === CONSOLIDATED ? chain.treasury : address;
  const names = await publicNames(accounts);
  for (const [account, name] of names) {
    if (DECLARED_KINDS.includes(labelOf(account)?.kind ?? ''))
      names.set(account, `${name} (self-declared)`);
  }
  return statementCSV(parts, owner, mark, names);
}

/**
 * @param {Fields} page
 * @param {Statement} statement
 * @param {string} name of the file, without its extension
 * @param {string} [symbol] of the statement's asset, to offer a file of that asset alone
 */
export function statementDownloads(page, statement, name, symbol) {
  const { asset, assets } = statement;
  /** @type {(ids: number[], mark?: string) => unknown} */
  const download = (ids, mark) =>
    exclusively(page, 'download', async () => {
      const file = await statementFile(page, statement, ids, mark);
      if (file) save(`${name}.csv`, file);
    });
  const buttons = [
    button('Download CSV', download(assets), ''),
    symbol && assets.length > 1 && button(`Download ${symbol} only`, download([asset])),
    button('Download with decimal commas', download(assets, ',')),
  ];
  return [paragraph(buttons, 'row'), taskStatus(page, 'download')];
}
