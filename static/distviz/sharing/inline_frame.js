// Adapts a saved HTML file to an iframe in a notebook's output (simulator/python_api/stage.py),
// which shares the page with other cells.
// The notebook may strip scripts outside the frame, so everything is done from within it.

/**
 * Whether the file is the `srcdoc` of an iframe.
 * It then has no URL that could hold the time or the language.
 */
export const isInline = location.protocol === "about:";

/**
 * Calls `start` when the frame first becomes visible.
 * Whenever it is not, animation frames are held back, which stops playback.
 */
export function startInline(start) {
  const request = requestAnimationFrame;
  const cancel = cancelAnimationFrame;
  const held = new Map();
  let visible = false;
  let started = false;
  globalThis.requestAnimationFrame = (callback) => {
    const id = request((now) => (visible ? callback(now) : held.set(id, callback)));
    return id;
  };
  globalThis.cancelAnimationFrame = (id) => held.delete(id) || cancel(id);
  Element.prototype.scrollIntoView = scrollWithinFrame;
  new IntersectionObserver((entries) => {
    visible = entries.at(-1).isIntersecting;
    if (!visible) return;
    if (!started) {
      started = true;
      start();
    }
    for (const [id, callback] of [...held]) if (held.delete(id)) callback(performance.now());
  }).observe(document.documentElement);
}

/**
 * The browser's own scrollIntoView would also scroll the notebook, for example each time the
 * event log advances.
 */
function scrollWithinFrame() {
  for (let parent = this.parentElement; parent; parent = parent.parentElement) {
    if (!/auto|scroll/.test(getComputedStyle(parent).overflowY)) continue;
    const inner = this.getBoundingClientRect();
    const outer = parent.getBoundingClientRect();
    const above =
      inner.top - outer.top - (parseFloat(getComputedStyle(parent).scrollPaddingTop) || 0);
    parent.scrollTop +=
      above < 0
        ? above
        : Math.max(0, Math.min(above, inner.bottom - outer.top - parent.clientHeight));
  }
}
