// Sizes, focus and dialogs for a document that is never rendered.
// No size depends on a font or a style sheet.

import { everyFrame } from "./clock.js";
import { nameOf } from "./outline.js";
import { effect } from "./transcript.js";

const PICTURES = ".lane-canvas, .spacetime-canvas, .spacetime-picture";
const NOT_SYNCHRONOUS = [
  "toggle",
  "resize",
  "visibilitychange",
  "focus",
  "blur",
  "select",
  "selectionchange",
  "scroll",
  "pageshow",
  "online",
];
const observers = new Set();
const opened = new WeakSet();
const captured = new WeakSet();
let focused = null;

/** The size of the window, and of each picture in it. */
export const screen = { width: 1440, height: 900, picture: [960, 560], reducedMotion: false };

/** Ends the observers of a page that is left. */
export function stopObservers() {
  observers.clear();
}

function sizeOf(element) {
  if (!element.isConnected || element.closest("body [hidden]")) return [0, 0];
  const usual = element.matches(PICTURES)
    ? screen.picture
    : element.matches(".menu, [class*=tip]")
      ? [200, 120]
      : [Math.min(720, screen.width - 32), 240];
  return ["width", "height"].map((side, axis) =>
    /^[\d.]+px$/.test(element.style[side]) ? parseFloat(element.style[side]) : usual[axis],
  );
}

function getter(owner, name, get) {
  Object.defineProperty(owner, name, { get, configurable: true });
}

for (const [axis, side] of ["Width", "Height"].entries()) {
  for (const name of [`client${side}`, `offset${side}`, `scroll${side}`]) {
    getter(HTMLElement.prototype, name, function () {
      return sizeOf(this)[axis];
    });
  }
  getter(globalThis, `inner${side}`, () => screen[side.toLowerCase()]);
}
getter(globalThis, "devicePixelRatio", () => 2);
getter(document, "activeElement", () => (focused?.isConnected ? focused : document.body));

Object.assign(Element.prototype, {
  getBoundingClientRect() {
    return new globalThis.DOMRect(10, 20, ...sizeOf(this));
  },
  setPointerCapture() {
    captured.add(this);
  },
  hasPointerCapture() {
    return captured.has(this);
  },
  scrollIntoView() {
    effect(`scroll to ${nameOf(this)}`);
  },
});

globalThis.SVGElement.prototype.focus = HTMLElement.prototype.focus = function () {
  if (this !== focused) effect(`focus ${nameOf(this)}`);
  focused = this;
};

Object.assign(globalThis.HTMLDialogElement.prototype, {
  showModal() {
    this.open = true;
  },
  close() {
    if (this.open) setTimeout(() => this.dispatchEvent(new Event("close")));
    this.open = false;
  },
});

globalThis.matchMedia = (query) => {
  const conditions = [...query.matchAll(/(min|max)-(width|height): (\d+)px/g)];
  const fits =
    conditions.length > 0 &&
    conditions.every(([, bound, side, px]) =>
      bound === "min" ? screen[side] >= px : screen[side] <= px,
    );
  return Object.assign(new EventTarget(), {
    matches: query.includes("reduced-motion") ? screen.reducedMotion : fits,
  });
};

/**
 * Reports each element in the next frame, and again when its size changes.
 * Whatever has a size is in the viewport.
 */
globalThis.ResizeObserver = globalThis.IntersectionObserver = class {
  #sizes = new Map();

  constructor(callback) {
    this.callback = callback;
  }

  observe(element) {
    this.#sizes.set(element, "");
    observers.add(this);
  }

  unobserve(element) {
    this.#sizes.delete(element);
  }

  disconnect() {
    observers.delete(this);
  }

  check() {
    const changed = [...this.#sizes]
      .filter(([element, size]) => size !== String(sizeOf(element)))
      .map(([element]) => element);
    for (const element of changed) this.#sizes.set(element, String(sizeOf(element)));
    if (changed.length)
      this.callback(
        changed.map((target) => ({
          target,
          contentRect: target.getBoundingClientRect(),
          isIntersecting: sizeOf(target)[0] > 0,
        })),
      );
  }
};

const details = document.getElementsByTagName("details");
everyFrame.push(() => {
  for (const observer of observers) observer.check();
  for (const element of [...details].filter((one) => one.open !== opened.has(one))) {
    opened[element.open ? "add" : "delete"](element);
    element.dispatchEvent(new Event("toggle"));
  }
});

for (const type of NOT_SYNCHRONOUS)
  addEventListener(type, (event) => event.isTrusted && event.stopImmediatePropagation(), true);
addEventListener(
  "invalid",
  (event) => {
    // the browser cannot focus a field that is not rendered, and would log an error
    event.preventDefault();
    effect(`invalid: ${nameOf(event.target)}`);
  },
  true,
);
