// Parses the Markdown subset of proposal descriptions. Unsupported syntax stays visible as text.
// The input is untrusted: nesting and look-ahead are bounded, so parsing takes linear time.

/**
 * @typedef {object} Element
 * @property {string} type
 * @property {Content[]} children
 * @property {URL} [url] of a link
 * @property {string} [number] of an ordered list's item, as written
 * @property {string} [align] of a table cell
 */
/** @typedef {Element | string} Content */
/** @typedef {[block: Element, nextLine: number]} Parsed */

const DEPTH_MAX = 4;
/** Longer than any description that the chain accepts. */
const LENGTH_MAX = 65_536;
const NODES_MAX = 10_000;

const FENCE = /^ {0,3}```[\w+-]{0,20}$/;
const HEADING = /^(#{1,6}) (.+)/s;
const ITEM = /^( {0,3})(?:[-*+]|(\d{1,4})[.)]) /;
const INLINE = new RegExp(
  [
    /\\(?<escaped>[!-/:-@[-`{-~])/,
    /`(?<code>[^`\n]+)`/,
    /!?\[(?<label>[^[\]]{1,300})\]\((?<target>(?:[^\s()]|\([^\s()]*\)){1,2000})\)/,
    /\b(?<bare>https:\/\/[^\s<>]{0,2000}[^\s<>.,;:!?)'"*_])/,
    // Never inside a word or a number, where `2*3*4` would read as 234.
    /(?<![\w*])(?<mark>\*{1,3}|_{1,3})(?![\s*_])(?<text>.{0,500}?[^\s*\\])\k<mark>(?![\w*])/,
  ]
    .map(({ source }) => source)
    .join('|'),
  'gs',
);

/** @type {(type: string, children: Content[]) => Element} */
const element = (type, children) => ({ type, children });

/** @type {(nodes: Content[]) => number} */
const size = (nodes) =>
  nodes.reduce((sum, node) => sum + 1 + (typeof node === 'string' ? 0 : size(node.children)), 0);

/**
 * @param {string} source
 * @returns {Element[]} one plain paragraph if the text is too long or complex to format
 */
export function parseMarkdown(source) {
  const plain = [element('paragraph', [source])];
  if (source.length > LENGTH_MAX) return plain;
  const lines = source.split(/\r\n?|\n/).map((line) => line.replaceAll('\t', '    ').trimEnd());
  const parsed = blocks(lines, 0);
  return size(parsed) > NODES_MAX ? plain : parsed;
}

/** @type {(lines: string[], depth: number) => Element[]} */
function blocks(lines, depth) {
  if (depth > DEPTH_MAX) return [element('paragraph', [lines.join('\n')])];
  const found = [];
  for (let at = 0; at < lines.length; ) {
    if (!lines[at]) {
      at += 1;
      continue;
    }
    const [block, next] = parserAt(lines, at)(lines, at, depth);
    found.push(block);
    at = next;
  }
  return found;
}

/** @type {(lines: string[], at: number) => typeof listBlock} */
function parserAt(lines, at) {
  if (FENCE.test(lines[at])) return codeBlock;
  if (HEADING.test(lines[at])) return headingBlock;
  if (ITEM.test(lines[at])) return listBlock;
  const isTable =
    lines[at].includes('|') &&
    lines[at + 1]?.includes('|') &&
    cells(lines[at + 1]).every((cell) => /^:?-+:?$/.test(cell));
  return isTable ? tableBlock : paragraphBlock;
}

/**
 * @param {string[]} lines
 * @param {number} from
 * @param {(line: string, at: number) => boolean} fits
 */
function skipWhile(lines, from, fits) {
  let at = from;
  while (at < lines.length && fits(lines[at], at)) at += 1;
  return at;
}

/** @type {(lines: string[], at: number) => Parsed} */
function codeBlock(lines, at) {
  const end = skipWhile(lines, at + 1, (line) => line.trim() !== '```');
  return [element('codeBlock', [lines.slice(at + 1, end).join('\n')]), end + 1];
}

/** @type {(lines: string[], at: number) => Parsed} */
function headingBlock(lines, at) {
  const [, marks, text] = HEADING.exec(lines[at]) ?? [];
  return [element(marks.length > 2 ? 'subheading' : 'heading', inline(text)), at + 1];
}

/** @type {(lines: string[], start: number, depth: number) => Parsed} */
function listBlock(lines, start, depth) {
  const isOrdered = Boolean(ITEM.exec(lines[start])?.[2]);
  const items = [];
  let at = start;
  while (at < lines.length) {
    const [marker, indent, number] = ITEM.exec(lines[at]) ?? [];
    if (!marker || Boolean(number) !== isOrdered) break;
    const end = skipWhile(lines, at + 1, (line) => !line || line.startsWith(`${indent}  `));
    const rest = lines
      .slice(at + 1, end)
      .map((line) => line.slice(Math.min(marker.length, line.search(/[^ ]|$/))));
    const children = blocks([lines[at].slice(marker.length), ...rest], depth + 1);
    items.push({ type: 'item', children, number });
    at = end;
  }
  return [element(isOrdered ? 'orderedList' : 'list', items), at];
}

/** @param {string} line */
const cells = (line) =>
  line
    .trim()
    .replace(/^\||(?<!\\)\|$/g, '')
    .split(/(?<!\\)\|/)
    .map((cell) => cell.trim());

/**
 * Rows keep exactly their own cells: dropping hides text, and padding multiplies the output.
 * @type {(lines: string[], at: number) => Parsed}
 */
function tableBlock(lines, at) {
  const end = skipWhile(lines, at + 2, (line) => line.includes('|'));
  const aligns = cells(lines[at + 1]).map((rule) => {
    if (!rule.endsWith(':')) return 'start';
    return rule.startsWith(':') ? 'center' : 'end';
  });
  /** @type {(type: string, line: string) => Element} */
  const row = (type, line) =>
    element(
      'row',
      cells(line).map((cell, index) => ({ type, children: inline(cell), align: aligns[index] })),
    );
  const body = lines.slice(at + 2, end).map((line) => row('cell', line));
  return [element('table', [row('header', lines[at]), ...body]), end];
}

/** @type {(lines: string[], at: number) => Parsed} */
function paragraphBlock(lines, at) {
  const end = skipWhile(
    lines,
    at + 1,
    (line, next) => line !== '' && parserAt(lines, next) === paragraphBlock,
  );
  return [element('paragraph', inline(lines.slice(at, end).join('\n'))), end];
}

/** @type {(text: string, depth?: number) => Content[]} */
function inline(text, depth = 0) {
  if (depth >= DEPTH_MAX) return [text];
  const found = [];
  let at = 0;
  for (const match of text.matchAll(INLINE)) {
    found.push(text.slice(at, match.index), span(match.groups ?? {}, depth) ?? match[0]);
    at = match.index + match[0].length;
  }
  return [...found, text.slice(at)].filter(Boolean);
}

/** @type {(groups: Record<string, string>, depth: number) => Content | null} */
function span({ escaped, code, label, target, bare, mark, text }, depth) {
  if (escaped) return escaped;
  if (code) return element('code', [code]);
  if (!mark) return httpsLink(target ?? bare, label);
  const inner = element(mark.length === 2 ? 'strong' : 'emphasis', inline(text, depth + 1));
  return mark.length === 3 ? element('strong', [inner]) : inner;
}

/** @type {(target: string, label?: string) => Element | null} */
function httpsLink(target, label) {
  if (!URL.canParse(target)) return null;
  const url = new URL(target);
  // Credentials can make one host look like another.
  if (url.protocol !== 'https:' || url.username || url.password) return null;
  return { type: 'link', url, children: label ? [label] : [] };
}
