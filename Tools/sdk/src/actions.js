// Converts actions from the API's JSON form to the encoder's, and validates them.

import { apiForm, decoded as decode, encoded, toHex, traitsOf, wire } from './client/index.js';
import { AlthingError, ensure } from './errors.js';

/** @import {Verifier} from './verifier.js' */

/** Fields that the API lets you omit. */
const DEFAULTS = { asset: 0, arguments: '', payments: [], supply: [], cliff: 0 };
/** Dates that the CLI prints beside the offsets of a relative schedule. The node ignores them. */
const ESTIMATES = {
  startAfterMs: /^(start|cliff|end)(Ms)?$/,
  afterMs: /^time(Ms)?$/,
  tranches: /^amount$/,
};

/** @type {(value: unknown) => boolean} */
const isObject = (value) => value !== null && typeof value === 'object';

/** @type {(value: any) => any} */
function encoderForm(value) {
  if (Array.isArray(value)) return value.map(encoderForm);
  if (!isObject(value)) return value;
  const fields = Object.entries(value)
    .filter(([, field]) => field !== undefined)
    .map(([name, field]) => [traitsOf(value).renamed?.[name] ?? name, encoderForm(field)]);
  return { ...DEFAULTS, ...Object.fromEntries(fields) };
}

/** @type {(shown: object, name: string) => boolean} */
const isEstimate = (shown, name) =>
  Object.entries(ESTIMATES).some(([offset, names]) => offset in shown && names.test(name));

/**
 * @param {any} given
 * @param {any} shown the decoded value in the API's form
 * @param {any} decoded without display fields, which the caller may omit
 * @param {string} path
 */
function ensureSame(given, shown, decoded, path) {
  if (isObject(given) && isObject(shown)) {
    for (const name of Object.keys({ ...given, ...shown })) {
      const part = Array.isArray(shown) ? `${path}[${name}]` : `${path}.${name}`;
      const source = decoded[traitsOf(shown).renamed?.[name] ?? name];
      if (given[name] === undefined && (name in DEFAULTS || source === undefined)) continue;
      if (!Object.hasOwn(shown, name)) {
        ensure(given[name] === null || isEstimate(shown, name), `${part} is not a known field.`);
      } else {
        ensureSame(given[name], shown[name], source, part);
      }
    }
  } else if (given != null || shown != null) {
    ensure(given != null, `${path} is missing.`);
    const isExact = typeof given === 'number' ? Number.isSafeInteger(given) : !isObject(given);
    // Addresses and hexadecimal digits may be in capitals. Text is encoded as it is.
    ensure(
      isExact && `${given}`.toLowerCase() === `${shown}`.toLowerCase(),
      decoded === undefined
        ? `${path} contradicts the other fields, which imply ${shown}. Correct or omit it.`
        : `${path} is invalid on this chain.`,
    );
  }
}

/** @type {(error: any, actions: any[]) => AlthingError} */
function encodingError({ path, isMissing, message }, actions) {
  const [, index, field] = path.match(/^\[(\d+)\]\.(\w+)$/) ?? [];
  const renamed = Object.entries(traitsOf(actions[index] ?? {}).renamed ?? {});
  const name = renamed.find(([, encoder]) => encoder === field)?.[0];
  const place = name ? `actions[${index}].${name}` : `actions${path}`;
  const text = isMissing ? `${place} is missing.` : `${place} is invalid: ${message}`;
  const hint = message.startsWith('Unsupported type')
    ? 'Check `type`. Actions that only governance can take, such as `spend`, belong in a proposal.'
    : undefined;
  return new AlthingError('input.invalid', text, { hint });
}

/**
 * The encoder coerces values, ignores unknown fields and accepts any address prefix. A round trip
 * shows whether the bytes mean exactly what the caller wrote.
 * @type {(verifier: Verifier, actions: any) => any[]}
 */
export function checkedActions(verifier, actions) {
  const { chain } = verifier;
  ensure(Array.isArray(actions) && actions.length > 0, 'Pass an array with at least one action.');
  for (const [index, action] of actions.entries()) {
    ensure(action?.type, `actions[${index}].type is missing.`);
    ensure(!traitsOf(action).managesKeys, `Use the CLI or web wallet for ${action.type}.`);
  }
  let decoded;
  try {
    const bytes = encoded(wire.actions, encoderForm(actions));
    decoded = decode(wire.actions, toHex(bytes), chain.prefix);
  } catch (error) {
    throw encodingError(
      { path: '', message: `${Object(error).message}`, ...Object(error) },
      actions,
    );
  }
  ensureSame(actions, apiForm(decoded, chain), decoded, 'actions');
  return decoded;
}
