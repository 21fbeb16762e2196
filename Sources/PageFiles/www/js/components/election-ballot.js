// An election's ballot. It lists candidates in the order of nomination, so that incoming votes
// never move a checkbox.

import {
  allocationProblem,
  sharesFrom,
  sharesText,
  spreadWarning,
  withBallot,
} from '../client/election.js';
import { countElection } from '../client/governance.js';
import { me } from '../client/session.js';
import { verdict } from '../client/tally.js';
import { candidateNames, tieNotice, unanimityNotice } from './candidates.js';
import { costNotice } from './costs.js';
import { html } from './dom.js';
import { Mistake, reading } from './forms.js';
import {
  bold,
  button,
  goTo,
  note,
  paragraph,
  senderFlags,
  small,
  soft,
  terminal,
  userText,
} from './parts.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../client/election.js').Share} Share */
/** @typedef {{points: Record<string, string>, isUneven?: boolean}} Selection */

const CHOICES = { yes: 'Vote for candidates', no: 'No', abstain: 'Abstain', veto: 'Veto' };
const POINTS_PROBLEM = 'Give each chosen candidate 1 to 100 points.';

/** @param {Fields} page */
const storageKey = ({ data }) => `ballot.${data.proposal.contentHash}.${me.address}`;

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

/** @type {(page: Fields, shares: Share[], candidate: Fields) => unknown} */
function candidateChoice(page, shares, { account, profile }) {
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
  const name = candidateNames(page.data.proposal, [account]);
  const share = shares.find(({ candidate }) => candidate === account);
  const points = html`<div class="field points"><label for="points.${account}">Points<span
    class="hear"> for ${name}</span></label><input id="points.${account}" inputmode="numeric"
    autocomplete="off" .value="${own}" @input="${edit}"></div>`;
  return html`<div class="answers"><label><input type="checkbox" name="${account}"
      .checked="${isChosen}" @change="${() => give(isChosen ? null : '1')}">${name}
      ${profile?.statement && html`<small class="excerpt">${userText(profile.statement)}</small>`}
      <small>${share ? bold(`${share.weight / 100}% of your votes`) : '\u00a0'}</small></label>
    </div>${isUneven && isChosen && points}`;
}

/** @type {(page: Fields, shares: Share[]) => unknown} */
function candidateChoices(page, shares) {
  const { seats, candidates } = page.data.proposal.election;
  const { points, isUneven } = page.state.selection;
  const toggle = () => select(page, { points, isUneven: !isUneven });
  return html`<fieldset class="stack"><legend>Choose up to ${seats}</legend>
    ${small(`Your votes are split ${isUneven ? 'in proportion to the points' : 'evenly'}.`)}
    ${candidates.map(candidateChoice.bind(null, page, shares))}
    ${seats > 1 && button(isUneven ? 'Split evenly' : 'Split unevenly', toggle)}</fieldset>`;
}

/** @type {(data: Fields, answer: string, shares: Share[]) => unknown} */
function preview({ proposal, weight }, answer, shares) {
  const projected = withBallot(proposal, weight, shares);
  const [before, after] = [proposal, projected].map(countElection);
  const gaining = after.winners.filter((each) => !before.winners.includes(each));
  const losing = before.winners.filter((each) => !after.winners.includes(each));
  const staying = after.winners.filter((each) => before.winners.includes(each));
  const groups = {
    'Would gain a seat': gaining,
    'Would lose a seat': losing,
    'Would still win': staying,
  };
  const { failing } = verdict(projected, weight, answer);
  const warning = answer === 'yes' && spreadWarning(proposal.election, shares);
  return [
    warning && note('care', 'alert', warning),
    !gaining.length &&
      !losing.length &&
      paragraph('This vote would not change the projected winners.'),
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
 * @param {Fields} page
 * @param {Record<string, string>} remarks help for Abstain and Veto
 */
export function electionBallot(page, remarks) {
  const { data, state, id } = page;
  state.selection ??= JSON.parse(sessionStorage.getItem(storageKey(page)) ?? '{"points":{}}');
  const { answer = 'yes' } = state;
  const isFor = answer === 'yes';
  const { shares, problem, field } = readSelection(data.proposal, state.selection);
  const submit = reading(() => {
    if (!isFor) return goTo('do/vote', { id, answer });
    if (problem) throw new Mistake(field, problem);
    return goTo('do/elect', {
      id,
      shares: shares.map(({ candidate, weight }) => `${candidate}-${weight}`),
    });
  });
  /** @type {Record<string, string>} */
  const help = { ...remarks, yes: 'Counts as Yes', no: 'Seat nobody. Any sitting members stay' };
  const choices = Object.entries(CHOICES).map(
    ([value, name]) =>
      html`<label class="${value}"><input type="radio" name="answer" value="${value}"
      .checked="${answer === value}" @change="${() => page.set({ answer: value })}">
      <span>${name}</span><small>${help[value]}</small></label>`,
  );
  const outlook =
    isFor && problem ? paragraph(problem) : preview(data, answer, isFor ? shares : []);
  const argument = `--for ${problem ? 'CANDIDATES' : sharesText(shares)}`;
  return html`<form class="stack" novalidate @submit="${submit}">${costNotice(page)}
      <fieldset class="answers"><legend class="hear">Your vote</legend>${choices}</fieldset>
      ${isFor && candidateChoices(page, shares)}
      <div class="preview stack" aria-live="polite">${outlook}</div>
      <button class="button">Review vote</button></form>
    ${terminal(`gov vote ${id} ${isFor ? argument : answer} ${senderFlags()}`)}`;
}
