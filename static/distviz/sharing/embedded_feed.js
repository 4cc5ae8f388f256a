// Feeds the stage from a saved HTML file, without a server.
// It has the interface of stage/segment_loader.js.

import { signal } from "../lib/html.js";
import { t } from "../lib/text.js";
import { decodeSegment, unpack } from "../trace/decode.js";
import { decode } from "../../vendor/msgpack.js";

const LENGTH = 4;
const ZLIB = 0x78; // the first byte of a compressed segment, as a branch of this run adds them

export class EmbeddedFeed {
  /**
   * `file`: {page_data, traces, explanations, verdicts}, the last three per lane; a trace is a
   * function that returns its bytes. See bootstrap.js.
   */
  constructor({ page_data, traces, explanations, verdicts }, handlers) {
    this.handlers = handlers;
    this.connection = signal({ state: "live", failures: 0 });
    this.embedded = new Map(
      page_data.runs.map((run, lane) => [
        run.id,
        {
          run,
          trace: traces[lane],
          explanations: explanations[lane],
          verdicts: verdicts[lane],
          segments: [],
        },
      ]),
    );
  }

  async watch(run, store) {
    const embedded = this.embedded.get(run);
    store.decode = async (content) =>
      content[0] === ZLIB ? decodeSegment(content) : unpack(decode(content));
    try {
      embedded.segments = splitSegments(await embedded.trace());
      for (const [number, content] of embedded.segments.entries()) {
        await store.put(number, content);
        this.handlers.stored(run, number);
      }
    } catch (error) {
      this.handlers.error({
        error: t("This file is damaged: {reason}", { reason: error.message }),
      });
      throw error;
    }
    embedded.store = store;
  }

  unwatch() {}

  send() {
    return false;
  }

  /** Restores segment `number` if it was evicted to save memory. */
  need(run, number) {
    const { store, segments } = this.embedded.get(run);
    if (!store?.lost(number)) return;
    store.restore(number, segments[number]);
    store.requests(number);
  }

  explains(run, event) {
    return event in this.embedded.get(run).explanations;
  }

  async why(run, event) {
    return this.embedded.get(run).explanations[event];
  }

  judges(run) {
    return this.embedded.get(run).verdicts !== null;
  }

  async verdicts(run) {
    return this.embedded.get(run).verdicts;
  }
}

/** Splits a block into its length-prefixed segments (simulator/stage/bundle.py). */
function splitSegments(bytes) {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const found = [];
  for (let at = 0; at < bytes.length;) {
    const length = view.getUint32(at, true);
    found.push(bytes.subarray(at + LENGTH, at + LENGTH + length));
    at += LENGTH + length;
  }
  return found;
}
