// Requests proofs from the node, and records which responses are verified.

import { hasCrypto } from '../bytes.js';
import { date } from '../text/format.js';
import { Problem, get, getBytes, pageProblem, sleep } from '../node.js';
import { ancestorWith, chain } from '../session.js';
import { asset } from './answers.js';
import { ProvenState, Refusal, refuseUnless } from './blocks.js';
import { EPOCHS_PER_REQUEST, check, follow, followBack, fromCheckpoint, fromGenesis, hasLapsed,
  isAhead, isDevnet, persistable, unbondingOf } from './chain.js';
import { readIdentity, readParameters } from './genesis.js';
import { Lie, resultOf } from './result.js';

/** What is known of the chain. */
export let known;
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
let tell = () => {};
/** @type {WeakMap<object, 'pending' | 'passed' | 'failed'>} for responses and their items */
const verdicts = new WeakMap();
const completed = new WeakSet();
/** @type {WeakMap<object, Promise<void>>} */
const checks = new WeakMap();

/** Another page is shown; `change` is called when something was found out late. */
export function beginSeal(change) {
  found = {};
  tell = change;
}

/** Validators are asked for again: of what is kept, the hash of their set suffices. */
function keep(state, epoch) {
  known = state;
  localStorage.setItem('chain', JSON.stringify(persistable(state, epoch)));
}

/**
 * Checkpoints and state stored by release 0.2 have no kind, so they get every check. If the node
 * claims a devnet, this pins the kind of the trusted genesis.
 * @param {{kind?: string, genesisHash: string}} state
 */
async function withKind(state) {
  if (state.kind || chain.kind !== 'dev') return state;
  const { kind, genesisHash } = await readIdentity(await getBytes('genesis'));
  refuseUnless(genesisHash === state.genesisHash, 'The genesis does not match its hash.');
  return { ...state, kind };
}

const keptState = () => JSON.parse(localStorage.getItem('chain') ?? 'null');

/** @returns {any} this browser's trusted state, if the node serves a restart of that chain */
export function trustedAncestor() {
  const kept = chain.lineage.length > 0 && keptState();
  return kept && ancestorWith(kept.genesisHash) ? kept : null;
}

/** @param {any} kept */
const refuseOtherChain = (kept) =>
  refuseUnless(!kept || (isDevnet(kept) && chain.kind === 'dev'),
    'This node’s chain differs from the one that this browser trusts.');

async function genesisState() {
  const state = await fromGenesis(await getBytes('genesis'));
  refuseUnless(state.genesisHash === chain.genesisHash, 'The genesis does not match its hash.');
  return state;
}

async function open() {
  const kept = keptState();
  if (kept?.genesisHash === chain.genesisHash) return kept;
  refuseUnless(!trustedAncestor(), 'The chain was restarted. Reload to review the restart.');
  refuseOtherChain(kept);
  return genesisState();
}

/** Whether the user has entered this chain's genesis hash. Trust on first use does not count. */
export const isRestartConfirmed = () => localStorage.getItem('restart') === chain.genesisHash;

/**
 * Follows a restart. Anyone can derive one, so only the user can say which is the community's.
 * @param {string} typed the new genesis hash, from an independent source
 */
export async function confirmRestart(typed) {
  refuseUnless(typed.replace(/\s/g, '').toLowerCase() === chain.genesisHash,
    'This is not the hash of this node’s genesis. Check it, or use another node.');
  const kept = keptState();
  if (kept?.genesisHash !== chain.genesisHash) {
    if (!trustedAncestor()) refuseOtherChain(kept);
    startFrom(await genesisState());
  }
  localStorage.setItem('restart', chain.genesisHash);
}

const trustedState = async () => withKind(known ?? await open());

/** Begins anew with what somebody vouches for whom the reader trusts. */
export async function trust(checkpoint) {
  const proof = await getBytes(`epochs/${checkpoint.split(':')[0]}/proof`, { limit: 1 });
  startFrom(await withKind(await fromCheckpoint(checkpoint, proof, chain.chainID)));
}

/** @param {object} state a root of trust, from `fromGenesis` or `fromCheckpoint` */
export function startFrom(state) {
  blocks.clear();
  keep(state);
}

/**
 * Starts from an invitation's checkpoint, unless this browser still trusts its own view of the
 * chain, or trusts another chain.
 * @param {string} checkpoint
 */
export async function adoptCheckpoint(checkpoint) {
  const proof = await getBytes(`epochs/${checkpoint.split(':')[0]}/proof`, { limit: 1 });
  const state = await fromCheckpoint(checkpoint, proof, chain.chainID).catch(() => null);
  if (state?.genesisHash !== chain.genesisHash) {
    throw pageProblem('checkpoint', 'This node’s history does not match the invitation.',
      'Do not continue. Tell the person who invited you.');
  }
  await last;
  const kept = keptState();
  if (kept && !(kept.genesisHash === state.genesisHash && hasLapsed(kept, Date.now()))) return;
  startFrom(state);
}

/**
 * Verifies that the block of a proof is final, however old it is. Stores nothing.
 * @param {object} proof
 * @param {object} [state] the trusted state
 */
export async function finalBlock(proof, state) {
  state ??= await trustedState();
  const load = (first, limit) => getBytes(`epochs/${first}/proof`, { limit });
  for (let hasMore = true; hasMore && isAhead(state, proof);) {
    const epochs = await load(state.next.epoch, EPOCHS_PER_REQUEST);
    ({ known: state, hasMore } = await follow(state, epochs));
  }
  // The time of a development chain moves as one likes.
  const now = state.kind === 'dev' ? Infinity : Date.now();
  const block = await check(await followBack(state, proof, load, now, chain.firstEpoch), proof, now);
  // Resuming from an earlier epoch would forget the checkpoint.
  return { ...block, known: { ...block.known, epochs: state.epochs } };
}

async function confirm(proof) {
  const state = await trustedState();
  const block = await finalBlock(proof, state);
  refuseUnless(block.header.time > state.time - 60_000,
    `The node returned stale data from ${date(block.header.time)}.`);
  const records = new ProvenState(block.header.stateRoot, proof.records);
  // Holders may have changed how long stake answers for votes.
  const parameters = records.keys('030000').length && await records.read('030000', readParameters);
  keep(parameters ? { ...block.known, unbonding: unbondingOf(parameters) } : block.known,
    block.header.epoch);
  return block;
}

/** Answers of one moment share a block, whose signatures are checked once. */
const blocks = new Map();
let last = Promise.resolve();

/** Verifies that the block of a proof is final. */
export function blockOf(proof) {
  const name = `${proof.header} ${proof.finalization}`;
  if (!blocks.has(name)) {
    if (blocks.size > 8) blocks.clear();
    const block = last.then(() => confirm(proof));
    // A network error must not make the block unverifiable.
    last = block.catch(() => { blocks.delete(name); });
    blocks.set(name, block);
  }
  return blocks.get(name);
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

async function judge(answer, compare, page) {
  try {
    const items = [...answer.items ?? []];
    const received = { ...structuredClone({ ...answer, proof: null }), proof: answer.proof };
    refuseUnless(answer.proof, 'The node sent no proof.');
    const { header, signed } = await blockOf(answer.proof);
    page.block = { height: header.height, ...signed };
    const state = new ProvenState(header.stateRoot, answer.proof.records);
    const result = await resultOf(compare, received, state, header);
    replace(answer, received, result);
    result.items?.forEach((item, index) => replace(items[index], received.items[index], item));
    completed.add(answer);
    mark(answer, 'passed');
  } catch (error) {
    if (error instanceof Lie) lie ??= { ...error, ...page.block };
    page.reason = [Refusal, Problem, Lie].some((kind) => error instanceof kind) ? error.message
      : 'The proof has an unsupported format.';
    mark(answer, 'failed');
  }
}

/** A new visitor has all epochs to follow, which nobody should wait for. */
const patience = 800;

/**
 * Asks for an answer with its proof.
 *
 * @param compare derives the result from the proof; see `result.js`.
 * @param {{awaitsVerdict?: boolean}} [options] by default, a slow check finishes in the background
 */
export async function proven(path, query, compare, { awaitsVerdict } = {}) {
  if (!hasCrypto) return get(path, query);
  const answer = await get(path, { ...query, proof: 1 });
  mark(answer, 'pending');
  let isLate = false;
  const verdict = judge(answer, compare, found).then(() => { if (isLate) tell(); });
  checks.set(answer, verdict);
  await (awaitsVerdict ? verdict : Promise.race([verdict, sleep(patience)]));
  isLate = true;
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

/** Symbol and decimals of the assets that are checked; they never change. */
export const units = new Map();

/** Asks once a visit. It gives the page no seal, which would speak for its numbers. */
export function learnUnit(id) {
  found[id] ??= get(`assets/${id}`, { proof: 1 }).then(async (answer) => {
    if (hasCrypto) await judge(answer, asset, {});
    if (!hasCrypto || isProven(answer)) units.set(answer.asset, answer);
    tell();
  }, () => {});
  return found[id];
}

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
