// The editor's connection to Python in the engine's worker
// (simulator/browser_engine/editor/entry.py).

import { Connection } from "../editor/connection.js";

const ENTRY = "simulator.browser_engine.editor.entry";

/**
 * Like `connect` of editor/connection.js, and starts the engine. local: the page's LocalBackend.
 * If the engine fails, its notice says why, and the requests wait for Retry or the next request.
 */
export function connectLocally(local) {
  return new Connection((handlers) => new WorkerSocket(local, handlers));
}

class WorkerSocket {
  #local;
  #handlers;
  #isOpen = false;

  constructor(local, handlers) {
    this.#local = local;
    this.#handlers = handlers;
    local.listeners.add(this.#receive);
    this.#start();
  }

  ask({ id, kind, body }) {
    return this.send({ do: "ask", id, kind, body });
  }

  send(message) {
    if (this.#isOpen) this.#local.send({ editor: message }).catch(() => {});
    else this.#start();
    return this.#isOpen;
  }

  close() {
    this.#local.listeners.delete(this.#receive);
  }

  async #start() {
    const engine = await this.#local.engine();
    engine.useEntry(ENTRY);
    await engine.start().catch(() => {});
  }

  #receive = ({ is, message }) => {
    if (is === "editor") this.#handlers.onText(message);
    if (is === "failed") this.#isOpen = false;
    // the engine is also ready again after it has got a package
    if (is === "ready" && !this.#isOpen) {
      this.#isOpen = true;
      this.#handlers.onOpen();
    }
  };
}
