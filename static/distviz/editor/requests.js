// The unfinished requests of an editor, whichever side answers them. The messages are those of
// simulator/studies/edit/editor/scheduler.py.

/** The same rule as in kinds.py, so the scheduler needs no message to cancel such a request. */
function supersedes(kind, earlier) {
  return (
    kind === earlier ||
    (kind === "open" && earlier !== "patch") ||
    (kind === "edit" && earlier === "fix")
  );
}

export class Requests {
  #byId = new Map();
  #lastId = 0;

  /** The unfinished ones, oldest first. */
  list() {
    return [...this.#byId.values()];
  }

  get(id) {
    return this.#byId.get(id);
  }

  /** A new request `{id, kind, body, finished}`. Those that it makes stale are resolved. */
  add(kind, body, onReply) {
    for (const earlier of this.list()) if (supersedes(kind, earlier.kind)) this.finish(earlier);
    const request = { id: this.nextId(), kind, body, onReply };
    request.finished = new Promise((resolve, reject) =>
      Object.assign(request, { resolve, reject }),
    );
    this.#byId.set(request.id, request);
    return request;
  }

  /** Give a request that is sent again a new id, so that late messages for the old one are ignored. */
  renumber(request) {
    this.#byId.delete(request.id);
    request.id = this.nextId();
    this.#byId.set(request.id, request);
  }

  nextId() {
    this.#lastId += 1;
    return this.#lastId;
  }

  /** Pass a message of the scheduler to its request, unless that has been cancelled. */
  receive({ id, reply, error }) {
    const request = this.#byId.get(id);
    if (!request) return;
    if (reply) request.onReply?.(reply);
    else this.finish(request, error);
  }

  /** Resolve a request, or reject it with `error`. False if it had finished already. */
  finish(request, error = null) {
    if (!this.#byId.delete(request.id)) return false;
    if (error) request.reject(error);
    else request.resolve();
    return true;
  }
}
