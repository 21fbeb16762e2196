// The member directory: statements, voting power and voting records.

import { topicNames } from '../client/index.js';
import {
  DELEGATES_MAX,
  delegatePower,
  listDelegates,
  representEverywhere,
} from '../model/governance/delegates.js';
import { votingStart, votingStartText, warmingStake } from '../model/governance/governance.js';
import { profileOf } from '../model/light/seal.js';
import { gather, get, list } from '../model/node.js';
import { chain, me, nameOf, whoText } from '../model/session.js';
import { html } from '../components/dom.js';
import { handOver } from '../components/forms.js';
import {
  answered,
  bdi,
  button,
  column,
  folded,
  goTo,
  heading,
  link,
  more,
  paragraph,
  profileStatement,
  section,
  small,
  soft,
  terminal,
  userText,
  who,
} from '../components/parts.js';
import { declaredName } from '../components/profile.js';
import { titled } from '../components/proposals.js';
import { topics } from '../components/say.js';
import { requireCommunity } from '../components/unavailable.js';
import { sure } from '../components/verification.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../model/governance/delegates.js').Delegate} Delegate */

/** Each entry takes up to three requests. */
const PAGE_SIZE = 10;
const VOTES_SHOWN = 5;

/**
 * The directory counts all bonded stake, even if it cannot vote yet.
 * @param {string} address
 */
async function loadWarming(address) {
  if (!Number(chain.parameter('staking.warmUp'))) return { amount: 0n };
  const stake = await get(`accounts/${address}/stake`, { limit: 1 });
  const isNew = stake.votingPower === '0';
  const start = isNew && address === me?.address && (await votingStart(stake));
  return { amount: warmingStake(stake), isNew, start };
}

/** @param {Delegate & Fields} delegate */
function powerText(delegate) {
  const { amount, isNew, start } = delegate.warming;
  if (start) return votingStartText(start).slice(0, -1);
  if (amount && isNew) return 'New stake is warming up';
  const power = delegatePower(delegate) - amount;
  return ['Votes with ', sure(null, chain.staked(power > 0n ? power : 0n))];
}

/** @returns {Promise<string | undefined>} from the recent history, which has no proof */
async function loadInviter() {
  /** @type {Fields[]} */
  const history = await list(`accounts/${me.address}/history`, {}, 100);
  return history
    .flatMap(({ events }) => events ?? [])
    .find(({ type, member }) => type === 'invitationAccepted' && member === me.address)?.funder;
}

/** @param {Fields} page */
export async function load({ query, data }) {
  requireCommunity();
  // Loads once, so that entries do not move under the pointer.
  if (data) return data;
  const [q, start] = [query.get('q')?.trim() ?? '', Number(query.get('cursor')) || 0];
  const [all, inviter] = await Promise.all([listDelegates(), me && !q && !start && loadInviter()]);
  const matches = all.filter(({ address, profile }) =>
    [address, nameOf(address), profile.name, profile.statement]
      .join(' ')
      .toLowerCase()
      .includes(q.toLowerCase()),
  );
  const end = start + PAGE_SIZE;
  const items = await Promise.all(
    matches.slice(start, end).map((each) =>
      gather({
        ...each,
        profile: profileOf(each.address),
        warming: loadWarming(each.address),
        votes: list(`accounts/${each.address}/votes`, {}, VOTES_SHOWN),
      }),
    ),
  );
  const isListed = inviter === chain.treasury || all.some(({ address }) => address === inviter);
  return {
    q,
    items,
    next: end < matches.length && end,
    isPartial: all.length >= DELEGATES_MAX,
    unlistedInviter: !isListed && inviter,
  };
}

/** @param {string} address */
const delegateVotes = (address) =>
  handOver('actions', {
    title: 'Delegate your votes',
    actions: representEverywhere(address),
    back: ['delegates', 'Back to the directory'],
    command: topicNames.flatMap((topic) => [
      `gov represent remove all --topic ${topic}`,
      `gov represent add ${address}=100% --topic ${topic}`,
    ]),
    done: 'Representatives updated',
  });

/** @param {Fields} vote */
const voteLine = (vote) => [
  paragraph([answered(vote), ' on ', titled({ ...vote, id: vote.proposal })]),
  vote.reason && small(userText(vote.reason)),
];

/** @param {Delegate & {votes: Fields[]}} delegate */
function entry(delegate) {
  const { address, profile, votes } = delegate;
  const received = Object.entries(topics).map(([id, name]) =>
    paragraph([
      `${name}: `,
      sure(null, chain.staked(delegate.topics.find(({ topic }) => topic === id)?.received ?? 0)),
    ]),
  );
  const statement = profileStatement(profile);
  return section(
    address,
    sure(profile, declaredName(address, profile)),
    column(
      statement && html`<figure class="said">${statement}</figure>`,
      folded(
        html`<span>${powerText(delegate)}: <u>details</u></span>`,
        html`<div class="stack"><h3>Recent votes</h3>
          ${votes.length ? votes.map(voteLine) : paragraph('None yet')}
          ${paragraph(link(`accounts/${address}?kind=votes`, 'Voting history'))}
          <h3>Delegated votes by topic</h3>${received}</div>`,
      ),
      paragraph(
        [
          address !== me?.address && [
            !me?.elected &&
              button(
                html`Delegate votes<span class="hear"> to ${bdi(whoText(address))}</span>`,
                () => delegateVotes(address),
                'plain slim',
              ),
            link(`send?to=${address}`, 'Send'),
          ],
          link(`accounts/${address}`, 'Account'),
        ],
        'row',
      ),
    ),
  );
}

/** @param {Fields} page */
export function view({ data }) {
  const { q, items, isPartial, unlistedInviter } = data;
  /** @param {FormData} typed */
  const search = (typed) => goTo('delegates', typed);
  return [
    heading('Members', '', '', [
      soft(
        'Members with a profile, under a name of their choice. A delegate votes when you do not.',
      ),
      paragraph(
        [link('profile', 'Edit your profile'), link('invitations', 'Invite members')],
        'row',
      ),
      html`<form class="row narrow" role="search" @submit="${search}">
        <label for="q" class="hear">Search members</label>
        <span class="field wide"><input id="q" name="q" type="search" .value="${q}"
          placeholder="Name or statement" autocomplete="off"></span>
        <button class="button plain">Search</button></form>`,
    ]),
    items.length
      ? html`<div class="members">${items.map(entry)}</div>`
      : paragraph(q ? 'No matching members.' : 'No profiles yet.'),
    unlistedInviter &&
      paragraph([who(unlistedInviter), ' ', sure(null, 'invited you'), ', and has no profile.']),
    more('delegates', data, 'More members', { q }),
    isPartial && soft(`This directory covers only the first ${DELEGATES_MAX} accounts.`),
    terminal('gov delegates'),
  ];
}
