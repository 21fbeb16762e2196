// Loads the web app's modules without a browser, against canned API responses.

import { createHash } from 'node:crypto';
import { disk } from './indexeddb.mjs';

/** Responses, or functions of the query and body, by path below `/v1/`. Other paths return 404. */
export const responses = {
  chain: {
    chainID: 'test',
    genesisHash: '00',
    asset: { symbol: 'alt', decimals: 6 },
    protocolVersion: 1,
    parameters: [],
  },
  treasury: { address: 'alth1treasury' },
  validators: { items: [] },
};

export const storage = new Map();

Object.defineProperty(globalThis, 'localStorage', {
  value: {
    getItem: (key) => storage.get(key) ?? null,
    setItem: (key, text) => storage.set(key, text),
    removeItem: (key) => storage.delete(key),
    key: (index) => [...storage.keys()][index],
    get length() {
      return storage.size;
    },
  },
});
let lock = Promise.resolve();
Object.defineProperty(globalThis, 'navigator', {
  value: {
    locks: {
      request(_, task) {
        const result = lock.then(task);
        lock = result.catch(() => {});
        return result;
      },
    },
  },
  configurable: true,
});
globalThis.location = new URL('http://node.test/');
(await import('../../../../Sources/Client/WebApp/www/js/model/node.js')).client.node.url =
  'http://node.test/';
globalThis.fetch = async ({ pathname, searchParams }, options) => {
  const entry = responses[pathname.slice('/v1/'.length)];
  const body =
    typeof entry === 'function'
      ? await entry(Object.fromEntries(searchParams), options?.body)
      : entry;
  if (body && pathname === '/v1/txs') {
    const id = createHash('sha256').update('alt.txid.v1'.padEnd(16, '\0')).update(options.body);
    const code = body.status === 'ok' ? 'ok' : 'test.failed';
    return Response.json({ hash: id.digest('hex'), code, ...body });
  }
  return Response.json(body ?? { code: 'not_found' }, { status: body ? 200 : 404 });
};

/** @param {string} name */
export const module = (name) => import(`../../../../Sources/Client/WebApp/www/js/${name}.js`);

// As on a second visit, because no genesis has the canned hash.
storage.set('genesis', JSON.stringify({ ...responses.chain, lineage: [] }));
await (await module('model/session')).begin();
const { loadRecords } = await module('model/storage');
const { printable } = await module('components/dom');

/** The light client of a new tab, which shares only the storage. Forgets the loaded genesis too. */
export async function newLightClient() {
  const { client } = await module('model/node');
  client.genesis = new (await module('client/light/genesis-loader')).GenesisLoader(client);
  return new (await module('client/light/light-client')).LightClient(client);
}

/** Empties the browser's storage. */
export function clearSiteData() {
  storage.clear();
  disk.reset();
  return loadRecords();
}

/** @returns {string} the HTML of a template */
export function markup(value) {
  if (Array.isArray(value)) return value.map(markup).join('');
  if (value?.strings) return String.raw({ raw: value.strings }, ...value.values.map(markup));
  if (value == null || ['boolean', 'function'].includes(typeof value)) return '';
  return printable(String(value)).replaceAll('<', '&lt;').replaceAll('>', '&gt;');
}

/** @param {string} source */
const withoutTags = (source) => source.replace(/<[^>]*>/g, '').replace(/\s+/g, ' ');

/** @returns {string} what a user reads with every section expanded */
export const fullText = (template) => withoutTags(markup(template));

/** @returns {string} what a user reads without expanding anything */
export function mainText(template) {
  const innermost = /<details(?:(?!<details).)*?<\/details>/s;
  let source = markup(template);
  while (innermost.test(source)) source = source.replace(innermost, '');
  return withoutTags(source);
}

/** @returns {Function | undefined} the handler of the form or button that has this label */
export function control(template, label) {
  const parts = Array.isArray(template) ? template : (template?.values ?? []);
  const inner = parts.map((each) => control(each, label)).find(Boolean);
  if (inner || !template?.strings || !mainText(template).includes(label)) return inner;
  return parts.find((_, at) => /@(submit|click)="$/.test(template.strings[at]));
}
