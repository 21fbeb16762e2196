// One payment over time.

import { amountOf, bold, get, heading, html, isMine, link, numbered, terminal, terms, time, who }
  from '../kit.js';

export const load = ({ id }) => get(`streams/${id}`);

const plan = ({ schedule, asset }) => (schedule.kind === 'linear'
  ? html`Bit by bit from ${time(schedule.startMs)} to
    ${time(schedule.endMs)}${schedule.cliffMs > schedule.startMs
      ? html`, nothing before ${time(schedule.cliffMs)}` : ''}`
  : schedule.tranches.map(({ timeMs, amount }) =>
    html`<p>${amountOf(amount, asset)} on ${time(timeMs)}</p>`));

export const view = ({ id, data }) =>
  html`${heading(`Stream ${id}`, html`The treasury pays ${who(data.recipient)} over time.`,
    link('streams', 'All streams'))}
  ${terms([
    ['All of it', amountOf(data.total, data.asset)], ['When', plan(data)],
      ['Collected', amountOf(data.claimed, data.asset)],
        ['Due now', bold(amountOf(data.claimable, data.asset))],
    ['Decided by', numbered('proposal', data.proposal)],
  ])}
  ${isMine(data.recipient) && data.claimable !== '0'
    && link(`do/claim-stream?id=${id}`, 'Collect it', 'button')}${terminal(`stream show ${id}`)}`;
