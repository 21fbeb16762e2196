// The module structure. This file must not import app.mjs, which installs browser globals.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'node:test';

/** A module may import from its own layer and from earlier ones. */
const LAYERS = ['client', 'model', 'components', 'screens', 'app.js', 'load-failure.js'];
/**
 * Each module takes a request on every visit, even if the browser has cached it. The app's limit
 * counts what a screen may load later, too. Every screen loads the client's core.
 */
const MODULES_MAX = { app: 42, core: 24 };
const PARSE = 'for (const text of JSON.parse(fs.readFileSync(0))) new vm.SourceTextModule(text)';

const root = new URL('../../../../Sources/Client/WebApp/www/js/', import.meta.url);
const files = readdirSync(root, { recursive: true }).filter((name) => name.endsWith('.js'));
const layerOf = (file) => LAYERS.indexOf(file.split('/')[0]);
const codeOf = (file) =>
  readFileSync(new URL(file, root), 'utf8').replace(/^\s*(\/\/|\/?\*).*/gm, '');
const imports = new Map(
  files.map((file) => [
    file,
    [...codeOf(file).matchAll(/(?:from|import)[\s(]+'(\.[^']+)'/g)].map(([, path]) =>
      join(dirname(file), path),
    ),
  ]),
);

function dependencies(...entries) {
  const found = new Set(entries.flatMap((file) => imports.get(file)));
  for (const file of found) for (const next of imports.get(file)) found.add(next);
  return found;
}

test('no module imports from a higher layer, or re-exports another', () => {
  assert.ok(dependencies('app.js').has('client/bytes.js'));
  for (const [file, targets] of imports) {
    assert.ok(layerOf(file) >= 0, `${file} belongs to no layer`);
    assert.deepEqual(
      targets.filter((target) => layerOf(target) > layerOf(file)),
      [],
      file,
    );
    if (layerOf(file) > 0)
      assert.doesNotMatch(codeOf(file), /^export (\*|\{[^}]*\}\s+from)/m, file);
  }
});

test('there are no import cycles', () => {
  assert.deepEqual(
    files.filter((file) => dependencies(file).has(file)),
    [],
  );
});

test('the client and the model load without a DOM and never use one', async () => {
  assert.equal(globalThis.document ?? globalThis.window ?? globalThis.location, undefined);
  for (const file of files.filter((each) => layerOf(each) <= 1)) {
    await import(new URL(file, root));
    assert.doesNotMatch(codeOf(file), /\b(document|window)\??\.\w|\blocation\.\w/, file);
  }
});

test('a first visit to any screen loads a bounded number of modules', () => {
  for (const file of files.filter((each) => layerOf(each) > 0)) {
    const all = dependencies('app.js', file).add('app.js').add(file);
    const count = [...all].filter((each) => layerOf(each) > 0).length;
    assert.ok(count <= MODULES_MAX.app, `${file} loads ${count} modules`);
  }
  const core = new Set(['client/index.js']);
  for (const file of core)
    for (const [, path] of codeOf(file).matchAll(/from '(.*)'/g))
      core.add(join(dirname(file), path));
  assert.ok(core.size <= MODULES_MAX.core, `the client loads ${core.size} modules at once`);
});

test('every imported name and every protocol rule exists', async () => {
  const client = await import(new URL('client/index.js', root));
  for (const file of files) {
    for (const [, names] of codeOf(file).matchAll(/import \{([^}]*)\}\s+from '[^']*index.js'/g))
      for (const [name] of names.matchAll(/(?<!as )\b(?!as\b)\w+/g))
        assert.ok(name in client, name);
    for (const [, rule] of codeOf(file).matchAll(/hasRule\([\w.]+, '(\w+)'/g))
      assert.ok(rule in client.RULES, `${file}: mark ${rule} with js in Sources/Schema`);
  }
});

/** A literal that starts with a module's two bytes, or a read that bypasses a generated key. */
const HAND_WRITTEN_KEY = /['"`]0[0-9a-f]00|\b(state|records)\.(bytes\(|(keys|get|amount)\(['"`])/;

test('only generated code spells a state key', () => {
  const sdk = new URL('../../../../Tools/sdk/src/', import.meta.url);
  const sdkFiles = readdirSync(sdk).filter((name) => name.endsWith('.js'));
  for (const file of [...files, ...sdkFiles.map((name) => new URL(name, sdk).href)]) {
    const isGenerated = file === 'client/Generated/state.js';
    assert.equal(HAND_WRITTEN_KEY.test(codeOf(file)), isGenerated, file);
  }
  for (const planted of ["'030000'", '`0400$'.concat('{name}`'), 'state.bytes(prefix + owner)'])
    assert.match(planted, HAND_WRITTEN_KEY);
});

test('no line of a template looks like a comment, which nodes would not serve', () => {
  // The marker is a comment in code, and a syntax error in a template.
  const marked = (source) => source.replace(/^(?=\s*\/[/*])/gm, '/*$'.concat('{*/'));
  const parse = (sources) =>
    execFileSync(process.execPath, ['--experimental-vm-modules', '-e', PARSE], {
      input: JSON.stringify(sources.map(marked)),
      stdio: 'pipe',
    });
  parse(files.map((file) => readFileSync(new URL(file, root), 'utf8')));
  assert.throws(() => parse(['`\n// text\n`']), /SyntaxError/);
});
