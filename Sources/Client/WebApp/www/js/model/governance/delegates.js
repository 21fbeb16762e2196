// The delegate directory. Its names are self-declared, so they never enter `nameOf`.

import { topicNames } from '../../client/index.js';
import { list } from '../node.js';

/** @typedef {Record<string, any>} Fields */
/** @typedef {import('../light/seal.js').Profile} Profile */

/** @typedef {{address: string, profile: Profile, topics: Fields[]}} Delegate */

/** Nodes return 20 per request, in address order. */
export const DELEGATES_MAX = 500;

/**
 * The power of a delegate's ballot on its strongest topic.
 * @param {Delegate} delegate
 */
export const delegatePower = ({ topics }) =>
  topics
    .map(({ own, received }) => BigInt(own) + BigInt(received))
    .reduce((most, power) => (power > most ? power : most), 0n);

/** @returns {Promise<Delegate[]>} by descending voting power */
export const listDelegates = async () =>
  (await list('delegates', {}, DELEGATES_MAX)).sort((one, other) =>
    Number(delegatePower(other) - delegatePower(one)),
  );

/** @param {string} account becomes the only representative on every topic */
export const representEverywhere = (account) =>
  topicNames.map((topic) => ({
    type: 'setRepresentatives',
    topic,
    representatives: [{ account, weight: 10_000 }],
  }));
