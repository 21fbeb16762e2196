// What a proposed protocol version changes. The node's binary supplies this, so it has no proof.

import { get } from '../model/node.js';
import { percent } from '../model/text/format.js';
import { html } from './dom.js';
import { bdi, caution, listed, section, small, table, who } from './parts.js';
import { sure } from './verification.js';

/**
 * @typedef {{operator: string, beforeBps: number, afterBps: number}} PowerShift
 * @typedef {{version: string, name: string | null, known: boolean, changes: string[],
 *   powerShifts: PowerShift[]}} Preview
 */

/**
 * Omits the previews that the node fails to serve.
 * @param {{type: string, version?: string}[]} actions
 * @returns {Promise<Preview[]>}
 */
export async function loadUpgradePreviews(actions) {
  const versions = actions.filter(({ type }) => type === 'upgrade').map(({ version }) => version);
  const previews = await Promise.all(
    [...new Set(versions)].map((version) => get(`upgrades/${version}`).catch(() => null)),
  );
  return previews.filter(Boolean);
}

/** @param {number} bps */
const share = (bps) => sure(null, percent(bps, 10_000));

/** @param {PowerShift[]} shifts */
const powerTable = (shifts) => [
  caution(
    'care',
    'This upgrade shifts power between validators.',
    'A validator with a third of the power or more can halt the chain alone.',
  ),
  table(
    [
      ['Validator', ({ operator }) => who(operator)],
      ['Power before', ({ beforeBps }) => share(beforeBps), 'n'],
      ['Power after', ({ afterBps }) => share(afterBps), 'n'],
    ],
    shifts,
  ),
];

/** @param {Preview} preview */
export function upgradePreview({ version, name, known, changes, powerShifts }) {
  if (!known) {
    return caution(
      'care',
      'This node does not know the proposed protocol version.',
      'Ask the proposer which release supports it and what it changes.',
    );
  }
  if (!changes.length && !powerShifts.length) return null;
  return section(
    `upgrade-${version}`,
    html`Changes in version ${bdi(name)}`,
    [
      html`<div class="markdown">${listed('', changes, bdi)}</div>`,
      powerShifts.length > 0 && powerTable(powerShifts),
    ],
    small(sure(null, 'Reported by this node')),
  );
}
