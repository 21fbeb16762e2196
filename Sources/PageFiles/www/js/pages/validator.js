// One validator: who runs it, what it did, and whether stake is safe there.

import { bdi, caution, chain, check, heading, html, inFull, instant, link, mono, numbered,
  paragraphs, percent, proven, small, sure, terminal, terms, time } from '../kit.js';
import { ballots } from './account.js';
import { pastOf, strip } from './validators.js';

export async function load({ id }) {
  const validator = await proven(`validators/${id}`, {}, (answer, state) =>
    check.validators({ items: [answer] }, state));
  return Object.assign(validator, await pastOf(validator.operator));
}

/** Its own site, where that is one that a browser may open. */
function site(text) {
  if (!URL.canParse(text) || new URL(text).protocol !== 'https:') return bdi(text);
  return html`<a href="${text}" rel="noopener noreferrer nofollow">${bdi(text)}</a>`;
}

const warnings = ({ absence, jail, offences }) => [
  absence && caution('care', absence.message, absence.advice),
  jail && caution('care', html`It is barred until ${time(jail.untilMs)} at least.`),
  offences.length > 0 && caution('bad', 'It has signed two ways.', '', offences.map(
    ({ height, timeMs }) => small(html`Proven in ${numbered('block', height)},
      ${instant(timeMs)}`))),
];

export function view({ data: validator }) {
  const { moniker, operator, seat, nextSeat, bonded, selfBond, commission, rise, website, contact,
    publicKey, votes } = validator;
  return html`${heading(bdi(moniker), '', link('validators', 'All validators'), html`
      <p class="row">${link('validators', 'Stake', 'button')}
        ${link(`accounts/${operator}`, 'Its account', 'button plain')}</p>`)}
    ${warnings(validator)}
    ${terms([
    ['Power', seat ? html`${sure(validator, percent(seat.power, seat.totalPower))} of all`
      : nextSeat ? 'From the next epoch on' : 'None now'],
    ['Stake behind it', sure(validator, chain.has(bonded)), `${chain.has(selfBond)} are its own.`],
    ['Keeps of earnings', `${commission / 100}%`,
      rise && html`${rise.commission / 100}% from ${time(rise.notBeforeMs)} on`],
    ['Was there', strip(validator)],
    ['Run by', [inFull(operator), paragraphs([website && site(website), contact && bdi(contact)])]],
    ['Signs with', mono(publicKey)],
  ])}
    ${ballots('How it voted', votes)}
    ${terminal(`validator status ${operator}`)}`;
}
