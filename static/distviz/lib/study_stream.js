// Receives the results of a study over the WebSocket (simulator/web/socket/studies.py).

import { reportConnection } from "./connection_notice.js";
import { ask, Refusal, Unreachable } from "./rest.js";
import { isFinal } from "./retry.js";
import { Socket } from "./socket.js";

export function isRunning(study) {
  return study?.state === "queued" || study?.state === "running";
}

/**
 * Calls `show` with each new state of `study`, and resolves when it has ended or `signal` is
 * aborted. Rejects with a Refusal if it can no longer be seen. url: its REST route, which is read
 * once for each failed connection, because some proxies let no WebSocket through.
 */
export async function followStudy(study, url, show, signal) {
  if (!isRunning(study) || signal?.aborted) return;
  const stream = new StudyStream(study, url, show);
  signal?.addEventListener("abort", () => stream.end());
  await stream.ended;
}

/** A copy of `value` with the changes of a message. What they do not touch is shared. */
function applyChanges(value, changes) {
  return changes.reduce((changed, [path, part]) => replace(changed, path, part), value);
}

function replace(value, [key, ...rest], part) {
  if (key === undefined) return part;
  const copy = Array.isArray(value) ? [...value] : { ...value };
  copy[key] = replace(value[key], rest, part);
  return copy;
}

class StudyStream {
  #first;
  #url;
  #show;
  #socket;
  #settle;
  #failures = 0;
  #received = null; // over the current connection

  constructor(first, url, show) {
    this.#first = first;
    this.#url = url;
    this.#show = show;
    this.ended = new Promise((resolve, reject) => (this.#settle = { resolve, reject }));
    this.#socket = new Socket("/ws/", {
      onOpen: () => this.#socket.send({ do: "watch_study", study: first.id }),
      onText: (message) => this.#receive(message),
      onState: (_state, failures) => this.#countFailures(failures),
      hasFallback: true,
    });
  }

  end(error) {
    this.#socket.close();
    reportConnection(this, false);
    if (error) this.#settle.reject(error);
    else this.#settle.resolve();
  }

  #receive(message) {
    if (message.is === "study") {
      this.#received = applyChanges(this.#received, message.changes);
      this.#update(this.#received);
    } else if (message.is === "error" && message.field) {
      this.end(new Refusal(message.error, message.field));
    } else if (message.is === "error") {
      this.#socket.renew(); // an outage, which may pass
    }
  }

  /** The socket reports a failure again when it retries. */
  #countFailures(failures) {
    if (failures > this.#failures) this.#fetch();
    this.#failures = failures;
  }

  async #fetch() {
    this.#received = null;
    try {
      const study = await ask("GET", this.#url);
      if (!this.#received) this.#update(study); // otherwise the socket is back, with newer results
    } catch (error) {
      if (isFinal(error)) this.end(error);
      else if (!this.#received)
        reportConnection(this, error instanceof Unreachable && !this.#socket.closed);
    }
  }

  /** The scenario is only in the first state. */
  #update(study) {
    if (this.#socket.closed) return;
    reportConnection(this, false);
    this.#show({ ...this.#first, ...study });
    if (!isRunning(study)) this.end();
  }
}
