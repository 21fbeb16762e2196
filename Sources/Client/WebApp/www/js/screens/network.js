// The node that answers, those that it is connected to, and what the page knows without it.

import { Problem, Refusal, hasCrypto } from '../client/index.js';
import { date, duration } from '../model/text/format.js';
import { client, gather, get, list } from '../model/node.js';
import { chain, refreshParameters } from '../model/session.js';
import { html } from '../components/dom.js';
import { bdi, caution, field, form, heading, link, mono, numbered, section, table, terminal,
  terms } from '../components/parts.js';

const { light } = client;

export async function load({ data: previous }) {
  const data = await gather({
    status: get('status'), pool: get('mempool'), upgrade: get('upgrade'),
    peers: list('peers').catch(() => null), gas: get('gas').catch(() => null),
  });
  if (data.upgrade.version !== previous?.upgrade.version) await refreshParameters();
  return data;
}

function scheduledUpgrade({ name, proposal, firstEpoch, lastEpoch, windowEndMs }) {
  const end = windowEndMs == null ? `epoch ${lastEpoch}` : date(windowEndMs);
  return html`“${bdi(name)}”, by ${numbered('proposal', proposal)}. The activation window lasts from
    epoch ${firstEpoch} until ${end}.`;
}

function begin(page, typed) {
  light.trust(typed.get('checkpoint').trim()).then(() => page.set({ wrong: null }), (error) => {
    if (!(error instanceof Refusal || error instanceof Problem)) throw error;
    page.set({ wrong: error.message });
  });
}

/** A restart's hash stays hidden until the user has entered it, so it cannot be copied from here. */
const genesisText = () => (chain.lineage.length && !light.isRestartConfirmed()
  ? html`the genesis of a restart. ${link('restart', 'Check its hash')}`
  : html`the genesis ${mono(light.known.genesisHash)}`);

function checks(page) {
  if (!hasCrypto) return '';
  const { wrong } = page.state;
  const value = page.query.get('checkpoint');
  return section('checks', 'Light client', html`${light.known ? terms([
    ['Root of trust', light.known.origin
      ? html`the checkpoint ${mono(light.known.origin)}` : genesisText()],
    ['Last verified', `block ${light.known.height}, ${date(light.known.time)}`],
  ]) : ''}${value && value !== light.known?.origin
    && caution('care', 'Your link contains a checkpoint.',
    'It would replace what this browser trusts. Accept it only if you trust its sender.')}
  ${form((typed) => begin(page, typed), 'Trust this checkpoint', field({
    name: 'checkpoint', label: 'Checkpoint', value, wrong, required: true,
    pattern: '\\d+:[0-9a-f]{64}', hint: html`Get it from someone you trust:
      <code translate="no">althing node status</code> prints it.` }), 'plain')}`,
  html`<p>The app verifies the node’s data against validator signatures, starting from a genesis or
    checkpoint. Compare that hash with an independent source.</p>`);
}

export function view(page) {
  const { status, peers, pool, upgrade, gas } = page.data;
  return html`${heading('Network', html`You are connected to a node of
    ${bdi(status.chainID)}.`)}${checks(page)}
    ${terms([
    ['Block height', `${status.height}${status.networkHeight > status.height
      ? ` of ${status.networkHeight}` : ' (synced)'}`],
    status.finalityMs != null && ['Time to finality', duration(status.finalityMs)],
    ['Node version', `${status.version}, running for ${duration(status.uptimeSeconds * 1_000)}`],
    ['Mempool', `${pool.size} transactions`],
    gas?.congestion && ['Congestion', 'Blocks are full, so the minimum fee is not enough.',
      'The wallet outbids the gas price of recent blocks by an eighth.'],
    ['Protocol', `Version ${chain.protocolVersion}`, mono(upgrade.version)],
    ['Scheduled upgrade', upgrade.scheduled ? scheduledUpgrade(upgrade.scheduled) : 'None'],
  ])}
    ${section('peers', 'Peers', peers?.length ? table([
    ['Node', ({ nodeID }) => mono(`${nodeID.slice(0, 16)}…`)],
    ['Address', ({ address }) => address], ['Block', ({ height }) => height, 'n'],
  ], peers) : html`<p>${peers ? 'No peers are connected.'
    : 'This node’s peer list is private or unavailable.'}</p>`)}
    ${terminal('node status', 'node peers')}`;
}
