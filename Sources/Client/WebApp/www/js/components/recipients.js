// Warns about payments to contracts and to streams' accounts, which rarely do what the payer wants.

import { get, list } from '../model/node.js';
import { STREAM_KINDS, labelOf } from '../model/text/labels.js';
import { caution, inFull, paragraphs } from './parts.js';

/** With more recipients, listing all contracts takes fewer requests than querying each account. */
const ACCOUNT_QUERIES_MAX = 8;
const CONTRACTS_MAX = 1_000;

/** @typedef {{recipient?: string, payments?: Payee[], supply?: Payee[], bids?: Payee[]}} Payee */

/**
 * @param {string[]} addresses
 * @returns {Promise<{contracts: string[], isComplete: boolean}>}
 */
async function findContracts(addresses) {
  if (addresses.length <= ACCOUNT_QUERIES_MAX) {
    const accounts = await Promise.all(addresses.map((address) => get(`accounts/${address}`)));
    const contracts = addresses.filter((_, at) => accounts[at].authority.module === 'contract');
    return { contracts, isComplete: true };
  }
  const all = new Set((await list('contracts', {}, CONTRACTS_MAX)).map(({ address }) => address));
  const contracts = addresses.filter((address) => all.has(address));
  return { contracts, isComplete: all.size < CONTRACTS_MAX };
}

/** @param {Payee[]} decisions */
export async function contractWarning(decisions) {
  const recipients = decisions
    .flatMap((decision) => decision.payments ?? decision.supply ?? decision.bids ?? decision)
    .flatMap(({ recipient }) => recipient ?? []);
  const { contracts, isComplete } = await findContracts([...new Set(recipients)]).catch(() => ({
    contracts: [],
    isComplete: false,
  }));
  const risk = 'Tokens sent to a contract without a call may be lost permanently.';
  return [
    contracts.length > 0 &&
      caution('care', 'This pays a smart contract.', risk, paragraphs(contracts.map(inFull))),
    !isComplete && caution('care', 'Could not check whether any recipient is a contract.', risk),
  ];
}

/**
 * Uses the labels that the screen has loaded for its payees. A motion's dry run has the same warning.
 * @param {{recipient: string}[]} payments
 */
export const streamWarnings = (payments) =>
  [...new Set(payments.map(({ recipient }) => recipient))].map((address) => {
    const { kind = '', stream } = labelOf(address) ?? {};
    if (!STREAM_KINDS.includes(kind)) return false;
    return ['budget', 'grant'].includes(kind)
      ? caution(
          'care',
          `This payment does not restore the allowance of ${kind} ${stream}.`,
          `Its manager cannot spend these tokens. They go to the treasury when the ${kind} ends.`,
        )
      : caution(
          'care',
          `This pays the account of stream ${stream}.`,
          'The tokens do not change its schedule, and do not return to you.',
        );
  });
