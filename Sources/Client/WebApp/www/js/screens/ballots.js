// All ballots of a proposal, for the minutes, and their CSV export.

import { answers, hasPart, isRanked } from '../client/index.js';
import { ballotCSV } from '../model/governance/ballot-csv.js';
import { listBallots, provenProposal } from '../model/governance/proposals.js';
import { lie } from '../model/light/seal.js';
import { pageProblem } from '../model/node.js';
import { chain } from '../model/session.js';
import { publicNames } from '../model/text/export.js';
import { grouped } from '../model/text/format.js';
import { html } from '../components/dom.js';
import { exclusively, taskStatus } from '../components/downloads.js';
import {
  answered,
  button,
  caution,
  heading,
  paragraph,
  save,
  section,
  small,
  soft,
  stepwise,
  table,
  terminal,
  who,
} from '../components/parts.js';
import { titled } from '../components/proposals.js';
import { sure } from '../components/verification.js';

/** @typedef {Record<string, any>} Fields */

/** Ends the list of a node that never stops paging. */
const BALLOTS_MAX = 100_000;

/**
 * Loads once, so that the file has the ballots that the screen shows.
 * @param {Fields} page
 */
export async function load({ id, data }) {
  if (data) return data;
  const proposal = await provenProposal(id);
  return { proposal, ballots: await listBallots(proposal, BALLOTS_MAX) };
}

/** @type {(data: {proposal: Fields, ballots: Fields[]}, mark: string) => Promise<void>} */
async function download({ proposal, ballots }, mark) {
  const names = await publicNames(ballots.map(({ voter }) => voter));
  if (lie)
    throw pageProblem(
      'export',
      'Cannot export: this node returned false data.',
      'Use another node.',
    );
  save(`ballots-${proposal.id}.csv`, ballotCSV(proposal, ballots, names, mark));
}

/**
 * No proof shows that a list is complete, and archived ballots have none. But the tally is proven.
 * @param {{proposal: Fields, ballots: Fields[]}} data
 */
function isComplete({ proposal, ballots }) {
  const { status, tally, totalPower } = proposal;
  const count = new Set(ballots.map(({ voter }) => voter)).size;
  if (count !== ballots.length || count < tally.ballots) return false;
  if (totalPower && !hasPart(proposal, 'ballots')) return false;
  // An open vote's tally changes while its ballots load.
  if (status === 'voting') return true;
  const [yes, no, abstain, veto] = answers.map((answer) =>
    ballots.reduce((rest, { amounts }) => rest - BigInt(amounts[answer]), BigInt(tally[answer])),
  );
  /** @type {(votes: string, index: number) => boolean} */
  const isRecounted = (votes, index) =>
    ballots
      .filter(({ approved }) => approved?.includes(index))
      .reduce((rest, { power }) => rest - BigInt(power), BigInt(votes)) === 0n;
  if (tally.approval && !tally.approval.votes.every(isRecounted)) return false;
  // A ranked tally splits Yes and No by its best option, and a ballot by its own.
  const mayBeRanked = isRanked(proposal) || !hasPart(proposal, 'text');
  return !abstain && !veto && yes + no === 0n && (mayBeRanked || !yes);
}

/** @param {Fields} page */
export function view(page) {
  const { proposal, ballots } = page.data;
  /** @param {string} mark */
  const exporter = (mark) => exclusively(page, 'export', () => download(page.data, mark));
  const largest = [...ballots].sort((one, other) => other.power - one.power);
  /** @type {Parameters<typeof table>[0]} */
  const columns = [
    ['Voter', ({ voter }) => who(voter)],
    ['Vote', (each) => html`<span>${sure(each, answered(each, proposal))}</span>`],
    ['Voting power', (each) => sure(each, chain.staked(each.power)), 'n'],
    ['Of which delegated', (each) => sure(each, chain.staked(each.received)), 'n'],
  ];
  return [
    heading(`Ballots on proposal ${proposal.id}`, '', titled(proposal, ''), [
      proposal.status === 'voting' && soft('Voting is still open. Reload for the latest ballots.'),
      !isComplete(page.data)
        ? caution(
            'care',
            'Cannot export: this node’s ballots do not match the tally.',
            'Use another node for complete minutes.',
          )
        : paragraph(
            [
              button('Download CSV', exporter('.'), ''),
              button('Download with decimal commas', exporter(',')),
            ],
            'row',
          ),
      small('The file also has exact amounts and reasons. Its names are self-declared.'),
      taskStatus(page, 'export'),
    ]),
    section(
      'voters',
      `Voters: ${grouped(ballots.length)}`,
      ballots.length > 0 && stepwise(page, largest, (shown) => table(columns, shown)),
    ),
    terminal(`gov votes ${proposal.id} --csv ballots.csv`),
  ];
}
