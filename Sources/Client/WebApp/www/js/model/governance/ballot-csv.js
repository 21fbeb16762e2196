// Writes a proposal's ballots as CSV, byte for byte as `althing gov votes --csv` does.

import { answers, rankGroups } from '../../client/index.js';
import { chain } from '../session.js';
import { amountCell, csvFile, plainCell, textCell } from '../text/export.js';
import { choicesOf } from './governance.js';

/** @typedef {Record<string, any>} Fields */

const HEADER = 'voter,name,vote,power,own,delegated,yes,no,abstain,veto,height,reason';

/** @type {(ballot: Fields, proposal: Fields) => string} */
function voteText({ weights, ranks, allocation, approved }, proposal) {
  const { options } = proposal;
  if (allocation)
    return [...allocation].map(({ candidate, weight }) => `${candidate}=${weight / 100}%`).join();
  if (approved) {
    const labels = choicesOf(proposal)?.map(({ label, account }) => label ?? account);
    return `for ${[...approved].map((index) => labels?.[index] ?? `#${index + 1}`).join('; ')}`;
  }
  if (!ranks) {
    const given = answers.filter((answer) => weights[answer]);
    return given.length === 1 ? given[0] : 'split';
  }
  /** @param {number} index */
  const name = (index) =>
    index === ranks.length - 1 ? 'none' : (options?.[index]?.label ?? `option ${index + 1}`);
  return rankGroups(ranks)
    .map((group) => group.map(name).join(' = '))
    .join(' > ');
}

/**
 * @param {Fields} proposal
 * @param {Fields[]} ballots in the API's order
 * @param {Map<string, string>} names profile names by address
 * @param {string} mark the decimal mark
 */
export function ballotCSV(proposal, ballots, names, mark = '.') {
  const rows = ballots.map((ballot) => {
    const { voter, power, own, received, amounts, height, reason } = ballot;
    const powers = [power, own, received, ...answers.map((answer) => amounts[answer])];
    return [
      plainCell(voter),
      textCell(names.get(voter)),
      textCell(voteText(ballot, proposal)),
      ...powers.map((each) => amountCell(each, chain.decimals, mark)),
      plainCell(height),
      textCell(reason),
    ];
  });
  return csvFile([HEADER.split(','), ...rows], mark);
}
