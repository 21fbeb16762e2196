// Imitates a browser's translator. `replace` swaps text nodes for elements, as Chrome does.
// `scramble` edits them in place and changes every digit, which exposes unprotected values.

window.translator = {
  mode: null,
  /** Everything that a real translator would have sent to its vendor. */
  sent: [],
};

(() => {
  const done = new WeakSet();

  function translate(node) {
    translator.sent.push(node.data);
    if (translator.mode === 'scramble' || node.parentElement.matches('option, title')) {
      node.data = node.data.replace(/\d/g, (digit) => (Number(digit) + 1) % 10);
      done.add(node);
    } else {
      const font = Object.assign(document.createElement('font'), { textContent: node.data });
      done.add(font.firstChild);
      node.replaceWith(font);
    }
  }

  new MutationObserver(() => {
    if (!translator.mode || !document.body) return;
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const nodes = [];
    while (walker.nextNode()) nodes.push(walker.currentNode);
    for (const node of nodes) {
      if (node.data.trim() && !done.has(node) && node.parentElement.translate) translate(node);
    }
  }).observe(document, { childList: true, subtree: true });
})();
