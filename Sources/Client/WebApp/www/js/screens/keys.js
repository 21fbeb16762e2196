// Forms for who may sign: keys, guardians, groups, recovery and session keys.

import { addressBytes, among, idOf, inputText, keyOf, keyText, random, signersOf, toHex }
  from '../client/index.js';
import { hashOf, homes, isUsedKey, learnKeys, ownersOf, rightsOf }
  from '../model/accounts/authority.js';
import { defaultAllowance } from '../model/governance/governance.js';
import { asTyped, spanText } from '../model/text/format.js';
import { renameKey } from '../model/keys.js';
import { loadLabels } from '../model/text/labels.js';
import { unitOf, verified } from '../model/light/seal.js';
import { client, get, pageProblem } from '../model/node.js';
import { confirmPasskey, keepPasskey, makePasskey, reach, signWithPasskey }
  from '../model/accounts/passkeys.js';
import { accounts, actAs, addressNamed, chain, keyring, me, nameOf, whoText }
  from '../model/session.js';
import { costNotice, recordCost } from '../components/costs.js';
import { html } from '../components/dom.js';
import { Mistake, handOver, inputs, read, reading, unused } from '../components/forms.js';
import { asking, button, caution, goTo, small, trouble } from '../components/parts.js';
import { authorityActions, keysTyped, uses } from '../components/rights.js';
import { suggestedName } from './discover.js';

const must = (name, type, description, more) =>
  ({ name, type, description, required: true, ...more });
const whole = { min: 1, max: 2 ** 32 - 1 };
const signers = [
  { name: 'keys', type: 'list', min: 1, max: 16,
    description: 'signers: public keys or wallet names. Clear a key to remove it.',
    fields: [{ name: 'key', mustSign: true },
      { name: 'weight', type: 'integer', hint: 'Default: 1', ...whole }] },
  must('threshold', 'integer', 'threshold',
    { ...whole, hint: 'The total weight that must sign.' })];

/** A single key needs no weight or threshold. */
const signerFields = (count = 1) =>
  (count > 1 ? signers : [{ ...signers[0], fields: signers[0].fields.slice(0, 1) }]);

/** The key of somebody's account counts only if the address was made of it: nodes can lie. */
async function keyNamed(text, place) {
  const [, kind = 'ed25519', digits, point] =
    /^(?:(p256|passkey):(0[23][\da-f]{64})|([\da-f]{64}))$/.exec(text.toLowerCase()) ?? [];
  if (digits ?? point) return { kind, publicKey: digits ?? point };
  const own = keyring.find(({ name }) => name === text);
  if (own) return { kind: own.kind, publicKey: own.publicKey };
  const address = addressNamed(text);
  const { publicKey } = addressBytes(address, chain.prefix)
    ? await learnKeys((await get(`accounts/${address}`)).authority) : {};
  if (homes.get(publicKey) === address) return { kind, publicKey };
  throw new Mistake(place,
    'Unknown key. Ask its owner for the public key under “Accounts and tools” in their wallet.');
}

const ascending = (items, by) => items.sort((one, other) => (by(one) < by(other) ? -1 : 1));

async function signersFrom(values) {
  const keys = [];
  for (const [index, { key: text, weight = 1 }] of values.keys.entries()) {
    const place = `0.keys.${index}.key`;
    const found = text && await keyNamed(text, place);
    if (found && among(keys, found)) throw new Mistake(place, 'This key is listed twice.');
    if (found) keys.push({ ...found, weight: Number(weight) });
  }
  if (keys.every(({ kind }) => kind === 'passkey')) {
    throw new Mistake('0.keys.0.key', 'Add at least one key that is not a passkey.');
  }
  if (values.threshold > keys.reduce((sum, { weight }) => sum + weight, 0)) {
    throw new Mistake('0.threshold', 'The threshold exceeds the total weight. Lower it.');
  }
  return { keys: ascending(keys, idOf), threshold: Number(values.threshold ?? 1) };
}

/**
 * An unreadable history must not keep a guardian from helping, so it only warns.
 * @type {(account: object, set: {keys: {publicKey: string}[]}) => Promise<string[] | false>}
 */
async function usedKeyRisk(account, { keys }) {
  const used = await Promise.all(keys.map(({ publicKey }) =>
    isUsedKey(account, publicKey).catch(() => null)));
  if (used.includes(true)) {
    return ['bad', 'This account has used this key before.',
      'A thief may have it. Do not approve. Ask the owner in person for a key from a new wallet.'];
  }
  return used.includes(null) && ['care',
    'This node cannot tell whether the account has used this key before.',
    'Confirm with the owner in person that the key is new.'];
}

/**
 * Each has its `fields`, what they have at `first`, and the `deed` that follows from them.
 * `storage` is the record's price in minimum balances.
 */
export const forms = {
  change: {
    title: 'Change keys', hasSigners: true, storage: 8n,
    lead: 'Your address stays the same. A 2-of-3 multisig tolerates one lost or stolen key.',
    first: ({ set }) =>
      ({ ...set, keys: set.keys.map((each) => ({ key: keyText(each), weight: each.weight })) }),
    async deed(values, { account, set: old }) {
      const set = await learnKeys(await signersFrom(values));
      return { title: 'Confirm key change', command: `authority ${keysTyped(set)}`,
        actions: authorityActions(set, account.guardians), after: [
          ['Write down the address',
            'You need it to recognize this account when you restore a key.'],
          set.keys.some((each) =>
            homes.get(each.publicKey) === me.address && !among(old.keys, each))
            && ['Original key restored', 'Its unexpired signatures become valid again.']] };
    },
  },
  guardians: {
    title: 'Set guardians', storage: 8n,
    lead: `Guardians can recover your account by replacing its keys, after a delay in which you can
      stop them. The same delay applies to your own key changes.`,
    fields: [{ name: 'accounts', type: 'list', min: 2, max: 8,
      description: 'guardians. Clear all fields to remove them.',
        fields: [{ name: 'who', description: 'guardian', type: 'account', mustSign: true }] },
    { name: 'needed', type: 'integer', description: 'required approvals', min: 2, max: 8,
      hint: 'More than half of the guardians' },
    must('delay', 'duration', 'recovery delay',
      { hint: 'From 1d to 30d. Check your wallet at least that often.' })],
    first: ({ account: { guardians } }) => ({ needed: guardians?.needed,
      delay: guardians ? spanText(guardians.delayMs) : '7d',
      accounts: (guardians?.accounts ?? ['', '', '']).map((who) => ({ who })) }),
    deed(values, { set }) {
      const all = ascending(values.accounts.map(({ who }) => who).filter(Boolean), (who) =>
        toHex(addressBytes(who)));
      const { needed = (all.length >> 1) + 1, delay: delayMs } = values;
      return { title: `${all[0] ? 'Confirm' : 'Remove'} guardians`,
        command: `guardians ${all[0] ? `${all} --needed ${needed} --delay ${spanText(delayMs)}`
          : '--none'}`,
        current: set,
        actions: authorityActions(set, all[0] && { accounts: all, needed, delayMs }) };
    },
  },
  group: {
    title: 'Create a multisig', hasSigners: true, storage: 8n,
    lead: 'A shared account. Enough members to meet its threshold must approve creating it.',
    first: () => ({ threshold: 2, keys: [{ key: keyring[0] && keyText(keyring[0]) }, {}, {}] }),
    async deed(values) {
      const set = await signersFrom(values);
      return { title: 'Confirm new multisig', command: `create ${keysTyped(set)}`,
        actions: [{ type: 'createAccount', signers: set }] };
    },
  },
  recover: {
    title: 'Recover an account', fields: [must('account', 'account')], hasSigners: true,
    lead: `As a guardian, open the owner’s recovery link, or enter the new public key that the owner
      gives you.`,
    first: (_, query) => ({ account: query.get('account'), threshold: 1 }),
    async deed(values) {
      const { account } = values;
      const set = await signersFrom(values);
      const hash = await hashOf(set);
      const ward = await verified(rightsOf(account));
      const votes = ward.recovery?.votes ?? [];
      await loadLabels(votes.map(({ guardian }) => guardian));
      return { title: 'Approve recovery', command: `recover ${account} ${keysTyped(set)}`,
        done: 'Approval recorded', actions: [{ type: 'recoverAccount', account, signers: set }],
        risk: await usedKeyRisk(ward, set),
        after: votes.map(({ guardian, signersHash }) => ['Guardian',
          `${whoText(guardian)} voted for ${signersHash === hash ? 'the same' : 'other'} keys.`]) };
    },
  },
  grant: {
    title: 'Grant a session key', storage: 2n,
    lead: 'A key with limited permissions, for a phone or a bot. You can revoke it at any time.',
    fields: [must('key', 'key', 'public key'), must('lasts', 'duration', 'expires after'),
      { name: 'daily', type: 'list', min: 0, max: 4,
        description: `daily spending limits. The ${chain.symbol} limit includes fees, comment
          charges and staking.`,
        fields: [{ name: 'asset', type: 'asset' }, must('amount', 'amount')] }],
    first: () => ({ lasts: '30d',
      daily: [{ amount: inputText(defaultAllowance(), chain.decimals) }] }),
    async deed({ key: text, lasts, daily }, { account }, typed) {
      const [own, may] = [await keyNamed(text, '0.key'), typed.getAll('may')];
      if (!may[0]) throw new Mistake('0.key', 'Select at least one permission below.');
      const lane = account.sessions.find((each) => among([own], keyOf(each)))?.lane
        ?? await client.transactions.unusedLane(account);
      const sums = await Promise.all(daily.map(async ({ asset, amount }) =>
        ` --daily ${asTyped(amount, await unitOf(asset))}`));
      const grant =
        { type: 'grantSession', key: own, may, daily: ascending(daily, ({ asset }) => asset) };
      return { title: 'Confirm session key',
        command: `grant ${keyText(own)} --may ${may} --until ${spanText(lasts)}${sums.join('')}`,
        actions: [{ ...grant, lane, untilMs: await client.transactions.signingTime() + lasts }],
        // The lane and the expiry can differ in every review, which must not hide a repeated grant.
        typedAction: { ...grant, lane: 0, untilMs: lasts } };
    },
  },
};

const flat = (value, path) => (value && typeof value === 'object'
  ? Object.entries(value).flatMap(([name, part]) => flat(part, `${path}.${name}`))
  : [[path, value]]);

export async function load({ id, data, state, query }) {
  if (data) return data;
  if (id === 'use') return { name: await suggestedName(query.get('account')) };
  if (!me || !Object.hasOwn(forms, id)) {
    throw pageProblem('unknown', 'This form is unavailable.', 'Open it from your wallet.');
  }
  if (me.member) {
    throw pageProblem('committee', 'A committee cannot manage keys, guardians or multisigs.',
      'Switch to your own account at the top of the page.');
  }
  const account = await verified(rightsOf(me.address));
  const found = { account, set: await ownersOf(account) };
  const first = forms[id].first(found, query);
  Object.assign(state, { typed: Object.fromEntries(flat(first, '0')), counts: Object.fromEntries(
    Object.entries(first).map(([name, value]) => [`0.${name}`, value?.length])) });
  return found;
}

async function createPasskey({ set }) {
  await makePasskey(`${whoText(me.address)} on ${chain.chainID}`).then(
    (untested) => set({ untested, problem: null }), (problem) => set({ problem }));
  document.querySelector('#untested button')?.focus();
}

async function addPasskey({ id, state, set }) {
  const name = await confirmPasskey(state.untested).catch((problem) => set({ problem }));
  if (!name) return;
  if (id === 'grant') document.getElementById('0.key').value = name;
  else state.typed[`0.keys.${state.counts['0.keys']++}.key`] = name;
  set({ untested: null, problem: null });
}

/** An account that no key of this browser began: a group, or one whose keys have changed. */
function use({ data, query, state, set }) {
  const fields = [must('account', 'account', 'account address'), must('name', 'text', 'name')];
  const address = query.get('account');
  const keep = reading(async (typed) => {
    const { account, name } = read(fields, typed, '0', []);
    unused(name, account, '0.name');
    if (typed.has('find')) {
      const { authority, sessions } = await rightsOf(account);
      const found = await signWithPasskey([...signersOf(authority).keys, ...sessions.map(keyOf)],
        random(32)).catch((problem) => set({ problem }));
      if (!found) return;
      await keepPasskey(found.publicKey, found.credential);
    }
    const id = toHex(addressBytes(account));
    await renameKey(accounts.find((each) => each.id === id) ?? { id }, name);
    await actAs(id);
    goTo('wallet');
  });
  return asking('Add an existing account', `Add a multisig, or an account whose keys have changed.
    You sign with the keys in this browser, and request any other signatures. It becomes your active
    account; switch accounts at the top of any page.`, keep, [
    inputs(fields, '0', { typed: { '0.account': address, '0.name': nameOf(address) ?? data.name } }),
    state.problem && trouble(state.problem)], 'Add account',
  html`<button class="button plain" name="find">Add with a passkey</button>`);
}

/** @type {(deed: Record<string, any>, rightsVersion?: number) => void} */
export const reviewDeed = ({ command, ...rest }, rightsVersion) =>
  handOver('rights', { sender: me.address, ...rest, command: `account ${command}`, rightsVersion,
    back: [location.hash.slice(2), 'Back to the form'] });

export function view(page) {
  const { id, state, data, redraw } = page;
  if (id === 'use') return use(page);
  const { title, lead, fields: own = [], hasSigners, deed, storage } = forms[id];
  const fields = hasSigners ? [...own, ...signerFields(state.counts['0.keys'])] : own;
  const assets = data.account.balances;
  const review = reading(async (typed) => reviewDeed(
    await deed(read(fields, typed, '0', assets), data, typed), data.account.rightsVersion));
  return asking(title, lead, review, [
    costNotice(page, storage && recordCost(storage, 'for storage')),
    ['change', 'grant'].includes(id)
      && [button('Create a passkey', () => createPasskey(page), 'plain slim'), small(reach)],
    state.untested && html`<div id="untested">${caution('care', 'The passkey is not added yet.',
    'Test it to finish. Your device asks once more, and no transaction is signed.',
    button('Test the passkey', () => addPasskey(page), 'slim'))}</div>`,
    state.problem && trouble(state.problem), inputs(fields, '0', { ...state, assets, redraw }),
    id === 'grant'
      && html`<fieldset class="answers"><legend>Permissions</legend>${Object.entries(uses)
      .map(([name, text]) => html`<label><input type="checkbox" name="may" value="${name}"
        ?checked="${name === 'vote'}"><span>${text}</span></label>`)}
      </fieldset>`]);
}
