import assert from 'node:assert/strict';
import test from 'node:test';
import { fullText, markup, module } from '../support/app.mjs';

const { parseMarkdown } = await module('client/text/markdown');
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
  ['***a*** `*b*` \\*c\\*', 'paragraph(strong(emphasis(a)) code(*b*) *c*)'],
  ['- a\n  - b\n- c', 'list(item(paragraph(a)list(item(paragraph(b))))item(paragraph(c)))'],
  ['3. a\n\n7. b', 'orderedList(item3(paragraph(a))item7(paragraph(b)))'],
  ['|a|\n|-:|\n|b\\|c|extra|', 'table(row(header(a))row(cell(b|c)cell(extra)))'],
  ['```js\n# a\n```\n```\nopen', 'codeBlock(# a)codeBlock(open)'],
  ['![a](https://a.test/x_(y)) https://b.test.', 'paragraph(link(a) link().)'],
]) {
  test(`parses ${JSON.stringify(source)}`, () => {
    assert.equal(outline(parseMarkdown(source)), expected);
  });
}

for (const source of [
  '2*3*4 a_b_c **open',
  '<img src=x><!-- hidden -->',
  '[a](javascript:alert(1))',
  '[a](data:text/html,x)',
  '[a](http://a.test)',
  '[a](#/do/send)',
  '[a](//a.test)',
  '[a](https://good.test@evil.test)',
  'https://good.test@evil.test',
]) {
  test(`stays text: ${source}`, () => {
    assert.equal(outline(parseMarkdown(source)), `paragraph(${source})`);
  });
}

test('a link shows its real host, and the text is labelled as unverified', () => {
  const shown = proposalText('[apple.test\u202e](https://\u0430pple.test:8/)');
  assert.match(fullText(shown), /not verified.*apple.test�xn--pple-43d.test:8/);
  assert.match(markup(shown), /rel="noopener noreferrer/);
});

test('pathological input takes bounded time, depth and space', () => {
  for (const unit of [
    '*',
    ' *a',
    ' **a _b',
    '[',
    '[a](',
    '[a](()',
    '`',
    '- ',
    '- a\n',
    '|',
    '|-\n',
    ' ',
    '\t',
    '\\',
    'https://',
  ]) {
    const start = process.cpuUsage();
    const tree = parseMarkdown(`${unit.repeat(49_000 / unit.length)}x`);
    assert.ok(process.cpuUsage(start).user < 1e6, unit);
    assert.ok(depth(tree) <= 20, unit);
    assert.ok(outline(tree).length < 200_000, unit);
  }
});
