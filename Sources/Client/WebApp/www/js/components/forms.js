// Forms made of what the node says about each kind of action: its fields with types and bounds. The
// path of a field, such as `0.payments.1.amount`, is the name of its input.

import { NumberError, addressBytes, inputText, parseAmount, parseInteger, parsePeriod, parseRatio,
  splitAmount, utf8 } from '../client/index.js';
import { bareSymbol, capital, localized, ownsBareSymbol } from '../model/text/format.js';
import { pageProblem } from '../model/node.js';
import { addressNamed, chain } from '../model/session.js';
import { html } from './dom.js';
import { button, field as line, select } from './parts.js';

export class Mistake extends Error {
  constructor(name, message) {
    super(message);
    this.name = name;
  }
}

/** A name that led to two addresses would send money to the wrong one. */
export function unused(name, address, place) {
  if (!name || [name, address].includes(addressNamed(name))) return name;
  throw new Mistake(place, 'Another address has this name. Choose a different name.');
}

/** Parses the input called `name`, and reports an invalid number at that input. */
export function parseField(typed, name, parse, options) {
  try {
    return parse((typed.get(name) ?? '').trim(), options);
  } catch (error) {
    throw error instanceof NumberError ? new Mistake(name, error.message) : error;
  }
}

/**
 * Completes `5 usdc` to `5 usdc-1` if that is the field's asset, and none of `assets` shares the
 * symbol. The text never chooses the asset.
 * @type {(text: string, unit: any, assets?: any[]) => string}
 */
export function withFullSymbol(text, unit, assets = [unit]) {
  const [number, symbol] = splitAmount(text.trim());
  const isBare = symbol !== '' && symbol.toLowerCase() === bareSymbol(unit);
  return isBare && ownsBareSymbol(unit, [chain, ...assets]) ? `${number} ${unit.symbol}` : text;
}

const matching = (pattern) => (text) => pattern.exec(text.toLowerCase())?.[0];

const units = { ms: 'duration', ratio: 'ratio', baseUnits: 'amount' };

/** What each type is read by, and what to say to whatever cannot be read. */
const types = {
  text: [(text, { bytesMax = Infinity }) => (utf8(text).length <= bytesMax ? text : null),
    'This text is too long. Shorten it.'],
  account: [(text) => (addressBytes(addressNamed(text), chain.prefix)
    ? addressNamed(text).toLowerCase() : null),
    'Choose a name from the list, or enter a valid address on this chain.'],
  asset: [(text) => Number(text || 0)],
  integer: [parseInteger],
  hash: [matching(/^[0-9a-f]{64}$/), 'Enter 64 hexadecimal digits.'],
  bytes: [matching(/^([0-9a-f]{2})*$/), 'Enter hexadecimal bytes, such as 00ff.'],
  symbol: [matching(/^[a-z][a-z\d]{1,11}$/),
    'Enter 2 to 12 letters or digits, starting with a letter.'],
  duration: [parsePeriod, 'Enter a duration, such as 2h, 3 days or 12 months.'],
  ratio: [parseRatio, 'Enter a ratio, such as 12% or 1/3.'],
  amount: [(text, { unit = chain, assets }) =>
    parseAmount(withFullSymbol(text, unit, assets), unit)],
  time: [(text) => new Date(text).getTime() || null, 'Choose a date and time.'],
};

export function readScalar(field, typed, path) {
  const text = (typed.get(path) ?? '').trim();
  if (!text && !field.required) return field.type === 'asset' ? 0 : field.fallback;
  const [parse, complaint] = types[field.name === 'arguments' ? 'bytes' : field.type] ?? types.text;
  const value = parseField(typed, path, parse, field);
  if (value == null) throw new Mistake(path, complaint);
  if (field.min != null && ['integer', 'amount', 'duration'].includes(field.type)
    && (BigInt(value) < BigInt(field.min) || BigInt(value) > BigInt(field.max))) {
    const bound = (limit) => (field.type === 'amount' ? inputText(limit, field.unit.decimals)
      : `${limit}${field.type === 'duration' ? 'ms' : ''}`);
    throw new Mistake(path, `Enter a value from ${bound(field.min)} to ${bound(field.max)}.`);
  }
  return value;
}

function readParameter(typed, path) {
  const { name, unit, value: expected, text: expectedText } =
    chain.entry(typed.get(`${path}.name`));
  const value = readScalar({ type: units[unit] ?? 'integer', required: true }, typed,
    `${path}.value`);
  return { name, value, text: typed.get(`${path}.value`).trim(), expected, expectedText };
}

const indices = (typed, path) => [...new Set([...typed.keys()]
  .filter((name) => name.startsWith(`${path}.`))
  .map((name) => Number(name.slice(path.length + 1).split('.')[0])))];

/** The asset that a group's amounts are in, if the group defines or selects one. */
function unitIn(fields, typed, path, assets) {
  const decimals = fields.find(({ name }) => name === 'decimals');
  if (decimals) {
    return { symbol: typed.get(`${path}.symbol`).trim(),
      decimals: Number(readScalar(decimals, typed, `${path}.decimals`)) };
  }
  return assets.find(({ asset }) => String(asset) === typed.get(`${path}.asset`));
}

export function read(fields, typed, path, assets, parentUnit = chain) {
  if (fields.some(({ type }) => type === 'parameter')) return readParameter(typed, path);
  const unit = unitIn(fields, typed, path, assets) ?? parentUnit;
  const values = {};
  for (const field of fields) {
    const { name, type, onlyFor } = field;
    if (onlyFor && onlyFor !== values.kind) continue;
    const place = `${path}.${name}`;
    if (type === 'list') {
      values[name] = indices(typed, place).map((index) =>
        read(field.fields, typed, `${place}.${index}`, assets, unit));
    } else if (type === 'object') values[name] = read(field.fields, typed, place, assets, unit);
    else {
      values[type === 'time' ? `${name}Ms` : name] =
        readScalar({ ...field, unit, assets }, typed, place);
    }
  }
  if (values.kind === 'linear') values.cliffMs ??= values.startMs;
  if (values.kind === 'relativeLinear') values.startAfterMs = 0;
  // A contract takes its payments in the order of their assets.
  if (values.depositMax) values.payments?.sort((one, other) => one.asset - other.asset);
  // An item in a list of plain values has one unnamed field.
  return values[''] ?? values;
}

/** A handler of a form that shows each mistake at its field. */
export const reading = (act) => async (typed, { elements }) => {
  try {
    await act(typed);
  } catch (mistake) {
    if (!(mistake instanceof Mistake)) throw mistake;
    const input = elements[mistake.name];
    input.setCustomValidity(mistake.message);
    // The fix may be in another field, such as the asset of an amount.
    input.form.oninput = () => input.setCustomValidity('');
    input.reportValidity();
  }
};

/** It stays in this window, so that no link can ask for it. */
export function handOver(deed, draft) {
  // A preview's amounts rest on the node's decimals, so they must not outlast it.
  if (!chain.isPreview) sessionStorage.setItem(deed, JSON.stringify(draft));
  location.hash = `#/do/${deed}`;
}

export function draftOf(deed) {
  const draft = JSON.parse(sessionStorage.getItem(deed));
  if (!draft) throw pageProblem('no_draft', 'This tab has no draft.', 'Fill in the form first.');
  return draft;
}

const label = ({ name, description = name }) => capital(description);

/** What can be chosen, with its texts; nothing where people write. */
function choices({ type, choices: names, labels, min = 0 }, { assets }) {
  switch (type) {
    case 'choice': return names.map((name) => [name, labels?.[name] ?? name]);
    case 'asset': return assets.filter(({ asset }) => asset >= Number(min))
      .map(({ asset, symbol }) => [String(asset), symbol.toUpperCase()]);
    case 'parameter': return chain.parameters.map(({ name, text }) =>
      [name, `${name} (currently ${localized(text)})`]);
    default: return null;
  }
}

function input(field, name, form) {
  const { type, required, hint } = field;
  const value = form.typed[name] ?? '';
  const options = choices(field, form);
  if (field.name === 'statement') {
    return html`<div class="field"><label for="${name}">${label(field)}</label>
      <textarea id="${name}" name="${name}" rows="6" aria-describedby="${name}-more"
        .value="${value}"></textarea><span id="${name}-more" class="hint">${hint}</span></div>`;
  }
  return options ? select(name, label(field), options, value)
    : line({ name, label: label(field), value, required, hint,
      isAccount: type === 'account', mustSign: field.mustSign,
      isProse: type === 'text' && field.name !== 'link',
      type: type === 'time' ? 'datetime-local' : 'text',
      mode: { amount: 'decimal', integer: 'numeric' }[type] });
}

/** A field with `onlyFor` belongs to one `kind`, which the first field of its group selects. */
const isWanted = ({ onlyFor }, [kind], path, { typed }) =>
  !onlyFor || onlyFor === (typed[`${path}.kind`] ?? kind.choices[0]);

/**
 * @param form `typed` has what was written before, `assets` what there is, `counts` how many
 *   items each list shows, and `redraw` is the page's.
 */
export function inputs(fields, path, form) {
  return fields.map((field) => {
    // Hidden fields keep their slots, so that no input is reused with another field's text.
    if (!isWanted(field, fields, path, form)) return '';
    const own = `${path}.${field.name}`;
    const group = (content) =>
      html`<fieldset class="stack"><legend>${label(field)}</legend>${content}</fieldset>`;
    if (field.type === 'object') return group(inputs(field.fields, own, form));
    if (field.type === 'list') {
      const count = form.counts[own] ?? Number(field.min !== '0');
      const grow = (by) => () => {
        form.counts[own] = count + by;
        form.redraw();
      };
      return group(html`${Array.from({ length: count }, (_, index) =>
        html`<div class="thirds">${inputs(field.fields, `${own}.${index}`, form)}</div>`)}
        ${count < Number(field.max) && button('Add row', grow(1), 'plain slim')}
        ${count > field.min && button('Remove last row', grow(-1), 'plain slim')}`);
    }
    // Where there is one asset alone nobody has to choose it.
    return field.type === 'asset' && form.assets.length < 2 ? '' : input(field, own, form);
  });
}
