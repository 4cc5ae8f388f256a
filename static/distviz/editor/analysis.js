// Keeps the results in step with a Draft: opens its base, and sends each edit.

import { batch, computed, effect, signal } from "../lib/html.js";
import { base64 } from "../lib/packed_json.js";
import { t } from "../lib/text.js";
import { isSameBaseline, isSameInput, isSameTraffic } from "./inputs.js";
import { isGzipped } from "./intake.js";

/** Changes that follow each other more closely, as from a held key, wait for a pause. */
const BURST_MS = 60;
/** Half-typed words are syntax errors, so an error waits for a pause. */
const ERROR_DELAY_MS = 700;
const INVALID_INPUT = [400, 422];
const CONDITION = /^(traffic|objective|load)\b/;
const encodedLogs = new WeakMap();

/** Each result has the `input` that it was computed from (inputs.js). See `isCurrent`. */
export class Analysis {
  /** An EditResult. */
  result = signal(null);
  /** {message, file, line}: why there is no result. */
  error = signal(null);
  /** {grey: {path: line numbers}}. */
  marks = signal({ grey: {} });
  /** {list}. */
  notes = signal({ list: [] });
  /** {progress} while "Find a fix" is running. */
  search = signal(null);
  /** {headline, detail} of its last search. The input is that with the fix applied. */
  fixOutcome = signal(null);
  #logRefusal = signal(null);
  /** Why the log is not used. */
  logError = computed(() => {
    const refusal = this.#logRefusal.value;
    return isSameTraffic(refusal?.input, this.#draft.state.value) ? refusal.message : "";
  });
  #draft;
  #connection;
  #stopWatching;
  #wanted = null;
  #openedInput = null;
  #askedInput = null; // of the edit that the server has, which other requests refer to
  #phase = "closed"; // or "opening", "open"
  #openings = 0;
  #isBaseInvalid = false;
  #requests = {};
  #editTimer = 0;
  #errorTimer = 0;
  #changed_ms = -Infinity;

  constructor(draft, connection) {
    this.#draft = draft;
    this.#connection = connection;
    this.#stopWatching = effect(() => {
      const state = draft.state.value;
      queueMicrotask(() => this.#follow(state));
    });
  }

  stop() {
    this.#stopWatching();
    this.#openings += 1;
    this.#cancel("open", "edit", "fix");
  }

  get isOffline() {
    return this.#connection.isLost.value;
  }

  /** Whether a result is that of what the page shows now. Otherwise it must look outdated. */
  isCurrent(result) {
    return isSameInput(result?.input, this.#draft.state.value);
  }

  /** After an error that is not the text's fault. */
  retry() {
    this.error.value = null;
    this.#open();
  }

  /** The log and the conditions, as far as they are in use. */
  getInputs() {
    const { log, conditions } = this.#draft.state.peek();
    const { mapping: _columnsOfLog, ...others } = conditions;
    if (!log || this.logError.peek()) return { log: null, conditions: others };
    const { rate_per_s: _inLog, service_ms: _alsoInLog, ...traffic } = conditions.traffic ?? {};
    return { log, conditions: { ...conditions, traffic } };
  }

  async findFix() {
    let found = null;
    this.search.value = { progress: null };
    try {
      const isComplete = await this.#ask("fix", {}, ({ progress, fix }) => {
        if (progress) this.search.value = { progress };
        found = fix ?? found;
      });
      if (!isComplete) return;
    } catch (error) {
      found = { headline: t("The search for a fix failed"), detail: error.message };
    }
    batch(() => {
      if (found?.files) this.apply(found.files, t("Fix applied"));
      this.search.value = null;
      this.fixOutcome.value = found && { ...found, input: this.#draft.state.peek() };
    });
  }

  cancelFix() {
    this.#cancel("fix");
    this.search.value = null;
  }

  /** Searches for the remedy of a pending note. If that fails, the note gets an `error`. */
  async completeNote(pending) {
    const { pool, test } = pending;
    const { list, input } = this.notes.peek();
    const replace = (note) => {
      const complete = { ...pending, is_pending: false, error: null, ...note };
      this.notes.value = { list: list.map((one) => (one === pending ? complete : one)), input };
    };
    if (input !== this.#askedInput) return;
    try {
      await this.#ask("note", { pool, test }, ({ note }) => replace(note));
    } catch (error) {
      replace({ error: error.message });
    }
  }

  cancelNote() {
    this.#cancel("note");
  }

  /** After its search has failed. */
  retryNote(failed) {
    const { list, input } = this.notes.peek();
    const pending = { ...failed, is_pending: true, error: null };
    this.notes.value = { list: list.map((one) => (one === failed ? pending : one)), input };
  }

  /** Puts the texts of a remedy or a fix into the draft. */
  apply(files, label) {
    batch(() => {
      this.notes.value = { list: [] };
      this.#draft.replace(files, label);
    });
  }

  #follow(state) {
    const before = this.#wanted;
    if (state !== this.#draft.state.peek()) return;
    this.#wanted = state;
    if (this.#draft.isEmpty.peek()) return;
    if (!isSameBaseline(before, state)) this.#open();
    else if (state.files !== before.files) this.#scheduleEdit();
  }

  #scheduleEdit() {
    const delay_ms = performance.now() - this.#changed_ms < BURST_MS ? BURST_MS : 0;
    this.#changed_ms = this.#draft.lastStep.peek() ? -Infinity : performance.now();
    this.#cancel("edit");
    this.cancelFix();
    this.#editTimer = setTimeout(() => {
      if (this.#phase === "open") this.#edit();
      else if (this.#phase === "closed" && !this.#replaceUnreadBase()) this.#open();
    }, delay_ms);
  }

  async #open() {
    const opening = (this.#openings += 1);
    const { log, conditions } = this.getInputs();
    const input = this.#draft.state.peek();
    this.#phase = "opening";
    this.#cancel("open", "edit");
    this.cancelFix();
    try {
      const body = { files: input.base, log: log && (await encodeLog(log)), conditions };
      if (opening !== this.#openings || !(await this.#ask("open", body))) return;
    } catch (error) {
      if (opening === this.#openings) this.#handleRefusal(error, input, log);
      return;
    }
    this.#phase = "open";
    this.#openedInput = input;
    this.#draft.update({ isBaseRead: true });
    this.#edit();
  }

  #handleRefusal(error, input, log) {
    if (log && (error.field === "log" || error.status === 413)) {
      this.#logRefusal.value = { message: error.message, input };
      return this.#open();
    }
    this.#phase = "closed";
    this.#isBaseInvalid = isAboutText(error);
    if (this.#replaceUnreadBase()) return;
    // Its line is one of the base, which may not be the text on the screen.
    const isShown = this.#draft.base.peek()[error.file] === this.#draft.files.peek()[error.file];
    if (isShown && error.file) return this.#report(error);
    const isInBase = this.#isBaseInvalid && this.#draft.state.peek().isBaseRead;
    const message = isInBase ? t("In the original: {message}", error) : error.message;
    this.#report({ ...error, message, file: null, line: null, isInBase });
  }

  /** Until a text can be read, the latest one is the original. Returns whether it changed. */
  #replaceUnreadBase() {
    const { base, files, isBaseRead } = this.#draft.state.peek();
    const isSame = Object.keys(files).every((path) => files[path] === base[path]);
    if (isBaseRead || !this.#isBaseInvalid || isSame) return false;
    this.#draft.update({ base: files });
    return true;
  }

  async #edit() {
    this.#cancel("edit");
    const input = (this.#askedInput = { ...this.#openedInput, files: this.#draft.files.peek() });
    const receive = ({ result, marks, notes }) =>
      batch(() => {
        this.error.value = null;
        if (result) this.result.value = { ...result, input };
        if (marks) this.marks.value = { ...marks, input };
        if (notes) this.notes.value = { list: notes, input };
      });
    try {
      await this.#ask("edit", { files: input.files }, receive);
    } catch (error) {
      this.#report(error, input);
    }
  }

  #report(error, input = this.#draft.state.peek()) {
    const delay_ms = Math.max(0, this.#changed_ms + ERROR_DELAY_MS - performance.now());
    const shown = { ...error, message: error.message, canRetry: !isAboutInput(error), input };
    this.#errorTimer = setTimeout(() => (this.error.value = shown), delay_ms);
  }

  /** Resolves to false if the request was cancelled. */
  async #ask(kind, body, receive = () => {}) {
    const request = (this.#requests[kind] = this.#connection.ask(kind, body, receive));
    try {
      await request.finished;
    } catch (error) {
      if (this.#requests[kind] === request) throw error;
    }
    return this.#requests[kind] === request;
  }

  #cancel(...kinds) {
    for (const kind of kinds) {
      this.#requests[kind]?.cancel();
      this.#requests[kind] = null;
    }
    if (!kinds.includes("edit")) return;
    this.#cancel("note");
    this.#askedInput = null;
    clearTimeout(this.#editTimer);
    clearTimeout(this.#errorTimer);
  }
}

function isAboutInput({ status }) {
  return INVALID_INPUT.includes(status);
}

function isAboutText(error) {
  return isAboutInput(error) && !CONDITION.test(error.field ?? "");
}

/** Gzipped, which makes a log about ten times smaller. */
async function encodeLog(log) {
  if (!encodedLogs.has(log)) {
    const stream = (await isGzipped(log))
      ? log.stream()
      : log.stream().pipeThrough(new CompressionStream("gzip"));
    const bytes = new Uint8Array(await new Response(stream).arrayBuffer());
    encodedLogs.set(log, { name: log.name, content: base64(bytes) });
  }
  return encodedLogs.get(log);
}
