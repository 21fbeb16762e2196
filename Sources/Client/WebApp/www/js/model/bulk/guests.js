// Turns a list of people into a run of invitations that funds nobody twice.

import { random, toHex } from '../../client/index.js';
import { invitationKey } from '../accounts/invitations.js';
import { newSeed } from '../keys.js';
import { client, list, pageProblem } from '../node.js';
import { chain } from '../session.js';
import { withStorageLock } from '../storage.js';
import {
  isInviting,
  isStarted,
  isUnfinished,
  newRun,
  rowsOf,
  saveRuns,
  savedRuns,
} from './journal.js';
import { matchRows } from './overlap.js';

/** @import { BulkRow } from './journal.js' */
/** @import { Match } from './overlap.js' */
/** @typedef {{cells: string[], amount: string, person?: string, label?: string}} Guest */
/** @typedef {{titles: string[], notes: string[], guests: Guest[]}} GuestList */

/** A person who was refunded before this many history entries still counts as invited. */
const HISTORY_MAX = 2_000;

/**
 * The keys of matched invitations that were refunded, by proof or by the user's choice.
 * @type {(sender: string, matches: Map<BulkRow, Match[]>, trusted?: string[]) =>
 *   Promise<Set<string>>}
 */
async function refundedKeys(sender, matches, trusted) {
  const funded = [...matches.values()].map((found) => found.filter(({ isSigned }) => isSigned));
  if (!funded.flat().length) return new Set();
  const history = await list(`accounts/${sender}/history`, { kind: 'transfers' }, HISTORY_MAX);
  /** @type {Map<string, string | null>} the transaction of each refund, or null for an expiry */
  const reported = new Map(
    history.flatMap(({ tx, events }) =>
      [...events]
        .filter(({ type, funder }) => type === 'invitationReturned' && funder === sender)
        .map(({ key }) => [key, tx]),
    ),
  );
  // Somebody who has another invitation is skipped in any case.
  const candidates = funded.filter((found) =>
    found.every(({ row }) => reported.has(row.action.key)),
  );
  const refunded = new Set();
  const doubtful = [];
  for (const match of candidates.flat()) {
    const { key } = match.row.action;
    const hash = reported.get(key);
    if (
      trusted?.includes(key) ||
      (hash && (await client.transactions.isCancelledBy(hash, sender, key)))
    )
      refunded.add(key);
    else doubtful.push(match);
  }
  if (!doubtful.length || trusted) return refunded;
  const problem = pageProblem(
    'unproven_refund',
    'The node reports that these invitations were refunded, but gives no proof.',
    'Ask these people, or check on another node. Anyone who has joined would be paid twice.',
  );
  throw Object.assign(problem, {
    keys: doubtful.map(({ row }) => row.action.key),
    rows: [...new Set(doubtful.map(({ row }) => row.label))],
    runs: [...new Set(doubtful.map(({ run }) => run.id))],
  });
}

/** @type {(guest: Guest, at: number, expires: number) => BulkRow} */
const rowOf = ({ cells, amount, person, label }, at, expires) => ({
  label: label || cells[0] || `Link ${at + 1}`,
  // Without a name or an e-mail address, the other cells may still hold a member number.
  person: person || cells.join(' ').trim(),
  cells,
  action: { type: 'createInvitation', key: '', amount, expires },
});

/**
 * The unfinished run that has exactly these people, amounts and lifetime, and still has its links.
 * A restart can change who is invited, so a new run then takes over the unfunded links.
 * @param {Map<BulkRow, Match[]>} matches
 * @param {number} [budget]
 */
function resumableRun(matches, budget) {
  const [first] = matches.values();
  return first
    .map(({ run }) => run)
    .find(
      (run) =>
        isUnfinished(run) &&
        !run.isInherited &&
        run.budget === budget &&
        rowsOf(run.batches).length === matches.size &&
        [...matches].every(([{ action }, found]) =>
          found.some(
            ({ run: other, row }) =>
              other === run &&
              row.cells &&
              row.action.amount === action.amount &&
              row.action.expires === action.expires,
          ),
        ),
    );
}

/**
 * Adds a key and a link to each row. An unfunded link is reused, because it may be in a saved file.
 * @param {BulkRow[]} rows
 * @param {Map<BulkRow, Match[]>} matches
 * @param {(secret: string) => string} linkTo
 */
async function addLinks(rows, matches, linkTo) {
  const funded = [...matches.values()].flat().filter(({ isSigned }) => isSigned);
  const used = new Set(funded.map(({ row }) => row.action.key));
  for (const row of rows) {
    const earlier = matches
      .get(row)
      ?.findLast((each) => !each.isSigned && each.row.cells && !used.has(each.row.action.key))?.row;
    const secret = toHex(newSeed());
    row.action.key = earlier?.action.key ?? (await invitationKey(secret)).publicKey;
    const link = earlier?.cells?.at(-1) ?? linkTo(secret);
    row.cells = [...(row.cells ?? []), chain.exact(row.action.amount), link];
    used.add(row.action.key);
  }
}

/**
 * Records invitations for the guests whom this account has not invited yet, or whose invitations
 * were refunded.
 * @param {GuestList & {sender: string, expires: number, budget?: number, trusted?: string[]}} list
 *   `trusted` has the keys whose unproven refund the user accepts. Without it, such a refund is an
 *   error.
 * @param {(secret: string) => string} linkTo
 * @returns {Promise<string>} the run's ID
 */
export const openInvitations = (
  { sender, notes, titles, guests, expires, budget, trusted },
  linkTo,
) =>
  withStorageLock(async () => {
    const matches = await matchRows(
      guests.map((guest, at) => rowOf(guest, at, expires)),
      savedRuns().filter((run) => run.sender === sender && isInviting(run)),
    );
    const refunded = await refundedKeys(sender, matches, trusted);
    const resumed = resumableRun(matches, budget);
    if (resumed && !rowsOf(resumed.batches).some(({ action }) => refunded.has(action.key)))
      return resumed.id;
    const rows = [];
    const skipped = [];
    for (const [row, found] of matches) {
      const invited = found.find((each) => each.isSigned && !refunded.has(each.row.action.key));
      if (invited) skipped.push({ label: row.label, run: invited.run.id });
      else rows.push(row);
    }
    if (!rows.length) {
      const problem = pageProblem(
        'already_invited',
        'This browser has already invited everyone on this list.',
        `Open the earlier list for its status and links. To replace a lost link, cancel its
        invitation first.`,
      );
      throw Object.assign(problem, { runs: [...new Set(skipped.map(({ run }) => run))] });
    }
    await addLinks(rows, matches, linkTo);
    const header = [...titles, 'amount', 'link'];
    const run = await newRun({ sender, memo: '', notes, titles: header, skipped, budget, rows });
    // Reused links can repeat the ID of a run whose attempts must stay on record.
    if (savedRuns().some(({ id, batches }) => id === run.id && batches.some(isStarted)))
      run.id = toHex(random(32));
    await saveRuns(run);
    return run.id;
  });
