// The latency of all successful responses from the start of a run up to a given time.
//
// A segment that holds only a sample of its requests is picked by request number, which under round
// robin can miss a server entirely.
// Percentiles therefore use the quantiles that such a segment records for all of its responses.
// Only the histogram uses the sample.

import { upTo } from "../../../trace/flight.js";

const OK = 1;
const BISECTIONS = 44;
const bySegment = new WeakMap();
const lastResult = new WeakMap();

/**
 * {count, p50, p99, least, most: in ns, exact, upTo(ns): how many responses took at most that long}
 * at `t_ns`. The latencies are NaN without responses. null while an earlier segment is missing.
 */
export function responsesUpTo(store, t_ns) {
  const key = `${t_ns}/${store.revision.peek()}`;
  if (lastResult.get(store)?.key !== key)
    lastResult.set(store, { key, result: collect(store, t_ns) });
  return lastResult.get(store).result;
}

/**
 * The segments' latencies are never merged. Instead, `rank` counts the responses up to a latency in
 * each of them, and a percentile is found by bisection on that count.
 */
function collect(store, t_ns) {
  const last = store.shownAt(t_ns);
  const parts = Array.from({ length: last + 1 }, (_, number) => partOf(store, number));
  // The segment at the cursor can arrive before earlier ones, without which percentiles are wrong.
  if (parts.includes(null)) return null;
  parts[last] = cutOff(parts[last], t_ns);

  const complete = parts.filter((part) => part.stride === 1);
  const sketches = parts.flatMap((part) => part.samples);
  const rank = (ns) => {
    const counted = sum(complete, (part) => upTo(part.latency, ns));
    const estimated = sum(sketches, (sketch) => sketch.count * shareUpTo(sketch, ns));
    return counted + estimated;
  };
  const count = Math.round(rank(Infinity));
  const [least, most] = rangeOf(parts, sketches);
  const percentile = (percent) => {
    const wanted = Math.ceil((count * percent) / 100);
    return count ? smallest((ns) => rank(ns) >= wanted, most) : NaN;
  };
  return {
    count,
    least,
    most,
    p50: percentile(50),
    p99: percentile(99),
    exact: complete.length === parts.length,
    upTo: (ns) => sum(parts, (part) => part.stride * upTo(part.latency, ns)),
  };
}

/** A part without what happens after `t_ns`. */
function cutOff({ stride, latency, done_ns, samples }, t_ns) {
  return {
    stride,
    latency: latency.filter((_, row) => done_ns[row] <= t_ns),
    samples: samples.filter((sample) => sample.t_ns <= t_ns),
  };
}

/** [least, most] of the latencies. A sample may lack the slow ones, so recorded p99s count too. */
function rangeOf(parts, sketches) {
  const ends = sketches.map(({ p99 }) => p99);
  for (const { latency } of parts) if (latency.length) ends.push(latency[0], latency.at(-1));
  return ends.length ? [Math.min(...ends), Math.max(...ends)] : [NaN, NaN];
}

function sum(items, valueOf) {
  return items.reduce((total, item) => total + valueOf(item), 0);
}

/** The smallest value up to `high` for which the monotonic `holds` is true. */
function smallest(holds, high) {
  let low = 0;
  if (holds(low)) return low;
  for (let step = 0; step < BISECTIONS; step += 1) {
    const middle = (low + high) / 2;
    if (holds(middle)) high = middle;
    else low = middle;
  }
  return high;
}

/** The distribution function through the three recorded quantiles, linear between them. */
function shareUpTo({ p50, p90, p99 }, ns) {
  if (ns >= p99) return ns >= 2 * p99 - p90 ? 1 : 0.99 + (0.01 * (ns - p99)) / (p99 - p90);
  if (ns >= p90) return 0.9 + (0.09 * (ns - p90)) / (p99 - p90);
  if (ns >= p50) return 0.5 + (0.4 * (ns - p50)) / (p90 - p50);
  return Math.max(0, ns / p50 - 0.5);
}

/** The responses of one segment in order of latency, or null while its requests are not loaded. */
function partOf(store, number) {
  const segment = store.segment(number);
  if (!segment) return null;
  if (!bySegment.has(segment)) {
    const requests = segment.tables.requests ?? store.requests(number);
    if (!requests) return null;
    bySegment.set(segment, extract(segment, requests));
  }
  return bySegment.get(segment);
}

function extract(
  { from_ns, until_ns, meta, tables: { samples } },
  { sent_ns: sent, done, outcome },
) {
  const rows = [];
  for (let row = 0; row < sent.length; row += 1) {
    if (outcome[row] === OK && sent[row] + done[row] > from_ns && sent[row] + done[row] <= until_ns)
      rows.push(row);
  }
  rows.sort((a, b) => done[a] - done[b]);
  const stride = meta?.requests?.stride ?? 1;
  const sketch = (t_ns, row) => ({
    t_ns,
    count: samples.ok[row],
    p50: 1e6 * samples.p50_ms[row],
    p90: 1e6 * samples.p90_ms[row],
    p99: 1e6 * samples.p99_ms[row],
  });
  return {
    stride,
    latency: Float32Array.from(rows, (row) => done[row]),
    done_ns: Float64Array.from(rows, (row) => sent[row] + done[row]),
    samples:
      stride > 1
        ? Array.from(samples.t_ns, sketch).filter(({ count, p99 }) => count > 0 && p99 >= 0)
        : [],
  };
}
