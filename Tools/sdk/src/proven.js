// The response fields that a proof covers. Every other field, including any that a later release
// adds, is unverified. The declarations are generated from the same table.

/** @typedef {{[field: string]: true | 'untilPruned' | Proven}} Proven */

/** @type {(names: string) => Proven} */
const fields = (names) => Object.fromEntries(names.split(/\s+/).map((name) => [name, true]));

/** @type {Record<'Account' | 'Proposal', Proven>} */
export const PROVEN = {
  Account: fields(`address sequence balances authority guardians change recovery sessions
    rightsVersion`),
  Proposal: {
    ...fields(`id title body status proposer contentHash isReceipt actions conditions options
      documents winner winners comments revisions totalPower ratifies suspension vetoCountsAsNo`),
    tally: { ...fields('yes no abstain veto'), approval: 'untilPruned', finalists: 'untilPruned' },
    deposit: fields('sum required missing refund'),
  },
};

/** @type {(proven: Proven, isPruned: boolean) => Proven} */
const applicable = (proven, isPruned) =>
  Object.fromEntries(
    Object.entries(proven)
      .filter(([, rule]) => !(isPruned && rule === 'untilPruned'))
      .map(([name, rule]) => [name, typeof rule === 'object' ? applicable(rule, isPruned) : true]),
  );

/** @type {(response: Record<string, any>, proven: Proven) => object} */
const unprovenFields = (response, proven) =>
  Object.fromEntries(
    Object.entries(response).flatMap(([name, value]) => {
      const rule = Object.hasOwn(proven, name) && proven[name];
      if (rule === true) return [];
      return [[name, typeof rule === 'object' ? unprovenFields(value, rule) : value]];
    }),
  );

/** @type {(result: Record<string, any>, proven: Proven) => object} */
const provenFields = (result, proven) =>
  Object.fromEntries(
    Object.entries(proven)
      .filter(([name]) => name in result)
      .map(([name, rule]) => [
        name,
        typeof rule === 'object' ? provenFields(result[name], rule) : result[name],
      ]),
  );

/**
 * Puts the response's other fields under `unverified`.
 * @type {(proven: Proven) => (result: object, response: object) => object}
 */
export const withUnverified = (table) => (result, response) => {
  const proven = applicable(table, Object(result).isReceipt);
  return { ...provenFields(result, proven), unverified: unprovenFields(response, proven) };
};
