// Describes a chain restart, and follows it once the user has entered its genesis hash. It shows
// only what that hash covers: any other text from the node could suggest the hash.

import { Problem, Refusal } from '../client/index.js';
import { settleAllRuns } from '../model/bulk/status.js';
import { client, pageProblem } from '../model/node.js';
import { chain } from '../model/session.js';
import { grouped, percent } from '../model/text/format.js';
import {
  caution,
  column,
  field,
  form,
  heading,
  mono,
  paragraphs,
  terms,
  time,
  userText,
} from '../components/parts.js';
import { fill } from '../components/say.js';

/** @typedef {Record<string, any>} Fields */

const UNAVAILABLE = 'Cannot load the genesis of the restarted chain.';

/** @param {Fields} page */
export async function load({ data }) {
  if (data) return data;
  if (!chain.lineage.length) throw pageProblem('no_restart', 'This chain was never restarted.');
  const invited = { genesisHash: sessionStorage.getItem('ancestor') };
  const trusted = [client.light.trustedAncestor(), invited, chain.lineage.at(-1)].find((each) =>
    client.ancestorWith(each?.genesisHash),
  );
  return client.genesis.describeRestart(chain.genesisHash, trusted).catch(() => {
    throw pageProblem('load_failed', UNAVAILABLE, 'Reload, or use another node.');
  });
}

/** @type {(page: Fields, typed: FormData) => Promise<void>} */
async function follow(page, typed) {
  try {
    await client.light.confirmRestart(String(typed.get('hash')));
  } catch (error) {
    if (!(error instanceof Refusal || error instanceof Problem)) throw error;
    return page.set({ wrong: error instanceof Refusal ? error.message : UNAVAILABLE });
  }
  page.set({ wrong: null, isFollowing: true });
  // After a failure, each list is checked when it is next used.
  await settleAllRuns().catch(() => {});
  if (page.section === 'restart') history.replaceState(null, '', '#/network');
  location.reload();
}

/** @type {Record<string, (amendment: Fields) => unknown>} */
const AMENDMENTS = {
  retire: ({ operator }) => ['The validator ', mono(operator), ' is retired permanently.'],
  replaceKey: ({ operator }) => ['The validator ', mono(operator), ' gets a new consensus key.'],
  pause: ({ module, durationMs }) =>
    fill('The chain pauses {module} for {duration}.', { module, duration: durationMs }),
  cancel: ({ proposal }) => `Proposal ${proposal} is cancelled.`,
};

/** @param {Fields} restart */
function removedValidators({ lostSeats, totalPower }) {
  if (!lostSeats) return 'Unknown';
  const lines = lostSeats.map((/** @type {Fields} */ { moniker, power }) => [
    userText(moniker),
    `, with ${percent(power, totalPower)} of the voting power`,
  ]);
  return lines.length ? paragraphs(lines) : 'None';
}

/** @param {Fields} page */
export function view(page) {
  const { height, timeMs, count, droppedBlocksMin, excluded, retainedPower, totalPower } =
    page.data;
  /** @type {Fields[]} */
  const amendments = page.data.amendments;
  return column(
    heading(
      'The chain was restarted',
      'Anyone can create a restart. Continue only if your community has agreed on this one.',
    ),
    count > 1 &&
      caution('care', `There were ${count} restarts.`, 'Ask what the earlier ones changed.'),
    terms([
      ['Continues from', [`Block ${grouped(height)}, dated `, time(timeMs)]],
      [
        'Blocks dropped',
        droppedBlocksMin ? `At least ${grouped(droppedBlocksMin)}` : 'None that this browser saw',
        'Payments and votes in dropped blocks are undone.',
      ],
      ['Validators removed', removedValidators(page.data)],
      excluded.length > 0 && ['Operators jailed', paragraphs(excluded.map(mono))],
      ['Voting power retained', totalPower ? percent(retainedPower, totalPower) : 'Unknown'],
      [
        'Amendments',
        amendments.length
          ? paragraphs(amendments.map((each) => AMENDMENTS[each.type](each)))
          : 'None',
      ],
    ]),
    form(
      (/** @type {FormData} */ typed) => follow(page, typed),
      page.state.isFollowing ? 'Checking your payments…' : 'Follow this restart',
      field({
        name: 'hash',
        label: 'New genesis hash',
        required: true,
        wrong: page.state.wrong,
        hint: `Get it from your community’s announcement or from someone you trust, not from this
          site. Your wallet and contacts stay in this browser.`,
      }),
    ),
  );
}
