// The editor's second worker, which computes about half of the cells
// (simulator/browser_engine/editor/assistant.py). If it fails, the first one computes them all.

import { Engine } from "../engine/client.js";

export const ENTRY = "simulator.browser_engine.editor.entry";
/** Of Base64. Each worker holds the log's requests, so a larger one gets only the first. */
const MAX_LOG_CHARACTERS = 8e6;

export class Assistant {
  #files;
  #sendToFirst;
  #opening = null; // the latest `open` message
  #engine = null; // a promise, from the start on
  #isLogLarge = false;

  /** files: as for a LocalBackend. sendToFirst(message) reaches the page's own worker. */
  constructor(files, sendToFirst) {
    this.#files = files;
    this.#sendToFirst = sendToFirst;
  }

  /** Does nothing if it has been started. Call it after a first table, which it would only delay. */
  start() {
    if (this.#engine || this.#isLogLarge || !hasRoom()) return;
    const onMessage = ({ is, cells, message }) => {
      if (is === "cells") this.#sendToFirst({ do: "take", cells });
      // It loses its session when it has to download a package, such as the reader of manifests.
      if (message?.is === "ended" && !message.error) this.#open();
    };
    this.#engine = this.#files().then((files) => {
      const engine = new Engine({ files, entry: ENTRY, onMessage });
      engine.start().catch(() => {});
      return engine;
    });
    this.#open();
    this.#sendToFirst({ do: "share" });
  }

  /** Gets each message that the page has sent to the first worker. */
  follow(message) {
    if (message.kind === "open") this.#followOpening(message);
    else if (message.kind === "edit" || message.do === "cancel") this.#send(message);
  }

  /** cells: from the first worker. */
  take(cells) {
    this.#send({ do: "take", cells });
  }

  stop() {
    this.#engine?.then((engine) => engine.stop());
    this.#engine = null;
  }

  /** The page leaves out the content of a log that the first worker has. This one may lack it. */
  #followOpening(message) {
    const log = message.body.log && { ...this.#opening?.body.log, ...message.body.log };
    this.#opening = { ...message, body: { ...message.body, log } };
    this.#isLogLarge = log?.content.length > MAX_LOG_CHARACTERS;
    if (this.#isLogLarge) this.stop();
    this.#send(this.#opening);
  }

  #open() {
    this.#send({ do: "assist" });
    this.#send(this.#opening);
    this.#send({ do: "ask", id: 0, kind: "warm", body: {} });
  }

  #send(message) {
    this.#engine?.then((engine) => {
      if (engine.state.peek().phase !== "failed") engine.send({ editor: message });
    });
  }
}

/** A phone has the cores, but may close a tab that takes so much memory. */
function hasRoom() {
  const { hardwareConcurrency, deviceMemory = Infinity } = navigator;
  return hardwareConcurrency > 1 && deviceMemory >= 4 && !matchMedia("(pointer: coarse)").matches;
}
