// The accounts of this browser: what one has, or the first visit with who could cheat, the words,
// and the comparison with the paper. Words and seed live in the visit alone and are gone when one
// leaves the page.

import { fromHex, fromUTF8, hasCrypto, phrases, short } from '../client/index.js';
import { isKeyReplaced, rightsOf } from '../model/accounts/authority.js';
import { canKeepKeys, forgetKey, keepKey, mayEvictKeys, newPhrase, renameKey, sealed, unsealed }
  from '../model/keys.js';
import { orRefusal } from '../model/light/seal.js';
import { browserProblem } from '../model/node.js';
import { accounts, actAs, chain, keyring, me, nativeOf, openAccounts } from '../model/session.js';
import { html } from '../components/dom.js';
import { asked, bdi, button, caution, copy, field, folded, foldedSection, form, heading, icon,
  identicon, link, listed, paragraph, save, section, shell, small, soft, trouble }
  from '../components/parts.js';
import { confirmPhrase, phraseFields, phraseList, positionsToConfirm }
  from '../components/recovery-phrase.js';
import { keyShown } from '../components/rights.js';
import { refusalNotice } from '../components/verification.js';
import * as account from './account.js';
import { discoveryNotice, findAccounts, suggestedName } from './discover.js';

export const title = () => 'Wallet';

const search = ({ recall }) =>
  recall(`search${accounts.map(({ id }) => id)}`, () => findAccounts(keyring));

export async function load(page) {
  const canKeep = hasCrypto && await canKeepKeys();
  const isMaking = !me || page.query.has('new') || page.state.step;
  return { canKeep, mayEvict: await mayEvictKeys(), found: await search(page),
    own: !isMaking && await orRefusal(account.load({ ...page, id: me.address })) };
}

/** Without a port in the URL, a proxy is probably in front of the node's default port. */
const apiPort = location.port || 7070;

const cannot = () => (hasCrypto
  ? heading('Wallet unavailable', browserProblem?.message
    ?? 'This browser cannot store keys. Allow site data, or leave private browsing.')
  : [heading('The wallet needs HTTPS', `Browsers disable signing and verification over plain HTTP,
    because anyone on the network could alter the app. You can still browse the chain.`),
  section('instead', 'What you can do', [paragraph('Ask the node’s operator for an HTTPS address.'),
    folded('If you run this node', paragraph(`Open an SSH tunnel to its API port, then visit
      localhost:${apiPort}.`),
        shell(`ssh -L ${apiPort}:localhost:${apiPort} ${location.hostname}`))])]);

function settings(page) {
  const change = async (done) => {
    await done;
    await openAccounts();
    page.state.isForgetting = false;
    await page.reload();
  };
  return foldedSection('own', 'Accounts and tools', html`${listed('voices', accounts,
    ({ id, name, address }) => html`<b>${identicon(address)}${bdi(name)}</b>
      <p class="code" translate="no">${short(address)}</p>
      ${id === me.id ? html`<span class="soft">Active</span>`
        : button('Switch', () => change(actAs(id)), 'plain slim')}`)}
    ${!me.member && !me.testChain
      && account.nameForm(me.address, 'Rename', (name) => change(renameKey(me, name || me.name)))}
    <p class="row">${account.links({ 'wallet?new': 'Add a wallet',
      'keys/use': 'Add an existing account',
    discover: 'Find my accounts', 'keys/group': 'Create a multisig', sign: 'Sign a file',
    book: 'Address book', recovery: 'Ask your guardians' })}
      ${!me.member && button('Remove this wallet', () => (me.publicKey && !me.testChain
    ? page.set({ isForgetting: true }) : change(forgetKey(me.id))), 'plain slim')}</p>
    ${page.state.isForgetting && caution('care', 'Have you saved the recovery phrase?',
      `Without the phrase or a backup file, you permanently lose the key of ${me.name}, for every
        account that uses it.`,
      button('Remove from this browser', () => change(forgetKey(me.id)), 'slim'))}
    <h3>Keys in this browser</h3>
      ${small('These public keys are safe to share, for example to join a multisig.')}
    ${keyring.map((key) => keyShown(key,
    key.credential && button('Remove', () => change(forgetKey(key.id)), 'plain slim')))}`);
}

/** @param {{data: {mayEvict: boolean}}} page */
const evictionWarning = ({ data }) => data.mayEvict && caution('care small',
  'This browser may delete your wallet.', `It can do so after 7 days without a visit. Keep your
  recovery phrase and account addresses on paper.`);

const testWalletNotice = () => caution('care small', 'This is a test wallet.', [
  'It has no recovery phrase and works only on this devnet. ', link('try', 'Find a vote'), '.']);

export function view(page) {
  const { canKeep, own, found } = page.data;
  if (!canKeep) return cannot();
  if (!own) return newWallet(page);
  // Your keys need no node.
  if (own.refusal) return [heading('Wallet'), refusalNotice(own), settings(page)];
  // Third parties can trigger this notice, so it only comes first if the account looks empty.
  const [notice, isEmpty] = [discoveryNotice(found), nativeOf(own.account) === '0'];
  return account.view({ ...page, id: me.address, data: own }, {
    notices: [isEmpty && notice, me.testChain ? testWalletNotice() : evictionWarning(page)],
    settings: [settings(page), !isEmpty && notice] });
}

const isOwnMachine = ['localhost', '127.0.0.1', '[::1]'].includes(location.hostname);
const steps = { write: 'Back up', compare: 'Confirm', ready: 'Ready' };

function go(page, step, change) {
  page.set({ step, wrong: {}, ...change });
  document.getElementById('step')?.focus();
}

async function keep(page, name, seed) {
  try {
    await actAs(await keepKey(name || 'wallet', seed));
    const suggested = !name && await suggestedName(me.address);
    if (suggested) await renameKey(me, suggested).then(() => openAccounts());
  } catch (problem) {
    if (!['page.storage', 'page.browser'].includes(problem.code)) throw problem;
    page.set({ wrong: { storage: problem } });
    document.getElementById('result')?.focus();
    return;
  }
  const isReplaced = await rightsOf(me.address).then(isKeyReplaced, () => false);
  go(page, 'ready', { seed, isReplaced, words: null, found: await search(page) });
}

const head = (title, text) => html`<div class="head"><h2 id="step" tabindex="-1">${title}</h2>
  ${soft(text)}</div>`;

const naming = (value) =>
  field({ label: 'Wallet name', name: 'name', hint: 'Stored only in this browser.', value });

/** No page protects from the node that serves it, and nobody should find that out too late. */
function trust(page) {
  const start = async () =>
    go(page, 'write', { words: await newPhrase(), asked: positionsToConfirm() });
  return html`${isOwnMachine
    ? html`<p>${icon('check')} This app is served from your own computer.</p>`
    : caution('care', `The operator of ${location.host} could alter this app and steal your
      recovery phrase.`,
      `A web wallet cannot protect you from its own server. Unless you trust the operator, create
      your key with the CLI:`,
      shell('althing keys new wallet'))}
    <p class="row">${button('Create a wallet', start, '')}
      ${button('Restore a wallet', () => go(page, 'open'))}
      ${link('keys/use', 'Add an existing account', 'button plain')}</p>
    ${chain.kind === 'dev' && paragraph(['This is a devnet, so you can also ',
    link('try', 'get a test wallet'), ' without a recovery phrase.'])}`;
}

function write(page) {
  const { words, isHidden } = page.state;
  const hide = () => page.set({ isHidden: !isHidden });
  return html`${head('Write down your recovery phrase', `These 24 words, in this order, restore your
    wallet on any device or in the CLI. Anyone who has them controls your funds.`)}
    ${phraseList(words, isHidden)}
    <p class="row">${button('I wrote it down',
    () => go(page, 'compare', { isHidden: false }), '')}
      ${button(isHidden ? 'Show the words' : 'Hide the words', hide)}</p>`;
}

function compare(page) {
  const { words, asked: places, wrong } = page.state;
  const check = async (typed) => {
    if (!confirmPhrase(page, typed, words, places)) return;
    await keep(page, typed.get('name').trim() || 'wallet', await phrases.seedOf(words));
  };
  return html`${head('Confirm your recovery phrase',
    'Enter these three words from your written copy.')}
    ${form(check, 'Confirm', [phraseFields(places, wrong),
    naming(`wallet${accounts.length ? accounts.length + 1 : ''}`)],
    '', button('Show the words again', () => go(page, 'write')))}`;
}

/** A file kept apart from its password is a second paper. */
function backup(page) {
  const { seed, wrong } = page.state;
  const seal = async (typed) => {
    const password = typed.get('password');
    page.set({ wrong: password.length < 10
      ? { password: 'Use at least 10 characters, such as a short sentence.' } : {} });
    if (page.state.wrong.password) return;
    save(`${me.name}.althing-wallet`, await sealed(me.name, seed, password));
  };
  return folded('Save an encrypted backup', form(seal, 'Download backup', field({
    label: 'Backup password', name: 'password', type: 'password', wrong: wrong.password,
    hint: 'The file and this password restore your wallet in the web app.' }), 'plain'));
}

function ready(page) {
  const open = () => {
    page.state.step = null;
    location.hash = '#/wallet';
    page.reload();
  };
  if (page.state.isReplaced) {
    return html`${head('This key no longer controls its account', `The account’s keys were changed.
      Restore a current key before you receive tokens at this address.`)}
      <b>${identicon(me.address)}${bdi(me.name)}</b>
      <p class="code" translate="no">${me.address}</p><p>${button('Open the wallet', open)}</p>
      ${discoveryNotice(page.state.found)}`;
  }
  // Anybody can write this link, so it only fills in the form's account.
  const lost = page.query.get('recover');
  if (lost !== null) {
    return html`${head('Your wallet is ready', `Store your recovery phrase in a safe place. Next,
      ask your guardians to give this wallet control of your lost account.`)}
      <p class="row">${link(asked('recovery', { account: lost }), 'Ask your guardians',
    'button')}
        ${button('Open the wallet', open)}</p>
      ${discoveryNotice(page.state.found)}${evictionWarning(page)}${backup(page)}`;
  }
  return html`${head('Your wallet is ready', 'Store your recovery phrase in a safe place.')}
    <div><p class="soft small">Your address. Share it to receive tokens.</p>
      <b>${identicon(me.address)}${bdi(me.name)}</b>
      <p class="code" translate="no">${me.address}</p></div>
    <p class="row">${button('Open the wallet', open, '')}${copy(me.address)}</p>
    ${discoveryNotice(page.state.found)}${evictionWarning(page)}${backup(page)}`;
}

/** The words or the seed that somebody typed, or the file with its password. */
async function secretFrom(typed) {
  const file = typed.get('file');
  if (file?.size) {
    const text = fromUTF8(await file.arrayBuffer());
    if (text === null) return { wrong: { file: 'The file is not UTF-8 text. Save it as UTF-8.' } };
    const found = await unsealed(text, typed.get('filePassword')).catch(() => null);
    return found
      ?? { wrong: { file: 'Cannot decrypt this backup. Check the password and the file.' } };
  }
  const text = typed.get('phrase').trim().toLowerCase();
  if (/^[0-9a-f]{64}$/.test(text)) return { seed: fromHex(text) };
  const words = await phrases.wordsIn(text);
  const phrase = await phrases.complaint(words);
  return phrase ? { wrong: { phrase } } : { seed: await phrases.seedOf(words) };
}

function reopen(page) {
  const { wrong } = page.state;
  const open = async (typed) => {
    const { seed, name, wrong: mistakes } = await secretFrom(typed);
    if (seed) await keep(page, typed.get('name').trim() || name, seed);
    else page.set({ wrong: mistakes });
  };
  return [head('Restore your wallet'), form(open, 'Restore', html`
      <div class="field"><label for="phrase">Recovery phrase</label><textarea id="phrase"
        name="phrase"
        rows="4" autocomplete="off" autocapitalize="none" spellcheck="false"
        aria-invalid="${Boolean(wrong.phrase)}" aria-describedby="phrase-more"></textarea>
        <span id="phrase-more" class="${wrong.phrase ? 'wrong' : 'hint'}">${wrong.phrase
          ?? '24 words, separated by spaces'}</span></div>
      ${folded('I have a backup file', html`<div class="thirds halves">
        ${field({ label: 'Backup file', name: 'file', type: 'file', wrong: wrong.file })}
        ${field({ label: 'Backup password', name: 'filePassword', type: 'password' })}</div>`)}
      ${naming()}`, '', button('Back', () => go(page, null)))];
}

const advice = [
  ['If you lose your device', `Restore your wallet with the recovery phrase. If someone else could
    use the device, also change your key under “Keys and recovery”.`],
  ['If you lose the phrase',
    'Create a new wallet and switch your account to its key while this browser has the old key.'],
  ['If you lose both', ['Only guardians set in advance can recover the account. ',
    'Create a new wallet, then ', link('recovery', 'ask your guardians'), '.']],
  ['If anyone asks for the phrase', 'It is a scam. Never share your recovery phrase.'],
];

function newWallet(page) {
  const { step, wrong } = page.state;
  const show = { write, compare, ready, open: reopen }[step] ?? trust;
  return html`<div class="two"><div class="main">${heading('Set up a wallet',
      'A new wallet takes about three minutes. Have pen and paper ready.', '', html`
      <ol class="steps">${Object.entries(steps).map(([id, name]) =>
        html`<li aria-current="${id === step ? 'step' : null}">${name}</li>`)}</ol>`)}
    <section>${show(page)}</section>
    ${wrong?.storage && html`<div id="result" tabindex="-1">${trouble(wrong.storage,
    'The wallet is not set up.')}</div>`}</div>
    <aside class="stack"><h2 class="small soft">Good to know</h2>${advice.map(([title, text]) =>
      html`<div><h3>${title}</h3>${small(text)}</div>`)}</aside></div>`;
}
