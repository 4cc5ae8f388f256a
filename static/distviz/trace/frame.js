// The state of a Run at time t, folded from the Segment that covers it. The picture is a function of (trace, t).

import { balancersAt, pendingAt } from "./balancers.js";
import { serversAt } from "./servers.js";
import { occupancy, tallied } from "./tally.js";

/** The state at `t_ns`, or null where no Segment that covers it is held:
 *  {t_ns, number, from_ns, until_ns, servers: [{id, state, slow, speed, slots, queue_limit, known_down}],
 *   balancers: see `balancersAt`,
 *   queue, busy, in_flight: whole numbers per server, counted from the requests or else interpolated between samples,
 *   pending: see `pendingAt`, in_system, queued (at servers and balancers), busy_total, totals: {sent, ok, failed}, rate_per_s, rate_factor,
 *   rate_over_ns: the time over which rate_per_s is averaged,
 *   exact: whether totals and in_system are those of this very moment, steady: whether queue, busy and their sums queued and busy_total are}. */
export function frame(trace, t_ns) {
  const number = trace.shownAt(t_ns);
  const segment = trace.segment(number);
  if (!segment) return null;
  const servers = serversAt(segment, t_ns);
  const place = between(segment, t_ns, number > 0 ? trace.segment(number - 1) : null);
  const level = (name) => perServer(place, name, servers.length);
  const requests = trace.requests(number);
  const counted = occupancy(segment, requests, t_ns, servers);
  const [queue, busy] = ["queue", "busy"].map((name) => emptied(counted?.[name] ?? level(name), servers));
  const sum = (counts) => counts.reduce((all, count) => all + count, 0);
  const pending = pendingAt(segment, t_ns);
  const { totals, exact } = tallied(segment, requests, t_ns, place);
  return {
    t_ns, number, from_ns: segment.from_ns, until_ns: segment.until_ns, servers, balancers: balancersAt(segment, t_ns),
    queue, busy, in_flight: level("in_flight"),
    in_system: totals.sent - totals.ok - totals.failed,
    pending, queued: sum(queue) + (pending?.count ?? 0), busy_total: sum(busy),
    totals, exact, steady: (counted !== null && !pending?.count) || isSample(place),
    ...rateUpTo(trace, place.share < 1 && place.low ? place.low : place.high), ...(!totals.sent && { rate_per_s: 0 }),
    rate_factor: rateAt(segment, t_ns),
  };
}

function rateAt(segment, t_ns) {
  let factor = segment.keyframe.rate_factor ?? 1;
  for (const rate of segment.tables.rates ?? []) if (rate.at_ns <= t_ns) factor = rate.factor;
  return factor;
}

/** Where t falls among the samples: the rows on both sides and how far it is between them.
 *  {low: [row, segment], null at the Run's start, where nothing is anywhere, high: [row, segment], share, current: the row whose
 *  interval holds t}. */
function between(segment, t_ns, before) {
  const times = segment.tables.samples.t_ns;
  let row = 0;
  while (row < times.length - 1 && times[row] < t_ns) row += 1;
  const high = [row, segment];
  const low = row > 0 ? [row - 1, segment] : before ? [before.tables.samples.t_ns.length - 1, before] : segment.number === 0 ? null : high;
  const start = startOf(segment, row);
  const share = Math.max(0, Math.min(1, (t_ns - start) / (times[row] - start || 1)));
  return { low, high, share, current: row };
}

/** Whether t is the very moment of a sample. */
function isSample({ low, high, share }) {
  return share === 1 || (share === 0 && low !== high);
}

function startOf(segment, row) {
  return row > 0 ? segment.tables.samples.t_ns[row - 1] : segment.from_ns;
}

const RATE_OVER_NS = 1e9; // one sample alone holds so few arrivals that its rate jumps

/** Arrivals a second over the second that ends with sample `row`, or over the sample where that is longer; if the segment before is not held, part of it comes after. */
function rateUpTo(trace, [row, segment]) {
  const { t_ns: times, sent: counts } = segment.tables.samples;
  let until_ns = times[row];
  let next = row + 1;
  let sent = 0;
  let from_ns = until_ns;
  while (until_ns - from_ns < RATE_OVER_NS) {
    sent += segment.tables.samples.sent[row];
    from_ns = startOf(segment, row);
    if (row > 0) row -= 1;
    else {
      segment = segment.number > 0 ? trace.segment(segment.number - 1) : null;
      if (!segment) break;
      row = segment.tables.samples.t_ns.length - 1;
    }
  }
  for (; from_ns > 0 && until_ns - from_ns < RATE_OVER_NS && next < times.length; next += 1) {
    sent += counts[next];
    until_ns = times[next];
  }
  return { rate_per_s: sent / ((until_ns - from_ns) / 1e9), rate_over_ns: until_ns - from_ns };
}

function perServer({ low, high, share }, name, count) {
  const out = new Float32Array(count);
  if (low) addRow(out, low, name, 1 - share);
  addRow(out, high, name, share);
  let [exact, whole] = [0, 0]; // each is rounded with the remainder of those before it, so that short queues still add up
  return out.map((level) => {
    const before = whole;
    exact += level;
    whole = Math.round(exact);
    return whole - before;
  });
}

/** A crash and a removal empty a server at once, also between two samples. */
function emptied(levels, servers) {
  servers.forEach(({ state }, index) => {
    if (state === "down" || state === "removed") levels[index] = 0;
  });
  return levels;
}

function addRow(out, [row, segment], name, weight) {
  const column = segment.tables.servers[name];
  const width = column.length / segment.tables.samples.t_ns.length;
  const from = row * width;
  const upto = Math.min(width, out.length);
  for (let index = 0; index < upto; index += 1) out[index] += weight * column[from + index];
}
