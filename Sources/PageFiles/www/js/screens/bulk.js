// Reviews and sends a list of payments or invitations, in as many transactions as it needs.

import { actionsOf, isStarted } from '../client/bulk/journal.js';
import { planBatch, runStatus, sendBatch } from '../client/bulk/sender.js';
import { toBase64, utf8 } from '../client/bytes.js';
import { splitStorageCosts } from '../client/fees.js';
import { exactDuration, inUnits } from '../client/format.js';
import { lie, unitOf } from '../client/light/seal.js';
import { writeCSV } from '../client/lists/csv.js';
import { Problem, contact, get, pageProblem } from '../client/node.js';
import { chain } from '../client/session.js';
import { totalAmount } from '../client/streams.js';
import * as wire from '../client/wire.js';
import { allFields } from '../components/details.js';
import { html } from '../components/dom.js';
import { likenesses, paymentsIn } from '../components/intents.js';
import { outcomeNotice } from '../components/outcome.js';
import {
  bdi,
  bold,
  button,
  caution,
  column,
  copy,
  heading,
  icon,
  inFull,
  link,
  listed,
  note,
  numbered,
  paragraph,
  paragraphs,
  save,
  section,
  small,
  soft,
  terms,
  trouble,
  userText,
} from '../components/parts.js';
import { contractWarning } from '../components/recipients.js';
import { amountOf, totals } from '../components/say.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../client/bulk/journal.js').Run} Run */
/** @typedef {import('../client/bulk/journal.js').Batch} Batch */
/** @typedef {import('../client/bulk/journal.js').BulkRow} BulkRow */

/** @typedef {import('../client/bulk/sender.js').BatchStatus} BatchStatus */
/** @typedef {Fields & {run: Run, statuses: BatchStatus[], plans: Fields[]}} Data */
/** @typedef {Fields & {data: Data}} Page */

/**
 * Each dry run covers one batch, so only the total shows whether the list would stop halfway.
 * @type {(sender: string, actions: Fields[], costs: bigint) => Promise<void>}
 */
async function checkFunds(sender, actions, costs) {
  const { stream, asset: streamAsset } = actions[0];
  /** @type {Fields[]} */
  const funds = stream
    ? [{ asset: streamAsset, amount: (await get(`streams/${stream}`)).managed.available }]
    : (await get(`accounts/${sender}`)).balances;
  for (const { asset, amount } of funds) {
    const needed =
      totalAmount(actions.filter((each) => (each.asset ?? 0) === asset)) +
      (stream || asset ? 0n : costs);
    if (needed <= BigInt(amount)) continue;
    const unit = await unitOf(asset);
    throw pageProblem(
      'funds',
      `This list needs ${inUnits(needed, unit)}, but only ${inUnits(amount, unit)} is available.`,
    );
  }
}

/** @type {(run: Run, statuses: BatchStatus[]) => Promise<Fields>} */
async function dryRun(run, statuses) {
  const unsigned = run.batches.filter((_, at) => statuses[at].stage === 'unsigned');
  const plans = [];
  let [fee, deposit] = [0n, 0n];
  for (const batch of unsigned) {
    const planned = await planBatch(run, batch);
    plans[run.batches.indexOf(batch)] = planned;
    fee += planned.transaction.maxFee;
    deposit += splitStorageCosts(planned.simulation.events, planned.transaction, chain).deposit;
  }
  if (!unsigned.length) return { plans };
  await checkFunds(run.sender, actionsOf(unsigned), fee + deposit);
  const payments = paymentsIn(actionsOf(unsigned));
  return {
    plans,
    fee,
    deposit,
    warning: await contractWarning(payments),
    alike: await likenesses(
      run.sender,
      payments.map(({ recipient }) => recipient),
    ),
  };
}

/** @param {string} id */
async function inspect(id) {
  const { run, statuses } = await runStatus(id);
  const review = await dryRun(run, statuses).catch((problem) => {
    if (!(problem instanceof Problem)) throw problem;
    return { problem, plans: [] };
  });
  return { run, statuses, ...review };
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
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    page.set({ problem });
  }
  page.data = await inspect(run.id).catch((problem) => ({ ...page.data, problem }));
  page.set({ progress: null });
  document.getElementById('result')?.focus();
}

/** @param {Run} run */
const isInviting = ({ batches }) => batches[0].rows[0].action.type === 'createInvitation';

/** @param {Page} page */
function linkDownload({ id, set, data: { run } }) {
  const links = JSON.parse(sessionStorage.getItem(`links.${id}`) ?? 'null');
  if (!links)
    return soft('This tab does not have the links. Use the file that you saved, or start again.');
  const download = () => {
    save(`invitations-${id.slice(0, 8)}.csv`, writeCSV(links));
    set({ isSaved: true });
  };
  return caution(
    'care',
    'Save the links before you fund them.',
    'They are lost when this tab closes. Anyone with a link can use it, so send it privately.',
    paragraph(
      [
        button('Download links', download),
        links.length === 2 && run.batches[0].paidBy && copy(links[1].at(-1), 'Copy link', 'plain'),
      ],
      'row',
    ),
  );
}

/** @param {Page} page */
function controls(page) {
  const {
    state,
    data: { run, statuses, plans, problem },
  } = page;
  if (statuses.every(({ stage }) => stage === 'paid')) {
    return note(
      '',
      'check',
      paragraphs(
        isInviting(run)
          ? [bold('All invitations are funded'), 'You can send out the links now.']
          : [
              bold('This list is paid in full'),
              'To pay the same rows again, use a different public note.',
            ],
      ),
    );
  }
  if (problem) return trouble(problem);
  if (
    !statuses.some(
      ({ stage }, at) => stage === 'unsigned' || (stage === 'signed' && !run.batches[at].isShared),
    )
  ) {
    return null;
  }
  const needsLinks = isInviting(run) && !state.isSaved && !run.batches.some(isStarted);
  const label = plans.some(({ isWhole }) => !isWhole) ? 'Sign and share' : 'Sign and send';
  return [
    state.problem && trouble(state.problem),
    html`<p><button class="button" @click="${() => sendAll(page)}"
      ?disabled="${state.progress || needsLinks || contact.isLost || lie}">
      ${state.progress ?? label}</button></p>`,
    small('If you are interrupted, continue in this browser: it remembers which rows are paid.'),
  ];
}

/** @type {(batch: Batch, status: BatchStatus) => unknown} */
function batchStatus({ isShared, paidBy }, { stage, outcome }) {
  if (outcome) return outcomeNotice(outcome);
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

/** @param {BulkRow} row */
const rowView = ({
  label,
  action: { to, amount, asset },
}) => html`<span class="soft">${bdi(label)}</span><p>${to && inFull(to)}</p>
    <span>${amountOf(amount, asset)}</span>`;

/** @param {Page} page */
export function view(page) {
  const { run, statuses, fee, deposit, warning, alike = [] } = page.data;
  /** @type {any[]} */
  const actions = actionsOf(run.batches);
  const paid = actionsOf(run.batches.filter((_, at) => statuses[at].stage === 'paid')).length;
  const { stream, expires } = actions[0];
  const plural = actions.length === 1 ? '' : 's';
  return [
    column(
      expires
        ? heading(
            `Fund ${actions.length} invitation${plural}`,
            '',
            link('invitations', 'Back to the invitations'),
          )
        : heading(
            `Send ${actions.length} payment${plural}`,
            '',
            link('wallet', 'Back to the wallet'),
          ),
      warning,
      terms([
        ['Total', bold(totals(actions)), run.notes.join(' ')],
        paid > 0 && ['Paid so far', `${paid} of ${actions.length} rows`],
        stream && ['Paid from', numbered('stream', stream)],
        run.memo && ['Public note', userText(run.memo)],
        ...alike,
        fee && ['Fees', `${chain.exact(fee)} at most`],
        deposit > 0n && ['Storage deposits', chain.exact(deposit)],
        expires
          ? [
              'Valid for',
              exactDuration(expires),
              'You can cancel an invitation until it is accepted.',
            ]
          : ['Irreversible', 'Check every row below. Only the recipients can return the tokens.'],
        ['Signing account', inFull(run.sender)],
      ]),
      expires && linkDownload(page),
      html`<div id="result" class="stack" tabindex="-1">${sharedFiles(page.data)}
        ${controls(page)}</div>`,
    ),
    run.batches.map((batch, at) =>
      section(
        `batch${at}`,
        `Transaction ${at + 1} of ${statuses.length}`,
        [listed('voices small', batch.rows, rowView), allFields(wire.actions, actionsOf([batch]))],
        batchStatus(batch, statuses[at]),
      ),
    ),
  ];
}
