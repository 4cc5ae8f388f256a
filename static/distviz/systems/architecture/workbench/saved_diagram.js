// Saves the workbench's document on the server as it is drawn, whether or not it can run.
// See simulator/web/workbench/diagrams.py.

import { batch, computed, signal } from "../../../lib/html.js";
import { ask, saveOver } from "../../../lib/rest.js";
import { same } from "../../../lib/schema.js";

export class SavedDiagram {
  /** The Refusal of the last save, or null. */
  error = signal(null);
  /** The value of `shown` that the server has, or null. */
  stored = signal(null);
  /** A document that was only opened, such as a template or an earlier version, or null. */
  #viewed = signal(null);
  #queue = Promise.resolve();

  /**
   * `given`: {url, api, revision, version: "none" | "latest" | "earlier"}.
   * `shown`: a signal of {document, run: the id of the run on the stage or null, is_simulated:
   * whether that is the run of this document}.
   * `origin`: the id of the run with which the page was opened, or null.
   */
  constructor({ url, api, revision, version }, shown, origin) {
    Object.assign(this, { url, api, revision, version, shown, origin });
    /** "viewed", "saved" or "unsaved". */
    this.state = computed(() => this.#findState());
    addEventListener("beforeunload", (event) => {
      if (this.state.peek() === "unsaved") event.preventDefault();
    });
  }

  /** Whether the server has any version of it. */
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

  async #send() {
    if (this.state.peek() !== "unsaved") {
      this.error.value = null;
      return true;
    }
    const sent = this.shown.peek();
    try {
      const response = await saveOver(
        { revision: this.revision },
        { ...sent, origin: this.origin },
        (body) => ask("PUT", this.api, body),
      );
      Object.assign(this, response, { version: "latest" });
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
