// Shows one stage after another in the same document, whose modules then stay loaded and compiled.
// The product never stops a stage, so this module records what one starts, and ends it.

import "/static/distviz/main.js";
import { render } from "/static/distviz/lib/html.js";
import { show } from "/static/distviz/lib/visit.js";

const HOME = location.href;
const never = () => new Promise(() => {});
const nativeFrame = requestAnimationFrame.bind(globalThis);
const nativeTimeout = setTimeout.bind(globalThis);
const timers = new Set(); // functions that each cancel one
let lifetime = new AbortController();
let isSpent = false;

/** Shows the stage at `url` in the way that the static site does. */
export async function start(url) {
  await show(await fetch(url), new URL(url));
  document.activeElement.blur(); // as after a page load
}

/** Ends the stage. Returns whether the document is fit for another. */
export async function stop() {
  for (const root of [...document.body.children]) render(null, root);
  lifetime.abort();
  // Preact would never run an effect again if its pending callback were cancelled.
  await new Promise((resolve) => nativeFrame(() => nativeTimeout(resolve)));
  await new Promise((resolve) => nativeTimeout(resolve));
  for (const cancel of timers) cancel();
  timers.clear();
  lifetime = new AbortController();
  document.body.replaceChildren();
  document.documentElement.style.cssText = ""; // the colours of the lanes
  history.replaceState({}, "", HOME);
  performance.clearMarks();
  performance.clearMeasures();
  return isUntouched();
}

/** A probe may have patched anything. So may a test, which shows in a global that it has set. */
function isUntouched() {
  const paths = performance.getEntriesByType("resource").map(({ name }) => new URL(name).pathname);
  performance.clearResourceTimings();
  const hasProbe = paths.some((path) => path.startsWith("/tests/"));
  const now = fingerprint();
  const isSame = now.length === original.length && now.every((part, at) => part === original[at]);
  return isSame && !isSpent && !hasProbe;
}

/** The globals, except Playwright's, and what else outlasts the body. */
function fingerprint() {
  const names = Object.keys(globalThis).filter((name) => !name.startsWith("__"));
  return [
    document.head.querySelectorAll("style, script, link[href^='http']").length,
    JSON.stringify([document.documentElement.className, document.documentElement.dataset]),
    ...names.map((name) => Object.getOwnPropertyDescriptor(globalThis, name).value),
  ];
}

function trackTimers(set, clear) {
  const schedule = globalThis[set];
  globalThis[set] = (callback, ...rest) => {
    const cancel = () => globalThis[clear](id);
    const run = (...given) => {
      if (set !== "setInterval") timers.delete(cancel);
      callback(...given);
    };
    const id = schedule(run, ...rest);
    timers.add(cancel);
    return id;
  };
}

function whenStopped(end) {
  if (lifetime.signal.aborted) queueMicrotask(end);
  else listen.call(lifetime.signal, "abort", end);
}

const listen = EventTarget.prototype.addEventListener;
for (const target of [globalThis, document, globalThis.MediaQueryList.prototype]) {
  target.addEventListener = function (type, listener, options) {
    const owner = this ?? globalThis;
    listen.call(owner, type, listener, options);
    if (type === "distviz:shown") return; // a module's own, added when it is first imported
    whenStopped(() => owner.removeEventListener(type, listener, options));
  };
}

trackTimers("setTimeout", "clearTimeout");
trackTimers("setInterval", "clearInterval");
trackTimers("requestAnimationFrame", "cancelAnimationFrame");

globalThis.WebSocket = class extends WebSocket {
  constructor(...given) {
    super(...given);
    const { signal } = lifetime;
    const mute = (event) => signal.aborted && event.stopImmediatePropagation();
    for (const type of ["open", "message", "error", "close"]) this.addEventListener(type, mute);
    whenStopped(() => {
      // Chromium logs a warning if a socket is closed while it connects.
      if (this.readyState === this.CONNECTING) isSpent = true;
      else this.close();
    });
  }
};

const nativeFetch = fetch.bind(globalThis);
globalThis.fetch = async (url, options = {}) => {
  const { signal } = lifetime;
  if (signal.aborted) return never();
  isSpent ||= (options.method ?? "GET") !== "GET"; // some modules remember what they have sent
  const request = new AbortController();
  const cancel = () => request.abort();
  signal.addEventListener("abort", cancel);
  const signals = options.signal ? [request.signal, options.signal] : [request.signal];
  try {
    return await nativeFetch(url, { ...options, signal: AbortSignal.any(signals) });
  } catch (error) {
    if (signal.aborted) return never();
    throw error;
  } finally {
    signal.removeEventListener("abort", cancel); // a body that is being read may finish
  }
};

// A segment that is still being decompressed must not be marked as stored during the next stage.
const { arrayBuffer } = Response.prototype;
Response.prototype.arrayBuffer = async function () {
  const { signal } = lifetime;
  const bytes = await arrayBuffer.call(this);
  return signal.aborted ? never() : bytes;
};

performance.setResourceTimingBufferSize(100_000);
performance.clearResourceTimings();
globalThis.stageHost = { start, stop };
const original = fingerprint();
