// A node of Maelstrom's protocol that runs unchanged in real time and in the virtual time of
// `distviz maelstrom --deterministic`.
//
// Copy this file next to your program. It needs only Node.js. Handlers may be async; await only
// `rpc`, `sleep` and promises that are built from them, such as Promise.all.
//
// A run repeats only if the program does. Use node.nowMs, node.random() and the node's timers
// instead of Date, Math.random, crypto, setTimeout and asynchronous I/O.

import process from "node:process";
import { createInterface } from "node:readline";
import { clearTimeout, setTimeout } from "node:timers";
import { setImmediate } from "node:timers/promises";
import { format } from "node:util";

export const TIMEOUT = 0,
  NODE_NOT_FOUND = 1,
  NOT_SUPPORTED = 10,
  TEMPORARILY_UNAVAILABLE = 11,
  MALFORMED_REQUEST = 12,
  CRASH = 13;
export const ABORT = 14,
  KEY_DOES_NOT_EXIST = 20,
  KEY_ALREADY_EXISTS = 21,
  PRECONDITION_FAILED = 22,
  TXN_CONFLICT = 30;
const HOST = "distviz";

/**
 * An error reply or a timeout.
 * If a handler throws it or lets it pass, it becomes the reply to the handler's request.
 */
export class RpcError extends Error {
  constructor(code, text = "") {
    super(`error ${code}: ${text}`);
    this.code = code;
    this.text = text;
  }
}

/**
 * Register handlers, then call `run`. `id`, `nodeIds` and the seed of `random` are set by `init`.
 */
export class Node {
  id = "";
  nodeIds = [];
  #handlers = new Map();
  #calls = new Map();
  #timers = new Map();
  #reported = new Map();
  #beforeInit = [];
  #output = "";
  #msgId = 0;
  #timerId = 0;
  #seed = 0;
  #virtualNs = null;

  /** The other nodes. */
  get peers() {
    return this.nodeIds.filter((name) => name !== this.id);
  }

  /** The node's monotonic clock. It starts near 0 and is not comparable between nodes. */
  get nowMs() {
    return this.#virtualNs === null ? performance.now() : this.#virtualNs / 1e6;
  }

  /** A number in [0, 1): a Weyl sequence, mixed by MurmurHash3's finalizer. */
  random() {
    let bits = (this.#seed = (this.#seed + 0x9e3779b9) | 0);
    bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return ((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32;
  }

  /**
   * Register the handler of a message type.
   * A handler of "init" runs after the adapter has replied to it.
   */
  on(type, handler) {
    this.#handlers.set(type, handler);
  }

  /** Send a message that expects no reply. */
  send(dest, body) {
    this.#write({ src: this.id, dest, body });
  }

  /** Reply, unless the request has no `msg_id`. The type defaults to the request's with `_ok`. */
  reply(request, body = {}) {
    const { type, msg_id } = request.body;
    if (msg_id !== undefined)
      this.send(request.src, { type: `${type}_ok`, ...body, in_reply_to: msg_id });
  }

  /** Reply with an error. */
  fail(request, code, text = "") {
    this.reply(request, { type: "error", code, text });
  }

  /**
   * Send a request now.
   * Resolves to the reply's body or rejects with an RpcError, with code 0 after the timeout.
   */
  rpc(dest, body, timeoutMs = 1000) {
    const msgId = ++this.#msgId;
    this.send(dest, { ...body, msg_id: msgId });
    const timer = this.after(timeoutMs, () =>
      this.#endCall(msgId, { type: "error", code: TIMEOUT, text: `${dest} did not reply` }),
    );
    return new Promise((resolve, reject) => this.#calls.set(msgId, { resolve, reject, timer }));
  }

  /** Await this to continue after a delay. */
  sleep(delayMs) {
    return new Promise((resolve) => this.after(delayMs, resolve));
  }

  /**
   * Call a function once. Returns the timer for `cancel`. Timers set before `init` start with it.
   */
  after(delayMs, callback) {
    return this.#addTimer({ delayMs: Math.max(0, delayMs), callback, repeats: false });
  }

  /** Like `after`, but repeats until it is cancelled. */
  every(periodMs, callback) {
    return this.#addTimer({ delayMs: Math.max(0, periodMs), callback, repeats: true });
  }

  /** Stop a timer. One that has already ended is ignored. */
  cancel(timer) {
    clearTimeout(this.#timers.get(timer)?.handle);
    if (this.#timers.delete(timer) && this.#virtualNs !== null)
      this.send(HOST, { type: "cancel_timer", timer });
  }

  /** Show fields on the node's card. Only changes are written. */
  state(fields) {
    const changed = Object.entries(fields).filter(
      ([name, value]) => this.#reported.get(name) !== JSON.stringify(value),
    );
    for (const [name, value] of changed) this.#reported.set(name, JSON.stringify(value));
    if (changed.length) this.log("@state", JSON.stringify(Object.fromEntries(changed)));
  }

  /** Write a line to stderr. Never use console.log, because stdout carries the messages. */
  log(...words) {
    process.stderr.write(`${format(...words)}\n`);
  }

  /**
   * Handle input until stdin ends.
   * An exception other than RpcError ends the process with its stack trace.
   */
  async run() {
    process.on("unhandledRejection", (error) => {
      if (!(error instanceof RpcError)) throw error;
      this.log("unhandled", error.message);
    });
    for await (const line of createInterface({ input: process.stdin })) {
      if (!line.trim()) continue;
      const message = JSON.parse(line);
      this.#virtualNs = message.time ?? null;
      if (this.id) this.#dispatch(message);
      else if (message.body.type === "init") this.#init(message);
      else this.#beforeInit.push(() => this.#dispatch(message)); // from a peer that started sooner
      if (this.#virtualNs !== null) {
        await setImmediate(); // every promise that this input can settle has settled by then
        this.#write({ src: message.dest, dest: HOST, body: { type: "done" } });
        this.#flush();
      }
    }
    await setImmediate();
    process.stdout.write("", () => process.exit(0));
  }

  #write(envelope) {
    if (!this.#output && this.#virtualNs === null) queueMicrotask(() => this.#flush());
    this.#output += `${JSON.stringify(envelope)}\n`;
  }

  #flush() {
    process.stdout.write(this.#output);
    this.#output = "";
  }

  #init(message) {
    this.id = message.body.node_id;
    this.nodeIds = message.body.node_ids;
    this.#seed = message.body.seed ?? Math.floor(Math.random() * 2 ** 32);
    // A restarted node must not take a late reply to its previous process for the reply to
    // a new request.
    this.#msgId = Math.floor(this.random() * 1e6);
    this.reply(message);
    if (this.#handlers.has("init")) this.#dispatch(message);
    for (const deferred of this.#beforeInit.splice(0)) deferred();
  }

  async #dispatch(message) {
    const { src, body } = message;
    if (src === HOST && body.type === "timer") return this.#fire(body.timer);
    if ((body.in_reply_to ?? null) !== null) return this.#endCall(body.in_reply_to, body);
    try {
      if (!this.#handlers.has(body.type))
        throw new RpcError(NOT_SUPPORTED, `no handler for ${body.type}`);
      await this.#handlers.get(body.type)(message);
    } catch (error) {
      if (!(error instanceof RpcError) || body.msg_id === undefined) throw error;
      this.fail(message, error.code, error.text);
    }
  }

  #endCall(msgId, body) {
    const call = this.#calls.get(msgId);
    if (!call) return;
    this.#calls.delete(msgId);
    this.cancel(call.timer);
    if (body.type === "error") call.reject(new RpcError(body.code ?? CRASH, body.text));
    else call.resolve(body);
  }

  #addTimer(entry) {
    const timer = ++this.#timerId;
    this.#timers.set(timer, entry);
    this.#arm(timer);
    return timer;
  }

  #arm(timer) {
    const entry = this.#timers.get(timer);
    if (!entry) return;
    if (!this.id) this.#beforeInit.push(() => this.#arm(timer));
    else if (this.#virtualNs === null)
      entry.handle = setTimeout(() => this.#fire(timer), entry.delayMs);
    else this.send(HOST, { type: "set_timer", timer, after_ms: entry.delayMs });
  }

  #fire(timer) {
    const entry = this.#timers.get(timer);
    if (!entry) return;
    if (entry.repeats) this.#arm(timer);
    else this.#timers.delete(timer);
    (async () => entry.callback())(); // a thrown RpcError becomes a rejection, which `run` logs
  }
}
