// Parses proposal descriptions: CommonMark, with tables, strikethrough, bare URLs and front matter.
// Voters must see all that was signed, so HTML stays text, and titles, link definitions and info
// strings stay visible. The input is untrusted: parsing takes linear time, and nesting is bounded.

/**
 * @typedef {object} Element
 * @property {string} type an `aside` holds text that CommonMark would hide
 * @property {Content[]} children
 * @property {URL} [url] of a link
 * @property {string} [number] of an ordered list's item, as written
 * @property {string} [align] of a table cell
 */
/** @typedef {Element | string} Content */
/**
 * @typedef {object} Block
 * @property {string} type
 * @property {Block[]} blocks
 * @property {string[]} lines
 * @property {number} indent of an item's content, or of a code fence
 * @property {string} [mark] a list's bullet or delimiter, or a code fence
 * @property {string} [number]
 */
/** @typedef {Map<string, URL | null>} Definitions link targets by label */
/** @typedef {{run: string, unused: number, canOpen: boolean, canClose: boolean}} Delimiter */

const CONTAINERS_MAX = 5;
const DEPTH_MAX = 20;
/** Longer than any description that the chain accepts. */
const LENGTH_MAX = 65_536;
const NODES_MAX = 10_000;
/** References repeat their target. */
const TARGET_LENGTH_MAX = 2_000;

const FRONT_MATTER = /^---\n(\w[\w -]*:.*?)\n---(?:\n|$)/s;
const FENCE = /^( {0,3})(`{3,}(?=[^`]*$)|~{3,}) *(.*)/s;
const HEADING = /^ {0,3}(#{1,6})( .*|$)/s;
const UNDERLINE = /^ {0,3}(?:=+|-+)$/;
const RULE = /^ {0,3}([-*_])(?: *\1){2,}$/;
const QUOTE = /^ {0,3}> ?/;
/** A longer number would not fit in a list's margin. */
const ITEM = /^ {0,3}(?:[-*+]|(\d{1,4})[.)])(?: {1,4}(?! )| |$)/;

const TARGET = /<([^<>\n]*)>|(?!<)((?:\\\S|[^\s()\\]|\((?:\\\S|[^\s()\\])*\))+)/.source;
const TITLE = /("(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|\((?:\\.|[^()\\])*\))/.source;
const DEFINITION = new RegExp(`^ *\\[([^[\\]]+)\\]: *(?:${TARGET})(?: +${TITLE})?$`);
const INLINE_TARGET = new RegExp(`\\(\\s*(?:(?:${TARGET})(?:\\s+${TITLE})?\\s*)?\\)`, 'y');
const REFERENCE = /\[([^[\]]*)\]/y;
const BARE_URL = /https:\/\/(?:[^\s<>()]|\([^\s<>()]*\))*(?<![.,;:!?'"*_~`\\])/y;
/** Punycode takes quadratic time, so a host is bounded before it is parsed. */
const HTTPS_ORIGIN = /^https:\/\/[^\s/\\?#]{1,253}(?:[/?#]|$)/i;
const ESCAPE = /\\([!-/:-@[-`{-~\n])/g;
const TOKEN = /\\[!-/:-@[-`{-~\n]|`+|\*+|_+|~+|!?\[|\]|<https:[^\s<>]*>|https:\/\/|[a-z\d]+|./sy;

/** @type {(type: string, children: Content[]) => Element} */
const element = (type, children) => ({ type, children });

/** @type {(node: Content, depth: number) => number} */
function size(node, depth) {
  if (depth > DEPTH_MAX) return Infinity;
  if (typeof node === 'string') return 1;
  return node.children.reduce((sum, child) => sum + size(child, depth + 1), 1);
}

/**
 * @param {string} source
 * @returns {Element[]} one plain paragraph if the text is too long or complex to format
 */
export function parseMarkdown(source) {
  const plain = [element('paragraph', [source])];
  if (source.length > LENGTH_MAX) return plain;
  const text = source
    .replace(/^\ufeff/, '')
    .split(/\r\n?|\n/)
    .map(normalized)
    .join('\n');
  const [head = '', fields] = FRONT_MATTER.exec(text) ?? [];
  const reader = new BlockReader();
  for (const line of text.slice(head.length).split('\n')) reader.read(line);
  const parsed = reader.open[0].blocks.map((each) => elementOf(each, reader.definitions));
  if (fields) parsed.unshift(frontMatter(fields));
  return size(element('document', parsed), 0) > NODES_MAX ? plain : parsed;
}

/** @param {string} line */
const normalized = (line) =>
  line.trimEnd().replace(/([^\t]*)\t/gy, (_, text) => text + ' '.repeat(4 - (text.length % 4)));

// MARK: Blocks

/** @type {(type: string, fields?: Partial<Block>) => Block} */
const block = (type, fields) => ({ type, blocks: [], lines: [], indent: 0, ...fields });

/** @param {string} line */
const indentOf = (line) => line.search(/[^ ]|$/);

/** @param {string} label */
const labelKey = (label) => label.trim().replace(/\s+/g, ' ').toLowerCase();

/** @type {(container: Block, line: string) => string | null} null if the line is outside it */
function inside({ type, indent, blocks }, line) {
  if (type === 'quote') return QUOTE.test(line) ? line.replace(QUOTE, '') : null;
  return (line ? indentOf(line) >= indent : blocks.length) ? line.slice(indent) : null;
}

/** Follows the CommonMark specification's appendix, "A parsing strategy". */
class BlockReader {
  /** The document, and the quotations and list items around the current line. */
  open = [block('document')];
  /** How many of those the current line continues. */
  depth = 1;
  /** @type {Block | undefined} the block that can take another line */
  leaf;
  /** @type {Definitions} */
  definitions = new Map();

  /** @param {string} whole */
  read(whole) {
    let line = whole;
    for (this.depth = 1; this.depth < this.open.length; this.depth += 1) {
      const rest = inside(this.open[this.depth], line);
      if (rest === null) break;
      line = rest;
    }
    const code = this.continued('codeBlock');
    if (code?.mark) {
      const [, , fence, info] = FENCE.exec(line) ?? [];
      if (fence?.startsWith(code.mark) && !info) this.add();
      else code.lines.push(line.slice(Math.min(code.indent, indentOf(line))));
    } else if (code && (!line || indentOf(line) >= 4)) code.lines.push(line.slice(4));
    else this.readLeaf(this.openContainers(line));
  }

  /** @param {string} type */
  continued(type) {
    return this.depth === this.open.length && this.leaf?.type === type ? this.leaf : undefined;
  }

  /**
   * Closes what the current line does not continue, and starts the next block.
   * @param {Block} [next]
   */
  add(next) {
    this.open.length = this.depth;
    this.leaf = next;
    if (next) this.open[this.depth - 1].blocks.push(next);
  }

  /** @type {(line: string) => string} the line without its markers */
  openContainers(line) {
    const [marker, number] = QUOTE.exec(line) ?? ITEM.exec(line) ?? [];
    if (!marker || this.depth > CONTAINERS_MAX || RULE.test(line)) return line;
    const [mark, rest] = [marker.trim().at(-1), line.slice(marker.length)];
    const indent = marker.length + (rest ? 0 : 1);
    const container = block(mark === '>' ? 'quote' : 'item', { indent, number });
    if (mark === '>') this.add(container);
    else {
      if (this.continued('paragraph') && (!rest || Number(number ?? 1) !== 1)) return line;
      const { blocks } = this.open[this.depth - 1];
      const isNew = blocks.at(-1)?.mark !== mark;
      this.add(isNew ? block(number ? 'orderedList' : 'list', { mark }) : undefined);
      blocks.at(-1)?.blocks.push(container);
    }
    this.depth = this.open.push(container);
    return this.openContainers(rest);
  }

  /** @type {(line: string) => unknown} */
  readLeaf(line) {
    if (!line) return this.add();
    const paragraph = this.continued('paragraph');
    if (paragraph && UNDERLINE.test(line)) return Object.assign(paragraph, { type: 'heading' });
    if (RULE.test(line)) return this.add(block('rule'));
    if (paragraph && startsTable(paragraph.lines.at(-1) ?? '', line)) {
      const lines = [...paragraph.lines.splice(-1), line];
      if (paragraph.lines.length) return this.add(block('table', { lines }));
      return Object.assign(paragraph, { type: 'table', lines });
    }
    const [, margin, mark, info] = FENCE.exec(line) ?? [];
    if (mark) return this.add(block('codeBlock', { mark, indent: margin.length, lines: [info] }));
    const [, level, title] = HEADING.exec(line) ?? [];
    if (level) {
      const lines = [title.replace(/ #+$/, '')];
      return this.add(block(level.length > 2 ? 'subheading' : 'heading', { lines }));
    }
    // A paragraph continues even without its containers' markers.
    if (this.leaf?.type === 'paragraph' || (this.continued('table') && line.includes('|')))
      return this.leaf?.lines.push(line);
    if (indentOf(line) >= 4) return this.add(block('codeBlock', { lines: ['', line.slice(4)] }));
    const [, label = '', bracketed, target] = DEFINITION.exec(line) ?? [];
    const key = labelKey(label);
    if (key && !this.definitions.has(key)) this.definitions.set(key, httpsURL(bracketed ?? target));
    return this.add(block(key ? 'definition' : 'paragraph', { lines: [line] }));
  }
}

/** @type {(block: Block, definitions: Definitions) => Element} */
function elementOf({ type, blocks, lines, number }, definitions) {
  if (type === 'table') return table(lines, definitions);
  if (type === 'definition') return element(type, inline(lines[0]));
  if (type === 'codeBlock') {
    const [info, ...code] = lines;
    const caption = info ? [element('aside', [`${info}\n`])] : [];
    return element(type, [...caption, code.join('\n').trimEnd()]);
  }
  if (lines.length)
    return element(type, inline(lines.map((line) => line.trim()).join('\n'), definitions));
  return { type, number, children: blocks.map((each) => elementOf(each, definitions)) };
}

/** @param {string} fields */
function frontMatter(fields) {
  const entries = fields.split(/\n(?=\w[\w -]*:(?!\/))/).map((entry) => {
    const end = entry.indexOf(':') + 1;
    return [element('strong', [entry.slice(0, end)]), ...inline(entry.slice(end))];
  });
  return element(
    'frontMatter',
    entries.map((entry) => element('paragraph', entry)),
  );
}

/** @param {string} line */
const cells = (line) =>
  line
    .trim()
    .replace(/^\||(?<!\\)\|$/g, '')
    .split(/(?<!\\)\|/)
    .map((cell) => cell.trim());

/** @type {(header: string, rule: string) => boolean} */
const startsTable = (header, rule) =>
  header.includes('|') && rule.includes('|') && cells(rule).every((cell) => /^:?-+:?$/.test(cell));

/**
 * Rows keep exactly their own cells: dropping hides text, and padding multiplies the output.
 * @type {(lines: string[], definitions: Definitions) => Element}
 */
function table([header, rules, ...body], definitions) {
  const aligns = cells(rules).map((rule) => {
    if (!rule.endsWith(':')) return 'start';
    return rule.startsWith(':') ? 'center' : 'end';
  });
  /** @type {(type: string, line: string) => Element} */
  const row = (type, line) =>
    element(
      'row',
      cells(line).map((cell, at) => ({
        type,
        children: inline(cell, definitions),
        align: aligns[at],
      })),
    );
  return element('table', [row('header', header), ...body.map((line) => row('cell', line))]);
}

// MARK: Inlines

/** @type {(pattern: RegExp, text: string, at: number) => string[]} */
function matchAt(pattern, text, at) {
  pattern.lastIndex = at;
  return pattern.exec(text) ?? [];
}

/** @type {(text: string, definitions?: Definitions) => Content[]} */
function inline(text, definitions = new Map()) {
  /** @type {(Content | Delimiter)[]} */
  const found = [];
  /** @type {{start: number, index: number}[]} */
  const brackets = [];
  const lastTicks = new Map([...text.matchAll(/`+/g)].map((run) => [run[0], run.index]));
  let lastLink = -1;
  for (let at = 0; at < text.length; ) {
    const start = at;
    let [token] = matchAt(TOKEN, text, at);
    if (token.startsWith('https:') && !brackets.length) [token] = matchAt(BARE_URL, text, at);
    at += token.length;
    const opener = token === ']' && brackets.pop();
    const tail = opener && linkTail(text, opener.start, at, definitions);
    if (opener && tail) {
      const [bracket, ...label] = found.splice(opener.index);
      found.push(labelledLink(emphasized(label), tail, lastLink >= opener.start));
      if (bracket === '[') brackets.length = 0;
      [lastLink, at] = [start, at + tail.length];
    } else if ((lastTicks.get(token) ?? 0) > start) {
      const length = text.slice(at).search(`(?<!\`)\`{${token.length}}(?!\`)`);
      const code = text.slice(at, at + length).replaceAll('\n', ' ');
      found.push(element('code', [code.replace(/^ (.+) $/s, '$1')]));
      at += length + token.length;
    } else if (/^<?https:/.test(token)) {
      const target = token.replace(/[<>]/g, '');
      const url = httpsURL(target);
      if (url) lastLink = start;
      found.push(url ? { type: 'link', url, children: [target] } : token);
    } else if (/^[*_]|^~~$/.test(token)) found.push(delimiter(token, text[start - 1], text[at]));
    else {
      if (/^!?\[/.test(token)) brackets.push({ start: at, index: found.length });
      found.push(token.replace(ESCAPE, '$1'));
    }
  }
  return emphasized(found);
}

/** @typedef {{length: number, target: string, url: URL | null, title?: string}} LinkTail */

/**
 * Reads the target or reference after the label that begins at `start` and ends before `at`.
 * @type {(text: string, start: number, at: number, definitions: Definitions) => LinkTail | null}
 */
function linkTail(text, start, at, definitions) {
  const [tail, bracketed, bare, title] = matchAt(INLINE_TARGET, text, at);
  const target = bracketed ?? bare ?? '';
  if (tail) return { length: tail.length, target, url: httpsURL(target), title };
  const [reference = '', label] = matchAt(REFERENCE, text, at);
  const url = definitions.get(labelKey(label || (matchAt(REFERENCE, text, start - 1)[1] ?? '')));
  return url ? { length: reference.length, target: reference, url } : null;
}

/**
 * A target that cannot be linked follows its label, as does that of a linked image.
 * @type {(label: Content[], tail: LinkTail, hasLink: boolean) => Element}
 */
function labelledLink(label, { target, url, title }, hasLink) {
  /** @type {Element | null} */
  const link = url && { type: 'link', url, children: hasLink || !label.length ? [target] : label };
  const parts =
    link && !hasLink ? [link] : [...label, element('aside', [' (', link ?? target, ')'])];
  if (title) parts.push(element('aside', [` ${title}`]));
  return link && parts.length === 1 ? link : element('group', parts);
}

/** @type {(target: string) => URL | null} never a label, because parsing drops text like `a/../` */
function httpsURL(target) {
  const text = target.replace(ESCAPE, '$1');
  if (!HTTPS_ORIGIN.test(text) || !URL.canParse(text)) return null;
  const url = new URL(text);
  // Credentials can make one host look like another.
  if (url.username || url.password) return null;
  return HTTPS_ORIGIN.test(url.href) && url.href.length <= TARGET_LENGTH_MAX ? url : null;
}

/** @type {(run: string, before?: string, after?: string) => Delimiter | string} */
function delimiter(run, before = ' ', after = ' ') {
  // Unlike in CommonMark, where `2*3*4` would read as 234.
  if ((run === '*' ? /^[a-z\d]+$/i : /^\d+$/).test(before + after)) return run;
  // A run faces the side with the higher rank: white space, then punctuation, then a word.
  const [left, right] = [before, after].map((each) =>
    /\s/.test(each) ? 0 : /[\p{P}\p{S}]/u.test(each) ? 1 : 2,
  );
  if (left + right === 0 || (left + right === 4 && run[0] === '_')) return run;
  return { run, unused: run.length, canOpen: right >= left, canClose: left >= right };
}

/** @type {(opener: Delimiter, closer: Delimiter) => boolean} CommonMark's rules 9 and 10 */
const isPair = ({ run, canClose }, closer) =>
  run[0] === closer.run[0] &&
  (!(canClose || closer.canOpen) || (run.length + closer.run.length) % 3 > 0 || run.length % 3 < 1);

/** @type {(tokens: (Content | Delimiter)[]) => Content[]} */
function emphasized(tokens) {
  /** @type {(Content | Delimiter)[]} */
  const found = [];
  /** @type {{opener: Delimiter, at: number, end: number}[]} */
  const stack = [];
  /** Where each kind of closer last found no opener, so that no search is repeated. */
  const floors = new Map();
  for (const [at, token] of tokens.entries()) {
    if (typeof token === 'string' || 'type' in token) {
      found.push(token);
      continue;
    }
    const kind = [token.run[0], token.run.length % 3, token.canOpen].join();
    const floor = token.canClose ? (floors.get(kind) ?? 0) : at;
    for (let top = stack.length - 1; token.unused && stack[top]?.at >= floor; top -= 1) {
      const { opener, end } = stack[top];
      while (opener.unused && token.unused && isPair(opener, token)) {
        const count = Math.min(2, opener.unused, token.unused);
        const type = token.run === '~~' ? 'struck' : count === 2 ? 'strong' : 'emphasis';
        found.push(element(type, joined(found.splice(end))));
        opener.unused -= count;
        token.unused -= count;
        stack.length = opener.unused ? top + 1 : top;
      }
    }
    if (!token.unused) continue;
    found.push(token);
    if (token.canClose) floors.set(kind, at);
    if (token.canOpen) stack.push({ opener: token, at, end: found.length });
  }
  return joined(found);
}

/** @type {(tokens: (Content | Delimiter)[]) => Content[]} unpaired delimiters become text */
function joined(tokens) {
  /** @type {Content[]} */
  const nodes = [];
  for (const token of tokens) {
    const node =
      typeof token !== 'string' && 'run' in token ? token.run.slice(0, token.unused) : token;
    if (typeof node === 'string' && typeof nodes.at(-1) === 'string')
      nodes.push(nodes.pop() + node);
    else if (node) nodes.push(node);
  }
  return nodes;
}
