// Forms to stand in an election, raise the deposit and withdraw.

import { CANDIDATES_MAX, areCandidatesLocked, minimumDeposit } from '../client/election.js';
import { date } from '../client/format.js';
import { candidacyOf } from '../client/governance.js';
import { profileOf } from '../client/light/community.js';
import { inputText } from '../client/numbers.js';
import { chain, me } from '../client/session.js';
import { costNotice } from './costs.js';
import { html } from './dom.js';
import { Mistake, handOver, inputs, read, reading } from './forms.js';
import { button, folded, form, link, paragraph, quoted, small } from './parts.js';

/** @typedef {Record<string, any>} Fields */

const DEPOSIT = { name: 'deposit', description: 'Total deposit', type: 'amount', required: true };
const PROFILE = [
  {
    name: 'name',
    description: 'Display name',
    bytesMax: 64,
    hint: 'Always shown with your address.',
  },
  {
    name: 'statement',
    bytesMax: 1_024,
    hint: 'Your name and statement update your public profile, for a small storage deposit.',
  },
].map((each) => ({ ...each, type: 'text', fallback: '' }));

const REFUND = `Claim your deposit after the election. You lose a fifth if others are seated and
  you miss the minimum share, or if an election with ${CANDIDATES_MAX} candidates is
  rejected or vetoed.`;

/** @param {Fields} proposal */
const isFull = ({ election }) => election.candidates.length >= CANDIDATES_MAX;

/** @param {Fields} proposal */
const formKey = ({ contentHash }) => `candidacy.${contentHash}.${me.address}`;

/** @param {Fields} proposal */
export const loadOwnProfile = ({ status }) => status === 'draft' && me && profileOf(me.address);

/** @type {(proposal: Fields, deed: Fields) => void} */
const review = ({ id, title }, deed) =>
  handOver('actions', {
    subject: title,
    sender: me.address,
    back: [`proposals/${id}`, 'Back to the election'],
    ...deed,
  });

/** @type {(proposal: Fields, typed: FormData, minimum: bigint) => Fields} */
function candidacy(proposal, typed, minimum) {
  /** @type {Fields} */
  const { deposit } = read([DEPOSIT], typed, 'stand', []);
  if (BigInt(deposit) < minimum)
    throw new Mistake('stand.deposit', `Enter at least ${chain.exact(minimum)}.`);
  const withdrawal = areCandidatesLocked(proposal)
    ? 'You can no longer withdraw.'
    : `You can withdraw with a full refund until ${date(proposal.discussion.revisableUntilMs)},
      unless all ${CANDIDATES_MAX} places are taken.`;
  return {
    actions: [{ type: 'stand', proposal: proposal.id, deposit }],
    after: [
      ['Refund', REFUND],
      ['Withdrawal', withdrawal],
    ],
    command: `gov stand ${proposal.id} --deposit ${chain.typed(deposit)}`,
  };
}

/** @param {Fields} page */
function standForm(page) {
  const { proposal, ownProfile } = page.data;
  const minimum = minimumDeposit(proposal.election);
  // Set once, so that a refresh cannot overwrite what is being typed.
  page.state.candidacy ??= JSON.parse(sessionStorage.getItem(formKey(proposal)) ?? 'null') ?? {
    'stand.name': ownProfile.name,
    'stand.statement': ownProfile.statement,
    'stand.deposit': inputText(minimum, chain.decimals),
  };
  /** @param {FormData} typed */
  const submit = (typed) => {
    /** @type {Fields} */
    const { name, statement } = read(PROFILE, typed, 'stand', []);
    const deed = candidacy(proposal, typed, minimum);
    if (name !== ownProfile.name || statement !== ownProfile.statement) {
      deed.actions.push({ type: 'setProfile', name, statement, link: ownProfile.link });
      deed.command += ` --name ${quoted(name)} --statement ${quoted(statement)}`;
    }
    sessionStorage.setItem(formKey(proposal), JSON.stringify(Object.fromEntries(typed)));
    review(proposal, {
      ...deed,
      title: 'Stand for election',
      done: 'You are a candidate',
      formKey: formKey(proposal),
    });
  };
  return form(reading(submit), 'Review candidacy', [
    costNotice(page, { amount: minimum, text: `a deposit of at least ${chain.exact(minimum)}` }),
    inputs([...PROFILE, { ...DEPOSIT, hint: REFUND }], 'stand', { typed: page.state.candidacy }),
  ]);
}

/** @type {(page: Fields, deposit: bigint) => unknown} */
function ownCandidacy(page, deposit) {
  const { proposal } = page.data;
  /** @param {FormData} typed */
  const raise = (typed) =>
    review(proposal, {
      ...candidacy(proposal, typed, deposit + 1n),
      title: 'Raise your deposit',
      done: 'Deposit raised',
    });
  const withdraw = () =>
    review(proposal, {
      title: 'Withdraw your candidacy',
      actions: [{ type: 'withdrawCandidacy', proposal: proposal.id }],
      after: [['Refund', chain.exact(deposit), 'If you stand again, you are last in any tie.']],
      command: `gov stand ${proposal.id} --withdraw`,
      done: 'Candidacy withdrawn',
    });
  const hint = `With ${CANDIDATES_MAX} candidates, a newcomer can displace the smallest deposit by
    doubling it. A higher deposit wins no votes.`;
  return [
    html`<h3>You are standing</h3>`,
    paragraph([
      `Your deposit is ${chain.exact(deposit)}. `,
      link('profile', 'Edit your statement'),
    ]),
    areCandidatesLocked(proposal)
      ? small('You can no longer withdraw or be displaced.')
      : [
          folded(
            'Raise your deposit',
            form(
              reading(raise),
              'Review deposit',
              [
                costNotice(page, { text: 'the increase' }),
                inputs([{ ...DEPOSIT, hint }], 'stand', { typed: {} }),
              ],
              'plain',
            ),
          ),
          isFull(proposal)
            ? small('You cannot withdraw while all places are taken.')
            : button('Withdraw candidacy', withdraw),
        ],
  ];
}

/** @param {Fields} page of an election whose nominations are open */
export function nominationPanel(page) {
  const { proposal } = page.data;
  if (!me) return link('wallet', 'Set up a wallet to stand', 'button');
  if (me.member) return paragraph('A committee cannot stand. Switch to your own account.');
  const own = candidacyOf(proposal, me.address);
  if (own) return ownCandidacy(page, BigInt(own.deposit));
  const taken = `All ${CANDIDATES_MAX} places are taken.`;
  if (isFull(proposal) && areCandidatesLocked(proposal))
    return paragraph(`${taken} The list is final.`);
  return html`<h3>Stand for election</h3>
    ${isFull(proposal) && small(`${taken} You would displace the smallest deposit.`)}
    ${standForm(page)}`;
}
