// The web app's client, which uses the node that this page came from, and its stream of events.

import { Client, Problem, withJitter } from '../client/index.js';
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
