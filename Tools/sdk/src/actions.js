// Converts actions from the API's JSON form to the encoder's, and validates them.

import { ensure, parsed } from './errors.js';

/**
 * Fields that the encoder names differently.
 * @type {Record<string, Record<string, string>>}
 */
const RENAMED = {
  createToken: { amount: 'supply' },
  mintToken: { recipient: 'to' },
  createValidator: { selfBond: 'amount' },
};
/** Fields that the API lets you omit. */
const DEFAULTS = { asset: 0, arguments: '', payments: [], supply: [], cliff: 0 };
/** These need cosigners or a review of the account's current keys. */
const KEY_MANAGEMENT = /^(setAuthority|(create|recover)Account|(grant|revoke)Session)$/;

/** @type {(value: unknown) => boolean} */
const isObject = (value) => value !== null && typeof value === 'object';

/** @type {(value: any) => any} */
function withDefaults(value) {
  if (Array.isArray(value)) return value.map(withDefaults);
  if (!isObject(value)) return value;
  const fields = Object.entries(value).filter(([, field]) => field !== undefined);
  const own = Object.fromEntries(fields.map(([name, field]) => [name, withDefaults(field)]));
  return { ...DEFAULTS, ...own };
}

/** @type {(given: any, decoded: any, path: string) => void} */
function ensureSame(given, decoded, path) {
  if (isObject(given) && isObject(decoded)) {
    for (const name of Object.keys({ ...given, ...decoded })) {
      if (given[name] === undefined && name in DEFAULTS) continue;
      ensureSame(given[name], decoded[name], `${path}.${name}`);
    }
  } else if (given != null || decoded != null) {
    ensure(decoded !== undefined, `${path} is not a known field.`);
    const isExact = typeof given !== 'number' || Number.isSafeInteger(given);
    const isSame = given != null && String(given) === String(decoded);
    ensure(isExact && isSame, `${path} is missing, or invalid on this chain.`);
  }
}

/**
 * The encoder coerces values, ignores unknown fields and accepts any address prefix. A round trip
 * shows whether the bytes mean exactly what the caller wrote.
 * @type {(verifier: import('./verifier.js').Verifier, actions: any[]) => object[]}
 */
export function checkedActions({ layer, chain }, actions) {
  ensure(Array.isArray(actions) && actions.length > 0, 'Pass an array with at least one action.');
  return parsed('action', () => {
    const given = actions.map((action) => {
      ensure(!KEY_MANAGEMENT.test(action.type), `Use the CLI or web wallet for ${action.type}.`);
      const names = RENAMED[action.type] ?? {};
      return Object.fromEntries(
        Object.entries(action).map(([name, value]) => [names[name] ?? name, value]),
      );
    });
    const bytes = layer.encoded(layer.actions, withDefaults(given));
    const decoded = layer.decoded(layer.actions, layer.toHex(bytes), chain.prefix);
    ensureSame(given, decoded, 'actions');
    return decoded;
  });
}
