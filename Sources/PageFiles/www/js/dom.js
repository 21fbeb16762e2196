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
/** The same for what stands within an `svg`. */
export const svg = (strings, ...values) => ({ strings, values, isSVG: true });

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
function prepare({ strings, isSVG }) {
  let markup = strings[0];
  for (let index = 1; index < strings.length; index += 1) {
    const isInTag = markup.lastIndexOf('<') > markup.lastIndexOf('>');
    if (isInTag) markup = markup.replace(/ ([^\s:="]+="[^"]*)$/, ' :$1');
    markup += (isInTag ? `{{${index - 1}}}` : `<!--${index - 1}--><!---->`) + strings[index];
  }
  if (isSVG) markup = `<svg>${markup}</svg>`;
  const template = document.createElement('template');
  template.innerHTML = policy ? policy.createHTML(markup) : markup;
  if (isSVG) template.content.firstChild.replaceWith(...template.content.firstChild.childNodes);
  return template.content;
}

function nodes(root) {
  const walker = document.createTreeWalker(root, NodeFilter.SHOW_ELEMENT | NodeFilter.SHOW_COMMENT);
  const all = [];
  while (walker.nextNode()) all.push(walker.currentNode);
  return all;
}

/** A template that is shown: its nodes, and where its values stand in them. */
class Shown {
  constructor(template) {
    this.strings = template.strings;
    if (!prepared.has(template.strings)) prepared.set(template.strings, prepare(template));
    this.content = document.importNode(prepared.get(template.strings), true);
    this.places = nodes(this.content).flatMap((node) => {
      if (node instanceof Comment) {
        return node.data ? [{ index: Number(node.data), slot: new Slot(node, node.nextSibling) }]
          : [];
      }
      return [...node.attributes].filter(({ name }) => name[0] === ':').map(({ name, value }) => {
        node.removeAttribute(name);
        return new Attribute(node, name.slice(1), value.split(/\{\{(\d+)\}\}/));
      });
    });
  }

  update(values) {
    for (const place of this.places) {
      if (place.slot) place.slot.show(values[place.index]); else place.show(values);
    }
  }
}

/** `name="a ${b} c"`, `?name` for those that are there or not, `.name` for properties, `@event`. */
class Attribute {
  constructor(element, name, parts) {
    Object.assign(this, { element, name, parts });
    if (name[0] !== '@') return;
    element.addEventListener(name.slice(1), (event) => {
      if (name !== '@submit') return this.value?.(event);
      // No form leaves the page: its handler gets what was typed.
      event.preventDefault();
      return this.value(new FormData(element, event.submitter), element);
    });
  }

  show(values) {
    const { element, name, parts } = this;
    const isAlone = parts.length === 3 && !parts[0] && !parts[2];
    const value = isAlone
      ? values[parts[1]]
      : parts.map((part, index) => (index % 2 ? values[part] ?? '' : part)).join('');
    if (value === this.value) return;
    this.value = value;
    if (name[0] === '@') return;
    if (name[0] === '.') element[name.slice(1)] = value;
    else if (name[0] === '?') element.toggleAttribute(name.slice(1), Boolean(value));
    else if (value == null || value === false) element.removeAttribute(name);
    else element.setAttribute(name, value);
  }
}

class Slot {
  constructor(start, end) {
    Object.assign(this, { start, end, slots: [] });
  }

  show(value) {
    if (Array.isArray(value)) this.showList(value);
    else if (value?.strings) this.showTemplate(value);
    else if (value instanceof Node) this.replace(value);
    else this.showText(value == null || value === false || value === true ? '' : String(value));
  }

  showText(text) {
    if (this.text) {
      if (this.text.data !== text) this.text.data = text;
    } else {
      const node = new Text(text);
      this.replace(node);
      this.text = node;
    }
  }

  showTemplate(template) {
    if (this.shown?.strings !== template.strings) {
      const shown = new Shown(template);
      shown.update(template.values);
      this.replace(shown.content);
      this.shown = shown;
    } else {
      this.shown.update(template.values);
    }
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
    while (this.start.nextSibling !== this.end) this.start.nextSibling.remove();
    Object.assign(this, { text: null, shown: null, node: null, isList: false, slots: [] });
  }
}
