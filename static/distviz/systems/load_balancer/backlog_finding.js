// The status line's finding about a load balancer's queues: whether one is long, whether it grows,
// and where it is.
//
// A queue's *depth* is its length as a multiple of the length from which it is long, so 1 is the
// threshold for any number of servers and slots. Each condition switches on at a higher depth than
// it switches off, so that the status does not flap; see `latched`.

import { number } from "../../lib/format.js";
import { DEGRADED, FAILED, finding } from "../../lib/status.js";
import { t, tn } from "../../lib/text.js";
import { LONG_PER_SLOT } from "../../lib/thresholds.js";
import { lastSample } from "../../trace/gauges.js";
import { isDraining, latched, switched, trendOf, windowOf } from "../../trace/progress.js";
import { nameOf } from "../../lib/node_names.js";
import { runningSlots } from "./pictures/backlog.js";

/** A queue of this depth is long at once, and an overload if it grows. */
const DEEP = 3;
/** The depths in the samples below which a queue is no longer long, or an overload. */
const ENDS_BELOW = { long: 0.5, overload: 1.5 };
/** The same for the current frame. The samples lag behind, and a crash empties a queue at once. */
const GONE_BELOW = { long: 0.25, overload: 0.75 };

/**
 * The finding about a long queue at one server or overall in the frame `now`, or null.
 * It counts as an overload from when it grows until it drains.
 */
export function backlogFinding(store, now) {
  const depthOf = depthScale(now.servers);
  const sampleAt = (at_ns) => {
    const { queue, queued } = sampledQueues(store, at_ns);
    return { queued, depth: depthOf(queue, queued) };
  };
  const depth = depthOf(now.queue, now.queued);
  if (depth < GONE_BELOW.long) return null;
  const isLong = depth >= DEEP || hasBeenLong(store, now.t_ns, sampleAt);
  if (!isLong) return null;
  const isOverload = depth >= GONE_BELOW.overload && hasBeenGrowing(store, now.t_ns, sampleAt);
  return isOverload ? describeOverload(now) : describeLongQueue(now);
}

/** depthOf(each server's queue, all queued requests): that of the deepest queue, or of their sum. */
function depthScale(servers) {
  const slots = Math.max(1, runningSlots(servers));
  return (queue, queued) => {
    const overall = queued / slots / (LONG_PER_SLOT / 2);
    // An earlier sample lacks the servers that were added since.
    const each = servers.map((server, index) => (queue[index] ?? 0) / server.slots / LONG_PER_SLOT);
    return Math.max(overall, ...each);
  };
}

/** {queue: by server, queued: all, at the balancers too} in the last sample up to `at_ns`. */
function sampledQueues(store, at_ns) {
  const found = lastSample(store, at_ns);
  if (!found) return { queue: [], queued: 0 };
  const { row, samples, servers } = found;
  const width = servers.queue.length / samples.t_ns.length;
  const pending = samples.pending?.[row] ?? 0;
  return {
    queue: servers.queue.subarray(row * width, (row + 1) * width),
    queued: samples.queued[row] + pending + queuedForCores(store, at_ns),
  };
}

/** The requests that wait for a balancer's core. Only the keyframes record them. */
function queuedForCores(store, at_ns) {
  const { balancers = [] } = store.segment(store.shownAt(at_ns))?.keyframe ?? {};
  const limited = balancers.filter(({ cores }) => cores);
  return limited.reduce((sum, { inside, busy_cores }) => sum + (inside - busy_cores), 0);
}

/** A queue that is not deep must also have been long half a window ago, so a burst is ignored. */
function hasBeenLong(store, t_ns, sampleAt) {
  const half_ns = windowOf(store) / 2;
  return latched(store, t_ns, (at_ns) => {
    const { depth } = sampleAt(at_ns);
    const hasLasted = depth >= 1 && sampleAt(at_ns - half_ns).depth >= 1;
    return switched(hasLasted || depth >= DEEP, depth < ENDS_BELOW.long);
  });
}

function hasBeenGrowing(store, t_ns, sampleAt) {
  return latched(store, t_ns, (at_ns) => {
    const { depth } = sampleAt(at_ns);
    const trend = trendOf(store, at_ns, (then_ns) => sampleAt(then_ns).queued);
    const grows = trend.now > trend.before && trend.now > 1.1 * trend.earliest;
    return switched(depth >= DEEP && grows, depth < ENDS_BELOW.overload || isDraining(trend));
  });
}

function describeOverload(now) {
  const { values, isAtOneServer } = locate(now);
  const overload = (fact) => finding(FAILED, fact, { label: t("Overload"), isOverload: true });
  if (!now.pending?.count && now.held.count > now.queued / 2)
    return overload(t("the balancer cannot keep up, with about {count} requests queued", values));
  if (now.deployment)
    return overload(
      isAtOneServer
        ? t("{server} cannot keep up, with {there} requests queued", values)
        : t("the pods cannot keep up, with {count} requests queued", values),
    );
  if (!isAtOneServer)
    return overload(t("the servers cannot keep up, with {count} requests queued", values));
  return overload(
    t(
      "{server} cannot keep up: {there} requests are queued there and {others} at other servers",
      values,
    ),
  );
}

function describeLongQueue(now) {
  const { values, isAtOneServer } = locate(now);
  if (isAtOneServer && now.deployment)
    return finding(DEGRADED, t("{there} requests are queued at {server}", values));
  const fact = isAtOneServer
    ? t("{there} requests are queued at {server} and {others} at other servers", values)
    : tn("{count} request is queued", "{count} requests are queued", now.queued, values);
  return finding(DEGRADED, fact);
}

/** Whether one of several servers has most of the queued requests, and the values for a sentence. */
function locate({ servers, queue, queued }) {
  const index = queue.indexOf(Math.max(...queue));
  const longest = Math.round(queue[index]);
  return {
    isAtOneServer: servers.length > 1 && longest > Math.max(1, queued / 2),
    values: {
      server: nameOf(servers[index]),
      count: number(queued),
      there: number(longest),
      others: number(Math.max(0, queued - longest)),
    },
  };
}
