// What a first visit of the home page loads stays small: all else comes when it is needed.

import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import test from 'node:test';

const www = new URL('../../Sources/PageFiles/www/', import.meta.url);

test('the home page loads at most 141,000 bytes', () => {
  const files = new Set(['index.html', 'icon.svg', 'style.css', 'js/app.js', 'js/pages/home.js']
    .map((path) => new URL(path, www).href));
  let size = 0;
  // A set is also walked through what is added meanwhile.
  for (const file of files) {
    const bytes = readFileSync(new URL(file));
    size += bytes.length;
    for (const [, path] of String(bytes).matchAll(/(?:from|import) '(\.[^']+)'/g)) {
      files.add(new URL(path, file).href);
    }
  }
  assert.ok(files.has(new URL('js/light/blocks.js', www).href));
  assert.ok(size <= 141_000, `${size} bytes`);
});
