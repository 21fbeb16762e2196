// What an election adds to the proposal screen: the nomination forms, and who was seated.

import { checkProfile, inputText } from '../client/index.js';
import {
  APPROVAL_OPTIONS_MAX,
  areCandidatesLocked,
  candidacyOf,
  isLive,
  isReopenable,
  leadingCandidates,
  minimumDeposit,
} from '../model/governance/governance.js';
import { proven, verified } from '../model/light/seal.js';
import { chain, me } from '../model/session.js';
import { date } from '../model/text/format.js';
import { costNotice } from './costs.js';
import { html } from './dom.js';
import { Mistake, handOver, inputs, read, reading } from './forms.js';
import { candidateNames } from './options.js';
import {
  asked,
  bold,
  button,
  folded,
  form,
  link,
  paragraph,
  quoted,
  section,
  small,
  soft,
} from './parts.js';
import { petitionTitle, rosterChange } from './proposals.js';
import { sure } from './verification.js';

/** @typedef {Record<string, any>} Fields */

/** @param {Fields} data of the proposal screen */
function failureNotice({ proposal, cumulative }) {
  const { name } = proposal.election;
  const leaders = name ? leadingCandidates(proposal) : [];
  const query = leaders.length ? { name, election: proposal.id } : name ? { name } : {};
  return section('elected', 'Nobody was seated', [
    cumulative?.ratificationStatus(proposal),
    paragraph('Any sitting members stay, and an appointment can fill the committee instead.'),
    paragraph(
      link(
        asked('propose/appoint', query),
        leaders.length ? 'Propose to appoint the leaders' : 'Propose an appointment',
        'button plain',
      ),
    ),
    leaders.length > 0 && small('You can edit the list before you submit it.'),
  ]);
}

/**
 * Leads the screen once the vote has ended.
 * @param {Fields} data of the proposal screen
 */
export function electionResult(data) {
  const { proposal, seating, cumulative } = data;
  const { id, status, election, petitions } = proposal;
  if (status !== 'queued' && status !== 'executed')
    return !isLive(proposal) && status !== 'cancelled' && failureNotice(data);
  const { threshold, committee, candidates } = election;
  const mandate = cumulative?.mandateOf(proposal);
  /** @type {string[]} */
  const members =
    (status === 'queued' && mandate?.winners) ||
    [...candidates]
      .filter(({ seated }, index) => seated || proposal.winners?.includes(index))
      .map(({ account }) => account);
  return section('elected', 'Winners', [
    members.map((each) => paragraph(bold(sure(proposal, candidateNames(proposal, [each]))))),
    seating.sitting && rosterChange(seating.sitting, { members, threshold }),
    mandate?.remarks,
    cumulative?.ratificationStatus(proposal),
    petitions.reopen.open &&
      isReopenable(proposal) &&
      paragraph(link(`do/petition?kind=reopen&id=${id}`, petitionTitle(proposal, 'reopen'))),
    status === 'executed' &&
      committee &&
      paragraph(link(`committees/${committee}`, 'See the committee')),
  ]);
}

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

/** @param {Fields} data of the proposal screen */
const refundText = ({ cumulative }) =>
  cumulative?.REFUND ??
  `Claim your deposit after the election, whether you win or not. Only if ${APPROVAL_OPTIONS_MAX}
  candidates stand and nobody is seated do you lose a fifth of what exceeds the minimum deposit.`;

/** @param {string} owner */
const profileOf = (owner) => proven(`accounts/${owner}/profile`, {}, checkProfile(owner));

/** @param {Fields} proposal */
const isFull = ({ election }) => election.candidates.length >= APPROVAL_OPTIONS_MAX;

/**
 * Null without a proof, because a candidacy can sign the profile again.
 * @param {Fields} proposal
 */
export const loadOwnProfile = ({ status }) =>
  status === 'draft' && me && verified(profileOf(me.address)).catch(() => null);

/** @type {(proposal: Fields, deed: Fields) => void} */
const review = ({ id, title }, deed) =>
  handOver('actions', {
    subject: title,
    sender: me.address,
    back: [`proposals/${id}`, 'Back to the election'],
    ...deed,
  });

/** @type {(data: Fields, typed: FormData, minimum: bigint) => Fields} */
function candidacy(data, typed, minimum) {
  const { proposal } = data;
  /** @type {Fields} */
  const { deposit } = read([DEPOSIT], typed, 'stand', []);
  if (BigInt(deposit) < minimum)
    throw new Mistake('stand.deposit', `Enter at least ${chain.exact(minimum)}.`);
  const withdrawal = areCandidatesLocked(proposal)
    ? 'You can no longer withdraw.'
    : `You can withdraw with a full refund until ${date(proposal.discussion.revisableUntilMs)},
      unless all ${APPROVAL_OPTIONS_MAX} places are taken.`;
  return {
    actions: [{ type: 'stand', proposal: proposal.id, deposit }],
    after: [
      ['Refund', refundText(data)],
      ['Withdrawal', withdrawal],
    ],
    command: `gov stand ${proposal.id} --deposit ${chain.typed(deposit)}`,
  };
}

/** @param {Fields} page */
function standForm(page) {
  const { proposal, ownProfile } = page.data;
  if (!ownProfile) return soft('Cannot verify your profile. Reload, or use another node.');
  const minimum = minimumDeposit(proposal.election);
  // Set once, so that a refresh cannot overwrite what is being typed.
  page.state.candidacy ??= {
    'stand.name': ownProfile.name,
    'stand.statement': ownProfile.statement,
    'stand.deposit': inputText(minimum, chain.decimals),
  };
  /** @param {FormData} typed */
  const submit = (typed) => {
    /** @type {Fields} */
    const { name, statement } = read(PROFILE, typed, 'stand', []);
    const deed = candidacy(page.data, typed, minimum);
    if (name !== ownProfile.name || statement !== ownProfile.statement) {
      deed.actions.push({ type: 'setProfile', name, statement, link: ownProfile.link });
      deed.command += ` --name ${quoted(name)} --statement ${quoted(statement)}`;
    }
    review(proposal, {
      ...deed,
      title: 'Stand for election',
      done: 'You are a candidate',
    });
  };
  return form(reading(submit), 'Review candidacy', [
    costNotice(page, { amount: minimum, text: `a deposit of at least ${chain.exact(minimum)}` }),
    inputs([...PROFILE, { ...DEPOSIT, hint: refundText(page.data) }], 'stand', {
      typed: page.state.candidacy,
    }),
  ]);
}

/** @type {(page: Fields, deposit: bigint) => unknown} */
function ownCandidacy(page, deposit) {
  const { proposal } = page.data;
  /** @param {FormData} typed */
  const raise = (typed) =>
    review(proposal, {
      ...candidacy(page.data, typed, deposit + 1n),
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
  const hint = `With ${APPROVAL_OPTIONS_MAX} candidates, a newcomer can displace the smallest
    deposit by doubling it. A higher deposit wins no votes.`;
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
  const taken = `All ${APPROVAL_OPTIONS_MAX} places are taken.`;
  if (isFull(proposal) && areCandidatesLocked(proposal))
    return paragraph(`${taken} The list is final.`);
  return html`<h3>Stand for election</h3>
    ${isFull(proposal) && small(`${taken} You would displace the smallest deposit.`)}
    ${standForm(page)}`;
}
