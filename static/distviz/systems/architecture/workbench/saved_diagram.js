// Saves the workbench's document as it is drawn, whether or not it can run.
// See simulator/web/workbench/diagrams.py, and site/unfinished_diagram.js for an interactive site.

import { batch, computed, signal } from "../../../lib/html.js";
import { ask, saveOver } from "../../../lib/rest.js";
import { same } from "../../../lib/schema.js";
import { isUnfinished } from "./documents.js";

export class SavedDiagram {
  /** The Refusal of the last save, or null. */
  error = signal(null);
  /** The value of `shown` that was saved last, or null. */
  stored = signal(null);
  /** A document that was only opened, such as a template or an earlier version, or null. */
  #viewed = signal(null);
  #queue = Promise.resolve();

  /**
   * `given`: {url, api, revision, version: "none" | "latest" | "earlier"}. Without a server,
   * `put(shown, whether its run has all of it)` replaces the request to `api`.
   * `shown`: a signal of {document, run: the id of the run on the stage or null, is_simulated:
   * whether that is the run of this document}.
   * `origin`: the id of the run with which the page was opened, or null.
   * `running`: a signal of the document of the run on the stage.
   */
  constructor({ url, api, put, revision, version }, shown, origin, running) {
    Object.assign(this, { url, api, put, revision, version, shown, origin, running });
    /** "viewed", "saved" or "unsaved". */
    this.state = computed(() => this.#findState());
    addEventListener("beforeunload", (event) => {
      if (this.state.peek() === "unsaved") event.preventDefault();
    });
  }

  /** Whether any version of it is stored. */
  get exists() {
    return this.version !== "none";
  }

  /** Whether the page shows an earlier version than the saved one. */
  get isEarlier() {
    return this.state.value === "viewed" && this.exists;
  }

  /** Declares that the document on the canvas is the one that came with the page. */
  open() {
    if (this.version === "latest") this.stored.value = this.shown.peek();
    else this.view();
  }

  /** Declares that the document on the canvas is no edit, so that it does not become the latest. */
  view() {
    this.#viewed.value = this.shown.peek().document;
  }

  /** Resolves to whether nothing was left unsaved. One request is sent at a time. */
  save() {
    return (this.#queue = this.#queue.then(() => this.#send()));
  }

  #findState() {
    if (same(this.shown.value, this.stored.value)) return "saved";
    return same(this.shown.value.document, this.#viewed.value) ? "viewed" : "unsaved";
  }

  /** Resolves to the fields of `given` as they are afterwards. */
  async #store(shown) {
    if (this.put) {
      const isAllRunning = shown.is_simulated && !isUnfinished(shown.document, this.running.peek());
      return this.put(shown, isAllRunning);
    }
    const response = await saveOver(
      { revision: this.revision },
      { ...shown, origin: this.origin },
      (body) => ask("PUT", this.api, body),
    );
    return { ...response, version: "latest" };
  }

  async #send() {
    if (this.state.peek() !== "unsaved") {
      this.error.value = null;
      return true;
    }
    const sent = this.shown.peek();
    try {
      Object.assign(this, await this.#store(sent));
    } catch (error) {
      if (error.field === undefined) throw error;
      this.error.value = error;
      return false;
    }
    batch(() => {
      this.stored.value = sent;
      this.#viewed.value = this.error.value = null;
    });
    return true;
  }
}
