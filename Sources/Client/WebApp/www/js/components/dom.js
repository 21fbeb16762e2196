// Templates of markup: what stands in one is markup, what is put into it is always text.
//
//     html`<a href="${path}" ?hidden="${isEmpty}" @click="${act}">${text}</a>`
//
// A value between tags may be a text, another template, a node, or a list of these. Drawing again
// changes only what is different, so that focus, typed text and opened details stay as they are.

const policy = globalThis.trustedTypes?.createPolicy('althing', { createHTML: (text) => text });
const prepared = new WeakMap();
const drawn = new WeakMap();

export const html = (strings, ...values) => ({ strings, values });

const { strings: soleValue } = html`${null}`;

/**
 * A template that is rendered at every draw, even if a screen builds it only once.
 * @param {() => unknown} render
 */
export const live = (render) => ({ strings: soleValue, get values() { return [render()]; } });

/**
 * Renders the `live` parts of a template without drawing anything.
 * @param {any} value
 */
export function prerender(value) {
  if (Array.isArray(value)) value.forEach(prerender);
  else if (value?.strings) prerender(value.values);
}

/**
 * A template's text, without markup.
 * @type {(value: any) => string}
 */
export function textOf(value) {
  if (Array.isArray(value)) return value.map(textOf).join('');
  if (!value?.strings) return typeof value === 'boolean' ? '' : String(value ?? '');
  return String.raw({ raw: value.strings }, ...value.values.map(textOf)).replace(/<[^>]*>/g, '');
}

/**
 * Replaces control characters, bidirectional overrides and zero-width spaces. All displayed text
 * passes through here. Joiners and direction marks stay, because some scripts need them.
 * @param {string} text
 */
export const printable = (text) => text.replace(
  /(?![\t\n\r])[\p{Cc}\u200b\u2028-\u202e\u2060-\u2069\ufeff]/gu, '\ufffd');

/** Shows a template in an element, or brings up to date what it shows. */
export function draw(element, template) {
  if (!drawn.has(element)) {
    element.replaceChildren(new Comment(), new Comment());
    drawn.set(element, new Slot(element.firstChild, element.lastChild));
  }
  drawn.get(element).show(template);
}

/**
 * Marks the places of the values: a pair of comments between tags, `{{number}}` within one. There
 * the attribute waits under another name, or the browser would read what is no value yet.
 */
function prepare(strings) {
  let markup = strings[0];
  for (let index = 1; index < strings.length; index += 1) {
    const isInTag = markup.lastIndexOf('<') > markup.lastIndexOf('>');
    if (isInTag) markup = markup.replace(/ ([^\s:="]+="[^"]*)$/, ' :$1');
    markup += (isInTag ? `{{${index - 1}}}` : `<!--${index - 1}--><!---->`) + strings[index];
  }
  // The parser knows shapes only within an `svg`.
  const isSVG = /^<(rect|path)/.test(markup);
  if (isSVG) markup = `<svg>${markup}</svg>`;
  const template = document.createElement('template');
  template.innerHTML = policy ? policy.createHTML(markup) : markup;
  if (isSVG) template.content.firstChild.replaceWith(...template.content.firstChild.childNodes);
  return template.content;
}

const nodes = (root) => [...root.childNodes].flatMap((node) =>
  (node instanceof Text ? [] : [node, ...nodes(node)]));

/** A template that is shown: its nodes, and where its values stand in them. */
function instantiate(strings) {
  if (!prepared.has(strings)) prepared.set(strings, prepare(strings));
  const content = document.importNode(prepared.get(strings), true);
  const places = nodes(content).flatMap((node) => {
    if (node instanceof Comment) {
      const slot = new Slot(node, node.nextSibling);
      return node.data ? (values) => slot.show(values[node.data]) : [];
    }
    return [...node.attributes].filter(({ name }) => name[0] === ':').map(({ name, value }) => {
      node.removeAttribute(name);
      return attribute(node, name.slice(1), value.split(/\{\{(\d+)\}\}/));
    });
  });
  return { strings, content, update: (values) => places.forEach((show) => show(values)) };
}

/** `name="a ${b} c"`, `?name` for those that are there or not, `.name` for properties, `@event`. */
function attribute(element, name, parts) {
  const [kind, bare] = [name[0], name.slice(1)];
  const isAlone = parts.length === 3 && !parts[0] && !parts[2];
  let value;
  if (kind === '@') {
    element.addEventListener(bare, (event) => {
      if (bare !== 'submit') return value?.(event);
      // No form leaves the page: its handler gets what was typed.
      event.preventDefault();
      return value(new FormData(element, event.submitter), element);
    });
  }
  return (values) => {
    const before = value;
    value = isAlone ? values[parts[1]]
      : parts.map((part, index) => (index % 2 ? values[part] ?? '' : part)).join('');
    if (value === before || kind === '@') return;
    if (kind === '.') {
      // Assigning a field its own text would interrupt an input method.
      if (element[bare] !== value) element[bare] = value;
    } else if (kind === '?') element.toggleAttribute(bare, Boolean(value));
    else if (value == null || value === false) element.removeAttribute(name);
    else element.setAttribute(name, value);
  };
}

/** A word with a digit, such as a number, an address or a hash, or else an asset's symbol. */
const VALUE = /\b(?:[a-z]*\d[\w…]*(?:[.,:\u202f]\d+)*%?|[A-Z][A-Z\d-]+\b)/.source;
const VALUES = new RegExp(`(${VALUE}(?: ${VALUE})*)`);

/**
 * The odd parts are user tokens' symbols, which must not wrap at their hyphen.
 * @param {string} text
 */
export const splitAtSymbols = (text) => text.split(/\b([A-Z][A-Z\d]{1,11}-\d+)\b/);

/** @param {string} text */
function literal(text) {
  const span = (properties) => Object.assign(document.createElement('span'), properties);
  const element = span({ className: 'literal', translate: false });
  element.append(...splitAtSymbols(text).map((part, index) =>
    (index % 2 ? span({ className: 'symbol', textContent: part }) : part)).filter(Boolean));
  return element;
}

/**
 * Hides the values in a text from the browser's translator, which may reformat them.
 * @type {(text: string, parent: Element | null) => Node[]}
 */
function textNodes(text, parent) {
  const parts = text.split(VALUES);
  // These cannot contain elements.
  if (parts.length > 1 && parent?.matches('option, title')) parent.setAttribute('translate', 'no');
  if (parts.length === 1 || parent?.closest('[translate=no]')) return [new Text(text)];
  return parts.map((part, index) => (index % 2 ? literal(part) : new Text(part)));
}

class Slot {
  constructor(start, end) {
    Object.assign(this, { start, end, slots: [] });
  }

  show(value) {
    if (Array.isArray(value)) this.showList(value);
    else if (value?.strings) this.showTemplate(value);
    else if (value instanceof Node) this.replace(value);
    else this.showText(value == null || typeof value === 'boolean' ? '' : printable(String(value)));
  }

  /** A translator detaches or edits text nodes, so a changed text always gets new ones. */
  showText(text) {
    if (text === this.text) return;
    const content = new DocumentFragment();
    for (const node of textNodes(text, this.end.parentElement)) content.append(node);
    const elements = [...content.children];
    this.replace(content);
    Object.assign(this, { text, elements });
  }

  showTemplate({ strings, values }) {
    const shown = this.shown?.strings === strings ? this.shown : instantiate(strings);
    shown.update(values);
    this.replace(shown.content);
    this.shown = shown;
  }

  showList(values) {
    if (!this.isList) this.clear();
    this.isList = true;
    while (this.slots.length > values.length) {
      const slot = this.slots.pop();
      slot.clear();
      slot.start.remove();
      slot.end.remove();
    }
    values.forEach((value, index) => {
      if (!this.slots[index]) {
        const [start, end] = [new Comment(), new Comment()];
        this.end.before(start, end);
        this.slots[index] = new Slot(start, end);
      }
      this.slots[index].show(value);
    });
  }

  replace(node) {
    if (node === this.node) return;
    this.clear();
    this.end.before(node);
    this.node = node;
  }

  clear() {
    // A translator that reorders a sentence can move its values past the markers.
    this.elements?.forEach((element) => element.remove());
    while (this.start.nextSibling !== this.end) this.start.nextSibling.remove();
    Object.assign(this, { shown: null, node: null, text: null, elements: null, isList: false,
      slots: [] });
  }
}
