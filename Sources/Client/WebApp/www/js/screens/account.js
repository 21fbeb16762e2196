// What an account has, who votes with its stake, and what happened to it.

import { among, check, checkStream, hasCommittees, hasCommunity, keyOf, keyText, votingPower }
  from '../client/index.js';
import { formerKeyUses, isKeyReplaced, ownersOf, rightsOf } from '../model/accounts/authority.js';
import { chainNow } from '../model/clock.js';
import { votingScope, votingStart, votingStartText, warmingStake }
  from '../model/governance/governance.js';
import { date, inUnits } from '../model/text/format.js';
import { labelOf } from '../model/text/labels.js';
import { isProven, profileOf, proven, provenList } from '../model/light/seal.js';
import { gather, get, list } from '../model/node.js';
import { claimsOf, watched } from '../model/transactions/pending.js';
import { callIt, chain, identityOf, isMine, keyring, lentFor, maturedStake, me, nameOf, nativeOf,
  whoText } from '../model/session.js';
import { html } from '../components/dom.js';
import { reading, unused } from '../components/forms.js';
import { act, answered, avatarAndName, bold, button, column, copy, field, figures,
  folded, foldedSection, form, heading, icon, instant, link, listed, lookalikeWarning, more,
  paragraph, paragraphs, prose, quiet, replacedKeyWarning, section, small, soft, table, terminal,
  terms, userText, who, whoAt } from '../components/parts.js';
import { profileCard } from '../components/profile.js';
import { titled } from '../components/proposals.js';
import { alerts, formerKeyWarning, guardiansShown, keyShown, review, safety, sessionShown,
  signersShown } from '../components/rights.js';
import { amountOf, happened, series, topics } from '../components/say.js';
import { loadRewards, rewardHistory } from '../components/statements.js';
import { streamTable } from '../components/stream-table.js';
import { sure, surePower } from '../components/verification.js';

export const title = ({ id }) => whoText(id);

/** @param {import('../model/transactions/pending.js').Claim[] | null} claims null if loading failed */
function claimList(claims) {
  if (!claims) return soft('Could not check for stream payments and deposit refunds.');
  return claims.length > 0 && section('claims', 'Ready to claim', listed('voices', claims,
    ({ text, path, amount, asset }) => html`<span>${prose(text)}</span>
      <p>${amountOf(amount, asset)}</p>${act('Claim', path, text)}`));
}

export function load({ id, query, recall, data }) {
  const path = `accounts/${id}`;
  const kind = query.get('kind') ?? 'all';
  const account = rightsOf(id);
  const recent = account.then(({ authority, guardians }) => (guardians || isMine(id)
    ? recall(id + JSON.stringify(authority), () => list(`${path}/history`, {}, 100)) : []));
  const streams = recall(`streams${id}`, () =>
    provenList('streams', { recipient: id }, 100, checkStream), 'gov');
  const stake = proven(`${path}/stake`, { limit: 100 }, check.about(id, votingPower.stake));
  return gather({
    start: stake.then((each) => warmingStake(each) > 0n
      && recall(`start${id}`, () => votingStart(each))),
    account, recent, streams, stake, staking: get('staking'),
    set: account.then((each) => ownersOf(each)),
    formerKeys: isMine(id) ? account.then((each) =>
      recall(`former${id}${JSON.stringify(each.authority)}`, () => formerKeyUses(each))) : [],
    watched: id === me?.address ? recall(`others${id}`, () => watched(id, recent)) : [],
    claims: id === me?.address
      ? recall(`claims${id}`, () => claimsOf(id, recent, streams).catch(() => null)) : [],
    representation: proven(`${path}/representatives`, {},
      check.about(id, votingPower.representatives)),
    profile: hasCommunity(chain) && recall(`profile${id}`, () => profileOf(id)),
    votes: get(`${path}/votes`, { limit: 10 }),
    history: get(`${path}/history`, { limit: 20, kind, cursor: query.get('cursor') }), kind,
    rewards: kind === 'rewards' && id !== chain.treasury
      && (data?.rewards || loadRewards(id, query.get('until'))),
  });
}

export const links = (all) =>
  Object.entries(all).map(([path, text]) => link(path, text, 'button plain slim'));

/** @param {Record<string, any>} data */
function powerRemark({ stake, start, representation }) {
  const power = stake.votingPower;
  if (start) {
    return [surePower(stake, chain.staked(warmingStake(stake))),
      ` of new stake can vote on ${votingScope(start)}`];
  }
  if (representation.topics.some(({ received }) => received !== '0')) return 'Plus delegated votes';
  return power === '0' ? 'Only staked tokens vote' : 'In a vote that opens now';
}

export function possessions(data, mine) {
  const { account, stake, start } = data;
  // A voting power of 0 would contradict a new chain's polls, which count new stake at once.
  const isNewVoter = mine && start && stake.votingPower === '0';
  const others = account.balances.filter(({ asset }) => asset !== 0);
  const dates = stake.items.filter((item) => item.free && !item.free.isFree)
    .map((item) => item.free.atMs);
  const waiting = dates.length > 0 && sure(null, `From about ${date(Math.min(...dates))}`);
  const claim = [sure(null, chain.staked(maturedStake(stake))), ' ready. ',
    mine && link('do/collect', 'Claim unbonded stake')];
  return html`${figures([
    ['Available', sure(account, chain.has(nativeOf(account))), 'To send or stake'],
    ['Staked', sure(stake, chain.staked(stake.bonded)),
      ['Earns ', link(`accounts/${account.address}?kind=rewards`, 'rewards')]],
    !isNewVoter
      && ['Voting power', surePower(stake, chain.staked(stake.votingPower)), powerRemark(data)],
    stake.unbonding !== '0' && ['Unbonding', sure(stake, chain.staked(stake.unbonding)),
      maturedStake(stake) > 0n ? claim : waiting],
    stake.claimable !== '0' && ['Staking rewards', sure(stake, chain.has(stake.claimable)),
      mine ? link('do/collect', 'Claim rewards') : 'Ready to claim'],
  ].filter(Boolean))}${isNewVoter && paragraph(votingStartText(start))}${
    others.length > 0 && section('assets', 'Other assets', paragraphs(others.map((each) =>
    quiet(`assets/${each.asset}`, sure(account, inUnits(each.amount, each))))),
  small(others.length > 98 && 'This list may be incomplete.'))}`;
}

function deedsOf({ type, validator, moniker, origin, exitEpoch, free }) {
  const place = new URLSearchParams({ validator,
    ...(origin && { origin: origin.validator, originEpoch: origin.exitEpoch }) });
  if (type === 'bucket' && free.isFree) return act('Claim', 'do/collect', `from ${moniker}`);
  if (type === 'bucket') return act('Rebond', `do/return?${place}&epoch=${exitEpoch}`, moniker);
  return html`<span class="row">${act('Redelegate', `move?${place}`, `from ${moniker}`)}
    ${act('Unbond', `leave?${place}`, `from ${moniker}`)}</span>`;
}

function stakes({ stake, staking }, mine, frame) {
  const items = stake.items.filter((item) => !item.void);
  if (!items.length) {
    return frame('stake', 'Stake',
      mine && paragraph(link('validators', 'Choose a validator', 'button plain')),
      soft('No stake yet. Only staked tokens earn rewards and vote.'));
  }
  const release = ({ free }) => (free ? free.isFree ? 'Now'
    : `${free.isEstimate ? 'About' : 'On'} ${date(free.atMs)}`
    : `About ${date(staking.exit.free.atMs)}, if unbonded now`);
  const states = { bucket: ' (unbonding)', lot: ' (redelegated)' };
  const earns = ({ type, mode, claimable }) => (type === 'bucket' ? 'None'
    : mode === 'paying' ? sure(stake, `Claimable: ${chain.has(claimable)}`) : 'Reinvested');
  return frame('stake', 'Stake', html`${table([
    ['Validator', ({ validator, type }) =>
      html`<span>${whoAt(validator, `validators/${validator}`)}${states[type]}</span>`],
    ['Amount', ({ value }) => sure(stake, chain.exact(value)), 'n'],
    ['Rewards', earns], ['Available', release],
    ...(mine ? [['', deedsOf]] : []),
  ], items)}${small(`Stake can be slashed for its validator’s double-signing until
    unbonding ends. Stake is held as shares, so rounding can change
    its last digit. Release dates are unverified.`)}`);
}

function representatives({ representation }, mine, frame) {
  const names = (lent) => (lent.length ? html`<span>${series(lent.map(({ account, weight }) =>
    html`${who(account)} (${weight / 100}%)`))}</span>`
    : html`<span class="soft">None</span>`);
  const isVerified = isProven(representation) && representation.isPowerProven;
  return frame('reps', 'Vote delegation',
    table([
      ['Topic', ([, name]) => name],
      ['Representatives', ([topic]) => names(lentFor(representation, topic))],
      ...(mine && !me.elected ? [['', ([topic, name]) => act(lentFor(representation, topic)[0]
        ? 'Change' : 'Delegate', `represent?topic=${topic}`, `votes on ${name}`)]] : []),
    ], Object.entries(topics)),
    soft(`Representatives vote with this stake unless its owner votes. They cannot move the stake
      or delegate its votes further.${isVerified ? '' : ' This list is unverified.'}`));
}

function membership(address, profile, mine, frame) {
  const card = profileCard(address, profile);
  return mine ? frame('community', 'Community', [card, paragraph(links({
    profile: 'Edit your profile', ...(!me.elected && { delegates: 'Find a representative' }),
    invitations: 'Invite members',
    ...(hasCommittees(chain) && { committees: 'Committees' }),
  }), 'row')]) : card;
}

const kinds = { all: 'All', transfers: 'Transfers', stake: 'Stake', votes: 'Votes',
  rewards: 'Rewards' };

const entries = (items) => listed('voices', items, (item) =>
  html`<span class="small">${instant(item.timeMs)}</span><div>${happened(item)}</div>
    <span class="small">${item.tx ? link(`txs/${item.tx}`, 'Details')
      : link(`blocks/${item.height}`, 'Block')}</span>`);

/** For 30 days after a recovery: what a thief did stays. */
function aftermath({ recent }, address) {
  const has = (name) => ({ events }) =>
    events.some(({ type, account }) => type === name && account === address);
  const since = recent.slice(0, recent.findIndex(has('recoveryAgreed')) + 1);
  const change = since.findLastIndex(has('authorityChanged'));
  const done = recent.slice(change + 1).filter(({ sender }) => sender === address).slice(0, 20);
  return change >= 0 && chainNow() - since[change].timeMs < 30 * 86_400_000 && done.length > 0
    && section('before', 'Activity before the recovery', entries(done),
      soft('Recovery undoes nothing. Check for unauthorized votes, delegations and payments.'));
}

function keys({ account, staking, set }, mine, frame) {
  const { address, guardians, sessions = [] } = account;
  const revoke = (key) => button('Revoke', () => review(account, 'Revoke a session key',
    'Session key revoked', `revoke ${keyText(key)}`, { type: 'revokeSession', key }), 'plain slim');
  return frame('keys', 'Keys and recovery', [terms([
    [sure(account, 'Keys'), signersShown(set)],
    [sure(account, 'Guardians'), guardiansShown(guardians)],
    ...sessions.map((each) => [sure(account, 'Session key'),
      [keyShown(keyOf(each)), sessionShown(each), mine && revoke(keyOf(each))]]),
  ]), mine && paragraph(links({ 'keys/change': 'Change keys',
    'keys/guardians': 'Set guardians', 'keys/grant': 'Grant a session key',
    recovery: 'Ask your guardians' }), 'row'),
  (mine || guardians) && folded('If a key is stolen or lost', column(paragraphs([
    `A thief can spend the available balance. ${safety(staking)}`, guardians
      ? `Create a new wallet and send your guardians a recovery link now. Once they approve it,
        you can accept it immediately with the old keys, or wait for the recovery delay.`
      : 'Create a new wallet and switch this account to its key before the thief changes the keys.',
    guardians && (!mine || isKeyReplaced(account))
      && link(`recovery?account=${address}`, 'Ask your guardians'),
    guardians && link(`keys/recover?account=${address}`, 'Recovery form for guardians'),
  ])))]);
}

function past({ history, kind, rewards }, address) {
  const { items, completeFrom } = history;
  const path = `accounts/${address}`;
  return section('history', 'History', [
    rewards && [rewardHistory(address, rewards), html`<h3>Claims</h3>`],
    items.length ? entries(items) : soft(rewards ? 'No claims yet.' : 'No activity yet.'),
    more(path, history, 'Older', { kind })],
  html`<p class="filters">${Object.entries(kinds).map(([id, name]) =>
    html`<a aria-current="${id === kind && 'true'}" href="#/${path}?kind=${id}">${name}</a>`)}</p>
    ${small([`History starts at block ${completeFrom} and is not verified. `,
    link(`statements/${address}`, 'Statement and CSV export')])}`);
}

export const ballots = (title, { items }, frame = section) => items.length > 0 && frame('votes', title,
  listed('voices', items, (vote) => html`${vote.ranks ? bold('Ranked')
    : vote.allocation ? bold('For candidates')
      : vote.approved ? bold(`Ticked ${vote.approved.length}`) : answered(vote)}
    <div>${titled({ ...vote, id: vote.proposal })}
      ${(vote.ranks || vote.allocation || vote.approved) && paragraph(answered(vote))}${vote.reason
      && small(userText(vote.reason))}</div>
    <span>${chain.staked(vote.power)}</span>`));

export const nameForm = (address, text, save) => form(reading((typed) =>
  save(unused(typed.get('name').trim(), address, 'name'))), text,
field({ name: 'name', label: 'Name', value: nameOf(address), max: 32 }), 'plain slim');

const naming = (address, page) => folded('Add to address book',
  nameForm(address, 'Save', (name) => callIt(address, name).then(page.redraw)),
  small('The name is stored only in this browser.'));

const RECENT_ENTRIES = 3;

/** @type {(data: Record<string, any>, address: string) => unknown} */
const recentActivity = ({ history: { items } }, address) => section('history', 'Recent activity', [
  items.length ? entries(items.slice(0, RECENT_ENTRIES)) : soft('No activity yet.'),
  paragraph([link(`accounts/${address}?kind=all`, 'Full history'),
    link(`statements/${address}`, 'Statement and CSV export')], 'row')], small('Not verified.'));

/** @param {{notices: unknown, settings: unknown}} [wallet] the wallet's parts; it folds details away */
export function view(page, wallet) {
  const { id: address, data } = page;
  const identity = identityOf(address);
  const frame = wallet ? foldedSection : section;
  const { account, staking, set } = data;
  const { authority: { module }, guardians, sessions = [] } = account;
  const stream = module && labelOf(address)?.stream;
  const mine = address === me?.address;
  const isReplaced = isKeyReplaced(account);
  // A filter link opens the screen at its top, so the history that was asked for comes first.
  const isFiltered = page.query.has('kind');
  const hasKey = [...set.keys, ...sessions.map(keyOf)].some((key) => among(keyring, key));
  return html`${[account, ...data.watched].map((each) => alerts(each, staking))}
    ${heading([avatarAndName(identity), !identity.name && 'Unnamed account'],
    lookalikeWarning(address),
    mine ? `Your ${me.member ? 'committee' : 'wallet'}`
      : `Account${identity.isDeclared ? ' with a self-declared name' : ''}`, html`
      <p class="row"><span class="code soft" translate="no">${address}</span>${copy(address)}</p>
      ${module === 'contract' && link(`contracts/${address}`, 'Use this contract', 'button')}
      ${module === 'committee' && link(`committees/${address}`, 'Members and motions', 'button')}
      ${stream && link(`streams/${stream}`, 'See its terms and payments', 'button')}
      ${isReplaced && replacedKeyWarning()}
      ${mine ? !hasKey && !module && !isReplaced
        && paragraph([icon('alert', 'care'), ' This browser has no key for this account.'])
    : hasKey && paragraph(links({ [`keys/use?account=${address}`]: 'Add to wallet' }))}
      ${!data.account.exists && html`<p>${icon('ring')} This account has never been used.
        ${mine && ['Lost an account? ', link('recovery', 'Ask your guardians'), '.']}</p>`}`)}
    <div class="stack">${mine
    && paragraph([link('send', 'Send', 'button'), link('validators', 'Add stake', 'button plain')],
      'row')}${possessions(data, mine)}${formerKeyWarning(data.formerKeys)}
      ${wallet?.notices}
      ${mine && account.exists && !module && !me.testChain && !guardians && set.keys.length < 2
        && html`<p class="soft">One key
        controls this account. ${link('keys/change', 'Add a second key')} or
        ${link('keys/guardians', 'set guardians')}.</p>`}</div>
    ${isFiltered && past(data, address)}
    ${claimList(data.claims)}
    ${data.streams.length > 0 && section('streams', 'Streams', streamTable(data.streams))}
    ${aftermath(data, address)}${wallet && !isFiltered && recentActivity(data, address)}
    ${data.profile && membership(address, data.profile, mine, frame)}
    ${stakes(data, mine, frame)}${representatives(data, mine, frame)}
    ${!module && keys(data, mine, frame)}${ballots('Votes', data.votes, frame)}
    ${wallet ? wallet.settings : !isFiltered && past(data, address)}
    ${terminal(`account show ${address}`, `stake list ${address}`)}
    ${!isMine(address) && naming(address, page)}`;
}
