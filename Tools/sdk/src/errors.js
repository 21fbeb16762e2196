// The SDK's error type and argument checks.

export const LAPSED =
  'The trusting period has expired. Connect with a recent checkpoint from a trusted source.';

/** @param {unknown} code must not be the SDK's: a program pays again after `wallet.expired` */
export const isNodeCode = (code) =>
  typeof code === 'string' &&
  !/^(client|wallet|input|signer|trust|proof)\.|^chain\.mismatch$/.test(code);

export class AlthingError extends Error {
  name = 'AlthingError';

  /**
   * @param {string} code
   * @param {string} message
   * @param {object} [fields]
   */
  constructor(code, message, fields) {
    super(message);
    Object.assign(this, fields);
    this.code = code;
  }
}

/** @param {unknown} text a node's sentence, which must not pass for the SDK's own */
const attributed = (text) => (typeof text === 'string' ? `The node reports: “${text}”` : undefined);

/**
 * An error whose code and texts come from the node.
 * @type {(code: string, message: unknown, fields: {hint?: unknown} & Record<string, unknown>) =>
 *   AlthingError}
 */
export const reportedError = (code, message, fields) =>
  new AlthingError(code, attributed(message) ?? 'The node gave no valid reason.', {
    ...fields,
    hint: attributed(fields.hint),
  });

/**
 * Converts a node's problem, or any failure to process a response.
 * @param {any} error
 */
export function fromNode(error) {
  if (error instanceof AlthingError) return error;
  const { code, message, hint, status, details, facts } = error;
  if (!isNodeCode(code) || status === undefined)
    return new AlthingError('node.bad_response', 'The response is malformed.', { cause: error });
  const fields = { hint, status, details, facts };
  // Without a status, there was no response.
  return status ? reportedError(code, message, fields) : new AlthingError(code, message, fields);
}

/** @type {(error: unknown) => never} */
export function rethrow(error) {
  throw fromNode(error);
}

/**
 * Whether a request failed for a reason that says nothing about its subject.
 * @param {{code: string, status?: number}} error
 */
export const isTransient = ({ code, status = 0 }) =>
  ['node.unreachable', 'proof.stale'].includes(code) || status === 429 || status >= 500;

/** @type {(condition: unknown, message: string, code?: string) => asserts condition} */
export function ensure(condition, message, code = 'input.invalid') {
  if (!condition) throw new AlthingError(code, message);
}

/**
 * Reports any failure of `read` as invalid input.
 * @type {<T>(name: string, read: () => T) => T}
 */
export function parsed(name, read) {
  try {
    return read();
  } catch (error) {
    const { message } = /** @type {Error} */ (error);
    throw new AlthingError('input.invalid', `Invalid ${name}: ${message}`);
  }
}

/**
 * A misspelled option could silently disable a limit or a filter.
 * @type {(options: object, names: string[]) => void}
 */
export function checkOptions(options, names) {
  const hint = `Use an object with ${names.join(', ')}.`;
  ensure(options && typeof options === 'object', `The options are missing or invalid. ${hint}`);
  for (const name of Object.keys(options)) ensure(names.includes(name), `Unknown ${name}. ${hint}`);
}

/** @type {(name: string, value: unknown, bits?: number) => bigint} */
export function unsigned(name, value, bits = 64) {
  ensure(value != null, `${name} is missing.`);
  const isExact = ['bigint', 'string'].includes(typeof value) || Number.isSafeInteger(value);
  ensure(
    isExact && /^\d{1,20}$/.test(`${value}`) && BigInt(`${value}`) < 2n ** BigInt(bits),
    `${name} must be an unsigned ${bits}-bit integer.`,
  );
  return BigInt(`${value}`);
}
