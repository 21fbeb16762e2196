// Requests proofs from the node, and records which responses are verified.
//
// While the app has a trusted block, a response whose proof is wrong or withheld reaches no screen.
// Hiding its numbers would not do, because statuses, bars and sentences derive from it too.

import { Lie, Problem, Refusal, about, asset, checkProfile, checkStream, committees, hasCrypto,
  isTrusted, numbered, pageOf, refuseUnless, resultOf, sleep } from '../../client/index.js';
import { inUnits, localized } from '../text/format.js';
import { lookUp } from '../text/labels.js';
import { browserProblem, client, get, list, pageProblem } from '../node.js';
import { canVerify, chain, whoText } from '../session.js';

/**
 * The first value that contradicted its proof. It stays until the tab reloads.
 * @type {any}
 */
export let lie = null;
/**
 * The current screen's verified block, and why anything on it is unverified.
 * @type {Record<string, any>}
 */
export let found = {};
/** @type {(mustReload?: boolean) => void} */
let tell = () => {};
/** @type {WeakMap<object, 'pending' | 'passed' | 'failed'>} for responses and their items */
const verdicts = new WeakMap();
const completed = new WeakSet();
/** @type {WeakMap<object, Promise<unknown>>} */
const checks = new WeakMap();

/**
 * Another page is shown.
 * @param {typeof tell} change called after a late verdict, with true if the page's data must go
 */
export function beginSeal(change) {
  found = {};
  tell = change;
}

const mark = (answer, verdict) =>
  [answer, ...(answer.items ?? [])].forEach((each) => verdicts.set(each, verdict));

/**
 * Replaces a response's fields with the verified result. A screen may already hold the response or
 * its items and have added fields of its own, so they change in place.
 * @type {(answer: any, received: any, result: any) => void}
 */
function replace(answer, received, result) {
  const { items } = answer;
  for (const name of Object.keys(received)) delete answer[name];
  Object.assign(answer, result, result.items && { items: items ?? [] });
}

/** A forged balance is shown with the account's name and the reader's digit groups. */
const inOwnWords = ({ address, sums, balance }) => sums && { what: `${whoText(address)} has`,
  said: inUnits(sums[0], balance), signed: inUnits(sums[1], balance) };

/** Matches `Header.ageMax`. */
const AGE_MAX_MS = 600_000;

/**
 * Why a valid proof may not show the chain's current state.
 * @type {(block: {header: {height: number, time: number}, known: any}) => string | false}
 */
function doubtAbout({ header, known }) {
  if (!isTrusted(known)) return 'Former validators could have forged this block.';
  return known.kind !== 'dev' && Date.now() - header.time > AGE_MAX_MS
    && `Block ${header.height} is over 10 minutes old, so this data may be outdated.`;
}

/** @returns {Promise<unknown>} the error, if the check failed */
async function judge(answer, compare, page) {
  try {
    const items = [...answer.items ?? []];
    const received = { ...structuredClone({ ...answer, proof: null }), proof: answer.proof };
    refuseUnless(answer.proof, 'The node sent no proof.');
    const { header, known, signed } = await client.light.blockOf(answer.proof);
    page.block = { height: header.height, ...signed };
    const state = client.light.stateOf(header.stateRoot, answer.proof.records);
    const result = await resultOf(compare, received, state, header);
    replace(answer, received, result);
    result.items?.forEach((item, index) => replace(items[index], received.items[index], item));
    completed.add(answer);
    // The values are marked, but stay usable: stopping a thief needs no recent block.
    const doubt = doubtAbout({ header, known });
    if (doubt) page.reason = doubt;
    mark(answer, doubt ? 'failed' : 'passed');
  } catch (error) {
    if (error instanceof Lie) lie ??= { ...error, ...inOwnWords(error), ...page.block };
    page.reason = [Refusal, Problem, Lie].some((kind) => error instanceof kind) ? error.message
      : browserProblem?.message ?? 'The proof has an unsupported format.';
    mark(answer, 'failed');
    return error;
  }
}

const REFUSAL_CODE = 'unverified_response';

/** @param {any} problem */
export const isRefusal = (problem) => problem?.code === `page.${REFUSAL_CODE}`;

/** @param {unknown} [error] only a `Refusal` is quoted: any other text may come from the node */
export const refusalFor = (error) => pageProblem(REFUSAL_CODE,
  'Cannot verify the node’s response, so it is not shown.',
  `${error instanceof Refusal ? `${error.message} ` : ''}Reload to retry, or use another node.`);

/**
 * Lets one part of a screen fail verification while the others stay.
 * @type {(request: Promise<any>, empty?: object) => Promise<any>}
 */
export const orRefusal = (request, empty) => request.catch((refusal) => {
  if (!isRefusal(refusal)) throw refusal;
  return { ...empty, refusal };
});

/** A new visitor has all epochs to follow, which nobody should wait for. */
const patience = 800;

/**
 * Asks for an answer with its proof.
 *
 * @param compare derives the result from the proof; see `result.js`.
 * @param {{awaitsVerdict?: boolean, allowsFailure?: boolean}} [options] without a trusted block, a
 *   slow check finishes in the background by default. A caller that allows failure must show
 *   nothing unless `isProven`.
 * @throws if the check fails although the app has a trusted block
 */
export async function proven(path, query, compare, { awaitsVerdict, allowsFailure } = {}) {
  if (!canVerify()) return get(path, query);
  const answer = await get(path, { ...query, proof: 1 });
  mark(answer, 'pending');
  const page = found;
  const isTrusting = () => client.light.hasTrustedBlock();
  let isLate = false;
  const verdict = judge(answer, compare, page).then((error) => {
    if (error && !allowsFailure && (isLate || !isTrusting())) page.holdsFailure = true;
    // A first visit gains its trusted block only after some responses have reached the screen.
    const mustReload = page === found && page.holdsFailure && isTrusting();
    if (isLate || mustReload) tell(mustReload);
    return error;
  });
  checks.set(answer, verdict);
  const error =
    await (awaitsVerdict || isTrusting() ? verdict : Promise.race([verdict, sleep(patience)]));
  isLate = true;
  if (error && !allowsFailure && isTrusting()) throw refusalFor(error);
  return answer;
}

/**
 * For data that goes into a signature. Until its check has passed, a response is the node's own.
 * @param {Promise<any>} request from `proven`
 */
export async function verified(request) {
  const answer = await request;
  await checks.get(answer);
  // Without cryptography, nothing can be signed either.
  if (!hasCrypto || isProven(answer)) return answer;
  throw pageProblem('unverified', 'Cannot verify the data that you would sign.',
    'Reload, or use another node.');
}

/**
 * Whether `read` accepts the proof of a 404 response. This gives the page no seal.
 * @type {(path: string, read: Read) => Promise<boolean>}
 */
export async function provesAbsence(path, read) {
  const { proof } = await get(path, { proof: 1 }).catch((problem) => problem);
  return !await judge({ proof }, read, {});
}

/** Symbol and decimals of the assets that are checked; they never change. */
export const units = new Map();

/** Asks once a visit. It gives the page no seal, which would speak for its numbers. */
export function learnUnit(id) {
  found[id] ??= get(`assets/${id}`, { proof: 1 }).then(async (answer) => {
    if (canVerify()) await judge(answer, asset, {});
    if (!canVerify() || isProven(answer)) units.set(answer.asset, answer);
    tell();
  }, () => {});
  return found[id];
}

/**
 * For rendering: undefined until the asset is checked. A new screen waits for it as for names.
 * @param {number | string} asset
 */
export function shownUnit(asset) {
  const id = Number(asset);
  if (!id) return chain;
  if (!units.has(id)) lookUp(`asset${id}`, () => learnUnit(id));
  return units.get(id);
}

/** @typedef {Record<string, {value: string, asset?: number}> | null} Facts */

/** A number that neither has a unit nor identifies an asset. */
const BARE_NUMBER = /(?<![\w.-]|asset )\d+(?![\w-]|\.\d| days| of asset| base units| [A-Z]{2})/g;

/**
 * A node names an asset only with a sentence's first amount. This names it with the others too.
 * @type {(text: string, facts?: Facts) => string}
 */
function withAssets(text, facts) {
  const amounts = Object.values(facts ?? {}).filter((fact) => fact?.asset);
  if (amounts.length < 2) return text;
  return text.replace(BARE_NUMBER, (number) => {
    const fact = amounts.find(({ value }) => value === number);
    return fact ? `${number} of asset ${fact.asset}` : number;
  });
}

/**
 * A node's sentence with the app's number format. A node writes other assets in base units.
 * @type {(text?: string, facts?: Facts) => string}
 */
export const nodeText = (text, facts) => localized(withAssets(text ?? '', facts))
  .replace(/\b(\d+)(?: base units)? of asset (\d+)\b/g, (whole, amount, asset) => {
    const unit = shownUnit(asset);
    return unit ? inUnits(amount, unit) : whole;
  });

/** What each code says about its methods, which nothing proves. */
export const descriptions = {};

export function learnCode({ code }) {
  found[code] ??= code && (descriptions[code] ?? get(`codes/${code}`).then(({ methods }) => {
    descriptions[code] = methods;
    tell();
  }, () => {}));
  return found[code];
}

/** Nobody signs an amount of an asset that is not checked. */
export async function unitOf(id) {
  if (id) await learnUnit(id);
  if (id && !units.has(id)) {
    throw pageProblem('asset', `Cannot verify asset ${id}.`,
      'Check its number, or use another node.');
  }
  return units.get(id) ?? chain;
}

/** @param {object | null} answer a response from `proven`, or one of its items */
export const verdictOf = (answer) => verdicts.get(answer);

/**
 * Whether a whole response has passed its check. This is false for the items of a list.
 * @param {object} answer
 */
export const isProven = (answer) => completed.has(answer);

/** @param {Lie} error a contradiction of data that is already proven */
export function reportLie(error) {
  lie ??= { ...error, ...found.block };
}

// MARK: Reads that several screens share

/** @import {Fields, Read} from '../../client/index.js' */
/** @typedef {{name: string, statement: string, link: string}} Profile */

/**
 * @param {string} owner the treasury, for the community's profile
 * @returns {Promise<Profile>}
 */
export const profileOf = (owner) => proven(`accounts/${owner}/profile`, {}, checkProfile(owner));

/** @param {string | number} id */
export const provenStream = (id) =>
  proven(`streams/${id}`, {}, numbered('stream', id, checkStream));

/**
 * Lists streams, motions or invitations. Each must belong to the account in the request, if any.
 * @type {(path: string, query: {recipient?: string | null}, limit: number, read: Read) =>
 *   Promise<any[]>}
 */
export function provenList(path, query, limit, read) {
  const owner = (query.recipient ?? path.split('/')[1])?.toLowerCase();
  const readPage = pageOf(async (...input) => {
    const item = await read(...input);
    const parties = [item.recipient, item.managed?.manager, item.funder];
    refuseUnless(!owner || parties.includes(owner), 'The list is another account’s.');
    return item;
  });
  return list(path, query, limit, (_, pageQuery) => proven(path, pageQuery, readPage));
}

/** @type {(account: string) => Promise<Fields>} */
export const committeeOf = (account) =>
  proven(`committees/${account}`, {}, about(account, committees.checkCommittee), {
    awaitsVerdict: true,
  });

/**
 * Whether a screen may show an ended motion that has no proof. Otherwise a node could pass any
 * motion off as a record from before protocol version 5. This gives the page no seal.
 */
export async function allowsUnprovenMotions() {
  if (!canVerify()) return true;
  const page = found;
  let isPossible = false;
  // From version 4 on, every proof has the version history. This one is small.
  const error = await judge(await get('assets/0', { proof: 1 }), async (_, state) => {
    isPossible = await committees.hasUnhashedMotions(state);
    return {};
  }, {});
  if (!error) return isPossible;
  if (client.light.hasTrustedBlock()) return false;
  page.holdsFailure = true;
  return true;
}

/** @type {(id: string | number) => Promise<Fields>} */
export const motionOf = (id) =>
  proven(`motions/${id}`, {}, numbered('motion', id, committees.motionWithActions), {
    awaitsVerdict: true,
    allowsFailure: true,
  });
