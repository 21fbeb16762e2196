// Accepts an invitation in five screens: welcome, recovery phrase, confirmation, review and result.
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
import { invitationStake, planAcceptance } from '../model/accounts/joining.js';
import { validatorsWithCapacity } from '../model/accounts/staking.js';
import { listDelegates } from '../model/governance/delegates.js';
import { futureVotes } from '../model/governance/governance.js';
import { canKeepKeys, keepKey } from '../model/keys.js';
import { lie, profileOf, verified } from '../model/light/seal.js';
import { client, get, pageProblem } from '../model/node.js';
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
import { allFields } from '../components/details.js';
import { html } from '../components/dom.js';
import { acceptanceTerms } from '../components/invitation-review.js';
import {
  bdi,
  button,
  column,
  field,
  form,
  heading,
  inFull,
  link,
  note,
  paragraph,
  select,
  small,
  terms,
  time,
  trouble,
  validatorChoice,
  who,
} from '../components/parts.js';
import { delegateOption, profileCard, profileStatement } from '../components/profile.js';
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
        message: 'This browser cannot store keys.',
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
  if (['phrase', 'confirm', 'done'].includes(progress.step)) return progress;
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
  if ((await client.transactions.outcomeOf({ transaction })).state === 'succeeded') return finish();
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
  const [all, staking] = await Promise.all([learnValidators(), get('staking')]);
  directory ??= await listDelegates();
  const validators = validatorsWithCapacity(all, invitationStake(invitation));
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
  return { validators, validator, name, staking, planned };
}

function finish() {
  const { account, outcome } = savedProgress();
  saveProgress({ step: 'done', account, outcome });
  return savedProgress();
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
      page.set(asProblem(error));
    }
    page.data = await loadStep().catch(asProblem);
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
      words: savedProgress().words ?? (await phrases.newWords()),
      positions: positionsToConfirm(),
    };
  };
  return [
    heading(
      ['Join ', bdi(communityName())],
      `You are invited, with ${chain.exact(invitation.amount)} to stake and vote.`,
    ),
    profileStatement(community),
    terms([
      ['Invited by', invite.from === chain.treasury ? 'The community' : who(invite.from)],
      ['Valid until', time(invitation.expiresMs)],
      ['Cost', 'None: the invitation pays for joining.'],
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
  heading('Write down your recovery phrase', '', 'Step 2 of 5'),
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
      'Step 3 of 5',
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
    const votes = await futureVotes();
    const outcome = validator
      ? `You have staked ${chain.exact(invitationStake(invitation))}. It counts in ${votes}.`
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
      ? 'To join now, choose “Do not stake now” under Validator, and stake after the pause.'
      : `Try other choices${name ? ', or go back and clear your name' : ''}. ${hint ?? ''}`;
  return trouble({ message, code, hint: advice }, 'Nothing was signed.');
}

/** @param {Fields} page */
function review(page) {
  const {
    invitation,
    planned,
    staking,
    validators,
    validator,
    account,
    name,
    typedName,
    representative = '',
  } = page.data;
  const delegates = (directory ?? []).filter(({ address }) => address !== account);
  const chosen = delegates.find(({ address }) => address === representative);
  /** @param {{target: HTMLSelectElement}} event */
  const change = ({ target: { id, value } }) => advance(page, () => ({ [id]: value }));
  return [
    heading('Review and join', '', 'Step 4 of 5'),
    select(
      'validator',
      'Validator',
      [...validators.map(validatorChoice), ['', 'Do not stake now']],
      validator,
      change,
    ),
    small(
      validators.length
        ? 'Validators run the network and cannot spend your stake. You can switch later.'
        : 'No validator has capacity for this stake right now.',
    ),
    delegates.length > 0 && [
      select(
        'representative',
        'Representative (optional)',
        [['', 'None'], ...delegates.map(delegateOption)],
        representative,
        change,
      ),
      small('Votes for you whenever you do not. Names are self-declared, so check the address.'),
      chosen && profileCard(chosen.address, chosen.profile),
    ],
    typedName &&
      !name &&
      paragraph(
        'This account keeps its profile. To change its name, edit the profile in your wallet.',
      ),
    planned.problem
      ? refusal(planned.problem, name)
      : acceptanceTerms(invitation, planned, staking),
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
    planned.transaction && allFields(wire.actions, planned.transaction.actions),
  ];
}

/** @param {Fields} page */
const done = ({ data: { account, outcome } }) => [
  heading(['Welcome to ', bdi(communityName())]),
  note('', 'check', paragraph(outcome)),
  terms([['Your address', inFull(account), 'Share it to receive tokens.']]),
  paragraph(
    [link('', 'Go to Home', 'button'), link('wallet', 'Open the wallet', 'button plain')],
    'row',
  ),
  small(
    'Keep your recovery phrase safe. Browsers can delete a wallet after 7 days without a visit.',
  ),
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
