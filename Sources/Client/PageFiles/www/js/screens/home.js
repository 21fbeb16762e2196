// The visitor's tasks and the open votes, then the state of the DAO and the network.

import { check, hasCommunity, pace } from '../client/index.js';
import { duration, percent } from '../model/text/format.js';
import { profileOf, proven } from '../model/light/seal.js';
import { gather, get, list } from '../model/node.js';
import { listProposals, withObjections } from '../model/governance/proposals.js';
import { chain, community, communityName, keyring, learnValidators, me, nativeOf }
  from '../model/session.js';
import { draw, html } from '../components/dom.js';
import { bar, bdi, figures, foldedSection, heading, link, more, quiet, section, soft }
  from '../components/parts.js';
import { profileStatement } from '../components/profile.js';
import { briefList } from '../components/proposals.js';
import { hasNothing, loadTasks, taskList, unlistedMotionNotice } from '../components/tasks.js';
import { sure } from '../components/verification.js';
import { loadWaiting, waitingSection } from '../components/waiting.js';
import { findAccounts } from './discover.js';

/** An empty wallet may belong to someone who is joining, or who has recovered an account. */
async function unfinishedSetup(recall) {
  if (JSON.parse(sessionStorage.getItem('invite'))?.step === 'review') return 'invite';
  const { addresses } = await recall('found', () => findAccounts(keyring));
  return addresses.length > 0 && 'discover';
}

export function load({ recall, state }) {
  const proposals = (status, limit) =>
    recall(`proposals.${status}`, () => listProposals({ status, limit }), 'gov');
  state.beat ??= document.createElement('div');
  const voting = proposals('voting', 100);
  const newest = proposals(null, 10);
  const tasks = loadTasks(recall, voting, newest);
  return gather({
    tasks, setup: tasks.then((agendas) => hasNothing(agendas) && unfinishedSetup(recall)),
    profile: hasCommunity(chain) && recall('profile', async () =>
      Object.assign(community, await profileOf(chain.treasury)), 'gov'),
    status: get('status'), latest: get('blocks/latest').catch(() => null),
    blocks: recall('blocks', () => list('blocks', {}, 20)),
    validators: recall('validators', learnValidators),
    waiting: recall('waiting', () =>
      loadWaiting().then((motions) => motions && withObjections(motions)), 'gov'),
    voting, queued: proposals('queued', 20), newest,
    drafts: hasCommunity(chain) ? proposals('draft', 10) : { items: [] },
    staking: recall('staking', () => proven('staking', {}, check.staking)),
    treasury: recall('treasury', () => proven('treasury', {}, check.daoTreasury)),
  });
}

/** The validators by power, those first who signed the newest block. */
function signed({ latest, validators }) {
  const seats = validators.map(({ seat }) => seat).filter((seat) => seat?.epoch === latest?.epoch);
  if (!latest?.finalization || !seats.length) return null;
  const signers = new Set(latest.finalization.signers);
  const rank = ({ index, power }) => (signers.has(index) ? 2 ** 64 : 0) + Number(power);
  seats.sort((one, other) => rank(other) - rank(one));
  return {
    text: `Block ${latest.height}: signed by a quorum`,
    parts: seats.map(({ index, power, totalPower }) =>
      [signers.has(index) ? 'seat' : 'seat off', Number(power) / Number(totalPower)]),
  };
}

/** The votes of a view as they arrive; a node that is no validator hears none. */
function arriving({ latest }, view) {
  const [agreed, final] = [view.votes.notarize, view.votes.finalize].map((power) =>
    Number(power) / Number(view.totalPower));
  if (!agreed || !latest) return null;
  return {
    text: `Block ${latest.height + 1}: ${Math.round(100 * agreed)}% of voting power agrees`,
    parts: [['seat', Math.min(agreed, final)], ['seat off', Math.max(0, agreed - final)]],
  };
}

function drawBeat({ state, data }, view) {
  const beat = (view && arriving(data, view)) ?? signed(data);
  if (!beat) return;
  const { finalityMs } = data.status;
  draw(state.beat, html`<figure class="beat"><p class="legend"><span>${beat.text}</span>
    ${finalityMs != null && html`<span>Finalized in ${duration(finalityMs)}</span>`}</p>
    ${bar(beat.parts, 2 / 3)}
    <figcaption class="legend"><span>A block is final once more than two thirds of the voting power
      has signed it. Later signatures are not shown.</span></figcaption></figure>`);
}

const isCalm = matchMedia('(prefers-reduced-motion: reduce)').matches;

export function hear(page, view) {
  if (page.data && !isCalm) drawBeat(page, view);
}

/** Sections that ask nothing of the reader start folded on a phone. */
const isWide = matchMedia('(min-width: 44rem)');

function alive(page) {
  const { status, blocks } = page.data;
  drawBeat(page);
  return html`<p>Block <b>${status.height}</b> is final.
    ${blocks.length > 1 && !status.standstill
      && `A new block arrives every ${duration(pace(blocks)).replace(/^1 /, '')}.`}
    ${link('blocks', 'Open the explorer')}</p>${page.state.beat}`;
}

function common({ staking, treasury, validators }) {
  const { bonded, supply, inflationRate } = staking;
  // Only the balances that the node lists have a proof.
  const source = nativeOf(treasury) === '0' ? null : treasury;
  return figures([
    ['Treasury', quiet('treasury', sure(source, chain.has(nativeOf(treasury)))),
      'Controlled by governance'],
    ['Staked', sure(staking, chain.has(bonded)),
      `${percent(bonded, supply)} of all ${chain.symbol}`],
    ['Annual inflation', sure(staking, percent(inflationRate, 10n ** 12n)),
      'Paid to stakers and the treasury'],
    ['Validators', validators.filter(({ seat }) => seat).length,
      link('validators', 'Compare validators')],
  ]);
}

/** @param {Record<string, any>} proposal */
const lastChangeMs = ({ result, submittedAtMs }) => result?.timeMs ?? submittedAtMs;

/** @param {Record<string, any>[]} proposals an older one may have ended last */
export const recentOf = (proposals) => proposals
  .filter(({ status }) => !['draft', 'voting', 'queued'].includes(status))
  .sort((one, other) => lastChangeMs(other) - lastChangeMs(one)).slice(0, 5);

export function view(page) {
  const { voting, queued, drafts, newest, tasks, setup, waiting } = page.data;
  const open = voting.items.toSorted((one, other) => one.endsAtMs - other.endsAtMs);
  const recent = recentOf(newest.items);
  return html`<div class="home">${[
    heading([bdi(communityName()), !community.name && ' governance'],
      !me && [link('wallet', 'Set up a wallet'), ' to stake and vote.'], '',
      profileStatement(community)),
    taskList(tasks, drafts.items, setup),
    unlistedMotionNotice(tasks),
    waitingSection(waiting),
    section('open', 'Open votes', [open.length ? briefList(open)
      : soft(['No votes are open. ', link('propose', 'New proposal')]),
    more('proposals', voting, 'More open votes', { status: 'voting' }),
    soft(link('proposals?subscribe', 'Follow votes by calendar or feed'))]),
    drafts.items.length > 0 && section('drafts', drafts.items.some(({ election }) => election)
      ? 'Drafts and nominations' : 'Drafts under discussion',
      [briefList(drafts.items), more('proposals', drafts, 'More', { status: 'draft' })]),
    queued.items.length > 0 && section('queued', 'Queued for execution',
      [briefList(queued.items), more('proposals', queued, 'More', { status: 'queued' })]),
    recent.length > 0 && foldedSection('recent', 'Recent proposals',
      briefList(recent), '', isWide.matches),
    foldedSection('common', 'DAO overview', [common(page.data), alive(page)], '', isWide.matches),
  ]}</div>`;
}
