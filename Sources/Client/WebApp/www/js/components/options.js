// The options of a ranked or approval vote, wherever they are read, signed or voted on.

import { isRanked, optionsOf, rankGroups, winnerOf } from '../client/index.js';
import {
  candidateIdentity,
  choiceCount,
  choicesOf,
  hasLost,
  isLive,
  roundOf,
} from '../model/governance/governance.js';
import { nodeText } from '../model/light/seal.js';
import { html } from './dom.js';
import {
  accountTag,
  inFull,
  mono,
  profileStatement,
  prose,
  bold,
  caution,
  icon,
  listed,
  paragraph,
  paragraphs,
  untranslated,
  userText,
  who,
} from './parts.js';
import { amountOf, bidPeriod, effects, particulars, series } from './say.js';

/** @typedef {Record<string, any>} Fields */

/** @typedef {import('../client/index.js').Option} Option */

/** @param {Fields[]} actions */
export const actionSentences = (actions) =>
  actions.length
    ? [paragraphs(effects({ actions })), particulars({ actions })]
    : paragraph('Nothing executes.');

/**
 * @param {Fields} proposal
 * @param {(option: Option) => unknown} [details] follows each option's actions
 */
export function optionCards(proposal, details) {
  if (!isRanked(proposal)) return null;
  const [options, winner] = [optionsOf(proposal), winnerOf(proposal)];
  const counts = options.map(({ actionCount }) => Number(actionCount));
  if (counts.reduce((sum, count) => sum + count) !== proposal.actions.length) {
    return caution(
      'bad',
      'This proposal is invalid.',
      `Its options claim ${counts.join(' + ')} of these actions:`,
      actionSentences(proposal.actions),
    );
  }
  /** @param {Option} option */
  const card = (option) => {
    const label = userText(option.label);
    const verb = winner != null || proposal.result ? 'had won' : 'wins';
    const title =
      option.index === winner
        ? [label, ' won ', icon('check', 'good')]
        : ['If ', label, ` ${verb}`];
    return [
      paragraph(bold([`${option.index + 1}. `, title])),
      actionSentences(option.actions),
      details?.(option),
    ];
  };
  return listed('options', options, card);
}

/** @param {Fields} proposal */
export const slateWarning = ({ slates = [] }) =>
  slates.map(
    (/** @type {Fields} */ { account, signersChanged }) =>
      signersChanged &&
      caution('care', 'A slate’s signers have changed.', [
        who(account),
        ' had other signers when this text was submitted.',
      ]),
  );

/**
 * Review rows that name each option of a complete ranking once, best first.
 * @param {number[]} ranks
 * @param {Fields} proposal
 * @param {boolean} [withActions] whether each option lists what it would execute
 * @returns {unknown[][]}
 */
export function rankingRows(ranks, proposal, withActions) {
  const options = optionsOf(proposal);
  const groups = rankGroups(ranks).map((group) => group.map((index) => options[index]));
  const none = groups.findIndex(([option]) => !option);
  /** @param {Option} option */
  const card = ({ index, label, actions }) => [
    paragraph(bold([untranslated(`${ranks[index]}. `), userText(label)])),
    actionSentences(actions),
  ];
  /** @param {Option[][]} part */
  const shown = (part) => {
    if (!part.length) return 'No option';
    if (withActions) return listed('options', part.flat(), card);
    return part.map((tied, at) => [
      at > 0 && ', then ',
      series(tied.map(({ label }) => userText(label))),
    ]);
  };
  return [
    ['You accept', shown(groups.slice(0, none))],
    ['You reject', shown(groups.slice(none + 1))],
  ];
}

// MARK: Approval votes

/** @type {(proposal: Fields, addresses: string[]) => unknown} */
export const candidateNames = (proposal, addresses) =>
  series(addresses.map((each) => accountTag(candidateIdentity(proposal, each), null)));

/**
 * A candidate, or a numbered label. A receipt without its archive has no labels.
 * @type {(proposal: Fields, index: number) => unknown}
 */
export function choiceName(proposal, index) {
  const { account, label } = choicesOf(proposal)?.[index] ?? {};
  if (account) return candidateNames(proposal, [account]);
  return label ? html`<span>${index + 1}. ${prose(label)}</span>` : `Option ${index + 1}`;
}

/**
 * What a bid asks for; nothing for any other option.
 * @type {(proposal: Fields, index: number, named?: (address: string) => unknown) => unknown}
 */
export function bidText(proposal, index, named = who) {
  const { asset, bids } = roundOf(proposal) ?? {};
  const bid = bids?.[index];
  return bid && [bold(amountOf(bid.amount, asset)), bidPeriod(bid), ' to ', named(bid.recipient)];
}

/**
 * Folded to its first line, so that a long statement gains no space over the others.
 * @param {Fields} candidate
 */
export function statementOf({ profile = {} }) {
  const statement = profileStatement(profile);
  return (
    statement &&
    html`<details class="statement"><summary><span>Statement</span>
      <bdi aria-hidden="true">${profile.statement}</bdi></summary>
      <blockquote class="said">${statement}</blockquote></details>`
  );
}

/**
 * What the dry runs of a round's bids found. The winners are paid together or not at all.
 * @param {Fields} proposal
 * @param {number[]} [indexes] by default, the bids that can still be paid
 */
export function bidWarnings(proposal, indexes) {
  const round = roundOf(proposal);
  if (!round || !isLive(proposal)) return null;
  /** @type {number[]} */
  const payable = proposal.status === 'queued' ? proposal.winners : [...round.bids.keys()];
  const runs = (indexes ?? payable).map((index) => ({
    number: index + 1,
    ...proposal.optionDryRuns?.[index],
  }));
  const failed = runs.filter(({ error, falseGuard }) => error ?? falseGuard);
  const unused = runs.filter(({ unknownRecipients }) => unknownRecipients?.length);
  /** @param {Fields} run */
  const failure = ({ number, error, falseGuard }) => [
    `${number}. `,
    userText(round.bids[number - 1].label),
    `: ${nodeText((error ?? falseGuard).message, (error ?? falseGuard).facts)}`,
  ];
  return [
    failed.length > 0 &&
      caution(
        'care',
        `The dry run failed for ${choiceCount(proposal, failed.length)}.`,
        'If a winning bid cannot be paid, no bid is.',
        paragraphs(failed.map(failure)),
      ),
    unused.length > 0 &&
      caution('care', 'Check the addresses that have never been used.', [
        unused.length > 1 ? 'See bids ' : 'See bid ',
        series(unused.map(({ number }) => number)),
        '.',
      ]),
  ];
}

/**
 * Review rows that name what a valid approval ballot ticks.
 * @type {(approved: number[], proposal: Fields) => unknown[][]}
 */
export function approvalRows(approved, proposal) {
  const choices = choicesOf(proposal) ?? [];
  /** @param {number} index */
  const line = (index) => {
    const { account, label } = choices[index];
    if (!account) {
      const bid = bidText(proposal, index, inFull);
      return [`${index + 1}. `, userText(label), bid && [': ', bid]];
    }
    const isImitated = candidateIdentity(proposal, account).warning;
    return [choiceName(proposal, index), isImitated && [' ', mono(account)]];
  };
  const rest = choices.length - approved.length;
  return [
    [
      'You accept',
      approved.map((at) => paragraph([line(at), hasLost(proposal, at) && ' (lost)'], 'small')),
      rest > 0 && `This counts as No on the ${choiceCount(proposal, rest)} that you did not tick.`,
    ],
  ];
}
