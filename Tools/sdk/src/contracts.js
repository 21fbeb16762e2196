// Encodes contract calls, and runs queries, by a contract's method descriptions.

import { argumentBytes, check, toHex, utf8 } from './client/index.js';
import { checkOptions, ensure, isNodeCode, parsed, reportedError, unsigned } from './errors.js';

/** @import * as SDK from './types.js' */
/** @import {Verifier} from './verifier.js' */

/** Pays for 1,000 bytes at the default `contracts.byteDeposit`. */
const DEPOSIT_MAX = 100_000n;
const TEXT_BYTES_MAX = 64;

/**
 * An argument in the text form that both the encoder and the query route take.
 * @type {(verifier: Verifier, field: {label: string, type: string}, value: any) => string}
 */
function argumentText(verifier, { label, type }, value) {
  const name = `The argument ${label}`;
  ensure(value != null, `${name} is missing.`);
  switch (type) {
    case 'u8':
    case 'u64':
    case 'asset':
      return `${unsigned(name, value, type === 'u8' ? 8 : 64)}`;
    case 'bool':
      ensure(typeof value === 'boolean', `${name} must be true or false.`);
      return `${value}`;
    case 'address':
      return parsed(`argument ${label}`, () => verifier.address(value));
    case 'text':
      ensure(
        typeof value === 'string' && !value.includes('\0') && utf8(value).length <= TEXT_BYTES_MAX,
        `${name} must be a string of at most 64 bytes, without NUL.`,
      );
      return value;
    default:
      ensure(type === 'bytes', `${name} has the unsupported type ${type}. Update the SDK.`);
      if (value instanceof Uint8Array) return toHex(value);
      ensure(
        typeof value === 'string' && /^([\da-f]{2})*$/i.test(value),
        `${name} must be a Uint8Array or hexadecimal digits.`,
      );
      return value;
  }
}

/** @type {(field: {type: string, value: string}) => SDK.ContractValue} */
function resultValue({ type, value }) {
  if (type === 'u64' || type === 'asset') return BigInt(value);
  if (type === 'u8') return Number(value);
  return type === 'bool' ? value === 'true' : value;
}

/** @param {any} response */
function resultOf({ failure, result, values }) {
  if (failure) {
    const { code, message, hint, facts } = failure;
    ensure(isNodeCode(code), 'The response is malformed.', 'node.bad_response');
    throw reportedError(code, message, { hint, facts });
  }
  // Without `values`, the result does not match the contract's description.
  if (!values) return result;
  if (values.length === 0) return undefined;
  if (!values[0].label) return resultValue(values[0]);
  return Object.fromEntries([...values].map((field) => [field.label, resultValue(field)]));
}

/** @param {readonly SDK.Payment[]} payments */
function checkedPayments(payments) {
  ensure(Array.isArray(payments), 'payments must be an array.');
  return payments.map((payment, index) => {
    checkOptions(payment, ['asset', 'amount']);
    const asset = Number(unsigned(`payments[${index}].asset`, payment.asset ?? 0, 53));
    return { asset, amount: `${unsigned(`payments[${index}].amount`, payment.amount)}` };
  });
}

/**
 * @type {(verifier: Verifier, address: string, options?: SDK.ContractOptions) =>
 *   Promise<SDK.Contract>}
 */
export async function openContract(verifier, text, options = {}) {
  checkOptions(options, ['code', 'methods']);
  const address = verifier.address(text);
  const found = await verifier.read(`contracts/${address}`, { address }, check.contract);
  const { code, keeper, verifiedAt } = found;
  ensure(
    options.code === undefined || options.code === code,
    `The contract now runs the code ${code}. Review it again.`,
    'contract.changed',
  );
  /** @type {readonly any[]} */
  const methods = options.methods ?? found.methods ?? [];
  ensure(Array.isArray(methods), 'methods must be an array.');

  /** @type {(name: string, values: readonly unknown[]) => {type: string, value: string}[]} */
  function argumentsOf(name, values) {
    const method = methods.find((each) => each?.name === name);
    const names = methods.map((each) => each?.name).join(', ') || 'none';
    ensure(
      Array.isArray(method?.arguments),
      `The contract has no method ${name}. It has: ${names}.`,
    );
    const fields = [...method.arguments];
    ensure(
      Array.isArray(values) && values.length <= fields.length,
      `${name} takes the arguments [${fields.map(({ label }) => label).join(', ')}].`,
    );
    return fields.map((field, index) => ({
      type: field.type,
      value: argumentText(verifier, field, values[index]),
    }));
  }

  return {
    address,
    code,
    keeper,
    verifiedAt,
    unverified: { methods: found.methods ?? [] },
    async query(method, values = [], options = {}) {
      checkOptions(options, ['caller', 'payments']);
      const body = JSON.stringify({
        method,
        arguments: argumentsOf(method, values).map(({ value }) => value),
        payments: checkedPayments(options.payments ?? []),
        caller: options.caller === undefined ? undefined : verifier.address(options.caller),
      });
      const path = `contracts/${address}/query`;
      return verifier.fromThisChain(
        verifier.client.node.post(path, body, {}, 'json').then(resultOf),
      );
    },
    action(method, values = [], options = {}) {
      checkOptions(options, ['payments', 'depositMax']);
      return {
        type: 'callContract',
        contract: address,
        code,
        method,
        arguments: argumentBytes(argumentsOf(method, values)),
        payments: checkedPayments(options.payments ?? []),
        depositMax: `${unsigned('depositMax', options.depositMax ?? DEPOSIT_MAX)}`,
      };
    },
  };
}
