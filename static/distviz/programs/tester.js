// Tests a program. A sandboxed engine runs and records it (simulator/programs/in_process/entry.py),
// and is then discarded. The page's ordinary engine replays the recording and gives the verdict.
// Whatever the sandbox sends is untrusted.

import { Engine } from "../engine/client.js";
import { signal } from "../lib/html.js";
import { ask } from "../lib/rest.js";
import { base64 } from "../lib/packed_json.js";
import { t } from "../lib/text.js";
import { useEngine } from "../site/backend.js";
import { keepRecording } from "./recordings.js";
import { EXCEEDED, LIMITS, spawnSandboxed } from "./sandbox.js";

export const TIME_LIMIT_S = 180;
const MAX_LINES = 200;
const MAX_TEXT = 1000;
const ENTRY = "simulator.programs.in_process.entry";

export class Tester {
  /** Null, or during a test {step: "starting" | "running" | "repeating" | "checking", share}. */
  progress = signal(null);
  /** The last log `lines`, and their `total` number. */
  output = signal({ lines: [], total: 0 });
  #backend = useEngine("maelstrom");
  #files = sharedFiles(this.#backend.files);
  #sandbox = new Engine({
    files: this.#files,
    entry: ENTRY,
    spawn: spawnSandboxed,
    onMessage: (...message) => this.#receive(...message),
  });
  #stopping = null;
  #onRecorded = null;

  constructor(exercise) {
    this.exercise = exercise;
    this.#backend.files = async () => this.#files;
  }

  /**
   * Resolves to the response of /api/programs/, with `error`, `printed`, `request` and `isKept`.
   * Rejects with a sentence.
   */
  async run(program, flags) {
    const { signal } = (this.#stopping = new AbortController());
    this.output.value = { lines: [], total: 0 };
    this.progress.value = { step: "starting" };
    let timer;
    try {
      await Promise.all([
        ask("POST", "/api/programs/flags/", { flags }, { signal }),
        this.#sandbox.start(),
      ]);
      signal.throwIfAborted();
      const tooLong = t(
        "Stopped at the time limit of {seconds} s. Look for an endless loop, or use an installed distviz.",
        { seconds: TIME_LIMIT_S },
      );
      timer = setTimeout(() => this.stop(tooLong), 1000 * TIME_LIMIT_S);
      const { bytes, difference, ...notes } = await this.#record({
        source: program.source,
        flags,
        seed: program.seed,
      });
      this.progress.value = { step: "checking" };
      const request = { flags, seed: program.seed, data: base64(bytes) };
      const checked = await ask("POST", "/api/programs/", request, { signal });
      if (difference) checked.report.warnings.push(difference);
      const isKept = await keepRecording({
        run: checked.run,
        exercise: this.exercise,
        program,
        request,
      });
      this.#sandbox.start().catch(() => {}); // for the next test, which reports a failure
      return { ...checked, ...notes, request, isKept };
    } catch (error) {
      if (signal.aborted && this.progress.peek().step === "checking")
        (await this.#backend.engine()).stop();
      if (!error.message.includes(EXCEEDED)) throw signal.reason ?? error;
      throw new Error(
        t("The program wrote too much. In the browser, a recording may have {most} MB.", {
          most: LIMITS.bytes / 1e6,
        }),
      );
    } finally {
      clearTimeout(timer);
      this.progress.value = null;
    }
  }

  stop(reason = t("Stopped. There is no verdict.")) {
    this.#stopping.abort(new Error(reason));
    this.#sandbox.stop();
  }

  async #record(test) {
    let unsubscribe;
    this.progress.value = { step: "running", share: 0 };
    try {
      return await new Promise((resolve, reject) => {
        this.#onRecorded = resolve;
        unsubscribe = this.#sandbox.state.subscribe(
          ({ phase, error }) => phase === "ready" || reject(new Error(error)),
        );
        this.#sandbox.send(test);
      });
    } finally {
      unsubscribe();
      this.#sandbox.stop();
    }
  }

  #receive(message, bytes) {
    if (message?.is === "progress") {
      this.progress.value = {
        step: message.run === 2 ? "repeating" : "running",
        share: within(message.share, 1),
      };
    } else if (message?.is === "output" && Array.isArray(message.lines)) {
      const lines = [
        ...this.output.peek().lines,
        ...message.lines.slice(-MAX_LINES).map(text),
      ].slice(-MAX_LINES);
      this.output.value = { lines, total: within(message.total, 1e12) };
    } else if (message?.is === "recorded" && bytes) {
      const error = Number.isSafeInteger(message.error?.line)
        ? { line: message.error.line, message: text(message.error.message) }
        : null;
      this.#onRecorded({
        bytes,
        error,
        printed: message.printed === true,
        difference: text(message.difference),
      });
    }
  }
}

function text(value) {
  return typeof value === "string" ? value.slice(0, MAX_TEXT) : "";
}

function within(value, most) {
  return Number.isFinite(value) ? Math.max(0, Math.min(most, value)) : 0;
}

/** Both engines start at once, and many sandboxes follow, so each file is read only once. */
function sharedFiles(open) {
  const reads = new Map();
  let files, manifest;
  const forget = (error) => {
    [files, manifest] = [];
    reads.clear();
    throw error;
  };
  const opened = () => (files ??= open());
  return {
    manifest: () =>
      (manifest ??= opened()
        .then((source) => source.manifest())
        .catch(forget)),
    snapshot: async (entry) => (await opened()).snapshot(entry),
    async read(name, onProgress) {
      const read = reads.get(name) ?? { listeners: new Set() };
      reads.set(name, read);
      read.listeners.add(onProgress);
      read.bytes ??= opened()
        .then((source) =>
          source.read(name, (loaded) => read.listeners.forEach((report) => report(loaded))),
        )
        .catch(forget);
      const bytes = await read.bytes;
      read.listeners.clear();
      return bytes.slice(); // an engine may transfer them
    },
  };
}
