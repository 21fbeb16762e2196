// Statements, their CSV form and compounded rewards.

import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, markup, module, responses } from '../support/app.mjs';

const { quoted } = await module('model/lists/csv');
const { statementCSV } = await module('model/treasury/statement-csv');
const { CONSOLIDATED, Statement, periodOf } = await module('model/treasury/statements');
const { loadRewards, rewardHistory } = await module('components/statements');
const { load, view } = await module('screens/statement');

const unit = { symbol: 'alt', decimals: 6 };
const time = '2027-01-31T12:00:00.000Z';
const entry = (kind, amount, stakeChange, balance, stake, rest) => ({
  time,
  timeMs: Date.parse(time),
  height: 9,
  kind,
  amount,
  stakeChange,
  balance,
  stake,
  ...rest,
});

/** The balance is above 2^53, and one page is empty. */
function serve(alter = () => {}) {
  const all = {
    assets: [3],
    missing: [{ fromHeight: 1, toHeight: 7, untilMs: 0 }],
    opening: { height: 7, balance: '9007199254740993', stake: '10' },
    closing: { height: 9, balance: '9007199254740955', stake: '13' },
    pages: [
      [
        entry('fee', '-40', '0', '9007199254740953', '10', {
          counterparty: 'b',
          proposal: 3,
          proposalTitle: '=Pier',
          memo: 'é',
          tx: 'ab',
        }),
      ],
      [],
      [entry('reward', '0', '5', '9007199254740953', '15')],
      [entry('claim', '2', '-2', '9007199254740955', '13')],
    ],
  };
  alter(all);
  responses['accounts/a/statement'] = ({ cursor = 0 }) => ({
    ...all,
    items: all.pages[cursor],
    next: cursor < all.pages.length - 1 ? `${+cursor + 1}` : null,
  });
  return new Statement('a', 0, {});
}

const csv = async (alter) => statementCSV([{ statement: await serve(alter).read(9), unit }], 'a');
const screen = (statement) =>
  mainText(view({ id: 'a', query: new URLSearchParams(), state: {}, data: { statement, unit } }));

test('the CSV has exact amounts and names missing blocks', async () => {
  assert.deepEqual((await csv()).split('\r\n'), [
    '\ufefftime,height,kind,asset,amount,stake_change,balance,stake,' +
      'counterparty,proposal,memo,transaction,counterparty_name,proposal_title',
    ',,missing,alt,,,,,,,"This node lacks blocks 1 to 7.",,,',
    ',7,opening,alt,,,9007199254.740993,0.00001,,,"Account a",,,',
    `${time},9,fee,alt,-0.00004,0,9007199254.740953,0.00001,b,3,"é",ab,,"'=Pier"`,
    `${time},9,reward,alt,0,0.000005,9007199254.740953,0.000015,,,,,,`,
    `${time},9,claim,alt,0.000002,-0.000002,9007199254.740955,0.000013,,,,,,`,
    ',9,closing,alt,,,9007199254.740955,0.000013,,,,,,',
    '',
  ]);
});

test('no amount has three decimals, with either decimal mark', () => {
  const items = [{ kind: 'fee', amount: '-1125000', balance: '12500000' }];
  const parts = [{ statement: { missing: [], items }, unit }];
  assert.match(statementCSV(parts, 'a'), /,fee,alt,-1\.1250,,12\.5,/);
  assert.match(statementCSV(parts, 'a', ','), /;fee;alt;-1,1250;;12,5;/);
});

test('neither a memo nor a node can put a formula in a spreadsheet', async () => {
  for (const [memo, cell] of [
    ['=1+1', `"'=1+1"`],
    ['\t@a\r\n-b', `" '@a  -b"`],
    ['a; "+b",--c', `"a; ""'+b"",'--c"`],
    ['\u061c\u2028\u0085=\u0301', `"   '=\u0301"`],
  ])
    assert.equal(quoted(memo), cell);
  for (const kind of ['=1', '-1', 'a,b', 'a\n'])
    await assert.rejects(
      csv(({ pages }) => Object.assign(pages[0][0], { kind })),
      /invalid field/,
    );
});

test('a statement that is off by one unit fails', async () => {
  for (const alter of [
    ({ pages }) => pages.shift(),
    ({ pages }) => pages.pop(),
    ({ opening }) => Object.assign(opening, { balance: '9007199254740992' }),
    ({ closing }) => Object.assign(closing, { stake: '14' }),
    (all) => Object.assign(all, { opening: null }),
    (all) => Object.assign(all, { closing: null }),
  ])
    await assert.rejects(csv(alter), /does not add up/, String(alter));
});

test('reading resumes after a rate limit, and only a full read reconciles', async (context) => {
  const statement = await serve().read(2);
  assert.deepEqual(statement.assets, [0, 3]);
  assert.match(
    screen(statement),
    /lacks blocks 1 to 7.*Totals so far.*Only the first entries.*Load later entries/,
  );
  context.mock.method(globalThis, 'fetch', () => Response.json({}, { status: 429 }), { times: 1 });
  assert.match(screen(await statement.read(2)), /equals the closing balance.*Compounded reward/);
});

test('a period without records shows no balances', async () => {
  const statement = serve((all) =>
    Object.assign(all, { opening: null, closing: null, pages: [[]] }),
  );
  assert.match(screen(await statement.read(1)), /lacks blocks 1 to 7.*no records of this period/);
});

test('a period includes its last day, and rejects impossible dates', () => {
  assert.deepEqual(periodOf('1970-01-02', '1970-01-02'), { sinceMs: 864e5, untilMs: 2 * 864e5 });
  for (const day of ['2027-02-30', '1969-12-31', '5', 'soon', '2028-01-02'])
    assert.throws(() => periodOf(day, '2028-01-01'), { code: 'page.date' });
});

test('claims do not change compounded rewards, and a failed request is reported', async () => {
  serve();
  const text = async (owner) =>
    mainText(rewardHistory(owner, await loadRewards(owner, '2027-01-31')));
  assert.match(await text('a'), /At least 0.000005 ALT.*from 2027-01-02 to 2027-01-31/);
  assert.match(await text('b'), /Compounded rewards cannot be shown/);
});

test('a consolidated statement names each entry’s account', async () => {
  const statement = new Statement(CONSOLIDATED, 0, {});
  serve(({ pages }) => Object.assign(pages[0][0], { account: 'c', category: 'd' }));
  responses['treasury/statement'] = responses['accounts/a/statement'];
  await statement.read(9);
  assert.match(
    statementCSV(
      [{ statement, unit }],
      'a',
      '.',
      new Map([
        ['c', 'Budget: a,=1'],
        ['b', '@Bo'],
      ]),
    ),
    /,account,purpose,.*"Account a, consolidated",.*,ab,c,"Budget: a,'=1","'@Bo","'=Pier","d"\r/s,
  );
});

test('yearly totals count rewards once, and leave out moves between balance and stake', async () => {
  const { yearlyTotals } = await module('model/treasury/statements');
  const entries = [
    ['2026-12-31T23:59Z', 'reward', 0, 3],
    ['2027-01-01', 'transfer', 9, 0],
    ['2027-01-02', 'stake', -5, 5],
    ['2027-01-03', 'reward', 0, 4],
    ['2027-01-04', 'claim', 7, -7],
    ['2027-01-05', 'transfer', -2, 0],
  ].map(([time, kind, amount, stakeChange]) => ({
    timeMs: Date.parse(time),
    kind,
    amount,
    stakeChange,
  }));
  assert.deepEqual(
    yearlyTotals(entries).flatMap(([year, kinds]) =>
      [...kinds].map(([kind, { gained, lost }]) => `${year} ${kind} ${gained} ${lost}`),
    ),
    ['2027 transfer 9 -2', '2027 reward 4 0', '2026 reward 3 0'],
  );
  assert.match(screen(await serve().read(9)), /Totals by year.*Staking rewards/);
});

/** Opens a consolidated statement with one entry on each of 12 pages. */
async function openLong(query, closingBalance = '12') {
  responses['treasury/statement'] = ({ cursor = '1' }) => ({
    assets: [],
    missing: [],
    opening: { balance: '0', stake: '0' },
    closing: { balance: closingBalance, stake: '0' },
    items: [entry('transfer', '1', '0', cursor, '0', { memo: `#${cursor}#`, category: 'income' })],
    next: cursor < 12 ? `${+cursor + 1}` : null,
  });
  const page = { id: CONSOLIDATED, query: new URLSearchParams(query), state: {} };
  const isRead = new Promise((redraw) => Object.assign(page, { redraw }));
  page.data = await load(page);
  const first = mainText(view(page));
  await isRead;
  const text = mainText(view(page));
  return { first, text, memos: text.match(/(?<=#)\d+(?=#)/g)?.join() };
}

test('a statement is drawn early, and then leads with its latest entries', async () => {
  const { first, memos } = await openLong();
  assert.match(first, /Closing balance.*Loading later entries/);
  assert.equal(memos, '12,11,10,9,8,7,6,5,4,3');
  assert.match((await openLong({}, '13')).text, /does not add up/);
});

test('a report’s entries are all on the page, for printing', async () => {
  assert.equal((await openLong({ category: 'income' })).memos, '12,11,10,9,8,7,6,5,4,3,2,1');
});

/** The statement of 2027 with these changes, by kind. */
function totalsOf(...changes) {
  const items = changes.map(([kind, amount, counterparty]) =>
    entry(kind, amount, '0', '0', '0', { counterparty }),
  );
  const position = { balance: '0', stake: '0' };
  return screen({ items, opening: position, closing: position, assets: [], missing: [] });
}

test('a year’s staking income is one link away, at the top of the statement', async () => {
  serve();
  const links = markup(rewardHistory('a', await loadRewards('a', '2027-01-31')));
  const year = new Date().getUTCFullYear();
  for (const each of [year - 1, year])
    assert.ok(links.includes(`#/statements/a?since=${each}-01-01&until=${each}-12-31`));
  const text = totalsOf(['transfer', '9'], ['reward', '1']);
  assert.match(text, /Total received in 2027.*Staking rewards.*Transfers.*Opening balance/);
});

test('totals name the refunds of invitations', () => {
  const text = totalsOf(['invitation', '-9'], ['invitation', '5']);
  assert.match(text, /Invitations refunded or received.*Invitations sent/);
});

test('totals separate received from paid, and budgets from grants and vesting', async () => {
  const { addressText, numberedAccount } = await module('client/address');
  const { loadLabels } = await module('model/text/labels');
  const items = await Promise.all(
    ['Budget', 'Grant', 'Vesting', 'Unknown'].map(async (name, stream) => {
      const address = addressText(await numberedAccount(6, stream), 'alth');
      return { address, name, stream, kind: name.toLowerCase() };
    }),
  );
  responses.labels = { items };
  await loadLabels(items.map(({ address }) => address));
  const streams = items.map(({ address }, at) => ['stream', `${4 - at}000000`, address]);
  const text = totalsOf(...streams, ['transfer', '-3000000']);
  assert.match(
    text,
    /received in 2027 10 ?Budget payments 4 ?Grants 3 ?Vesting 2 ?Budgets, grants/,
  );
  assert.match(text, /Total paid in 2027 −3 ?Transfers −3 ?Net change in 2027 7/);
  const restaked = ['5', '-5', '5'].map((amount) => [
    'stream',
    `${amount}000000`,
    items[2].address,
  ]);
  assert.match(totalsOf(...restaked), /received in 2027 5 ?Vesting 5 ?Total paid in 2027 0/);
});
