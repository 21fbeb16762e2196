// A real node's responses, recorded by the browser journeys, and the light client's checks.

import { readFileSync } from 'node:fs';
import { module } from './app.mjs';

const check = await module('client/light/proposals');
const { resultOf } = await module('client/light/result');
const { ProvenState } = await module('client/light/blocks');
const { chain } = await module('model/session');
const read = (name) =>
  JSON.parse(readFileSync(new URL(`../vectors/${name}-vectors.json`, import.meta.url)));
const vectors = { ...read('debate'), ...read('archive'), ...read('election') };

/** A fresh copy of a response, with `changes` applied by dotted path. */
export function recorded(name, changes = {}) {
  const response = structuredClone(vectors[name]);
  for (const [path, value] of Object.entries(changes)) {
    const keys = path.split('.');
    keys.slice(0, -1).reduce((part, key) => part[key], response)[keys.at(-1)] = value;
  }
  return response;
}

/** Derives a result from a response's records. light.test.mjs covers their Merkle proofs. */
export function verify(response, compare = response.items ? check.votes(2) : check.proposal) {
  const records = Object.entries(response.records).map(([key, value]) => ({ key, value }));
  const state = new ProvenState('', records, chain);
  for (const record of state.records.values()) record.isRight = true;
  return resultOf(compare, response, state);
}
