// Fills the stores of the Runs on the stage: from the socket, and over REST while sockets fail.
//
// What the stage asks of whatever feeds it; sharing/embedded_feed.js is the other one, which has no server:
//   connection                    signal {state, failures}
//   watch(run, store, first?, need?), unwatch(run), need(run, number)   runs by ids
//   send(message)                 JSON to the server; false where it cannot be heard
//   explains(run, event), why(run, event, {signal})      whether an event can be explained, and the explanation
//   judges(run), verdicts(run, {signal})                 the same of the history of its clients

import { signal } from "../lib/html.js";
import { ask, fetchBytes } from "../lib/rest.js";
import { retryUntilReached } from "../lib/retry.js";
import { Socket } from "../lib/socket.js";
import { t } from "../lib/text.js";
import { NEWEST, readFrame } from "../trace/decode.js";

const FAILURES_UNTIL_REST = 2;
const POLL_MS = 700;
const ASK_AGAIN_MS = 3000;

export class Feeder {
  /** `heard`: {run(RUN), branch(message), error(message), stored(run id, number)}, and for lessons {open(), lesson(message)}. */
  constructor(url, heard) {
    this.heard = heard;
    this.stores = new Map();
    this.asked = new Map();
    /** {state: "connecting" | "live" | "reconnecting" | "polling", failures}. */
    this.connection = signal({ state: "connecting", failures: 0 });
    this.socket = new Socket(url, {
      onOpen: () => {
        this.stores.forEach((store, run) => this.#watch(run, store));
        heard.open?.();
      },
      onText: (message) => this.#text(message),
      onBinary: (buffer) => this.#binary(buffer),
      onState: (state, failures) => this.#state(state, failures),
      hasFallback: true,
    });
  }

  /** Keep `store` filled with the Segments of `run` (an id). `first`: one that came with the page, {number, payload: in base64}.
   *  `need`: the number to send before all others. */
  watch(run, store, first = null, need = undefined) {
    if (this.stores.get(run) === store) return;
    this.stores.set(run, store);
    if (first) this.#put(run, store, first.number, Uint8Array.from(atob(first.payload), (letter) => letter.charCodeAt(0)));
    this.#watch(run, store, need);
  }

  unwatch(run) {
    if (this.stores.delete(run)) this.socket.send({ do: "unwatch", run });
  }

  /** Send JSON over the socket; false where there is none at the moment. */
  send(message) {
    return this.socket.send(message);
  }

  /** Ask for Segment `number` of `run` before all others. */
  need(run, number) {
    const key = `${run}/${number}`;
    if (Date.now() - (this.asked.get(key) ?? 0) < ASK_AGAIN_MS) return;
    const lost = this.stores.get(run)?.lost(number);
    if (lost) this.#restore(run, number);
    if (lost || this.socket.send({ do: "need", run, number })) this.asked.set(key, Date.now()); // a socket that is not open yet forgets
  }

  explains() {
    return true;
  }

  why(run, event, options) {
    return ask("GET", `/api/runs/${run}/why/?event=${event}`, undefined, options);
  }

  judges() {
    return true;
  }

  verdicts(run, options) {
    return ask("GET", `/api/runs/${run}/verdicts/`, undefined, options);
  }

  #watch(run, store, need) {
    const have = store.contiguous;
    const also = [...store.entries.keys()].filter((number) => number > have);
    this.socket.send({ do: "watch", run, have, v: NEWEST, also: also.length ? also : undefined, need: need > have + 1 ? need : undefined });
  }

  #text(message) {
    if (message.is === "run") this.heard.run(message.run);
    else if (message.is === "branch") this.heard.branch(message);
    else if (message.is === "error") this.heard.error(message);
    else this.heard.lesson?.(message);
  }

  async #binary(buffer) {
    const { run, number, payload } = readFrame(buffer);
    this.socket.send({ do: "ack", run, number }); // before it is decoded: the next one travels meanwhile
    const store = this.stores.get(run);
    if (store) await this.#put(run, store, number, payload);
  }

  async #put(run, store, number, payload) {
    try {
      await store.put(number, payload);
      if (store.entries.size === store.count) performance.mark("whole run");
    } catch (error) {
      this.heard.error({ error: t("Segment {number} cannot be read: {reason}", { number, reason: error.message }) });
      return;
    }
    this.heard.stored(run, number);
  }

  /** A Segment that is held, but whose requests were dropped to save memory. */
  async #restore(run, number) {
    const payload = await fetchSegment(run, number);
    const store = this.stores.get(run);
    if (!payload || !store) return;
    store.restore(number, payload);
    store.requests(number);
  }

  #state(state, failures) {
    const polling = state !== "live" && failures >= FAILURES_UNTIL_REST;
    this.connection.value = { state: polling ? "polling" : state, failures };
    if (polling && !this.polling) this.polling = this.#poll();
  }

  /** While the socket is down: ask for what is missing, one after the other. */
  async #poll() {
    while (this.connection.peek().state === "polling") {
      for (const [run, store] of [...this.stores]) await this.#pollRun(run, store);
      await new Promise((done) => setTimeout(done, POLL_MS));
    }
    this.polling = null;
  }

  async #pollRun(id, store) {
    const isPolling = () => this.connection.peek().state === "polling";
    const run = await retryUntilReached(() => isPolling() && ask("GET", `/api/runs/${id}/`)).catch(() => null); // refused: the next round asks again
    if (!run || !isPolling()) return; // a socket that is back has newer news
    this.heard.run(run);
    while (store.contiguous + 1 < run.segments && isPolling()) {
      const number = store.contiguous + 1;
      const payload = await fetchSegment(id, number);
      if (!payload) return;
      await this.#put(id, store, number, payload);
    }
  }
}

function fetchSegment(run, number) {
  return fetchBytes(`/api/runs/${run}/segments/${number}/?v=${NEWEST}`).catch(() => null); // offline: asked again later
}
