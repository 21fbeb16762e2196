import assert from 'node:assert/strict';
import test from 'node:test';
import { mainText, markup, module, responses } from '../support/app.mjs';

const { accounts, keyring } = await module('model/session');
const { discoveryNotice, findAccounts, view } = await module('screens/discover');

const own = { kind: 'ed25519', publicKey: '11'.repeat(32), name: 'own', weight: 1 };
const passkey = { kind: 'passkey', publicKey: '02'.repeat(33), name: 'phone' };
const foreign = { kind: 'ed25519', publicKey: '33'.repeat(32), weight: 1 };
keyring.push(own, passkey);
accounts.push({ address: 'known' });

const page = (search) => view({ data: { accounts: [], more: [], isComplete: true, ...search } });

test('a failed search causes no notice, and no claim that there are no accounts', async () => {
  const search = await findAccounts(keyring);
  assert.equal(mainText(discoveryNotice(search)), '');
  assert.match(mainText(page(search)), /could not search/);
  assert.doesNotMatch(mainText(page(search)), /No other accounts/);
});

test('each new account is offered once, with a link to the next page', async () => {
  const items = [{ address: 'known' }, { address: 'new' }];
  responses[`keys/${own.publicKey}/accounts`] = { items, next: 'c1' };
  responses[`keys/passkey:${passkey.publicKey}/accounts`] = { items };
  const search = await findAccounts(keyring);
  assert.deepEqual(search, {
    addresses: ['new'],
    more: [{ key: own, cursor: 'c1' }],
    isComplete: true,
  });
  assert.ok(markup(page(search)).includes(`discover?key=${own.publicKey}&cursor=c1`));
});

test('every way in which others can control an account is shown', () => {
  const stake = { bonded: '3000000000' };
  const card = (rights) =>
    mainText(
      page({ accounts: [{ address: 'new', balances: [], stake, authority: own, ...rights }] }),
    );
  assert.doesNotMatch(card({}), /Others may|can replace/);
  assert.match(card({}), /Staked 3,000 ALT/);
  assert.match(
    card({ guardians: { accounts: [foreign.publicKey], needed: 2, delayMs: 1 } }),
    new RegExp(`Its guardians can replace the keys.*${foreign.publicKey}`),
  );
  for (const rights of [
    { authority: { keys: [own, foreign], threshold: 1 } },
    { change: { authority: foreign, atMs: 1 } },
    { recovery: { authority: foreign, atMs: 1 } },
    {
      sessions: [{ kind: 'ed25519', key: foreign.publicKey, may: ['pay'], untilMs: 1, daily: [] }],
    },
  ]) {
    assert.match(card(rights), new RegExp(`Others may.*${foreign.publicKey}`));
  }
  assert.match(
    card({ authority: foreign, change: { authority: own, atMs: 1 } }),
    /not a current signer.*Planned signers/,
  );
});
