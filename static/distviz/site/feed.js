// Feeds the stage from the engine in the browser, and a recorded run from its trace.
// It has the interface of stage/segment_loader.js.

import { signal } from "../lib/html.js";
import { ask, backend } from "../lib/rest.js";
import { t } from "../lib/text.js";
import { isGoing } from "../stage/run_progress.js";

const PROGRESS_MS = 250;

export class EngineFeed {
  connection = signal({ state: "live", failures: 0 });
  /**
   * By id, the runs that the engine has yet to finish: {store, reportedAt,
   * isInterrupted, formerIds}.
   */
  #watched = new Map();
  #played = new WeakSet();
  #queue = Promise.resolve();

  /**
   * `recorded`: the EmbeddedFeed of the run that came with the page, if one did.
   * `runOf(id)`: the RUN as the stage knows it.
   */
  constructor(handlers, recorded, runOf) {
    Object.assign(this, { handlers, recorded, runOf });
    // In order, so that a run does not end before its last segment is decoded.
    backend.local.listeners.add(
      (message, bytes) =>
        (this.#queue = this.#queue.then(() => this.#receive(message, bytes)).catch(reportError)),
    );
  }

  #isRecorded(run) {
    return Boolean(this.recorded?.embedded.has(run));
  }

  watch(run, store, _first = null, need = undefined) {
    if (this.#isRecorded(run)) {
      if (!this.#played.has(store)) this.recorded.watch(run, store);
      this.#played.add(store);
      // the engine does not know that it is finished
      if (isGoing(this.runOf(run) ?? {})) this.handlers.run(this.recorded.embedded.get(run).run);
    } else if (this.#watched.get(run)?.store !== store) {
      this.#watched.set(run, { store, reportedAt: 0 });
      this.#request(run, store, need);
    }
  }

  #request(run, store, need) {
    backend.local
      .send({ do: "watch", run, have: store.contiguous, need })
      .catch((error) => this.#interrupt(run, error.message));
  }

  unwatch(run) {
    const watched = this.#watched.get(run);
    this.#watched.delete(run);
    // a failed engine computes nothing
    if (watched && !watched.isInterrupted)
      backend.local.send({ do: "unwatch", run }).catch(() => {});
  }

  /** Continues `run` under the id `to`, which differs only in its title or positions. */
  rename(run, to) {
    const watched = this.#watched.get(run);
    if (this.#watched.delete(run))
      this.#watched.set(to, { ...watched, formerIds: [...(watched.formerIds ?? []), run] });
    ask("POST", `/api/runs/${run}/rename/`, { to }).catch((error) =>
      this.#interrupt(to, error.message),
    );
  }

  /** Actions go through REST. */
  send() {
    return false;
  }

  need(run, number) {
    if (this.#isRecorded(run)) this.recorded.need(run, number);
  }

  explains() {
    return true;
  }

  why(run, event, options) {
    if (this.#isRecorded(run) && this.recorded.explains(run, event))
      return this.recorded.why(run, event);
    return ask("GET", `/api/runs/${run}/why/?event=${event}`, undefined, options);
  }

  judges(run) {
    return !this.#isRecorded(run) || this.recorded.judges(run);
  }

  verdicts(run, options) {
    return this.#isRecorded(run)
      ? this.recorded.verdicts(run)
      : ask("GET", `/api/runs/${run}/verdicts/`, undefined, options);
  }

  async #receive(message, bytes) {
    if (message.is === "segment") await this.#store(message, bytes);
    else if (message.is === "error") this.#interrupt(message.run, message.error);
    else if (message.is === "failed")
      for (const run of [...this.#watched.keys()]) this.#interrupt(run, message.error);
    else if (message.is === "ready") this.#resume();
    else if (message.is === "run" && this.#watched.delete(message.run.id))
      this.handlers.run(message.run);
  }

  async #store({ run, number, progress_ns }, payload) {
    const watched =
      this.#watched.get(run) ??
      [...this.#watched.values()].find(({ formerIds }) => formerIds?.includes(run));
    if (!watched) return;
    try {
      await watched.store.put(number, payload);
    } catch (error) {
      return this.handlers.error({
        error: t("Segment {number} cannot be read: {reason}", { number, reason: error.message }),
      });
    }
    this.handlers.stored(run, number);
    const known = this.runOf(run);
    if (
      !known ||
      known.summary ||
      (performance.now() - watched.reportedAt < PROGRESS_MS && progress_ns < known.duration_ns)
    )
      return;
    watched.reportedAt = performance.now();
    this.handlers.run({
      ...known,
      state: "running",
      error: null,
      progress_ns,
      segments: watched.store.contiguous + 1,
    });
  }

  #interrupt(run, error) {
    const [watched, known] = [this.#watched.get(run), this.runOf(run)];
    if (!watched || watched.isInterrupted) return;
    watched.isInterrupted = true;
    if (known && isGoing(known)) this.handlers.run({ ...known, state: "failed", error });
  }

  #resume() {
    for (const [run, watched] of this.#watched) {
      if (watched.isInterrupted) this.#request(run, watched.store);
      watched.isInterrupted = false;
    }
  }
}
