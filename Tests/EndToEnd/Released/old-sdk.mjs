// The SDK in $OLD_SDK reads, pays and votes on a newer chain. See old-clients.sh.

import assert from 'node:assert/strict';

const [url, ...numbers] = process.argv.slice(2);
const [offset, payment, election, ratification, suspension, poll] = numbers.map(Number);
const systemTime = Date.now;
Date.now = () => systemTime() + offset * 1000; // The network's clock.

const { connect } = await import(`${process.env.OLD_SDK}/src/index.js`);
const { genesisHash, checkpoint } = await (await fetch(`${url}/v1/status`)).json();
const client = await connect(url, { genesisHash, checkpoint });
const wallet = await client.wallet(process.env.SECRET);

const motion = await client.motion(payment);
assert.equal(motion.status, 'open');
assert.deepEqual((await client.committee(motion.committee)).queue, [payment]);
assert.equal((await client.proposal(election)).status, 'queued');
assert.equal((await client.election(election)).candidates.length, 3);

const before = await client.balance(motion.committee);
await wallet.transfer(motion.committee, client.parse('1'));
assert.equal(await client.balance(motion.committee), before + client.parse('1'));

for (const id of [poll, ratification]) {
  const { status, tally } = await client.proposal(id);
  assert.equal(status, 'voting');
  await wallet.vote(id, 'yes');
  assert.ok(BigInt((await client.proposal(id)).tally.yes) > BigInt(tally.yes));
}

// It cannot decode a suspension, so only a ballot with an unverified content hash reaches one.
await assert.rejects(client.proposal(suspension), { code: 'proof.invalid' });
await assert.rejects(wallet.vote(suspension, 'no'), { code: 'proof.invalid' });
const { contentHash } = await (await fetch(`${url}/v1/gov/proposals/${suspension}`)).json();
const weights = { yes: 0, no: 10_000, abstain: 0, veto: 0 };
await wallet.submit([
  { type: 'castBallot', proposal: suspension, contentHash, weights, reason: '' },
]);
