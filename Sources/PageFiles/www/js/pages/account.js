// What an account has, who votes with its stake, and what happened to it.

import { answered, bdi, callIt, chain, check, copy, date, field, figures, folded, form, gather, get,
  happened, heading, html, icon, inUnits, instant, isMine, lentFor, link, listed, mono, more,
  nameOf, nativeOf, paragraph, paragraphs, proven, quiet, section, series, short, small, soft, sure,
  table, terminal, titled, topics, who } from '../kit.js';

export const title = ({ id }) => nameOf(id) ?? short(id);

export function load({ id, query }) {
  const path = `accounts/${id}`;
  const kind = query.get('kind') ?? 'all';
  return gather({
    account: proven(path, {}, check.account), staking: get('staking'),
    stake: proven(`${path}/stake`, { limit: 100 }, check.stake),
    representation: proven(`${path}/representatives`, {}, check.representatives),
    votes: get(`${path}/votes`, { limit: 10 }),
    history: get(`${path}/history`, { limit: 20, kind, cursor: query.get('cursor') }), kind,
  });
}

export const act = (text, path, about) =>
  link(path, html`${text}<span class="hear"> ${about}</span>`, 'button plain slim');

function possessions({ account, stake }, mine) {
  const free = nativeOf(account);
  const others = account.balances.filter(({ asset }) => asset !== 0);
  const dates = stake.items.filter((item) => item.free && !item.free.isFree)
    .map((item) => item.free.atMs);
  return html`${figures([
    ['Free', sure(account, chain.has(free)), mine
      ? html`${link('send', 'Send')} or ${link('validators', 'stake')}` : 'To send or to stake'],
    ['Staked', sure(stake, chain.has(stake.bonded)), 'Earns, and votes'],
    ['Coming back', sure(stake, chain.has(stake.unbonding)),
      dates.length ? `From ${date(Math.min(...dates))} on` : 'Nothing is leaving'],
    ['Earned, to collect', sure(stake, chain.has(stake.claimable)), mine && stake.claimable !== '0'
      ? link('do/collect', 'Collect') : 'What joins the stake is not in it'],
  ])}${others.length > 0 && section('assets', 'Other assets', paragraphs(others.map((each) =>
    quiet(`assets/${each.asset}`, sure(account, inUnits(each.amount, each))))),
  small(others.length > 98 && 'These are the first; there may be more.'))}`;
}

function deedsOf({ type, validator, moniker, origin, exitEpoch }) {
  const place = new URLSearchParams({ validator,
    ...(origin && { origin: origin.validator, originEpoch: origin.exitEpoch }) });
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
  const release = ({ free }) => (free ? free.isFree ? 'Now' : `On ${date(free.atMs)}`
    : `On ${date(staking.exit.free.atMs)}, if it leaves now`);
  const states = { bucket: ', leaving', lot: ', moved' };
  const earns = ({ type, mode, claimable }) => (type === 'bucket' ? 'Nothing any more'
    : mode === 'paying' ? `Waits to be collected: ${chain.has(claimable)}` : 'Joins the stake');
  return section('stake', 'Stake', html`${table([
    ['With', ({ validator, moniker, type }) => html`${quiet(`validators/${validator}`,
      bdi(moniker ?? short(validator)))}${states[type] ?? ''}`],
    ['Worth', ({ value }) => sure(stake, chain.has(value)), 'n'],
    ['What it earns', earns], ['Yours again', release],
    ...(mine ? [['', deedsOf]] : []),
  ], items)}${small(`If a validator cheated while stake stood behind it, a part of that
    stake is taken. The wait is there to find out.`)}`);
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

function past({ history, kind }, address) {
  const { items, completeFrom } = history;
  const path = `accounts/${address}`;
  return section('history', 'History', [items.length ? listed('voices', items, (item) =>
    html`<span class="small">${instant(item.timeMs)}</span><div>${happened(item)}</div>
      <span class="small">${item.tx ? link(`txs/${item.tx}`, 'Details')
        : link(`blocks/${item.height}`, 'Block')}</span>`) : soft('Nothing yet.'),
  more(path, history, 'Older', { kind })],
  html`<p class="meta">${Object.entries(kinds).map(([id, name]) =>
    html`<a aria-current="${id === kind}" href="#/${path}?kind=${id}">${name}</a>`)}</p>
    ${small(`By the word of this node, since block ${completeFrom}. The validators sign
      no lists.`)}`);
}

export const ballots = (title, { items }) => items.length > 0 && section('votes', title,
  listed('voices', items, (vote) => html`${answered(vote.weights)}
    <div>${titled({ ...vote, id: vote.proposal })}${vote.reason && small(bdi(vote.reason))}</div>
    <span>${chain.has(vote.power)}</span>`));

export const nameForm = (value, text, save) => form((typed) => save(typed.get('name').trim()), text,
  field({ name: 'name', label: 'Name', value, max: 32 }), 'plain slim');

const naming = (address, page) => folded('Give it a name',
  nameForm(nameOf(address), 'Save', (name) => callIt(address, name).then(page.redraw)),
  small('Only you see it.'));

export function view(page) {
  const { id: address, data } = page;
  const mine = isMine(address);
  const { keys, threshold, module } = data.account.authority;
  return html`${heading(bdi(nameOf(address) ?? 'Without a name'), '',
    mine ? 'Your wallet' : 'Account', html`
      <p class="row"><span class="code soft">${address}</span>${copy(address)}</p>
      ${module === 'contract' && link(`contracts/${address}`, 'Use this contract', 'button')}
      ${keys && folded(sure(null, `Keys of weight ${threshold} together sign for it`),
        paragraphs(keys.map(({ publicKey, weight }) => mono(`${weight}: ${publicKey}`))))}
      ${!data.account.exists && html`<p>${icon('ring')} Nobody has used it yet.</p>`}`)}
    ${possessions(data, mine)}${stakes(data, mine)}${representatives(data, mine)}
    ${ballots('Votes', data.votes)}${past(data, address)}
    ${terminal(`account show ${address}`, `stake list ${address}`)}
    ${!mine && naming(address, page)}`;
}
