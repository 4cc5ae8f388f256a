// The editor's connection to Python on the server (simulator/web/socket/editor.py). The server
// forgets the base when the socket is lost or has been idle, so it is sent again when it is needed.

import { effect, signal } from "../lib/html.js";
import { Socket } from "../lib/socket.js";
import { t } from "../lib/text.js";
import { Requests } from "./requests.js";

const PART_BYTES = 512 * 1024;

/**
 * Open the connection, which also warms up the server's process.
 *
 * `ask(kind, body, onReply)` returns `{finished, cancel()}`. `finished` resolves when the request is
 * done or cancelled, and rejects with `{message, field, status, file, line}`. A request that a lost
 * connection interrupts starts again from its first reply.
 * `isLost` is a signal.
 */
export function connect(url = "/ws/editor/") {
  return new Connection((handlers) => new EditorSocket(url, { ...handlers, onBinary() {} }));
}

/**
 * For a button: resolves to the last reply. Rather than wait for a lost connection, or end without
 * a reply, it rejects with an error that has a `message`.
 */
export async function askOnce(connection, kind, body) {
  let last = null;
  const request = connection.ask(kind, body, (reply) => (last = reply));
  const stopWatching = effect(() => void (connection.isLost.value && request.cancel()));
  await request.finished.finally(stopWatching);
  if (last) return last;
  if (connection.isLost.peek()) throw new Error(t("The server could not be reached."));
  throw new Error(t("The original or the conditions changed meanwhile. Try again."));
}

class EditorSocket extends Socket {
  ask({ id, kind, body, isRepeat }) {
    const bytes = new TextEncoder().encode(JSON.stringify(body));
    for (let start = 0; start < bytes.length; start += PART_BYTES) {
      this.sendFrame(bytes.subarray(start, start + PART_BYTES));
    }
    return this.send({ do: "ask", id, kind, is_repeat: isRepeat });
  }
}

/** `openSocket({onOpen, onText, onState})` gives an EditorSocket, or a site's stand-in for one. */
export class Connection {
  isLost = signal(false);
  #requests = new Requests();
  #socket;
  #accepted = { open: null, edit: null }; // the latest bodies that the server could read
  #isCurrent = false; // whether the server has them, and all unfinished requests
  #repeatedOpenId = null;
  #hasWarmed = false;
  #sentLog = null; // {id, log, isHeld} of the latest "open" that this process got

  constructor(openSocket) {
    this.#socket = openSocket({
      onOpen: () => this.#opened(),
      onText: (message) => this.#receive(message),
      onState: (state) => (this.isLost.value = state === "reconnecting"),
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
    this.#ended(null);
    if (!this.#hasWarmed) this.#socket.send({ do: "warm" });
    this.#hasWarmed = true;
  }

  #receive(message) {
    if (message.is === "ended") return this.#ended(message.error);
    if (message.is === "crashed") return this.#crashed(message.error);
    if (message.reply?.has_log) return this.#noteHeldLog(message.id);
    if (message.error && message.id === this.#repeatedOpenId) return this.#ended(message.error);
    const request = this.#requests.get(message.id);
    if (message.reply && request && request.kind in this.#accepted) {
      this.#accepted[request.kind] = request.body;
    }
    this.#requests.receive(message);
  }

  #noteHeldLog(id) {
    if (this.#sentLog?.id === id) this.#sentLog.isHeld = true;
  }

  /** A request is sent again after one crash. After a second, it is likely to be the cause. */
  #crashed(error) {
    for (const request of this.#requests.list()) {
      if (request.hasCrashed) this.#requests.finish(request, error);
      request.hasCrashed = true;
    }
    this.#ended(null);
  }

  #ended(error) {
    this.#isCurrent = false;
    this.#sentLog = null;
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
    this.#send({ id, kind, body, isRepeat: true });
  }

  #resend(request) {
    this.#requests.renumber(request);
    this.#send(request);
  }

  #send({ id, kind, body = {}, isRepeat = false }) {
    const sent = kind === "open" ? this.#omitHeldLog(id, body) : body;
    this.#isCurrent = this.#socket.ask({ id, kind, body: sent, isRepeat });
  }

  /** The body of an "open", with only the name of a log that the process has already. */
  #omitHeldLog(id, body) {
    const { log } = body;
    const isHeld = Boolean(this.#sentLog?.isHeld) && this.#sentLog.log === log;
    this.#sentLog = { id, log, isHeld };
    return isHeld ? { ...body, log: { name: log.name } } : body;
  }
}
