// One block: when, by whom, who signed it, and what is in it.

import { bdi, eventText, get, heading, html, instant, learnValidators, link, list, listed, mono,
  percent, quiet, section, table, terminal, terms } from '../kit.js';

export async function load({ id, data }) {
  // Nothing changes a final block.
  if (data) return data;
  const [block, validators] = await Promise.all([get(`blocks/${id}`), learnValidators()]);
  const events = await list('events', { since: `${block.height - 1}.4294967295` }, 100)
    .catch(() => []);
  return { block, validators, events: events.filter(({ height }) => height === block.height) };
}

export function view({ data: { block, validators, events } }) {
  const { height, timeMs, epoch, proposer, finalization, txs } = block;
  const seated = validators.filter(({ seat }) => seat?.epoch === epoch);
  const seat = (index) => {
    const found = seated.find((each) => each.seat.index === index);
    return found ? quiet(`validators/${found.operator}`, bdi(found.moniker))
      : `seat ${index}`;
  };
  const total = seated[0]?.seat.totalPower;
  const own = events.filter(({ tx }) => !tx);
  return html`${heading(`Block ${height}`, html`Final since ${instant(timeMs)}.`,
    html`${height > 1 ? link(`blocks/${height - 1}`, 'Before') : ''}
      ${link(`blocks/${height + 1}`, 'After')}${link('blocks', 'All')}`)}
    ${terms([
    ['Made by', seat(proposer)],
    finalization && ['Signed by', finalization.signers.map((index, place) =>
      [place ? ', ' : '', seat(index)]),
    total && `${percent(finalization.power, total)} of all power; more than two thirds are
      needed.`],
    ['Epoch', link(`epochs/${epoch}`, epoch)],
    ['Hash', mono(block.hash)],
    ['State', mono(block.stateRoot)],
  ])}
    ${txs.length ? section('in', 'Transactions', table([['Hash', (hash) =>
    quiet(`txs/${hash}`, mono(hash))]], txs)) : ''}
    ${own.length > 0 && section('own', 'What the chain did by itself',
    listed('stack', own, eventText))}
    ${terminal(`block show ${height}`)}`;
}
