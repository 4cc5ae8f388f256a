// Feeds the stage from the command that runs the tests (simulator/programs/live/http_server.py).
// It has the interface of stage/segment_loader.js. A run's id is "<test number>/<view>".
//
// A TEST is {number, parent, deterministic, folder, phase, view: "live" | "finished" | null,
// segments}. A live one also has now_ns and duration_ns, an estimate. A finished one has valid,
// repeatable, error and differs_ns.

import { signal } from "../lib/html.js";
import { Refusal, ask } from "../lib/rest.js";
import { t } from "../lib/text.js";

const LENGTH = 4;

export class LocalFeed {
  constructor(language) {
    this.language = language;
    this.tests = signal([]);
    this.connection = signal({ state: "connecting", failures: 0 });
    /** The ids of the runs whose history can be checked. */
    this.judged = new Set();
    this.restoring = new Set();
    this.stores = new Map();
    const events = new EventSource("events");
    events.onmessage = ({ data }) => (this.tests.value = JSON.parse(data));
    events.onopen = () => (this.connection.value = { state: "live", failures: 0 });
    events.onerror = () => {
      events.close(); // the command has exited, and the next one has another URL
      this.connection.value = { state: "reconnecting", failures: 1 };
    };
  }

  get ended() {
    return this.connection.value.failures > 0;
  }

  /** The stage's data for a run. */
  async data(run) {
    const data = await this.ask("GET", `${run}/data`);
    if (data.judged) this.judged.add(run);
    return data;
  }

  /** Like `ask` of lib/rest.js. */
  async ask(method, path, body, options) {
    if (this.ended) throw new Refusal(endedText());
    const response = await ask(
      method,
      `${path}${path.includes("?") ? "&" : "?"}lang=${this.language}`,
      body,
      options,
    );
    if (response?.refused) throw new Refusal(response.refused);
    return response;
  }

  /** Loads the segments of `run` that `store` lacks, up to `count` of them. */
  async fill(run, store, count) {
    this.stores = new Map([[run, store]]);
    for (let first = store.contiguous + 1; first < count; first = store.contiguous + 1) {
      const payloads = await this.#segments(run, first);
      if (!payloads.length) return; // the finished run has replaced the live one
      await Promise.all(payloads.map((payload, index) => store.put(first + index, payload)));
    }
  }

  watch() {}

  unwatch() {}

  send() {
    return false;
  }

  /** Restores segment `number` if it was evicted to save memory. */
  async need(run, number) {
    const [store, key] = [this.stores.get(run), `${run}/${number}`];
    if (!store?.lost(number) || this.restoring.has(key)) return;
    this.restoring.add(key);
    const [payload] = await this.#segments(run, number);
    if (!payload) return;
    store.restore(number, payload);
    store.requests(number);
    this.restoring.delete(key);
  }

  explains(run) {
    return run.endsWith("/finished") && !this.ended;
  }

  why(run, event, options) {
    return this.ask("GET", `${run}/why?event=${event}`, undefined, options);
  }

  judges(run) {
    return this.judged.has(run);
  }

  verdicts(run, options) {
    return this.ask("GET", `${run}/verdicts`, undefined, options);
  }

  async #segments(run, first) {
    // the command has exited, which the page shows
    const response = await fetch(`${run}/segments?from=${first}`).catch(() => null);
    const bytes = new Uint8Array(response?.ok ? await response.arrayBuffer() : 0);
    const [view, payloads] = [new DataView(bytes.buffer), []];
    for (let at = 0; at < bytes.length; at += LENGTH + payloads.at(-1).length) {
      payloads.push(bytes.subarray(at + LENGTH, at + LENGTH + view.getUint32(at, true)));
    }
    return payloads;
  }
}

export function endedText() {
  return t("The command has exited. You can still play this run, but not change it.");
}
