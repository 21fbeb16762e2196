// Proposal lists, statuses, ties, stream fundings and the ballot export.

import assert from 'node:assert/strict';
import test from 'node:test';
import { fullText, mainText, module, responses } from '../support/app.mjs';
import { recorded } from '../support/recorded.mjs';

const { ballotCSV } = await module('model/governance/ballot-csv');
const { publicNames } = await module('model/text/export');
const { date } = await module('model/text/format');
const { callIt } = await module('model/session');
const { short } = await module('client/address');
const { changes, phaseOf } = await module('components/proposals');
const ballotScreen = await module('screens/ballots');
const { view } = await module('screens/proposal');
const { proposalList } = await module('components/cards');

const executed = recorded('executed');
const ballots = recorded('votes').items;
const screen = (proposal, read = mainText) =>
  read(view({ state: {}, data: { proposal, votes: [], documents: [], revisions: { items: [] } } }));
const poll = (rest) =>
  recorded('executed', {
    actions: [],
    options: undefined,
    winner: undefined,
    'tally.ranked': undefined,
    ...rest,
  });

test('a list shows the author, dates and voters, but no date that a receipt has lost', () => {
  const { proposer, submittedAtMs, result } = executed;
  const text = mainText(proposalList([executed]));
  for (const part of [
    short(proposer),
    date(submittedAtMs),
    `Ended ${date(result.timeMs)}`,
    '5 voters',
  ])
    assert.ok(text.includes(part.replace(/\s/g, ' ')), `${part} in ${text}`);
  assert.doesNotMatch(
    mainText(proposalList([recorded('receipt', { submittedAtMs: 1e9 })])),
    /1970|voter/,
  );
});

test('a poll passes without executing, and a funded proposal awaits its vote', () => {
  assert.doesNotMatch(screen(poll(), fullText) + mainText(proposalList([poll()])), /executed/i);
  const waiting = (missing) => ({ status: 'deposit', deposit: { missing } });
  const all = [
    poll(),
    { ...executed, winner: 2 },
    executed,
    recorded('receipt', { status: 'executed' }),
    waiting('0'),
    waiting('1'),
  ];
  assert.deepEqual(
    all.map((each) => phaseOf(each).name),
    ['Passed', 'Passed', 'Executed', 'Executed', 'Awaiting vote', 'Deposit period'],
  );
});

test('a complete deposit does not look short', () => {
  const text = (sum, missing) =>
    screen(recorded('draft', { deposit: { sum, missing, required: '100000096' } }));
  assert.match(text('100000096', '0'), /The deposit is complete/);
  assert.match(text('100000095', '1'), /100.000095 ALT of 100.000096 ALT/);
});

test('results disclose a tie and the rule that decided it', () => {
  const ranked = (winner, ...rows) =>
    screen(
      recorded('executed', {
        winner,
        totalPower: '9',
        'tally.ranked.matrix': rows.map((row) => [...row]),
      }),
    );
  assert.match(
    ranked(0, '0499', '4099', '0000', '0090'),
    /5 voters.*Tie between “Carol” and “Crew”.*“Carol” won because it is listed first/,
  );
  assert.match(ranked(1, '0498', '4099', '0000', '1090'), /“Crew” won because more stake accepts/);
  assert.doesNotMatch(screen(executed), /Tie/);
  const tally = (yes, no, veto) =>
    screen(poll({ 'tally.yes': yes, 'tally.no': no, 'tally.veto': veto }));
  assert.match(tally('5', '4', '1'), /Tie: equal stake/);
  assert.doesNotMatch(tally('5', '4', '0') + tally('0', '0', '0'), /Tie/);
});

test('a dry run names the new budget, and no payee can pass for it', () => {
  const {
    dryRun,
    actions: [spend, budget],
  } = executed;
  const [funding] = dryRun.changes;
  assert.match(screen(recorded('ranked'), fullText), /This proposal’s budget/);
  assert.ok(!screen(recorded('ranked'), fullText).includes(short(funding.account)));
  const twin = { ...funding, account: spend.payments[0].recipient };
  for (const [run, other, count] of [
    [{ changes: [twin, funding] }, spend, 1],
    [{ changes: [twin, funding] }, { type: 'recallStream' }, 0],
    [{ changes: [twin], changesOmitted: 1 }, { type: 'recallStream' }, 0],
    [{ changes: [twin] }, { type: 'callContract' }, 0],
  ]) {
    const text = mainText(changes(run, [budget, other]));
    assert.ok(text.includes(short(twin.account)), text);
    assert.equal(text.split('This proposal').length - 1, count);
  }
});

test('the ballot file has every kind of vote, and no formula', () => {
  const ballot = {
    voter: 'a',
    power: '3125000',
    own: '1000000',
    received: '2125000',
    height: 7,
    reason: '',
    amounts: { yes: '3125000', no: '0', abstain: '0', veto: '0' },
  };
  const all = [
    { ranks: [2, 1, 2, 3], reason: '@x\n"y"' },
    { voter: 'b', weights: { yes: 1, no: 9_999 } },
    { voter: 'b', weights: { veto: 10_000 } },
  ].map((each) => ({ ...ballot, ...each }));
  const file = (list, mark) =>
    ballotCSV({ options: [{ label: 'a' }, { label: '+b' }] }, list, new Map([['a', '=1']]), mark);
  const numbers = '3.1250,1,2.1250,3.1250,0,0,0,7';
  assert.deepEqual(file(all).split('\r\n'), [
    '\ufeffvoter,name,vote,power,own,delegated,yes,no,abstain,veto,height,reason',
    `a,"'=1","'+b > a = option 3 > none",${numbers},"'@x ""y"""`,
    `b,,"split",${numbers},`,
    `b,,"veto",${numbers},`,
    '',
  ]);
  assert.match(file(all, ','), /b;;"veto";3,1250;1;/);
  assert.throws(() => file([{ ...all[0], voter: '=1' }]), /invalid field/);
});

test('an export has no contact names, and fails if the names do not load', async (context) => {
  const voters = ballots.slice(0, 2).map(({ voter }) => voter);
  await callIt(voters[1], 'Private');
  responses.labels = { items: [{ address: voters[0], kind: 'profile', name: 'Anna' }] };
  context.mock.method(globalThis, 'fetch', () => Response.json({}, { status: 500 }), { times: 1 });
  await assert.rejects(publicNames(voters), /names did not load/);
  assert.deepEqual([...(await publicNames(voters)).values()], ['Anna', '']);
});

test('ballots that are omitted, repeated or flipped cannot be exported', () => {
  const text = (list, proposal = executed) =>
    mainText(ballotScreen.view({ state: {}, data: { proposal, ballots: list } }));
  const unanimous = poll({ 'tally.yes': executed.tally.cast, 'tally.no': '0' });
  const [first] = ballots;
  const flipped = { ...first, amounts: { ...first.amounts, yes: '0', no: first.power } };
  for (const honest of [text(ballots), text(ballots, unanimous)]) assert.match(honest, /Download/);
  for (const forged of [
    text(ballots.slice(1), recorded('ranked')),
    text(ballots.with(0, ballots[1]), recorded('ranked')),
    text(ballots.slice(1), recorded('executed', { 'tally.ballots': 4 })),
    text(ballots.with(0, flipped), unanimous),
  ])
    assert.match(forged, /^(?!.*Download).*do not match the tally/);
});
