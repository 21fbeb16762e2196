// The review of a new proposal, a revision or an objection to a waiting motion.

import {
  followUpCeiling,
  isObjectionable,
  isRanked,
  mainSuspension,
  needsSuspension,
  optionsOf,
  outflowsIn,
  sleep,
  suspensionDraft,
  suspensionsToSupport,
} from '../client/index.js';
import { requireLoaded } from '../model/governance/attachments.js';
import { proposalFile } from '../model/governance/draft.js';
import {
  REVISIONS_MAX,
  choiceNoun,
  choicesOf,
  depositTopUp,
  isCumulative,
  isCharterPoll,
  isSeating,
  isSuspension,
  mayGetSecondCall,
  roundOf,
} from '../model/governance/governance.js';
import {
  hasVotedYes,
  loadUnusual,
  provenProposal,
  provenWeight,
} from '../model/governance/proposals.js';
import { ballot } from '../model/governance/tally.js';
import { learnCode, motionOf, unitOf, verified } from '../model/light/seal.js';
import { get, pageProblem } from '../model/node.js';
import { chain, me } from '../model/session.js';
import {
  asTyped,
  date,
  duration,
  exactDuration,
  grouped,
  ratioPercent,
  spanText,
} from '../model/text/format.js';
import { plan, submitFollowUp } from '../model/transactions/transaction.js';
import { draftOf } from '../components/forms.js';
import { paymentsIn } from '../components/intents.js';
import { proposalText } from '../components/markdown.js';
import { bidWarnings, optionCards } from '../components/options.js';
import {
  bold,
  button,
  caution,
  goTo,
  link,
  nodeWarnings,
  note,
  numbered,
  paragraph,
  paragraphs,
  quoted,
  userText,
  who,
} from '../components/parts.js';
import {
  REASON_CHARACTERS_MAX,
  foldedChanges,
  openingNotices,
  outflowWarning,
  seatingNotices,
} from '../components/proposals.js';
import { contractWarning } from '../components/recipients.js';
import {
  effects,
  particulars,
  payeeNames,
  refund,
  series,
  totals,
  trackName,
} from '../components/say.js';
import { sure } from '../components/verification.js';

/** @typedef {Record<string, any>} Fields */

/** @type {(draft: Fields, deposit: string) => Fields} */
function submission(draft, deposit) {
  const action = { options: [], discuss: 0, ...draft, deposit };
  if (draft.proposal) return { ...action, type: 'reviseProposal' };
  if (draft.discuss || isRanked(draft)) return { ...action, type: 'propose' };
  return { ...action, type: draft.documents?.length ? 'proposeWithDocuments' : 'submitProposal' };
}

/**
 * A dry run uses the minimum deposit, a fifth. If the account cannot pay even that, the shortfall
 * must still be that of the deposit which the user chose.
 * @type {(problem: Fields, draft: Fields, minimum: string) => Fields}
 */
export function forChosenDeposit(problem, draft, minimum) {
  const { code, facts } = problem;
  const isShort = code === 'bank.insufficient_funds' && facts?.needed?.value === minimum;
  if (!isShort || draft.isMinimumDeposit || isSuspension(draft)) return problem;
  const text = chain.exact(minimum);
  // A revision's minimum is less what it has deposited, so the full top-up is unknown.
  const needed = draft.proposal ? minimum : `${BigInt(minimum) * 5n}`;
  return Object.assign(problem, {
    facts: { ...facts, needed: { ...facts.needed, value: needed } },
    remedy: draft.proposal
      ? `${text} reaches only the minimum deposit; the full amount needs more.`
      : `The minimum deposit of ${text} is also more than is available.`,
  });
}

/**
 * Only the ledger knows the track and the deposit, so they come from a dry run.
 * @param {Fields} draft
 */
async function tried(draft) {
  /** @param {string} deposit */
  const trial = async (deposit) => {
    const { simulation } = await plan(draft.sender ?? me.address, [submission(draft, deposit)]);
    const {
      proposals: [proposal],
      warnings = [],
    } = simulation;
    return { proposal, warnings, deposited: BigInt(proposal.deposit.sum) - BigInt(deposit) };
  };
  return trial(draft.proposal ? '0' : '1').catch((problem) => {
    if (problem.code !== 'gov.deposit_too_low') throw problem;
    const minimum = problem.facts.minimum.value;
    return trial(minimum).catch((error) => Promise.reject(forChosenDeposit(error, draft, minimum)));
  });
}

/** @param {import('../client/index.js').Rules} rules */
const thresholdText = ({ quorum, approve, minYes }) =>
  `${ratioPercent(quorum)} of eligible stake must take part, and more than ${ratioPercent(approve)}
  of the non-abstaining votes must be Yes.${
    minYes.numerator > 0 ? ` Yes also needs ${ratioPercent(minYes)} of eligible stake.` : ''
  }`;

/** @type {(track: string, actions: Fields[], election?: Fields) => string} */
function trackReason(track, actions, election) {
  if (election?.restructures) return ', tightened by “constitution” for a restructuring';
  if (isCharterPoll({ actions })) return ', which a charter amendment needs';
  if (isSuspension({ actions })) return ', which also decides the recall of a budget';
  if (track === 'constitution' && actions.some(({ name }) => name === 'gov.committeeDelay')) {
    return ': a shorter delay leaves holders less time to object';
  }
  if (actions.some(isSeating)) {
    return ', tightened by every track that gave the committee funds or a role';
  }
  if (track === 'constitution' && actions.some(({ name }) => name === 'staking.maxValidators')) {
    return ': with fewer validator seats, less stake can halt or control the chain';
  }
  if (track === 'constitution' && actions.some(({ name }) => name === 'staking.minValidators')) {
    return ': jailed validators keep their seats while the set would be below its minimum';
  }
  if (actions.some(({ type }) => type === 'setParameter')) return ', which governs this parameter';
  return actions.some(({ type }) =>
    ['spend', 'stream', 'mint', 'budget', 'grant', 'vesting', 'fundingRound'].includes(type),
  )
    ? `. The amount’s share of the treasury sets the track: small up to 0.1%, medium up to 1%,
      large up to 10%, and constitution above that`
    : '';
}

/** @type {(proposal: Fields) => unknown[]} */
function votingRows(proposal) {
  const { rules, track, actions, election } = proposal;
  const doubled = rules.delay > 0 ? ' and a doubled timelock' : '';
  const source = isRanked(proposal)
    ? 'Ranking an option above None counts as Yes. The strictest rules of any option apply to all'
    : `This is the “${trackName(track)}” track${trackReason(track, actions, election)}`;
  const each =
    choicesOf(proposal) && !isCumulative(proposal)
      ? `Each ${choiceNoun(proposal)} must pass as its own Yes/No vote: `
      : '';
  return [
    [sure(null, 'Voting rules'), each + thresholdText(rules), `${source}.`],
    [
      'Low turnout',
      mayGetSecondCall(chain, { track, actions, options: proposal.options })
        ? `A vote with clear support may get a second call: one more period, with a reduced
          quorum${doubled}.`
        : 'This proposal fails without its full quorum.',
    ],
  ];
}

/** @param {Fields} proposal */
function editingRow({ discussion, revisions, election, actions }) {
  if (isSuspension({ actions })) {
    return [
      'Irreversible',
      'You cannot withdraw a suspension, because other holders may rely on it.',
    ];
  }
  if (election) {
    return [
      'Not editable',
      'You cannot revise an election, or cancel it once its vote has opened.',
      `You lose a fifth of the deposit if you cancel it during the nominations, or if fewer than
      ${election.threshold} candidates stand.`,
    ];
  }
  if (!discussion) {
    return [
      'Not editable',
      `The text is final. You can withdraw the proposal until its first voting period
      ends. If the vote has opened, you then lose the deposit.`,
    ];
  }
  return [
    'Revisions left',
    `${REVISIONS_MAX - revisions.count}, until ${date(discussion.revisableUntilMs)}`,
    'Every revision stays public. Withdrawing the draft costs a fifth of its deposit.',
  ];
}

/**
 * The CLI reads each option's actions, and the shared conditions, from a file of its own.
 * @param {Fields} draft
 */
function choiceCommand(draft) {
  const { title, body, conditions } = draft;
  /** @type {Record<string, Fields>} */
  const contents = {};
  const flags = optionsOf(draft).map(({ label, index, actions }) => {
    if (!actions.length && !conditions.length) return `--option=${label}`;
    contents[`option${index + 1}.json`] = { title: label, actions, conditions };
    return `--option=${label}=option${index + 1}.json`;
  });
  return { words: ['choice', title, ...flags, body && `--body=${body}`], contents };
}

/**
 * `gov propose round` gives all bids one stream period, and takes no conditions.
 * @type {(draft: Fields) => Promise<{words: unknown[], files: string[][]} | null>}
 */
async function roundCommand(draft) {
  const { title, body, actions, conditions } = draft;
  const round = roundOf(draft);
  if (!round || actions.length > 1 || conditions.length) return null;
  /** @type {Fields[]} */
  const bids = round.bids;
  const over = Number(bids[0].over);
  if (bids.some((bid) => Number(bid.over) !== over)) return null;
  const unit = await unitOf(round.asset);
  const rows = bids.map(
    ({ label, recipient, amount }) =>
      `"${label.replaceAll('"', '""')}",${recipient},${asTyped(amount, unit)}\n`,
  );
  const list = ['--csv=bids.csv', '--decimal-mark=point', over && `--over=${spanText(over)}`];
  const texts = [`--title=${title}`, body && `--body=${body}`];
  return {
    words: ['round', asTyped(round.budget, unit), ...list, ...texts],
    files: [['bids.csv', `name,address,amount\n${rows.join('')}`]],
  };
}

/** @type {(draft: Fields) => Promise<{words: unknown[], files: string[][]}>} */
async function fileCommand(draft) {
  const { words, contents } = isRanked(draft)
    ? choiceCommand(draft)
    : { words: ['custom', '--file', 'proposal.json'], contents: { 'proposal.json': draft } };
  const files = await Promise.all(
    Object.entries(contents).map(async ([name, content]) => [
      name,
      await proposalFile(content, { unitOf, entry: chain.entry }),
    ]),
  );
  return { words, files };
}

/** @type {(draft: Fields, deposit: bigint) => Promise<{command: string, files: string[][]}>} */
async function commandLine(draft, deposit) {
  const { documents = [], discuss, proposal, isMinimumDeposit } = draft;
  const { words, files } = (await roundCommand(draft)) ?? (await fileCommand(draft));
  words.push(
    ...documents.map((/** @type {Fields} */ { name }) => `--attach=${name}`),
    discuss && `--discuss=${spanText(discuss)}`,
    proposal && `--revises=${proposal}`,
    (proposal || isMinimumDeposit) && `--deposit=${chain.typed(deposit)}`,
  );
  return { command: `gov propose ${words.filter(Boolean).map(quoted).join(' ')}`, files };
}

export const propose = () => proposalReview(draftOf('propose'));

/** @param {Fields} draft */
async function proposalReview(draft) {
  const { title, body, documents = [], proposal: id, discuss, sender } = draft;
  requireLoaded(documents);
  const outline = {
    back: [`propose/${draft.kind}`, 'Back to the form'],
    title: id ? `Revise draft ${id}` : 'Submit proposal',
    lead: userText(title),
    sender,
  };
  /** @type {Fields} */
  const { proposal, warnings, deposited, problem } = await tried(draft).catch((error) => {
    if (error.status !== 422) throw error;
    return { problem: error };
  });
  if (problem) {
    const share = isSuspension(draft) ? 'the' : 'at least a fifth of the';
    const rule = `Submitting needs ${share} full deposit, in unstaked tokens.`;
    const terms = [['Deposit', rule, refund]];
    return { ...outline, problem, remedy: problem.remedy, terms, actions: [], command: [] };
  }
  await Promise.all(proposal.actions.map(learnCode));
  const required = BigInt(proposal.deposit.required);
  const deposit = depositTopUp(required, deposited, draft.isMinimumDeposit);
  const share =
    deposit !== required &&
    `, for a total of ${chain.exact(deposited + deposit)}.
    Voting requires ${chain.exact(required)}.`;
  const { delay } = await openingNotices({ track: proposal.track, actions: proposal.actions });
  const { restructuring, rosters } = await seatingNotices(proposal);
  const files = documents.map((/** @type {Fields} */ { name, length }) => [
    userText(name),
    `, ${grouped(length)} bytes`,
  ]);
  const cards = optionCards(proposal, ({ index, actions }) =>
    foldedChanges(proposal.optionDryRuns?.[index], actions),
  );
  const { rules, dryRun, actions } = proposal;
  const timelock = rules.delay > 0 && `, followed by a timelock of ${duration(rules.delay)}`;
  const minimum = chain.exact(depositTopUp(required, deposited, true));
  return {
    ...outline,
    next: id ? [`proposals/${id}`, 'See the proposal'] : ['proposals', 'See all proposals'],
    remedy: draft.canLowerDeposit ? `Or go back and choose the minimum deposit of ${minimum}.` : '',
    warning: [
      restructuring,
      outflowWarning(proposal),
      bidWarnings(proposal),
      await contractWarning(proposal.actions),
      nodeWarnings({ warnings }),
    ],
    terms: [
      [
        cards ? 'Options' : 'If it passes',
        [
          paragraphs(effects(proposal)),
          cards,
          particulars(proposal),
          rosters,
          foldedChanges(dryRun, actions),
        ],
      ],
      body && ['Description', proposalText(body)],
      files.length > 0 && [
        'Attachments',
        paragraphs(files),
        `They are uploaded once the proposal is final. If others must sign too, upload them
        yourself on the proposal’s page.`,
      ],
      discuss && [
        proposal.election ? 'Nominations' : 'Discussion',
        bold(exactDuration(discuss)),
        'Voting can open only afterwards.',
      ],
      delay && ['Delayed start', delay],
      ['Voting period', [bold(duration(rules.period)), timelock]],
      [id ? 'Deposit top-up' : 'Deposit', [bold(chain.exact(deposit)), share], refund],
    ],
    after: [editingRow(proposal)],
    details: votingRows(proposal),
    action: submission(draft, String(deposit)),
    documents: documents.filter((/** @type {Fields} */ each) => !each.isPublished),
    ...(await commandLine(draft, deposit)),
    done: id ? 'Draft revised' : 'Proposal submitted',
  };
}

// MARK: Objections
//
// An objection is a Yes vote on a committee's open suspensions. An objector who cannot join the
// motion's then opens one, in a separate transaction, so that its refusal cannot undo the ballots.

/** Under protocol version 6, a suspension opens in the block after its submission. */
const OPENING_POLL = { intervalMs: 500, countMax: 60 };

/** @type {(motion: any, voter: string, ids?: number[]) => Promise<Fields[]>} */
const openSuspensions = (motion, voter, ids) =>
  suspensionsToSupport(
    motion,
    (id) => /** @type {Promise<any>} */ (verified(provenProposal(id))),
    (id) => provenWeight(id, voter, { awaitsVerdict: true }),
    ids,
  );

/** @type {(proposal: Fields, reason: string) => Fields} */
const yesBallot = ({ id, contentHash }, reason) => ({
  type: 'castBallot',
  proposal: id,
  contentHash,
  weights: ballot('yes'),
  reason,
});

/** @param {Fields[]} proposals */
const proposalLinks = (proposals) => series(proposals.map(({ id }) => numbered('proposal', id)));

/** @param {Fields[]} proposals */
async function withoutYes(proposals) {
  const backed = await Promise.all(proposals.map(({ id }) => hasVotedYes(id)));
  return proposals.filter((_, index) => !backed[index]);
}

const noPower = () =>
  pageProblem(
    'no_power',
    'No suspension in which you have voting power is open for votes.',
    'The motion’s page shows what holds it.',
  );

/** @type {(proposed: number, motion: number) => unknown} */
const lateNotice = (proposed, motion) =>
  caution(
    'bad',
    `Proposal ${proposed} did not open while motion ${motion} was waiting, so it cannot hold the
    motion.`,
    ['You have not voted. To suspend the committee, vote on ', numbered('proposal', proposed), '.'],
  );

/**
 * Whether a motion is held now, and how many Yes votes the objector's suspension lacks for a hold.
 * @type {(id: number, main: number) => Promise<unknown>}
 */
async function holdText(id, main) {
  const { wait } = await verified(motionOf(id));
  if (!wait) return null;
  const { suspension, tally } = await verified(provenProposal(main));
  const missing = suspension.holding ? 0n : BigInt(suspension.needed) - BigInt(tally.yes);
  const isHeld = wait.heldBy != null;
  return [
    'The committee’s waiting motions are ',
    isHeld ? ['held until ', numbered('proposal', wait.heldBy), ' has ended.'] : 'not held yet.',
    missing > 0n && [
      ` ${chain.lacks(missing)} more in Yes votes on `,
      numbered('proposal', main),
      isHeld ? ' will hold them until that vote has ended too.' : ' will hold them.',
    ],
  ];
}

/**
 * Never throws, because the vote is already recorded.
 * @type {(id: number, main: number, headline?: unknown) => Promise<unknown>}
 */
async function holdNotice(id, main, headline) {
  const text = await holdText(id, main).catch(() => null);
  return (headline || text) && note('', 'check', paragraphs([headline, text].filter(Boolean)));
}

/**
 * Reads the motion again once the suspension is open, because another objector may have been first.
 * @type {(proposed: number, id: number, reviewed: Fields, reason: string) => Promise<unknown>}
 * @returns the notice to show; false if the vote failed in its block
 */
async function voteOnceOpen(proposed, id, reviewed, reason) {
  for (let count = 0; count < OPENING_POLL.countMax; count += 1) {
    if ((await verified(provenProposal(proposed))).status !== 'deposit') break;
    await sleep(OPENING_POLL.intervalMs);
  }
  const motion = await verified(motionOf(id));
  if (motion.wait?.suspension == null) return lateNotice(proposed, id);
  const { sender, feePayer } = reviewed.deed;
  const ids = [...motion.wait.suspensions, proposed];
  const open = await withoutYes(await openSuspensions(motion, sender, ids));
  if (!open.length) throw noPower();
  const ballots = open.map((each) => yesBallot(each, reason));
  const result = await submitFollowUp(reviewed, sender, ballots, { feePayer });
  return (
    result?.status === 'ok' &&
    holdNotice(id, open[0].id, bold(['Your Yes vote is recorded in ', proposalLinks(open), '.']))
  );
}

/**
 * Never throws: the suspension exists, so a failure must not lead back to proposing it.
 * @type {(motion: number, page: Fields, result: Fields) => Promise<void>}
 */
async function support(motion, { set, data, state }, { receipt }) {
  set({ notice: note('care', 'clock', 'Casting your Yes vote. Keep this tab open.') });
  /** @param {Error} [problem] */
  const unconfirmed = (problem) =>
    caution('bad', 'The suspension exists, but your Yes vote is not confirmed.', [
      problem?.message,
      ' Do not propose it again. Once it is open, ',
      link(`do/object?id=${motion}`, 'review your vote'),
      '.',
    ]);
  const id = receipt.proposal;
  const notice =
    id && (await voteOnceOpen(id, motion, data, state.texts.reason).catch(unconfirmed));
  set({ notice: notice || unconfirmed() });
}

/**
 * Only a browser that can sign alone sends the second transaction.
 * @param {Fields} plan
 */
const followUpRow = ({ isWhole, transaction }) =>
  isWhole
    ? [
        'Your vote',
        'A second transaction votes Yes on the new suspension.',
        `If its fee exceeds ${chain.exact(followUpCeiling(transaction))}, you review it first. If
        you close this tab before it is sent, choose “Object” again.`,
      ]
    : [
        'Your vote',
        'This transaction does not vote, and others must sign it too.',
        'Once the suspension is open, choose “Object” again to vote Yes on it.',
      ];

/** @param {Fields} motion */
function motionRow({ id, title, committee, actions }) {
  const payments = paymentsIn(actions).sort(
    (one, other) => Number(other.amount) - Number(one.amount),
  );
  const payees = payments.map(({ recipient }) => recipient);
  const outflows = outflowsIn(actions);
  return [
    `Motion ${id}`,
    [userText(title), ' in ', who(committee)],
    outflows.length > payments.length
      ? ['Its outflows total ', totals(outflows), '.']
      : payments.length > 0 && ['It pays ', totals(payments), ' to ', payeeNames(payees), '.'],
  ];
}

const HOLD_ROW = [
  'Hold',
  'Yes votes of 3% hold the committee’s waiting motions until the suspension has been decided.',
];

/** @type {(motion: Fields, backed: Fields[]) => unknown} */
function newVoteRow({ wait: { heldBy, suspension } }, backed) {
  const older = heldBy ?? backed[0]?.id;
  const text =
    suspension != null
      ? ['You have no voting power in ', numbered('proposal', suspension), '.']
      : older != null && [
          heldBy == null ? 'A suspension is already open in ' : 'This motion is already held by ',
          numbered('proposal', older),
          ', but that older vote may end before the motion’s wait does.',
        ];
  return text && ['Why a new vote', text];
}

/** By motion, from one review of an objection to the next. A link must not set a reason. */
const reasons = new Map();

/** @type {(motion: Fields, texts?: {reason: string}) => void} */
function reviewAgain({ id }, texts) {
  reasons.set(id, texts?.reason);
  // Only a different address loads a new review.
  goTo('do/object', { id, at: Date.now() });
}

/** @type {(motion: Fields, open: Fields[], isFirstStep: boolean) => Promise<Fields>} */
async function joining(motion, open, isFirstStep) {
  const [main, ...others] = open;
  const { vote } = await import('./deeds.js');
  const { action, ...review } = await vote({ id: `${main.id}`, answer: 'yes', as: undefined });
  const noun = others.length ? 'open suspensions' : 'suspension';
  /** @param {Fields} page */
  async function run({ set, state, isOpen }) {
    if (!isFirstStep) set({ notice: await holdNotice(motion.id, main.id) });
    else if (isOpen()) reviewAgain(motion, state.texts);
  }
  /** @param {Fields} plan */
  const row = ({ isWhole }) =>
    isFirstStep && [
      'Next step',
      isWhole
        ? 'You then review a new suspension, which needs a deposit.'
        : 'Once this vote is recorded, choose “Object” again to propose a new suspension.',
      'The votes that you can join now may end before the motion’s wait does.',
    ];
  return {
    ...review,
    lead: ['You vote Yes on ', proposalLinks(open), `, the committee’s ${noun}.`],
    actions: [{ ...action, reason: '' }, ...others.map((each) => yesBallot(each, ''))],
    followUp: { row, run },
  };
}

/** @type {(motion: Fields, outcome?: Fields, texts?: {reason: string}) => unknown} */
const raceAdvice = (motion, outcome, texts) =>
  outcome?.code === 'suspension.too_soon' &&
  paragraph(button('Join the other suspension', () => reviewAgain(motion, texts), ''));

/** @type {(motion: any, backed: Fields[]) => Promise<Fields>} */
async function proposing(motion, backed) {
  // The vote would otherwise fail after the deposit has been paid.
  const { topics } = await get(`accounts/${me.address}/representatives`);
  if ([...topics].every(({ own, received }) => own === '0' && received === '0')) {
    throw pageProblem(
      'no_power',
      'You cannot object, because this account has no voting power.',
      'To open the vote for others, choose “Propose a suspension” on the committee’s page.',
    );
  }
  /** @type {Fields} */
  const review = await proposalReview({ ...suspensionDraft(motion), sender: me.address });
  return {
    ...review,
    lead: [
      backed.length > 0 && ['Your Yes vote is recorded in ', proposalLinks(backed), '. '],
      'You propose to suspend its committee.',
    ],
    terms: [motionRow(motion), newVoteRow(motion, backed), ...review.terms].filter(
      (row) => row?.[0] !== 'Description',
    ),
    reason: REASON_CHARACTERS_MAX,
    withReason: (/** @type {string} */ reason) =>
      review.action ? [{ ...review.action, ...suspensionDraft(motion, reason) }] : [],
    advice: raceAdvice.bind(null, motion),
    files: undefined,
    done: 'Suspension proposed',
    followUp: { row: followUpRow, run: support.bind(null, motion.id) },
  };
}

/** @type {(motion: any) => Promise<Fields>} */
async function objectionStep(motion) {
  const open = await openSuspensions(motion, me.address);
  const ids = open.map(({ id }) => id);
  if (!needsSuspension(motion.wait, ids)) {
    if (!open.length) throw noPower();
    return joining(motion, open, false);
  }
  const pending = await withoutYes(open);
  return pending.length ? joining(motion, pending, true) : proposing(motion, open);
}

/** @param {{id?: string}} query */
export async function object({ id = '' }) {
  const motion = await verified(motionOf(id));
  if (!isObjectionable(motion)) {
    throw pageProblem(
      'not_waiting',
      `Motion ${motion.id} is not waiting for objections.`,
      motion.elected ? 'You can still propose to suspend its committee.' : '',
    );
  }
  if (me.member) {
    const steps = needsSuspension(motion.wait, motion.wait.suspensions)
      ? 'propose a suspension from the page of the motion’s committee, then vote Yes on it'
      : `open a motion to vote Yes on proposal ${mainSuspension(motion.wait)}`;
    throw pageProblem(
      'committee',
      'A committee cannot object in one step.',
      `Switch to your own account. To object as this committee, ${steps}.`,
    );
  }
  const [review, unusual] = await Promise.all([objectionStep(motion), loadUnusual(motion)]);
  return {
    ...review,
    title: `Object to motion ${motion.id}`,
    back: [`motions/${motion.id}`, 'Back to the motion'],
    warning: [nodeWarnings({ warnings: unusual }), review.warning],
    terms: [...review.terms, HOLD_ROW],
    draftReason: reasons.get(motion.id) ?? '',
    label: 'Sign and object',
    command: `committee object ${motion.id}`,
  };
}
