// An election on the proposal screen: its candidate list, nomination forms and ballot. The ballot
// lists candidates in the order of nomination, so that incoming votes never move a checkbox.

import {
  allocationProblem,
  checkProfile,
  countElection,
  hasOversight,
  hasPart,
  inputText,
  sharesFrom,
} from '../client/index.js';
import {
  CANDIDATES_MAX,
  areCandidatesLocked,
  candidateIdentity,
  minimumDeposit,
  smallSeatVotes,
  spreadWarning,
  withBallot,
} from '../model/governance/election.js';
import {
  candidacyOf,
  isLive,
  isReopenable,
  needsRatification,
} from '../model/governance/governance.js';
import { verdict } from '../model/governance/tally.js';
import { proven, verified } from '../model/light/seal.js';
import { chain, me } from '../model/session.js';
import { date, part, percent } from '../model/text/format.js';
import { costNotice } from './costs.js';
import { html } from './dom.js';
import { Mistake, handOver, inputs, read, reading } from './forms.js';
import {
  accountTag,
  asked,
  bar,
  bold,
  button,
  caution,
  folded,
  form,
  icon,
  link,
  listed,
  note,
  numbered,
  paragraph,
  profileStatement,
  quoted,
  section,
  small,
  soft,
} from './parts.js';
import { ballotPath, petitionTitle, rosterChange, voteLinks } from './proposals.js';
import { headsOf, stakeAndHeads, unverifiedPart } from './results.js';
import { series } from './say.js';
import { markedOnce, sure, surePower } from './verification.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {ReturnType<typeof countElection>} Count */
/** @typedef {ReturnType<typeof headsOf>} Heads */

/** @type {(proposal: Fields, addresses: string[]) => unknown} */
const candidateNames = (proposal, addresses) =>
  series(addresses.map((each) => accountTag(candidateIdentity(proposal, each), null)));

/**
 * A receipt proves who stood and who was seated, but not each candidate's votes.
 * @type {(proposal: Fields, value: unknown) => unknown}
 */
const counted = (proposal, value) => sure(proposal.isReceipt ? null : proposal, value);

/** @type {(proposal: Fields, count: Count | null, candidate: Fields) => unknown} */
function standing(proposal, count, { account, seated, votes, deposit }) {
  if (seated) return [icon('check', 'good'), ' ', bold('Seated')];
  if (!isLive(proposal)) return 'Not seated';
  if (!count) return `Deposit: ${chain.exact(deposit)}`;
  if (count.winners.includes(account)) {
    return [
      icon('check'),
      ' ',
      bold(proposal.status === 'voting' ? 'Projected winner' : 'Elected'),
    ];
  }
  if (count.leaders.includes(account)) return 'Leading, but too little support';
  if (!BigInt(votes)) return 'No votes';
  return BigInt(votes) < count.minimum ? 'Too few votes' : 'No seat';
}

/**
 * Folded to its first line, so that a long statement gains no space over the others.
 * @param {Fields} candidate
 */
function statementOf({ profile = {} }) {
  const statement = profileStatement(profile);
  return (
    statement &&
    html`<details class="statement"><summary><span>Statement</span>
      <bdi aria-hidden="true">${profile.statement}</bdi></summary>
      <blockquote class="said">${statement}</blockquote></details>`
  );
}

/** @type {(proposal: Fields, count: Count | null, heads: Heads, candidate: Fields) => unknown} */
function row(proposal, count, heads, candidate) {
  const { account, votes } = candidate;
  const { yes } = proposal.tally;
  const support = count &&
    yes !== '0' && [
      bar([['yes', part(votes, yes)]], Math.min(1, part(count.minimum, yes))),
      small(
        stakeAndHeads(
          counted(proposal, `${chain.staked(votes)} (${percent(votes, yes)})`),
          heads.text(heads.candidates.get(account)),
        ),
      ),
    ];
  return html`<p class="threshold"><b>${accountTag(candidateIdentity(proposal, account))}</b>
    <span>${sure(proposal, standing(proposal, count, candidate))}</span></p>${support}
    ${statementOf(candidate)}`;
}

/** @type {(proposal: Fields, count: Count) => unknown} */
const tieNotice = (proposal, { tied }) =>
  tied.length > 0 &&
  caution('care', counted(proposal, 'Tie for the last seat.'), [
    'The earlier nomination wins, in this order: ',
    candidateNames(proposal, tied),
    '.',
  ]);

/** @type {(proposal: Fields, count: Count) => unknown} */
const unanimityNotice = ({ election: { seats, threshold } }, { winners }) =>
  winners.length === threshold &&
  threshold < seats &&
  caution(
    'care',
    `With ${threshold} of ${seats} seats filled, every member must approve.`,
    'Any one of them can block motions, or freeze the committee by resigning.',
  );

/**
 * Null before the vote, and for a receipt whose rules the node lacks.
 * @param {Fields} proposal
 */
const countOf = (proposal) =>
  proposal.totalPower && proposal.election.seats && hasPart(proposal, 'timeline')
    ? countElection(proposal)
    : null;

/** @type {(proposal: Fields, winners: string[]) => unknown} */
function smallSeatNotice(proposal, winners) {
  const votes = proposal.isReceipt ? null : smallSeatVotes(proposal, winners);
  return (
    votes !== null &&
    caution(
      'care',
      sure(
        proposal,
        `A seat was won with only ${percent(votes, proposal.totalPower)} of the voting power.`,
      ),
      'Check that you trust every winner.',
    )
  );
}

/**
 * Whether the winners of a vote that opened under protocol version 6 need a Yes/No vote.
 * @param {Fields} proposal
 */
export function ratificationStatus(proposal) {
  const { ratification } = proposal.election;
  if (!ratification) return null;
  if (ratification.proposal != null) {
    const vote = numbered('proposal', ratification.proposal);
    return isLive(proposal)
      ? paragraph([bold('The winners are seated only if their ratification passes: '), vote, '.'])
      : paragraph(['The winners were put to a ratification in ', vote, '.']);
  }
  if (!isLive(proposal)) return null;
  if (needsRatification(proposal)) {
    const cause = ratification.required
      ? 'This election is not regular, or leaves seats empty.'
      : 'Holders have demanded a ratification.';
    return paragraph([bold(cause), ' A Yes/No vote on the winners opens when the timelock ends.']);
  }
  return (
    proposal.status === 'queued' &&
    paragraph(`Until the timelock ends, holders with ${chain.lacks(ratification.needed)}, which is 3%
      of the voting power, can demand a Yes/No vote on these winners.`)
  );
}

/** @param {Fields} proposal */
const failureNotice = (proposal, { name } = proposal.election) =>
  section('elected', 'Nobody was seated', [
    ratificationStatus(proposal),
    paragraph('Any sitting members stay, and an appointment can fill the committee instead.'),
    paragraph(
      link(
        asked('propose/appoint', name ? { name } : {}),
        'Propose an appointment',
        'button plain',
      ),
    ),
  ]);

/**
 * Leads the screen once the vote has ended.
 * @param {Fields} data of the proposal screen
 */
export function electionResult({ proposal, seating: { sitting } }) {
  const { id, status, election, totalPower, petitions } = proposal;
  if (status !== 'queued' && status !== 'executed')
    return !isLive(proposal) && status !== 'cancelled' && failureNotice(proposal);
  const { threshold, committee, candidates } = election;
  const count = countOf(proposal);
  const members =
    status === 'queued' && count
      ? count.winners
      : [...candidates].filter(({ seated }) => seated).map(({ account }) => account);
  return section('elected', 'Winners', [
    members.map((each) => paragraph(bold(sure(proposal, candidateNames(proposal, [each]))))),
    sitting && rosterChange(sitting, { members, threshold }),
    count?.mandate != null &&
      paragraph([
        `Any ${threshold} of them can act; the weakest such group has `,
        counted(proposal, percent(count.mandate, totalPower)),
        ' of the voting power.',
      ]),
    count && smallSeatNotice(proposal, members),
    ratificationStatus(proposal),
    petitions.reopen.open &&
      isReopenable(proposal) &&
      paragraph(link(`do/petition?kind=reopen&id=${id}`, petitionTitle(proposal, 'reopen'))),
    status === 'executed' &&
      committee &&
      paragraph(link(`committees/${committee}`, 'See the committee')),
  ]);
}

/** @param {Fields} proposal */
export function countingRules({ totalPower, election: { seats, threshold, ratification } }) {
  if (!seats) return null;
  const isFixed = totalPower ? ratification : hasOversight(chain);
  const share = `${percent(1, 4 * seats)} of the ${isFixed ? 'quorum' : 'Yes votes'}`;
  return small(`A winner needs the minimum share: ${share}. Any ${threshold} winners can approve a
    motion, so together they need the minimum support, or the weakest seats stay empty. Candidates
    can change their names and statements.`);
}

/** @type {(proposal: Fields, votes?: Fields[]) => unknown} */
export function candidateList(proposal, votes) {
  const heads = headsOf({ proposal, votes });
  const { status, election } = proposal;
  const count = countOf(proposal);
  const ranked = [...election.candidates].sort((one, other) =>
    Number(BigInt(other.votes) - BigInt(one.votes)),
  );
  return section(
    'candidates',
    `Candidates: ${ranked.length}`,
    markedOnce(unverifiedPart(proposal, 'votes per candidate'), () => [
      count && tieNotice(proposal, count),
      count && (isLive(proposal) || status === 'executed') && unanimityNotice(proposal, count),
      listed('stack support candidates', ranked, row.bind(null, proposal, count, heads)),
    ]),
    count && small('Each voter divides their stake among candidates, and the most stake wins.'),
  );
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

const REFUND = `Claim your deposit after the election. You lose a fifth if others are seated and
  you miss the minimum share, or if an election with ${CANDIDATES_MAX} candidates is
  rejected or vetoed.`;

/** @param {string} owner */
const profileOf = (owner) => proven(`accounts/${owner}/profile`, {}, checkProfile(owner));

/** @param {Fields} proposal */
const isFull = ({ election }) => election.candidates.length >= CANDIDATES_MAX;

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
    const deed = candidacy(proposal, typed, minimum);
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

/** @typedef {import('../client/index.js').Share} Share */
/** @typedef {{points: Record<string, string>, isUneven?: boolean}} Selection */

const POINTS_PROBLEM = 'Give each chosen candidate 1 to 100 points.';

/** @param {Fields} page */
const storageKey = ({ data }) => `ballot.${data.proposal.contentHash}.${data.voter}`;

/**
 * The selection survives a visit to the review or to a candidate's account.
 * @type {(page: Fields, selection: Selection) => void}
 */
function select(page, selection) {
  page.set({ selection });
  sessionStorage.setItem(storageKey(page), JSON.stringify(selection));
}

/**
 * `field` is the input at which to report the problem.
 * @type {(proposal: Fields, selection: Selection) =>
 *   {shares: Share[], problem?: string, field: string}}
 */
function readSelection(proposal, { points, isUneven }) {
  const all = [...proposal.election.candidates].map(({ account }) => account);
  const chosen = all.filter((account) => account in points);
  const invalid =
    isUneven && chosen.find((account) => !/^([1-9]\d?|100)$/.test(points[account].trim()));
  if (invalid) return { shares: [], problem: POINTS_PROBLEM, field: `points.${invalid}` };
  const shares = sharesFrom(
    chosen.map((account) => [account, isUneven ? Number(points[account]) : 1]),
  );
  return { shares, problem: allocationProblem(proposal, shares), field: chosen.at(-1) ?? all[0] };
}

/** @type {(page: Fields, shares: Share[], heads: Heads, candidate: Fields) => unknown} */
function candidateChoice(page, shares, heads, candidate) {
  const { proposal, weight } = page.data;
  const { account, votes } = candidate;
  const {
    isUneven,
    points: { [account]: own, ...others },
  } = page.state.selection;
  /** @param {string | null} text */
  const give = (text) =>
    select(page, { isUneven, points: text === null ? others : { ...others, [account]: text } });
  /** @param {{target: HTMLInputElement}} event */
  const edit = ({ target }) => give(target.value);
  const isChosen = own !== undefined;
  const name = candidateNames(proposal, [account]);
  const share = shares.find((each) => each.candidate === account);
  const status = [
    counted(proposal, standing(proposal, countOf(proposal), candidate)),
    votes !== '0' &&
      stakeAndHeads(
        [' · ', counted(proposal, percent(votes, proposal.tally.yes))],
        heads.text(heads.candidates.get(account)),
      ),
  ];
  const power = BigInt(weight.cappedPower ?? weight.power);
  const given =
    share &&
    html`<b class="yes">${share.weight / 100}% of your votes ·
      ${surePower(weight, chain.staked((power * BigInt(share.weight)) / 10_000n))}</b>`;
  const points = html`<div class="field points"><label for="points.${account}">Points<span
    class="hear"> for ${name}</span></label><input id="points.${account}" inputmode="numeric"
    autocomplete="off" .value="${own}" @input="${edit}"></div>`;
  return html`<div class="answers"><label><input type="checkbox" name="${account}"
      .checked="${isChosen}" @change="${() => give(isChosen ? null : '1')}">${name}
      <small>${given ?? status}</small></label>
    ${isUneven && isChosen && points}${statementOf(candidate)}</div>`;
}

/** @type {(page: Fields, shares: Share[]) => unknown} */
function candidateChoices(page, shares) {
  const { seats, candidates } = page.data.proposal.election;
  const { points, isUneven } = page.state.selection;
  const toggle = () => select(page, { points, isUneven: !isUneven });
  const label = isUneven ? 'Split evenly' : 'Split unevenly';
  const choices = candidates.map(candidateChoice.bind(null, page, shares, headsOf(page.data)));
  return html`<fieldset class="candidates"><legend>Choose up to ${seats} of ${candidates.length}
    candidates</legend>${small(`Your voting power is divided ${isUneven ? 'by points' : 'equally'}
    among those you choose, and the most stake wins.`)}${choices}</fieldset>
    ${(isUneven || shares.length > 1) && button(label, toggle, 'plain slim')}`;
}

/** @type {(data: Fields, shares: Share[]) => unknown} */
function preview({ proposal, weight }, shares) {
  const projected = withBallot(proposal, weight, shares);
  const [before, after] = [proposal, projected].map(countElection);
  const gaining = after.winners.filter((each) => !before.winners.includes(each));
  const losing = before.winners.filter((each) => !after.winners.includes(each));
  const groups = { 'Would gain a seat': gaining, 'Would lose a seat': losing };
  const { failing } = verdict(projected, weight, 'yes');
  const warning = spreadWarning(proposal.election, shares);
  return [
    warning && note('care', 'alert', warning),
    Object.entries(groups).map(
      ([label, addresses]) =>
        addresses.length > 0 &&
        paragraph([bold(`${label}: `), candidateNames(proposal, addresses)]),
    ),
    tieNotice(proposal, after),
    unanimityNotice(proposal, after),
    soft([
      'If voting ended with this vote, ',
      failing
        ? `nobody would be seated. ${failing.name}: ${failing.state}.`
        : 'the election would pass.',
    ]),
  ];
}

/**
 * For a voter, this is also the only list of the candidates.
 * @param {Fields} page
 */
export function electionBallot(page) {
  const { data, state } = page;
  state.selection ??= JSON.parse(sessionStorage.getItem(storageKey(page)) ?? '{"points":{}}');
  const { shares, problem, field } = readSelection(data.proposal, state.selection);
  const submit = reading(() => {
    if (problem) throw new Mistake(field, problem);
    const weights = shares.map(({ candidate, weight }) => `${candidate}-${weight}`);
    location.hash = `#/${ballotPath(page, 'elect', { shares: weights })}`;
  });
  const count = countElection(data.proposal);
  const outlook = problem
    ? [paragraph(problem), tieNotice(data.proposal, count), unanimityNotice(data.proposal, count)]
    : preview(data, shares);
  return html`<form class="stack" novalidate @submit="${submit}">${candidateChoices(page, shares)}
      <div class="preview stack" aria-live="polite">${outlook}</div>
      <button class="button">Review vote</button></form>
    ${small('Or vote No to seat nobody. Any sitting members then stay.')}
    ${voteLinks(page, ['no', 'abstain', 'veto'])}`;
}
