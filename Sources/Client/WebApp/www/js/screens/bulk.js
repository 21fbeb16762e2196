// Reviews and sends a list of payments or invitations, in as many transactions as it needs.

import { Problem, feeCeiling, toBase64, utf8, wire } from '../client/index.js';
import { actionsOf, attemptOf, isInviting, isStarted, rowsOf } from '../model/bulk/journal.js';
import { refuseRepeats, unfinishedBeside } from '../model/bulk/overlap.js';
import {
  abandonAttempt,
  batchActions,
  checkFunds,
  planBatch,
  runStatus,
  sendBatch,
} from '../model/bulk/sender.js';
import { lie, unitOf } from '../model/light/seal.js';
import { writeCSV } from '../model/lists/csv.js';
import { contact, get, pageProblem } from '../model/node.js';
import { chain, membershipIn } from '../model/session.js';
import { withStorageLock } from '../model/storage.js';
import { exactDuration } from '../model/text/format.js';
import { loadLabels } from '../model/text/labels.js';
import { explainShortfall, fundingAdvice, splitStorageCosts } from '../components/costs.js';
import { budgetShortfall, totalAmount } from '../model/treasury/streams.js';
import { allFields } from '../components/details.js';
import { html } from '../components/dom.js';
import { clearDraft } from '../components/drafts.js';
import { listTrouble, nameList, runLinks } from '../components/earlier-lists.js';
import {
  likenesses,
  lookalikeProblem,
  openingLabel,
  openingRows,
  paymentsIn,
} from '../components/intents.js';
import { largestPayments, rowView } from '../components/list-review.js';
import { outcomeNotice, statementLink, submissionTrouble } from '../components/outcome.js';
import {
  bold,
  button,
  caution,
  column,
  copy,
  folded,
  heading,
  icon,
  link,
  listed,
  nodeWarnings,
  newMemberHint,
  note,
  numbered,
  paragraph,
  paragraphs,
  save,
  section,
  small,
  soft,
  streamName,
  terms,
  userText,
  whoAt,
  replacedKeyWarning,
} from '../components/parts.js';
import { contractWarning, streamWarnings } from '../components/recipients.js';
import { totals } from '../components/say.js';
import { waitStanding, waitText } from '../components/waiting.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../model/bulk/journal.js').Run} Run */
/** @typedef {import('../model/bulk/journal.js').Batch} Batch */

/** @typedef {import('../model/bulk/status.js').BatchStatus} BatchStatus */
/** @typedef {Fields & {run: Run, statuses: BatchStatus[], plans: Fields[]}} Data */
/** @typedef {Fields & {data: Data}} Page */

const INVITATIONS_LISTED_MAX = 10;

/** @type {(run: Run) => number | undefined} */
const budgetOf = ({ budget, batches }) => budget ?? batches[0].rows[0].action.stream;

/**
 * Precedes the dry runs, whose error does not say when the budget will have enough.
 * @type {(run: Run, actions: Fields[]) => Promise<void>}
 */
async function checkBudget(run, actions) {
  if (!budgetOf(run) || !actions.length) return;
  const budget = await get(`streams/${budgetOf(run)}`);
  const [unit, delay] = [await unitOf(budget.asset), membershipIn(run.sender)?.delay];
  const shortfall = budgetShortfall(budget, totalAmount(actions), unit, delay);
  if (shortfall) throw pageProblem('funds', shortfall);
}

/** @type {(run: Run, statuses: BatchStatus[]) => Promise<Fields>} */
async function dryRun(run, statuses) {
  const unsigned = run.batches.filter((_, at) => statuses[at].stage === 'unsigned');
  await withStorageLock(() => refuseRepeats(run, rowsOf(unsigned)));
  await checkBudget(run, actionsOf(unsigned));
  const alike = await likenesses(run.sender, actionsOf(unsigned));
  if (alike.length) return { plans: [], alike, problem: lookalikeProblem(alike) };
  const plans = [];
  let [fee, ceiling, deposit] = [0n, 0n, 0n];
  for (const batch of unsigned) {
    const planned = await planBatch(run, batch);
    plans[run.batches.indexOf(batch)] = planned;
    fee += planned.transaction.maxFee;
    ceiling += feeCeiling(planned.transaction);
    deposit += splitStorageCosts(planned.simulation.events, planned.transaction, chain).deposit;
  }
  if (!unsigned.length) return { plans };
  const motions = plans.flatMap(({ motion }) => motion ?? []);
  await checkFunds(run.sender, budgetOf(run) ? [] : actionsOf(unsigned), fee + deposit, motions);
  const payments = paymentsIn(actionsOf(unsigned));
  return {
    plans,
    fee: ceiling,
    deposit,
    motions,
    warning: [await contractWarning(payments), motions.map(nodeWarnings)],
  };
}

/** @param {string} id */
async function inspect(id) {
  const { run, statuses } = await runStatus(id);
  await loadLabels([budgetOf(run) ?? []].flat());
  const review = await dryRun(run, statuses).catch((problem) => {
    if (!(problem instanceof Problem)) throw problem;
    return { problem, plans: [] };
  });
  return { run, statuses, unfinished: unfinishedBeside(run), ...review };
}

/**
 * Loads once, so that nothing changes while the user reads the review.
 * @param {Fields} page
 */
export const load = ({ id, data }) => data ?? inspect(id);

/** @param {Fields} page */
async function sendAll(page) {
  const { run, plans } = page.data;
  try {
    for (const index of run.batches.keys()) {
      page.set({ progress: `Transaction ${index + 1} of ${run.batches.length}…`, problem: null });
      if (page.isOpen() && !lie) await sendBatch(run.id, index, plans[index]);
    }
    if (page.isOpen()) clearDraft(page);
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    page.set({ problem });
  }
  await inspectAgain(page);
}

/** @param {Fields} page */
async function inspectAgain(page) {
  page.set({ progress: 'Checking…' });
  page.data = await inspect(page.id).catch((problem) => ({ ...page.data, problem }));
  page.set({ progress: null });
  document.getElementById('result')?.focus();
}

/**
 * The rows of the links file. Release 0.3 kept them only in the tab that created them.
 * @type {(run: Run) => string[][] | null}
 */
const linksOf = ({ id, titles, batches }) =>
  titles
    ? [titles, ...rowsOf(batches).map(({ cells = [] }) => cells)]
    : JSON.parse(sessionStorage.getItem(`links.${id}`) ?? 'null');

/** @param {Page} page */
function linkDownload({ set, data: { run } }) {
  const [links, name] = [linksOf(run), `invitations-${run.id.slice(0, 8)}.csv`];
  if (!links) {
    return caution(
      'care',
      'This browser does not have these links.',
      `They are only in the file ${name}. If you have lost it, fund nothing more here: cancel the
      funded invitations, then choose your list again.`,
    );
  }
  const download = () => {
    save(name, writeCSV(links));
    set({ isSaved: true });
  };
  return caution(
    'care',
    run.batches.some(isStarted)
      ? 'Keep a copy of the links.'
      : 'Save the links before you fund them.',
    `They are lost when ${run.titles ? 'this site’s data is cleared' : 'this tab closes'}. Anyone
    with a link can use it, so send it privately.`,
    paragraph(
      [
        button('Download links', download),
        links.length === 2 && run.batches[0].paidBy && copy(links[1].at(-1), 'Copy link', 'plain'),
      ],
      'row',
    ),
  );
}

/**
 * How this run relates to the sender's other runs.
 * @param {Data} data
 */
function otherRuns({ run: { skipped = [], movedRows }, unfinished }) {
  return [
    skipped.length > 0 &&
      caution(
        'care',
        `Already invited from this browser, so skipped: ${skipped.length}.`,
        `Their links belong to an earlier list and are not in this list’s file. For everyone else,
        use this list’s file.`,
        [
          nameList(skipped.map(({ label }) => label)),
          runLinks([...new Set(skipped.map(({ run }) => run))]),
        ],
      ),
    movedRows &&
      soft(`A later list took over ${movedRows} of this list’s rows. They are not shown.`),
    unfinished.length > 0 &&
      caution(
        'care',
        'Another list from this account is unfinished.',
        'If this list repeats it, finish that one instead.',
        runLinks(unfinished.map((/** @type {Run} */ { id }) => id)),
      ),
  ];
}

/** @param {Data} data */
function motionNotice({ run, statuses }) {
  const isSingle = run.batches.length === 1;
  const links = run.batches.flatMap(({ motion }, at) =>
    statuses[at].motionStatus === 'open'
      ? link(`motions/${motion}`, isSingle ? 'See the motion' : `See motion ${motion}`)
      : [],
  );
  const waits = statuses.some(({ openMotion }) => openMotion?.delay || openMotion?.wait);
  return (
    links.length > 0 &&
    note('care', 'clock', [
      paragraphs([
        bold(isSingle ? 'Motion opened' : 'Motions opened'),
        waits
          ? 'Nothing in a motion is paid until it is approved, has waited and is executed.'
          : 'Nothing in a motion is paid until the committee approves and executes it.',
      ]),
      newMemberHint(run.sender),
      paragraph(links, 'row'),
    ])
  );
}

/** @param {BatchStatus} status */
const isSettled = ({ stage, motionStatus = 'executed' }) =>
  stage === 'paid' && motionStatus === 'executed';

/**
 * Whether a batch is approved, but neither paid nor free to pay again.
 * @param {BatchStatus} status
 */
const isQueued = ({ openMotion }) => Boolean(openMotion && waitStanding(openMotion));

/**
 * A committee's member pays the fees and deposits, so either account can be short.
 * @type {(problem: Fields, run: Run) => Fields}
 */
const explained = (problem, { sender }) =>
  problem.missing
    ? { ...problem, message: problem.message, hint: fundingAdvice(problem.payer, problem.missing) }
    : explainShortfall(problem, [sender, membershipIn(sender)?.member]);

/** @param {Page} page */
function sendingTrouble({ state: { problem }, data: { statuses } }) {
  const isOpen = problem.status && statuses.some(({ stage }) => !/^(unsigned|paid)$/.test(stage));
  return isOpen ? submissionTrouble(problem) : listTrouble(problem);
}

/** @param {Page} page */
function controls(page) {
  const {
    state,
    data: { run, statuses, plans, problem, motions },
  } = page;
  if (statuses.every(isSettled)) {
    return note(
      '',
      'check',
      paragraphs(
        isInviting(run)
          ? [bold('All invitations are funded'), 'You can send out the links now.']
          : [
              bold('This list is paid in full'),
              'Nothing is left to pay. A new payment to the same people needs its own note.',
            ],
      ),
    );
  }
  if (problem) {
    return [
      listTrouble(explained(problem, run)),
      html`<p><button class="button" @click="${() => inspectAgain(page)}"
        ?disabled="${state.progress}">${state.progress ?? 'Check again'}</button></p>`,
    ];
  }
  if (
    !statuses.some(
      ({ stage }, at) => stage === 'unsigned' || (stage === 'signed' && !run.batches[at].isShared),
    )
  ) {
    return motionNotice(page.data);
  }
  const needsLinks = isInviting(run) && !state.isSaved && !run.batches.some(isStarted);
  const label = plans.some(({ isWhole }) => !isWhole)
    ? 'Sign and share'
    : (openingLabel(motions?.[0]) ?? 'Sign and send');
  return html`${plans.some(({ isKeyMissing }) => isKeyMissing) && replacedKeyWarning()}
    <p><button class="button" @click="${() => sendAll(page)}"
    ?disabled="${state.progress || needsLinks || contact.isLost || lie}">
    ${state.progress ?? label}</button></p>`;
}

/** @type {(run: Run, batch: Batch, status: BatchStatus) => unknown} */
function batchStatus({ sender }, batch, status) {
  const { stage, outcome, motionStatus } = status;
  const { isShared, paidBy, motion, restart } = batch;
  if (stage === 'blocked') return soft('Outcome unknown.');
  if (isQueued(status))
    return paragraph([
      'Queued in ',
      numbered('motion', motion),
      '. ',
      waitText(Object(status.openMotion)),
    ]);
  if (motionStatus)
    return paragraph(['Status of ', numbered('motion', motion), `: ${motionStatus}.`]);
  if (outcome) return outcomeNotice(outcome);
  if (restart === 'undone') return soft('Undone by the chain restart. Not signed again yet.');
  if (restart === 'kept')
    return paragraph([icon('check', 'good'), ' Paid before the restart. ', statementLink(sender)]);
  if (stage === 'paid')
    return paragraph([
      icon('check', 'good'),
      ' Paid. ',
      paidBy && link(`txs/${paidBy}`, 'Details'),
    ]);
  if (stage === 'unsigned') return soft('Not signed yet.');
  if (!isShared) return soft('Signed, but not confirmed. Sending it again cannot pay twice.');
  return soft('Waiting for the other signers.');
}

/** @type {(page: Page, index: number) => unknown} */
function unprovenNotice(page, index) {
  const { run, statuses } = page.data;
  const [batch, { canAbandon, predatesRestart }] = [run.batches[index], statuses[index]];
  if (predatesRestart) {
    return caution(
      'care',
      `Transaction ${index + 1} may have been paid before the chain restart.`,
      `Nothing is sent for its rows. Look for them in the statement, and pay any that are missing in
      a new list with its own note.`,
      paragraph(statementLink(run.sender)),
    );
  }
  const abandon = async () => {
    page.set({ problem: null });
    await abandonAttempt(run.id, attemptOf(batch)).catch((problem) => page.set({ problem }));
    await inspectAgain(page);
  };
  const claim = canAbandon
    ? 'The node reports that it paid nothing, but this cannot be verified.'
    : 'Its outcome cannot be verified.';
  return caution(
    'care',
    `Transaction ${index + 1} may have been paid.`,
    `${claim} Check the account’s history on another node, or you could pay these rows twice.`,
    paragraph(
      [
        batch.motion
          ? link(`motions/${batch.motion}`, 'See the reported motion')
          : batch.paidBy && link(`txs/${batch.paidBy}`, 'See the reported transaction'),
        canAbandon && !page.state.progress && button('Treat these rows as unpaid', abandon),
      ],
      'row',
    ),
  );
}

/** @param {Data} data */
function sharedFiles({ run, statuses }) {
  const links = run.batches.flatMap(({ file, isShared }, at) =>
    isShared && statuses[at].stage === 'signed'
      ? link(`sign?file=${toBase64(utf8(file))}`, `Open transaction ${at + 1}`, 'button plain slim')
      : [],
  );
  return (
    links.length > 0 &&
    note('care', 'clock', [
      paragraph('Open each transaction, and share it with the other signers.'),
      paragraph(links, 'row'),
    ])
  );
}

/** @param {Run} run */
function backLink(run) {
  if (budgetOf(run)) return link(`streams/${budgetOf(run)}`, 'Back to the budget');
  return membershipIn(run.sender)
    ? link(`committees/${run.sender}`, 'Back to the committee')
    : link('wallet', 'Back to the wallet');
}

/** @param {Data} data */
function batchSections({ run, statuses }) {
  // Invitations have no addresses to check.
  const isFolded = isInviting(run) && rowsOf(run.batches).length > INVITATIONS_LISTED_MAX;
  return run.batches.map((batch, at) => {
    const rows = listed('payees', batch.rows, rowView);
    return section(
      `batch${at}`,
      `Transaction ${at + 1} of ${statuses.length}`,
      isFolded ? folded(`${batch.rows.length} invitations`, rows) : rows,
      batchStatus(run, batch, statuses[at]),
    );
  });
}

/** @param {Page} page */
export function view(page) {
  const { run, statuses, fee, deposit, warning, alike = [], motions = [] } = page.data;
  /** @type {any[]} */
  const actions = actionsOf(run.batches);
  const paid = actionsOf(run.batches.filter((_, at) => isSettled(statuses[at]))).length;
  const queued = actionsOf(run.batches.filter((_, at) => isQueued(statuses[at]))).length;
  const [{ expires }, stream] = [actions[0], budgetOf(run)];
  // Payees come before the button that signs for them, but after a result or an error.
  const isReview = !expires && page.data.plans.length > 0;
  const plural = actions.length === 1 ? '' : 's';
  return [
    column(
      expires
        ? heading(
            `Fund ${actions.length} invitation${plural}`,
            '',
            link('invitations', 'Back to the invitations'),
          )
        : heading(`Send ${actions.length} payment${plural}`, '', backLink(run)),
      warning,
      isReview && !motions.length && streamWarnings(paymentsIn(actions)),
      otherRuns(page.data),
      terms([
        ['Total', bold(totals(actions)), run.notes.join(' ')],
        paid > 0 && ['Paid so far', `${paid} of ${actions.length} rows`],
        queued > 0 && ['Queued', `${queued} of ${actions.length} rows`],
        stream && [
          'Paid from',
          link(`streams/${stream}`, streamName('Budget', stream)),
          expires && 'Unused invitations are refunded to its manager, not to the budget.',
        ],
        run.memo
          ? ['Public note', userText(run.memo)]
          : motions.length === 1 && ['Motion title', userText(motions[0].title)],
        ...alike,
      ]),
      !expires && largestPayments(rowsOf(run.batches)),
      terms([
        ...openingRows(motions),
        deposit > 0n && ['Storage deposits', chain.exact(deposit)],
        expires
          ? [
              'Valid for',
              exactDuration(expires),
              'You can cancel an invitation until it is accepted.',
            ]
          : ['Irreversible', 'Check every address below.'],
        [
          run.batches[0].motion && !motions.length ? 'Committee' : 'Signing account',
          whoAt(motions[0]?.member ?? run.sender, null),
        ],
      ]),
      expires && linkDownload(page),
      isReview && batchSections(page.data),
      run.batches.length > 1 &&
        paid < actions.length &&
        small('If you are interrupted, continue in this browser: no other knows what is paid.'),
      html`<div id="result" class="stack" tabindex="-1">${sharedFiles(page.data)}
        ${statuses.map(({ stage }, at) => stage === 'blocked' && unprovenNotice(page, at))}
        ${page.state.problem && !page.data.problem && sendingTrouble(page)}
        ${controls(page)}</div>`,
      folded(
        `Details${fee ? ` and fees (at most ${chain.exact(fee)})` : ''}`,
        small('Names from your file stay in this browser. Only the addresses decide who is paid.'),
        run.batches.map((batch, at) =>
          allFields(wire.actions, batchActions(run, batch), `All fields of transaction ${at + 1}`),
        ),
      ),
    ),
    !isReview && batchSections(page.data),
  ];
}
