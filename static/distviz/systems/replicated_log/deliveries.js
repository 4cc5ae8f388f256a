// What the clients' history says about a partition: acknowledged records that are lost, and records
// that were processed again.

import { batchAt, countOf } from "./replicas.js";

export class Deliveries {
  #store;
  #next = 0;
  #partitions = new Map();

  constructor(store) {
    this.#store = store;
  }

  /**
   * Reads the segments up to `number` that have arrived since the last call.
   * Returns whether there were any.
   */
  update(number) {
    const before = this.#next;
    for (; this.#next <= number && this.#store.has(this.#next); this.#next += 1) {
      const {
        tables: { operations = [] },
      } = this.#store.segment(this.#next);
      const completed = operations
        .filter(({ outcome }) => outcome === "ok")
        .sort((a, b) => a.completed_ns - b.completed_ns);
      for (const operation of completed) {
        if (operation.f === "send") this.#acknowledge(operation);
        else if (operation.f === "poll") this.#process(operation);
      }
    }
    return this.#next > before;
  }

  #history(name) {
    if (!this.#partitions.has(name))
      this.#partitions.set(name, {
        acks: [],
        byOffset: [],
        processed: new Set(),
        repeated_ns: Infinity,
      });
    return this.#partitions.get(name);
  }

  /** An offset that is acknowledged a second time has lost its first record. */
  #acknowledge({ key, value, result: offset, completed_ns: at_ns }) {
    if (offset === null) return;
    const { acks, byOffset } = this.#history(key);
    const [writer, first, last = first] = value.split(/[.-]/).map(Number);
    const ack = { at_ns, offset, writer, first, records: last - first + 1, replaced_ns: Infinity };
    for (let at = offset; at < offset + ack.records; at += 1) {
      if (byOffset[at]) byOffset[at].replaced_ns = Math.min(byOffset[at].replaced_ns, at_ns);
      byOffset[at] = ack;
    }
    acks.push(ack);
  }

  #process({ key, value: group, result, completed_ns }) {
    const history = this.#history(key);
    const record = `${group} ${result?.[0]}`;
    if (history.processed.has(record))
      history.repeated_ns = Math.min(history.repeated_ns, completed_ns);
    history.processed.add(record);
  }

  /** Whether a group has processed a batch of the partition twice by `t_ns`. */
  repeated({ name }, t_ns) {
    return this.#history(name).repeated_ns <= t_ns;
  }

  /** The number of records acknowledged by `t_ns` that the partition's leader does not have. */
  lost({ name, leader, epoch, batches, end }, t_ns) {
    if (epoch === 0) return 0;
    let count = 0;
    for (const { at_ns, offset, writer, first, records, replaced_ns } of this.#history(name).acks) {
      if (at_ns > t_ns) break;
      const batch = offset >= batches[0]?.base ? batchAt(batches, offset) : undefined;
      const missing = batch
        ? batch.writer !== writer ||
          batch.first + offset - batch.base !== first ||
          /commit|abort/.test(batch.kind)
        : (leader !== null && offset >= end) || replaced_ns <= t_ns;
      if (missing) count += records;
    }
    return count;
  }
}

/**
 * With acks=0 a producer learns no offsets and never retries, so lost records are gaps in the
 * record numbers of the leader's log or, until the next write, the records that only another of
 * the `copies` has.
 */
export function missingRecords({ batches, end }, copies) {
  const sent = new Map(batches.map(({ writer, first, records }) => [writer, first + records]));
  return Math.max(
    0,
    [...sent.values()].reduce((sum, count) => sum + count, 0) - end,
    ...copies.map(({ spans }) => countOf(spans, "diverged")),
  );
}
