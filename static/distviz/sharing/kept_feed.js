// Feeds the stage from a saved HTML file, without a server. It has the interface of stage/segment_loader.js.

import { signal } from "../lib/html.js";
import { t } from "../lib/text.js";
import { unpack } from "../trace/decode.js";
import { decode } from "../../vendor/msgpack.js";

const LENGTH = 4;

export class KeptFeed {
  /** `file`: {page_data, traces, explanations, verdicts}, the last three per lane; a trace is a function that returns its bytes. See
   *  bootstrap.js. */
  constructor({ page_data, traces, explanations, verdicts }, heard) {
    this.heard = heard;
    this.connection = signal({ state: "live", failures: 0 });
    this.kept = new Map(page_data.runs.map(({ id }, lane) => [id, { trace: traces[lane], explanations: explanations[lane], verdicts: verdicts[lane], segments: [] }]));
  }

  async watch(run, store) {
    const kept = this.kept.get(run);
    store.decode = async (content) => unpack(decode(content));
    try {
      kept.segments = parts(await kept.trace());
      for (const [number, content] of kept.segments.entries()) {
        await store.put(number, content);
        this.heard.stored(run, number);
      }
    } catch (error) {
      this.heard.error({ error: t("This file is damaged: {reason}", { reason: error.message }) });
      throw error;
    }
    kept.store = store;
  }

  unwatch() {}

  send() {
    return false;
  }

  /** Restores segment `number` if it was evicted to save memory. */
  need(run, number) {
    const { store, segments } = this.kept.get(run);
    if (!store?.lost(number)) return;
    store.restore(number, segments[number]);
    store.requests(number);
  }

  explains(run, event) {
    return event in this.kept.get(run).explanations;
  }

  async why(run, event) {
    return this.kept.get(run).explanations[event];
  }

  judges(run) {
    return this.kept.get(run).verdicts !== null;
  }

  async verdicts(run) {
    return this.kept.get(run).verdicts;
  }
}

/** Splits a block into its length-prefixed segments (simulator/runs/runs/bundle.py). */
function parts(bytes) {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const found = [];
  for (let at = 0; at < bytes.length; ) {
    const length = view.getUint32(at, true);
    found.push(bytes.subarray(at + LENGTH, at + LENGTH + length));
    at += LENGTH + length;
  }
  return found;
}
