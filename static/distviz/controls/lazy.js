// Modules that are loaded when one of their components is first shown.

import { html, signal } from "../lib/html.js";

/** A module that `importModule()` loads on first use. */
export class LazyModule {
  #importModule;
  #loading = null;
  #state = signal({ exports: null, error: null });

  constructor(importModule) {
    this.#importModule = importModule;
  }

  /** The module's exports, or null until it has loaded. */
  get exports() {
    return this.#state.peek().exports;
  }

  /**
   * Starts the download unless it has begun. Never rejects: a failure is thrown by the components.
   */
  load() {
    this.#loading ??= this.#importModule().then(
      (exports) => (this.#state.value = { exports, error: null }),
      (error) => (this.#state.value = { exports: null, error }),
    );
    return this.#loading;
  }

  /**
   * A component that renders the export `name`, and nothing while it loads.
   * Put it inside a `Guard`, which reports a failed download.
   */
  component(name) {
    const Lazy = (props) => {
      const { exports, error } = this.#state.value;
      if (exports) return html`<${exports[name]} ...${props} />`;
      if (error) {
        this.#state.peek().error = this.#loading = null; // the next render tries again
        throw error;
      }
      this.load();
      return null;
    };
    return Object.assign(Lazy, { load: () => this.load() });
  }
}
