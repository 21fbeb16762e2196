import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, module, responses } from '../support/app.mjs';

const { contact, get } = await module('model/node');
const { loadUpgradePreviews, upgradePreview } = await module('components/upgrades');
const network = await module('screens/network');

const preview = { name: 'two', known: true, changes: ['Adds contracts.'], powerShifts: [] };

async function shown(response, type = 'upgrade') {
  responses['upgrades/ab'] = response;
  return mainText((await loadUpgradePreviews([{ type, version: 'ab' }])).map(upgradePreview));
}

test('an upgrade shows its changes and power shifts as unverified', async () => {
  const powerShifts = [{ operator: 'alth1large', beforeBps: 3249, afterBps: 5693 }];
  const text = await shown({ ...preview, powerShifts });
  assert.match(text, /Reported by this node \(unverified\).*Adds contracts/);
  assert.match(text, /shifts power.*32\.4% \(unverified\)56\.9% \(unverified\)/);
  assert.doesNotMatch(await shown(preview), /power/);
});

test('an unknown version gets a warning', async () => {
  assert.match(await shown({ ...preview, known: false, changes: [] }), /does not know/);
});

test('a failed request, an active version and a cancellation show no preview', async () => {
  assert.equal(await shown(undefined), '');
  assert.equal(await shown({ ...preview, changes: [] }), '');
  assert.equal(await shown(preview, 'cancelUpgrade'), '');
});

for (const [refuser, body, status] of [
  ['the node', '{"code":"request.unknown_route"}', 404],
  ['a proxy', '<html>', 404],
  ['a proxy', '<html>', 403],
]) {
  test(`the network screen works if ${refuser} refuses the peers with ${status}`, async (t) => {
    Object.assign(responses, { status: { uptimeSeconds: 1 }, mempool: { size: 7 }, upgrade: {} });
    const original = fetch;
    t.mock.method(globalThis, 'fetch', (url) =>
      url.pathname === '/v1/peers' ? new Response(body, { status }) : original(url),
    );
    const data = await network.load({});
    const text = mainText(network.view({ data, state: {}, query: new URLSearchParams() }));
    assert.match(text, /7 transactions.*peer list is private/);
    // A lost contact would disable signing.
    await assert.rejects(get('peers'));
    assert.equal(contact.isLost, false);
  });
}
