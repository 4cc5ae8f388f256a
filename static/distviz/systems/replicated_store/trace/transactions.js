// Transactions as the trace records them: their reads and writes, and the anomalies
// between two of them.

import { FATES, described, endAt } from "../../../trace/messages.js";

const indexes = new WeakMap();
const messageIndexes = new WeakMap();
const INDEXED = ["peeked", "submit", "doubt"];

/** {reads, writes}, each [{f, key, value}], of the `value` or `result` of a transaction. */
export function stepsOf(steps) {
  const all = (steps ?? []).map(([f, key, value]) => ({ f, key, value }));
  return { reads: all.filter(({ f }) => f === "r"), writes: all.filter(({ f }) => f !== "r") };
}

const versionOf = ({ key, value }) => JSON.stringify([key, value]);

/**
 * The transactions in the segments of a trace.
 * Written values are unique, so a value identifies its version.
 */
class Transactions {
  #segments = new Set();
  #clients = new Map();
  #overwriters = new Map();
  #anomalies = new Map();

  update(store) {
    for (const { number, tables } of store.segments()) {
      if (this.#segments.has(number)) continue;
      this.#segments.add(number);
      for (const row of tables.operations ?? []) {
        this.#clients.set(row.id, row.client);
        if (row.outcome === "ok" && !this.#anomalies.has(row.id)) this.#addCommitted(row);
      }
    }
    return this;
  }

  #addCommitted({ id, client, completed_ns, result }) {
    const { reads, writes } = stepsOf(result);
    const replaced = reads.filter(({ key }) => writes.some((write) => write.key === key));
    const added = { id, client, completed_ns, reads, replaced };
    this.#anomalies.set(id, []);
    for (const other of new Set(
      reads.flatMap((read) => this.#overwriters.get(versionOf(read)) ?? []),
    )) {
      const [mine, theirs] = [overwritten(added, other), overwritten(other, added)];
      if (!mine.length) continue;
      const shared = mine.filter((key) => theirs.includes(key));
      const anomaly = {
        name: shared.length ? "lost_update" : "write_skew",
        keys: shared.length ? shared : [...mine, ...theirs],
        transactions: [other, added],
        at_ns: Math.max(completed_ns, other.completed_ns),
      };
      for (const member of anomaly.transactions) this.#anomalies.get(member.id).push(anomaly);
    }
    for (const version of replaced.map(versionOf))
      this.#overwriters.set(version, [...(this.#overwriters.get(version) ?? []), added]);
  }

  /** The client of a transaction, given a name such as "T12". */
  clientOf(name) {
    return this.#clients.get(Number(name.slice(1))) ?? name;
  }

  /**
   * The anomalies between transaction `id` and one other that had both committed by `t_ns`:
   * [{name: "lost_update" | "write_skew", keys, transactions: [{id, client, reads}], at_ns}].
   * Each read a version that the other also read and then replaced. Other dependency cycles are
   * left to the checker.
   */
  anomalies(id, t_ns) {
    return (this.#anomalies.get(id) ?? []).filter(({ at_ns }) => at_ns <= t_ns);
  }
}

/** The keys of which `writer` replaced the version that `reader` read. */
function overwritten(writer, reader) {
  const read = reader.reads.map(versionOf);
  return writer.replaced.filter((step) => read.includes(versionOf(step))).map(({ key }) => key);
}

/** The Transactions of a trace, up to date. */
export function transactionsOf(store) {
  if (!indexes.has(store)) indexes.set(store, new Transactions());
  return indexes.get(store).update(store);
}

/**
 * The messages of `kind` about transaction `number` between two instants: replies to reads when
 * they are delivered, others when sent.
 */
export function messagesAbout(store, kind, number, from_ns, until_ns) {
  const found = [];
  for (let nth = store.numberAt(from_ns); nth <= store.numberAt(until_ns); nth += 1) {
    const segment = store.segment(nth);
    if (segment?.tables.messages)
      found.push(...(messageIndex(store, segment).get(`${kind} ${number}`) ?? []));
  }
  return found.filter(({ at_ns }) => at_ns <= until_ns);
}

function messageIndex(store, segment) {
  const { messages } = segment.tables;
  if (messageIndexes.has(messages)) return messageIndexes.get(messages);
  const index = new Map();
  for (let row = 0; row < messages.id.length; row += 1) {
    const kind = store.system?.messages?.[messages.kind[row]]?.kind;
    if (!INDEXED.includes(kind) || (kind === "peeked" && FATES[messages.fate[row]] !== "delivered"))
      continue;
    const { src, body, sent_ns } = described(store, segment, row);
    const name = `${kind} ${body.number ?? body.txn?.number}`;
    index.set(name, [
      ...(index.get(name) ?? []),
      { src, body, at_ns: kind === "peeked" ? endAt(messages, row) : sent_ns },
    ]);
  }
  return messageIndexes.set(messages, index).get(messages);
}
