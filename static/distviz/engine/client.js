// The page's side of the engine: reads its files, starts the worker (worker.js) and exchanges
// messages with the Python entry module.

import { signal } from "../lib/html.js";
import { t } from "../lib/text.js";
import { unpacked } from "./files.js";

const IDLE = { phase: "idle", loaded: 0, total: 0, error: null };

export class Engine {
  /**
   * {phase: "idle" | "downloading" | "starting" | "ready" | "failed", loaded, total, error}. A
   * running engine is "downloading" again while it gets an optional package. After "failed" or
   * "idle", the worker and all that it knew are gone.
   */
  state = signal(IDLE);
  #options;
  #attempt = null;
  #queue = [];

  constructor({
    files,
    entry = "simulator.browser_engine.entry",
    onMessage = () => {},
    spawn = spawnWorker,
  }) {
    this.#options = { files, entry, onMessage, spawn };
  }

  /**
   * Resolves when the engine can run `system`.
   * Rejects with the reason if it fails, or with an AbortError if it is stopped.
   */
  start(system) {
    const attempt = this.#attempt ?? this.#begin();
    if (!attempt.systems.has(system)) attempt.systems.set(system, this.#prepare(attempt, system));
    const started = Promise.all([attempt.ready.promise, attempt.systems.get(system)]).catch(
      (error) => this.#fail(attempt, error),
    );
    return Promise.race([attempt.ended.promise, started]).then(() => {});
  }

  /** From now on, runs this entry module. A worker with another one is stopped. */
  useEntry(entry) {
    if (entry === this.#options.entry) return;
    this.stop();
    this.#options.entry = entry;
  }

  /** Sends JSON to the entry module, as soon as the engine is ready. */
  send(message) {
    this.#queue.push(JSON.stringify(message));
    this.#flush();
  }

  /** Ends the worker, even in an endless loop, and drops the queued messages. */
  stop() {
    this.#queue = [];
    this.#end(new DOMException("The engine was stopped.", "AbortError"), IDLE);
  }

  #begin() {
    const manifest = Promise.resolve()
      .then(checkBrowser)
      .then(() => this.#options.files.manifest());
    const phases = { spawned: deferred(), ready: deferred(), ended: deferred() };
    const attempt = {
      manifest,
      ...phases,
      systems: new Map(),
      packages: new Map(),
      setup: [],
      reads: [],
    };
    this.#attempt = attempt;
    this.#spawn(attempt).catch((error) => this.#fail(attempt, error));
    this.state.value = { ...IDLE, phase: "downloading" };
    return attempt;
  }

  async #spawn(attempt, mayRestore = true) {
    const { files, entry, spawn } = this.#options;
    const manifest = await attempt.manifest;
    const included = includedPackages(manifest, entry);
    const ofEntry = included.flatMap((name) => manifest.packages[name]);
    const [[script, wasm, ...archives], snapshot] = await Promise.all([
      this.#read(attempt, [manifest.worker, manifest.wasm, ...manifest.archives, ...ofEntry]),
      files.snapshot?.(entry),
    ]);
    try {
      const source = new TextDecoder().decode(await unpacked(script));
      if (attempt !== this.#attempt) return;
      const worker = await spawn(source);
      if (attempt !== this.#attempt) return worker.terminate();
      const saved = mayRestore ? snapshot?.blob : null;
      Object.assign(attempt, { worker, isRestored: Boolean(saved), saveSnapshot: snapshot?.save });
      worker.onmessage = ({ data }) => worker === attempt.worker && this.#receive(attempt, data);
      worker.onerror = (event) => {
        event?.preventDefault?.();
        if (worker === attempt.worker)
          this.#receive(attempt, { is: "failed", detail: event?.message ?? "" });
      };
      const start = {
        do: "start",
        wasm,
        archives,
        entry,
        optional: Object.keys(manifest.packages).filter((name) => !included.includes(name)),
      };
      worker.postMessage({ ...start, snapshot: saved, wantsSnapshot: Boolean(snapshot) && !saved });
      for (const message of attempt.setup) worker.postMessage(message);
      attempt.spawned.resolve();
    } catch (error) {
      throw explained(String(error));
    }
  }

  /** The reader need not know that a snapshot was unusable: a start without it replaces it. */
  #crashed(attempt, detail) {
    if (attempt.isReady || !attempt.isRestored) return this.#fail(attempt, explained(detail));
    console.warn(detail);
    attempt.worker.terminate();
    attempt.worker = null;
    this.#spawn(attempt, false).catch((error) => this.#fail(attempt, error));
  }

  /** The worker imports the system at once, while the reader is still choosing an action. */
  async #prepare(attempt, system) {
    const { systems } = await attempt.manifest;
    if (!Object.hasOwn(systems, system)) return;
    await Promise.all(systems[system].map((name) => this.#install(attempt, name)));
    this.#setUp(attempt, { do: "import", module: `simulator.systems.${system}` });
  }

  #setUp(attempt, message) {
    // the worker may not exist yet, or be replaced
    if (!attempt.isReady) attempt.setup.push(message);
    if (attempt === this.#attempt) attempt.worker?.postMessage(message);
  }

  #install(attempt, name) {
    const install = async () => {
      const manifest = await attempt.manifest;
      if (includedPackages(manifest, this.#options.entry).includes(name)) return;
      const { packages } = manifest;
      if (!Object.hasOwn(packages, name)) throw explained(`Unknown package: ${name}`);
      // Python's own files get the connection first.
      // It then starts in the worker, while the page downloads and unpacks these.
      const archives = await this.#read(attempt, packages[name], attempt.spawned.promise);
      this.#setUp(attempt, {
        do: "install",
        name,
        archives: await Promise.all(archives.map(unpacked)),
      });
    };
    if (!attempt.packages.has(name)) attempt.packages.set(name, install());
    return attempt.packages.get(name);
  }

  async #read(attempt, names, after = null) {
    const { files } = await attempt.manifest;
    if (attempt.reads.every((read) => read.done)) attempt.reads = [];
    const reads = names.map((name) => ({ name, loaded: 0, total: files[name].size, done: false }));
    attempt.reads.push(...reads);
    this.#publish(attempt);
    await after;
    return Promise.all(
      reads.map(async (read) => {
        const bytes = await this.#options.files.read(read.name, (loaded) => {
          read.loaded = Math.min(loaded, read.total);
          this.#publish(attempt);
        });
        Object.assign(read, { loaded: read.total, done: true });
        this.#publish(attempt);
        return bytes;
      }),
    );
  }

  #receive(attempt, data) {
    if (attempt !== this.#attempt) return;
    if (data?.is === "message") this.#options.onMessage(JSON.parse(data.text), data.bytes ?? null);
    else if (data?.is === "missing")
      this.#install(attempt, String(data.name)).catch((error) => this.#fail(attempt, error));
    else if (data?.is === "failed") this.#crashed(attempt, String(data.detail));
    else if (attempt.isReady)
      return; // by now the worker may have run a reader's code, which must not outlive it in a snapshot
    else if (data?.is === "snapshot") attempt.saveSnapshot?.(data.blob);
    else if (data?.is === "ready") {
      Object.assign(attempt, { isReady: true, setup: [] });
      this.#flush();
      this.#publish(attempt);
      attempt.ready.resolve();
    }
  }

  #flush() {
    if (!this.#attempt?.isReady) return;
    for (const text of this.#queue.splice(0))
      this.#attempt.worker.postMessage({ do: "receive", text });
  }

  #publish(attempt) {
    if (attempt !== this.#attempt) return;
    const sum = (field) => attempt.reads.reduce((bytes, read) => bytes + read[field], 0);
    const phase = attempt.reads.some((read) => !read.done)
      ? "downloading"
      : attempt.isReady
        ? "ready"
        : "starting";
    this.state.value = { phase, loaded: sum("loaded"), total: sum("total"), error: null };
  }

  #fail(attempt, error) {
    if (attempt !== this.#attempt) return;
    if (error.cause) console.warn(error.cause);
    this.#end(error, { ...IDLE, phase: "failed", error: error.message });
  }

  #end(error, state) {
    this.#attempt?.worker?.terminate();
    this.#attempt?.ended.reject(error);
    this.#attempt = null;
    this.state.value = state;
  }
}

/** The optional packages that a worker with this entry module has from its start. */
function includedPackages(manifest, entry) {
  return manifest.entries?.[entry] ?? [];
}

function spawnWorker(source) {
  const url = URL.createObjectURL(new Blob([source], { type: "text/javascript" }));
  const worker = new Worker(url, { name: "distviz engine" });
  for (const type of ["message", "error"])
    worker.addEventListener(type, () => URL.revokeObjectURL(url), { once: true });
  return worker;
}

function checkBrowser() {
  if (!globalThis.WebAssembly)
    throw new Error(
      t("The simulator needs WebAssembly, which is turned off or missing in this browser."),
    );
  if (!globalThis.DecompressionStream)
    throw new Error(t("This browser is too old for the simulator. Update it, or use another one."));
}

/** An error with a sentence for the reader, from what the worker or the browser reported. */
function explained(detail = "") {
  const reason = detail.trim().split("\n").at(-1).slice(0, 200);
  return new Error(sentence(reason), { cause: detail });
}

function sentence(reason) {
  if (
    /MemoryError|out of memory|\bOOM\b|allocat(e|ion) .*(memory|failed)|allocation failed/i.test(
      reason,
    )
  ) {
    return t("The simulator ran out of memory. Close other tabs, or choose a shorter run.");
  }
  if (!reason || /SecurityError|Content.Security.Policy|\bCSP\b/i.test(reason)) {
    return t(
      "The browser blocked the simulator. An extension or the site's content security policy may be the cause.",
    );
  }
  if (/^(CompileError|LinkError)/.test(reason))
    return t("This browser is too old for the simulator. Update it, or use another one.");
  return t("The simulator crashed: {reason}", { reason });
}

function deferred() {
  const parts = {};
  parts.promise = new Promise((resolve, reject) => Object.assign(parts, { resolve, reject }));
  return parts;
}
