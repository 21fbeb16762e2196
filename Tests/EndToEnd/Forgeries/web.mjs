// Loads the data of every screen that reads proofs, and reports what the light client has passed.

import { readFileSync, readdirSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { serve, world } from './driver.mjs';

const { fetch } = globalThis;
const { module } = await import('../Page/support/app.mjs');
let requests = 0;
globalThis.fetch = (...request) => {
  requests += 1;
  return fetch(...request).finally(() => {
    requests -= 1;
  });
};
globalThis.matchMedia = () => ({});
globalThis.document = { createElement: () => ({}) };
// A screen that fails abandons its other requests.
process.on('unhandledRejection', () => {});

(await module('model/node')).client.node.url = world.url;
await (await module('model/session')).begin();
const seal = await module('model/light/seal');
const { about, representativeTable } = await module('client/light/answers');
const { provenWeight } = await module('model/governance/proposals');
const { checkInvitation } = await module('client/light/account');

/** By a field that identifies a kind of result: the paths in it that no proof covers. */
const UNVERIFIED = {
  authority: /^(exists|bonded|pendingSequence|lanes|stake)$/,
  unbonding: /^(records|snapshot|votingPower|items)$/,
  void: /^(moniker|free|principal|shares)$/,
  topics: /^topics$/,
  supply: /^(?!(asset|symbol|decimals|supply|bonded|inflationRate)$)/,
  operator: /^(?!(operator|bonded)$)/,
  keeper: /^(?!(address|code|keeper)$)/,
  value: /^(description|min|max|text|track|unit)$/,
  schedule: /^symbol$/,
  funder: /^feePayer$/,
  approvals: /^duplicates$/,
  // Either field identifies a voting power, because a forgery may omit the other.
  lent: /./,
  takenBack: /./,
  proposer: new RegExp(
    `^(track|group|archive|mine|history|result|failure|snapshot|rules.endsEarly
    |(submittedAt|depositUntil|opensAt|hardEndsAt|eta)Ms|deposit.(own|depositors)
    |tally.(cast|quorum|approve|minYes|vetoed|tie)
    |election.(leaders|winners|tied|mandate|minimum.*)
    |(dryRun|optionDryRuns).(gas|flags|digest|changesOmitted|changes.(key|old|new|module|records))
    )$`.replace(/\s/g, ''),
  ),
};

/** @type {(value: any, rules: RegExp[], path?: string) => unknown} */
function without(value, rules, path = '') {
  if (Array.isArray(value)) return value.map((item) => without(item, rules, path));
  if (!value || typeof value !== 'object') return value;
  const kept = Object.keys(value).filter((name) => !rules.some((rule) => rule.test(path + name)));
  return Object.fromEntries(
    kept.map((name) => [name, without(value[name], rules, `${path}${name}.`)]),
  );
}

/** @param {Record<string, any>} result */
function verifiedPart(result) {
  const rules = Object.keys(UNVERIFIED).flatMap((name) => (name in result ? UNVERIFIED[name] : []));
  // The state has a proposal's rules from the start of its vote, and its end during the vote.
  if (!result.totalPower) rules.push(/^rules$/);
  if (result.isReceipt) rules.push(/^(rules|dryRun|petitions|tally.(ballots|passing|secondCall))$/);
  if (result.status !== 'voting') rules.push(/^endsAtMs$/);
  return without(result, [...rules, /^(proof|next|items|isPowerProven)$/]);
}

/** A separate item, because only a chain with key links proves it. */
function provenPower({ proof, items, next, records, ...rest }) {
  return rest.isPowerProven ? [rest] : [];
}

/** @type {(value: unknown, seen?: Set<object>) => Set<object>} */
function objectsIn(value, seen = new Set()) {
  if (value && typeof value === 'object' && !seen.has(value)) {
    seen.add(value);
    for (const child of Object.values(value)) objectsIn(child, seen);
  }
  return seen;
}

/** These screens need a wallet, or read only what another screen does. */
const SKIPPED = 'discover invitations invite keys payroll profile propose delegates represent sent';
const SUBJECTS = {
  ...world,
  ballots: ['2'],
  deposits: ['1', '3'],
  assets: [...world.assets, 'gold-1'],
};
const SCREENS = new URL('../../../Sources/Client/WebApp/www/js/screens/', import.meta.url);
const READS_PROOFS = /\b(proven\w*|(committee|motion|profile)Of|searchProposals)\(/;

const operations = {
  async represent() {
    const [owner] = world.accounts;
    const table = await seal.verified(
      seal.proven(`accounts/${owner}/representatives`, {}, about(owner, representativeTable)),
    );
    // Unlike an account page's topics, these must be complete.
    return Object.assign(table, { complete: JSON.stringify(table.topics) });
  },
  weight: () => provenWeight(1, world.accounts[0]),
  invitations: () =>
    seal.provenList(`accounts/${world.accounts[0]}/invitations`, {}, 9, checkInvitation),
};
for (const file of readdirSync(SCREENS, { recursive: true }).sort()) {
  const name = file.match(/([\w-]+)\.js$/)?.[1];
  if (!name || SKIPPED.split(' ').includes(name)) continue;
  if (!READS_PROOFS.test(readFileSync(new URL(file, SCREENS), 'utf8'))) continue;
  const { load, loadOne } = await import(new URL(file, SCREENS));
  const visit = (id) => ({
    id,
    query: new URLSearchParams(),
    state: {},
    recall: (_, ask) => ask(),
  });
  const ids = SUBJECTS[loadOne || name === 'ballots' ? name : `${name}s`] ?? [];
  if (load && (loadOne || !ids.length)) operations[name] = () => load(visit());
  for (const [index, id] of ids.entries()) {
    operations[`${name} ${index + 1}`] = () => (loadOne ?? load)(visit(id));
  }
}

await serve(operations, async (operation) => {
  seal.beginSeal(() => {});
  try {
    const data = await operation();
    const having = (verdict) =>
      [...objectsIn(data)].filter((each) => seal.verdictOf(each) === verdict);
    while (having('pending').length) await sleep(5);
    const items = having('passed').flatMap((each) => [verifiedPart(each), ...provenPower(each)]);
    return { shown: { items }, error: seal.found.reason };
  } catch (error) {
    return { error: error.stack };
  } finally {
    while (requests) await sleep(5);
  }
});
