// The operations of each client up to an instant, and which of its reads were stale.

const indexes = new WeakMap();

/** The operations in the segments of a trace, which grows as segments arrive. */
class Operations {
  #segments = new Set();
  #byId = new Map();
  #byClient = new Map();
  #writes = new Map();
  #newer = new Map();

  update(store) {
    const added = store.segments().filter(({ number }) => !this.#segments.has(number));
    for (const { number, tables } of added) {
      this.#segments.add(number);
      for (const row of tables.operations ?? []) this.#add(row);
    }
    if (!added.length) return this;
    for (const list of this.#byClient.values())
      list.sort((a, b) => a.invoked_ns - b.invoked_ns || a.id - b.id);
    this.#newer.clear();
    return this;
  }

  /** An operation has a row in the segment in which it began, and one in that in which it ended. */
  #add(row) {
    const known = this.#byId.get(row.id);
    if (known) return void (row.completed_ns !== null && Object.assign(known, row));
    const operation = { ...row };
    this.#byId.set(row.id, operation);
    listIn(this.#byClient, row.client).push(operation);
    if (row.f === "write") listIn(this.#writes, row.key).push(operation);
  }

  /** The operations that `client` began by `t_ns`, newest first: the last `count`. */
  latest(client, t_ns, count) {
    const list = this.#byClient.get(client) ?? [];
    let [low, high] = [0, list.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (list[middle].invoked_ns <= t_ns) low = middle + 1;
      else high = middle;
    }
    return list.slice(Math.max(0, low - count), low).reverse();
  }

  /**
   * The write that makes a completed `read` stale, or null: it began after the returned value had
   * been acknowledged, and was itself acknowledged before the read began. Of several, the last one.
   */
  missedBy(read) {
    if (
      read.f !== "read" ||
      read.outcome !== "ok" ||
      (read.result !== null && typeof read.result === "object")
    )
      return null;
    if (!this.#newer.has(read.id)) this.#newer.set(read.id, this.#findMissed(read));
    return this.#newer.get(read.id);
  }

  #findMissed({ key, result, invoked_ns, completed_ns }) {
    const writes = (this.#writes.get(key) ?? []).filter(
      (write) => write.invoked_ns <= completed_ns,
    );
    const sources = writes.filter(({ value, outcome }) => value === result && outcome !== "fail");
    if (result !== null && !sources.length) return null;
    const written_ns = Math.max(
      -1,
      ...sources.map((write) => (write.outcome === "ok" ? write.completed_ns : Infinity)),
    );
    const missed = writes.filter(
      (write) =>
        write.outcome === "ok" && write.invoked_ns > written_ns && write.completed_ns < invoked_ns,
    );
    return missed.reduce(
      (last, write) => (last && last.completed_ns > write.completed_ns ? last : write),
      null,
    );
  }
}

function listIn(map, key) {
  if (!map.has(key)) map.set(key, []);
  return map.get(key);
}

/** The Operations of a trace, up to date. */
export function operationsOf(store) {
  if (!indexes.has(store)) indexes.set(store, new Operations());
  return indexes.get(store).update(store);
}
