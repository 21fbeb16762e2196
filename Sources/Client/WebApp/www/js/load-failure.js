// Reveals the notice in index.html as soon as the app fails to start. This is a classic script
// without imports, so that it runs even if no module loads. The app's first screen replaces the
// notice. If a request hangs, or this script fails too, style.css reveals it after a delay.

/**
 * An error in a script that did arrive is not the node's fault. Old browsers must parse this file.
 * @param {Event} event
 */
function nameCause(event) {
  const lead = document.querySelector('#unloaded .lead');
  if (!lead || !(event instanceof ErrorEvent)) return;
  lead.textContent =
    'This browser could not run the app, probably because it is too old. ' +
    'Use Chrome or Edge 137, Firefox 129, Safari 17, or a later version.';
}

addEventListener(
  'error',
  (event) => {
    if (event.target === window || event.target instanceof HTMLScriptElement) {
      document.documentElement.classList.add('failed');
      nameCause(event);
    }
  },
  // A script's load error does not bubble.
  { capture: true },
);

addEventListener('click', (event) => {
  if (event.target !== document.getElementById('reload')) return;
  // Following the link would drop the URL's fragment, which names the screen.
  event.preventDefault();
  location.reload();
});
