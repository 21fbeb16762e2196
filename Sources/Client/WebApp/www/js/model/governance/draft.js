// Converts a proposal from the API's format to that of `althing gov propose custom --file`, where
// amounts and durations have units.

import { asTyped } from '../text/format.js';

/** @typedef {import('../../client/index.js').Unit} Unit */
/** @typedef {Record<string, any>} Fields */
/**
 * @typedef {object} Lookup
 * @property {(asset: number) => Promise<Unit>} unitOf
 * @property {(name: string) => {unit: string}} entry
 */

const DURATIONS = ['duration', 'over', 'cliff', 'expires', 'after', 'term'];
/** Forms read these as strings, but a file needs JSON numbers. */
const INTEGERS = [
  'height',
  'proposal',
  'stream',
  'escrow',
  'decimals',
  'firstEpoch',
  'lastEpoch',
  'seats',
  'threshold',
  'winners',
];

/**
 * @param {Fields} draft
 * @param {Lookup} lookup
 */
export async function proposalFile({ title, body, actions, conditions }, lookup) {
  const native = await lookup.unitOf(0);

  /** @type {(fields: Fields, parentUnit: Unit) => Promise<Fields>} */
  async function convert({ asset, schedule, ...fields }, parentUnit) {
    const { type, name, value, symbol, decimals } = fields;
    if (type === 'setParameter') {
      return { type, name, value: parameterText(value, lookup.entry(name).unit, native) };
    }
    const ownUnit = type === 'createAsset' ? { symbol, decimals: Number(decimals) } : parentUnit;
    const unit = asset == null ? ownUnit : await lookup.unitOf(asset);
    if (schedule) Object.assign(fields, streamFields(schedule));
    for (const [key, part] of Object.entries(fields)) {
      if (Array.isArray(part) && key !== 'members')
        fields[key] = await Promise.all(part.map((item) => convert(item, unit)));
      else if (['amount', 'budget', 'depositMax'].includes(key)) fields[key] = asTyped(part, unit);
      else if (INTEGERS.includes(key) && Number.isSafeInteger(Number(part)))
        fields[key] = Number(part);
      else if (DURATIONS.includes(key) && !schedule) fields[key] = `${part}ms`;
    }
    return fields;
  }

  return JSON.stringify(await convert({ title, body, actions, conditions }, native));
}

/**
 * @param {string | number | {numerator: number, denominator: number}} value
 * @param {string} unit
 * @param {Unit} native
 */
function parameterText(value, unit, native) {
  if (typeof value === 'object') return `${value.numerator}/${value.denominator}`;
  if (unit === 'baseUnits') return asTyped(value, native);
  return unit === 'ms' ? `${value}ms` : String(value);
}

/** @param {Fields} schedule */
function streamFields(schedule) {
  const isRelative = schedule.kind.startsWith('relative');
  /** @param {number} ms */
  const moment = (ms) => (isRelative ? `+${ms}ms` : new Date(ms).toISOString());
  /** @param {Fields} fields */
  const tranche = ({ afterMs, timeMs, amount }) => ({ time: moment(afterMs ?? timeMs), amount });
  if (schedule.tranches) return { tranches: schedule.tranches.map(tranche) };
  const [start, cliff, end] = ['start', 'cliff', 'end'].map(
    (name) => schedule[isRelative ? `${name}AfterMs` : `${name}Ms`],
  );
  return {
    amount: schedule.amount,
    start: moment(start),
    cliff: `${cliff - start}ms`,
    over: `${end - start}ms`,
  };
}
