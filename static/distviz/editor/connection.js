// The editor's connection to Python on the server (simulator/web/socket/editor.py). The server
// forgets the base when the socket is lost or has been idle, so it is sent again when it is needed.

import { Socket } from "../lib/socket.js";
import { Requests } from "./requests.js";

const PART_BYTES = 512 * 1024;

/**
 * Open the connection, which also warms up the server's process.
 *
 * `ask(kind, body, onReply)` returns `{finished, cancel()}`. `finished` resolves when the request is
 * done or cancelled, and rejects with `{message, field, status, file, line}`. A request that a lost
 * connection interrupts starts again from its first reply.
 * `onState` gets "connecting", "live" or "reconnecting".
 */
export function connect({ url = "/ws/editor/", onState = () => {} } = {}) {
  return new Connection(
    (handlers) => new EditorSocket(url, { ...handlers, onBinary() {}, onState }),
  );
}

class EditorSocket extends Socket {
  ask({ id, kind, body }) {
    const bytes = new TextEncoder().encode(JSON.stringify(body));
    for (let start = 0; start < bytes.length; start += PART_BYTES) {
      this.sendFrame(bytes.subarray(start, start + PART_BYTES));
    }
    return this.send({ do: "ask", id, kind });
  }
}

/** `openSocket({onOpen, onText})` gives an EditorSocket, or on an interactive site its stand-in. */
export class Connection {
  #requests = new Requests();
  #socket;
  #accepted = { open: null, edit: null }; // the latest bodies that the server could read
  #isCurrent = false; // whether the server has them, and all unfinished requests
  #repeatedOpenId = null;
  #hasWarmed = false;

  constructor(openSocket) {
    this.#socket = openSocket({
      onOpen: () => this.#opened(),
      onText: (message) => this.#receive(message),
    });
  }

  ask(kind, body, onReply) {
    const request = this.#requests.add(kind, body, onReply);
    if (kind === "open") {
      this.#accepted = { open: null, edit: null };
      this.#repeatedOpenId = null;
    }
    if (this.#isCurrent) this.#send(request);
    else this.#restore();
    return { finished: request.finished, cancel: () => this.#cancel(request) };
  }

  close() {
    this.#socket.close();
    for (const request of this.#requests.list()) this.#requests.finish(request);
  }

  #cancel(request) {
    if (this.#requests.finish(request)) this.#socket.send({ do: "cancel", id: request.id });
  }

  #opened() {
    this.#isCurrent = false;
    this.#restore();
    if (!this.#hasWarmed) this.#socket.send({ do: "warm" });
    this.#hasWarmed = true;
  }

  #receive(message) {
    if (message.is === "ended") return this.#ended(message.error);
    if (message.error && message.id === this.#repeatedOpenId) return this.#ended(message.error);
    const request = this.#requests.get(message.id);
    if (message.reply && request && request.kind in this.#accepted) {
      this.#accepted[request.kind] = request.body;
    }
    this.#requests.receive(message);
  }

  #ended(error) {
    this.#isCurrent = false;
    if (!error) return this.#restore();
    for (const request of this.#requests.list()) this.#requests.finish(request, error);
  }

  /** Send the unfinished requests, after the base and the edit that they refer to. */
  #restore() {
    const unfinished = this.#requests.list();
    if (!unfinished.length) return;
    for (const [kind, body] of Object.entries(this.#accepted)) {
      const newer = unfinished.find((request) => request.kind === kind);
      if (newer) this.#resend(newer);
      else if (body) this.#repeat(kind, body);
    }
    for (const request of unfinished) if (!(request.kind in this.#accepted)) this.#resend(request);
  }

  /** The page has had the replies already. */
  #repeat(kind, body) {
    const id = this.#requests.nextId();
    if (kind === "open") this.#repeatedOpenId = id;
    this.#send({ id, kind, body });
  }

  #resend(request) {
    this.#requests.renumber(request);
    this.#send(request);
  }

  #send({ id, kind, body }) {
    this.#isCurrent = this.#socket.ask({ id, kind, body: body ?? {} });
  }
}
