// The part of audit.py that runs in the browser, before the app loads.

(() => {
  const QUIET_MS = 100;
  /** An address counts as named if the nearest of these elements also has the name. */
  const CONTEXTS = 'td, th, dd, dt, li, p, h1, h2, h3, option, label, summary, figcaption, div';
  /** CLI commands and raw transaction fields must show exactly what is signed. */
  const VERBATIM = '.terminal code, details > code, .raw';
  const IDENTIFIERS = /(alth1[a-z0-9]+|\b[0-9a-f]{8,})(?:…([a-z0-9]*))?/g;

  let [started, finished] = [0, 0];
  const realFetch = fetch;
  window.fetch = async (...request) => {
    started += 1;
    try {
      const response = await realFetch(...request);
      await response.clone().arrayBuffer();
      return response;
    } finally {
      finished += 1;
    }
  };

  /** Waits until the app has stopped sending requests. */
  async function settle() {
    for (let before; before !== started; ) {
      before = finished;
      await new Promise((done) => setTimeout(done, QUIET_MS));
    }
  }

  /** An address on a line of its own may take its name from the title above it. */
  function contextOf(element) {
    if (element.matches('.head > .row > .code')) return document.querySelector('h1').innerText;
    const { innerText, previousElementSibling: above } = element.closest(CONTEXTS) ?? element;
    const hasTitle = /^[\w…]+$/.test(innerText) && above?.matches('h1, h2, h3, b');
    return hasTitle ? `${above.innerText} ${innerText}` : innerText;
  }

  /** The addresses and keys on the screen, full or shortened, each with the text around it. */
  function identifiers() {
    const found = [];
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const { data, parentElement } = walker.currentNode;
      // A literal has no box, so it never counts as visible.
      const parent = parentElement.closest(':not(.literal)');
      for (const [, start, end = ''] of data.matchAll(IDENTIFIERS)) {
        // The search screen repeats what the user typed.
        if (location.hash === `#/search?q=${start}` && parent.closest('.head')) continue;
        const isShown = (parent.closest('select') ?? parent).checkVisibility();
        if (isShown && !parent.closest(VERBATIM)) found.push([start, end, contextOf(parent)]);
      }
    }
    return found;
  }

  async function violations() {
    const rules = { 'target-size': { enabled: true } };
    const results = await axe.run({ rules, resultTypes: ['violations'], preload: false });
    return results.violations.map(
      ({ id, nodes: [{ html, failureSummary }] }) => `axe ${id}: ${html} ${failureSummary}`,
    );
  }

  /** Every route in the app's own tables. `blocks/*` stands for the screen of any one block. */
  async function routes() {
    const load = (name) => import(`${location.origin}/js/${name}.js`);
    const [{ pages }, { forms }, deeds] = await Promise.all(
      ['app', 'screens/keys', 'screens/deeds'].map(load),
    );
    const found = [
      ...Object.keys(forms).map((name) => `keys/${name}`),
      ...Object.keys(deeds).map((name) => `do/${name}`),
    ];
    for (const [section, [list, one]] of Object.entries(pages)) {
      if (list) found.push(section);
      if (one && (one !== list || (await load(`screens/${one}`)).viewOne))
        found.push(`${section}/*`);
    }
    return found;
  }

  window.audit = { settle, identifiers, violations, routes };
})();
