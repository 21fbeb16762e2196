// The part of IndexedDB that the web app uses, with failures on demand. As in a browser, a request
// succeeds before its transaction commits or aborts.

import { setImmediate as nextTurn } from 'node:timers/promises';

export const disk = {
  /** Maps each store's name to its committed objects. */
  stores: new Map(),
  /** How many more writes commit. Later ones abort, as on a full disk. */
  writesLeft: Infinity,
  reset() {
    this.stores.clear();
    this.writesLeft = Infinity;
  },
};

let last = Promise.resolve();

function begin(name, mode, { durability }) {
  const steps = [];
  const request = (act) => {
    const pending = {};
    steps.push((objects) => {
      pending.result = structuredClone(act(objects));
      pending.onsuccess?.();
    });
    return pending;
  };
  const transaction = {
    objectStore: () => ({
      get: (id) => request((objects) => objects.get(id)),
      getAll: () => request((objects) => [...objects.values()]),
      put: (object) => request((objects) => objects.set(object.id, structuredClone(object)).size),
      delete: (id) => request((objects) => objects.delete(id)),
    }),
  };
  last = last.then(async () => {
    await nextTurn();
    const objects = new Map(disk.stores.get(name));
    for (const step of steps) step(objects);
    await nextTurn();
    if (mode === 'readwrite' && disk.writesLeft-- <= 0) return transaction.onabort();
    // Any other write may still be in memory when the power fails.
    if (durability === 'strict') disk.stores.set(name, objects);
    transaction.oncomplete();
  });
  return transaction;
}

globalThis.indexedDB = {
  open() {
    const request = { result: { transaction: begin, close() {} } };
    nextTurn().then(() => request.onsuccess());
    return request;
  },
};
