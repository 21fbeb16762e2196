// Acting as a committee, its names, and the review of its motions. committees.py covers proofs.

import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import test from 'node:test';
import { clearSiteData, mainText, markup, module, responses } from '../support/app.mjs';
import { address, sender } from '../support/payer.mjs';
import { blockProof, execute, finalize, trustChain } from '../support/prover.mjs';

const { addressText, electedAddress, short } = await module('client/address');
const { openInvitations } = await module('model/bulk/guests');
const { attemptOf, savedRun, saveRuns } = await module('model/bulk/journal');
const { abandonAttempt, openRun, planBatch, runStatus, sendBatch } =
  await module('model/bulk/sender');
const { Reader, concat, digest, toHex } = await module('client/bytes');
const { address: addressType, blob, encoded, text, u64 } = await module('client/codec');
const { loadLabels } = await module('model/text/labels');
const { ProvenState } = await module('client/light/blocks');
const { checkCommittee, motionWithActions, checkMotions } = await module('client/light/committees');
const { RevisionHistory } = await module('client/Generated/state');
const { Lie, resultOf, versionHash } = await module('client/light/result');
const session = await module('model/session');
const { executeAtOnce, plan, submit } = await module('model/transactions/transaction');
const {
  createdAccounts,
  motionContent,
  motionHash,
  transaction: transactionType,
} = await module('client/wire');
const { motionsIn, reviewMotion } = await module('components/motions');
const { receipt } = await module('components/outcome');
const { terms } = await module('components/parts');
const { eventText } = await module('components/say');
const { load, stepsFor, view } = await module('screens/motion');

const [crew, impostor, other] = [201, 202, 203].map(address);
const board = await electedAddress('board', 'alth');
const pay = (to, amount = 1e6) => ({ type: 'transfer', to: address(to), asset: 0, amount });
const dryRun = { code: 'ok', events: [], proposals: [], deposit: '5' };
const opened = { status: 'ok', events: [{ type: 'motionOpened', motion: 7 }] };
const members = [{ account: sender, active: true }];

session.accounts.push({ id: 'own', address: sender });
session.chain.protocolVersion = 4;
test.beforeEach(() => {
  Object.assign(responses, {
    committees: ({ elected }) => ({
      items: [
        elected ? { name: 'board', address: impostor } : { name: 'crew', address: crew, members },
      ],
    }),
    [`committees/${crew}`]: { threshold: 2 },
    'motions/dry-run': dryRun,
    'motions/7/dry-run': dryRun,
    txs: opened,
  });
  return session.learnCommittees(0);
});

test('only an elected committee’s name is a recipient, and the node cannot redirect it', () => {
  assert.deepEqual(['board', 'crew', 'council'].map(session.addressNamed), [
    board,
    'crew',
    'council',
  ]);
});

test('a label must match an elected committee’s address, and a namesake is flagged', async () => {
  const kinds = [
    [board, 'electedCommittee'],
    [other, 'electedCommittee'],
    [impostor, 'committee'],
  ];
  responses.labels = { items: kinds.map(([address, kind]) => ({ address, kind, name: 'board' })) };
  await loadLabels([board, other, impostor]);
  assert.equal(session.whoText(board), 'Committee: board');
  assert.equal(session.whoText(other), short(other));
  assert.match(session.whoText(impostor), /^“board” alth1.*Not the elected committee/);
});

test('a chain before version 4 is not asked for committees', async (context) => {
  responses.committees = context.mock.fn();
  session.chain.protocolVersion = 3;
  await session.learnCommittees(0);
  session.chain.protocolVersion = 4;
  assert.equal(responses.committees.mock.callCount(), 0);
});

test('a committee’s plan is a member’s motion, unless its dry run fails', async () => {
  const { transaction } = await plan(crew, [pay(1)], { memo: 'March' });
  assert.equal(transaction.sender, sender);
  assert.deepEqual(transaction.actions, [
    {
      type: 'openMotion',
      committee: crew,
      title: 'March',
      actions: [pay(1)],
      expires: 1_209_600_000,
    },
  ]);
  responses['motions/dry-run'] = { code: 'motion.action_not_allowed' };
  await assert.rejects(plan(crew, [{ type: 'unjail' }]), { code: 'motion.action_not_allowed' });
});

test('a payroll can count on the allowance that its budget gains during the wait', async () => {
  const [day, startMs] = [86_400_000, Date.now()];
  const schedule = { amount: '100', startMs, cliffMs: startMs, endMs: startMs + 100 * day };
  const managed = { available: '0', expiresMs: schedule.endMs };
  Object.assign(responses, {
    [`committees/${crew}`]: { threshold: 2, delay: 3 * day },
    'motions/dry-run': { ...dryRun, code: 'stream.above_allowance', warnings: ['A repeat.'] },
    'streams/1': { schedule, managed, claimed: '0', total: '100' },
  });
  const wage = { ...pay(1), type: 'payFromStream', stream: 1, amount: '1' };
  const { motion } = await plan(crew, [wage, wage]);
  assert.match(motion.warnings.join(), /^A repeat.*could not check every payment/);
  for (const actions of [Array(4).fill(wage), [wage, pay(1)]])
    await assert.rejects(plan(crew, actions), { code: 'stream.above_allowance' });
});

test('a list without a note has the title that nodes treat as generated', async () => {
  const title = async (...actions) => (await plan(crew, actions)).motion.title;
  const wage = { ...pay(1), type: 'payFromStream', stream: 1 };
  assert.equal(await title(pay(1)), 'Transfer');
  assert.equal(await title(wage, wage), 'Pay from stream (2 actions)');
});

test('a review shows only the node’s warnings, and an earlier deadline', async () => {
  const review = (run) => {
    responses['motions/7/dry-run'] = { ...dryRun, duplicates: [6], ...run };
    return reviewMotion({ id: 7, committee: crew, title: 'May', actions: [pay(1)] });
  };
  assert.doesNotMatch(mainText((await review()).warning), /motion/);
  const { warning, rows } = await review({
    warnings: ['Most of these payments were already made by motion 5.'],
    deadline: { cause: 'budget', passed: true },
  });
  assert.match(mainText(warning), /already made by motion 5.*See motion 5/);
  assert.match(mainText(terms(rows)), /Cannot succeed: the budget has ended/);
});

test('only a threshold of 1 executes at once, and a failure does not throw', async () => {
  const opening = { receipt: { motion: 7, isTrusted: true } };
  const run = async () => executeAtOnce(await plan(crew, [pay(1)]), opening);
  responses.txs = execute;
  assert.equal(await run(), undefined);
  responses[`committees/${crew}`] = { threshold: 1 };
  assert.equal((await run()).status, 'ok');
  responses.txs = null;
  assert.equal(await run(), undefined);
});

test('an execution whose fee exceeds five times the reviewed one is not signed', async (context) => {
  const honest = responses['txs/simulate'];
  context.after(() => Object.assign(responses, { 'txs/simulate': honest }));
  responses[`committees/${crew}`] = { threshold: 1 };
  const reviewed = await plan(crew, [pay(1)]);
  const send = context.mock.fn(execute);
  responses.txs = send;
  function runAt(numerator) {
    responses['txs/simulate'] = { ...honest, congestion: { numerator, denominator: 1000 } };
    return executeAtOnce(reviewed, { receipt: { motion: 7, isTrusted: true } });
  }
  // The review shows 1.5 times the estimate, and the wallet outbids by an eighth.
  assert.deepEqual([await runAt(7), send.mock.callCount()], [undefined, 0]);
  assert.equal((await runAt(6)).status, 'ok');
  const result = { ...opened, height: 1, fee: '1', receipt: { motion: 7 }, awaitsExecution: true };
  assert.match(markup(receipt(result, {})), /Review and execute it.*motions\/7/s);
});

async function reviewedList() {
  await clearSiteData();
  const id = await openRun({
    sender: crew,
    memo: 'March',
    notes: [],
    rows: [{ label: 'Line 2', action: pay(1) }],
  });
  return [id, 0, await planBatch(savedRun(id), savedRun(id).batches[0])];
}

/** An ended motion in a finalized block. light.test.mjs covers the Merkle proofs. */
async function provenMotion(context, status) {
  const zeros = (count) => new Uint8Array(count);
  const record = concat(
    encoded(u64, 7),
    encoded(addressType, crew),
    encoded(addressType, sender),
    encoded(text, 'March'),
    zeros(62), // From the content hash to the votes.
    [1, { executed: 1, rejected: 2, voided: 5 }[status]],
    zeros(16),
  );
  context.mock.method(ProvenState.prototype, 'bytes', async (key) =>
    key.startsWith('050084') ? record : null,
  );
  return {
    id: 7,
    committee: crew,
    author: sender,
    title: 'March',
    status,
    contentHash: '00'.repeat(32),
    committeeName: '',
    elected: false,
    executable: false,
    approvals: [],
    rejections: [],
    awaiting: [],
    deposit: '0',
    openedHeight: 0,
    expiresMs: 0,
    endedHeight: 0,
    endedAtMs: 0,
    proof: await blockProof(),
  };
}

/** A state whose records have passed their Merkle proofs. */
function stateWith(records) {
  const state = new ProvenState(
    '',
    Object.entries(records).map(([key, value]) => ({ key, value })),
    session.chain,
  );
  for (const record of state.records.values()) record.isRight = true;
  return state;
}

test('a committee’s seats need a proof from version 5 on', async () => {
  const key = toHex(encoded(addressType, crew));
  const history = async (name) =>
    `01${toHex(await digest('alt.version.v1', Buffer.from(name)))}${'00'.repeat(8)}`;
  const record = `${toHex(encoded(text, 'board'))}0100000100000000`;
  const read = async (version, tenure) => {
    const records = { [`050080${key}`]: record, '000004': await history(version), ...tenure };
    const { seats, appointed } = await checkCommittee({ address: crew }, stateWith(records), {});
    return [seats, appointed];
  };
  assert.deepEqual(await read('4'), [undefined, undefined]);
  assert.deepEqual(await read('5', { [`050088${key}`]: null }), [undefined, undefined]);
  assert.deepEqual(await read('5', { [`050088${key}`]: `0501${'00'.repeat(16)}` }), [5, true]);
  await assert.rejects(read('5'), /incomplete/);
});

test('an archived motion must match the hashes in the state', async (context) => {
  const content = { committee: crew, title: 'March', actions: [pay(1)] };
  const contentHash = await motionHash(content);
  const response = { ...(await provenMotion(context, 'executed')), contentHash };
  const stored = toHex(await new ProvenState('', []).bytes('050084'));
  context.mock.restoreAll();
  const hashAt = 2 * (8 + 32 + 32 + 6);
  const record = stored.slice(0, hashAt) + contentHash + stored.slice(hashAt + 64);
  const hash = toHex(await digest('alt.ended.v1', Buffer.from(record, 'hex')));
  const archived = (motion, fields) =>
    `${motion}00${fields ? `01${toHex(encoded(blob, toHex(encoded(motionContent, fields))))}` : '00'}`;
  const stateOf = (ended) =>
    stateWith({
      '0500840000000000000007': null,
      '05008b0000000000000007': ended,
      [`050080${toHex(encoded(addressType, crew))}`]: null,
      '000003': null,
    });
  const read = (motions, ended = hash) =>
    resultOf(motionWithActions, { ...response, proof: { motions } }, stateOf(ended), { time: 0 });

  assert.deepEqual((await read([archived(record, content)])).actions, [pay(1)]);
  assert.equal((await read([archived(record)])).actions, undefined);
  await assert.rejects(read([archived(record, { ...content, actions: [pay(2)] })]), Lie);
  await assert.rejects(read([archived(record, content)], '11'.repeat(32)), Lie);
  await assert.rejects(read([archived(record, content)], null), /no hash of motion 7/);
  await assert.rejects(read([]), Lie);

  const page = { items: [response], proof: { motions: [archived(record)] } };
  const listOf = (committee) =>
    resultOf((...input) => checkMotions(committee, ...input), page, stateOf(hash), { time: 0 });
  assert.equal((await listOf(crew)).items[0].status, 'executed');
  await assert.rejects(listOf(other), /another account/);
});

test('an unproven motion needs a version 4 past, is marked, and cannot be signed', async (context) => {
  const motion = { ...(await provenMotion(context, 'executed')), proof: undefined };
  const show = async (changes) => {
    responses['motions/7'] = ({ proof }) =>
      proof ? null : { ...motion, actions: [pay(1, '123450000')], ...changes };
    const page = { id: '7', query: new URLSearchParams(), state: {}, recall: (_, ask) => ask() };
    return markup(view({ ...page, data: await load(page) }));
  };
  /** Proves that the chain has run these protocol versions. */
  async function useHistory(...names) {
    const hashes = await Promise.all(names.map(versionHash));
    const changes = hashes.map((version, since) => ({ version, since }));
    const history = encoded(RevisionHistory, { changes });
    ProvenState.prototype.bytes.mock.mockImplementation(async () => history);
    responses['assets/0'] = { asset: 0, proof: await blockProof() };
  }
  for (const names of [[7], [3, 5, 6]]) {
    await useHistory(...names);
    await assert.rejects(show(), { code: 'page.unverified_response' });
  }
  await useHistory(4, 5);
  const shown = await show();
  assert.match(shown, /Unverified.*Executed.*123\.45 ALT/s);
  assert.doesNotMatch(shown, /<button|<form/);
  await assert.rejects(show({ status: 'open' }), { status: 404 });
  await assert.rejects(show({ id: 8 }), { status: 404 });
  responses['assets/0'] = { asset: 0 };
  await assert.rejects(show(), { code: 'page.unverified_response' });
});

/** Serves a proof that a signed transaction opened the motion `id`. */
async function finalizeMotion(bytes, id) {
  const [action] = transactionType.read(new Reader(bytes, 'alth')).actions;
  const fields = concat(encoded(u64, id), encoded(addressType, crew), encoded(addressType, sender));
  return finalize(bytes, { events: [`3402${toHex(fields)}${await motionHash(action)}`] });
}

/** Loses the response to a list's motion. The node says that it has ID 7, and proves `id`. */
async function interruptedList(id) {
  const batch = await reviewedList();
  responses.txs = async (_, bytes) => {
    const hash = id ? await finalizeMotion(bytes, id) : 'aa';
    responses['txs/status'] = { status: 'succeeded', hash };
    responses[`txs/${hash}`] = { ...opened, hash };
  };
  await assert.rejects(sendBatch(...batch));
  return batch[0];
}

for (const id of [8, undefined]) {
  test(`a threshold of 1 executes ${id ? 'the proven' : 'no unproven'} motion`, async () => {
    responses[`committees/${crew}`] = { threshold: 1 };
    const executed = [];
    responses.txs = async (_, bytes) => {
      const [{ motion }] = transactionType.read(new Reader(bytes, 'alth')).actions;
      if (motion) executed.push(motion);
      await (id && !motion ? finalizeMotion(bytes, id) : finalize(bytes));
      return { ...opened, receipt: { motion: 7, isTrusted: true } };
    };
    await sendBatch(...(await reviewedList()));
    assert.deepEqual(executed, id ? [id] : []);
    const { result } = await submit(crew, [pay(1)]);
    const links = markup(receipt(result, { next: ['', ''] })).match(/motions\/\d/g);
    assert.deepEqual(links, id ? ['motions/8'] : null);
  });
}

const statusOfList = async (id) => (await runStatus(id)).statuses[0];
const unknown = (canAbandon) => ({ stage: 'blocked', canAbandon });

for (const [name, id, status, isStateProven, expected] of [
  ['executed', 7, 'executed', true, { stage: 'paid', motionStatus: 'executed' }],
  ['rejected', 7, 'rejected', true, { stage: 'unsigned', motionStatus: 'rejected' }],
  ['voided', 7, 'voided', true, { stage: 'unsigned', motionStatus: 'voided' }],
  ['pruned', 7, null, false, unknown(false)],
  ['said to be executed', 7, 'executed', false, unknown(false)],
  ['said to be rejected', 7, 'rejected', false, unknown(true)],
  ['swapped for a rejected one', 8, 'rejected', true, unknown(false)],
  ['swapped for an executed one', 8, 'executed', true, unknown(false)],
  ['rejected, without a receipt proof', null, 'rejected', true, unknown(true)],
  ['executed, without a receipt proof', null, 'executed', true, unknown(false)],
]) {
  test(`an interrupted list whose motion is ${name} is ${expected.stage}`, async (context) => {
    const list = await interruptedList(id);
    responses['motions/7'] = isStateProven
      ? await provenMotion(context, status)
      : status && { status };
    assert.deepEqual(await statusOfList(list), expected);
  });
}

test('a motion’s state proves nothing after the trusting period', async (context) => {
  const list = await interruptedList(7);
  responses['motions/7'] = await provenMotion(context, 'rejected');
  assert.equal((await statusOfList(list)).stage, 'unsigned');
  trustChain('main');
  context.after(() => trustChain());
  assert.deepEqual(await statusOfList(list), unknown(true));
});

const listOf = (length) => {
  const rows = Array.from({ length }, (_, at) => ({ label: `Line ${at}`, action: pay(at) }));
  return openRun({ sender: crew, memo: 'March', notes: [], rows });
};
const guests = [{ cells: ['Ann'], amount: '5' }];
const invite = () => openInvitations({ sender: crew, titles: [], guests, expires: 9 }, String);

for (const [open, code] of [
  [listOf, 'page.already_paid'],
  [invite, 'page.already_invited'],
]) {
  test(`a replaced motion that a restart revives gives ${code}`, async (context) => {
    const sendFirst = async (id) =>
      sendBatch(id, 0, await planBatch(savedRun(id), savedRun(id).batches[0]));
    await clearSiteData();
    responses.txs = async (_, bytes) => ({ ...opened, hash: await finalizeMotion(bytes, 7) });
    await sendFirst(await open(65));
    responses['motions/7'] = await provenMotion(context, 'rejected');
    const corrected = await open(2);
    await sendFirst(corrected);
    // The restart undoes the rejection and the second motion. restart.test.mjs covers the proofs.
    const run = savedRun(corrected);
    await saveRuns({ ...run, batches: [{ rows: run.batches[0].rows, restart: 'undone' }] });
    responses['motions/7'] = await provenMotion(context, 'executed');
    await assert.rejects(sendFirst(corrected), { code });
  });
}

test('a discarded motion that release 0.4 recorded is opened again only by choice', async (context) => {
  const [id] = await reviewedList();
  const run = savedRun(id);
  Object.assign(run.batches[0], { paidBy: 'aa', motion: 7 });
  await saveRuns(run);
  responses['motions/7'] = await provenMotion(context, 'executed');
  assert.equal((await statusOfList(id)).stage, 'paid');
  responses['motions/7'] = await provenMotion(context, 'rejected');
  assert.deepEqual(await statusOfList(id), unknown(true));
  await abandonAttempt(id, attemptOf(run.batches[0]));
  assert.equal((await statusOfList(id)).stage, 'unsigned');
});

for (const type of ['createCommittee', 'createAccount'])
  test(`the receipt of ${type} links to the address that was signed for`, async () => {
    const actions = [pay(1), { type }];
    const [created] = await createdAccounts({ sender, lane: 2, sequence: 3, actions }, 'alth');
    const hash = createHash('sha256')
      .update('alt.address.v1\0\0')
      .update(`${'c8'.repeat(32)}020003000000000000000100`, 'hex');
    assert.equal(created.address, addressText(hash.digest(), 'alth'));
    const events = [
      { type: 'membersChanged', committee: impostor },
      { type: 'accountCreated', account: impostor },
    ];
    const shown = markup(receipt({ ...opened, height: 1, fee: '1', events, created }, {}));
    assert.deepEqual([shown.includes(created.address), shown.includes(impostor)], [true, false]);
    const injected = receipt({ ...opened, height: 1, fee: '1', events }, { next: ['', 'Home'] });
    assert.ok(!markup(injected).includes(impostor));
  });

test('a list needs another review if a colleague has opened the same payments', async () => {
  const batch = await reviewedList();
  responses['motions/dry-run'] = { ...dryRun, warnings: ['These are also in the open motion 6.'] };
  await assert.rejects(sendBatch(...batch), { code: 'page.changed' });
});

test('a dry run shows only the effects of the actions, as simulated', async () => {
  const moved = (amount) => ({ type: 'transferred', from: crew, to: other, asset: 0, amount });
  const ended = { type: 'motionEnded', motion: 7, committee: crew, status: 'executed' };
  responses['motions/7/dry-run'] = {
    ...dryRun,
    events: [moved('9000000'), ended, moved('1000000')],
  };
  const { details } = await reviewMotion({
    id: 7,
    committee: crew,
    title: 'May',
    actions: [pay(1)],
  });
  const text = mainText(details);
  assert.match(text, /Simulated result.*1 ALT/);
  assert.doesNotMatch(text, /9 ALT|as executed/);
});

test('a payroll cannot hide another action or a large payment, and its hash is computed', async () => {
  const actions = Array.from({ length: 40 }, (_, at) => pay(at, at === 30 ? 500e6 : 0));
  actions[20] = { type: 'setMembers', members: [impostor], threshold: 1 };
  const motion = { id: 7, committee: crew, title: 'March', actions, contentHash: '00'.repeat(32) };
  const { rows, largest, list, contentHash } = await reviewMotion(motion);
  assert.match(mainText(terms(rows)), new RegExp(`500 ALT in 39 payments.*Replaces.*${impostor}`));
  assert.match(mainText(largest), new RegExp(`500 ALT 31.*${address(30)}`));
  for (const { to = '' } of actions) assert.ok(mainText(list).includes(to));
  assert.equal(contentHash, await motionHash(motion));
});

test('a review flags a split payment, and a lookalike of the committee’s earlier payee', async () => {
  const known = `${address(9).slice(0, -1)}x`;
  const events = [{ type: 'streamPaid', manager: crew, recipient: known }];
  responses[`accounts/${crew}/history`] = {
    items: [{ sender, actions: ['executeMotion'], events }],
  };
  const actions = [1, 2, 1, 1, 9].map((to) => pay(to));
  const { rows, problem } = await reviewMotion({ id: 7, committee: crew, title: 'April', actions });
  assert.equal(problem.code, 'page.lookalike');
  assert.match(
    mainText(terms(rows)),
    new RegExp(`3 ALT in 3 payments to ${address(1)}.*Similar address.*${known}`),
  );
});

test('a review’s total counts invitations and stake', async () => {
  const actions = [
    pay(1, 7e6),
    { type: 'createInvitation', key: '11'.repeat(32), amount: 80e6, expires: 86_400_000 },
    { type: 'delegate', validator: address(2), amount: 3e6 },
  ];
  const { rows } = await reviewMotion({ id: 7, committee: crew, title: 'May', actions });
  assert.match(mainText(terms(rows)), /Total.*90 ALT in 3 outflows/);
});

test('a file cannot approve or execute a motion without a proof', async () => {
  const motion = { id: 7, status: 'open', committee: crew, title: 'March', actions: [pay(1)] };
  responses['motions/7'] = motion;
  for (const type of ['approveMotion', 'executeMotion']) {
    const actions = [{ type, motion: 7, contentHash: await motionHash(motion) }];
    const [{ problem }] = await motionsIn({ sender, actions });
    assert.equal(problem.code, 'page.unverified_motion');
  }
});

test('the last approval executes only if the dry run succeeds', () => {
  const motion = {
    status: 'open',
    author: 'a',
    threshold: 2,
    approvals: ['a'],
    rejections: [],
    awaiting: ['b', 'c'],
  };
  const ready = { ...motion, approvals: ['a', 'b'], awaiting: ['c'], executable: true };
  for (const [given, expected] of [
    [[motion, 'b', true], 'complete,reject'],
    [[motion, 'b', false], 'approve,reject'],
    [[{ ...motion, threshold: 3 }, 'b', true], 'approve,reject'],
    [[motion, 'a', true], 'reject,withdraw'],
    [[motion, 'outsider', true], ''],
    [[ready, 'b', true], 'execute,reject'],
    [[ready, 'b', false], 'reject'],
    [[{ ...motion, status: 'voided' }, 'a', false], 'withdraw'],
  ])
    assert.equal(
      stepsFor(...given)
        .filter(Boolean)
        .join(),
      expected,
    );
});

test('every committee event has a sentence', () => {
  const fields = {
    committee: crew,
    author: other,
    member: other,
    candidate: other,
    members: [other],
    threshold: 1,
    voided: [6],
    motion: 7,
    title: 'March',
    approves: false,
    status: 'expired',
    proposal: 3,
    deposit: '1000000',
    displaced: true,
    untilMs: 0,
  };
  for (const [type, expected] of Object.entries({
    membersChanged: /threshold of 1, which voided motion 6$/,
    committeeDissolved: /was dissolved$/,
    motionOpened: /opened motion 7 of .*“March”$/,
    motionVoted: /rejected motion 7/,
    motionEnded: /ended as expired$/,
    motionWaiting: /^motion 7 of .* waits for objections until .*1970/,
    motionsHeld: /held until proposal 3 ends$/,
    committeeSuspended: /suspended until .*1970.*, which voided motion 6$/,
    nominated: /proposal 3, with a deposit of 1 ALT$/,
    candidacyEnded: /was displaced/,
  }))
    assert.match(mainText(eventText({ ...fields, type })), expected);
});

test('the queue marks motions that cannot succeed, as unverified', async () => {
  const screen = await module('screens/committee');
  const motion = {
    id: 7,
    title: 'May',
    author: sender,
    status: 'open',
    approvals: [],
    threshold: 2,
  };
  const queue = (run) => {
    const data = {
      committee: { address: crew, name: 'crew', members, threshold: 2 },
      queue: {
        motions: [{ ...motion, expiresMs: Date.now() + 1e8 }],
        dryRuns: new Map([[7, run]]),
      },
      history: { items: [] },
      account: { address: crew, balances: [] },
      streams: [],
      proposed: [],
    };
    return mainText(screen.view({ data, query: new URLSearchParams() }));
  };
  assert.doesNotMatch(queue(dryRun), /Would fail|Cannot succeed/);
  assert.match(queue({ code: 'bank.insufficient_funds' }), /Unverified: .*Would fail now.* left/);
  const late = queue({
    code: 'gov.not_voting',
    deadline: { passed: true, cause: 'vote', timeMs: 1 },
  });
  assert.match(late, /Unverified: .*Cannot succeed: the vote has ended/);
  assert.doesNotMatch(late, /Would fail| left/);
});

test('an approval states the committee’s storage deposit', async () => {
  const to = session.chain.depositAccount;
  const events = [{ type: 'transferred', from: crew, to, asset: 0, amount: '2000000' }];
  responses['motions/7/dry-run'] = { ...dryRun, events };
  const actions = [{ type: 'setProfile', name: 'Crew', statement: '', link: '' }];
  const { rows } = await reviewMotion({ id: 7, committee: crew, title: 'May', actions });
  assert.match(mainText(terms(rows)), /Storage deposit.*2 ALT.*Paid by the committee/);
});

test('a self-governed committee appears in full wherever a member signs', async () => {
  const { openingRows } = await module('components/intents');
  const committee = address(204);
  responses.labels = { items: [{ address: committee, kind: 'committee', name: 'works' }] };
  await loadLabels([committee]);
  const motion = { id: 7, title: 'May', committee, author: sender, threshold: 2, deposit: '5' };
  const votes = { approvals: [], rejections: [], awaiting: [] };
  const record = { ...motion, ...votes, status: 'open', expiresMs: 1 };
  const data = { record, steps: [], isWhole: true, deed: { sender, actions: [], back: ['', ''] } };
  for (const screen of [
    terms(openingRows([{ ...motion, expires: 60_000 }])),
    view({ data, state: {}, query: new URLSearchParams() }),
  ])
    assert.ok(mainText(screen).includes(`${committee} (committee, self-declared)`));
});

test('a motion explains withdrawal, and offers its link while open', () => {
  const motion = { id: 7, title: 'May', committee: crew, author: sender, deposit: '5000000' };
  const votes = { approvals: [], rejections: [], awaiting: [], threshold: 2, expiresMs: 1 };
  const screen = (status) => {
    const data = { record: { ...motion, ...votes, status }, steps: ['withdraw'] };
    return mainText(view({ data, state: {}, query: new URLSearchParams() }));
  };
  assert.match(screen('open'), /All motions.*Withdraw motion.*Copy link/);
  assert.match(screen('voided'), /Withdraw motion.*refunds your deposit of 5 ALT/);
  assert.doesNotMatch(screen('voided'), /Copy link/);
});

test('a committee without funds says so, and offers a budget while it can act', async () => {
  const screen = await module('screens/committee');
  const page = (balances, changes, proposed = []) => {
    const data = {
      committee: { address: crew, name: 'crew', members, threshold: 1, ...changes },
      queue: { motions: [] },
      history: { items: [] },
      account: { address: crew, balances },
      streams: [],
      proposed,
    };
    return markup(screen.view({ data, query: new URLSearchParams() }));
  };
  assert.doesNotMatch(page([], {}, [9]), /Propose a budget/);
  assert.match(page([], {}, [9]), /budget awaits.*proposals\/9/s);
  assert.match(page([]), new RegExp(`has no funds.*propose/budget\\?manager=${crew}`, 's'));
  assert.doesNotMatch(page([{ amount: '1', symbol: 'alt', decimals: 6 }]), /has no funds/);
  for (const changes of [{ frozen: true }, { termEnded: true }])
    assert.doesNotMatch(page([], changes), /Propose a budget/);
});

test('a link pays from an unjoined committee only after a button has chosen it', async (context) => {
  const kept = new Map();
  const value = { getItem: (key) => kept.get(key), setItem: (key, text) => kept.set(key, text) };
  Object.defineProperty(globalThis, 'sessionStorage', { value, configurable: true });
  context.after(() => delete globalThis.sessionStorage);
  const listed = [{ account: sender, active: false }];
  responses.committees = ({ member }) => ({
    items: member ? [{ name: 'crew', address: crew, members: listed, queue: [] }] : [],
  });
  responses.streams = { items: [] };
  await session.learnCommittees(0);
  await session.refreshActiveAccount('own');
  await assert.rejects(session.actorFor(crew), /has not joined/);
  await session.chooseCommittee(session.membershipIn(crew));
  assert.equal(await session.actorFor(crew), crew);
  assert.equal(session.me.address, sender);
  await assert.rejects(session.actorFor(other), /has not joined/);
});

test('an active committee’s lack of stake is not the member’s', async (context) => {
  const { mine } = await module('components/proposals');
  await session.refreshActiveAccount(session.membershipIn(crew).id);
  context.after(() => session.refreshActiveAccount('own'));
  assert.match(
    mainText(mine({ mine: { power: '0', lent: [] } })),
    /^Committee crew had no voting power/,
  );
});
