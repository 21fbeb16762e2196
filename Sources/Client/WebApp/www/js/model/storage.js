// Durable storage for keys and records. A write resolves only once it is on disk. `localStorage`
// cannot promise that: Chromium flushes it up to a minute later.

import { Problem } from '../client/index.js';

/** @typedef {Record<string, any>} Fields */

/** Two databases, because a tab that runs release 0.3 can open only version 1 of the first. */
const DATABASES = { keys: 'althing', records: 'althing-records' };

/** @param {unknown} cause */
function storageProblem(cause) {
  const problem = new Problem({
    code: 'page.storage',
    detail: 'Cannot save in this browser: its storage is full or disabled.',
    hint: `Free some disk space or allow site data, then try again. Do not clear this site’s data:
    it holds your keys and the record of your payments.`,
  });
  return Object.assign(problem, { cause });
}

/** @type {(store: keyof DATABASES) => Promise<IDBDatabase>} */
const openDatabase = (store) =>
  new Promise((resolve, reject) => {
    const request = indexedDB.open(DATABASES[store], 1);
    request.onupgradeneeded = () => request.result.createObjectStore(store, { keyPath: 'id' });
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });

let hasAskedToPersist = false;

/** Browsers evict storage that is not persistent: on a full disk, or in Safari after a week. */
function askToPersist() {
  // Firefox answers only when the person does, so nothing waits for it.
  if (!hasAskedToPersist) navigator.storage?.persist?.();
  hasAskedToPersist = true;
}

/**
 * Runs one transaction. A request's own success proves nothing, because a full quota or a disk
 * error aborts the transaction afterwards.
 * @param {keyof DATABASES} store
 * @param {IDBTransactionMode} mode
 * @param {(objects: IDBObjectStore) => IDBRequest} use
 * @returns {Promise<any>} the request's result, once the transaction is committed
 */
export async function transact(store, mode, use) {
  let database;
  try {
    database = await openDatabase(store);
    const transaction = database.transaction(store, mode, { durability: 'strict' });
    const request = use(transaction.objectStore(store));
    if (mode === 'readwrite') askToPersist();
    return await new Promise((resolve, reject) => {
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () => reject(transaction.error);
    });
  } catch (error) {
    throw storageProblem(error);
  } finally {
    database?.close();
  }
}

/**
 * @returns {Promise<Fields[]>} `{ id, name }` of each. Wallets have the address's digits as `id`,
 *   and `publicKey` and `privateKey` unless they only act for an account; passkeys have a
 *   `credential`.
 */
export const storedKeys = () => transact('keys', 'readonly', (keys) => keys.getAll());

// MARK: Records of release 0.3

/** @param {Fields} batch */
const progressOf = ({ file, paidBy }) => (paidBy ? 2 : file ? 1 : 0);

/** @type {(legacy: Fields[], current?: Fields[]) => Fields[]} */
function mergeRuns(legacy, current = []) {
  /** @type {(run: Fields, batch: Fields) => Fields} */
  const furthest = (run, batch) =>
    legacy
      .find(({ id }) => id === run.id)
      ?.batches.find(
        (/** @type {Fields} */ old) =>
          progressOf(old) > progressOf(batch) &&
          JSON.stringify(old.rows) === JSON.stringify(batch.rows),
      ) ?? batch;
  return [
    ...legacy.filter(({ id }) => !current.some((run) => run.id === id)),
    ...current.map((run) => ({
      ...run,
      batches: run.batches.map((/** @type {Fields} */ batch) => furthest(run, batch)),
    })),
  ];
}

/**
 * How to merge each kind of `localStorage` entry into its record. A crash can bring back an entry
 * that was already moved, so merging it again must lose nothing.
 * @type {Map<string, (text: string, current: any) => unknown>}
 */
const LEGACY = new Map(
  Object.entries({
    account: (text, current) => current ?? text,
    names: (text, current) => ({ ...JSON.parse(text), ...current }),
    files: (text, current = []) => [...JSON.parse(text), ...current],
    runs: (text, current) => mergeRuns(JSON.parse(text), current),
  }),
);

/** Not JSON, so a tab that still runs release 0.3 fails instead of paying a list again. */
const MOVED = 'Moved to IndexedDB';

/** @param {string} key */
const kindOf = (key) => key.split('.')[0];

/** @param {string} key */
function legacyText(key) {
  const text = LEGACY.has(kindOf(key)) ? localStorage.getItem(key) : null;
  return text === MOVED ? null : text;
}

/** @type {(key: string, current: unknown) => any} */
function withLegacy(key, current) {
  const text = legacyText(key);
  return text === null ? current : LEGACY.get(kindOf(key))?.(text, current);
}

/** @param {string} key */
function retireLegacy(key) {
  try {
    if (kindOf(key) === 'runs') localStorage.setItem(key, MOVED);
    else localStorage.removeItem(key);
  } catch {
    // The record is committed, and an entry that stays is only merged again.
  }
}

/** Moves every entry into its record. Until that succeeds, reads merge the two. */
export async function migrateRecords() {
  const keys = Array.from(localStorage, (_, at) => localStorage.key(at) ?? '').filter(
    (key) => legacyText(key) !== null,
  );
  if (!keys.length) return;
  await withStorageLock(async () => {
    for (const key of keys) await updateRecord(key, (value) => value);
  });
}

// MARK: Records

/**
 * A journal is a list of entries with IDs. After a chain restart, it continues the journals of
 * `ancestors`, oldest first. Those never change: the first write copies their entries.
 * Releases 0.3 and 0.4 ignore the ancestors, so they can reuse an ID. `merge` keeps both entries.
 * @typedef {{key: string, ancestors: string[], merge?: (older: any, own: any) => Fields[]}} Journal
 * @typedef {string | Journal} RecordKey
 * @typedef {{id: string, value: unknown, hasInherited?: boolean}} Stored
 */

/** @type {Map<string, Stored>} */
let snapshot = new Map();
/** @type {Promise<unknown>} */
let queue = Promise.resolve();

/**
 * Keeps a slow read from replacing the snapshot with older data.
 * @param {() => Promise<void>} task
 */
function inOrder(task) {
  const result = queue.then(task);
  queue = result.catch(() => {});
  return result;
}

async function load() {
  /** @type {Stored[]} */
  const all = await transact('records', 'readonly', (records) => records.getAll());
  snapshot = new Map(all.map((stored) => [stored.id, stored]));
}

/** Reads what other tabs have committed. */
export const loadRecords = () => inOrder(load);

/** @type {(name: RecordKey) => Journal} */
const keysOf = (name) => (typeof name === 'string' ? { key: name, ancestors: [] } : name);

/** @type {(name: RecordKey, stored?: Stored) => any} */
function contentOf(name, stored) {
  const { key, ancestors, merge } = keysOf(name);
  /** @type {Fields[] | undefined} */
  const own = withLegacy(key, structuredClone(stored?.value));
  const parent = ancestors.at(-1);
  if (!parent || stored?.hasInherited) return own;
  /** @type {Fields[]} */
  const older = readRecord({ key: parent, ancestors: ancestors.slice(0, -1), merge }) ?? [];
  const inherited = new Map(older.map((entry) => [entry.id, { ...entry, isInherited: true }]));
  const merged = (own ?? []).flatMap((entry) => {
    const original = inherited.get(entry.id);
    inherited.delete(entry.id);
    return original && merge && !entry.isInherited ? merge(original, entry) : entry;
  });
  return [...inherited.values(), ...merged];
}

/**
 * A copy of a record as last loaded.
 * @param {RecordKey} name
 */
export const readRecord = (name) => contentOf(name, snapshot.get(keysOf(name).key));

/**
 * Changes a record atomically and durably.
 * @param {RecordKey} name
 * @param {(value: any) => unknown} change gets `undefined` for a new record
 */
export const updateRecord = (name, change) =>
  inOrder(async () => {
    const { key, ancestors } = keysOf(name);
    if (ancestors.length) await load();
    /** @type {Stored} */
    const stored = { id: key, value: undefined };
    await transact('records', 'readwrite', (records) => {
      const request = records.get(key);
      request.onsuccess = () => {
        stored.value = structuredClone(change(contentOf(name, request.result)));
        if (ancestors.length || request.result?.hasInherited) stored.hasInherited = true;
        records.put(stored);
      };
      return request;
    });
    snapshot.set(key, stored);
    retireLegacy(key);
  });

/**
 * Runs `task` on current records, while no other tab can pay or reserve a lane. Release 0.3 takes
 * the same lock.
 * @type {<T>(task: () => Promise<T>) => Promise<T>}
 */
export const withStorageLock = async (task) =>
  await navigator.locks.request('lanes', async () => {
    await loadRecords();
    return task();
  });
