// Whether clients are being served at a moment.
// Everything here depends on the trace up to that moment only.

import { BASELINE_SUCCESSES, NOTICEABLE_NS, USUAL_LATENCIES } from "../lib/thresholds.js";
import { lastSample } from "./gauges.js";
import { upper } from "./sorted.js";

const WINDOWS_S = [1, 2, 5, 10, 30, 60, 120, 300, 600, 1800, 3600, 21600, 86400];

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

/** A column of the samples at an earlier time, for trends; NaN where unknown. */
export function sampled(store, name, t_ns) {
  const found = lastSample(store, t_ns);
  return found?.samples[name]?.[found.row] ?? NaN;
}

/**
 * Rows for `progressAt` from the operations of a segment for which `counts` holds.
 * A rejected compare-and-set is a response.
 */
export function operationRows({ from_ns, keyframe, tables }, counts = () => true) {
  const carried = new Set(keyframe.open.filter(counts).map(({ id }) => id));
  const events = (tables.operations ?? [])
    .filter(counts)
    .flatMap(({ id, f, outcome, invoked_ns, completed_ns }) => {
      const ok = outcome === "ok" || (outcome === "fail" && f === "cas");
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
 * Client progress at `t_ns`. `rows(segment, run)` returns [[time, succeeded, failed, pending
 * afterwards, latency]] sorted by time;
 * `wait_ns`: how long an operation waits by design. The result has:
 *   succeeded: the total so far; ok, failed: counts within `window_ns`; between(from,
 *     until): {ok, failed}
 *   pending, pendingAt(time); streak: successes since the last failure; failuresInARow: the reverse
 *   latency_limit_ns: the latency limit, beyond which an operation counts as hanging
 *   stall: null, or if no attempt has succeeded for longer than that, {since_ns: the last success
 *     or null, length_ns, count: requests that have failed or hung since}
 */
export function progressAt({ run, store }, { rows, wait_ns = 0 }, t_ns) {
  const line = timelineOf(store, rows, run);
  const { times, ok, failed, open } = line;
  const upTo = (at_ns) => upper(times, at_ns) - 1;
  const between = (from, until) => ({
    ok: ok[upTo(until)] - ok[upTo(from)],
    failed: failed[upTo(until)] - failed[upTo(from)],
  });
  const now = upTo(t_ns);
  const latencies = line.first
    .filter(([at_ns]) => at_ns <= t_ns)
    .map(([, ns]) => ns)
    .sort((a, b) => a - b);
  const latency_limit_ns =
    wait_ns +
    (latencies.length
      ? Math.max(
          Math.min(NOTICEABLE_NS, store.duration_ns / 8),
          USUAL_LATENCIES * latencies[(latencies.length - 1) >> 1],
        )
      : Math.min(10e9, Math.max(store.duration_ns / 10, Math.min(2e9, store.duration_ns / 3))));
  const window_ns = windowOf(store);
  const [success, failure] = [ok, failed].map((sums) => upper(sums, sums[now] - 1));
  const held_ns = store.ranges().findLast(([from_ns]) => from_ns <= t_ns)?.[0] ?? 0;
  let start = Math.max(success, upTo(held_ns));
  while (start < now && open[start] === 0 && failed[start] === failed[success]) start += 1;
  const hanging =
    upTo(t_ns - latency_limit_ns) < start
      ? 0
      : Math.max(
          0,
          open[upTo(t_ns - latency_limit_ns)] - between(t_ns - latency_limit_ns, t_ns).failed,
        );
  const until_ns = hanging ? t_ns : times[failure];
  const length_ns = until_ns - Math.max(times[start], held_ns);
  const stalled =
    (hanging || failure > success) &&
    length_ns >= latency_limit_ns &&
    t_ns - until_ns <= Math.max(window_ns, 2 * latency_limit_ns);
  const since_ns = success || held_ns ? Math.max(times[success], held_ns) : null;
  return {
    ...between(t_ns - window_ns, t_ns),
    succeeded: ok[now],
    pending: open[now],
    pendingAt: (at_ns) => open[upTo(at_ns)],
    streak: ok[now] - ok[failure],
    failuresInARow: failed[now] - failed[success],
    between,
    window_ns,
    latency_limit_ns,
    stall: stalled ? { since_ns, length_ns, count: hanging + failed[now] - failed[success] } : null,
  };
}

/** The rows of all loaded segments, with running sums. */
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
