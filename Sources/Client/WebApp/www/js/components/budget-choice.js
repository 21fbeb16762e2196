// Lets the manager of a budget fund invitations from it.

import { checkStream } from '../client/index.js';
import { provenList } from '../model/light/seal.js';
import { chain } from '../model/session.js';
import { nativeBudgets } from '../model/treasury/streams.js';
import { select } from './parts.js';

/** @typedef {import('../model/treasury/streams.js').Stream} Stream */

/** @type {(manager: string) => Promise<Stream[]>} */
export const loadBudgets = async (manager) =>
  nativeBudgets(manager, await provenList('streams', { recipient: manager }, 100, checkStream));

/** @param {Stream[]} budgets */
export const budgetChoice = (budgets) =>
  budgets.length > 0 &&
  select(
    'budget',
    'Pay from',
    [
      ...budgets.map(({ id, managed }) => [
        id,
        `Budget ${id}: ${chain.has(managed?.available)} available`,
      ]),
      ['', 'The account’s own balance'],
    ],
    `${budgets.find(({ managed }) => managed?.available !== '0')?.id ?? ''}`,
  );

/** @type {(typed: FormData) => number | undefined} */
export const chosenBudget = (typed) => Number(typed.get('budget')) || undefined;
