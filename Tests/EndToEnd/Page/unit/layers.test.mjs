// The module structure. This file must not import app.mjs, which installs browser globals.

import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import test from 'node:test';

/** A module may import from its own layer and from earlier ones. */
const LAYERS = ['client', 'model', 'components', 'screens', 'app.js', 'load-failure.js'];
/** Each module takes a request on every visit, even if the browser has cached it. */
const MODULES_PER_SCREEN_MAX = 76;

const root = new URL('../../../../Sources/Client/PageFiles/www/js/', import.meta.url);
const listing = (path) =>
  readdirSync(new URL(path, root), { recursive: true }).map((name) => path + name);
// `client` is a link, which only some versions of Node.js follow.
const files = [...new Set([...listing(''), ...listing('client/')])].filter((name) =>
  name.endsWith('.js'),
);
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
  for (const file of files) {
    const count = dependencies('app.js', file).add('app.js').add(file).size;
    assert.ok(count <= MODULES_PER_SCREEN_MAX, `${file} loads ${count} modules`);
  }
});
