import assert from 'node:assert/strict';
import test from 'node:test';
import { fullText, markup, module } from '../support/app.mjs';

const { parseMarkdown } = await module('model/text/markdown');
const { proposalText } = await module('components/markdown');

const outline = (nodes) =>
  nodes
    .map((node) =>
      node.type ? `${node.type}${node.number ?? ''}(${outline(node.children)})` : node,
    )
    .join('');
const depth = (nodes = []) =>
  nodes.reduce((max, node) => Math.max(max, 1 + depth(node.children)), 0);

for (const [source, expected] of [
  ['# a\r\n### b\nc\nd\n\ne', 'heading(a)subheading(b)paragraph(c\nd)paragraph(e)'],
  ['*a **b** c* __d__', 'paragraph(emphasis(a strong(b) c) strong(d))'],
  ['***a*** `*b*` \\*c\\*', 'paragraph(emphasis(strong(a)) code(*b*) *c*)'],
  ['- a\n  - b\n- c', 'list(item(paragraph(a)list(item(paragraph(b))))item(paragraph(c)))'],
  ['3. a\n\n7. b', 'orderedList(item3(paragraph(a))item7(paragraph(b)))'],
  ['|a|\n|-:|\n|b\\|c|extra|\nd', 'table(row(header(a))row(cell(b|c)cell(extra)))paragraph(d)'],
  ['```js\n# a\n```\n```\nopen', 'codeBlock(aside(js\n)# a)codeBlock(open)'],
  [
    '\ufeff---\nid: 1\nby:\n- a\n---\nb',
    'frontMatter(paragraph(strong(id:) 1)paragraph(strong(by:)\n- a))paragraph(b)',
  ],
  ['> a\nb\n> > c', 'quote(paragraph(a\nb)quote(paragraph(c)))'],
  ['a\n===\n***\n    *b*', 'heading(a)rule()codeBlock(*b*)'],
  ['**a**b ~~c~~ ``d`e``', 'paragraph(strong(a)b struck(c) code(d`e))'],
  [
    '[**a**](https://a.test "b") <https://a.test>',
    'paragraph(group(link(strong(a))aside( "b")) link(https://a.test))',
  ],
  ['[a][B]\n\n[b]: https://a.test', 'paragraph(link(a))definition([b]: link(https://a.test))'],
  [
    '[![a](https://a.test)](https://b.test)',
    'paragraph(group(link(a)aside( (link(https://b.test)))))',
  ],
  ['![a](https://a.test/x_(y)) https://b.test.', 'paragraph(link(a) link(https://b.test).)'],
]) {
  test(`parses ${JSON.stringify(source)}`, () => {
    assert.equal(outline(parseMarkdown(source)), expected);
  });
}

for (const source of [
  '2*3*4 a_b_c **open',
  '2**3**4 a*b*c ~5 to ~6 &#x202e;',
  '<img src=x><!-- hidden -->',
  'https://good.test@evil.test',
]) {
  test(`stays text: ${source}`, () => {
    assert.equal(outline(parseMarkdown(source)), `paragraph(${source})`);
  });
}

for (const target of [
  'javascript:alert(1)',
  'data:text/html,x',
  'http://a.test',
  '#/do/send',
  '//a.test',
  'https://good.test@evil.test',
]) {
  test(`is shown, but never linked: ${target}`, () => {
    for (const source of [
      `[a](${target})`,
      `![a](<${target}>)`,
      `[a]\n\n[a]: ${target}`,
      `<${target}>`,
    ]) {
      assert.ok(fullText(proposalText(source)).includes(target), source);
      assert.doesNotMatch(markup(proposalText(source)), /<a |<img/);
    }
  });
}

test('no word is hidden, whatever markup surrounds it', () => {
  const marks =
    '\n,\n\n, ,---\n,: ,```,~~,> ,- ,# ,|,\n|-|\n,*,_,[,![,],]: ,](,), ",",<!--,\\'.split(',');
  let seed = 1;
  for (let round = 0; round < 2_000; round += 1) {
    const source = Array.from({ length: 30 }, (_, at) => {
      seed = (seed * 48_271) % 2_147_483_647;
      return marks[seed % (marks.length + 9)] ?? `w${at}x`;
    }).join('');
    assert.deepEqual(
      fullText(proposalText(source)).match(/w\d+x/g),
      source.match(/w\d+x/g),
      source,
    );
  }
});

test('a link shows its real host, and the text is labelled as unverified', () => {
  const shown = proposalText('[apple.test\u202e](https://\u0430pple.test:8/)');
  assert.match(fullText(shown), /not verified.*apple.test�xn--pple-43d.test:8/);
  assert.match(markup(shown), /rel="noopener noreferrer/);
});

test('a URL is shown as it was signed', () => {
  const url = 'https://a.test/pay-5000/../x';
  for (const source of [url, `<${url}>`, `[a]: ${url}`, `[](${url})`, `[![a](${url}y)](${url})`])
    assert.ok(fullText(proposalText(source)).includes(url), source);
});

const ideographs = (length) =>
  String.fromCharCode(...Array.from({ length }, (_, at) => 0x4e00 + at));

test('references share one parsed URL, and an overlong host is not linked', () => {
  const [first, , second] = parseMarkdown('[a] [a]\n\n[a]: https://a.test')[0].children;
  assert.ok(first.url && first.url === second.url);
  for (const host of ['a'.repeat(254), ideographs(200)])
    assert.doesNotMatch(markup(proposalText(`https://${host}.test`)), /<a /);
});

/** Each is a prefix, then units that fill equal parts of the text. */
const HOSTILE = [
  ...'*, *a, **a _b,[,[a](,[a]((),`,- ,- a\n,|,|-\n, ,\t,\\,https://'
    .split(',')
    .map((unit) => ['', unit]),
  ...'>,> a\n,[a](<,[a](b ",[a](b (,[a](\\),<https:,https://(,`a``, #'
    .split(',')
    .map((unit) => ['', unit]),
  ['', '*a **a ', ' a** a*'],
  ['', '_a ', 'a* '],
  ['a**b', 'c* '],
  ['', '[', ']'],
  ['', '![', '](a)'],
  ['[a](', ' '],
  ['[a]: b', ' '],
  ['---\n', 'a: b\n'],
  [`[a]: https://a.test/${'a'.repeat(1_900)}\n\n`, '[a] '],
  [`[a]: https://${ideographs(1_900)}.test\n\n`, '[a] '],
  [`[a]: https://a.test/${'a'.repeat(1_900)}\n\n`, '[][a] and more text '],
];

test('pathological input takes bounded time, depth and space', () => {
  for (const [prefix, ...units] of HOSTILE) {
    const parts = units.map((unit) => unit.repeat(49_000 / units.length / unit.length));
    const start = process.cpuUsage();
    const tree = parseMarkdown(`${prefix}${parts.join('')}x`);
    assert.ok(process.cpuUsage(start).user < 1e6, units.join());
    assert.ok(depth(tree) <= 20, units.join());
    assert.ok(outline(tree).length < 200_000, units.join());
  }
});
