// Generates TypeScript declarations from the subset of OpenAPI that a node's description uses.

/** @typedef {Record<string, any>} Schema */

/** @param {string} name */
const identifier = (name) => name.replace(/\W/g, '_');
/** @param {string} [text] */
const comment = (text) => (text ? `/** ${text.replaceAll('*/', '* /')} */\n` : '');
/** @param {string[]} members */
const block = (members) => `{\n${members.join('\n').replace(/^/gm, '  ')}\n}`;

/** @type {(name: string, type: string, isRequired: boolean, description?: string) => string} */
const member = (name, type, isRequired, description) =>
  `${comment(description)}${JSON.stringify(name)}${isRequired ? '' : '?'}: ${type};`;

/** @type {(schema: Schema) => string} */
function typeOf(schema) {
  const { $ref, type, properties, required = [], allOf, oneOf = schema.anyOf } = schema;
  if ($ref) return identifier($ref.split('/').at(-1));
  if ('const' in schema) return JSON.stringify(schema.const);
  if (schema.enum) return [...schema.enum].map((value) => JSON.stringify(value)).join(' | ');
  if (oneOf) return `(${oneOf.map(typeOf).join(' | ')})`;
  if (allOf) return `(${allOf.map(typeOf).join(' & ')})`;
  if (type === 'array') return `Array<${typeOf(schema.items)}>`;
  if (type === 'integer') return 'number';
  if (type !== 'object') return type ?? 'unknown';
  if (!properties) return `{ [key: string]: ${typeOf(schema.additionalProperties || {})} }`;
  return block(
    Object.entries(properties).map(([name, field]) =>
      member(name, typeOf(field), required.includes(name), field.description),
    ),
  );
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
      `${comment(schema.description)}export type ${identifier(name)} = ${typeOf(schema)};`,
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
