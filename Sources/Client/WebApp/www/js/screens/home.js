// The visitor's tasks and the open votes, then the state of the DAO and the network.

import { check, hasCommunity, isObjectionable, sleep } from '../client/index.js';
import { percent } from '../model/text/format.js';
import { isProven, orRefusal, profileOf, proven, verdictOf } from '../model/light/seal.js';
import { gather } from '../model/node.js';
import { listProposals, loadWaiting, withObjections } from '../model/governance/proposals.js';
import { chain, community, communityName, keyring, learnValidators, me, nativeOf }
  from '../model/session.js';
import { briefList, voteCards, waitingSection } from '../components/cards.js';
import { html } from '../components/dom.js';
import { bdi, caution, chainBadge, emblem, emptyState, figures, foldedSection, link, more,
  paragraph, profileStatement, quiet, section, small } from '../components/parts.js';
import { hasNothing, loadTasks, taskList, unlistedMotionNotice, votingStartNotice }
  from '../components/tasks.js';
import { refusalNotice, sure } from '../components/verification.js';
import { findAccounts } from './discover.js';

/** An empty wallet may belong to someone who is joining, or who has recovered an account. */
async function unfinishedSetup(recall) {
  if (JSON.parse(sessionStorage.getItem('invite'))?.step === 'review') return 'invite';
  const { addresses } = await recall('found', () => findAccounts(keyring));
  return addresses.length > 0 && 'discover';
}

/** A new visitor must first follow every epoch, which should not delay the rest of Home. */
const PATIENCE_MS = 800;

export async function load(page) {
  const request = page.recall('waiting',
    () => loadWaiting(isObjectionable).then(withObjections), 'gov').catch(() => null);
  const patience = page.data ? request : sleep(PATIENCE_MS).then(() => 'pending');
  const data = await loadOverview(page);
  data.waiting = await Promise.race([request, patience]);
  if (data.waiting === 'pending') {
    request.then((waiting) => {
      data.waiting = waiting;
      page.redraw();
    });
  }
  return data;
}

function loadOverview({ recall }) {
  const request = (status, limit) =>
    recall(`proposals.${status}`, () => listProposals({ status, limit }), 'gov');
  const proposals = (status, limit) => orRefusal(request(status, limit), { items: [] });
  const voting = request('voting', 100);
  const newest = proposals(null, 10);
  const tasks = loadTasks(recall, voting, newest);
  return gather({
    tasks, setup: tasks.then((agendas) => hasNothing(agendas) && unfinishedSetup(recall)),
    profile: hasCommunity(chain) && orRefusal(recall('profile', async () =>
      Object.assign(community, await profileOf(chain.treasury)), 'gov')),
    validators: recall('validators', learnValidators),
    voting: orRefusal(voting, { items: [] }), queued: proposals('queued', 20), newest,
    drafts: hasCommunity(chain) ? proposals('draft', 10) : { items: [] },
    staking: orRefusal(recall('staking', () => proven('staking', {}, check.staking))),
    treasury: orRefusal(recall('treasury', () => proven('treasury', {}, check.daoTreasury))),
  });
}

/** Sections that ask nothing of the reader start folded on a phone. */
const isWide = matchMedia('(min-width: 44rem)');

/** What a visitor without a wallet can do first. */
const firstSteps = () => (chain.kind === 'dev'
  ? [link('try', 'Try it with a test wallet', 'button'), link('wallet', 'Set up a wallet')]
  : [link('wallet', 'Set up a wallet', 'button'), link('proposals', 'Browse proposals')]);

const banner = () => html`<section class="banner">${emblem(chain.genesisHash)}
  <div><div class="row"><h1>${bdi(communityName())}</h1>
    ${chainBadge(chain)}</div>
  ${profileStatement(community)}${!me && paragraph(firstSteps(), 'row')}</div>
  ${emblem(chain.genesisHash)}</section>`;

/** @param {boolean} isNew whether nothing has been proposed yet */
const noVotes = (isNew) => emptyState('No votes are open.',
  isNew ? 'Stakers decide here how the treasury is spent and how the chain is run.'
    : 'Any member can propose the next one.',
  [link('propose', isNew ? 'Make the first proposal' : 'New proposal', 'button plain'),
    isNew && link('blocks', 'Watch the validators')]);

/**
 * A new chain stores a starting rate, which is never paid: each epoch's end first applies the yield
 * cap. That parameter has no proof here.
 * @param {Record<string, any>} staking
 */
function inflation(staking) {
  const { bonded, supply, inflationRate } = staking;
  const stored = percent(inflationRate, 10n ** 12n);
  const { numerator = 0, denominator = 1 } = chain.parameter('staking.yieldMax') ?? {};
  const minted = BigInt(bonded) * BigInt(numerator);
  const whole = BigInt(supply) * BigInt(denominator);
  const isCapped = numerator > 0 && minted * 10n ** 12n < BigInt(inflationRate) * whole;
  const rate = isCapped ? percent(minted, whole) : stored;
  return sure(rate === stored ? staking : null, rate);
}

function common({ staking, treasury, validators }) {
  const { bonded, supply } = staking;
  // Only the balances that the node lists have a proof.
  const source = nativeOf(treasury) === '0' ? null : treasury;
  return figures([
    ['Treasury', quiet('treasury', sure(source, chain.has(nativeOf(treasury)))),
      'Controlled by governance'],
    ['Staked', sure(staking, chain.has(bonded)),
      `${percent(bonded, supply)} of all ${chain.symbol}`],
    ['Annual inflation', inflation(staking), 'Paid to stakers and the treasury'],
    ['Validators', validators.filter(({ seat }) => seat).length,
      link('blocks', 'Watch them live')],
  ]);
}

/** @param {Record<string, any>} proposal */
const lastChangeMs = ({ result, submittedAtMs }) => result?.timeMs ?? submittedAtMs;

/** @param {Record<string, any>[]} proposals an older one may have ended last */
export const recentOf = (proposals) => proposals
  .filter(({ status }) => !['draft', 'voting', 'queued'].includes(status))
  .sort((one, other) => lastChangeMs(other) - lastChangeMs(one)).slice(0, 5);

/** @param {object[]} lists a failed list may look like an empty one */
const omissionNotice = (lists) =>
  lists.some((each) => verdictOf(each) === 'failed' && !isProven(each)) && caution('bad',
    'Cannot verify the open votes and queued proposals.',
    'Some may be missing. Reload, or use another node.');

export function view(page) {
  const { voting, queued, drafts, newest, tasks, setup, waiting } = page.data;
  const open = voting.items.toSorted((one, other) => one.endsAtMs - other.endsAtMs);
  const recent = recentOf(newest.items);
  const refusal = refusalNotice(page.data.staking, page.data.treasury);
  const overview = foldedSection('common', 'DAO overview', refusal ?? common(page.data), '',
    isWide.matches || Boolean(refusal));
  return html`<div class="home">${banner()}<div class="two"><div>${[
    taskList(tasks, drafts.items, setup),
    unlistedMotionNotice(tasks),
    omissionNotice([voting, queued]),
    section('open', 'Open votes', [refusalNotice(voting)
      ?? (open.length ? voteCards(open) : noVotes(!newest.refusal && !newest.items.length)),
      more('proposals', voting, 'More open votes', { status: 'voting' }),
      small(link('proposals?subscribe', 'Follow votes by calendar or feed'))],
    votingStartNotice(tasks)),
    waitingSection(waiting),
  ]}</div><div class="rail">${[
    !voting.refusal && refusalNotice(drafts, queued, newest),
    drafts.items.length > 0 && section('drafts', drafts.items.some(({ election }) => election)
      ? 'Drafts and nominations' : 'Drafts under discussion',
      [briefList(drafts.items), more('proposals', drafts, 'More', { status: 'draft' })]),
    queued.items.length > 0 && section('queued', 'Queued for execution',
      [briefList(queued.items), more('proposals', queued, 'More', { status: 'queued' })]),
    overview,
    recent.length > 0 && foldedSection('recent', 'Recent proposals',
      briefList(recent), '', isWide.matches),
  ]}</div></div></div>`;
}
