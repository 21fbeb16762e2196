// What an account has, who votes with its stake, and what happened to it.

import { keyOf, keysOf, rightsOf } from '../client/authority.js';
import { chainNow } from '../client/clock.js';
import { date, inUnits } from '../client/format.js';
import { stakeVotes } from '../client/governance.js';
import * as check from '../client/light/answers.js';
import { proven } from '../client/light/seal.js';
import { gather, get, list } from '../client/node.js';
import { claimsOf, watched } from '../client/pending.js';
import { callIt, chain, isMine, keyring, lentFor, maturedStake, me, nameOf, nativeOf, short }
  from '../client/session.js';
import { among, keyText } from '../client/signers.js';
import { html } from '../components/dom.js';
import { reading, unused } from '../components/forms.js';
import { act, answered, bdi, button, column, copy, field, figures, folded, form, heading, icon,
  instant, link, listed, more, paragraph, paragraphs, quiet, section, small, soft, table, terminal,
  terms, userText, who } from '../components/parts.js';
import { titled } from '../components/proposals.js';
import { alerts, guardiansShown, keyShown, review, safety, sessionShown, signersShown }
  from '../components/rights.js';
import { amountOf, happened, series, topics } from '../components/say.js';
import { sure } from '../components/verification.js';

export const title = ({ id }) => nameOf(id) ?? short(id);

/** @param {import('../client/pending.js').Claim[] | null} claims null if loading failed */
function claimList(claims) {
  if (!claims) return soft('Could not check for stream payments and deposit refunds.');
  return claims.length > 0 && section('claims', 'Ready to claim', listed('voices', claims,
    ({ text, path, amount, asset }) => html`<span>${text}</span>
      <p>${amount ? amountOf(amount, asset) : 'Deposit refund'}</p>${act('Claim', path, text)}`));
}

export function load({ id, query, recall }) {
  const path = `accounts/${id}`;
  const kind = query.get('kind') ?? 'all';
  const account = rightsOf(id);
  const recent = account.then(({ authority, guardians }) => (guardians || isMine(id)
    ? recall(id + JSON.stringify(authority), () => list(`${path}/history`, {}, 100)) : []));
  return gather({
    account, recent, staking: get('staking'),
    set: account.then((each) => keysOf(each, keyring)),
    watched: id === me?.address ? recall(`others${id}`, () => watched(id, recent)) : [],
    claims: id === me?.address
      ? recall(`claims${id}`, () => claimsOf(id, recent).catch(() => null)) : [],
    stake: proven(`${path}/stake`, { limit: 100 }, check.stake),
    representation: proven(`${path}/representatives`, {}, check.representatives),
    votes: get(`${path}/votes`, { limit: 10 }),
    history: get(`${path}/history`, { limit: 20, kind, cursor: query.get('cursor') }), kind,
  });
}

export const links = (all) =>
  Object.entries(all).map(([path, text]) => link(path, text, 'button plain slim'));

function possessions({ account, stake }, mine) {
  const free = nativeOf(account);
  const others = account.balances.filter(({ asset }) => asset !== 0);
  const dates = stake.items.filter((item) => item.free && !item.free.isFree)
    .map((item) => item.free.atMs);
  const waiting = dates.length ? `From about ${date(Math.min(...dates))}` : 'Nothing is leaving';
  const claim = [`${chain.staked(maturedStake(stake))} ready. `,
    mine && link('do/collect', 'Claim unbonded stake')];
  return html`${figures([
    ['Free', sure(account, chain.has(free)), mine
      ? html`${link('send', 'Send')} or ${link('validators', 'stake')}` : 'To send or to stake'],
    ['Staked', sure(stake, chain.staked(stake.bonded)), `Earns, and ${stakeVotes(chain)}`],
    ['Coming back', sure(stake, chain.staked(stake.unbonding)),
      maturedStake(stake) > 0n ? claim : waiting],
    ['Staking rewards', sure(stake, chain.has(stake.claimable)), mine && stake.claimable !== '0'
      ? link('do/collect', 'Collect') : 'Excludes reinvested rewards'],
  ])}${others.length > 0 && section('assets', 'Other assets', paragraphs(others.map((each) =>
    quiet(`assets/${each.asset}`, sure(account, inUnits(each.amount, each))))),
  small(others.length > 98 && 'These are the first; there may be more.'))}`;
}

function deedsOf({ type, validator, moniker, origin, exitEpoch, free }) {
  const place = new URLSearchParams({ validator,
    ...(origin && { origin: origin.validator, originEpoch: origin.exitEpoch }) });
  if (type === 'bucket' && free.isFree) return act('Claim', 'do/collect', `from ${moniker}`);
  if (type === 'bucket') return act('Put back', `do/return?${place}&epoch=${exitEpoch}`, moniker);
  return html`<span class="row">${act('Move', `move?${place}`, `from ${moniker}`)}
    ${act('Take back', `leave?${place}`, `from ${moniker}`)}</span>`;
}

function stakes({ stake, staking }, mine) {
  const items = stake.items.filter((item) => !item.void);
  if (!items.length) {
    return section('stake', 'Stake',
      mine && paragraph(link('validators', 'Choose a validator', 'button plain')),
      soft('There is none yet. Stake earns, and only stake votes.'));
  }
  const release = ({ free }) => (free ? free.isFree ? 'Now'
    : `${free.isEstimate ? 'About' : 'On'} ${date(free.atMs)}`
    : `About ${date(staking.exit.free.atMs)}, if it leaves now`);
  const states = { bucket: ', leaving', lot: ', moved' };
  const earns = ({ type, mode, claimable }) => (type === 'bucket' ? 'Nothing any more'
    : mode === 'paying' ? `Waits to be collected: ${chain.has(claimable)}` : 'Joins the stake');
  return section('stake', 'Stake', html`${table([
    ['With', ({ validator, moniker, type }) => html`${quiet(`validators/${validator}`,
      bdi(moniker ?? short(validator)))}${states[type] ?? ''}`],
    ['Worth', ({ value }) => sure(stake, chain.exact(value)), 'n'],
    ['What it earns', earns], ['Yours again', release],
    ...(mine ? [['', deedsOf]] : []),
  ], items)}${small(`If a validator cheated while stake stood behind it, a part of that
    stake is taken. The wait is there to find out. Stake is held as shares, so rounding can change
    its last digit.`)}`);
}

function representatives({ representation }, mine) {
  const names = (lent) => (lent.length ? html`<span>${series(lent.map(({ account, weight }) =>
    html`${who(account)} with ${sure(representation, `${weight / 100}%`)} of it`))}</span>`
    : html`<span class="soft">Nobody: this stake is silent unless its owner votes</span>`);
  return section('reps', mine ? 'Who votes for you when you do not'
    : 'Who votes for it when it does not',
    table([
      ['On', ([, name]) => name],
      ['Who', ([topic]) => names(lentFor(representation, topic))],
      ...(mine ? [['', ([topic, name]) => act(lentFor(representation, topic)[0] ? 'Change'
        : 'Choose', `represent?topic=${topic}`, `who votes on: ${name}`)]] : []),
    ], Object.entries(topics)),
    soft(`They use the weight and cannot pass it on. The stake stays where it is, and
      one’s own vote always wins.`));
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
    && section('before', 'What was done before the recovery', entries(done),
      soft('All of it stays. Look for what was not you: votes, representatives, stake, payments.'));
}

function keys({ account, staking, set }, mine) {
  const { address, guardians, sessions = [] } = account;
  const revoke = (key) => button('Revoke', () => review(account, 'You revoke a session key',
    'It is revoked', `revoke ${keyText(key)}`, { type: 'revokeSession', key }), 'plain slim');
  return section('keys', 'Who can sign', [terms([
    [sure(account, 'Keys'), signersShown(set)],
    [sure(account, 'Guardians'), guardiansShown(guardians)],
    ...sessions.map((each) => [sure(account, 'Session key'),
      [keyShown(keyOf(each)), sessionShown(each), mine && revoke(keyOf(each))]]),
  ]), mine && paragraph(links({ 'keys/change': 'Change the keys',
    'keys/guardians': 'Choose guardians', 'keys/grant': 'Grant a session key' }), 'row'),
  (mine || guardians) && folded('If a key is stolen or lost', column(paragraphs([
    `A thief can spend what is free. ${safety(staking)}`, guardians
      ? `Call the guardians at once. Tell them the key of a new wallet. When they have agreed, the
        old keys can take it at once; else it counts after the delay.`
      : 'Change to the key of a new wallet at once: the first to do so wins.',
    guardians && link(`keys/recover?account=${address}`, 'The form for guardians'),
  ])))]);
}

function past({ history, kind }, address) {
  const { items, completeFrom } = history;
  const path = `accounts/${address}`;
  return section('history', 'History', [items.length ? entries(items) : soft('Nothing yet.'),
  more(path, history, 'Older', { kind })],
  html`<p class="filters">${Object.entries(kinds).map(([id, name]) =>
    html`<a aria-current="${id === kind && 'true'}" href="#/${path}?kind=${id}">${name}</a>`)}</p>
    ${small(`By the word of this node, since block ${completeFrom}. The validators sign
      no lists.`)}`);
}

export const ballots = (title, { items }) => items.length > 0 && section('votes', title,
  listed('voices', items, (vote) => html`${answered(vote.weights)}
    <div>${titled({ ...vote, id: vote.proposal })}${vote.reason && small(userText(vote.reason))}</div>
    <span>${chain.staked(vote.power)}</span>`));

export const nameForm = (address, text, save) => form(reading((typed) =>
  save(unused(typed.get('name').trim(), address, 'name'))), text,
field({ name: 'name', label: 'Name', value: nameOf(address), max: 32 }), 'plain slim');

const naming = (address, page) => folded('Give it a name',
  nameForm(address, 'Save', (name) => callIt(address, name).then(page.redraw)),
  small('Only you see it.'));

export function view(page, warning) {
  const { id: address, data } = page;
  const { account, staking, set } = data;
  const { authority: { module }, guardians, sessions = [] } = account;
  const mine = address === me?.address;
  const hasKey = [...set.keys, ...sessions.map(keyOf)].some((key) => among(keyring, key));
  return html`${[account, ...data.watched].map((each) => alerts(each, staking))}
    ${heading(bdi(nameOf(address) ?? 'Without a name'), '',
    mine ? 'Your wallet' : 'Account', html`
      <p class="row"><span class="code soft">${address}</span>${copy(address)}</p>
      ${module === 'contract' && link(`contracts/${address}`, 'Use this contract', 'button')}
      ${mine ? !hasKey && paragraph([icon('alert', 'care'), ' This browser has none of its keys.'])
    : hasKey && paragraph(links({ [`keys/use?account=${address}`]: 'Act for it' }))}
      ${mine && account.exists && !guardians && set.keys.length < 2 && html`<p class="soft">One key
        holds all of it. ${link('keys/change', 'Add a second key')} or
        ${link('keys/guardians', 'name guardians')}.</p>`}
      ${!data.account.exists && html`<p>${icon('ring')} Nobody has used it yet.</p>`}`)}
    ${warning}${possessions(data, mine)}${claimList(data.claims)}
    ${aftermath(data, address)}${stakes(data, mine)}
    ${representatives(data, mine)}${!module && keys(data, mine)}
    ${ballots('Votes', data.votes)}${past(data, address)}
    ${terminal(`account show ${address}`, `stake list ${address}`)}
    ${!isMine(address) && naming(address, page)}`;
}
