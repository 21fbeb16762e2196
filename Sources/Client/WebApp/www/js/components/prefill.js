// Turns an action back into the texts of its form: the inverse of `read` in forms.js.

import { inputText } from '../client/index.js';
import { chain } from '../model/session.js';
import { spanText } from '../model/text/format.js';

/** @typedef {Record<string, any>} Fields */

/** @type {Record<string, (value: any, decimals: number) => string>} */
const WRITERS = {
  amount: inputText,
  duration: spanText,
  time: (ms) =>
    ms > 8e15
      ? ''
      : new Date(ms - 60_000 * new Date(ms).getTimezoneOffset()).toISOString().slice(0, 16),
};

/** @param {Fields} action */
function parameterInput({ name, value }) {
  if (typeof value === 'object') return `${value.numerator}/${value.denominator}`;
  const { unit } = chain.entry(name);
  if (unit === 'baseUnits') return inputText(value, chain.decimals);
  return unit === 'ms' ? spanText(value) : String(value);
}

/**
 * @param {Fields[]} fields
 * @param {Fields} values
 * @param {string} path
 * @param {{typed: Fields, counts: Fields, assets: Fields[]}} form receives texts and row counts
 * @param {number} [parentDecimals]
 */
export function prefill(fields, values, path, form, parentDecimals = chain.decimals) {
  const decimals =
    values.decimals ??
    form.assets.find(({ asset }) => asset === values.asset)?.decimals ??
    parentDecimals;
  for (const { name, type, onlyFor, fallback, required, fields: parts } of fields) {
    if (onlyFor && onlyFor !== values.kind) continue;
    const [place, value] = [`${path}.${name}`, values[type === 'time' ? `${name}Ms` : name]];
    if (type === 'list') {
      form.counts[place] = value.length;
      for (const [index, item] of value.entries())
        prefill(parts, parts[0].name ? item : { '': item }, `${place}.${index}`, form, decimals);
    } else if (type === 'object') prefill(parts, value, place, form, decimals);
    else if (type === 'parameterValue') form.typed[place] = parameterInput(values);
    else if (value == null || (!required && value === fallback)) form.typed[place] = '';
    else form.typed[place] = (WRITERS[type] ?? String)(value, decimals);
  }
}
