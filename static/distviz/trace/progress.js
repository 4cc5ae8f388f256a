// Whether clients are being served at a moment.
// Everything here depends on the trace up to that moment only.

import { BASELINE_SUCCESSES, NOTICEABLE_NS, USUAL_LATENCIES } from "../lib/thresholds.js";
import { lastSample } from "./gauges.js";
import { upper } from "./sorted.js";

const WINDOWS_S = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 21600, 86400];
const RECENT_WINDOWS = 3;

const rowsOfSegment = new WeakMap();
const timelines = new WeakMap();

/**
 * The window that "recently" refers to: a round duration of at most a twentieth of the run and at
 * least a second.
 */
export function windowOf({ duration_ns }) {
  return 1e9 * (WINDOWS_S.findLast((seconds) => 20e9 * seconds <= duration_ns) ?? 1);
}

/**
 * Hysteresis. `test(at_ns)` returns true (on), false (off) or null (unchanged). The result is its
 * last non-null value at the multiples of a quarter window up to `t_ns`, so a value that hovers
 * around one threshold does not flap.
 */
export function latched(store, t_ns, test) {
  const step = windowOf(store) / 4;
  for (let at = Math.floor(t_ns / step) * step; at > 0; at -= step) {
    const answer = test(at);
    if (answer !== null) return answer;
  }
  return false;
}

/** A result for the `test` of `latched`. */
export const switched = (on, off) => (on ? true : off ? false : null);

/** {now, before, earlier, earliest}: `valueAt(time)` at `t_ns` and one to three windows ago. */
export function trendOf(store, t_ns, valueAt) {
  const window_ns = windowOf(store);
  const [now, before, earlier, earliest] = [0, 1, 2, 3].map((ago) =>
    valueAt(t_ns - ago * window_ns),
  );
  return { now, before, earlier, earliest };
}

/** Whether a queue with this trend has shrunk sharply, or in three windows in a row. */
export function isDraining({ now, before, earlier, earliest }) {
  return now < 0.6 * earlier || (now < before && before < earlier && earlier < earliest);
}

/** A column of the samples at an earlier time, for trends; NaN where unknown. */
export function sampled(store, name, t_ns) {
  const found = lastSample(store, t_ns);
  return found?.samples[name]?.[found.row] ?? NaN;
}

/** A rejected compare-and-set is a response. */
function isServed({ f, outcome }) {
  return outcome === "ok" || (outcome === "fail" && f === "cas");
}

/** {failing, served}: the ids of the clients, by the outcome of their latest recent operation. */
export function splitClients(store, t_ns) {
  const from_ns = t_ns - RECENT_WINDOWS * windowOf(store);
  const completed = [...store.segments()]
    .filter((segment) => segment.until_ns > from_ns && segment.from_ns <= t_ns)
    .flatMap(({ tables }) => tables.operations ?? [])
    .filter(
      ({ outcome, completed_ns }) => outcome && completed_ns > from_ns && completed_ns <= t_ns,
    )
    .sort((a, b) => a.completed_ns - b.completed_ns);
  const latest = new Map(completed.map((operation) => [operation.client, isServed(operation)]));
  const clients = [...latest.keys()].sort();
  return {
    failing: clients.filter((client) => !latest.get(client)),
    served: clients.filter((client) => latest.get(client)),
  };
}

/** Rows for `progressAt` from the operations of a segment for which `counts` holds. */
export function operationRows({ from_ns, keyframe, tables }, counts = () => true) {
  const carried = new Set(keyframe.open.filter(counts).map(({ id }) => id));
  const events = (tables.operations ?? [])
    .filter(counts)
    .flatMap(({ id, f, outcome, invoked_ns, completed_ns }) => {
      const ok = isServed({ f, outcome });
      return [
        !carried.has(id) && [invoked_ns, 0, 0, 1],
        outcome && [completed_ns, Number(ok), Number(!ok), -1, completed_ns - invoked_ns],
      ];
    })
    .filter(Boolean)
    .sort((a, b) => a[0] - b[0]);
  let open = carried.size;
  return [
    [from_ns, 0, 0, open],
    ...events.map(([at_ns, ok, failed, change, latency]) => [
      at_ns,
      ok,
      failed,
      (open += change),
      latency,
    ]),
  ];
}

/**
 * Client progress at `t_ns`.
 *
 * `rows(segment, run)` returns [[time, succeeded, failed, pending afterwards, latency]], sorted by
 * time. `wait_ns`: how long an operation waits by design. The result has:
 *
 *   succeeded                  the total so far
 *   ok, failed                 the counts within the last `window_ns`
 *   between(from, until)       {ok, failed} of any period
 *   pending, pendingAt(time)   the operations without a response
 *   streak                     the successes since the last failure
 *   failuresInARow             the failures since the last success
 *   latency_limit_ns           beyond it, an operation counts as hanging
 *   stall                      see `findStall`
 */
export function progressAt({ run, store }, { rows, wait_ns = 0 }, t_ns) {
  const line = timelineOf(store, rows, run);
  const { ok, failed, open } = line;
  const now = rowAt(line, t_ns);
  const window_ns = windowOf(store);
  const latency_limit_ns = wait_ns + latencyLimit(line, t_ns, store.duration_ns);
  return {
    ...countBetween(line, t_ns - window_ns, t_ns),
    succeeded: ok[now],
    pending: open[now],
    pendingAt: (at_ns) => open[rowAt(line, at_ns)],
    streak: ok[now] - ok[lastRise(failed, now)],
    failuresInARow: failed[now] - failed[lastRise(ok, now)],
    between: (from_ns, until_ns) => countBetween(line, from_ns, until_ns),
    window_ns,
    latency_limit_ns,
    stall: findStall(store, line, t_ns, latency_limit_ns),
  };
}

/** A multiple of the median latency of the first successes, but long enough to be noticed. */
function latencyLimit({ first }, t_ns, duration_ns) {
  const known = first.filter(([at_ns]) => at_ns <= t_ns);
  if (!known.length) {
    // Nothing says yet what is usual: a tenth of the run, from 2 to 10 s, but at most a third of it.
    const least_ns = Math.min(2e9, duration_ns / 3);
    return Math.min(10e9, Math.max(duration_ns / 10, least_ns));
  }
  const latencies = known.map(([, latency_ns]) => latency_ns).sort((a, b) => a - b);
  const median_ns = latencies[Math.floor((latencies.length - 1) / 2)];
  const noticeable_ns = Math.min(NOTICEABLE_NS, duration_ns / 8);
  return Math.max(noticeable_ns, USUAL_LATENCIES * median_ns);
}

/**
 * A stall is a period of at least `limit_ns` in which clients made attempts and none succeeded.
 * It starts with the first attempt after the last success. It lasts until now if an operation
 * hangs, and otherwise until the last failure.
 *
 * Returns {since_ns: the last success or null, length_ns, count: the requests that have failed or
 * hung since}, or null.
 */
function findStall(store, line, t_ns, limit_ns) {
  const { times, ok, failed, open } = line;
  const now = rowAt(line, t_ns);
  const lastSuccess = lastRise(ok, now);
  const lastFailure = lastRise(failed, now);
  // Segments around the cursor can arrive before earlier ones, which may hold successes.
  const loadedFrom_ns = store.ranges().findLast(([from_ns]) => from_ns <= t_ns)?.[0] ?? 0;

  const isIdle = (row) => open[row] === 0 && failed[row] === failed[lastSuccess];
  let start = Math.max(lastSuccess, rowAt(line, loadedFrom_ns));
  while (start < now && isIdle(start)) start += 1;

  // What was pending one limit ago can only have failed since, so the rest of it hangs.
  const limitAgo = rowAt(line, t_ns - limit_ns);
  const failedSince = failed[now] - failed[limitAgo];
  const hanging = limitAgo < start ? 0 : Math.max(0, open[limitAgo] - failedSince);
  if (!hanging && lastFailure <= lastSuccess) return null;

  const until_ns = hanging ? t_ns : times[lastFailure];
  const length_ns = until_ns - Math.max(times[start], loadedFrom_ns);
  const isRecent = t_ns - until_ns <= Math.max(windowOf(store), 2 * limit_ns);
  if (!(length_ns >= limit_ns && isRecent)) return null;

  const mayHaveSucceeded = lastSuccess > 0 || loadedFrom_ns > 0;
  return {
    since_ns: mayHaveSucceeded ? Math.max(times[lastSuccess], loadedFrom_ns) : null,
    length_ns,
    count: hanging + failed[now] - failed[lastSuccess],
  };
}

/** The last row of the timeline up to `at_ns`. */
function rowAt({ times }, at_ns) {
  return upper(times, at_ns) - 1;
}

/** The last row up to `row` in which the running `sums` rose; 0 if they have not. */
function lastRise(sums, row) {
  return upper(sums, sums[row] - 1);
}

function countBetween(line, from_ns, until_ns) {
  const from = rowAt(line, from_ns);
  const until = rowAt(line, until_ns);
  return { ok: line.ok[until] - line.ok[from], failed: line.failed[until] - line.failed[from] };
}

/**
 * The rows of all loaded segments, as columns. Row 0 precedes the run, so every time has a row.
 *
 *   times        ascending
 *   ok, failed   running sums, so they ascend too
 *   open         the operations that are pending after the row
 *   first        not a column: [time, latency] of the first successes
 */
function timelineOf(store, rows, run) {
  if (timelines.get(store)?.size === store.entries.size) return timelines.get(store);
  const line = {
    size: store.entries.size,
    times: [-Infinity],
    ok: [0],
    failed: [0],
    open: [0],
    first: [],
  };
  for (const segment of store.segments()) {
    if (!rowsOfSegment.has(segment)) rowsOfSegment.set(segment, rows(segment, run));
    for (const [at_ns, ok, failed, open, latency] of rowsOfSegment.get(segment)) {
      line.times.push(at_ns);
      line.ok.push(line.ok.at(-1) + ok);
      line.failed.push(line.failed.at(-1) + failed);
      line.open.push(open);
      if (ok && latency >= 0 && line.first.length < BASELINE_SUCCESSES)
        line.first.push([at_ns, latency]);
    }
  }
  return timelines.set(store, line).get(store);
}
