// Runs the web app's list reader, or one of its CSV writers, on JSON from standard input.
// Usage: node web-app.mjs lists|links|statement

import { json } from 'node:stream/consumers';
import { module } from '../Page/support/app.mjs';

const { AccountList } = await module('model/lists/account-list');
const { ListError, listFileText, writeCSV } = await module('model/lists/csv');
const { listGuests, listPayments } = await module('model/lists/entries');
const { useChain } = await module('model/session');
const { statementCSV } = await module('model/treasury/statement-csv');

async function read({ content, isPayroll, decimalMark }, { assets, invitation }) {
  const text = await listFileText(new File([Buffer.from(content, 'base64')], 'list.csv'));
  const list = new AccountList(text, decimalMark ? { decimalMark } : {});
  if (isPayroll) {
    const symbolOf = (id) => assets.find(({ asset }) => asset === id).symbol;
    return listPayments(list, assets).map((row) => [
      row.recipient,
      symbolOf(row.asset),
      row.amount,
    ]);
  }
  const emailIn = (cells) => /[\w.+]+@example\.org/.exec(cells.join(' '))?.[0] ?? '';
  return listGuests(list, invitation).guests.map((row) => [emailIn(row.cells), 'alt', row.amount]);
}

async function lists(input) {
  useChain(input.chain);
  const results = [];
  for (const sheet of input.sheets) {
    try {
      results.push({ payments: await read(sheet, input) });
    } catch (error) {
      results.push(
        error instanceof ListError ? { refusal: error.message } : { crash: error.stack },
      );
    }
  }
  return results;
}

const run = { lists, links: writeCSV, statement: (input) => statementCSV(...input) }[
  process.argv[2]
];
process.stdout.write(JSON.stringify(await run(await json(process.stdin))));
