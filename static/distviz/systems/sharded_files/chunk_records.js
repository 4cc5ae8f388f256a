// The records that have been appended to the replicas of GFS chunks, replayed from the
// chunkservers' changes in the trace.

import { lowerRow } from "../../trace/sorted.js";

const LETTERS = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
const COLUMNS_AT_MOST = 12;
const histories = new WeakMap();

/**
 * The chunks that have appended records, those with the most duplicates first, then the most
 * recently changed:
 * [{handle, duplicates: in the replica with the most, replicas: Map from a node's id to its last
 * record, or null}].
 * A record is {id, offset, letter, duplicate, duplicates: up to and including it, previous}.
 * Empty in other designs, if the nodes do not list their chunks, and until the trace is loaded
 * up to the frame.
 */
export function appendedChunks(store, { nodes, t_ns, number }) {
  if (store?.config?.design?.name !== "gfs") return [];
  if (!histories.has(store)) histories.set(store, new History(store));
  const history = histories.get(store);
  return history.update(number) ? history.at(nodes, t_ns) : [];
}

/**
 * The last records of a chunk, aligned by offset: Map from a node's id to [record, or undefined
 * where that replica has none].
 */
export function alignedRecords({ replicas }) {
  const byOffset = [...replicas.values()].map((last) => {
    const records = new Map();
    for (let record = last; record && records.size < COLUMNS_AT_MOST; record = record.previous)
      if (!records.has(record.offset)) records.set(record.offset, record);
    return records;
  });
  const offsets = [...new Set(byOffset.flatMap((records) => [...records.keys()]))]
    .sort((a, b) => a - b)
    .slice(-COLUMNS_AT_MOST);
  return new Map(
    [...replicas.keys()].map((id, nth) => [id, offsets.map((offset) => byOffset[nth].get(offset))]),
  );
}

class History {
  #store;
  #next = 0;
  /**
   * Handle -> {letters: record id -> letter, states: node id -> [{at_ns, durable_ns, last}] in
   * order of time}.
   */
  #chunks = new Map();
  #storedLast = new Map(); // node id -> handle
  #cloneSources = new Map(); // handle -> node id
  #latest = null;

  constructor(store) {
    this.#store = store;
  }

  /** Reads the segments up to `number`. Returns whether all of them have arrived. */
  update(number) {
    for (; this.#next <= number && this.#store.has(this.#next); this.#next += 1) {
      const { changes = [], health = [], writes = [] } = this.#store.segment(this.#next).tables;
      const durable = new Map(writes.map(({ event, done_ns }) => [event, done_ns]));
      for (const row of [...changes, ...health].sort((a, b) => a.at_ns - b.at_ns)) {
        if (row.state === "down") this.#crash(row);
        else if (row.value) this.#change(row, durable.get(row.event) ?? row.at_ns);
      }
    }
    return this.#next > number;
  }

  at(nodes, t_ns) {
    if (this.#latest?.nodes === nodes) return this.#latest.chunks;
    const held = new Map();
    for (const { id, state, fields } of nodes) {
      if (state === "removed" || !Array.isArray(fields.blocks)) continue;
      for (const handle of fields.blocks.filter((candidate) => this.#chunks.has(candidate))) {
        const states = this.#chunks.get(handle).states.get(id) ?? [];
        const { at_ns = 0, last = null } = states[lowerRow(states, Math.floor(t_ns) + 1) - 1] ?? {};
        const chunk = held.get(handle) ?? {
          handle,
          duplicates: 0,
          changed_ns: 0,
          replicas: new Map(),
        };
        chunk.replicas.set(id, last);
        held.set(handle, {
          ...chunk,
          duplicates: Math.max(chunk.duplicates, last?.duplicates ?? 0),
          changed_ns: Math.max(chunk.changed_ns, at_ns),
        });
      }
    }
    const chunks = [...held.values()]
      .filter(({ replicas }) => [...replicas.values()].some(Boolean))
      .sort(
        (a, b) => b.duplicates - a.duplicates || b.changed_ns - a.changed_ns || a.handle - b.handle,
      );
    this.#latest = { nodes, chunks };
    return chunks;
  }

  /**
   * `stored` is a chunkserver's latest write, [handle, mutation or null, version].
   * `cloned` grows after it has stored a clone.
   */
  #change({ at_ns, node, field, value }, durable_ns) {
    if (field === "clones")
      for (const [handle, { source }] of Object.entries(value))
        this.#cloneSources.set(Number(handle), source);
    if (field === "stored") this.#storedLast.set(node, value[0]);
    const handle = this.#storedLast.get(node);
    if (field === "stored" && value[1]?.kind === "record")
      this.#append(handle, node, value[1], { at_ns, durable_ns });
    if (field === "cloned" && this.#chunks.has(handle)) {
      const last = this.#statesOf(handle, this.#cloneSources.get(handle)).at(-1)?.last;
      this.#statesOf(handle, node).push({ at_ns, durable_ns, last });
    }
  }

  #append(handle, node, { id, offset }, times) {
    if (!this.#chunks.has(handle))
      this.#chunks.set(handle, { letters: new Map(), states: new Map() });
    const { letters } = this.#chunks.get(handle);
    const states = this.#statesOf(handle, node);
    const previous = states.at(-1)?.last;
    let earlier = letters.has(id) ? previous : null;
    while (earlier && earlier.id !== id) earlier = earlier.previous;
    if (!letters.has(id)) letters.set(id, LETTERS[letters.size % LETTERS.length]);
    const duplicate = Boolean(earlier);
    states.push({
      ...times,
      last: {
        id,
        offset,
        letter: letters.get(id),
        duplicate,
        duplicates: (previous?.duplicates ?? 0) + duplicate,
        previous,
      },
    });
  }

  /** Writes that have not reached the disk are lost. */
  #crash({ at_ns, node }) {
    for (const chunk of this.#chunks.values()) {
      const states = chunk.states.get(node) ?? [];
      if (states.at(-1)?.durable_ns > at_ns)
        states.push({
          at_ns,
          durable_ns: at_ns,
          last: states.findLast(({ durable_ns }) => durable_ns <= at_ns)?.last,
        });
    }
  }

  #statesOf(handle, node) {
    const { states } = this.#chunks.get(handle);
    if (!states.has(node)) states.set(node, []);
    return states.get(node);
  }
}
