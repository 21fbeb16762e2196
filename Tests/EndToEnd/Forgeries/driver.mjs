// The JavaScript side of the protocol in libraries.py.

import { createInterface } from 'node:readline';

export const world = JSON.parse(process.env.WORLD);

/** @param {unknown} value */
const print = (value) =>
  console.log(JSON.stringify(value, (_, each) => (typeof each === 'bigint' ? `${each}n` : each)));

/** @type {<T>(operations: Record<string, T>, run: (each: T) => Promise<object>) => Promise<void>} */
export async function serve(operations, run) {
  print(Object.keys(operations));
  for await (const name of createInterface(process.stdin)) print(await run(operations[name]));
}
