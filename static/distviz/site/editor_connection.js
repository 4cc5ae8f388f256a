// The editor's connection to Python in the engine's worker
// (simulator/browser_engine/editor/entry.py).

import { Connection } from "../editor/connection.js";
import { Assistant, ENTRY } from "./editor_assistant.js";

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
  #assistant;
  #isOpen = false;

  constructor(local, handlers) {
    this.#local = local;
    this.#handlers = handlers;
    this.#assistant = new Assistant(local.files, (message) => this.#post(message));
    local.listeners.add(this.#receive);
    this.#start();
  }

  ask({ id, kind, body }) {
    return this.send({ do: "ask", id, kind, body });
  }

  send(message) {
    if (!this.#isOpen) {
      this.#start();
      return false;
    }
    this.#post(message);
    this.#assistant.follow(message);
    return true;
  }

  close() {
    this.#local.listeners.delete(this.#receive);
    this.#assistant.stop();
  }

  #post(message) {
    this.#local.send({ editor: message }).catch(() => {});
  }

  async #start() {
    const engine = await this.#local.engine();
    engine.useEntry(ENTRY);
    await engine.start().catch(() => {});
  }

  #receive = ({ is, message, cells }) => {
    if (is === "editor") this.#handlers.onText(message);
    if (message?.reply?.result?.stage === "done") this.#assistant.start();
    if (is === "cells") this.#assistant.take(cells);
    if (is === "failed") {
      this.#isOpen = false;
      this.#assistant.stop();
    }
    // the engine is also ready again after it has got a package
    if (is === "ready" && !this.#isOpen) {
      this.#isOpen = true;
      this.#handlers.onOpen();
    }
  };
}
