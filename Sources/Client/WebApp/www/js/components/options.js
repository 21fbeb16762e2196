// The options of a ranked proposal, wherever it is read, signed or voted on.

import { isRanked, optionsOf, rankGroups, winnerOf } from '../client/index.js';
import {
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
import { effects, particulars, series } from './say.js';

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
