// Generates TypeScript declarations from the subset of OpenAPI that a node's description uses.

import { PROVEN } from './src/proven.js';

/** @typedef {Record<string, any>} Schema */

/** Counters and times that the chain itself advances, so they never reach 2^53. */
const CHAIN_NUMBER = /^(height|epoch|index|id|proposal|motion|ratifies|timeMs|snapshot|\w+Height)$/;
/** A schema that has only such numbers. */
const CHAIN_SCHEMA = 'MotionWait';
/** Schemas whose numbers a user chooses. */
const USER_SCHEMA = /^(Action|Condition|Schedule|Tranche|Origin|Intent|Written)/;

/** @param {string} name */
const identifier = (name) => name.replace(/\W/g, '_');
/** @param {string} [text] */
const comment = (text) => (text ? `/** ${text.replaceAll('*/', '* /')} */\n` : '');
/** @param {string[]} members */
const block = (members) => `{\n${members.join('\n').replace(/^/gm, '  ')}\n}`;

/** @type {(name: string, type: string, isRequired: boolean, description?: string) => string} */
const member = (name, type, isRequired, description) =>
  `${comment(description)}${JSON.stringify(name)}${isRequired ? '' : '?'}: ${type};`;

/** @param {Schema} schema */
const referenced = ({ $ref }) => $ref.split('/').at(-1);

/**
 * @param {Schema} schema
 * @param {string} [owner] the name of the schema that contains it
 * @param {string} [field] its name there
 * @returns {string}
 */
function typeOf(schema, owner = '', field = '') {
  const { $ref, type, properties, required = [], allOf, oneOf = schema.anyOf } = schema;
  /** @param {Schema} part */
  const inner = (part) => typeOf(part, owner, field);
  if ($ref) {
    const isSafe = owner === CHAIN_SCHEMA || (CHAIN_NUMBER.test(field) && !USER_SCHEMA.test(owner));
    return isSafe && referenced(schema) === 'Number' ? 'number' : identifier(referenced(schema));
  }
  // The SDK encodes actions itself, from any exact integer.
  if (owner.startsWith('Written') && /^\^\(?\[0-9\]/.test(schema.pattern)) {
    return 'string | number | bigint';
  }
  if ('const' in schema) return JSON.stringify(schema.const);
  if (schema.enum) return [...schema.enum].map((value) => JSON.stringify(value)).join(' | ');
  if (oneOf) return `(${oneOf.map(inner).join(' | ')})`;
  if (allOf) return `(${allOf.map(inner).join(' & ')})`;
  if (type === 'array') return `Array<${inner(schema.items)}>`;
  if (type === 'integer') return 'number';
  if (type !== 'object') return type ?? 'unknown';
  if (!properties) return `{ [key: string]: ${typeOf(schema.additionalProperties || {})} }`;
  return block(
    Object.entries(properties).map(([name, part]) =>
      member(name, typeOf(part, owner, name), required.includes(name), part.description),
    ),
  );
}

/**
 * The members of a verified result, and those of its `unverified`.
 * @param {Schema} schemas
 * @param {string} owner
 * @param {import('./src/proven.js').Proven} proven
 * @returns {{verified: string[], unverified: string[]}}
 */
function partition(schemas, owner, proven) {
  const { properties, required } = schemas[owner];
  const [verified, unverified] = /** @type {string[][]} */ ([[], []]);
  for (const [name, field] of Object.entries(properties)) {
    const [type, isRequired] = [typeOf(field, owner, name), required.includes(name)];
    const rule = proven[name];
    if (typeof rule === 'object') {
      const parts = partition(schemas, referenced(field), rule);
      verified.push(member(name, block(parts.verified), isRequired));
      unverified.push(member(name, block(parts.unverified), isRequired));
    } else {
      const declared = member(name, type, isRequired, field.description);
      if (rule) verified.push(declared);
      if (rule !== true) unverified.push(declared);
    }
  }
  return { verified, unverified };
}

/** @type {(schemas: Schema, name: keyof typeof PROVEN) => string} */
function verifiedType(schemas, name) {
  const { verified, unverified } = partition(schemas, name, PROVEN[name]);
  const rest = member('unverified', block(unverified), true, 'The fields that no proof covers.');
  return `export type Verified${name} = ${block([...verified, rest])};`;
}

/** @param {Schema} parameter */
function parameterOf({ name, schema, required, description }) {
  const type = schema.enum ? typeOf(schema) : 'string | number | bigint';
  return member(name, type, required, description);
}

/** @param {{paths: Schema, components: {schemas: Schema}}} description */
export function declarations({ paths, components }) {
  const types = Object.entries(components.schemas).map(
    ([name, schema]) =>
      `${comment(schema.description)}export type ${identifier(name)} = ${typeOf(schema, name)};`,
  );
  types.push(
    verifiedType(components.schemas, 'Account'),
    verifiedType(components.schemas, 'Proposal'),
  );
  const routes = Object.entries(paths).flatMap(([path, { get }]) => {
    const schema = get?.responses[200]?.content?.['application/json']?.schema;
    if (!schema || !path.startsWith('/v1/')) return [];
    const parameters = [...(get.parameters ?? [])].filter((each) => each.in !== 'header');
    const route = block([
      member('parameters', block(parameters.map(parameterOf)), true),
      member('response', typeOf(schema), true),
    ]);
    return [member(path, route, true, get.summary)];
  });
  const heading = '// Generated from /v1/openapi.json.';
  return [heading, ...types, `export interface Routes ${block(routes)}`].join('\n\n');
}
