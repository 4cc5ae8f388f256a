// Counts sent, successful and failed requests and each server's occupancy.
// The counts are exact if all requests of the window are loaded.

import { upTo } from "./flight.js";
import { OUTCOMES } from "./outcomes.js";

const OK = 1;
const FAILURES = OUTCOMES.slice(OK + 1);
const NAMES = ["sent", "ok", "failed"];

/**
 * {totals: {sent, ok, failed}, exact} from the start of the run to `t_ns`. `requests`: those of the
 * segment, or null; `current`, `share`: the sample whose interval contains `t_ns`, and the position
 * within it. Without all requests, counts are interpolated linearly.
 */
export function tallied(segment, requests, t_ns, { current, share }) {
  const times = requests && timesOf(segment, requests);
  const begin = segment.keyframe.totals;
  const before = {
    sent: begin.sent ?? 0,
    ok: begin.ok ?? 0,
    failed: FAILURES.reduce((sum, name) => sum + (begin[name] ?? 0), 0),
  };
  const since = (name) =>
    times ? upTo(times[name], t_ns) : grown(segment.tables.samples[name], current, share);
  const totals = Object.fromEntries(NAMES.map((name) => [name, before[name] + since(name)]));
  return { totals, exact: Boolean(times) || share === 0 || share === 1 };
}

/**
 * The sorted times at which this window's requests were sent, succeeded and failed; null if
 * they were sampled.
 */
function timesOf(segment, requests) {
  if (segment.tallied?.requests !== requests)
    segment.tallied = { requests, times: collected(segment, requests) };
  return segment.tallied.times;
}

function collected(segment, { sent_ns, done, outcome }) {
  const { from_ns, until_ns, number, tables } = segment;
  // A window includes its end but not its start, except at the start of the run.
  const isInWindow = (at_ns) =>
    at_ns <= until_ns && (at_ns > from_ns || (number === 0 && at_ns === 0));
  const times = { sent: [], ok: [], failed: [] };
  for (let row = 0; row < sent_ns.length; row += 1) {
    const done_ns = sent_ns[row] + done[row];
    if (isInWindow(sent_ns[row])) times.sent.push(sent_ns[row]);
    if (isInWindow(done_ns)) times[outcome[row] === OK ? "ok" : "failed"].push(done_ns);
  }
  const sampledTotal = (name) => tables.samples[name].reduce((sum, count) => sum + count, 0);
  const isComplete = NAMES.every((name) => times[name].length === sampledTotal(name));
  if (!isComplete) return null;
  return Object.fromEntries(NAMES.map((name) => [name, Float64Array.from(times[name]).sort()]));
}

function grown(column, current, share) {
  let sum = column[current] * share;
  for (let row = 0; row < current; row += 1) sum += column[row];
  return Math.round(sum);
}

/**
 * {queue, busy}: the queued and in-service requests at each of `servers` at `t_ns`. null unless the
 * window's rows reproduce all of its samples.
 */
export function occupancy(segment, requests, t_ns, servers) {
  if (!requests?.depart || segment.meta?.requests?.stride > 1) return null;
  if (segment.visits?.requests !== requests)
    segment.visits = { requests, list: verifiedVisits(segment) };
  return segment.visits.list && countVisits(segment.visits.list, t_ns, servers.length, servers);
}

/** [[server, arrived, started, left], ...] in ns; NaN for what has not happened yet. */
function verifiedVisits({ keyframe, tables: { requests, attempts, samples, servers } }) {
  const visits = [];
  for (const rows of [requests, attempts].filter(Boolean)) {
    for (let row = 0; row < rows.k.length; row += 1) {
      const [arrived, started, left] = [rows.at_server, rows.start, rows.depart].map(
        (offsets) => rows.sent_ns[row] + offsets[row],
      );
      if (!Number.isNaN(arrived)) visits.push([rows.server[row], arrived, started, left]);
    }
  }
  const width = servers.queue.length / samples.t_ns.length;
  const agrees = (at_ns, row) =>
    Object.entries(countVisits(visits, at_ns, width, keyframe.servers)).every(([name, counts]) =>
      counts.every((count, server) => count === servers[name][row * width + server]),
    );
  return samples.t_ns.every(agrees) ? visits : null;
}

/** Under processor sharing every request starts at once; those beyond the slots count as queued. */
function countVisits(visits, t_ns, count, servers) {
  const queue = new Float32Array(count);
  const busy = new Float32Array(count);
  for (const [server, arrived, started, left] of visits) {
    // Not `left > t_ns`, which is false for the NaN of a request that has not left.
    const isPresent = arrived <= t_ns && !(left <= t_ns);
    if (!isPresent) continue;
    const isFull = busy[server] >= servers[server]?.slots;
    if (started <= t_ns && !isFull) busy[server] += 1;
    else queue[server] += 1;
  }
  return { queue, busy };
}
