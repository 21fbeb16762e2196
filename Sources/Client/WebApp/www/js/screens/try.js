// `#/try`: a funded and staked test wallet on a devnet, and a vote that it can take part in.

import { Problem, check, hasCrypto } from '../client/index.js';
import { rightsOf } from '../model/accounts/authority.js';
import {
  canFaucetPay,
  faucetGift,
  findOrOpenVote,
  setUpTestWallet,
  testWallet,
} from '../model/accounts/test-wallet.js';
import { votingStart, votingStartText } from '../model/governance/governance.js';
import { canKeepKeys } from '../model/keys.js';
import { proven } from '../model/light/seal.js';
import { gather } from '../model/node.js';
import { accounts, actAs, chain, communityName, me, nativeOf } from '../model/session.js';
import { html } from '../components/dom.js';
import {
  bdi,
  column,
  figures,
  heading,
  link,
  paragraph,
  shell,
  small,
  trouble,
} from '../components/parts.js';
import { sure } from '../components/verification.js';

/** @typedef {Record<string, any>} Fields */

const PROGRESS = {
  creating: 'Creating a key…',
  funding: 'Getting tokens from the faucet…',
  staking: 'Staking…',
  opening: 'Opening a vote…',
};

export const title = () => 'Test wallet';

/** @param {Fields} page */
export async function load({ recall }) {
  if (chain.kind !== 'dev') return { obstacle: 'kind' };
  if (!hasCrypto || !(await recall('canKeep', canKeepKeys))) return { obstacle: 'browser' };
  const address = testWallet()?.address;
  const stake =
    address &&
    (await proven(`accounts/${address}/stake`, { limit: 100 }, check.about(address, check.stake)));
  if (!stake || stake.bonded === '0')
    return (await canFaucetPay()) || address ? {} : { obstacle: 'faucet' };
  return gather({ stake, account: rightsOf(address), start: votingStart(stake) });
}

/** @type {(page: Fields, step: string, task: () => Promise<unknown>) => Promise<void>} */
async function run(page, step, task) {
  page.set({ step, problem: null });
  try {
    await task();
    page.data = await load(page);
  } catch (problem) {
    if (!(problem instanceof Problem)) throw problem;
    page.state.problem = problem;
  } finally {
    page.set({ step: null });
  }
}

/** @type {(page: Fields, text: string, act: () => unknown) => unknown} */
const mainButton = ({ state }, text, act) =>
  html`<button class="button" type="button" ?disabled="${state.step}" @click="${act}">${
    text
  }</button>`;

/** @param {Fields} page */
function offer(page) {
  const setUp = () => run(page, 'creating', () => setUpTestWallet((step) => page.set({ step })));
  const isUnfinished = testWallet() && !page.state.step;
  return [
    heading(
      ['Try ', bdi(communityName())],
      `Get a test wallet with ${chain.exact(faucetGift())}. Most is staked so that you can vote.`,
    ),
    paragraph(mainButton(page, `${isUnfinished ? 'Finish the' : 'Create a'} test wallet`, setUp)),
    small([
      'It has no recovery phrase and works only on this devnet, whose tokens have no value.',
      accounts.some(({ testChain }) => !testChain) &&
        ' Your other wallets stay as they are: switch back in the header.',
    ]),
  ];
}

/** @param {Fields} page */
function ready(page) {
  const { stake, account, start } = page.data;
  const { id, address } = testWallet();
  const vote = () =>
    run(page, 'opening', async () => {
      if (me.id !== id) await actAs(id);
      const proposal = await findOrOpenVote(address);
      if (page.isOpen()) location.hash = `#/proposals/${proposal}`;
    });
  const canVote = !start || start.countsInPolls;
  return [
    heading('Your test wallet is ready', 'It works only on this devnet.'),
    figures([
      ['Staked', sure(stake, chain.exact(stake.bonded)), 'For voting'],
      ['Available', sure(account, chain.has(nativeOf(account))), 'To send or propose'],
    ]),
    !canVote && [
      paragraph([votingStartText(start), ' To skip the wait, advance the clock:']),
      shell(`althing devnet warp ${Math.ceil(chain.parameter('staking.warmUp') / 864e5) + 1}d`),
    ],
    paragraph(
      [
        canVote && mainButton(page, 'Cast your first vote', vote),
        link('', 'Go to Home', 'button plain'),
      ],
      'row',
    ),
    canVote && small('Your stake counts only in new votes, so the faucet opens one for you.'),
  ];
}

/** @type {Record<string, string>} */
const OBSTACLES = {
  kind: 'Test wallets work only on a devnet.',
  browser: 'This browser cannot store keys here. The wallet page says why.',
  faucet: 'This chain has no faucet, or its faucet is empty.',
};

/** @param {Fields} page */
export function view(page) {
  const { data, state } = page;
  if (data.obstacle) {
    return column(
      heading('No test wallet is available', OBSTACLES[data.obstacle]),
      paragraph(link('wallet', 'Open the wallet', 'button')),
    );
  }
  return column(
    data.stake && testWallet() ? ready(page) : offer(page),
    html`<p role="status">${PROGRESS[/** @type {keyof PROGRESS} */ (state.step)]}</p>`,
    state.problem && html`<div role="alert">${trouble(state.problem)}</div>`,
  );
}
