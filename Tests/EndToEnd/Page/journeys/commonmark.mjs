// commonmark.mjs [FILE]...: compares the Markdown parser with cmark-gfm, GitHub's CommonMark
// implementation, on generated texts or on the given files.

import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { parseMarkdown } from '../../../../Sources/Client/WebApp/www/js/model/text/markdown.js';

const TEXTS = 10_000;
const TAGS = {
  heading: 'h2',
  subheading: 'h3',
  emphasis: 'em',
  strong: 'strong',
  struck: 'del',
  code: 'code',
  codeBlock: 'pre',
  quote: 'blockquote',
  list: 'ul',
  orderedList: 'ol',
  item: 'li',
  table: 'table',
  row: 'tr',
  header: 'th',
  cell: 'td',
  paragraph: 'p',
};
const ENTITIES = { amp: '&', lt: '<', gt: '>', quot: '"' };

/** The HTML of a node, without the text that only Althing shows. */
function toHTML(node) {
  if (typeof node === 'string') return node;
  if (['aside', 'definition', 'frontMatter'].includes(node.type)) return '';
  if (node.type === 'rule') return '<hr />';
  const [tag, content] = [TAGS[node.type], node.children.map(toHTML).join('')];
  if (node.url) return `<a href="${node.url}">${content || node.url}</a>`;
  return tag ? `<${tag}>${content}</${tag}>` : content;
}

/** Althing has two heading sizes, and keeps every line break. */
const reference = (input) =>
  execFileSync('cmark-gfm', '--unsafe -e table -e strikethrough -e autolink'.split(' '), { input })
    .toString()
    .replace(/ (start|title|class|align)="[^"]*"|<br \/>|<\/?t(head|body)>/g, '')
    .replace(/(?<=<pre>)<code>|<\/code>(?=<\/pre>)/g, '')
    .replace(/(<\/?h)(\d)/g, (_, tag, level) => tag + (level > 2 ? 3 : 2))
    .replace(
      /<img src="(.*?)" alt="(.*?)" \/>/g,
      (_, to, alt) => `<a href="${to}">${alt || to}</a>`,
    )
    .replace(/&(amp|lt|gt|quot);/g, (_, name) => ENTITIES[name])
    .replace(/(?<=href=")[^"]+/g, (url) => (URL.canParse(url) ? new URL(url).href : url));

/** Ignores the amount of white space, and whether a list is tight. */
const comparable = (html) =>
  html
    .replace(/<\/p>\s*<p>/g, '¶')
    .replace(/<\/?p>/g, '')
    .replace(/\s+/g, ' ')
    .replace(/ ?(<\/?(h\d|hr \/|pre|blockquote|[uo]l|li|t\w+)>) ?/g, '$1')
    .trim();

let seed = Number(process.env.SEED ?? 1);
function below(limit) {
  seed = (seed * 48_271) % 2_147_483_647;
  return seed % limit;
}
const pick = (items) => items[below(items.length)];
const some = (max, make) => Array.from({ length: below(max + 1) }, make).join('');

// These avoid the deliberate differences, which markdown.test.mjs covers, and unpaired backticks,
// after which cmark-gfm 0.29 misses code spans.
const MARGINS = ['> ', '>', '- ', '* ', '1. ', '2) ', ' ', '  ', '    ', '\t'];
const LINES = [
  '',
  '',
  '---',
  '===',
  '* * *',
  '~~~',
  '~~~ js',
  '~~~~',
  '\n```\n*é*\n```',
  '\n|é|*é*|\n|-|-:|\n|`é`|é\\|é|\n',
  '# é',
  '### é #',
  '-',
];
const SPANS = [
  ...'é|é|ü é| | |.|"|(|)|*|*|**|***|_|__|\\*|\\[|[|]| `é*` | `` é`é `` | ~~é~~ '.split('|'),
  ...' [ref] | [é][REF] | [ref][] |[*é](https://a.test/x_(y))|[_é_](<https://a.test/> "é")'.split(
    '|',
  ),
  '<https://a.test/_a_>',
];
const line = () =>
  some(2, () => pick(MARGINS)) + (below(3) ? `${some(9, () => pick(SPANS))}é` : pick(LINES));
const generated = () =>
  `[ref]: https://b.test/\n\n${some(7, () => `${line().replace(/[ \t]+$/, '')}\n`)}`;

const files = process.argv.slice(2);
const texts = files.length
  ? files.map((file) => readFileSync(file, 'utf8'))
  : Array.from({ length: TEXTS }, generated);
let failures = 0;
for (const [at, text] of texts.entries()) {
  const own = comparable(parseMarkdown(text).map(toHTML).join(''));
  const expected = comparable(reference(text.replace(/^--- *\r?\n.*?\n--- *\r?\n/s, '')));
  if (own === expected) continue;
  failures += 1;
  const start = Math.max(
    0,
    own.split('').findIndex((each, index) => each !== expected[index]) - 40,
  );
  const excerpts = [own, expected].map((html) => html.slice(start, start + 120));
  console.log([files[at] ?? JSON.stringify(text), ...excerpts].join('\n  '));
}
assert.equal(failures, 0, `${failures} of ${texts.length} texts differ`);
console.log(`${texts.length} texts agree with cmark-gfm`);
