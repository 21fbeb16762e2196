// The frame around all pages: which one is shown, when it asks the node again, and what the page
// says about itself.

import { Problem, hasCommittees, hasCommunity, short, sleep } from './client/index.js';
import { chainNow, syncClock } from './model/clock.js';
import { date, duration, useReaderLocale } from './model/text/format.js';
import { beginScreen, loadShown } from './model/text/labels.js';
import { beginSeal, isRefusal, lie } from './model/light/seal.js';
import { browserProblem, checkBrowser, client, contact, explained, follow, get, pageProblem }
  from './model/node.js';
import { CACHE_MS, REFRESH_INTERVAL_MS, RefreshSchedule } from './model/refresh.js';
import { accounts, actAs, begin, chain, community, me, nameOf, offeredMemberships,
  refreshActiveAccount, refreshParameters } from './model/session.js';
import { migrateRecords } from './model/storage.js';
import { draw, html, prerender, printable } from './components/dom.js';
import { restoreDraft, saveDraft } from './components/drafts.js';
import { accentOf, bdi, button, caution, chainBadge, emblem, heading, icon, identicon, link,
  paragraph, paragraphs, setBrowsing, trouble } from './components/parts.js';
import { genesisProgress, previewNotice, seal, warning } from './components/verification.js';

/**
 * The first part of the path behind `#/`, with the modules of its page and of the page of one.
 * Where one module has both, the second is its `loadOne` and `viewOne`.
 */
export const pages = {
  '': ['home'], proposals: ['proposals', 'proposal'], do: ['confirm', 'confirm'], move: ['leave'],
  accounts: [null, 'account'], txs: [null, 'transaction'], epochs: [null, 'epoch'],
  keys: [null, 'keys'], bulk: [null, 'bulk'], statements: [null, 'statement'],
  ballots: [null, 'ballots'], committees: ['committees', 'committee'], motions: [null, 'motion'],
  sent: [null, 'sent'], report: ['report'], recovery: ['recovery'], try: ['try'],
  deposit: [null, 'deposit'],
};
for (const name of ['propose', 'validators', 'blocks', 'streams', 'assets', 'contracts', 'leave',
  'wallet', 'send', 'represent', 'parameters', 'treasury', 'token', 'network', 'devnet',
  'search', 'sign', 'book', 'discover', 'invite', 'invitations', 'payroll', 'profile',
  'delegates', 'restart']) pages[name] = [name, name];

/** The screens that need no genesis. Any other screen loads it first. */
const READING = ['home', 'proposals', 'proposal', 'treasury', 'streams', 'delegates',
  'committees', 'committee', 'validators', 'account', 'blocks', 'epoch', 'transaction', 'assets',
  'parameters', 'search', 'missing'];

const places = Object.fromEntries(['main', 'notice', 'foot', 'pulse', 'brand', 'switcher',
  'people', 'tabs', 'emblem'].map((id) => [id, document.getElementById(id)]));
/** The page that is shown; another visit of the same one is another object. */
let visit;
let status;
/** In blocks, as of the last poll: block events do not report the network's height. */
let lag = 0;
const schedule = new RefreshSchedule();
/** @type {Promise<void> | null} shared, so that a page starts only one session */
let session = null;
/** @type {{loadedBytes: number, totalBytes?: number} | null} of the genesis, while it loads */
let progress = null;
/** The address picker's module, once a field has needed it. */
let picker;

/** @param {string} part of a path; a malformed one names nothing, and so leads to a message */
function decodePart(part) {
  try {
    return decodeURIComponent(part);
  } catch {
    return part;
  }
}

function parse(hash) {
  const [path, query] = hash.replace('#sign=', 'sign?file=').replace(/^#\/?/, '').split('?');
  const [section = '', id] = path.split('/').map(decodePart);
  return { section, id, path: hash.slice(2), query: new URLSearchParams(query) };
}

/** Keeps an answer of a visit for a while, or until something of a topic happens. */
function memory(own) {
  const kept = new Map();
  return (name, ask, topic) => {
    const before = kept.get(name);
    if (before && Date.now() - before.at < CACHE_MS && !own.news.has(topic)) return before.answer;
    const answer = ask();
    kept.set(name, { answer, at: Date.now() });
    answer.catch(() => kept.delete(name));
    return answer;
  };
}

function visitOf(place) {
  const own = { ...place, state: {}, news: new Set() };
  return Object.assign(own, {
    recall: memory(own), isOpen: () => own === visit, redraw: () => show(own),
    reload: () => refresh(own),
    set(change) {
      Object.assign(own.state, change);
      show(own);
    },
  });
}

/** @param {string} name */
const importScreen = (name) => import(`./screens/${name}.js`).catch((error) => {
  console.error(error);
  // Browsers remember a failed import until the tab reloads.
  throw pageProblem('load_failed', 'Part of the app did not load.',
    'Check your connection, then reload.');
});

/** How long a new screen waits for names. Later ones appear in place. */
const NAMES_WAIT_MS = 1_000;

/**
 * Loads a screen's names before its first draw, so that its layout does not shift.
 * @param {Record<string, any>} own
 */
async function preloadNames(own) {
  const load = async () => {
    // A key leads to an account, whose name takes another round.
    while (own.isOpen() && own.isPreloading) {
      prerender(own.module.view(own));
      if (!await loadShown()) break;
    }
    show(own);
  };
  own.isPreloading = true;
  await Promise.race([load(), sleep(NAMES_WAIT_MS)]).finally(() => { own.isPreloading = false; });
}

/** An unconfirmed restart of the trusted chain, or of an invitation's, replaces every screen. */
function showsRestart() {
  try {
    return visit.section === 'restart' || Boolean(client.light.trustedAncestor())
      || (client.ancestorWith(sessionStorage.getItem('ancestor'))
        && !client.light.isRestartConfirmed());
  } catch {
    // The chain has not loaded yet, or storage is disabled and so trusts nothing.
    return false;
  }
}

const PARAMETERS_CACHE_MS = 60_000;

/** Screens quote parameters as current. A screen that needs the node reports its failure itself. */
const updateParameters = () => refreshParameters(PARAMETERS_CACHE_MS).catch(() => {});

client.genesis.onProgress = (latest) => {
  if (latest?.loadedBytes === 0) visit.failure = null;
  progress = latest;
  showFrame();
};

/**
 * @param {boolean} isReading
 * @returns {Promise<boolean>} false if the page is a preview that must end
 */
async function ensureSession(isReading) {
  session ??= checkBrowser().then(() => begin({ isReading }));
  await session.catch((error) => {
    session = null;
    throw error;
  });
  // Another tab may have loaded the genesis.
  return !chain.isPreview || (isReading && !client.genesis.stored(chain.genesisHash));
}

async function open() {
  const isFirst = !visit;
  const own = visitOf(parse(location.hash));
  visit = own;
  beginSeal((mustReload) => (mustReload ? open() : show(visit)));
  beginScreen();
  useReaderLocale();
  places.switcher.open = false;
  // Nothing for half a second: an answer is there before, as a rule.
  const waiting = setTimeout(() => {
    if (own.isOpen()) draw(places.main, html`<p class="lead soft" role="status">Loading…</p>`);
  }, 500);
  try {
    const wanted = pages[own.section]?.[own.id ? 1 : 0] ?? 'missing';
    setBrowsing([...READING, 'wallet', 'ballots'].includes(wanted));
    if (!await ensureSession(READING.includes(wanted))) {
      if (own.isOpen()) location.reload();
      return;
    }
    const name = showsRestart() ? 'restart' : wanted;
    const [module] = await Promise.all([importScreen(name), refreshActiveAccount(),
      updateParameters()]);
    own.module = own.id && module.viewOne ? { load: module.loadOne, view: module.viewOne } : module;
    if (own.isOpen()) schedule.reset();
    own.data = await own.module.load?.(own) ?? null;
    await preloadNames(own);
  } catch (error) {
    own.problem = error;
  }
  clearTimeout(waiting);
  if (!own.isOpen()) return;
  show(own);
  // The first page is read from its beginning.
  if (isFirst) return;
  scrollTo(0, 0);
  const target = document.getElementById(`comment${own.query.get('comment')}`);
  target?.closest('details')?.setAttribute('open', '');
  target?.scrollIntoView();
  const head = target ?? places.main.querySelector('h1');
  head?.setAttribute('tabindex', '-1');
  head?.focus({ preventScroll: true });
}

const siteName = () => (!showsRestart() && printable(community.name)) || 'Althing';

/** @param {Error} error */
const mayBeTemporary = (error) => !(error instanceof Problem) || error.status === 429
  || error.status >= 500 || isRefusal(error)
  || ['node.unreachable', 'page.load_failed', 'client.load_failed'].includes(error.code);

/** @param {Record<string, any>} own */
function drawScreen(own) {
  // Reused elements would keep the previous screen's typed or translated text.
  const isFirstDraw = !own.isDrawn;
  if (isFirstDraw) draw(places.main, null);
  own.isDrawn = true;
  draw(places.main, own.module.view(own));
  if (isFirstDraw && !showsRestart()) restoreDraft(own);
  picker?.redraw();
  if (!document.hidden) own.module.onShown?.(own);
  const title = own.module.title?.(own) ?? places.main.querySelector('h1').textContent;
  document.title = `${title} · ${siteName()}`;
  loadShown().then((hasLoaded) => hasLoaded && show(own));
}

/** @param {Error} error */
function drawProblem(error) {
  if (!(error instanceof Problem)) console.error(error);
  document.title = siteName();
  draw(places.main, [heading('Cannot load this page'), trouble(explained(error)),
    mayBeTemporary(error) && paragraph(button('Reload', () => location.reload(), ''))]);
}

function show(own) {
  if (!own.isOpen() || own.isPreloading) return;
  own.wasOffline = contact.isLost;
  try {
    if (!own.problem && own.data !== undefined) drawScreen(own);
  } catch (error) {
    own.problem = error;
  }
  if (own.problem) drawProblem(own.problem);
  showFrame();
}

/** Asks again for what the page shows; what is there stays if the node does not answer. */
async function refresh(own, topics = new Set()) {
  if (!own.isOpen() || own.isAsking || !own.module?.load) return;
  own.isAsking = true;
  own.news = topics;
  try {
    await updateParameters();
    own.data = await own.module.load(own);
    own.problem = null;
    if (isRefusal(own.failure)) own.failure = null;
    show(own);
  } catch (error) {
    // The last verified data stays, so that a form keeps what was typed.
    if (isRefusal(error) && !own.problem) own.failure = error;
    // The frame already says if the node is unreachable or lags.
    if (!(error instanceof Problem)) reportError(error);
  }
  own.isAsking = false;
}

/** @param {string} id */
async function switchAccount(id) {
  closeSwitcher();
  if (id === me.id) return;
  await actAs(id);
  // Reopening a signed review would offer the same payment again, from the other account.
  const { section, state, data } = visit;
  if (section === 'do' && (state.step || state.problem || data?.earlier)) {
    history.replaceState(null, '', '#/wallet');
  }
  // The previous account's forms and reviews must not stay usable while the screen reloads.
  draw(places.main, null);
  showFrame();
  await open();
}

function closeSwitcher() {
  places.switcher.open = false;
  places.switcher.querySelector('summary').focus();
}

/** @param {Record<string, any>} account or membership */
const accountName = ({ name, member, elected }) => bdi(member && !elected ? `“${name}”` : name);

function showNavigation() {
  const tabs = [chain && hasCommunity(chain) && ['delegates', 'Members'],
    chain && hasCommittees(chain) && ['committees', 'Committees'],
    ['validators', 'Validators']].filter(Boolean);
  const isPeople = tabs.some(([section]) => section === visit.section);
  places.people.hash = `#/${tabs[0][0]}`;
  places.tabs.hidden = !isPeople || Boolean(visit.id);
  draw(places.tabs, tabs.map((tab) => link(...tab)));
  for (const each of document.querySelectorAll('nav a')) {
    const isCurrent = each === places.people ? isPeople : parse(each.hash).section === visit.section;
    each.ariaCurrent = isCurrent ? 'page' : null;
  }
}

const switcherEntry = (account) => html`<li><button type="button"
  ?disabled="${visit.state.step === 'sending'}" aria-current="${account.id === me.id}"
  @click="${() => switchAccount(account.id)}">${identicon(account.address)}<span>
    <span class="hear">Switch to </span>${accountName(account)}
    <span class="code soft" translate="no">${short(account.address)}</span>
    ${account.member && html`<br><span class="soft">Committee, as
      ${bdi(nameOf(account.member))}</span>`}
  </span>${account.id === me.id && icon('check')}</button></li>`;

const switcher = () => html`<summary><span class="hear">Active account: </span>${
  identicon(me.address)}${accountName(me)}${icon('down')}</summary>
  <ul>${[...accounts, ...offeredMemberships()].map(switcherEntry)}
    <li>${link('wallet?new', 'Add a wallet')}${link('discover', 'Find my accounts')}</li></ul>`;

/** An unconfirmed restart has no identity yet. */
function showIdentity() {
  const hash = !showsRestart() && chain?.genesisHash;
  const { hue = '', chroma = '' } = hash ? accentOf(hash) : {};
  document.documentElement.style.setProperty('--hue', hue);
  document.documentElement.style.setProperty('--chroma', chroma);
  draw(places.emblem, hash && emblem(hash));
  draw(places.brand, siteName());
}

function showFrame() {
  showIdentity();
  places.switcher.hidden = !me || showsRestart();
  places.pulse.hidden = showsRestart();
  // Any text from the node could suggest a genesis hash.
  if (showsRestart()) {
    draw(places.foot, null);
    draw(places.notice, (browserProblem || visit.failure) && trouble(browserProblem
      ?? pageProblem('unexpected', 'The app met an error.', 'Reload the page.')));
    return;
  }
  draw(places.switcher, me && switcher());
  showNavigation();
  const age = Date.now() - contact.at;
  const isOld = contact.isLost && age > 5_000;
  if (status) {
    draw(places.pulse, html`<span class="${isOld || status.standstill ? 'dot off'
      : 'dot'}"></span><span>Block ${status.height}</span>`);
    draw(places.foot, paragraphs([seal(), places.main.querySelector('.verifying')
      && 'Underlined values are not verified yet.', places.main.querySelector('.declared')
      && 'Names in quotation marks are self-declared. Check the address.',
    html`${chain && chainBadge(chain)} Connected only to ${location.host}.
      Chain ${bdi(status.chainID)}, version ${status.version}.
      ${link('blocks', 'Explorer')}`]));
  }
  draw(places.notice, [progress ? genesisProgress(progress) : previewNotice(), notice(isOld, age),
    [...new Set([browserProblem, visit.failure])].map((problem) => problem && trouble(problem))]);
}

/** Matches `NodeStatus.lagMax`. */
const LAG_BLOCKS_MAX = 5;

function notice(isOld, age) {
  if (lie) return warning();
  if (isOld) {
    return caution('care', `Disconnected for ${duration(age)}.`, `The node is not responding.
      This data is from ${date(chainNow() - age)} and may be out of date.`);
  }
  if (lag > LAG_BLOCKS_MAX) {
    return caution('care', `This node is ${lag} blocks behind.`, `Balances and votes may be out of
      date. Do not repeat a payment that seems to be missing: wait, or use another node.`);
  }
  return status?.standstill
    && caution('bad', `No new block for ${duration(status.standstill.milliseconds)}.`,
      `${status.standstill.message}. No data is lost, and the stall extends voting deadlines.`);
}

function hear(event, data) {
  if (event === 'view') {
    visit.module?.hear?.(visit, data);
    return;
  }
  if (event === 'block') syncClock(chain?.kind, data);
  if (event === 'block' && status) status = { ...status, height: data.height, standstill: null };
  // A hidden tab receives no blocks, so it may have missed a warp.
  if (event === 'gap' && chain?.kind === 'dev') pollStatus();
  schedule.record(event, data);
  showFrame();
}

async function pollStatus() {
  const fresh = await get('status').catch(() => null);
  if (!fresh) return;
  // The chain was restarted or reset while this tab was open.
  if (status && status.genesisHash !== fresh.genesisHash) location.reload();
  status = fresh;
  lag = (fresh.networkHeight ?? fresh.height) - fresh.height;
  syncClock(chain?.kind, status);
}

async function keepFresh() {
  for (let turn = 0; ; turn += 1) {
    // Without a block the status says why.
    if (turn % 5 === 0 && !document.hidden) await pollStatus();
    // Screens disable signing while the node is unreachable.
    if (visit.wasOffline) show(visit);
    else showFrame();
    const isLoading = visit.isAsking || (visit.data === undefined && !visit.problem);
    if (!isLoading && !document.hidden) {
      const topics = schedule.takeDue(contact.rateLimitedAt);
      if (topics.size) await refresh(visit, topics);
    }
    await sleep(REFRESH_INTERVAL_MS);
  }
}

// A link within the page moves there and leaves the path as it is.
document.addEventListener('click', (event) => {
  const link = event.target.closest('a[href^="#"]:not([href^="#/"])');
  if (!link) return;
  event.preventDefault();
  const target = document.getElementById(link.hash.slice(1));
  target?.scrollIntoView();
  (target?.querySelector('input, button, select') ?? target)?.focus({ preventScroll: true });
});

for (const type of ['pointerdown', 'focusin']) {
  document.addEventListener(type, ({ target }) => {
    if (!places.switcher.contains(target)) places.switcher.open = false;
  });
}
places.switcher.addEventListener('keydown', ({ key }) => key === 'Escape' && closeSwitcher());

/**
 * Any control can fail, and not every screen has a place to say so.
 * @type {(event: Event, error: any) => void}
 */
function showFailure(event, error) {
  // Wallet extensions inject scripts of their own, and the browser hides other origins' errors.
  if (!visit || error == null || /extension:\/\//.test(error.stack)) return;
  // An unexpected error stays in the console too.
  if (error instanceof Problem) event.preventDefault();
  const isNew = !visit.failure;
  visit.failure = explained(error);
  showFrame();
  if (isNew) places.notice.scrollIntoView();
}
addEventListener('unhandledrejection', (event) => showFailure(event, event.reason));
addEventListener('error', (event) => showFailure(event, event.error));
for (const type of ['click', 'submit']) {
  places.main.addEventListener(type, ({ target }) => {
    if (target.matches('button, form')) visit.failure = null;
  });
}

for (const type of ['input', 'click', 'submit']) {
  places.main.addEventListener(type, (event) => saveDraft(visit, event));
}

for (const type of ['input', 'click', 'keydown', 'focusout']) {
  places.main.addEventListener(type, async (event) => {
    if (!event.target.matches('[data-picker]')) return;
    // The field still takes an address if the picker fails to load.
    picker ??= await importScreen('picker').catch(() => null);
    picker?.handle(event);
  });
}

// Anybody can send a link, so its checkpoint only fills in the form.
if (new URLSearchParams(location.search).has('checkpoint')) {
  history.replaceState(null, '', `${location.pathname}#/network${location.search}`);
}
addEventListener('hashchange', open);
// Subscribing first saves a second load to cover the time in between. All tabs share six
// connections to a node, so a hidden tab releases its stream.
document.addEventListener('visibilitychange',
  follow(['block', 'view'], hear, () => !document.hidden));
// A screen that loaded in a hidden tab is first seen now.
document.addEventListener('visibilitychange',
  () => !document.hidden && visit?.module?.onShown && show(visit));
await open();
// After a failure, the records stay readable and the next visit tries again.
migrateRecords().catch(() => {});
keepFresh();
