// The options of a ranked proposal, wherever it is read, signed or voted on.

import { isRanked, optionsOf, rankGroups, winnerOf } from '../client/governance/ranking.js';
import {
  bold,
  caution,
  icon,
  listed,
  paragraph,
  paragraphs,
  rankingText,
  untranslated,
  userText,
  who,
} from './parts.js';
import { effects, particulars, series } from './say.js';

/** @typedef {Record<string, any>} Fields */

/** @typedef {import('../client/governance/ranking.js').Option} Option */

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
 * Review rows that say what a complete ranking accepts and rejects.
 * @type {(ranks: number[], options: {label: string}[]) => unknown[][]}
 */
export function rankingRows(ranks, options) {
  const order = rankGroups(ranks).flat();
  const none = order.indexOf(options.length);
  /** @param {number[]} indexes */
  const names = (indexes) =>
    indexes.length ? series(indexes.map((index) => userText(options[index].label))) : 'No option';
  return [
    ['Ranking', rankingText(ranks, options), untranslated(rankingText(ranks))],
    ['You accept', names(order.slice(0, none))],
    ['You reject', names(order.slice(none + 1))],
  ];
}
