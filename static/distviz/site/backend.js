// Stands in for the server on an interactive site and in an interactive file: REST calls go to the
// engine in a worker (simulator/browser_engine/entry.py). The engine's own modules load on first
// need, like the engine.

import { setConceptUrl } from "../lib/concept_links.js";
import { backend } from "../lib/rest.js";
import { t } from "../lib/text.js";

const USED = "distviz-engine-used";
const ORIGIN = "distviz-origin";
const CREATES_A_STAGE = /\/(runs|comparisons|lanes|watch)\/$/;

class LocalBackend {
  /**
   * Functions that get each `(message, bytes)` that is not a response, and {is: "failed", error} or
   * {is: "ready"} about the engine.
   */
  listeners = new Set();
  #pending = new Map();
  #requests = 0;
  #engine = null;

  /**
   * `files()` resolves to the engine's files (engine/files.js).
   * `system` is the key of the page's system, if it has one.
   */
  constructor(files, system) {
    Object.assign(this, { files, system });
  }

  /** Resolves to the Engine, which may not have been started. */
  engine() {
    this.#engine ??= this.#create().catch((error) => {
      this.#engine = null;
      throw new Error(
        t("The simulator could not be loaded. Check your connection and try again."),
        { cause: error },
      );
    });
    return this.#engine;
  }

  async #create() {
    const [{ Engine }, { showStatus }, files] = await Promise.all([
      import("../engine/client.js"),
      import("../engine/status.js"),
      this.files(),
    ]);
    const engine = new Engine({
      files,
      onMessage: (message, bytes) => this.#receive(message, bytes),
    });
    engine.state.subscribe(({ phase, error }) => {
      if (phase === "failed")
        for (const id of [...this.#pending.keys()]) this.#settle(id, unavailable(error));
      if (phase === "ready") tabStorage((storage) => storage.setItem(USED, "yes"));
      if (phase === "failed" || phase === "ready")
        queueMicrotask(() => this.#receive({ is: phase, error }));
    });
    showStatus(engine);
    // lib/visit.js has replaced the body
    document.addEventListener("distviz:shown", () => showStatus(engine));
    return engine;
  }

  /** Starts the engine because it is about to be needed. Its status notice reports a failure. */
  expect(system = this.system) {
    this.engine()
      .then((engine) => engine.state.peek().phase === "failed" || engine.start(system ?? undefined))
      .catch(() => {});
  }

  /**
   * Every page has a new worker.
   * A reader who has used the engine in this tab will probably do so again, and has its files.
   */
  resume() {
    if (tabStorage((storage) => storage.getItem(USED))) this.expect(null);
  }

  /** Rejects if the engine cannot start. */
  async send(message) {
    const engine = await this.engine();
    await engine
      .start(this.system)
      .catch(() => Promise.reject(new Error(engine.state.peek().error)));
    engine.send({ ...message, language: document.documentElement.lang.toLowerCase() });
  }

  /** Like the global `fetch`, for a body of JSON text. */
  fetch(path, { method = "GET", body, signal } = {}) {
    const id = (this.#requests += 1);
    return new Promise((resolve, reject) => {
      signal?.throwIfAborted();
      signal?.addEventListener("abort", () => reject(signal.reason));
      this.#pending.set(id, resolve);
      this.send({ id, method, path, body: body && JSON.parse(body) }).catch((error) =>
        this.#settle(id, unavailable(error.message)),
      );
    });
  }

  #receive(message, bytes) {
    if (message.is === "response")
      this.#settle(
        message.id,
        new Response(bytes, { status: message.status, headers: { "Content-Type": message.type } }),
      );
    else for (const listener of this.listeners) listener(message, bytes);
  }

  #settle(id, response) {
    this.#pending.get(id)?.(response);
    this.#pending.delete(id);
  }
}

/**
 * Routes this page's REST calls to the engine, and returns the LocalBackend.
 * A saved file passes its own `files`.
 */
export function useEngine(system, files = null) {
  if (!backend.local) {
    backend.local = new LocalBackend(
      files ??
        (async () =>
          (await import("../engine/files.js")).siteFiles(new URL("../engine/", location.href))),
    );
    backend.fetch = fetchAndNoteOrigin;
    backend.pageOf = (run, comparison) =>
      `${new URL(files ? "" : "run.html", location.href).pathname}#run=${comparison ?? run}`;
    backend.installation = files ? null : "server.html";
    setConceptUrl(files ? null : (key) => `concept-${key}.html`);
  }
  backend.local.system = system;
  return backend.local;
}

/**
 * The id of the run or comparison in the URL's fragment, or "".
 * Punctuation that a message added after it is dropped.
 */
export function linkedId(hash = location.hash) {
  return new URLSearchParams(hash.slice(1)).get("run")?.match(/^[\w.-]*[\w-]/)?.[0] ?? "";
}

/**
 * {from: the id on the page that made it, isDerived: whether it shows a cell of a stress test},
 * if `id` is what this tab made last.
 */
export function originOf(id) {
  const noted = tabStorage((storage) => JSON.parse(storage.getItem(ORIGIN)));
  return noted?.id === id ? noted : null;
}

/** A server learns from the Referer which work a new run continues. */
async function fetchAndNoteOrigin(path, options) {
  const from = linkedId();
  const response = await backend.local.fetch(path, options);
  if (response.ok && options?.method === "POST" && CREATES_A_STAGE.test(path)) {
    const { url } = await response.clone().json();
    const id = linkedId(new URL(url, location.href).hash);
    const noted = { id, from, isDerived: path.endsWith("/watch/") };
    tabStorage((storage) => storage.setItem(ORIGIN, JSON.stringify(noted)));
  }
  return response;
}

function unavailable(error) {
  return new Response(JSON.stringify({ error }), { status: 503 });
}

function tabStorage(use) {
  try {
    return use(sessionStorage);
  } catch {
    return null; // storage is blocked, so the engine waits until it is needed
  }
}
