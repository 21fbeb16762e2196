// Accepts an invitation in three steps: a name, a recovery phrase with its confirmation, and joining.
// The tab's session storage keeps the progress across reloads. It holds the phrase until that is
// confirmed, and the link until it is used.

import {
  Problem,
  addressBytes,
  decoded,
  feeCeiling,
  hasCrypto,
  phrases,
  toHex,
  utf8,
  wire,
} from '../client/index.js';
import { findInvitation, parseInvitation } from '../model/accounts/invitations.js';
import { planAcceptance } from '../model/accounts/joining.js';
import { isSound, stakeAfterReserve, validatorsWithCapacity } from '../model/accounts/staking.js';
import { listDelegates } from '../model/governance/delegates.js';
import { votingStart, warmUpEnd } from '../model/governance/governance.js';
import { canKeepKeys, keepKey, mayEvictKeys, newPhrase } from '../model/keys.js';
import { lie, profileOf, verified } from '../model/light/seal.js';
import { browserProblem, client, explained, get, pageProblem } from '../model/node.js';
import {
  accounts,
  actAs,
  addressNamed,
  chain,
  community,
  communityName,
  isMine,
  learnValidators,
  me,
} from '../model/session.js';
import { html } from '../components/dom.js';
import {
  acceptanceDetails,
  acceptanceTerms,
  stakeSummary,
  stakeTerms,
  votingNote,
} from '../components/invitation-review.js';
import {
  bdi,
  button,
  column,
  field,
  form,
  heading,
  inFull,
  link,
  paragraph,
  profileStatement,
  select,
  small,
  terms,
  time,
  trouble,
  validatorChoice,
  who,
} from '../components/parts.js';
import { delegateOption, profileCard } from '../components/profile.js';
import {
  confirmPhrase,
  phraseFields,
  phraseList,
  positionsToConfirm,
} from '../components/recovery-phrase.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../model/governance/delegates.js').Delegate} Delegate */

const NAME_BYTES_MAX = 64;

/** @returns {Fields} */
const savedProgress = () => JSON.parse(sessionStorage.getItem('invite') ?? '{}');

/** @param {Fields} progress */
const saveProgress = (progress) => sessionStorage.setItem('invite', JSON.stringify(progress));

/**
 * Moves the link from the address bar into session storage.
 * @param {Fields} page
 */
function takeLink({ query }) {
  if (!location.hash.includes('?')) return;
  if (savedProgress().query !== String(query))
    saveProgress({ query: String(query), step: 'welcome' });
  history.replaceState(null, '', '#/invite');
}

/** @param {Fields} page */
export async function load(page) {
  if (page.data) return page.data;
  // The link stays in the address bar here, so that it can be opened in another browser.
  if (!hasCrypto)
    return {
      problem: {
        message: 'Invitations need HTTPS.',
        hint: 'Ask the sender for a link that starts with https.',
      },
    };
  if (!(await canKeepKeys()))
    return {
      problem: {
        message: browserProblem?.message ?? 'This browser cannot store keys.',
        hint: 'Open the link in an up-to-date browser, outside private browsing.',
      },
    };
  if (page.isOpen()) takeLink(page);
  /** @type {Fields} */
  const data = await loadStep().catch(asProblem);
  if (data.problem?.ancestor) {
    // The tab now shows only the restart, until the user confirms it.
    sessionStorage.setItem('ancestor', data.problem.ancestor);
    location.reload();
  }
  return data;
}

/** @param {unknown} problem */
function asProblem(problem) {
  if (!(problem instanceof Problem)) throw problem;
  return { problem };
}

/** @returns {Promise<Fields>} */
async function loadStep() {
  const progress = savedProgress();
  if (['phrase', 'confirm'].includes(progress.step)) return progress;
  if (progress.step === 'done')
    return { ...progress, ...(await loadMembership(progress)), mayEvict: await mayEvictKeys() };
  const invite = parseInvitation(new URLSearchParams(progress.query));
  // Verification starts once the user has agreed to the link's checkpoint.
  const { invitation, ending } = await findInvitation(invite, progress.step === 'review');
  if (!invitation) {
    if (progress.unsigned && ending?.member === progress.account) return finishIfProven(progress);
    if (ending?.member && isMine(ending.member)) return { step: 'accepted' };
    throw endedProblem(ending);
  }
  const data = { ...progress, invite, invitation };
  return progress.step === 'review' ? { ...data, ...(await loadReview(data)) } : data;
}

/**
 * Finishing forgets the link, which still holds the tokens if the node has invented the acceptance.
 * @param {Fields} progress
 */
async function finishIfProven({ unsigned }) {
  const transaction = decoded(wire.transaction, unsigned, chain.prefix);
  if ((await client.transactions.outcomeOf({ transaction })).state === 'succeeded') {
    finish();
    return loadStep();
  }
  const detail = 'The node reports that you have accepted this invitation, but gives no proof.';
  throw pageProblem('unverified', detail, 'Keep the link, and check your wallet’s balance.');
}

/** @param {Fields} [ending] */
function endedProblem(ending) {
  /** @type {(detail: string, hint?: string) => Error} */
  const ended = (detail, hint = 'Ask the sender for a new link.') =>
    pageProblem('invitation_ended', detail, hint);
  if (!ending)
    return ended('This invitation was used or cancelled, has expired, or is not funded yet.');
  if (!ending.member) return ended('This invitation has expired or was cancelled.');
  return ended(
    'This invitation has already been used.',
    'If you accepted it on another device, restore your wallet here. Otherwise, tell the sender.',
  );
}

/** @type {Delegate[] | undefined} */
let directory;

/** @param {Fields} data */
async function loadReview({
  invite,
  invitation,
  account,
  typedName,
  representative,
  validator: chosen,
}) {
  const [all, start] = await Promise.all([learnValidators(), warmUpEnd()]);
  directory ??= await listDelegates();
  const validators = validatorsWithCapacity(all, stakeAfterReserve(invitation.amount));
  const isOffered = chosen === '' || validators.some(({ operator }) => operator === chosen);
  const validator = isOffered ? chosen : (validators[0]?.operator ?? '');
  saveProgress({ ...savedProgress(), validator });
  // Publishing a name would erase the rest of an existing profile.
  const profile = typedName && (await verified(profileOf(account)));
  const name = profile && (profile.name || profile.statement || profile.link) ? '' : typedName;
  const planned = await planAcceptance(invite, invitation, {
    account,
    name,
    validator,
    representative,
  }).catch(asProblem);
  return { validators, validator, name, start, planned };
}

/**
 * Never throws: the account has joined, whether or not the node responds now.
 * @param {Fields} progress
 */
const loadMembership = ({ account }) =>
  get(`accounts/${account}/stake`)
    .then(async (stake) => ({ hasStake: stake.bonded !== '0', start: await votingStart(stake) }))
    .catch(() => ({}));

function finish() {
  const { account, outcome } = savedProgress();
  saveProgress({ step: 'done', account, outcome });
  return savedProgress();
}

/**
 * The buttons must work again, whatever went wrong.
 * @param {unknown} error
 */
function shown(error) {
  if (!(error instanceof Problem)) console.error(error);
  return explained(error);
}

/**
 * Saves the progress that `task` returns, and shows the resulting step. Tasks run in order.
 * @type {(page: Fields, task: () => Fields | Promise<Fields>) => void}
 */
function advance(page, task) {
  const turn = Promise.resolve(page.state.turn).then(async () => {
    const before = page.data.step;
    try {
      const change = await task();
      saveProgress({ ...savedProgress(), ...change });
    } catch (error) {
      page.set({ problem: shown(error) });
    }
    page.data = await loadStep().catch((error) => ({ problem: shown(error) }));
    if (page.state.turn === turn) page.set({ turn: null });
    if (page.data.step === before || !page.isOpen()) return;
    scrollTo(0, 0);
    document.getElementById('main')?.focus({ preventScroll: true });
  });
  page.set({ turn, problem: null });
}

/** @type {(page: Fields, text: unknown, task: () => Fields, tone?: string) => unknown} */
const stepButton = (
  page,
  text,
  task,
  tone,
) => html`<button class="button ${tone}" type="button" @click="${() => advance(page, task)}"
    ?disabled="${page.state.turn || lie}">${text}</button>`;

/** @param {number} current */
const progressSteps = (current) =>
  html`<ol class="steps" aria-label="Step ${current + 1} of 3">${['Name', 'Phrase', 'Join'].map(
    (name, index) => html`<li aria-current="${index === current && 'step'}">${name}</li>`,
  )}</ol>`;

/** @param {string} [value] */
const nameField = (value) =>
  field({
    name: 'name',
    label: 'Your name (optional)',
    value,
    max: NAME_BYTES_MAX,
    isProse: true,
    hint: 'Public and permanent: anyone can link it to your votes and payments. A nickname is fine.',
  });

/** @param {Fields} page */
function welcome(page) {
  const { invite, invitation } = page.data;
  /** @param {{target: HTMLInputElement}} event */
  const rename = ({ target }) =>
    saveProgress({ ...savedProgress(), typedName: target.value.trim().replace(/\s+/g, ' ') });
  /** @param {string} [account] */
  const start = (account) => async () => {
    if (utf8(savedProgress().typedName ?? '').length > NAME_BYTES_MAX)
      throw pageProblem('name', 'This name is too long.', 'Shorten it.');
    if (invite.checkpoint) await client.light.adoptCheckpoint(invite.checkpoint);
    if (account) return { step: 'review', account };
    return {
      step: 'phrase',
      words: savedProgress().words ?? (await newPhrase()),
      positions: positionsToConfirm(),
    };
  };
  return [
    heading(
      ['Join ', bdi(communityName())],
      `You are invited to become a member, and receive ${chain.exact(invitation.amount)}.`,
      '',
      progressSteps(0),
    ),
    profileStatement(community),
    terms([
      ['Invited by', invite.from === chain.treasury ? 'The community' : who(invite.from)],
      ['Valid until', time(invitation.expiresMs)],
      ['Costs', 'Paid from the invitation'],
    ]),
    html`<div @input="${rename}">${nameField(page.data.typedName)}</div>`,
    paragraph('A new account takes about three minutes. Have pen and paper ready.'),
    paragraph(
      [
        accounts.map(({ name, address }) =>
          stepButton(page, ['Accept with ', bdi(name)], start(address)),
        ),
        stepButton(
          page,
          me ? 'Create another account' : 'Create my account',
          start(),
          me ? 'plain' : '',
        ),
      ],
      'row',
    ),
    !me &&
      small([
        'Already have an account? ',
        link('wallet', 'Restore your wallet'),
        ', then open the link again.',
      ]),
    small(`Continue only if you trust the sender and ${location.host}. The link tells this browser
      which chain to trust, and the site’s operator could alter this app and steal your keys.`),
  ];
}

/** @param {Fields} page */
const phrase = (page) => [
  heading('Write down your recovery phrase', '', '', progressSteps(1)),
  paragraph(`Only these 24 words, in this order, can restore your account. Never share them, not
    even with the person who invited you.`),
  phraseList(page.data.words),
  paragraph(
    [
      stepButton(page, 'I wrote it down', () => ({ step: 'confirm' })),
      stepButton(page, 'Back', () => ({ step: 'welcome' }), 'plain'),
    ],
    'row',
  ),
];

/** @param {Fields} page */
function confirm(page) {
  const { words, positions } = page.data;
  const create = async () => {
    const { typedName } = page.data;
    // A wallet's name can be typed as a recipient, so it must not take over an existing one.
    const isUnused = typedName && addressNamed(typedName) === typedName;
    const name = isUnused ? typedName : `wallet${accounts.length ? accounts.length + 1 : ''}`;
    await actAs(await keepKey(name, await phrases.seedOf(words)));
    return { step: 'review', account: me.address, words: null };
  };
  /** @param {FormData} typed */
  const submit = (typed) =>
    !page.state.turn && confirmPhrase(page, typed, words, positions) && advance(page, create);
  return [
    heading(
      'Confirm your recovery phrase',
      'Enter these three words from your written copy.',
      '',
      progressSteps(1),
    ),
    form(
      submit,
      'Confirm',
      phraseFields(positions, page.state.wrong),
      '',
      stepButton(page, 'Show the words again', () => ({ step: 'phrase' }), 'plain'),
    ),
  ];
}

/** @param {Fields} data */
async function accept({ invite, invitation, account, name, validator, representative, planned }) {
  /** @param {Fields} fresh */
  async function confirm(fresh) {
    if (fresh.transaction.maxFee > feeCeiling(planned.transaction))
      throw pageProblem('fee_rose', 'The fee has risen.', 'Check the review again.');
    const outcome = validator
      ? `You have staked ${chain.exact(stakeAfterReserve(invitation.amount))}.`
      : 'The tokens are in your wallet. Stake them to vote.';
    saveProgress({ ...savedProgress(), outcome, unsigned: toHex(wire.bytesOf(fresh.transaction)) });
    await actAs(toHex(addressBytes(account)));
  }
  const choices = { account, name, validator, representative };
  const { result } = await planAcceptance(invite, invitation, choices, confirm);
  if (result.status !== 'ok') throw new Problem({ ...result, detail: result.error });
  return finish();
}

/** @type {(problem: Problem & Fields, name: string) => unknown} */
function refusal({ message, hint, code, facts }, name) {
  const advice =
    code === 'gov.paused' && facts?.module?.value === 'staking'
      ? 'To join now, choose “Do not stake now” under “Your validator”, and stake after the pause.'
      : `Try other choices${name ? ', or go back and clear your name' : ''}. ${hint ?? ''}`;
  return trouble({ message, code, hint: advice }, 'Nothing was signed.');
}

/**
 * A fold that opens if its content needs attention, and never closes under the user's hands.
 * @type {(page: Fields, title: string, needsAttention: unknown, content: unknown[]) => unknown}
 */
function choice({ state }, title, needsAttention, content) {
  state[title] ||= Boolean(needsAttention);
  return html`<details class="terminal" ?open="${state[title]}"><summary>${title}</summary>
    <div class="stack">${content}</div></details>`;
}

/** @type {(page: Fields) => (event: {target: HTMLSelectElement}) => void} */
const choose =
  (page) =>
  ({ target: { id, value } }) =>
    advance(page, () => ({ [id]: value }));

/** @param {Fields} page */
function validatorFold(page) {
  const { validators, validator, planned } = page.data;
  const chosen = validators.find((/** @type {Fields} */ each) => each.operator === validator);
  const options = [...validators.map(validatorChoice), ['', 'Do not stake now']];
  const isDoubtful = chosen && !isSound(chosen);
  return choice(page, 'Your validator', planned.problem || !chosen || isDoubtful, [
    select('validator', 'Validator', options, validator, choose(page)),
    small(
      validators.length
        ? `Validators run the network and cannot spend your stake. The app suggests a small and
          reliable one, and you can switch later.`
        : 'No validator has capacity for this stake right now.',
    ),
    isDoubtful &&
      paragraph(
        'This validator is inactive, misses blocks, has an offence or resembles another.',
        'care',
      ),
    stakeTerms(planned),
  ]);
}

/** @param {Fields} page */
function representativeFold(page) {
  const { account, representative = '' } = page.data;
  const delegates = (directory ?? []).filter(({ address }) => address !== account);
  const chosen = delegates.find(({ address }) => address === representative);
  const options = [['', 'None'], ...delegates.map(delegateOption)];
  return (
    delegates.length > 0 &&
    choice(page, 'Let someone vote for you', representative, [
      select('representative', 'Representative (optional)', options, representative, choose(page)),
      small('Votes for you whenever you do not. Names are self-declared, so check the address.'),
      chosen && profileCard(chosen.address, chosen.profile),
    ])
  );
}

/** @param {Fields} page */
function review(page) {
  const { invitation, planned, start, name, typedName } = page.data;
  return [
    heading('Review and join', '', '', progressSteps(2)),
    typedName &&
      !name &&
      paragraph(
        'This account keeps its profile. To change its name, edit the profile in your wallet.',
      ),
    planned.problem
      ? refusal(planned.problem, name)
      : [acceptanceTerms(invitation, planned, start), stakeSummary(invitation, planned)],
    validatorFold(page),
    representativeFold(page),
    paragraph(
      [
        !planned.problem &&
          stepButton(page, page.state.turn ? 'Please wait…' : 'Sign and join', () =>
            accept(page.data),
          ),
        stepButton(page, 'Back', () => ({ step: 'welcome' }), 'plain'),
      ],
      'row',
    ),
    planned.transaction && acceptanceDetails(planned),
  ];
}

/** @param {Fields} page */
const done = ({ data: { account, outcome, hasStake, start, mayEvict } }) => [
  heading(['Welcome to ', bdi(communityName())]),
  hasStake && votingNote(start),
  paragraph(outcome),
  terms([['Your address', inFull(account), 'Share it to receive tokens.']]),
  paragraph(
    [link('', 'Go to Home', 'button'), link('wallet', 'Open the wallet', 'button plain')],
    'row',
  ),
  small([
    'Keep your recovery phrase safe.',
    mayEvict && ' This browser can delete your wallet after 7 days without a visit.',
  ]),
];

const accepted = () => [
  heading('You have already accepted this invitation', 'Check the balance in your wallet.'),
  paragraph(link('wallet', 'Open the wallet', 'button')),
];

/** @type {Record<string, (page: Fields) => unknown>} */
const STEPS = { welcome, phrase, confirm, review, done, accepted };

/** @param {Fields} page */
export function view(page) {
  const { data, state } = page;
  if (data.problem) {
    return column(
      heading('Cannot open this invitation'),
      trouble(data.problem),
      paragraph(
        [button('Try again', () => location.reload()), link('wallet', 'Open the wallet')],
        'row',
      ),
    );
  }
  return column(
    STEPS[data.step](page),
    state.problem &&
      data.step !== 'done' &&
      html`<div role="alert">${trouble(state.problem)}</div>`,
  );
}
