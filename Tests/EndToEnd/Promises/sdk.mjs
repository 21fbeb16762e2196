// sdk.mjs TYPESCRIPT PACKAGE: prints the exports of an unpacked SDK as JSON, each with its members.
import { readdirSync, readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';

const [compiler, directory] = process.argv.slice(2);
const ts = createRequire(import.meta.url)(compiler);
const entry = JSON.parse(readFileSync(join(directory, 'package.json'), 'utf8')).exports['.'];
const types = join(directory, entry.types);
const program = ts.createProgram([types], { strict: true, module: ts.ModuleKind.NodeNext });
const checker = program.getTypeChecker();

const isOptional = (symbol) => symbol.flags & ts.SymbolFlags.Optional;

/** Only the SDK's own members, so not those of `string` or `Error`. */
function members(type) {
  if (type.isUnion()) return type.types.flatMap(members);
  if (type.isStringLiteral()) return [JSON.stringify(type.value)];
  const own = (symbol) =>
    symbol.declarations?.some((each) => each.getSourceFile().fileName.startsWith(directory));
  // Tagged variants stay apart, so that one action's field cannot hide another's loss.
  const tag = type.getProperty('type');
  const variant = (tag && checker.getTypeOfSymbol(tag).value) || '';
  return type
    .getProperties()
    .filter(own)
    .map((symbol) => `${variant}.${symbol.name}${isOptional(symbol) ? '?' : ''}`);
}

const found = { values: Object.keys(await import(join(directory, entry.default))) };
const module = checker.getSymbolAtLocation(program.getSourceFile(types));
for (const symbol of checker.getExportsOfModule(module)) {
  found[`declaration ${symbol.name}`] = members(checker.getDeclaredTypeOfSymbol(symbol));
}
// The codes that the manual names and the scripts contain.
const read = (file) => readFileSync(join(directory, file), 'utf8');
const scripts = readdirSync(directory, { recursive: true }).filter((file) => file.endsWith('.js'));
const text = scripts.map(read).join().replaceAll('"', "'");
found['error codes'] = [...read('README.md').matchAll(/`([a-z]+\.[a-z_]+)`/g)]
  .map((match) => match[1])
  .filter((code) => text.includes(`'${code}'`));
console.log(JSON.stringify(found));
