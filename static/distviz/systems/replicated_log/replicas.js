// The replicas of a partition: their roles, their logs as ranges of offsets, and where they differ
// from the leader's log.

const isMarker = ({ kind }) => kind === "commit" || kind === "abort";
const endOf = ({ base, records }) => base + records;

/**
 * [{node, role: "leader" | "isr" | "elr" | "out", start, end, mark: its own high watermark, spans}]
 * of a partition (partitions.js).
 * `nodeOf(id)` finds a node of the frame. Spans: [{from, to, epoch, kind, since_ns}] in order; see
 * `kindsOf` for the kinds. The trace has only the latest batches, so the epoch of older records is
 * -1 unless it must be 0.
 */
export function replicasOf(partition, nodeOf) {
  const { name, leader, replicas, isr, elr } = partition;
  return replicas.flatMap((broker) => {
    const node = nodeOf(`broker-${broker}`);
    if (!node) return [];
    const batches = node.fields.logs?.[name] ?? [];
    const mark = node.fields.high_watermarks?.[name] ?? 0;
    // older engines do not trace it
    const start = node.fields.log_starts
      ? (node.fields.log_starts[name] ?? 0)
      : (batches[0]?.base ?? mark);
    const role =
      broker === leader
        ? "leader"
        : isr.includes(broker)
          ? "isr"
          : elr.includes(broker)
            ? "elr"
            : "out";
    const diverges =
      role === "leader" || leader === null ? Infinity : divergence(batches, partition);
    return [
      {
        node,
        role,
        start,
        end: batches.length ? endOf(batches.at(-1)) : start,
        mark,
        spans: spansOf(batches, start, diverges),
      },
    ];
  });
}

/** The batch that contains `offset`, if it is among `batches`. */
export function batchAt(batches, offset) {
  let [low, high] = [0, batches.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (endOf(batches[middle]) <= offset) low = middle + 1;
    else high = middle;
  }
  return batches[low]?.base <= offset ? batches[low] : undefined;
}

/** The first offset at which the leader has another record, or none. */
function divergence(batches, leader) {
  return (
    batches.find(
      ({ base, epoch }) =>
        base >= leader.end || (batchAt(leader.batches, base)?.epoch ?? epoch) !== epoch,
    )?.base ?? Infinity
  );
}

function spansOf(batches, start, diverges) {
  const [first] = batches;
  const spans =
    first?.base > start
      ? [{ from: start, to: first.base, epoch: first.epoch === 0 ? 0 : -1, kind: "record" }]
      : [];
  const kinds = kindsOf(batches);
  batches.forEach((batch, nth) => {
    const kind = batch.base >= diverges ? "diverged" : kinds[nth];
    const ranges = batch.kept
      ? batch.kept.map((offset) => [offset, offset + 1])
      : [[Math.max(start, batch.base), endOf(batch)]];
    for (const [from, to] of ranges) {
      const last = spans.at(-1);
      if (last?.to === from && last.epoch === batch.epoch && last.kind === kind) last.to = to;
      else spans.push({ from, to, epoch: batch.epoch, kind, since_ns: batch.time_ns });
    }
  });
  return spans;
}

/**
 * For each batch: "record", "duplicate" (stored before), "marker" (ends a transaction), "open" or
 * "aborted" (its transaction is).
 */
function kindsOf(batches) {
  const kinds = [];
  const outcomes = new Map();
  for (let nth = batches.length - 1; nth >= 0; nth -= 1) {
    const batch = batches[nth];
    if (isMarker(batch))
      outcomes.set(batch.producer, batch.kind === "abort" ? "aborted" : "record");
    kinds[nth] = isMarker(batch)
      ? "marker"
      : batch.kind
        ? (outcomes.get(batch.producer) ?? "open")
        : "record";
  }
  const seen = new Set();
  batches.forEach(({ kind, writer, first }, nth) => {
    if (kind || first === undefined) return;
    if (seen.has(`${writer}.${first}`)) kinds[nth] = "duplicate";
    seen.add(`${writer}.${first}`);
  });
  return kinds;
}

/** The number of records in the spans of one kind. */
export function countOf(spans, kind) {
  return spans.reduce((sum, span) => sum + (span.kind === kind ? span.to - span.from : 0), 0);
}
