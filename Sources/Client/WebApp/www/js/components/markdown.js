// Renders a proposal's description. The text only fills the slots of these fixed templates, inside
// a labelled frame, so it cannot become markup or pass for the app's verified content.

import { parseMarkdown } from '../model/text/markdown.js';
import { html } from './dom.js';

/** @typedef {import('../model/text/markdown.js').Element} Element */

/** @type {Record<string, (content: unknown[], element: Element) => unknown>} */
const TEMPLATES = {
  paragraph: (content) => html`<p dir="auto">${content}</p>`,
  heading: (content) => html`<h3 dir="auto">${content}</h3>`,
  subheading: (content) => html`<h3 class="soft" dir="auto">${content}</h3>`,
  quote: (content) => html`<blockquote>${content}</blockquote>`,
  rule: () => html`<hr>`,
  frontMatter: (content) => html`<div class="soft">${content}</div>`,
  definition: (content) => html`<p class="soft">${content}</p>`,
  aside: (content) => html`<span class="soft">${content}</span>`,
  group: (content) => content,
  struck: (content) => html`<s>${content}</s>`,
  emphasis: (content) => html`<em>${content}</em>`,
  strong: (content) => html`<strong>${content}</strong>`,
  code: (content) => html`<code translate="no">${content}</code>`,
  codeBlock: (content) => html`<pre><code translate="no">${content}</code></pre>`,
  list: (content) => html`<ul>${content}</ul>`,
  orderedList: (content) => html`<ol>${content}</ol>`,
  item: (content, { number }) => html`<li value="${number}">${content}</li>`,
  table: (content) => html`<div class="scroll" tabindex="0"><table>${content}</table></div>`,
  row: (content) => html`<tr>${content}</tr>`,
  header: (content, { align }) => html`<th scope="col" data-align="${align}">${content}</th>`,
  cell: (content, { align }) => html`<td data-align="${align}">${content}</td>`,
  // `URL` writes international hosts in Punycode, which exposes lookalike letters.
  link: (label, { url }) => html`<a href="${url?.href}" target="_blank"
    rel="noopener noreferrer nofollow"><bdi>${label}</bdi><span
    class="host" dir="ltr">${url?.host}</span></a>`,
};

/** @type {(node: Element | string) => unknown} */
const render = (node) =>
  typeof node === 'string' ? node : TEMPLATES[node.type](node.children.map(render), node);

/** Screens redraw with every block, but their text rarely changes. */
let cached = { source: '', content: /** @type {unknown[]} */ ([]) };

/** @param {string} source */
export function proposalText(source) {
  if (cached.source !== source) cached = { source, content: parseMarkdown(source).map(render) };
  return html`<figure class="said"><figcaption><h2>Proposer’s description</h2>
    Its claims and links are not verified.</figcaption>
    <blockquote class="markdown">${cached.content}</blockquote></figure>`;
}
