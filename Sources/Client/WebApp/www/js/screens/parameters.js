// What holders may change, with what each of it does.

import { check, hasRule } from '../client/index.js';
import { exactDuration, grouped } from '../model/text/format.js';
import { proven } from '../model/light/seal.js';
import { chain } from '../model/session.js';
import { html } from '../components/dom.js';
import { act, heading, small, table, terminal } from '../components/parts.js';
import { settingText, trackName } from '../components/say.js';
import { sure } from '../components/verification.js';

export const load = ({ recall }) => recall('parameters', () =>
  proven('gov/params', {}, check.parameters), 'gov');

const units = { ms: (value) => exactDuration(value) || '0', baseUnits: chain.exact,
  ratio: ({ numerator, denominator }) => `${numerator}/${denominator}` };
const bound = (value, unit) => (units[unit] ?? grouped)(value);

/** @param {{name: string, track: string}} parameter */
function trackOf({ name, track: id }) {
  const track = trackName(id);
  if (name === 'staking.maxValidators' && hasRule(chain, 'protectsValidatorSeats')) {
    return `${track} to raise, constitution to lower`;
  }
  return name === 'staking.minValidators' && hasRule(chain, 'keepsModulesUsable')
    ? `${track} to lower, constitution to raise` : track;
}

export const view = ({ data }) =>
  html`${heading('Parameters',
    `Governance can change each parameter within its range. Descriptions, ranges and tracks are
    unverified.`)}
  ${table([
    ['Name', ({ name, description }) => html`<div>${name}${small(description)}</div>`],
    ['Value', (parameter) => sure(parameter, settingText(parameter.value, parameter.name)), 'n'],
    ['Range', ({ min, max, unit }) => html`<span class="soft">${bound(min, unit)} to
      ${Number(max) > 1e18 ? 'unlimited' : bound(max, unit)}</span>`, 'n'],
    ['Track', trackOf],
    ['', ({ name }) => act('Change', `propose/param?name=${name}`, name)],
  ], data.items)}${terminal('gov params')}`;
