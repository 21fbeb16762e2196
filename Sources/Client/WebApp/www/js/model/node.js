// The web app's client, which uses the node that this page came from, and its stream of events.

import { Client, Problem, hasCrypto, withJitter } from '../client/index.js';
import { readRecord, updateRecord } from './storage.js';

export const client = new Client({
  // The page works behind any path; the API stands beside it.
  url: new URL('../../', import.meta.url),
  // Even reading `localStorage` throws if storage is disabled.
  storage: { getItem: (key) => localStorage.getItem(key),
    setItem: (key, text) => localStorage.setItem(key, text), readRecord, updateRecord },
});

/** @type {Record<'get' | 'post', (path: string, ...rest: any[]) => Promise<any>>} */
export const { get, post } = client.node;
/**
 * @type {(path: string, query?: any, limit?: number,
 *   getPage?: (path: string, query: any) => any) => Promise<any[]>}
 */
export const list = client.node.list;
export const { contact, getBytes } = client.node;

export const pageProblem = (code, detail, hint) =>
  new Problem({ code: `page.${code}`, detail, hint });

/** The first versions with Ed25519 in WebCrypto. `load-failure.js` and the manual list them too. */
const UPDATE_ADVICE = 'Use Chrome or Edge 137, Firefox 129, Safari 17, or a later version.';
/** Any valid point would do: this is the base point. */
const PROBE_KEY = Uint8Array.from({ length: 32 }, (_, index) => (index ? 0x66 : 0x58));

/** @type {Problem | null} set by `checkBrowser` */
export let browserProblem = null;

/** Without HTTPS, every browser lacks WebCrypto, and the screens say so instead. */
export async function checkBrowser() {
  const verifies = !hasCrypto
    || await crypto.subtle.importKey('raw', PROBE_KEY, 'Ed25519', false, ['verify'])
      .then(() => true, () => false);
  if (verifies && 'canParse' in URL) return;
  browserProblem = pageProblem('old_browser', 'This browser is too old for the app.',
    `${verifies ? 'Some pages may fail.' : 'It cannot verify data or sign.'} ${UPDATE_ADVICE}`);
}

/**
 * Words any error for the user. Nothing is known about what took effect before an unexpected one.
 * @param {unknown} error
 */
export function explained(error) {
  if (error instanceof Problem) return error;
  return browserProblem ?? pageProblem('unexpected', 'The app met an unexpected error.',
    `Reload the page. If you were sending a transaction, check your history before you repeat it.
    If the error returns, try another browser and report it: ${String(error).slice(0, 200)}`);
}

/** Waits for several answers, and keeps their names. */
export const gather = async (asked) => Object.fromEntries(await Promise.all(
  Object.entries(asked).map(async ([name, answer]) => [name, await answer])));

/** @type {(path: string, body: Uint8Array) => Promise<unknown>} */
export const put = (path, body) => post(path, body, {}, 'octet-stream', 'PUT');

/**
 * Calls `tell(event, data)` for each event while `isWanted()`, and with `gap` after reconnecting.
 * @returns {() => void} call this when `isWanted()` changes
 */
export function follow(topics, tell, isWanted) {
  let source;
  const open = () => {
    source = new EventSource(new URL(`v1/stream?topics=${topics.join()}`, client.node.url));
    for (const event of [...topics, 'gap']) {
      source.addEventListener(event, ({ data }) => tell(event, JSON.parse(data)));
    }
    source.onopen = () => tell('gap', {});
    source.onerror = () => {
      // A browser does not come back by itself to a node that refused it.
      if (source.readyState === EventSource.CLOSED) setTimeout(look, withJitter(5_000));
    };
  };
  const look = () => {
    source?.close();
    if (isWanted()) open();
  };
  look();
  return look;
}
